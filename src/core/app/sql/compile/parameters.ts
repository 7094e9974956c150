/**
 * Infers the types of `$1`, `$2` and so on. The first context that needs a type fixes it for the whole statement, so
 * clauses must be compiled in the order in which PostgreSQL analyzes them.
 */
import { refuse, reject } from '../../refusal.ts'
import type { Environment, Expression, Parameters, Plan } from '../plan.ts'
import { formatParameter, parseValue } from '../values/convert.ts'
import { type SqlType, type Tuple, UNKNOWN, type Value } from '../values/types.ts'
import { makeExpression } from './expressionTree.ts'

export class ParameterTypes {
  private readonly types = new Map<number, Plan['parameterTypes'][number]>()
  private readonly unresolved = new Set<Expression>()

  refer(number: number): Expression {
    const make = (type: SqlType): Expression =>
      makeExpression(`$${number}`, type, [], ({ parameters }) => parameters[number - 1] as Value)
    const known = this.types.get(number)
    if (known?.isArray) refuse(`TYPE ${known.type.name}[]`)
    if (known !== undefined) return make(known.type)
    const reference: Expression = {
      ...make(UNKNOWN),
      resolve: (type) => {
        this.fix(number, type, false)
        this.unresolved.delete(reference)
        return make(type)
      },
    }
    this.unresolved.add(reference)
    return reference
  }

  /** Returns the function that reads an array's elements. */
  referToArray(number: number, element: SqlType): (environment: Environment) => Tuple | null {
    if (this.types.has(number) && this.types.get(number)!.type !== element)
      refuse(`$${number}::${element.name}[]`)
    this.fix(number, element, true)
    return ({ parameters }) => parameters[number - 1] as Tuple | null
  }

  finish(): Plan['parameterTypes'] {
    const rejectUnknown = (name: string): never =>
      reject(`could not determine data type of parameter ${name}`)
    for (const { operator } of this.unresolved) rejectUnknown(operator)
    return Array.from(
      { length: this.types.size },
      (_, i) => this.types.get(i + 1) ?? rejectUnknown(`$${i + 1}`),
    )
  }

  private fix(number: number, type: SqlType, isArray: boolean): void {
    const known = this.types.get(number) ?? { type, isArray }
    if (known.type !== type || known.isArray !== isArray)
      reject(`inconsistent types deduced for parameter $${number}`)
    this.types.set(number, known)
  }
}

/** Converts each value to text as `pg` does, and parses that as the parameter's type, which may fail the statement. */
export function bindParameters({ parameterTypes }: Plan, values: readonly unknown[]): Parameters {
  if (values.length !== parameterTypes.length)
    reject(
      `bind message supplies ${values.length} parameters, but the statement requires ${parameterTypes.length}`,
    )
  return parameterTypes.map(({ type, isArray }, i) => {
    const value = values[i] ?? null
    if (!isArray || value === null) return parseValue(formatParameter(value), type)
    if (!Array.isArray(value) || value.some(Array.isArray)) return refuse(`ANY('${formatParameter(value)}')`)
    return value.map((element) => parseValue(formatParameter(element), type))
  })
}
