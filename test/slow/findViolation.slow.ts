/**
 * Checks that `planViolationSearch` exposes every faulty variant, with commands that the correct protocol passes, and
 * that it accuses no correct protocol. After a failure, record the variant again with `npm run violations -- NAME`.
 */
import { afterAll, expect, test } from 'vitest'
import { alternatives, protocols } from '../../src/core/protocols/index.ts'
import { planViolationSearch } from '../../src/core/scenario/find/findViolation.ts'
import { shardOf } from '../content/parts.ts'
import { listViolated, listViolatedIfCorrect, startSession } from '../core/scenario/prompt/violationPlans.ts'

/** The variants for which no scenario command is known to report a violation. */
const UNEXPOSED: readonly string[] = []

const LONG = { timeout: 120_000 }
const variants = alternatives
  .filter(({ safe }) => !safe)
  .map((one) => `${one.protocol} rule.${one.rule}=${one.name}`)
const timings = { planning: [] as [number, string][], executing: [] as [number, string][] }

test.each(shardOf(variants))('%s', LONG, (variant) => {
  const start = `cluster ${variant}`
  const plan = measure(timings.planning, variant, () => planViolationSearch(startSession([start])))
  expect(plan === null).toBe(UNEXPOSED.includes(variant))
  if (plan === null) return
  expect(measure(timings.executing, variant, () => listViolated([start, ...plan]))).not.toEqual([])
  expect(listViolatedIfCorrect([start, ...plan])).toEqual([])
})

/** It never answers a request to remove a node that has already left, which does violate `Answered`. */
const correct = protocols.map(({ name }) => name).filter((name) => name !== 'key-placement')

test.each(shardOf(correct))('the correct %s has no violation', LONG, (name) => {
  expect(planViolationSearch(startSession([`cluster ${name}`]))).toBeNull()
})

afterAll(() => {
  for (const [phase, all] of Object.entries(timings)) {
    const sorted = all.toSorted(([a], [b]) => b - a)
    const slowest = sorted.slice(0, 5).map(([ms, variant]) => `${ms} ms for ${variant}`)
    console.log(`${phase} ${all.length}: median ${sorted[all.length >> 1]?.[0]} ms; ${slowest.join(', ')}`)
  }
})

/** Records the processor time of `work`, in milliseconds. */
function measure<T>(into: [number, string][], variant: string, work: () => T): T {
  const before = process.cpuUsage()
  const result = work()
  const { user, system } = process.cpuUsage(before)
  into.push([Math.round((user + system) / 1000), variant])
  return result
}
