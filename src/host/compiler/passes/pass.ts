/** Defines what the passes share. */
import type MagicString from 'magic-string'
import { childrenOf, type Syntax } from '../../source/scopes.ts'
import type { LocateOffset } from '../script.ts'

/** The script that is being compiled. Passes edit `text`, and leave the syntax tree as it is. */
export interface Unit {
  readonly text: MagicString
  readonly locate: LocateOffset
  /** The names of the engine's variables, which don't occur in the script. */
  readonly own: { readonly [name in 'fuel' | 'depth' | 'maxDepth' | 'stop' | 'watcher' | 'loop']: string }
}

/** A syntax node and its parent. */
export interface Visit {
  readonly node: Syntax
  readonly parent: Syntax
}

/** Lists the nodes below `parent`, each before its children. */
export function listVisits(parent: Syntax, visits: Visit[] = []): Visit[] {
  for (const node of childrenOf(parent)) {
    visits.push({ node, parent })
    listVisits(node, visits)
  }
  return visits
}

/** Returns the offset at which statements can be inserted into a function, once `addFuel` has given it a block. */
export function findBodyStart({ text }: Unit, node: Syntax): number {
  const body = node['body'] as Syntax
  if (body.type === 'BlockStatement') return body.start + 1
  // Search for the arrow, because the expression may be in parentheses, which have no node in the tree.
  const last = (node['params'] as readonly Syntax[]).at(-1)?.end ?? node.start
  return text.original.indexOf('=>', last) + 2
}

/** For a method, returns the enclosing node, which includes its name. Otherwise returns the node itself. */
export function includeMethodName({ node, parent }: Visit): Syntax {
  return /^(?:Property|MethodDefinition)$/.test(parent.type) ? parent : node
}
