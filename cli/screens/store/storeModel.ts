/** Observes a cluster of real processes for its screen. */
import { t } from '../../../src/core/base/text/language.ts'
import type { Tone } from '../../../src/core/base/views/view.ts'
import {
  type Cluster,
  type ClusterEvent,
  describe,
  type Member,
  moveShard,
} from '../../../src/systems/runtime/index.ts'
import { Store } from '../../hooks/store.ts'
import type { ServerRow, StoreEvent } from '../../lines/store/storePage.ts'

const FRAME_MS = 250
/** Rates are averaged over this many frames. */
const WINDOW = 4
const STUCK_MS = 2000
const MAX_EVENTS = 200

const TONES: { readonly [kind in ClusterEvent['kind']]: Tone } = {
  started: 'plain',
  resumed: 'plain',
  rejoined: 'plain',
  answers: 'lead',
  killed: 'fault',
  paused: 'fault',
  cut: 'fault',
  stopped: 'bad',
  printed: 'dim',
}

interface Sample {
  readonly atMs: number
  readonly statuses: readonly Member['status'][]
}

export class StoreModel extends Store {
  readonly events: StoreEvent[] = []
  /** The latest known owner of each shard, and the destination of each that this screen is moving. */
  owners: readonly (number | null)[] = []
  readonly moving = new Map<number, number>()
  readonly #samples: Sample[] = []
  readonly #timer = setInterval(() => this.#sample(), FRAME_MS)
  readonly #startMs = performance.now()

  constructor(readonly cluster: Cluster) {
    super()
    this.owners = cluster.owners
    cluster.subscribe((event) => {
      this.#note(describe(event), TONES[event.kind])
      // A store may print thousands of lines a second, so those wait for the next frame.
      if (event.kind !== 'printed') this.changed()
    })
  }

  get servers(): ServerRow[] {
    return this.cluster.members.map((member, i) => {
      const { name, port, pid, state, status, failure } = member
      return {
        name,
        port,
        pid,
        state,
        status,
        failure,
        isCutOff: this.cluster.cutOff.has(member),
        isStuck: member.silentMs > STUCK_MS,
        isSpare:
          this.owners.length > 0 &&
          this.owners.every((owner) => owner !== null && owner !== this.cluster.groupOf(member)),
        operationsPerSecond: this.#rate(i, 'operations'),
        syncsPerSecond: this.#rate(i, 'syncs'),
      }
    })
  }

  async move(shard: number, group: number): Promise<void> {
    this.moving.set(shard, group)
    this.changed()
    const why = await moveShard(this.cluster, shard, group)
    if (why !== null) this.#note(t('the move of shard {shard} has no result: {why}', { shard, why }), 'bad')
    // The servers report the new owner with their next status.
    setTimeout(() => this.moving.delete(shard), 2 * FRAME_MS).unref()
  }

  close(): void {
    clearInterval(this.#timer)
  }

  #note(text: string, tone: Tone): void {
    this.events.push({ seconds: (performance.now() - this.#startMs) / 1000, text, tone })
    if (this.events.length > MAX_EVENTS) this.events.shift()
  }

  #sample(): void {
    this.owners = this.cluster.owners.map((group, shard) => {
      const before = this.owners[shard] ?? null
      if (group !== null && before !== null && group !== before)
        this.#note(t('shard {shard} has moved to group {group}', { shard, group }), 'good')
      return group ?? before
    })
    this.#samples.push({
      atMs: performance.now(),
      statuses: this.cluster.members.map(({ status }) => status),
    })
    if (this.#samples.length > WINDOW + 1) this.#samples.shift()
    this.changed()
  }

  #rate(server: number, field: 'operations' | 'syncs'): number {
    const [first, last] = [this.#samples[0], this.#samples.at(-1)]
    if (first === undefined || last === undefined || first === last) return 0
    const [before, after] = [first, last].map(({ statuses }) => statuses[server]?.[field] ?? 0)
    return Math.max(0, Math.round((1000 * (after! - before!)) / (last.atMs - first.atMs)))
  }
}
