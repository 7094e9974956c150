/** Gives commands that have already been played the rows that a prompt prints, such as those of a notebook's cell. */
import { data } from '../../base/text/localizableText.ts'
import { type Line, toned } from '../../base/views/view.ts'
import { REPLACES_RUN, REWINDS } from '../lines/script.ts'
import type { Result, Run, Session } from '../session.ts'
import { describeCall, describeEnding, drawOpenRequest } from '../verbs/describeCall.ts'
import { isAnsweredWithoutFaults } from '../verbs/makeCall.ts'
import type { Call } from '../verbs/parseCall.ts'
import { findVerb } from '../verbs/verbs.ts'
import { describePartition, drawWarnings } from './describeResult.ts'
import { describeSteps } from './describeSteps.ts'
import { countRows, MAX_ROWS } from './eventRows.ts'
import { findAnswered } from './outcomeRows.ts'
import { describePass } from './verdict.ts'

export interface FinishedCommand {
  readonly words: readonly string[]
  readonly result: Result
  /** The number of steps that the run had afterward. */
  readonly steps: number
}

/**
 * `session` is as the commands left it, and `from` is the number of steps that it had before them. Returns null if one of
 * them has printed more than a pass, because rows can't replace a search's report, a violation or a picture.
 */
export function describeCommands(
  session: Session,
  from: number,
  commands: readonly FinishedCommand[],
): Line[] | null {
  const { run } = session
  const printsMore = ({ words, result }: FinishedCommand): boolean =>
    result.view !== null && result.answer === undefined && !isPass(words, result)
  if (run === null || commands.some(printsMore)) return null
  // The steps before the last new run or rewind are gone.
  const restart = commands.findLastIndex(
    ({ words, result }) =>
      REPLACES_RUN.test(words.join(' ')) ||
      REWINDS.test(words[0]!) ||
      (result.answer !== undefined && !isVerb(words)),
  )
  let start = commands[restart]?.steps ?? from
  const rows = splitAfterRequests(commands.slice(restart + 1)).flatMap((stretch) => {
    const [before, after] = [start, stretch.at(-1)!.steps]
    start = after
    return isVerb(stretch[0]!.words)
      ? listAnswer(stretch[0])
      : describeStretch(rewind(session, after), before, stretch)
  })
  const { protocol, cluster } = run.model
  const isBareCluster = rows.length === 0 && commands[restart]?.words[0] === 'cluster'
  const held = commands.flatMap(({ result }) => result.verdicts.map(({ property }) => property))
  return [
    ...(isBareCluster ? [toned('dim', data(`${protocol.name}: ${cluster.names.join(' ')}`))] : []),
    ...listAnswer(commands[restart]),
    ...rows,
    ...(held.length > 0 ? [toned('good', describePass([...new Set(held)]))] : []),
    // A notebook adds the warnings by itself.
    ...commands.flatMap(({ result: { cautions = [] } }) => drawWarnings({ cautions })),
  ]
}

function isVerb([name]: readonly string[]): boolean {
  return name === 'VERB' || name === 'send'
}

/** A verb, or a line that repeats the run, has described itself. */
function listAnswer(command: FinishedCommand | undefined): readonly Line[] {
  return command?.result.answer?.kind === 'lines' ? command.result.answer.lines : []
}

function isPass([name]: readonly string[], { verdicts }: Result): boolean {
  const isLook = name === 'check' || name === 'expect'
  return isLook && verdicts.length > 0 && verdicts.every(({ kind }) => kind === 'held')
}

/** A stretch is a verb, or ends with a request and the `run` commands that follow it. */
function splitAfterRequests(commands: readonly FinishedCommand[]): FinishedCommand[][] {
  const stretches: FinishedCommand[][] = []
  for (const command of commands) {
    const last = stretches.at(-1)
    const isOwn = isVerb(command.words) || (last !== undefined && isVerb(last[0]!.words))
    if (last === undefined || isOwn || (isCall(last) && command.words[0] !== 'run')) stretches.push([command])
    else last.push(command)
  }
  return stretches
}

function isCall(stretch: readonly FinishedCommand[]): boolean {
  return stretch.at(-1)!.words[0] === 'run' && findLastAction(stretch)?.words[0] === 'request'
}

function findLastAction(stretch: readonly FinishedCommand[]): FinishedCommand | undefined {
  return stretch.findLast(({ words }) => words[0] !== 'run')
}

/** Returns true if the latest request was answered before the run's last step. */
function hasRunPastReply(run: Run): boolean {
  const { from: client } = run.moments.findLast(({ choice }) => choice.kind === 'request')!.sent[0]!
  const isOpen = run.worlds.at(-1)!.clients[client]!.at(-1)!.outcome === 'open'
  return !isOpen && findAnswered(run, run.moments.at(-1)!)?.client !== client
}

function rewind(session: Session, steps: number): Session {
  if (steps === session.current.moments.length) return session
  const copy = session.copy()
  copy.goto(steps)
  return copy
}

function describeStretch(session: Session, from: number, stretch: readonly FinishedCommand[]): Line[] {
  const run = session.current
  const { words, result } = stretch.at(-1)!
  const verb = isCall(stretch) ? findVerb(session, findLastAction(stretch)!.words[3]!) : undefined
  if (verb !== undefined && !hasRunPastReply(run)) {
    const call: Call = { verb, node: null, fields: new Map(), isSendOnly: false, caveat: null }
    const outcome = { setting: null, expectsReply: isAnsweredWithoutFaults(session, call) }
    return describeCall(run, from, outcome, describeEnding(run, call, outcome))
  }
  if (run.moments.length === from && words[0] !== 'run' && words[0] !== 'step') return []
  const ending = [
    ...(words[0] === 'partition' ? [toned('fault', describePartition(run, result))] : []),
    ...(words[0] === 'run' ? drawOpenRequest(run) : []),
  ]
  return [...describeSteps(session, from, MAX_ROWS - countRows(ending)), ...ending]
}
