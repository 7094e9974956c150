/** Lets time pass in a session, by taking the events that are due. */
import { sentence } from '../base/text/localizableText.ts'
import { applyNextDue } from '../run/due.ts'
import type { playNext } from '../run/playback.ts'
import { ScenarioProblem } from './problem.ts'
import type { Session } from './session.ts'

const MAX_STEPS = 10_000

/** Applies the next event that is due, and decides the results of its handler's `ctx.pick` calls. */
export type Scheduler = typeof playNext

export function passTime(session: Session, spanUs: number, next?: Scheduler): void {
  const endUs = session.world.timeUs + spanUs
  advance(session, endUs, () => false, next)
  if (session.world.timeUs < endUs) session.take({ kind: 'wait', untilUs: endUs })
}

/**
 * Executes every event scheduled up to `endUs`, calling `stop` after each one. Stops early and returns true
 * if `stop` returns true.
 */
export function advance(session: Session, endUs: number, stop: () => boolean, next?: Scheduler): boolean {
  for (let i = 0; takeNextDue(session, endUs, next); i++) {
    if (stop()) return true
    if (i === MAX_STEPS)
      throw new ScenarioProblem(
        0,
        sentence`${MAX_STEPS} steps, and events are still due: run for a shorter time`,
      )
  }
  return false
}

/** Returns false if nothing is due by then. */
export function takeNextDue(
  session: Session,
  untilUs = Number.POSITIVE_INFINITY,
  next: Scheduler = applyNextDue,
): boolean {
  const applied = next(session.current.model, session.world, untilUs)
  if (applied === null) return false
  session.push(applied.world, applied.moment)
  return true
}
