/**
 * Runs what was written for release 1.4.0 (ca3a60aec), or recorded by it. The files in `v1.4.0/` never change.
 *
 * An application check must keep its verdict, but its state count, warnings and counterexample may change.
 */
// @module-tag full
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import { gunzipSync } from 'node:zlib'
import { transformSync } from 'esbuild'
import { describe, expect, test } from 'vitest'
import { COMMANDS } from '../../cli/commands/index.ts'
import { commands } from '../../src/core/scenario/commands/index.ts'
import { findCommand } from '../../src/core/scenario/session.ts'
import { quotedLine } from '../../src/exercises/check/reportWords.ts'
import { checksVersion } from '../../src/exercises/format/checksVersion.ts'
import { loadExercises } from '../../src/exercises/format/loadExercise.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { exerciseStatusOf } from '../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../src/learner/workspace/progressFile.ts'
import { cardQuotations } from '../../src/lessons/format/algorithm/lessonAlgorithms.ts'
import { currentLessons } from '../../src/lessons/format/course.ts'
import { createUserFolder } from '../e2e/userFolder.ts'
import { STRICTER_SINCE_1_4, STRICTER_SINCE_1_5 } from './corrections.ts'
import type { TypeShapes } from './typeShapes.ts'

const RELEASED = join(import.meta.dirname, 'v1.4.0')
const readReleased = (path: string): string => readFileSync(join(RELEASED, path), 'utf8')
const readStored = (path: string) => JSON.parse(readReleased(path))
const listReleased = (folder: string, suffix: string): string[] =>
  readdirSync(join(RELEASED, folder)).flatMap((file) => (file.endsWith(suffix) ? `${folder}/${file}` : []))

/** The exit code and the output of `run`, by file. */
const RUNS: { readonly [file: string]: { code: number; lines: string[] } } = readStored('runs.json')
const CHECK_FILES = listReleased('app', '.check.ts')

function copyReleased(...flags: string[]) {
  const user = createUserFolder(...flags)
  cpSync(RELEASED, user.folder, { recursive: true })
  return user
}

/** Reduces each check's headline to its mark, its name, and the invariants that it names. */
function verdictsIn(output: string) {
  const headlines = output.matchAll(/^([✓✗?]) (?:\S+\.md:\d+: )?([a-z ,]+): (.*)/gm)
  return Array.from(headlines, ([, mark, name, verdict]) => ({
    mark,
    name,
    invariants: verdict.match(/\b[A-Z]\w+/g),
  }))
}

/** Runs a file, expects the exit code and the verdicts that the release printed, and returns the output. */
function expectReleasedVerdicts(file: string): string {
  const { code, all } = copyReleased().run(['run', file])
  const released = verdictsIn(RUNS[file].lines.join('\n'))
  expect(released).not.toEqual([])
  expect({ code, verdicts: verdictsIn(all) }, all).toEqual({ code: RUNS[file].code, verdicts: released })
  return all
}

describe('application checks', () => {
  const GROUPS = ['faults', 'afterwards']

  /** Lists the options in the release's declaration of `checkApp`, such as `setup` and `faults.crashes`. */
  function declaredOptions(): string[] {
    const stored = gunzipSync(readFileSync(join(import.meta.dirname, 'types/ca3a60aec.json.gz')))
    const { exports, shapes }: TypeShapes = JSON.parse(stored.toString())
    const membersOf = (index: number) =>
      Object.assign({}, ...(shapes[index].options ?? [index]).map((option) => shapes[option].members))
    const options = membersOf(shapes[exports['app: typeof checkApp']].calls[0].parameters[1])
    return optionNames(options, (group) => membersOf(options[group]))
  }

  /** Evaluates a file with stubs for its imports, and lists the options that it passes to `checkApp`. */
  function usedOptions(file: string): string[] {
    const used: string[] = []
    const checkApp = (_: string, options) => used.push(...optionNames(options, (group) => options[group]))
    const stubs = new Proxy({}, { get: (_, name) => (name === 'checkApp' ? checkApp : () => {}) })
    const { code } = transformSync(readReleased(file), { loader: 'ts', format: 'cjs' })
    runInNewContext(code, { require: () => stubs })
    return used
  }

  function optionNames(options: object, fieldsOf: (group: string) => object): string[] {
    return Object.keys(options).flatMap((name) =>
      GROUPS.includes(name) ? Object.keys(fieldsOf(name)).map((field) => `${name}.${field}`) : name,
    )
  }

  test('the files use every option of checkApp', () => {
    expect(new Set(CHECK_FILES.flatMap(usedOptions))).toEqual(new Set(declaredOptions()))
  })

  test.each(CHECK_FILES)('%s has the same verdicts and exit code', (file) => {
    expectReleasedVerdicts(file)
  })

  test("a user's tests with assertApp pass", () => {
    const { folder } = copyReleased()
    mkdirSync(join(folder, 'node_modules'))
    symlinkSync(packageRoot(), join(folder, 'node_modules/splitbrain'))
    const words = ['--test', '--test-reporter=tap', 'app/races.test.mjs']
    const { stdout } = spawnSync(process.execPath, words, { cwd: folder, encoding: 'utf8' })
    expect(stdout).toContain('# pass 4\n# fail 0\n')
  })

  test('a notebook has the same verdicts, and its charts match their recordings', () => {
    // `run` lists a chart only if it fails or differs, with the mark of a cell that has no verdict.
    expect(expectReleasedVerdicts('notebooks/seats.md')).not.toMatch(/^·/m)
  })
})

describe('a course with an application exercise', () => {
  /** The fields that hold a result. Any other may be reworded, or depends on the search. */
  const RESULTS =
    /^(?:schemaVersion|exercise|id|name|verdict|rung|points|maxPoints|ok|start|solution|actual)$/

  /** Returns a pattern for JSON with the same results, and with the same types in all other fields. */
  function patternOf(value: unknown, field = ''): unknown {
    // A later release may add advice, and may fill in a field that didn't apply.
    if (field === 'issues') return expect.any(Array)
    if (value === null) return expect.toBeOneOf([null, expect.anything()])
    if (Array.isArray(value)) return value.map((item) => patternOf(item))
    if (typeof value !== 'object') return RESULTS.test(field) ? value : expect.any(value.constructor)
    return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, patternOf(member, name)]))
  }

  test.each([
    ['passes its audit, with its recorded checks and charts', 'audit', 0, 'audit'],
    ['fails the starter', 'check coupon course/exercises/50-coupon/start.ts', 1, 'checkStarter'],
    ['passes the stored answer', 'check coupon', 0, 'checkAnswer'],
  ])('%s', { timeout: 300_000 }, (_, line, exitCode, stored) => {
    const { code, out, all } = copyReleased('--course', 'course').run(`${line} --json`)
    expect(code, all).toBe(exitCode)
    expect(JSON.parse(out)).toMatchObject(patternOf(readStored(`json/${stored}.json`)))
  })

  test('keeps the pass in the workspace', () => {
    const { exercises } = JSON.parse(copyReleased('--course', 'course').run('status --json').out)
    expect(exercises).toMatchObject([{ id: 'coupon', standing: 'passed', earned: 2, points: 2 }])
  })
})

test.each(['workspace', 'workspace/courses/course-50ud'])('the progress in %s is read in full', (path) => {
  const { progress, warning } = new ProgressFile(join(copyReleased().folder, path))
  expect(progress).toMatchObject(readStored(`${path}/progress.json`))
  expect(warning).toBeNull()
})

describe('piped input at the prompt', () => {
  const SESSIONS = listReleased('sessions', '.txt')
  const printedBy = (session: string): string => readReleased(session.replace(/txt$/, 'out'))

  /** The words before a token depend on how the program was started, and the token itself on zlib. */
  const withoutTokens = (output: string): string => output.replace(/^.*\bsb1\.\S+$/gm, 'TOKEN')

  // Three of them have variables called write, undo, why and n1, which no later command may shadow.
  test.each(SESSIONS)('%s prints the same', (session) => {
    const { code, out, err } = createUserFolder().run('repl', { input: readReleased(session) })
    expect(withoutTokens(out), err).toBe(withoutTokens(printedBy(session)))
    expect(code, err).toBe(0)
  })

  test.each([
    ['sessions/search.txt', 'check EffectOnce', /^violated +EffectOnce/m],
    ['sessions/commit.txt', 'expect announced decide by rm2 decision=abort', /^as expected/m],
  ])('the token that %s printed replays', (session, line, result) => {
    const [token] = printedBy(session).match(/\bsb1\.\S+/)
    const { code, all } = createUserFolder().run('repl', { input: `replay ${token}\n${line}\n` })
    expect(all).toMatch(result)
    expect(code, all).toBe(0)
  })
})

test('every command, flag and scenario command still exists', async () => {
  const released = readStored('commands.json')
  for (const [name, flags] of Object.entries(released.commands)) {
    // The placeholder's name is only help text, but a flag must still take a value if it did.
    const spellings = (flag: string) =>
      flag.match(/(?<!\S)-[\w-]+/g).map((one) => one + (/[<[]/.exec(flag)?.[0] ?? ''))
    const { options = [] } = await COMMANDS[name]()
    const current = options.flatMap(([flag]) => spellings(flag))
    expect.soft(current, name).toEqual(expect.arrayContaining(flags.flatMap(spellings)))
  }
  expect(released.scenario.filter((name) => findCommand(commands, name) === undefined)).toEqual([])
})

test('a pass is marked as an earlier one only where the checks have become stricter', () => {
  const pass = readStored('workspace/courses/course-50ud/progress.json').exercises.coupon
  const exercises = loadExercises()
  for (const [id, edition] of Object.entries(readStored('versions.json'))) {
    const version = checksVersion(exercises.find((one) => one.id === id))
    const status = exerciseStatusOf({ ...pass, edition, passedEditions: [edition] }, version, true)
    expect
      .soft(status, id)
      .toBe([...STRICTER_SINCE_1_4, ...STRICTER_SINCE_1_5].includes(id) ? 'stale' : 'passed')
  }
})

test('a check can still quote every line of every card', () => {
  const lost = Object.entries(readStored('cardLines.json')).flatMap(([id, lines]) => {
    const quotations = cardQuotations(currentLessons().find((lesson) => lesson.id === id))
    return lines.filter((card) => quotedLine({ card }, quotations) === null).map((card) => `${id}: ${card}`)
  })
  expect(lost).toEqual([])
})
