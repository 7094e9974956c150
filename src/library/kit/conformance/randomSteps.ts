/** Generates the steps of random conformance runs. */
import type { RandomStream } from '../../../core/base/random.ts'
import type { Seed } from './random.ts'
import { type ConformanceContext, CRASH, PROBE, type RunningTrial, type TrialStep } from './trial.ts'

export interface Chosen {
  readonly step: TrialStep
  readonly option: unknown
}

/** Returns the next step of a run, or null at its end. */
export type NextStep = (trial: RunningTrial) => Chosen | null

const LENGTHS = [8, 15, 30, 30, 60, 120]
/** The first runs are short, so that a simple bug gets a simple counterexample even before shrinking. */
const SHORT_RUNS = 20
const CRASH_RATES = [0, 0.03, 0.08, 0.2]
/** The probabilities that a move is interrupted, in a series with overlaps. */
const INTERRUPTION_RATES = [0.1, 0.3, 0.6]
/** The upper bounds for the number of inputs that such a move delivers. */
const INTERRUPTION_DEPTHS = [1, 2, 4, 10]
/** The factors by which a run scales the weight of each move, so that runs differ in character. */
const EMPHASES = [0.1, 1, 1, 3]
/** Every so many runs repeat one move often enough for a count to pass 10, or 100. */
const BURSTS = [
  { every: 41, length: 110 },
  { every: 7, length: 12 },
]
/** A run ends after this many handler calls, which keeps frequent timers from using the whole budget. */
export const MAX_CALLS_PER_RUN = 600
/** The probabilities that the probe follows a crash, and a truncation. */
const [PROBE_AFTER_CRASH, PROBE_AFTER_TRUNCATION] = [0.4, 0.15]
const MAX_SEED = 2 ** 31

/** Returns the step generator of run number `run`, which has its own length, crash rate and mix of moves. */
export function randomSteps(context: ConformanceContext, random: RandomStream, run: number): NextStep {
  const lastCall = context.calls + MAX_CALLS_PER_RUN
  const crashRate = context.specification.crashes ? random.choose(CRASH_RATES) : 0
  const interruptionRate = context.overlaps ? random.choose(INTERRUPTION_RATES) : 0
  let left = run < SHORT_RUNS ? 4 + run : random.choose(LENGTHS)
  const burst = BURSTS.find(({ every }) => run % every === every - 1)
  const burstAt = burst === undefined ? -1 : random.integer(left >> 1, left)
  let repeats = 0
  let weights: Map<string, number> | undefined
  let last = ''
  let hasProbed = false
  return (trial) => {
    weights ??= new Map(
      [...weightsOf(trial.moves)].map(([name, weight]) => [name, weight * random.choose(EMPHASES)]),
    )
    hasProbed = !hasProbed && repeats === 0 && wantsProbe(trial, random)
    if (hasProbed) return driverStep(PROBE, newSeed(random))
    if (context.calls >= lastCall || (repeats === 0 && left <= 0)) return null
    const isInBurst = repeats > 0
    if (isInBurst) repeats--
    else if (left-- === burstAt) repeats = burst!.length
    const seed = newSeed(random)
    if (!isInBurst && repeats === 0 && random.chance(crashRate / 2))
      return applyChanges(driverStep(CRASH, seed), { crashesIn: random.chance(0.2) ? [0] : [] })
    const preferred = weights.has(last) && (isInBurst || random.chance(0.2)) ? last : null
    const chosen = legalStep(trial, random, seed, preferred, weights)
    if (chosen === null) return null
    last = chosen.step.move
    const isInterrupted = context.overlaps && last in trial.ownMoves && random.chance(interruptionRate)
    return applyChanges(chosen, {
      ...(isInterrupted && { interruptedAfter: random.integer(0, random.choose(INTERRUPTION_DEPTHS)) }),
      crashesIn: !isInBurst && random.chance(crashRate) ? [random.choose([0, 0, 0, 1, 2, 4])] : [],
      crashesIfRisky: crashRate > CRASH_RATES[1]! && seed.value % 4 === 0,
    })
  }
}

/** Draws a step without crashes: the `preferred` move if it is legal now, or else any legal move. */
export function legalStep(
  { moves }: RunningTrial,
  random: RandomStream,
  seed: Seed,
  preferred: string | null,
  weights: ReadonlyMap<string, number> = weightsOf(moves),
): Chosen | null {
  const candidates = new Map(weights)
  for (
    let name = preferred ?? pickByWeight(candidates, random);
    name !== null;
    name = pickByWeight(candidates, random)
  ) {
    const options = moves[name]?.options() ?? []
    candidates.delete(name)
    if (options.length === 0) continue
    // Recent options lead deeper into the protocol, whereas old ones are mostly stale.
    const option = random.choose(random.chance(0.4) ? options.slice(-4) : options)
    const fromEnd = options.length - 1 - options.lastIndexOf(option)
    return { step: { ...driverStep(name, seed).step, option: JSON.stringify(option), fromEnd }, option }
  }
  return null
}

/** Returns a step of a move that has no options. */
export function driverStep(move: string, seed: Seed): Chosen {
  return {
    step: { move, option: 'null', fromEnd: 0, seed, crashesIn: [], crashesIfRisky: false },
    option: null,
  }
}

export function applyChanges({ step, option }: Chosen, changes: Partial<TrialStep>): Chosen {
  return { step: { ...step, ...changes }, option }
}

export function newSeed(random: RandomStream): Seed {
  return { value: random.integer(0, MAX_SEED), simplified: [] }
}

/** The probe is never drawn at random. */
function weightsOf(moves: RunningTrial['moves']): Map<string, number> {
  return new Map(
    Object.entries(moves).flatMap(([name, { weight }]) => (name === PROBE ? [] : [[name, weight]])),
  )
}

function wantsProbe({ moves, events }: RunningTrial, random: RandomStream): boolean {
  const latest = events.at(-1)
  if (!Object.hasOwn(moves, PROBE) || latest === undefined) return false
  if (latest.crashes > 0) return random.chance(PROBE_AFTER_CRASH)
  return latest.hasTruncated && random.chance(PROBE_AFTER_TRUNCATION)
}

function pickByWeight(weights: ReadonlyMap<string, number>, random: RandomStream): string | null {
  let total = 0
  for (const weight of weights.values()) total += weight
  let at = (random.integer(0, MAX_SEED - 1) / MAX_SEED) * total
  for (const [name, weight] of weights) {
    at -= weight
    if (at < 0) return name
  }
  return null
}
