/** Tries a line from a notebook's prompt below the cells that it continues, and returns the cell that it becomes. */
import { attempt, catchError } from '../../../core/base/errors.ts'
import { sentence } from '../../../core/base/text/localizableText.ts'
import { nearest } from '../../../core/base/text/text.ts'
import type { View } from '../../../core/base/views/view.ts'
import { findCounterexample } from '../../../core/scenario/counterexample.ts'
import { ScenarioProblem } from '../../../core/scenario/problem.ts'
import { answerLine } from '../../../core/scenario/prompt/answerLine.ts'
import { changesRun, effectOf, NOTHING, type Result, type Session } from '../../../core/scenario/session.ts'
import type { RunCell } from '../../format/lesson.ts'
import { qualifyNode } from '../prompt/typescriptLines.ts'
import { chooseCellLanguage } from './cellLanguage.ts'

export interface TypedText {
  readonly text: string
  /** The lines of the scenarios that the text continues, in order. */
  readonly above: readonly string[]
  /** The output of the last of them, whose counterexample a bare `replay` enters. */
  readonly output: View | null
  /** The names that the TypeScript above declares. */
  readonly declared: readonly string[]
}

export interface CellText {
  readonly kind: RunCell['kind']
  /** Empty for a line that isn't saved, such as `help`. */
  readonly text: string
  /** The prompt's answer to a line. */
  readonly result: Result
}

/** Plays on a fresh `session`. Throws `ScenarioProblem` if the line fails. */
export function translateCell(session: Session, { text, above, output, declared }: TypedText): CellText {
  session.batch(() => {
    for (const line of above) if (changesRun(line, session)) attempt(() => session.execute(line), null)
  })
  if (chooseCellLanguage(text, session, declared) === 'ts') {
    const isNodeHidden = declared.some((name) => name === 'nodes' || text.startsWith(`${name}.`))
    return { kind: 'ts', text: isNodeHidden ? text : qualifyNode(text, session), result: NOTHING }
  }
  const line = text.replace(/\s*\n\s*/g, ' ')
  // A search may take minutes, so only the cell runs it.
  if (effectOf(line, session) === 'searches') return { kind: 'scenario', text: line, result: NOTHING }
  const counterexample = findCounterexample(output)
  if (counterexample && session.run) session.found = { counterexample, model: session.run.model }
  const result = catchError(ScenarioProblem, () => answerLine(session, line))
  if (result instanceof ScenarioProblem) throw explainMisspelledName(line, declared) ?? result
  return { kind: 'scenario', text: (result.commands ?? [line]).join('\n'), result }
}

function explainMisspelledName(line: string, declared: readonly string[]): ScenarioProblem | null {
  const meant = /^\w+$/.test(line) ? nearest(line, declared, true) : null
  return meant === null ? null : new ScenarioProblem(0, sentence`${line} is not defined`, meant)
}
