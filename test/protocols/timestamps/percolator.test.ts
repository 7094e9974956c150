/** Percolator: what a transaction costs, what others see of it, and what each missing rule breaks. */
import { describe, expect, test } from 'vitest'
import { percolator } from '../../../src/protocols/timestamps/percolator.ts'
import { simulate } from '../../../src/run/simulate/simulate.ts'
import { begin } from '../../../src/world/apply.ts'
import type { Budgets } from '../../../src/world/budgets.ts'
import type { ModelInput } from '../../../src/world/model.ts'
import { makeModel } from '../../../src/world/protocol.ts'
import { reading, searched } from '../stories.ts'

const ANY = { timeouts: Number.POSITIVE_INFINITY }
const SET: ModelInput = { options: { wire: 'set' } }
const counter: ModelInput = { names: ['ann', 'carl', 'oracle', 'counter'], params: { rows: 1, job: 'count' } }
const doctors: ModelInput = { names: ['ann', 'carl', 'oracle', 'x', 'y'], params: { job: 'go-home' } }
const [annDies, oracleDies] = [['ann'], ['oracle']].map((mayCrash) => ({ ...ANY, crashes: 1, mayCrash }))

// Two times from the oracle, and each of k rows is read, locked and committed. Each question has an answer.
test.each([2, 3])('a transaction over %i rows', (rows) => {
  const names = ['ann', 'oracle', ...['x', 'y', 'z'].slice(0, rows)]
  const model = makeModel(percolator, { names, params: { rows, job: 'go-home', forUpdate: true } })
  const moments = [...begin(model).moments, ...simulate(model, { seed: 1, untilMs: 50 }).moments]
  const sent = moments.flatMap((moment) => moment.sent.map(({ body }) => body.type))
  const count = (type: string) => sent.filter((one) => one === type).length
  expect([count('get'), count('prewrite'), count('commit')]).toEqual([rows, rows, rows])
  expect(sent.length).toBe(2 * (2 + 3 * rows))
})

// The numbers of the example in Deep Dive TiKV: Bob has 10 and Joe 2, and 7 go from one to the other.
test('a reader sees the state before the transfer or after it, and never a mixture', () => {
  const seen = Array.from({ length: 20 }, (_, i) => {
    const model = makeModel(percolator, { params: { laterMs: i + 1 } })
    const { moments } = simulate(model, { seed: 1, untilMs: 500 })
    const outputs = moments.flatMap((moment) => moment.outputs)
    return outputs.find(({ node, body }) => node === 'carl' && body.type === 'transaction')?.body['reads']
  })
  expect(seen).toContainEqual({ bob: 10, joe: 2 })
  expect(seen).toContainEqual({ bob: 3, joe: 9 })
  expect(new Set(seen.map((reads) => JSON.stringify(reads))).size).toBe(2)
})

describe('a flaw', () => {
  test.each<[string, string, number, ModelInput, Partial<Budgets>]>([
    ['blocks=nobody', 'SnapshotIsolated', 19, {}, { timeouts: 0 }],
    ['mayTakeCommitTime=at-once', 'SnapshotIsolated', 21, {}, { timeouts: 0 }],
    ['mayLock=unless-locked', 'NoLostUpdate', 18, counter, { timeouts: 0 }],
    ['mayLock=unless-newer', 'NoLostUpdate', 18, counter, { timeouts: 0 }],
    ['decides=the-locked-row', 'AC1', 21, SET, ANY],
    ['mayCommit=always', 'AC1', 19, SET, ANY],
    ['remembersRollback=never', 'AC1', 20, SET, ANY],
    ['forceTime=never', 'SnapshotIsolated', 21, SET, oracleDies!],
    ['mayEndOthers=never', 'NonBlocking', 8, SET, annDies!],
  ])('%s breaks %s in %i steps', (flaw, property, steps, input, budgets) => {
    const found = (flaws: string[]) => searched(reading(percolator, flaws, input), property, { budgets })
    expect(found([flaw])).toBe(`broken in ${steps}`)
    expect(found([])).toBe('held')
  })

  test('keepsReads=always loses an update, if a client is refused and begins again', () => {
    const again = { ...counter, params: { ...counter.params, tries: 2 } }
    const found = (flaws: string[]) =>
      searched(reading(percolator, flaws, again), 'NoLostUpdate', { budgets: { timeouts: 0 } })
    expect(found(['keepsReads=always'])).toBe('broken in 22')
    expect(found([])).toBe('held')
  })
})

test('one snapshot for each transaction is not serializable, unless they lock what they read', () => {
  const found = (input: ModelInput, property: string) =>
    searched(reading(percolator, [], input), property, { budgets: { timeouts: 0 } })
  const forUpdate = { ...doctors, params: { ...doctors.params, forUpdate: true } }
  expect(found(doctors, 'SnapshotIsolated')).toBe('held')
  expect(found(doctors, 'Serializable')).toBe('broken in 22')
  expect(found(forUpdate, 'Serializable')).toBe('held')
})
