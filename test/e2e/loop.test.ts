/**
 * A learner's workflow with the built program: creating a workspace, checking on save, hints and debugging.
 */
// @module-tag long
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { loadExercise } from '../../src/exercises/format/loadExercise.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { AnswerFolder } from '../exercises/answers.ts'
import { commandOf, descendants } from '../exercises/processes.ts'

// Each step waits for output or for the end of a process. This limit only ends a test that hangs.
vi.setConfig({ testTimeout: 300_000 })

const PROGRAM = join(packageRoot(), 'cli', 'splitbrain.cjs')
const exercise = loadExercise(join(packageRoot(), 'exercises', '09-two-phase-commit'))
const HIDDEN = join(exercise.folder, 'hidden')
const answers = new AnswerFolder()
const folder = mkdtempSync(join(tmpdir(), 'splitbrain-loop-'))
const workspace = join(folder, 'own')
const answer = join(workspace, 'answers', 'two-phase-commit', 'start.ts')
const { CI: _, FORCE_COLOR: __, ...outer } = process.env
const env = { ...outer, HOME: folder, SPLITBRAIN_WORKSPACE: workspace }

let made: ReturnType<typeof splitbrain>

beforeAll(() => {
  made = splitbrain('init', workspace)
})

afterAll(() => {
  answers.remove()
  rmSync(folder, { recursive: true, force: true })
})

function splitbrain(...words: string[]): { code: number | null; out: string; err: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath, [PROGRAM, ...words], {
    encoding: 'utf8',
    env,
    input: '',
  })
  return { code: status, out: stdout, err: stderr }
}

test('init creates a folder for every exercise, and status reports none as passed', { tags: 'ci' }, () => {
  expect(made).toMatchObject({ code: 0, err: '' })
  expect(made.out).toMatch(/^Next: (?:npx )?splitbrain check \S+ --watch$/m)
  expect(readFileSync(answer, 'utf8')).toContain('defineNode')
  const { code, out } = splitbrain('status')
  expect(code).toBe(0)
  expect(out).toMatch(/^09 +two-phase-commit +/m)
  expect(out).not.toContain('passed')
})

test('hints are given one at a time, and only after a check', { tags: 'ci' }, () => {
  expect(splitbrain('hint', 'two-phase-commit').err).toContain('has not been checked yet')
  expect(splitbrain('check', 'two-phase-commit').code).toBe(1)
  const hints = [1, 2, 3].map(() => splitbrain('hint', 'two-phase-commit').out)
  expect(hints.map((text) => /hint (\d) of (\d)/.exec(text)?.[0])).toEqual([
    'hint 1 of 2',
    'hint 2 of 2',
    'hint 2 of 2',
  ])
  expect(splitbrain('hint', 'two-phase-commit', '1').out).toContain('hint 1 of 2')
  expect(splitbrain('hint', 'two-phase-commit', '9').err).toContain('this check has hints 1 to 2')
})

test('debug shows the trace of the first failing check', () => {
  const { code, out } = splitbrain('debug', 'two-phase-commit')
  expect([code, out]).toEqual([0, expect.stringMatching(/tm.*rm1[\s\S]*begin/)])
})

test("a learner's scenario runs with the checks, and debug opens it", () => {
  const own = join(workspace, 'answers', 'two-phase-commit', 'mine.scenario')
  writeFileSync(own, 'cluster two-phase-commit tm rm1 rm2\nrequest ann tm begin tx=t1\nexpct AC1\n')
  const checked = splitbrain('check', 'two-phase-commit', '--json')
  const scenarios: { file: string; verdict: string }[] = JSON.parse(checked.out).scenarios
  expect(scenarios.map(({ file, verdict }) => `${file} ${verdict}`)).toEqual([
    'first.scenario failed',
    'mine.scenario invalid',
  ])
  const typo = splitbrain('debug', 'two-phase-commit/mine.scenario')
  expect(typo.code).toBe(2)
  expect(typo.err).toMatch(/mine\.scenario:3:1\n {2}expct AC1\n {2}\^\n[\s\S]*Did you mean "expect"\?/)
  const { code, out } = splitbrain('debug', join(workspace, 'answers', 'two-phase-commit', 'first.scenario'))
  expect([code, out]).toEqual([1, expect.stringMatching(/begin[\s\S]*Line 7: nothing was sent/)])
  rmSync(own)
})

test("--all points the editor to this installation's types", () => {
  const file = join(workspace, 'tsconfig.json')
  const current = readFileSync(file, 'utf8')
  writeFileSync(file, current.replaceAll(packageRoot(), '/old'))
  expect(readFileSync(file, 'utf8')).not.toBe(current)
  copyFileSync(join(HIDDEN, 'solution.ts'), answer)
  splitbrain('check', '--all')
  expect(readFileSync(file, 'utf8')).toBe(current)
})

test('--all prints a line per answer, followed by the first failure', () => {
  copyFileSync(join(HIDDEN, 'solution.ts'), answer)
  appendFileSync(join(workspace, 'answers', 'outbox', 'start.ts'), '\n// begun\n')
  const own = join(workspace, 'answers', 'two-phase-commit', 'mine.scenario')
  writeFileSync(own, 'cluster two-phase-commit\nexpect sent vote\n')
  const { code, out } = splitbrain('check', '--all')
  expect(code).toBe(1)
  expect(out).toMatch(/^✓ 09 two-phase-commit +(\d+) of \1 held · 1 of 2 scenarios$/m)
  expect(out).toMatch(/^✗ 13 outbox +\d+ of \d+ held · 0 of 1 scenario$/m)
  expect(out).toContain('splitbrain learn outbox')
  expect(out).not.toContain('s walks them')
  expect(out.indexOf('Expected')).toBeGreaterThan(out.indexOf('✗ 13 outbox'))
  expect(splitbrain('status').out).toMatch(/two-phase-commit +passed/)
  const { reports } = JSON.parse(splitbrain('check', '--all', '--json').out) as {
    reports: { exercise: string; scenarios: { file: string; verdict: string }[] }[]
  }
  const { scenarios } = reports.find(({ exercise }) => exercise === 'two-phase-commit')!
  expect(scenarios.map(({ file, verdict }) => `${file} ${verdict}`)).toEqual([
    'first.scenario passed',
    'mine.scenario failed',
  ])
  expect(splitbrain('check', 'two-phase-commit', '--share').out).not.toMatch(/scenarios|mine\.scenario/)
  rmSync(own)
})

test('--watch checks each save, cancels an outdated run, and leaves no process after an interrupt', async () => {
  copyFileSync(join(HIDDEN, 'solution.ts'), answer)
  const command = spawn(process.execPath, [PROGRAM, 'check', 'two-phase-commit', '--watch'], { env })
  try {
    const said = follow(command)
    await said(/(\d+) of \1 held/)
    copyFileSync(join(packageRoot(), 'exercises', '09-two-phase-commit', 'start.ts'), answer)
    await said('Expected')
    await said('Waiting for the next save')
    // The second save arrives while the first is being checked, so only the second gets a verdict.
    copyFileSync(await answers.writeKnown(exercise, 'no-sync'), answer)
    await said('Checking your answer')
    copyFileSync(join(HIDDEN, 'solution.ts'), answer)
    expect(await said(/(\d+) of \1 held/)).not.toContain('Expected')
    const scenario = join(workspace, 'answers', 'two-phase-commit', 'later.scenario')
    writeFileSync(scenario, 'cluster two-phase-commit\nexpect sent vote\n')
    await said('later.scenario:2')
    writeFileSync(scenario, 'cluster two-phase-commit\nexpect no sent vote\n')
    await said(/later\.scenario +1 expectation held/)
    const started = descendants(command.pid!)
    expect(started.length).toBeGreaterThan(0)
    command.kill('SIGINT')
    const left = () => started.filter((one) => commandOf(one.pid) === one.command)
    await vi.waitUntil(() => left().length === 0, { timeout: 60_000 })
  } finally {
    command.kill('SIGKILL')
  }
})

/** Waits until the text appears after the previous match, and returns the output in between. */
function follow(command: ChildProcess): (words: string | RegExp) => Promise<string> {
  let text = ''
  command.stdout!.setEncoding('utf8').on('data', (chunk: string) => {
    text += chunk
  })
  const ended = once(command, 'close')
  return async (words) => {
    for (;;) {
      const said = typeof words === 'string' ? words : words.exec(text)?.[0]
      const at = said === undefined ? -1 : text.indexOf(said)
      if (at >= 0) {
        const before = text.slice(0, at)
        text = text.slice(at + said!.length)
        return before
      }
      if (command.exitCode !== null) throw new Error(`it ended before it said "${words}": ${text}`)
      await Promise.race([once(command.stdout!, 'data'), ended])
    }
  }
}
