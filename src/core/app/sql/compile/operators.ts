/** Compiles binary operators. An operand of unknown type usually takes the type of the other one. */
import { refuse, reject } from '../../refusal.ts'
import { fail } from '../../simulatedServer.ts'
import type { Expression } from '../plan.ts'
import { compareValues, isSame } from '../values/compare.ts'
import { concatenateJsonb, getMember, getMemberText } from '../values/jsonb.ts'
import { type Arithmetic, calculate } from '../values/numbers.ts'
import { changeCase, limitLength, matchLike } from '../values/strings.ts'
import { fitInterval, multiplyInterval, requireShort } from '../values/times.ts'
import {
  BOOLEAN,
  DOUBLE,
  findCommonType,
  INTEGER,
  INTERVAL,
  JSONB,
  NUMERIC,
  type Present,
  type SqlType,
  TEXT,
  UNKNOWN,
} from '../values/types.ts'
import { requireNoUuid } from '../values/uuids.ts'
import { compilePower } from './backoffFunctions.ts'
import { convertTo, requireType, resolveAs } from './coerce.ts'
import { makeBinary } from './expressionTree.ts'

type Operands = readonly [Expression, Expression]

const ORDERINGS = new Map<string, (order: number) => boolean>([
  ['<', (order) => order < 0],
  ['<=', (order) => order <= 0],
  ['>', (order) => order > 0],
  ['>=', (order) => order >= 0],
])

export function compileOperator(operator: string, left: Expression, right: Expression): Expression {
  if (operator === '=' || operator === '<>' || ORDERINGS.has(operator))
    return compileComparison(operator, [left, right])
  if (/^[-+*/%]$/.test(operator)) return compileArithmetic(operator as Arithmetic, [left, right])
  if (operator === '^') return compilePower(left, right)
  if (operator === '<<') return compileShift([left, right])
  if (/^!?~~\*?$/.test(operator)) return compileLike(operator, [left, right])
  if (operator === '->' || operator === '->>') return compileMember(operator, [left, right])
  return operator === '||' ? compileConcatenation([left, right]) : refuse(`OPERATOR ${operator}`)
}

function rejectOperator(operator: string, [left, right]: Operands): never {
  return reject(`operator does not exist: ${left.type.name} ${operator} ${right.type.name}`)
}

/** Returns the type that an unknown value gets beside one of this type. `varchar` has no operators of its own. */
export function inferPartner(type: SqlType): SqlType {
  return type === UNKNOWN || type.category === 'string' ? TEXT : type
}

/** Resolves two operands that must have a common type. */
export function matchOperands(operator: string, [left, right]: Operands): Operands {
  const operands = [
    resolveAs(left, inferPartner(right.type)),
    resolveAs(right, inferPartner(left.type)),
  ] as const
  return findCommonType(operands[0].type, operands[1].type) === null
    ? rejectOperator(operator, operands)
    : operands
}

function compileComparison(operator: string, given: Operands): Expression {
  const operands = matchOperands(operator, given)
  const { type } = operands[0]
  const accepts = ORDERINGS.get(operator)
  if (accepts === undefined)
    return makeBinary(operator, BOOLEAN, operands, (a, b) => isSame(a, b, type) === (operator === '='))
  const slope = measureSlope(operands[0]) - measureSlope(operands[1])
  return makeBinary(operator, BOOLEAN, operands, (a, b, { backend }) => {
    if (slope !== 0) backend.noteDeadline((Number(b) - Number(a)) / slope)
    return accepts(compareValues(a, b, type, backend))
  })
}

/** Returns by how much a time or an interval grows when the clock advances by one millisecond. */
function measureSlope({ operator, type, operands }: Expression): number {
  if (type.category !== 'time' && type !== INTERVAL) return 0
  if (operator === 'now') return 1
  const [first = 0, second = 0] = operands.map(measureSlope)
  if (operator === '+') return first + second
  if (operator === '-') return first - second
  return operator.startsWith('CAST') ? first : 0
}

function compileArithmetic(operator: Arithmetic, given: Operands): Expression {
  const categories = given.map(({ type }) => type.category)
  if (categories.includes('time') || categories.includes('interval'))
    return compileTimeArithmetic(operator, given)
  if (categories[0] === 'jsonb') refuse(`jsonb ${operator}`)
  if (!categories.includes('number')) rejectOperator(operator, given)
  const operands = matchOperands(operator, given)
  const type = findCommonType(operands[0].type, operands[1].type)!
  if (type === NUMERIC && operator === '/') refuse('numeric / numeric')
  if (type === DOUBLE && operator === '%') rejectOperator(operator, operands)
  return makeBinary(operator, type, operands, (a, b) => calculate(operator, a, b, type))
}

/** Like JavaScript's, it drops the bits that overflow, and takes the distance modulo 32. */
function compileShift([left, right]: Operands): Expression {
  if (left.type !== INTEGER) refuse(`${left.type.name} << ${right.type.name}`)
  return makeBinary(
    '<<',
    INTEGER,
    [left, requireType(right, INTEGER, '<<')],
    (a, b) => Number(a) << Number(b),
  )
}

/** In `now() - $1`, the parameter is a timestamp, although it is an interval in `now() + $1`. */
function compileTimeArithmetic(operator: Arithmetic, given: Operands): Expression {
  const infer = ({ type }: Expression): SqlType =>
    operator === '-' ? type : operator === '+' ? INTERVAL : NUMERIC
  const operands = [resolveAs(given[0], infer(given[1])), resolveAs(given[1], infer(given[0]))] as const
  const [left, right] = operands
  const make = (type: SqlType, apply: (a: number, b: number) => number): Expression =>
    makeBinary(operator, type, operands, (a, b) => apply(Number(a), Number(b)))
  switch (`${left.type.category} ${operator} ${right.type.category}`) {
    case 'time + interval':
    case 'interval + interval':
      return make(left.type, (a, b) => a + requireShort(b))
    case 'interval + time':
      return make(right.type, (a, b) => requireShort(a) + b)
    case 'time - interval':
    case 'interval - interval':
      return make(left.type, (a, b) => a - requireShort(b))
    case 'time - time':
      return make(INTERVAL, (a, b) => a - b)
    case 'interval * number':
    case 'number * interval':
      return make(INTERVAL, multiplyInterval)
    case 'interval / number':
      return make(INTERVAL, (a, b) => (b === 0 ? fail('22012', 'division by zero') : fitInterval(a / b)))
    default:
      return rejectOperator(operator, operands)
  }
}

/** The parser turns LIKE into `~~`, with `!` for NOT and `*` for ILIKE. */
function compileLike(operator: string, [left, right]: Operands): Expression {
  const fold = (text: Present): string =>
    operator.endsWith('*') ? changeCase(String(text), 'lower') : String(text)
  const operands = [requireType(left, TEXT, 'LIKE'), requireType(right, TEXT, 'LIKE')] as const
  return makeBinary(
    operator,
    BOOLEAN,
    operands,
    (a, b) => matchLike(requireNoUuid(fold(a)), fold(b)) !== operator.startsWith('!'),
  )
}

function compileMember(operator: '->' | '->>', [left, right]: Operands): Expression {
  if (left.type !== JSONB) rejectOperator(operator, [left, right])
  const key = requireType(right, right.type.category === 'number' ? INTEGER : TEXT, operator)
  const [type, get] = operator === '->' ? [JSONB, getMember] : [TEXT, getMemberText]
  return makeBinary(operator, type, [left, key], (a, b) => get(a as string, b as string | number))
}

function compileConcatenation([left, right]: Operands): Expression {
  const types = [left.type, right.type]
  if (types.includes(JSONB) && types.every((type) => type === JSONB || type === UNKNOWN))
    return makeBinary('||', JSONB, matchOperands('||', [left, right]), (a, b) =>
      concatenateJsonb(a as string, b as string),
    )
  if (!types.some((type) => inferPartner(type) === TEXT)) rejectOperator('||', [left, right])
  return makeBinary('||', TEXT, [convertTo(left, TEXT), convertTo(right, TEXT)], (a, b) =>
    limitLength(`${a}${b}`),
  )
}
