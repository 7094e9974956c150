/**
 * Tracks each call from the moment a gate intercepts it until its caller gets a result.
 *
 * The usual path is `hold`, `send`, `complete`, `deliver`. A move calls `send`, and `Quiescence` calls `complete` once
 * the server has replied. The caller's promise stays pending until `deliver`.
 */
import { describeFailure } from '../../../core/app/replay/describeCall.ts'
import type { SourceLine } from '../../../core/base/sourceLine.ts'
import { data, type LocalizableText, sentence } from '../../../core/base/text/localizableText.ts'
import { type Call, type Reply, type Session, type Settled, unwrap } from '../runtime/call.ts'
import { runAsChecker } from '../runtime/caller.ts'
import type { Actor, Process } from './actor.ts'
import type { Clock } from './clock.ts'
import type { RunState } from './runState.ts'

export interface PendingCall {
  readonly call: Call
  readonly actor: Actor
  readonly place: SourceLine | null
  /**
   * Where it is on its way to the server and back:
   * - `held`: it waits for a `send` move, and has no effect until then.
   * - `sent`: it is running or blocked at the server, or `complete` hasn't processed its reply yet.
   * - `uncommitted`: a write outside a transaction has run, and holds its locks until a `commit` move.
   * - `answered`: the server has finished, and the reply waits for a `receive` move.
   */
  state: 'held' | 'sent' | 'uncommitted' | 'answered'
  /** The server's latest reply. It is null while the server works or waits. */
  reply: Reply | null
  /** Resolves when `reply` is set. Null before `send`, and for a call of an `ownService`, which an actor serves. */
  replied: Promise<void> | null
  /** The index of its `send` event, or -1 if it has none: it is unsent, routine, or part of the setup. */
  sendIndex: number
  /** The sessions whose locks it waits for, as `Quiescence` last saw them. Null unless it is known to be blocked. */
  blockers: readonly Session[] | null
  /**
   * What `complete` does with the reply:
   * - `delivered`: passes it to the caller. This is the default.
   * - `lost`: discards it, and fails the call with ETIMEDOUT. Set by a `loseReply` move.
   * - `resent`: discards it, and holds the call again. Set by a `resend` move.
   * - `late`: discards it, because the caller has already timed out or crashed.
   */
  fate: 'delivered' | 'lost' | 'resent' | 'late'
  /** Settles the promise that `hold` has returned, which resumes the application. */
  deliver(settled: Settled): void
}

/** Once more virtual time than this has passed, a comparison with SQL's `now()` can no longer be trusted. */
const MAX_SKEW_MS = 1000
/** The number of calls that `Actor.recentCalls` keeps in addition to the newest. */
const RECENT_CALLS = 12

export class CallTable {
  /** The calls that have been neither delivered nor dropped, oldest first. `isNext` relies on this order. */
  readonly pending: PendingCall[] = []
  /** The unsent calls without a session whose callers have timed out or crashed. An `arrive` move may send each. */
  readonly late: PendingCall[] = []
  /** Starts the actor that serves a call of an `ownService`, and returns its name. `Actors` assigns this. */
  serve: (pending: PendingCall, answer: (reply: Reply) => void) => string = () => ''
  /** Numbers the sessions by first use, because the servers' own ids differ between runs. */
  private readonly sessionNames = new Map<Session, string>()

  constructor(
    private readonly run: RunState,
    private readonly clock: Clock,
  ) {}

  /** The sessions that have made a scheduled call. */
  get sessions(): Session[] {
    return [...this.sessionNames.keys()]
  }

  /**
   * Adds a call without sending it, and returns the promise that its caller awaits. A dead process's promise never
   * settles, and a process that is loading or closing has its calls sent at once.
   */
  hold(actor: Actor, call: Call): Promise<unknown> {
    const { run } = this
    const { state } = actor.process
    if (state === 'dead') return new Promise(() => {})
    run.context.dirtyServers.add(call.server)
    if (state !== 'running') {
      const reply = call.send({ isScheduled: false, choose: () => 0, offsetMs: this.clock.now })
      if (!call.isRead) run.noteChange(call.server)
      return run.jobs.track(reply).then(({ settled }) => unwrap(settled))
    }
    this.requireResumed(actor)
    this.requireSameClock(call)
    const { promise, resolve } = Promise.withResolvers<Settled>()
    const place = run.locate(actor)
    const progress = { reply: call.earlyReply ?? null, replied: null, sendIndex: -1, blockers: null }
    this.pending.push({
      call,
      actor,
      place,
      state: call.earlyReply ? 'answered' : 'held',
      ...progress,
      fate: 'delivered',
      deliver: resolve,
    })
    return promise.then(unwrap)
  }

  /** Stops the check if code runs in a process that this move hasn't resumed, as no schedule could repeat that. */
  requireResumed({ name, process }: Actor): void {
    if (process.isResumed) return
    this.run.stop(
      'inconclusive',
      sentence`${data(name)} carried on by itself, so it waits for something that isn't scheduled, or shares memory with another copy of the application`,
    )
  }

  /** Tells whether it is first in line on its session, which sends calls in order and delivers replies in order. */
  isNext(pending: PendingCall): boolean {
    const { session } = pending.call
    const isAhead = (other: PendingCall): boolean =>
      other.call.session === session && (pending.state === 'answered' || other.state !== 'answered')
    return session === null || !this.pending.slice(0, this.pending.indexOf(pending)).some(isAhead)
  }

  listByProcess(process: Process): PendingCall[] {
    return this.pending.filter(({ actor }) => actor.process === process)
  }

  /** Sends a held call, or commits an uncommitted one. It returns at once, and `pending.reply` is set later. */
  send(pending: PendingCall): void {
    const { run } = this
    const { call, actor } = pending
    const commit = pending.reply?.commit
    const answer = (reply: Reply): void => {
      pending.reply = reply
    }
    Object.assign(pending, { state: 'sent', reply: null, replied: null, blockers: null })
    if (commit === undefined) this.recordSend(pending, call.serviceRequest && this.serve(pending, answer))
    if (call.serviceRequest !== undefined) return
    const choose = (count: number): number => run.chooseValue(actor, count)
    const reply = runAsChecker(
      async () => commit?.() ?? call.send({ isScheduled: true, choose, offsetMs: this.clock.now }),
    )
    pending.replied = reply.then(answer, (error: Error) => {
      run.stop('invalid', data(error.message), pending.place)
      answer({ settled: { error }, result: describeFailure(error) })
    })
  }

  /** Sends a call whose sender no longer waits for it. */
  sendLate(pending: PendingCall): void {
    if (this.late.includes(pending)) this.late.splice(this.late.indexOf(pending), 1)
    const late: PendingCall = { ...pending, fate: 'late' }
    this.pending.push(late)
    this.send(late)
  }

  /** Processes a reply that has arrived: records it, and then acts on the call's `fate`. */
  async complete(pending: PendingCall): Promise<void> {
    const { run } = this
    const { call, actor, place } = pending
    const reply = pending.reply!
    pending.blockers = null
    run.context.hasWarmedCache ||= reply.isColdStart === true
    if (reply.isMistake && reply.result.kind === 'error') run.stop('invalid', data(reply.result.text), place)
    if (reply.commit !== undefined) {
      pending.state = 'uncommitted'
      return
    }
    this.recordReply(pending, reply)
    switch (pending.fate) {
      case 'delivered':
        if (this.mayBeOvertaken(pending)) {
          pending.state = 'answered'
          return
        }
        if (!call.isRoutine && this.listBehind(pending).length > 0)
          run.context.activity.assume(sentence`one request's replies from Redis arrive one at a time`)
        return this.deliver(pending, reply.settled)
      case 'lost':
        return this.timeOut(pending)
      case 'resent':
        run.record(actor, place, { kind: 'resend', call: call.described })
        await call.session!.release()
        Object.assign(pending, { state: 'held', fate: 'delivered', reply: null })
        return
      case 'late':
        return this.drop(pending)
    }
  }

  /** Delivers the reply of an `answered` call. Redis may have put the next ones in the same packet. */
  receive(pending: PendingCall): void {
    const next = this.listBehind(pending).filter(({ state }) => state === 'answered')
    const count = next.length === 0 ? 0 : this.run.chooseValue(pending.actor, next.length + 1)
    for (const one of [pending, ...next.slice(0, count)]) {
      if (one.sendIndex >= 0) this.run.record(one.actor, one.place, { kind: 'receive', sent: one.sendIndex })
      this.deliver(one, one.reply!.settled)
    }
  }

  /** Lists the other commands on a call's connection to Redis, apart from those of its own pipeline. */
  private listBehind(pending: PendingCall): PendingCall[] {
    const { pipeline } = pending.call
    const isBehind = ({ call }: PendingCall): boolean =>
      call.session === pending.call.session && call.pipeline !== pipeline
    return pipeline === undefined ? [] : this.pending.filter(isBehind)
  }

  /**
   * Fails a call with ETIMEDOUT, whether or not it has been sent, and releases its session. An SQL connection also
   * closes, which fails the calls queued on it. A Redis connection stays open, because `ioredis` would reconnect.
   * If the driver has a timeout of its own, the call may instead fail with that error, and the session is left as it is.
   */
  async timeOut(pending: PendingCall): Promise<void> {
    const { call, actor, place, sendIndex, state } = pending
    const { session, described } = call
    this.run.record(actor, place, {
      kind: 'timeout',
      call: described,
      sent: state === 'held' || sendIndex < 0 ? null : sendIndex,
    })
    actor.history.addCall(described.text, false)
    if (call.timeoutMessage !== undefined && this.run.chooseValue(actor, 2) === 1)
      return this.deliver(pending, { error: makeFaultError(null, call.timeoutMessage) })
    const lost = this.pending.filter(
      (other) => other === pending || (described.isSql && other.call.session === session),
    )
    if (session !== null) await this.release(session, actor)
    if (described.isSql) session!.close()
    for (const one of lost) this.deliver(one, { error: makeFaultError('ETIMEDOUT', 'the call timed out') })
  }

  /** Makes the server treat a session's client as gone. A rollback appears in the trace under `user`. */
  async release(session: Session, user: Actor): Promise<void> {
    const hadTransaction = await session.release()
    if (session.server.version === null) this.run.noteChange(session.server)
    const connection = this.sessionNames.get(session)
    if (hadTransaction && connection !== undefined)
      this.run.record(user, null, { kind: 'disconnect', connection })
  }

  /** Handles a call whose process has crashed. If it has been sent, it finishes, but nobody gets the reply. */
  abandon(pending: PendingCall): void {
    if (pending.state === 'sent') pending.fate = 'late'
    else this.drop(pending)
    if (pending.state === 'held' && pending.call.session === null) this.late.push(pending)
  }

  private drop(pending: PendingCall): void {
    this.pending.splice(this.pending.indexOf(pending), 1)
  }

  private deliver(pending: PendingCall, settled: Settled): void {
    this.drop(pending)
    this.run.noteResumed(pending.actor.process)
    pending.actor.repliedAt = this.run.step
    pending.deliver(settled)
  }

  /**
   * A reply needs a `receive` move only if other code in its process could run first. Otherwise nobody could observe a
   * delay, so it is delivered in the move that has produced it.
   */
  private mayBeOvertaken(pending: PendingCall): boolean {
    const { actor, call } = pending
    const others = this.listByProcess(actor.process).filter(
      (other) => other !== pending && other.fate !== 'late',
    )
    const isOnSameSession = (other: PendingCall): boolean =>
      call.session !== null && other.call.session === call.session
    if (others.some((other) => other.state === 'answered' && isOnSameSession(other))) return true
    return !call.isRoutine && (actor.process.isShared || !others.every(isOnSameSession))
  }

  private recordSend(pending: PendingCall, callee: string | undefined): void {
    const { context } = this.run
    const { call, actor, place, fate } = pending
    const { session, described, server } = call
    if (session !== null) {
      session.user = actor.name
      this.sessionNames.getOrInsert(session, `${this.sessionNames.size}`)
    }
    if (call.isRoutine) return
    if (actor.kind !== 'setup' && actor.kind !== 'background') {
      context.actorsWithCalls.add(actor.root)
      context.calledServers.add(server)
    }
    pending.sendIndex = this.run.record(actor, place, {
      kind: 'send',
      call: described,
      connection: session === null ? '' : this.sessionNames.get(session)!,
      isLate: fate === 'late',
      isWrite: server.version !== null && !call.isRead && described.role === undefined,
      ...(callee !== undefined && { callee }),
    })
  }

  /** Adds a reply to the trace, and to the history that shows whether its caller is polling. */
  private recordReply(pending: PendingCall, { result, hasWritten }: Reply): void {
    const { run } = this
    const { call, actor, place, sendIndex: sent } = pending
    const isCommitted = call.session?.isAutocommit !== false
    if (!call.isRead && isCommitted) run.noteChange(call.server)
    if (sent >= 0 && hasWritten) run.record(actor, place, { kind: 'write', sent, isCommitted })
    if (sent >= 0) run.record(actor, place, { kind: 'answer', sent, result })
    if (call.isRoutine || pending.fate === 'late') return
    const text = `${call.described.text} ${JSON.stringify(result)}`
    actor.history.addCall(text, !hasWritten && result.kind !== 'error')
    actor.recentCalls = [...actor.recentCalls.slice(-RECENT_CALLS), { call, text, place }]
  }

  /** Stops the check if a statement uses the SQL server's clock although virtual time may diverge from it. */
  private requireSameClock({ serverClock, described }: Call): void {
    const isSkewed = serverClock === 'compares' && this.clock.now > MAX_SKEW_MS
    if (serverClock !== undefined && (this.run.check.faults.pauses > 0 || isSkewed))
      this.run.stop('unsupported', describeServerClock(described.verb))
  }
}

export function describeServerClock(verb: string): LocalizableText {
  return sentence`this ${data(verb)} reads the server's clock, which can't jump as the check needs; pass the time as a parameter, or use the simulation`
}

/** The errors of the faults that we have injected. */
export const faultErrors = new WeakSet<object>()

/** Creates the error of an injected fault, which `faultErrors` can tell from the application's own errors. */
export function makeFaultError(code: string | null, message: string): Error {
  const error = Object.assign(new Error(message), code !== null && { code })
  faultErrors.add(error)
  return error
}
