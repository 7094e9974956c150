/** Tests that a night allows one accusation, and reveals nothing before it. */
import { beforeEach, expect, test } from 'vitest'
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import {
  mergeProgress,
  NO_PROGRESS,
  progressText,
  readStoredProgress,
  withIncident,
} from '../../../src/learner/workspace/progress.ts'
import { practiceIncidents } from '../../../src/lessons/format/incident/loadIncidents.ts'
import { generateMystery } from '../../../src/lessons/incident/generateMystery.ts'
import { Investigation } from '../../../src/lessons/incident/investigation.ts'
import { LETTERS } from '../../../src/lessons/incident/mystery.ts'

const incident = practiceIncidents().find(({ id }) => id === 'charged-twice')!
const nights = [1, 2].map((seed) => generateMystery(incident, seed, SESSION_INPUT))
const { evidence, truth } = nights[0]!
const guilty = LETTERS[truth.cause]!
const useless = evidence.logs[0]!.lines[0]!.place
const [first, second] = truth.alibis.flatMap(([alibi], i) =>
  alibi ? { name: LETTERS[i]!, place: alibi[0]! } : [],
)
const CURE = { survivesNight: true, verdict: 'held' } as const

let progress = NO_PROGRESS
beforeEach(() => {
  progress = NO_PROGRESS
})

function open(seed = 1): Investigation {
  const schedule = nights[seed - 1]!
  return new Investigation(
    schedule.evidence,
    schedule.truth,
    { seed },
    progress.incidents?.['x'],
    (change) => {
      progress = readStoredProgress(progressText(withIncident(progress, 'x', change))).progress
    },
  )
}

function accuse(investigation: Investigation, name = second!.name, place = second!.place): Investigation {
  investigation.cite(first!.name, first!.place)
  investigation.cite(name, place)
  investigation.accuse()
  return investigation
}

test('nothing that a learner sees tells a right alibi from a wrong one before the accusation', () => {
  const seen = (place: string): string => {
    progress = NO_PROGRESS
    const one = open()
    const replies = [one.cite(first!.name, place), one.hint(), one.cite(second!.name, useless), one.hint()]
    const shown = JSON.stringify([replies, one.suspects, one.phase, one.task, one.verdict])
    return shown.replace(/\w+:\d+/g, 'LINE')
  }
  expect(seen(first!.place)).toBe(seen(useless))
})

test('an alibi can be withdrawn, and one suspect always stays without', () => {
  open().cite(first!.name, useless)
  open().cite(guilty, useless)
  expect(open().cite(second!.name, useless).text).toMatch(/withdraw another alibi/)
  open().toggle(guilty, useless)
  open().accuse()
  expect([open().alibis, open().phase]).toEqual([{ [first!.name]: useless }, 'clear'])
})

test('a right accusation explains each alibi, and leads to a solved incident', () => {
  accuse(open())
  expect(open().verdict.map(({ tone }) => tone)).toEqual(['good', 'good', 'good'])
  open().recordFix(0, CURE)
  expect(open().work.solved).toBe(true)
})

test('a line that clears all the others is credited to the cause', { tags: 'full' }, () => {
  const stale = practiceIncidents().find(({ id }) => id === 'stale-price')!
  const schedule = generateMystery(stale, 90210, SESSION_INPUT)
  const one = new Investigation(schedule.evidence, schedule.truth, { seed: 90210 }, undefined, () => {})
  for (const name of 'BC') one.cite(name, schedule.evidence.logs[0]!.lines[0]!.place)
  one.accuse()
  expect(one.verdict[1]!.text).toContain(`“${schedule.evidence.logs[0]!.lines[0]!.text}”`)
  expect(one.verdict[1]!.text).toMatch(/Only A explains this line/)
})

test.each([
  ['the wrong suspect', guilty, /You accused/],
  ['the right suspect with a wrong alibi', second!.name, /don't prove it/],
])('accusing %s loses the night for good', (_, name, headline) => {
  accuse(open(), name, useless)
  open(2).hint()
  const again = accuse(open())
  again.withdraw(name)
  again.recordFix(0, CURE)
  expect(again.verdict[0]).toEqual({ tone: 'bad', text: expect.stringMatching(headline) })
  expect([again.cause?.name, again.phase, open().work.solved]).toEqual([guilty, 'reproduce', false])
})

test('neither another window nor an import takes back an accusation', () => {
  open().hint()
  const [before, sameNight, otherNight] = [progress, open(), open(2)]
  accuse(open(), guilty, useless)
  otherNight.hint()
  accuse(sameNight).recordFix(0, CURE)
  expect([open().isLost, open().work.solved]).toEqual([true, false])
  sameNight.catchUp(progress.incidents?.['x'])
  expect(sameNight.isLost).toBe(true)
  progress = mergeProgress(progress, before)
  expect(open().isLost).toBe(true)
})

test("windows keep each other's alibis, hints and withdrawals, on any night", () => {
  open().cite(guilty, useless)
  const [one, other, third, otherNight] = [open(), open(), open(), open(2)]
  one.withdraw(guilty)
  one.cite(first!.name, first!.place)
  other.hint()
  third.cite(second!.name, second!.place)
  otherNight.hint()
  expect(open().alibis).toEqual({ [first!.name]: first!.place, [second!.name]: second!.place })
  expect([open().work.hints, open(2).work.hints]).toEqual([other.work.hints, otherNight.work.hints])
})

test('two windows together never clear every suspect', () => {
  const [one, other] = [open(), open()]
  for (const { name, place } of [first!, second!]) one.cite(name, place)
  other.cite(guilty, useless)
  expect(open().accusable).toBe(guilty)
})

test.each([
  ['before', [true, false], false],
  ['after', [false, true], true],
])("a solution that is shown %s the learner's own", (_, order, isSolved) => {
  accuse(open())
  for (const isSolution of order)
    open().recordPosition({ done: true, moves: [isSolution ? 'shown' : 'own'] } as never, isSolution)
  open().recordFix(0, CURE)
  expect(open().work).toMatchObject({ solved: isSolved, moves: ['own'] })
  expect([open().phase, open().task.startsWith('Solved')]).toEqual(['debrief', isSolved])
})

test('alibis that an earlier release accepted still count', () => {
  const saveCited = (...alibis: (typeof first)[]): void => {
    const cited = Object.fromEntries(alibis.map((one) => [one!.name, one!.place]))
    const work = { ...open().work, cited, misses: 7 }
    progress = withIncident(NO_PROGRESS, 'x', () => work)
  }
  saveCited(first, second)
  expect([open().phase, open().isLost]).toEqual(['reproduce', false])
  saveCited(first)
  expect(open().suspects.find(({ name }) => name === first!.name)!.status?.tone).toBe('good')
  expect([accuse(open()).phase, open().isLost, open().work.misses]).toEqual(['reproduce', false, 7])
})
