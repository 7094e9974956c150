/** Compiles the list of a SELECT or RETURNING, and names its columns as PostgreSQL does. */
import type { Node } from '@pgsql/types'
import { readNames, unwrap } from '../parseTree.ts'
import type { Expression, Output } from '../plan.ts'
import { TEXT } from '../values/types.ts'
import { resolveAs } from './coerce.ts'
import { listParts } from './expressionTree.ts'
import { compile, findColumns, type Scope } from './scope.ts'

export function compileOutputs(nodes: readonly Node[] | undefined, scope: Scope): Output[] {
  return (nodes ?? []).flatMap((node) => {
    const { name, val } = unwrap(node, 'ResTarget')
    const path = 'ColumnRef' in val! ? readNames(val.ColumnRef.fields) : []
    if (path.at(-1) === '*') return findColumns(path, scope).map((column) => ({ ...column }))
    const value = compile(val, scope)
    return { name: name ?? findOwnName(val!, value) ?? findFallbackName(val!), value }
  })
}

/** An output whose type is still unknown at the end is text. */
export function resolveOutputs(outputs: readonly Output[]): readonly Output[] {
  for (const output of outputs) output.value = resolveAs(output.value, TEXT)
  return outputs
}

/** Returns the name that an expression gives its column without AS, or undefined if it has none. */
export function findOwnName(node: Node, value: Expression): string | undefined {
  if ('ColumnRef' in node) return readNames(node.ColumnRef.fields).at(-1)
  if ('FuncCall' in node) return readNames(node.FuncCall.funcname).at(-1)
  if ('TypeCast' in node) return findOwnName(node.TypeCast.arg!, value)
  if ('CaseExpr' in node) return node.CaseExpr.defresult && findOwnName(node.CaseExpr.defresult, value)
  if ('CoalesceExpr' in node) return 'coalesce'
  if ('MinMaxExpr' in node) return node.MinMaxExpr.op === 'IS_LEAST' ? 'least' : 'greatest'
  if ('SQLValueFunction' in node) return 'current_timestamp'
  if ('A_Expr' in node && node.A_Expr.kind === 'AEXPR_NULLIF') return 'nullif'
  if (!('SubLink' in node) || node.SubLink.subLinkType === 'ANY_SUBLINK') return undefined
  if (node.SubLink.subLinkType === 'EXISTS_SUBLINK') return 'exists'
  return listParts(value).findLast(({ query }) => query)?.query?.outputs[0]?.name
}

function findFallbackName(node: Node): string {
  if ('TypeCast' in node) return readNames(node.TypeCast.typeName!.names).at(-1)!
  return 'CaseExpr' in node ? 'case' : '?column?'
}
