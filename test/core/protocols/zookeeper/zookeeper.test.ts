/** Tests when a ZooKeeper server serves reads and `sync`, and that a lagging one catches up. */
import { describe, expect, test } from 'vitest'
import type { Json } from '../../../../src/core/base/canonical.ts'
import type { Body } from '../../../../src/core/node/node.ts'
import { zookeeper } from '../../../../src/core/protocols/zookeeper/zookeeper.ts'
import { simulate } from '../../../../src/core/run/simulate/simulate.ts'
import { type Choice, linksBetween } from '../../../../src/core/world/choice.ts'
import type { Model } from '../../../../src/core/world/model.ts'
import type { World } from '../../../../src/core/world/world.ts'
import { brokenIn, lead, reading, silence } from '../traces.ts'

type Steps = readonly (string | Choice)[]

const model = reading(zookeeper, [])
const READ = { type: 'read', key: 'x' }
const SYNC = { type: 'sync' }
const NO_LEADER = { text: 'follows no leader' }

const ask = (client: string, to: string, body: Body): Steps => [
  { kind: 'request', client, to, body },
  `${to} receives ${body.type}..from ${client}`,
]

const after = (untilMs: number, from: World, of: Model = model): World => simulate(of, { from, untilMs }).last
const replyTo = (client: string, state: World): Json => state.clients[client]!.at(-1)!.answer
const answer = (from: World, to: string, body: Body): Json =>
  replyTo('bob', after(5, lead(model, ask('bob', to, body), from)))

const led = (of: Model = model): World => after(10, lead(of, ["n1's timer election"]), of)

/** The steps in which `n1` commits x=1 with `n2` and acknowledges it. */
const WRITE: Steps = [
  ...ask('ann', 'n1', { type: 'write', key: 'x', value: 1 }),
  'n2 receives propose',
  'n1 receives ack',
  'ann receives write_ok',
]

/** x=1 is committed, but the proposal to `n3` and both commit messages are lost. */
const missed = (of: Model = model): World => silence(lead(of, WRITE, led(of)))

describe('a read', () => {
  test('reflects a missed write once the follower has asked for the history', () => {
    expect(answer(after(120, missed()), 'n3', READ)).toMatchObject({ value: 1 })
  })

  test.each(['n1', 'n3'])('is refused by %s after a second without a quorum', (node) => {
    const links = linksBetween([[node], zookeeper.cluster.filter((name) => name !== node)])
    const from = after(1000, lead(model, [{ kind: 'cut', links }], missed()))
    expect(answer(from, node, READ)).toMatchObject(NO_LEADER)
  })

  test('is refused by a restarted follower until it has caught up', () => {
    const restarted = lead(model, ['n2 crashes', 'n2 restarts'], missed())
    expect(answer(restarted, 'n2', READ)).toMatchObject(NO_LEADER)
    expect(answer(after(60, restarted), 'n2', READ)).toMatchObject({ value: 1 })
  })

  test.each(['n2', 'n3'])("is refused by %s until the new leader's history is committed", (node) => {
    const elected = ["n3's timer election", 'n2 receives newEpoch', 'n3 receives ackEpoch']
    const pinged = ["n3's timer ping", 'n2 receives newLeader', 'n2 receives ping']
    const steps = [...elected, ...pinged, ...ask('bob', node, READ), 'bob receives error']
    expect(replyTo('bob', lead(model, steps, missed()))).toMatchObject(NO_LEADER)
  })
})

describe('sync', () => {
  test('fails at a follower that has missed a commit', () => {
    expect(answer(missed(), 'n2', SYNC)).toMatchObject({ text: 'is behind its leader' })
  })

  test('fails if the leader has stepped down', () => {
    const from = silence(lead(model, ["n1's timer count", "n1's timer count"], led()))
    expect(answer(from, 'n2', SYNC)).toMatchObject(NO_LEADER)
  })

  test("isn't completed by a reply to a flush from before a restart", () => {
    const flushed = [...ask('carl', 'n2', SYNC), "n1's timer ping", 'n1 receives flush']
    const restarted = ['n2 crashes', 'n2 restarts', 'n2 receives ping']
    const steps = [...flushed, ...restarted, ...ask('bob', 'n2', SYNC), 'n2 receives flushed']
    expect(lead(model, steps, led()).wire.filter(({ to }) => to === 'bob')).toEqual([])
  })

  test('that skips the leader violates FreshAfterSync', () => {
    const faulty = reading(zookeeper, ['asksLeader=never'])
    const steps = [
      ...ask('bob', 'n3', SYNC),
      'bob receives sync_ok',
      ...ask('bob', 'n3', READ),
      'bob receives error',
    ]
    expect(brokenIn(faulty, lead(faulty, steps, missed(faulty)), 'FreshAfterSync')).toBe(
      'bob read x=null at n3, but no state from write 1 on has that value',
    )
  })
})

test('a partitioned follower stops serving even if no epoch is left, and resumes after the repair', () => {
  const bounded = reading(zookeeper, [], { params: { epochs: 1 } })
  const read = (from: World): Json =>
    replyTo('bob', after(5, lead(bounded, ask('bob', 'n3', READ), from), bounded))
  const cut: Choice = { kind: 'cut', links: linksBetween([['n1', 'n2'], ['n3']]) }
  const isolated = after(1000, lead(bounded, [cut], led(bounded)), bounded)
  expect(read(isolated)).toMatchObject(NO_LEADER)
  expect(read(after(200, lead(bounded, [{ kind: 'heal' }], isolated), bounded))).toMatchObject({ code: 20 })
})
