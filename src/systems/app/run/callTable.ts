/** Holds each call at the gate until the scheduler sends it, and each reply until its caller may have it. */
import { describeFailure } from '../../../core/app/replay/describeCall.ts'
import { data, type LocalizableText, sentence } from '../../../core/base/localizableText.ts'
import type { SourceLine } from '../../../core/base/sourceLine.ts'
import { type Call, type Reply, type Session, type Settled, unwrap } from '../runtime/call.ts'
import { runAsChecker } from '../runtime/caller.ts'
import type { Actor, Process } from './actor.ts'
import type { Clock } from './clock.ts'
import type { RunState } from './runState.ts'

export interface PendingCall {
  readonly call: Call
  readonly actor: Actor
  readonly place: SourceLine | null
  /** An `uncommitted` write awaits its second step, and an `answered` call only its delivery. */
  state: 'held' | 'sent' | 'uncommitted' | 'answered'
  /** The server's latest reply. It is null while the server works or waits. */
  reply: Reply | null
  /** Resolves when the reply is there. */
  replied: Promise<void> | null
  /** The index of its `send` event. */
  sendIndex: number
  /** The sessions for whose locks it waits. */
  blockers: readonly Session[] | null
  /** What happens to its reply. A `late` call's sender has given up before it was sent. */
  fate: 'delivered' | 'lost' | 'resent' | 'late'
  deliver(settled: Settled): void
}

/** Beyond this, the application's clock and an SQL server's disagree noticeably. */
const MAX_SKEW_MS = 1000
const RECENT_CALLS = 12

export class CallTable {
  /** In the order in which they were made. */
  readonly pending: PendingCall[] = []
  /** The calls of simulated servers that have timed out, and may still arrive. */
  readonly late: PendingCall[] = []
  /** Starts the actor that serves a call of an `ownService`, and returns its name. */
  serve: (pending: PendingCall, answer: (reply: Reply) => void) => string = () => ''
  private readonly sessionNames = new Map<Session, string>()

  constructor(
    private readonly run: RunState,
    private readonly clock: Clock,
  ) {}

  /** The sessions that have made a scheduled call. */
  get sessions(): Session[] {
    return [...this.sessionNames.keys()]
  }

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
    const progress = { reply: null, replied: null, sendIndex: -1, blockers: null }
    this.pending.push({ call, actor, place, state: 'held', ...progress, fate: 'delivered', deliver: resolve })
    return promise.then(unwrap)
  }

  /** Code that runs although we haven't resumed it would escape the schedule. */
  requireResumed({ name, process }: Actor): void {
    if (process.isResumed) return
    this.run.stop(
      'inconclusive',
      sentence`${data(name)} carried on by itself, so it waits for something that isn't scheduled, or shares memory with another copy of the application`,
    )
  }

  /** Tells whether no earlier call on its connection is in the way. */
  isNext(pending: PendingCall): boolean {
    const { session } = pending.call
    const isAhead = (other: PendingCall): boolean =>
      other.call.session === session && (pending.state === 'answered' || other.state !== 'answered')
    return session === null || !this.pending.slice(0, this.pending.indexOf(pending)).some(isAhead)
  }

  listByProcess(process: Process): PendingCall[] {
    return this.pending.filter(({ actor }) => actor.process === process)
  }

  /** Takes a call one step further at its server. */
  send(pending: PendingCall): void {
    const { run } = this
    const { call, actor } = pending
    const commit = pending.reply?.commit
    const answer = (reply: Reply): void => {
      pending.reply = reply
    }
    Object.assign(pending, { state: 'sent', reply: null, replied: null, blockers: null })
    if (commit === undefined) this.recordSend(pending, call.served && this.serve(pending, answer))
    if (call.served !== undefined) return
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

  /** Deals with the reply that a call has got. */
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
        if (this.mayBeOvertaken(pending)) pending.state = 'answered'
        else this.deliver(pending, reply.settled)
        return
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

  receive(pending: PendingCall): void {
    const { actor, place, sendIndex, reply } = pending
    if (sendIndex >= 0) this.run.record(actor, place, { kind: 'receive', sent: sendIndex })
    this.deliver(pending, reply!.settled)
  }

  /** Fails a call with ETIMEDOUT. An SQL connection is lost with it, whereas `ioredis` would reconnect. */
  async timeOut(pending: PendingCall): Promise<void> {
    const { call, actor, place, sendIndex, state } = pending
    const { session, described } = call
    this.run.record(actor, place, {
      kind: 'timeout',
      call: described,
      sent: state === 'held' || sendIndex < 0 ? null : sendIndex,
    })
    actor.history.addCall(described.text, false)
    const lost = this.pending.filter(
      (other) => other === pending || (described.isSql && other.call.session === session),
    )
    if (session !== null) await this.release(session, actor)
    if (described.isSql) session!.close()
    for (const one of lost) this.deliver(one, { error: makeFaultError('ETIMEDOUT', 'the call timed out') })
  }

  async release(session: Session, user: Actor): Promise<void> {
    const hadTransaction = await session.release()
    if (session.server.version === null) this.run.noteChange(session.server)
    const connection = this.sessionNames.get(session)
    if (hadTransaction && connection !== undefined)
      this.run.record(user, null, { kind: 'disconnect', connection })
  }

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
    pending.actor.process.isResumed = true
    this.run.hasChanged ||= pending.actor.process.isShared
    pending.deliver(settled)
  }

  /** A reply is a step of its own if other code in its process could run before it. */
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
      if (!this.sessionNames.has(session)) this.sessionNames.set(session, `${this.sessionNames.size}`)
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

export function makeFaultError(code: string, message: string): Error {
  const error = Object.assign(new Error(message), { code })
  faultErrors.add(error)
  return error
}
