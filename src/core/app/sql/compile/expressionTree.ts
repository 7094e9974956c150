/** Builds and inspects compiled expressions. */

import { ServerError } from '../../simulatedServer.ts'
import { catchFailure, takesOtherOrder, tryNeedless } from '../evaluationOrder.ts'
import type { Environment, Expression } from '../plan.ts'
import { BOOLEAN, type Present, type SqlType, type Value } from '../values/types.ts'

/** The result counts as constant if all of its operands are, or if it has none. */
export function makeExpression(
  operator: string,
  type: SqlType,
  operands: readonly Expression[],
  evaluate: Expression['evaluate'],
): Expression {
  return { operator, type, operands, evaluate, isConstant: operands.every(({ isConstant }) => isConstant) }
}

/** Makes an expression whose value comes from a row or from the server. */
export function makeVariable(operator: string, type: SqlType, evaluate: Expression['evaluate']): Expression {
  return { operator, type, operands: [], evaluate, isConstant: false }
}

export function makeConstant(value: Value, type: SqlType): Expression {
  return makeExpression(JSON.stringify(value), type, [], () => value)
}

export function makeColumn(slot: number, column: number, name: string, type: SqlType): Expression {
  const read = makeVariable(`#${slot}.${column}`, type, ({ tuples }) => tuples[slot]?.[column] ?? null)
  return { ...read, place: { slot, column, name } }
}

/** The result is NULL if the operand is. */
export function makeUnary(
  operator: string,
  type: SqlType,
  operand: Expression,
  apply: (value: Present) => Value,
): Expression {
  return makeExpression(operator, type, [operand], (environment) => {
    const value = operand.evaluate(environment)
    return value === null ? null : apply(value)
  })
}

/** The result is NULL if either operand is. If that one is constant, the planner drops the other. */
export function makeBinary(
  operator: string,
  type: SqlType,
  [left, right]: readonly [Expression, Expression],
  apply: (a: Present, b: Present, environment: Environment) => Value,
): Expression {
  return makeExpression(operator, type, [left, right], (environment) => {
    const folded = right.isConstant && !left.isConstant ? right.evaluate(environment) : undefined
    if (folded === null) return null
    const a = left.evaluate(environment)
    if (a === null && left.isConstant && !right.isConstant) return null
    const b = folded ?? right.evaluate(environment)
    return a === null || b === null ? null : apply(a, b, environment)
  })
}

export function makeNot(operand: Expression): Expression {
  return makeUnary('NOT', BOOLEAN, operand, (value) => !value)
}

/** Uses three-valued logic. Where another order of the operands would avoid or cause an error, that is a choice. */
export function makeJunction(operator: 'AND' | 'OR', operands: readonly Expression[]): Expression {
  if (operands.length === 1) return operands[0]!
  const decisive = operator === 'OR'
  const mayReorder = operator === 'AND' && !operands.some(isVolatile)
  return makeExpression(operator, BOOLEAN, operands, (environment) => {
    let result: Value = !decisive
    let error: ServerError | null = null
    for (const operand of operands) {
      const evaluate = (): Value => operand.evaluate(environment)
      if (result !== decisive) {
        const value = catchFailure(evaluate)
        if (value instanceof ServerError) error ??= value
        else if (value !== !decisive) result = value
      } else if (mayReorder) tryNeedless(environment, evaluate)
    }
    // In WHERE, a NULL rules a row out too.
    const isAvoidable = result === decisive || (result === null && mayReorder)
    if (error !== null && !(isAvoidable && takesOtherOrder(environment))) throw error
    return result
  })
}

export function isSameExpression(a: Expression, b: Expression): boolean {
  if (a.operator !== b.operator || a.type !== b.type || a.query !== b.query) return false
  return (
    a.operands.length === b.operands.length &&
    a.operands.every((one, i) => isSameExpression(one, b.operands[i]!))
  )
}

/** Lists an expression and everything in it, without entering subqueries. */
export function listParts(expression: Expression | null): Expression[] {
  return expression === null ? [] : [expression, ...expression.operands.flatMap(listParts)]
}

/** Splits a condition at each AND. */
export function listConjuncts(condition: Expression | null): Expression[] {
  if (condition === null) return []
  return condition.operator === 'AND' ? condition.operands.flatMap(listConjuncts) : [condition]
}

/** Whether each evaluation gives a new value. `now()` doesn't count, because it is fixed for a transaction. */
export function isVolatile(expression: Expression): boolean {
  return listParts(expression).some(
    ({ operator }) => operator === 'nextval' || operator === 'gen_random_uuid',
  )
}
