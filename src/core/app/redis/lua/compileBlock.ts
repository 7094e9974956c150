/** Compiles Lua statements to closures. A script can't define functions, so one frame holds all of its variables. */
import type {
  AssignmentStatement,
  ForGenericStatement,
  ForNumericStatement,
  IfStatement,
  Statement,
} from 'luaparse'
import { enforceLimit } from '../limits.ts'
import { compileExpression, compileKey, compileList, nameFunction } from './compileExpression.ts'
import { countStep, type Frame, GLOBALS, type Scope } from './frame.ts'
import { failArgument } from './library.ts'
import { writeIndex } from './operators.ts'
import { coerceNumber, failScript, isTruthy, type LuaValue, refuseLua } from './values.ts'

/** Returns undefined unless the statement leaves its block. */
export type Execute = (frame: Frame) => { readonly returned: LuaValue } | 'break' | undefined

export function compileBlock(nodes: readonly Statement[], outer: Scope): Execute {
  let scope = outer
  const statements = nodes.map((node) => {
    // The parser accepts this, but Lua 5.1 doesn't.
    if (node.type === 'BreakStatement' && node !== nodes.at(-1)) refuseLua('break; ...')
    const execute = compileStatement(node, scope)
    if (node.type === 'LocalStatement') scope = [...scope, ...node.variables.map(({ name }) => name)]
    enforceLimit('variables', scope.length - GLOBALS.length)
    return execute
  })
  return (frame) => {
    countStep(frame)
    for (const execute of statements) {
      countStep(frame)
      const exit = execute(frame)
      if (exit !== undefined) return exit
    }
    return undefined
  }
}

function compileStatement(node: Statement, scope: Scope): Execute {
  switch (node.type) {
    case 'LocalStatement': {
      const values = compileList(node.init, scope)
      return (frame) => void declare(frame, scope, values(frame))
    }
    case 'AssignmentStatement':
      return compileAssignment(node, scope)
    case 'CallStatement': {
      const call = compileExpression(node.expression, scope)
      return (frame) => void call(frame)
    }
    case 'ReturnStatement': {
      const values = compileList(node.arguments, scope)
      return (frame) => ({ returned: values(frame)[0] ?? null })
    }
    case 'BreakStatement':
      return () => 'break'
    case 'DoStatement':
      return compileBlock(node.body, scope)
    case 'IfStatement':
      return compileIf(node, scope)
    case 'ForNumericStatement':
      return compileNumericFor(node, scope)
    case 'ForGenericStatement':
      return compileIpairs(node, scope)
    case 'WhileStatement':
      return refuseLua('while')
    case 'RepeatStatement':
      return refuseLua('repeat')
    case 'FunctionDeclaration':
      return refuseLua('function')
    case 'GotoStatement':
    case 'LabelStatement':
      return refuseLua('goto')
  }
}

/** Initializes the variables that follow `scope`. Any that get no value are nil. */
function declare({ slots }: Frame, scope: Scope, values: readonly LuaValue[]): void {
  slots.length = scope.length
  slots.push(...values)
}

function compileAssignment(
  { variables: [target, ...others], init }: AssignmentStatement,
  scope: Scope,
): Execute {
  if (target === undefined || others.length > 0) refuseLua('a, b = ...')
  const values = compileList(init, scope)
  if (target.type !== 'Identifier') {
    const [table, key] = [compileExpression(target.base, scope), compileKey(target, scope)]
    return (frame) => void writeIndex(table(frame), key(frame), values(frame)[0] ?? null)
  }
  const slot = scope.lastIndexOf(target.name)
  if (slot < GLOBALS.length) refuseLua(`${target.name} = ...`)
  return (frame) => {
    frame.slots[slot] = values(frame)[0] ?? null
    return undefined
  }
}

function compileIf(node: IfStatement, scope: Scope): Execute {
  const clauses = node.clauses.map((clause) => ({
    test: clause.type === 'ElseClause' ? () => true : compileExpression(clause.condition, scope),
    execute: compileBlock(clause.body, scope),
  }))
  return (frame) => clauses.find(({ test }) => isTruthy(test(frame)))?.execute(frame)
}

const BOUND_NAMES = ['initial value', 'limit', 'step']

function compileNumericFor(node: ForNumericStatement, scope: Scope): Execute {
  const bounds = compileList([node.start, node.end].concat(node.step ?? []), scope)
  return compileLoop(node.body, scope, [node.variable.name], function* (frame) {
    const [start = 0, end = 0, step = 1] = bounds(frame).map(
      (bound, i) => coerceNumber(bound) ?? failScript(`'for' ${BOUND_NAMES[i]} must be a number`),
    )
    // Lua steps back before the first iteration, which can round a fraction.
    for (let i = start - step + step; step > 0 ? i <= end : i >= end; i += step) yield [i]
  })
}

function compileIpairs(
  { variables, iterators: [call, ...others], body }: ForGenericStatement,
  scope: Scope,
): Execute {
  if (call?.type !== 'CallExpression' || others.length > 0) refuseLua('for ... in')
  const iterator = nameFunction(call.base, scope)
  if (iterator !== 'ipairs') refuseLua(iterator)
  const args = compileList(call.arguments, scope)
  const names = variables.map(({ name }) => name)
  return compileLoop(body, scope, names, function* (frame) {
    const [table = null] = args(frame)
    if (!(table instanceof Map)) failArgument('ipairs', 0, 'table', table)
    for (let i = 1; table.has(i); i++) yield [i, table.get(i) ?? null]
  })
}

function compileLoop(
  body: readonly Statement[],
  scope: Scope,
  names: Scope,
  iterate: (frame: Frame) => Iterable<LuaValue[]>,
): Execute {
  const execute = compileBlock(body, [...scope, ...names])
  return (frame) => {
    for (const values of iterate(frame)) {
      declare(frame, scope, values)
      const exit = execute(frame)
      if (exit === 'break') break
      if (exit !== undefined) return exit
    }
    return undefined
  }
}
