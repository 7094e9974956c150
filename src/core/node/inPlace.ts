/**
 * Pairs a node with a faster twin that keeps its state outside the engine and changes it in place, as a real
 * server does. The engine can't go back to an earlier state of a twin, so a twin suits only runs that begin at
 * the first boot and happen one at a time.
 */
import type { AnyNode } from './node.ts'

const twins = new WeakMap<AnyNode, () => AnyNode>()

/** `make` is called at most once, when the twin is first needed. */
export function setInPlaceTwin(node: AnyNode, make: () => AnyNode): void {
  let twin: AnyNode | undefined
  twins.set(node, () => {
    twin ??= make()
    return twin
  })
}

export function inPlaceTwin(node: AnyNode): AnyNode | null {
  return twins.get(node)?.() ?? null
}
