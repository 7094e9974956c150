/** The `run`, `step`, `back`, `goto` and `reset` commands, which move forward and backward in time. */
import { sentence } from '../../base/text/localizableText.ts'
import { applyNextDue } from '../../run/due.ts'
import { playNext } from '../../run/playback.ts'
import { advance, passTime, type Scheduler, takeNextDue } from '../advance.ts'
import { awaitableTypes, awaitedAt, countStepsUntil, findAwaited } from '../awaitable.ts'
import { findLeader, isLeaderWord } from '../nodeNames.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import { type Command, NOTHING, type Result, type Session } from '../session.ts'
import { countOf, endOf, joinUnits, microsOf } from '../words.ts'
import { stepsSince } from './note.ts'

const DEFAULT_MS = 500

const ELECTION_FILLERS = ['a', 'the', 'new', 'there', 'is', 'gets', 'has', 'been', 'elected', 'election']

const RANDOM_PICKS = 'pick=random'

export const run: Command = {
  name: 'run',
  aliases: ['wait', 'sleep', 'advance', 'continue'],
  usage: `run TIME | run until OUTPUT [within TIME] [${RANDOM_PICKS}]`,
  says: 'Advances time, delivering messages and firing timers as they become due. Stops after the given time, or at the first output of the given type.',
  shorthands:
    'Without a time, it runs for 500ms. run until reply=TYPE stops when a client receives that reply, and run until leader when a node leads. When a node makes a random choice, run takes the first option. Add pick=random to draw one from the seed.',
  example: 'run 500ms',
  ignores(all) {
    const words = readRunWords(all)
    return words.slice(words[0]?.text !== 'until' ? 1 : words[2]?.text === 'within' ? 4 : 2)
  },
  run(session, all, keyword) {
    const [time, ...rest] = readRunWords(all)
    const next = all.some(({ text }) => text === RANDOM_PICKS) ? playNext : applyNextDue
    if (time?.text === 'until') return runUntil(session, [time, ...rest], next)
    // `sleep 5` means seconds to some people, and milliseconds to others.
    if (keyword.text !== 'run' && /^[\d.]+$/.test(time?.text ?? ''))
      throw new ScenarioProblem(
        time!.column,
        sentence`"${time!.text}" needs a unit: ms, s or min`,
        `${time!.text}s`,
      )
    const from = session.current.moments.length
    passTime(session, time === undefined ? DEFAULT_MS * 1000 : microsOf(time), next)
    return stepsSince(session, from)
  },
  complete(session, before) {
    if (before.length === 0) return ['100ms', '500ms', '1s', 'until']
    if (before.includes(RANDOM_PICKS)) return []
    if (before[0] !== 'until') return before.length === 1 ? [RANDOM_PICKS] : []
    if (before.length === 1) return session.run === null ? [] : awaitableTypes(session.run)
    if (before.length === 2) return ['within', RANDOM_PICKS]
    return before.length === 4 ? [RANDOM_PICKS] : []
  },
}

function readRunWords(all: readonly Word[]): readonly Word[] {
  const words = joinUnits(all.filter(({ text }) => text !== RANDOM_PICKS && text !== 'pick=first'))
  // In `until a new leader is elected`, only one word matters.
  const leader = words.find(({ text }) => isLeaderWord(text))
  const isSentence = words.slice(1).every((word) => word === leader || ELECTION_FILLERS.includes(word.text))
  if (leader && isSentence && ['until', 'for'].includes(words[0]!.text))
    return [{ ...words[0]!, text: 'until' }, leader]
  const first = words.findIndex(({ text }) => !['for', 'the', 'time', 'by'].includes(text))
  // `wait for leader` means `until`.
  if (words[first - 1]?.text === 'for' && /^\D/.test(words[first]!.text))
    return [{ ...words[first - 1]!, text: 'until' }, ...words.slice(first)]
  return first < 0 ? [] : words.slice(first)
}

export const step: Command = {
  name: 'step',
  aliases: ['tick', 'next'],
  usage: 'step [N] | step over | step until TYPE',
  says: 'Executes the next event that is due, or the next N. "step over" executes all events that are due at that instant, and "step until" stops once a message of that type has been sent.',
  example: 'step',
  reads: (words) => (words[0]?.text === 'until' ? 2 : 1),
  run(session, words, keyword) {
    if (words[0]?.text === 'over') return stepOver(session)
    if (words[0]?.text === 'until') return stepUntil(session, words)
    if (keyword.text === 'tick' && words[0] !== undefined)
      throw new ScenarioProblem(
        words[0].column,
        sentence`a tick could be a step or a millisecond, so use step or run`,
      )
    const times = words[0] === undefined ? 1 : countOf(words[0])
    const from = session.current.moments.length
    for (let i = 0; i < times && takeNextDue(session); i++);
    return stepsSince(session, from)
  },
  complete: (_session, before) => (before.length === 0 ? ['over', 'until'] : []),
}

export const back: Command = {
  name: 'back',
  lineEffect: 'rewinds',
  usage: 'back [N]',
  says: 'Undoes the last step, or the last N.',
  example: 'back 2',
  reads: () => 1,
  run(session, words) {
    const steps = words[0] === undefined ? 1 : countOf(words[0])
    const at = session.current.moments.length - steps
    if (at < 0)
      throw new ScenarioProblem(
        words[0]?.column ?? 0,
        sentence`there are only ${session.current.moments.length} steps to undo`,
        String(session.current.moments.length),
      )
    session.goto(at)
    return { ...NOTHING, note: `at step ${at}, ${session.world.timeUs / 1000} ms` }
  },
  complete: () => [],
}

export const goto: Command = {
  name: 'goto',
  lineEffect: 'rewinds',
  usage: 'goto STEP | goto TIME',
  says: 'Rewinds to a step (0 is the start), or to the last step completed by a given time.',
  example: 'goto 3',
  reads: () => 1,
  run(session, words) {
    const word = words[0]
    if (word === undefined)
      throw new ScenarioProblem('goto '.length, 'expected the number of a step, or a time such as 20ms', '0')
    const { moments } = session.current
    const untilUs = /s$/.test(word.text) ? microsOf(word) : null
    const at = untilUs === null ? countOf(word) : moments.findLastIndex(({ timeUs }) => timeUs <= untilUs) + 1
    if (at > moments.length)
      throw new ScenarioProblem(
        word.column,
        sentence`this run has ${moments.length} steps`,
        String(moments.length),
      )
    session.goto(at)
    return { ...NOTHING, note: `at step ${at}, ${session.world.timeUs / 1000} ms` }
  },
  complete: () => [],
}

export const reset: Command = {
  name: 'reset',
  lineEffect: 'rewinds',
  usage: 'reset',
  says: 'Returns this cluster to its start. In a challenge, it discards your moves.',
  example: 'reset',
  ignores: (words) => words.filter(({ text }) => !['the', 'cluster', 'all'].includes(text)),
  run(session) {
    session.goto(0)
    return { ...NOTHING, note: 'at step 0, 0 ms' }
  },
  complete: () => [],
}

function stepUntil(session: Session, words: readonly Word[]): Result {
  const type = words[1]
  const steps = type && countStepsUntil(session.current, type.text)
  if (!steps)
    throw new ScenarioProblem(
      type?.column ?? endOf(words),
      sentence`expected the type of a message that is about to be sent`,
    )
  const from = session.current.moments.length
  for (let i = 0; i < steps; i++) takeNextDue(session)
  return stepsSince(session, from)
}

/** Executes the next scheduled event, and then all other events that are scheduled for the same instant. */
function stepOver(session: Session): Result {
  const from = session.current.moments.length
  if (takeNextDue(session)) advance(session, session.world.timeUs, () => false)
  return stepsSince(session, from)
}

/** Returns whether this is the warning of a `run until` that reached its time limit. */
export function isLate(warning: string): boolean {
  return warning.startsWith('no output ')
}

function runUntil(session: Session, words: readonly Word[], next: Scheduler): Result {
  const [, type, within, time] = words
  if (type === undefined)
    throw new ScenarioProblem(endOf(words), 'expected the type of an output, such as "decide"', 'decide')
  if (within !== undefined && time === undefined)
    throw new ScenarioProblem(endOf(words), sentence`expected a time such as 500ms or 2s`, '500ms')
  const endUs = session.world.timeUs + (time === undefined ? 60_000_000 : microsOf(time))
  const from = session.current.moments.length
  const { model } = session.current
  const awaited = findAwaited(session.current, type.text)
  const awaitsLeader = isLeaderWord(awaited) && !awaitableTypes(session.current).includes(awaited)
  const hasCome = (): boolean =>
    awaitsLeader
      ? findLeader(model, session.world) !== undefined
      : awaitedAt(model, session.current.moments.at(-1)!).includes(awaited)
  const found = (awaitsLeader && hasCome()) || advance(session, endUs, hasCome, next)
  const result = stepsSince(session, from)
  if (found) return result
  return {
    ...NOTHING,
    warnings: [{ column: type.column, message: `no output "${type.text}" came; ${result.note}` }],
  }
}
