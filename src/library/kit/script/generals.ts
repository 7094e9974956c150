/** Provides Byzantine generals models for the oral-messages and signed-messages exercises. */

import { englishList } from '../../../core/base/text/text.ts'
import { defineNode } from '../../../core/node/node.ts'
import type { Model, Protocol } from '../../../core/world/model.ts'
import { defineProtocol, makeModel } from '../../../core/world/protocol.ts'
import type { ScriptedRun } from './scriptedRun.ts'

type Order = 'attack' | 'retreat'

/**
 * The duration of a round in milliseconds. Every message takes one round, including messages injected by a
 * check.
 */
const ROUND_MS = 100

/** A general that does nothing, so that the check can send messages on its behalf. */
const silent = defineNode<Record<string, never>, never>({ start: () => ({}), on: {} })

/** The generals in a check. For example, `{ n: 4, silent: ['l3'] }` is four generals, with `l3` silent. */
export interface GeneralsOptions {
  /** The number of generals, including the commander. Defaults to the size of the protocol's cluster. */
  readonly n?: number
  /** The number of traitors to tolerate. Default: 1. */
  readonly m?: number
  /** The commander's order. Default: `attack`. */
  readonly order?: Order
  /** The generals that do nothing. */
  readonly silent?: readonly string[]
  readonly signatures?: 'tags' | 'ed25519'
}

/** Returns the names of `n` generals: `c`, `l1`, `l2` and so on. */
export function generalsNamed(n: number): readonly string[] {
  return ['c', ...Array.from({ length: n - 1 }, (_, i) => `l${i + 1}`)]
}

type Roles = ReturnType<Protocol['roles']>

/**
 * Returns the reference protocol with its roles replaced. Also adds a `silent` parameter, which lists the
 * generals that do nothing.
 */
export function withSilent(reference: Protocol, says: string, roles: Roles): Protocol {
  const { name, lies, label, params, assign, properties, cluster } = reference
  return defineProtocol({
    name,
    says,
    cluster,
    roles: () => ({ ...roles, silent }),
    params: { ...params, silent: { default: [], says: 'the generals that do nothing' } },
    assign(names, { silent: quiet = [], ...given }) {
      const usual = assign(names, given)
      const roleOf = (one: string) =>
        (quiet as readonly string[]).includes(one) ? 'silent' : usual[one]!.role
      return Object.fromEntries(names.map((one) => [one, { ...usual[one]!, role: roleOf(one) }]))
    },
    properties,
    rounds: 'round',
    lies: lies!,
    label: label!,
  })
}

/**
 * Builds a model of the generals. For scripted runs, set `withProperties` to false to skip evaluating the
 * properties.
 */
export function generalsModel(protocol: Protocol, options: GeneralsOptions, withProperties: boolean): Model {
  const { n = protocol.cluster.length, m = 1, order = 'attack', silent: quiet = [], signatures } = options
  return makeModel(protocol, {
    names: generalsNamed(n),
    params: { m, order, roundMs: ROUND_MS, silent: [...quiet] },
    options: { signatures: signatures ?? 'tags' },
    ...(withProperties ? {} : { properties: [] }),
  })
}

/**
 * Runs until round `r` has ended, the end-of-round timers have fired, and the messages sent by their handlers
 * have arrived.
 */
export function endOfRound(run: ScriptedRun, r: number): ScriptedRun {
  return run.wait(r * ROUND_MS + 10 - run.world.timeUs / 1000)
}

/** Runs until just before the end of round `r`. A message sent at that point arrives in the next round. */
export function beforeEndOfRound(run: ScriptedRun, r: number): ScriptedRun {
  return run.wait(r * ROUND_MS - 1 - run.world.timeUs / 1000)
}

/**
 * Fails the check unless every lieutenant decided exactly once and all decisions are the same. If `order` is
 * given, the decisions must also match it.
 */
export function expectOneDecision(run: ScriptedRun, lieutenants: readonly string[], order?: Order): void {
  const decided = decisions(run, lieutenants)
  if (decided.every((one) => one === (order ?? decided[0]))) return
  const words = (['attack', 'retreat'] as const).flatMap((value) => {
    const names = lieutenants.filter((_, i) => decided[i] === value)
    return names.length === 0 ? [] : [`${englishList(names)} decided ${value}`]
  })
  run.fail(
    order === undefined ? englishList(words) : `${englishList(words)}, but the correct decision is ${order}`,
  )
}

/** Returns each lieutenant's decision. Fails the check unless each decided exactly once. */
function decisions(run: ScriptedRun, lieutenants: readonly string[]): readonly Order[] {
  return lieutenants.map((node) => {
    const decisions = run.outputs.filter((output) => output.node === node && output.body.type === 'decide')
    const values = decisions.map(({ body }) => body['value'])
    if (values.length === 1) return values[0] as Order
    return run.fail(
      values.length === 0
        ? `the rounds are over, and ${node} has not decided`
        : `${node} decided ${values.join(' and then ')}: it may decide only once`,
    )
  })
}
