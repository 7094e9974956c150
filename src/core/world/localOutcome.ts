/** Computes the effect of one event on a single node, including its timers and disk. */

import type { Identity, StepInput } from '../node/input.ts'
import type { Body, Effect, Event } from '../node/node.ts'
import { type HandlerError, handlerName, type StepResult, type stepTwice } from '../node/step.ts'
import type { HandlerPath, Parcel } from './choice.ts'
import { isDiskEffect, survivor, writeAll } from './disk.ts'
import type { Assignment, Model } from './model.ts'
import { testHandlerOrder } from './orderDependence.ts'
import { type Arm, changeTimers, withoutFired } from './timers.ts'
import { downNode, type NodeSlot, slotText } from './world.ts'

/** The result of an event at a node. If the node crashed, it includes only the effects before the crash. */
export interface LocalOutcome {
  readonly kind: 'done'
  readonly handlerPath: HandlerPath
  readonly slot: NodeSlot
  readonly effects: readonly Effect[]
  readonly sent: readonly Parcel[]
  readonly outputs: readonly Body[]
  /** See `StepRecord`. */
  readonly prevented?: readonly Body[] | undefined
  readonly threw: HandlerError | null
  /** The number of options in each `ctx.pick` call. */
  readonly arities: readonly number[]
}

type LocalResult = LocalOutcome | { readonly kind: 'refused' }

/**
 * Executes one event at a node, using the `ctx.pick` results and crash point in `handlerPath`. Does not
 * modify `slot`.
 */
export function localOutcome(
  model: Model,
  name: string,
  slot: NodeSlot,
  event: Event,
  nowMs: number,
  handlerPath: HandlerPath,
  arm: Arm,
  step: typeof stepTwice,
): LocalResult {
  const result = runHandler(model, name, slot, event, nowMs, handlerPath.picks ?? [], step)
  return outcomeOfStep(model, name, slot, event, handlerPath, result, arm)
}

/** Runs the handler for an event and validates the receivers of its messages. */
export function runHandler(
  model: Model,
  name: string,
  slot: Pick<NodeSlot, 'state' | 'disk'>,
  event: Event,
  nowMs: number,
  picks: readonly number[],
  step: typeof stepTwice,
): StepResult {
  const input: StepInput = {
    node: model.nodes[name]!,
    identity: identityOf(name, model.assignment[name]!),
    state: slot.state,
    disk: slot.disk.current,
    event,
    nowMs,
    signatures: model.signatures,
    picks,
  }
  const result = step(input)
  if (model.protocol.inNotebook) testHandlerOrder(model, input, result)
  return checkReceivers(model, result, event)
}

/** Converts the result to a handler error if the handler sent a message to an unknown node. */
function checkReceivers(model: Model, result: StepResult, event: Event): StepResult {
  if (result.kind !== 'done') return result
  const { effects } = result
  let stray: Effect | undefined
  for (let i = 0; i < effects.length && stray === undefined; i++) {
    const effect = effects[i]!
    if (effect.kind === 'send' && effect.op === null && !Object.hasOwn(model.nodes, effect.to)) stray = effect
  }
  if (stray?.kind !== 'send') return result
  const message = `a message ${stray.body.type} was sent to "${stray.to}", which is not a node of this cluster (${model.cluster.names.join(', ')}); use ctx.reply to respond to a client`
  const { arities, readClock } = result
  return { kind: 'threw', error: { handler: handlerName(event), message, stack: '' }, arities, readClock }
}

const identities = new WeakMap<Assignment, Identity>()

/** Returns a node's identity, cached so that the same node always gets the same object. */
export function identityOf(self: string, assignment: Assignment): Identity {
  const cached = identities.get(assignment)
  if (cached !== undefined) return cached
  const { peers, config } = assignment
  const identity = { self, peers, config }
  identities.set(assignment, identity)
  return identity
}

/** Applies a step's result to a node and returns the outcome. */
export function outcomeOfStep(
  model: Model,
  name: string,
  slot: NodeSlot,
  event: Event,
  handlerPath: HandlerPath,
  result: StepResult,
  arm: Arm,
): LocalResult {
  if (result.kind === 'refused') return result
  const { arities } = result
  if (result.kind === 'threw') {
    // The handler threw, so discard its state changes and effects. A timer that fired is still removed, and a
    // node that failed to start stays down.
    const after =
      event.kind === 'start'
        ? downNode(slot.disk, slot.clock)
        : { ...slot, timers: withoutFired(slot.timers, event) }
    const threw = result.error
    return { kind: 'done', handlerPath, slot: after, effects: [], sent: [], outputs: [], threw, arities }
  }
  const { crash } = handlerPath
  const effects = crash === undefined ? result.effects : firstVisible(result.effects, crash.after)
  const disk = writeAll(slot.disk, effects, model.options.disk)
  const after: NodeSlot =
    crash === undefined
      ? {
          ...slot,
          up: true,
          state: result.state,
          timers: changeTimers(withoutFired(slot.timers, event), effects, arm),
          disk,
        }
      : downNode(survivor(disk, crash.disk), slot.clock)
  if (countsAsRefused(model, slot, event, after, effects)) return { kind: 'refused' }
  const sent: Parcel[] = []
  const outputs: Body[] = []
  for (const effect of effects)
    if (effect.kind === 'send') sent.push({ from: name, to: effect.to, body: effect.body, op: effect.op })
    else if (effect.kind === 'output') outputs.push(effect.body)
  const prevented = crash && outputsBeforeNextWrite(result.effects.filter(isVisible).slice(crash.after))
  return { kind: 'done', handlerPath, slot: after, effects, sent, outputs, prevented, threw: null, arities }
}

function outputsBeforeNextWrite(effects: readonly Effect[]): Body[] {
  const write = effects.findIndex(isDiskEffect)
  const before = write < 0 ? effects : effects.slice(0, write)
  return before.flatMap((effect) => (effect.kind === 'output' ? [effect.body] : []))
}

function countsAsRefused(
  model: Model,
  before: NodeSlot,
  event: Event,
  after: NodeSlot,
  effects: readonly Effect[],
): boolean {
  if (model.options.refusals !== 'stay' || model.options.unchanged === 'handled' || event.kind !== 'receive')
    return false
  return !effects.some(isVisible) && slotText(before) === slotText(after)
}

/**
 * Returns whether an effect is visible outside the node or touches its disk. A crash can occur between any
 * two such effects.
 */
export function isVisible(effect: Effect): boolean {
  return effect.kind !== 'arm' && effect.kind !== 'disarm' && effect.kind !== 'log'
}

export function firstVisible(effects: readonly Effect[], n: number): Effect[] {
  return effects.filter(isVisible).slice(0, n)
}
