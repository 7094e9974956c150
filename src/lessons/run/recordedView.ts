/** Reads a lab's recorded output back into views, so that it fits any width and can be read aloud. */

import { inEnglish } from '../../core/base/text/language.ts'
import { label } from '../../core/base/text/localizableText.ts'
import {
  linesView,
  type Mark,
  type TableCell,
  type TimelineRow,
  type View,
} from '../../core/base/views/view.ts'
import { viewText } from '../../core/draw/text.ts'

const MARKS: { readonly [glyph: string]: Mark } = {
  '┌': 'ask',
  '└': 'answer',
  '╎': 'doubt',
  '✗': 'crash',
  '↻': 'restart',
  '‖': 'pause',
  '▷': 'resume',
}
const TONES = { held: 'good', violated: 'bad', 'gave up': 'warn' } as const
/** The column at which a timeline's notes begin. */
const NOTE_COLUMN = 9

/** A block that wouldn't be drawn exactly as it was recorded stays plain text. */
export function recordedView(text: string): View {
  const views = text.split(/\n\n+/).map((block) => {
    const lines = block.split('\n')
    const view = block.startsWith(' ') ? timelineOf(lines) : verdictsOf(lines)
    return view !== null && inEnglish(() => viewText(view)) === block ? view : linesView(...lines)
  })
  return { kind: 'stack', views }
}

function timelineOf([heading = '', ...lines]: readonly string[]): View | null {
  const lanes = [...heading.matchAll(/\S+/g)].map(({ 0: name, index }) => ({ name, x: index }))
  const events: TimelineRow['what'][] = []
  for (const line of lines.map((one) => one.replace(/(?: +│)+$/, ''))) {
    const last = events.at(-1)
    if (line[NOTE_COLUMN] !== ' ') {
      events.push({ kind: 'note', text: line.slice(NOTE_COLUMN) })
      continue
    }
    const lane = lanes.find(({ x }) => /^\S \S/.test(line.slice(x)))
    if (lane === undefined) return null
    const [mark, text] = [MARKS[line[lane.x]!], line.slice(lane.x + 2)]
    if (mark !== undefined) events.push({ kind: 'mark', lane: lane.name, mark, text })
    else if (last !== undefined) events[events.length - 1] = { ...last, text: `${last.text} ${text}` }
  }
  const rows = events.map((what, step) => ({ label: '', step, what }))
  return { kind: 'timeline', lanes: lanes.map(({ name }) => name), rows, wraps: true }
}

function verdictsOf(lines: readonly string[]): View | null {
  const rows: TableCell[][] = []
  for (const row of lines.join('\n').replace(/\n +/g, ' ').split('\n')) {
    const [, verdict, property = '', why = ''] = /^(held|violated|gave up) +(\S+) *(.*)$/.exec(row) ?? []
    if (verdict === undefined) return null
    const tone = TONES[verdict as keyof typeof TONES]
    rows.push([{ ...label(verdict), tone }, { text: property, tone: 'strong' }, { text: why }])
  }
  return { kind: 'table', prose: 'verdicts', columns: ['', '', ''], rows }
}
