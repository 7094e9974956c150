/** Tracks which faults a search or a series of random runs injected, and words the notes on those that it never did. */
import { canonicalText } from '../base/canonical.ts'
import { joined, type LocalizableText, sentence } from '../base/text/localizableText.ts'
import type { UntriedFault, Verdict } from '../base/verdict.ts'
import type { Budgets } from '../world/budgets.ts'
import type { Choice } from '../world/choice.ts'
import { type FaultBudget, faultOf } from '../world/choiceKinds.ts'
import type { Model } from '../world/model.ts'
import type { World } from '../world/world.ts'
import type { FaultPlan } from './simulate/faultPlan.ts'

/** A set of faults with one bit for each, which is cheap enough for a search's inner loop and for its threads. */
export type FaultSet = number

type TrackedFault = FaultBudget | 'inventions'

/** Lies have notes of their own. */
const NAMES: { readonly [fault in Exclude<FaultBudget, 'lies'>]: LocalizableText } = {
  drops: sentence`lost messages`,
  duplicates: sentence`duplicated messages`,
  corruptions: sentence`corrupted messages`,
  crashes: sentence`node crashes`,
  processCrashes: sentence`process crashes`,
  partitions: sentence`network partitions`,
  pauses: sentence`process pauses`,
  clockSteps: sentence`clock jumps`,
}

const BENIGN = Object.keys(NAMES) as (keyof typeof NAMES)[]
const TRACKED: readonly TrackedFault[] = [...BENIGN, 'lies', 'inventions']

/** Returns the set of one fault, or the empty set for a budget that counts no fault, such as `timeouts`. */
export function faultBit(name: TrackedFault | keyof Budgets): FaultSet {
  return setOf((fault) => fault === name)
}

function setOf(isMember: (fault: TrackedFault) => boolean): FaultSet {
  return TRACKED.reduce((set, fault, i) => (isMember(fault) ? set | (1 << i) : set), 0)
}

export function faultsInBudgets(budgets: Partial<Budgets>): FaultSet {
  const { traitors = 0 } = budgets
  const hasTraitors = (typeof traitors === 'number' ? traitors : traitors.length) > 0
  const counted = setOf((fault) => fault !== 'inventions' && (budgets[fault] ?? 0) > 0)
  return hasTraitors ? counted | faultBit('lies') : counted
}

/** Returns the faults that a random run may inject, if it starts in the state `from`. */
export function faultsInPlan(plan: Omit<FaultPlan, 'untilMs'>, from?: World): FaultSet {
  const {
    loss = 0,
    duplicate = 0,
    crashes = 0,
    crashInside = 0,
    partitions = 0,
    pauses = 0,
    traitors = 0,
    lies = 0,
  } = plan
  return faultsInBudgets({
    drops: loss,
    duplicates: duplicate,
    crashes: crashes + crashInside,
    partitions,
    pauses,
    traitors,
    lies: from?.traitors.length ? lies : 0,
  })
}

/** Returns the faults that occur in a run from the state `first`. */
export function faultsInTrace(first: World, trace: readonly Choice[]): FaultSet {
  const traitors = new Set(first.traitors)
  const heard = new Set(first.heard.map((body) => canonicalText(body)))
  const found = new Set<string | undefined>()
  for (const choice of trace) {
    if (choice.kind === 'cut' && choice.links.length === 0) continue
    found.add(faultOf(choice)?.budgets[0])
    if (choice.kind === 'traitor') traitors.add(choice.node)
    if (traitors.size === 0 || found.has('inventions')) continue
    if (choice.kind === 'deliver' && traitors.has(choice.parcel.to))
      heard.add(canonicalText(choice.parcel.body))
    if (choice.kind === 'lie' && choice.body !== null && !heard.has(canonicalText(choice.body)))
      found.add('inventions')
  }
  return setOf((fault) => found.has(fault))
}

/** Returns the field `untried` of a verdict that held, or no field if every allowed fault was tried. */
export function untriedField(
  { protocol }: Model,
  allowed: FaultSet,
  tried: FaultSet,
): { readonly untried?: readonly UntriedFault[] } {
  const has = (set: FaultSet, fault: TrackedFault): boolean => (set & faultBit(fault)) !== 0
  const untried: UntriedFault[] = BENIGN.filter((fault) => has(allowed, fault) && !has(tried, fault))
  if (has(allowed, 'lies')) {
    if (!has(tried, 'lies')) untried.push('lies')
    else if (!has(tried, 'inventions')) untried.push('inventions')
    else if (protocol.lies === undefined) untried.push('values')
  }
  return untried.length === 0 ? {} : { untried }
}

export function untriedIn(verdict: Verdict): readonly UntriedFault[] {
  return (verdict.kind === 'held' && verdict.untried) || []
}

/** No node is Byzantine by default, so lies always count as requested. */
export function isRequested(fault: UntriedFault, requested: FaultSet): boolean {
  const benign = BENIGN.find((one) => one === fault)
  return benign === undefined || (requested & faultBit(benign)) !== 0
}

const LIE_NOTES: { readonly [fault in UntriedFault]?: LocalizableText } = {
  lies: sentence`no Byzantine node ever lied, so Byzantine faults are untested`,
  inventions: sentence`Byzantine nodes only withheld or replayed messages, and never changed or invented one, so equivocation is untested`,
  values: sentence`the protocol defines no lies, so Byzantine nodes could withhold and replay messages and flip true and false, but change no other value`,
}

export function untriedNotes(untried: readonly UntriedFault[]): LocalizableText[] {
  const names = BENIGN.filter((fault) => untried.includes(fault)).map((fault) => NAMES[fault])
  const ofLies = [...new Set(untried)].flatMap((fault) => LIE_NOTES[fault] ?? [])
  if (names.length === 0) return ofLies
  return [
    sentence`these faults were allowed but never occurred, so they are untested: ${joined(names)}`,
    ...ofLies,
  ]
}
