/** Finds the parts of a finite graph in which a weakly fair run can stay forever without reaching a goal. */

/** A labeled transition system. States and actions are identified by numbers. */
export interface Graph {
  readonly size: number
  /** Calls `visit` for every action enabled in state `at`, with the state that it leads to. */
  successors(at: number, visit: (to: number, action: number) => void): void
}

/**
 * Returns the lowest-numbered state in a fair trap, or null if there is none. A trap consists of states that
 * don't satisfy the goal. It is either a state with no enabled action, or a strongly connected set in which
 * every continuously enabled action is also taken within the set (weak fairness).
 *
 * Only maximal components need to be examined, because enlarging a set can only reduce the actions that are
 * continuously enabled and add to the actions that are taken.
 */
export function fairTrap(graph: Graph, missesGoal: (at: number) => boolean): number | null {
  let lowest: number | null = null
  for (const component of components(graph, missesGoal)) {
    if (!isTrap(graph, component)) continue
    const first = component.reduce((a, b) => Math.min(a, b))
    if (lowest === null || first < lowest) lowest = first
  }
  return lowest
}

function isTrap(graph: Graph, component: readonly number[]): boolean {
  const inside = new Set(component)
  const taken = new Set<number>()
  const enabled = component.map((at) => {
    const here = new Set<number>()
    graph.successors(at, (to, action) => {
      here.add(action)
      if (inside.has(to)) taken.add(action)
    })
    return here
  })
  if (enabled.some((here) => here.size === 0)) return true
  const alwaysEnabled = [...enabled[0]!].filter((action) => enabled.every((here) => here.has(action)))
  return taken.size > 0 && alwaysEnabled.every((action) => taken.has(action))
}

/**
 * Yields the strongly connected components of the states that don't satisfy the goal. Uses an iterative
 * version of Tarjan's algorithm (1972).
 */
export function* components(graph: Graph, missesGoal: (at: number) => boolean): Generator<number[]> {
  const number = new Int32Array(graph.size).fill(-1)
  const low = new Int32Array(graph.size)
  const onStack = new Uint8Array(graph.size)
  const stack: number[] = []
  let next = 0
  const open = (at: number) => {
    const ahead: number[] = []
    graph.successors(at, (to) => {
      if (missesGoal(to)) ahead.push(to)
    })
    number[at] = next
    low[at] = next++
    onStack[at] = 1
    stack.push(at)
    return { at, ahead, done: 0 }
  }
  for (let root = 0; root < graph.size; root++) {
    if (number[root] !== -1 || !missesGoal(root)) continue
    const calls = [open(root)]
    while (calls.length > 0) {
      const call = calls.at(-1)!
      const to = call.ahead[call.done++]
      if (to !== undefined) {
        if (number[to] === -1) calls.push(open(to))
        else if (onStack[to] === 1) low[call.at] = Math.min(low[call.at]!, number[to]!)
        continue
      }
      calls.pop()
      const parent = calls.at(-1)
      if (parent !== undefined) low[parent.at] = Math.min(low[parent.at]!, low[call.at]!)
      if (low[call.at] === number[call.at]) yield popComponent(stack, call.at, onStack)
    }
  }
}

function popComponent(stack: number[], root: number, onStack: Uint8Array): number[] {
  const component: number[] = []
  for (;;) {
    const at = stack.pop()!
    onStack[at] = 0
    component.push(at)
    if (at === root) return component
  }
}
