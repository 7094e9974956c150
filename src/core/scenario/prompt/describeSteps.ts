/** Says what happened in the steps that one line has taken. */
import { sentence } from '../../base/text/localizableText.ts'
import { type Line, toned } from '../../base/views/view.ts'
import { dueInOrder } from '../../run/due.ts'
import type { Run, Session } from '../session.ts'
import { listVerbs, writeExample } from '../verbs/verbs.ts'
import { chooseRows, countRows, drawRows, MAX_ROWS } from './eventRows.ts'
import { listEvents, sortByRarity } from './events.ts'
import { identifyEvent } from './mergeEvents.ts'
import { drawAlarm, drawReply, findAnswered } from './outcomeRows.ts'
import type { RunEvent } from './runEvent.ts'
import { listChanges } from './variables.ts'

/** An event that also occurred within this many earlier steps is routine, like a heartbeat. */
const RECENT_STEPS = 60
const MAX_REPLIES = 3

/** Describes the steps from index `from` on, in at most `maxRows` rows. */
export function describeSteps(session: Session, from: number, maxRows = MAX_ROWS): Line[] {
  const run = session.current
  const steps = run.moments.slice(from)
  // The line that cuts links describes the network that results.
  const isCut = steps.at(-1)?.choice.kind === 'cut' && session.world.armed === run.worlds.at(-2)?.armed
  const events = listEvents(run.model, isCut ? steps.slice(0, -1) : steps, session.world.wire)
  const outcomes = [...drawReplies(run, from).slice(-MAX_REPLIES), ...drawAlarm(run, from)]
  if (events.length + outcomes.length === 0) return isCut ? [] : [explainSilence(session)]
  const room = Math.max(1, maxRows - countRows(outcomes))
  if (events.length < room && steps.length === 1) return [...drawRows(addChanges(run, events)), ...outcomes]
  if (events.length <= room) return [...drawRows(events), ...outcomes]

  const news = omitRoutine(run, from, events)
  const worthShowing = news.length > 0 ? news : events.filter(({ isInFlight }) => !isInFlight)
  const hasFooter = outcomes.length === 0 && steps.length > 1 && room > 1
  const rank = (some: readonly RunEvent[]): RunEvent[] => sortByRarity(run, some)
  const headlines = [
    ...worthShowing.filter(({ kind }) => kind === 'fault').slice(-2),
    ...rank(worthShowing.filter(({ kind }) => kind === 'output')).slice(0, 1),
  ]
  const rows = chooseRows(worthShowing, hasFooter ? room - 1 : room, { headlines, rank })
  const now = Math.round(session.world.timeUs / 1000)
  const footer = toned('dim', sentence`It is now ${now} ms. Type timeline to see all ${steps.length} steps.`)
  return [...drawRows(rows), ...(hasFooter ? [footer] : []), ...outcomes]
}

/** Returns a row for each reply that a client got in the steps from `from` on. */
export function drawReplies(run: Run, from: number, end = run.moments.length): Line[] {
  return run.moments.slice(from, end).flatMap((step) => {
    const operation = findAnswered(run, step)
    return operation === undefined ? [] : [drawReply(run.model, step, operation, null)]
  })
}

/** A node that announces nothing may still have changed, as when it holds a message back. */
function addChanges(run: Run, events: readonly RunEvent[]): readonly RunEvent[] {
  const [cause, ...effects] = events
  if (cause === undefined || cause.kind === 'fault' || effects.some(({ kind }) => kind === 'output'))
    return events
  const [node = ''] = cause.kind === 'timer' ? cause.from : cause.to
  const changes = run.model.cluster.names.includes(node) ? listChanges(run, node) : []
  if (changes.length === 0) return events
  return [
    cause,
    {
      ...cause,
      kind: 'output',
      from: [node],
      to: [],
      says: null,
      bodies: [{ kind: '', type: '', parts: ['', ...changes] }],
    },
    ...effects,
  ]
}

function omitRoutine({ model, moments }: Run, from: number, events: readonly RunEvent[]): RunEvent[] {
  const recent = listEvents(model, moments.slice(Math.max(0, from - RECENT_STEPS), from))
  const identify = (event: RunEvent): string => `${identifyEvent(event)} ${event.from} ${event.lostTo}`
  const known = new Set(recent.filter(({ kind }) => kind === 'message' || kind === 'timer').map(identify))
  return events.filter((event) => !known.has(identify(event)))
}

function explainSilence(session: Session): Line {
  const [next] = dueInOrder(session.world)
  const now = Math.round(session.world.timeUs / 1000)
  if (next !== undefined && next.dueUs > session.world.timeUs)
    return toned(
      'dim',
      sentence`It is now ${now} ms. The next event is due at ${Math.ceil(next.dueUs / 1000)} ms.`,
    )
  const [verb] = listVerbs(session)
  if (verb === undefined) return toned('dim', sentence`It is now ${now} ms, and nothing is left to happen.`)
  return toned(
    'dim',
    sentence`It is now ${now} ms. Nothing happens without a request, such as: ${`send ${writeExample(session.current, verb)}`}`,
  )
}
