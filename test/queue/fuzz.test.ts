/** `fuzz --queue` prints what `fuzz` prints, whoever makes the runs. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { Program } from './program.ts'
import { startRedis, type TestRedis } from './startRedis.ts'

let redis: TestRedis
beforeAll(async () => {
  redis = await startRedis()
})
afterAll(async () => {
  await Program.endAll()
  await redis?.stop()
})

test('random runs are the same on other machines', async () => {
  const worker = Program.worker(redis)
  const flawed = [
    'two-phase-commit',
    'AC1',
    'AC2',
    '--cluster',
    'tm rm1 rm2 rule.inDoubt=abort',
    '--seeds',
    '40',
  ]
  const [here, there] = [[], ['--queue', redis.url]].map(
    (more) => new Program(redis, ['fuzz', ...flawed, '--json', ...more]),
  )
  expect(await here!.code).toBe(1)
  expect(await there!.code).toBe(1)
  expect(here!.out).toContain('AC1: seed 9')
  expect(there!.out).toBe(here!.out)
  worker.process.kill('SIGTERM')
  expect(await worker.code).toBe(143)
  expect(worker.err).toMatch(/^fuzz two-phase-commit \w+ {2}5 runs/m)
})
