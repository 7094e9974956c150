/**
 * Tests that every known answer gets the same report from a shared checker process as from a dedicated one.
 */
import { describe, expect, test } from 'vitest'
import { Checker } from '../../src/exercises/check/checker.ts'
import { SharedChecker } from '../../src/exercises/check/sharedChecker.ts'
import { startFiles } from '../../src/exercises/format/answerFiles.ts'
import type { CheckReport } from '../../src/exercises/format/exercise.ts'
import { loadExercises } from '../../src/exercises/format/loadExercise.ts'
import { solutionFiles } from '../../src/exercises/format/solution.ts'
import { shardOf } from '../content/parts.ts'
import { AnswerFolder, answerThat } from '../exercises/answers.ts'

/**
 * Drops the checks after the first failure, because their presence depends on how soon the process was
 * stopped.
 */
function upToFirstFailure({ verdict, problem, checks }: CheckReport) {
  const last = checks.findIndex((check) => check.verdict !== 'passed')
  return { verdict, problem, checks: last < 0 ? checks : checks.slice(0, last + 1) }
}

const RUNAWAY_ANSWERS: { readonly [file: string]: string } = {
  'hung.ts': answerThat('let n = 3n; for (let i = 0; i < 40; i++) n = n * n'),
  'memory.ts': answerThat(
    'const all = []; for (let i = 0; i < 90000; i++) all.push(new Array(10000).fill(i))',
  ),
  'fuel.ts': answerThat('while (true);'),
}

describe.each(shardOf(loadExercises()))('$number-$id', (exercise) => {
  test('shared and dedicated checkers produce the same reports', { timeout: 3_600_000 }, async () => {
    const answers = new AnswerFolder()
    const files = [
      ...Object.entries(RUNAWAY_ANSWERS).map(([name, text]) => answers.write(name, text)),
      startFiles(exercise)[0]!.path,
      solutionFiles(exercise)[0]!.path,
      ...(await Promise.all(
        [...exercise.right, ...exercise.wrong].map((name) =>
          answers.writeKnown(exercise, name.replace(/\.ts$/, '')),
        ),
      )),
    ]
    const shared = new SharedChecker(exercise)
    const dedicated = new Checker(exercise)
    const options = { types: false, stopAtFirst: true }
    try {
      for (const file of files)
        expect(upToFirstFailure(await shared.check(file, options)), file).toEqual(
          upToFirstFailure(await dedicated.check(file, options)),
        )
    } finally {
      answers.remove()
      await shared.close()
      await dedicated.close()
    }
  })
})
