/** Builds tables of node state and messages in flight, highlighting what the last step changed. */

import { canonicalText, type Value } from '../base/canonical.ts'
import { EMPTY_TEXT } from '../base/emptyText.ts'
import { data, label, sentence } from '../base/text/localizableText.ts'
import { linesView, type TableCell, type Tone, toned, type View } from '../base/views/view.ts'
import { withoutHiddenFields } from '../node/hiddenField.ts'
import { bodyText } from '../world/choice.ts'
import { hasUnsynced } from '../world/disk.ts'
import type { Model } from '../world/model.ts'
import { localUs, type NodeSlot, TRUE_CLOCK, type World } from '../world/world.ts'

/**
 * A named piece of a node's state. For example, `name` might be `phase t1` and `text` might be `prepared`.
 * `StepText` holds facts, so their notation (`power`, `timers`, `none`, `retry at 5 ms`) is released.
 */
export interface StateFact {
  readonly name: string
  readonly text: string
  /** Whether the value is an empty collection, which `text` doesn't tell from the word `none`. */
  readonly isEmpty?: true | undefined
  /** Set on the facts that the engine adds, because a node's own variable may have the same name. */
  readonly about?: 'down' | 'paused' | 'timers' | undefined
}

/** Returns a table with one row per fact. `before` is the previous state, or null for the initial state. */
export function stateView(model: Model, state: World, before: World | null): View {
  const rows = model.cluster.names.flatMap((name) => nodeRows(model, name, state, before))
  return { kind: 'table', columns: ['', 'node', 'what', 'now'], rows }
}

/** Returns a table of the messages in flight, oldest first. */
export function wireView(state: World, textOf: typeof bodyText = bodyText): View {
  if (state.wire.length === 0) return linesView(toned('dim', 'nothing is in flight'))
  const rows = state.wire.map(({ from, to, body }): TableCell[] => [
    { text: from },
    data(`→ ${to}`),
    data(textOf(body)),
  ])
  return { kind: 'table', columns: ['from', 'to', 'message'], rows }
}

/** The change that the last step made to a fact: added, modified, removed or none. */
export type Change = '+' | '~' | '-' | ' '

/**
 * Compares the current facts (`now`) with the previous ones (`then`). Returns the current facts, each marked
 * with how it changed, followed by the facts that were removed. If `then` is null, all facts are marked as
 * unchanged.
 */
export function diffFacts(
  now: readonly StateFact[],
  then: readonly StateFact[] | null,
): readonly (StateFact & { readonly change: Change })[] {
  const known = new Set(now.map((fact) => fact.name))
  const gone = (then ?? []).filter((old) => old.name !== 'power' && !known.has(old.name))
  const before = then === null ? null : new Map(then.toReversed().map((fact) => [fact.name, fact.text]))
  return [
    ...now.map((fact) => ({ ...fact, change: mark(fact, before) })),
    ...gone.map((fact) => ({ ...fact, text: GONE + fact.text, change: '-' as const })),
  ]
}

function nodeRows(model: Model, name: string, state: World, before: World | null): TableCell[][] {
  const now = facts(model, name, state.nodes[name]!, state.timeUs)
  const then = before === null ? null : facts(model, name, before.nodes[name]!, before.timeUs)
  return diffFacts(now, then).map((fact, i) => {
    const tone = changeTone(fact.change)
    return [{ text: fact.change, tone }, { text: i === 0 ? name : '', tone: 'strong' }, ...factCells(fact)]
  })
}

/** Returns the cells for a fact's name and value. Both are data, unless they say that the node is down. */
export function factCells({
  name,
  text,
  about,
  change,
}: StateFact & { readonly change: Change }): TableCell[] {
  const mark = about === 'down' ? label : data
  const value = change === '-' ? sentence`(gone) ${text.slice(GONE.length)}` : mark(text)
  return [
    { ...mark(name), tone: 'dim' },
    { ...value, tone: changeTone(change) },
  ]
}

const GONE = '(gone) '

export function changeTone(change: Change): Tone {
  return change === ' ' ? 'plain' : change === '-' ? 'dim' : 'accent'
}

/** Returns `+` for a new fact, `~` for a modified one, and a space for an unchanged one. */
function mark(fact: StateFact, then: ReadonlyMap<string, string> | null): Change {
  if (then === null) return ' '
  const old = then.get(fact.name)
  if (old === undefined) return '+'
  return old === fact.text ? ' ' : '~'
}

function facts(model: Model, name: string, slot: NodeSlot, timeUs: number): StateFact[] {
  const held = memoryFacts(model, name, slot)
  return slot.up ? [...held, ...clockFacts(slot, timeUs), ...diskFacts(slot)] : [...held, ...diskFacts(slot)]
}

/** Returns the facts about a node's memory, armed timers and up/down status. */
export function memoryFacts(model: Model, name: string, slot: NodeSlot): StateFact[] {
  const role = model.cluster.roleOf[name]!
  if (!slot.up) return [{ name: 'power', text: 'down', about: 'down' }]
  const shown = model.protocol.view?.(slot.state, role) ?? (slot.state as { readonly [field: string]: Value })
  const memory = Object.entries(withoutHiddenFields(shown)).map(
    ([field, value]): StateFact => factOf(field, value),
  )
  const timers = slot.timers.map((t) => `${t.timer} at ${t.dueUs / 1000} ms`).join(', ')
  const pause: StateFact[] = slot.paused ? [{ name: 'process', text: 'paused', about: 'paused' }] : []
  const armed: StateFact[] = timers === '' ? [] : [{ name: 'timers', text: timers, about: 'timers' }]
  return [...pause, ...memory, ...armed]
}

export function factOf(name: string, value: Value): StateFact {
  const text = brief(value)
  return { name, text, ...(text === 'none' && value !== text && { isEmpty: true }) }
}

/** Returns a fact for the node's clock if it deviates from real time. */
function clockFacts(slot: NodeSlot, timeUs: number): StateFact[] {
  const shown = localUs(slot.clock, timeUs)
  if (slot.clock === TRUE_CLOCK || (shown === timeUs && slot.clock.rate[0] === slot.clock.rate[1])) return []
  return [{ name: 'clock', text: `${shown / 1000} ms, at ${slot.clock.rate.join('/')} of true time` }]
}

export function diskFacts(slot: NodeSlot): StateFact[] {
  const { keys, logs } = slot.disk.current
  const parts = [
    ...Object.entries(withoutHiddenFields(keys)).map(([key, value]) => `${key}: ${brief(value)}`),
    ...Object.entries(logs).map(([log, records]) => `${log}: ${records.map(brief).join(' ')}`),
  ]
  if (parts.length === 0) return []
  return [{ name: 'disk', text: `${parts.join('; ')}${hasUnsynced(slot.disk) ? '  (not all synced)' : ''}` }]
}

/**
 * Formats a value compactly. A map entry is written as its key and value, such as `t1 prepared`, and list
 * items are separated by spaces.
 */
export function brief(value: Value): string {
  if (value === null) return EMPTY_TEXT
  if (typeof value !== 'object') return String(value)
  if (value instanceof Map) return entries([...value])
  if (value instanceof Set) return [...value].map(brief).join(' ') || 'none'
  if (Array.isArray(value)) return value.map(brief).join(' ') || 'none'
  return entries(Object.entries(value))
}

function entries(list: readonly (readonly [Value, Value])[]): string {
  return (
    list
      .map(([key, item]) => `${typeof key === 'string' ? key : canonicalText(key)} ${brief(item)}`)
      .join(', ') || 'none'
  )
}
