/**
 * Opens what release 1.5.0 (bc4af40fa) wrote. The files in `v1.5.0/` never change.
 *
 * The notebooks were typed on its screen. `warned.md` has lines whose surplus words it ignored with a warning, and
 * `selected.md` has lines that select a message by its label or number. `states.json` has the state hash after each cell.
 */
// @module-tag full
import { cpSync, readdirSync, readFileSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { newSession } from '../../cli/course/kernels/newSession.ts'
import { stateHash } from '../../src/core/run/trace/stateHash.ts'
import { play } from '../../src/core/scenario/play.ts'
import { Drafts } from '../../src/learner/workspace/notebooks/drafts.ts'
import { readDocument } from '../../src/learner/workspace/notebooks/markdownFile.ts'
import { hashOf } from '../../src/learner/workspace/notebooks/outputCache.ts'
import { cellsOf } from '../../src/lessons/format/lesson.ts'
import { createUserFolder } from '../e2e/userFolder.ts'

const RELEASED = join(import.meta.dirname, 'v1.5.0')
const STATES = JSON.parse(readFileSync(join(RELEASED, 'states.json'), 'utf8'))

function copyReleased() {
  const user = createUserFolder()
  cpSync(RELEASED, user.folder, { recursive: true })
  return user
}

/** Follows the upgrade step for a course whose checks call `explicitSteps`. */
function copyUpgraded() {
  const user = copyReleased()
  cpSync(join(user.folder, 'course'), join(user.folder, 'before'), { recursive: true })
  const checks = 'course/exercises/01-book-once/hidden/checks.test.ts'
  user.write(checks, user.read(checks).replace(/^.*explicitSteps.*\n/gm, ''))
  const { code, all } = user.run('audit --reworded before --course course')
  expect(code, all).toBe(0)
  return user
}

describe('the workspace', () => {
  test.each(Object.keys(STATES))('each cell of %s reaches the same state', { tags: 'sample' }, (name) => {
    const session = newSession()
    const reached = cellsOf(readDocument(join(RELEASED, 'workspace/notebooks', name))).flatMap((cell) => {
      if (cell.kind !== 'scenario') return []
      play(session, cell.commands)
      return [[cell.id, stateHash(session.world)]]
    })
    expect(reached).toEqual(Object.entries(STATES[name]))
  })

  test('a typed notebook prints its text and its values, and stays unchanged', () => {
    const { run, read } = copyReleased()
    const before = read('workspace/notebooks/verbs.md')
    const { code, all } = run('notebook verbs --plain')
    expect(all).toMatch(/A write survives the crash of its leader.*twice\(21\)\W+42\b/s)
    expect(code, all).toBe(0)
    expect(read('workspace/notebooks/verbs.md')).toBe(before)
  })

  test('the half-typed line of a killed notebook returns', () => {
    const workspace = join(copyReleased().folder, 'workspace')
    const [notebook, drafts] = ['verbs.md', '.drafts'].map((name) => join(workspace, 'notebooks', name))
    // The file is named after the notebook's absolute path, and the process that wrote it.
    renameSync(join(drafts, readdirSync(drafts)[0]), join(drafts, `${hashOf(notebook)}-${process.pid}.json`))
    expect(new Drafts(workspace, notebook).recover()).toMatchObject({ kind: 'scenario', text: 'write y ' })
  })

  test('the saved trace loads, with the state that its session reached', () => {
    const input = 'load duplicate\nexpect announced effect by bank id=o1\nnodes.bank.balance\n'
    const { code, out, all } = copyReleased().run('repl', { input })
    expect(out).toMatch(/step 8\b.*^10$/ms)
    expect(code, all).toBe(0)
  })

  test('the edited protocol keeps its edit, which still changes a verdict', () => {
    const { run, read } = copyReleased()
    const file = 'workspace/protocols/deposit/basics/deposit.ts'
    const before = read(file)
    const { code, all } = run('edit deposit --plain')
    expect(all).toMatch(/ConfirmedIsKept/)
    expect(code, all).toBe(1)
    expect(read(file)).toBe(before)
  })
})

describe('the course', { timeout: 300_000 }, () => {
  test('passes its audit, with its recorded lesson', () => {
    const { code, all } = copyUpgraded().run('audit --course course')
    expect(code, all).toBe(0)
  })

  test.each([
    ['another label', '●──add──', '●──book─', 0, /output \(advice\).*--update/s],
    ['another verdict', 'violated  EffectOnce', 'held so far  EffectOnce', 1, /prints different output/],
  ])('is audited by its verdicts, if its recording has %s', (_, recorded, changed, exitCode, words) => {
    const { run, read, write } = copyReleased()
    const lesson = 'course/lessons/02-receipts.md'
    write(lesson, read(lesson).replace(recorded, changed))
    const { code, all } = run('audit --lessons --strict --course course')
    expect(all).toMatch(words)
    expect(code, all).toBe(exitCode)
  })

  test('gives its submissions the same marks', () => {
    const { run, read } = copyUpgraded()
    const { code, all } = run('grade class --assignment hw1 --course course')
    expect(code, all).toBe(0)
    expect(read('class-grades/totals.csv').replaceAll('\r', '')).toBe(read('totals.csv').replaceAll('\r', ''))
  })

  test("keeps a student's pass, in the old handout and in a new one that replaces it", () => {
    const { run } = copyUpgraded()
    const standings = () => JSON.parse(run('status --json --course handout').out).exercises
    const passed = [{ id: 'book-once', standing: 'passed', earned: 4 }]
    expect(standings()).toMatchObject(passed)
    const { code, all } = run('handout handout --course course')
    expect(code, all).toBe(0)
    expect(standings()).toMatchObject(passed)
  })
})
