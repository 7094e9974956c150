/** Renders a lab: its commands, its recorded output, and the result of a live run if there was one. */
import { phrase, t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, type Tone, toned } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { LabCell } from '../../../src/lessons/format/lesson.ts'
import { IDLE } from '../../../src/lessons/run/cellState.ts'
import { recordedOutput, recordedWords } from '../../../src/lessons/run/labOutput.ts'
import { type Passage, passageOf } from '../passage.ts'
import { commandLines, outcomeLines } from './cellOutput.ts'
import { type CellLines, type CellProps, INDENTED, titleLine } from './cellParts.ts'

export const NO_LABS = phrase('A notebook never starts real servers.')

export function labLines(cell: LabCell, { lab, isPlain, isInNotebook }: CellProps, width: number): CellLines {
  const note = (tone: Tone, text: string): Line[] => [
    plain(''),
    ...wrapSpans(toned(tone, text), width, INDENTED),
  ]
  const text = recordedWords(cell).replace(/^./, (first) => first.toUpperCase())
  const recorded = passageOf(
    [
      isPlain
        ? titleLine('◇', 'code', cell.id, toned('dim', t('lab')), width)
        : toned('strong', t('On real servers')),
    ],
    cell.commands.flatMap(({ text }) => commandLines(text, width)),
    note('dim', cell.expected ? t('{text}:', { text }) : t('{text}.', { text })),
    outcomeLines({ cell, ...IDLE, output: recordedOutput(cell) }, width),
  )
  const live = (): Passage | Line[] => {
    switch (lab?.status) {
      case undefined:
        if (isInNotebook) return note('dim', t(NO_LABS))
        return isPlain ? [] : note('dim', t('Press 1 to run it on real servers on this machine.'))
      case 'running':
        return note('warn', t('Running here ...'))
      case 'failed':
        return passageOf(
          note('warn', t('Not run here.')),
          outcomeLines({ cell, ...IDLE, problem: lab.problem }, width),
        )
      case 'same':
        return note('good', t('✓ Ran here with {version}, with the same result.', { version: lab.version }))
      case 'different':
        return passageOf(
          note('warn', t('Ran here with {version}, with a different result:', { version: lab.version })),
          outcomeLines({ cell, ...IDLE, output: lab.output }, width),
        )
    }
  }
  return { ...passageOf(recorded, live()), resultAt: recorded.lines.length }
}
