/**
 * Hybrid logical clocks. Like Lamport timestamps, their timestamps respect happens-before, but they also stay
 * close to physical time (Kulkarni, Demirbas, Madappa, Avva & Leone, Logical Physical Clocks, OPODIS 2014).
 */

import { type AnyProperty, type Observation, property } from '../../world/property.ts'
import { allFaultsExcept } from '../../world/tolerance.ts'
import { clockProtocol } from '../clocks/logicalClocks.ts'
import { assertMillis } from './clockBound.ts'

/** An HLC timestamp: the highest physical time seen so far (`l` in the paper) and a counter (`c`). */
type HybridStamp = {
  readonly ms: number
  readonly count: number
}

export function isBefore(a: HybridStamp, b: HybridStamp): boolean {
  return a.ms === b.ms ? a.count < b.count : a.ms < b.ms
}

type Event = {
  readonly node: string
  readonly sent: string | null
  /** The highest physical clock reading at this event or in its causal past. */
  readonly largestMs: number
}

type ReadingHistory = { readonly events: readonly Event[]; readonly wrong: string | null }

/**
 * Creates an invariant that calls `violation` for each event. The arguments include the physical part of the
 * event's timestamp and the highest clock reading in the event's causal past.
 *
 * Events must be emitted as `{ stamp, sent, heard, readingMs, apartMs }`, where `readingMs` is the node's
 * physical time and `apartMs` is the bound on clock skew.
 */
function readingProperty(
  name: string,
  says: string,
  violation: (stampMs: number, largestMs: number, readingMs: number, apartMs: number) => string | null,
): AnyProperty {
  return property<ReadingHistory>({
    name,
    says,
    first: { events: [], wrong: null },
    see(fold: ReadingHistory, seen: Observation): ReadingHistory {
      if (seen.kind !== 'output' || seen.body.type !== 'event' || fold.wrong !== null) return fold
      const { node, body } = seen
      const readingMs = Number(body['readingMs'])
      const past = fold.events.filter((e) => e.node === node || (e.sent !== null && e.sent === body['heard']))
      const largestMs = Math.max(readingMs, ...past.map((e) => e.largestMs))
      const { ms } = body['stamp'] as HybridStamp
      const why = violation(ms, largestMs, readingMs, Number(body['apartMs']))
      if (why !== null) return { events: [], wrong: `${node} ${why}` }
      const event: Event = { node, sent: body['sent'] as string | null, largestMs }
      // Retain each node's latest event. Also retain every send event, because its message may still arrive.
      const retained = fold.events.filter((e) => e.node !== node || e.sent !== null)
      return { events: [...retained, event].sort(compareEvents), wrong: null }
    },
    judge: { kind: 'always', broken: (fold) => fold.wrong },
  })
}

function compareEvents(a: Event, b: Event): number {
  const [left, right] = [a, b].map(({ node, sent }) => `${node} ${sent ?? ''}`) as [string, string]
  return left < right ? -1 : left > right ? 1 : a.largestMs - b.largestMs
}

/** The paper proves that the physical part of a timestamp is the highest clock reading in its causal past. */
const largestReading = readingProperty(
  'LargestReading',
  'Largest reading: a timestamp holds the highest clock reading in the causal past of its event',
  (ms, largestMs) =>
    ms === largestMs ? null : `stamped ${ms} ms, and the largest reading that it knew of was ${largestMs} ms`,
)

/**
 * A timestamp never lags the local clock, and is ahead of it by at most the maximum skew. This follows from
 * `largestReading`.
 */
const nearTheClock = readingProperty(
  'NearTheClock',
  "Near the clock: a timestamp is never behind its node's clock, and ahead by at most the clock skew",
  (ms, _, readingMs, apartMs) => {
    if (ms < readingMs) return `stamped ${ms} ms when its clock showed ${readingMs} ms`
    return ms <= readingMs + apartMs
      ? null
      : `stamped ${ms} ms when its clock showed ${readingMs} ms; clocks are said to be ${apartMs} ms apart at most`
  },
)

const CONCURRENT_EVENTS = { StrongClockCondition: 'the timestamps also order concurrent events' }

export const hybridClocks = clockProtocol<HybridStamp>({
  name: 'hybrid-clocks',
  source: 'Kulkarni, Demirbas, Madappa, Avva & Leone, Logical Physical Clocks, OPODIS 2014',
  says: 'each event is stamped with the highest known clock reading and a counter',
  clock: {
    zero: () => ({ ms: 0, count: 0 }),
    tick({ ms, count }, _self, now) {
      const readingMs = now()
      return readingMs > ms ? { ms: readingMs, count: 0 } : { ms, count: count + 1 }
    },
    text: ({ ms, count }) => `${ms},${count}`,
    describe: ({ ms, count }) => `clock ${ms} ms, counter ${count}`,
  },
  onHear: (own, heard) => (isBefore(own, heard) ? heard : own),
  before: isBefore,
  extraFields: (ctx) => ({ readingMs: ctx.now(), apartMs: ctx.config['apartMs']! }),
  properties: [largestReading, nearTheClock],
  // The clocks are not persisted. Nothing resynchronizes them either, so their drift must stay below
  // `apartMs` for the seconds of a run.
  tolerates: [
    { faults: allFaultsExcept('crash'), except: CONCURRENT_EVENTS, limits: { driftPpm: 500 } },
    { faults: allFaultsExcept('crash'), except: CONCURRENT_EVENTS, params: { apartMs: 200 } },
  ],
  params: {
    apartMs: { default: 6, says: 'the assumed bound on clock skew' },
  },
  validateParams: ({ apartMs }) => assertMillis('apartMs', apartMs),
  tickMs: 10,
})
