/** Plays a scenario at a size far above the usual, for tasks that set no limit on a length, a count or a duration. */
import {
  answer,
  type DriverResult,
  isSkippedByAudit,
  unlessCatchingUp,
  withAnswerInPlace,
} from 'splitbrain/checks'
import { expect } from 'vitest'
import { BulkRun, Mismatch, OutOfSteps } from './bulkRun.ts'
import type { Node, NodeIdentity } from './nodeCopy.ts'

/** A node that runs the answer's export `role`. By default it has the name of its role. */
type Member = Partial<NodeIdentity> & { readonly role: string }
export type Start = (...members: readonly Member[]) => BulkRun
/** An answer that is merely too slow for a size passes. */
type Outcome = 'held' | 'slow' | Mismatch
type Scenario = (start: Start, names: readonly string[]) => void

/** More than the usual limits of 1,000 and 1,024 items. */
const MANY = 1030
/** More than the usual limits of 255 and 256. */
export const HUNDREDS = 260
/** More than the usual limits of 100 and 128, for a node that chooses its peers at random. */
export const MANY_PEERS = 130
/** With one random choice a second, a node misses one of `MANY_PEERS` for this long only once in millions of runs. */
export const EVERY_PEER_MS = 3_000_000
/** More than 2^31 ms. */
export const WEEKS_MS = 40 * 86_400_000
/** The first numbers that need another digit, or more than 8, 16, 31 and 32 bits, and one far beyond those. */
export const LARGE_NUMBERS = [10, 2 ** 8, 2 ** 16, 2 ** 31, 2 ** 32, 2 ** 48]

const FILLER = 'x'.repeat(70_000)
const LONG_STRINGS = [`a${FILLER}a`, `a${FILLER}b`, `b${FILLER}a`]

const LIMIT_HINT =
  'This run is far larger than the others. Look for a fixed limit, such as a page size, a bounded queue or cache, or a number that wraps around.'

/** Returns names that sort in their own order, such as `k0001`. */
export function numbered(prefix: string, count: number): string[] {
  return Array.from({ length: count }, (_, i) => `${prefix}${String(i + 1).padStart(4, '0')}`)
}

/** A limit usually costs the oldest or the newest item. */
export function sampleOf<Item>(items: readonly Item[]): Item[] {
  return [items[0]!, items[items.length >> 1]!, items.at(-1)!]
}

/** Returns nodes of one role, each of which has all the others as its peers. */
export function meshOf(role: string, names: readonly string[]): Member[] {
  return names.map((self) => ({ role, self, peers: names.filter((name) => name !== self) }))
}

export function withLongStrings(expected: string, scenario: Scenario): void {
  report(play(scenario, LONG_STRINGS), {
    expected,
    why: 'the task sets no limit on the length of a string, and those in this run have over 70,000 characters',
    hint: 'The strings in this run differ only in their first or last character. Look for code that truncates a string, or skips one that is too long.',
  })
}

/** Gives the scenario `count` names, for its keys, clients or nodes. */
export function withMany(expected: string, scenario: Scenario, count = MANY): void {
  let names = numbered('k', count)
  let outcome = play(scenario, names, true)
  // An answer may rely on the engine's copies of its state, which are affordable only at a smaller size.
  const needsCopies = outcome instanceof Mismatch && play(scenario, names.slice(0, 3), true) !== 'held'
  if (needsCopies || (outcome === 'slow' && count > HUNDREDS)) {
    names = names.slice(0, HUNDREDS)
    outcome = play(scenario, names)
  }
  const why = `the task sets no limit on the number of keys, requests or nodes, and this run has ${names.length}`
  report(outcome, { expected, why, hint: LIMIT_HINT })
}

export function withLongAndMany(expected: string, scenario: Scenario): void {
  withLongStrings(expected, scenario)
  withMany(expected, scenario)
}

export function withLargeNumbers(expected: string, scenario: (start: Start) => void): void {
  report(play(scenario, []), { expected, why: 'the task sets no limit on these numbers', hint: LIMIT_HINT })
}

/** The scenario should configure `WEEKS_MS`. */
export function withLongDuration(expected: string, scenario: (start: Start) => void): void {
  report(play(scenario, []), {
    expected,
    why: 'the duration comes from ctx.config, and the task sets no limit on it',
    hint: 'This run configures a duration of 40 days. Look for a cap on a delay, or for arithmetic that overflows 32 bits.',
  })
}

function play(scenario: Scenario, names: readonly string[], isInPlace = false): Outcome {
  if (isSkippedByAudit()) return 'held'
  let outcome: Outcome = 'slow'
  const playOn = (nodeNamed: (role: string) => Node): void => {
    const start: Start = (...members) =>
      new BulkRun(
        members.map(({ role, self = role, peers = [], config = {} }) => ({
          self,
          peers,
          config,
          node: nodeNamed(role),
        })),
        !isInPlace,
      )
    // This excuses a handler that runs out of fuel.
    unlessCatchingUp(() => {
      scenario(start, names)
      outcome = 'held'
    })
  }
  try {
    if (isInPlace) withAnswerInPlace(playOn)
    else playOn((role) => answer(role)[role]!)
  } catch (error) {
    if (error instanceof Mismatch) return error
    if (!(error instanceof OutOfSteps)) throw error
  }
  return outcome
}

function report(outcome: Outcome, words: { expected: string; why: string; hint: string }): void {
  if (!(outcome instanceof Mismatch)) return
  const happened = outcome.message
  const bound = { driver: 'by hand', budgets: [] } as const
  const result: Omit<DriverResult, 'model'> = {
    failure: { verdict: 'failed', happened, ...words },
    verdicts: [{ kind: 'broken', property: 'Size', why: happened, trace: [], bound }],
  }
  expect(result).toHold()
}
