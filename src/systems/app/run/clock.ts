/** The virtual time of one run. The application sees the real clock plus the time that moves have let pass. */
import type { SourceLine } from '../../../core/base/sourceLine.ts'
import type { Deadline } from '../runtime/call.ts'
import { runAs, runAsChecker } from '../runtime/caller.ts'
import { clearRealTimeout, readRealClock, setRealTimeout } from '../runtime/realTime.ts'
import { Timer, type TimerRequest } from '../runtime/timer.ts'
import type { Actor } from './actor.ts'
import type { RunState } from './runState.ts'

/** A timer that is due to fire, with the actor and the line that have set it. */
export interface ActiveTimer {
  readonly timer: Timer
  readonly actor: Actor
  readonly place: SourceLine | null
  /** While its process loads or closes, a timer also runs in real time, because the loading may await it. */
  real: NodeJS.Timeout | null
}

export class Clock {
  /** The virtual milliseconds since the run began. Only `advance` changes it. */
  now = 0
  /** Whether the current move has read the clock. A pool's reads, while it lends a connection, don't count. */
  isRead = false
  private readonly active = new Map<Timer, ActiveTimer>()
  private lastReading: { readonly actor: Actor; readonly at: number } | null = null

  constructor(private readonly run: RunState) {}

  /** The timers of the running processes, in the order in which they fire. */
  get timers(): ActiveTimer[] {
    const running = [...this.active.values()].filter(({ actor }) => actor.process.state === 'running')
    return running.sort((a, b) => a.timer.at - b.timer.at)
  }

  /** The TTLs of all servers' keys, shortest first. */
  get deadlines(): Deadline[] {
    const all = this.run.subject.servers.flatMap((server) => server.listDeadlines?.() ?? [])
    return all.sort((a, b) => a.inMs - b.inMs)
  }

  startTimer(actor: Actor, request: TimerRequest): Timer {
    const place = this.run.locate(actor)
    return new Timer(request, {
      housekeeping: this.run.context.housekeeping,
      arm: (timer) => {
        const { state } = actor.process
        const ms = Math.max(request.ms, Number(request.isInterval))
        // A package's timer of at most 1 ms only yields to the event loop, so it is due at once.
        timer.at = this.now + (request.origin === null || request.isInterval || ms > 1 ? ms : 0)
        const isReal = state === 'loading' || state === 'closing'
        const real = isReal ? runAsChecker(() => setRealTimeout(() => timer.fire(), ms)) : null
        this.active.set(timer, { timer, actor, place, real })
      },
      disarm: (timer) => {
        clearRealTimeout(this.active.get(timer)?.real ?? undefined)
        this.active.delete(timer)
      },
    })
  }

  /** Call this when a process has finished loading or closing. */
  stopRealTimers(): void {
    for (const active of this.active.values()) {
      clearRealTimeout(active.real ?? undefined)
      active.real = null
    }
  }

  /**
   * Returns `now`. If another request or worker has read the real clock in this millisecond, this first spins until the
   * next one, because a tie between their timestamps would depend on chance.
   */
  readOffset(actor: Actor): number {
    const last = this.lastReading
    while (last !== null && last.actor.root !== actor.root && readRealClock() === last.at);
    this.lastReading = { actor, at: readRealClock() }
    this.isRead ||= actor.borrowing === 0
    return this.now
  }

  fire({ timer, actor }: ActiveTimer): void {
    this.run.noteResumed(actor.process)
    runAs(actor, () => timer.fire())
  }

  /** Fires the first due timer that isn't a sleep, and so needs no move. Returns whether there was one. */
  fireBackgroundTimer(): boolean {
    const due =
      this.active.size > 0 && this.timers.find(({ timer }) => timer.at <= this.now && !timer.isSleep)
    if (due) this.fire(due)
    return Boolean(due)
  }

  /** Moves the clock forward and expires the keys whose TTL has passed. It fires no timer. */
  async advance(ms: number): Promise<void> {
    const { run } = this
    if (ms <= 0) return
    this.now += ms
    run.hasChanged = true
    for (const server of run.subject.servers) {
      const keys = (await server.age?.(ms)) ?? []
      if (keys.length === 0) continue
      run.noteChange(server)
      run.record(null, null, { kind: 'expire', server: server.name, keys })
    }
  }
}
