/**
 * Answers a line at a prompt. A line of the scenario language keeps its meaning. Any other is translated into that
 * language, so that a saved session has only commands which every release can run.
 */

import { catchError } from '../../base/errors.ts'
import { type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import { linesView, toned, type View } from '../../base/views/view.ts'
import { ProblemInProtocol, ScenarioProblem } from '../problem.ts'
import { findCommand, NOTHING, type Result, type Run, type Session } from '../session.ts'
import { splitWords, textsOf } from '../words.ts'
import { changeSettings, settingsIn } from './changeSettings.ts'
import { describeResult } from './describeResult.ts'
import { rememberCounterexample, translateFinding } from './findings.ts'
import { findNode } from './nodeNames.ts'
import { searchOffers } from './searchOffers.ts'
import { type Translation, translateLine } from './translateLine.ts'
import { findTrap } from './traps.ts'
import { type Checkpoint, popCheckpoints, pushCheckpoint } from './undo.ts'
import { giveVerdict } from './verdict.ts'

/** Scripts may have recorded what a command prints into a pipe, so only a screen gets the better answers to those. */
export type Audience = 'screen' | 'pipe'

/** Throws a `ScenarioProblem` with offers if the line fails, and then leaves the session as it was. */
export function answerLine(session: Session, line: string, audience: Audience): Result {
  const before: Checkpoint = { line: line.trim(), run: session.run, script: session.script }
  if (audience === 'screen' && session.run !== null && /^\s*(?:check|verify)\s*$/.test(line))
    return { ...NOTHING, ...giveVerdict(session.run) }
  // Saving a bare `history` would start a cell without the cluster. A replay needs it only to clear an earlier history.
  const isUnsaved = line.trim() === 'history' && session.run !== null && session.written === null
  const released = catchError(ScenarioProblem, () => executeReleased(session, line))
  if (released instanceof ProblemInProtocol) throw released
  if (released instanceof ScenarioProblem) return answerShortLine(session, before, line, released)
  if (session.run !== before.run) pushCheckpoint(session, before)
  rememberCounterexample(session, released.view)
  if (audience === 'pipe') return released
  return { ...addAnswer(session, before.run, line, released), ...(isUnsaved && { commands: [] }) }
}

/** Adds the rows that say what a command has done, and the way out if it was a trap. */
function addAnswer(session: Session, before: Run | null, command: string, result: Result): Result {
  const trap = findTrap(session, textsOf(splitWords(command)), before?.moments.length ?? 0, result)
  const notice = trap === null ? [] : [toned('warn', trap.notice)]
  const answer: View | null = trap?.view
    ? { kind: 'stack', views: [trap.view, linesView(...notice)] }
    : describeResult(session, before, command, result, notice)
  return { ...result, ...(answer && { answer }), ...(trap?.offers.length && { offers: trap.offers }) }
}

function executeReleased(session: Session, line: string): Result {
  const settings = settingsIn(line, session)
  return settings === null ? session.execute(line) : changeSettings(session, settings)
}

function answerShortLine(
  session: Session,
  before: Checkpoint,
  line: string,
  rejection: ScenarioProblem,
): Result {
  try {
    const translation = translateFinding(session, line) ?? translateLine(session, line)
    if (translation !== null) return executeTranslation(session, before, line, translation)
  } catch (problem) {
    if (!(problem instanceof ScenarioProblem) || problem instanceof ProblemInProtocol) throw problem
    session.run = before.run
    session.script = before.script
    throw addOffers(session, line, problem)
  }
  throw addOffers(session, line, explainRejection(session, line, rejection))
}

function executeTranslation(
  session: Session,
  before: Checkpoint,
  line: string,
  translation: Translation,
): Result {
  const { commands, describe, offers, undoneLines } = translation
  let result = NOTHING
  for (const command of commands) {
    const outcome = catchError(ScenarioProblem, () => session.execute(command))
    if (outcome instanceof ScenarioProblem) throw relocateProblem(outcome, command, line)
    result = outcome
  }
  rememberCounterexample(session, result.view)
  const answered = describe
    ? { ...result, answer: describe(result) }
    : addAnswer(session, before.run, commands.at(-1)!, result)
  if (undoneLines !== undefined) popCheckpoints(session, undoneLines)
  else if (session.run !== before.run) pushCheckpoint(session, before)
  return { ...answered, commands, ...(offers && { offers }) }
}

/** Moves the caret from a word of a translated command to the same word in the typed line. */
function relocateProblem(problem: ScenarioProblem, command: string, line: string): ScenarioProblem {
  if (problem instanceof ProblemInProtocol) return problem
  const word = splitWords(command).findLast(({ column }) => column <= problem.column)
  const column = splitWords(line).find(({ text }) => text === word?.text)?.column ?? 0
  return new ScenarioProblem(column, readMessage(problem), problem.suggestion)
}

/** The scenario language would suggest any command that looks alike, and doesn't know the prompt's own words. */
function explainRejection(session: Session, line: string, rejection: ScenarioProblem): ScenarioProblem {
  const { text, column } = splitWords(line)[0]!
  const isUnknown = findCommand(session.commands, text) === undefined && settingsIn(line, session) === null
  // It would also deny that a role such as `coordinator` names a node.
  const blamed = splitWords(line).find((word) => word.column === rejection.column)?.text ?? ''
  const blamesRole =
    session.run !== null && /^\D/.test(blamed) && ![undefined, blamed].includes(findNode(session.run, blamed))
  if (!blamesRole && (!isUnknown || text === 'servers' || rejection.column !== column)) return rejection
  if (session.run === null)
    return new ScenarioProblem(column, sentence`"${line.trim()}" needs a cluster. Start one first:`)
  return new ScenarioProblem(
    column,
    sentence`${session.run.origin.program} doesn't understand "${line.trim()}". The closest lines are:`,
  )
}

/** A suggestion for one word becomes a whole line, and is offered only if that works. */
function addOffers(session: Session, line: string, problem: ScenarioProblem): ScenarioProblem {
  const offered = new ScenarioProblem(problem.column, readMessage(problem), null, problem.headline)
  offered.offers = searchOffers(session, line, problem)
  return offered
}

function readMessage({ message, marking }: ScenarioProblem): LocalizableText {
  return { text: message, marking }
}
