/** Draws logs as a grid with one row per node and one column per index, for figures and for `show log at`. */

import { t } from '../../../core/base/text/language.ts'
import { ellipsize } from '../../../core/base/text/text.ts'
import { type CarriedEntries, type Hue, termHue, valueHue } from '../../../core/base/views/scene.ts'
import type { NodeMark } from '../../../core/base/views/statePicture.ts'
import { termName } from '../../../core/draw/shown/variableRows.ts'
import { nameFont } from '../../../core/draw/svg/nameFont.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import { bindNumbers } from '../../../core/draw/svg/textPixels.ts'
import { markHtml } from './markHtml.ts'

export interface GridEntry {
  readonly text: string
  readonly term?: number | null
  readonly committed?: boolean
  readonly isUnsynced?: boolean
  /** `replaced` and `lost` say what happens later. The others say what has happened. */
  readonly mark?: 'replaced' | 'lost' | 'fresh' | 'discarded' | 'conflict' | undefined
  /** The text of the entry that this one has overwritten. */
  readonly was?: string | undefined
}

export interface GridLog {
  readonly name: string
  readonly status: string
  /** The letter before the number of the node's term, if it has one. */
  readonly letter: string | undefined
  readonly mood: string
  readonly marks?: readonly NodeMark[] | undefined
  readonly hue: Hue
  /** The index of the first entry. A snapshot has replaced the earlier ones. */
  readonly start: number
  readonly entries: readonly (GridEntry | null)[]
  /** The HTML of the variables under the row. */
  readonly variables?: string
  /** The message to this node that is drawn below the logs. */
  readonly packet?: Packet | undefined
  /** Whether a partition runs between this row and the next. */
  readonly hasWall?: boolean
}

export interface Packet extends CarriedEntries {
  readonly type: string
  readonly from: string
  readonly to: string
  /** A message that is gone was `unused` if the receiver's log lacks its entries for any reason but a mismatch. */
  readonly fate: 'flying' | 'lost' | 'stored' | 'refused' | 'unused'
  /** Whether the receiver's entry before `start` has `afterTerm`, or null if nothing is compared. */
  readonly matches: boolean | null
}

/** The part of the layout that is the same at every step. */
export interface LogColumns {
  readonly first: number
  readonly last: number
  /** Returns the least width of a column, in pixels. */
  widthAt(index: number): number
  /** The length of the longest entry. */
  readonly longest: number
  /** The letter before a term's number, such as the `T` in `T2`. */
  readonly letter: string
  /** Whether there is a row for a message. */
  readonly hasLane?: boolean
  /** The index that a failure is about. */
  readonly marked?: number | undefined
}

/** The room for entries on a small phone, on a phone, in a side panel and in a column of text, in pixels. */
const ROOMS = [170, 228, 330, 470]
const GAP = 5
/** An entry that has more characters is set in small type, and wraps after `WRAP_AT`. */
const SHORT = 3
const WRAP_AT = 13
const MAX_WAS = 6
const SIGNS: { readonly [mark: string]: string } = { replaced: ' ~', lost: ' ✗', conflict: ' ≠' }

/** `parts` are all the logs and messages that the figure ever shows. */
export function logColumns(
  parts: readonly Pick<GridLog, 'start' | 'entries'>[],
  logs: readonly Pick<GridLog, 'start' | 'letter'>[],
): LogColumns {
  const first = logs.reduce((least, { start }) => Math.min(least, start > 1 ? start - 1 : start), Infinity)
  const lengths = new Map(logs.flatMap(({ start }) => (start > 1 ? [[start - 1, 'snapshot'.length]] : [])))
  let [last, longest] = [first, 0]
  for (const { start, entries } of parts) {
    last = Math.max(last, start + entries.length - 1)
    for (const [i, entry] of entries.entries()) {
      longest = Math.max(longest, entry?.text.length ?? 0)
      lengths.set(start + i, Math.max(lengths.get(start + i) ?? 0, entry?.text.length ?? 0))
    }
  }
  const widthAt = (index: number): number => Math.max(50, Math.min(WRAP_AT, lengths.get(index) ?? 0) * 8 + 10)
  const letter = logs.find((log) => log.letter !== undefined)?.letter ?? 'T'
  return { first, last, longest, letter, widthAt }
}

const entryHue = ({ text, term = null }: Pick<GridEntry, 'text' | 'term'>): Hue =>
  term === null ? valueHue(text) : termHue(term)

const indexesFrom = (from: number, to: number): number[] =>
  Array.from({ length: to - from + 1 }, (_, i) => from + i)

/** Logs that don't fit are cut to the indexes around `focus`, and the stylesheet picks the cut that fits. */
export function logGridHtml(logs: readonly GridLog[], columns: LogColumns, focus: number): string {
  const windows = ROOMS.map((room) => windowOf(columns, focus, room))
  const grids = windows.map((shown, i) => {
    const rooms = windows.flatMap((other, j) => (other.join() === shown.join() ? [j] : []))
    return rooms[0] === i ? gridHtml(logs, columns, shown, rooms.map((j) => ` log-room${j}`).join('')) : ''
  })
  return grids.join('')
}

/** Returns the indexes that fit: `focus`, the one before it, those after it, and then earlier ones. */
function windowOf({ first, last, widthAt }: LogColumns, focus: number, room: number): number[] {
  const fits = (from: number, to: number): boolean =>
    from >= first &&
    to <= last &&
    indexesFrom(from, to).reduce((sum, i) => sum + GAP + widthAt(i), -GAP) <= room
  let to = Math.max(first, Math.min(focus, last))
  let from = fits(to - 1, to) ? to - 1 : to
  while (fits(from, to + 1)) to++
  while (fits(from - 1, to)) from--
  return indexesFrom(from, to)
}

function gridHtml(logs: readonly GridLog[], columns: LogColumns, shown: number[], look: string): string {
  const { first, last, widthAt, longest } = columns
  const [from, to] = [shown[0]!, shown.at(-1)!]
  const tracks = shown.map(widthAt).map((width) => `minmax(${width}px,${width + 36}px)`)
  const headings = shown.map((index) => {
    const more = [index === from && from > first ? '… ' : '', index === to && to < last ? ' …' : '']
    return `<small>${more[0]}${index === columns.marked ? '▼' : ''}${index}${more[1]}</small>`
  })
  const title = from > first || to < last ? t('{from}–{to} of {last}', { from, to, last }) : t('index')
  const height = longest > WRAP_AT ? 24 + 15 * Math.ceil(longest / (WRAP_AT - 3)) : 42
  const style = `--tracks:${tracks.join(' ')};--entry:${height}px`
  const rows = logs.map((log) => rowHtml(log, shown, columns.letter))
  const packet = logs.find((log) => log.packet)?.packet
  const idle = `<small>${escapeXml(t('No entries have been sent yet.'))}</small>`
  const lane = columns.hasLane
    ? `<div class="log-lane">${packet ? packetHtml(packet, shown, columns.letter) : idle}</div>`
    : ''
  const cells = [`<small>${escapeXml(title)}</small>`, ...headings, ...rows, lane].join('')
  return `<div class="log-grid${look}${longest > SHORT ? ' log-long' : ''}" style="${style}">${cells}</div>`
}

function rowHtml(log: GridLog, shown: readonly number[], letter: string): string {
  const { name, status, mood, hue, start, entries, variables, packet, hasWall } = log
  const covered = shown.filter((index) => start > 1 && index < start).length
  const cells = shown.slice(covered).map((index) => {
    const entry = entries[index - start]
    const isProbed = packet?.start === index + 1 && packet.matches !== null
    const probe = isProbed ? ` log-probed log-${packet.matches ? 'same' : 'differs'}` : ''
    if (entry) return entryHtml(entry, letter, `${entry.committed ? '' : ' log-open'}${probe}`)
    return `<div class="log-none${probe}">${entry === null ? '·' : ''}</div>`
  })
  const note = `${mood === 'leads' ? '★ ' : ''}${bindNumbers(status)}`
  // The cell has room for one mark, which takes the place of the status.
  const mark = log.marks?.at(-1) ?? (mood === 'down' ? mood : undefined)
  const look = escapeXml(`log-${mood} h-${hue}`)
  return [
    `<div class="log-who ${look}"><b${nameFont(name)}>${escapeXml(name)}</b>${mark ? markHtml(mark) : escapeXml(note)}</div>`,
    covered > 0
      ? `<div class="log-snapshot" style="grid-column:span ${covered}">${escapeXml(t('snapshot'))}</div>`
      : '',
    ...cells,
    variables ? `<div class="vars-line">${variables}</div>` : '',
    hasWall ? '<div class="log-wall h-bad"></div>' : '',
  ].join('')
}

export function entryHtml(
  { text, term = null, mark, was, isUnsynced }: GridEntry,
  letter: string,
  look: string,
): string {
  const sign = (SIGNS[mark ?? ''] ?? '') + (isUnsynced ? ' *' : '')
  const old = was === undefined ? '' : `<s>${escapeXml(ellipsize(was, MAX_WAS))}</s>`
  const note = [escapeXml(`${term === null ? '' : letter + term}${sign}`), old].filter(Boolean).join(' ')
  const looks = `log-entry h-${entryHue({ text, term })}${look}${mark ? ` log-${escapeXml(mark)}` : ''}`
  return `<div class="${looks}"><b>${escapeXml(text)}</b>${note && `<small>${note}</small>`}</div>`
}

function packetHtml(packet: Packet, shown: readonly number[], letter: string): string {
  const { type, from, to, fate, start, entries, afterTerm, matches } = packet
  const sign =
    matches === null ? '' : `<i class="log-${matches ? 'same' : 'differs'}"> ${matches ? '=' : '≠'}</i>`
  const cells = shown.map((index) => {
    const entry = entries[index - start]
    if (entry) return entryHtml(entry, letter, '')
    if (index !== start - 1 || afterTerm === undefined) return ''
    const text = `${escapeXml(t('after'))}<b>${escapeXml(letter + afterTerm)}${sign}</b>`
    return `<div class="log-after h-${termHue(afterTerm)}">${text}</div>`
  })
  const place = `grid-column:${cells.findIndex(Boolean) + 2}/span ${cells.filter(Boolean).length}`
  const words = {
    flying: t('in flight'),
    lost: t('lost'),
    stored: t('stored'),
    refused: t('refused'),
    unused: t('not stored'),
  }
  const title = `<b>${escapeXml(type)}</b> ${escapeXml(`${from} → ${to}`)} <em>${escapeXml(words[fate])}</em>`
  const body = cells.some(Boolean) ? `<div class="log-packet" style="${place}">${cells.join('')}</div>` : ''
  return `<p class="log-${fate}-message">${title}</p>${body}`
}

/** Explains the kinds of entries among `entries`, and their marks. */
export function logKeyHtml(entries: readonly GridEntry[], letter: string, hasWall = false): string {
  const marks = entries.flatMap(({ mark, was }) => [mark, was && 'discarded'])
  const term = entries.findLast((entry) => typeof entry.term === 'number')?.term
  // An entry's color stands for its term or its value, so a swatch has none.
  const swatch = (look: string): string => `<i class="${look}h-plain"></i>`
  const items: readonly (readonly [isUsed: boolean, sign: string, meaning: string])[] = [
    [entries.some((one) => one.committed), swatch(''), t('committed')],
    [entries.some((one) => !one.committed), swatch('log-open '), t('not known to be committed')],
    [entries.some((one) => one.isUnsynced), '<b>*</b>', t('a restart could lose it')],
    [marks.includes('fresh'), swatch('log-fresh '), t('new')],
    [marks.includes('discarded'), '<s>abc</s>', t('discarded')],
    [marks.includes('conflict'), '<b class="h-bad">≠</b>', t('conflicting commits')],
    [hasWall, '<u class="log-wall h-bad"></u>', t('partition')],
    [marks.includes('replaced'), '<b class="h-warn">~</b>', t('later replaced')],
    [marks.includes('lost'), '<b class="h-bad">✗</b>', t('committed, then lost')],
    [term !== undefined, '', `${letter}${term}: ${termName(letter)} ${term}`],
  ]
  const used = items.flatMap(([is, sign, text]) => (is ? [`<span>${sign}${escapeXml(text)}</span>`] : []))
  return `<p class="legend h-plain">${used.join('')}</p>`
}
