/** Compiles WITH and FROM. */
import type { JoinExpr, Node, WithClause } from '@pgsql/types'
import { sentence } from '../../../base/text/localizableText.ts'
import { refuse, reject } from '../../refusal.ts'
import { readNames, unwrap } from '../parseTree.ts'
import type { Output, Source } from '../plan.ts'
import { makeJunction } from './expressionTree.ts'
import { compileOperator } from './operators.ts'
import { addSources, compileCondition, findColumns, findTable, makeSource, type Scope } from './scope.ts'

/** Returns the scope with the named queries added. Each can see the ones before it. */
export function compileWith(clause: WithClause | undefined, scope: Scope): Scope {
  const namedQueries = new Map(scope.namedQueries)
  for (const node of clause?.ctes ?? []) {
    const { ctename = '', ctequery } = unwrap(node, 'CommonTableExpr')
    if (!('SelectStmt' in ctequery!)) refuse(sentence`a WITH query that writes`)
    if (namedQueries.get(ctename) !== scope.namedQueries.get(ctename))
      reject(`WITH query name "${ctename}" specified more than once`)
    const query = scope.compilation.compileSubquery(ctequery, { ...scope, namedQueries })
    if (query.outerColumns.length > 0) refuse(sentence`a WITH query that reads the columns of an outer query`)
    namedQueries.set(ctename, query)
    scope.compilation.withQueries.push(query)
  }
  return { ...scope, namedQueries }
}

/** Returns the scope with these items added. None of them can see the others. */
export function compileFrom(nodes: readonly Node[] | undefined, scope: Scope): Scope {
  const empty = { ...scope, sources: [], columns: [] }
  return (nodes ?? [])
    .map((node) => compileItem(node, empty))
    .reduce((all, { sources, columns }) => addSources(all, sources, [...columns]), scope)
}

function compileItem(node: Node, empty: Scope): Scope {
  return 'JoinExpr' in node
    ? compileJoin(node.JoinExpr, empty)
    : addSources(empty, [compileSource(node, empty)])
}

function compileSource(node: Node, empty: Scope): Source {
  const { compilation, namedQueries } = empty
  if ('RangeSubselect' in node) {
    const { subquery, alias } = node.RangeSubselect
    const name = alias?.aliasname ?? refuse(sentence`a subquery in FROM without an alias`)
    return makeSource(compilation, compilation.compileSubquery(subquery!, empty), name)
  }
  const range = unwrap(node, 'RangeVar')
  const named = range.schemaname === undefined ? namedQueries.get(range.relname!) : undefined
  return makeSource(
    compilation,
    named ?? findTable(range, compilation.catalog),
    range.alias?.aliasname ?? range.relname!,
  )
}

function compileJoin({ jointype, larg, rarg, quals, usingClause }: JoinExpr, empty: Scope): Scope {
  const left = compileItem(larg!, empty)
  const right = compileSource(rarg!, empty)
  const joined = addSources(left, [right])
  right.isOptional = jointype === 'JOIN_LEFT'
  right.condition = compileCondition(quals, joined, 'JOIN/ON')
  if (usingClause === undefined) return joined

  const find = (name: string, columns: readonly Output[]): Output =>
    findColumns([name], { ...empty, columns, outer: null })[0]!
  const pairs = readNames(usingClause).map(
    (name) => [find(name, left.columns), find(name, right.columns)] as const,
  )
  for (const [{ value: a }, { value: b }] of pairs)
    if (a.type !== b.type) refuse(`USING (${a.type.name} = ${b.type.name})`)
  right.condition = makeJunction(
    'AND',
    pairs.map(([a, b]) => compileOperator('=', a.value, b.value)),
  )
  const others = joined.columns.filter((column) => !pairs.flat().includes(column))
  return { ...joined, columns: [...pairs.map(([merged]) => merged), ...others] }
}
