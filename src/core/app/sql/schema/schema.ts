/** Builds the catalog from the definitions in a schema. */
import type { AlterTableStmt, ColumnDef, Constraint, CreateEnumStmt, CreateStmt, Node } from '@pgsql/types'
import { refuse, reject } from '../../refusal.ts'
import { assignTo, readType } from '../compile/coerce.ts'
import { compileInSchema } from '../compile/compilation.ts'
import { makeNextValue } from '../compile/functions.ts'
import { findTable } from '../compile/scope.ts'
import { readInteger, readName, readNames, unwrap } from '../parseTree.ts'
import type { Catalog, Column, Sequence, Table } from '../plan.ts'
import { BIGINT, INTEGER, SMALLINT } from '../values/types.ts'
import { addConstraint, addIndex, chooseName } from './constraints.ts'

const SERIALS = new Map(Object.entries({ smallserial: SMALLINT, serial: INTEGER, bigserial: BIGINT }))

/** Returns the catalog, and the schema's other statements, which are to run once everything is defined. */
export function defineSchema(nodes: readonly Node[]): {
  readonly catalog: Catalog
  readonly others: readonly Node[]
} {
  const catalog: Catalog = {
    tables: new Map(),
    enums: new Map(),
    sequences: new Map(),
    indexNames: new Set(),
  }
  const others: Node[] = []
  for (const node of nodes)
    if ('CreateStmt' in node) createTable(node.CreateStmt, catalog)
    else if ('AlterTableStmt' in node) alterTable(node.AlterTableStmt, catalog)
    else if ('IndexStmt' in node) addIndex(node.IndexStmt, catalog)
    else if ('CreateEnumStmt' in node) createEnum(node.CreateEnumStmt, catalog)
    else if ('CreateSeqStmt' in node)
      createSequence(node.CreateSeqStmt.sequence!.relname!, node.CreateSeqStmt.options, catalog)
    else others.push(node)
  return { catalog, others }
}

function requireNewName(name: string, { tables, enums, sequences }: Catalog): void {
  if (tables.has(name) || enums.has(name) || sequences.has(name)) reject(`"${name}" already exists`)
}

function createEnum({ typeName, vals }: CreateEnumStmt, catalog: Catalog): void {
  const name = readName(typeName, 'public')
  requireNewName(name, catalog)
  catalog.enums.set(name, { name, category: 'enum', labels: readNames(vals) })
}

function createSequence(name: string, options: readonly Node[] | undefined, catalog: Catalog): Sequence {
  requireNewName(name, catalog)
  const sequence = { name, start: 1, increment: 1 }
  for (const { defname, arg } of (options ?? []).map((node) => unwrap(node, 'DefElem'))) {
    const value = (arg && readInteger(arg)) ?? 0
    if ((defname !== 'start' && defname !== 'increment') || value < 1) refuse(`SEQUENCE ${defname}`)
    sequence[defname] = value
  }
  catalog.sequences.set(name, sequence)
  return sequence
}

function createTable({ relation, tableElts = [], if_not_exists }: CreateStmt, catalog: Catalog): void {
  const name = relation!.relname!
  if (if_not_exists && catalog.tables.has(name)) return
  requireNewName(name, catalog)
  const table = {
    name,
    id: catalog.tables.size,
    columns: [],
    checks: [],
    uniqueIndexes: [],
    plainIndexes: [],
    foreignKeyEnds: [],
  }
  catalog.tables.set(name, table)
  addElements(tableElts, table, catalog)
}

function alterTable({ relation, cmds = [] }: AlterTableStmt, catalog: Catalog): void {
  const table = findTable(relation!, catalog)
  const exists = (node: Node): boolean =>
    table.columns.some(({ name }) => name === unwrap(node, 'ColumnDef').colname)
  const commands = cmds.map((node) => unwrap(node, 'AlterTableCmd'))
  addElements(
    commands.flatMap(({ def, missing_ok }) => (missing_ok && exists(def!) ? [] : def!)),
    table,
    catalog,
  )
}

/** Adds the columns first, then the primary key, and the foreign keys last, as they may refer to the table itself. */
function addElements(nodes: readonly Node[], table: Table, catalog: Catalog): void {
  const rank = ({ contype }: Constraint): number =>
    Number(contype === 'CONSTR_FOREIGN') - Number(contype === 'CONSTR_PRIMARY')
  const constraints = nodes.flatMap((node) =>
    'ColumnDef' in node ? addColumn(node.ColumnDef, table, catalog) : unwrap(node, 'Constraint'),
  )
  for (const constraint of constraints.sort((a, b) => rank(a) - rank(b)))
    addConstraint(constraint, table, catalog)
}

/** Returns those of the column's constraints that belong to the table. */
function addColumn(
  { colname: name = '', typeName, constraints = [] }: ColumnDef,
  table: Table,
  catalog: Catalog,
): Constraint[] {
  if (table.columns.some((other) => other.name === name)) reject(`column "${name}" specified more than once`)
  const serial =
    typeName!.arrayBounds || typeName!.typmods
      ? undefined
      : SERIALS.get(readName(typeName!.names, 'pg_catalog'))
  const sized = serial === undefined ? readType(typeName!, catalog) : { type: serial, modifiers: [] }
  const column: Column = { ...sized, name, isRequired: false, isGeneratedAlways: false, initial: null }
  table.columns.push(column)
  const attachSequence = (options?: readonly Node[]): void => {
    if (column.type.bits === undefined) reject('identity column type must be smallint, integer, or bigint')
    column.initial = assignTo(
      makeNextValue(createSequence(chooseName(table, [name], 'seq'), options, catalog)),
      column,
    )
    column.isRequired = true
  }
  if (serial !== undefined) attachSequence()

  const own = [{ String: { sval: name } }]
  const ofTable: Constraint[] = []
  for (const constraint of constraints.map((node) => unwrap(node, 'Constraint'))) {
    const { contype } = constraint
    if (column.initial !== null && (contype === 'CONSTR_DEFAULT' || contype === 'CONSTR_IDENTITY'))
      reject(`multiple default values specified for column "${name}"`)
    if (contype === 'CONSTR_NOTNULL') column.isRequired = true
    else if (contype === 'CONSTR_DEFAULT')
      column.initial = assignTo(compileInSchema(constraint.raw_expr!, catalog, null), column)
    else if (contype === 'CONSTR_IDENTITY') {
      attachSequence(constraint.options)
      column.isGeneratedAlways = constraint.generated_when === 'a'
    } else if (contype !== 'CONSTR_NULL') ofTable.push({ ...constraint, keys: own, fk_attrs: own })
  }
  return ofTable
}
