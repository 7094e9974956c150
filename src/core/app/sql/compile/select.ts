/** Compiles a SELECT. */
import type { LockingClause, Node, SelectStmt, SortBy } from '@pgsql/types'
import { sentence } from '../../../base/text/localizableText.ts'
import { refuse, reject } from '../../refusal.ts'
import { readInteger, readNames, unwrap } from '../parseTree.ts'
import type {
  Expression,
  Grouping,
  Locking,
  LockMode,
  Output,
  Query,
  SortKey,
  Source,
  WaitPolicy,
} from '../plan.ts'
import { BIGINT, NUMERIC, TEXT } from '../values/types.ts'
import { convertTo, requireType, resolveAs } from './coerce.ts'
import { isSameExpression, listParts } from './expressionTree.ts'
import { compileFrom, compileWith } from './from.ts'
import { isAggregate } from './functions.ts'
import { compileOutputs, resolveOutputs } from './outputs.ts'
import { compile, compileCondition, openScope, type Scope } from './scope.ts'

const MODES: { readonly [strength: string]: LockMode } = {
  LCS_FORKEYSHARE: 'keyShare',
  LCS_FORSHARE: 'share',
  LCS_FORNOKEYUPDATE: 'noKeyUpdate',
  LCS_FORUPDATE: 'update',
}
const POLICIES: { readonly [policy: string]: WaitPolicy } = {
  LockWaitBlock: 'wait',
  LockWaitError: 'nowait',
  LockWaitSkip: 'skipLocked',
}

export function compileSubquery(node: Node, outer: Scope): Query {
  const query = compileSelect(unwrap(node, 'SelectStmt'), outer)
  resolveOutputs(query.outputs)
  return query
}

/** Leaves the outputs of unknown type unresolved, because an INSERT gives them the types of its columns. */
export function compileSelect(select: SelectStmt, outer: Scope): Query {
  const { sortClause = [], groupClause = [], lockingClause = [], distinctClause = [] } = select
  if (select.valuesLists !== undefined) refuse(sentence`VALUES as a query`)
  if (distinctClause.some((node) => Object.keys(node).length > 0)) refuse('DISTINCT ON')
  if (lockingClause.length > 1) refuse(sentence`several locking clauses in one statement`)

  const { compilation } = outer
  const empty = compileWith(select.withClause, openScope(compilation, outer))
  const scope = compileFrom(select.fromClause, empty)
  const aggregation = { slot: compilation.slots++, aggregates: [] }
  const aggregating = { ...scope, aggregation }
  const outputs = compileOutputs(select.targetList, aggregating)
  const where = compileCondition(select.whereClause, scope, 'WHERE')
  const having = compileCondition(select.havingClause, aggregating, 'HAVING')
  const order = sortClause.map((node) => compileSortKey(unwrap(node, 'SortBy'), outputs, aggregating))
  const keys = groupClause.map((node) => compileKey(node, 'GROUP BY', outputs, scope))
  const isDistinct = distinctClause.length > 0
  if (isDistinct) checkDistinct(resolveOutputs(outputs), order)
  const offset = compileCount(select.limitOffset, empty)
  const limit = compileCount(select.limitCount, empty)

  const { sources, outerColumns } = scope
  const isGrouped = keys.length + aggregation.aggregates.length > 0 || having !== null
  const grouping = isGrouped ? { ...aggregation, keys, having } : null
  if (grouping !== null)
    checkGrouping(
      grouping,
      sources,
      [...outputs, ...order].map(({ value }) => value),
    )
  const locking = lockingClause[0] ? compileLocking(unwrap(lockingClause[0], 'LockingClause'), sources) : null
  if (locking !== null && (isGrouped || isDistinct))
    reject('FOR UPDATE is not allowed with DISTINCT, GROUP BY or aggregate functions')
  const id = compilation.queries.length
  const query = {
    id,
    sources,
    where,
    outputs,
    outerColumns,
    grouping,
    isDistinct,
    order,
    offset,
    limit,
    locking,
  }
  compilation.queries.push(query)
  return query
}

function compileSortKey(
  { node, sortby_dir, sortby_nulls }: SortBy,
  outputs: readonly Output[],
  scope: Scope,
): SortKey {
  const isDescending = sortby_dir === 'SORTBY_DESC'
  const hasNullsFirst =
    sortby_nulls === 'SORTBY_NULLS_DEFAULT' ? isDescending : sortby_nulls === 'SORTBY_NULLS_FIRST'
  return { value: compileKey(node!, 'ORDER BY', outputs, scope), isDescending, hasNullsFirst }
}

/** A key may name an output, or give its position. If a column has the same name, only GROUP BY means the column. */
function compileKey(
  node: Node,
  clause: 'ORDER BY' | 'GROUP BY',
  outputs: readonly Output[],
  scope: Scope,
): Expression {
  const name = 'ColumnRef' in node ? readNames(node.ColumnRef.fields).join('.') : null
  const isColumn = clause === 'GROUP BY' && scope.columns.some((column) => column.name === name)
  const named =
    'A_Const' in node
      ? [outputs[(readInteger(node) ?? 0) - 1] ?? reject(`${clause} position is not in select list`)]
      : outputs.filter((output) => output.name === name && !isColumn)
  const [first, ...others] = resolveOutputs(named)
  if (first === undefined) return resolveAs(compile(node, scope), TEXT)
  if (others.some(({ value }) => !isSameExpression(value, first.value)))
    reject(`${clause} "${name}" is ambiguous`)
  return first.value
}

function compileCount(node: Node | undefined, empty: Scope): Expression | null {
  if (node === undefined) return null
  const count = compile(node, empty)
  return count.type === NUMERIC ? convertTo(count, BIGINT) : requireType(count, BIGINT, 'LIMIT')
}

function checkDistinct(outputs: readonly Output[], order: readonly SortKey[]): void {
  if (order.some((key) => !outputs.some(({ value }) => isSameExpression(value, key.value))))
    reject('for SELECT DISTINCT, ORDER BY expressions must appear in select list')
}

/** A column must have one value in each group. Grouping by a table's primary key ensures that for all its columns. */
function checkGrouping(
  { keys, having }: Grouping,
  sources: readonly Source[],
  values: readonly Expression[],
): void {
  if (keys.flatMap(listParts).some(isAggregate)) reject('aggregate functions are not allowed in GROUP BY')
  const isKey = (value: Expression): boolean => keys.some((key) => isSameExpression(key, value))
  const varying = sources.filter(({ relation, columns }) => {
    const primaryKey =
      'sources' in relation ? undefined : relation.uniqueIndexes.find(({ origin }) => origin === 'primaryKey')
    return !primaryKey?.columns?.every((column) => isKey(columns[column]!.value))
  })
  const check = (value: Expression): void => {
    if (isKey(value) || isAggregate(value)) return
    if (varying.some(({ slot }) => slot === value.place?.slot))
      reject(
        `column "${value.place!.name}" must appear in the GROUP BY clause or be used in an aggregate function`,
      )
    value.operands.forEach(check)
  }
  values.concat(having ?? []).forEach(check)
}

function compileLocking(
  { lockedRels, strength, waitPolicy }: LockingClause,
  sources: readonly Source[],
): Locking {
  const named = lockedRels?.map((node) => {
    const { relname, schemaname } = unwrap(node, 'RangeVar')
    const source = sources.find(({ alias }) => alias === relname && schemaname === undefined)
    return source ?? reject(`relation "${relname}" in FOR UPDATE clause not found in FROM clause`)
  })
  const targets = (named ?? sources).map(({ slot, relation, isOptional }) => {
    if (isOptional || 'sources' in relation)
      return refuse(sentence`locking a subquery or the right side of a left join`)
    return { slot, table: relation }
  })
  return { mode: MODES[strength!]!, policy: POLICIES[waitPolicy!]!, targets }
}
