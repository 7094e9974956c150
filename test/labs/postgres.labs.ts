/** Compares the simulated PostgreSQL with a real one. `RUNS` and `FIRST_SEED` choose the runs, and `RECORD=1` stores them. */
import { writeFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { afterAll, expect, test } from 'vitest'
import { startPrivateServer } from '../../src/systems/lab/privateServer.ts'
import { BACKOFF_CASES } from '../core/app/postgres/backoffCases.ts'
import { describeAnswer } from '../core/app/postgres/judge.ts'
import { judgeRecording, KINDS, locateRecording } from '../core/app/postgres/recordings.ts'
import { RealPostgres } from './realPostgres.ts'
import { record } from './recordPostgres.ts'

const { RUNS, FIRST_SEED = '1', RECORD } = process.env
const SIZES = RECORD
  ? { schedules: 300, races: 100, values: 600 }
  : { schedules: 100, races: 40, values: 300 }

const { address, version } = await startPrivateServer('postgres')
const real = new RealPostgres(address)
afterAll(async () => {
  await real.close()
})

test.each(KINDS)('the simulation allows real %s', { timeout: RUNS ? 3_600_000 : 300_000 }, async (kind) => {
  const runs = await record(real, kind, Number(FIRST_SEED), Number(RUNS ?? SIZES[kind]))
  if (RECORD) writeFileSync(locateRecording(kind), gzipSync(JSON.stringify(runs), { level: 9 }))
  const { mismatches, ...counts } = judgeRecording(kind, runs)
  console.log(version, kind, counts)
  expect(mismatches.join('\n\n')).toBe('')
})

test('the functions of a backoff agree with the real ones', async () => {
  const runs = []
  for (const [expression] of BACKOFF_CASES) {
    const command = { text: `select ${expression} as value`, values: [] }
    runs.push({ schema: '', command, answer: describeAnswer(await real.ask('monitor', command)) })
  }
  expect(judgeRecording('values', runs)).toMatchObject({ refused: 0, mismatches: [] })
})
