/** The interface that the gates need from a private PostgreSQL or MySQL. */
import type { Server } from '../runtime/call.ts'

export interface SqlServer extends Server {
  /** Matches a call of one of the database's own functions that may write. */
  readonly writers: RegExp | null
  /** Tells it about a statement that may write. */
  noteWrite?(sql: string): void
  /** Makes the statement of a connection fail. */
  cancel(connection: number): Promise<void>
}

/** Returns a pattern that matches a call of any of these SQL functions, or null if there are none. */
export function matchAnyName(names: readonly string[]): RegExp | null {
  const words = names.map((name) => name.replace(/\W/g, '.'))
  return names.length === 0 ? null : new RegExp(`\\b(?:${words.join('|')})\\b["\`]?\\s*\\(`, 'i')
}

/** Returns a name whose value differs between the maps. */
export function findDifference(
  a: ReadonlyMap<string, unknown>,
  b: ReadonlyMap<string, unknown>,
): string | null {
  return [...a.keys(), ...b.keys()].find((name) => a.get(name) !== b.get(name)) ?? null
}
