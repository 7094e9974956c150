/** Finds the points in a handler at which a crash can do the most damage. */
import type { Effect, Event } from '../../../core/node/node.ts'

export interface RiskyPoint {
  /** The number of effects that happen before the crash. */
  readonly after: number
  /** Identifies the point across calls of the handler, such as `vote: sync after 1 of 2 syncs`. */
  readonly name: string
}

/** Returns the points at which a handler has revealed or synced something, although another sync follows. */
export function riskyPoints(event: Event, effects: readonly Effect[]): RiskyPoint[] {
  const lastSync = effects.findLastIndex(({ kind }) => kind === 'sync')
  const points: RiskyPoint[] = []
  let synced = 0
  for (let i = 0; i < lastSync; i++) {
    const { kind } = effects[i]!
    if (kind === 'sync') synced++
    else if (kind !== 'send' && kind !== 'output') continue
    const syncs = effects.filter((effect) => effect.kind === 'sync').length
    const place = `${kind} after ${Math.min(synced, MAX_SYNCS)} of ${Math.min(syncs, MAX_SYNCS)} syncs`
    points.push({ after: i + 1, name: `${handlerName(event)}: ${place}` })
  }
  return points
}

/** A handler that syncs in a loop would otherwise have new points for every length of the loop. */
const MAX_SYNCS = 6

function handlerName(event: Event): string {
  if (event.kind === 'start') return 'start'
  return event.kind === 'timer' ? `timer ${event.timer}` : event.body.type
}
