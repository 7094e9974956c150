/** Compares two values of one type. */
import { refuse } from '../../refusal.ts'
import { compareNumbers } from './numbers.ts'
import { compareStrings } from './strings.ts'
import type { Present, SqlType, Value } from './types.ts'
import { requireNoUuid } from './uuids.ts'

/** Implements IS NOT DISTINCT FROM, for which two NULLs are the same. */
export function isSame(a: Value, b: Value, type: SqlType): boolean {
  return a === b || (a !== null && b !== null && type.category === 'number' && compareNumbers(a, b) === 0)
}

/** Returns a negative number, 0 or a positive one. It needs the server because the order of UUIDs is a choice. */
export function compareValues(
  a: Present,
  b: Present,
  type: SqlType,
  server: { compareUuids(a: string, b: string): number },
): number {
  if (a === b) return 0
  switch (type.category) {
    case 'number':
      return compareNumbers(a, b)
    case 'string':
      return compareStrings(requireNoUuid(a as string), requireNoUuid(b as string))
    case 'enum':
      return type.labels!.indexOf(a as string) - type.labels!.indexOf(b as string)
    case 'uuid':
      return server.compareUuids(a as string, b as string)
    case 'jsonb':
      return refuse('jsonb < jsonb')
    default:
      return Number(a) - Number(b)
  }
}
