/** The `run`, `step`, `fire`, `back` and `goto` commands, which move forward and backward in time. */
import { sentence } from '../../base/text/localizableText.ts'
import { applyNextDue } from '../../run/due.ts'
import { playNext } from '../../run/playback.ts'
import type { Choice } from '../../world/choice.ts'
import { awaitableTypes, awaitedAt } from '../awaitable.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import { type Command, NOTHING, type Result, type Session } from '../session.ts'
import { positional } from '../warnings.ts'
import { countOf, endOf, jsonOf, millisOf, nearest, oneOf, setting } from '../words.ts'
import { readHandlerPath } from './deliver.ts'
import { nodeOf, nodesWhere } from './faults.ts'
import { isMoveNumber, moveAt } from './messages.ts'
import { stepsSince, takeStep } from './note.ts'

const DEFAULT_MS = 500
const MAX_STEPS = 10_000

const RANDOM_PICKS = 'pick=random'

/** Applies the next event that is due, and decides the results of its handler's `ctx.pick` calls. */
type Scheduler = typeof playNext

export const run: Command = {
  name: 'run',
  usage: `run TIME | run until OUTPUT [within TIME] [${RANDOM_PICKS}]`,
  says: 'Advances time, delivering messages and firing timers as they become due. Stops after the given time, or at the first output of the given type.',
  shorthands:
    'Without a time, it runs for 500ms. run until reply=TYPE stops when a client receives that reply. When a node makes a random choice, run takes the first option. Add pick=random to draw one from the seed.',
  example: 'run 500ms',
  ignores(all) {
    const words = withoutRandomPicks(all)
    return words.slice(words[0]?.text !== 'until' ? 1 : words.length === 3 ? 2 : 4)
  },
  run(session, all) {
    const words = withoutRandomPicks(all)
    const next = words.length < all.length ? playNext : applyNextDue
    if (words[0]?.text === 'until') return runUntil(session, words, next)
    const endUs = session.world.timeUs + (words[0] === undefined ? DEFAULT_MS : millisOf(words[0])) * 1000
    const from = session.current.moments.length
    advance(session, endUs, () => false, next)
    if (session.world.timeUs < endUs) session.take({ kind: 'wait', untilUs: endUs })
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

function withoutRandomPicks(words: readonly Word[]): readonly Word[] {
  return words.filter(({ text }) => text !== RANDOM_PICKS)
}

export const step: Command = {
  name: 'step',
  usage: 'step [N] | step over',
  says: 'Executes the next event that is due, or the next N. "step over" executes all events that are due at that instant.',
  example: 'step',
  reads: () => 1,
  run(session, words) {
    if (words[0]?.text === 'over') return stepOver(session)
    const times = words[0] === undefined ? 1 : countOf(words[0])
    const from = session.current.moments.length
    for (let i = 0; i < times && oneStep(session, Number.POSITIVE_INFINITY); i++);
    return stepsSince(session, from)
  },
  complete: (_session, before) => (before.length === 0 ? ['over'] : []),
}

export const fire: Command = {
  name: 'fire',
  usage: 'fire NODE TIMER [ARGUMENT] [crash=EFFECTS]',
  says: 'Fires an armed timer early.',
  example: 'fire tm votes',
  shorthands: '"fire 3" selects a timer by its number in "show moves".',
  ignores: (words) => positional(words).slice(3),
  run(session, words) {
    const timer = findTimer(session, words)
    const handlerPath = readHandlerPath(words.filter((word) => setting(word) !== null))
    return takeStep(session, { ...timer, ...handlerPath }, words)
  },
  complete(session, before) {
    if (session.run === null) return []
    if (before.length === 0) return nodesWhere(session, ({ timers }) => timers.length > 0)
    return before.length === 1 ? (session.world.nodes[before[0]!]?.timers ?? []).map((t) => t.timer) : []
  },
}

/** Returns the armed timer that the arguments select, by its number or by its node and name. */
function findTimer(session: Session, words: readonly Word[]): Extract<Choice, { kind: 'fire' }> {
  if (isNumbered(words)) {
    const { text, column } = words[0]!
    const move = moveAt(session, { text, column })
    if (move.kind === 'fire') return move
    throw new ScenarioProblem(column, sentence`move ${text} is a message, not a timer`, `deliver ${text}`)
  }
  const node = nodeOf(session, words)
  const armed = session.world.nodes[node]!.timers
  const [, timer, arg] = positional(words)
  const names = armed.map((t) => t.timer)
  const name = oneOf(timer, names, `armed timer of ${node}`, endOf(words))
  const found = armed.find((t) => t.timer === name && (arg === undefined || t.arg === jsonOf(arg.text)))
  if (found !== undefined) return { kind: 'fire', node, timer: found.timer, arg: found.arg }
  const args = armed.map((t) => String(t.arg))
  throw new ScenarioProblem(
    arg!.column,
    sentence`${name} is not armed for "${arg!.text}"`,
    nearest(arg!.text, args),
  )
}

function isNumbered(words: readonly Word[]): boolean {
  return isMoveNumber(words[0]?.text ?? '') && positional(words).length === 1
}

export const back: Command = {
  name: 'back',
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
  usage: 'goto STEP | goto TIME',
  says: 'Rewinds to a step (0 is the start), or to the last step completed by a given time.',
  example: 'goto 3',
  reads: () => 1,
  run(session, words) {
    const word = words[0]
    if (word === undefined)
      throw new ScenarioProblem('goto '.length, 'expected the number of a step, or a time such as 20ms', '0')
    const { moments } = session.current
    const untilUs = /s$/.test(word.text) ? Math.round(millisOf(word) * 1000) : null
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

/** Executes the next scheduled event, and then all other events that are scheduled for the same instant. */
function stepOver(session: Session): Result {
  const from = session.current.moments.length
  if (oneStep(session, Number.POSITIVE_INFINITY)) advance(session, session.world.timeUs, () => false)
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
  if (within !== undefined && within.text !== 'within')
    throw new ScenarioProblem(within.column, sentence`expected "within", found "${within.text}"`, 'within')
  const endUs = session.world.timeUs + (time === undefined ? 60_000 : millisOf(time)) * 1000
  const from = session.current.moments.length
  const hasCome = () => awaitedAt(session.current.model, session.current.moments.at(-1)!).includes(type.text)
  const found = advance(session, endUs, hasCome, next)
  const result = stepsSince(session, from)
  if (found) return result
  return {
    ...NOTHING,
    warnings: [{ column: type.column, message: `no output "${type.text}" came; ${result.note}` }],
  }
}

/**
 * Executes every event scheduled up to `endUs`, calling `stop` after each one. Stops early and returns true
 * if `stop` returns true.
 */
function advance(session: Session, endUs: number, stop: () => boolean, next?: Scheduler): boolean {
  for (let i = 0; oneStep(session, endUs, next); i++) {
    if (stop()) return true
    if (i === MAX_STEPS)
      throw new ScenarioProblem(
        0,
        sentence`${MAX_STEPS} steps, and events are still due: run for a shorter time`,
      )
  }
  return false
}

function oneStep(session: Session, untilUs: number, next: Scheduler = applyNextDue): boolean {
  const applied = next(session.current.model, session.world, untilUs)
  if (applied === null) return false
  session.push(applied.world, applied.moment)
  return true
}
