/** Collects, step by step, what a live view needs but a single global state doesn't hold. */
import type { LiveEvent, LiveMessage, LiveView } from '../../base/views/liveView.ts'
import { fateOf, messageDetails } from '../../world/clusterDetails.ts'
import { type StepRecord, sameParcel } from '../../world/draft.ts'
import { linkText } from '../../world/faults/links.ts'
import type { Model } from '../../world/model.ts'
import { lostMessages } from '../../world/stepEffects.ts'
import type { Envelope, World } from '../../world/world.ts'
import { messageLabel } from '../labels.ts'
import { isFaultChoice } from '../steps.ts'
import { liveNodes, type NodeState } from './liveNodes.ts'
import { expiryNews, listNews, lossNews, type News } from './stepNews.ts'

export interface Trace {
  readonly model: Model
  readonly worlds: readonly World[]
  readonly moments: readonly StepRecord[]
}

/** The fields that a live view adds to the details of a message. */
type MessageLook = Omit<LiveMessage, 'fate' | 'dueUs' | 'sentAt'>

export interface Chronicle extends Pick<LiveView, 'notes' | 'ring' | 'blockedSide'> {
  readonly nodes: readonly NodeState[]
  /** The messages in flight, by id. */
  readonly messages: ReadonlyMap<number, MessageLook>
  /** The start of each armed timer, by its `order`, and of each lease, by its node. */
  readonly starts: ReadonlyMap<number | string, number>
  /** The longest delay so far of each timer name. */
  readonly longest: ReadonlyMap<string, number>
  /** The traffic and the losses since the last fault. A fault may change what they mean. */
  readonly seen: ReadonlySet<string>
  readonly lost: readonly LiveMessage[]
  readonly events: readonly LiveEvent[]
}

/** How far back the chronicle of a long trace begins. */
const MAX_CATCH_UP = 1_500
const MAX_EVENTS = 60
const MAX_SEEN = 400
/** Events this close together are merged, if they say the same about different nodes. */
const MERGE_US = 30_000

/** A step belongs to one trace and its branches, so it identifies everything before it. */
const chronicles = new WeakMap<StepRecord, Chronicle>()

/** Returns the chronicle after `at` steps. Following a growing trace costs one step at a time. */
export function chronicleAt(trace: Trace, at: number): Chronicle {
  const { model, worlds, moments } = trace
  let from = at
  while (from > Math.max(0, at - MAX_CATCH_UP) && !chronicles.has(moments[from - 1]!)) from--
  let chronicle = chronicles.get(moments[from - 1]!) ?? opening(model, worlds[from]!)
  for (let step = from; step < at; step++) {
    chronicle = next(chronicle, trace, step)
    chronicles.set(moments[step]!, chronicle)
  }
  return chronicle
}

/** Adds the leases that end after `fromUs` and by `toUs`. No step marks the moment at which they do. */
export function withExpiries(
  { nodes, events }: Chronicle,
  state: World,
  toUs: number,
  at: number,
): readonly LiveEvent[] {
  for (const node of nodes) {
    const { expiresUs: timeUs } = node
    if (timeUs === null || timeUs <= state.timeUs || timeUs > toUs) continue
    events = withEvent(events, { ...expiryNews(node), timeUs, at })
  }
  return events
}

function opening(model: Model, state: World): Chronicle {
  const drawn = liveNodes(model, state)
  return {
    ...drawn,
    messages: new Map(state.wire.map((envelope) => [envelope.id, messageOf(model, envelope)])),
    ...timersOf({ nodes: [], starts: new Map(), longest: new Map() }, drawn.nodes, state),
    seen: new Set(),
    lost: [],
    events: [],
  }
}

function next(before: Chronicle, { model, worlds, moments }: Trace, index: number): Chronicle {
  const [step, old, world] = [moments[index]!, worlds[index]!, worlds[index + 1]!]
  const { choice, envelope, timeUs } = step
  const drawn = liveNodes(model, world)
  const isFault = isFaultChoice(choice) && choice.kind !== 'drop'
  const seen = new Set(isFault || before.seen.size > MAX_SEEN ? [] : before.seen)
  const isNew = (key: string): boolean => seen.size < seen.add(key).size
  const news = listNews(model, step, before.nodes, drawn.nodes)

  const handled = envelope === null ? undefined : before.messages.get(envelope.id)
  const isPeriodic = news.length === 0 && (choice.kind === 'fire' || handled?.isRepeat === true)
  const sent = step.sent.map((one) => {
    const message = messageOf(model, one)
    const isRepeat = !isNew(`${linkText(one.from, one.to)} ${message.label}`) && isPeriodic
    return { ...message, isRepeat }
  })
  const isTampered = choice.kind === 'lie' || (isFault && hasAltered(step, world))
  const messageFor = (one: Envelope) =>
    sent.find(({ id }) => id === one.id) ??
    (isTampered ? undefined : before.messages.get(one.id)) ??
    messageOf(model, one)

  let lost = isFault ? before.lost.filter((one) => fateOf(world, one) === one.fate) : before.lost
  for (const gone of lostMessages(step)) {
    const look = before.messages.get(gone.id)
    if (look === undefined) continue
    const { sentAt, fate } = messageDetails({ model, worlds, moments }, index, gone)
    const message = { ...look, sentAt, dueUs: timeUs, fate }
    const loss: News = lossNews(message)
    if (message.fate === 'arrives') news.push(loss)
    else {
      lost = [...lost.filter(({ from, to }) => from !== message.from || to !== message.to), message]
      if (isNew(`${message.from} ${loss.says}`)) news.push(loss)
    }
  }

  const past = withExpiries(before, old, timeUs, index)
  return {
    ...drawn,
    messages: new Map(world.wire.map((one) => [one.id, messageFor(one)])),
    ...timersOf(before, drawn.nodes, world),
    seen: !isFault && seen.size === before.seen.size ? before.seen : seen,
    lost,
    events: news.reduce((all, one) => withEvent(all, { ...one, timeUs, at: index + 1 }), past),
  }
}

/** Returns whether the message that a step acted on is still in flight, but with another body or route. */
function hasAltered({ envelope }: StepRecord, { wire }: World): boolean {
  return envelope !== null && wire.some((one) => one.id === envelope.id && !sameParcel(one, envelope))
}

function messageOf(model: Model, { id, from, to, body, sentUs }: Envelope): MessageLook {
  const term = [body['term'], body['ballot'], body['epoch'], body['view']].find(
    (one) => typeof one === 'number',
  )
  const { text: label, marking } = messageLabel(model, body)
  return { id, from, to, label, marking, term: term ?? null, sentUs, isRepeat: false }
}

function timersOf(
  before: Pick<Chronicle, 'nodes' | 'starts' | 'longest'>,
  nodes: readonly NodeState[],
  state: World,
): Pick<Chronicle, 'starts' | 'longest'> {
  const starts = new Map<number | string, number>()
  let { longest } = before
  const add = (key: number | string, name: string, dueUs: number, isNew: boolean): void => {
    const startUs = (isNew ? undefined : before.starts.get(key)) ?? state.timeUs
    starts.set(key, startUs)
    if (dueUs - startUs > (longest.get(name) ?? 0)) longest = new Map(longest).set(name, dueUs - startUs)
  }
  for (const [i, { name, status, expiresUs }] of nodes.entries()) {
    for (const { order, timer, dueUs } of state.nodes[name]!.timers) add(order, timer, dueUs, false)
    if (expiresUs !== null) add(name, 'lease', expiresUs, before.nodes[i]?.status !== status)
  }
  return { starts, longest }
}

function withEvent(events: readonly LiveEvent[], event: LiveEvent): readonly LiveEvent[] {
  const isSame = ({ says, nodes, timeUs }: LiveEvent): boolean =>
    timeUs === event.timeUs && says === event.says && event.nodes.every((node) => nodes.includes(node))
  if (event.weight < 2 && events.some(isSame)) return events
  const twin = events.findLastIndex(
    ({ says, nodes, timeUs }, i) =>
      i >= events.length - 2 &&
      says === event.says &&
      event.timeUs - timeUs <= MERGE_US &&
      nodes.length > 0 &&
      // Merging moves the event up, which must not put it before an earlier event of the same node.
      !events.slice(i).some((later) => event.nodes.some((node) => later.nodes.includes(node))),
  )
  if (twin < 0) return [...events, event].slice(-MAX_EVENTS)
  const { nodes, timeUs } = events[twin]!
  return events.with(twin, { ...event, timeUs, nodes: [...nodes, ...event.nodes] })
}
