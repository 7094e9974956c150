/** Compiles IN, ANY, ALL and subqueries. */
import type { A_Expr, Node, SubLink } from '@pgsql/types'
import { refuse, reject } from '../../refusal.ts'
import { fail } from '../../simulatedServer.ts'
import { runSubquery, selectMatches } from '../evaluate.ts'
import { requireSuccess } from '../evaluationOrder.ts'
import { unwrap } from '../parseTree.ts'
import type { Expression } from '../plan.ts'
import { isSame } from '../values/compare.ts'
import { BOOLEAN, type SqlType, type Tuple, type Value } from '../values/types.ts'
import { convertTo, readType, selectCommonType, unifyTypes } from './coerce.ts'
import {
  isVolatile,
  listParts,
  makeConstant,
  makeExpression,
  makeJunction,
  makeNot,
  makeVariable,
} from './expressionTree.ts'
import { compileOperator, inferPartner, matchOperands } from './operators.ts'
import { compile, type Scope } from './scope.ts'

/** A NULL on either side makes the result NULL, unless there is a match or nothing to compare with. */
function isAmong(value: Value, list: Tuple, type: SqlType): boolean | null {
  if (list.length === 0) return false
  if (value === null) return null
  if (list.some((other) => isSame(value, other, type))) return true
  return list.includes(null) ? null : false
}

function makeMembership(given: Expression, items: readonly Expression[]): Expression {
  const [left] = matchOperands('=', [given, items[0]!])
  return makeExpression('IN', BOOLEAN, [left, ...items], (environment) =>
    isAmong(
      left.evaluate(environment),
      items.map((item) => item.evaluate(environment)),
      left.type,
    ),
  )
}

/** PostgreSQL gives the items without columns one common type, and compares with each of the others separately. */
export function compileInList(left: Expression, nodes: readonly Node[], scope: Scope): Expression {
  if (isVolatile(left)) refuse(`${left.operator}() IN`)
  const items = nodes.map((node) => compile(node, scope))
  const isOwnColumn = ({ place }: Expression): boolean =>
    scope.sources.some(({ slot }) => slot === place?.slot)
  const fixed = items.filter((item) => !listParts(item).some(isOwnColumn))
  if (fixed.length < 2)
    return makeJunction(
      'OR',
      items.map((item) => compileOperator('=', left, item)),
    )
  const type = selectCommonType([left, ...fixed], 'IN')
  const together = makeMembership(
    left,
    fixed.map((item) => convertTo(item, type)),
  )
  // A parameter on the left has its type by now.
  const resolved = left.operator.startsWith('$') ? together.operands[0]! : left
  const others = items
    .filter((item) => !fixed.includes(item))
    .map((item) => compileOperator('=', resolved, item))
  return makeJunction('OR', [together, ...others])
}

/** Compiles `= ANY` and `<> ALL`, of a parameter or an `ARRAY[...]`. */
export function compileArrayTest(operator: string, { kind, lexpr, rexpr }: A_Expr, scope: Scope): Expression {
  const isAny = kind === 'AEXPR_OP_ANY'
  if (operator !== (isAny ? '=' : '<>')) refuse(`${operator} ${isAny ? 'ANY' : 'ALL'}`)
  const test = compileAny(compile(lexpr, scope), rexpr!, scope)
  return isAny ? test : makeNot(test)
}

function compileAny(given: Expression, array: Node, scope: Scope): Expression {
  if ('A_ArrayExpr' in array) {
    const items = array.A_ArrayExpr.elements ?? reject('cannot determine type of empty array')
    return makeMembership(
      given,
      unifyTypes(
        items.map((node) => compile(node, scope)),
        'ARRAY',
      ),
    )
  }
  const { catalog, parameters } = scope.compilation
  const cast = 'TypeCast' in array ? array.TypeCast : null
  const { arrayBounds, ...element } = cast?.typeName ?? {}
  if (cast !== null && (arrayBounds === undefined || element.typmods !== undefined)) refuse('ANY(TypeCast)')
  // This is how pg_dump writes IN for a varchar.
  if (cast !== null && 'A_ArrayExpr' in cast.arg! && cast.arg.A_ArrayExpr.elements) {
    const elements = cast.arg.A_ArrayExpr.elements.map((arg) => ({ TypeCast: { arg, typeName: element } }))
    return compileAny(given, { A_ArrayExpr: { elements } }, scope)
  }
  const type = cast === null ? inferPartner(given.type) : readType(element, catalog).type
  const { number = 0 } = unwrap(cast?.arg ?? array, 'ParamRef')
  const read = parameters.referToArray(number, type)
  const [left] = matchOperands('=', [given, makeConstant(null, type)])
  return makeExpression(`ANY($${number})`, BOOLEAN, [left], (environment) => {
    const list = read(environment)
    return list === null ? null : isAmong(left.evaluate(environment), list, type)
  })
}

export function compileSubLink({ subLinkType, testexpr, subselect }: SubLink, scope: Scope): Expression {
  const query = scope.compilation.compileSubquery(subselect!, scope)
  const operands = query.outerColumns
  if (subLinkType === 'EXISTS_SUBLINK') {
    const exists = makeVariable(
      'EXISTS',
      BOOLEAN,
      (environment) => requireSuccess(() => selectMatches(query, environment)).length > 0,
    )
    return { ...exists, operands, query }
  }
  if (query.outputs.length !== 1) reject('subquery must return only one column')
  const { value } = query.outputs[0]!
  if (subLinkType === 'EXPR_SUBLINK') {
    const scalar = makeVariable('SELECT', value.type, (environment) => {
      const rows = runSubquery(query, environment)
      if (rows.length > 1) fail('21000', 'more than one row returned by a subquery used as an expression')
      return rows[0]?.[0] ?? null
    })
    return { ...scalar, operands, query }
  }
  const [left] = matchOperands('=', [compile(testexpr, scope), value])
  const among = makeVariable('IN', BOOLEAN, (environment) =>
    isAmong(
      left.evaluate(environment),
      requireSuccess(() => runSubquery(query, environment)).flat(),
      left.type,
    ),
  )
  return { ...among, operands: [left, ...operands], query }
}
