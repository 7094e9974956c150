/** Defines sequences. */
import type { Node } from '@pgsql/types'
import { refuse, reject } from '../../refusal.ts'
import { readInteger, readNames, unwrap } from '../parseTree.ts'
import type { Catalog, Sequence } from '../plan.ts'

/** No run draws this many values, so it doesn't matter what happens after them. */
const MIN_VALUES = 30_000

export function requireNewName(name: string, { tables, enums, sequences }: Catalog): void {
  if (tables.has(name) || enums.has(name) || sequences.has(name)) reject(`"${name}" already exists`)
}

/** The option SEQUENCE NAME takes precedence over `defaultName`. */
export function createSequence(
  defaultName: string,
  options: readonly Node[] | undefined,
  catalog: Catalog,
): Sequence {
  const given = new Map(options?.map((node) => unwrap(node, 'DefElem')).map((one) => [one.defname, one.arg]))
  const readNumber = (option: string): number | undefined => {
    const value = given.get(option)
    return value && (readInteger(value) ?? Number(unwrap(value, 'Float').fval))
  }
  const named = given.get('sequence_name')
  const name = named ? readNames(unwrap(named, 'List').items).at(-1)! : defaultName
  requireNewName(name, catalog)
  const start = readNumber('start') ?? readNumber('minvalue') ?? 1
  const increment = readNumber('increment') ?? 1
  const end = Math.min(readNumber('maxvalue') ?? Infinity, Number.MAX_SAFE_INTEGER)
  // With a cache, each connection draws from a range of its own.
  const isCached = (readNumber('cache') ?? 1) > 1
  if (isCached) refuse('SEQUENCE ... CACHE')
  if (start < 1) refuse(`SEQUENCE ... START ${start}`)
  if (increment < 1) refuse(`SEQUENCE ... INCREMENT ${increment}`)
  if (start + increment * MIN_VALUES > end) refuse(`SEQUENCE ... MAXVALUE ${end}`)
  const sequence = { name, start, increment }
  catalog.sequences.set(name, sequence)
  return sequence
}
