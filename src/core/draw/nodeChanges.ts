/** Says what a step has changed in a node's picture, and compares its log with the other nodes' logs. */
import type { SceneNode } from '../base/views/scene.ts'
import type { ClusterNode } from '../base/views/view.ts'

type Logged = Pick<ClusterNode, 'log' | 'logStart'>
type Entry = NonNullable<NonNullable<ClusterNode['log']>[number]>

export const LOG_VERBS = ['discards', 'appends', 'commits'] as const

export interface LogChange {
  readonly verb: (typeof LOG_VERBS)[number]
  readonly index: number
  readonly text: string
}

/** The event that a step has changed a value that the node's picture shows. An empty text is no value. */
export interface ValueChange<Value> {
  readonly column: string
  readonly was: Value | undefined
  readonly is: Value | undefined
  readonly text: string
}

/** Those that the node still shows come first, in its order. */
export function valueChanges<Value extends { readonly column: string; readonly text: string }>(
  old: { readonly values: readonly Value[] },
  node: { readonly values: readonly Value[] },
): ValueChange<Value>[] {
  const columns = new Set([...node.values, ...old.values].map(({ column }) => column))
  return [...columns].flatMap((column) => {
    const [was, is] = [old, node].map(({ values }) => values.find((one) => one.column === column))
    const text = is?.text ?? ''
    return text === (was?.text ?? '') ? [] : { column, was, is, text }
  })
}

/** An entry that gets a new term is discarded and appended. One that arrives committed is only appended. */
export function logChanges(old: Logged, node: Logged): readonly LogChange[] {
  const changes: LogChange[] = []
  if (old.log === node.log) return changes
  const end = Math.max(...[old, node].map(({ log, logStart }) => logStart + (log?.length ?? 0)))
  for (let index = Math.max(old.logStart, node.logStart); index < end; index++) {
    const [was, is] = [entryAt(old, index), entryAt(node, index)]
    const isSame = was?.text === is?.text && was?.term === is?.term
    if (was !== null && !isSame) changes.push({ verb: 'discards', index, text: was.text })
    if (is !== null && !isSame) changes.push({ verb: 'appends', index, text: is.text })
    else if (is?.committed && !was?.committed) changes.push({ verb: 'commits', index, text: is.text })
  }
  return changes
}

export function entryAt({ log, logStart }: Logged, index: number): Entry | null {
  return log?.[index - logStart] ?? null
}

/** Returns the indexes at which `node` and another correct node have committed different entries. */
export function conflictsOf(nodes: readonly SceneNode[], node: SceneNode): number[] {
  const committed = (one: SceneNode, index: number): string | null => {
    const entry = entryAt(one, index)
    return entry?.committed && one.mood !== 'byzantine' && one.role === node.role ? entry.text : null
  }
  return (node.log ?? []).flatMap((_, i) => {
    const [index, own] = [node.logStart + i, committed(node, node.logStart + i)]
    return own !== null && nodes.some((other) => (committed(other, index) ?? own) !== own) ? index : []
  })
}
