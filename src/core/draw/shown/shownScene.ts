/** Reduces a scene to what its figure's author has selected. */

import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { ellipsize } from '../../base/text/text.ts'
import type { Scene, SceneMessage, SceneNode, SceneValue } from '../../base/views/scene.ts'
import { textHue } from '../figure/hues.ts'
import { labelOf } from '../labels.ts'
import type { Trace } from '../live/chronicle.ts'
import { conflictsOf, entryAt } from '../nodeChanges.ts'
import { headingOf, isOnDisk, type Selection, type ShowItem, shownLabel } from './selection.ts'
import { diskOf, memoryOf } from './variables.ts'

const MAX_TEXT = 80

/** Every node gets every column. Those of received messages stay empty until `withReceived` fills them. */
export function shownScene(selection: Selection, trace: Trace, at: number, scene: Scene): Scene {
  const { picture, columns, log, hasStatus, hasClients } = selection
  const textOf = variableReader(selection, trace, at)
  const nodes = scene.nodes.map((node): SceneNode => {
    const conflicting = conflictsOf(scene.nodes, node).flatMap((index) => entryAt(node, index)?.text ?? [])
    const texts = columns.map((item) => textOf(node.name, item))
    // Columns run from cause to outcome, so only the last one that names a conflicting entry is marked.
    const marked = texts.findLastIndex((text) => mentionsAny(text, conflicting))
    return {
      ...node,
      values: columns.map((item, i) => shownValue(item, texts[i]!, i === marked)),
      log: log === null ? null : node.log,
      status: hasStatus || picture === 'stage' || picture === 'logs' ? node.status : '',
      term: hasStatus || picture === 'logs' ? node.term : null,
    }
  })
  return {
    ...scene,
    nodes,
    clients: hasClients ? scene.clients : [],
    messages: scene.messages.flatMap((message) => shownMessage(selection, trace, at, message) ?? []),
    shown: { log: log && headingOf(log), letter: termLetter(scene) },
  }
}

/** Returns a function that reads a node's variable after `at` steps. It gives '' if the node has no such variable. */
function variableReader(
  { fields, writers }: Selection,
  { model, worlds }: Trace,
  at: number,
): (node: string, item: ShowItem) => string {
  const world = worlds[at]!
  const { names, roleOf } = model.cluster
  const memories = memoryOf(model, world)
  return (node, { name, types, nodes = names }) => {
    if (types.length > 0 || !nodes.includes(node)) return ''
    if (!isOnDisk(name)) return memories[names.indexOf(node)]?.get(fields.get(name) ?? name) ?? ''
    const durable = diskOf(world.nodes[node]!.disk.survivors[0]!).get(name)
    // A key that the node's role writes at some point is drawn as empty until then.
    const isWriter = writers.get(name)?.has(roleOf[node]!) ?? true
    return durable ?? (isWriter ? EMPTY_TEXT : '')
  }
}

/** A protocol's picture declares values and log entries as strings, which are never translated, so their words are compared. */
function mentionsAny(text: string, entries: readonly string[]): boolean {
  return text.split(/[\s,=]+/).some((word) => entries.includes(word))
}

function shownValue(item: ShowItem, wholeText: string, conflicts: boolean): SceneValue {
  const text = ellipsize(wholeText, MAX_TEXT)
  const isMessage = item.types.length > 0
  return {
    column: headingOf(item),
    isKey: true,
    text,
    hue: conflicts ? 'bad' : textHue(text),
    ...(isMessage && { isMessage }),
    ...(conflicts && { conflicts }),
  }
}

/** Returns the message under the author's name for it, or null if it isn't selected. */
function shownMessage(
  selection: Selection,
  { model, worlds, moments }: Trace,
  at: number,
  message: SceneMessage,
): SceneMessage | null {
  const { wire, nodes } = worlds[at]!
  // A scene also has messages that have just left the network.
  const envelope =
    wire.find(({ id }) => id === message.id) ??
    moments.findLast((step, index) => index < at && step.envelope?.id === message.id)?.envelope
  const isBetweenNodes = message.from in nodes && message.to in nodes
  if (!envelope || !selection.sent.includes(envelope.body.type) || !(selection.hasClients || isBetweenNodes))
    return null
  const { text, marking } = shownLabel(model, selection, envelope.body)
  return { ...message, label: ellipsize(text, MAX_TEXT), marking }
}

/** Returns `B` if the nodes' terms are ballots. */
function termLetter({ nodes }: Scene): string {
  const [term] = nodes.flatMap((node) => node.term ?? [])
  return term?.letter ?? 'T'
}

/** Leaves out the nodes whose rows in a table of variables would stay empty. */
export function withoutIdleNodes(scenes: readonly Scene[]): Scene[] {
  const isTelling = ({ values, log, status, mood, marks }: SceneNode): boolean =>
    marks?.includes('restarted') ||
    log !== null ||
    status !== '' ||
    ['down', 'paused', 'byzantine'].includes(mood) ||
    values.some(({ text }) => text !== '')
  const kept = new Set(
    scenes.flatMap(({ nodes, cuts }) =>
      (cuts.length > 0 ? nodes : nodes.filter(isTelling)).map(({ name }) => name),
    ),
  )
  return scenes.map((scene) => ({
    ...scene,
    nodes: scene.nodes.filter(({ name }) => kept.size === 0 || kept.has(name)),
  }))
}

/** Adds the messages that each node has received after `from` steps, and within the first `to`. */
export function withReceived(
  selection: Selection,
  trace: Trace,
  from: number,
  to: number,
  scene: Scene,
): Scene {
  const { model, moments } = trace
  if (selection.columns.every(({ types }) => types.length === 0)) return scene
  const parcels = moments
    .slice(from, to)
    .flatMap(({ choice }) => (choice.kind === 'deliver' ? choice.parcel : []))
  const nodes = scene.nodes.map((node) => ({
    ...node,
    values: node.values.map((value, c) => {
      const { types } = selection.columns[c]!
      const received = parcels.filter(({ to, body }) => to === node.name && types.includes(body.type))
      const byLabel = Map.groupBy(received, ({ body }) => labelOf(model, body) || body.type)
      const texts = [...byLabel].map(([label, { length }]) => (length > 1 ? `${label} ×${length}` : label))
      return texts.length === 0 ? value : { ...value, text: ellipsize(texts.join(', '), MAX_TEXT) }
    }),
  }))
  return { ...scene, nodes }
}
