/** Tests that `new` generates valid exercises and lessons. */
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { newFiles } from '../../../cli/commands/new/new.ts'
import { exerciseFiles } from '../../../cli/commands/new/templates/exercise.ts'
import { lessonText } from '../../../cli/commands/new/templates/lesson.ts'
import { knownAnswers } from '../../../src/exercises/audit/knownAnswers.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { lessonNames } from '../../../src/lessons/format/lessonNames.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { AnswerFolder } from '../../exercises/answers.ts'

const course = new AnswerFolder()
afterAll(() => course.remove())

test('a new exercise loads and has a wrong answer for each check', async () => {
  const subject = { name: '14-leases', slug: 'leases', title: 'Leases' }
  for (const [path, text] of Object.entries(exerciseFiles(subject))) course.write(`14-leases/${path}`, text)
  const exercise = loadExercise(join(course.folder, '14-leases'))
  const named = (await knownAnswers(exercise)).wrong.map(({ expected }) => expected)
  expect(named.sort()).toEqual(exercise.checks.map(({ name }) => name).sort())
  expect(exercise.right).toEqual(['skips-numbers.ts'])
  expect(exercise.scenarios).toEqual(['first.scenario'])
  expect(exercise.lesson).toBe('leases')
})

test('a new lesson parses', () => {
  expect(parseLesson('14-leases.md', lessonText('Leases'))).toMatchObject({ title: 'Leases', number: '14' })
})

test('rejects an invalid name or kind and explains the valid forms', () => {
  for (const name of ['leases', '1-leases', '14-Leases', '14-', '../14-leases'])
    expect(() => newFiles.run({} as never, ['exercise', name], {})).toThrow('two digits, a dash, and a slug')
  expect(() => newFiles.run({} as never, ['thing', '14-leases'], {})).toThrow(
    'new creates a course, a protocol, a lesson, an exercise, an incident or a variant, not "thing"',
  )
})

test('refuses to write into the installed package', () => {
  const io = { readFile: () => ({ problem: 'gone' }), writeFile: () => expect.unreachable('written') }
  expect(() => newFiles.run(io as never, ['exercise', '14-leases'], {})).toThrow('in a clone of the course')
})

test('refuses to overwrite existing files', () => {
  const io = { readFile: () => ({ text: '' }), writeFile: () => expect.unreachable('written over') }
  expect(() => newFiles.run(io as never, ['exercise', '14-leases'], {})).toThrow('already exists')
})

test('refuses a lesson whose number or name is taken, and names the next free number', async () => {
  const io = {
    readFile: (path: string) => (path.endsWith('README.md') ? { text: '' } : { problem: 'gone' }),
    writeFile: () => expect.unreachable('written'),
  }
  const free = Number(lessonNames(join(packageRoot(), 'lessons')).at(-1)!.number) + 1
  await expect(newFiles.run(io as never, ['lesson', '14-tickets'], {})).rejects.toThrow(
    expect.objectContaining({
      message: 'lessons/14-tcc.md already has the number 14',
      next: expect.stringContaining(`new lesson ${free}-tickets`),
    }),
  )
  await expect(newFiles.run(io as never, ['lesson', `${free}-leases`], {})).rejects.toThrow(
    'lessons/16-leases.md already has the name "leases"',
  )
})
