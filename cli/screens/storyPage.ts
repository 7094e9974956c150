/** useStoryPage: the page of the debugger. The timeline is above, and under it what there is after the step at the cursor. */
import { useMemo, useState } from 'react'
import { type Line, plain, toned } from '../../src/base/view.ts'
import { laneColumns } from '../../src/draw/paint.ts'
import { cutLine, lineWidth, wrapSpans } from '../../src/draw/wrap.ts'
import type { Walk } from '../course/walk.ts'
import { sightPage } from '../lines/story/sight.ts'
import { BESIDE, type Column, type StateLines, stateColumns } from '../lines/story/stateColumns.ts'
import { shownPicture, type TimelineFilter, timeRows, walkTimeline } from '../lines/story/timeline.ts'

/** What is shown: the timeline with the state under it, or one of them alone. */
export const PARTS = ['both', 'timeline', 'state'] as const
export type Part = (typeof PARTS)[number]

interface StoryPageProps {
  readonly walk: Walk
  /** After how many steps. */
  readonly at: number
  readonly look: TimelineFilter
  readonly part: Part
  readonly width: number
  readonly height: number
}

interface StoryPage {
  readonly lines: readonly Line[]
  /** How many lines of the state are below the screen. */
  readonly below: number
  scroll(by: number): void
  /** To the next part of the state, or where there is room for one node only, to the next node. */
  nextSection(by: 1 | -1): void
}

/** How far apart nodes stand where there is room, so that their state fits under them. */
const MIN_GAP = 14
const MAX_GAP = 24
/** A column that is smaller has no room for a state. */
const MIN_COLUMN = 12
const MARGIN = { first: plain(' '), rest: plain(' ') }
/** The pointer before a step. */
const POINTER = 2

export function useStoryPage({ walk, at, look, part, width, height }: StoryPageProps): StoryPage {
  const [top, setTop] = useState(0)
  /** The node whose state is shown, where there is room for one; null follows the steps. */
  const [chosen, choose] = useState<string | null>(null)

  const { columns, rows } = useMemo(() => {
    const { lanes } = shownPicture(walk.picture, walk.steps, look)
    const gap = Math.max(MIN_GAP, Math.min(MAX_GAP, Math.floor((width - BESIDE - POINTER) / lanes.length)))
    return {
      columns: columnsOf(walk, look, width, gap),
      rows: timeRows(walk.picture, walk.steps, look, width - POINTER, false, gap),
    }
  }, [walk, look, width])
  const isSingle = columns === null && width < 60
  const latest = walk.steps
    .slice(0, at)
    .findLast((step) => step.node !== null && walk.nodes.includes(step.node))
  const node = chosen ?? latest?.node ?? walk.nodes[0] ?? ''
  const state = useMemo((): StateLines => {
    const sight = walk.sightAt(at)
    if (part !== 'state' && isSingle)
      return stateColumns(sight, [{ name: node, x: BESIDE, width: width - BESIDE - 1 }], width)
    if (part !== 'state' && columns !== null) return stateColumns(sight, columns, width)
    const page = sightPage(sight, walk.nodes, look.hiddenNodes, width - 2, false)
    return { ...page, lines: page.lines.map((line) => [...plain(' '), ...line]), broken: [] }
  }, [walk, at, look, part, columns, isSingle, node, width])

  const upper = part === 'state' ? 0 : part === 'timeline' ? height : timelineHeight(rows.length, height)
  const nodeBeside = (by: 1 | -1): string => {
    const { nodes } = walk
    return nodes[(nodes.indexOf(node) + by + nodes.length) % nodes.length] ?? node
  }
  const says = stepText(walk, at)
  const rule = stepRule(isSingle ? `${node} after step ${at} · Tab: ${nodeBeside(1)}` : says, width)
  const head = { both: [rule], timeline: [], state: wrapSpans(plain(`${says}.`), width - 1, MARGIN) }[part]
  const room = part === 'timeline' ? 0 : height - upper - head.length
  // What is broken stays in view, below the rest.
  const broken = state.broken.slice(0, Math.max(0, room - 1))
  const shownRows = Math.max(0, room - broken.length)
  const start = Math.max(0, Math.min(top, state.lines.length - shownRows))
  const shown = state.lines.slice(start, start + shownRows)

  const nextHeading = (by: 1 | -1): void => {
    const { headings } = state
    const next = by > 0 ? headings.find((line) => line > start) : headings.findLast((line) => line < start)
    setTop(next ?? (by > 0 ? 0 : (headings.at(-1) ?? 0)))
  }
  return {
    lines: [
      ...(upper === 0 ? [] : filled(walkTimeline(rows, at, width, upper, false), upper)),
      ...head,
      ...shown,
      ...broken,
    ],
    below: part === 'timeline' ? 0 : Math.max(0, state.lines.length - start - shown.length),
    scroll: (by) => setTop(Math.max(0, start + by)),
    nextSection: isSingle && part !== 'state' ? (by) => choose(nodeBeside(by)) : nextHeading,
  }
}

/** A little more than half of the page, if the story is that long. */
function timelineHeight(rows: number, height: number): number {
  return Math.max(3, Math.min(rows, Math.ceil((height - 1) * 0.55)))
}

/** The rule below the timeline stays where it is while time is walked. */
function filled(lines: readonly Line[], height: number): Line[] {
  return Array.from({ length: height }, (_, i) => lines[i] ?? [])
}

function stepText(walk: Walk, at: number): string {
  return at === 0 ? 'before the first step' : `after step ${at}: ${walk.saysAt(at)}`
}

/** A rule with words that are read. A long step is cut. */
function stepRule(words: string, width: number): Line {
  const text = cutLine(plain(words), width - 8)
  return [...toned('dim', '─── '), ...text, ...toned('dim', ` ${'─'.repeat(width - 5 - lineWidth(text))}`)]
}

/** The columns of the timeline, or null if they are too narrow to have a state under them. */
function columnsOf(walk: Walk, look: TimelineFilter, width: number, gap: number): readonly Column[] | null {
  const places = [...laneColumns(shownPicture(walk.picture, walk.steps, look), width - POINTER, gap)]
  const columns = places.map(([name, x], i): Column => {
    const next = places[i + 1]?.[1] ?? Math.min(width - POINTER, x + MAX_GAP + 8)
    return { name, x: x + POINTER, width: next - x - 2 }
  })
  return columns.slice(0, -1).some((column) => column.width < MIN_COLUMN) ? null : columns
}
