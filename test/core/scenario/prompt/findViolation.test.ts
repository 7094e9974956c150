/** Tests the search for the violation that a broken rule causes. `test/slow` has the same for every variant. */
// @module-tag full
import { expect, test } from 'vitest'
import { alternatives, protocols } from '../../../../src/core/protocols/index.ts'
import { KNOWN_VIOLATIONS, planViolationSearch } from '../../../../src/core/scenario/find/findViolation.ts'
import type { Progress } from '../../../../src/core/scenario/session.ts'
import { variant } from '../../../../src/core/world/protocol.ts'
import { listViolated, listViolatedIfCorrect, startSession } from './violationPlans.ts'

/** Returns the plan after these lines, having checked that only the broken rules make it report a violation. */
function checkPlan(...lines: string[]): readonly string[] {
  const plan = planViolationSearch(startSession(lines))
  expect(plan).not.toBeNull()
  expect(listViolated([...lines, ...plan!])).not.toEqual([])
  expect(listViolatedIfCorrect([...lines, ...plan!])).toEqual([])
  return plan!
}

test('continues the run if that exposes the bug', { tags: 'sample' }, () => {
  expect(checkPlan('cluster deposit rule.isNew=always', 'request ann shop pay id=o1')).toEqual([
    expect.stringMatching(/^explore EffectOnce/),
  ])
})

test("keeps the learner's nodes", () => {
  expect(checkPlan('cluster two-phase-commit tm a b c rule.inDoubt=commit')).toEqual([
    expect.stringMatching(/^fuzz \w+ seed=\d+ seeds=1 tolerated=yes$/),
  ])
})

test('starts another cluster for a bug that needs one', () => {
  expect(checkPlan('cluster leases rule.until=whole-term', 'run 50ms')[0]).toMatch(/^(?:cluster|replay) /)
})

test.each([
  'two-phase-commit rule.mayCommit=never',
  'paxos-commit rule.mayStore=always',
  'raft-log rule.mayVote=any-log',
  'two-phase-commit rule.inDoubt=abort rule.forceVote=never',
  'saga rule.onDo=every-time rule.log=after',
])('exposes %s', (cluster) => {
  checkPlan(`cluster ${cluster}`)
})

test('finds a violation of a property that the parameters give up', () => {
  const lines = ['cluster raft-reads reads=local']
  expect(listViolated([...lines, ...planViolationSearch(startSession(lines))!])).toEqual([
    expect.stringMatching(/^(?:Linearizable|MonotonicReads)$/),
  ])
})

test('finds nothing without a cluster, or in a correct one', () => {
  expect(planViolationSearch(startSession([]))).toBeNull()
  expect(planViolationSearch(startSession(['cluster two-phase-commit']))).toBeNull()
})

test.each([true, false])("finds the bug in a notebook's protocol (declares its faults: %s)", (isDeclared) => {
  const { is } = alternatives.find((one) => one.protocol === 'deposit' && one.name === 'always')!
  const { tolerates, ...faulty } = variant(protocols.find(({ name }) => name === 'deposit')!, 'own', {
    isNew: is,
  })
  const own = [{ ...faulty, ...(isDeclared && tolerates && { tolerates }), name: 'own', inNotebook: true }]
  const plan = planViolationSearch(startSession(['cluster own'], own))
  expect(listViolated(['cluster own', ...plan!], own)).toEqual(['EffectOnce'])
})

test('leaves the session as it was', () => {
  const session = startSession(['cluster leases rule.until=whole-term', 'run 50ms'])
  const [run, script, token] = [session.run, session.script, session.token()]
  session.onResult = () => expect.unreachable()
  planViolationSearch(session)
  expect(session.run).toBe(run)
  expect(session.script).toBe(script)
  expect(session.token()).toBe(token)
})

test('stops as soon as the observer cancels it', { tags: 'sample' }, () => {
  const session = startSession(['cluster leases rule.until=whole-term'])
  const reports: Progress[] = []
  session.onlooker = { maxBytes: 1e9, seen: (progress) => reports.push(progress) < 3 }
  expect(planViolationSearch(session)).toBeNull()
  expect(reports).toHaveLength(3)
})

test('every known violation belongs to a faulty variant', { tags: 'sample' }, () => {
  const names = alternatives
    .filter(({ safe }) => !safe)
    .map((one) => `${one.protocol} ${one.rule}=${one.name}`)
  expect(Object.keys(KNOWN_VIOLATIONS).filter((name) => !names.includes(name))).toEqual([])
})
