/** Compiles calls of functions and aggregates. */
import type { FuncCall, Node } from '@pgsql/types'
import { sentence } from '../../../base/text/localizableText.ts'
import { refuse, reject } from '../../refusal.ts'
import { isTrue } from '../evaluate.ts'
import { readName, unwrap } from '../parseTree.ts'
import type { Backend, Expression, Sequence } from '../plan.ts'
import { compareValues, isSame } from '../values/compare.ts'
import { calculate } from '../values/numbers.ts'
import { changeCase } from '../values/strings.ts'
import {
  BIGINT,
  BOOLEAN,
  DOUBLE,
  INTEGER,
  NUMERIC,
  type Present,
  SMALLINT,
  type SqlType,
  TEXT,
  TIMESTAMPTZ,
  UUID,
  type Value,
} from '../values/types.ts'
import { compileMakeInterval, compilePower } from './backoffFunctions.ts'
import { requireType } from './coerce.ts'
import { listParts, makeConstant, makeUnary, makeVariable } from './expressionTree.ts'
import { inferPartner } from './operators.ts'
import { compile, compileCondition, type Scope } from './scope.ts'

export const NOW: Expression = makeVariable('now', TIMESTAMPTZ, ({ backend }) => backend.readClock())

export function makeNextValue(sequence: Sequence): Expression {
  return {
    ...makeVariable('nextval', BIGINT, ({ backend }) => String(backend.drawSerial(sequence))),
    sequence,
  }
}

/** Returns the arguments of a function that isn't an aggregate. */
export function readArguments({
  funcname,
  args = [],
  agg_star,
  agg_distinct,
  agg_filter,
}: FuncCall): readonly Node[] {
  return agg_star || agg_distinct || agg_filter
    ? refuse(`AGGREGATE ${readName(funcname, 'pg_catalog')}()`)
    : args
}

export function compileCall(call: FuncCall, scope: Scope): Expression {
  const name = readName(call.funcname, 'pg_catalog')
  // The schema's function may be a better match than the built-in one.
  const ownFunction = scope.compilation.catalog.refused.get(`FUNCTION ${name}`)
  if (ownFunction) throw ownFunction
  if (['count', 'sum', 'min', 'max'].includes(name)) return compileAggregate(name, call, scope)
  const args = readArguments(call)
  if (name === 'make_interval') return compileMakeInterval(args, scope)
  const compileText = (): Expression => requireType(compile(args[0], scope), TEXT, name)
  switch (`${name}/${args.length}`) {
    case 'now/0':
      return NOW
    case 'gen_random_uuid/0':
      return makeVariable(name, UUID, ({ backend }) => backend.generateUuid())
    case 'lower/1':
    case 'upper/1':
      return makeUnary(name, TEXT, compileText(), (text) =>
        changeCase(text as string, name as 'lower' | 'upper'),
      )
    case 'length/1':
      return makeUnary(name, INTEGER, compileText(), (text) => [...(text as string)].length)
    case 'power/2':
    case 'pow/2':
      return compilePower(compile(args[0], scope), compile(args[1], scope))
    case 'nextval/1': {
      const named =
        unwrap('TypeCast' in args[0]! ? args[0].TypeCast.arg : args[0], 'A_Const').sval?.sval ?? ''
      const local = named.replace(/^"?public"?\./i, '')
      const sequence = scope.compilation.catalog.sequences.get(
        /^"(.*)"$/.exec(local)?.[1] ?? local.toLowerCase(),
      )
      return makeNextValue(sequence ?? refuse(`nextval('${named}')`))
    }
    default:
      return refuse(`${name}()`)
  }
}

/** Returns the least or the greatest value, or null if there is none. */
export function findExtreme(
  values: readonly Value[],
  isLeast: boolean,
  type: SqlType,
  backend: Backend,
): Value {
  return values.reduce((best, value) => {
    if (best === null || value === null) return best ?? value
    const order = compareValues(value, best, type, backend)
    return (isLeast ? order < 0 : order > 0) ? value : best
  }, null)
}

function compileAggregate(name: string, call: FuncCall, scope: Scope): Expression {
  const { args = [], agg_star: isStar, agg_distinct: isDistinct } = call
  if (isStar ? name !== 'count' : args.length !== 1)
    reject(`function ${name} does not exist with these arguments`)
  const inner = { ...scope, aggregation: undefined }
  const argument = isStar ? makeConstant(true, BOOLEAN) : compile(args[0], inner)
  const filter = compileCondition(call.agg_filter, inner, 'FILTER')
  const inputs = filter === null ? [argument] : [argument, filter]
  const slots = inputs.flatMap(listParts).flatMap(({ place }) => place?.slot ?? [])
  if (slots.length > 0 && !scope.sources.some(({ slot }) => slots.includes(slot)))
    refuse(sentence`an aggregate over the columns of an outer query`)

  const { slot, aggregates } = scope.aggregation ?? reject('aggregate functions are not allowed here')
  const type = inferAggregateType(name, argument.type)
  const index = aggregates.length
  aggregates.push({
    inputs,
    compute(environment, visit) {
      const values: Present[] = []
      visit(() => {
        const value = isTrue(filter, environment) ? argument.evaluate(environment) : null
        if (value !== null && !(isDistinct && values.some((other) => isSame(value, other, argument.type))))
          values.push(value)
      })
      if (name === 'count') return String(values.length)
      if (name !== 'sum') return findExtreme(values, name === 'min', type, environment.backend)
      return values.length === 0 ? null : values.reduce((sum, value) => calculate('+', sum, value, type), '0')
    },
  })
  const read = makeVariable(`AGGREGATE ${name} ${isDistinct}`, type, ({ tuples }) => tuples[slot]![index]!)
  return { ...read, operands: inputs }
}

export function isAggregate({ operator }: Expression): boolean {
  return operator.startsWith('AGGREGATE')
}

function inferAggregateType(name: string, input: SqlType): SqlType {
  if (name === 'count') return BIGINT
  const accepted = name === 'sum' ? ['number'] : ['number', 'string', 'time', 'interval', 'enum']
  if (!accepted.includes(input.category) || (name === 'sum' && input === DOUBLE))
    refuse(`${name}(${input.name})`)
  if (name !== 'sum') return inferPartner(input)
  return input === SMALLINT || input === INTEGER ? BIGINT : NUMERIC
}
