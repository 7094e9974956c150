/**
 * Opens the workspace and the sharded stores' data that the fifth release (01958136) wrote into `fifth/`.
 * `test/web/savedWork.test.ts` opens its browser's storage.
 */
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { openIncident } from '../../cli/course/incidents/openIncident.ts'
import { ProgressFile } from '../../src/learner/workspace/progressFile.ts'
import { ResultsFile } from '../../src/learner/workspace/resultsFile.ts'
import { practiceIncidents } from '../../src/lessons/format/incident/loadIncidents.ts'
import { awaitAnswer } from '../../src/systems/runtime/awaitAnswer.ts'
import { compileStore } from '../../src/systems/runtime/compileStore.ts'
import { Cluster } from '../../src/systems/runtime/standalone/cluster/cluster.ts'
import { KEYS, Terminal } from '../e2e/terminal.ts'
import { readText } from '../house/source.ts'
import { connectRedis, scratch, until } from '../systems/runtime/scratch.ts'
import { finishedStore } from '../systems/runtime/stores.ts'

const FULL = { tags: 'full', timeout: 180_000 }

function copyOf(name: string): string {
  const folder = scratch()
  cpSync(join(import.meta.dirname, 'fifth', name), folder, { recursive: true })
  return folder
}

function resume(id: string, seed?: number) {
  const { progress } = new ProgressFile(copyOf('workspace'))
  const incident = practiceIncidents().find((one) => one.id === id)!
  const opened = openIncident(incident, { progress, record: () => {} }, seed)
  expect(opened.investigation.notice).toBeNull()
  return opened
}

test('the progress and the notebook are read in full', () => {
  const stored = (name: string): object => JSON.parse(readText(`test/compatible/fifth/workspace/${name}`))
  const workspace = copyOf('workspace')
  const { progress, warning } = new ProgressFile(workspace)
  const notebook = new ResultsFile(workspace, 'two-phase-commit')
  expect(progress).toMatchObject(stored('progress.json'))
  expect(notebook.read()).toMatchObject(stored('notebooks/two-phase-commit.json'))
  expect([warning, notebook.problem]).toEqual([null, null])
})

test('the lesson shows the added cells, their output and the edited cell', FULL, async () => {
  const words = ['learn', 'two-phase-commit']
  const terminal = new Terminal({ columns: 100, rows: 400, words, workspace: copyOf('workspace') })
  onTestFinished(() => terminal.close())
  await terminal.sees('? more')
  terminal.type(KEYS.home)
  await terminal.sees(/Your cell.*> show state.*Your cell.*40 \+ 2.* 42\n.*Figure 9\.6 +edited; the lesson/s)
})

test('a half-finished incident keeps its accepted alibis, its wrong ones and its hints', FULL, () => {
  const { phase, work } = resume('half-a-transfer').investigation
  expect(phase).toBe('clear')
  expect(work).toMatchObject({ seed: 3, cited: { A: 'tm:713', C: 'west:532' }, misses: 3, hints: { B: 1 } })
})

test('an incident whose cause was found continues with the moves of its reproduction', FULL, () => {
  const { investigation, engine } = resume('lock-held-twice')
  expect(investigation.phase).toBe('reproduce')
  expect(engine!.position(investigation.work.moves).moves).toEqual(['deliver value ann from store'])
})

test('an earlier night of an incident resumes', FULL, () => {
  expect(resume('stale-price', 3).investigation.work.cited).toEqual({ B: 'admin:453' })
})

/** The shard of `a` moved before the last snapshot, and that of `b` afterward. Each character is one byte. */
const VALUES = new Map([
  ...[...'abcdefgh'].map((key) => [key, `value of ${key}`] as const),
  ...['visits', '{a}visits', '{b}visits'].map((key) => [key, '15'] as const),
  ['\0\xff', '\xfe\r\n'],
  ['{b}late', 'after the move'],
  ['gone', null],
])

test.each([
  ['raft', 3],
  ['python', 1],
] as const)(
  'the %s store opens the data of two groups, with its moved shards',
  FULL,
  async (name, servers) => {
    const compiled = await compileStore(finishedStore(name, scratch()), scratch())
    const cluster = await Cluster.open({
      ...compiled,
      servers,
      groups: 2,
      port: 0,
      folder: copyOf(`store/${name}`),
    })
    onTestFinished(() => cluster.stop())
    await awaitAnswer(cluster)
    const redis = connectRedis(cluster.members[0]!.port)
    for (const [key, value] of VALUES) {
      const stored = await redis.getBuffer(Buffer.from(key, 'latin1'))
      expect([key, stored?.toString('latin1') ?? null]).toEqual([key, value])
    }
    expect([await redis.call('KEYSHARD', 'b'), await redis.incr('{b}visits')]).toEqual([3, 16])
    await until(() => cluster.owners[3] === 1 && cluster.owners[15] === 0)
  },
)
