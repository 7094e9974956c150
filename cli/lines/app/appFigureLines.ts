/** Lays out one step of an application's figure: the rows so far, the tables, and the code if there is room. */
import type { AppResult } from '../../../src/core/base/app/appResult.ts'
import type { Frame, Playback } from '../../../src/core/base/app/playback.ts'
import type { RaceView } from '../../../src/core/base/app/raceView.ts'
import { say, t } from '../../../src/core/base/text/language.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import { drawRace } from '../../../src/core/draw/race/drawRace.ts'
import { showUpTo } from '../../../src/core/draw/race/excerpt.ts'
import { showResult } from '../../../src/core/draw/race/resultView.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { Control } from '../../../src/lessons/format/figure/controls.ts'
import { controlLines } from '../figure/controlLines.ts'
import {
  drawExcerpt,
  drawExplanation,
  drawRows,
  drawServers,
  MIN_RACE_LINES,
  padLines,
  stackParts,
} from './appPanes.ts'

export interface AppStep {
  readonly frame: Frame
  /** The picture up to this step. */
  readonly view: RaceView
  /** If not, the frame's caption says what has happened. */
  readonly addsRow: boolean
}

interface AppFigure {
  readonly source: string
  readonly checks: readonly AppResult[]
  /** The index of the shown check. */
  readonly check: number
  readonly steps: readonly AppStep[]
  readonly step: number
}

/** Leaves out the moves that change neither the picture nor a table, such as a BEGIN that shares the next row. */
export function listSteps({ race, frames }: Playback): AppStep[] {
  const whole = drawRace(race)
  const lastRows = frames.map((frame) => whole.rows.findLastIndex(({ step }) => step <= frame.step))
  return frames.flatMap((frame, i) => {
    const addsRow = i > 0 && lastRows[i] !== lastRows[i - 1]
    const isEnd = i === 0 || i === frames.length - 1
    if (!isEnd && !addsRow && !frame.panels.some(({ hasChanged }) => hasChanged)) return []
    const view = showUpTo(whole, lastRows[i]!)
    return { frame, addsRow, view: addsRow ? view : { ...view, current: undefined } }
  })
}

/** Each part gets the room that its tallest step needs, so that the tables stay in place while the rows grow. */
export function drawAppFigure(figure: AppFigure, width: number, height: number): Line[] {
  const { source, checks, check, steps, step } = figure
  const [headline = [], ...details] = showResult(checks[check]!).map((view) => renderView(view, { width }))
  const head = [...drawSwitch(figure, width), ...headline]
  const [shown, last] = [steps[step], steps.at(-1)]
  if (shown === undefined || last === undefined) return [...head, ...details.flat()]

  const serverLines = Math.max(...steps.map(({ frame }) => drawServers(frame, width).length))
  const endLines = drawEnding(figure, last, width).length
  const room = height - head.length - countWithGap(serverLines) - countWithGap(endLines) - 1
  const tallest = Math.max(...steps.map((one) => drawProgress(one, width).length))
  const raceLines = Math.min(tallest, Math.max(MIN_RACE_LINES, room))
  return stackParts(
    head,
    padLines(drawProgress(shown, width, raceLines), raceLines),
    padLines(drawServers(shown.frame, width, height - head.length - raceLines - 2), serverLines),
    drawExcerpt(source, shown.frame.actor, findLine(shown), width, room - raceLines - 1),
    drawEnding(figure, shown, width),
  )
}

export function findLine({ view, frame, addsRow }: AppStep): number | null {
  return (frame.place ?? (addsRow ? view.rows.at(-1)?.place : null))?.line ?? null
}

function drawSwitch({ checks, check }: AppFigure, width: number): Line[] {
  if (checks.length === 1) return []
  const options = checks.map(({ name }, i) => ({ value: String(i), label: name }))
  const control: Control = {
    kind: 'picker',
    name: 'check',
    label: t('Check'),
    initial: '0',
    endsAtNodes: false,
    options,
  }
  const panel = { controls: [control], setting: [String(check)], hasDigits: true }
  return controlLines({ ...panel, runAt: () => undefined }, width)
}

export function drawProgress({ view, frame, addsRow }: AppStep, width: number, height = Infinity): Line[] {
  const caption = addsRow ? [] : wrapSpans(toned('dim', say(frame.caption)), width)
  return [...(view.rows.length === 0 ? [] : drawRows(view, width, height - caption.length)), ...caption]
}

function drawEnding({ checks, check, steps }: AppFigure, step: AppStep, width: number): Line[] {
  const { verdict } = checks[check]!
  if (verdict.kind === 'held')
    return wrapSpans(toned('dim', t('This is one of its runs. Take over to try another.')), width)
  const error = verdict.kind === 'error' && step === steps.at(-1) ? toned('bad', say(verdict.text)) : null
  return [...drawExplanation(step.view, width), ...(error === null ? [] : wrapSpans(error, width))]
}

function countWithGap(lines: number): number {
  return lines === 0 ? 0 : lines + 1
}
