/** findEndlessMessages: finds messages that lead to more messages without end, and the few steps that show it. */
import { canonicalText } from '../../base/canonical.ts'
import { grouped } from '../../base/verdict.ts'
import { replay } from '../../run/replay.ts'
import { apply, begin } from '../../world/apply.ts'
import { type Choice, parcelOf } from '../../world/choice.ts'
import type { Model } from '../../world/model.ts'
import type { Envelope, World } from '../../world/world.ts'
import { currentRun, type RecordedRun } from './checkRun.ts'

interface EndlessMessages {
  /** One sentence: which messages do not end. */
  readonly happened: string
  /** The steps that show it. */
  readonly trace: readonly Choice[]
  /** True if there are more and more of them, and not always equally many. */
  readonly grows: boolean
}

/** After this many messages, each of which led to the next, there is no end. Some right answers need thirty. */
const MAX_IN_A_ROW = 80
/** How many of the messages in flight are followed. */
const MAX_FOLLOWED = 12

/**
 * Looks for such messages after these steps. The trace of the result begins in the first world of the model: it has the
 * first of the given steps, up to the one that started it all, and a few more.
 */
export function findEndlessMessages(model: Model, trace: readonly Choice[]): EndlessMessages | null {
  const { worlds } = replay(model, begin(model).world, trace)
  let found = followAll(model, worlds.at(-1)!)
  if (found === null) return null
  let [least, most] = [0, worlds.length - 1]
  while (least < most) {
    const middle = Math.floor((least + most) / 2)
    const earlier = followAll(model, worlds[middle]!)
    if (earlier === null) least = middle + 1
    else [found, most] = [earlier, middle]
  }
  return { ...found, trace: [...trace.slice(0, most), ...found.trace] }
}

/** Fails the check for messages that never end. The report finds the step that led to them. */
export function failWithoutEnd({ model, trace }: Pick<RecordedRun, 'model' | 'trace'>): never {
  const happened = 'the nodes send each other messages without end'
  return currentRun().fail({ verdict: 'failed', happened, story: { model, trace }, endless: true })
}

/**
 * Fails the check if these steps are so many because of one timer. `ms` is the time that they took in the run: a timer
 * that fires more than once in a millisecond is always too much.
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
    why: 'a node has to wait for answers, which take some milliseconds, before it tries again',
    story: { model, trace: trace.slice(0, trace.length - steps.length + STEPS_OF_A_TIMER) },
    endless: true,
  })
}

/** Enough to see how often the timer fires. */
const STEPS_OF_A_TIMER = 30

/** The timer that fired most often: `the timer retry of p1`. */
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
 * True if the check has spoken for a node. What it said may not be so, and then two nodes may contradict each other for
 * ever without a mistake of the answer.
 */
export function hasInventedMessages(model: Model, trace: readonly Choice[]): boolean {
  return trace.some((choice) => choice.kind === 'request' && model.nodes[choice.client] !== undefined)
}

/** Follows messages in flight: what each leads to, what that leads to, and so on. No timer fires. */
export function followAll(model: Model, world: World): EndlessMessages | null {
  let found: EndlessMessages | null = null
  for (const envelope of firstOfEachType(world.wire.filter((one) => isBetweenNodes(model, world, one)))) {
    const endless = follow(model, world, envelope)
    if (endless?.grows) return endless
    found ??= endless
  }
  return found
}

function follow(model: Model, from: World, first: Envelope): EndlessMessages | null {
  const trace: Choice[] = []
  const path: Envelope[] = []
  let [world, next, sent] = [from, first, 0]
  while (path.length < MAX_IN_A_ROW) {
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

/** Enough to see how it goes on. */
const STEPS_SHOWN = 6

function isSame(a: Envelope, b: Envelope): boolean {
  return a.from === b.from && a.to === b.to && canonicalText(a.body) === canonicalText(b.body)
}

function isBetweenNodes(model: Model, { nodes, cut }: World, { from, to }: Envelope): boolean {
  return model.nodes[from] !== undefined && nodes[to]?.up === true && !cut.includes(`${from}>${to}`)
}

function firstOfEachType(wire: readonly Envelope[]): readonly Envelope[] {
  const types = new Map<string, Envelope>()
  for (const one of wire) if (!types.has(one.body.type)) types.set(one.body.type, one)
  return [...types.values()].slice(0, MAX_FOLLOWED)
}
