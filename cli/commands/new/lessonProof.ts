/** Finds the flaw that a new lesson is built around: by a search, or else by random runs. */

import { limitsOf } from '../../../src/core/run/fuzz/fuzzRuns.ts'
import { limitsFor } from '../../../src/core/run/fuzz/toleratedRuns.ts'
import { playRequiring } from '../../../src/core/scenario/requiredEvents.ts'
import { hasInputs } from '../../../src/core/world/inputs.ts'
import type { Protocol } from '../../../src/core/world/model.ts'
import { isSearchedByDefault, isSimulatedByDefault } from '../../../src/core/world/property.ts'
import { makeModel } from '../../../src/core/world/protocol.ts'
import { assumesAccurateTimeouts } from '../../../src/core/world/timing.ts'
import { finishOf } from '../../../src/exercises/generate/finishOf.ts'
import { promiseOf, promisesOf } from '../../../src/exercises/generate/promisedFaults.ts'
import { newSession } from '../../course/kernels/newSession.ts'
import { claimedEvent, ordinaryRun } from './claimedEvent.ts'
import {
  byzantineSetting,
  findProof,
  type NoProof,
  outcomeOf,
  type Proof,
  requestLines,
  verdictOf,
  withLimit,
} from './findProofs.ts'
import { flawSetting, flawsOf } from './flawedAnswers.ts'
import type { SearchRequest } from './searchRequest.ts'

/** The setting of `fuzz` for each of its limits. */
const SETTINGS = [
  ['loss', 'loss'],
  ['duplicate', 'dups'],
  ['crashInside', 'inside'],
  ['crashes', 'crashes'],
  ['partitions', 'partitions'],
  ['pauses', 'pauses'],
] as const
const FEW_RUNS = 20
/** No flaw's random runs start after this time. */
const RANDOM_MS = 60_000

export interface LessonProof extends Proof {
  /** The type of output or reply that the property is about, which the search reaches. Null if there is none. */
  readonly event: string | null
}

export interface NoLessonProof extends NoProof {
  /** A search that a flaw violates, but that isn't known to hold with the correct rules. */
  readonly counterexample?: Proof
}

export function lessonProof(request: SearchRequest): LessonProof | NoLessonProof {
  const searched = searchedProof(request)
  if (!('why' in searched) || (!searched.gaveUp && request.budgets.length > 0)) return searched
  const random = findRandomProof(request)
  if (random !== undefined) return random
  const counterexample = searched.gaveUp ? findCounterexample(request) : undefined
  if (counterexample === undefined)
    return { ...searched, why: `${searched.why}, and random runs told no flaw from the correct rules` }
  return {
    counterexample,
    gaveUp: true,
    why: `with the correct rules, ${searched.why}`,
    remedy: 'make that search finish: limit the rounds of the protocol, or narrow it with --after',
  }
}

/** Tries every flaw on a few runs before any gets the full number, because most flaws never show in random runs. */
function findRandomProof({ protocol, after }: SearchRequest): LessonProof | undefined {
  const end = performance.now() + RANDOM_MS
  const unanimous = hasInputs(protocol) ? [0, 1].map((input) => requestLines(protocol, 1, input)) : []
  // Without an opening, `fuzz` draws the requests, but the figure of the correct protocol has no run to show.
  const openings = after.length > 0 ? [after] : [requestLines(protocol, 1), ...unanimous, []]
  const settings = toleratedSettings(protocol)
  const shrinking = assumesAccurateTimeouts(makeModel(protocol)) ? ['shrink=faults'] : []
  for (const opening of openings)
    for (const seeds of [[`seeds=${FEW_RUNS}`], []])
      for (const { name: property, says } of protocol.properties.filter(isSimulatedByDefault)) {
        const fuzz = (rule: string, runs: readonly string[]): string | undefined => {
          const line = ['fuzz', property, ...settings, ...runs, 'shrink=false'].join(' ')
          return outcomeOf(verdictOf([`cluster ${protocol.name} ${rule}`, ...opening, line], false))
        }
        const flaw = flawsOf(protocol).find(
          (one) => performance.now() < end && fuzz(flawSetting(one), seeds) === 'broken',
        )
        if (flaw === undefined || fuzz('', []) !== 'held') continue
        const search = ['fuzz', property, ...settings, ...shrinking].join(' ')
        const proof = withEvent(protocol, { property, says, opening, search, flaws: [flaw], isRandom: true })
        if (!('why' in proof)) return proof
      }
  return undefined
}

/** A search can find a flaw's counterexample although it never finishes with the correct rules, as with endless rounds. */
function findCounterexample({ protocol, after, budgets }: SearchRequest): Proof | undefined {
  const opening = after.length > 0 ? after : requestLines(protocol)
  const invariants = protocol.properties.filter(
    (one) => isSearchedByDefault(one) && one.judge.kind === 'always',
  )
  for (const { name: property, says } of invariants) {
    const search = ['explore', property, ...budgets].join(' ')
    const isViolatedWith = (rule: string): boolean => {
      const lines = [`cluster ${protocol.name} ${rule}`, ...opening, withLimit(search)]
      return outcomeOf(verdictOf(lines, false)) === 'broken'
    }
    const flaw = isViolatedWith('')
      ? undefined
      : flawsOf(protocol).find((one) => isViolatedWith(flawSetting(one)))
    if (flaw !== undefined) return { property, says, opening, search, flaws: [flaw] }
  }
  return undefined
}

/** If the usual search ends too early, tries one client with as many timeouts as it needs. */
function searchedProof(request: SearchRequest): LessonProof | NoProof {
  const { protocol, after, budgets } = request
  const found = findProof(request, 1, 1)
  if ('why' in found) return found
  const usual = withEvent(protocol, found)
  if (!('why' in usual) || budgets.length > 0) return usual
  const opening = after.length > 0 ? after : requestLines(protocol, 1)
  const { model, moments } = ordinaryRun(protocol, opening)
  const { timeouts } = finishOf(model, moments)
  const longer = findProof({ protocol, after: opening, budgets: [`timeouts=${timeouts}`] }, 1, 1)
  return 'why' in longer ? usual : withEvent(protocol, longer)
}

/** Rejects a search that never reaches the event, as `audit` would. */
function withEvent(protocol: Protocol, proof: Proof): LessonProof | NoProof {
  const event = claimedEvent(protocol, proof)
  if (event === null) return { ...proof, event }
  const lines = [`cluster ${protocol.name}`, ...proof.opening, proof.search].map((text, i) => ({
    text,
    line: i + 1,
  }))
  if (playRequiring(newSession(), lines, [event]).absent === undefined) return { ...proof, event }
  return { gaveUp: false, why: `"${proof.search}" never reaches ${event}`, remedy: 'allow more --timeouts' }
}

/** Returns the settings that restrict `fuzz` to the tolerated faults. */
function toleratedSettings(protocol: Protocol): readonly string[] {
  const usual = limitsOf(makeModel(protocol), {})
  const allowed = limitsFor(promiseOf(protocol, 'byzantine') ?? promisesOf(protocol)[0])
  return [
    ...byzantineSetting(protocol),
    ...SETTINGS.flatMap(([limit, name]) =>
      allowed[limit] === usual[limit] ? [] : `${name}=${allowed[limit]}`,
    ),
    ...(allowed.driftPpm === usual.driftPpm ? [] : [`drift=${allowed.driftPpm / 1_000_000}`]),
    ...(allowed.mayCrash === undefined ? [] : [`may-crash=${allowed.mayCrash.join(',')}`]),
  ]
}
