/** Checks the text of every built-in lesson, and runs a sample of its cells. `lessons/` runs them all. */

import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { SESSION_INPUT } from '../../cli/course/kernels/newSession.ts'
import { exerciseFolders } from '../../src/exercises/format/exerciseFolders.ts'
import { breakingFigures } from '../../src/lessons/format/algorithm/breakingFigures.ts'
import { builtInCourse } from '../../src/lessons/format/course/courseFolder.ts'
import { cellsOf, isAppCell, isRun } from '../../src/lessons/format/lesson.ts'
import { readLessonSource } from '../../src/lessons/format/lessonSource.ts'
import { parseLesson } from '../../src/lessons/format/parseLesson.ts'
import { courseIssues } from '../../src/lessons/format/rules/courseRules.ts'
import { mainLineOf } from '../../src/lessons/format/structure/mainLine.ts'
import { LessonRun } from '../../src/lessons/run/lessonRun.ts'
import { sampleLesson } from './sampleLesson.ts'

const input = SESSION_INPUT
const folder = join(import.meta.dirname, '../../lessons')
const lessons = readdirSync(folder)
  .filter((file) => /^\d\d-.*\.md$/.test(file))
  .map((file) => {
    const source = readLessonSource(folder, file)
    return { file, lesson: parseLesson(file, source) }
  })

/** The lessons that `npm test` runs. */
const SAMPLE = ['01', '05', '09', '14', '20', '28', '31', '37']

// A `ts app` block needs a kernel, so only `lessons/` runs it.
const withScenarios = lessons.filter(({ lesson }) => !cellsOf(lesson).filter(isRun).every(isAppCell))

describe.each(withScenarios)('$file', ({ lesson }) => {
  const tags = SAMPLE.includes(lesson.number) ? [] : ['full']

  test('a sample of its first scenarios prints the expected output', { tags }, () => {
    const notebook = new LessonRun(sampleLesson(lesson), input)
    notebook.runAll()
    expect(notebook.cells.length).toBeGreaterThan(0)
    const changed = notebook.cells.filter(
      ({ problem, matches, isOutdated }) => problem !== null || matches === false || isOutdated,
    )
    expect(changed.map(({ cell, problem }) => [cell.id, problem])).toEqual([])
  })
})

test('the lesson texts pass the static audit rules', () => {
  const exercises = exerciseFolders().map(({ id }) => id)
  expect(courseIssues(builtInCourse(), exercises)).toEqual([])
})

test('every interview question has key points and a follow-up', () => {
  const questions = lessons.flatMap(({ lesson }) => cellsOf(lesson)).filter(({ kind }) => kind === 'question')
  expect(questions.length).toBeGreaterThan(lessons.length)
  expect(questions.filter(({ keyPoints, followUp }) => !keyPoints || !followUp).map(({ id }) => id)).toEqual(
    [],
  )
})

test('a main line has a challenge if its lesson has any, and never three claims in a row', () => {
  for (const { file, lesson } of lessons) {
    const kinds = mainLineOf(lesson.parts).flatMap(({ cell }) => cell?.kind ?? [])
    if (cellsOf(lesson).some(({ kind }) => kind === 'challenge')) expect(kinds, file).toContain('challenge')
    expect(kinds.join(), file).not.toContain('claim,claim,claim')
  }
})

test('at least 120 lines of the cards can be broken', () => {
  const lines = lessons.flatMap(({ lesson }) =>
    cellsOf(lesson).flatMap((cell) => [...breakingFigures(lesson, cell)]),
  )
  expect(lines.length).toBeGreaterThanOrEqual(120)
})
