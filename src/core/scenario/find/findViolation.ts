/** Finds the scenario commands that expose the bug in a session's cluster. */

import known from '../../../../lessons/known-violations.json' with { type: 'json' }
import { ownValue } from '../../base/ownValue.ts'
import { promisedProperties } from '../../run/fuzz/toleratedRuns.ts'
import type { Model } from '../../world/model.ts'
import { findTolerance, listUnpromised } from '../faultModel.ts'
import type { Result, Session } from '../session.ts'
import { addFaults } from './allowedFaults.ts'
import { Rehearsal, replaceRules } from './rehearsal.ts'

/** The commands that expose each faulty variant that the quick search misses, or null if none are known. See `npm run violations`. */
export const KNOWN_VIOLATIONS: { readonly [variant: string]: readonly string[] | null } = known

/** The searches to try, in order, without their properties. Counts bound them, so every machine finds the same. */
type Effort = readonly string[]

/** `KNOWN_VIOLATIONS` lists the variants that this misses, so record it again after a change. */
export const QUICK: Effort = ['explore states=500', 'fuzz seeds=20']
const THOROUGH: Effort = ['fuzz seeds=150', 'fuzz seeds=30 strategy=rounds', 'explore states=5000']

/** The correct protocol must pass at least this many runs, because a single seed may pass by luck. */
const MIN_CONTROL_SEEDS = 20
/** A second broken rule can hide a known violation, and its search might then never end. */
export const MAX_KNOWN_STATES = 20_000

/**
 * Returns commands whose last one reports a violation, which the same commands don't cause with the correct rules.
 * If no rule is broken, any violation counts, except those of `listUnpromised`. The commands continue the run if possible,
 * and otherwise begin with `goto 0`, `cluster` or `replay`.
 *
 * Returns null if the bounded search finds nothing, or if `session.onlooker` cancels it. Never changes `session`.
 */
export function planViolationSearch(
  session: Session,
  rehearsal = new Rehearsal(session),
): readonly string[] | null {
  if (session.run === null) return null
  const { program, rules, inNotebook } = session.run.origin
  const plans = inNotebook ? [] : rules.map((rule) => ownValue(KNOWN_VIOLATIONS, `${program} ${rule}`))
  const rewind = session.run.moments.length > 0 ? ['goto 0'] : []
  const restart = replaceRules([`cluster ${program}`], rules)
  const isHarmless = plans.length === 1 && plans[0] === null
  const plan =
    searchAfter(rehearsal, [], QUICK) ??
    (rewind.length > 0 ? searchAfter(rehearsal, rewind, QUICK) : null) ??
    plans
      .flatMap((lines) => (lines ? [replaceRules(lines, rules)] : []))
      .find((lines) => rehearsal.execute(rehearsal.copy(MAX_KNOWN_STATES), lines).some(isViolated)) ??
    (rules.length > 0 && !isHarmless ? searchAfter(rehearsal, restart, QUICK) : null) ??
    (isHarmless ? null : searchAfter(rehearsal, rewind, THOROUGH))
  return rehearsal.isCancelled ? null : plan
}

/** Returns `setup` followed by the first search that finds a violation after it, narrowed to that violation. */
export function searchAfter(rehearsal: Rehearsal, setup: readonly string[], effort: Effort): string[] | null {
  const faulty = rehearsal.copy()
  rehearsal.execute(faulty, setup)
  const { model, origin } = faulty.current
  const tolerance = findTolerance(model)
  const control = origin.rules.length > 0 ? rehearsal.copyCorrected() : null
  if (control !== null) rehearsal.execute(control, replaceRules(setup, []))
  const groups = groupProperties(model)
  const searches = effort.flatMap((search) => addFaults(search, faulty.current, rehearsal.session.current))
  for (const [search, group] of searches.flatMap((one) => groups.map((names) => [one, names] as const))) {
    const [command, bound, ...settings] = search.split(' ') as [string, string, ...string[]]
    const isFuzz = command === 'fuzz'
    // A search may fire timers earlier than `tolerates` allows, and only a control can tell whether that matters.
    if (!isFuzz && control === null && tolerance !== null) continue
    const write = (...words: readonly string[]): string => [command, ...words, ...settings].join(' ')
    const probe = (copy: Session, ...words: readonly string[]): Result['verdicts'] =>
      rehearsal.execute(copy, [write(...words, ...(isFuzz ? ['shrink=false'] : []))])
    let properties = group
    while (properties.length > 0) {
      const verdicts = probe(faulty, ...properties, bound).filter(isViolated)
      const [found] = verdicts.sort((a, b) => a.steps! - b.steps!)
      if (found === undefined) break
      // `NoThrow` has no name that a command accepts, but every search checks it.
      const property = properties.find((name) => name === found.property) ?? properties[0]!
      const seed = rehearsal.runs
      const controlBound = isFuzz ? `seeds=${Math.max(seed, MIN_CONTROL_SEEDS)}` : bound
      const correct = control === null ? [] : probe(control, property, controlBound)
      const isExhaustive = correct.every(({ kind }) => kind === 'held')
      const limits = isFuzz ? [`seed=${seed}`, 'seeds=1'] : isExhaustive ? [] : [bound]
      if (!correct.some(isViolated)) return [...setup, write(property, ...limits)]
      properties = properties.filter((name) => name !== property)
    }
  }
  return null
}

/**
 * Returns the promised properties, and then those that only the cluster's parameters give up. They need a search of
 * their own, because `tolerated=yes` leaves them out of one that also names a promised property.
 */
function groupProperties(model: Model): (readonly string[])[] {
  const promised = promisedProperties(model, findTolerance(model) ?? { faults: [] })
  const others = [...promised, ...listUnpromised(model)]
  return [promised, promisedProperties(model, { faults: [] }).filter((name) => !others.includes(name))]
}

function isViolated({ kind }: Result['verdicts'][number]): boolean {
  return kind === 'broken'
}
