/** Waits after each step, until every server has answered or waits for a lock, and all of the application's code waits for us. */
import { data, sentence } from '../../../core/base/localizableText.ts'
import type { Server, Session } from '../runtime/call.ts'
import { LIMIT_MS } from '../runtime/jobs.ts'
import { readRealClock, waitAtMost } from '../runtime/realTime.ts'
import type { Actor } from './actor.ts'
import type { Actors } from './actors.ts'
import type { CallTable, PendingCall } from './callTable.ts'
import type { Clock } from './clock.ts'
import type { RunState } from './runState.ts'

/** A statement has this long to finish before we ask whether it waits. That only saves questions. */
const POLL_AFTER_MS = { first: 2, most: 50 }
/** An actor that is nowhere to be seen has this long to appear. It may be in native code, or wait for an ORM's pool. */
const APPEAR_MS = 1000
const MAX_BACKGROUND_TIMERS = 10_000

export class Quiescence {
  /** The waiting statements whose server processes are suspended, each with the function that resumes it. */
  private readonly suspended = new Map<PendingCall, () => void>()
  private readonly poolWaiters = new Set<Actor>()

  constructor(
    private readonly run: RunState,
    private readonly calls: CallTable,
    private readonly actors: Actors,
    private readonly clock: Clock,
  ) {}

  /** Waiters that one step wakes would race inside the server, so they are resumed one at a time. Call this before the step. */
  suspendWaiters(): void {
    const waiters = this.listOpen().filter(({ call }) => call.session?.suspend !== undefined)
    if (waiters.length > 1) for (const one of waiters) this.suspended.set(one, one.call.session!.suspend!())
  }

  resume(pending: PendingCall): void {
    this.suspended.get(pending)?.()
    this.suspended.delete(pending)
  }

  async reach(): Promise<void> {
    const { calls, actors, run } = this
    let hasWaitedForCode = false
    while (!run.isStopped) {
      await this.waitForServers()
      const answered = this.findAnswered()
      const routine = this.findRoutine()
      if (answered !== undefined) await calls.complete(answered)
      else if (routine !== undefined) calls.send(routine)
      else if (actors.pendingCrash !== null) await actors.crash(actors.pendingCrash)
      else if (hasWaitedForCode && !(await this.waitForMissing())) break
      await this.waitForCode()
      hasWaitedForCode = true
      if (this.isNothingLeft()) break
    }
    this.resumeAll()
    this.recordPoolWaits()
  }

  /** Gives the awaited actors one more chance, before they count as stuck. */
  async confirmStuck(): Promise<void> {
    await waitAtMost(APPEAR_MS)
    await this.reach()
  }

  /** Makes all running statements fail, without telling their callers. */
  async cancelAll(): Promise<void> {
    this.resumeAll()
    for (const pending of this.listOpen())
      while (pending.reply === null) {
        await pending.call.session?.cancel?.(false)
        await waitAtMost(100, pending.replied!)
      }
  }

  private resumeAll(): void {
    for (const pending of [...this.suspended.keys()]) this.resume(pending)
  }

  private findAnswered(): PendingCall | undefined {
    const answered = this.calls.pending.filter(({ state, reply }) => state === 'sent' && reply !== null)
    return answered.find(({ blockers }) => blockers === null) ?? answered[0]
  }

  private findRoutine(): PendingCall | undefined {
    const { calls } = this
    return calls.pending.find((one) => one.call.isRoutine && one.state === 'held' && calls.isNext(one))
  }

  private isNothingLeft(): boolean {
    const hasCall =
      this.calls.pending.some(({ state }) => state === 'sent') || this.findRoutine() !== undefined
    return !hasCall && this.actors.pendingCrash === null && this.listMissing().length === 0
  }

  private listOpen(): PendingCall[] {
    return this.calls.pending.filter(({ state, reply, replied }) => state === 'sent' && !reply && replied)
  }

  private async waitForServers(): Promise<void> {
    const limit = readRealClock() + LIMIT_MS
    let polls = 0
    for (;;) {
      const open = this.listOpen().filter((one) => !this.suspended.has(one))
      const mayFinish = open.some(({ blockers }) => polls > 0 || blockers === null)
      if (mayFinish && (await this.waitForReply(open, polls))) {
        polls = 0
      } else if (await this.areAllBlocked(open)) {
        const [next] = this.suspended.keys()
        if (next === undefined) return
        this.resume(next)
      } else if (readRealClock() > limit) {
        const { call, place } = open[0]!
        const text = sentence`${data(call.described.verb)} neither finishes nor waits for a lock`
        return this.run.stop('unsupported', text, place)
      } else polls++
    }
  }

  private waitForReply(open: readonly PendingCall[], polls: number): Promise<boolean> {
    const { first, most } = POLL_AFTER_MS
    const ms = this.mayBeBlocked(open) ? Math.min(first * 2 ** polls, most) : most
    return waitAtMost(ms, Promise.race(open.map(({ replied }) => replied)))
  }

  private mayBeBlocked(open: readonly PendingCall[]): boolean {
    const isRival = (session: Session): boolean =>
      session.mayHoldLocks &&
      open.some(({ call }) => call.server === session.server && call.session !== session)
    return this.calls.sessions.some(isRival)
  }

  private async areAllBlocked(open: readonly PendingCall[]): Promise<boolean> {
    const found = new Map<PendingCall, Session[]>()
    for (const [server, own] of Map.groupBy(open, ({ call }): Server => call.server)) {
      const sessions = this.calls.sessions.filter((session) => session.server === server && !session.isClosed)
      const blockers = await server.findBlockers?.(
        own.map(({ call }) => call),
        sessions,
      )
      if (!blockers) return false
      for (const [i, pending] of own.entries()) found.set(pending, blockers[i]!)
    }
    if (open.some(({ reply }) => reply !== null)) return false
    for (const [pending, blockers] of found) {
      if (pending.blockers === null) this.recordBlock(pending, blockers)
      pending.blockers = blockers
    }
    return true
  }

  private recordBlock({ actor, place, sendIndex: sent }: PendingCall, blockers: readonly Session[]): void {
    if (sent < 0 || this.run.events.some((event) => event.kind === 'block' && event.sent === sent)) return
    const holder = [...new Set(blockers.map(({ user }) => user))].join(' | ') || '?'
    this.run.record(actor, place, { kind: 'block', sent, holder, written: [] })
  }

  private async waitForCode(): Promise<void> {
    const { run } = this
    for (let fired = 0; fired < MAX_BACKGROUND_TIMERS && (await run.jobs.waitUntilDone()); fired++)
      if (!this.clock.fireBackgroundTimer()) return
    run.stop('unsupported', sentence`the application keeps working without making a call`, null)
  }

  /** Returns whether anyone has appeared. This is the only wait whose length can affect a schedule. */
  private async waitForMissing(): Promise<boolean> {
    const { knownWaits } = this.run.context
    const missing = this.listMissing()
    if (missing.length === 0) return false
    const isLoading = missing.some(({ process }) => process.loaded === null)
    for (const limit = readRealClock() + (isLoading ? LIMIT_MS : APPEAR_MS); readRealClock() < limit; ) {
      await waitAtMost(1)
      await this.waitForCode()
      if (this.listMissing().length < missing.length || this.run.isStopped) return true
    }
    for (const actor of missing) knownWaits.add(identifyWait(actor))
    return false
  }

  private listMissing(): Actor[] {
    const { calls, clock, actors, run } = this
    const isVisible = (actor: Actor): boolean =>
      calls.pending.some((one) => one.actor === actor && one.fate !== 'late') ||
      clock.timers.some((one) => one.actor === actor && one.timer.isSleep)
    return actors.all.filter((actor) => {
      if (actor.status !== 'running' || actor.process === actors.pendingCrash) return false
      if (actor.borrowing > 0 || isVisible(actor)) return false
      // The first actor of a process loads it for the others.
      if (actor.process.loaded === null)
        return !actors.all.some((other) => other.process === actor.process && isVisible(other))
      return !run.context.knownWaits.has(identifyWait(actor))
    })
  }

  private recordPoolWaits(): void {
    for (const actor of this.actors.all) {
      const waits = actor.borrowing > 0 && actor.status === 'running'
      if (waits && !this.poolWaiters.has(actor)) this.run.record(actor, null, { kind: 'poolWait' })
      if (waits) this.poolWaiters.add(actor)
      else this.poolWaiters.delete(actor)
    }
  }
}

function identifyWait({ name, history }: Actor): string {
  return `${name} ${history.latest}`
}
