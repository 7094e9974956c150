/** A queue on a real Redis: what fails is tried again and then set aside, and what Redis forgets is added again. */
import { Redis } from 'ioredis'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import type { QueueAddress } from '../../src/queue/queueAddress.ts'
import { type RunningWorker, takeTasks } from '../../src/queue/takeTasks.ts'
import type { Task } from '../../src/queue/task.ts'
import { WorkQueue } from '../../src/queue/workQueue.ts'
import { startRedis, type TestRedis } from './startRedis.ts'

let redis: TestRedis
let address: QueueAddress
const open: { close(): Promise<void> }[] = []
/** The tries of each task. */
let tries: string[] = []
let notices: string[] = []

beforeAll(async () => {
  redis = await startRedis()
  address = { url: redis.url.replace('//', `//:${redis.password}@`), program: 'splitbrain 1', build: 'a' }
})
afterEach(async () => {
  for (const one of open.splice(0)) await one.close()
  tries = []
  notices = []
})
afterAll(() => redis?.stop())

const notify = (sentence: string): void => void notices.push(sentence)

async function client(): Promise<WorkQueue> {
  const queue = await WorkQueue.open(address, 'grade', notify)
  open.push(queue)
  return queue
}

async function worker(work: (task: Task, isLast: boolean) => object, build = 'a'): Promise<RunningWorker> {
  const running = await takeTasks(
    { ...address, build },
    {
      atOnce: 1,
      notify,
      async work(task, isLast) {
        tries.push(`${task.id} ${isLast}`)
        return work(task, isLast)
      },
    },
  )
  open.push(running)
  return running
}

const task = (id: string): Task => ({ id, kind: 'grade', input: { of: id } })

test('a task is done once, also when two ask for it', async () => {
  await worker(({ input }) => ({ echo: input }))
  const [one, two] = [await client(), await client()]
  const done = { kind: 'done', value: { echo: { of: 'a1' } } }
  expect(await Promise.all([one.ask(task('a1')), two.ask(task('a1'))])).toEqual([done, done])
  expect(await one.ask(task('a1'))).toEqual(done)
  expect(tries).toEqual(['a1 false'])
})

test('what fails is tried twice and set aside with its reason, until somebody asks again', async () => {
  let isBroken = true
  await worker(() => {
    if (isBroken) throw new Error('the disk is full')
    return {}
  })
  const queue = await client()
  expect(await queue.ask(task('b1'))).toEqual({ kind: 'failed', why: 'the disk is full' })
  expect(tries).toEqual(['b1 false', 'b1 true'])
  isBroken = false
  expect(await queue.ask(task('b1'))).toEqual({ kind: 'done', value: {} })
})

test('a task that Redis has forgotten is added again', async () => {
  const queue = await client()
  const asked = queue.ask(task('c1'))
  const own = new Redis(address.url)
  while ((await own.exists('splitbrain:work-a:c1')) === 0);
  await own.flushall()
  own.disconnect()
  await worker(() => ({ late: true }))
  expect(await asked).toEqual({ kind: 'done', value: { late: true } })
})

test('two versions share no work, and both sides say so', async () => {
  await worker(() => ({}), 'b')
  const queue = await client()
  expect(notices).toEqual([
    expect.stringMatching(
      /^worker on .* has another version of the course \(splitbrain 1, build b, and here it is splitbrain 1, build a\)/,
    ),
    expect.stringMatching(/^No worker takes this work now/),
  ])
  await worker(() => ({}), 'c')
  expect(notices[2]).toMatch(/^grade on .* has another version .*build a.*build c/)
  await worker(() => ({ by: 'a' }))
  expect(await queue.ask(task('d1'))).toEqual({ kind: 'done', value: { by: 'a' } })
})

test('a queue that cannot be used says why', async () => {
  const opened = (url: string) => WorkQueue.open({ ...address, url }, 'grade', notify)
  await expect(opened('localhost:6379')).rejects.toThrow('the queue needs the address of a Redis server')
  await expect(opened(redis.url)).rejects.toThrow('wants another password')
  const stopped = await startRedis()
  await stopped.stop()
  await expect(opened(stopped.url)).rejects.toThrow(
    /^Redis at 127\.0\.0\.1:\d+ does not answer: ECONNREFUSED$/,
  )
})
