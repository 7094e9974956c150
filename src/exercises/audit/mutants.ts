/** Generates the mutants of a source file, using both mechanical mutations and typical misunderstandings. */

import { type Mutant, mutantsFrom, type Replacement } from '../../host/source/mutant.ts'
import { childrenOf, isFunction, type Syntax, walk } from '../../host/source/scopes.ts'
import { parseSource } from '../../host/source/syntax.ts'
import { Misreadings } from './misreadings.ts'

const DROP_STATEMENT = 'drop a statement'
const DROP_EFFECT = 'drop an effect'

/**
 * Returns all mutants of a TypeScript file in source order. `applyDiff` reproduces a mutant from its diff.
 * Functions and top-level statements that appear verbatim in `given` are not mutated.
 */
export function mutantsOf(text: string, given = ''): readonly Mutant[] {
  const tree = parseSource(text)
  const givenParts = partsIn(given)
  const variants = unionsIn(tree)
  const misreadings = new Misreadings(tree, text)
  return mutantsFrom(text, tree, (node, parents) =>
    partsAround(node, parents).some(({ start, end }) => givenParts.has(text.slice(start, end)))
      ? []
      : [...editsAt(node, parents, text, variants), ...misreadings.at(node, parents)],
  )
}

/** Returns the top-level statement and the functions that contain `node`. */
function partsAround(node: Syntax, parents: readonly Syntax[]): readonly Syntax[] {
  return [...parents, node].filter((part, depth) => depth === 1 || isFunction(part))
}

function partsIn(text: string): ReadonlySet<string> {
  const found = new Set<string>()
  walk(parseSource(text), [], '', (node, parents) => {
    if (partsAround(node, parents).includes(node)) found.add(text.slice(node.start, node.end))
  })
  return found
}

const COMPARISONS: { readonly [operator: string]: readonly string[] } = {
  '===': ['!=='],
  '!==': ['==='],
  '<': ['<=', '>'],
  '<=': ['<', '>'],
  '>': ['>=', '<'],
  '>=': ['>', '<'],
  '+': ['-'],
  '-': ['+'],
}
const LOGIC: { readonly [operator: string]: string } = { '&&': '||', '||': '&&' }
const METHODS: { readonly [name: string]: string } = {
  every: 'some',
  some: 'every',
  max: 'min',
  min: 'max',
}

function editsAt(
  node: Syntax,
  parents: readonly Syntax[],
  text: string,
  variants: ReadonlyMap<string, string>,
): Replacement[] {
  const source = (part: Syntax) => text.slice(part.start, part.end)
  const replace = (change: string, part: Syntax, by: string): Replacement => ({
    change,
    start: part.start,
    end: part.end,
    by,
  })
  const part = (name: string) => node[name] as Syntax
  /** Returns the expression with its operator replaced, preserving any parentheses around the operands. */
  const withOperator = (by: string) => {
    const between = text.slice(part('left').end, part('right').start)
    const at = part('left').end + between.indexOf(String(node['operator']))
    return text.slice(node.start, at) + by + text.slice(at + String(node['operator']).length, node.end)
  }
  switch (node.type) {
    case 'ExpressionStatement':
      return [replace(DROP_STATEMENT, node, isList(parents.at(-1)) ? '' : '{}')]
    case 'BlockStatement':
    case 'Program':
      return swaps(node['body'] as readonly Syntax[], text)
    case 'ReturnStatement': {
      const value = node['argument'] as Syntax | null
      if (value === null)
        return [replace('go on instead of returning', node, isList(parents.at(-1)) ? '' : '{}')]
      if (value.type !== 'CallExpression' || !mentionsContext(value)) return []
      return [
        replace(DROP_EFFECT, node, 'return'),
        replace('go on instead of returning', node, source(value)),
      ]
    }
    case 'IfStatement':
    case 'ConditionalExpression':
      return [
        replace('guard always true', part('test'), 'true'),
        replace('guard always false', part('test'), 'false'),
      ]
    case 'BinaryExpression':
      return (COMPARISONS[String(node['operator'])] ?? []).map((by) =>
        replace('another operator', node, withOperator(by)),
      )
    case 'LogicalExpression': {
      const by = LOGIC[String(node['operator'])]
      return by === undefined ? [] : [replace('&& for ||, or || for &&', node, `(${withOperator(by)})`)]
    }
    case 'MemberExpression': {
      const by = METHODS[String(part('property')['name'])]
      return by === undefined ? [] : [replace('every for some, or some for every', part('property'), by)]
    }
    case 'Literal':
      return constants(node, parents, source(node), variants, replace)
    default:
      return []
  }
}

function constants(
  node: Syntax,
  parents: readonly Syntax[],
  source: string,
  variants: ReadonlyMap<string, string>,
  replace: (change: string, part: Syntax, by: string) => Replacement,
): Replacement[] {
  const parent = parents.at(-1)
  if (parent?.type === 'ImportDeclaration') return []
  if (parent?.type === 'Property' && parent['key'] === node) return []
  const { value } = node as { readonly value?: unknown }
  if (typeof value === 'number') {
    const off = replace('off by one', node, String(value + 1))
    return value === 0 ? [off] : [off, replace('another constant', node, '0')]
  }
  if (typeof value === 'boolean') return [replace('another constant', node, String(!value))]
  if (typeof value !== 'string') return []
  return [replace('another constant', node, `'${variants.get(value) ?? `${source.slice(1, -1)}_`}'`)]
}

/** Swaps each pair of adjacent statements that both use `ctx`. */
function swaps(statements: readonly Syntax[], text: string): Replacement[] {
  return statements.slice(1).flatMap((second, i) => {
    const first = statements[i]!
    if (![first, second].every((one) => one.type === 'ExpressionStatement' && mentionsContext(one))) return []
    const between = text.slice(first.end, second.start)
    const by = text.slice(second.start, second.end) + between + text.slice(first.start, first.end)
    return [{ change: 'swap neighbours', start: first.start, end: second.end, by }]
  })
}

/** Returns whether `node` contains a reference to `ctx`. */
function mentionsContext(node: Syntax): boolean {
  let found = false
  walk(node, [], '', (one) => {
    if (one.type === 'Identifier' && one['name'] === 'ctx') found = true
  })
  return found
}

/** Maps each string literal in a union such as `'commit' | 'abort'` to the next member, wrapping around. */
function unionsIn(tree: Syntax): ReadonlyMap<string, string> {
  const next = new Map<string, string>()
  const visit = (node: Syntax): void => {
    if (node.type === 'TSUnionType') {
      const texts = (node['types'] as readonly Syntax[]).flatMap((type) => {
        const value = (type['literal'] as { value?: unknown } | undefined)?.value
        return typeof value === 'string' ? [value] : []
      })
      if (texts.length > 1)
        for (const [i, text] of texts.entries()) next.set(text, texts[(i + 1) % texts.length]!)
    }
    for (const child of childrenOf(node)) visit(child)
  }
  visit(tree)
  return next
}

function isList(parent: Syntax | undefined): boolean {
  return parent?.type === 'BlockStatement' || parent?.type === 'Program'
}
