/** Detects infinite message loops and finds a short trace that demonstrates them. */
import { canonicalText } from '../../../core/base/canonical.ts'
import { grouped } from '../../../core/base/text/localizableText.ts'
import { replay } from '../../../core/run/replay.ts'
import { apply, begin } from '../../../core/world/apply.ts'
import { type Choice, parcelOf } from '../../../core/world/choice.ts'
import { isCut } from '../../../core/world/faults/links.ts'
import type { Model } from '../../../core/world/model.ts'
import type { Envelope, World } from '../../../core/world/world.ts'
import { currentRun, type RecordedRun } from '../checkRun.ts'
import { describeLivelock } from './livelock.ts'

interface EndlessMessages {
  /** A one-sentence description of the loop. */
  readonly happened: string
  /** The steps that demonstrate the loop. */
  readonly trace: readonly Choice[]
  /** Whether the number of messages in flight keeps growing. */
  readonly grows: boolean
}

/**
 * The length at which a causal chain of messages is assumed to be infinite. Some correct answers produce
 * chains of 30 messages.
 */
const MAX_CHAIN_LENGTH = 80
/** The maximum number of in-flight messages whose causal chains are followed. */
const MAX_FOLLOWED = 12

/**
 * Looks for a message loop at the end of `trace`. The resulting trace starts in the model's initial state,
 * follows `trace` up to the step that started the loop, and adds a few steps of the loop itself.
 */
export function findEndlessMessages(model: Model, trace: readonly Choice[]): EndlessMessages | null {
  const { worlds } = replay(model, begin(model).world, trace)
  let found = followAll(model, worlds.at(-1)!)
  if (found === null) return null
  let [low, high] = [0, worlds.length - 1]
  while (low < high) {
    const middle = Math.floor((low + high) / 2)
    const earlier = followAll(model, worlds[middle]!)
    if (earlier === null) low = middle + 1
    else [found, high] = [earlier, middle]
  }
  return { ...found, trace: [...trace.slice(0, high), ...found.trace] }
}

/** Fails the check because of a message loop. `reportCheck` later finds the step that started the loop. */
export function failForMessageLoop({ model, trace }: Pick<RecordedRun, 'model' | 'trace'>): never {
  const happened = 'the nodes exchange messages forever'
  return currentRun().fail({
    verdict: 'failed',
    happened,
    ...describeLivelock({ model, trace }),
    endless: true,
  })
}

/**
 * Fails the check if a single timer fires so often that it explains why there are so many `steps`.
 *
 * If `ms`, the virtual time that the steps took, is given, the timer must have fired over 100 times and more
 * than once per millisecond. Otherwise it must account for more than 2% of the steps.
 */
export function failForBusyTimer(
  { model, trace }: Pick<RecordedRun, 'model' | 'trace'>,
  steps: readonly Choice[],
  ms = Number.POSITIVE_INFINITY,
): void {
  const { name, times } = busiestTimer(steps)
  const isBusy = ms < Number.POSITIVE_INFINITY ? times > Math.max(ms, 100) : 50 * times > steps.length
  if (!isBusy) return
  currentRun().fail({
    verdict: 'failed',
    happened: `${name} fired ${grouped(times)} times in ${grouped(steps.length)} steps`,
    why: 'a node has to wait for responses, which take a few milliseconds, before it retries',
    story: { model, trace: trace.slice(0, trace.length - steps.length + BUSY_TIMER_STEPS) },
    endless: true,
  })
}

/** The number of steps shown for a timer that fires too often, which is enough to see the pattern. */
const BUSY_TIMER_STEPS = 30

/** Returns the timer that fired most often, with a name such as `the timer retry of p1`. */
function busiestTimer(steps: readonly Choice[]): { readonly name: string; readonly times: number } {
  const counts = new Map<string, number>()
  for (const choice of steps)
    if (choice.kind === 'fire') {
      const name = `the timer ${choice.timer} of ${choice.node}`
      counts.set(name, (counts.get(name) ?? 0) + 1)
    }
  const [name, times] = [...counts].sort((a, b) => b[1] - a[1])[0] ?? ['', 0]
  return { name, times }
}

/**
 * Returns whether the check injected a message on behalf of a node. Such a message may be inconsistent with
 * that node's state, so even a correct answer can leave two nodes contradicting each other forever.
 */
export function hasInjectedMessages(model: Model, trace: readonly Choice[]): boolean {
  return trace.some((choice) => choice.kind === 'request' && model.nodes[choice.client] !== undefined)
}

/** Rounds without a timer count as endless after this many steps, and after this many message delays. */
const ENDLESS_ROUNDS = { steps: 1500, delays: 200 }

/**
 * Returns whether the `steps` of a wait of `ms`, which took `passedMs`, are rounds that messages alone keep going.
 * `followAll` misses those if each round needs several messages. A wait that is nearly over may as well finish.
 */
export function hasEndlessRounds(
  model: Model,
  steps: readonly Choice[],
  passedMs: number,
  ms: number,
): boolean {
  const isLong =
    steps.length >= ENDLESS_ROUNDS.steps && passedMs >= ENDLESS_ROUNDS.delays * model.options.delayMs[1]
  return isLong && ms > 3 * passedMs && steps.every(({ kind }) => kind === 'deliver')
}

/** Follows the causal chains of the messages in flight, without firing timers, and returns any loop found. */
export function followAll(model: Model, state: World): EndlessMessages | null {
  let found: EndlessMessages | null = null
  for (const envelope of firstOfEachType(state.wire.filter((one) => isBetweenNodes(model, state, one)))) {
    const endless = follow(model, state, envelope)
    if (endless?.grows) return endless
    found ??= endless
  }
  return found
}

function follow(model: Model, from: World, first: Envelope): EndlessMessages | null {
  const trace: Choice[] = []
  const path: Envelope[] = []
  let [world, next, sent] = [from, first, 0]
  while (path.length < MAX_CHAIN_LENGTH) {
    const choice: Choice = { kind: 'deliver', parcel: parcelOf(next) }
    const applied = apply(model, world, choice)
    if (applied.kind === 'refused' || applied.moment.threw !== null) return null
    path.push(next)
    trace.push(choice)
    world = applied.world
    const more = applied.moment.sent.filter((one) => isBetweenNodes(model, applied.world, one))
    if (more.length === 0) return null
    sent += more.length
    next = more[0]!
  }
  const grows = sent > 1.5 * path.length
  const again = path.findIndex((one, i) => path.slice(0, i).some((before) => isSame(before, one)))
  if (again < 0) {
    const happened = `every ${first.body.type} leads to more messages between the nodes, without end`
    return { happened, trace: trace.slice(0, STEPS_SHOWN), grows }
  }
  const { from: sender, to, body } = path[again]!
  const happened = `${body.type} from ${sender} to ${to} leads to the same ${body.type} from ${sender} to ${to} again, without end`
  return { happened, trace: trace.slice(0, again), grows }
}

/** The number of steps shown for a chain that never repeats a message, enough to see the pattern. */
const STEPS_SHOWN = 6

function isSame(a: Envelope, b: Envelope): boolean {
  return a.from === b.from && a.to === b.to && canonicalText(a.body) === canonicalText(b.body)
}

function isBetweenNodes(model: Model, state: World, { from, to }: Envelope): boolean {
  return model.nodes[from] !== undefined && state.nodes[to]?.up === true && !isCut(state, from, to)
}

function firstOfEachType(network: readonly Envelope[]): readonly Envelope[] {
  const types = new Map<string, Envelope>()
  for (const one of network) if (!types.has(one.body.type)) types.set(one.body.type, one)
  return [...types.values()].slice(0, MAX_FOLLOWED)
}
