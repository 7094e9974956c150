/** Plays 80 nights without reading them, to show that guessing rarely solves an incident. */
import { expect, test } from 'vitest'
import { SESSION_INPUT } from '../../cli/course/kernels/newSession.ts'
import { sum } from '../../src/core/base/collections.ts'
import { randomStream } from '../../src/core/base/random.ts'
import { practiceIncidents } from '../../src/lessons/format/incident/loadIncidents.ts'
import { shuffled } from '../../src/lessons/format/optionOrder.ts'
import { generateMystery } from '../../src/lessons/incident/generateMystery.ts'
import { Investigation } from '../../src/lessons/incident/investigation.ts'
import { LETTERS, type Mystery } from '../../src/lessons/incident/mystery.ts'

const PLAYS = 120
const random = randomStream(1, 'blind')
const nights = practiceIncidents().flatMap((incident) =>
  Array.from({ length: 10 }, (_, i) => generateMystery(incident, i + 1, SESSION_INPUT)),
)
const logsOf = ({ evidence }: Mystery): string[][] =>
  evidence.logs.map(({ lines }) => lines.map(({ place }) => place))

/** Accuses `accused` with each attempt in turn, reopening the night after the first. Returns whether it was won. */
function wins(
  { evidence, truth }: Mystery,
  accused: number,
  attempts: readonly ((suspect: number) => string)[],
): boolean {
  const open = (saved?: Investigation['work']) =>
    new Investigation(evidence, truth, { seed: 1 }, saved, () => {})
  let one = open()
  return attempts.some((lineFor, attempt) => {
    if (attempt === 1) one = open(one.work)
    for (const i of evidence.suspects.keys()) if (i !== accused) one.cite(LETTERS[i]!, lineFor(i))
    one.accuse()
    return one.phase !== 'clear' && !one.isLost
  })
}

/** Returns the share of the nights that are won, over every choice of the accused. */
function rate(plays: number, attemptsAt: (logs: string[][]) => (() => string)[]): number {
  const shares = nights.map((schedule) => {
    const { length } = schedule.evidence.suspects
    const won = Array.from({ length: plays }, (_, play) =>
      Number(wins(schedule, play % length, attemptsAt(logsOf(schedule)))),
    )
    return sum(won) / plays
  })
  return sum(shares) / nights.length
}

const inTurn = (lines: readonly string[]): (() => string)[] => lines.map((line) => () => line)

test.each<[string, (logs: string[][]) => (() => string)[]]>([
  ['the first line', (logs) => inTurn([logs[0]![0]!])],
  [
    'the last line of each log',
    (logs) =>
      inTurn(
        shuffled(
          logs.map((log) => log.at(-1)!),
          random,
        ),
      ),
  ],
  ['five random lines', (logs) => inTurn(shuffled(logs.flat(), random).slice(0, 5))],
  ['every line, from the top', (logs) => inTurn(logs.flat())],
  ['every line, in random order', (logs) => inTurn(shuffled(logs.flat(), random))],
  ['a random line for each alibi', (logs) => [() => shuffled(logs.flat(), random)[0]!]],
])('citing %s wins at most one night in ten', { timeout: 300_000 }, (name, attemptsAt) => {
  const share = rate(PLAYS, attemptsAt)
  console.info(`${name}: ${(100 * share).toFixed(1)}%`)
  expect(share).toBeLessThanOrEqual(0.1)
})

test('so does the best fixed position, chosen in hindsight', () => {
  const shares = [0, 1, 2, 3].flatMap((node) =>
    Array.from({ length: 40 }, (_, i) =>
      rate(12, (logs) => {
        const log = logs[node % logs.length]!
        return inTurn([log.at(Math.max(-log.length, Math.min(i - 20, log.length - 1)))!])
      }),
    ),
  )
  console.info(`the best fixed position: ${(100 * Math.max(...shares)).toFixed(1)}%`)
  expect(Math.max(...shares)).toBeLessThanOrEqual(0.1)
})

test('the right alibis win all 80 nights', () => {
  const won = nights.filter((schedule) =>
    wins(schedule, schedule.truth.cause, [(i) => schedule.truth.alibis[i]![0]![0]!]),
  )
  expect(won).toHaveLength(80)
})
