/** Checks what today's program makes of the starters and reference solutions of every release. */
import { basename } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { checkExercise } from '../../src/exercises/check/checker.ts'
import { loadExercises } from '../../src/exercises/format/loadExercise.ts'
import { readSolution } from '../../src/exercises/format/solution.ts'
import { isReleasedStarter } from '../../src/migrations/starters/releasedStarters.ts'
import { STRICTER_EXERCISES } from '../compatible/corrections.ts'
import { RELEASES, releasedFiles, releasedText } from '../compatible/releases.ts'
import { shardOf } from '../content/parts.ts'
import { AnswerFolder } from '../exercises/answers.ts'

const answers = new AnswerFolder()
afterAll(() => answers.remove())

describe.each(RELEASES)('%s', (release) => {
  const all = releasedFiles(release, /^exercises\/.*\.ts$/)
  const filesOf = (id: string, pattern: string) =>
    all.filter((path) => new RegExp(`^exercises/\\d+-${id}/${pattern}(\\.ts|/.*)$`).test(path))
  const exercises = loadExercises().filter(({ id }) => filesOf(id, 'start').length > 0)

  test('every starter is recognized', () => {
    const unknown = exercises.flatMap(({ id }) =>
      filesOf(id, 'start').filter(
        (path) => !isReleasedStarter(id, basename(path), releasedText(release, path)),
      ),
    )
    expect(exercises.length).toBeGreaterThan(10)
    expect(unknown).toEqual([])
  })

  test.each(shardOf(exercises))(
    'the solution of $id passes, unless the manual says why not',
    { timeout: 600_000 },
    async (exercise) => {
      const { id } = exercise
      const texts = [...filesOf(id, 'start'), ...filesOf(id, 'hidden/solution')].map((path) => {
        const text = releasedText(release, path)
        answers.write(`${release}/${id}/${basename(path).replace('solution', 'start')}`, text)
        return text
      })
      const isStricter = STRICTER_EXERCISES[id]?.includes(release) ?? false
      // The audit covers a solution that hasn't changed.
      if (readSolution(exercise).every(({ text }) => texts.includes(text)))
        return expect(isStricter).toBe(false)
      const entry = `${answers.folder}/${release}/${id}/start.ts`
      const { verdict, checks, problem } = await checkExercise(exercise, entry, { types: false })
      const failures = checks.flatMap(({ name, happened, why }) =>
        happened === null ? [] : `${name}: ${happened} (${why})`,
      )
      expect(verdict, [problem?.message, ...failures].join('\n')).toBe(isStricter ? 'failed' : 'passed')
    },
  )
})
