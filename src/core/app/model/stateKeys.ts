/** Gives one key to the states that the code can't tell apart. The keys are valid until it looks at something new. */

import { findChannelSlot, findConnection, isOrphan, stripReplacements } from '../../base/app/names.ts'
import { Row, RowSet } from '../../run/explore/rows.ts'
import { estimateBytes } from '../../run/intern.ts'
import { FAULT_KINDS } from '../check/checkOptions.ts'
import { EPOCH } from '../process/program.ts'
import type { AppModel } from './appModel.ts'
import type { ServerState } from './cachedServer.ts'
import { GRAIN_MS } from './deadlines.ts'
import type { MergedKeys } from './merger.ts'
import { listCallTree } from './processMoves.ts'
import type { Process } from './snapshots.ts'
import type { Abandoned, AppState } from './state.ts'
import type { StateFacts } from './stateFacts.ts'
import { isTimer } from './status.ts'

/** The budgets that a run has spent: each kind of fault, and each worker's spare rounds. */
interface Spending {
  readonly id: number
  readonly amounts: readonly number[]
}

export class StateKeys implements MergedKeys {
  private textBytes = 0
  /** Whether all times count from now, because nothing can see the clock itself. */
  private readonly isRelative: boolean

  private readonly budgets: readonly Parameters<StateFacts['count']>[0][]
  private readonly texts = new Map<string, number>()
  private readonly ids = new Map<object | string, number>()
  private readonly spendings = new Map<StateFacts, Spending>()
  private readonly rows = new RowSet(false)
  private readonly row = new Row(64)
  /** For each row, what the visited states that have it had spent. */
  private readonly visits: Spending[][] = []

  constructor(private readonly model: AppModel) {
    this.isRelative = model.observables.has('storedTimes')

    this.budgets = [...FAULT_KINDS, ...model.workers.map((worker) => `spareRounds ${worker}` as const)]
  }

  /** An estimate of the memory in use, for the search's limit. */
  get bytes(): number {
    return this.textBytes + this.rows.bytes() + (this.ids.size + this.visits.length) * estimateBytes('')
  }

  /** A visited state that has spent no more than this one can do all that this one can, and so stands for it. */
  listIds(state: AppState): number[] {
    const index = this.addRow(state)
    const own = this.getSpending(state.facts)
    return [index, (this.findCheaper(index, own) ?? own).id]
  }

  /** Records a visit. Returns false instead if one that stands for it has been recorded since the state was found. */
  tryVisit(state: AppState): boolean {
    const index = this.addRow(state)
    const own = this.getSpending(state.facts)
    if (this.findCheaper(index, own) !== undefined) return false
    this.visits[index] = [...(this.visits[index] ?? []), own]
    return true
  }

  forgetVisits(): void {
    this.visits.length = 0
  }

  /** Like `identifySolo`, but equal for the solo runs that the code can't tell apart. */
  identifySolo(state: AppState, name: string): string {
    const ids = [this.identifyTime(state.now)]
    for (const process of listCallTree(state, name)) this.addProcess(ids, process, state.now)
    this.addServers(ids, state, [])
    return `${findChannelSlot(name)} ${ids}`
  }

  /** Returns a key for the servers alone. */
  identifyServers({ servers, now }: AppState): string {
    return servers.map((server, i) => this.summarize(i, server, now)).join()
  }

  private findCheaper(index: number, own: Spending): Spending | undefined {
    return this.visits[index]?.find(({ amounts }) => amounts.every((n, i) => n <= own.amounts[i]!))
  }

  private addRow(state: AppState): number {
    const { now, facts, processes } = state
    const abandoned =
      state.abandoned.length < 2
        ? state.abandoned
        : state.abandoned.toSorted((a, b) => this.identifyAbandoned(a) - this.identifyAbandoned(b))
    const ids = [this.identifyTime(now), this.identifyFacts(facts), abandoned.length]
    for (const one of abandoned) ids.push(this.identifyAbandoned(one))
    this.addServers(ids, state, abandoned)
    for (const process of processes) this.addProcess(ids, process, now)
    this.row.fill(ids)
    return this.rows.add(this.row, -1)
  }

  /** Deadlines are rounded to multiples of `GRAIN_MS`, so the remainder always matters. */
  private identifyTime(now: number): number {
    return this.isRelative ? now % GRAIN_MS : this.intern(`at ${now}`)
  }

  private addServers(ids: number[], state: AppState, abandoned: readonly Abandoned[]): void {
    for (let i = 0; i < state.servers.length; i++) {
      const server = state.servers[i]!
      ids.push(this.summarize(i, server, state.now))
      for (const channel of server.connections) ids.push(this.identifyChannel(state, abandoned, i, channel))
    }
  }

  private addProcess(ids: number[], process: Process, now: number): void {
    const { snapshot, statuses, zone } = process
    ids.push(
      this.ids.get(process) ??
        this.remember(process, [
          snapshot.likeness,
          statuses.map((status) => isTimer(status) || status),
          zone,
        ]),
    )
    // It doesn't matter how long a lone timer has been overdue.
    for (const due of statuses)
      if (isTimer(due)) ids.push(statuses.length === 1 && due <= now ? 0 : this.intern(`in ${due - now}`))
  }

  /** In a summary, each connection appears as its position in `connections`. */
  private summarize(index: number, state: ServerState, now: number): number {
    const cached = this.model.servers[index]!
    const moment = cached.getMoment(state, now)
    const known = this.ids.get(moment)
    if (known !== undefined) return known
    const { server } = cached.backend
    const data = (server.reduction ?? server).summarize?.(state.data, EPOCH + now) ?? state.data
    const text = state.connections.reduce(
      (rest, channel, i) => rest.replaceAll(JSON.stringify(channel), `@${i}`),
      JSON.stringify(data),
    )
    // Without `storedTimes`, the scheduler's choice of times depends on these.
    const timing = this.isRelative
      ? ''
      : `${state === this.model.empty.servers[index]} ${moment.deadlines.map((at) => Math.floor(at / GRAIN_MS))}`
    const id = this.intern(`${text} ${timing}`)
    this.ids.set(moment, id)
    return id
  }

  /** A connection is the same to its process, however often that has restarted or reconnected. */
  private identifyChannel(
    state: AppState,
    abandoned: readonly Abandoned[],
    server: number,
    channel: string,
  ): number {
    if (isOrphan(channel)) return this.intern('orphan')
    const isOwn = (one: Abandoned): boolean => one.server === server && one.channel === channel
    if (state.abandoned.some(isOwn)) return this.intern(`abandoned ${abandoned.findIndex(isOwn)}`)
    for (const { snapshot } of state.processes) {
      const connection = findConnection(channel, snapshot.name)
      if (connection !== undefined)
        return this.ids.get(channel) ?? this.remember(channel, [snapshot.slot, stripReplacements(connection)])
    }
    return this.intern(channel)
  }

  /** Nobody gets the reply to a late call, so its sender matters only for the name of a callee. */
  private identifyAbandoned(abandoned: Abandoned): number {
    const { server, calls } = abandoned
    const hasCallee = this.model.app.servers[server]!.kind === 'service'
    return (
      this.ids.get(abandoned) ??
      this.remember(abandoned, [server, calls.map(({ command, actor }) => [command, hasCallee && actor])])
    )
  }

  /** The numbers of draws and of a worker's restarts only decide which random values come next. */
  private identifyFacts(facts: StateFacts): number {
    const known = this.ids.get(facts)
    if (known !== undefined) return known
    const { workers, merger } = this.model
    const isSeed = (key: string): boolean =>
      key.startsWith('draws ') || workers.some((worker) => key === `restarts ${worker}`)
    const isKept = ([key]: [string, unknown]): boolean =>
      !this.budgets.some((budget) => budget === key) && (merger.keepsDraws || !isSeed(key))
    return this.remember(facts, Object.entries(facts.values).filter(isKept).sort())
  }

  private getSpending(facts: StateFacts): Spending {
    let spending = this.spendings.get(facts)
    if (spending === undefined) {
      const amounts = this.budgets.map((key) => facts.count(key))
      spending = { id: this.intern(amounts.join()), amounts }
      this.spendings.set(facts, spending)
    }
    return spending
  }

  private remember(item: object | string, description: unknown): number {
    const id = this.intern(JSON.stringify(description))
    this.ids.set(item, id)
    return id
  }

  /** Ids begin at 1. */
  private intern(text: string): number {
    let id = this.texts.get(text)
    if (id === undefined) {
      id = this.texts.size + 1
      this.texts.set(text, id)
      this.textBytes += estimateBytes(text)
    }
    return id
  }
}
