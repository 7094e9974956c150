/** The parts of the debugger's frame that describe the trace, the filter, the playback and the position. */
import { sayLabel, t } from '../../../src/core/base/text/language.ts'
import { roundedTime } from '../../../src/core/base/views/liveView.ts'
import type { Line } from '../../../src/core/base/views/view.ts'
import { MARK_LEGEND } from '../../../src/lessons/code/stepCode.ts'
import { narrateStep } from '../../../src/lessons/run/puzzle/openPuzzle.ts'
import { moreLines } from '../../components/Reading.tsx'
import { ruleLine } from '../../lines/frame.ts'
import { progressLine } from '../../lines/progressLine.ts'
import type { TimelineFilter } from '../../lines/trace/timeline.ts'
import type { DebuggerBody } from './debuggerBody.ts'
import type { DebuggerState } from './debuggerState.ts'
import { stepText } from './tracePage.ts'

/** A narrower title bar shows one breadcrumb, and no time. */
const WIDE_TITLE = 60

/** Returns the title bar's breadcrumbs. The branch and the filter displace all but the last of the caller's. */
export function breadcrumbs({ where, open, filter }: DebuggerState, width: number): readonly string[] {
  const branch = open.traces.length > 1 ? [open.trace.name] : []
  const own = [...branch, ...filterLabels(filter)]
  if (width < WIDE_TITLE) return [own[0] ?? where.at(-1) ?? '']
  return own.length === 0 ? where : [...where.slice(-1), ...own]
}

function filterLabels({ zoom, faultsOnly, hiddenNodes, hiddenTypes }: TimelineFilter): string[] {
  const hidden = [...hiddenNodes, ...hiddenTypes]
  const labels: string[] = []
  if (zoom !== 'steps') labels.push(sayLabel(zoom))
  if (faultsOnly) labels.push(t('faults only'))
  if (hidden.length > 0) labels.push(t('without {names}', { names: hidden.join(' ') }))
  return labels
}

/** Returns the right end of the title bar: the simulated time, the speed and the position. */
export function statusText({ open, playback, views }: DebuggerState, width: number): string {
  const { walk, at } = open.trace
  const { isPlaying, speed, timeUs } = playback
  const showsTime = views.current === 'board' && width >= WIDE_TITLE
  const parts: string[] = []
  if (showsTime && timeUs !== undefined) parts.push(roundedTime(timeUs))
  if (isPlaying) parts.push(t('playing at {speed}x', { speed }))
  else if (speed !== 1) parts.push(`${speed}x`)
  if (!isPlaying || !showsTime) parts.push(t('step {at} of {last}', { at, last: walk.steps.length }))
  return parts.join(' · ')
}

export function traceProgress({ open, playback }: DebuggerState, width: number): Line {
  const { walk, at } = open.trace
  if (playback.isPlaying && at === walk.steps.length) return ruleLine('', width)
  const marks = walk.steps.map(({ isFault, types }, i) => {
    // Crashes, partitions and recoveries are marked. Message faults such as losses are too many to mark.
    const isNodeFault = isFault && types.length === 0
    if (isNodeFault || i + 1 === walk.wrongStep) return 'broken'
    return i < at ? 'done' : 'open'
  })
  return progressLine(marks, at === 0 ? null : at - 1, width)
}

/** Returns the label of the bottom rule, which describes the selection, or else the view and the step. */
export function bottomLabel(state: DebuggerState, body: DebuggerBody): Line | string {
  if (body.isWaiting) return t('Listing the possible steps ...')
  if (body.board.caption !== null) return body.board.caption
  const parts: string[] = []
  if (body.page.below) parts.push(moreLines(body.page.below))
  if (body.board.selected === null && describesStep(state)) parts.push(currentStepText(state))
  if (body.shownFunction !== null) parts.push(MARK_LEGEND)
  return parts.join(' · ')
}

/** The state and code views name the step themselves, the marked step is in the body, and a tour narrates its own. */
function describesStep({ open, playback, views, tour }: DebuggerState): boolean {
  if (playback.isPlaying || views.current === 'state' || views.current === 'code') return false
  if (open.trace.at === open.trace.walk.wrongStep) return false
  return tour === undefined || open.trace.isBranch
}

function currentStepText({ open, views }: DebuggerState): string {
  const { walk, at } = open.trace
  if (walk.run === undefined || views.current !== 'board' || at === 0) return stepText(walk, at)
  return stepText(walk, at, narrateStep(walk.run, at))
}
