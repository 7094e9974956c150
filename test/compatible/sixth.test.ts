/**
 * Opens the workspace and the handout that the sixth release (1.0.0, badf1a5f) wrote into `sixth/`, so those files
 * never change. The handout's protocol is private, and `tickets.txt` is the solution of its exercise.
 */
import { spawnSync } from 'node:child_process'
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { checksVersion } from '../../src/exercises/format/checksVersion.ts'
import { loadExercises } from '../../src/exercises/format/loadExercise.ts'
import { exerciseStatusOf } from '../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../src/learner/workspace/progressFile.ts'
import { ResultsFile } from '../../src/learner/workspace/resultsFile.ts'
import { ReviewFile } from '../../src/learner/workspace/reviewFile.ts'
import { PROGRAM, Terminal } from '../e2e/terminal.ts'
import { readText } from '../house/source.ts'
import { scratch } from '../systems/runtime/scratch.ts'
import {
  STRICTER_SINCE_1_0,
  STRICTER_SINCE_1_1,
  STRICTER_SINCE_1_2,
  STRICTER_SINCE_1_3,
  STRICTER_SINCE_1_5,
} from './corrections.ts'

const FULL = { tags: 'full' }
const released = (path: string): string => join(import.meta.dirname, 'sixth', path)
const stored = (path: string) => JSON.parse(readText(`test/compatible/sixth/${path}`))

function workspaceCopy(): string {
  const folder = scratch()
  cpSync(released('workspace'), folder, { recursive: true })
  return folder
}

function inHandout(...command: string[]): string {
  const words = [PROGRAM, '--workspace', scratch(), '--course', released('handout'), ...command]
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8' })
  expect({ status, stderr }, stdout).toEqual({ status: 0, stderr: '' })
  return stdout
}

test('the progress, the notebook and the review history are read in full', () => {
  const workspace = workspaceCopy()
  const { progress, warning } = new ProgressFile(workspace)
  const notebook = new ResultsFile(workspace, 'first-faults')
  const history = new ReviewFile(workspace)
  expect(progress).toMatchObject(stored('workspace/progress.json'))
  expect(notebook.read()).toMatchObject(stored('workspace/notebooks/first-faults.json'))
  expect(history.reviews).toMatchObject(stored('workspace/review.json'))
  expect([warning, notebook.problem, history.warning]).toEqual([null, null, null])
})

test('the lesson shows the edited figure and the line typed at its prompt', FULL, async () => {
  const words = ['learn', 'first-faults']
  const terminal = new Terminal({ columns: 100, rows: 200, words, workspace: workspaceCopy() })
  onTestFinished(() => terminal.close())
  await terminal.sees(/Figure 1\.1 +changed by you.*crash bank.*show state/s)
})

test('a pass is marked as an earlier one only where the checks have become stricter', FULL, () => {
  const versions = stored('versions.json')
  const pass = stored('workspace/progress.json').exercises['token-bucket']
  const released = loadExercises().filter(({ id }) => id in versions)
  const statuses = released.map((exercise) => {
    const edition = versions[exercise.id]
    const progress = { ...pass, edition, passedEditions: [edition] }
    return [exercise.id, exerciseStatusOf(progress, checksVersion(exercise), true)]
  })
  const expected = Object.keys(versions).map((id) => [
    id,
    [
      ...STRICTER_SINCE_1_0,
      ...STRICTER_SINCE_1_1,
      ...STRICTER_SINCE_1_2,
      ...STRICTER_SINCE_1_3,
      ...STRICTER_SINCE_1_5,
    ].includes(id)
      ? 'stale'
      : 'passed',
  ])
  expect(statuses).toEqual(expected)
})

test('a recorded lesson shows its card, its figures and its claim', FULL, () => {
  expect(inHandout('learn', 'tickets', '--plain')).toMatch(
    /Counter, on assign.*✓ Figure 3\.1.*●──assign.*all 10,889 states.*✗ Figure 3\.3.*unsynced writes lost.*True\./s,
  )
})

test("the handout's checks pass their solution", FULL, () => {
  const answer = join(scratch(), 'start.ts')
  cpSync(released('tickets.txt'), answer)
  expect(JSON.parse(inHandout('check', 'tickets', answer, '--json')).verdict).toBe('passed')
})
