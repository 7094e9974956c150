/** Shows a node's variables, and those that a step has changed. */
import type { Json, Value } from '../../base/canonical.ts'
import { data, joined, label, sentence } from '../../base/text/localizableText.ts'
import { ellipsize } from '../../base/text/text.ts'
import { linesView, plain, toned, type View } from '../../base/views/view.ts'
import { pictureOf } from '../../draw/clusterView.ts'
import { formatValue } from '../../draw/labels.ts'
import { diskFacts, memoryFacts, type StateFact } from '../../draw/state.ts'
import { withoutHiddenFields } from '../../node/hiddenField.ts'
import type { Model } from '../../world/model.ts'
import type { World } from '../../world/world.ts'
import { findNode } from '../nodeNames.ts'
import type { Run } from '../session.ts'

const MAX_VALUE_LENGTH = 200

/** Lists a node's variables and timers. Its disk is left to `show disk`, unless that is all it has. */
export function showNode({ model, worlds }: Run, node: string): View {
  const state = worlds.at(-1)!
  const slot = state.nodes[node]!
  const { status } = pictureOf(model, state, node)
  const role = !slot.up ? sentence`down` : status ? label(status) : data(model.cluster.roleOf[node]!)
  const timers = memoryFacts(model, node, slot).filter(({ about }) => about !== undefined)
  const facts = slot.up ? [...listAllVariables(model, state, node, false), ...timers] : diskFacts(slot)
  const column = Math.max(0, ...facts.map(({ name }) => name.length)) + 2
  return linesView(
    toned('strong', role.text === node ? role : joined([node, role], ': ')),
    ...facts.map(({ name, text }) => [
      ...toned('dim', data(name.padEnd(column))),
      ...plain(data(ellipsize(text, MAX_VALUE_LENGTH))),
    ]),
  )
}

/** Prints one variable in full, for the node among the words, or else for every node. Returns null if there is none. */
export function showVariable(run: Run, word: string, others: readonly string[]): View | null {
  const { model, worlds } = run
  const words = [word, ...others]
  const named = words.flatMap((one) => (/^\d/.test(one) ? [] : (findNode(run, one) ?? [])))
  const wanted = words
    .filter((one) => findNode(run, one) === undefined)
    .join('')
    .toLowerCase()
  const rows = (named.length > 0 ? named : model.cluster.names).flatMap((node) => {
    const found = listAllVariables(model, worlds.at(-1)!, node, true).find(
      ({ name }) => name.toLowerCase() === wanted,
    )
    return found === undefined
      ? []
      : [[...toned('dim', data(`${node}  `)), ...plain(data(`${found.name}=${found.text}`))]]
  })
  return rows.length === 0 ? null : linesView(...rows)
}

/** Adds the values of the node's picture, which the cluster's table may cut short, and optionally its whole state. */
function listAllVariables(model: Model, state: World, node: string, includesState: boolean): StateFact[] {
  const slot = state.nodes[node]!
  const drawn = formatVariables(pictureOf(model, state, node).values ?? {})
  const hidden = includesState && slot.up ? formatVariables(slot.state as Variables) : []
  const all = [...listVariables(model, state, node), ...drawn, ...hidden]
  return all.filter(({ name }, i) => all.findIndex((other) => other.name === name) === i)
}

/** Returns a word such as `held=[two]` for each variable of the node that the run's last step has changed. */
export function listChanges({ model, worlds }: Run, node: string): string[] {
  const before = listVariables(model, worlds.at(-2)!, node)
  return listVariables(model, worlds.at(-1)!, node)
    .filter(({ name, text }) => !before.some((old) => old.name === name && old.text === text))
    .map(({ name, text }) => `${name}=${text}`)
}

function listVariables(model: Model, { nodes }: World, node: string): StateFact[] {
  const { up, state } = nodes[node]!
  if (!up) return []
  const shown = model.protocol.view?.(state, model.cluster.roleOf[node]!) ?? (state as Variables)
  return formatVariables(shown)
}

function formatVariables(variables: Variables): StateFact[] {
  return Object.entries(withoutHiddenFields(variables)).map(([name, value]) => ({
    name,
    text: typeof value === 'string' && value !== '' ? value : formatValue(simplify(value)),
  }))
}

interface Variables {
  readonly [name: string]: Value
}

/** Turns maps and sets into objects and lists, and rounds fractions. */
function simplify(value: Value): Json {
  if (typeof value === 'number') return Number.isInteger(value) ? value : Number(value.toFixed(3))
  if (value === null || typeof value !== 'object') return value
  if (Array.isArray(value) || value instanceof Set) return [...value].map(simplify)
  const entries: [Value, Value][] = value instanceof Map ? [...value] : Object.entries(value)
  const formatKey = (key: Value): string => (typeof key === 'string' ? key : formatValue(simplify(key)))
  return Object.fromEntries(entries.map(([key, item]) => [formatKey(key), simplify(item)]))
}
