/**
 * Finds the step behind a violation that shows only later, or on another server. A server that trusts a false
 * message is innocent, so most finders compare a message with the state of its sender.
 */
import { groupOf } from '../../world/shards.ts'
import {
  type Blame,
  carries,
  fieldsIn,
  type Hindsight,
  isRefusal,
  type PastStep,
  syncedIn,
} from './hindsight.ts'
import { entryText } from './observations.ts'
import { type Entry, entryAt, lastOf, type ServerView } from './serverView.ts'

type Described = PastStep & { readonly before: ServerView; readonly after: ServerView }
type Finder = (step: Described, past: Hindsight) => Blame | null

/** The mistakes that can explain a violation of each property. */
const FINDERS: { readonly [property: string]: readonly Finder[] } = {
  LeaderElected: [unsavedPromise],
  OneLeader: [unsavedPromise],
  BallotCoversLog: [unsavedPromise],
  LeaderComplete: [incompletePromise],
  CommitIsFinal: [incompletePromise],
  MatchIsDurable: [falseCopy],
  CommitIsDurable: [erasedEntry, falseCopy],
  ResultIsDurable: [falseCopy],
  ReadConfirmed: [staleMessage, unextendedLease],
  FreshRead: [staleMessage],
  ShardKept: [earlyHandoff],
  OneOwner: [earlyHandoff],
  Available: [falseCopy, behindSnapshot],
  NoThrow: [behindSnapshot],
  Linearizable: [wrongValue],
}

/** Returns the earliest mistake that can explain the failure, or null. */
export function findMistake(past: Hindsight, property: string): Blame | null {
  for (const step of past.steps.filter(isDescribed))
    for (const find of Object.hasOwn(FINDERS, property) ? FINDERS[property]! : []) {
      const found = find(step, past)
      if (found !== null) return found
    }
  return null
}

function isDescribed(step: PastStep | null | undefined): step is Described {
  return step?.before != null && step.after !== null
}

/** A candidate may sync its own vote as late as the step in which it wins. */
function unsavedPromise(one: Described, past: Hindsight): Blame | null {
  const { step, node, after, sent } = one
  const last = past.steps.at(-1)!
  if (sent.length === 0 || after.ballot !== last.after?.ballot || after.vote === null) return null
  const disk = node === last.node ? past.durable(last) : past.durable(one, last.node)
  if (disk === null || (disk.ballot === after.ballot && disk.vote === after.vote)) return null
  const cause =
    disk.ballot === after.ballot
      ? `at step ${step}, ${node} announces its vote for ${after.vote}, but a restart at that moment would lose it`
      : `at step ${step}, ${node} announces ballot ${after.ballot}, but a restart at that moment would take it back to ballot ${disk.ballot}`
  return { step, cause }
}

/** Finds a snapshot or an entry that a new Paxos leader lacks, because the promise that elected it left it out. */
function incompletePromise(one: Described, { steps }: Hindsight): Blame | null {
  const { step, node, before, after, received, sender } = one
  const isElected = after.protocol === 'paxos' && after.leads && !before.leads && step === steps.length
  if (!isElected || !isDescribed(sender) || sender.after.ballot !== after.ballot) return null
  const { snapshot, log } = sender.after
  const lacking = log.filter(
    (entry) => !holds(after, entry.index, entry) && !carries(received!.body, [entry.value]),
  )
  const omitted = [snapshot, ...lacking].find(
    ({ index }) => index > after.committed && !carries(received!.body, [index]),
  )
  if (omitted === undefined) return null
  const cause = `at step ${sender.step}, ${sender.node} has index ${omitted.index}, but its reply to ${node} doesn't mention it`
  return { step: sender.step, cause }
}

/** Finds a copy that a leader counts although it isn't durable. Without `matched`, only a commit reveals the count. */
function falseCopy(one: Described, past: Hindsight): Blame | null {
  const { step, node, before, after, sender } = one
  const isCommit = after.leads && after.committed > before.committed && isDescribed(sender)
  const counted =
    after.matched.length === 0 && isCommit ? [[sender.node, after.committed] as const] : after.matched
  for (const [server, index] of counted) {
    if (index <= (new Map(before.matched).get(server) ?? 0)) continue
    const entry = entryAt(after, index) ?? entryAt(before, index) ?? compactedEntry(past, after, index)
    const reply = sender?.node === server ? sender : undefined
    // A leader may count its own copy early, as long as it syncs before it commits.
    const latest = past.steps.findLast(
      (other) => other.node === server && (server === node || other.step < step),
    )
    const holder = reply ?? latest
    if (holder && holds(past.durable(holder, node), index, entry)) continue
    const cause = `at step ${step}, ${node} counts index ${index} as synced on ${server}, where it isn't`
    return (reply && falseAcknowledgment(one, index, entry)) ?? { step, cause }
  }
  return null
}

/** In Raft, a snapshot's index and term identify its last entry, which some log had earlier. */
function compactedEntry({ steps }: Hindsight, view: ServerView, index: number): Entry | undefined {
  if (view.protocol !== 'raft' || index !== view.snapshot.index) return undefined
  const entries = steps.flatMap(({ after }) => (after && entryAt(after, index)) ?? [])
  const matching = new Set(entries.filter(({ ballot }) => ballot === view.snapshot.ballot))
  // Another group may use the same index and term.
  return matching.size === 1 ? [...matching][0] : undefined
}

/** Returns null if the reply was truthful, and the leader read too much into it. */
function falseAcknowledgment(
  { sender, received, after }: Described,
  index: number,
  entry?: Entry,
): Blame | null {
  if (!isDescribed(sender) || sender.after.ballot !== after.ballot || isRefusal(received!)) return null
  const { step, node } = sender
  if (holds(sender.after, index, entry))
    return {
      step,
      cause: `at step ${step}, ${node} acknowledges index ${index}, but a restart at that moment would lose it`,
    }
  const indexes = fieldsIn(received!.body).filter(([name]) => !/term|ballot|view|round|seq/i.test(name))
  if (!indexes.some(([, value]) => value === index)) return null
  const own = entryAt(sender.after, index)
  const cause = own
    ? `at step ${step}, ${node} acknowledges index ${index}, but it has ${entryText(own)} there`
    : `at step ${step}, ${node} acknowledges index ${index}, but its log ends at index ${lastOf(sender.after).index}`
  return { step, cause }
}

/** Finds a write that destroys a synced entry. It needn't be synced itself, because a crash may preserve it. */
function erasedEntry(one: Described, past: Hindsight): Blame | null {
  const { step, node, after, wrote } = one
  if (wrote.every(({ effect }) => effect.kind === 'append' || effect.kind === 'sync')) return null
  const [old, disk] = [step - 1, step].map((at) => past.worlds[at]!.nodes[node]!.disk)
  const left = past.recovered(one, disk!.current)
  const lost = after.log.find((entry) => !holds(left, entry.index, entry))
  if (!lost || ![old!, disk!].some(({ survivors }) => past.recovered(one, survivors[0]!)?.log.includes(lost)))
    return null
  const cause = `${node} had synced index ${lost.index}, but after its writes at step ${step}, a restart could lose it`
  return { step, cause }
}

/** A server that can't be described gets the benefit of the doubt. */
function holds(view: ServerView | null, index: number, entry?: Entry): boolean {
  if (view === null || index <= view.snapshot.index) return true
  const own = entryAt(view, index)
  if (own === undefined || entry === undefined) return own !== undefined
  return view.protocol === 'raft' ? own === entry : own.value === entry.value
}

/** A shrunk trace needs each of its steps. An old message may only serve to bring its sender up to date. */
function staleMessage(one: Described, { steps, model }: Hindsight): Blame | null {
  const { step, node, before, sender } = one
  if (!isDescribed(sender) || sender.after.ballot >= before.ballot) return null
  const reply = steps.find((other) => other.sender === one)
  const mayCount = before.leads ? reply === undefined : reply?.before?.ballot === before.ballot
  if (!mayCount || !groupOf(model, node).includes(sender.node)) return null
  const cause = `at step ${step}, ${node} is in ballot ${before.ballot}, but acts on a message from ballot ${sender.after.ballot}`
  return { step, cause }
}

/** Finds a reply that a leader relies on for reads, although it extends no lease. */
function unextendedLease(one: Described, { steps }: Hindsight): Blame | null {
  const { node, before, after, sender } = one
  const round = sender?.sender
  if (!isDescribed(sender) || round?.node !== node || !round.after?.leads) return null
  if (sender.after.ballot !== after.ballot) return null
  const { leaseUntil } = sender.after
  const granted = steps.find((other) => other.node === sender.node && other.after?.leaseUntil === leaseUntil)!
  const isCounted = leaseUntil !== undefined && (after.readsUntil ?? 0) > (before.readsUntil ?? 0)
  const cause = `at step ${sender.step}, ${sender.node} replies without extending its lease, but ${node} counts on a longer one`
  return isCounted && granted.timeUs < round.timeUs ? { step: sender.step, cause } : null
}

function behindSnapshot({ step, node, after: { committed, snapshot } }: Described): Blame | null {
  if (committed >= snapshot.index) return null
  const cause = `after step ${step}, ${node} has a snapshot up to index ${snapshot.index}, but has applied only up to index ${committed}`
  return { step, cause }
}

/** Follows the entry that installed or dropped a shard back to its origin. An old message is its receiver's problem. */
function earlyHandoff({ step, node, before, after }: Described, { steps, model }: Hindsight): Blame | null {
  const shard = after.shards?.findIndex((state, i) => state !== before.shards?.[i]) ?? -1
  const entry = entryAt(before, after.committed)
  if (step < steps.length || shard < 0 || entry === undefined) return null
  const own = steps.filter((one) => groupOf(model, node).includes(one.node))
  const proposal = own.find((one) => one.after?.log.includes(entry))!
  const origin = proposal.sender ?? proposal
  const state = origin.after?.shards?.[shard]
  if (after.shards![shard] === 'served') {
    const cause = `at step ${origin.step}, ${origin.node} sends shard ${shard} while it still serves it`
    return state === 'served' ? { step: origin.step, cause } : null
  }
  const served = own.findLast((one) => one.node === node && one.after?.shards?.[shard] === 'served')
  if (state === undefined || (origin.sender ?? origin).step <= (served?.step ?? 0)) return null
  const cause = `that entry goes back to step ${origin.step}, when shard ${shard} was ${state} on ${origin.node}`
  return { step: origin.step, cause }
}

/** Tells a wrong read of correct data from a correct read of wrong data. */
function wrongValue(reply: Described, { steps }: Hindsight): Blame | null {
  const { sender, received: result } = steps.at(-1)!
  if (sender !== reply) return null
  const own = steps
    .slice(0, reply.step)
    .filter(isDescribed)
    .filter(({ node }) => node === reply.node)
  const arrival = own.findLast(({ received }) => received?.from === result!.to)
  if (arrival?.received?.body.type !== 'get' || reply.after.machine === undefined) return null
  const { key } = arrival.received.body
  const hasResult = ({ machine }: ServerView): boolean =>
    (fieldsIn(machine).find(([name]) => name === key)?.[1] ?? null) === result!.body['result']
  if (!hasResult(reply.after)) {
    const cause = `${reply.node} had that value when the read arrived at step ${arrival.step}, but not when it replied`
    return hasResult(arrival.after) ? { step: arrival.step, cause } : null
  }
  const write = own.findLast(({ before, after }) =>
    before.log.some(
      ({ index, value }) => before.committed < index && index <= after.committed && carries(value, [key]),
    ),
  )
  if (write === undefined) return null
  return { step: write.step, cause: `${reply.node} last applied a write to that key at step ${write.step}` }
}

/** The inspector recovers from a crash on a spare copy, so the trace lacks the restart that went wrong. */
export function findFailedRecovery({ steps, trace }: Hindsight): Blame | null {
  const node = steps.at(-1)?.crashed[0]
  if (node === undefined) return null
  const cause = `${node} fails to recover from what the crash at step ${trace.length} left on its disk`
  return { step: trace.length + 1, cause, trace: [...trace, { kind: 'restart', node }] }
}

/** Only a new leader can break a lease outright. On any other server, it is a restart that would break it. */
export function findForgottenLease(past: Hindsight): Blame | null {
  const last = past.steps.at(-1)
  if (!isDescribed(last) || last.after.leads) return null
  const { node } = last
  const trace = [...past.trace, { kind: 'crash', node, disk: 0 }, { kind: 'restart', node }] as const
  return { step: trace.length, cause: `the trace adds that restart as step ${trace.length}`, trace }
}

/** If a step syncs something that a restart wouldn't restore, the recovery is at fault, so this adds a restart. */
export function findUnreadWrite(past: Hindsight, step: number): Blame | null {
  const one = past.steps[step - 1]
  if (!isDescribed(one) || !past.worlds.at(-1)!.nodes[one.node]!.up) return null
  const { node, after } = one
  const disk = past.durable(one)
  if (disk === null) return null
  const synced = syncedIn(one)
  const isUnread = (had: unknown, restored: unknown): boolean =>
    carries(synced, [had]) && !carries([restored], [had])
  const hasOldSnapshot = [one.before, disk].every(({ snapshot }) => snapshot.index === after.snapshot.index)
  // This server's memory may be what is wrong, so the reference is the first machine at that commit index.
  const { machine } = past.steps.find((other) => other.after?.committed === after.committed)!.after!
  const isLost =
    (hasOldSnapshot && disk.snapshot.ballot !== after.snapshot.ballot) ||
    (disk.ballot <= after.ballot && isUnread([after.ballot, after.vote], [disk.ballot, disk.vote])) ||
    (disk.snapshot.index <= after.snapshot.index && isUnread(after.snapshot, disk.snapshot)) ||
    (disk.committed === after.committed && isUnread(machine, disk.machine)) ||
    (hasOldSnapshot && isLastEntryUnread(past, one, disk))
  if (!isLost) return null
  const trace = [...past.trace, { kind: 'crash', node, disk: 0 }, { kind: 'restart', node }] as const
  const cause = `to show this, the trace adds a restart as step ${trace.length}, which doesn't restore what ${node} had synced by step ${step}`
  return { step: trace.length, cause, trace }
}

function isLastEntryUnread(
  { worlds }: Hindsight,
  { step, node, after }: Described,
  restored: ServerView,
): boolean {
  const entry = after.log.at(-1)
  if (entry === undefined || restored.log.includes(entry)) return false
  const { current, survivors } = worlds[step]!.nodes[node]!.disk
  return Object.entries(survivors[0]!.logs).some(
    ([name, records]) =>
      records.length === current.logs[name]?.length &&
      carries(records.slice(-1), [entry.index, entry.ballot, entry.value]),
  )
}
