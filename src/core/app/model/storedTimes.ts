/**
 * Lists the deadlines of a model with the observable `storedTimes`, whose code sees time only through TTLs and comparisons
 * of a column with `now()`. The servers then know every deadline, so no trial has to search for one.
 */
import { push } from '../../base/collections.ts'
import { EPOCH } from '../process/program.ts'
import type { CachedServer, ServerState } from './cachedServer.ts'

/** The part of `AppModel` that knows the stored times. */
export interface ServerModel {
  readonly servers: readonly CachedServer[]
  readonly observables: Set<string>
}

const DUE = 'due '

/** The statements' comparisons become observables too, so that a path replays on a fresh model. */
export function setStoredTimes({ observables, servers }: ServerModel, isOn: boolean): void {
  for (const one of observables) if (one === 'storedTimes' || one.startsWith(DUE)) observables.delete(one)
  if (!isOn) return
  observables.add('storedTimes')
  for (const [server, { backend }] of servers.entries())
    for (const [label, offsets] of backend.server.reduction?.listOffsets() ?? [])
      for (const offset of offsets) observables.add(`${DUE}${JSON.stringify([server, label, offset])}`)
}

/** Tells whether some deadlines come from comparisons in SQL. They count even while no running code would notice them. */
export function hasComparedTimes({ observables }: ServerModel): boolean {
  return [...observables].some((one) => one.startsWith(DUE))
}

export class StoredTimes {
  private readonly offsets: Map<string, number[]>[]
  private readonly cache = new Map<object, readonly number[]>()

  constructor(private readonly model: ServerModel) {
    this.offsets = model.servers.map(() => new Map())
    for (const one of model.observables) {
      if (!one.startsWith(DUE)) continue
      const [server, label, offset] = JSON.parse(one.slice(DUE.length)) as [number, string, number]
      push(this.offsets[server]!, label, offset)
    }
  }

  /** Returns the last millisecond before each of a server's deadlines. */
  list(server: number, state: ServerState, now: number): readonly number[] {
    const cached = this.model.servers[server]!
    const moment = cached.getMoment(state, now)
    const { reduction } = cached.backend.server
    if (reduction === undefined) return moment.deadlines
    let times = this.cache.get(moment)
    if (times === undefined) {
      times = reduction
        .listDueTimes(state.data, EPOCH + now, this.offsets[server]!)
        .map((time) => time - EPOCH)
      this.cache.set(moment, times)
    }
    return times
  }
}
