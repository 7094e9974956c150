/** A cluster in which every node runs the answer, and whose clients, network and crashes are driven by moves. */
import {
  type Body,
  byHand,
  type Choice,
  type Context,
  type Message,
  type Model,
  type Random,
  type ScriptedRun,
  type TaskRule,
} from 'splitbrain/checks'

export interface Packet extends Message {
  readonly to: string
}

/** One handler call, as the monitor sees it. */
export interface Step {
  readonly node: string
  readonly cause: 'start' | 'restart' | 'timer' | 'request' | 'message'
  readonly input: Packet | null
  /** The messages to other nodes and the replies to clients. */
  readonly sent: readonly Packet[]
  /** Whether the node lost power during the handler. If so, the next step is its restart. */
  readonly crashed: boolean
  /** False only if the node's memory and disk are the same as before. */
  readonly hasChanged: boolean
}

/** What happens to a message: it arrives after that many milliseconds, is lost, or waits in `late`. */
export type Fate = number | 'lost' | 'late'

/** The step that a failure marks, and another that it keeps unfolded. Both count from 1. */
export interface Blame {
  readonly step?: number
  readonly namedStep?: number
}

/** How the cluster reports to the driver of the check. */
export interface Driver {
  must(holds: boolean, rule: TaskRule, happened: () => string, blame: Blame): void
  /** With `mayInterrupt`, the driver may end the current move here, by throwing through it. */
  countStep(mayInterrupt?: boolean): void
}

type Node = Model['nodes'][string]
type HandlerCall = Extract<Choice, { kind: 'deliver' | 'fire' | 'restart' }>

const PEEK = '(reads)'
/** This many reads cost as much as a step. Counting them keeps the shrinking of a large run within its budget. */
const READS_PER_STEP = 8
const MAX_LATE = 12
/** Time stops in a run of this length, which only an answer with very frequent timers reaches. */
const MAX_TRACE = 4000

/** Adds the handler that `DrivenCluster.peek` needs, which executes several `get` requests in one step. */
export function peekable(node: Node): Node {
  const get = node.on['get'] as ((state: unknown, message: Message, ctx: Context) => unknown) | undefined
  const peek = (state: unknown, message: Message, ctx: Context): void => {
    for (const body of message.body['reads'] as readonly Body[]) get?.(state, { ...message, body }, ctx)
  }
  return { ...node, on: { ...node.on, [PEEK]: peek } }
}

export class DrivenCluster {
  /** The run so far. Every step replaces it with a branch, so an earlier value can be put back. */
  run: ScriptedRun
  /** Delayed messages, which arrive only if a move delivers them. */
  readonly late: Packet[] = []
  /** Decides what happens to each message between two nodes. */
  fate: (packet: Packet) => Fate = () => 1
  observe: (step: Step) => void = () => {}
  /** Makes the node lose power in its next handler, after that many effects. */
  nextCrash: { readonly node: string; readonly after: number } | null = null
  private readonly inFlight: { readonly packet: Packet; readonly dueUs: number }[] = []
  private readonly duties = new Map<string, { rule: TaskRule; dueUs: number; happened: string }>()

  constructor(
    model: Model,
    private readonly driver: Driver,
    /** The source of the current move's random choices. */
    public random: Random,
  ) {
    this.run = byHand(model).pickAtStart((options) => random.integer(0, options - 1))
  }

  get names(): readonly string[] {
    return this.run.model.cluster.names
  }

  /** The time in milliseconds. */
  get now(): number {
    return this.run.world.timeUs / 1000
  }

  /** Reports the first boot of every node to the monitor. */
  begin(): void {
    const { wire } = this.run.world
    for (const node of this.names)
      this.report({
        node,
        cause: 'start',
        input: null,
        sent: wire.filter(({ from }) => from === node),
        crashed: false,
        hasChanged: true,
      })
  }

  must(holds: boolean, rule: TaskRule, happened: string | (() => string), blame: Blame = {}): void {
    this.driver.must(holds, rule, typeof happened === 'string' ? () => happened : happened, blame)
  }

  /** Fails the run unless `done(duty)` is called within `ms`. Replaces an earlier deadline for that duty. */
  owes(duty: string, rule: TaskRule, ms: number, happened: string): void {
    this.must(true, rule, happened)
    this.duties.set(duty, { rule, dueUs: this.run.world.timeUs + ms * 1000, happened })
  }

  done(duty: string): void {
    this.duties.delete(duty)
  }

  /** Sends a client request, which arrives immediately. */
  request(to: string, body: Body, client = 'user'): void {
    this.driver.countStep(true)
    const { op } = this.take({ kind: 'request', client, to, body }).sent[0]!
    const parcel = { from: client, to, body, op }
    this.handle(to, 'request', parcel, { kind: 'deliver', parcel, atUs: this.run.world.timeUs })
  }

  /** Returns the replies that `node` would give to these `get` requests now. The run doesn't change. */
  peek(node: string, reads: readonly Body[]): readonly Body[] {
    for (let n = READS_PER_STEP; n < reads.length; n += READS_PER_STEP) this.driver.countStep()
    const op = { client: 'reader', n: 1 }
    const parcel = { from: op.client, to: node, body: { type: PEEK, reads }, op }
    const { sent } = this.run.branch().take({ kind: 'deliver', parcel, injected: true }).moments.at(-1)!
    return sent.filter(({ to }) => to === op.client).map(({ body }) => body)
  }

  /** Adds a read to the trace without telling the monitor, to show what `peek` has found. */
  show(node: string, read: Body): void {
    this.run = this.run.branch().request(node, read, 'reader').deliver({ from: 'reader' })
    if (this.run.world.wire.some(({ to }) => to === 'reader')) this.run.deliver({ to: 'reader' })
  }

  /** Delivers one of the `late` messages, or a duplicate of it. */
  deliverLate(packet: Packet, isDuplicate: boolean): void {
    if (isDuplicate) this.take({ kind: 'duplicate', parcel: packet })
    else this.late.splice(this.late.indexOf(packet), 1)
    this.deliver(packet, this.run.world.timeUs)
  }

  /** Cuts the node's power and restarts it. */
  crash(node: string): void {
    this.take({ kind: 'crash', node, disk: 0 })
    this.restart(node)
  }

  /** Lets time pass while timers fire and messages arrive. Returns false if the run has become too long. */
  wait(ms: number): boolean {
    const untilUs = this.run.world.timeUs + ms * 1000
    this.driver.countStep(true)
    while (this.run.trace.length < MAX_TRACE) {
      const timers = this.names.flatMap((node) =>
        this.run.world.nodes[node]!.timers.map((one) => ({ node, ...one })),
      )
      const next = [...this.inFlight, ...timers].reduce<
        (typeof this.inFlight | typeof timers)[number] | null
      >((first, one) => (one.dueUs < (first?.dueUs ?? untilUs + 1) ? one : first), null)
      this.checkDeadlines(next?.dueUs ?? untilUs)
      if (next === null) {
        this.take({ kind: 'wait', untilUs })
        return true
      }
      if ('packet' in next) {
        this.inFlight.splice(this.inFlight.indexOf(next), 1)
        this.deliver(next.packet, next.dueUs)
      } else
        this.handle(next.node, 'timer', null, {
          kind: 'fire',
          node: next.node,
          timer: next.timer,
          arg: next.arg,
        })
    }
    return false
  }

  /** Applies a choice that runs no handler, such as a partition. */
  take(choice: Choice): ScriptedRun['moments'][number] {
    this.run = this.run.branch().take(choice)
    return this.run.moments.at(-1)!
  }

  private checkDeadlines(toUs: number): void {
    for (const { rule, dueUs, happened } of this.duties.values()) {
      if (dueUs >= toUs) continue
      this.take({ kind: 'wait', untilUs: dueUs })
      this.must(false, rule, happened)
    }
  }

  private isCut({ from, to }: Packet): boolean {
    return this.run.world.cut.includes(`${from}>${to}`)
  }

  private deliver(parcel: Packet, atUs: number): void {
    if (this.isCut(parcel)) this.take({ kind: 'drop', parcel })
    else this.handle(parcel.to, 'message', parcel, { kind: 'deliver', parcel, atUs })
  }

  private restart(node: string): void {
    // A restart takes time, so the node's clock never shows the same time at two boots.
    this.take({ kind: 'wait', untilUs: this.run.world.timeUs + 1 })
    this.handle(node, 'restart', null, { kind: 'restart', node })
  }

  private handle(node: string, cause: Step['cause'], input: Packet | null, call: HandlerCall): void {
    // A request has already been counted.
    if (cause !== 'request') this.driver.countStep()
    const crash = this.nextCrash?.node === node ? { after: this.nextCrash.after, disk: 0 } : null
    if (crash !== null) this.nextCrash = null
    const attempt = (picks: readonly number[]): ScriptedRun | null => {
      const branch = this.run.branch()
      return branch.tryTo({ ...call, picks, ...(crash && { crash }) }) ? branch : null
    }
    // The number of options of a `ctx.pick` is known only after the handler has run up to that call.
    const picks: number[] = []
    let next = attempt([])
    while (next !== null && picks.length < next.moments.at(-1)!.arities.length) {
      picks.push(this.random.integer(0, next.moments.at(-1)!.arities[picks.length]! - 1))
      if (picks.at(-1) !== 0) next = attempt([...picks])
    }
    const before = this.run.world.nodes[node]!
    this.run =
      next ?? this.run.fail(`${node} refused a ${cause}`, 'nodes in this exercise have to handle every event')
    const { sent, crashed } = this.run.moments.at(-1)!
    const { state, disk } = this.run.world.nodes[node]!
    const hasChanged = state !== before.state || disk.current !== before.disk.current
    this.report({ node, cause, input, sent, crashed: crashed.length > 0, hasChanged })
    if (crashed.length > 0) this.restart(node)
  }

  /** When too many messages are delayed, one in the middle is lost, so that both old and recent ones remain. */
  private delay(parcel: Packet): void {
    if (this.late.push(parcel) > MAX_LATE)
      this.take({ kind: 'drop', parcel: this.late.splice(MAX_LATE / 2, 1)[0]! })
  }

  private report(step: Step): void {
    const sent = step.sent.map(({ from, to, body, op }) => ({ from, to, body, op }))
    for (const parcel of sent) {
      const { timeUs } = this.run.world
      if (!this.names.includes(parcel.to)) {
        this.take({ kind: 'deliver', parcel, atUs: timeUs })
        continue
      }
      const fate = parcel.to === step.node ? 1 : this.isCut(parcel) ? 'lost' : this.fate(parcel)
      if (typeof fate === 'number') this.inFlight.push({ packet: parcel, dueUs: timeUs + fate * 1000 })
      else if (fate === 'late') this.delay(parcel)
      else this.take({ kind: 'drop', parcel })
    }
    this.observe({ ...step, sent })
  }
}
