/** Answers `find`, and the bare `replay` that goes to the end of what a search has found. */
import { sentence } from '../../base/text/localizableText.ts'
import { ellipsize } from '../../base/text/text.ts'
import { linesView, plain, toned, type View } from '../../base/views/view.ts'
import type { Session } from '../session.ts'
import { describeSteps } from './describeSteps.ts'
import { planViolationSearch } from './findViolation.ts'
import { offerWord } from './offers.ts'
import { drawAlarm } from './outcomeRows.ts'
import { Rehearsal } from './rehearsal.ts'
import type { Translation } from './translateLine.ts'

/** A token takes many rows, and says nothing. */
const MAX_COMMAND_LENGTH = 80

const latestTokens = new WeakMap<Session, string>()

export function findCounterexample(view: View | null): { token: string; property: string } | undefined {
  if (view?.kind === 'stack') return view.views.map(findCounterexample).find((found) => found !== undefined)
  return view?.kind === 'verdict' && view.token !== null
    ? { token: view.token, property: view.property }
    : undefined
}

export function rememberCounterexample(session: Session, view: View | null): void {
  const found = findCounterexample(view)
  if (found !== undefined) latestTokens.set(session, found.token)
}

/** `translateLine` leaves these words out, because it must be quick. */
export function translateFinding(session: Session, line: string): Translation | null {
  const token = latestTokens.get(session)
  if (token !== undefined && line.trim() === 'replay') return translateReplay(session, token)
  const isFind = /^\s*find(?: an?| the)?(?: bugs?| violations?)?\s*$/.test(line)
  return isFind && session.run !== null ? translateFind(session) : null
}

function translateFind(session: Session): Translation {
  const run = session.current
  const alarm = drawAlarm(run, 0)
  const advice = toned('dim', sentence`Your own run has already done that. Type timeline to see how.`)
  if (alarm.length > 0) return { commands: [], describe: () => linesView(...alarm, advice) }

  const rehearsal = new Rehearsal(session)
  const commands = planViolationSearch(session, rehearsal)
  if (commands === null) {
    const verdict = rehearsal.isCancelled
      ? sentence`You stopped the search before it found a violation.`
      : sentence`No violation in ${rehearsal.totalRuns} random runs with faults. That doesn't prove that there is none.`
    return { commands: [], describe: () => linesView(plain(verdict)) }
  }
  // After `check`, the session's run is the counterexample, and a replayed run has no commands for `fix` to repeat.
  const offers = [
    offerWord(commands.at(-1)!.startsWith('check') ? 'why' : 'replay'),
    offerWord(run.origin.rules.length > 0 && !commands[0]!.startsWith('replay') ? 'fix' : 'undo'),
  ]
  return { commands, describe: ({ view }) => introduceFinding(commands, run.moments.length, view!), offers }
}

/** The search may have rewound or replaced the learner's run, so the answer says what it did. */
function introduceFinding(commands: readonly string[], steps: number, finding: View): View {
  const shown = commands.map((command) => ellipsize(command, MAX_COMMAND_LENGTH)).join(' · ')
  const note =
    commands.length > 1
      ? sentence`Found by: ${shown}. To get your own run back, type undo.`
      : steps > 0
        ? sentence`Found by: ${shown}. It starts after step ${steps} of your run.`
        : sentence`Found by: ${shown}`
  return { kind: 'stack', views: [linesView(toned('dim', note)), finding] }
}

function translateReplay(session: Session, token: string): Translation {
  return { commands: [`replay ${token}`], describe: () => linesView(...describeSteps(session, 0)) }
}
