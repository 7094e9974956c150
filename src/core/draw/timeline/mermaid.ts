/** Converts a timeline to Mermaid sequence diagrams. */
import { count } from '../../base/verdict.ts'
import type { TimelineRow, TimelineView } from '../../base/views/view.ts'
import { safeLine } from '../wrap.ts'

const ARROWS = { received: '->>', sent: '--)', lost: '--x' } as const

/** Mermaid's default `maxTextSize`. It refuses to draw a longer diagram. */
const MAX_CHARACTERS = 50_000
/** The room for the notes that say which part a diagram is. */
const NOTE_CHARACTERS = 400
/** The length to which a label is cut if the timeline doesn't fit into one diagram. */
const MAX_LABEL = 2000

export interface MermaidPart {
  readonly source: string
  /** The `step` of its last row. */
  readonly lastStep: number
}

/**
 * Returns one diagram or, if that would be too long for Mermaid, consecutive parts that each say so. A `token`
 * is added as a comment, so that a reader can replay the run.
 */
export function mermaidParts({ lanes, rows }: TimelineView, token: string | null): readonly MermaidPart[] {
  // Node names such as `end` or `note` are keywords in Mermaid, so they appear only as aliases.
  const id = (lane: string): string => `p${lanes.indexOf(lane) + 1}`
  const everyone = [...new Set([id(lanes[0]!), id(lanes.at(-1)!)])].join(',')
  const statement = ({ what }: TimelineRow, label: (text: string) => string): string => {
    switch (what.kind) {
      case 'message':
        return `${id(what.from)}${ARROWS[what.fate]}${id(what.to)}: ${label(what.text)}`
      case 'mark':
        return `Note over ${id(what.lane)}: ${label(what.mark === 'timer' ? `timer ${what.text}` : what.text || what.mark)}`
      case 'note':
        return `Note over ${everyone}: ${label(what.text)}`
    }
  }
  const comment = token === null ? [] : [`%% splitbrain debug ${token}`]
  const participants = lanes.map((lane) => `participant ${id(lane)} as ${escapeText(lane)}`)
  const whole = diagram([...comment, ...participants, ...rows.map((row) => statement(row, escapeText))])
  if (whole.length <= MAX_CHARACTERS) return [{ source: whole, lastStep: rows.at(-1)?.step ?? 0 }]

  const hasRoom = diagram(comment).length <= MAX_CHARACTERS / 2
  const head = [...(hasRoom ? comment : ['%% The token is too long to include.']), ...participants]
  const room = MAX_CHARACTERS - NOTE_CHARACTERS - diagram(head).length
  const parts = [{ lines: [] as string[], length: 0, lastStep: 0 }]
  for (const row of rows) {
    const line = statement(row, shorten)
    const { length } = indented(line)
    if (parts.at(-1)!.length > 0 && parts.at(-1)!.length + length > room)
      parts.push({ lines: [], length: 0, lastStep: 0 })
    const part = parts.at(-1)!
    part.lines.push(line)
    part.length += length
    part.lastStep = row.step
  }
  const note = (text: string): string => `Note over ${everyone}: ${text}`
  return parts.map(({ lines, lastStep }, i) => {
    const opening = parts.length === 1 ? [] : [note(`Part ${i + 1} of ${parts.length}`)]
    const closing = i + 1 === parts.length ? [] : [note(`Continued in part ${i + 2} of ${parts.length}`)]
    return { source: diagram([...head, ...opening, ...lines, ...closing]), lastStep }
  })
}

function diagram(lines: readonly string[]): string {
  return `sequenceDiagram\n${lines.map(indented).join('')}`
}

const indented = (line: string): string => `  ${line}\n`

function shorten(text: string): string {
  const characters = [...text]
  const rest = characters.length - MAX_LABEL
  return escapeText(
    rest <= 0 ? text : `${characters.slice(0, MAX_LABEL).join('')}… (${count(rest, 'more character')})`,
  )
}

/** Replaces the characters that Mermaid would interpret with its entity codes. */
function escapeText(text: string): string {
  return (
    safeLine(text)
      .trim()
      .replace(/[#;<>&%:]/g, (sign) => `#${sign.charCodeAt(0)};`) || '-'
  )
}
