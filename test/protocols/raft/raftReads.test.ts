/** Reads beside Raft's log, under faults. */
import { expect, test } from 'vitest'
import { raftReads } from '../../../src/protocols/raft/raftReads.ts'
import { fuzz } from '../../../src/run/fuzz/fuzz.ts'
import { shrink } from '../../../src/run/fuzz/shrink.ts'
import { simulate } from '../../../src/run/simulate/simulate.ts'
import { makeModel } from '../../../src/world/protocol.ts'
import { lead, reading } from '../stories.ts'
import { replacedWhileRead } from './raftWorlds.ts'

const quick = { electionMs: 50, heartbeatMs: 20 }

test.each([
  ['an index', { reads: 'index' }],
  ['an index, applied later', { reads: 'index', applyMs: 5 }],
  ['a lease', { reads: 'lease', checkQuorum: true }],
  ['an entry', { reads: 'log' }],
])('reads by %s are linearizable under faults', { tags: 'full' }, (_, params) => {
  const model = makeModel(raftReads, { params: { ...quick, ...params } })
  const { verdicts } = fuzz(model, {
    seeds: 20,
    properties: ['Linearizable', 'StateMachineSafety', 'ReadsAnswered'],
  })
  expect(verdicts).toMatchObject([{ kind: 'held' }, { kind: 'held' }, { kind: 'held' }])
})

/** Else a server that leads again after a crash could count an old message as a new promise. */
test('an answer to a message of an earlier term returns no stamp', () => {
  const elected = ["n1's timer election", 'n2 receives RequestVote', 'n1 receives RequestVoteResult']
  const answerAfter = (steps: readonly string[]) =>
    lead(makeModel(raftReads), [...elected, ...steps, 'n2 receives AppendEntries']).wire.find(
      ({ body }) => body.type === 'AppendEntriesResult',
    )?.body
  expect(answerAfter([])).toMatchObject({ term: 1, stamp: { asked: 0 } })
  expect(answerAfter(["n2's timer election"])).toMatchObject({ term: 2, success: false })
  expect(answerAfter(["n2's timer election"])).not.toHaveProperty('stamp')
})

test('a read at a leader that is replaced gets its value only if the server asks again', () => {
  const endOf = (readings: readonly string[]) => {
    const model = reading(raftReads, readings)
    const { verdicts } = simulate(model, { from: replacedWhileRead(model), untilMs: 2000 })
    return verdicts.find(({ property }) => property === 'ReadsAnswered')?.kind
  }
  expect([endOf([]), endOf(['asksAgain=never'])]).toEqual(['held', 'broken'])
})

test('a client that asks for something else does not wait for its read any more', () => {
  const model = reading(raftReads, ['asksAgain=never'])
  const next = { atMs: 0, client: 'bob', to: 'n2', body: { type: 'write', key: 'x', value: 1 } }
  const options = { from: replacedWhileRead(model), untilMs: 2000, requests: [next] }
  expect(simulate(model, options).verdicts).toContainEqual(
    expect.objectContaining({ property: 'ReadsAnswered', kind: 'held' }),
  )
})

/** Or a leader whose heartbeats all wait on their way would seem to fail, although nobody gave the others time to answer. */
test('a run in which messages wait for seconds is no story of a lost read', () => {
  const model = makeModel(raftReads)
  const heartbeat = { kind: 'fire', node: 'n1', timer: 'heartbeat', arg: null } as const
  const alone = Array.from({ length: 120 }, () => heartbeat)
  // Nobody is down, so these steps are left out. A story is never longer than what it is made from.
  const room = Array.from({ length: 1000 }, () => ({ kind: 'restart', node: 'n1' }) as const)
  const from = replacedWhileRead(model)
  expect(shrink(model, from, [...alone, ...room], 'ReadsAnswered', { maxReplays: 1 })).toBeNull()
})
