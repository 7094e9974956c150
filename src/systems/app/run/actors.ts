/** Creates the actors of a run, and starts, retries, crashes and ends them. */

import { formatValue } from '../../../core/app/process/formatValue.ts'
import { Refusal } from '../../../core/app/refusal.ts'
import { quoteValue } from '../../../core/app/replay/describeCall.ts'
import { findService, nameCallee } from '../../../core/base/app/names.ts'
import { messageOf } from '../../../core/base/errors.ts'
import { data, sentence } from '../../../core/base/text/localizableText.ts'
import { type Reply, type Settled, settle } from '../runtime/call.ts'
import { runAs } from '../runtime/caller.ts'
import { describeSettled } from '../servers/fakeApi.ts'
import { Actor, type ActorHooks, type Process } from './actor.ts'
import { type CallTable, faultErrors, makeFaultError, type PendingCall } from './callTable.ts'
import type { Clock } from './clock.ts'
import type { Processes } from './processes.ts'
import type { RunState } from './runState.ts'
import type { Copy } from './subject.ts'

export class Actors {
  /** Every actor so far, finished or not, in the order in which the scheduler lists their moves. */
  readonly all: Actor[] = []
  /** Each finished request's value or `Error`. An attempt that is retried leaves no result. */
  readonly results = new Map<string, unknown>()
  /** The workers that get another round because their last one threw. A second failure in a row earns none. */
  readonly retrying = new Set<Actor>()
  /** A process that is to crash instead of responding. `Quiescence.reach` crashes it within the same move. */
  pendingCrash: Process | null = null
  /** The number of times that each request has been retried, up to `clientRetries`. */
  private readonly retries = new Map<string, number>()
  private readonly hooks: ActorHooks

  constructor(
    private readonly run: RunState,
    private readonly calls: CallTable,
    private readonly processes: Processes,
    clock: Clock,
  ) {
    calls.serve = (pending, answer) => this.serve(pending, answer)
    this.hooks = {
      hold: (actor, call) => calls.hold(actor, call),
      startTimer: (actor, request) => clock.startTimer(actor, request),
      readOffset: (actor) => clock.readOffset(actor),
      // An early return is no mistake if the actor's last reply only ends the loser of a race.
      noteLostRace: (actor) => {
        if (actor.repliedAt === run.step && !this.hasOpenCall(actor)) actor.hasReturnedEarly = false
      },
      noteRandom(place, isJitter) {
        run.context.usesRandom = true
        const key = JSON.stringify(place)
        if (place !== null && (isJitter || !run.context.draws.has(key)))
          run.context.draws.set(key, { place, isJitter })
      },
      failAssertion(actor, text) {
        if (actor.process.state !== 'running') return
        run.hasFailedAssertion = true
        run.record(actor, run.locate(actor), { kind: 'log', text })
      },
      noteLog(actor, text) {
        if (actor.process.state === 'running') run.record(actor, run.locate(actor), { kind: 'log', text })
      },
      noteError: (actor, error) => this.noteWorkerError(actor, error),
    }
  }

  /** Adds waiting actors, and loads their copies of the application one at a time. It starts none of them. */
  async prepare(kind: 'setup' | 'request' | 'worker', names: readonly string[]): Promise<void> {
    for (const name of names) {
      const { process } = kind === 'worker' ? this.addWorker(name) : this.addRequest(name, kind)
      if (process.copy === null)
        await this.processes.preload(process, this.add(process.name, 'background', process))
    }
  }

  /**
   * Kills a process: its code never runs again, not even a `finally`, and its transactions roll back. Its actors end
   * last, because their successors may take over its connections.
   */
  async crash(process: Process): Promise<void> {
    const { run, calls } = this
    const victims = this.all.filter((actor) => actor.process === process && actor.status !== 'done')
    const open = calls.listByProcess(process).filter(({ fate }) => fate !== 'late')
    this.pendingCrash = null
    run.faults.crashes++
    run.hasChanged = true
    process.state = 'dead'
    for (const actor of victims) if (actor.status === 'running') this.recordCrash(actor, open)
    for (const pending of open) calls.abandon(pending)
    for (const session of process.connections.sessions) {
      const user = victims.find(({ name }) => name === session.user) ?? victims[0]!
      await calls.release(session, user)
    }
    this.processes.discard(process)
    for (const actor of victims) this.endCrashed(actor)
  }

  mayCrash({ kind, name }: Actor): boolean {
    const { check } = this.run
    const listed = findService(name) ?? name
    return this.run.allows('crashes') && kind !== 'background' && (check.mayCrash?.includes(listed) ?? true)
  }

  private add(name: string, kind: Actor['kind'], process: Process): Actor {
    const actor = new Actor(name, kind, process, this.all.length, this.hooks)
    if (kind === 'background') actor.status = 'done'
    // A retry, a restarted worker or a service is placed right after the other actors of its request or worker.
    const earlier = this.all.findLastIndex((other) => other.root === actor.root)
    this.all.splice(earlier < 0 ? this.all.length : earlier + 1, 0, actor)
    return actor
  }

  private addRequest(name: string, kind: 'setup' | 'request'): Actor {
    const actor = this.add(name, kind, this.processes.assign(name, ''))
    const finish = (settled: Settled): void => {
      actor.status = 'done'
      this.run.hasChanged = true
      if (kind === 'setup') return this.finishSetup(settled)
      const retries = this.retries.get(name) ?? 0
      if ('value' in settled || retries === this.run.check.clientRetries)
        return void this.results.set(name, 'value' in settled ? settled.value : toError(settled.error))
      this.retries.set(name, retries + 1)
      this.run.record(actor, null, { kind: 'retry' })
      this.addRequest(name, kind)
    }
    actor.begin = () => this.launch(actor, (copy) => copy.call(name), finish)
    actor.abort = (error) => finish({ error })
    return actor
  }

  private addWorker(name: string): Actor {
    const actor = this.add(name, 'worker', this.processes.assign(name, null))
    let hasThrown = false
    const finishRound = (settled: Settled): void => {
      const throws = 'error' in settled
      if (throws) this.noteWorkerError(actor, settled.error)
      if (throws && !hasThrown) this.retrying.add(actor)
      hasThrown = throws
      actor.status = 'waiting'
      this.run.record(actor, null, { kind: 'rest' })
    }
    actor.begin = () => this.launch(actor, (copy) => copy.call(name), finishRound)
    actor.abort = () => void this.addWorker(name)
    return actor
  }

  /** Starts an actor that serves a call of an `ownService`, and returns its name. Its result is the call's reply. */
  private serve({ actor: caller, call }: PendingCall, answer: (reply: Reply) => void): string {
    const { server, serviceRequest } = call
    const isTaken = (name: string): boolean =>
      this.all.some((other) => other.name === name && other.status === 'running')
    const name = nameCallee(caller.name, server.name, isTaken)
    const actor = this.add(name, 'service', this.processes.assign(name, server.name))
    const finish = (settled: Settled): void => {
      actor.status = 'done'
      answer({ settled, result: describeSettled(settled) })
    }
    actor.abort = (error) => finish({ error })
    this.launch(
      actor,
      async (copy) =>
        structuredClone(await copy.serve!(server, serviceRequest!.method, serviceRequest!.args)),
      finish,
    )
    return name
  }

  /** Runs `start` in the actor's async context, and passes its outcome to `finish`, unless the process dies first. */
  private launch(actor: Actor, start: (copy: Copy) => unknown, finish: (settled: Settled) => void): void {
    const { process } = actor
    actor.status = 'running'
    this.run.noteResumed(process)
    const work = runAs(actor, async () => start(await this.processes.load(process)))
    void settle(work).then((settled) => {
      if (process.state !== 'running') return
      this.calls.requireResumed(actor)
      if ('error' in settled) this.stopOnProgrammingError(settled.error)
      if (actor.kind !== 'worker') {
        if (this.chooseCrashBeforeResponse(actor)) return
        this.recordResponse(actor, settled)
      }
      finish(settled)
    })
  }

  private recordResponse(actor: Actor, settled: Settled): void {
    const { run } = this
    if ('error' in settled)
      return void run.record(actor, null, { kind: 'throw', text: quoteValue(toError(settled.error)) })
    actor.hasReturnedEarly = this.hasOpenCall(actor)
    run.record(actor, null, { kind: 'return', text: quoteValue(settled.value) })
  }

  private hasOpenCall(actor: Actor): boolean {
    return this.calls.pending.some((one) => one.actor === actor && one.fate !== 'late' && !one.call.isRoutine)
  }

  private recordCrash(actor: Actor, open: readonly PendingCall[]): void {
    const next = open.find((one) => one.actor === actor && one.state === 'held' && !one.call.isReady)
    this.run.record(actor, next?.place ?? null, { kind: 'crash', call: next?.call.described ?? null })
  }

  /** A request that hadn't started yet moves to a new process, without using up a retry. */
  private endCrashed(actor: Actor): void {
    if (actor.status === 'waiting' && actor.kind === 'request') this.addRequest(actor.name, actor.kind)
    else actor.abort(makeFaultError('ECONNRESET', 'the server crashed'))
    actor.status = 'done'
  }

  /** Asks the chooser whether an actor that has done its work crashes before responding, and sets `pendingCrash`. */
  private chooseCrashBeforeResponse(actor: Actor): boolean {
    const hasCallAtServer = this.calls
      .listByProcess(actor.process)
      .some(({ state }) => state === 'sent' || state === 'uncommitted')
    if (!this.mayCrash(actor) || this.pendingCrash !== null || hasCallAtServer) return false
    const option = { actor: actor.name, detail: 'responds', isPreemption: false }
    const options = [
      { ...option, kind: 'value' },
      { ...option, kind: 'crash' },
    ] as const
    if (this.run.chooser.choose(options, false) === 1) this.pendingCrash = actor.process
    return this.pendingCrash !== null
  }

  private finishSetup(settled: Settled): void {
    if ('value' in settled) return
    const place = this.run.locateError(settled.error)
    this.run.stop('invalid', sentence`setup threw ${data(formatValue(settled.error))}`, place)
  }

  /** Records an error that a worker survives. A pass warns about it, unless a fault may have caused it. */
  private noteWorkerError(actor: Actor, error: unknown): void {
    const { workerErrors } = this.run.context
    const text = quoteValue(error)
    this.stopOnProgrammingError(error)
    this.run.record(actor, null, { kind: 'throw', text })
    const hasFault =
      faultErrors.has(Object(error)) || Object.values(this.run.faults).some((count) => count > 0)
    if (!hasFault && !workerErrors.has(actor.name)) workerErrors.set(actor.name, text)
  }

  /** Such an error must stop the check, because a request that always threw it would pass without being tested. */
  private stopOnProgrammingError(error: unknown): void {
    if (!(error instanceof TypeError || error instanceof ReferenceError || error instanceof Refusal)) return
    const text = error instanceof Refusal ? error.localizable : data(`${error.name}: ${messageOf(error)}`)
    this.run.stop('invalid', text, this.run.locateError(error))
  }
}

function toError(thrown: unknown): Error {
  return thrown instanceof Error ? thrown : new Error(formatValue(thrown), { cause: thrown })
}
