/** Draws the counterexample of a stage, as the author of the answer should see it. */
import type { Race, RaceEvent } from '../../core/base/app/race.ts'
import type { RaceView } from '../../core/base/app/raceView.ts'
import { wordDuration } from '../../core/base/app/wordDuration.ts'
import { sentence } from '../../core/base/text/localizableText.ts'
import { drawRace } from '../../core/draw/race/drawRace.ts'
import { foldRows } from '../../core/draw/race/excerpt.ts'
import { STAGES_FILE } from '../../host/app/exerciseNames.ts'
import type { CheckFailure } from '../../library/kit/failure/checkFailure.ts'
import { findOwnPlace } from './findOwnPlace.ts'

/** A longer picture keeps half as many rows at either end. */
const MAX_ROWS = 40
/** A check needs a request, so a stage in which only workers run has an empty one of this name. */
const IDLE_REQUEST = 'nobody'

export function showRace(race: Race, isScripted: boolean): Pick<CheckFailure, 'race' | 'faults'> {
  const shown = isScripted ? dropIdleRounds(race.events) : race.events
  const events = shown.map((event) => ({
    ...showAsTime(hideIdleRequest(event)),
    place: findOwnPlace(event.place, null),
  }))
  const delay = measureRetryDelay(race.events)
  const pause = delay > 0 ? [sentence`a pause of ${wordDuration(delay)} before the retry`] : []
  return {
    race: foldMiddle(drawRace({ ...race, events, needs: [...race.needs, ...pause] }, true)),
    faults: events.flatMap(({ kind }) => (kind === 'crash' ? 'crash' : kind === 'timeout' ? 'loss' : [])),
  }
}

/** A script ends with several rounds that change nothing, however late they come. One of them shows that well enough. */
function dropIdleRounds(events: readonly RaceEvent[]): readonly RaceEvent[] {
  if (events.at(-1)?.kind !== 'rest') return events
  const lastChange = events.findLastIndex(({ kind }) =>
    ['write', 'timeout', 'crash', 'return'].includes(kind),
  )
  const [, secondWait] = events.flatMap(({ kind }, i) => (kind === 'time' && i > lastChange ? i : []))
  return events.slice(0, secondWait)
}

/** Replaces the event by one that has no row, because other events refer to each other by position. */
function hideIdleRequest(event: RaceEvent): RaceEvent {
  if (event.kind !== 'return' || event.actor !== IDLE_REQUEST) return event
  return { step: event.step, actor: event.actor, place: null, kind: 'start', matters: false }
}

/** To the answer, a sleep of the stage is only time that passes. */
function showAsTime(event: RaceEvent): RaceEvent {
  if (event.kind !== 'wake' || event.place?.file !== STAGES_FILE) return event
  return { step: event.step, actor: null, place: null, kind: 'time', ms: event.ms, isPause: false }
}

/** The search lets a client retry at any time without spending a pause, although a task may promise a prompt retry. */
function measureRetryDelay(events: readonly RaceEvent[]): number {
  const retrying = new Set<string | null>()
  let delay = 0
  for (const event of events) {
    if (event.kind === 'retry') retrying.add(event.actor)
    if (event.kind === 'start') retrying.delete(event.actor)
    if (event.kind === 'time' && !event.isPause && retrying.size > 0) delay += event.ms
  }
  return delay
}

function foldMiddle(view: RaceView): RaceView {
  if (view.rows.length <= MAX_ROWS) return view
  return foldRows(view, new Set([...view.rows.keys()].slice(MAX_ROWS / 2, -MAX_ROWS / 2)))
}
