/** Tests that stage 8 accepts different ways to move a shard, and finds a sample of the planted bugs. */
// @module-tag long
import { describe, expect, test } from 'vitest'
import { SharedChecker } from '../../src/exercises/check/sharedChecker.ts'
import { milestoneText } from '../../src/exercises/format/milestones.ts'
import { expectBugsFound } from './bugs/findBugs.ts'
import { SHARDED_DESIGNS } from './shardedDesigns.ts'
import { failures, plantedBugs, stage, storeSource, withStore } from './stores.ts'

const OWN_CHECKS = stage(8).checks.filter(({ name }) => !stage(7).checks.some((check) => check.name === name))

test('stage 8 repeats every check of stage 7', { tags: 'ci' }, () => {
  expect(stage(8).checks).toEqual(expect.arrayContaining([...stage(7).checks]))
})

test('stores that push, pull or have a controller pass', { timeout: 600_000 }, async () => {
  const checker = new SharedChecker(stage(8))
  // The other designs' random runs are in test/slow.
  const scripted = OWN_CHECKS.filter(({ rung }) => rung < 3)
  const owned: string[] = []
  let [runs, moved] = [0, 0]
  try {
    for (const [source, checks] of [
      [storeSource('raft'), OWN_CHECKS],
      [SHARDED_DESIGNS['pulls shards']!(), scripted],
      [SHARDED_DESIGNS['has a controller']!(), scripted],
    ] as const)
      for (const { name } of checks) {
        const report = await withStore(source, (entry) => checker.check(entry, { types: false, only: name }))
        const result = report.checks.find((check) => check.name === name)!
        expect([failures(report), result.verdict]).toEqual([[], 'passed'])
        runs += result.effort!.runs
        moved += result.effort!.moved ?? 0
        for (const { kind, node, text } of result.survived?.spans ?? [])
          if (kind === 'owned') owned.push(`${node} in ${text}`)
      }
  } finally {
    await checker.close()
  }
  expect(moved).toBeGreaterThan(0.9 * runs)
  expect(owned).toEqual(expect.arrayContaining(['shard 0 in group 0', 'shard 0 in group 1']))
})

describe('planted bugs', () => {
  expectBugsFound(
    8,
    plantedBugs(['shards']).filter(({ hint }) => hint !== undefined),
  )
})

test.each([4, 8])(
  "stage %i's checks pass through three milestones in order, and its brief has a part for each",
  (n) => {
    const { checks, task } = stage(n)
    const milestones = checks.map(({ name }) => milestoneText(stage(n), name)!)
    expect(milestones).toEqual(milestones.toSorted())
    expect([...new Set(milestones)].map((text) => `## ${text.replace(' of 3', '')}`)).toEqual(
      task.match(/^## Milestone.*/gm),
    )
    expect(milestoneText(stage(5), checks[0]!.name)).toBeNull()
  },
)
