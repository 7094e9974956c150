/** Tests a stage's deep check, and what a pass says about its own limits. */
// @module-tag long
import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { reportLines } from '../../cli/lines/exercise/report.ts'
import { lineText } from '../../src/core/base/views/view.ts'
import { checkDeeply, type DeepOptions } from '../../src/exercises/check/checkDeeply.ts'
import { skippedResult } from '../../src/exercises/check/report/results.ts'
import type { CheckReport, CheckResult } from '../../src/exercises/format/exercise.ts'
import { withCanary } from '../exercises/check/orderedAnswers.ts'
import { designSource, failures, stage, withStore } from './stores.ts'

describe('a deep check', { timeout: 300_000 }, () => {
  const check = (optionsFor: (file: string) => Partial<DeepOptions>) =>
    withStore(designSource('oneServer'), (file) =>
      checkDeeply(stage(2), file, { workers: 1, rounds: 2, types: false, ...optionsFor(file) }),
    )
  const breakStore = (file: string) => () =>
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll('ctx.disk.sync()', ''))

  test('adds up the runs of all its workers', { tags: 'ci' }, async () => {
    const seen: number[] = []
    const report = (await check(() => ({ workers: 2, onProgress: (_done, _all, runs) => seen.push(runs) })))!
    expect([report.verdict, report.deep, seen.length]).toEqual(['passed', 'finished', 2])
    expect(report.checks.at(-1)!.bounds!.map(({ runs }) => runs)).toEqual([seen[1]])
    expect(seen[1]).toBeGreaterThan(seen[0]!)
  })

  test('reports what it has when it is stopped', async () => {
    const stop = new AbortController()
    const report = await check(() => ({ signal: stop.signal, onProgress: () => stop.abort() }))
    expect(report).toMatchObject({ verdict: 'passed', deep: 'stopped' })
    expect(await check(() => ({ signal: stop.signal }))).toBeNull()
  })

  test('passes a store that relies on insertion order', async () => {
    const source = designSource('oneServer').map(({ name, text }) => ({
      name,
      text: withCanary(text, 'isSorted'),
    }))
    const report = await withStore(source, (file) =>
      checkDeeply(stage(2), file, { workers: 1, rounds: 2, types: false }),
    )
    expect(report).toMatchObject({ verdict: 'passed', deep: 'finished' })
  })

  test('fails if a later round does', async () => {
    const report = (await check((file) => ({ onProgress: breakStore(file) })))!
    expect(report.verdict).toBe('failed')
    expect(failures(report)).toEqual([expect.stringContaining('stays linearizable on one server')])
  })

  test("doesn't mix the results of two versions of a store", async () => {
    const report = await check((file) => ({ hashesCode: true, onProgress: breakStore(file) }))
    expect(report).toMatchObject({ verdict: 'passed', deep: 'stopped' })
  })
})

describe('a pass', () => {
  function passText(
    n: number,
    last: Partial<CheckResult> = {},
    rest: Partial<CheckReport> = {},
    keys = false,
  ): string {
    const exercise = stage(n)
    const passed = exercise.checks.map((one): CheckResult => ({ ...skippedResult(one), verdict: 'passed' }))
    const report: CheckReport = {
      ...{
        exercise: exercise.id,
        verdict: 'passed',
        problem: null,
        scenarios: [],
        types: [],
        seed: 1,
        ms: 0,
      },
      checks: passed.with(-1, { ...passed.at(-1)!, ...last }),
      ...rest,
    }
    const plainly = { width: 200, ascii: false, aloud: false, brief: false, keys }
    return reportLines(report, { ...plainly, hints: 0, next: [], exercise })
      .map(lineText)
      .join('\n')
  }

  test('offers inspect to a replicated store that lacks it', () => {
    const inspected = passText(4, { effort: { runs: 1, states: 0, inspected: true } })
    expect(passText(4)).toMatch(/logs and votes[\s\S]*Write inspect/)
    expect(inspected).toContain('the invariants of your inspect')
    expect(inspected).not.toMatch(/logs and votes|Write inspect/)
    expect(passText(2)).not.toContain('inspect')
  })

  test('offers a deep check, or says that it was stopped', () => {
    expect(passText(2)).toContain('project check --stage 2 --deep')
    expect(passText(2, {}, { deep: 'finished' })).not.toContain('deep')
    expect(passText(2, {}, { deep: 'stopped' })).toContain('the deep check, which was stopped')
  })

  test('puts its offers first on the screen, and starts a line with the command', () => {
    expect(passText(4, {}, {}, true)).toMatch(/Go further[\s\S]*runs:\n +\S.* --deep\n +Untested/)
  })

  test('shows a warning with its trace', () => {
    const warning = { conditions: 'on four servers', happened: 'x was lost.', token: 'TOKEN' }
    expect(passText(4, { warning })).toMatch(
      /fails on four servers.*no points.\n +x was lost.\n.* debug TOKEN/,
    )
  })
})
