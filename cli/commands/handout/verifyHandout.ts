/** Verifies the students' copy of a course by using it as a student would. */

import { spawnSync } from 'node:child_process'
import { basename, dirname, join, sep } from 'node:path'
import process from 'node:process'
import { attempt } from '../../../src/core/base/errors.ts'
import { type Findings, idleFindings } from '../../../src/exercises/audit/idleAnswer.ts'
import { rightProblems, startProblems } from '../../../src/exercises/audit/problems.ts'
import { Checker, checkExercise } from '../../../src/exercises/check/checker.ts'
import { startFiles } from '../../../src/exercises/format/answerFiles.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { withPrivateChecks } from '../../../src/exercises/format/privateChecks.ts'
import { hasSolution, solutionFiles } from '../../../src/exercises/format/solution.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import type { lessonToJson } from '../audit/auditLessons.ts'

/** Tests the copy in `folder`. `originals` are the instructor's exercises, with solutions. */
export async function verifyHandout(
  folder: string,
  originals: readonly Exercise[],
  onStep: (name: string) => void,
): Promise<Findings & { readonly figures: readonly string[] }> {
  onStep('the lessons')
  const inCopy = lessonProblems(folder, dirname(folder))
  // The copy lacks the comments, so only an audit of the original reports a mistake at the author's line.
  const hasMistakes = inCopy.problems.length + inCopy.figures.length > 0
  const { figures, problems: own } = hasMistakes
    ? lessonProblems(currentCourse().folder, dirname(folder))
    : inCopy
  const problems = inCopy.problems.length > 0 && own.length > 0 ? own : inCopy.problems
  const advice: string[] = []
  for (const original of originals) {
    onStep(original.id)
    const found = await exerciseProblems(join(folder, 'exercises', basename(original.folder)), original)
    const all = found.length > 0 ? found : await privateProblems(original)
    const idle = await idleFindings(withPrivateChecks(original))
    const named = (sentence: string): string => `${original.id}: ${sentence}`
    problems.push(...[...all, ...idle.problems].map(named))
    advice.push(...idle.advice.map(named))
  }
  return { problems, advice, figures }
}

/**
 * Audits the lessons in another process, because this one has already loaded the original's protocols. `figures` are
 * the problems that don't keep the copy from working, but that only a run reveals.
 */
function lessonProblems(folder: string, workspace: string): { problems: string[]; figures: string[] } {
  const program = join(packageRoot(), 'cli', 'splitbrain.cjs')
  const words = [program, '--course', folder, '--workspace', workspace, 'audit', '--lessons', '--json']
  const { stdout, stderr } = spawnSync(process.execPath, words, {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
    maxBuffer: Infinity,
  })
  const lessons: ReturnType<typeof lessonToJson>[] | undefined = attempt(
    () => JSON.parse(stdout).lessons,
    undefined,
  )
  const report = (stderr.trim() || 'the audit was stopped').replaceAll(folder + sep, '')
  if (lessons === undefined) return { problems: report.split(/\n+/), figures: [] }
  const issues = lessons.flatMap(({ file, issues }) =>
    issues.map((one) => ({ ...one, text: `${one.file ?? file}:${one.line}: ${one.message}; ${one.remedy}` })),
  )
  return {
    problems: issues.filter(({ advice }) => !advice).map(({ text }) => text),
    figures: issues.filter(({ problem, rule }) => problem && rule === 'figure').map(({ text }) => text),
  }
}

async function exerciseProblems(folder: string, original: Exercise): Promise<readonly string[]> {
  if (!hasSolution(original)) return ['it has no hidden/solution.ts to verify the copy with']
  const copy = loadExercise(folder)
  const checker = new Checker(copy)
  try {
    const start = await checker.check(startFiles(copy)[0]!.path, { types: false, stopAtFirst: true })
    const solution = await checker.check(solutionFiles(original)[0]!.path, { types: false })
    return [...startProblems(start), ...rightProblems('solution.ts', solution)]
  } finally {
    await checker.close()
  }
}

/** A private check that rejects the solution would cost every student points, and none of them could notice. */
async function privateProblems(original: Exercise): Promise<readonly string[]> {
  if (original.privateChecks === undefined) return []
  const solution = solutionFiles(original)[0]!.path
  return rightProblems(
    'solution.ts',
    await checkExercise(withPrivateChecks(original), solution, { types: false }),
  )
}
