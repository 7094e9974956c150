/** The working copy of a state during one move, with the primitive changes from which moves are made. */

import { LockProbed } from '../postgres/pauses.ts'
import type { PostgresState } from '../postgres/state.ts'
import { HIDDEN_TIME } from '../process/hiddenValues.ts'
import {
  type AppProblem,
  EPOCH,
  type Fraction,
  type Input,
  NO_SITE,
  type ProcessEvent,
} from '../process/program.ts'
import { encode, stripOutcome } from '../process/values.ts'
import type { AppModel } from './appModel.ts'
import type { ServerInput, ServerOutcome, ServerState } from './cachedServer.ts'
import { findFractions } from './fractions.ts'
import type { Edge, Process, Snapshot } from './snapshots.ts'
import type { Abandoned, AppState, Observer, UnusualChoice } from './state.ts'
import type { StateFacts } from './stateFacts.ts'
import { isTimer, type Status, type Zone } from './status.ts'

export interface MoveContext {
  readonly model: AppModel
  readonly observer: Observer
  /**
   * Set for a move that is no part of the run, such as an invariant's or a look ahead. In a trial, reading the clock doesn't
   * move it, and the end of a request isn't recorded.
   */
  readonly isTrial: boolean
}

const NONE: readonly never[] = []
const BIASES: readonly Fraction[] = ['low', 'high']

/** Its lists are shared with the previous state, so every change replaces one. After the move, it is the next state. */
export class Draft implements AppState {
  readonly model: AppModel
  readonly observer: Observer
  readonly isTrial: boolean
  servers: readonly ServerState[]
  processes: readonly Process[]
  abandoned: readonly Abandoned[]
  facts: StateFacts
  now: number
  problem: AppProblem | null = null
  /** The line to blame if a server refuses. */
  site = NO_SITE
  /** The number of options of each choice that the move has made so far. */
  optionCounts: readonly number[] = NONE
  unusual: readonly UnusualChoice[] = NONE

  constructor(
    context: MoveContext,
    state: AppState,
    /** The option to take at each choice, in order. Any further choice takes its first. */
    readonly picks: readonly number[] = NONE,
  ) {
    this.model = context.model
    this.observer = context.observer
    this.isTrial = context.isTrial
    this.servers = state.servers
    this.processes = state.processes
    this.abandoned = state.abandoned
    this.facts = state.facts
    this.now = state.now
  }

  /** Makes a choice within the move, and returns an index below `count`. `listSuccessors` comes back for the others. */
  pick(count: number): number {
    if (count < 2) return 0
    this.optionCounts = [...this.optionCounts, count]
    return this.picks[this.optionCounts.length - 1] ?? 0
  }

  findProcess(name: string): Process | undefined {
    return this.processes.find(({ snapshot }) => snapshot.name === name)
  }

  /** Like `findProcess`, for one that must exist. Use it after any change, which makes an earlier `Process` stale. */
  getProcess(name: string): Process {
    return this.findProcess(name)!
  }

  /** Replaces the process of the snapshot's name, or adds it. */
  setProcess(snapshot: Snapshot, statuses: readonly Status[], zone: Zone = null): Process {
    const { model, processes } = this
    const process = model.snapshots.getProcess(snapshot, statuses, zone)
    const index = processes.findIndex((other) => other.snapshot.name === snapshot.name)
    const compare = ({ snapshot: a }: Process, { snapshot: b }: Process): number =>
      model.rankSlot(a.slot) - model.rankSlot(b.slot) || (a.name < b.name ? -1 : 1)
    this.processes = index < 0 ? [...processes, process].sort(compare) : processes.with(index, process)
    return process
  }

  setStatus({ snapshot, statuses, zone }: Process, index: number, status: Status): Process {
    return this.setProcess(snapshot, statuses.with(index, status), zone)
  }

  removeProcess({ name }: Snapshot): void {
    this.processes = this.processes.filter(({ snapshot }) => snapshot.name !== name)
  }

  removeAbandoned(abandoned: Abandoned): void {
    this.abandoned = this.abandoned.toSpliced(this.abandoned.indexOf(abandoned), 1)
  }

  /** Returns what the application's code would do with an event. It may make choices, but doesn't change the state. */
  follow(from: Snapshot, event: ProcessEvent): Edge {
    const edge = this.model.snapshots.follow(from, event, (input) => this.readInput(from, input))
    this.model.merger.noteEdge(edge.effects)
    return edge
  }

  /**
   * Uses up the random values that an edge has drawn, and ticks the clock if it has read it. Throws the edge's
   * problem.
   */
  chargeInputs({ to, effects }: Edge): void {
    if (effects.problem !== null) throw effects.problem
    if (effects.hasFailedAssertion && this.model.check.stage === undefined)
      this.facts = this.facts.with('hasFailedAssertion', true)
    if (effects.draws > 0) this.facts = this.facts.add(`draws ${to.name}`, effects.draws)
    if (effects.now === null) return
    this.model.requireObservable('clock')
    if (this.isTrial || this.model.observables.has('storedTimes') || this.model.ignoresClock) return
    if (this.facts.values.tickMs === undefined) {
      // Usually two readings differ, but on a fast machine they may not.
      const isSameMillisecond = this.model.check.stage !== 'script' && this.pick(2) === 1
      this.facts = this.facts.with('tickMs', isSameMillisecond ? 0 : 1)
      if (isSameMillisecond) this.unusual = [...this.unusual, 'sameMillisecond']
    }
    this.advance(this.now + this.facts.count('tickMs'))
  }

  /**
   * Applies an input to a server, and picks one of its outcomes. The caller must pass the replies to
   * `deliverReplies`.
   */
  stepServer(server: number, input: ServerInput): ServerOutcome['replies'] {
    const { model, now } = this
    const cached = model.servers[server]!
    let outcomes: readonly ServerOutcome[]
    try {
      outcomes = cached.listOutcomes(this.servers[server]!, now, input)
    } catch (error) {
      if (error instanceof LockProbed) model.requireObservable('locks')
      throw error
    }
    const { to, replies, unusual, candidateDeadlines } = outcomes[this.pick(outcomes.length)]!
    const hasReadClock =
      cached.declaration.kind === 'postgres' && (to.data as PostgresState).clock.pace !== null
    if (hasReadClock || cached.getMoment(to, now).deadlines.length > 0) model.requireObservable('clock')
    // Redis reports a time that isn't an expiry if the command has read a TTL.
    if (cached.declaration.kind === 'redis' && candidateDeadlines.length > 0) {
      const expiries = [this.servers[server]!, to].flatMap((state) => cached.getMoment(state, now).deadlines)
      if (candidateDeadlines.some((time) => !expiries.includes(time))) model.merger.exposeTime()
    }
    if (unusual.length > 0) this.unusual = [...this.unusual, ...unusual]
    this.setServer(server, to, candidateDeadlines)
    return replies
  }

  setServer(server: number, state: ServerState, candidateDeadlines: readonly number[] = NONE): void {
    const before = this.servers[server]!
    if (state !== before) this.servers = this.servers.with(server, state)
    this.observer.stepped?.(server, before, state, candidateDeadlines)
  }

  /** Moves the clock forward, but never back. It fires no timer. */
  advance(time: number): void {
    if (time <= this.now) return
    this.now = time
    // States that differ only in expired keys are equivalent, since no command can see those. Redis removes them in
    // every step, so we give it a step that does nothing else: closing the channel '', which doesn't exist.
    this.servers = this.servers.map((state, i) => {
      const cached = this.model.servers[i]!
      return cached.declaration.kind === 'redis'
        ? cached.listOutcomes(state, time, cached.getMessage('', null))[0]!.to
        : state
    })
    if (!this.model.isTimed) return
    // It doesn't matter how long a lone timer has been overdue, so those states are merged too.
    for (const { snapshot, statuses } of this.processes)
      if (statuses.length === 1 && isTimer(statuses[0]) && statuses[0] <= time) this.setProcess(snapshot, [0])
  }

  /** A branch is chosen at each draw. All of a run's jitter leans the same way, because choosing each would cost too much. */
  private pickFraction(site: number): Fraction {
    const { values, isBiased } = findFractions(this.model, site)
    if (values.length > 0) {
      this.unusual = [...this.unusual, 'random']
      return values[this.pick(values.length)]!
    }
    if (!isBiased) return 0
    if (this.facts.values.randomBias === undefined) {
      this.facts = this.facts.with('randomBias', this.pick(BIASES.length))
      this.unusual = [...this.unusual, 'random']
    }
    return BIASES[this.facts.count('randomBias')]!
  }

  private readInput({ name }: Snapshot, input: Input): string | number {
    switch (input.kind) {
      case 'clock':
        return this.model.merger.hidesClock ? HIDDEN_TIME : EPOCH + this.now
      case 'draws':
        return this.facts.count(`draws ${name}`)
      case 'fraction':
        return this.pickFraction(input.site)
      case 'oneOf':
        return this.pick(input.count)
      case 'result': {
        const result = this.facts.getResult(input.request)
        const value = result === undefined ? encode(undefined) : stripOutcome(result)
        this.observer.readResult?.(input.request, value)
        return value
      }
      case 'field': {
        const value = encode(
          this.model.servers[input.server]!.view(this.servers[input.server]!, this.now)[input.name],
        )
        this.observer.readField?.(input.server, input.name, value)
        return value
      }
    }
  }
}
