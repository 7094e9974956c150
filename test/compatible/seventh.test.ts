/** Opens the workspace that the seventh release (1.1.0, 2c23e90d) wrote into `seventh/`, so those files never change. */
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { checksVersion } from '../../src/exercises/format/checksVersion.ts'
import { loadExercises } from '../../src/exercises/format/loadExercise.ts'
import { exerciseStatusOf } from '../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../src/learner/workspace/progressFile.ts'
import { ResultsFile } from '../../src/learner/workspace/resultsFile.ts'
import { ReviewFile } from '../../src/learner/workspace/reviewFile.ts'
import { KEYS, Terminal } from '../e2e/terminal.ts'
import { readText } from '../house/source.ts'
import { scratch } from '../systems/runtime/scratch.ts'
import {
  STRICTER_SINCE_1_1,
  STRICTER_SINCE_1_2,
  STRICTER_SINCE_1_3,
  STRICTER_SINCE_1_5,
} from './corrections.ts'

const FULL = { tags: 'full' }
const stored = (path: string) => JSON.parse(readText(`test/compatible/seventh/${path}`))

function workspaceCopy(): string {
  const folder = scratch()
  cpSync(join(import.meta.dirname, 'seventh/workspace'), folder, { recursive: true })
  return folder
}

function learn(lesson: string, rows: number, workspace = workspaceCopy()): Terminal {
  const terminal = new Terminal({ columns: 80, rows, words: ['learn', lesson], workspace })
  onTestFinished(() => terminal.close())
  return terminal
}

test('the progress, the notebooks and the review history are read in full', () => {
  const workspace = workspaceCopy()
  const { progress, warning } = new ProgressFile(workspace)
  const history = new ReviewFile(workspace)
  expect(progress).toMatchObject(stored('workspace/progress.json'))
  expect(history.reviews).toMatchObject(stored('workspace/review.json'))
  expect([warning, history.warning]).toEqual([null, null])
  for (const lesson of ['first-faults', 'order'])
    expect(new ResultsFile(workspace, lesson).read()).toMatchObject(
      stored(`workspace/notebooks/${lesson}.json`),
    )
})

test('a finished lesson shows its edited and added cells, and stays finished', FULL, async () => {
  const workspace = workspaceCopy()
  const terminal = learn('first-faults', 200, workspace)
  await terminal.sees(/restart bank.*6 \* 7.*42.*Solved in 4 steps/s)
  terminal.type(KEYS.home)
  await terminal.sees(/changed by you.*crash bank.*show state/s)
  terminal.signal('SIGTERM')
  await terminal.ended()
  expect(new ProgressFile(workspace).progress.lessons['first-faults'].finished).toBe(true)
})

test.each([
  ['order', 'a solved challenge', /Solved in 4 steps.*make Carl see the answer/s],
  ['pbft', 'a long card', /┃ PBFT.*┃ ▸ 38–44 Check/s],
])('%s reopens at its saved position in %s', FULL, async (lesson, _, text) => {
  const terminal = learn(lesson, 40)
  await terminal.sees(text)
  expect(terminal.text()).not.toContain('Builds on')
})

test('a pass is marked as an earlier one only where the checks have become stricter', FULL, () => {
  const pass = stored('workspace/progress.json').exercises['token-bucket']
  const exercises = loadExercises()
  for (const [id, edition] of Object.entries(stored('versions.json'))) {
    const version = checksVersion(exercises.find((one) => one.id === id))
    const status = exerciseStatusOf({ ...pass, edition, passedEditions: [edition] }, version, true)
    expect
      .soft(status, id)
      .toBe(
        [...STRICTER_SINCE_1_1, ...STRICTER_SINCE_1_2, ...STRICTER_SINCE_1_3, ...STRICTER_SINCE_1_5].includes(
          id,
        )
          ? 'stale'
          : 'passed',
      )
  }
})
