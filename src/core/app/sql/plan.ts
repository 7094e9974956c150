/** The compiled form of a schema and of a statement. Nothing here knows about transactions. */
import type { Choose } from '../choices.ts'
import type { Refusal } from '../refusal.ts'
import type { SizedType, SqlType, Tuple, Value } from './values/types.ts'

export interface Catalog {
  readonly tables: Map<string, Table>
  readonly enums: Map<string, SqlType>
  readonly sequences: Map<string, Sequence>
  readonly indexNames: Set<string>
  /** The definitions that we don't simulate, by keys such as `TABLE events`, `FUNCTION touch` and `DOMAIN email`. */
  readonly refused: Map<string, Refusal>
}

export interface Sequence {
  readonly name: string
  readonly start: number
  readonly increment: number
}

export interface Table {
  readonly name: string
  /** The table's position in the server's state. */
  readonly id: number
  readonly columns: Column[]
  /** Each of these lists is in the order in which PostgreSQL checks it. */
  readonly checks: { readonly name: string; readonly condition: Expression }[]
  readonly uniqueIndexes: UniqueIndex[]
  /** The names of the columns of each other index. Null for one that is partial or has an expression. */
  readonly plainIndexes: (readonly string[] | null)[]
  /** The foreign keys that involve this table. One that refers to its own table appears twice, once for each side. */
  readonly foreignKeyEnds: { readonly foreignKey: ForeignKey; readonly ownSide: 'parent' | 'child' }[]
  /** The commands that would meet a trigger, or a constraint that we don't simulate. */
  readonly refusedWrites: { [command in 'INSERT' | 'UPDATE' | 'DELETE']?: Refusal }
}

export interface Column extends SizedType {
  readonly name: string
  isRequired: boolean
  isGeneratedAlways: boolean
  /** The default. A refusal stands for one that we don't simulate. */
  initial: Expression | Refusal | null
}

/** Its expressions, like those of a check, find their row in slot 0. */
export interface UniqueIndex {
  readonly name: string
  readonly origin: 'primaryKey' | 'constraint' | 'index'
  readonly keys: readonly Expression[]
  /** How an error names each key, as in `lower(email)`. */
  readonly keyNames: readonly string[]
  readonly predicate: Expression | null
  /** Null for an index that is partial or has an expression, since no foreign key can refer to one. */
  readonly columns: readonly number[] | null
}

export interface ForeignKey {
  readonly name: string
  readonly child: { readonly table: Table; readonly column: number }
  readonly parent: { readonly table: Table; readonly column: number }
  /** Such as `NO ACTION` or `CASCADE`. */
  readonly onDelete: string
  readonly onUpdate: string
}

/** A parameter is a list only in `= ANY($1)`. */
export type Parameters = readonly (Value | Tuple)[]

export interface Environment {
  readonly parameters: Parameters
  /** The current tuple of each source of the statement, by its slot. It is null where a left join found no match. */
  readonly tuples: (Tuple | null)[]
  /** The results of the subqueries that need to run only once, by their ids. */
  readonly results: { [query: number]: readonly Tuple[] }
  readonly backend: Backend
}

/** What evaluating SQL needs from the server. */
export interface Backend {
  /** Null if only the ordinary outcome is wanted, in which case any number of rows may tie. */
  readonly choose: Choose | null
  /** Returns the visible version of each row, or null for one that is invisible. A position is a row's id. */
  scan(table: Table): readonly (Tuple | null)[]
  readClock(): number
  /** Reports that a comparison with the clock changes its result after this many milliseconds. */
  noteDeadline(inMs: number): void
  drawSerial(sequence: Sequence): number
  generateUuid(): string
  compareUuids(a: string, b: string): number
}

export interface Expression {
  /** Such as `+` or `lower`. Two expressions are the same if their operators and operands are. */
  readonly operator: string
  readonly type: SqlType
  /** For a subquery, these are the columns of the outer queries that it reads. */
  readonly operands: readonly Expression[]
  /** Whether the value depends only on literals and parameters. */
  readonly isConstant: boolean
  evaluate(environment: Environment): Value
  /** Set for a column. */
  readonly place?: { readonly slot: number; readonly column: number; readonly name: string }
  /** Set for `nextval`. */
  readonly sequence?: Sequence
  /** Set for a subquery. */
  readonly query?: Query
  /** Set while the type is unknown. Returns the literal or parameter as a value of `type`. */
  readonly resolve?: (type: SqlType) => Expression
}

export interface Output {
  readonly name: string
  value: Expression
}

/** An item of FROM, joined to the items before it. */
export interface Source {
  readonly slot: number
  readonly alias: string
  readonly relation: Table | Query
  readonly columns: readonly Output[]
  isOptional: boolean
  condition: Expression | null
}

export interface Aggregate {
  readonly inputs: readonly Expression[]
  /** `visit` calls its argument once for each row of the group. */
  compute(environment: Environment, visit: (onRow: () => void) => void): Value
}

export interface Grouping {
  readonly keys: readonly Expression[]
  readonly aggregates: readonly Aggregate[]
  /** The slot for the values of the aggregates. */
  readonly slot: number
  readonly having: Expression | null
}

export interface SortKey {
  readonly value: Expression
  readonly isDescending: boolean
  readonly hasNullsFirst: boolean
}

export type LockMode = 'keyShare' | 'share' | 'noKeyUpdate' | 'update'
export type WaitPolicy = 'wait' | 'nowait' | 'skipLocked'

export interface Locking {
  readonly mode: LockMode
  readonly policy: WaitPolicy
  readonly targets: readonly { readonly slot: number; readonly table: Table }[]
}

export interface Query {
  readonly id: number
  readonly sources: readonly Source[]
  readonly where: Expression | null
  readonly outputs: readonly Output[]
  readonly outerColumns: readonly Expression[]
  readonly grouping?: Grouping | null
  readonly isDistinct?: boolean
  readonly order?: readonly SortKey[]
  readonly offset?: Expression | null
  readonly limit?: Expression | null
  readonly locking?: Locking | null
}

export interface Assignment {
  readonly column: number
  readonly value: Expression
}

/** `slot` holds the row that is being written. */
interface Write {
  readonly table: Table
  readonly slot: number
  readonly outputs: readonly Output[]
}

export interface Insert extends Write {
  readonly command: 'INSERT'
  /** A value for every column. With a `query`, there is one list, which finds each of its results in `slot`. */
  readonly rows: readonly (readonly Expression[])[]
  readonly query: Query | null
  /** The indexes of ON CONFLICT. */
  readonly arbiters: readonly UniqueIndex[]
  readonly upsert: {
    readonly excludedSlot: number
    readonly assignments: readonly Assignment[]
    readonly where: Expression | null
  } | null
}

export interface Modification extends Write {
  readonly command: 'UPDATE' | 'DELETE'
  /** Finds the rows. Its first source is the table. */
  readonly query: Query
  readonly assignments: readonly Assignment[]
}

export interface Select {
  readonly command: 'SELECT'
  readonly query: Query
  readonly outputs: readonly Output[]
  /** If set, the query's one output is the key of an advisory lock, which this function takes or releases. */
  readonly advisory?: string
}

export type Statement = Select | Insert | Modification

export interface Plan {
  readonly statement: Statement
  /** All of its queries and subqueries, by their ids. */
  readonly queries: readonly Query[]
  readonly parameterTypes: readonly { readonly type: SqlType; readonly isArray: boolean }[]
  readonly columns: readonly { readonly name: string; readonly type: SqlType }[]
  /** PostgreSQL evaluates these while it plans, so they fail even if no row matches. */
  readonly constants: readonly Expression[]
  /** Has an entry for each time that a table is read. */
  readonly scans: readonly Table[]
  /** The names of the columns that it filters, joins, groups or sorts by, for which an index could be chosen. */
  readonly searchedColumns: readonly string[]
  /** The one query that has FOR UPDATE or the like. It runs before the rest. */
  readonly lockingQuery: Query | null
  /** Whether the statement reads only the row with one unique key, and if so, whether it has further conditions. */
  readonly lookup: 'key' | 'keyAndMore' | null
}
