/** Enumerates the choices that are enabled in a state, in canonical order. */

import { byText } from '../base/canonical.ts'
import type { Event } from '../node/node.ts'
import { allOutcomes } from './allOutcomes.ts'
import { type Budgets, clockStepsUs, corruptionsOf, tickRates } from './budgets.ts'
import { type Choice, type HandlerPath, linksBetween, parcelOf } from './choice.ts'
import type { FaultBudget } from './choiceKinds.ts'
import { isAwaited } from './clients.ts'
import { isCut, isPartitioned } from './faults/links.ts'
import { oneWayLinks } from './faults/oneWay.ts'
import { replacementLies, unsolicitedLies } from './lies.ts'
import type { Model } from './model.ts'
import { roundsIn, turnOf } from './rounds.ts'
import { sameTimer } from './timers.ts'
import { isSynchronous } from './timing.ts'
import { type Envelope, envelopeText, localUs, placesOf, type World } from './world.ts'

/**
 * Returns every choice that is enabled within the budgets. The order is: deliveries (sorted by message text),
 * timers (by node), ticks, resumptions, crashes, restarts, losses, duplicates, process crashes, pauses,
 * partitions, clock jumps, corruptions and lies. Identical messages yield a single choice, as do crash points
 * that lead to the same state.
 */
export function choices(model: Model, state: World, budgets: Budgets): Choice[] {
  const { names } = model.cluster
  const { wire } = model.options
  const running = names.filter((node) => state.nodes[node]!.up)
  const crashable = running.filter((node) => budgets.mayCrash?.includes(node) ?? true)
  const messages = () => messagesInFlight(state)
  const faults: { readonly [budget in FaultBudget]: () => Choice[] } = {
    crashes: () =>
      crashable.flatMap((node) =>
        state.nodes[node]!.disk.survivors.map((_, disk) => ({ kind: 'crash', node, disk })),
      ),
    drops: () => (wire === 'set' ? [] : messages().map((parcel) => ({ kind: 'drop', parcel }))),
    duplicates: () => (wire === 'bag' ? messages().map((parcel) => ({ kind: 'duplicate', parcel })) : []),
    processCrashes: () => crashable.map((node) => ({ kind: 'crash', node, disk: 'cache' })),
    pauses: () =>
      running.filter((node) => !state.nodes[node]!.paused).map((node) => ({ kind: 'pause', node })),
    partitions: () => (isPartitioned(state) ? [] : splitsOf(names).map((links) => ({ kind: 'cut', links }))),
    clockSteps: () =>
      (budgets.badClocks ?? names).flatMap((node) =>
        clockStepsUs(budgets).map((stepUs) => ({ kind: 'clock', node, stepUs, rate: null })),
      ),
    corruptions: () =>
      messages().flatMap((parcel) =>
        corruptionsOf(model, parcel).map((into) => ({ kind: 'corrupt', parcel, into })),
      ),
    lies: () => lies(model, state),
  }
  const found = [events(model, state, budgets), waits(model, state, budgets), resumes(model, state)]
  for (const budget of Object.keys(faults) as FaultBudget[]) {
    if (state.spent[budget] < budgets[budget]) found.push(faults[budget]())
    // A repair follows the faults of its kind, and costs nothing.
    if (budget === 'crashes') found.push(restarts(model, state, budgets))
    if (budget === 'partitions' && budgets.partitions > 0 && isPartitioned(state))
      found.push([{ kind: 'heal' }])
  }
  return found.flat()
}

/**
 * Returns the enabled deliveries and timer firings. In a timed search they happen at the current time, and a
 * timer is enabled only once its minimum delay has elapsed on the node's clock.
 */
function events(model: Model, state: World, budgets: Budgets): Choice[] {
  const found: Choice[] = []
  const timed = budgets.ticks > 0 && { atUs: state.timeUs }
  const turn = turnOf(roundsIn(model, state))
  const ending = turn === null ? null : model.cluster.names[turn.node]!
  if (turn?.ending === true) return fires(model, state, budgets, ending)
  const heads = model.options.wire === 'fifo' ? firstOnLinks(state) : state.wire
  for (const message of messagesInFlight({ wire: heads })) {
    if (
      state.nodes[message.to]?.up === false ||
      state.nodes[message.to]?.paused ||
      isCut(state, message.from, message.to)
    )
      continue
    if (state.nodes[message.to] === undefined) {
      if (model.options.refusals === 'consume' || isAwaited(state, message))
        found.push({ kind: 'deliver', parcel: message, ...timed })
    } else
      for (const handlerPath of handlerPaths(model, state, budgets, message.to, {
        kind: 'receive',
        ...message,
      }))
        found.push({ kind: 'deliver', parcel: message, ...handlerPath, ...timed })
  }
  const firings = fires(model, state, budgets, found.length === 0 ? ending : null)
  return [...found, ...(isSynchronous(model) ? onTime(state, firings, found.length > 0) : firings)]
}

/** Keeps the timers that are due first. Time passes only once no message can arrive. */
function onTime({ nodes, timeUs }: World, firings: readonly Choice[], hasDeliveries: boolean): Choice[] {
  const waits = firings.map((choice) => {
    const { node, timer, arg } = choice as Choice & { kind: 'fire' }
    const { timers, clock } = nodes[node]!
    return timers.find((one) => sameTimer(one, timer, arg))!.fromUs - localUs(clock, timeUs)
  })
  const waitUs = hasDeliveries ? 0 : Math.max(0, Math.min(...waits))
  return firings.filter((_, i) => waits[i]! <= waitUs)
}

/**
 * Returns the timer firings that are enabled. In a round-based protocol, `ending` is the only node whose
 * round timer may fire, or null if no node may end its round yet.
 */
function fires(model: Model, state: World, budgets: Budgets, ending: string | null): Choice[] {
  const { rounds } = model.protocol
  const timed = budgets.ticks > 0 && { atUs: state.timeUs }
  const found: Choice[] = []
  for (const node of model.cluster.names) {
    const { paused, timers, clock } = state.nodes[node]!
    for (const { timer, arg, fromUs } of paused ? [] : timers) {
      if (!(timer === rounds ? node === ending : state.spent.timeouts < budgets.timeouts)) continue
      if (timed && fromUs > localUs(clock, state.timeUs)) continue
      for (const handlerPath of handlerPaths(model, state, budgets, node, { kind: 'timer', timer, arg }))
        found.push({ kind: 'fire', node, timer, arg, ...handlerPath, ...timed })
    }
  }
  return found
}

/**
 * Returns the ways in which one tick can pass. The tick without clock drift comes first, followed by each
 * combination of drifting clocks.
 */
function waits(model: Model, state: World, budgets: Budgets): Choice[] {
  if (state.spent.ticks >= budgets.ticks) return []
  const baseRates = model.cluster.names.map((name) => state.nodes[name]!.clock.rate)
  const untilUs = state.timeUs + budgets.tickMs * 1000
  return tickRates(model.cluster.names, baseRates, budgets).map((rates) => ({
    kind: 'wait',
    untilUs,
    ...(Object.keys(rates).length > 0 && { rates }),
  }))
}

function restarts(model: Model, state: World, budgets: Budgets): Choice[] {
  const found: Choice[] = []
  for (const node of model.cluster.names)
    if (!state.nodes[node]!.up)
      for (const handlerPath of handlerPaths(model, state, budgets, node, { kind: 'start', boot: 'restart' }))
        found.push({ kind: 'restart', node, ...handlerPath })
  return found
}

function resumes(model: Model, state: World): Choice[] {
  return model.cluster.names.flatMap((node) =>
    state.nodes[node]!.paused ? [{ kind: 'resume' as const, node }] : [],
  )
}

/**
 * Returns the choices in which a Byzantine node alters or withholds one of its messages in flight, followed
 * by those in which it injects a message.
 */
function lies(model: Model, state: World): Choice[] {
  const found: Choice[] = []
  for (const message of messagesInFlight(state))
    if (state.traitors.includes(message.from))
      for (const body of replacementLies(model, state, message))
        found.push({ kind: 'lie', node: message.from, to: message.to, instead: message, body })
  for (const node of state.traitors)
    if (state.nodes[node]!.up && !state.nodes[node]!.paused)
      for (const { to, body } of unsolicitedLies(model, state, node))
        found.push({ kind: 'lie', node, to, instead: null, body })
  return found
}

/**
 * Returns every way to partition the nodes into two sides, each as a list of cut links. Two-way partitions
 * come before one-way partitions.
 */
export function splitsOf(names: readonly string[]): readonly (readonly string[])[] {
  const sides = Array.from({ length: 2 ** names.length - 2 }, (_, i) => i + 1).map((mask) => [
    names.filter((_, bit) => (mask >> bit) & 1),
    names.filter((_, bit) => !((mask >> bit) & 1)),
  ])
  const oneWay = sides.map(([from = [], to = []]) => oneWayLinks({ from, to }))
  const bothWays = sides.filter(([a]) => a!.includes(names[0]!)).map(linksBetween)
  return [...bothWays, ...oneWay]
}

/** Returns the distinct messages in flight, in canonical order. */
export function messagesInFlight(state: Pick<World, 'wire'>) {
  const byContent = new Map(state.wire.map((envelope) => [envelopeText(envelope), parcelOf(envelope)]))
  return [...byContent].sort(([a], [b]) => byText(a, b)).map(([, parcel]) => parcel)
}

function firstOnLinks({ wire }: World): readonly Envelope[] {
  const places = placesOf(wire)
  return wire.filter((_, i) => places[i] === 0)
}

function mayCrash(state: World, budgets: Budgets, node: string): boolean {
  return state.spent.crashes < budgets.crashes && (budgets.mayCrash?.includes(node) ?? true)
}

/**
 * Returns every way that the event's handler can run, given the possible `ctx.pick` results and crash points.
 * If the node refuses the event, the list is normally empty. The exception is a message under `refusals:
 * 'consume'`, which can still be delivered and is then discarded.
 */
function handlerPaths(
  model: Model,
  state: World,
  budgets: Budgets,
  node: string,
  event: Event,
): HandlerPath[] {
  const slot = state.nodes[node]!
  const nowUs = budgets.ticks > 0 ? localUs(slot.clock, state.timeUs) : null
  const outcomes = allOutcomes(model, node, slot, event, nowUs, mayCrash(state, budgets, node))
  if (outcomes.length === 0 && event.kind === 'receive' && model.options.refusals === 'consume') return [{}]
  return outcomes.map((outcome) => outcome.handlerPath)
}
