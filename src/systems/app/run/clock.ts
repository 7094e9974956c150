/** The virtual time of one run. The application's clock is the real one, plus all the time that the scheduler has let pass. */
import type { SourceLine } from '../../../core/base/sourceLine.ts'
import type { Deadline } from '../runtime/call.ts'
import { runAs, runAsChecker } from '../runtime/caller.ts'
import { clearRealTimeout, readRealClock, setRealTimeout } from '../runtime/realTime.ts'
import { Timer, type TimerRequest } from '../runtime/timer.ts'
import type { Actor } from './actor.ts'
import type { RunState } from './runState.ts'

export interface ActiveTimer {
  readonly timer: Timer
  readonly actor: Actor
  readonly place: SourceLine | null
  /** While its process loads or closes, a timer also runs in real time, because the loading may await it. */
  real: NodeJS.Timeout | null
}

export class Clock {
  /** The virtual time since the run began. */
  now = 0
  /** Whether the current step has read the clock, other than in a pool. */
  isRead = false
  private readonly active = new Map<Timer, ActiveTimer>()
  private lastReading: { readonly actor: Actor; readonly at: number } | null = null

  constructor(private readonly run: RunState) {}

  /** The timers of the running processes, in the order in which they fire. */
  get timers(): ActiveTimer[] {
    const running = [...this.active.values()].filter(({ actor }) => actor.process.state === 'running')
    return running.sort((a, b) => a.timer.at - b.timer.at)
  }

  /** In ascending order. */
  get deadlines(): Deadline[] {
    const all = this.run.subject.servers.flatMap((server) => server.listDeadlines?.() ?? [])
    return all.sort((a, b) => a.inMs - b.inMs)
  }

  startTimer(actor: Actor, request: TimerRequest): Timer {
    const place = this.run.locate(actor)
    return new Timer(request, {
      arm: (timer) => {
        const { state } = actor.process
        const ms = Math.max(request.ms, Number(request.isInterval))
        timer.at = this.now + (request.isOwn || request.isInterval || ms > 1 ? ms : 0)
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

  /** Two actors never read the same millisecond, because whether they did would be chance. */
  readOffset(actor: Actor): number {
    const last = this.lastReading
    while (last !== null && last.actor.root !== actor.root && readRealClock() === last.at);
    this.lastReading = { actor, at: readRealClock() }
    this.isRead ||= actor.borrowing === 0
    return this.now
  }

  fire({ timer, actor }: ActiveTimer): void {
    actor.process.isResumed = true
    runAs(actor, () => timer.fire())
  }

  /** Fires the first timer that is due and isn't a step of its own. Returns whether there was one. */
  fireBackgroundTimer(): boolean {
    const due =
      this.active.size > 0 && this.timers.find(({ timer }) => timer.at <= this.now && !timer.isSleep)
    if (due) this.fire(due)
    return Boolean(due)
  }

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
