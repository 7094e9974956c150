/** Tests that the audits in CI's sample have every kind of cell and check that the course has. */
// @module-tag full
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import type { Exercise } from '../../src/exercises/format/exercise.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { loadCourse } from '../../src/lessons/format/course/course.ts'
import { type Cell, cellsOf, isAppCell } from '../../src/lessons/format/lesson.ts'
import { CI_EXERCISES, CI_LESSONS } from './ciSample.ts'
import { COMPLETE, exercises } from './exercises/auditExercises.ts'

/** The functions of `splitbrain/checks` that run an answer, each in its own way. */
const DRIVERS = [
  'byHand',
  'conforming',
  'everyCrash',
  'expectOneDecision',
  'expectQuiet',
  'explored',
  'simulated',
]

/** The commands that decide what a scenario's output is. */
const RUNS = ['check', 'explore', 'fuzz', 'history', 'show', 'simulate']

function kindsOfCell(cell: Cell): string[] {
  if (cell.kind === 'predict' && cell.isProblem)
    return [cell.generated ? 'generated problem' : 'written problem']
  if (isAppCell(cell)) return ['ts app']
  if (cell.kind !== 'scenario') return [cell.kind]
  const commands = cell.commands.map(({ text }) => text.trim().split(' ')[0]!)
  return [cell.kind, ...commands.filter((command) => RUNS.includes(command))]
}

function kindsOfCheck(exercise: Exercise): string[] {
  const code = withImports(join(exercise.folder, 'hidden/checks.test.ts'))
  return [
    COMPLETE.includes(exercise.id) ? 'complete audit' : 'brief audit',
    ...exercise.checks.map(({ rung }) => `level ${rung}`),
    ...DRIVERS.filter((driver) => new RegExp(`\\b${driver}[(<]`).test(code)),
  ]
}

function withImports(entry: string): string {
  const files = new Set([entry])
  for (const file of files)
    for (const [, path] of readFileSync(file, 'utf8').matchAll(/ from '(\.[^']*\.ts)'/g))
      files.add(join(dirname(file), path!))
  return [...files].map((file) => readFileSync(file, 'utf8')).join('\n')
}

test('the sampled lessons have every kind of cell', () => {
  const { lessons } = loadCourse(join(packageRoot(), 'lessons'))
  const sample = lessons.filter(({ file }) => CI_LESSONS.includes(file))
  expect(sample).toHaveLength(CI_LESSONS.length)
  expect(new Set(sample.flatMap(cellsOf).flatMap(kindsOfCell))).toEqual(
    new Set(lessons.flatMap(cellsOf).flatMap(kindsOfCell)),
  )
})

test('the sampled exercises have every kind of check', () => {
  const sample = exercises.filter(({ id }) => CI_EXERCISES.includes(id))
  expect(sample).toHaveLength(CI_EXERCISES.length)
  const kinds = new Set(exercises.flatMap(kindsOfCheck))
  expect([...kinds]).toEqual(expect.arrayContaining(DRIVERS))
  expect(new Set(sample.flatMap(kindsOfCheck))).toEqual(kinds)
})
