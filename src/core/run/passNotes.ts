/** Words what a pass of a strict protocol, or of a property over states, doesn't show. */

import type { DesignDoubt } from '../base/doubts.ts'
import { data, type LocalizableText, listed, sentence } from '../base/text/localizableText.ts'
import type { Bound, Occurrence, Verdict } from '../base/verdict.ts'
import { handlersOf } from '../node/step.ts'
import type { Choice } from '../world/choice.ts'
import type { Model } from '../world/model.ts'
import type { AnyProperty } from '../world/property.ts'
import { Occurrences, occurrencesIn } from './occurrences.ts'

/** A note casts a doubt of some `kind`, unless it states an assumption. */
export type Note = LocalizableText &
  (
    | { readonly kind: DesignDoubt; readonly isAssumption?: undefined }
    | { readonly kind?: undefined; readonly isAssumption: true }
  )

export function markAssumption(note: LocalizableText): Note {
  return { ...note, kind: undefined, isAssumption: true }
}

export function markDoubts(kind: DesignDoubt, ...notes: readonly LocalizableText[]): Note[] {
  return notes.map((note) => ({ ...note, kind, isAssumption: undefined }))
}

/** `earlier` is the trace that led to the state in which the search or the runs started. */
export function passNotes(
  model: Model,
  verdicts: readonly Verdict[],
  earlier: readonly Choice[] = [],
): Note[] {
  const passes = verdicts.filter((one) => one.kind === 'held' && one.occurred !== undefined)
  if (passes[0] === undefined) return []
  const { bound } = passes[0]
  const all = new Occurrences(model)
  all.add(...occurrencesIn(passes))
  for (const choice of earlier) all.addChoice(choice)
  const { occurred = [] } = all.field
  const held = model.properties.filter(({ name }) => passes.some(({ property }) => property === name))
  // Nobody expects a single run to reach every handler.
  const coversHandlers = model.protocol.strict === true && bound.runs !== 1
  return [
    ...(coversHandlers ? markDoubts('dead-code', ...handlerNotes(model, occurred)) : []),
    ...propertyNotes(held, occurred, bound.driver),
  ]
}

function handlerNotes(
  { cluster: { names, roleOf }, nodes }: Model,
  occurred: readonly Occurrence[],
): LocalizableText[] {
  const calls = occurred.filter((one) => one.kind === 'ran')
  const events = calls.filter(({ handler }) => handler !== 'start')
  const hasRun = (role: string, path: string): boolean =>
    events.some(({ node, handler }) => roleOf[node] === role && handler === path)
  const unused = names.flatMap((name) =>
    handlersOf(nodes[name]!)
      .filter(([path]) => path !== 'start' && !hasRun(roleOf[name]!, path))
      .map(([path]) => `${roleOf[name]}.${path}`),
  )
  // The first note already covers a role that did nothing at all.
  const idle = names.filter(
    (name) =>
      !events.some(({ node }) => node === name) && events.some(({ node }) => roleOf[node] === roleOf[name]),
  )
  const neverRestarted = names.filter(
    (name) =>
      occurred.some((one) => one.kind === 'wrote' && one.node === name) &&
      !calls.some(({ node, handler }) => node === name && handler === 'start'),
  )
  const notes: LocalizableText[] = []
  if (unused.length > 0)
    notes.push(sentence`these handlers never ran, so they are untested: ${listed([...new Set(unused)])}`)
  if (idle.length > 0)
    notes.push(sentence`these nodes never did anything, so a request may be missing: ${listed(idle)}`)
  if (neverRestarted.length > 0)
    notes.push(
      sentence`these nodes write to a disk but never crashed, so recovery is untested: ${listed(neverRestarted)}`,
    )
  return notes
}

/** Returns the notes on those `properties` that read the nodes' states. All of them must have held. */
export function propertyNotes(
  properties: readonly AnyProperty[],
  occurred: readonly Occurrence[],
  driver: Bound['driver'],
): Note[] {
  return properties
    .filter(({ readState }) => readState !== undefined)
    .flatMap(({ name, judge }) => [
      ...readingNotes(name, occurred),
      ...(judge.kind === 'afterRepair' ? [markAssumption(limitOfEventually(name, driver))] : []),
    ])
}

function readingNotes(name: string, occurred: readonly Occurrence[]): Note[] {
  const own = occurred.filter((one) => 'property' in one && one.property === name)
  const has = (kind: Occurrence['kind']): boolean => own.some((one) => one.kind === kind)
  const down = own.flatMap((one) => (one.kind === 'skipped' ? [one.node] : []))
  const notes: Note[] = []
  if (down.length > 0)
    notes.push(
      markAssumption(
        sentence`${data(name)} was skipped while a node that it reads was down: ${listed(down)}`,
      ),
    )
  if (has('read') && !has('changed')) notes.push(...markDoubts('weak-invariant', unchangedNote(name)))
  if (!has('read') && down.length === 0)
    notes.push(
      ...markDoubts(
        'weak-invariant',
        sentence`${data(name)} reads no field of any node, so it tests nothing`,
      ),
    )
  return notes
}

export function unchangedNote(name: string): LocalizableText {
  return sentence`nothing that ${data(name)} reads ever changed, so it held from the start`
}

function limitOfEventually(name: string, driver: Bound['driver']): LocalizableText {
  return driver === 'simulate'
    ? sentence`${data(name)} was checked only at the end of a run`
    : sentence`${data(name)} can become true after any repair, but a livelock could still prevent that`
}
