/** Runs an answer through thousands of steps. It records no trace, which would be too slow and too long to read. */
import { type Body, canonicalText, type Json, type OperationId } from 'splitbrain/checks'
import { type Node, NodeCopy, type NodeIdentity } from './nodeCopy.ts'

/** A message, or an output if `to` is null. An expected one needs only the fields that matter. */
export interface Emitted {
  readonly from: string
  readonly to: string | null
  readonly body: Body
}

export const message = (from: string, to: string, body: Body): Emitted => ({ from, to, body })
export const output = (from: string, body: Body): Emitted => ({ from, to: null, body })

/** Thrown when the answer breaks an expectation. */
export class Mismatch extends Error {}

/** Ends a run without a verdict, because a correct answer may do far more work than the solution. */
export class OutOfSteps extends Error {}

const MAX_STEPS = 40_000
/** The items that may go to and from the disk. An answer that stores one table copies all of it in every step. */
const MAX_TRANSFERRED = 2_500_000
/** After this many messages without progress, `expect` lets the rest of its time pass in a few jumps. */
const [MAX_FRUITLESS, JUMPS] = [8000, 4]
/** The rounds of timers after which `skip` pauses the nodes for the rest of the time. */
const MAX_ROUNDS = 200

export class BulkRun {
  /** The messages and outputs since the last `forget`. */
  emitted: Emitted[] = []
  /** Selects the messages that the network loses. All others arrive at once. */
  loses: (sent: Emitted) => boolean = () => false
  /** Plays the nodes that don't run the answer. It returns their reply to a message, if there is one. */
  respond: (sent: Emitted) => Body | null = () => null
  private readonly copies = new Map<string, NodeCopy>()
  private readonly peers: ReadonlySet<string>
  private readonly inFlight: (Emitted & { readonly op: OperationId | null })[] = []
  private nowMs = 0
  private steps = 0
  private transferred = 0
  private hasRestarted = false

  constructor(nodes: readonly (NodeIdentity & { readonly node: Node })[], sortsState: boolean) {
    this.peers = new Set(nodes.flatMap(({ peers }) => peers))
    for (const { node, ...identity } of nodes) {
      const { self } = identity
      const copy = new NodeCopy(node, identity, {
        sortsState,
        now: () => this.nowMs,
        sent: (packet) => {
          this.emitted.push(packet)
          this.inFlight.push(packet)
        },
        emitted: (body) => this.emitted.push(output(self, body)),
        transferred: (value) => {
          this.transferred += countItems(value)
        },
        threw: (error) => this.fail(`a handler of ${self} threw ${String(error).slice(0, 200)}`),
      })
      this.copies.set(self, copy)
    }
  }

  /** Delivers these messages before any that they cause, so that they are handled concurrently. */
  receiveAll(messages: readonly Emitted[]): this {
    for (const { from, to, body } of messages) {
      const op = this.peers.has(from) ? null : { client: from, n: this.steps }
      this.countStep()
      this.copies.get(to!)!.receive({ from, body, op })
    }
    return this.deliverAll()
  }

  receive(to: string, from: string, body: Body): this {
    return this.receiveAll([message(from, to, body)])
  }

  /** Sends a request and returns its reply, which must come at once and have the fields of `wanted`. */
  ask(to: string, from: string, body: Body, wanted: Body): Body {
    const before = this.emitted.length
    const since = this.receive(to, from, body).emitted.slice(before)
    const replies = since.filter((one) => one.from === to && one.to === from).map((one) => one.body)
    const reply = replies.find((one) => hasFields(one, wanted))
    if (reply !== undefined) return reply
    const asked = `${shorten(from)} sent the request ${describe(body)} to ${to}`
    const [actual] = replies
    if (actual === undefined) return this.fail(`${asked}, and got no reply instead of ${wanted.type}`)
    if (actual.type !== wanted.type)
      return this.fail(`${asked}, and got the reply ${actual.type} instead of ${wanted.type}`)
    const field = Object.keys(wanted).find(
      (name) => !hasFields(actual, { type: actual.type, [name]: wanted[name]! }),
    )!
    return this.fail(
      `${asked}, and the reply's ${field} was ${show(actual[field])} instead of ${show(wanted[field])}`,
    )
  }

  /** Crashes a node, which loses its unsynced writes, and starts it again. */
  restart(name: string): this {
    const copy = this.copies.get(name)!
    this.hasRestarted = true
    copy.losePower()
    copy.start('restart')
    return this.deliverAll()
  }

  readDisk(name: string, key: string): unknown {
    return this.copies.get(name)!.read(key)
  }

  /** Hides everything that has been emitted so far from later expectations. */
  forget(): this {
    this.emitted = []
    return this
  }

  /** Lets `ms` pass, or less if `isDone` returns true. */
  wait(ms: number, isDone = (): boolean => false): this {
    const endMs = this.nowMs + ms
    while (this.nowMs < endMs && !isDone()) {
      const idleMs = Math.min(...this.copies.values().map((copy) => copy.idleMs))
      this.advance(Math.min(endMs - this.nowMs, Math.max(1, Math.ceil(idleMs))))
    }
    return this
  }

  /**
   * Lets days pass. Nodes that poll are paused for most of that time, and it then returns false, because one that
   * counts its ticks is now behind the clock through no fault of its own.
   */
  skip(ms: number): boolean {
    const endMs = this.nowMs + ms
    let rounds = 0
    if (this.wait(ms, () => ++rounds > MAX_ROUNDS).nowMs === endMs) return true
    this.advance(endMs - this.nowMs)
    return false
  }

  /**
   * Waits until all of these have been emitted, and fails if that takes longer than `withinMs`. Pass `isRandom` if
   * they depend on `ctx.pick`, so that every timer gets its chance.
   */
  expect(wanted: readonly Emitted[], withinMs = 0, { isRandom = false } = {}): this {
    const endMs = this.nowMs + withinMs
    let [missing, seen, fruitless] = [wanted, 0, 0]
    const isComplete = (): boolean => {
      const added = this.emitted.slice(seen)
      seen = this.emitted.length
      const before = missing.length
      let at = 0
      // Matches mostly come in order, so each search begins where the last one ended.
      missing = missing.filter((one) => {
        for (let tried = 0; tried < added.length; tried++, at = (at + 1) % added.length)
          if (fits(added[at]!, one)) return false
        return true
      })
      fruitless = missing.length < before ? 0 : fruitless + added.length
      return missing.length === 0
    }
    this.wait(withinMs, () => isComplete() || (fruitless > MAX_FRUITLESS && !isRandom))
    // An answer that keeps retrying all but the missing ones must not pass by running out of steps.
    for (let left = JUMPS; this.nowMs < endMs && !isComplete(); left--)
      this.advance(Math.ceil((endMs - this.nowMs) / left))
    if (isComplete()) return this
    const { from, to, body } = missing[0]!
    const lacks =
      to === null
        ? `${from} has not yet output ${describe(body)}`
        : `${from} has not yet sent ${describe(body)} to ${shorten(to)}`
    return this.fail(withinMs === 0 ? lacks : `${withinMs} ms have passed, and ${lacks}`)
  }

  expectNone(unwanted: Emitted): this {
    const found = this.find(unwanted)
    if (found === undefined) return this
    const { from, to } = unwanted
    if (to === null) return this.fail(`${from} output ${describe(found)}, which it must not do at this point`)
    return this.fail(`${from} sent ${describe(found)} to ${shorten(to)}, which it must not do at this point`)
  }

  /** Returns the body of the latest match. */
  find(wanted: Emitted): Body | undefined {
    return this.emitted.findLast((one) => fits(one, wanted))?.body
  }

  fail(happened: string): never {
    throw new Mismatch(this.hasRestarted ? `after the restart, ${happened}` : happened)
  }

  private advance(ms: number): void {
    this.nowMs += ms
    this.countStep()
    for (const copy of this.copies.values()) copy.advance(ms)
    this.deliverAll()
  }

  private deliverAll(): this {
    // The loop also visits the messages that it adds.
    for (const sent of this.inFlight) {
      this.countStep()
      if (this.loses(sent)) continue
      const { from, to, body, op } = sent
      const copy = this.copies.get(to!)
      const reply = copy === undefined ? this.respond(sent) : null
      copy?.receive({ from, body, op })
      if (reply !== null) this.inFlight.push({ ...message(to!, from, reply), op: null })
    }
    this.inFlight.length = 0
    return this
  }

  private countStep(): void {
    if (++this.steps > MAX_STEPS || this.transferred > MAX_TRANSFERRED) throw new OutOfSteps()
  }
}

/** Estimates a size by the lengths of the outermost large collections, because a full count would cost as much as a copy. */
function countItems(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0
  const parts: readonly unknown[] = Array.isArray(value) ? value : Object.values(value)
  return parts.length > 8 ? parts.length : parts.reduce((sum: number, part) => sum + countItems(part), 1)
}

function fits({ from, to, body }: Emitted, wanted: Emitted): boolean {
  return (
    body.type === wanted.body.type && to === wanted.to && from === wanted.from && hasFields(body, wanted.body)
  )
}

function hasFields(body: Body, wanted: Body): boolean {
  for (const field in wanted) {
    const [actual, value] = [body[field] ?? null, wanted[field] ?? null]
    if (actual !== value && (typeof value !== 'object' || canonicalText(actual) !== canonicalText(value)))
      return false
  }
  return true
}

function describe({ type, ...fields }: Body): string {
  return [type, ...Object.entries(fields).map(([name, value]) => `${name}=${show(value as Json)}`)].join(' ')
}

/** Formats a value of any size for a failure. A long string keeps its two ends and its length. */
export function show(value: unknown): string {
  if (typeof value === 'string')
    return value.length > 40 ? `"${value.slice(0, 4)}…${value.slice(-4)}"(${value.length})` : `"${value}"`
  if (!Array.isArray(value)) return shorten(JSON.stringify(value ?? null))
  return value.length > 3 ? `[${show(value[0])}, …](${value.length})` : `[${value.map(show).join(', ')}]`
}

function shorten(text: string): string {
  return text.length > 60 ? `${text.slice(0, 40)}…${text.slice(-10)}` : text
}
