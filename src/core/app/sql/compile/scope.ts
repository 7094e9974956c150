/** Resolves the names of tables and columns. */
import type { Node, RangeVar } from '@pgsql/types'
import { data, sentence } from '../../../base/text/localizableText.ts'
import { refuse, reject } from '../../refusal.ts'
import type { Aggregate, Catalog, Expression, Output, Query, Source, Table } from '../plan.ts'
import { BOOLEAN } from '../values/types.ts'
import { requireType } from './coerce.ts'
import { makeColumn } from './expressionTree.ts'
import type { ParameterTypes } from './parameters.ts'

/** What all parts of one statement share. Expressions and queries contain each other, so both compilers are here. */
export interface Compilation {
  readonly catalog: Catalog
  readonly parameters: ParameterTypes
  readonly queries: Query[]
  /** Those of the queries that WITH has named. */
  readonly withQueries: Query[]
  slots: number
  compileExpression(node: Node, scope: Scope): Expression
  compileSubquery(node: Node, outer: Scope): Query
}

export interface Scope {
  readonly compilation: Compilation
  readonly outer: Scope | null
  readonly namedQueries: ReadonlyMap<string, Query>
  readonly sources: readonly Source[]
  /** The columns of `*`, which need no table's name. USING merges two into one. */
  readonly columns: readonly Output[]
  /** Collects this query's references to the queries around it. */
  readonly outerColumns: Expression[]
  /** Collects the aggregates, in the clauses that may have any. */
  readonly aggregation?: { readonly slot: number; readonly aggregates: Aggregate[] } | undefined
}

const SYSTEM_COLUMNS = ['xmin', 'xmax', 'cmin', 'cmax', 'ctid', 'tableoid']

export function openScope(compilation: Compilation, outer: Scope | null): Scope {
  const namedQueries = outer?.namedQueries ?? new Map()
  return { compilation, outer, namedQueries, sources: [], columns: [], outerColumns: [] }
}

export function compile(node: Node | undefined, scope: Scope): Expression {
  return scope.compilation.compileExpression(node!, scope)
}

/** Returns null for an absent clause. `clause` names it in the error for a condition that isn't boolean. */
export function compileCondition(node: Node | undefined, scope: Scope, clause: string): Expression | null {
  return node === undefined ? null : requireType(compile(node, scope), BOOLEAN, clause)
}

export function findTable({ relname = '' }: RangeVar, { tables, refused }: Catalog): Table {
  if (refused.has(`TABLE ${relname}`)) throw refused.get(`TABLE ${relname}`)
  if (!tables.has(relname) && relname.startsWith('pg_')) refuse(relname)
  return tables.get(relname) ?? reject(`relation "${relname}" does not exist`)
}

export function findColumnIndex(table: Table, name: string): number {
  const index = table.columns.findIndex((column) => column.name === name)
  return index >= 0 ? index : reject(`column "${name}" of relation "${table.name}" does not exist`)
}

/** Allocates the slot in `Environment.tuples` that will hold the relation's current row. */
export function makeSource(compilation: Compilation, relation: Table | Query, alias: string): Source {
  const slot = compilation.slots++
  const declared =
    'sources' in relation
      ? relation.outputs.map(({ name, value }) => ({ name, type: value.type }))
      : relation.columns
  const columns = declared.map(({ name, type }, i) => ({ name, value: makeColumn(slot, i, name, type) }))
  return { slot, alias, relation, columns, isOptional: false, condition: null }
}

/** Returns a new scope. `columns` are the ones that it adds to `*`. */
export function addSources(
  scope: Scope,
  sources: readonly Source[],
  columns = sources.flatMap((one) => one.columns),
): Scope {
  for (const { alias } of sources)
    if (scope.sources.some((other) => other.alias === alias))
      reject(`table name "${alias}" specified more than once`)
  return { ...scope, sources: [...scope.sources, ...sources], columns: [...scope.columns, ...columns] }
}

/** Returns the column that a reference names, or all that its `*` stands for. */
export function findColumns(path: readonly string[], scope: Scope): readonly Output[] {
  const [name, alias, schema = 'public', ...more] = path.toReversed()
  if (schema !== 'public' || more.length > 0) refuse(path.join('.'))
  const source = scope.sources.find((one) => one.alias === alias)
  const candidates = alias === undefined ? scope.columns : (source?.columns ?? [])
  const found = name === '*' ? candidates : candidates.filter((column) => column.name === name)
  if (found.length > 1 && name !== '*') reject(`column reference "${name}" is ambiguous`)
  for (const { value } of found) if (value.type.refusal) throw value.type.refusal
  if (found.length > 0) return found

  const isWholeRow = alias === undefined && scope.sources.some((one) => one.alias === name)
  if (isWholeRow || SYSTEM_COLUMNS.includes(name!))
    refuse(sentence`${data(name!)} as a value; name the table's own columns`)
  if (source !== undefined || scope.outer === null || path[0] === '*')
    return reject(`column "${path.join('.')}" does not exist`)
  const outside = findColumns(path, scope.outer)
  scope.outerColumns.push(...outside.map(({ value }) => value))
  return outside
}
