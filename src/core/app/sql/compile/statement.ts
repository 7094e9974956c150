/** Compiles a statement that reads or writes rows, and works out what the server needs to know about it. */
import type { Node } from '@pgsql/types'
import { sentence } from '../../../base/text/localizableText.ts'
import { refuse } from '../../refusal.ts'
import { unwrap } from '../parseTree.ts'
import type { Catalog, Expression, Plan, Query, Statement } from '../plan.ts'
import { INTERVAL } from '../values/types.ts'
import { compileAdvisory } from './advisory.ts'
import { beginCompilation } from './compilation.ts'
import { isVolatile, listConjuncts, listParts } from './expressionTree.ts'
import { findLockingQuery } from './lockingQuery.ts'
import type { Scope } from './scope.ts'
import { compileSubquery } from './select.ts'
import { compileInsert, compileModification } from './writes.ts'

/** The plan depends on neither the data nor the parameters' values, so it can be cached by the statement's text. */
export function planStatement(node: Node, catalog: Catalog): Plan {
  const scope = beginCompilation(catalog)
  const statement = compileStatement(node, scope)
  const { parameters, queries, withQueries } = scope.compilation
  const columns = statement.outputs.map(({ name, value }) => ({ name, type: value.type }))
  if (columns.some(({ type }) => type === INTERVAL)) refuse(sentence`returning an interval`)
  const clauses = queries.flatMap((query) => {
    const outputs =
      query === statement.query && !query.isDistinct ? [] : query.outputs.map(({ value }) => value)
    return [...listClauses(query), ...outputs]
  })
  if (clauses.some(isVolatile))
    refuse(sentence`nextval() or gen_random_uuid() where the plan decides how often it is called`)
  return {
    statement,
    queries,
    columns,
    parameterTypes: parameters.finish(),
    constants: listExpressions(statement).flatMap(listConstants),
    scans: queries.flatMap(({ sources }) =>
      sources.flatMap(({ relation }) => ('sources' in relation ? [] : relation)),
    ),
    searchedColumns: clauses.flatMap(listParts).flatMap(({ place }) => place?.name ?? []),
    lockingQuery: findLockingQuery(statement, queries, withQueries),
    lookup: queries.length === 1 && statement.command !== 'INSERT' ? classifyLookup(statement.query) : null,
  }
}

function compileStatement(node: Node, scope: Scope): Statement {
  if ('InsertStmt' in node) return compileInsert(node.InsertStmt, scope)
  if ('UpdateStmt' in node) return compileModification('UPDATE', node.UpdateStmt, scope)
  if ('DeleteStmt' in node) return compileModification('DELETE', node.DeleteStmt, scope)
  const advisory = compileAdvisory(unwrap(node, 'SelectStmt'), scope)
  if (advisory !== null) return advisory
  const query = compileSubquery(node, scope)
  return { command: 'SELECT', query, outputs: query.outputs }
}

/** Lists a query's expressions other than its outputs. */
export function listClauses({ sources, where, grouping, order = [], offset, limit }: Query): Expression[] {
  const ofGroups = grouping
    ? [...grouping.keys, ...grouping.aggregates.flatMap(({ inputs }) => inputs), grouping.having]
    : []
  const conditions = [...sources.map(({ condition }) => condition), where]
  return [...order.map(({ value }) => value), ...conditions, ...ofGroups, offset, limit].flatMap(
    (one) => one ?? [],
  )
}

function listExpressions(statement: Statement): Expression[] {
  const { query, outputs } = statement
  const rest = [...outputs.map(({ value }) => value), ...(query === null ? [] : listClauses(query))]
  if (statement.command === 'SELECT') return rest
  if (statement.command !== 'INSERT') return [...statement.assignments.map(({ value }) => value), ...rest]
  const assigned = [...(query?.outputs ?? []), ...(statement.upsert?.assignments ?? [])]
  return [...statement.rows.flat(), ...assigned.map(({ value }) => value), ...rest]
}

/** Lists the largest constant parts, except those that an earlier constant may make the planner skip. */
function listConstants(expression: Expression): Expression[] {
  const { operator, operands, isConstant, query } = expression
  if (isConstant) return operands.length === 0 ? [] : [expression]
  const isGuard = (one: Expression, i: number): boolean =>
    one.isConstant && (operator === 'CASE' ? i % 2 === 0 : ['AND', 'OR', 'COALESCE'].includes(operator))
  const folded = operands.slice(0, operands.findIndex(isGuard) + 1 || undefined)
  return [...folded, ...(query ? listClauses(query) : [])].flatMap(listConstants)
}

function classifyLookup({ sources, where }: Query): Plan['lookup'] {
  const table = sources[0]?.relation
  if (sources.length !== 1 || table === undefined || 'sources' in table) return null
  const fixed = listConjuncts(where).map(({ operator, operands }) =>
    operator === '=' && operands.some(({ isConstant }) => isConstant)
      ? operands.find(({ place }) => place)?.place?.column
      : undefined,
  )
  const index = table.uniqueIndexes.find(({ columns }) => columns?.every((column) => fixed.includes(column)))
  if (index === undefined) return null
  return fixed.length === index.keys.length ? 'key' : 'keyAndMore'
}
