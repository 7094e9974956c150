/** Rewrites a function for one cluster: inlines its rules, and removes the code that can't run there. */

import { isFunction } from '../../../host/source/scopes.ts'
import { fold, substitute } from './fold.ts'
import {
  boundBy,
  declaredIn,
  isPure,
  listOf,
  literal,
  make,
  mapChildren,
  markSimplified,
  type Note,
  nodesIn,
  pathOf,
  type Specialized,
  statementsOf,
  type Tree,
  variablesIn,
} from './tree.ts'

/** The known facts about the surroundings of a function. */
export interface Environment {
  /** Returns the value of a variable that is declared outside the function. */
  outer(name: string): Tree['known']
  /** Returns the value of a path such as `ctx.config.preVote`, if it is the same on every node of the role. */
  setting(path: string): Tree['known']
  /** Returns the value of a path that only an unused extension would change. */
  constant(path: string): Tree['known']
  /** Whether only an unused extension reads this path. */
  isUnread(path: string): boolean
  readonly unsigned: readonly string[]
  /** Returns the function that an expression refers to, if it is one of the protocol's. */
  resolve(callee: Tree): Specialized | undefined
  notesOf(node: Tree): readonly Note[]
}

/** Maps each local variable to the expression that replaces it. */
type Locals = Map<string, Tree>

/** The number of nodes up to which a helper that has lost code is replaced by what remains of it. */
const SMALL_HELPER = 12

export function specialize(source: Tree, around: Environment): Tree {
  const assigned = nodesIn(source).flatMap((one) =>
    /^(?:Assignment|Update)Exp/.test(one.type) ? boundBy(one.left ?? one.argument) : [],
  )
  const declared = [...source.params.flatMap(boundBy), ...declaredIn(source.body)]
  return visit(source, new Map())

  function visit(node: Tree, locals: Locals): Tree {
    const notes = around.notesOf(node)
    const result = rewrite(node, locals)
    return notes.length === 0 ? result : { ...result, notes: [...notes, ...(result.notes ?? [])] }
  }

  function rewrite(node: Tree, locals: Locals): Tree {
    const children = (inner = locals): Tree => mapChildren(node, (child) => visit(child, inner))
    if (isFunction(node))
      return withoutUnused(node, {
        ...node,
        body: visit(node.body, hiding(locals, node.params.flatMap(boundBy))),
      })
    switch (node.type) {
      case 'Literal':
        return 'regex' in node ? node : { ...node, known: { value: node.value } }
      case 'Identifier':
        return variable(node, locals)
      case 'ChainExpression':
        return visit(node.expression, locals)
      case 'MemberExpression':
        return member(children())
      case 'CallExpression':
        return call(children())
      case 'AssignmentExpression':
      case 'UpdateExpression':
        return { ...children(), ...keepAsTarget(node, locals) }
      case 'ObjectPattern':
      case 'ArrayPattern':
      case 'AssignmentPattern':
        return pattern(node, locals)
      case 'ObjectExpression': {
        const result = fold(children(), around.unsigned)
        const isRead = ({ key }: Tree): boolean => !around.isUnread(`state.${key?.name}`)
        return result.properties ? { ...result, properties: result.properties.filter(isRead) } : result
      }
      case 'VariableDeclarator':
        return { ...node, id: pattern(node.id, locals), init: node.init && visit(node.init, locals) }
      case 'BlockStatement':
        return make(node.type, { body: block(listOf(node, 'body'), locals) })
      case 'IfStatement':
        return branch(children())
      case 'ReturnStatement': {
        const result = children()
        return result.argument?.isSimplified && isNothing(result.argument)
          ? make(node.type, { argument: null })
          : result
      }
      case 'ExpressionStatement': {
        const result = children()
        const { type, left, right } = result.expression
        const isDead = type === 'AssignmentExpression' && around.isUnread(pathOf(left) ?? '') && isPure(right)
        return isDead || result.expression.known ? sequence([]) : result
      }
      case 'ForStatement':
      case 'ForOfStatement':
      case 'ForInStatement':
      case 'SwitchStatement':
      case 'CatchClause':
        return children(hiding(locals, declaredIn(node)))
      default:
        return fold(children(), around.unsigned)
    }
  }

  /** Rewrites the default values in a pattern, and leaves the variables that it binds. */
  function pattern(node: Tree, locals: Locals): Tree {
    if (node.type === 'AssignmentPattern') return { ...node, right: visit(node.right, locals) }
    return node.type === 'Identifier' ? node : mapChildren(node, (child) => pattern(child, locals))
  }

  /** Returns the target of an assignment, which must remain a place even if its value is known. */
  function keepAsTarget(node: Tree, locals: Locals): Partial<Tree> {
    const field = node.type === 'UpdateExpression' ? 'argument' : 'left'
    const place = node[field]
    return {
      [field]: place.type === 'MemberExpression' ? mapChildren(place, (one) => visit(one, locals)) : place,
    }
  }

  function variable(node: Tree, locals: Locals): Tree {
    const local = locals.get(node.name)
    if (local !== undefined) return local
    if (node.name === 'undefined') return { ...node, known: { value: undefined } }
    const constant = around.constant(node.name)
    if (constant) return literal(constant.value)
    return declared.includes(node.name) ? node : { ...node, known: around.outer(node.name) }
  }

  function member(node: Tree): Tree {
    const path = pathOf(node)
    const constant = path === null ? undefined : around.constant(path)
    if (constant) return literal(constant.value)
    if (node.object.known === undefined || node.computed)
      return { ...node, known: path === null ? undefined : around.setting(path) }
    const object = node.object.known.value as { readonly [field: string]: unknown } | null | undefined
    if (object === null || object === undefined) return literal(undefined)
    if (node.object.type === 'Literal') return literal(object[node.property.name])
    // Only plain objects are tables of hooks or settings. Any other object may change while the node runs.
    const isTable = Object.getPrototypeOf(object) === Object.prototype
    return isTable ? { ...node, known: { value: object[node.property.name] } } : node
  }

  function call(node: Tree): Tree {
    const { callee, arguments: args } = node
    if (callee.known && isNothing(callee)) return literal(undefined)
    const target = around.resolve(callee)
    if (target === undefined) return fold(node, around.unsigned)
    const kept = { ...node, target, optional: false }
    if (target.flaw !== null) return kept
    if (statementsOf(target.tree).length === 0 && args.every(isPure)) return literal(undefined)
    const body = substitute(target.tree, args)
    if (body === null) return kept
    if (target.name.startsWith('rule.')) return body.known ? markSimplified(body) : body
    const nodes = nodesIn(body)
    const isLeftOver = nodes.length <= SMALL_HELPER && nodes.some((one) => one.isSimplified)
    return body.known || isLeftOver ? markSimplified(body) : kept
  }

  function block(statements: readonly Tree[], outer: Locals): readonly Tree[] {
    const names = statements.flatMap((one) => (one.declarations ?? [one]).flatMap(({ id }) => boundBy(id)))
    const locals = hiding(outer, names)
    const kept: Tree[] = []
    for (const statement of statements) {
      const result = visit(statement, locals)
      if (result['kind'] === 'const') for (const one of result.declarations) bind(one, locals)
      kept.push(
        ...(result.isSimplified && result.type === 'BlockStatement'
          ? spliceSequence(result, names)
          : [result]),
      )
      if (kept.at(-1)?.type === 'ReturnStatement' && !statements.some(isFunction)) break
    }
    return kept
  }

  /** Records what the later statements can use in place of a constant. */
  function bind({ id, init }: Tree, locals: Locals): void {
    if (init === null) return
    for (const { key, value, computed } of id.properties ?? []) {
      if (value?.type !== 'Identifier' || computed) continue
      const field = member(make('MemberExpression', { object: init, property: key }))
      if (field.type === 'Literal') locals.set(value.name, field)
    }
    if (id.type !== 'Identifier') return
    const path = pathOf(init) ?? ''
    const isStable = path.startsWith('body.') || (init.type === 'Identifier' && !assigned.includes(path))
    const isUnique = declared.filter((name) => name === path).length < 2
    if (init.isSimplified && (init.type === 'Literal' || (isStable && isUnique))) locals.set(id.name, init)
    else if (init.known) locals.set(id.name, { ...id, known: init.known })
  }
}

function hiding(locals: Locals, names: readonly string[]): Locals {
  return new Map([...locals].filter(([name]) => !names.includes(name)))
}

function isNothing({ known }: Tree): boolean {
  return known !== undefined && known.value === undefined
}

/** Returns statements that take the place of one statement in the block around it. */
function sequence(body: readonly Tree[]): Tree {
  return make('BlockStatement', { body, isSimplified: true })
}

/** Returns the statements of a sequence, or the sequence as a block if it would redeclare one of `names`. */
function spliceSequence(node: Tree, names: readonly string[]): readonly Tree[] {
  const [first, ...rest] = listOf(node, 'body')
  if (first === undefined) return []
  if (declaredIn(node).some((name) => names.includes(name))) return [node]
  return [{ ...first, notes: [...(node.notes ?? []), ...(first.notes ?? [])] }, ...rest]
}

function branch(node: Tree): Tree {
  const { test, consequent, alternate } = node
  const contents = (one: Tree | null): readonly Tree[] =>
    one === null ? [] : one.type === 'BlockStatement' ? listOf(one, 'body') : [one]
  if (test.known) return sequence(contents(test.known.value ? consequent : alternate))
  if (contents(alternate).length > 0) return node
  return contents(consequent).length === 0 && isPure(test) ? sequence([]) : { ...node, alternate: null }
}

/** Removes the constants and optional parameters that only removed code used, and a `return` that has become the last statement. */
function withoutUnused(source: Tree, result: Tree): Tree {
  const [before, after] = [variablesIn(source), variablesIn(result)]
  const isOnce = (names: readonly string[], name: string): boolean =>
    names.indexOf(name) === names.lastIndexOf(name)
  const isUnused = (pattern: Tree): boolean =>
    boundBy(pattern).every((name) => isOnce(after, name) && !isOnce(before, name))
  let hasChanged = false
  const prune = (node: Tree): Tree => {
    const field = { BlockStatement: 'body', ObjectPattern: 'properties' }[node.type]
    if (field === undefined || node.properties?.at(-1)?.type === 'RestElement')
      return mapChildren(node, prune)
    const kept = listOf(node, field).filter((one) =>
      one.type === 'Property'
        ? !isUnused(one)
        : !one.declarations?.every(({ id, init }) => isUnused(id) && init !== null && isPure(init)),
    )
    hasChanged ||= kept.length < listOf(node, field).length
    return mapChildren({ ...node, [field]: kept }, prune)
  }
  const last = result.params.findLastIndex((one) => one.type !== 'AssignmentPattern' || !isUnused(one))
  const pruned = { ...result, params: result.params.slice(0, last + 1).map(prune), body: prune(result.body) }
  if (hasChanged) return withoutUnused(source, pruned)
  const end = statementsOf(pruned).at(-1)
  return end?.type === 'ReturnStatement' && end.argument === null
    ? { ...pruned, body: sequence(statementsOf(pruned).slice(0, -1)) }
    : pruned
}
