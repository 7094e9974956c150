/** The moves in which bob, a second copy of the answer, runs at the same time as ann. He dies after each one. */
import { answer, canonical, type Random, type Trial } from 'splitbrain/checks'
import { NodeCopy, type NodeIdentity, type Packet } from '../../shared/nodeCopy.ts'
import type { ItemMonitor } from './itemMonitor.ts'
import type { Call, Received, Reply, Request, Sent } from './messages.ts'

/** How long a call may wait while the network works. */
export const STEP_MS = 25
/** Bounds the calls that one step serves, in case the program polls without a timer. */
export const MAX_CALLS = 60
/** Long enough for a program to wait for a lock and resolve it. */
const STALL_MS = 2500

/** A program, as the network sees it. */
export interface Program {
  ask(request: Request): void
  isBusy(): boolean
  /** Returns the oldest call that has been neither served nor lost. */
  nextCall(): Sent | undefined
  respond(response: Received): void
}

interface World {
  readonly rows: readonly string[]
  execute(call: Sent): Received
  newItem(): string
}

type Filter = (call: Sent) => boolean

const isWrite: Filter = ({ body }) => body.type === 'write'
const isForRow: Filter = ({ body }) => body.type !== 'time'

/** Returns a filter for the calls of one kind after the first `count`. */
function after(count: number, isCounted: Filter): Filter {
  let seen = 0
  return (call) => isCounted(call) && ++seen > count
}

/** Draws how many of an add's writes take effect. Half the time, the last one is normally the commit point. */
function writesBeforeStall({ length }: readonly string[], random: Random): number {
  return Math.min(2 * length - 1, random.choose([length + 1, random.integer(1, 2 * length - 1)]))
}

export class Rival implements Program {
  private readonly copy: NodeCopy
  private calls: Sent[] = []
  private pending: Request | null = null
  private requests = 0

  constructor(
    trial: Trial<never>,
    private readonly identity: NodeIdentity,
    private readonly monitor: ItemMonitor,
  ) {
    this.copy = new NodeCopy(answer('program').program, identity, {
      now: () => trial.now,
      sent: (packet) => this.sent(packet),
      emitted() {},
      crashed: () => {
        this.pending = null
      },
    })
  }

  ask(body: Request): void {
    this.pending = body
    this.monitor.requested(this.identity.self, body)
    this.copy.receive({ from: 'app2', body, op: { client: 'app2', n: ++this.requests } })
  }

  isBusy(): boolean {
    return this.pending !== null
  }

  nextCall(): Sent | undefined {
    return this.calls.shift()
  }

  respond({ from, body }: Received): void {
    this.copy.receive({ from, body, op: null })
  }

  advance(ms: number): void {
    this.copy.advance(ms)
  }

  die(): void {
    this.pending = null
    this.calls = []
    this.copy.start('restart')
  }

  private sent({ to, body, op }: Packet): void {
    const { identity, pending } = this
    if (identity.peers.includes(to)) this.calls.push({ to, body: canonical(body) as Call, request: 0 })
    if (pending === null || op?.n !== this.requests || to !== op.client) return
    this.pending = null
    this.monitor.replied(identity.self, pending, body as Reply)
  }
}

export class Races {
  constructor(
    private readonly trial: Trial<never>,
    private readonly world: World,
    private readonly ann: Program,
    private readonly bob: Rival,
  ) {}

  /** One program's writes are delayed from some point on, while the other starts a request of its own. */
  overlap(random: Random): void {
    const { ann, bob, world } = this
    const [writer, other] = random.choose<readonly [Program, Program]>([
      [ann, bob],
      [bob, ann],
    ])
    const rows = random.sample(world.rows, random.choose([2, 2, 3]))
    writer.ask({ type: 'add', item: world.newItem(), rows })
    const lockedRows = random.choose([rows.length - 1, random.integer(0, 2 * rows.length - 1)])
    const writes = this.serve(writer, after(lockedRows, isWrite))
    const otherRows = random.choose([rows.toReversed(), random.sample(world.rows, random.integer(1, 3))])
    if (random.chance(0.3)) other.ask({ type: 'add', item: world.newItem(), rows: otherRows })
    else other.ask({ type: 'show', rows: otherRows })
    const stalls = random.chance(0.2)
    const calls = this.serve(other, after(stalls ? MAX_CALLS : random.choose([1, 1, 2, 3, 0]), isForRow))
    if (stalls) this.run([other])
    this.release(writer, writes)
    this.release(other, calls)
    this.run([ann, bob])
    bob.die()
  }

  /** A reply with a lock that is later rolled back reaches ann only when she retries one of her writes. */
  staleConflict(random: Random): void {
    const { ann, bob, world } = this
    const rows = random.sample(world.rows, random.choose([2, 2, 3]))
    const row = random.choose(rows.toReversed())
    const isForThatRow: Filter = ({ to }) => to === row
    ann.ask({ type: 'add', item: world.newItem(), rows })
    const delayed = this.serve(ann, isForThatRow)
    bob.ask({ type: 'add', item: world.newItem(), rows: [row] })
    this.serve(bob, after(1, isWrite))
    bob.die()
    const stale = delayed.map((call) => world.execute(call))
    bob.ask({ type: 'show', rows: [row] })
    this.run([bob])
    bob.die()
    const isLost = after(random.choose([rows.length + 1, random.integer(0, 2 * rows.length - 1)]), isWrite)
    // The retries that piled up in the meantime are lost, so that the next one starts from the current state.
    this.serve(ann, () => true)
    this.serveUntil(isLost)
    const retries = this.serveUntil(isForThatRow)
    for (const response of stale) ann.respond(response)
    this.release(ann, retries)
  }

  /** bob dies during an add, and often during another, so that ann may find the locks of both. */
  abandon(random: Random): void {
    const { ann, bob, world } = this
    const dieDuringAdd = (rows: string[]): void => {
      bob.ask({ type: 'add', item: world.newItem(), rows })
      this.serve(bob, after(writesBeforeStall(rows, random), isWrite))
      bob.die()
    }
    dieDuringAdd(random.sample(world.rows, random.choose([2, 2, 3])))
    if (random.chance(0.8)) dieDuringAdd(random.sample(world.rows, random.choose([1, 1, 1, 2])))
    const rows = random.sample(world.rows, random.choose([1, 1, 2]))
    if (random.chance(0.3)) ann.ask({ type: 'add', item: world.newItem(), rows })
    else ann.ask({ type: 'show', rows })
  }

  /** The reply to one of ann's writes is lost, and she is cut off until bob has shown one of her rows. */
  help(item: string, random: Random): void {
    const { ann, bob, world } = this
    const rows = random.sample(world.rows, 3)
    ann.ask({ type: 'add', item, rows })
    const [last] = this.serve(ann, after(writesBeforeStall(rows, random) - 1, isWrite))
    if (last !== undefined) world.execute(last)
    bob.ask({ type: 'show', rows: [random.choose(rows)] })
    this.run([bob])
    bob.die()
  }

  /** Serves a program's calls, and returns those that are held back. */
  private serve(program: Program, isHeld: Filter = () => false): Sent[] {
    const held: Sent[] = []
    for (let n = 0; n < MAX_CALLS; n++) {
      const call = program.nextCall()
      if (call === undefined) break
      if (isHeld(call)) held.push(call)
      else program.respond(this.world.execute(call))
    }
    return held
  }

  /** Runs ann until one of her calls is held back. */
  private serveUntil(isHeld: Filter): Sent[] {
    for (let ms = 0; ms < STALL_MS && this.ann.isBusy(); ms += STEP_MS) {
      this.trial.wait(STEP_MS)
      const held = this.serve(this.ann, isHeld)
      if (held.length > 0) return held
    }
    return []
  }

  private release(program: Program, calls: readonly Sent[]): void {
    for (const call of calls) program.respond(this.world.execute(call))
    this.serve(program)
  }

  /** Lets the network work for these programs until they have replied. */
  private run(programs: readonly Program[]): void {
    for (let ms = 0; ms < STALL_MS && programs.some((program) => program.isBusy()); ms += STEP_MS) {
      this.trial.wait(STEP_MS)
      this.bob.advance(STEP_MS)
      for (const program of programs) this.serve(program)
    }
  }
}
