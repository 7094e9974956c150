/** The form in which each group of commands is defined. */
import type { Keyspace } from './keyspace.ts'

/** A reply before the client converts it. A script can tell a status from a string. */
export type RawReply = null | number | string | { readonly status: string } | RawReply[]

export const OK = { status: 'OK' }

/**
 * A `read` changes nothing, whatever its arguments, so the search may skip running it when its reply is lost.
 * A command that may change a key, a TTL or its connection's transaction is a `write`. If in doubt, choose `write`,
 * because a wrong `read` hides bugs.
 */
export type Access = 'read' | 'write'

/**
 * The arguments that are keys, from which pictures and warnings infer the data that a call touches. `pairs` is every
 * other argument, as in `MSET`. `counted` is as in `EVAL`, whose second argument is the number of keys that follow.
 */
export type KeyPositions = 'none' | 'first' | 'firstTwo' | 'all' | 'pairs' | 'counted'

/** The properties of a command that the checker can look up without running it. */
export type Traits = readonly [access: Access, keys: KeyPositions]

/** A command that reads or writes data. */
export type Definition = readonly [
  ...traits: Traits,
  /** Counts the keys, but not the command's name. With fewer arguments, the reply is Redis's error. */
  minArguments: number,
  /** Inclusive, or `Infinity`. It is the real server's limit, so `run` must refuse the forms that we don't simulate. */
  maxArguments: number,
  /** Runs atomically, with a valid number of arguments. It calls `failCommand` to reply with an error. */
  run: (db: Keyspace, ...args: string[]) => RawReply,
]

/** The names are in upper case. */
export interface CommandTable {
  readonly [name: string]: Definition
}
