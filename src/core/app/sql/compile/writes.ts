/** Compiles INSERT, UPDATE and DELETE. */
import type { DeleteStmt, InsertStmt, Node, OnConflictClause, RangeVar, UpdateStmt } from '@pgsql/types'
import { sentence } from '../../../base/text/localizableText.ts'
import { Refusal, refuse, reject } from '../../refusal.ts'
import { unwrap } from '../parseTree.ts'
import type {
  Assignment,
  Catalog,
  Column,
  Expression,
  Insert,
  Modification,
  Table,
  UniqueIndex,
} from '../plan.ts'
import { assignTo, resolveAs } from './coerce.ts'
import { compileIndexKey, compileInSchema } from './compilation.ts'
import { isSameExpression, listConjuncts, makeColumn, makeConstant } from './expressionTree.ts'
import { compileFrom, compileWith } from './from.ts'
import { compileOutputs, resolveOutputs } from './outputs.ts'
import {
  addSources,
  compile,
  compileCondition,
  findColumnIndex,
  findTable,
  makeSource,
  type Scope,
} from './scope.ts'
import { compileSelect } from './select.ts'

interface Target {
  readonly table: Table
  readonly slot: number
  readonly scope: Scope
}

function openTarget(command: keyof Table['refusedWrites'], range: RangeVar, empty: Scope): Target {
  const table = findTable(range, empty.compilation.catalog)
  if (table.refusedWrites[command]) throw table.refusedWrites[command]
  const source = makeSource(empty.compilation, table, range.alias?.aliasname ?? table.name)
  return { table, slot: source.slot, scope: addSources(empty, [source]) }
}

export function compileModification(
  command: Modification['command'],
  node: UpdateStmt & DeleteStmt,
  outer: Scope,
): Modification {
  const {
    table,
    slot,
    scope: alone,
  } = openTarget(command, node.relation!, compileWith(node.withClause, outer))
  const scope = compileFrom(node.fromClause ?? node.usingClause, alone)
  const where = compileCondition(node.whereClause, scope, 'WHERE')
  const outputs = resolveOutputs(compileOutputs(node.returningClause?.exprs, scope))
  const assignments = compileAssignments(node.targetList ?? [], table, scope)
  const { queries } = scope.compilation
  const query = { id: queries.length, sources: scope.sources, where, outputs: [], outerColumns: [] }
  queries.push(query)
  return { command, table, slot, query, assignments, outputs }
}

function readColumns(nodes: readonly Node[], table: Table): number[] {
  const names = nodes.map((node) => unwrap(node, 'ResTarget').name!)
  const repeated = names.find((name, i) => names.indexOf(name) < i)
  if (repeated !== undefined) reject(`column "${repeated}" specified more than once`)
  return names.map((name) => findColumnIndex(table, name))
}

/** Returns null for DEFAULT. */
function compileValue(node: Node, scope: Scope): Expression | null {
  return 'SetToDefault' in node ? null : compile(node, scope)
}

function storeIn(column: Column, value: Expression | null, overridesIdentity = false): Expression {
  if (value === null) {
    if (column.initial instanceof Refusal) throw column.initial
    return column.initial ?? makeConstant(null, column.type)
  }
  if (column.isGeneratedAlways && !overridesIdentity)
    reject(`column "${column.name}" can only be set to DEFAULT`)
  return assignTo(value, column)
}

function compileAssignments(nodes: readonly Node[], table: Table, scope: Scope): Assignment[] {
  const values = nodes.map((node) => compileValue(unwrap(node, 'ResTarget').val!, scope))
  return readColumns(nodes, table)
    .map((column, i) => ({ column, value: storeIn(table.columns[column]!, values[i]!) }))
    .sort((a, b) => a.column - b.column)
}

export function compileInsert(node: InsertStmt, outer: Scope): Insert {
  const empty = compileWith(node.withClause, outer)
  const target = openTarget('INSERT', node.relation!, empty)
  const { table, slot, scope } = target
  const { rows, query } = compileRows(node, target, empty)
  const conflict = node.onConflictClause
  const arbiters = conflict === undefined ? [] : findArbiters(conflict, table, scope.compilation.catalog)
  const upsert = conflict?.targetList === undefined ? null : compileUpsert(conflict, target)
  const outputs = resolveOutputs(compileOutputs(node.returningClause?.exprs, scope))
  return { command: 'INSERT', table, slot, rows, query, arbiters, upsert, outputs }
}

function compileRows(
  { cols, selectStmt, override }: InsertStmt,
  { table, slot }: Target,
  empty: Scope,
): Pick<Insert, 'rows' | 'query'> {
  const targets = cols === undefined ? table.columns : readColumns(cols, table).map((i) => table.columns[i]!)
  const complete = (values: readonly (Expression | null)[]): Expression[] => {
    if (values.length > targets.length) reject('INSERT has more expressions than target columns')
    if (values.length < (cols?.length ?? 0)) reject('INSERT has more target columns than expressions')
    const stored = values.map((value, i) =>
      storeIn(targets[i]!, value, override === 'OVERRIDING_SYSTEM_VALUE'),
    )
    return table.columns.map((column) => stored[targets.indexOf(column)] ?? storeIn(column, null))
  }
  if (selectStmt === undefined) return { rows: [complete([])], query: null }

  const select = unwrap(selectStmt, 'SelectStmt')
  const { valuesLists, op: _, limitOption: __, ...clauses } = select
  if (valuesLists !== undefined && Object.keys(clauses).length === 0) {
    const lists = valuesLists.map((list) => unwrap(list, 'List').items!)
    if (lists.some(({ length }) => length !== lists[0]!.length))
      reject('VALUES lists must all be the same length')
    return { rows: lists.map((list) => complete(list.map((item) => compileValue(item, empty)))), query: null }
  }
  const query = compileSelect(select, empty)
  const values = query.outputs.map((output, i) => {
    if (i < targets.length) output.value = resolveAs(output.value, targets[i]!.type)
    return output.value.isConstant ? output.value : makeColumn(slot, i, output.name, output.value.type)
  })
  return { rows: [complete(values)], query }
}

function findArbiters(
  { infer, targetList }: OnConflictClause,
  table: Table,
  catalog: Catalog,
): readonly UniqueIndex[] {
  if (infer === undefined)
    return targetList
      ? reject('ON CONFLICT DO UPDATE requires inference specification or constraint name')
      : table.uniqueIndexes
  const keys = (infer.indexElems ?? []).map((node) =>
    compileIndexKey(unwrap(node, 'IndexElem'), catalog, table),
  )
  const given = listConjuncts(infer.whereClause ? compileInSchema(infer.whereClause, catalog, table) : null)
  const isSubset = (some: readonly Expression[], all: readonly Expression[]): boolean =>
    some.every((one) => all.some((other) => isSameExpression(one, other)))
  const candidates = table.uniqueIndexes.filter((index) =>
    infer.conname === undefined
      ? isSubset(keys, index.keys) && isSubset(index.keys, keys)
      : index.name === infer.conname && index.origin !== 'index',
  )
  const arbiters = candidates.filter(({ predicate }) => isSubset(listConjuncts(predicate), given))
  if (given.length > 0 && arbiters.length < candidates.length)
    refuse(sentence`a condition in ON CONFLICT that differs from that of the index`)
  return arbiters.length > 0
    ? arbiters
    : reject('there is no unique constraint matching the ON CONFLICT specification')
}

function compileUpsert(
  { targetList, whereClause }: OnConflictClause,
  { table, scope }: Target,
): Insert['upsert'] {
  if (table.refusedWrites.UPDATE) throw table.refusedWrites.UPDATE
  const excluded = makeSource(scope.compilation, table, 'excluded')
  const both = addSources(scope, [excluded])
  const assignments = compileAssignments(targetList!, table, both)
  return { excludedSlot: excluded.slot, assignments, where: compileCondition(whereClause, both, 'WHERE') }
}
