/** Lays out the suspects, and below them as many logs side by side as fit. */
import { useState } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { cutLine, justify, lineWidth, safeLine, textWidth } from '../../../src/core/draw/wrap.ts'
import type { Investigation } from '../../../src/lessons/incident/investigation.ts'
import type { LogLine } from '../../../src/lessons/incident/mystery.ts'
import type { Room } from '../../hooks/room.ts'
import { feedbackLine, logLine } from '../../lines/incidentLines.ts'
import { beside, markSelected, pane } from '../../lines/panes.ts'
import { wrapAfter } from '../../lines/wrapAfter.ts'

interface LogPanes {
  readonly lines: readonly Line[]
  /** The number of log lines that fit. */
  readonly height: number
  readonly selected: LogLine | undefined
  move(by: number): void
  turn(by: number): void
}

const MIN_LOG = { width: 40, height: 5 }
/** The size from which the ticket appears beside the suspects. */
const WIDE = { width: 116, height: 30 }

interface Log {
  /** The pane's title, which is a node's name unless a filter has merged the logs. */
  readonly node: string
  readonly lines: readonly LogLine[]
}

/** What all the panes share. */
interface PaneLayout {
  readonly investigation: Investigation
  readonly width: number
  /** The number of rows inside the border. */
  readonly height: number
  /** The width of the column that names each line's log, or null if a pane has only one log. */
  readonly placeWidth: number | null
  readonly hasTimes: boolean
}

export function useLogPanes(investigation: Investigation, filter: string, room: Room): LogPanes {
  const [tab, setTab] = useState(0)
  /** The index of the selected line in each log. */
  const [cursors, setCursors] = useState<{ readonly [title: string]: number }>({})
  const logs = filteredLogs(investigation, filter)
  const focus = tab % logs.length
  const focused = logs[focus]!
  const cursorIn = ({ node }: Log): number => cursors[node] ?? 0

  const count = Math.min(logs.length, Math.max(1, Math.floor(room.width / MIN_LOG.width)))
  const first = Math.max(0, focus - count + 1)
  const tabs = count < logs.length ? [tabLine(logs, focused, room.width)] : []
  const head = [...headLines(investigation, room), ...tabs]

  const width = Math.floor(room.width / count)
  // Two rows are the border, and the one below the panes is for the notice.
  const height = Math.max(1, room.paneHeight - head.length - 3)
  const placeWidth = filter === '' ? null : Math.max(...focused.lines.map(({ place }) => place.length))
  // Only the order of the lines matters, so a narrow pane gives up the times first.
  const fits = (row: LogLine): boolean => lineWidth(logLine(row, { alibis: {} }, placeWidth)) <= width - 4
  const hasTimes = logs.every(({ lines }) => lines.every(fits))
  const layout = { investigation, width, height, placeWidth, hasTimes }
  const shown = logs.slice(first, first + count)
  const panes = shown.map((log) => logPane(log, cursorIn(log), log === focused, layout))

  return {
    lines: [...head, ...panes.reduce((left, right, i) => beside(left, i * width, right))],
    height,
    selected: focused.lines[cursorIn(focused)],
    move(by) {
      const cursor = Math.max(0, Math.min(focused.lines.length - 1, cursorIn(focused) + by))
      setCursors({ ...cursors, [focused.node]: cursor })
    },
    turn: (by) => setTab((focus + by + logs.length) % logs.length),
  }
}

/** Returns each node's log or, with a filter, a single log of the lines that match. */
function filteredLogs(investigation: Investigation, filter: string): readonly Log[] {
  const logs = investigation.logs(filter)
  if (filter === '') return logs
  return [{ node: t('Lines with “{filter}”', { filter }), lines: logs.flatMap(({ lines }) => lines) }]
}

/** Names all the logs, for a terminal that can't show them side by side. */
function tabLine(logs: readonly Log[], focused: Log, width: number): Line {
  const tabs = logs.flatMap((log) =>
    log === focused ? toned('you', ` [${safeLine(log.node)}]`) : plain(`  ${safeLine(log.node)} `),
  )
  return cutLine([...toned('dim', ` ${t('{n} logs', { n: logs.length })} `), ...tabs], width)
}

function logPane(log: Log, cursor: number, isFocused: boolean, layout: PaneLayout): Line[] {
  const { investigation, width, height, placeWidth, hasTimes } = layout
  const border = { title: log.node, width, height: height + 2, tone: isFocused ? 'you' : 'dim' } as const
  if (log.lines.length === 0) return pane([toned('dim', t('No line contains that.'))], border)

  const entries = log.lines.map((row, index) => {
    const spans = logLine(hasTimes ? row : { ...row, time: '' }, investigation, placeWidth)
    const lines = wrapAfter(spans.slice(0, 1), spans.slice(1), width - 4)
    return isFocused && index === cursor ? lines.map((line) => markSelected(line, width - 4)) : lines
  })
  const lines = entries.flat()
  // The cursor stays near the middle, clear of a notice that covers the last rows.
  const cursorRow = entries.slice(0, cursor).flat().length
  const top = Math.max(0, Math.min(cursorRow - Math.floor(height / 2), lines.length - height + 1))
  const note = t('{at} of {all}', { at: cursor + 1, all: entries.length })
  return pane(lines.slice(top), { ...border, note })
}

/** Renders the suspects in full, unless the terminal is so small that they would leave no room for a log. */
function headLines(investigation: Investigation, { width, paneHeight }: Room): Line[] {
  if (width >= WIDE.width && paneHeight >= WIDE.height) {
    const left = Math.round(width * 0.58)
    const ticket = renderMarkdown(investigation.evidence.ticket, width - left - 4)
    return [[], ...beside(suspectLines(investigation, left).flat(), left + 2, ticket), []]
  }
  const spare = Math.max(0, paneHeight - MIN_LOG.height - 1)
  const suspects = suspectLines(investigation, width - 1)
  if (suspects.flat().length <= spare) return suspects.flat()
  return suspects.slice(0, spare).flatMap((lines) => lines.slice(0, 1))
}

/** Renders each suspect beside a column for its alibi, whose width doesn't depend on what is cited. */
function suspectLines({ suspects, alibis, evidence }: Investigation, width: number): Line[][] {
  const alibiText = (place: string): string => t('alibi {place}', { place })
  const column = Math.max(
    ...evidence.logs.map(({ lines }) => textWidth(alibiText(lines.at(-1)?.place ?? ''))),
  )
  return suspects.map(({ name, says, status }) => {
    const place = alibis[name]
    const verdict = status && feedbackLine({ ...status, ...(place && { text: alibiText(place) }) })
    const room = width - Math.max(column, lineWidth(verdict ?? [])) - 2
    const [first = [], ...rest] = wrapAfter(toned('code', ` ${name}  `), plain(safeLine(says)), room)
    return [justify(first, verdict ?? [], width), ...rest]
  })
}
