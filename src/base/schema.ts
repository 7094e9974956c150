/**
 * Schemas for objects with arbitrary keys. Valibot's own schemas drop keys such as `constructor` and accept
 * arrays.
 */
import * as v from 'valibot'

type AnyObject = { readonly [key: string]: unknown }

/** A schema for any non-null object that isn't an array. */
export const anyObject = v.custom<AnyObject>(
  (value) => typeof value === 'object' && value !== null && !Array.isArray(value),
)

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
