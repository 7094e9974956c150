/** Steps through a lesson's figures as a terminal plays them, and compares each screen with what its step did. */
import { SESSION_INPUT } from '../../cli/course/newSession.ts'
import { cardOf } from '../../cli/lines/algorithm/figureCard.ts'
import { describeFigure, type Figure } from '../../cli/lines/figure/describeFigure.ts'
import { panelAsWritten } from '../../cli/lines/figure/figureLines.ts'
import { figureScreenLines } from '../../cli/lines/figure/figureScreenLines.ts'
import { layoutOf } from '../../cli/lines/figure/figureTimeline.ts'
import type { FigureRun } from '../../src/core/base/figure.ts'
import { lineText } from '../../src/core/base/view.ts'
import { blocksAt, hasRun } from '../../src/core/draw/algorithm/algorithmAtStep.ts'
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

export function screenAt({ figure, run }: PlayedFigure, index: number): string[] {
  const playing = { run, index, panel: panelAsWritten(figure), place: 'player' } as const
  return figureScreenLines(figure, playing, WIDTH, HEIGHT).lines.map(lineText)
}

/** The strip must have a line, only lines that the step lit, and a count of those that it leaves out. */
export function stripFlaws(played: PlayedFigure): string[] {
  const { figure, run } = played
  const card = cardOf(figure, run)
  if (card === null) return []
  const title = `── ${card.algorithm.title.replaceAll('`', '').slice(0, 20)}`
  return run.steps.flatMap(({ lit = [] }, index) => {
    const screen = screenAt(played, index)
    const top = screen.findIndex((row) => row.startsWith(title))
    if (top < 0) return []
    const below = screen.slice(top + 1)
    const strip = below.slice(
      0,
      below.findIndex((row) => /^(?:\s*$|\d+\/\d+ )/.test(row)),
    )
    const numbers = strip.flatMap((row) => /^.\s?(\d+) /.exec(row)?.[1] ?? []).map(Number)
    const lines = blocksAt(card, run, index).flatMap((block) => block.lines)
    const shown = lines.filter(({ number }) => number !== null && numbers.includes(number))
    const hidden = lines.filter((line) => hasRun(line) && line.number !== null && !shown.includes(line))
    const counted = Number(/(\d+) more lines? ran/.exec(screen[top]!)?.[1] ?? 0)
    const isRight =
      strip.length > 0 &&
      lit.length > 0 &&
      shown.every(({ id }) => lit.some(({ line }) => line === id)) &&
      counted >= hidden.length
    return isRight ? [] : `${figure.name}, step ${index}:\n${[screen[top], ...strip].join('\n')}`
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
