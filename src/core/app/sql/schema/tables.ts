/** Defines tables and their columns. */
import type {
  AlterTableCmd,
  AlterTableStmt,
  ColumnDef,
  Constraint,
  CreateStmt,
  Node,
  RangeVar,
} from '@pgsql/types'
import { type Refusal, reject } from '../../refusal.ts'
import { assignTo, readType } from '../compile/coerce.ts'
import { compileInSchema } from '../compile/compilation.ts'
import { makeConstant } from '../compile/expressionTree.ts'
import { makeNextValue } from '../compile/functions.ts'
import { findColumnIndex, findTable } from '../compile/scope.ts'
import { checkSupported, readName, unwrap } from '../parseTree.ts'
import type { Catalog, Column, Expression, Table } from '../plan.ts'
import { BIGINT, INTEGER, type SizedType, SMALLINT, TEXT } from '../values/types.ts'
import { addConstraint, chooseName } from './constraints.ts'
import { describeUnsupported, type SchemaStatement, tryDefining } from './script.ts'
import { createSequence, requireNewName } from './sequences.ts'

/** A column or a constraint, with the refusal for any part of it that we don't simulate. */
interface Element {
  readonly node: Node
  readonly refusal: Refusal
}

const SERIALS = new Map(Object.entries({ smallserial: SMALLINT, serial: INTEGER, bigserial: BIGINT }))

/** These concern only privileges, storage, statistics and replication. */
const SKIPPED_CHANGES =
  /^AT_(?:ChangeOwner|SetStatistics|SetStorage|SetCompression|SetOptions|SetRelOptions|ClusterOn|ReplicaIdentity)$/

/** Whether every statement that names the relation is refused, as it is for one outside the schema `public`. */
export function isRefused({ schemaname = 'public', relname }: RangeVar, { refused }: Catalog): boolean {
  return schemaname !== 'public' || refused.has(`TABLE ${relname}`)
}

export function refuseRelation(relation: RangeVar, refusal: Refusal, catalog: Catalog): void {
  if (!isRefused(relation, catalog)) catalog.refused.set(`TABLE ${relation.relname}`, refusal)
}

/** A table with a constraint that we don't simulate refuses INSERT. So it stays empty, and the constraint holds. */
export function defineConstraint(table: Table, refusal: Refusal, define: () => void): void {
  if (tryDefining(define) === null) table.refusedWrites.INSERT ??= refusal
}

export function createTable(node: CreateStmt, statement: SchemaStatement, catalog: Catalog): void {
  const { tableElts = [], options: _storage, ...header } = node
  const relation = header.relation!
  const name = relation.relname!
  if (isRefused(relation, catalog) || (header.if_not_exists && catalog.tables.has(name))) return
  const isCopy = tableElts.some((element) => 'TableLikeClause' in element)
  if (isCopy || tryDefining(() => checkSupported({ CreateStmt: header })) === null)
    return refuseRelation(relation, describeUnsupported(statement.read()), catalog)
  requireNewName(name, catalog)
  const table = {
    name,
    id: catalog.tables.size,
    columns: [],
    checks: [],
    uniqueIndexes: [],
    plainIndexes: [],
    foreignKeyEnds: [],
    refusedWrites: {},
  }
  catalog.tables.set(name, table)
  const starts = tableElts.map(
    (one) => ('ColumnDef' in one ? one.ColumnDef : unwrap(one, 'Constraint')).location,
  )
  const head = statement.read(undefined, starts[0]).trim()
  const elements = tableElts.map((element, i) => {
    const text = statement.read(starts[i], starts[i + 1]).replace(/,\s*$/, ', …)')
    return { node: element, refusal: describeUnsupported(`${head}${i > 0 ? '…, ' : ''}${text}`) }
  })
  addElements(elements, table, catalog)
}

/** `followsRows` says that the schema has already written rows, which we insert only after its last definition. */
export function alterTable(
  { relation, cmds = [] }: AlterTableStmt,
  statement: SchemaStatement,
  catalog: Catalog,
  followsRows: boolean,
): void {
  const refusal = describeUnsupported(statement.read())
  const commands = cmds
    .map((node) => unwrap(node, 'AlterTableCmd'))
    .filter(({ subtype }) => !SKIPPED_CHANGES.test(subtype!))
  // CASCADE changes other tables too.
  if (commands.some(({ behavior }) => behavior === 'DROP_CASCADE')) throw refusal
  // A partition gets the constraints and triggers of its parent.
  for (const { def } of commands)
    if (def && 'PartitionCmd' in def) refuseRelation(def.PartitionCmd.name!, refusal, catalog)
  if (commands.length === 0 || isRefused(relation!, catalog) || commands[0]!.subtype === 'AT_AttachPartition')
    return
  const table = findTable(relation!, catalog)
  const exists = (node: Node): boolean =>
    table.columns.some(({ name }) => name === unwrap(node, 'ColumnDef').colname)
  const isAddition = ({ subtype }: AlterTableCmd): boolean => /^AT_Add(?:Column|Constraint)$/.test(subtype!)
  const added = commands.filter(isAddition).filter(({ def, missing_ok }) => !(missing_ok && exists(def!)))
  const changes = commands.filter((command) => !isAddition(command))
  if (changes.some(({ subtype }) => followsRows || !/^AT_(?:ColumnDefault|AddIdentity)$/.test(subtype!)))
    return refuseRelation(relation!, refusal, catalog)
  addElements(
    added.map(({ def }) => ({ node: def!, refusal })),
    table,
    catalog,
  )
  for (const { name, def } of changes) {
    const column = table.columns[findColumnIndex(table, name!)]!
    if (def && 'Constraint' in def) addIdentity(def.Constraint, column, table, refusal, catalog)
    else column.initial = def ? compileDefault(def, column, refusal, catalog) : null
  }
}

/** Adds the columns first, then the primary key, and the foreign keys last, as they may refer to the table itself. */
function addElements(elements: readonly Element[], table: Table, catalog: Catalog): void {
  const rank = ({ contype }: Constraint): number =>
    Number(contype === 'CONSTR_FOREIGN') - Number(contype === 'CONSTR_PRIMARY')
  const constraints = elements.flatMap(({ node, refusal }) => {
    const own =
      'ColumnDef' in node ? addColumn(node.ColumnDef, table, refusal, catalog) : [unwrap(node, 'Constraint')]
    return own.map((constraint) => ({ constraint, refusal }))
  })
  for (const { constraint, refusal } of constraints.sort((a, b) => rank(a.constraint) - rank(b.constraint)))
    defineConstraint(table, refusal, () => {
      checkSupported({ Constraint: constraint })
      addConstraint(constraint, table, catalog)
    })
}

/** Returns those of the column's constraints that belong to the table. */
function addColumn(
  { constraints = [], ...definition }: ColumnDef,
  table: Table,
  refusal: Refusal,
  catalog: Catalog,
): Constraint[] {
  const { colname: name = '', typeName } = definition
  if (table.columns.some((other) => other.name === name)) reject(`column "${name}" specified more than once`)
  const serial =
    typeName!.arrayBounds || typeName!.typmods
      ? undefined
      : SERIALS.get(readName(typeName!.names, 'pg_catalog'))
  const sized: SizedType = tryDefining(() => {
    checkSupported({ ColumnDef: definition })
    return serial === undefined ? readType(typeName!, catalog) : { type: serial, modifiers: [] }
  }) ?? { type: { ...TEXT, refusal }, modifiers: [] }
  const column: Column = { ...sized, name, isRequired: false, isGeneratedAlways: false, initial: null }
  table.columns.push(column)
  // A domain or a serial has constraints and a default that the column doesn't show.
  const hidesConstraints = /^(?:small|big)?serial\d?$/.test(readName(typeName!.names, 'pg_catalog'))
  if (
    sized.type.refusal &&
    (hidesConstraints || catalog.refused.has(`DOMAIN ${readName(typeName!.names, 'public')}`))
  )
    table.refusedWrites.INSERT ??= refusal
  if (serial !== undefined) addIdentity({}, column, table, refusal, catalog)

  const own = [{ String: { sval: name } }]
  const ofTable: Constraint[] = []
  for (const constraint of constraints.map((node) => unwrap(node, 'Constraint'))) {
    const { contype } = constraint
    if (column.initial !== null && (contype === 'CONSTR_DEFAULT' || contype === 'CONSTR_IDENTITY'))
      reject(`multiple default values specified for column "${name}"`)
    if (contype === 'CONSTR_NOTNULL') column.isRequired = true
    else if (contype === 'CONSTR_DEFAULT')
      column.initial = compileDefault(constraint.raw_expr!, column, refusal, catalog)
    else if (contype === 'CONSTR_IDENTITY') addIdentity(constraint, column, table, refusal, catalog)
    else if (contype !== 'CONSTR_NULL') ofTable.push({ ...constraint, keys: own, fk_attrs: own })
  }
  return ofTable
}

function addIdentity(
  { options, generated_when }: Constraint,
  column: Column,
  table: Table,
  refusal: Refusal,
  catalog: Catalog,
): void {
  if (column.type.bits === undefined) reject('identity column type must be smallint, integer, or bigint')
  const sequence = tryDefining(() =>
    createSequence(chooseName(table, [column.name], 'seq'), options, catalog),
  )
  column.initial = sequence === null ? refusal : assignTo(makeNextValue(sequence), column)
  column.isRequired = true
  column.isGeneratedAlways = generated_when === 'a'
}

function compileDefault(
  node: Node,
  column: Column,
  refusal: Refusal,
  catalog: Catalog,
): Expression | Refusal {
  // No statement can read this column, so it only matters that it isn't NULL.
  if (column.type.refusal && isLiteral(node)) return makeConstant('…', column.type)
  const compile = (): Expression => {
    checkSupported(node)
    return assignTo(compileInSchema(node, catalog, null), column)
  }
  return tryDefining(compile) ?? refusal
}

/** Whether evaluating the node has no effect, and gives a value other than NULL. */
function isLiteral(node: Node): boolean {
  if ('TypeCast' in node) return isLiteral(node.TypeCast.arg!)
  if ('A_ArrayExpr' in node) return (node.A_ArrayExpr.elements ?? []).every(isLiteral)
  return 'A_Const' in node ? !node.A_Const.isnull : 'SQLValueFunction' in node
}
