/** Checks drawn diagrams against the four rules in `spaceTime/events.ts`, without using that file. */
import { layoutOf } from '../../../cli/lines/figure/figureTimeline.ts'
import { sayView } from '../../../src/core/base/text/language.ts'
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import type { Arrow, Note, SpaceTime } from '../../../src/core/base/views/spaceTime.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { diagramSvg } from '../../../src/core/draw/spaceTime/layout/diagramSvg.ts'
import { layOutDown } from '../../../src/core/draw/spaceTime/layout/layOutDown.ts'
import { saySpaceTime } from '../../../src/core/draw/spaceTime/spaceTimeWords.ts'
import type { DiagramRow } from '../../../src/core/draw/spaceTime/text/paintDiagram.ts'
import type { TextFrame } from '../../../src/core/draw/spaceTime/text/rowParts.ts'
import { timelineDiagram } from '../../../src/core/draw/spaceTime/timelineDiagram.ts'
import { foldRepeats } from '../../../src/core/draw/timeline/foldRepeats.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'
import { figureNumbers } from '../../../src/lessons/format/figure/figureNumbers.ts'
import { cellsOf, type Lesson } from '../../../src/lessons/format/lesson.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import type { FigureVariants } from '../../../src/lessons/run/figure/recordFigure.ts'
import { withShownNames } from '../../../src/lessons/run/figure/shownNames.ts'
import { isDiagram, SPACE_TIME_WIDTHS } from '../../../src/teaching/html/figure/spaceTimeHtml.ts'

/** What happens at one time on a lane, in order. */
const KINDS = ['wait', 'arrival', 'note', 'sending', 'crash', 'violation']

/** Something that happened at the time `at`, and is drawn at the height `y`. */
interface Mark {
  readonly lane: string
  readonly kind: string
  readonly at: number
  readonly y: number
}

const sending = ({ from, sent }: Arrow, y: number): Mark => ({ lane: from, kind: 'sending', at: sent, y })
const arrival = ({ to, ended, fate }: Arrow, y: number): Mark[] =>
  ended === null || fate === 'lost' ? [] : [{ lane: to, kind: 'arrival', at: ended, y }]
const noted = ({ lane, kind, at }: Note, y: number): Mark => ({
  lane,
  kind: KINDS.includes(kind) ? kind : 'note',
  at,
  y,
})
const nameOf = ({ lane, kind, at }: Mark): string => `${kind} on "${lane}" at ${at}`

function ruleFlaws(marks: readonly Mark[], ends: readonly number[]): string[] {
  const flaws: string[] = []
  const report = (rule: string, first: Mark, second: Mark) =>
    flaws.push(`${rule}: ${nameOf(second)} is above ${nameOf(first)}`)
  // On a lane, a violation marks its whole event, so it has no order within that.
  const isTab = ({ kind, lane }: Mark) => kind === 'violation' && lane !== ''
  const precedes = (a: Mark, b: Mark) =>
    a.at < b.at ||
    (a.at === b.at && (!isTab(b) || a.kind === 'arrival') && KINDS.indexOf(a.kind) < KINDS.indexOf(b.kind))
  for (const own of Map.groupBy(marks, ({ lane }) => lane).values())
    for (const a of own) for (const b of own) if (precedes(a, b) && a.y > b.y) report('Order', a, b)
  const events = [...Map.groupBy(marks, ({ lane, at }) => `${lane} ${at}`).values()]
  const tops = events.map((own) => own.reduce((a, b) => (b.y < a.y ? b : a)))
  for (const a of tops)
    for (const b of tops.filter(({ at, y }) => a.at < at && a.y > y)) {
      if (b.kind !== 'arrival') report('Clock', a, b)
      // Text draws a message that is in flight when the figure opens only once it has to.
      const isOpening = a.kind === 'sending' && a.at <= ends[0]
      if (!isOpening && ends.some((end) => a.at <= end && end < b.at)) report('Steps', a, b)
    }
  return flaws
}

/** Finds the ends of each arrow among the painted characters. `arrows` has those that must be there. */
export function textFlaws(
  rows: readonly DiagramRow[],
  { columns }: TextFrame,
  ends: readonly number[],
  arrows: readonly Arrow[] = [],
): string[] {
  const marks: Mark[] = []
  const flaws: string[] = []
  const missing = new Set(arrows.filter(({ ended }) => ended !== null))
  /** The sender of the message on each rail, by column. */
  const rails = new Map<number, string>()
  for (const [y, row] of rows.entries()) {
    const line = [...lineText(row.paint(''))]
      .map((one) => (one < '\u2e80' ? one : one.padEnd(textWidth(one))))
      .join('')
    const demand = (holds: boolean, what: string) => holds || flaws.push(`Origin: ${what} in "${line}"`)
    const turns = (pattern: RegExp) => [...line.matchAll(pattern)].map(({ index }) => index)
    const landed = turns(/[╰╯]/g)
    const end = (arrow: Arrow): void => {
      const x = columns.get(arrow.to)
      const head = arrow.fate === 'lost' ? /^✗|✗$/ : /^▶|◀$/
      demand(arrow.from === arrow.to || head.test(line.slice(x - 1, x + 2)), `no head at ${arrow.to}`)
      marks.push(...arrival(arrow, y))
      missing.delete(arrow)
    }
    const opened = turns(/[╭╮┬]/g)
    const leftmost = (stroke) => columns.get(stroke.railed?.[0]?.from) ?? 0
    for (const stroke of row.strokes.toSorted((a, b) => leftmost(a) - leftmost(b))) {
      if (stroke.kind === 'notes') marks.push(...stroke.event.notes.map((note) => noted(note, y)))
      else if (stroke.kind === 'landing') {
        const rail = landed.find((x) => rails.get(x) === stroke.arrow.from)
        demand(rails.delete(rail), `no rail from ${stroke.arrow.from}`)
        end(stroke.arrow)
      } else {
        for (const arrow of [...stroke.direct, ...stroke.railed]) {
          demand(line[columns.get(arrow.from)] === '●', `no dot at ${arrow.from}`)
          marks.push(sending(arrow, y))
        }
        for (const { from, ended } of stroke.railed) {
          const x = opened.shift()
          // A message that the violation needs may stay in flight.
          if (ended !== Infinity) rails.set(x, from)
        }
        stroke.direct.forEach(end)
      }
    }
  }
  if (missing.size + rails.size > 0) flaws.push('Origin: a message has no end')
  return [...flaws, ...ruleFlaws(marks, ends)]
}

export function svgFlaws(diagram: SpaceTime, width: number, ends: readonly number[] = []): string[] {
  const layout = layOutDown(diagram, width, ends)
  const svg = diagramSvg(layout, layout.height)
  const xOf = (lane: string): number => layout.lanes[diagram.lanes.indexOf(lane)].a.x
  const marks = layout.labels.flatMap(({ note, y }) => (note ? [noted(note, y)] : []))
  const flaws = /NaN|undefined|Infinity/.test(svg.replace(/>[^<]+/g, '')) ? ['a coordinate is no number'] : []
  for (const arrow of diagram.arrows) {
    const { a, b } = layout.paths.find((path) => path.arrow === arrow)
    const copies = layout.paths.filter(
      (path) => path.arrow.from === arrow.from && path.arrow.sent === arrow.sent,
    )
    const leaves =
      svg.includes(`d="M${xOf(arrow.from)} ${Math.round(a.y * 10) / 10}`) &&
      copies.every((copy) => copy.a.y === a.y)
    const arrives = arrival(arrow, b.y).every(() => b.x === xOf(arrow.to))
    if (!leaves || !arrives || b.y <= a.y) flaws.push(`Origin: ${nameOf(sending(arrow, a.y))}`)
    marks.push(sending(arrow, a.y), ...arrival(arrow, b.y))
  }
  return [...flaws, ...ruleFlaws(marks, ends)]
}

/** Checks a figure and its timeline, in a terminal and at both widths of the website. */
function figureTimeFlaws(run: FigureRun, hasSvgFold: boolean): string[] {
  const ends = run.steps.map(({ at }) => at)
  const spaceTime = run.spaceTime && saySpaceTime(run.spaceTime)
  const inText = (diagram?: SpaceTime): string[] => {
    const { frame, rows } = layoutOf({ ...run, spaceTime: diagram }, 76)
    return textFlaws(
      rows.map(({ row }) => row),
      frame,
      ends,
      diagram?.arrows,
    )
  }
  const inSvg = (diagram: SpaceTime, steps: readonly number[]): string[] =>
    Object.values(SPACE_TIME_WIDTHS).flatMap((width) =>
      svgFlaws(diagram, width, steps).map((flaw) => `${flaw} (${width} px)`),
    )
  const fold = hasSvgFold && run.timeline && sayView(foldRepeats(run.timeline))
  return [
    ...(spaceTime ? [...inText(spaceTime), ...inSvg(spaceTime, ends)] : []),
    ...[...inText(), ...(fold && isDiagram(fold) ? inSvg(timelineDiagram(fold), []) : [])].map(
      (flaw) => `timeline: ${flaw}`,
    ),
  ]
}

/** Checks every setting of every figure, in the current language. */
export function lessonTimeFlaws(
  lesson: Lesson,
  cells: readonly CellState[],
  variants: ReadonlyMap<string, FigureVariants>,
): string[] {
  const numbers = figureNumbers(lesson)
  return cells.flatMap(({ cell: { id }, figure }) => {
    if (!numbers.has(id)) return []
    const cell = cellsOf(lesson).find((one) => one.id === id)
    const runs = Object.entries({ ...(figure && { written: figure }), ...variants.get(id) })
    return runs.flatMap(([setting, run]) =>
      figureTimeFlaws(withShownNames(cell, run), run === figure).map((flaw) => `${id}, ${setting}: ${flaw}`),
    )
  })
}
