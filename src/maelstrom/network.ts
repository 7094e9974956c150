/** Network: runs external programs as nodes, and takes each message to where it belongs. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { constants, tmpdir } from 'node:os'
import { join, sep } from 'node:path'
import process from 'node:process'
import { randomStream } from '../base/random.ts'
import { Child, type Ended } from './child.ts'
import type { PlannedFault } from './faults.ts'
import { lastWords } from './lastWords.ts'
import { endWithUs } from './leftoverProcesses.ts'
import { Member, type MessageInFlight, type NodeLife } from './member.ts'
import {
  digits,
  type Envelope,
  ERROR,
  errorBody,
  lineShown,
  messageLine,
  readEnvelope,
  readMessage,
  shown,
  type WireBody,
  type WireMessage,
} from './message.ts'
import { Requests, type SecondAnswer } from './requests.ts'
import { Services } from './services.ts'
import { Transport } from './transport.ts'

/** A violation of the protocol by a node. It ends the run. */
export interface ProtocolViolation {
  readonly property: 'Protocol' | 'StaysUp'
  /** True if the node may only be slow to start, which is no violation: it has printed nothing yet. */
  readonly mayBeSlow: boolean
  readonly node: string
  readonly atMs: number
  readonly why: string
}

/** The result of a request. `refused`: no node was up to receive it. */
export type Reply =
  | { readonly kind: 'answer'; readonly body: WireBody }
  | { readonly kind: 'silence' }
  | { readonly kind: 'refused' }

/** The environment variable with the folder of a node. It also marks the processes of the node. */
const MARK = 'SPLITBRAIN_DISK'
/** The client that sends `init` and other first messages to each node. */
const SETUP = 'c0'
/** The most messages that wait for a node that has not answered `init` yet. */
const MAX_EARLY = 10_000

export class Network {
  private readonly told: WireBody | null
  /** Settles with the first violation. */
  readonly misdeed: Promise<ProtocolViolation>
  /**
   * Messages between nodes: how many arrived, how many were lost, and how many had an unknown receiver. `services`: how
   * many went to services and came from them.
   */
  readonly counts = { arrived: 0, lost: 0, astray: 0, services: 0 }
  /** An unknown receiver: n0, or else the first. */
  astrayTo: string | null = null
  private readonly members: ReadonlyMap<string, Member>
  private readonly requests = new Requests()
  private readonly services: Services
  private readonly transport: Transport
  private readonly disks = mkdtempSync(join(tmpdir(), 'splitbrain-'))
  private readonly began = performance.now()
  private readonly dismissGuard = endWithUs(`${MARK}=${this.disks}${sep}`, this.disks)
  private readonly cleanUp = () => {
    this.dismissGuard()
    rmSync(this.disks, { recursive: true, force: true })
  }
  private isOver = false
  private report: (misdeed: ProtocolViolation) => void = () => {}

  constructor(
    private readonly command: string,
    readonly names: readonly string[],
    seed: number,
    private readonly patienceMs: number,
    /** The message for each node after `init`, or null. */
    before: ((names: readonly string[]) => WireBody) | null,
    /** How long a message between nodes, or to a service, takes on average. */
    latencyMs: number,
  ) {
    this.told = before?.(this.names) ?? null
    this.members = new Map(this.names.map((name) => [name, new Member(name)]))
    this.transport = new Transport(randomStream(seed, 'network'), latencyMs, (isTaken) => {
      for (const { child } of this.members.values()) child?.take(isTaken)
    })
    this.services = new Services(randomStream(seed, 'services'))
    this.misdeed = new Promise((resolve) => {
      this.report = resolve
    })
    process.on('exit', this.cleanUp)
  }

  /** Milliseconds since the network was made. */
  get nowMs(): number {
    return Math.round(performance.now() - this.began)
  }

  /** How much later than planned a message has arrived, at most. */
  get lateMs(): number {
    return this.transport.lateMs
  }

  get lives(): readonly NodeLife[] {
    return [...this.members.values()].map(({ life }) => life)
  }

  /** Answers to requests that had been answered. */
  get secondAnswers(): readonly SecondAnswer[] {
    return this.requests.secondAnswers
  }

  /** Starts a node and waits for its answer to `init`. Settles at once if the node is killed meanwhile. */
  async start(name: string): Promise<void> {
    const member = this.member(name)
    await member.former?.gone
    if (this.isOver || member.child !== null) return
    const disk = join(this.disks, name)
    mkdirSync(disk, { recursive: true })
    member.starts++
    const child: Child = new Child(this.command, `${MARK}=${disk}`, {
      line: (text) => member.child === child && this.heard(member, text),
      odd: (problem) => member.child === child && this.misdid('Protocol', member, problem),
      ended: (how) => member.child === child && this.died(member, how),
    })
    member.child = child
    const cancelled = new Promise<Reply>((resolve) => {
      member.cancel = () => resolve({ kind: 'silence' })
    })
    const body = { type: 'init', node_id: name, node_ids: this.names }
    for (const told of [body, ...(this.told === null ? [] : [this.told])]) {
      const reply = await Promise.race([this.request(SETUP, name, told, this.patienceMs), cancelled])
      if (member.child !== child || this.isOver) return
      if (reply.kind !== 'answer') {
        const mayBeSlow = member.starts === 1 && !child.hasPrinted
        return this.misdid('Protocol', member, this.silence(told.type, child), mayBeSlow)
      }
      if (reply.body.type !== `${told.type}_ok`)
        return this.misdid('Protocol', member, `answered ${told.type} with ${shown(reply.body)}`)
      if (told !== body) continue
      member.isReady = true
      this.open(member)
    }
  }

  /** Sends a node what has waited for it, and from now on all at once. */
  private open(member: Member): void {
    member.hears = true
    for (const { line, src } of member.early.splice(0)) member.child?.send(line, src)
  }

  private silence(type: string, { hasPrinted, open }: Child): string {
    const hint = isMessage(open)
      ? `, and has printed a whole message without a line break at its end: ${lineShown(open)}`
      : hasPrinted
        ? ''
        : ', and has printed nothing. A program that starts slowly needs a longer --patience, and every program must flush its standard output after each line'
    return `has not answered ${type} within ${this.patienceMs / 1000} s${hint}`
  }

  /** This node if it is up, or else the next one that is. The node itself if all are down. */
  upFrom(name: string): string {
    const at = this.names.indexOf(name)
    const round = [...this.names.slice(at), ...this.names.slice(0, at)]
    return round.find((one) => this.member(one).isReady) ?? name
  }

  /** Sends a request of a client to a node. */
  async ask(client: string, to: string, body: WireBody, waitMs: number): Promise<Reply> {
    if (!this.member(to).isReady) return { kind: 'refused' }
    return this.request(client, to, body, waitMs)
  }

  /** Reports an answer that breaks the protocol. */
  accuse(name: string, why: string): void {
    this.misdid('Protocol', this.member(name), why)
  }

  /** Starts a fault. Returns a function that ends it. */
  begin(fault: Exclude<PlannedFault, { kind: 'members' }>): () => Promise<void> {
    switch (fault.kind) {
      case 'partition':
        this.transport.groups = fault.groups
        return async () => {
          this.transport.groups = []
        }
      case 'loss':
        this.transport.loss = fault.chance
        return async () => {
          this.transport.loss = 0
        }
      case 'kill':
        for (const name of fault.nodes) if (this.end(name)) this.member(name).kills++
        return async () => {
          await Promise.all(fault.nodes.map((name) => this.isOver || this.start(name)))
        }
      case 'pause': {
        const stopped = fault.nodes.map((name) => this.member(name).child)
        for (const child of stopped) child?.stop()
        return async () => {
          for (const child of stopped) child?.goOn()
        }
      }
    }
  }

  /** Ends every process and removes their folders. */
  async close(): Promise<void> {
    this.isOver = true
    this.transport.close()
    for (const name of this.names) this.end(name)
    await Promise.all([...this.members.values()].map(({ former }) => former?.gone))
    process.off('exit', this.cleanUp)
    this.cleanUp()
  }

  /** False if there is no process to end. */
  private end(name: string): boolean {
    const member = this.member(name)
    const child = member.lose()
    child?.kill()
    // Its open requests will not be answered.
    if (child !== null) member.cancel()
    return child !== null
  }

  private died(member: Member, { code, signal, open }: Ended): void {
    // Its last output may be a complete message without the end of the line.
    const isWhole = isMessage(open)
    if (isWhole) this.heard(member, open)
    const child = member.lose()!
    const how = signal === null ? `ended by itself with ${exitText(code)}` : `was ended by ${signal}`
    const half = open === '' || isWhole ? '' : `, in the middle of a line: ${lineShown(open)}`
    const last = lastWords(child.stderr)
    const says = last === '' ? '' : `; the last it said: ${shown(last, 200)}`
    this.misdid('StaysUp', member, `${how}${half}${says}`)
  }

  private heard(member: Member, text: string): void {
    member.printed(text, this.nowMs)
    const envelope = readEnvelope(text)
    if (typeof envelope === 'string') return this.noMessage(member, envelope, text)
    const { src, dest } = envelope
    // Some nodes pass on what a client or another node has sent as it is, and the receiver answers that one.
    if (!this.members.has(src) && !this.requests.isClient(src) && !this.services.isOne(src))
      return this.misdid('Protocol', member, `printed a message with "src" ${shown(src)}: ${lineShown(text)}`)
    // Messages between nodes arrive exactly as they were printed.
    if (this.members.has(dest)) return this.route(member, { src, dest, line: `${text.trim()}\n` })
    const isClient = this.requests.isClient(dest)
    if (!isClient && !this.services.isOne(dest)) return this.toNobody(envelope)
    const message = readMessage(text, true)
    if (typeof message === 'string') return this.noMessage(member, message, text)
    if (isClient) this.toClient(member, message, text)
    else this.toService(message)
  }

  private noMessage(member: Member, why: string, text: string): void {
    this.misdid('Protocol', member, `printed what is no message: ${why}: ${lineShown(text)}`)
  }

  private toClient(member: Member, { dest, body }: WireMessage, text: string): void {
    const arrival = this.requests.arrived(member.name, dest, digits(body) as WireBody)
    if (arrival === 'unasked') member.answeredNothing(text)
  }

  private toService({ src, dest, body }: WireMessage): void {
    this.counts.services++
    this.transport.carryToService(() => {
      if (body['msg_id'] !== undefined) this.counts.services++
      this.answer(dest, src, body['msg_id'], this.services.answer(dest, src, body))
    })
  }

  private toNobody({ src, dest, body }: Envelope): void {
    this.counts.astray++
    // That name tells most: the program was written for nodes that are called otherwise.
    if (this.astrayTo === null || dest === 'n0') this.astrayTo = dest
    this.answer(dest, src, body['msg_id'], errorBody(ERROR.nodeNotFound, `there is no node ${dest}`))
  }

  /** A message without an id expects no answer. */
  private answer(src: string, dest: string, id: WireBody[string] | undefined, body: WireBody): void {
    if (id === undefined) return
    const message = { src, dest, body: { ...body, in_reply_to: id } }
    this.transport.carry(() => {
      // A node that waits for an answer before it answers `init` gets it at once.
      if (this.members.has(dest)) this.member(dest).child?.send(messageLine(message), src)
      else if (this.requests.isClient(dest))
        this.requests.arrived(src, dest, digits(message.body) as WireBody)
    })
  }

  private route(from: Member, parcel: MessageInFlight): void {
    // Who talks to other nodes before it has answered `init` hears them as well.
    if (!from.isReady) this.open(from)
    if (this.transport.loses(from.name, parcel.dest)) {
      this.counts.lost++
      return
    }
    this.transport.carry(() => {
      if (this.transport.isCut(from.name, parcel.dest) || this.member(parcel.dest).child === null)
        this.counts.lost++
      else {
        this.counts.arrived++
        this.deliver(parcel)
      }
    })
  }

  private deliver(parcel: MessageInFlight): void {
    const member = this.member(parcel.dest)
    if (member.hears) member.child?.send(parcel.line, parcel.src)
    else if (member.child !== null && member.early.length < MAX_EARLY) member.early.push(parcel)
  }

  private request(client: string, to: string, body: WireBody, waitMs: number): Promise<Reply> {
    return new Promise((resolve) => {
      const done = (reply: Reply) => {
        this.requests.close(client, id)
        cancel()
        resolve(reply)
      }
      const id = this.requests.open(client, (answer) => done({ kind: 'answer', body: answer }))
      const cancel = this.transport.wait(waitMs, () => done({ kind: 'silence' }))
      const line = messageLine({ src: client, dest: to, body: { ...body, msg_id: id } })
      this.member(to).child?.send(line, 'clients')
    })
  }

  private misdid(
    property: ProtocolViolation['property'],
    { name }: Member,
    why: string,
    mayBeSlow = false,
  ): void {
    this.report({ property, node: name, atMs: this.nowMs, why: `${name} ${why}`, mayBeSlow })
  }

  private member(name: string): Member {
    return this.members.get(name)!
  }
}

function isMessage(text: string): boolean {
  return text.trim() !== '' && typeof readEnvelope(text) !== 'string'
}

/** `exit code 3`; where the shell had to say that a signal ended its program, which one. */
function exitText(code: number | null): string {
  const [signal] = Object.entries(constants.signals).find(([, n]) => code === 128 + n) ?? []
  return `exit code ${code ?? 'unknown'}${signal === undefined ? '' : `, which says that ${signal} ended it`}`
}
