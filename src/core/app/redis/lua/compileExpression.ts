/** Compiles a Lua expression to a closure, so that unsupported syntax is refused even in a branch that never runs. */
import type {
  CallExpression,
  Expression,
  IndexExpression,
  MemberExpression,
  TableConstructorExpression,
} from 'luaparse'
import { ownValue } from '../../../base/ownValue.ts'
import { countStep, type Frame, type Scope } from './frame.ts'
import { LIBRARY } from './library.ts'
import { BINARY_OPERATORS, readIndex, UNARY_OPERATORS, writeIndex } from './operators.ts'
import { decodeLiteral } from './parseScript.ts'
import { isTruthy, type LuaTable, type LuaValue, refuseLua, requireFinite } from './values.ts'

type Evaluate = (frame: Frame) => LuaValue

export function compileExpression(node: Expression, scope: Scope): Evaluate {
  const evaluate = compileNode(node, scope)
  return (frame) => {
    countStep(frame)
    return evaluate(frame)
  }
}

export function compileList(nodes: readonly Expression[], scope: Scope): (frame: Frame) => LuaValue[] {
  const items = nodes.map((node) => compileExpression(node, scope))
  return (frame) => items.map((evaluate) => evaluate(frame))
}

export function compileKey(node: IndexExpression | MemberExpression, scope: Scope): Evaluate {
  return node.type === 'IndexExpression' ? compileExpression(node.index, scope) : () => node.identifier.name
}

/** Returns a name such as `redis.call`. A variable that shadows a library gets a name that no function has. */
export function nameFunction(node: Expression, scope: Scope): string {
  if (node.type === 'Identifier') return scope.includes(node.name) ? `(local ${node.name})` : node.name
  if (node.type !== 'MemberExpression') return '(...)'
  return `${nameFunction(node.base, scope)}${node.indexer}${node.identifier.name}`
}

function compileNode(node: Expression, scope: Scope): Evaluate {
  switch (node.type) {
    case 'NilLiteral':
    case 'BooleanLiteral':
      return () => node.value
    case 'NumericLiteral':
      return () => requireFinite(node.value)
    case 'StringLiteral': {
      const text = decodeLiteral(node)
      return () => text
    }
    case 'Identifier': {
      const slot = scope.lastIndexOf(node.name)
      return slot < 0 ? refuseLua(node.name) : (frame) => frame.slots[slot] ?? null
    }
    case 'IndexExpression':
    case 'MemberExpression': {
      if (
        node.type === 'MemberExpression' &&
        node.base.type === 'Identifier' &&
        !scope.includes(node.base.name)
      )
        refuseLua(nameFunction(node, scope))
      const [table, key] = [compileExpression(node.base, scope), compileKey(node, scope)]
      return (frame) => readIndex(table(frame), key(frame))
    }
    case 'UnaryExpression': {
      const operate = UNARY_OPERATORS[node.operator] ?? refuseLua(node.operator)
      const argument = compileExpression(node.argument, scope)
      return (frame) => operate(argument(frame))
    }
    case 'BinaryExpression': {
      const operate = BINARY_OPERATORS[node.operator] ?? refuseLua(node.operator)
      const [left, right] = [compileExpression(node.left, scope), compileExpression(node.right, scope)]
      const isComparison = /[<>=]/.test(node.operator)
      return (frame) => {
        const [a, b] = [left(frame), right(frame)]
        if (isComparison && typeof a === 'number' && typeof b === 'number') frame.host.noteComparison(a, b)
        return operate(a, b)
      }
    }
    case 'LogicalExpression': {
      const [left, right] = [compileExpression(node.left, scope), compileExpression(node.right, scope)]
      return (frame) => {
        const value = left(frame)
        return isTruthy(value) === (node.operator === 'or') ? value : right(frame)
      }
    }
    case 'TableConstructorExpression':
      return compileTable(node, scope)
    case 'CallExpression':
      return compileCall(node, scope)
    case 'StringCallExpression':
      return refuseLua(`${nameFunction(node.base, scope)} "..."`)
    case 'TableCallExpression':
      return refuseLua(`${nameFunction(node.base, scope)} {...}`)
    case 'FunctionDeclaration':
      return refuseLua('function')
    case 'VarargLiteral':
      return refuseLua('...')
  }
}

function compileTable(node: TableConstructorExpression, scope: Scope): Evaluate {
  let position = 0
  const fields = node.fields.map((field) => {
    if (field.type === 'TableKey') refuseLua('{[key] = value}')
    const key = field.type === 'TableValue' ? ++position : field.key.name
    return { key, evaluate: compileExpression(field.value, scope) }
  })
  return (frame) => {
    const table: LuaTable = new Map()
    for (const { key, evaluate } of fields) writeIndex(table, key, evaluate(frame))
    return table
  }
}

function compileCall(node: CallExpression, scope: Scope): Evaluate {
  const name = nameFunction(node.base, scope)
  const [maxArguments, call] = ownValue(LIBRARY, name) ?? refuseLua(name)
  if (node.arguments.length === 0 || node.arguments.length > maxArguments)
    refuseLua(`${name}(${node.arguments.map(() => '...').join(', ')})`)
  const args = compileList(node.arguments, scope)
  return (frame) => call(args(frame), frame.host)
}
