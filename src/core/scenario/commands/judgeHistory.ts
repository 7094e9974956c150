/** The `judge` command, which checks a recorded or manually entered history against consistency models. */

import { catchError } from '../../base/errors.ts'
import { label, sentence } from '../../base/text/localizableText.ts'
import type { TableCell, View } from '../../base/views/view.ts'
import { historyView } from '../../draw/history.ts'
import { CUT_SHORT } from '../../draw/inspect.ts'
import { type History, HistoryProblem } from '../../history/history.ts'
import { registerJudges, transactionJudges } from '../../history/judges.ts'
import { historyOfClients, historyOfEvents } from '../../history/read.ts'
import type { HistoryVerdict } from '../../history/verdict.ts'
import { ScenarioProblem } from '../problem.ts'
import { isCutShort } from '../replayRun.ts'
import type { Command, Result, Session } from '../session.ts'
import { endOf, oneOf } from '../words.ts'
import { isKeyed } from './history.ts'

const LABELS = { held: 'held', broken: 'violated', gaveUp: 'gave up' } as const
const TONES = { held: 'good', broken: 'bad', gaveUp: 'warn' } as const

export const judge: Command = {
  name: 'judge',
  effect: 'checks',
  takesExpectation: true,
  usage: 'judge PROPERTY...',
  says: 'Shows each client operation from invocation to response, and checks the history against consistency models. Uses the history built by hand, or else the history of this run.',
  example: 'judge Linearizable SequentiallyConsistent',
  details: [
    'For reads and writes, the models are `Linearizable`, `SequentiallyConsistent`, `ReadYourWrites`, `MonotonicReads`, `MonotonicWrites` and `WritesFollowReads`. For transactions, they are `ReadCommitted`, `NoFracturedRead`, `SnapshotIsolated`, `Serializable` and `StrictSerializable`.',
  ],
  run(session, words) {
    const history = historyOf(session)
    const checkers = checkersFor(history)
    if (words.length === 0)
      throw new ScenarioProblem(
        endOf(words) || 'judge '.length,
        sentence`expected a property: ${Object.keys(checkers).join(', ')}`,
        Object.keys(checkers)[0] ?? null,
      )
    const names = words.map((word) => oneOf(word, Object.keys(checkers), 'property for this kind of history'))
    const isPartial = session.written === null && isCutShort(session.current)
    const verdicts = names
      .map((name) => verdictOf(checkers[name]!, history))
      .map((one) =>
        isPartial && one.kind === 'held' ? { ...one, kind: 'gaveUp' as const, why: CUT_SHORT } : one,
      )
    const result = judgedResult(verdicts)
    return { ...result, view: { kind: 'stack', views: [historyView(history), result.view] } }
  },
  complete(session, before) {
    const all = session.written?.length ? checkersFor(historyOf(session)) : registerJudges
    return Object.keys(all).filter((name) => !before.includes(name))
  },
}

/** Presents the verdicts on a history as a table. */
export function judgedResult(verdicts: readonly HistoryVerdict[]): Result & { readonly view: View } {
  const rows = verdicts.map((verdict): TableCell[] => [
    { ...label(LABELS[verdict.kind]), tone: TONES[verdict.kind] },
    { text: verdict.property, tone: 'strong' },
    { text: verdict.kind === 'held' ? '' : verdict.why },
  ])
  return {
    view: { kind: 'table', prose: 'verdicts', columns: ['', '', ''], rows },
    note: null,
    verdicts: verdicts.map(({ property, kind }) => ({ property, kind, steps: null })),
  }
}

export function historyOf(session: Session): History {
  const { written } = session
  if (written !== null) {
    if (written.length === 0)
      throw new ScenarioProblem(0, 'the history is empty: write one, such as "history ann write 1 ok"')
    return historyOfEvents(written, isKeyed(written))
  }
  const history = historyOfClients(session.world.clients)
  if (history.length === 0) throw new ScenarioProblem(0, 'no client has sent a request yet')
  return history
}

export function checkersFor(history: History): typeof registerJudges {
  return history.every(({ f }) => f === 'txn') ? transactionJudges : registerJudges
}

/** Runs a checker, converting a `HistoryProblem` to a `ScenarioProblem`. */
function verdictOf(checker: (history: History) => HistoryVerdict, history: History): HistoryVerdict {
  const verdict = catchError(HistoryProblem, () => checker(history))
  if (verdict instanceof HistoryProblem) throw new ScenarioProblem(0, verdict.message)
  return verdict
}
