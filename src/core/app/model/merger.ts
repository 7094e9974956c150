/**
 * Lets a large search merge the states that the code can't tell apart. It hides whatever no code has looked at so far, and
 * starts the search again as soon as some code does. `stateKeys.ts` identifies the states, and the README has the design.
 */

import type { Check } from '../check/readCheck.ts'
import type { QueryResult } from '../postgres/workingCopy.ts'
import { CLOCK_LABEL } from '../process/hiddenValues.ts'
import type { Call, Effects, Program } from '../process/program.ts'
import { HIDDEN_DATE, HIDDEN_FIELD, isRejection, type Settlement, stripOutcome } from '../process/values.ts'
import type { Reduction } from '../simulatedServer.ts'
import type { AppState } from './state.ts'
import { type ServerModel, setStoredTimes } from './storedTimes.ts'

/** The part of `AppModel` that merging needs. */
interface MergedModel extends ServerModel {
  readonly app: { readonly program: Program }
  readonly check: Check
  readonly workers: readonly string[]
  readonly isTimed: boolean
  refine(): never
}

/** `stateKeys.ts` has the implementation. */
export interface MergedKeys {
  readonly bytes: number
  listIds(state: AppState): number[]
  tryVisit(state: AppState): boolean
  forgetVisits(): void
  identifySolo(state: AppState, name: string): string
  identifyServers(state: AppState): string
}

export class Merger {
  /** Whether the model's searches merge states. */
  isOn = false
  /** Set while such a search runs. Outside of one, as in a replay, nothing is hidden. */
  keys: MergedKeys | null = null
  /** Whether the code does more with a random value than to store it and test it for equality. */
  seesRandom = false
  private hasDrawn = false
  private isAbandoned = false
  /** Whether the code can see the time in another way than through TTLs and comparisons with `now()`. */
  private seesTime = false
  /** The `version` with which the running search began. */
  private startVersion = 0
  private readonly replies = new Map<Call, Map<Settlement, Settlement>>()

  constructor(private readonly model: MergedModel) {}

  /** Whether `new Date()` returns a stand-in. */
  get hidesClock(): boolean {
    return this.keys !== null && this.model.observables.has('storedTimes')
  }

  /** Whether it matters which random values come next. */
  get keepsDraws(): boolean {
    return (
      this.hasDrawn &&
      (this.seesRandom || this.model.servers.some((_, i) => this.findReduction(i)?.ordersText()))
    )
  }

  /** Grows whenever the code turns out to look at more. */
  private get version(): number {
    let version = Number(this.seesTime) + Number(this.keepsDraws)
    for (const { backend } of this.model.servers) version += backend.server.reduction?.getVersion() ?? 0
    return version
  }

  /** Call this as a search begins, and `end` when it is over. `isDue` turns merging on. */
  begin(isDue: boolean, createKeys: () => MergedKeys): void {
    const { model } = this
    this.isOn = !this.isAbandoned && (this.isOn || isDue)
    // A descriptor tells a hidden field from a real one, without touching it.
    if (this.isOn && model.app.program.sites.some(({ readsDescriptors }) => readsDescriptors))
      this.revealColumns()
    const { faults, startWithinMs } = model.check
    // A pause may end at a time that isn't stored yet.
    const hasOnlyStoredTimes =
      !this.seesTime &&
      faults.pauses === 0 &&
      startWithinMs === null &&
      !model.servers.some(({ backend }) => backend.server.reduction?.isClockExposed())
    setStoredTimes(model, this.isOn && hasOnlyStoredTimes)
    this.startVersion = this.version
    this.replies.clear()
    this.keys = this.isOn ? createKeys() : null
  }

  end(): void {
    this.keys = null
  }

  /** Throws `ModelRefined` if merging is due, or if the code has looked at something that is hidden. */
  requireCurrent(isDue: boolean): void {
    if (this.isOn ? this.version === this.startVersion : !isDue || !this.canHelp()) return
    this.isOn = true
    this.model.refine()
  }

  /** Starts the search again, and never merges again. */
  abandon(): never {
    this.isAbandoned = true
    return this.model.refine()
  }

  exposeTime(): void {
    this.seesTime = true
  }

  /** Makes every column count as read. */
  revealColumns(): void {
    for (const { backend } of this.model.servers) backend.server.reduction?.reveal()
  }

  /** Call this before an edge is used, because code that has looked at a stand-in does nothing meaningful. */
  noteEdge({ openedLabels, draws, randomSites }: Effects): void {
    this.hasDrawn ||= draws > 0
    // `randomIds.ts` would notice this too, but only after a whole search.
    this.seesRandom ||= randomSites.length > 0
    if (openedLabels.length === 0) return
    for (const label of openedLabels) this.reveal(label)
    this.model.refine()
  }

  /** Call this once a simulated server has begun a call. A hidden date may only be stored in a column that nobody reads. */
  noteCall({ server, command, actor }: Call): void {
    const { always, atEnd } = this.model.check
    if (this.keys !== null && (always.includes(actor) || atEnd.includes(actor)))
      this.findReduction(server)?.noteListing(JSON.parse(command)[1])
    if (this.keys === null || !command.includes(HIDDEN_DATE)) return
    const reduction = this.findReduction(server)
    const [, text, values] = JSON.parse(command) as [string, string, unknown[]]
    const isUnread = (tag: { value: string }, index: number): boolean =>
      index >= 0 && tag.value === CLOCK_LABEL && !reduction!.readsParameter(text, index)
    const stored = reduction === undefined ? [] : values.filter((one, i) => isHidden(one) && isUnread(one, i))
    const labels: string[] = []
    JSON.parse(command, (_, value) => {
      if (isHidden(value)) labels.push(value.value)
      return value
    })
    if (labels.length === stored.length) return
    for (const label of labels) this.reveal(label)
    this.model.refine()
  }

  /** Returns a reply as its process gets it, without the values of the columns that nobody has read. */
  hideFields(call: Call, reply: Settlement): Settlement {
    const reduction = this.keys === null ? undefined : this.findReduction(call.server)
    if (reduction === undefined) return reply
    const known = this.replies.get(call) ?? this.replies.set(call, new Map()).get(call)!
    return known.get(reply) ?? known.set(reply, hideFields(reduction, call, reply)).get(reply)!
  }

  private canHelp(): boolean {
    const { isTimed, workers, servers } = this.model
    return (
      !this.isAbandoned && (isTimed || workers.length > 0 || servers.some((_, i) => this.findReduction(i)))
    )
  }

  private reveal(label: string): void {
    if (label === CLOCK_LABEL) this.exposeTime()
    else for (const { backend } of this.model.servers) backend.server.reduction?.reveal(label)
  }

  private findReduction(server: number): Reduction<unknown> | undefined {
    return this.model.servers[server]!.backend.server.reduction
  }
}

function isHidden(value: unknown): value is { readonly value: string } {
  return Object(value).$ === HIDDEN_DATE
}

function hideFields(reduction: Reduction<unknown>, { command }: Call, reply: Settlement): Settlement {
  const result: QueryResult | null = isRejection(reply) ? null : JSON.parse(stripOutcome(reply))
  if (result === null || result.rows.length === 0) return reply
  const fields = reduction.listHiddenFields(JSON.parse(command)[1])
  // These rows aren't plain objects with a field for each column.
  if (result.byPosition !== undefined || '$' in result.rows[0]!) {
    for (const { label } of fields) reduction.reveal(label)
    return reply
  }
  const hide = (row: QueryResult['rows'][number]): object => {
    const hidden = fields.flatMap(({ name, label, category }) => {
      // A summary keeps SQL's NULL, but not JSON's null, which looks the same here.
      if (row[name] === null && category !== 'jsonb') return []
      return [[name, { $: category === 'time' ? HIDDEN_DATE : HIDDEN_FIELD, value: label }]]
    })
    return { ...row, ...Object.fromEntries(hidden) }
  }
  return `+${JSON.stringify({ ...result, rows: result.rows.map(hide) })}`
}
