/** Compiles the functions from which a retry's growing delay is usually computed. */
import type { Node } from '@pgsql/types'
import { refuse, reject } from '../../refusal.ts'
import type { Expression } from '../plan.ts'
import { raiseToPower } from '../values/numbers.ts'
import { fitInterval } from '../values/times.ts'
import { DOUBLE, INTEGER, INTERVAL, NUMERIC } from '../values/types.ts'
import { requireType } from './coerce.ts'
import { makeBinary, makeConstant, makeUnary } from './expressionTree.ts'
import { compile, type Scope } from './scope.ts'

/** The parameters of `make_interval` in their order, each with its length. Years and months have no fixed one. */
const INTERVAL_FIELDS: ReadonlyMap<string, number | null> = new Map([
  ['years', null],
  ['months', null],
  ['weeks', 604_800_000],
  ['days', 86_400_000],
  ['hours', 3_600_000],
  ['mins', 60_000],
  ['secs', 1000],
])

/** A power of a `numeric` is refused, because its number of decimal places depends on the version. */
export function compilePower(base: Expression, exponent: Expression): Expression {
  if (base.type === NUMERIC || exponent.type === NUMERIC) refuse('power(numeric)')
  const operands = [requireType(base, DOUBLE, 'power'), requireType(exponent, DOUBLE, 'power')] as const
  return makeBinary('power', DOUBLE, operands, (a, b) => raiseToPower(Number(a), Number(b)))
}

export function compileMakeInterval(args: readonly Node[], scope: Scope): Expression {
  const unused = new Map(INTERVAL_FIELDS)
  const terms = args.map((node, position) => {
    const { name = '', arg } =
      'NamedArgExpr' in node ? node.NamedArgExpr : { name: [...INTERVAL_FIELDS.keys()][position], arg: node }
    const unitMs = unused.get(name)
    if (!unused.delete(name)) reject('function make_interval does not exist with these arguments')
    const count = requireType(compile(arg, scope), name === 'secs' ? DOUBLE : INTEGER, 'make_interval')
    return makeUnary(`make_interval ${name}`, INTERVAL, count, (value) =>
      value === 0 ? 0 : fitInterval(Number(value) * (unitMs ?? refuse(`make_interval(${name})`))),
    )
  })
  const add = (sum: Expression, term: Expression): Expression =>
    makeBinary('+', INTERVAL, [sum, term], (a, b) => Number(a) + Number(b))
  return terms.reduce(add, makeConstant(0, INTERVAL))
}
