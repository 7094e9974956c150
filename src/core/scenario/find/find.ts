/** The `find` command, which searches a copy of the run for a violation. */
import { counted, joined, type LocalizableText, label, sentence } from '../../base/text/localizableText.ts'
import { ellipsize } from '../../base/text/text.ts'
import { type Line, linesView, plain, toned } from '../../base/views/view.ts'
import { untriedIn, untriedNotes } from '../../run/untriedFaults.ts'
import type { FaultKind } from '../../world/tolerance.ts'
import { findCounterexample } from '../counterexample.ts'
import { offerWord } from '../prompt/offers.ts'
import { drawAlarm } from '../prompt/outcomeRows.ts'
import { type Command, NOTHING, type Result, type Run, type Session } from '../session.ts'
import { listAllowed } from './allowedFaults.ts'
import { planViolationSearch } from './findViolation.ts'
import { Rehearsal } from './rehearsal.ts'

/** A token takes many rows, and says nothing. */
const MAX_COMMAND_LENGTH = 80

const FAULT_NAMES: { readonly [kind in FaultKind]: LocalizableText } = {
  loss: sentence`lost messages`,
  duplicate: sentence`duplicated messages`,
  crash: sentence`node crashes`,
  partition: sentence`network partitions`,
  pause: sentence`process pauses`,
  drift: sentence`clock drift`,
  delay: sentence`long delays`,
  byzantine: label('lies'),
}

export const find: Command = {
  name: 'find',
  yields: true,
  effect: 'searches',
  usage: 'find',
  says: 'Searches for a run that violates a property, with the faults that the protocol tolerates and those that your run has. Your run stays as it is, and replay enters the result. It gives no verdict, so it is no test.',
  example: 'find',
  ignores: (words) =>
    words.filter(({ text }) => !/^(?:an?|the|bugs?|violations?|counterexample)$/.test(text)),
  run(session) {
    const run = session.current
    const alarm = drawAlarm(run, 0)
    const advice = toned('dim', sentence`Your own run has already done that. Type timeline to see how.`)
    if (alarm.length > 0) return { ...NOTHING, view: linesView(...alarm, advice) }
    const rehearsal = new Rehearsal(session)
    const lines = planViolationSearch(session, rehearsal)
    if (lines !== null) return reportFinding(session, lines)
    const stopped = [plain(sentence`You stopped the search before it found a violation.`)]
    return {
      ...NOTHING,
      view: linesView(...(rehearsal.isCancelled ? stopped : describeEffort(run, rehearsal))),
    }
  },
  complete: () => [],
}

function reportFinding(session: Session, lines: readonly string[]): Result {
  const copy = session.copy()
  copy.onlooker = session.onlooker
  const { view, verdicts } = lines.map((line) => copy.execute(line)).at(-1)!
  const { property } = verdicts.find(({ kind }) => kind === 'broken') ?? { property: '' }
  // A plan that ends in a check is its own counterexample.
  const counterexample = lines.at(-1)!.startsWith('check')
    ? { token: copy.token(), property }
    : findCounterexample(view)
  const origin = toned('dim', describeOrigin(session.current, lines))
  return {
    ...NOTHING,
    view: { kind: 'stack', views: [linesView(origin), view!] },
    ...(counterexample && { counterexample, offers: [offerWord('replay')] }),
  }
}

function describeOrigin({ moments }: Run, [first = '', ...rest]: readonly string[]): LocalizableText {
  if (rest.length === 0 && moments.length > 0)
    return sentence`This continues your run after step ${moments.length}. Type replay to go there.`
  if (rest.length === 0 || first === 'goto 0')
    return sentence`This begins at the start of your cluster. Type replay to go there.`
  if (!first.startsWith('cluster'))
    return sentence`This is another run with your bug. Type replay to go there.`
  return sentence`This needs another cluster: ${ellipsize(first, MAX_COMMAND_LENGTH)}. Type replay to go there.`
}

function describeEffort(run: Run, { passes, totalRuns }: Rehearsal): Line[] {
  const [allowed, kinds] = [listAllowed(run), Object.keys(FAULT_NAMES) as FaultKind[]]
  const name = (some: readonly FaultKind[]): LocalizableText => joined(some.map((kind) => FAULT_NAMES[kind]))
  const tried = kinds.filter((kind) => allowed.includes(kind))
  const untried = kinds.filter((kind) => !allowed.includes(kind))
  const [first, ...others] = passes.filter(({ bound }) => bound.driver === 'simulate').map(untriedIn)
  const absent = first?.filter((fault) => others.every((list) => list.includes(fault))) ?? []
  const states = Math.max(
    0,
    ...passes.map(({ bound }) => (bound.driver === 'explore' ? (bound.worlds ?? 0) : 0)),
  )
  const runs = counted(totalRuns, 'random run')
  return [
    plain(
      tried.length > 0
        ? sentence`No violation in ${runs} with ${name(tried)}.`
        : sentence`No violation in ${runs} without faults.`,
    ),
    ...(states > 0 ? [plain(sentence`A search of ${counted(states, 'state')} found none either.`)] : []),
    ...untriedNotes(absent).map((note) => toned('warn', sentence`! ${note}`)),
    ...(untried.length > 0
      ? [
          toned(
            'warn',
            sentence`Not tried: ${name(untried)}. To add a kind of fault, inject one into your run.`,
          ),
        ]
      : []),
    toned('dim', sentence`That doesn't prove that there is none.`),
  ]
}
