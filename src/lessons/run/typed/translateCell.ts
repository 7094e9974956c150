/** Translates what a learner has typed into the text of a notebook's cell, because a file has no short forms. */
import { attempt, catchError, ignoreError } from '../../../core/base/errors.ts'
import { sentence } from '../../../core/base/text/localizableText.ts'
import { nearest } from '../../../core/base/text/text.ts'
import type { View } from '../../../core/base/views/view.ts'
import { ScenarioProblem } from '../../../core/scenario/problem.ts'
import { type Audience, answerLine } from '../../../core/scenario/prompt/answerLine.ts'
import { rememberCounterexample } from '../../../core/scenario/prompt/findings.ts'
import { pushCheckpoint } from '../../../core/scenario/prompt/undo.ts'
import { changesRun, effectOf, NOTHING, type Result, type Session } from '../../../core/scenario/session.ts'
import type { RunCell } from '../../format/lesson.ts'
import { qualifyNode } from '../prompt/typescriptLines.ts'
import { chooseCellLanguage } from './cellLanguage.ts'
import { foldTyped, markTyped, repeatsRun } from './typedLines.ts'

export interface TypedText {
  readonly text: string
  /** The commands of each scenario that the text continues, in order. */
  readonly above: readonly (readonly string[])[]
  /** The output of the last of them, whose counterexample a bare `replay` enters. */
  readonly output: View | null
  /** The names that the TypeScript above declares. */
  readonly declared: readonly string[]
  /** Whether it is a cell's whole text, rather than a line at the prompt. */
  readonly isCell: boolean
}

export interface CellText {
  readonly kind: RunCell['kind']
  /** Empty for a line that only asks a question, such as `why`. */
  readonly text: string
  /** The prompt's answer to a line. */
  readonly result: Result
}

/** Plays on a fresh `session`. Throws `ScenarioProblem` if a line of the prompt fails, but never for a cell. */
export function translateCell(session: Session, typed: TypedText): CellText {
  const { text, declared, isCell } = typed
  playAbove(session, typed)
  if (chooseCellLanguage(text, session, declared) === 'ts') {
    const isNodeHidden = declared.some((name) => name === 'nodes' || text.startsWith(`${name}.`))
    return { kind: 'ts', text: isNodeHidden ? text : qualifyNode(text, session), result: NOTHING }
  }
  if (isCell)
    return { kind: 'scenario', text: translateLines(session, text.split('\n')).join('\n'), result: NOTHING }
  const line = text.replace(/\s*\n\s*/g, ' ')
  const result = catchError(ScenarioProblem, () => answerWithoutSearch(session, line, 'screen'))
  if (result instanceof ScenarioProblem) throw explainMisspelledName(line, declared) ?? result
  return { kind: 'scenario', text: storeLine(line, result).join('\n'), result }
}

export interface Retranslation {
  /** False if a typed line would now stand for other commands, as when another node leads. */
  readonly isCurrent: boolean
  /** The prompt's answer, if the whole scenario is one typed line that is current. */
  readonly answer: View | null
}

/** Translates the typed lines of a scenario again, on a copy of the session in which it is about to run. */
export function retranslateCell(session: Session, source: string): Retranslation {
  const typed = foldTyped(source)
  // The cells above don't run before one that starts a new run, so its session can't translate it.
  if (typed === source || repeatsRun(source)) return { isCurrent: true, answer: null }
  if (typed.includes('\n'))
    return {
      isCurrent: translateLines(session.copy(), typed.split('\n')).join('\n') === source,
      answer: null,
    }
  const result = ignoreError(ScenarioProblem, () => answerWithoutSearch(session.copy(), typed, 'screen'))
  const isCurrent = result !== null && storeLine(typed, result).join('\n') === source
  return { isCurrent, answer: (isCurrent && result.answer) || null }
}

function explainMisspelledName(line: string, declared: readonly string[]): ScenarioProblem | null {
  const meant = /^\w+$/.test(line) ? nearest(line, declared, true) : null
  return meant === null ? null : new ScenarioProblem(0, sentence`${line} is not defined`, meant)
}

/** A command that was only completed needs no comment. Nor does what `find` has found, which takes long to find again. */
function storeLine(line: string, { commands = [line] }: Result): readonly string[] {
  const [word = ''] = line.trim().split(/\s/, 1)
  const isCompleted = commands.length === 1 && commands[0]!.trim().split(/\s/, 1)[0] === word
  return commands.length === 0 || isCompleted || ['find', 'verify', 'undo'].includes(word)
    ? commands
    : markTyped(line, commands)
}

/** Each cell counts as one line of the prompt, so that `why` explains the last cell. */
function playAbove(session: Session, { above, output }: TypedText): void {
  for (const commands of above) {
    const { run, script } = session
    const changes = commands.filter((command) => changesRun(command, session.commands))
    for (const command of changes) attempt(() => session.execute(command), null)
    if (session.run !== run) pushCheckpoint(session, { line: changes.join('; '), run, script })
  }
  rememberCounterexample(session, output)
}

/** Lines of the scenario language stay as they are. So does everything from a mistake on, which the cell then reports. */
function translateLines(session: Session, lines: readonly string[]): string[] {
  const translated: string[] = []
  for (const [i, line] of lines.entries()) {
    const result = catchError(ScenarioProblem, () => answerWithoutSearch(session, line, 'pipe'))
    if (result instanceof ScenarioProblem || result.commands?.length === 0)
      return [...translated, ...lines.slice(i)]
    translated.push(...storeLine(line, result))
  }
  return translated
}

/** A search may take minutes, so only the cell runs it. A bare `check` is quick, and may have to be narrowed. */
function answerWithoutSearch(session: Session, line: string, audience: Audience): Result {
  const isSearch = effectOf(line, session.commands) === 'searches' && line.trim() !== 'check'
  return isSearch ? NOTHING : answerLine(session, line, audience)
}
