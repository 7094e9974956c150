/** Expects full marks for right answers that depend on insertion order, and no gain for a starter, in every exercise. */
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { Checker, checkExercise } from '../../src/exercises/check/checker.ts'
import { startFiles } from '../../src/exercises/format/answerFiles.ts'
import { loadExercises } from '../../src/exercises/format/loadExercise.ts'
import { readSolution } from '../../src/exercises/format/solution.ts'
import { shardOf } from '../content/parts.ts'
import { AnswerFolder } from '../exercises/answers.ts'
import { QUEUES, withCanary } from '../exercises/check/orderedAnswers.ts'

/** These give every request a new state, which is never sorted, so their answers pass without a second attempt. */
const STATELESS = ['raft-membership']

const answers = new AnswerFolder()
afterAll(() => answers.remove())

test.each(Object.entries(QUEUES))(
  'a lease server whose queue is a %s',
  { timeout: 900_000 },
  async (_, text) => {
    const exercise = loadExercises().find(({ id }) => id === 'lease-server')!
    expect((await checkExercise(exercise, answers.write('start.ts', text), { types: false })).verdict).toBe(
      'passed',
    )
  },
)

test.each(shardOf(loadExercises().filter(({ kind }) => kind !== 'app')))(
  '$id, with one handler of each table that needs the order',
  { timeout: 900_000 },
  async (exercise) => {
    for (const { name, text } of readSolution(exercise))
      answers.write(
        `${exercise.id}/${name.replace('solution', 'start')}`,
        /\bdefineNode[<(]/.test(text) ? withCanary(text, 'isSorted && isLast') : text,
      )
    const report = await checkExercise(exercise, `${answers.folder}/${exercise.id}/start.ts`, {
      types: false,
    })
    const failures = report.checks.flatMap(({ name, happened }) =>
      happened === null ? [] : `${name}: ${happened}`,
    )
    expect([report.problem, failures, report.verdict]).toEqual([null, [], 'passed'])
    expect(report.keepsOrder === true).toBe(!STATELESS.includes(exercise.id))
  },
)

test.each(shardOf(loadExercises()))(
  'the starter of $id gains nothing from a second pass',
  { timeout: 900_000 },
  async (exercise) => {
    const checker = Checker.watching(exercise)
    onTestFinished(() => checker.close())
    const [{ path }] = startFiles(exercise)
    const options = { types: false, illustrates: false }
    const { checks } = await checker.check(path, { ...options, keepsOrder: false })
    if (!checks.some(({ dependsOnOrder }) => dependsOnOrder)) return
    const except = checks.filter(({ verdict }) => verdict === 'passed').map(({ name }) => name)
    const inserted = await checker.check(path, { ...options, keepsOrder: true, except })
    expect(inserted.checks.filter(({ verdict }) => verdict === 'passed').map(({ name }) => name)).toEqual([])
  },
)
