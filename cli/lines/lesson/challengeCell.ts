/** Renders a challenge on the lesson's page, with its goal and the learner's progress. */
import { t, tn } from '../../../src/core/base/text/language.ts'
import { plain, toned } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import type { ChallengeCell } from '../../../src/lessons/format/lesson.ts'
import { commandLines } from './cellOutput.ts'
import { type CellLines, type CellProps, indent, titleLine } from './cellParts.ts'

export function challengeLines(cell: ChallengeCell, props: CellProps, width: number): CellLines {
  const { goal, ranBefore, isRevealed, showsCommands } = props
  const isSolved = !isRevealed && (goal?.done === true || ranBefore)
  const status =
    isSolved && goal?.done
      ? toned('good', tn(goal.steps, 'Solved in {n} step.', 'Solved in {n} steps.'))
      : plain(isRevealed ? t('Solution shown.') : stepWords(cell, goal?.steps))
  const lines = [
    titleLine(isSolved ? '✓' : '', 'good', t('Challenge'), status, width),
    ...indent(renderMarkdown(cell.says, width - 2)),
    ...(showsCommands ? cell.commands.flatMap(({ text }) => commandLines(text, width)) : []),
  ]
  return { lines, resultAt: 0 }
}

/** `steps` is undefined until the learner has begun. */
function stepWords({ steps: max, isUnlimited }: ChallengeCell, steps: number | undefined): string {
  if (steps === undefined) return isUnlimited ? '' : tn(max, 'in at most {n} step', 'in at most {n} steps')
  return isUnlimited ? tn(steps, '{n} step', '{n} steps') : t('{steps} of {max} steps', { steps, max })
}
