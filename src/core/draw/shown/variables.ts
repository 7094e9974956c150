/** Reads what a figure can show of a node by name: its variables, the values of its picture, and its disk. */

import type { Value } from '../../base/canonical.ts'
import { DELETED_TEXT } from '../../base/emptyText.ts'
import { isHiddenField } from '../../node/hiddenField.ts'
import type { Body, DiskImage } from '../../node/node.ts'
import type { Model } from '../../world/model.ts'
import type { World } from '../../world/world.ts'
import { pictureOf } from '../clusterView.ts'
import { liveNodes } from '../live/liveNodes.ts'
import { brief, memoryFacts } from '../state.ts'

export const DISK = 'disk.'

/** Variables by name. A dot selects a field of one, as in `matchIndex.n2`. */
export type Variables = ReadonlyMap<string, string>

/**
 * Returns the variables in each node's memory, which a crash empties. If a name has several meanings, the picture's
 * value comes first, then a plain variable, and then the node's `view` of a collection.
 */
export function memoryOf(model: Model, world: World): Variables[] {
  return liveNodes(model, world).nodes.map(({ name, values, records }) => {
    const slot = world.nodes[name]!
    if (!slot.up) return new Map()
    const state = fieldsOf(slot.state)
    const viewed = memoryFacts(model, name, { ...slot, timers: [], paused: false })
    return new Map([
      ['timers', slot.timers.map(({ timer }) => timer).join(' ')],
      ...state.flatMap(([field, value]) => withFields(field, value)),
      ...viewed.map(({ name, text }) => [name, text] as const),
      ...state.flatMap(([field, value]) => (typeof value === 'object' ? [] : withFields(field, value))),
      ...values.flatMap(({ column, text }) =>
        text === '' && hasField(slot.state, column) ? [] : [[column, text] as const],
      ),
      ...records.map(({ key, value }) => [key, value ?? DELETED_TEXT] as const),
      ...Object.entries(pictureOf(model, world, name).details ?? {}),
    ])
  })
}

/** Keys with the same first word, such as `phase t1` and `phase t2`, are also one variable, `disk.phase`. */
export function diskOf({ keys, logs }: DiskImage): Variables {
  const stored = fieldsOf({ ...logs, ...keys })
  const families = Map.groupBy(stored, ([key]) => key.split(' ')[0]!)
  return new Map([
    ...stored.flatMap(([key, value]) => withFields(DISK + key, value)),
    ...[...families].map(([family, members]) => {
      // A record with a field of its own name stands for that field.
      const texts = members.map(([key, value]) => [
        ...(members.length > 1 ? key.split(' ').slice(1) : []),
        brief(new Map(fieldsOf(value)).get(family) ?? value),
      ])
      return [DISK + family, texts.map((words) => words.join(' ')).join(', ')] as const
    }),
  ])
}

function withFields(name: string, value: Value): (readonly [string, string])[] {
  const fields = fieldsOf(value).map(([field, one]) => [`${name}.${field}`, brief(one)] as const)
  return [[name, brief(value)], ...fields]
}

function hasField(value: Value, name: string): boolean {
  return fieldsOf(value).some(([field]) => field === name)
}

function fieldsOf(value: Value): (readonly [string, Value])[] {
  if (typeof value !== 'object' || value === null || Array.isArray(value) || value instanceof Set) return []
  const entries: (readonly [Value, Value])[] = value instanceof Map ? [...value] : Object.entries(value)
  return entries
    .map(([key, one]) => [brief(key), one] as const)
    .filter(([key, one]) => one !== undefined && !isHiddenField(key))
}

/**
 * Fills in an author's name for a message, such as `add {id}`. `{entries.command}` lists that field of each entry.
 * Braces that name no field stay as they are.
 */
export function withFieldValues(name: string, body: Body): string {
  const fields = new Map(fieldsOf(body as Value).flatMap(([field, value]) => withFields(field, value)))
  return name
    .replace(/\{([\w.]+)\}/g, (written, path: string) => {
      const [list = '', field = ''] = path.split('.')
      const items = body[list]
      const listed = Array.isArray(items)
        ? items.map((item) => new Map(fieldsOf(item as Value)).get(field))
        : null
      return (
        fields.get(path) ??
        (listed?.every((one) => one !== undefined) ? listed.map((one) => brief(one)).join(' ') : written)
      )
    })
    .trim()
}
