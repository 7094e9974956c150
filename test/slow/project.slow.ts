/** Checks that the final project's random runs accuse neither reference store. */
import { expect, test } from 'vitest'
import { shardOf } from '../content/parts.ts'
import { checkStore, failures, storeSource } from '../project/stores.ts'

/** The number of runs, which the `RUNS` environment variable overrides. */
const runs = Number(process.env['RUNS'] ?? 10_000)

test.each(shardOf(['raft', 'paxos'] as const))('%s', { timeout: 7_200_000 }, async (code) => {
  for (let [seed, played] = [2, 0]; played < runs; seed++) {
    const report = await checkStore(storeSource(code), 7, { seed, deep: runs - played > 2000 })
    expect(failures(report), `seed ${seed}`).toEqual([])
    const counts = report.checks.map(({ bound }) => /^([\d,]+) random runs/.exec(bound ?? '')?.[1] ?? '0')
    const now = counts.reduce((sum, count) => sum + Number(count.replaceAll(',', '')), 0)
    expect(now).toBeGreaterThan(0)
    played += now
  }
})
