/** Chooses the few events that tell the most, and lays them out, one to a row. */

import { fitParts, joinParts } from '../../base/label.ts'
import { inEnglish } from '../../base/text/language.ts'
import { data, joined, type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import { type Line, plain, toned } from '../../base/views/view.ts'
import { markLabel } from '../../draw/labels.ts'
import { wrapSpans } from '../../draw/wrap.ts'
import { canShareRow, mergeWhere } from './mergeEvents.ts'
import type { LabeledBody, RunEvent } from './runEvent.ts'

/** An answer must leave room for the cluster's picture on a screen of 80 by 24. */
export const MAX_ROWS = 5
const WIDTH = 75
const MAX_NAMES = 4

/** Counts the rows that the lines take in English, once they are wrapped. The choice of events then suits any language. */
export function countRows(lines: readonly Line[]): number {
  return inEnglish(() => lines.flatMap((line) => wrapSpans(line, WIDTH + 1)).length)
}

/** A message may share its row with the reply that it got. */
export interface Row extends RunEvent {
  readonly reply?: RunEvent
}

export interface Preferences {
  /** The events to keep in any case. */
  readonly headlines: readonly RunEvent[]
  /** Puts the messages that matter most first. By default, the earliest do. */
  rank?(messages: readonly RunEvent[]): readonly RunEvent[]
}

/**
 * Returns at most `count` rows, in order. If the events don't all fit, it merges similar messages, prefers the first event of
 * each kind, and pairs messages with their replies.
 */
export function chooseRows(all: readonly RunEvent[], count: number, { headlines, rank }: Preferences): Row[] {
  if (all.length <= count) return [...all]
  const events = mergeSimilar(all)
  const essential = events.filter(
    (one) => headlines.includes(one) || one.kind === 'fault' || one.kind === 'request',
  )
  const firsts = listFirstOfEachKind(events)
  const messages = firsts.filter(({ kind, isInFlight }) => kind === 'message' && !isInFlight)
  const replies =
    messages.length > count - essential.length ? pairReplies(messages) : new Map<RunEvent, RunEvent>()
  const paired = new Set(replies.values())
  const ranked = new Set([
    ...essential,
    ...putRepeatedKindsLast(rank?.(messages) ?? messages),
    // Later outputs come first, because one such as a commit usually implies the earlier ones.
    ...firsts.filter(({ kind }) => kind === 'output').reverse(),
    ...firsts,
    ...events,
  ])
  const chosen = new Set([...ranked].filter((event) => !paired.has(event)).slice(0, count))
  return events
    .filter((event) => chosen.has(event))
    .map((event) => (replies.has(event) ? { ...event, reply: replies.get(event)! } : event))
}

function putRepeatedKindsLast(messages: readonly RunEvent[]): RunEvent[] {
  const byKind = Map.groupBy(messages, ({ bodies }) => bodies[0]!.kind)
  return [...Array.from(byKind.values(), ([first]) => first!), ...messages]
}

/** Merges concurrent messages of one kind, although some of their fields differ. */
function mergeSimilar(events: readonly RunEvent[]): RunEvent[] {
  const identify = ({ isInFlight, bodies }: RunEvent): string => `${isInFlight} ${bodies[0]?.kind}`
  return mergeWhere(
    events,
    identify,
    (a, b) => a.kind === 'message' && b.kind === 'message' && canShareRow(a, b),
  )
}

/** A message also counts as the first if one of its nodes hasn't yet sent, or received, that kind. */
function listFirstOfEachKind(events: readonly RunEvent[]): RunEvent[] {
  const seen = new Set<string>()
  return events.filter(({ kind, from, to, bodies, says }) => {
    const known = seen.size
    const ends = kind === 'message' ? [...from.map((node) => `from ${node}`), ...to] : ['']
    for (const body of bodies) for (const end of ends) seen.add(`${kind} ${body.kind} ${end}`)
    if (says !== null) seen.add(says.text)
    return seen.size > known
  })
}

/** Maps a message to the next one, if that went straight back to its sender from all nodes that it reached. */
function pairReplies(messages: readonly RunEvent[]): Map<RunEvent, RunEvent> {
  const replies = new Map<RunEvent, RunEvent>()
  for (let i = 0; i + 1 < messages.length; i++) {
    const [sent, next] = [messages[i]!, messages[i + 1]!]
    const reached = sent.to.filter((node) => !sent.lostTo.includes(node))
    const isReply =
      sent.from.length === 1 &&
      next.sentUs > sent.sentUs &&
      next.sentUs - sent.timeUs < sent.timeUs - sent.sentUs &&
      next.to.includes(sent.from[0]!) &&
      next.from.length === reached.length &&
      next.from.every((node) => reached.includes(node))
    if (isReply && !next.lostTo.includes(sent.from[0]!)) replies.set(messages[i++]!, next)
  }
  return replies
}

export function drawRows(rows: readonly Row[]): Line[] {
  if (rows.every(({ kind, timeUs }) => kind === 'fault' && timeUs === rows[0]!.timeUs))
    return rows.map(({ says }) => toned('fault', says!))
  // Messages in flight come last, and have no arrival time yet.
  const times = rows.map(({ timeUs, isInFlight }, i) =>
    isInFlight && i > 0 ? '' : `${Math.round(timeUs / 1000)} ms`,
  )
  const timeWidth = Math.max(...times.map(({ length }) => length))
  const routeWidth = Math.max(...rows.map((row) => formatRoute(row).length)) + 2
  return rows.map((row, i) => {
    const time = toned('dim', data(`${(times[i] === times[i - 1] ? '' : times[i]!).padStart(timeWidth)}  `))
    if (row.kind === 'fault') return [...time, ...toned('fault', row.says!)]
    const route = plain(data(formatRoute(row).padEnd(routeWidth)))
    return [...time, ...route, ...drawContent(row, WIDTH - timeWidth - 2 - routeWidth)]
  })
}

function formatRoute({ from, to, reply }: Row): string {
  const formatNames = (names: readonly string[]): string =>
    names.length > MAX_NAMES ? `${names[0]} … ${names.at(-1)}` : names.join(' ')
  if (to.length === 0) return formatNames(from)
  return `${formatNames(from)} ${reply === undefined ? '→' : '⇄'} ${formatNames(to)}`
}

function drawContent(row: Row, width: number): Line {
  if (row.says !== null) return toned('dim', row.says)
  const fate = describeFate(row)
  const room = width - (fate === null ? 0 : fate.text.length + 2)
  const text = fitBodies([...row.bodies, ...(row.reply?.bodies ?? [])], row.reply ? ' ⇄ ' : '; ', room)
  const content = toned(row.kind === 'output' ? 'strong' : 'plain', text)
  return fate === null
    ? content
    : [...content, ...plain('  '), ...toned(row.isInFlight ? 'dim' : 'fault', fate)]
}

function describeFate({ to, lostTo, isInFlight }: Row): LocalizableText | null {
  if (isInFlight) return sentence`in flight`
  if (lostTo.length === 0) return null
  return lostTo.length === to.length ? sentence`lost` : sentence`didn't reach ${lostTo.join(' ')}`
}

/** Shares the room among the bodies. If they don't all fit, it shows only the first and the last. */
function fitBodies(bodies: readonly LabeledBody[], separator: string, room: number): LocalizableText {
  const fit = ({ parts, says }: LabeledBody, length: number): LocalizableText =>
    says ?? markLabel(joinParts(fitParts(parts, length)))
  const all = bodies.map((body) => fit(body, Infinity))
  if (joined(all, separator).text.length <= room) return joined(all, separator)
  if (bodies.length === 1) return fit(bodies[0]!, room)
  const gap = bodies.length > 2 ? ['…'] : []
  const free = room - joined(['', ...gap, ''], separator).text.length
  const first = fit(bodies[0]!, free - fit(bodies.at(-1)!, free / 2).text.length)
  return joined([first, ...gap, fit(bodies.at(-1)!, free - first.text.length)], separator)
}
