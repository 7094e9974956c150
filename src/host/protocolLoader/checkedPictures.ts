/** Validates what the `pictures` of an instructor's protocol return. */

import * as v from 'valibot'
import { memberOf, onlyFieldsOf } from '../../core/base/formats/schema.ts'
import type { CarriedEntries } from '../../core/base/views/scene.ts'
import type { VoteKind } from '../../core/base/views/statePicture.ts'
import type { Hold, Pictures, Tree, Vote } from '../../core/world/pictures.ts'
import { checkedPicture } from './checkedPicture.ts'

const text = v.exactOptional(v.string())
const size = v.pipe(v.number(), v.safeInteger(), v.minValue(1))

const VOTE = onlyFieldsOf<Vote>({
  round: v.string(),
  label: text,
  by: text,
  node: text,
  kind: v.exactOptional(
    memberOf<VoteKind>({ voted: true, stored: true, promised: true, answered: true, refused: true }),
  ),
  value: text,
  reported: text,
  result: text,
  quorum: v.exactOptional(v.union([size, v.array(v.strictObject({ size, of: v.array(v.string()) }))])),
  subject: text,
})

const HOLD = onlyFieldsOf<Hold>({
  text: v.string(),
  untilMs: v.exactOptional(v.pipe(v.number(), v.finite())),
})

const TREE: v.GenericSchema<unknown, Tree> = onlyFieldsOf<Tree>({
  label: v.string(),
  value: text,
  note: text,
  from: text,
  children: v.exactOptional(v.array(v.lazy(() => TREE))),
})

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0))

const CARRIED = onlyFieldsOf<CarriedEntries>({
  start: count,
  entries: v.array(v.object({ text: v.string(), term: v.exactOptional(count) })),
  afterTerm: v.exactOptional(count),
})

/** Each function throws `RangeError`, naming the first invalid field, if the result has the wrong shape. */
export const CHECKED_PICTURES: {
  readonly [Name in keyof Pictures]-?: (result: unknown) => ReturnType<NonNullable<Pictures[Name]>>
} = {
  votes: (result) => validate(v.array(VOTE), result, 'a list of votes'),
  holds: (result) => validate(v.array(HOLD), result, 'a list of { text, untilMs }'),
  tree: (result) => validate(v.nullable(TREE), result, 'a tree or null'),
  log: (result) => (result === null ? null : (checkedPicture({ log: result }).log ?? null)),
  carries: (result) => validate(v.nullable(CARRIED), result, '{ start, entries } or null'),
}

function validate<T>(schema: v.GenericSchema<unknown, T>, value: unknown, wanted: string): T {
  const result = v.safeParse(schema, value)
  if (result.success) return result.output
  const path = v.getDotPath(result.issues[0])
  throw new RangeError(path === null ? `return ${wanted}` : `invalid field "${path}" in ${wanted}`)
}
