/** Flawed rules for commit wait and for hybrid clocks. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import type { HybridStamp } from './hybridClocks.ts'

const commitWait = overrideOf('commit-wait')
const hybridClocks = overrideOf('hybrid-clocks')

export const flawedDates: readonly RuleOverride[] = [
  commitWait('date', 'reading', 'the date of a write is the time on the clock', (nowMs: number) => nowMs),
  commitWait('shownAfterMs', 'at-once', 'a write is shown at once', () => Number.NEGATIVE_INFINITY),
  commitWait(
    'shownAfterMs',
    'own-clock',
    'a write is shown as soon as its date is past by the clock that gave it',
    (dateMs: number) => dateMs,
  ),
  commitWait('mayRead', 'at-once', 'a read does not wait until the write may be shown', () => true),
  hybridClocks('onHear', 'ignore', 'a receiver ignores the stamp of a message', (own: HybridStamp) => own),
  hybridClocks(
    'tick',
    'reading',
    'a stamp is the time on the clock',
    (_own: HybridStamp, _self: string, now: () => number) => ({ ms: now(), count: 0 }),
  ),
  hybridClocks(
    'tick',
    'count-in-time',
    'a stamp counts events as milliseconds if the clock has not moved',
    ({ ms }: HybridStamp, _self: string, now: () => number) => ({ ms: Math.max(now(), ms + 1), count: 0 }),
  ),
]
