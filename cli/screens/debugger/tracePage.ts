/** A hook that lays out the debugger's timeline, alone or next to the board, and its page of state. */

import { useMemo, useState } from 'react'
import { say, t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, type TimelineRow } from '../../../src/core/base/views/view.ts'
import { liveViewOf } from '../../../src/core/draw/live/liveViewOf.ts'
import { indentBy } from '../../../src/core/draw/wrap.ts'
import { ideaOf } from '../../../src/core/ideas/ideaOf.ts'
import type { Walk } from '../../course/walk.ts'
import { stateLines } from '../../lines/trace/livePage.ts'
import { sightPage } from '../../lines/trace/sight.ts'
import { type TimelineFilter, timeRows, walkTimeline, withRoundedTimes } from '../../lines/trace/timeline.ts'
import { wrapAfter } from '../../lines/wrapAfter.ts'

export interface TracePageProps {
  readonly walk: Walk
  /** The current position, as the number of steps taken. */
  readonly at: number
  readonly filter: TimelineFilter
  readonly width: number
  readonly height: number
}

export interface TracePage {
  readonly lines: readonly Line[]
  /** The number of lines below the viewport. */
  readonly below?: number
  scroll?(by: number): void
  /** Moves to the next or previous section. */
  nextSection?(by: 1 | -1): void
}

/** The width of the pointer that marks the current step. */
const POINTER = 2

/** Returns the rows around the current step, or none if `height` is 0. During playback, they end at that step. */
export function useTimeline(props: TracePageProps, isPlaying: boolean): Line[] {
  const { walk, at, filter, width, height } = props
  const isWhole = height > 0 && !isPlaying
  const rows = useMemo(
    () =>
      isWhole ? timeRows(withRoundedTimes(walk.picture), walk.steps, filter, width - POINTER, false) : null,
    [walk, filter, width, isWhole],
  )
  return rows === null ? recentRows(props) : padToHeight(walkTimeline(rows, at, width, height), height)
}

/** Returns null unless `isShown`. */
export function useStatePage(
  { walk, at, filter, width, height }: TracePageProps,
  isShown: boolean,
): TracePage | null {
  const [top, setTop] = useState(0)
  const state = useMemo(() => {
    if (!isShown) return null
    const hidden = new Set([...filter.hiddenNodes, ...(walk.scripted ?? [])])
    const { lines, headings } = sightPage(walk.sightAt(at), walk.nodes, hidden, width - 2, false)
    const { run } = walk
    const pictures = run
      ? [[], ...stateLines({ ...liveViewOf(run, at), idea: ideaOf(run, at) }, width - 2)]
      : []
    return { lines: indentBy(1, [...lines, ...pictures]), headings: [...headings, lines.length] }
  }, [walk, at, filter, width, isShown])
  if (state === null) return null
  const { lines, headings } = state
  const head = wrapAfter(' ', plain(`${stepText(walk, at)}.`), width - 1)
  const rows = Math.max(0, height - head.length)
  const end = Math.max(0, lines.length - rows)
  const start = Math.min(top, end)
  return {
    lines: [...head, ...lines.slice(start, start + rows)],
    below: end - start,
    scroll: (by) => setTop(Math.max(0, start + by)),
    nextSection(by) {
      const next =
        by > 0
          ? headings.find((line) => start < line && start < end)
          : headings.findLast((line) => line < start)
      setTop(next ?? (by > 0 ? 0 : end))
    },
  }
}

/** Pads or cuts lines to a fixed height, so that whatever is below them doesn't move between steps. */
export function padToHeight(lines: readonly Line[], height: number): Line[] {
  return Array.from({ length: height }, (_, i) => lines[i] ?? [])
}

/** `says` replaces the step's own description, which has all the fields of its message. */
export function stepText(walk: Walk, at: number, says = at === 0 ? '' : say(walk.saysAt(at))): string {
  if (at === 0) return t('before the first step')
  return `${at === walk.wrongStep ? `✗ ${t('step {at} is marked', { at })}` : t('after step {at}', { at })}: ${says}`
}

/** Draws only the rows that lead up to the position, so that a frame of a long run stays cheap. */
export function recentRows({ walk, at, filter, width, height }: TracePageProps): Line[] {
  if (height === 0) return []
  const { picture, steps } = walk
  const end = picture.rows.findLastIndex(({ step }) => step < at) + 1
  const rows = picture.rows.slice(Math.max(0, end - height), end)
  const first = rows[0]?.step ?? 0
  // A lifeline is broken from a crash on, so the crashes that have scrolled out of view still count.
  const crashes = Object.entries(walk.run?.worlds[first]?.nodes ?? {}).flatMap(
    ([lane, { up }]): TimelineRow[] =>
      up ? [] : [{ label: '', step: 0, what: { kind: 'mark', lane, mark: 'crash', text: '' } }],
  )
  const window = {
    ...picture,
    rows: [...crashes, ...rows.map((row) => ({ ...row, step: row.step - first }))],
  }
  const painted = timeRows(withRoundedTimes(window), steps.slice(first, at), filter, width - POINTER, false)
  return padToHeight(walkTimeline(painted, at - first, width, height), height)
}
