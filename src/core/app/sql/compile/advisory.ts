/** Compiles a SELECT of only an advisory lock function. Anywhere else, the plan decides how often it is called. */
import type { Node, SelectStmt } from '@pgsql/types'
import { reject } from '../../refusal.ts'
import { readName, unwrap } from '../parseTree.ts'
import type { Expression, Select } from '../plan.ts'
import { BIGINT, INTEGER, type SqlType, TEXT } from '../values/types.ts'
import { requireType } from './coerce.ts'
import { makeBinary, makeUnary } from './expressionTree.ts'
import { readArguments } from './functions.ts'
import { compile, type Scope } from './scope.ts'

const FUNCTIONS = /^pg_(?:(?:try_)?advisory_(?:xact_)?lock|advisory_unlock)$/

/** Returns null for any other SELECT. */
export function compileAdvisory(select: SelectStmt, scope: Scope): Select | null {
  const { targetList = [], op: _, limitOption: __, ...clauses } = select
  if (targetList.length !== 1 || Object.keys(clauses).length > 0) return null
  const { name, val } = unwrap(targetList[0], 'ResTarget')
  if (!('FuncCall' in val!)) return null
  const advisory = readName(val.FuncCall.funcname, 'pg_catalog')
  if (!FUNCTIONS.test(advisory)) return null

  const args = readArguments(val.FuncCall)
  const [first, second] = args.map((node) => compileKey(node, args.length === 1 ? BIGINT : INTEGER, scope))
  if (first === undefined || args.length > 2)
    return reject(`function ${advisory} does not exist with these arguments`)
  const key = second === undefined ? first : makeBinary(',', TEXT, [first, second], (a, b) => `${a}, ${b}`)
  const outputs = [{ name: name ?? advisory, value: key }]
  const { queries } = scope.compilation
  const query = { id: queries.length, sources: [], where: null, outputs, outerColumns: [] }
  queries.push(query)
  return { command: 'SELECT', query, outputs, advisory }
}

/** A hash stands for its arguments themselves, so two texts never collide. */
function compileKey(node: Node, type: SqlType, scope: Scope): Expression {
  const hash = 'FuncCall' in node ? readName(node.FuncCall.funcname, 'pg_catalog') : null
  const args = 'FuncCall' in node ? (node.FuncCall.args ?? []) : []
  const isShort = hash === 'hashtext' && args.length === 1
  const isLong = hash === 'hashtextextended' && args.length === 2 && type === BIGINT
  if (!('FuncCall' in node) || !(isShort || isLong))
    return requireType(compile(node, scope), type, 'pg_advisory_lock')
  const [first, second] = readArguments(node.FuncCall)
  const text = requireType(compile(first, scope), TEXT, 'hashtext')
  if (isShort) return makeUnary('hashtext', TEXT, text, (value) => JSON.stringify(value))
  const seed = requireType(compile(second, scope), BIGINT, 'hashtextextended')
  return makeBinary('hashtextextended', TEXT, [text, seed], (value, by) => `${JSON.stringify(value)} ${by}`)
}
