/** Begins the compilation of a statement, or of an expression in a schema. */
import type { IndexElem, Node } from '@pgsql/types'
import { reject } from '../../refusal.ts'
import type { Catalog, Expression, Table } from '../plan.ts'
import { compileExpression } from './expressions.ts'
import { ParameterTypes } from './parameters.ts'
import { addSources, compile, makeSource, openScope, type Scope } from './scope.ts'
import { compileSubquery } from './select.ts'

export function beginCompilation(catalog: Catalog): Scope {
  const parameters = new ParameterTypes()
  return openScope(
    { catalog, parameters, queries: [], withQueries: [], slots: 0, compileExpression, compileSubquery },
    null,
  )
}

/** Compiles a part of a constraint or an index, or a default if there is no `table`. */
export function compileInSchema(node: Node, catalog: Catalog, table: Table | null): Expression {
  const scope = beginCompilation(catalog)
  const { compilation } = scope
  const expression = compile(
    node,
    addSources(scope, table ? [makeSource(compilation, table, table.name)] : []),
  )
  if (compilation.queries.length + compilation.parameters.finish().length > 0)
    reject('cannot use a subquery or a parameter in a constraint, an index or a default')
  return expression
}

export function compileIndexKey({ name = '', expr }: IndexElem, catalog: Catalog, table: Table): Expression {
  return compileInSchema(expr ?? { ColumnRef: { fields: [{ String: { sval: name } }] } }, catalog, table)
}
