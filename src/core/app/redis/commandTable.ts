/** The form in which each group of commands is defined. */
import type { Keyspace } from './keyspace.ts'

/** A reply before the client converts it. A script can tell a status from a string. */
export type RawReply = null | number | string | { readonly status: string } | RawReply[]

export const OK = { status: 'OK' }

export type Definition = readonly [
  minArguments: number,
  maxArguments: number,
  run: (db: Keyspace, ...args: string[]) => RawReply,
]

export interface CommandTable {
  readonly [name: string]: Definition
}
