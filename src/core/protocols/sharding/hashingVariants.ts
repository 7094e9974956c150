/** Faulty variants of the hash ring and of Redis Cluster's slot migration. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { firstPointFrom, preferenceList, wrapIndex } from './hashRing.ts'
import { hashSlots } from './hashSlots.ts'
import { keyPlacement } from './keyPlacement.ts'

const ring = overrideOf(keyPlacement)
const slots = overrideOf(hashSlots)

export const hashingVariants: readonly RuleOverride[] = [
  ring('next', 'no-wrap', 'a key after the last point of the ring has no node', (index, size) =>
    index < size ? index : null,
  ),
  ring(
    'copies',
    'next-points',
    'a key is stored at the next points clockwise, even if they belong to the same node',
    (points, at, count) =>
      Array.from(
        { length: count },
        (_, i) => points[wrapIndex(firstPointFrom(points, at) + i, points.length)]!.owner,
      ),
  ),
  ring(
    'copies',
    'opposite',
    'the second replica of a key is stored at the opposite position of the ring',
    (points, at, count) =>
      Array.from({ length: count }, (_, i) => preferenceList(points, (at + i * 2 ** 31) % 2 ** 32, 1)[0]!),
  ),
  slots('onMoved', 'computed', 'a client treats MOVED as if the key did not exist', () => null),
  slots.safe(
    'askIsMoved',
    'always',
    'a client treats ASK like MOVED and changes its table (safe as long as that server redirects it again)',
    () => true,
  ),
  slots.safe(
    'servesImporting',
    'always',
    'a server answers for a slot before all its keys have arrived (safe as long as only redirected clients ask it)',
    () => true,
  ),
  slots(
    'servesHalf',
    'always',
    'a server responds to a multi-key command with only the keys that it has',
    () => true,
  ),
]
