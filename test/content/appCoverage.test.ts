/** Checks that each application exercise says which stage tests what, and keeps enough answers to test its stages. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { knownAnswers } from '../../src/exercises/audit/knownAnswers.ts'
import { loadExercises } from '../../src/exercises/format/loadExercise.ts'

const exercises = loadExercises().filter(({ kind }) => kind === 'app')
const findAll = (text, pattern) => [...text.matchAll(pattern)].map((match) => match.at(-1))

test.each(exercises)('$id lists its rules with stages that run', { tags: 'full' }, async (exercise) => {
  const read = (name) => readFileSync(join(exercise.folder, name), 'utf8')
  const table = read('hidden/coverage.md')
  const stages = findAll(read('hidden/checks.test.ts'), /runStage\(\s*(['"])(.*?)\1/g)
  expect(stages).toEqual(expect.arrayContaining(findAll(table, /`(.*?)`/g)))
  expect(findAll(read('hidden/stages.ts'), /checkApp\(\s*(['"])(.*?)\1/g).sort()).toEqual(stages.sort())
  expect(findAll(table, /^\| Rule (\d)/gm)).toEqual(findAll(read('task.md'), /^(\d)\. /gm))

  const { wrong, right } = await knownAnswers(exercise)
  expect(wrong.length).toBeGreaterThanOrEqual(7)
  expect(right.length).toBeGreaterThanOrEqual(2)
})
