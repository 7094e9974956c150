/**
 * A call may be slower than any sleep, but never outlasts a deadline. So a TTL that has nothing to do with a race could
 * hide it, by keeping a sleep from ending while a call is under way. This finds the sleeps that such a TTL holds back.
 */
import { findProcessFor } from './actors.ts'
import { GRAIN_MS, runTrial } from './deadlines.ts'
import { Draft } from './draft.ts'
import { type Firing, findNextTimer, identifySolo } from './processMoves.ts'
import type { AppState, Move } from './state.ts'
import { hasComparedTimes } from './storedTimes.ts'
import type { TimeContext } from './timeMoves.ts'

export class UnrelatedDeadlines {
  private readonly answers = new Map<string, boolean>()

  constructor(private readonly scheduler: TimeContext) {}

  /** Returns the firings that are missing from a state's `moves`, although nobody would notice the time passing. */
  listHeldBack(state: AppState, moves: readonly Move[]): Firing[] {
    const { check, isTimed } = this.scheduler.model
    const { facts } = state
    if (!isTimed || check.fastCalls || facts.values.phase === 'setup') return []
    if (!moves.some(({ kind }) => kind === 'send' || kind === 'receive' || kind === 'act')) return []
    const lastStart =
      facts.count('beganAt') + ((facts.waiting.length > 0 ? check.startWithinMs : null) ?? Infinity)
    return state.processes.flatMap((process) => {
      const timer = findNextTimer(process)
      const isHeldBack =
        timer !== null &&
        timer.at > state.now &&
        timer.at <= lastStart &&
        process.snapshot.operations[timer.index]!.kind === 'timeout' &&
        !moves.some((move) => move.kind === 'fire' && move.process === process)
      return isHeldBack && this.passesUnnoticed(state, timer.at + GRAIN_MS) ? timer : []
    })
  }

  /** Tells whether some deadline passes until `time`, but every actor would behave the same then. */
  private passesUnnoticed(state: AppState, time: number): boolean {
    const { model, deadlines } = this.scheduler
    const passing = deadlines.list(state).filter((deadline) => deadline <= time)
    // The deadlines that no server knows have been found by a change of behavior.
    const hasTtl = state.servers.some((server, i) =>
      model.servers[i]!.getMoment(server, state.now).deadlines.some((deadline) => deadline < time),
    )
    if (passing.length === 0 || !(hasTtl || hasComparedTimes(model))) return false
    const draft = new Draft({ model, observer: {}, isTrial: true }, state)
    return (
      state.processes.every(({ snapshot }) => this.behavesAlike(state, snapshot.name, null, time)) &&
      state.facts.waiting.every((request) =>
        this.behavesAlike(state, findProcessFor(draft, request).snapshot.name, request, time),
      )
    )
  }

  private behavesAlike(state: AppState, name: string, request: string | null, time: number): boolean {
    const key = `${time} ${request} ${identifySolo(state, name)}`
    const tryAt = (at: number): string => runTrial(this.scheduler.model, state, name, request, at).behavior
    if (!this.answers.has(key)) this.answers.set(key, tryAt(state.now) === tryAt(time))
    return this.answers.get(key)!
  }
}
