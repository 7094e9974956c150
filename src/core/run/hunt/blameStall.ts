/** Finds the handler behind a stall: the one that let a timer lapse, or the one that repeats without progress. */
import { sameCanonical, type Value } from '../../base/canonical.ts'
import type { Choice, Parcel } from '../../world/choice.ts'
import { groupOf } from '../../world/shards.ts'
import { choiceText } from '../../world/stepWording.ts'
import { type Blame, type Hindsight, isRefusal, type PastStep } from '../inspect/hindsight.ts'
import { lastOf } from '../inspect/serverView.ts'
import type { Stall } from './availability.ts'

/** The number of firings at one instant that make a loop. */
const BUSY_FIRINGS = 100
/** A timer this short only collects a batch. */
const BATCH_US = 2000

/** `sentenceFor` gets the step's number in the shortened trace, which goes on to `until`. */
interface Suspect {
  readonly marked: PastStep
  readonly until?: PastStep | undefined
  readonly isLivelock?: boolean
  sentenceFor(step: number): string
}

/** The stall begins after `from` steps. Of the later ones, the result keeps those that lead to the marked step. */
export function blameStall(past: Hindsight, from: number, stuckMove: Stall['stuckMove']): Blame | null {
  const suspect =
    stuckMove === 'silent'
      ? (lapsedTimer(past, () => true) ?? lastProgress(past))
      : (lapsedTimer(past, (node, timer) => isLeftIdle(past, node, timer)) ??
        busyTimer(past) ??
        repeatedMessage(past, from, stuckMove === 'talking') ??
        refusedRequest(past, from))
  if (suspect === null) return null
  const { marked, until = marked, isLivelock = false } = suspect
  if (marked.step <= from) return { step: marked.step, cause: suspect.sentenceFor(marked.step) }
  const request = past.steps.find(({ step, choice }) => step > from && choice.kind === 'request')
  const needed = new Set<PastStep | null>([until])
  const nodes = new Set<string>()
  for (const one of past.steps.toReversed()) {
    const client = one.choice.kind === 'request' ? one.choice.client : one.node
    if (!needed.has(one) && !nodes.has(client)) continue
    needed.add(one).add(one.sender)
    nodes.add(client)
  }
  const kept = past.steps.filter((one) => one.step <= (request?.step ?? from) || needed.has(one))
  const step = kept.indexOf(marked) + 1
  const trace = kept.map((one): Choice => past.trace[one.step - 1]!)
  return { step, cause: suspect.sentenceFor(step), trace, isLivelock }
}

/** Finds a request, between the steps `from` and `until`, that a server neither stores nor answers. */
export function blameSilence({ steps }: Hindsight, from: number, until: number): Blame | null {
  const marked = steps.slice(from, until).find(({ step, node, received, sender, wrote }) => {
    if (sender?.choice.kind !== 'request' || wrote.length > 0) return false
    const sent = steps.slice(step - 1).flatMap((one) => (one.node === node ? one.sent : []))
    return sent.every(({ to }) => to !== received?.from)
  })
  if (marked?.received == null) return null
  const cause = `at step ${marked.step}, ${marked.node} receives the request, but doesn't answer it`
  return { step: marked.step, cause }
}

/** Finds the message that keeps passing between groups while a shard stays frozen. */
export function blameUnfinishedMove(past: Hindsight): Blame | null {
  const from = past.steps.findLastIndex(
    ({ before, after }) => before?.shards?.join() !== after?.shards?.join(),
  )
  const isFrozen = past.steps.slice(from + 1).some(({ after }) => after?.shards?.includes('frozen'))
  const suspect = isFrozen ? repeatedMessage(past, from + 1, true) : null
  return suspect && { step: suspect.marked.step, cause: suspect.sentenceFor(suspect.marked.step) }
}

/** Follows the last reply back toward its request, and finds the step after which it waited for a timer. */
export function blameWait({ steps }: Hindsight): Blame | null {
  const asked = steps.findLastIndex(({ choice }) => choice.kind === 'request')
  const active = steps.slice(asked).filter(({ received, sent }) => received !== null || sent.length > 0)
  let one = steps.at(-1)
  while (one !== undefined && one.step > asked) {
    const { step, node, choice, sender, timeUs } = one
    one = sender ?? active.findLast((other) => other.node === node && other.step < step)
    if (choice.kind !== 'fire' || one === undefined || timeUs - one.timeUs <= BATCH_US) continue
    const ms = Math.round((timeUs - one.timeUs) / 1000)
    const cause = `after step ${one.step}, the request waits ${ms} ms for the timer "${choice.timer}" of ${node}`
    return { step: one.step, cause }
  }
  return null
}

function timersOf({ worlds }: Hindsight, node: string, step: number): string[] {
  return worlds.at(step)!.nodes[node]?.timers.map(({ timer }) => timer) ?? []
}

/** Returns whether a server ends without any timer, although its first boot had armed this one. */
function isLeftIdle(past: Hindsight, node: string, timer: string): boolean {
  return timersOf(past, node, -1).length === 0 && timersOf(past, node, 0).includes(timer)
}

/** Finds the last step that ends a timer for good. A timer that fires without any effect has merely run out. */
function lapsedTimer(past: Hindsight, matters: (node: string, timer: string) => boolean): Suspect | null {
  for (const marked of past.steps.toReversed()) {
    const { step, node, choice, sent, crashed } = marked
    const timer = timersOf(past, node, choice.kind === 'restart' ? 0 : step - 1).find(
      (name) => matters(node, name) && ![step, -1].some((at) => timersOf(past, node, at).includes(name)),
    )
    if (timer === undefined || crashed.length > 0) continue
    if (choice.kind === 'fire' && sent.length === 0 && !isLeftIdle(past, node, timer)) continue
    // A leader may do without the timer, so it is missing only once that server has stepped down.
    const deposed = past.steps
      .slice(step)
      .find((one) => one.node === node && one.before?.leads && !one.after?.leads)
    return {
      marked: deposed ?? marked,
      sentenceFor: (at) => `step ${at} leaves ${node} without its timer "${timer}"`,
    }
  }
  return null
}

/** Finds a timer that keeps time from passing. */
function busyTimer({ steps }: Hindsight): Suspect | null {
  const firings = steps.filter(
    ({ choice, timeUs }) => choice.kind === 'fire' && timeUs === steps.at(-1)!.timeUs,
  )
  if (firings.length < BUSY_FIRINGS) return null
  const marked = firings.find(({ choice }) => choiceText(choice) === choiceText(firings.at(-1)!.choice))!
  return {
    marked,
    sentenceFor: (at) => `this is a livelock: the timer of step ${at} keeps firing without any delay`,
  }
}

function lastProgress({ steps }: Hindsight): Suspect | null {
  const marked = steps.findLast(
    ({ before, after }) =>
      after?.leads && after.shards?.includes('frozen') && before?.committed !== after.committed,
  )
  if (marked === undefined) return null
  return {
    marked,
    sentenceFor: (at) => `from step ${at} on, ${marked.node} leads with a frozen shard, but doesn't send it`,
  }
}

/** Finds a leader that keeps turning clients away from a shard that it serves. */
function refusedRequest({ steps }: Hindsight, from: number): Suspect | null {
  const [marked, again] = steps.slice(from).filter(({ received, after, sent }) => {
    const state = after?.shards?.[Number(received?.body['shard'])] ?? 'served'
    const isRefused = sent.some(({ to, body }) => to === received?.from && body.type === 'retry')
    return after?.leads && state === 'served' && isRefused
  })
  if (marked === undefined || again === undefined) return null
  return {
    marked,
    sentenceFor: (at) => `at step ${at}, ${marked.node} leads, but replies retry. The mistake may be earlier`,
  }
}

/** Finds the most telling message that repeats late in the stall, and the first step that handles it that way. */
function repeatedMessage(past: Hindsight, from: number, isBetweenGroups: boolean): Suspect | null {
  const { steps, model } = past
  const period = steps.slice(from)
  const late = period.slice(period.length >> 1).filter(({ node, sender }) => {
    if (sender === null || !(node in model.nodes && sender.node in model.nodes)) return false
    return groupOf(model, node).includes(sender.node) !== isBetweenGroups
  })
  const refusals = late.filter(({ received }) => isRefusal(received!))
  const toLeaders = late.filter(({ after }) => after?.leads)
  const replies = late.filter(({ node, sender }) => sender!.sender?.node === node)
  const [repeats] = [refusals, toLeaders, replies, late]
    .flatMap((some) => [...Map.groupBy(some, kindOf).values()].sort((a, b) => b.length - a.length))
    .filter(({ length }) => length > 1)
  if (repeats === undefined) return null
  const { received, sent, after } = repeats.at(-1)!
  const fixed = Object.entries(received!.body).filter(([field, value]) =>
    repeats.every((one) => hasField(one, field, value)),
  )
  const until = period.find(
    (one) =>
      kindOf(one) === kindOf(repeats[0]!) &&
      (!after?.leads || one.after?.leads) &&
      one.sent.length === sent.length &&
      fixed.every(([field, value]) => hasField(one, field, value)),
  )!
  const refused = refusals.length === 0 && !isBetweenGroups ? refusedRequest(past, from) : null
  const suspectOf = isBetweenGroups ? suspectInHandoff : suspectInExchange
  return refused ?? suspectOf(until, textOf(received!, fixed), past)
}

/**
 * If a server acts on a rejection and gets the same one again, the rejection is the suspect, as is a vote that is
 * always refused. Otherwise it is the handler that makes nothing of the reply.
 */
function suspectInExchange(until: PastStep, message: string): Suspect {
  const { node, sent } = until
  const sender = until.sender!
  const isLivelock = sender.sender?.node === node && sent.some(({ to }) => to === sender.node)
  const isRefused = isRefusal(until.received!)
  const isElection = until.after ? !until.after.leads : sender.wrote.length > 0
  if (!isLivelock)
    return isRefused && isElection ? repeatedSend(until, message) : repeatedReceipt(until, message)
  const sentenceFor = (at: number): string =>
    isRefused
      ? `this is a livelock: at step ${at}, ${sender.node} replies ${message}, and ${node} tries again with the same result. Either side may be wrong`
      : `this is a livelock: at step ${at}, ${node} answers ${message}, and gets the same reply again`
  return { marked: isRefused ? sender : until, until, isLivelock, sentenceFor }
}

/** A shard has to reach the other group's leader, enter its log, and be applied. */
function suspectInHandoff(until: PastStep, message: string, { steps }: Hindsight): Suspect {
  const { step, node, after, wrote } = until
  if (after?.leads === false) return repeatedSend(until, message)
  const index = after && wrote.length > 0 ? lastOf(after).index : Infinity
  const marked = steps
    .slice(step)
    .find((one) => one.node === node && one.after && one.after.committed >= index)
  if (marked === undefined) return repeatedReceipt(until, message)
  return {
    marked,
    sentenceFor: (at) => `at step ${at}, ${node} applies ${message}, but the move stays unfinished`,
  }
}

function repeatedSend(until: PastStep, message: string): Suspect {
  const marked = until.sender!
  const sentenceFor = (at: number): string =>
    `step ${at} repeats without progress: ${marked.node} sends ${message}. The mistake may be earlier`
  return { marked, until, sentenceFor }
}

function repeatedReceipt(marked: PastStep, message: string): Suspect {
  const sentenceFor = (at: number): string =>
    `step ${at} repeats without progress: ${marked.node} receives ${message}. The mistake may be earlier`
  return { marked, sentenceFor }
}

function hasField({ received }: PastStep, field: string, value: Value): boolean {
  return sameCanonical(received!.body[field] ?? null, value)
}

function kindOf({ received }: PastStep): string {
  return [received?.from, received?.to, received?.body.type].join()
}

function textOf({ body }: Parcel, fields: readonly (readonly [string, unknown])[]): string {
  const shown = fields.filter(([, value]) => typeof value === 'number' || typeof value === 'boolean')
  return [body.type, ...shown.map((field) => field.join('='))].join(' ')
}
