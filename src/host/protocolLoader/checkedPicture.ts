/** Validates the picture that a node of an instructor's protocol returns. */
import * as v from 'valibot'
import { onlyFieldsOf } from '../../core/base/formats/schema.ts'
import type { LiveRecord } from '../../core/base/views/liveView.ts'
import type { NodePicture, PictureEntry } from '../../core/node/picture.ts'

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0))

const PICTURE = onlyFieldsOf<NodePicture>({
  status: v.exactOptional(v.string()),
  leads: v.exactOptional(v.boolean()),
  term: v.exactOptional(count),
  waits: v.exactOptional(v.boolean()),
  isStopped: v.exactOptional(v.boolean()),
  details: v.exactOptional(v.record(v.string(), v.string())),
  inMemory: v.exactOptional(v.string()),
  expiresMs: v.exactOptional(v.pipe(v.number(), v.finite())),
  log: v.exactOptional(
    v.array(
      v.nullable(
        onlyFieldsOf<PictureEntry>({
          text: v.string(),
          term: v.exactOptional(count),
          committed: v.exactOptional(v.boolean()),
        }),
      ),
    ),
  ),
  logStart: v.exactOptional(count),
  values: v.exactOptional(v.record(v.string(), v.nullable(v.union([v.string(), v.number(), v.boolean()])))),
  records: v.exactOptional(
    v.array(
      onlyFieldsOf<LiveRecord>({
        key: v.string(),
        value: v.nullable(v.string()),
        version: onlyFieldsOf<LiveRecord['version']>({ at: v.number(), by: v.string() }),
      }),
    ),
  ),
  ring: v.exactOptional(
    v.array(
      onlyFieldsOf<NonNullable<NodePicture['ring']>[number]>({
        at: v.pipe(v.number(), v.minValue(0), v.ltValue(1)),
        owner: v.string(),
      }),
    ),
  ),
})

/** Throws `RangeError`, naming the first invalid field, if the value is not a `NodePicture`. */
export function checkedPicture(value: unknown): NodePicture {
  const result = v.safeParse(PICTURE, value)
  if (result.success) return result.output
  const path = v.getDotPath(result.issues[0])
  throw new RangeError(path === null ? 'return an object' : `invalid field "${path}"`)
}
