/** Validates that a value read from a file has the shape of a `Choice`. */

import * as v from 'valibot'
import { objectOf } from '../../base/formats/schema.ts'
import type { Choice } from '../../world/choice.ts'
import { CHOICE_KINDS, type FieldType } from '../../world/choiceKinds.ts'

/**
 * Validates every field that is needed to apply the choice. It is up to `apply` to check that the choice is
 * enabled.
 */
export function isChoice(value: unknown): value is Choice {
  const schema = v.is(KIND, value) ? SCHEMAS.get(value.kind) : undefined
  return schema !== undefined && v.is(schema, value)
}

const KIND = v.looseObject({ kind: v.string() })
const name = v.string()
const nameOrNull = v.nullable(name)
const integer = v.pipe(v.number(), v.integer())
const count = v.pipe(integer, v.minValue(0))
const body = v.looseObject({ type: v.string() })
const rate = v.tuple([v.pipe(integer, v.minValue(1)), v.pipe(integer, v.minValue(1))])
const message = v.looseObject({
  from: name,
  to: name,
  body,
  op: v.nullable(v.looseObject({ client: name, n: count })),
})
const handlerPath = {
  picks: v.optional(v.array(count)),
  crash: v.optional(v.looseObject({ after: count, disk: count })),
  atUs: v.optional(count),
}

const FIELDS: { readonly [type in FieldType]: v.GenericSchema } = {
  name,
  names: v.array(name),
  count,
  integer,
  json: v.custom((value) => value !== undefined),
  disk: v.union([count, v.picklist(['cache', 'lost'])]),
  body,
  bodyOrNull: v.nullable(body),
  message,
  messageOrNull: v.nullable(message),
  rateOrNull: v.nullable(rate),
  optionalRates: v.optional(objectOf(rate)),
  optionalNames: v.optional(v.array(name)),
  choiceOrNull: v.nullable(v.custom((value) => v.is(KIND, value) && value.kind !== 'arm' && isChoice(value))),
  optionalHarm: v.optional(
    v.variant('kind', [
      v.object({ kind: v.literal('duplicate') }),
      v.object({ kind: v.literal('delay'), byUs: count }),
    ]),
  ),
  trigger: v.variant('when', [
    v.object({ when: v.literal('at'), atUs: count }),
    v.object({
      when: v.picklist(['after', 'before']),
      word: nameOrNull,
      node: nameOrNull,
      from: nameOrNull,
      to: nameOrNull,
    }),
  ]),
  picksByNode: objectOf(v.array(count)),
}

const SCHEMAS = new Map(
  Object.entries(CHOICE_KINDS).map(([kind, row]) => {
    const entries: v.ObjectEntries = {
      ...Object.fromEntries(Object.entries(row.fields).map(([field, type]) => [field, FIELDS[type]])),
      ...('runsHandler' in row && handlerPath),
      ...(kind === 'deliver' && { injected: v.optional(v.literal(true)) }),
    }
    return [kind, v.looseObject(entries)]
  }),
)
