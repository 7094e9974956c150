/**
 * Waits after each move until nothing more can happen without another one: every statement has finished or is blocked
 * on a lock, and all of the application's code is waiting for us. This is what makes a schedule repeatable.
 */
import { data, sentence } from '../../../core/base/text/localizableText.ts'
import type { Server, Session } from '../runtime/call.ts'
import { LIMIT_MS } from '../runtime/jobs.ts'
import { readRealClock, waitAtMost } from '../runtime/realTime.ts'
import type { Timer } from '../runtime/timer.ts'
import type { Actor } from './actor.ts'
import type { Actors } from './actors.ts'
import type { CallTable, PendingCall } from './callTable.ts'
import type { Clock } from './clock.ts'
import type { RunState } from './runState.ts'

/** How long we wait for a reply before asking the server whether the statement is blocked. It affects only speed. */
const ASK_AFTER_MS = { first: 2, most: 50 }
/** How long a missing actor has to reappear. It may be waiting for an ORM's own pool. */
const APPEAR_MS = 1000
/** It has this long while a native addon is at work, because hashing a password is slow on purpose. */
const NATIVE_MS = 15_000
/** If this many timers fire in a row without a move, the application is assumed never to come to rest. */
const MAX_BACKGROUND_TIMERS = 10_000

export class Quiescence {
  /** The blocked statements whose PostgreSQL backends are suspended, each with the function that resumes it. */
  private readonly suspended = new Map<PendingCall, () => void>()
  /** The actors whose current wait for a pooled connection is already in the trace. */
  private readonly poolWaiters = new Set<Actor>()

  constructor(
    private readonly run: RunState,
    private readonly calls: CallTable,
    private readonly actors: Actors,
    private readonly clock: Clock,
  ) {}

  /**
   * Call this before a move. If it unblocked several statements at once, they would race inside the server. So their
   * backends are suspended, and `waitForServers` resumes them one at a time.
   */
  suspendWaiters(): void {
    const waiters = this.listOpen().filter(({ call }) => call.session?.suspend !== undefined)
    if (waiters.length > 1) for (const one of waiters) this.suspended.set(one, one.call.session!.suspend!())
  }

  resume(pending: PendingCall): void {
    this.suspended.get(pending)?.()
    this.suspended.delete(pending)
  }

  /**
   * Returns once the run is quiescent or stopped. Each pass of the loop waits for the servers, handles at most one
   * event that needs no decision, and lets the application react to it.
   */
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

  /** Gives the actors that seem to be stuck one more chance to move, in case they are only slow. */
  async confirmStuck(): Promise<void> {
    await waitAtMost(APPEAR_MS)
    await this.reach()
  }

  /** Cancels the statements that are still at a server when the run ends. Their callers never get the errors. */
  async cancelAll(): Promise<void> {
    this.resumeAll()
    // A cancellation is lost if it arrives before the statement has started, so repeat it every 100 ms.
    for (const pending of this.listOpen())
      while (pending.reply === null) {
        await pending.call.session?.cancel?.(false)
        await waitAtMost(100, pending.replied!)
      }
  }

  private resumeAll(): void {
    for (const pending of [...this.suspended.keys()]) this.resume(pending)
  }

  /** Finds a reply to process. A call that wasn't blocked goes first, because it is what has unblocked the others. */
  private findAnswered(): PendingCall | undefined {
    const answered = this.calls.pending.filter(({ state, reply }) => state === 'sent' && reply !== null)
    return answered.find(({ blockers }) => blockers === null) ?? answered[0]
  }

  /** Finds a held call of a driver's or an ORM's housekeeping, which is sent without a move. */
  private findRoutine(): PendingCall | undefined {
    const { calls } = this
    return calls.pending.find((one) => one.call.isRoutine && one.state === 'held' && calls.isNext(one))
  }

  private isNothingLeft(): boolean {
    const hasCall =
      this.calls.pending.some(({ state }) => state === 'sent') || this.findRoutine() !== undefined
    return !hasCall && this.actors.pendingCrash === null && this.listMissing().length === 0
  }

  /** Lists the calls that a server has received and not yet answered, apart from those of an `ownService`. */
  private listOpen(): PendingCall[] {
    return this.calls.pending.filter(({ state, reply, replied }) => state === 'sent' && !reply && replied)
  }

  /** Returns once every open call has a reply or is blocked on a lock, and no backend is suspended. */
  private async waitForServers(): Promise<void> {
    const limit = readRealClock() + LIMIT_MS
    let asks = 0
    for (;;) {
      const open = this.listOpen().filter((one) => !this.suspended.has(one))
      // If all of them were blocked before this move, they probably still are, so ask without waiting first.
      const mayFinish = open.some(({ blockers }) => asks > 0 || blockers === null)
      if (mayFinish && (await this.waitForReply(open, asks))) {
        asks = 0
      } else if (await this.areAllBlocked(open)) {
        const [next] = this.suspended.keys()
        if (next === undefined) return
        this.resume(next)
      } else if (readRealClock() > limit) {
        const { call, place } = open[0]!
        const text = sentence`${data(call.described.verb)} neither finishes nor waits for a lock`
        return this.run.stop('unsupported', text, place)
      } else asks++
    }
  }

  /** Returns whether any of the calls gets a reply before it is time to ask the server whether they are blocked. */
  private waitForReply(open: readonly PendingCall[], asks: number): Promise<boolean> {
    const { first, most } = ASK_AFTER_MS
    const ms = this.mayBeBlocked(open) ? Math.min(first * 2 ** asks, most) : most
    return waitAtMost(ms, Promise.race(open.map(({ replied }) => replied)))
  }

  private mayBeBlocked(open: readonly PendingCall[]): boolean {
    const isRival = (session: Session): boolean =>
      session.mayHoldLocks &&
      open.some(({ call }) => call.server === session.server && call.session !== session)
    return this.calls.sessions.some(isRival)
  }

  /** Asks the servers whether all of the calls are blocked, and if so, updates their `blockers`. True for no calls. */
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
    // A reply may have arrived while we were asking.
    if (open.some(({ reply }) => reply !== null)) return false
    for (const [pending, blockers] of found) {
      if (pending.blockers === null) this.recordBlock(pending, blockers)
      pending.blockers = blockers
      const { waitLimit } = pending.call
      if (waitLimit)
        this.run.context.activity.assume(sentence`no wait for a lock outlasts ${data(waitLimit)}`)
    }
    return true
  }

  private recordBlock({ actor, place, sendIndex: sent }: PendingCall, blockers: readonly Session[]): void {
    if (sent < 0 || this.run.events.some((event) => event.kind === 'block' && event.sent === sent)) return
    const holder = [...new Set(blockers.map(({ user }) => user))].join(' | ') || '?'
    this.run.record(actor, place, { kind: 'block', sent, holder, written: [] })
  }

  /** Lets the application run until it has no promise callback, background job or due background timer left. */
  private async waitForCode(): Promise<void> {
    const { run } = this
    for (let fired = 0; fired < MAX_BACKGROUND_TIMERS && (await run.jobs.waitUntilDone()); fired++)
      if (!this.clock.fireBackgroundTimer()) return
    run.stop('unsupported', sentence`the application keeps working without making a call`, null)
  }

  /** Returns whether a missing actor reappears in time. This is the only wait whose length can affect a schedule. */
  private async waitForMissing(): Promise<boolean> {
    const { knownWaits } = this.run.context
    const missing = this.listMissing()
    if (missing.length === 0) return false
    const isLoading = missing.some(({ process }) => process.loaded === null)
    const ms = isLoading ? LIMIT_MS : this.run.jobs.native.size > 0 ? NATIVE_MS : APPEAR_MS
    for (const limit = readRealClock() + ms; readRealClock() < limit;) {
      await waitAtMost(1)
      await this.waitForCode()
      if (this.listMissing().length < missing.length || this.run.isStopped) return true
    }
    for (const actor of missing) knownWaits.add(identifyWait(actor))
    return false
  }

  /**
   * Lists the running actors that wait for something we can't see: neither a call, nor a sleep, nor a gated pool. Such
   * an actor may be about to make a call, so the moves can't be listed yet. A package's timer explains no wait while
   * it may yet turn out to be housekeeping, because the actor could be in native code.
   */
  private listMissing(): Actor[] {
    const { calls, clock, actors, run } = this
    const isKnownSleep = ({ isSleep, request: { origin } }: Timer): boolean =>
      isSleep && (origin === null || run.context.isHousekeepingKnown)
    const isVisible = (actor: Actor): boolean =>
      calls.pending.some((one) => one.actor === actor && one.fate !== 'late') ||
      clock.timers.some((one) => one.actor === actor && isKnownSleep(one.timer))
    return actors.all.filter((actor) => {
      if (actor.status !== 'running' || actor.process === actors.pendingCrash) return false
      if (actor.borrowing > 0 || isVisible(actor)) return false
      // While a process loads, one actor makes its calls, and the others wait for that one.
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

/** Identifies the place where an actor waits, across runs, by its latest call or sleep. */
function identifyWait({ name, history }: Actor): string {
  return `${name} ${history.latest}`
}
