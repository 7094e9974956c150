/**
 * Builds the catalog from the definitions in a schema. One that we don't simulate is skipped if it can't affect a run,
 * and is otherwise refused: by the statements that depend on it, or at once if we can't tell which those are.
 */
import type { CreateEnumStmt, CreateTrigStmt } from '@pgsql/types'
import type { Refusal } from '../../refusal.ts'
import { findTable } from '../compile/scope.ts'
import { checkSupported, readName, readNames } from '../parseTree.ts'
import type { Catalog } from '../plan.ts'
import { addIndex } from './constraints.ts'
import { describeUnsupported, quoteErrors, type SchemaStatement, tryDefining } from './script.ts'
import { createSequence, requireNewName } from './sequences.ts'
import { alterTable, createTable, defineConstraint, isRefused, refuseRelation } from './tables.ts'

const DATA_STATEMENTS = ['InsertStmt', 'UpdateStmt', 'DeleteStmt', 'SelectStmt']

/** Privileges don't restrict a check, and the types and functions of an extension are refused by name. */
const SKIPPED =
  `CommentStmt GrantStmt AlterOwnerStmt AlterDefaultPrivilegesStmt CreateExtensionStmt CompositeTypeStmt
  CreateRoleStmt CreateStatsStmt CreatePublicationStmt AlterPublicationStmt CreatePolicyStmt`.split(/\s+/)

/** These last only while the schema loads, and don't change the meaning of its statements. */
const SKIPPED_SETTINGS =
  /^SET (?:\w+_timeout|client_\w+|check_function_bodies|xmloption|row_security|default_table\w+|standard_conforming_strings = on)\b/

/** The bits of `CreateTrigStmt.events`. */
const TRIGGER_EVENTS = [
  ['INSERT', 4],
  ['DELETE', 8],
  ['UPDATE', 16],
] as const

/** Returns the catalog, and the schema's other statements, which are to run once everything is defined. */
export function defineSchema(statements: readonly SchemaStatement[]): {
  readonly catalog: Catalog
  readonly others: readonly SchemaStatement[]
} {
  const catalog: Catalog = {
    tables: new Map(),
    enums: new Map(),
    sequences: new Map(),
    indexNames: new Set(),
    refused: new Map(),
  }
  const others: SchemaStatement[] = []
  for (const statement of statements) {
    let isDefined = true
    if (DATA_STATEMENTS.some((type) => type in statement.node)) others.push(statement)
    else if (!isSkipped(statement))
      quoteErrors(statement, () => {
        isDefined = tryDefining(() => define(statement, catalog, others.length > 0)) !== null
      })
    if (!isDefined) throw describeUnsupported(statement.read())
  }
  return { catalog, others }
}

function isSkipped({ node, read }: SchemaStatement): boolean {
  if ('CreateSchemaStmt' in node) return node.CreateSchemaStmt.schemaElts === undefined
  if ('AlterSeqStmt' in node)
    return node.AlterSeqStmt.options!.every((one) => 'DefElem' in one && one.DefElem.defname === 'owned_by')
  return SKIPPED.some((type) => type in node) || SKIPPED_SETTINGS.test(read())
}

function define(statement: SchemaStatement, catalog: Catalog, followsRows: boolean): void {
  const { node } = statement
  const refusal = describeUnsupported(statement.read())
  if ('CreateStmt' in node) createTable(node.CreateStmt, statement, catalog)
  else if ('AlterTableStmt' in node) alterTable(node.AlterTableStmt, statement, catalog, followsRows)
  else if ('IndexStmt' in node) {
    const { relation, unique } = node.IndexStmt
    if (isRefused(relation!, catalog)) return
    defineConstraint(findTable(relation!, catalog), refusal, () => {
      // An index that isn't unique changes only the plan, and every plan is allowed for.
      if (unique) checkSupported(node)
      addIndex(node.IndexStmt, catalog)
    })
  } else if ('CreateTrigStmt' in node) {
    if (!isRefused(node.CreateTrigStmt.relation!, catalog)) addTrigger(node.CreateTrigStmt, refusal, catalog)
  } else if ('CreateEnumStmt' in node) createEnum(node.CreateEnumStmt, catalog)
  else if ('CreateSeqStmt' in node) {
    const { sequence, options } = node.CreateSeqStmt
    if (!isRefused(sequence!, catalog))
      tryDefining(() => createSequence(sequence!.relname!, options, catalog))
  } else if ('ViewStmt' in node) refuseRelation(node.ViewStmt.view!, refusal, catalog)
  else if ('CreateTableAsStmt' in node && node.CreateTableAsStmt.objtype === 'OBJECT_MATVIEW')
    refuseRelation(node.CreateTableAsStmt.into!.rel!, refusal, catalog)
  else if ('CreateDomainStmt' in node)
    catalog.refused.set(`DOMAIN ${readName(node.CreateDomainStmt.domainname, 'public')}`, refusal)
  else if ('CreateFunctionStmt' in node)
    catalog.refused.set(`FUNCTION ${readNames(node.CreateFunctionStmt.funcname).at(-1)}`, refusal)
  else if ('DefineStmt' in node && node.DefineStmt.kind === 'OBJECT_AGGREGATE')
    catalog.refused.set(`FUNCTION ${readNames(node.DefineStmt.defnames).at(-1)}`, refusal)
  else throw refusal
}

function addTrigger({ relation, row, events = 0 }: CreateTrigStmt, refusal: Refusal, catalog: Catalog): void {
  const { refusedWrites } = findTable(relation!, catalog)
  const commands = TRIGGER_EVENTS.flatMap(([command, bit]) => (events & bit ? [command] : []))
  // A cascade from another table fires a statement's trigger, even if it finds no row.
  if (!row && commands.some((command) => command !== 'INSERT')) throw refusal
  for (const command of commands) refusedWrites[command] ??= refusal
}

function createEnum({ typeName, vals }: CreateEnumStmt, catalog: Catalog): void {
  const name = readName(typeName, 'public')
  requireNewName(name, catalog)
  catalog.enums.set(name, { name, category: 'enum', labels: readNames(vals) })
}
