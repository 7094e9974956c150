/**
 * The state of the simulated PostgreSQL. It has no transaction ids, so that two schedules with the same effect reach
 * the same state. Everything that a transaction owns is marked with its connection's name instead.
 */
import type { Match, Ranking } from '../sql/evaluate.ts'
import type { Environment, LockMode, Parameters } from '../sql/plan.ts'
import type { Tuple } from '../sql/values/types.ts'

export type IsolationLevel = 'read committed' | 'repeatable read' | 'serializable'

export interface PostgresState {
  /** The rows of each table, by the table's id. */
  tables: Row[][]
  sessions: readonly Session[]
  /** The connections that wait for a lock, in the order of their arrival. */
  waiting: readonly string[]
  advisoryLocks: readonly AdvisoryLock[]
  serializable: readonly SerializableTransaction[]
  /** The number of values that each sequence has handed out. No rollback returns them. */
  sequences: { readonly [name: string]: number }
  uuids: { readonly generated: number; readonly ranked: readonly string[] }
  clock: Clock
}

/** `depth` counts the savepoints that were open. Rolling back to one undoes everything at least as deep. */
export interface Owned {
  readonly owner: string
  readonly depth: number
}

/** One row with all of its live versions. A null tuple means that the row is deleted, or not yet inserted. */
export interface Row {
  committed: Tuple | null
  /** The replaced versions that open snapshots still see, at most one for each connection. */
  older: readonly OlderVersion[]
  /** Oldest first. They all belong to one transaction, because a writer excludes all others until it ends. */
  uncommitted: readonly UncommittedVersion[]
  locks: readonly RowLock[]
}

export interface OlderVersion {
  readonly owner: string
  readonly tuple: Tuple | null
  /** Whether a later version was written under the strongest lock, as a delete or a new key is. */
  readonly isRekeyed: boolean
}

export interface UncommittedVersion extends Owned {
  readonly tuple: Tuple | null
  readonly isRekeyed: boolean
  /** The number of unique indexes that this version has entered. */
  readonly indexed: number
  /** Whether the statement that wrote it is still running. A statement doesn't see its own writes. */
  readonly isFresh: boolean
}

export interface RowLock extends Owned {
  readonly mode: LockMode
}

export interface AdvisoryLock extends Owned {
  readonly key: string
}

/** The depth of a lock that outlives transactions. */
export const SESSION_DEPTH = -1

/** A connection that has a transaction open. */
export interface Session {
  readonly owner: string
  /** Whether BEGIN opened the transaction. Otherwise it commits at the end of its one statement. */
  isExplicit: boolean
  isolation: IsolationLevel
  isReadOnly: boolean
  /** Whether a query has run. Above READ COMMITTED, the first one takes the transaction's snapshot. */
  hasQueried: boolean
  hasFailed: boolean
  /** Whether the client has gone, which the server notices only after the running statement. */
  isOrphan: boolean
  /** 0 means no timeout. */
  lockTimeoutMs: number
  /** Only a wait for a lock can outlast it, because a statement takes no time otherwise. */
  statementTimeoutMs?: number
  /** The open savepoints, outermost first, each with the settings that a rollback to it restores. */
  savepoints: readonly {
    readonly name: string
    readonly lockTimeoutMs: number
    readonly isReadOnly: boolean
  }[]
  readonly beganAt: number
  /** The value of `now()`, once something depends on it. */
  timestamp: number | null
  running: RunningStatement | null
}

/** How far a statement has got. It continues from here after a wait or a pause. */
export interface RunningStatement {
  readonly text: string
  readonly parameters: Parameters
  readonly results: Environment['results']
  /** The matching rows that are still to be handled, or null before the scan. */
  ranking: Ranking | null
  /** The row that is being handled, its new version, and its id once that is written. All are null between rows. */
  current: Match | null
  proposed: Tuple | null
  writtenId: number | null
  /** Whether ON CONFLICT has found the current row's key free, and has paused before inserting it. */
  isSpeculative: boolean
  output: readonly Tuple[]
  foreignKeyChecks: readonly ForeignKeyCheck[]
  /** Whether only its automatic commit is left. */
  isFinished: boolean
  /** Null if the statement is only paused. */
  wait: Wait | null
  /** Whether it has paused since its last row. */
  hasPaused: boolean
  /** Whether another connection could tell if it paused before a row, and before its commit. */
  pausesBeforeRow: boolean
  pausesBeforeCommit: boolean
}

/** A wait for a lock. `owner` and `depth` are those of the holder, and `resource` names the row or the advisory key. */
export interface Wait extends Owned {
  readonly kind: 'row' | 'uniqueKey' | 'advisory'
  readonly resource: string
  readonly timesOutAt: number | null
}

export interface ForeignKeyCheck {
  /** A position in the table's `foreignKeyEnds`. */
  readonly endIndex: number
  readonly key: Tuple[number]
  /** The effect of a parent's change on its children. */
  readonly action: string
  /** The side on which the key is being looked for, and the ids of the rows that may have it. */
  readonly searchIn: 'parent' | 'child'
  readonly candidates: readonly number[] | null
}

export interface Clock {
  /** Null until a statement reads the clock. */
  readonly pace: 'fast' | 'slow' | null
  /** The latest timestamp that anything depends on. */
  readonly latest: number
  /** The number of timestamps so far. Each has moved the clock on. */
  readonly readings: number
  /** The transactions that have no timestamp yet, in the order in which they began. */
  readonly begun: readonly string[]
}

/** What SSI tracks about a transaction. It is kept after its end, until no serializable transaction is open. */
export interface SerializableTransaction {
  /** Null once it has ended. */
  owner: string | null
  /** The number of commits before its snapshot, and the number of its own commit. */
  readonly snapshot: number
  commit: number | null
  isReadOnly: boolean
  hasWritten: boolean
  /** Whether it has aborted, or has been chosen to. */
  isDoomed: boolean
  reads: readonly Read[]
  writes: readonly Write[]
  /** The transactions whose writes it has missed, as indexes into `PostgresState.serializable`. */
  missed: readonly number[]
}

export interface Read {
  readonly tables: readonly number[]
  /** What it takes to evaluate the statement again. Null for a constraint's lookup. */
  readonly query: {
    readonly text: string
    readonly parameters: Parameters
    readonly timestamp: number
    /** The rows that it saw in each of `tables`. */
    readonly snapshot: readonly (readonly Tuple[])[]
  } | null
  /** A statement that waits or fails halfway may not have read everything. */
  readonly isFinished: boolean
}

export interface Write {
  readonly table: number
  readonly before: Tuple | null
  readonly after: Tuple | null
  readonly depth: number
}
