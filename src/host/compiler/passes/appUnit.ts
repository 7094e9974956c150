/**
 * The code that the passes for an application share. esbuild has turned each async function into a generator that it passes to its
 * helper `__async`, so an `await` is now a `yield`. The engine's watcher is `core/app/process/hooks.ts`.
 */
import type { AppSite } from '../../../core/base/app/appSite.ts'
import { childrenOf, isFunction, nameOf, type Syntax } from '../../source/scopes.ts'
import type { Unit, Visit } from './pass.ts'

export interface AppUnit extends Unit {
  readonly sites: AppSite[]
  readonly firstSites: Map<Syntax | undefined, number>
  readonly parents: ReadonlyMap<Syntax, Syntax>
  /** The variables at the top level of the modules. */
  readonly declarators: ReadonlyMap<string, Syntax>
  /** The nodes that contain a function or a class. */
  readonly hasClosure: ReadonlySet<Syntax>
  findAncestor(node: Syntax, matches: (ancestor: Syntax) => boolean): Syntax | undefined
  /** False for a package's code and the bundler's. */
  isOwnCode(node: Syntax): boolean
  isAsync(generator: Syntax): boolean
  isInAsyncHelper(node: Syntax): boolean
}

export function makeAppUnit(unit: Unit, visits: readonly Visit[]): AppUnit {
  const parents = new Map(visits.map(({ node, parent }) => [node, parent]))
  const findAncestor: AppUnit['findAncestor'] = (node, matches) => {
    let ancestor = parents.get(node)
    while (ancestor !== undefined && !matches(ancestor)) ancestor = parents.get(ancestor)
    return ancestor
  }
  const hasClosure = new Set<Syntax>()
  for (const { node, parent } of visits.toReversed())
    if (isFunction(node) || node.type === 'ClassBody' || hasClosure.has(node)) hasClosure.add(parent)
  const topLevel = listOwnNodes(visits.find(({ node }) => isFunction(node))!.node)
  const declarators = new Map(
    topLevel.filter(({ type }) => type === 'VariableDeclarator').map((node) => [nameOf(node['id']), node]),
  )
  const declared = declarators.get('__async')
  const helper = declared && unit.locate(declared.start) === null ? declared : null
  return {
    ...unit,
    sites: [],
    firstSites: new Map(),
    parents,
    declarators,
    hasClosure,
    findAncestor,
    isOwnCode: ({ start }) => unit.locate(start)?.file.includes('node_modules') === false,
    isAsync: (generator) => helper !== null && nameOf(parents.get(generator)!['callee']) === '__async',
    isInAsyncHelper: ({ start, end }) => helper !== null && start >= helper.start && end <= helper.end,
  }
}

/** Lists the nodes below this one, apart from those at or below a boundary. */
export function listOwnNodes(node: Syntax, isBoundary = isFunction, found: Syntax[] = []): Syntax[] {
  for (const child of childrenOf(node)) {
    const isLabel =
      !node['computed'] && child !== node['value'] && (child === node['property'] || child === node['key'])
    if (isLabel || isBoundary(child)) continue
    found.push(child)
    listOwnNodes(child, isBoundary, found)
  }
  return found
}

export function wrap({ text }: Unit, { start, end }: Syntax, before: string, after: string): void {
  text.appendRight(start, before).prependLeft(end, after)
}
