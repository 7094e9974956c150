/** Compares fields of the nodes' state at several points of a run. */

import type { FieldsPicture } from '../../base/views/statePicture.ts'
import type { Line } from '../../base/views/view.ts'
import { diskFacts, memoryFacts } from '../state.ts'
import type { NamedState } from './recordedRun.ts'

/** These fields change at almost every step or repeat the others, so they are shown only if named. */
const ON_REQUEST = ['timers', 'disk']

/** Without `fields`, shows the fields that differ between the states, or all of them if none does. */
export function fieldsPicture(states: readonly NamedState[], fields: readonly string[]): FieldsPicture {
  const nodes = [...new Set(states.flatMap(({ model }) => model.cluster.names))]
  const rows = nodes.flatMap((node) => {
    const known = states.map((state) => fieldsOf(state, node))
    const own = new Set(known.flatMap((one) => [...one.keys()]))
    const names = fields.length > 0 ? fields : [...own].filter((name) => !ON_REQUEST.includes(name))
    return names
      .filter((field) => own.has(field))
      .map((field) => ({
        node,
        field,
        values: known.map(
          (one, i) =>
            one.get(field) ?? (states[i]!.world.nodes[node]?.up === false && field !== 'disk' ? DOWN : null),
        ),
      }))
  })
  const changed = rows.filter(({ values }) => new Set(values).size > 1)
  const points = states.map(({ name }) => name)
  return { shape: 'fields', points, rows: fields.length === 0 && changed.length > 0 ? changed : rows }
}

/** The value of every field in the memory of a crashed node. */
export const DOWN = '(down)'

export function fieldNames(states: readonly Omit<NamedState, 'name'>[]): string[] {
  const all = states.flatMap((state) =>
    state.model.cluster.names.flatMap((node) => [...fieldsOf(state, node).keys()]),
  )
  return [...new Set(all)]
}

function fieldsOf({ model, world }: Omit<NamedState, 'name'>, node: string): Map<string, string> {
  const slot = world.nodes[node]
  const all = slot === undefined ? [] : [...memoryFacts(model, node, slot), ...diskFacts(slot)]
  return new Map(all.filter(({ about }) => about !== 'down').map(({ name, text }) => [name, text]))
}

/** Serializes the fields that are shown by default, so that two states can be compared. */
export function fieldsText(state: Omit<NamedState, 'name'>): string {
  return JSON.stringify(
    state.model.cluster.names.map((node) =>
      [...fieldsOf(state, node)].filter(([name]) => !ON_REQUEST.includes(name)),
    ),
  )
}

/** Splits a row's first value into words and spaces. At a single point, a word stands out if another node lacks it. */
export function comparedWords({ points, rows }: FieldsPicture, row: number): Line {
  const wordsOf = ({ values }: FieldsPicture['rows'][number]): string[] => (values[0] ?? '·').split(/( )/)
  const others = points.length > 1 ? [] : rows.filter(({ field }) => field === rows[row]!.field).map(wordsOf)
  return wordsOf(rows[row]!).map((text) => ({
    text,
    tone: text === ' ' || others.every((words) => words.includes(text)) ? 'plain' : 'warn',
  }))
}
