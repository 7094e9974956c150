/** Interns the part of a global state that belongs to no process or server: its counters and its requests' results. */
import type { FaultKind } from '../check/checkOptions.ts'
import type { Settlement } from '../process/values.ts'

/** The check's `setup` runs without faults, then its requests race, and then those of `afterwards`. */
export type Phase = 'setup' | 'race' | 'afterwards'

/** A fact that is missing hasn't been decided yet, or is a count of 0. Each `FaultKind` counts the faults so far. */
type FactValues = { readonly [kind in FaultKind]: number } & {
  readonly phase: Phase
  /** When the phase began. It is 0 unless the check has `startWithinMs`, so that it distinguishes no states in vain. */
  readonly beganAt: number
  /** Set in a run that doesn't begin at midnight. */
  readonly beginsLate: true
  /** How far the clock moves each time that the application reads it: 1 or 0, chosen at the first reading of a run. */
  readonly tickMs: number
  /** Set once a `console.assert` has failed. */
  readonly hasFailedAssertion: boolean
  /** The end to which a run's jitter leans, as an index that is chosen at its first draw. */
  readonly randomBias: number
  /** The processes that haven't moved since a pause, one name in each line. */
  readonly stillPaused: string
  /** The message of `AppState.problem`. */
  readonly problem: string
  readonly [request: `result ${string}`]: 'waiting' | 'running' | Settlement
  /** How often a request's client has submitted it again. */
  readonly [request: `retries ${string}`]: number
  /** The number of earlier processes in a slot. */
  readonly [slot: `restarts ${string}`]: number
  /** The number of rounds that a slot's loop has run although the run didn't need them. */
  readonly [slot: `spareRounds ${string}`]: number
  /** How often a slot's intervals have overtaken something, under `stoppedClock`. */
  readonly [slot: `ticks ${string}`]: number
  /** The number of random values that a process has drawn, which determines its next one. */
  readonly [process: `draws ${string}`]: number
} & ScriptFacts

/** The progress of a scripted stage (`script.ts`). */
interface ScriptFacts {
  /** Whether the outage is under way. */
  readonly isDown: boolean
  /** The process that has paused, when it resumes at the latest, and how many calls the others have made meanwhile. */
  readonly stalled: string
  readonly stallEndsAt: number
  readonly stallCalls: number
  /** Identifies the state before the workers' latest rounds, and counts the rounds in a row that have left it as it was. */
  readonly lastRound: string
  readonly idleRounds: number
  /** Whether a worker has had its round since time last passed for the workers. */
  readonly [slot: `hasRun ${string}`]: boolean
}

type CounterKey = keyof { [Key in keyof FactValues as FactValues[Key] extends number ? Key : never]: 0 }

const RESULT_PREFIX = 'result '

/** An immutable set of facts. Two with equal values are the same object, if they derive from the same empty one. */
export class StateFacts {
  readonly id: number
  /** The requests that have been submitted, and have yet to start. */
  readonly waiting: readonly string[]
  /** A key that differs whenever the requests' results do. */
  readonly results: string
  /** Caches `with`, by its key and then its value. */
  private readonly successors = new Map<string, Map<unknown, StateFacts>>()

  constructor(
    readonly values: Partial<FactValues> = {},
    /** The table that all related sets share. */
    private readonly interned = new Map<string, StateFacts>(),
  ) {
    this.id = interned.size
    const results = Object.entries(values).filter(([key]) => key.startsWith(RESULT_PREFIX))
    this.waiting = results.flatMap(([key, result]) =>
      result === 'waiting' ? key.slice(RESULT_PREFIX.length) : [],
    )
    this.results = results.join()
    interned.set(identify(values), this)
  }

  /** The number of related sets that exist so far. */
  get distinct(): number {
    return this.interned.size
  }

  /** Returns undefined until the request has ended. */
  getResult(request: string): Settlement | undefined {
    const result = this.values[`result ${request}`]
    return result === 'waiting' || result === 'running' ? undefined : result
  }

  count(key: CounterKey): number {
    return this.values[key] ?? 0
  }

  add(key: CounterKey, amount = 1): StateFacts {
    return this.with(key, this.count(key) + amount)
  }

  with<Key extends keyof FactValues>(key: Key, value: FactValues[Key]): StateFacts {
    const byValue = this.successors.get(key) ?? this.successors.set(key, new Map()).get(key)!
    let facts = byValue.get(value)
    if (facts === undefined) {
      const values = { ...this.values, [key]: value }
      facts = this.interned.get(identify(values)) ?? new StateFacts(values, this.interned)
      byValue.set(value, facts)
    }
    return facts
  }
}

function identify(values: object): string {
  return JSON.stringify(values, Object.keys(values).sort())
}
