/** Tests how the slow suites are divided, seeded and resumed. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readText } from '../house/source.ts'
import { chooseSeeds } from '../slow/seeds.ts'
import { releaseJobs, SUITES } from './jobs.ts'
import { Progress } from './progress.ts'

test('a release runs every suite of released files, the mutations and the exercises, in full', () => {
  const released = readdirSync(join(import.meta.dirname, '../slow')).filter((file) =>
    file.startsWith('released'),
  )
  const inFull = releaseJobs(1).flatMap(({ file, env }) => (env.SEEDS === undefined ? file : []))
  expect(new Set(inFull)).toEqual(
    new Set([...released, 'programStores.slow.ts', 'mutation.slow.ts', 'exercises.slow.ts']),
  )
})

test.each(SUITES)('$name obeys the variables that its jobs set', ({ name, shards, seeds }) => {
  const source = readText(`test/slow/${name}.slow.ts`)
  if (shards > 1) expect(source).toContain('shardOf(')
  expect(source.includes('chooseSeeds(')).toBe(seeds !== undefined)
})

test("each job runs one file, although Vitest's filters match any part of a name in any case", () => {
  const files = readdirSync(join(import.meta.dirname, '../slow'))
  for (const { file } of releaseJobs(1))
    expect(files.filter((one) => one.toLowerCase().includes(file.toLowerCase()))).toEqual([file])
})

test('each day has its own seeds, unless the environment names them', () => {
  const on = (time: string, env = {}) => chooseSeeds(500, env, new Date(time))
  expect(on('2027-01-01T23:00Z')).toEqual(on('2027-01-01T02:00Z'))
  expect(on('2027-01-02T02:00Z')[0]).toBeGreaterThan(on('2027-01-01T02:00Z').at(-1))
  expect(on('2027-01-01', { FIRST_SEED: '7', SEEDS: '3' })).toEqual([7, 8, 9])
  expect(() => on('2027-01-01', { SEEDS: 'many' })).toThrow('SEEDS must be a positive integer')
})

test('a resumed run keeps its seed, and repeats only the jobs that failed or never ended', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-release-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'progress.json')
  const jobs = releaseJobs(1).slice(0, 4)
  const interrupted = new Progress(file, 11).runRemaining(jobs, 1, async (job) => {
    if (job === jobs[2]) throw new Error('interrupted')
    return job === jobs[0]
  })
  await expect(interrupted).rejects.toThrow('interrupted')

  const resumed = new Progress(file, 22)
  const ran = []
  const failed = await resumed.runRemaining(jobs, 2, async (job) => ran.push(job) > 1)
  expect([resumed.firstSeed, ran, failed]).toEqual([11, jobs.slice(1), [jobs[1]]])
})
