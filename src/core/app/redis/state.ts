/** The data of a simulated Redis. Names are stored in sorted pairs, so that any string can be one. */

export interface Hash {
  readonly fields: readonly (readonly [name: string, value: string])[]
  /** A listpack preserves insertion order. One long name or value turns it into a hash table for good. */
  readonly isListpack: boolean
}

export interface ValueByType {
  readonly string: string
  readonly hash: Hash
  readonly list: readonly string[]
  /** The members in sorted order. */
  readonly set: readonly string[]
}

export type Content = {
  [Type in keyof ValueByType]: { readonly type: Type; readonly value: ValueByType[Type] }
}[keyof ValueByType]

export interface Entry {
  readonly content: Content
  /** The last millisecond in which the key exists, or null if it has no TTL. */
  readonly expiresAt: number | null
}

/** A command's name in upper case, followed by its arguments. */
export type Words = readonly [name: string, ...args: string[]]

export interface Transaction {
  /** The commands since `MULTI`, or null before it. */
  readonly queued: readonly Words[] | null
  readonly watched: readonly string[]
  /** Whether a watched key has changed, so that `EXEC` will abort. */
  readonly isDirty: boolean
}

export interface RedisState {
  readonly entries: readonly (readonly [key: string, entry: Entry])[]
  readonly transactions: readonly (readonly [connection: string, transaction: Transaction])[]
}
