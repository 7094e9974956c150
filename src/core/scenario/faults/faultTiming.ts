/** Reads when a fault happens and how long it lasts, as in `after prepare for 2s`, and injects it accordingly. */
import { joined, sentence } from '../../base/text/localizableText.ts'
import type { Choice, Trigger } from '../../world/choice.ts'
import { healLinksOf, repairOf } from '../../world/faults/repairs.ts'
import { passTime } from '../advance.ts'
import { noteOf } from '../commands/note.ts'
import { parseSelector } from '../commands/selectMessages.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import { NOTHING, noted, type Result, type Session } from '../session.ts'
import { surplusProblem } from '../warnings.ts'
import { endOf, isTime, joinUnits, microsOf } from '../words.ts'
import { listHandledTypes, requireMessageWord } from './messageWords.ts'

export const TIMING_USAGE = '[after|before MESSAGE] [for TIME]'
export const TIMING_HELP =
  'With "for 2s", that time passes, and the fault is repaired. With "after prepare" or "before commit", it is armed for the step in which the node sends, receives or reports that. "after 2s" and "at 2s" arm it for a time.'

const MOMENTS = ['after', 'before', 'at', 'in', 'when', 'once', 'upon']
const SENDING = ['send', 'sends', 'sending', 'sent', 'replies', 'responds', 'answers']
const RECEIVING = ['receive', 'receives', 'receiving', 'received', 'gets', 'getting']
const FILLERS = ['it', 'its', 'has', 'is', 'a', 'first', ...SENDING, ...RECEIVING]

export interface Timing {
  /** The arguments that say what the fault is. */
  readonly target: readonly Word[]
  /** The keyword and the words that say when, or nothing for now. */
  readonly moment: readonly Word[]
  readonly forUs: number
}

/** If the fault has no time of its own, a time at the end is its duration even without `for`. */
export function readTiming(session: Session, args: readonly Word[], hasOwnTime = false): Timing {
  const { names } = session.current.model.cluster
  const words = joinUnits(args).filter(
    ({ text }) => names.includes(text) || !['right', 'just'].includes(text),
  )
  const isKeyword = ({ text }: Word, keywords: readonly string[]): boolean =>
    keywords.includes(text) && !names.includes(text)
  const forAt = words.findIndex((word) => isKeyword(word, ['for']))
  if (forAt >= 0 && words[forAt + 1] === undefined)
    throw new ScenarioProblem(endOf(words), sentence`expected a time such as 500ms or 2s`, '2s')
  const rest = forAt < 0 ? words : words.toSpliced(forAt, 2)
  const momentAt = rest.findIndex((word) => isKeyword(word, MOMENTS))
  const [target, moment] = momentAt < 0 ? [rest, []] : [rest.slice(0, momentAt), rest.slice(momentAt)]
  const endsInTime = forAt < 0 && !hasOwnTime && target.length > 1 && isTime(target.at(-1)!)
  const duration = endsInTime ? target.pop() : forAt < 0 ? undefined : words[forAt + 1]
  const forUs = duration === undefined ? 0 : microsOf(duration)
  if (duration !== undefined && (forUs === 0 || !isTime(duration)))
    throw new ScenarioProblem(
      duration.column,
      sentence`expected a time such as 500ms or 2s, found "${duration.text}"`,
      '2s',
    )
  return { target, moment, forUs }
}

export interface Injection {
  readonly fault: Choice
  /** The node whose messages `after` and `before` refer to, or null for any. */
  readonly node: string | null
}

/** Takes the faults now, and their repairs after the duration, or else arms them. */
export function injectFaults(session: Session, injections: readonly Injection[], timing: Timing): Result {
  const { target, moment, forUs } = timing
  const from = session.current.moments.length
  const column = target[0]?.column
  for (const { fault, node } of injections)
    session.take(
      moment.length === 0
        ? fault
        : { kind: 'arm', fault, trigger: readTrigger(session, moment, node), forUs },
      column,
    )
  const { model, moments } = session.current
  const notes = moments.slice(from).map((step) => noteOf(model, [step]))
  if (moment.length === 0 && forUs > 0) {
    passTime(session, forUs)
    for (const { fault } of injections)
      session.take('links' in fault ? healLinksOf(session.world, fault.links!) : repairOf(fault), column)
  }
  return { ...NOTHING, ...noted(joined(notes, '; ')) }
}

export function completeTiming(session: Session, before: readonly string[]): readonly string[] | null {
  if (before.at(-1) === 'for') return ['500ms', '2s']
  return session.run !== null && ['after', 'before'].includes(before.at(-1) ?? '')
    ? listHandledTypes(session)
    : null
}

function readTrigger(session: Session, [keyword, ...words]: readonly Word[], own: string | null): Trigger {
  const when = ['when', 'once', 'upon'].includes(keyword!.text) ? 'after' : keyword!.text
  const [time] = words
  if (when === 'at' || when === 'in' || (when === 'after' && time !== undefined && isTime(time))) {
    if (time === undefined || !isTime(time))
      throw new ScenarioProblem(
        time?.column ?? endOf([keyword!]),
        sentence`expected a time such as 500ms or 2s`,
        '2s',
      )
    if (words[1] !== undefined) throw surplusProblem(words[1], `${when} TIME`)
    const atUs = microsOf(time) + (when === 'at' ? 0 : session.world.timeUs)
    if (atUs >= session.world.timeUs) return { when: 'at', atUs }
    throw new ScenarioProblem(time.column, sentence`it is already ${session.world.timeUs / 1000} ms`)
  }
  const { names } = session.current.model.cluster
  const has = (verbs: readonly string[]): boolean => words.some(({ text }) => verbs.includes(text))
  const types = listHandledTypes(session)
  const isKept = ({ text }: Word): boolean =>
    names.includes(text) || types.includes(text) || !FILLERS.includes(text)
  const { sender, receiver, party, ordinal, terms } = parseSelector(session.current, words.filter(isKept))
  const [word, surplus = ordinal === undefined ? undefined : time] = terms
  const isAny = party !== undefined && (has(SENDING) || has(RECEIVING))
  if (word === undefined && !isAny)
    throw new ScenarioProblem(
      endOf([keyword!, ...words]),
      sentence`expected the type of a message`,
      types[0] ?? null,
    )
  const known = word === undefined ? null : requireMessageWord(session, word)
  // "After all votes" would otherwise happen after the first.
  const count = words.find(({ text }) => text === 'all' || text === 'every') ?? surplus
  if (count !== undefined) throw surplusProblem(count, `${when} TYPE [from NODE] [to NODE]`)
  const isOwn = own === null || [sender, receiver].includes(undefined) || [sender, receiver].includes(own)
  const node = party ?? (isOwn ? own : null)
  const from = sender ?? (has(SENDING) ? node : null)
  const to = receiver ?? (has(RECEIVING) ? node : null)
  return { when: when === 'after' ? 'after' : 'before', word: known, node, from, to }
}
