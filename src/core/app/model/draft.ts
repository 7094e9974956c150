/** The working copy of a state during one move, with the primitive changes from which moves are made. */
import { LockProbed } from '../postgres/pauses.ts'
import type { PostgresState } from '../postgres/state.ts'
import { type AppProblem, EPOCH, type Input, NO_SITE, type ProcessEvent } from '../process/program.ts'
import { encode } from '../process/values.ts'
import type { AppModel } from './appModel.ts'
import type { ServerInput, ServerOutcome, ServerState } from './cachedServer.ts'
import type { Edge, Process, Snapshot, Status } from './snapshots.ts'
import type { Abandoned, AppState, Observer, Unusual } from './state.ts'
import type { StateFacts } from './stateFacts.ts'

export interface MoveContext {
  readonly model: AppModel
  readonly observer: Observer
  /** Set for an invariant or a look ahead, in which reading the clock doesn't move it. */
  readonly isTrial: boolean
}

const NONE: readonly never[] = []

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
  /** The number of options of each choice so far. */
  counts: readonly number[] = NONE
  unusual: readonly Unusual[] = NONE

  /** Any choice beyond the `picks` takes its first option. */
  constructor(
    context: MoveContext,
    state: AppState,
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

  pick(count: number): number {
    if (count < 2) return 0
    this.counts = [...this.counts, count]
    return this.picks[this.counts.length - 1] ?? 0
  }

  findProcess(name: string): Process | undefined {
    return this.processes.find(({ snapshot }) => snapshot.name === name)
  }

  setProcess(snapshot: Snapshot, statuses: readonly Status[]): Process {
    const { model, processes } = this
    const process = model.snapshots.getProcess(snapshot, statuses)
    const index = processes.findIndex((other) => other.snapshot.name === snapshot.name)
    const compare = ({ snapshot: a }: Process, { snapshot: b }: Process): number =>
      model.rankSlot(a.slot) - model.rankSlot(b.slot) || (a.name < b.name ? -1 : 1)
    this.processes = index < 0 ? [...processes, process].sort(compare) : processes.with(index, process)
    return process
  }

  setStatus({ snapshot, statuses }: Process, index: number, status: Status): Process {
    return this.setProcess(snapshot, statuses.with(index, status))
  }

  removeProcess({ name }: Snapshot): void {
    this.processes = this.processes.filter(({ snapshot }) => snapshot.name !== name)
  }

  /** Returns what the application's code does with an event. Nothing changes until the edge is taken. */
  follow(from: Snapshot, event: ProcessEvent): Edge {
    return this.model.snapshots.follow(from, event, (input) => this.readInput(from, input))
  }

  /** Accounts for the clock readings and the random values of an edge. */
  consume({ to, effects }: Edge): void {
    if (effects.problem !== null) throw effects.problem
    if (effects.draws > 0) this.facts = this.facts.add(`draws ${to.name}`, effects.draws)
    if (effects.now === null) return
    this.model.requireObservable('clock')
    if (this.isTrial) return
    if (this.facts.values.tickMs === undefined) {
      this.facts = this.facts.with('tickMs', 1 - this.pick(2))
      if (this.facts.values.tickMs === 0) this.unusual = [...this.unusual, 'sameMillisecond']
    }
    this.advance(this.now + this.facts.count('tickMs'))
  }

  /** The caller must deliver the replies. */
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
    const { to, replies, unusual, hints } = outcomes[this.pick(outcomes.length)]!
    const hasReadClock =
      cached.declaration.kind === 'postgres' && (to.data as PostgresState).clock.pace !== null
    if (hasReadClock || cached.getMoment(to, now).deadlines.length > 0) model.requireObservable('clock')
    if (unusual.length > 0) this.unusual = [...this.unusual, ...unusual]
    this.setServer(server, to, hints)
    return replies
  }

  setServer(server: number, state: ServerState, hints: readonly number[] = NONE): void {
    const before = this.servers[server]!
    if (state !== before) this.servers = this.servers.with(server, state)
    this.observer.stepped?.(server, before, state, hints)
  }

  advance(time: number): void {
    if (time <= this.now) return
    this.now = time
    // Any step removes the keys that have expired, so that they don't distinguish two states.
    this.servers = this.servers.map((state, i) => {
      const cached = this.model.servers[i]!
      return cached.declaration.kind === 'redis'
        ? cached.listOutcomes(state, time, cached.getMessage('', null))[0]!.to
        : state
    })
    // Nor does it matter how long a lone timer has been overdue.
    for (const { snapshot, statuses } of this.processes)
      if (statuses.length === 1 && typeof statuses[0] === 'number' && statuses[0] <= time)
        this.setProcess(snapshot, [0])
  }

  private readInput({ name }: Snapshot, input: Input): string | number {
    switch (input.kind) {
      case 'clock':
        return EPOCH + this.now
      case 'draws':
        return this.facts.count(`draws ${name}`)
      case 'oneOf':
        return this.pick(input.count)
      case 'result': {
        const value = this.facts.getResult(input.request)?.slice(1) ?? encode(undefined)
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
