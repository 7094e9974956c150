/**
 * Finds the lines of a node's log that a suspect's code couldn't have written.
 *
 * The search gives the node the messages that had been sent to it, in any order and any number of times, and
 * lets it fire any timer and crash at any point. So an alibi holds whatever the network did. Only an answer
 * to a request that the suspect couldn't have sent is left out.
 */
import type { Event } from '../../core/node/node.ts'
import type { Run } from '../../core/scenario/session.ts'
import { allOutcomes } from '../../core/world/allOutcomes.ts'
import { begin } from '../../core/world/apply.ts'
import { survivor } from '../../core/world/disk.ts'
import { sameParcel } from '../../core/world/draft.ts'
import { downNode, envelopeText, localUs, type NodeSlot, slotText } from '../../core/world/world.ts'
import { RESTART_LINE } from './mystery.ts'
import { type Logger, linesOf, type NodeStep, repeatStep } from './nodeLog.ts'

/** The most states of the node at one line. Beyond that the search gives up, and finds no further alibi. */
const MAX_STATES = 300
/** Well-logged nodes stay below this many states at one line. */
const MANY_STATES = 30

/**
 * Is told of each step that logs nothing and leads to a new state, at a line that has many states already.
 * `work` counts the outcomes and messages computed at such lines since the last call.
 */
export type GuessObserver = (node: string, event: Event, work: number) => void

/**
 * Returns the indexes of the impossible lines, grouped by step. After each alibi, the search goes on
 * both from the suspect's state and from the real one, so that a later line counts only if it is impossible too.
 */
export function findAlibis(
  suspect: Logger,
  run: Run,
  steps: readonly NodeStep[],
  onGuess?: GuessObserver,
): number[][] {
  const log = steps.flatMap((step) => step.lines.map((text) => ({ text, step })))
  const startOf = (at: number): number => log.findIndex(({ step }) => step === log[at]!.step)
  const endOf = (at: number): number => startOf(at) + log[at]!.step.lines.length
  const inputs = inputsOf(run, suspect.node, steps)
  /** The states in which the node can be after writing each number of lines. */
  const layers = Array.from({ length: log.length + 1 }, () => new Map<string, NodeSlot>())
  const add = (at: number, slot: NodeSlot): void => void layers[at]!.set(slotText(slot), slot)
  const alibis: number[][] = []
  const initial = begin(suspect.model).world
  const sendable = new Set(initial.wire.map(envelopeText))
  /** The furthest line at which an attempt went wrong, and the line at which that attempt began. */
  let stuck = { from: 0, at: 0 }
  let work = 0
  add(0, initial.nodes[suspect.node]!)
  for (let at = 0; at < log.length; at++) {
    const { text, step } = log[at]!
    const restart = log.findIndex((line, i) => i >= at && line.text === RESTART_LINE)
    // A map's iterator also visits the states that silent steps add during the loop.
    for (const slot of layers[at]!.values()) {
      if (layers[at]!.size > MAX_STATES) return alibis
      if (at >= stuck.at) stuck = { from: at > stuck.at ? at : stuck.from, at }
      if (slot.up && restart === at)
        slot.disk.survivors.forEach((_, i) => void add(at, downNode(survivor(slot.disk, i), slot.clock)))
      const messages = inputs.flatMap(({ event, sentUs, request }) =>
        sentUs <= step.nowUs && (request === null || sendable.has(request)) ? event : [],
      )
      for (const event of eventsAt(slot, messages)) {
        if ((linesOf(suspect, slot, event, null)[0] ?? text) !== text) continue
        const outcomes = allOutcomes(suspect.model, suspect.node, slot, event, step.nowUs, restart >= at)
        for (const outcome of outcomes.length === 0 ? [null] : outcomes) {
          for (const message of outcome?.sent ?? []) sendable.add(envelopeText(message))
          const after = outcome?.slot ?? slot
          const lines = linesOf(suspect, slot, event, outcome).slice(0, log.length - at)
          const wrong = lines.findIndex((line, i) => line !== log[at + i]!.text)
          const known = layers[at]!.size
          if (wrong < 0 && (after.up || restart === at + lines.length)) add(at + lines.length, after)
          else if (wrong > 0 && at + wrong > stuck.at) stuck = { from: at, at: at + wrong }
          if (known < MANY_STATES) continue
          work += 1 + (outcome?.sent.length ?? 0)
          if (layers[at]!.size === known) continue
          onGuess?.(suspect.node, event, work)
          work = 0
        }
      }
    }
    if (layers.some((layer, i) => i > at && layer.size > 0)) continue
    const [first, end] = [startOf(stuck.from), endOf(stuck.at)]
    alibis.push(Array.from({ length: end - first }, (_, i) => first + i))
    const before = layers.findLast((layer, i) => i <= first && layer.size > 0)!
    const excused = [...new Set(log.slice(first, end).map((line) => line.step))]
    for (const slot of before.values())
      add(
        end,
        excused.reduce((state, one) => afterStep(suspect, state, one), slot),
      )
    add(end, excused.at(-1)!.after)
    stuck = { from: end, at: end }
    at = end - 1
  }
  return alibis
}

export function afterStep(suspect: Logger, slot: NodeSlot, step: NodeStep): NodeSlot {
  const { event, choice } = step
  const disk = choice.kind === 'crash' ? choice.disk : 0
  const down =
    slot.up && typeof disk === 'number'
      ? downNode(survivor(slot.disk, disk), slot.clock)
      : downNode(slot.disk, slot.clock)
  if (event === null) return down
  if (event.kind !== 'start' && !slot.up) return slot
  return repeatStep(suspect, event.kind === 'start' ? down : slot, step)?.slot ?? slot
}

function eventsAt(slot: NodeSlot, messages: readonly Event[]): readonly Event[] {
  if (!slot.up) return [{ kind: 'start', boot: 'restart' }]
  return [...messages, ...slot.timers.map(({ timer, arg }) => ({ kind: 'timer', timer, arg }) as const)]
}

/** Returns the distinct messages to a node, each with the time on its clock when it was first sent. */
function inputsOf(
  { worlds, moments }: Run,
  node: string,
  steps: readonly NodeStep[],
): { readonly event: Event; readonly sentUs: number; readonly request: string | null }[] {
  const sent = [...worlds[0]!.wire, ...moments.flatMap((step) => step.sent)].filter(({ to }) => to === node)
  const { clock } = worlds.at(-1)!.nodes[node]!
  const isSteady = clock === worlds[0]!.nodes[node]!.clock
  return [...Map.groupBy(sent, envelopeText).values()].map(([first, ...copies]) => {
    const { from, body, op, sentUs } = first!
    const { request } =
      steps.find(({ choice }) => choice.kind === 'deliver' && sameParcel(choice.parcel, first!)) ?? {}
    return {
      event: { kind: 'receive', from, body, op },
      sentUs: isSteady ? localUs(clock, sentUs) : -Infinity,
      request: request && copies.length === 0 ? envelopeText(request) : null,
    }
  })
}
