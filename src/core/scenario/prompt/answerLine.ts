/** Answers a line at a prompt: executes it, and adds the rows that say what it did, or the lines to try instead. */
import { catchError } from '../../base/errors.ts'
import { type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import { linesView, toned, type View } from '../../base/views/view.ts'
import { UnknownLine } from '../locatedError.ts'
import { ProblemInProtocol, ScenarioProblem } from '../problem.ts'
import type { Result, Session } from '../session.ts'
import { listSynonyms } from '../verbs/verbs.ts'
import { splitWords, textsOf } from '../words.ts'
import { describeResult } from './describeResult.ts'
import { searchOffers } from './searchOffers.ts'
import { findTrap } from './traps.ts'

/** Throws a `ScenarioProblem` with offers if the line fails, and then leaves the session as it was. */
export function answerLine(session: Session, line: string): Result {
  const { run: before, written } = session
  const result = catchError(ScenarioProblem, () => session.execute(line, true))
  if (result instanceof ProblemInProtocol) throw result
  if (result instanceof ScenarioProblem) throw addOffers(session, line, result)
  if (result.command === undefined || result.answer !== undefined) return result

  const words = [result.command.name, ...textsOf(splitWords(line)).slice(1)]
  const trap = findTrap(session, words, before?.moments.length ?? 0, result)
  const notice = trap === null ? [] : [toned('warn', trap.notice)]
  const answer: View | null = trap?.view
    ? { kind: 'stack', views: [trap.view, linesView(...notice)] }
    : describeResult(session, before, result, notice)
  // Saving a bare `history` would start a cell without the cluster. A replay needs it only to clear an earlier history.
  const isUnsaved = words.join() === 'history' && before !== null && written === null
  return {
    ...result,
    ...(answer && { answer }),
    ...(trap?.offers.length && { offers: trap.offers }),
    ...(isUnsaved && { commands: [] }),
  }
}

/** A suggestion for one word becomes a whole line, and is offered only if that works. */
function addOffers(session: Session, line: string, problem: ScenarioProblem): ScenarioProblem {
  const message =
    problem instanceof UnknownLine
      ? explainUnknown(session, line.trim())
      : { text: problem.message, marking: problem.marking }
  const offered = new ScenarioProblem(problem.column, message, null, problem.headline)
  offered.offers = searchOffers(session, line, problem instanceof UnknownLine ? offered : problem)
  return offered
}

function explainUnknown({ run }: Session, line: string): LocalizableText {
  if (run === null) return sentence`"${line}" needs a cluster. Start one first:`
  const [word = ''] = line.toLowerCase().split(' ')
  const isRequest = listSynonyms(word).length > 1
  return isRequest
    ? sentence`In ${run.origin.program}, a client can't ${word}. The closest lines are:`
    : sentence`${run.origin.program} doesn't understand "${line}". The closest lines are:`
}
