/** Resolves `--queue` to a queue address specific to this build and course. */

import { createHash } from 'node:crypto'
import { gradingVersion, kitVersion } from '../../../src/exercises/format/gradingVersion.ts'
import { placeOf } from '../../../src/host/queue/openRedis.ts'
import type { QueueAddress } from '../../../src/host/queue/queueAddress.ts'
import { listExercises } from '../../course/exercises/listExercises.ts'
import type { Io } from '../command.ts'

/** Returns the queue address. Throws `QueueProblem` if `url` is not a Redis URL. */
export function queueOf({ versions }: Pick<Io, 'versions'>, url: string): QueueAddress {
  placeOf(url)
  const hash = createHash('sha256').update(kitVersion())
  for (const exercise of listExercises()) hash.update(exercise.id).update(gradingVersion(exercise))
  return { url, program: versions.split(',')[0]!, build: hash.digest('hex').slice(0, 12) }
}
