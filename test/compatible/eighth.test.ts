/** Opens the workspace and the course that the eighth release (1.2.0, 94f74abd) wrote into `eighth/`, so those files never change. */
import { createHash } from 'node:crypto'
import { cpSync, readFileSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { checksVersion } from '../../src/exercises/format/checksVersion.ts'
import { loadExercises } from '../../src/exercises/format/loadExercise.ts'
import { outputCache } from '../../src/learner/workspace/notebooks/outputCache.ts'
import { exerciseStatusOf } from '../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../src/learner/workspace/progressFile.ts'
import { ResultsFile } from '../../src/learner/workspace/resultsFile.ts'
import { ReviewFile } from '../../src/learner/workspace/reviewFile.ts'
import { runCli } from '../e2e/runCli.ts'
import { KEYS, Terminal } from '../e2e/terminal.ts'
import { readText } from '../house/source.ts'
import { scratch } from '../systems/runtime/scratch.ts'
import { STRICTER_SINCE_1_2, STRICTER_SINCE_1_3, STRICTER_SINCE_1_5 } from './corrections.ts'

const FULL = { tags: 'full' }
const released = (path: string): string => join(import.meta.dirname, 'eighth', path)
const stored = (path: string) => JSON.parse(readText(`test/compatible/eighth/${path}`))

const SESSION = 'prompt-2027-01-01'

/** The file in `notebooks/.outputs` that belongs to each notebook. */
const OUTPUTS = { 'lost-votes': 'a62ef527f12c5152af588eca', [SESSION]: 'df2bb82f88f32b11f19e7751' }

/** The release named each cache after a hash of its notebook's absolute path, so the copy's need new names. */
function workspaceCopy(): string {
  const folder = scratch()
  cpSync(released('workspace'), folder, { recursive: true })
  const cache = (hash: string) => join(folder, 'notebooks/.outputs', `${hash.slice(0, 24)}.json`)
  for (const [name, hash] of Object.entries(OUTPUTS)) {
    const path = join(folder, 'notebooks', `${name}.md`)
    renameSync(cache(hash), cache(createHash('sha256').update(path).digest('hex')))
  }
  return folder
}

function open(words: readonly string[], workspace = workspaceCopy()): Terminal {
  const terminal = new Terminal({ columns: 100, rows: 100, words, workspace })
  onTestFinished(() => terminal.close())
  return terminal
}

function run(words: readonly string[]): string {
  const { status, stdout, stderr } = runCli(['--workspace', workspaceCopy(), ...words])
  expect(status, stdout + stderr).toBe(0)
  return stdout
}

test('the progress, the note, the cached outputs and the review history are read in full', () => {
  const workspace = workspaceCopy()
  const { progress, warning } = new ProgressFile(workspace)
  const history = new ReviewFile(workspace)
  expect(progress).toMatchObject(stored('workspace/progress.json'))
  expect(history.reviews).toMatchObject(stored('workspace/review.json'))
  expect([warning, history.warning]).toEqual([null, null])
  expect(new ResultsFile(workspace, 'order').read()).toMatchObject(stored('workspace/notebooks/order.json'))
  for (const [name, hash] of Object.entries(OUTPUTS))
    expect(outputCache(workspace, join(workspace, 'notebooks', `${name}.md`)).read()).toMatchObject(
      stored(`workspace/notebooks/.outputs/${hash}.json`),
    )
})

test.each([
  ['lost-votes', /✗ crash.*all 20,970 states.*6 \* 7.*42/s],
  [SESSION, /answer \+ 1.*43/s],
])('the notebook %s opens with its results, and its file stays as it is', FULL, async (name, results) => {
  const workspace = workspaceCopy()
  const terminal = open(['notebook', name], workspace)
  await terminal.sees(results)
  terminal.signal('SIGTERM')
  await terminal.ended()
  const file = `notebooks/${name}.md`
  expect(readFileSync(join(workspace, file))).toEqual(readFileSync(released(`workspace/${file}`)))
})

test("the prompt loads the session's saved trace", FULL, async () => {
  const terminal = open(['repl'])
  await terminal.sees('? more')
  terminal.type(`load committed${KEYS.enter}`)
  await terminal.sees(/tm +coordinator +commit.*at step 9/s)
})

test('a lesson shows the answers to its problems, and its note', FULL, async () => {
  const terminal = open(['learn', 'order'])
  await terminal.sees(/Incorrect.*Only e +◀ you.*Correct.*Both/s)
  terminal.type(KEYS.home)
  await terminal.sees(/Your note.*Ask why Carl cannot just wait\./s)
})

test('a lesson reopens at its judged claim', FULL, async () => {
  await open(['learn', 'first-faults']).sees(/Even two services.*Your verdict: False/s)
})

test(
  'a course with a problem and a table of lies passes its audit, and asks its recorded versions',
  FULL,
  () => {
    const course = scratch()
    cpSync(released('course'), course, { recursive: true })
    const { lessons } = JSON.parse(run(['--course', course, 'audit', '--json']))
    expect(lessons).toMatchObject([
      { id: 'example', ok: true },
      { id: 'votes', ok: true },
    ])
    expect(run(['--course', course, 'learn', 'votes', '--plain']).match(/Can Ann end up/g)).toHaveLength(2)
  },
)

test('a pass is marked as an earlier one only where the checks have become stricter', FULL, () => {
  const pass = stored('workspace/progress.json').exercises['book-once']
  const exercises = loadExercises()
  for (const [id, edition] of Object.entries(stored('versions.json'))) {
    const version = checksVersion(exercises.find((one) => one.id === id))
    const status = exerciseStatusOf({ ...pass, edition, passedEditions: [edition] }, version, true)
    expect
      .soft(status, id)
      .toBe(
        [...STRICTER_SINCE_1_2, ...STRICTER_SINCE_1_3, ...STRICTER_SINCE_1_5].includes(id)
          ? 'stale'
          : 'passed',
      )
  }
})
