/** Recovers the handler calls that a step of a run made, for built-in and sandboxed protocols alike. */

import { attempt } from '../../../core/base/errors.ts'
import { ownValue } from '../../../core/base/ownValue.ts'
import { observeHandlers } from '../../../core/node/handlerObserver.ts'
import type { StepInput } from '../../../core/node/input.ts'
import type { AnyNode, Effect } from '../../../core/node/node.ts'
import { handlerName, type StepResult } from '../../../core/node/step.ts'
import { stepShared } from '../../../core/node/stepStrategies.ts'
import { type Applied, apply } from '../../../core/world/apply.ts'
import type { Choice } from '../../../core/world/choice.ts'
import type { Model, Protocol } from '../../../core/world/model.ts'
import type { World } from '../../../core/world/world.ts'

export interface Handler {
  readonly role: string
  /** Such as `on.prepare`, `timers.election` or `start`. */
  readonly path: string
}

export interface HandlerCall extends Handler {
  readonly protocol: Protocol
  readonly input: StepInput
  readonly result: StepResult
  /** All that the handler did, or would have done if the node hadn't crashed. */
  readonly effects: readonly Effect[]
  /** The number of visible effects before the node crashed, or null if it didn't. */
  readonly crashAfter: number | null
}

/** Applies a choice, and also returns the calls that it made. */
export function applyWithCalls(
  model: Model,
  world: World,
  choice: Choice,
): { readonly applied: Applied; readonly calls: HandlerCall[] } {
  // A handler may run several times for one event.
  const inputs = new Map<string, StepInput>()
  const enter = (input: StepInput): void => void inputs.set(input.identity.self, input)
  const applied = observeHandlers({ enter, leave() {}, usedLate() {} }, () => apply(model, world, choice))
  const crashAfter = ('crash' in choice ? choice.crash?.after : null) ?? null
  const calls = [...inputs].map(([name, input]) => {
    const handler = { role: model.cluster.roleOf[name]!, path: handlerName(input.event) }
    return repeatCall({ ...handler, protocol: model.protocol, input, crashAfter }, input.node)
  })
  return { applied, calls }
}

/** Makes a call on `node`, which may have other rules than the node that first made it. */
export function repeatCall(call: Omit<HandlerCall, 'result' | 'effects'>, node: AnyNode): HandlerCall {
  const result = stepShared({ ...call.input, node })
  return { ...call, result, effects: result.kind === 'done' ? result.effects : [] }
}

const MISSING_RULE = new Error('this rule was taken out')
const rolesWithoutRule = new WeakMap<Protocol, Map<string, ReturnType<Protocol['roles']>>>()

/** A sandboxed protocol's rules can't be watched, so this repeats the call without the rule, and sees if it throws. */
export function callsRule(call: HandlerCall, rule: string): boolean {
  const { protocol, role, result } = call
  const missing = (): never => {
    throw MISSING_RULE
  }
  const known = rolesWithoutRule.get(protocol) ?? new Map<string, ReturnType<Protocol['roles']>>()
  const roles = known.get(rule) ?? attempt(() => protocol.roles({ ...protocol.rules, [rule]: missing }), {})
  rolesWithoutRule.set(protocol, known.set(rule, roles))
  const node = ownValue<AnyNode>(roles, role)
  return node !== undefined && result.kind !== 'threw' && repeatCall(call, node).result.kind === 'threw'
}

/** Returns whether a handler is among `names`, each of which is `PATH`, `ROLE.PATH` or a whole `ROLE`. */
export function isAmong(names: readonly string[], { role, path }: Handler): boolean {
  return names.some((name) => name === path || name === role || name === `${role}.${path}`)
}
