/** Tests that a failed check draws and labels the learner's node, and that the debugger marks the others. */
// @module-tag full
// @module-tag long
import { expect, onTestFinished, test } from 'vitest'
import { answerWalk } from '../../cli/course/walk.ts'
import { pageAt } from '../../cli/lines/exercise/column.ts'
import { verdictPage } from '../../cli/lines/exercise/exercisePage.ts'
import { Debugger } from '../../cli/screens/Debugger.tsx'
import { lineText } from '../../src/core/base/views/view.ts'
import { Checker } from '../../src/exercises/check/checker.ts'
import { startFiles } from '../../src/exercises/format/answerFiles.ts'
import type { Exercise } from '../../src/exercises/format/exercise.ts'
import { loadExercises } from '../../src/exercises/format/loadExercise.ts'
import { shownFailure } from '../../src/exercises/format/shownFailure.ts'
import { readSolution } from '../../src/exercises/format/solution.ts'
import { Mounted } from '../cli/screens/mounted.tsx'
import { AnswerFolder } from '../exercises/answers.ts'

const SAMPLE = ['book-once', 'raft-election']
const LONG = { timeout: 300_000 }
/** Application code has requests instead of nodes. */
const EXERCISES = loadExercises().filter(({ kind }) => kind !== 'app')

function checkerOf(exercise: Exercise): Checker {
  const checker = new Checker(exercise)
  onTestFinished(() => checker.close())
  return checker
}

for (const exercise of EXERCISES) {
  const tags = SAMPLE.includes(exercise.id) ? ['ci'] : []
  test(`the first diagram of the starter of ${exercise.id} has the learner's lane`, {
    ...LONG,
    tags,
  }, async () => {
    const report = await checkerOf(exercise).check(startFiles(exercise)[0].path, { types: false })
    const column = verdictPage(report, { width: 78, height: 20, exercise, lessons: [], hints: 0, unit: [] })
    const page = pageAt(column, 0, 20).lines.map(lineText).join('\n')
    const hasDiagram = (shownFailure(report.checks)!.trace?.steps ?? 0) > 0
    expect(/\w \((?:your code|you)\)/.test(page), page).toBe(hasDiagram)
    if (exercise.id === 'raft-election') expect(page).toMatch(/n1 \(your code\)\n.*n2, n3, n4, n5 are down/)
  })
}

test('the debugger marks scripted peers, and has the whole decisive message', {
  ...LONG,
  tags: 'ci',
}, async () => {
  const exercise = EXERCISES.find(({ id }) => id === 'raft-election')!
  const folder = new AnswerFolder()
  onTestFinished(() => folder.remove())
  const countsOldVotes = readSolution(exercise)[0]!.text.replace(
    "'candidate' || body.term !== state.currentTerm",
    "'candidate'",
  )
  const [file, checker] = [folder.write('start.ts', countsOldVotes), checkerOf(exercise)]
  const { checks } = await checker.check(file, { types: false, only: 'ignores votes from an earlier term' })
  const { token, wrongStep } = shownFailure(checks)!.trace!
  const replayed = await checker.replayTrace(file, token)
  if (replayed.kind === 'problem') throw new Error(replayed.problem.message)
  const walk = { ...answerWalk(replayed.walked, token, null), wrongStep }
  const screen = await Mounted.open(
    <Debugger where={[]} stories={[{ name: '', walk }]} saveStory={() => []} />,
  )
  expect(screen.text).toMatch(/currentTerm +2 │ │ scripted +│ │ scripted/)
  expect(screen.text).toMatch(/◀─+ RequestVoteResult ─+●/)
  expect(screen.text).toMatch(/is marked: n1 receives RequestVoteResult term=1 voteGranted=true/)
  expect(screen.text).not.toContain('○ election')
})
