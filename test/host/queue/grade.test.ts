/**
 * Grades a class locally and then through a queue, killing one of the workers along the way. `npm run
 * test:all` uses 20 answers; set `ANSWERS=200` in the environment for a larger class.
 */
// @module-tag long
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { QueueEvents } from 'bullmq'
import { Redis } from 'ioredis'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { queueOf } from '../../../cli/commands/options/queueOption.ts'
import { PREFIX, queueNameOf } from '../../../src/host/queue/queueAddress.ts'
import { commandOf, descendants } from '../../exercises/processes.ts'
import { generateClass } from '../../teaching/grade/generateClass.ts'
import { Program } from './program.ts'
import { startRedis, type TestRedis } from './startRedis.ts'

const STUDENTS = Number(process.env['ANSWERS'] ?? 20)
const folder = mkdtempSync(join(tmpdir(), 'splitbrain-queue-'))
let redis: TestRedis

beforeAll(async () => {
  redis = await startRedis()
  await generateClass(join(folder, 'class'), STUDENTS)
})
afterAll(async () => {
  await Program.endAll()
  await redis?.stop()
  rmSync(folder, { recursive: true, force: true })
})

const grade = (to: string, ...words: string[]): Program =>
  new Program(redis, ['grade', join(folder, 'class'), '--output', join(folder, to), ...words])

test('killing a worker loses nothing, nothing is graded twice, and the results match local grading', {
  timeout: 60_000 + STUDENTS * 10_000,
}, async () => {
  const local = grade('here', '--judges', '2')
  await local.code

  const events = await watchEvents()
  const workers = [Program.worker(redis), Program.worker(redis)]
  const queued = grade('there', '--queue', redis.url)
  const killed = workers[0]!
  await until(() => killed.err.split('\ngrade ').length > 2)
  const below = descendants(killed.process.pid!).map(({ pid }) => pid)
  killed.process.kill('SIGKILL')
  workers.push(Program.worker(redis))

  expect(await queued.code).toBe(await local.code)
  expect(filesIn('there')).toEqual(filesIn('here'))
  const kept = filesIn('there/kept').map(([file]) => /\/(\w+)\.json$/.exec(file)?.[1])
  expect([...events.completed].sort()).toEqual(kept.filter((key) => key !== undefined))
  expect(events.stalled).toHaveLength(1)
  await events.close()

  for (const one of workers.slice(1)) one.process.kill('SIGTERM')
  expect(await Promise.all(workers.map(({ code }) => code))).toEqual([null, 143, 143])
  await until(() => below.every((pid) => commandOf(pid) === null))
  expect(descendants(process.pid).filter(({ command }) => /judge\.js|worker\.js/.test(command))).toEqual([])
})

/** Records the ids of completed tasks, and of tasks that stalled because their worker died. */
async function watchEvents() {
  const connection = new Redis(redis.url, { password: redis.password, maxRetriesPerRequest: null })
  const name = queueNameOf(queueOf({ versions: '' }, redis.url))
  const events = new QueueEvents(name, { connection, prefix: PREFIX })
  const completed: string[] = []
  const stalled: string[] = []
  events.on('completed', ({ jobId }) => completed.push(jobId))
  events.on('stalled', ({ jobId }) => stalled.push(jobId))
  await events.waitUntilReady()
  const close = async (): Promise<void> => {
    await events.close()
    connection.disconnect()
  }
  return { completed, stalled, close }
}

async function until(isTrue: () => boolean): Promise<void> {
  while (!isTrue()) await new Promise((resolve) => setTimeout(resolve, 50))
}

function filesIn(name: string): readonly (readonly [string, string])[] {
  return readdirSync(join(folder, name), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort()
    .map((file) => [file.slice(join(folder, name).length), readFileSync(file, 'utf8')])
}
