/** Adds constraints and unique indexes to a table, under the names that PostgreSQL would choose. */
import type { Constraint, IndexStmt, Node } from '@pgsql/types'
import { sentence } from '../../../base/text/localizableText.ts'
import { refuse, reject } from '../../refusal.ts'
import { requireType } from '../compile/coerce.ts'
import { compileIndexKey, compileInSchema } from '../compile/compilation.ts'
import { isVolatile, listParts } from '../compile/expressionTree.ts'
import { NOW } from '../compile/functions.ts'
import { findOwnName } from '../compile/outputs.ts'
import { findColumnIndex, findTable } from '../compile/scope.ts'
import { readNames, unwrap } from '../parseTree.ts'
import type { Catalog, Expression, Table, UniqueIndex } from '../plan.ts'
import { compareStrings } from '../values/strings.ts'
import { BOOLEAN, findCommonType, NUMERIC } from '../values/types.ts'

const MAX_NAME_LENGTH = 63

const ACTIONS: { readonly [code: string]: string } = {
  a: 'NO ACTION',
  r: 'RESTRICT',
  c: 'CASCADE',
  n: 'SET NULL',
  d: 'SET DEFAULT',
}

function listNames({ checks, uniqueIndexes, foreignKeyEnds }: Table): string[] {
  return [...checks, ...uniqueIndexes, ...foreignKeyEnds.map(({ foreignKey }) => foreignKey)].map(
    ({ name }) => name,
  )
}

/** Returns a name such as `seats_owner_key`. It is numbered if taken, and its longer part is cut if too long. */
export function chooseName(table: Table, columns: readonly string[], kind: string): string {
  for (let number = 0; ; number++) {
    let [owner, subject] = [table.name, columns.join('_')]
    const join = (): string =>
      [owner, subject, `${kind}${number || ''}`].filter((part) => part !== '').join('_')
    while (join().length > MAX_NAME_LENGTH)
      if (owner.length > subject.length) owner = owner.slice(0, -1)
      else subject = subject.slice(0, -1)
    if (!listNames(table).includes(join())) return join()
  }
}

/** A column's own constraint must have that column in `keys` and `fk_attrs`. */
export function addConstraint(constraint: Constraint, table: Table, catalog: Catalog): void {
  const { contype, conname, options } = constraint
  if (options !== undefined) refuse('Constraint.options')
  if (conname !== undefined && listNames(table).includes(conname))
    reject(`constraint "${conname}" already exists`)
  if (contype === 'CONSTR_PRIMARY' || contype === 'CONSTR_UNIQUE') addKey(constraint, table, catalog)
  else if (contype === 'CONSTR_CHECK' && constraint.is_enforced) addCheck(constraint, table, catalog)
  else if (contype === 'CONSTR_FOREIGN' && constraint.is_enforced) addForeignKey(constraint, table, catalog)
  else refuse(contype!)
}

function compilePredicate(node: Node, table: Table, catalog: Catalog): Expression {
  return requireType(compileInSchema(node, catalog, table), BOOLEAN, 'CHECK')
}

function addCheck({ conname, raw_expr }: Constraint, table: Table, catalog: Catalog): void {
  const condition = compilePredicate(raw_expr!, table, catalog)
  if (isVolatile(condition))
    refuse(sentence`nextval() or gen_random_uuid() where the plan decides how often it is called`)
  const columns = [...new Set(listParts(condition).flatMap(({ place }) => place?.name ?? []))]
  table.checks.push({
    name: conname ?? chooseName(table, columns.length === 1 ? columns : [], 'check'),
    condition,
  })
  table.checks.sort((a, b) => compareStrings(a.name, b.name))
}

function addKey({ contype, conname, keys }: Constraint, table: Table, catalog: Catalog): void {
  const names = readNames(keys)
  const isPrimary = contype === 'CONSTR_PRIMARY'
  if (isPrimary && findPrimaryKey(table))
    reject(`multiple primary keys for table "${table.name}" are not allowed`)
  const columns = names.map((name) => findColumnIndex(table, name))
  for (const column of columns) table.columns[column]!.isRequired ||= isPrimary
  table.uniqueIndexes.push({
    name: conname ?? (isPrimary ? chooseName(table, [], 'pkey') : chooseName(table, names, 'key')),
    origin: isPrimary ? 'primaryKey' : 'constraint',
    keys: names.map((name) => compileIndexKey({ name }, catalog, table)),
    keyNames: names,
    predicate: null,
    columns,
  })
}

function findPrimaryKey({ uniqueIndexes }: Table): UniqueIndex | undefined {
  return uniqueIndexes.find(({ origin }) => origin === 'primaryKey')
}

function addForeignKey(constraint: Constraint, table: Table, catalog: Catalog): void {
  const [names, referenced] = [readNames(constraint.fk_attrs), readNames(constraint.pk_attrs)]
  if (names.length > 1) refuse(`FOREIGN KEY (${names.join(', ')})`)
  const parent = findTable(constraint.pktable!, catalog)
  const key =
    referenced.length === 0
      ? findPrimaryKey(parent)?.columns
      : referenced.map((name) => findColumnIndex(parent, name))
  if (key?.length !== 1 || !parent.uniqueIndexes.some(({ columns }) => columns?.join() === key.join())) {
    // The key may be among the constraints that we don't simulate.
    if (parent.refusedWrites.INSERT) throw parent.refusedWrites.INSERT
    reject(`there is no unique constraint matching given keys for referenced table "${parent.name}"`)
  }
  const foreignKey = {
    name: constraint.conname ?? chooseName(table, names, 'fkey'),
    child: { table, column: findColumnIndex(table, names[0]!) },
    parent: { table: parent, column: key[0]! },
    onDelete: ACTIONS[constraint.fk_del_action!]!,
    onUpdate: ACTIONS[constraint.fk_upd_action!]!,
  }
  const [own, other] = [table.columns[foreignKey.child.column]!.type, parent.columns[key[0]!]!.type]
  if (own.refusal) throw own.refusal
  if (findCommonType(own, other) === null || (own === NUMERIC && other !== NUMERIC))
    reject(`foreign key constraint "${foreignKey.name}" cannot be implemented`)
  parent.foreignKeyEnds.push({ foreignKey, ownSide: 'parent' })
  table.foreignKeyEnds.push({ foreignKey, ownSide: 'child' })
}

export function addIndex(index: IndexStmt, catalog: Catalog): void {
  const { idxname, whereClause } = index
  const table = findTable(index.relation!, catalog)
  const elements = index.indexParams!.map((node) => unwrap(node, 'IndexElem'))
  for (const { name } of elements) if (name !== undefined) findColumnIndex(table, name)
  if (idxname !== undefined && catalog.indexNames.has(idxname)) {
    if (index.if_not_exists) return
    reject(`relation "${idxname}" already exists`)
  }
  if (idxname !== undefined) catalog.indexNames.add(idxname)
  const names = elements.flatMap(({ name }) => name ?? [])
  if (!index.unique)
    return void table.plainIndexes.push(whereClause || names.length < elements.length ? null : names)

  const keys = elements.map((element) => compileIndexKey(element, catalog, table))
  const predicate = whereClause === undefined ? null : compilePredicate(whereClause, table, catalog)
  if ([...keys, predicate].flatMap(listParts).some((part) => part === NOW || isVolatile(part)))
    reject('functions in an index must be marked IMMUTABLE')
  const isPlain = predicate === null && keys.every(({ place }) => place !== undefined)
  table.uniqueIndexes.push({
    name:
      idxname ??
      chooseName(
        table,
        elements.map(({ name, expr }, i) => name ?? findOwnName(expr!, keys[i]!) ?? 'expr'),
        'idx',
      ),
    origin: 'index',
    keys,
    keyNames: elements.map(({ name, expr }, i) => name ?? nameExpression(table, expr!, keys[i]!)),
    predicate,
    columns: isPlain ? keys.map(({ place }) => place!.column) : null,
  })
}

/** Names an index's expression by its function and its columns, as in `lower(email)`. */
function nameExpression({ columns }: Table, node: Node, key: Expression): string {
  const names = listParts(key).flatMap(({ place }) =>
    place === undefined ? [] : columns[place.column]!.name,
  )
  return `${findOwnName(node, key) ?? ''}(${names.join(', ')})`
}
