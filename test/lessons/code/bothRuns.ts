/** Runs the text that `show code NAME inline` prints, beside the code that it was derived from. */
import { newSession, SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { randomStream } from '../../../src/core/base/random.ts'
import type { AnyNode } from '../../../src/core/node/node.ts'
import { simulate } from '../../../src/core/run/simulate/simulate.ts'
import type { Model } from '../../../src/core/world/model.ts'
import { requestBody } from '../../../src/core/world/protocol.ts'
import { layout } from '../../../src/lessons/code/inline/layout.ts'
import { printFunction } from '../../../src/lessons/code/inline/printCode.ts'
import { RoleCode } from '../../../src/lessons/code/inline/roleCode.ts'
import { nodesIn, type Specialized } from '../../../src/lessons/code/inline/tree.ts'

type Callable = (...args: unknown[]) => unknown

/** Returns the effects of the same run with a cluster's own nodes and with the printed ones. */
export function bothRuns(cluster: string): { original: string[]; printed: string[] } {
  const session = newSession()
  session.execute(`cluster ${cluster}`)
  const { model, origin } = session.current
  const source = SESSION_INPUT.code.library.of(origin)
  const byRole = Map.groupBy(model.cluster.names, (name) => model.cluster.roleOf[name]!)
  const nodes = [...byRole].flatMap(([role, names]) => {
    const node = printedNode(new RoleCode(source, model, origin, role), model.nodes[names[0]!]!)
    return names.map((name) => [name, node])
  })
  return { original: effectsOf(model), printed: effectsOf({ ...model, nodes: Object.fromEntries(nodes) }) }
}

/** Returns what the nodes send, write and throw in a run with faults. */
function effectsOf(model: Model): string[] {
  const { protocol, cluster } = model
  const defaults = Object.entries(protocol.requests ?? {}).flatMap(([type, { to }], i) =>
    cluster.names
      .filter((name) => cluster.roleOf[name] === to)
      .map((name) => ({
        atMs: 5 + 100 * i,
        client: `c-${name}`,
        to: name,
        body: requestBody(protocol, type, {}),
      })),
  )
  const requests = protocol.load?.(randomStream(1, 'load'), cluster, 1200) ?? defaults
  const faults = { untilMs: 1200, loss: 0.1, duplicate: 0.05, crashes: 2, partitions: 1 }
  const { moments } = simulate(model, { untilMs: 2000, maxSteps: 500, requests, faults })
  return moments.map(({ sent, wrote, threw }) => JSON.stringify([sent, wrote, threw]))
}

/** The helpers and rules that a handler calls are compiled from their text too. Hidden handlers throw. */
function printedNode(role: RoleCode, original: AnyNode): AnyNode {
  const compiled = new Map<Specialized, Callable>()

  function printedValue(value: unknown): unknown {
    const target = role.functionOf(value)
    if (target !== undefined) return printed(target)
    const isTable = value?.constructor === Object && Object.values(value).some((one) => role.functionOf(one))
    return isTable
      ? Object.fromEntries(Object.entries(value).map(([key, one]) => [key, printedValue(one)]))
      : value
  }

  function compile({ tree }: Specialized): Callable {
    const text = layout(printFunction(tree.body.type === 'BlockStatement' ? 'function' : '', tree), 72)
      .filter(({ kind, margin }) => kind === 'code' && margin.trim() === '')
      .map((row) => row.text)
      .join('\n')
    const outer = nodesIn(tree).filter(({ type, known }) => type === 'Identifier' && known)
    const scope = Object.fromEntries(outer.map(({ name, known }) => [name, printedValue(known?.value)]))
    return new Function('scope', `with (scope) return (${text}\n)`)(scope)
  }

  function printed(one: Specialized): Callable {
    return (...args) => compiled.set(one, compiled.get(one) ?? compile(one)).get(one)?.(...args)
  }

  const handler = (path: string): Callable => {
    const one = role.handlers.get(path)
    if (one !== undefined && role.live.has(one)) return printed(one)
    return () => {
      throw new Error(`${path} is hidden, but it ran`)
    }
  }
  const table = (group: 'on' | 'timers') =>
    Object.fromEntries(Object.keys(original[group] ?? {}).map((name) => [name, handler(`${group}.${name}`)]))
  return { ...original, start: handler('start'), on: table('on'), timers: table('timers') } as AnyNode
}
