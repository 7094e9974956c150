/** Checks the notes in `lessons/bugs`, and tests a fixed sample of the generated bugs. */
// @module-tag long
// @module-tag full
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { staleNotes } from '../../cli/commands/lesson/mutateClaims.ts'
import { testDetector } from '../../src/lessons/run/mutation/detectors.ts'
import type { Mutation } from '../../src/lessons/run/mutation/openMutation.ts'
import { findings, invalidNotes, lessons, notes, open } from './mutation.ts'

/** The sample: in each of these lessons, the bugs whose id contains the text. */
const SAMPLE = [
  ['first-faults', ''],
  ['tcc', 'tcc:'],
  ['paxos-commit', 'skip-sync'],
  ['percolator', 'reversed'],
  ['raft-reads', 'no-expiry'],
]

describe('generated bugs', { timeout: 600_000 }, () => {
  let mutation: Mutation
  beforeAll(async () => {
    mutation = await open(1)
  }, 120_000)
  afterAll(() => mutation.close())

  test('have unique ids, and every note names one', () => {
    const ids = mutation.bugs.map(({ id }) => id)
    expect(ids.filter((id, i) => ids.indexOf(id) < i)).toEqual([])
    expect([...invalidNotes, ...staleNotes(notes, mutation.bugs, lessons)]).toEqual([])
  })

  test('are absent from the reference protocols, which pass every protocol test', async () => {
    const problems = await mutation.map(notes.tests, async (one, run) => {
      const { problem } = await testDetector(one).baseline(run)
      return problem === null ? [] : [`${one.at}: ${problem}`]
    })
    expect(problems.flat()).toEqual([])
  })

  test.each(SAMPLE)('are all accounted for in %s (%s)', async (name, text) => {
    const lesson = lessons.find(({ id }) => id === name)!
    const { tested, unexplained } = await findings(mutation, lesson, ({ id }) => id.includes(text))
    expect(unexplained).toEqual([])
    expect(tested).toBeGreaterThan(0)
  })
})
