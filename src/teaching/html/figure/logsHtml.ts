/** Draws the nodes' logs at one step of a run, with the latest message under the indexes that it carries. */

import { say, t, tn } from '../../../core/base/text/language.ts'
import type { Scene, SceneMessage, SceneNode } from '../../../core/base/views/scene.ts'
import { describeDelay } from '../../../core/draw/networkNotes.ts'
import { conflictsOf, entryAt } from '../../../core/draw/nodeChanges.ts'
import { variableRows } from '../../../core/draw/shown/variableRows.ts'
import { statusLetter } from '../../../core/draw/statusTerm.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import { textPixels } from '../../../core/draw/svg/textPixels.ts'
import { type GridEntry, type GridLog, logColumns, logGridHtml, logKeyHtml, type Packet } from './logGrid.ts'
import { inlineVariablesHtml } from './valueHtml.ts'

/** The other messages get this many pixels, which fit two lines of a phone. */
const TRAFFIC = 330

/** Marks what has changed since the scene `since`. The size depends on all `scenes`, and not on `at`. */
export function logsHtml(scenes: readonly Scene[], at: number, since = at - 1, focus?: number): string {
  const scene = scenes[at]!
  const everyNode = [...new Set(scenes.flatMap(({ nodes }) => nodes))].filter(({ log }) => log !== null)
  if (everyNode.length === 0) return ''
  const nodes = bySide(scenes, at).filter(({ name }) => everyNode.some((one) => one.name === name))
  const everyPacket = scenes.flatMap((one) => one.messages.filter((message) => isPacket(message, one)))
  const everyLog = everyNode.map((node) => gridLog(node, [], []))
  const columns = logColumns([...everyLog, ...everyPacket.map(({ carries }) => carries!)], everyLog)
  // A single scene may be one of a live run, whose log shouldn't move as it starts to grow.
  const last = Math.max(columns.last, focus ?? 0, scenes.length === 1 ? columns.first + 3 : 0)
  const featured = featuredAt(scenes, at)
  const rows = scene.shown ? variableRows(scene, scenes[since] ?? scene) : []
  const logs = nodes.map(
    (node, i): GridLog => ({
      ...gridLog(node, scenes.slice(0, since + 1), scene.nodes),
      variables: inlineVariablesHtml(rows.find((row) => row.node === node)?.cells ?? []),
      packet: featured?.packet.to === node.name ? featured.packet : undefined,
      hasWall: node.side !== (nodes[i + 1] ?? node).side,
    }),
  )
  const hasTraffic = scenes.some((one, i) => notesOf(one, featuredAt(scenes, i)?.id).length > 0)
  return [
    '<div class="logs">',
    stepKeyHtml(scenes, at, columns.letter, true),
    logGridHtml(
      logs,
      { ...columns, last, marked: focus, hasLane: everyPacket.length > 0 },
      focus ?? focusOf(logs),
    ),
    hasTraffic ? trafficHtml(notesOf(scene, featured?.id)) : '',
    '</div>',
  ].join('')
}

/** Orders the nodes by their sides in the latest partition, or else in the first one to come. */
function bySide(scenes: readonly Scene[], at: number): SceneNode[] {
  const split = scenes.slice(0, at + 1).findLast(isSplit) ?? scenes.find(isSplit) ?? scenes[at]!
  const sides = [...Map.groupBy(split.nodes, ({ side }) => side).values()]
  return sides.flat().flatMap(({ name }) => nodeIn(scenes[at], name) ?? [])
}

/** Explains what a step shows, in the room of a key for all steps. */
export function stepKeyHtml(scenes: readonly Scene[], at: number, letter: string, hasWalls: boolean): string {
  const entries = scenes.map(({ nodes }, i) =>
    nodes
      .flatMap((node) => gridLog(node, scenes.slice(0, i), nodes).entries)
      .filter((entry) => entry !== null),
  )
  const now = logKeyHtml(entries[at]!, letter, hasWalls && isSplit(scenes[at]!))
  return `<div class="log-key">${now}${logKeyHtml(entries.flat(), letter, hasWalls && scenes.some(isSplit))}</div>`
}

const isSplit = ({ nodes }: Scene): boolean => nodes.some(({ side }) => side !== nodes[0]!.side)

const nodeIn = (scene: Scene | undefined, name: string | undefined): SceneNode | undefined =>
  scene?.nodes.find((node) => node.name === name)

/** A discarded entry stays in its place, struck out. `earlier` are the scenes before, and `peers` the nodes of this one. */
export function gridLog(node: SceneNode, earlier: readonly Scene[], peers: readonly SceneNode[]): GridLog {
  const { name, mood, hue, term, logStart: start } = node
  const past = earlier.flatMap((scene) => nodeIn(scene, name) ?? []).filter(({ log }) => log !== null)
  const conflicts = conflictsOf(peers, node)
  const end = Math.max(...[node, ...past].map(({ log, logStart }) => logStart + (log?.length ?? 0)))
  const entries = Array.from({ length: end - start }, (_, i): GridEntry | null => {
    const [entry, olds] = [entryAt(node, start + i), past.map((one) => entryAt(one, start + i))]
    const gone = olds.findLast((old) => old !== null && old.text !== entry?.text)
    if (entry === null) return gone ? { ...gone, mark: 'discarded' } : null
    const isFresh = olds.length > 0 && (olds.at(-1)?.text !== entry.text || olds.at(-1)?.term !== entry.term)
    const mark = conflicts.includes(start + i) ? 'conflict' : isFresh ? 'fresh' : undefined
    return { ...entry, mark, was: mark === 'conflict' ? undefined : gone?.text }
  })
  // The column is narrow, so the term is written as on the entries, which the key explains.
  const brief = term && `${term.letter ?? 'T'}${term.number}`
  const status = [mood === 'paused' ? t('paused') : node.status, brief].filter(Boolean).join(' ')
  const letter = term?.letter ?? statusLetter(status)
  return {
    name,
    mood,
    marks: node.marks,
    hue,
    status,
    letter,
    start,
    entries: entries.slice(0, entries.findLastIndex(Boolean) + 1),
  }
}

/** Leaves out messages that a lasting fault stops, and those without entries unless they will be rejected. */
function isPacket(message: SceneMessage, scene: Scene): boolean {
  const receiver = nodeIn(scene, message.to)
  if (message.carries === undefined || !receiver?.log || !['arrives', 'lost'].includes(message.fate))
    return false
  return message.carries.entries.length > 0 || packetOf(message, receiver).matches === false
}

/** Returns the message with entries that leaves the network next, or else the last one that has left it. */
function featuredAt(scenes: readonly Scene[], at: number): { id: number; packet: Packet } | undefined {
  const packetsIn = (scene: Scene): SceneMessage[] => scene.messages.filter((one) => isPacket(one, scene))
  const seen = scenes.slice(0, at + 1).findLastIndex((scene) => packetsIn(scene).length > 0)
  if (seen < 0) return undefined
  const packets = packetsIn(scenes[seen]!)
  const arriving = packets.filter(({ fate }) => fate === 'arrives')
  const leaving = scenes
    .slice(seen + 1)
    .flatMap(({ messages }) => arriving.filter(({ id }) => !messages.some((one) => one.id === id)))
  const message = leaving[0] ?? arriving[0] ?? packets.at(-1)!
  const packet = packetOf(message, nodeIn(scenes[seen], message.to)!)
  if (seen === at || packet.fate === 'lost') return { id: message.id, packet }
  const isStored = [seen + 1, at]
    .map((i) => nodeIn(scenes[i], message.to)!)
    .some((node) =>
      packet.entries.every(
        ({ text }, i) => packet.start + i < node.logStart || entryAt(node, packet.start + i)?.text === text,
      ),
    )
  const fate = packet.matches === false ? 'refused' : isStored ? 'stored' : 'unused'
  return { id: message.id, packet: { ...packet, fate, matches: null } }
}

function packetOf({ from, to, label, fate, carries }: SceneMessage, { log, logStart }: SceneNode): Packet {
  const { start, afterTerm } = carries!
  const isCompared = fate === 'arrives' && afterTerm !== undefined && start > logStart
  const matches = isCompared ? log?.[start - 1 - logStart]?.term === afterTerm : null
  return {
    ...carries!,
    type: label.split(' ')[0]!,
    from,
    to,
    fate: fate === 'arrives' ? 'flying' : 'lost',
    matches,
  }
}

/** Describes the cuts that no wall shows, and the messages other than the `featured` one. */
function notesOf({ nodes, cuts, messages, slow = [] }: Scene, featured: number | undefined): string[] {
  const sides = new Map(nodes.map(({ name, side }) => [name, side]))
  const isWalled = ({ from, to }: Pick<SceneMessage, 'from' | 'to'>): boolean =>
    sides.get(from) !== sides.get(to)
  return [
    ...cuts
      .filter((cut) => cut.isOneWay || !isWalled(cut))
      .map(({ from, to, isOneWay }) =>
        isOneWay ? t("{from} can't reach {to}", { from, to }) : t('{from}–{to} cut', { from, to }),
      ),
    ...slow.map((one) => say(describeDelay(one))),
    ...messages
      .filter((one) => one.id !== featured && !(one.fate === 'cut' && isWalled(one)))
      .map(({ from, to, label, fate }) => {
        const message = `${from} → ${to}: ${label}`
        return fate === 'arrives' ? message : t('{message} (lost)', { message })
      }),
  ]
}

/** Returns the index that matters most: that of a message, a change, a disagreement, or the last entry. */
export function focusOf(logs: readonly GridLog[]): number {
  const indexesWhere = (test: (entry: GridEntry, index: number) => boolean): number[] =>
    logs.flatMap(({ start, entries }) =>
      entries.flatMap((one, i) => (one && test(one, start + i) ? [start + i] : [])),
    )
  const differs = ({ text }: GridEntry, index: number): boolean =>
    logs.some(({ start, entries }) => (entries[index - start]?.text ?? text) !== text)
  const candidates = [
    indexesWhere(({ mark }) => mark === 'conflict'),
    logs.flatMap(({ packet }) => (packet?.fate === 'flying' ? [packet.start] : [])),
    indexesWhere(({ mark }) => mark === 'fresh'),
    indexesWhere(({ mark, was }) => (mark ?? was) !== undefined),
    indexesWhere(differs),
  ].find((indexes) => indexes.length > 0)
  if (candidates !== undefined) return Math.min(...candidates)
  return Math.max(...logs.map(({ start, entries }) => start + entries.length - 1)) - 2
}

/** Lists as many notes as fit, and counts the rest. */
function trafficHtml(notes: readonly string[]): string {
  const shown = notes.filter(
    (_, i) => i === 0 || (i < 2 && textPixels(notes.slice(0, i + 1).join('')) < TRAFFIC),
  )
  const hidden = notes.length - shown.length
  const more = hidden > 0 ? tn(hidden, '+{n} more message', '+{n} more messages') : ''
  const items = shown.map((note) => `<span>${escapeXml(note)}</span>`).join('')
  return `<div class="log-traffic">${items}${escapeXml(notes.length === 0 ? t('Nothing else is in flight.') : more)}</div>`
}
