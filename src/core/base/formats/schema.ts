/**
 * Schemas for objects with arbitrary keys. Valibot's own schemas drop keys such as `constructor` and accept
 * arrays.
 */

import * as v from 'valibot'
import { isRecord } from '../collections.ts'
import type { Marking } from '../text/localizableText.ts'

type AnyObject = { readonly [key: string]: unknown }

/** A schema for any non-null object that isn't an array. */
export const anyObject = v.custom<AnyObject>(isRecord)

/** Returns a schema for an object whose values all match `schema`. */
export function objectOf<T>(
  schema: v.GenericSchema<unknown, T>,
): v.GenericSchema<unknown, { readonly [key: string]: T }> {
  return v.pipe(
    anyObject,
    v.check((all) => Object.values(all).every((one) => v.is(schema, one))),
    v.transform((all) =>
      Object.fromEntries(Object.entries(all).map(([key, one]) => [key, v.parse(schema, one)])),
    ),
  )
}

/** One schema for each field of `T`. Optional fields need one too, so that a new field can't be forgotten. */
export type FieldSchemas<T> = { readonly [K in keyof Required<T>]: v.GenericSchema<unknown, T[K]> }

/** Returns a schema for `T` that accepts further fields, which a later release may have added. */
export function fieldsOf<T>(fields: FieldSchemas<T>): v.GenericSchema<unknown, T> {
  return v.looseObject(fields) as unknown as v.GenericSchema<unknown, T>
}

/** Returns a schema for `T` that rejects any other field. */
export function onlyFieldsOf<T>(fields: FieldSchemas<T>): v.GenericSchema<unknown, T> {
  return v.strictObject(fields) as unknown as v.GenericSchema<unknown, T>
}

/** Returns a schema for a union of strings. The members are given as keys, so that none can be left out. */
export function memberOf<T extends string>(members: Record<T, true>): v.GenericSchema<unknown, T> {
  return v.picklist(Object.keys(members) as T[])
}

/** The `marking` of a stored text. */
export const marking: v.GenericSchema<unknown, Marking | undefined> = v.optional(
  v.union([
    v.picklist(['data', 'label', 'list']),
    v.object({
      template: v.string(),
      values: v.array(
        v.union([
          v.string(),
          v.number(),
          v.object({ text: v.string(), marking: v.optional(v.lazy(() => marking)) }),
        ]),
      ),
    }),
  ]),
)
