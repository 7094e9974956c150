/** Faulty variants of the ID generators. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { idSegments } from './idSegments.ts'
import { snowflake } from './snowflake.ts'

const ofSnowflake = overrideOf(snowflake)
const ofSegments = overrideOf(idSegments)

export const idsVariants: readonly RuleOverride[] = [
  ofSnowflake('timestamp', 'clock', 'the timestamp follows the clock, even backward', (nowMs) => nowMs),
  ofSnowflake('onOverflow', 'wrap', 'the sequence number wraps around within a millisecond', (ms) => ms),
  ofSnowflake('resumeAt', 'clock', 'a restarted generator relies on its clock alone', () => 0),
  ofSnowflake(
    'resumeAt',
    'checkpoint',
    'a restarted generator resumes just after the timestamp at which it last wrote to disk',
    (limitMs, windowMs) => Math.max(0, limitMs - windowMs + 1),
  ),
  ofSnowflake('forceLimit', 'never', 'the limit is written but not synced', () => {}),
  ofSnowflake('workerId', 'same', 'every generator uses worker ID 1', () => 1),
  ofSegments('forceCounter', 'never', 'the database sends a segment before its counter is durable', () => {}),
  ofSegments('isAwaited', 'always', 'a generator accepts every segment that arrives', () => true),
  ofSnowflake.safe(
    'timestamp',
    'capped',
    'the timestamp follows the clock by at most a second per request (safe)',
    (nowMs, lastMs) => Math.max(lastMs, Math.min(nowMs, lastMs + 1000)),
  ),
  ofSegments(
    'isAwaited',
    'any-boot',
    'a generator matches a segment to its request by a number that starts over after a restart',
    (tag, current) => tag.split('.')[1] === current.split('.')[1],
  ),
]
