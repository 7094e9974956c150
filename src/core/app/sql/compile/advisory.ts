/** Compiles a SELECT of nothing but one advisory lock function. Anywhere else, the plan decides how often it is called. */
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

/** `hashtext(x)` stands for `x` itself, so two texts never collide. */
function compileKey(node: Node, type: SqlType, scope: Scope): Expression {
  const isHash =
    'FuncCall' in node &&
    readName(node.FuncCall.funcname, 'pg_catalog') === 'hashtext' &&
    node.FuncCall.args?.length === 1
  if (!isHash) return requireType(compile(node, scope), type, 'pg_advisory_lock')
  const text = requireType(compile(readArguments(node.FuncCall)[0], scope), TEXT, 'hashtext')
  return makeUnary('hashtext', TEXT, text, (value) => JSON.stringify(value))
}
