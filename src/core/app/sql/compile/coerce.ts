/** Gives expressions the types that their context needs, by PostgreSQL's rules for type conversion. */
import type { TypeName } from '@pgsql/types'
import { refuse, reject } from '../../refusal.ts'
import { readInteger, readName } from '../parseTree.ts'
import type { Catalog, Column, Expression } from '../plan.ts'
import { applyModifiers, findCast } from '../values/convert.ts'
import {
  BUILT_IN_TYPES,
  findCommonType,
  NUMERIC,
  type SizedType,
  type SqlType,
  TEXT,
  UNKNOWN,
  VARCHAR,
} from '../values/types.ts'
import { makeUnary } from './expressionTree.ts'

export function readType({ names, typmods = [], arrayBounds }: TypeName, { enums }: Catalog): SizedType {
  const name = readName(names, 'pg_catalog')
  const type = BUILT_IN_TYPES.get(name) ?? enums.get(readName(names, 'public')) ?? refuse(`TYPE ${name}`)
  if (arrayBounds !== undefined) refuse(`TYPE ${type.name}[]`)
  const modifiers = typmods.map((node) => readInteger(node) ?? -1)
  const [size = 1, places = 0] = modifiers
  const allowed = type === NUMERIC ? 2 : Number(type === VARCHAR || type.category === 'time')
  const isTooSmall = size < (type.category === 'time' ? 0 : 1) || places < 0
  if (modifiers.length > allowed || isTooSmall || places > size)
    refuse(`TYPE ${name}(${modifiers.join(', ')})`)
  return { type, modifiers }
}

/** Leaves an expression alone unless its type is unknown. */
export function resolveAs(expression: Expression, type: SqlType): Expression {
  return expression.resolve?.(type) ?? expression
}

/** Converts between any types that have a cast. `requireType` and `assignTo` also check that it may be implicit. */
export function convertTo(expression: Expression, type: SqlType): Expression {
  const known = resolveAs(expression, type)
  return known.type === type ? known : makeUnary('CAST', type, known, findCast(known.type, type))
}

/** Like `convertTo`, but also applies a size, as in `varchar(10)`. Only an explicit cast may truncate text. */
export function castTo(expression: Expression, sized: SizedType, isExplicit: boolean): Expression {
  const converted = convertTo(expression, sized.type)
  if (sized.modifiers.length === 0) return converted
  return makeUnary(`CAST(${sized.modifiers})`, sized.type, converted, (value) =>
    applyModifiers(value, sized, isExplicit),
  )
}

/** Converts an argument, which may only widen. `context` names what needs it. */
export function requireType(expression: Expression, type: SqlType, context: string): Expression {
  if (expression.type !== UNKNOWN && findCommonType(type, expression.type) !== type)
    reject(`argument of ${context} must be type ${type.name}, not type ${expression.type.name}`)
  return convertTo(expression, type)
}

/** Converts a value for storing, which may also narrow it or turn it into text. */
export function assignTo(expression: Expression, column: Column): Expression {
  if (column.type.refusal) throw column.type.refusal
  const { type } = expression
  if (type !== UNKNOWN && column.type.category !== 'string' && findCommonType(type, column.type) === null)
    reject(`column "${column.name}" is of type ${column.type.name} but expression is of type ${type.name}`)
  return castTo(expression, column, false)
}

/** Returns the type of CASE, COALESCE and the like. */
export function selectCommonType(expressions: readonly Expression[], context: string): SqlType {
  const [first = TEXT, ...others] = expressions.map(({ type }) => type).filter((type) => type !== UNKNOWN)
  return others.reduce(
    (a, b) => findCommonType(a, b) ?? reject(`${context} types ${a.name} and ${b.name} cannot be matched`),
    first,
  )
}

export function unifyTypes(expressions: readonly Expression[], context: string): Expression[] {
  const type = selectCommonType(expressions, context)
  return expressions.map((expression) => convertTo(expression, type))
}
