/** Scripts a run of a replicated service through its clients, and measures it from outside. */
import { attempt } from '../../../core/base/errors.ts'
import { randomStream } from '../../../core/base/random.ts'
import { count } from '../../../core/base/verdict.ts'
import type { Body } from '../../../core/node/node.ts'
import { awaitResults, calm, confine, type Stall } from '../../../core/run/hunt/availability.ts'
import { blameUnfinishedMove, blameWait } from '../../../core/run/hunt/blameStall.ts'
import { timedTrace } from '../../../core/run/hunt/counterexample.ts'
import { LiveCluster } from '../../../core/run/hunt/liveCluster.ts'
import { playPlan } from '../../../core/run/hunt/playPlan.ts'
import { Recorder } from '../../../core/run/hunt/recorder.ts'
import { RetryingClients } from '../../../core/run/hunt/retryingClients.ts'
import { type Blame, Hindsight } from '../../../core/run/inspect/hindsight.ts'
import { describesItself, reportsShards } from '../../../core/run/inspect/inspector.ts'
import { INSPECT } from '../../../core/run/inspect/invariants.ts'
import type { StepRecord } from '../../../core/world/draft.ts'
import type { Model } from '../../../core/world/model.ts'
import { currentRun } from '../checkRun.ts'
import { earlyLoop, huntFailure } from '../failure/huntFailure.ts'

/** The nodes' use of the network and the disks during a period. */
export interface Traffic {
  readonly ms: number
  /** The messages between nodes, and their size as JSON. */
  readonly messages: number
  readonly messageBytes: number
  /** The changes to the disks, and the size of the values and records written. */
  readonly writes: number
  readonly writtenBytes: number
  /** The syncs that had something to make durable. */
  readonly syncs: number
  readonly syncsOf: { readonly [node: string]: number }
}

/** A longer run is reported without its trace. */
const MAX_SHOWN_STEPS = 400
/** The number of steps in one `wait` that counts as a message storm. */
const MAX_WAIT_STEPS = 50_000

/**
 * Starts a run with the clients that `hunted` uses. It fails the test as soon as an invariant is violated, a
 * handler throws, or a request gets no result in time.
 */
export function withClients(model: Model): ServiceRun {
  const run = currentRun()
  run.matchStoryModel(model)
  // Only scripted runs with shards are inspected, because a lost shard reaches a client long after its cause.
  const isInspected = run.request.inspects && reportsShards(model)
  return new ServiceRun(isInspected ? { ...model, isInspected } : model)
}

/** A scripted run of a replicated service, which `withClients` starts. */
export class ServiceRun {
  readonly #cluster: LiveCluster
  readonly #clients: RetryingClients
  #absent: readonly string[] = []

  constructor(readonly model: Model) {
    this.#cluster = new LiveCluster(newRecorder(model))
    this.#clients = new RetryingClients(this.#cluster, true)
    this.#judge(null)
  }

  /** The node that gave the latest result, which gets the next request first. */
  get answering(): string {
    return this.#clients.answering ?? this.#cluster.names[0]!
  }

  /** Sends a request, and runs until its result arrives. */
  call(client: string, request: Body): Body {
    return this.callAll({ [client]: request })[0]!
  }

  /** Sends one request for each client at the same time, and runs until all have their results. */
  callAll(requests: { readonly [client: string]: Body }): readonly Body[] {
    const calls = Object.entries(requests).map(([client, body]) =>
      this.#clients.ask(client, body, this.answering),
    )
    this.#judge(awaitResults(this.#clients, this.#absent))
    return calls.map(({ reply }) => reply!)
  }

  /** Sends a request without waiting for its result. The next `call` or `finish` waits for that too. */
  send(client: string, request: Body, to = this.answering): this {
    this.#clients.ask(client, request, to)
    return this
  }

  /** Runs until every request has its result. */
  finish(): this {
    this.callAll({})
    return this
  }

  /** Like `call`, but gives up after `ms` and returns null. */
  attempt(client: string, request: Body, ms: number): Body | null {
    const call = this.#clients.ask(client, request, this.answering)
    this.#runFor(ms, () => call.reply !== null)
    this.#clients.open.delete(client)
    return call.reply
  }

  /** Sends a client's latest request again, as if its result had been lost. */
  repeat(client: string): Body {
    const call = this.#clients.repeat(client, this.answering)
    if (call === null) throw new RangeError(`repeat: ${client} has sent no request`)
    this.#judge(awaitResults(this.#clients, this.#absent))
    return call.reply!
  }

  wait(ms: number): this {
    this.#runFor(ms, () => false)
    return this
  }

  /** Cuts these nodes off from the others, and reconnects any that were cut off before. */
  isolate(...nodes: readonly string[]): this {
    this.#absent = nodes
    this.#clients.reachable = this.#cluster.names
    calm(this.#cluster, nodes)
    return this
  }

  /** Cuts off all other nodes, even from the clients, until the next `isolate`. */
  confine(...nodes: readonly string[]): this {
    this.#absent = confine(this.#clients, nodes)
    return this
  }

  /** In a service with shards, delivers old requests and old messages between groups again. */
  redeliver(): this {
    for (const message of this.#cluster.oldCrossings()) this.#cluster.deliver(message)
    this.#judge(null)
    return this
  }

  /** Cuts the power of every node at once, which loses all unsynced writes, and starts them again. */
  powerCut(): this {
    for (const node of this.#cluster.names) this.#cluster.crash(node)
    for (const node of this.#cluster.names) this.#cluster.restart(node)
    this.#judge(null)
    return this
  }

  /** Returns the size of a node's disk as JSON: all of it, and the part that would survive a power cut. */
  diskBytes(node: string): { readonly all: number; readonly durable: number } {
    const { current, survivors } = this.#cluster.recorder.world.nodes[node]!.disk
    return { all: JSON.stringify(current).length, durable: JSON.stringify(survivors[0]).length }
  }

  /** Returns what the nodes do during `work`. */
  measure(work: () => void): Traffic {
    const cluster = this.#cluster
    const startUs = cluster.timeUs
    const sum = { messages: 0, messageBytes: 0, writes: 0, writtenBytes: 0, syncs: 0 }
    const unsynced = new Set<string>()
    const syncsOf = Object.fromEntries(cluster.names.map((name) => [name, 0]))
    cluster.observe = ({ sent, wrote }: StepRecord) => {
      for (const { from, to, body } of sent) {
        if (from === to || !cluster.isNode(from) || !cluster.isNode(to)) continue
        sum.messages++
        sum.messageBytes += JSON.stringify(body).length
      }
      for (const { node, effect } of wrote) {
        if (effect.kind === 'sync' && unsynced.delete(node)) {
          sum.syncs++
          syncsOf[node]!++
        } else if (effect.kind === 'write' || effect.kind === 'append') {
          unsynced.add(node)
          sum.writes++
          sum.writtenBytes += JSON.stringify(effect.kind === 'write' ? effect.value : effect.record).length
        }
      }
    }
    work()
    cluster.observe = null
    return { ...sum, syncsOf, ms: (cluster.timeUs - startUs) / 1000 }
  }

  /** Fails the test, and shows the run if it is short. `hint` comes before those of the check. */
  fail(happened: string, hint?: string): never {
    return this.#fail(happened, blameUnfinishedMove, hint)
  }

  /** Fails the test because the latest `call` took too long, and marks the step at which it began to wait. */
  failAsSlow(happened: string): never {
    return this.#fail(happened, blameWait)
  }

  #fail(happened: string, find: (past: Hindsight) => Blame | null, hint?: string): never {
    const { model, plan } = this.#cluster.recorder
    const trace = plan.length <= MAX_SHOWN_STEPS ? timedTrace(plan) : null
    const blame = trace && attempt(() => find(new Hindsight(model, trace, model.isInspected === true)), null)
    return currentRun().fail({
      verdict: 'failed',
      happened,
      ...(hint !== undefined && { hint }),
      ...(trace && { story: { model, trace } }),
      ...(blame && { blame }),
    })
  }

  #runFor(ms: number, isDone: () => boolean): void {
    const { recorder, timeUs } = this.#cluster
    const limit = recorder.plan.length + MAX_WAIT_STEPS
    while (!isDone() && this.#clients.next(timeUs + ms * 1000) !== null)
      if (recorder.plan.length > limit)
        currentRun().fail({
          verdict: 'failed',
          happened: `a message storm: the nodes took ${count(MAX_WAIT_STEPS, 'step')} within ${ms} ms`,
          ...earlyLoop(recorder),
        })
    this.#judge(null)
  }

  #judge(stall: Stall | null): void {
    const { recorder } = this.#cluster
    if (stall === null && recorder.violation === null) return
    const inspected = violatedInvariant(recorder, stall)
    currentRun().fail(inspected ? huntFailure(inspected, null, true) : huntFailure(recorder, stall, true))
  }
}

/** A client sees a failure long after its cause, so this plays the run again with `inspect`. Returns null if that finds nothing. */
function violatedInvariant({ model, plan }: Recorder, stall: Stall | null): Recorder | null {
  const { request, fuelStop } = currentRun()
  if (model.isInspected || !request.inspects || fuelStop !== null || !describesItself(model)) return null
  const again = newRecorder({ ...model, isInspected: true })
  playPlan(again, stall?.isStorm ? plan.slice(0, stall.from + MAX_SHOWN_STEPS) : plan, true)
  // A mistake in `inspect` itself must not hide the failure.
  return again.violation === null || again.violation.property === INSPECT ? null : again
}

function newRecorder(model: Model): Recorder {
  const random = randomStream(model.options.seed, 'picks')
  return new Recorder(model, true, (arity) => random.integer(0, arity - 1))
}
