/** Steps through a lesson's figures as a terminal plays them, and compares each screen with what its step did. */
import { SESSION_INPUT } from '../../cli/course/kernels/newSession.ts'
import { cardOf } from '../../cli/lines/algorithm/figureCard.ts'
import { describeFigure, type Figure } from '../../cli/lines/figure/describeFigure.ts'
import { panelAsWritten } from '../../cli/lines/figure/figureLines.ts'
import { figureScreenLines } from '../../cli/lines/figure/figureScreenLines.ts'
import { layoutOf } from '../../cli/lines/figure/figureTimeline.ts'
import type { FigureRun } from '../../src/core/base/views/figure.ts'
import { lineText } from '../../src/core/base/views/view.ts'
import { blocksAt } from '../../src/core/draw/algorithm/algorithmAtStep.ts'
import { stepAt } from '../../src/core/draw/spaceTime/events.ts'
import { figureNumbers } from '../../src/lessons/format/figure/figureNumbers.ts'
import { cellsOf, type Lesson } from '../../src/lessons/format/lesson.ts'
import { recordVariants } from '../../src/lessons/run/figure/recordFigure.ts'

/** The room for a figure on a terminal of 80 by 24. */
const [WIDTH, HEIGHT] = [78, 20]

export interface PlayedFigure {
  readonly figure: Figure
  readonly run: FigureRun
}

/** Records every setting of every figure. */
export function playedFigures(lesson: Lesson): PlayedFigure[] {
  return cellsOf(lesson).flatMap((cell) => {
    if (cell.kind !== 'scenario' || !figureNumbers(lesson).has(cell.id)) return []
    const figure = describeFigure(lesson, cell)!
    return Object.values(recordVariants(lesson, cell, SESSION_INPUT)).map((run) => ({ figure, run }))
  })
}

export function screenAt({ figure, run }: PlayedFigure, index: number, height = HEIGHT): string[] {
  const playing = {
    run,
    index,
    panel: { ...panelAsWritten(figure), hasDigits: true },
    place: 'player',
  } as const
  return figureScreenLines(figure, playing, WIDTH, height).lines.map(lineText)
}

/** The strip under the picture must have only lines that the step lit. */
export function stripFlaws(played: PlayedFigure): string[] {
  const { figure, run } = played
  const card = cardOf(figure, run)
  if (card === null) return []
  return run.steps.flatMap(({ lit = [] }, index) => {
    const strip = screenAt(played, index).filter((row) => /^[▌╎]/.test(row))
    const numbers = strip.flatMap((row) => /^.\s?(\d+) /.exec(row)?.[1] ?? []).map(Number)
    const lines = blocksAt(card, run, index).flatMap((block) => block.lines)
    const shown = lines.filter(({ number }) => number !== null && numbers.includes(number))
    const isRight = shown.every(({ id }) => lit.some(({ line }) => line === id))
    return isRight ? [] : `${figure.name}, step ${index}:\n${strip.join('\n')}`
  })
}

/** Names the messages that arrive in the ordinary way, and that a diagram draws only after the step that sent them. */
export function lateArrows({ figure, run }: PlayedFigure): string[] {
  if (run.spaceTime?.direction !== 'down') return []
  const ends = run.steps.map(({ at }) => at)
  const strokes = layoutOf(run, WIDTH).rows.flatMap(({ row }) => row.strokes)
  return strokes.flatMap((stroke) => {
    if (stroke.kind !== 'sending' || stroke.direct.some(({ fate }) => fate !== 'plain')) return []
    const { sent, label } = [...stroke.direct, ...stroke.railed][0]!
    const step = stepAt(ends, sent)
    return step > 0 && step < stroke.step ? `${figure.name}, step ${step}: ${label.text}` : []
  })
}
