/** foreignRun: tests external programs. Clients send requests while faults happen, and the answers are judged. */
import { randomStream } from '../base/random.ts'
import { count } from '../base/verdict.ts'
import { byInvoke, type HistoryOperation } from '../history/history.ts'
import type { IsolationVerdict } from '../history/transactions/isolated.ts'
import type { LevelName } from '../history/transactions/levels.ts'
import type { HistoryVerdict } from '../history/verdict.ts'
import { type FaultKind, type PlannedFault, planFaults } from './faults.ts'
import type { NodeLife } from './member.ts'
import { isDefinite, shown, type WireBody } from './message.ts'
import { Network, type ProtocolViolation, type Reply } from './network.ts'
import { Operator } from './operator.ts'
import type { SecondAnswer } from './requests.ts'
import type { Spread } from './spread.ts'
import type { Workload } from './workload.ts'
import { WORKLOADS } from './workloads.ts'

export interface ForeignOptions {
  /** A command of the shell; each node is one process of it. */
  readonly command: string
  readonly nodes: number
  /** True for the names n0, n1, ..., as Maelstrom's --node-count gives them. Default: n1, n2, ... */
  readonly fromZero?: boolean
  /** A name of `WORKLOADS`. */
  readonly workload: string
  /** The isolation level for transactions. Default: `serializable`. */
  readonly level?: LevelName
  readonly faults: readonly FaultKind[]
  readonly seed: number
  /** How long clients send requests. */
  readonly forMs: number
  /** Requests a second, of all clients together. */
  readonly rate: number
  /** How long a message between nodes, or to a service, takes on average: a whole number. Default: 5. */
  readonly latencyMs?: number
  /** How long a node may take to answer `init`. */
  readonly patienceMs: number
  /** How long it may take at the end until all nodes answer, and have all that they must have. It begins anew while they get closer. */
  readonly settleMs: number
}

export interface ForeignReport {
  readonly verdict: HistoryVerdict | IsolationVerdict
  /** Set if a node broke the protocol, which ended the run. */
  readonly misdeed: ProtocolViolation | null
  readonly history: readonly HistoryOperation[]
  /** How many failed because all nodes were down. */
  readonly refused: number
  /** The number of errors by code. `none` for errors without a code. */
  readonly errors: { readonly [code: string]: number }
  readonly faults: readonly PlannedFault[]
  /** How many changes of the members the operator wanted, and how many were confirmed. */
  readonly changes: Operator['changes']
  readonly messages: Network['counts']
  /** Of a set that all nodes share: how long its members took to be in all reads. Null unless all held. */
  readonly spread: Spread | null
  /** How much later than planned a message has arrived, at most. More than a few milliseconds mean a busy machine. */
  readonly lateMs: number
  /** The unknown receiver of the first message that had none. */
  readonly astrayTo: string | null
  /** The nodes that did not answer the last request. */
  readonly silent: readonly string[]
  readonly nodes: readonly NodeLife[]
  readonly ms: number
}

/** How long a message takes if nothing else is said. */
export const USUAL_LATENCY_MS = 5
/** How long a client waits for an answer. Then the outcome of its request is unknown. */
const CLIENT_WAITS_MS = 1000
/** It waits longer where messages take long: for at least so many of them, one after another. */
const CLIENT_WAITS_FOR = 20
/** Nodes that still get what they lack have at most so many times `settleMs`. */
const MAX_SETTLES = 6
/** The pause between two rounds of last requests, and between those that read on where the last ones ended. */
const LOOK_MS = 200
const READ_ON_MS = 20

/** Rejects only for a bug in this program. All processes have ended when it settles. */
export async function foreignRun(options: ForeignOptions): Promise<ForeignReport> {
  const run = new ForeignRun(WORKLOADS[options.workload]!, options)
  const { network } = run
  try {
    const misdeed = await Promise.race([network.misdeed, run.all().then(() => null)])
    return run.report(misdeed)
  } finally {
    run.stop()
    await network.close()
  }
}

class ForeignRun {
  private isOver = false
  private readonly history: HistoryOperation[] = []
  private readonly errors: Record<string, number> = {}
  private readonly plan: readonly PlannedFault[]
  private readonly clientWaitsMs: number
  private readonly begun: PlannedFault[] = []
  private last: readonly HistoryOperation[] = []
  private silent: string[] = []
  private refused = 0
  /** When each event of the history happened, by its place. */
  private readonly times: number[] = []
  private readonly asked = new Map<string, number>()
  /** What each node has carried out. */
  private readonly answers: ReadonlyMap<string, HistoryOperation[]>

  readonly network: Network
  private readonly operator: Operator

  constructor(
    private readonly workload: Workload,
    private readonly options: ForeignOptions,
  ) {
    const { command, nodes, faults, seed, forMs, patienceMs, latencyMs = USUAL_LATENCY_MS } = options
    const names = nodeNames(nodes, options.fromZero)
    this.answers = new Map(names.map((name) => [name, []]))
    this.network = new Network(command, names, seed, patienceMs, workload.before ?? null, latencyMs)
    this.clientWaitsMs = Math.max(CLIENT_WAITS_MS, CLIENT_WAITS_FOR * latencyMs)
    this.operator = new Operator(this.network)
    this.plan = planFaults(faults, this.network.names, seed, forMs)
  }

  async all(): Promise<void> {
    await Promise.all(this.network.names.map((name) => this.network.start(name)))
    await Promise.all([this.load(), this.disturb()])
    await this.operator.finish(this.options.settleMs)
    await this.look()
  }

  stop(): void {
    this.isOver = true
    this.operator.stop()
  }

  report(misdeed: ProtocolViolation | null): ForeignReport {
    const { history, errors, begun, network } = this
    const verdict = misdeed === null ? this.verdict() : verdictOn(misdeed)
    return {
      verdict,
      misdeed,
      history: [...history].sort(byInvoke),
      refused: this.refused,
      errors,
      faults: begun,
      changes: this.operator.changes,
      messages: network.counts,
      spread: verdict.kind === 'held' ? (this.workload.spread?.(history, this.times) ?? null) : null,
      lateMs: network.lateMs,
      astrayTo: network.astrayTo,
      silent: misdeed === null ? this.silent : [],
      nodes: network.lives,
      ms: network.nowMs,
    }
  }

  private verdict(): ForeignReport['verdict'] {
    const verdict = this.workload.judge(this.history, this.last, this.options.level ?? 'serializable')
    if (verdict.kind === 'broken') return verdict
    const { property } = verdict
    if (this.silent.length > 0) {
      const why = `${this.silent.join(', ')} did not carry out ${this.workload.last.type} within ${this.options.settleMs / 1000} s after everything was healed`
      return { kind: 'broken', property: 'Answers', why, witness: [] }
    }
    const [twice, ...others] = this.network.secondAnswers
    if (twice !== undefined)
      return { kind: 'broken', property: 'AnswersOnce', why: twiceText(twice, others.length), witness: [] }
    if (!this.history.some(({ outcome }) => outcome === 'ok'))
      return { kind: 'gaveUp', property, why: 'no request was carried out, so nothing was shown' }
    const { changes, refusal } = this.operator
    if (changes.wanted > 0 && changes.done === 0)
      return { kind: 'gaveUp', property, why: `no change of the members was carried out: ${refusal}` }
    return verdict
  }

  /** Sends requests at the given rate, each from a client that waits for no other answer. */
  private async load(): Promise<void> {
    const { forMs, rate, seed } = this.options
    const { names } = this.network
    const dice = randomStream(seed, 'load')
    // A client stays with its node, as in Maelstrom: some promises hold only for those who do.
    const free = [...names, ...names].map((home, i) => ({ home, client: `c${i + 1}` }))
    const open = new Set<Promise<void>>()
    const beganMs = this.network.nowMs
    for (let i = 1; !this.isOver; i++) {
      const dueMs = beganMs + (i * 1000) / rate
      if (dueMs > beganMs + forMs) break
      await pause(dueMs - this.network.nowMs)
      const wanted = dice.choose(names)
      const one = free.find(({ home }) => home === wanted) ?? free[0]
      // If its node is down, the client asks another one.
      const up = this.network.upFrom(one?.home ?? wanted)
      const request = this.workload.draw(dice, i, this.answers.get(up))
      // All clients are waiting, so this request is left out.
      if (one === undefined) continue
      free.splice(free.indexOf(one), 1)
      const { client } = one
      const asked: Promise<void> = this.ask(client, client, up, request).then(({ reply }) => {
        if (reply.kind === 'refused') this.refused++
        open.delete(asked)
        free.push(one)
      })
      open.add(asked)
    }
    await Promise.all(open)
  }

  private async disturb(): Promise<void> {
    const beganMs = this.network.nowMs
    await Promise.all(
      this.plan.map(async (fault) => {
        await pause(beganMs + fault.fromMs - this.network.nowMs)
        if (this.isOver) return
        this.begun.push(fault)
        if (fault.kind === 'members') return this.operator.change(fault.members)
        const end = this.network.begin(fault)
        await pause(beganMs + fault.untilMs - this.network.nowMs)
        await end()
      }),
    )
  }

  /** Sends the last requests until every node has answered and the judge is satisfied. */
  private async look(): Promise<void> {
    const { names } = this.network
    const { settles, oneIsEnough = false } = this.workload
    const { settleMs } = this.options
    const latestMs = this.network.nowMs + MAX_SETTLES * settleMs
    let untilMs = this.network.nowMs + settleMs
    let most = Number.NEGATIVE_INFINITY
    const found = new Map<string, HistoryOperation>()
    const replied = new Set<string>()
    for (;;) {
      let asksMore = false
      const missing = names.filter((name) => settles || !found.has(name))
      await Promise.all(
        missing.map(async (name) => {
          const client = `c${2 * names.length + names.indexOf(name) + 1}`
          // A last read is reported as the state of the node.
          const process = settles ? name : client
          const more = this.workload.lastOf?.(this.history, this.answers.get(name)!) ?? null
          asksMore ||= more !== null
          const request = more ?? this.workload.last
          const { operation, reply } = await this.ask(process, client, name, request)
          if (operation.outcome === 'ok') found.set(name, operation)
          if (reply.kind === 'answer') replied.add(name)
        }),
      )
      this.last = [...found.values()]
      const answered = oneIsEnough && found.size > 0 ? replied : found
      this.silent = names.filter((name) => !answered.has(name))
      const isWell = !asksMore && this.silent.length === 0 && (!settles || this.verdict().kind === 'held')
      const progress = this.workload.progress?.(this.history, this.last) ?? most
      // Nodes that still get what they lack are slow, and not wrong.
      if (progress > most) untilMs = Math.min(this.network.nowMs + settleMs, latestMs)
      most = Math.max(most, progress)
      if (isWell || this.isOver || this.network.nowMs >= untilMs) return
      await pause(this.workload.lastOf === undefined ? LOOK_MS : READ_ON_MS)
    }
  }

  /** `process` is the name of the client in the history. */
  private async ask(process: string, client: string, to: string, request: WireBody) {
    const n = (this.asked.get(process) ?? 0) + 1
    this.asked.set(process, n)
    const invoke = this.happens()
    const at = this.history.length
    const open = this.workload.call(request, null)
    if (typeof open === 'string') throw new Error(open)
    const unknown: HistoryOperation = { process, n, invoke, return: null, outcome: 'info', ...open }
    this.history.push(unknown)
    const reply = await this.network.ask(client, to, request, this.clientWaitsMs)
    const operation = this.isOver ? unknown : this.told(unknown, to, request, reply)
    this.history[at] = operation
    if (operation.outcome === 'ok') this.answers.get(to)!.push(operation)
    return { operation, reply }
  }

  /** The place of an event that happens now. */
  private happens(): number {
    return this.times.push(this.network.nowMs) - 1
  }

  private told(unknown: HistoryOperation, to: string, request: WireBody, reply: Reply): HistoryOperation {
    if (reply.kind === 'silence') return unknown
    const failed: HistoryOperation = { ...unknown, return: this.happens(), outcome: 'fail' }
    if (reply.kind === 'refused') return failed
    const { body } = reply
    let answer = body
    if (body.type === 'error') {
      const code = body['code'] ?? null
      if (code !== null && !Number.isInteger(code))
        return this.isNone(to, unknown, `its "code" is no integer: ${shown(body)}`)
      const name = code === null ? 'none' : String(code)
      this.errors[name] = (this.errors[name] ?? 0) + 1
      const meant = this.workload.means?.(request, code) ?? null
      if (meant === null) return isDefinite(code) ? failed : unknown
      answer = meant
    }
    if (answer.type !== `${request.type}_ok`)
      return this.isNone(
        to,
        unknown,
        `${request.type} is answered with ${request.type}_ok or error, not ${shown(body)}`,
      )
    const call = this.workload.call(request, answer)
    return typeof call === 'string' ? this.isNone(to, unknown, call) : { ...failed, outcome: 'ok', ...call }
  }

  private isNone(node: string, unknown: HistoryOperation, why: string): HistoryOperation {
    this.network.accuse(node, `gave an answer that is none: ${why}`)
    return unknown
  }
}

export function nodeNames(count: number, fromZero = false): readonly string[] {
  return Array.from({ length: count }, (_, i) => `n${fromZero ? i : i + 1}`)
}

function twiceText({ node, client, first, second }: SecondAnswer, others: number): string {
  const [before, after] = [first, second].map(({ in_reply_to: _, msg_id: __, ...body }) => shown(body))
  const told = before === after ? `both times with ${before}` : `with ${before} and then with ${after}`
  const more = others === 0 ? '' : `; so it was with ${count(others, 'other answer')}`
  return `${node} answered twice what ${client} had asked once, ${told}${more}`
}

function verdictOn({ property, why, atMs, mayBeSlow }: ProtocolViolation): HistoryVerdict {
  if (mayBeSlow) return { kind: 'gaveUp', property, why }
  return {
    kind: 'broken',
    property,
    why: `${why}, ${(atMs / 1000).toFixed(2)} s after the start`,
    witness: [],
  }
}

/** `412 operations, 31 of unknown outcome`. */
export function operationsText(history: readonly HistoryOperation[]): string {
  const unknown = history.filter(({ outcome }) => outcome === 'info').length
  const failed = history.filter(({ outcome }) => outcome === 'fail').length
  const parts = [count(history.length, 'operation')]
  if (failed > 0) parts.push(`${failed} failed`)
  if (unknown > 0) parts.push(`${unknown} of unknown outcome`)
  return parts.join(', ')
}

function pause(ms: number): Promise<void> {
  return ms <= 0 ? Promise.resolve() : new Promise((resolve) => setTimeout(resolve, ms))
}
