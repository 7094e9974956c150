// @module-tag long
/**
 * Runs the corpus, the lessons and the exercises in the simulation and on real servers, so that each tests the other.
 * `SCHEDULES` sets the budget of a lesson's or an exercise's check.
 */
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { loadExercises } from '../../src/exercises/format/loadExercise.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { loadCourse } from '../../src/lessons/format/course/course.ts'
import { cellsOf, isAppCell } from '../../src/lessons/format/lesson.ts'
import { scratch } from '../systems/runtime/scratch.ts'
import { runBothWays, showReport } from './app/runBothWays.ts'
import { UNREPRODUCED } from './app/unreproduced.ts'

vi.setConfig({ testTimeout: 3_600_000 })

const SCHEDULES = Number(process.env['SCHEDULES'] ?? 60)
const SAMPLE = [
  'lastOwner.ts',
  'spentToken.ts',
  'gapLockDeadlock.ts',
  '43 lock-order',
  '45 expired',
  'last-unit starter',
]
const tag = (source: string) => ({ tags: SAMPLE.includes(source) ? ['ci'] : [] })

/** A real violation where the simulation holds is a bug in the simulation. */
function compare(source: string, pairs): void {
  for (const { name, simulated, real } of pairs) {
    const [kind, key] = [real.verdict.kind, `${source}: ${name}`]
    console.log(`${key}: ${simulated?.verdict.kind}, and ${kind} ${JSON.stringify(real.coverage)}`)
    const report = `${key}\n${showReport(real)}`
    if (key in UNREPRODUCED)
      expect
        .soft([simulated.verdict.kind, kind], report)
        .toEqual(['violated', expect.stringMatching(/gaveUp|error/)])
    else if (simulated?.verdict.kind === 'violated') expect.soft(kind, report).toBe('violated')
    else if (simulated?.verdict.kind === 'held') {
      const isOutOfBudget = kind === 'gaveUp' && real.coverage.preemptions !== null
      expect.soft(kind === 'held' || isOutOfBudget || real.verdict.isUnsupported === true, report).toBe(true)
    }
  }
}

const corpus = ['test/core/app/corpus', 'test/labs/corpus'].flatMap((folder) =>
  readdirSync(join(packageRoot(), folder))
    .filter((name) => name !== 'shared.ts')
    .map((name) => ({ name, file: join(packageRoot(), folder, name) })),
)

/** Its fix has a worker and two faults, and more schedules with two preemptions than the default budget. */
const TOO_LARGE = ['retriedCharge.ts']

test('the corpus has 19 bugs', { tags: 'ci' }, () => {
  expect(corpus).toHaveLength(19)
})

for (const { name, file } of corpus)
  test(`the bug in ${name} is found, and its fix isn't refuted`, tag(name), async () => {
    const pairs = await runBothWays(file, readFileSync(file, 'utf8'))
    const find = (check) => pairs.find((pair) => pair.name === check).real
    compare(name, pairs)
    expect(find('bug').verdict.invariant).toBe(find('bug').expect)
    expect(find('fix').verdict.kind).toBe(TOO_LARGE.includes(name) ? 'gaveUp' : 'held')
  })

for (const lesson of loadCourse(join(packageRoot(), 'lessons')).lessons)
  for (const { id, source } of cellsOf(lesson).filter(isAppCell)) {
    const name = `${lesson.number} ${id}`
    test(`lesson ${name} agrees`, tag(name), async () => {
      const file = join(scratch(), `${id}.ts`)
      writeFileSync(file, source)
      compare(name, await runBothWays(file, source, SCHEDULES))
    })
  }

/** Real servers only search, and a scripted stage is too long for that. `coverage.md` marks those stages. */
function listScripted(folder: string): string[] {
  const table = readFileSync(join(folder, 'hidden', 'coverage.md'), 'utf8')
  return Array.from(table.matchAll(/`([^`]*)` \(scripted\)/g), ([, name]) => name)
}

for (const { id, folder } of loadExercises().filter(({ kind }) => kind === 'app'))
  for (const [answer, from] of Object.entries({ starter: 'start.ts', solution: 'hidden/solution.ts' })) {
    const name = `${id} ${answer}`
    test(`exercise ${name} agrees`, tag(name), async () => {
      const root = scratch()
      const stages = join(root, 'hidden', 'stages.ts')
      mkdirSync(join(root, 'hidden'))
      writeFileSync(join(root, 'package.json'), '{}')
      cpSync(join(folder, from), join(root, 'start.ts'))
      cpSync(join(folder, 'hidden', 'stages.ts'), stages)
      compare(name, await runBothWays(stages, readFileSync(stages, 'utf8'), SCHEDULES, listScripted(folder)))
    })
  }
