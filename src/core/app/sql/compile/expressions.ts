/** Turns an expression of the parse tree into a typed closure. */
import type { A_Const, A_Expr, BoolExpr, BooleanTest, CaseExpr, MinMaxExpr, Node } from '@pgsql/types'
import { data, sentence } from '../../../base/text/localizableText.ts'
import { refuse } from '../../refusal.ts'
import { isTrue } from '../evaluate.ts'
import { readName, readNames, refuseNode, unwrap } from '../parseTree.ts'
import type { Expression } from '../plan.ts'
import { isSame } from '../values/compare.ts'
import { parseValue } from '../values/convert.ts'
import {
  BIGINT,
  BOOLEAN,
  DOUBLE,
  findCommonType,
  INTEGER,
  INTERVAL,
  NUMERIC,
  TEXT,
  UNKNOWN,
  type Value,
} from '../values/types.ts'
import { castTo, convertTo, readType, resolveAs, unifyTypes } from './coerce.ts'
import { isVolatile, makeConstant, makeExpression, makeJunction, makeNot } from './expressionTree.ts'
import { compileCall, findExtreme, NOW } from './functions.ts'
import { compileArrayTest, compileInList, compileSubLink } from './membership.ts'
import { compileOperator, inferPartner, matchOperands } from './operators.ts'
import { compile, compileCondition, findColumns, type Scope } from './scope.ts'

export function compileExpression(node: Node, scope: Scope): Expression {
  const { catalog, parameters } = scope.compilation
  if ('A_Const' in node) return compileLiteral(node.A_Const)
  if ('ParamRef' in node) return parameters.refer(node.ParamRef.number ?? 0)
  if ('ColumnRef' in node) {
    const path = readNames(node.ColumnRef.fields)
    return path.includes('*')
      ? refuse(sentence`${data(path.join('.'))} as a value; name the table's own columns`)
      : findColumns(path, scope)[0]!.value
  }
  if ('TypeCast' in node)
    return castTo(compile(node.TypeCast.arg, scope), readType(node.TypeCast.typeName!, catalog), true)
  if ('A_Expr' in node) return compileOperation(node.A_Expr, scope)
  if ('BoolExpr' in node) return compileLogic(node.BoolExpr, scope)
  if ('NullTest' in node)
    return makeIs(compile(node.NullTest.arg, scope), null, node.NullTest.nulltesttype === 'IS_NOT_NULL')
  if ('BooleanTest' in node) return compileBooleanTest(node.BooleanTest, scope)
  if ('CaseExpr' in node) return compileCase(node.CaseExpr, scope)
  if ('CoalesceExpr' in node) return compileCoalesce(node.CoalesceExpr.args!, scope)
  if ('MinMaxExpr' in node) return compileExtreme(node.MinMaxExpr, scope)
  if ('FuncCall' in node) return compileCall(node.FuncCall, scope)
  if ('SubLink' in node) return compileSubLink(node.SubLink, scope)
  return 'SQLValueFunction' in node ? NOW : refuseNode(node)
}

function compileLiteral({ ival, fval, boolval, sval }: A_Const): Expression {
  if (ival !== undefined) return makeConstant(ival.ival ?? 0, INTEGER)
  if (boolval !== undefined) return makeConstant(boolval.boolval ?? false, BOOLEAN)
  if (fval !== undefined) {
    const digits = fval.fval!
    const fits = (bits: number): boolean =>
      /^-?\d+$/.test(digits) && BigInt.asIntN(bits, BigInt(digits)) === BigInt(digits)
    const type = [INTEGER, BIGINT].find(({ bits }) => fits(bits!)) ?? NUMERIC
    return makeConstant(parseValue(digits, type), type)
  }
  const text = sval === undefined ? null : (sval.sval ?? '')
  return { ...makeConstant(text, UNKNOWN), resolve: (type) => makeConstant(parseValue(text, type), type) }
}

function compileOperation(operation: A_Expr, scope: Scope): Expression {
  const { kind, lexpr, rexpr } = operation
  const operator = readName(operation.name, 'pg_catalog')
  const compare = (by: string, right: Node | undefined): Expression =>
    compileOperator(by, compile(lexpr, scope), compile(right, scope))
  switch (kind) {
    case 'AEXPR_OP':
    case 'AEXPR_LIKE':
    case 'AEXPR_ILIKE':
      return lexpr === undefined ? compileNegation(operator, compile(rexpr, scope)) : compare(operator, rexpr)
    case 'AEXPR_IN': {
      const test = compileInList(compile(lexpr, scope), unwrap(rexpr, 'List').items!, scope)
      return operator === '=' ? test : makeNot(test)
    }
    case 'AEXPR_OP_ANY':
    case 'AEXPR_OP_ALL':
      return compileArrayTest(operator, operation, scope)
    case 'AEXPR_BETWEEN':
    case 'AEXPR_NOT_BETWEEN': {
      const [low, high] = unwrap(rexpr, 'List').items!
      const test = makeJunction('AND', [compare('>=', low), compare('<=', high)])
      return kind === 'AEXPR_BETWEEN' ? test : makeNot(test)
    }
    case 'AEXPR_DISTINCT':
      return makeNot(compileNotDistinct(lexpr!, rexpr!, scope))
    case 'AEXPR_NOT_DISTINCT':
      return compileNotDistinct(lexpr!, rexpr!, scope)
    case 'AEXPR_NULLIF':
      return compileNullIf(compile(lexpr, scope), compile(rexpr, scope))
    default:
      return refuse(kind!)
  }
}

function compileNegation(operator: string, operand: Expression): Expression {
  const { type } = operand
  if (operator !== '-' || (type.category !== 'number' && type !== INTERVAL))
    refuse(`${operator} ${type.name}`)
  return compileOperator('-', makeConstant(0, type), operand)
}

function makeIs(operand: Expression, value: Value, isNegated: boolean): Expression {
  const test = makeExpression(
    `IS ${value}`,
    BOOLEAN,
    [operand],
    (environment) => operand.evaluate(environment) === value,
  )
  return isNegated ? makeNot(test) : test
}

function compileBooleanTest({ arg, booltesttype = 'IS_TRUE' }: BooleanTest, scope: Scope): Expression {
  const value = booltesttype.endsWith('UNKNOWN') ? null : booltesttype.endsWith('TRUE')
  return makeIs(compileCondition(arg, scope, 'IS')!, value, booltesttype.includes('NOT'))
}

/** Beside a literal NULL, this is IS NULL, which gives a parameter no type. */
function compileNotDistinct(one: Node, other: Node, scope: Scope): Expression {
  const isNull = (node: Node): boolean => 'A_Const' in node && node.A_Const.isnull === true
  if (isNull(one) || isNull(other)) return makeIs(compile(isNull(one) ? other : one, scope), null, false)
  const [left, right] = matchOperands('=', [compile(one, scope), compile(other, scope)])
  return makeExpression('NOT DISTINCT', BOOLEAN, [left, right], (environment) =>
    isSame(left.evaluate(environment), right.evaluate(environment), left.type),
  )
}

/** The result has the type in which `=` takes its left operand. Only `numeric` and a double make it convert an integer. */
function compileNullIf(one: Expression, other: Expression): Expression {
  const [resolved, right] = matchOperands('=', [one, other])
  const left = convertTo(
    resolved,
    [NUMERIC, DOUBLE].includes(right.type)
      ? findCommonType(resolved.type, right.type)!
      : inferPartner(resolved.type),
  )
  return makeExpression('NULLIF', left.type, [left, right], (environment) => {
    const value = left.evaluate(environment)
    return isSame(value, right.evaluate(environment), left.type) ? null : value
  })
}

function compileLogic({ boolop, args = [] }: BoolExpr, scope: Scope): Expression {
  const operator = boolop!.replace('_EXPR', '')
  const operands = args.map((node) => compileCondition(node, scope, operator)!)
  return operator === 'AND' || operator === 'OR' ? makeJunction(operator, operands) : makeNot(operands[0]!)
}

function compileCase({ arg, args = [], defresult }: CaseExpr, scope: Scope): Expression {
  const subject = arg && resolveAs(compile(arg, scope), TEXT)
  if (subject && isVolatile(subject)) refuse(`CASE ${subject.operator}()`)
  const branches = args.map((node) => {
    const { expr, result } = unwrap(node, 'CaseWhen')
    const test = subject
      ? compileOperator('=', subject, compile(expr, scope))
      : compileCondition(expr, scope, 'WHEN')!
    return { test, result: compile(result, scope) }
  })
  const otherwise = defresult === undefined ? compileLiteral({}) : compile(defresult, scope)
  const results = unifyTypes([otherwise, ...branches.map(({ result }) => result)], 'CASE')
  const operands = [...branches.flatMap(({ test }, i) => [test, results[i + 1]!]), results[0]!]
  return makeExpression('CASE', results[0]!.type, operands, (environment) =>
    results[branches.findIndex(({ test }) => isTrue(test, environment)) + 1]!.evaluate(environment),
  )
}

function compileCoalesce(nodes: readonly Node[], scope: Scope): Expression {
  const operands = unifyTypes(
    nodes.map((node) => compile(node, scope)),
    'COALESCE',
  )
  return makeExpression('COALESCE', operands[0]!.type, operands, (environment) =>
    operands.reduce<Value>((found, operand) => found ?? operand.evaluate(environment), null),
  )
}

function compileExtreme({ op, args = [] }: MinMaxExpr, scope: Scope): Expression {
  const name = op!.replace('IS_', '')
  const operands = unifyTypes(
    args.map((node) => compile(node, scope)),
    name,
  )
  const { type } = operands[0]!
  return makeExpression(name, type, operands, (environment) =>
    findExtreme(
      operands.map((one) => one.evaluate(environment)),
      name === 'LEAST',
      type,
      environment.backend,
    ),
  )
}
