/** Tests what a learner sees of `inspect`: a broken invariant, a mistake in `inspect` itself, and the logs. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { columnOf } from '../../cli/lines/exercise/column.ts'
import { failureBlocks } from '../../cli/lines/exercise/failure.ts'
import { lineText } from '../../src/core/base/views/view.ts'
import { checkExercise } from '../../src/exercises/check/checker.ts'
import { storeEntry } from '../../src/exercises/format/programStore.ts'
import { startProgram } from '../../src/learner/workspace/startProgram.ts'
import { INSPECT_HINTS } from '../../src/library/kit/failure/inspectHints.ts'
import { checkStore, failures, stage } from './stores.ts'
import { editedStore } from './variations.ts'

const LONG = { timeout: 300_000 }
const ON_ONE = 'stays linearizable on one server that crashes'
const ON_THREE = 'stays linearizable and available on three servers'

const failureLines = (report, failed, options) => columnOf(failureBlocks(report, failed, options)).lines
const failedIn = ({ checks }) => checks.find(({ verdict }) => verdict === 'failed')

test('a broken invariant is shown with its step, its write, a hint and the logs', LONG, async () => {
  const source = editedStore('raft', [
    'replication.ts',
    'termAt(state, index) !== term',
    'index > state.commitIndex',
  ])
  const report = await checkStore(source, 4, { only: ON_THREE })
  const failed = failedIn(report)
  expect(failed.trace.steps).toBeLessThan(30)
  expect(failed.happened).toContain(`AcceptedIsKept is violated at step ${failed.trace.wrongStep}: `)
  expect(failed.happened).toContain("after its disk.truncate('log')")
  expect(failed.why).toContain('a wrong inspect could be the cause')
  expect(failed.hints[0]).toBe(INSPECT_HINTS.AcceptedIsKept)

  const options = { width: 100, ascii: false, aloud: false, hints: 0, exercise: null, next: [] }
  const screen = (more) => failureLines(report, failed, { ...options, ...more }).map(lineText)
  const logs = /Logs after step \d+\n?.*\b1\b.*\n(?:.* n\d .*term \d.*\n){3}.*\[term entry\] committed/
  expect(screen({}).join('\n')).toMatch(logs)
  expect(screen({ height: 30 }).slice(0, 30).join('\n')).toMatch(logs)
  expect(screen({ hidesCode: true }).join('\n')).not.toContain('Logs after')
})

test('the rule is on the first page, ahead of logs that mark an unsafe commit', LONG, async () => {
  const source = editedStore('raft', ['replication.ts', '  ctx.disk.sync()\n  const own', '  const own'])
  const report = await checkStore(source, 4, { only: ON_THREE })
  const failed = failedIn(report)
  const options = { width: 78, height: 19, hints: 0, exercise: null, next: [] }
  const screen = failureLines(report, failed, options).map(lineText).join('\n')
  expect(screen.split('\n').slice(0, 19).join('\n')).toMatch(/^▶.*^ {2}Why /ms)
  expect(screen).toMatch(/ Why .*Logs after.*ran at step/s)
  expect(screen).toContain(`▼${/at index (\d+)/.exec(failed.happened)![1]}`)
  expect(screen).toMatch(/★ n\d .*\*[\])]/)
  expect(screen).toContain('* volatile')
  // By the time of the commit, a follower has a copy too, and that one is synced.
  const copies = failed.scene.steps.at(-1).logs.nodes.flatMap(({ log }) => log.at(-1) ?? [])
  expect(copies.map(({ isUnsynced = false }) => isUnsynced).sort()).toEqual([false, true])
})

test.each([
  ['a missing field', 'committed: state.lastApplied,', '', 'committed must be a whole number'],
  ['a misspelled field', 'leads:', 'leader:', '"leader" is not one of'],
  ['an exception', 'state.base.index,', 'state.bass.index,', "reading 'index'"],
])('%s in inspect fails the check, but not the marks', LONG, async (_, before, after, says) => {
  const source = editedStore('raft', ['start.ts', before, after])
  const { happened, place } = failedIn(await checkStore(source, 1, { only: ON_ONE }))
  expect(happened).toMatch(/^inspect failed on n1: /)
  expect(happened).toContain(says)
  expect(place).toMatch(/start\.ts:\d+/)
  if (after === '')
    expect(failures(await checkStore(source, 1, { only: ON_ONE, inspects: false }))).toEqual([])
})

/** Checks the Python store on one server, after one edit to `store.py`. */
async function failureInPython(before: string, after: string) {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-inspect-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  startProgram({ folder }, { template: 'python', code: 'raft' })
  const file = storeEntry(join(folder, 'project'))
  writeFileSync(file, readFileSync(file, 'utf8').replace(before, after))
  return failedIn(await checkExercise(stage(1), file, { only: ON_ONE }))
}

test('a store in another language is inspected and drawn', LONG, async () => {
  const failed = await failureInPython('"committed": self.commit_index', '$& + 1')
  expect(failed.happened).toMatch(/^WellFormed is violated at step \d+: /)
  expect(failed.scene.steps.at(-1).logs.nodes[0].status).toMatch(/term 1$/)
})

test('an exception in the inspect of a program is not blamed on the handler before it', LONG, async () => {
  const { happened, place } = await failureInPython('"value": e["command"]', '"value": e["missing"]')
  expect(happened).toMatch(/^inspect failed on n1: KeyError: 'missing'/)
  expect(place).toMatch(/^store\.py:\d+/)
})
