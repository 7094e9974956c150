/** The small facts of a state, such as the faults so far and each request's result. Equal sets of facts are the same object. */
import type { FaultKind } from '../check/checkOptions.ts'
import type { Settlement } from '../process/values.ts'

export type Phase = 'setup' | 'race' | 'afterwards'

type FactValues = { readonly [kind in FaultKind]: number } & {
  readonly phase: Phase
  /** When the phase began, if the check needs to know. */
  readonly beganAt: number
  /** How far the clock moves each time that the application reads it. */
  readonly tickMs: number
  readonly problem: string
  readonly [request: `result ${string}`]: 'waiting' | 'running' | Settlement
  readonly [owner: `${'retries' | 'restarts' | 'draws' | 'spareRounds'} ${string}`]: number
}

type Counter = { [Key in keyof FactValues as FactValues[Key] extends number ? Key : never]: 0 }

export class StateFacts {
  readonly id: number
  /** The requests that have yet to start. */
  readonly waiting: readonly string[]
  /** Identifies the results so far. */
  readonly results: string
  private readonly next = new Map<string, Map<unknown, StateFacts>>()

  constructor(
    readonly values: Partial<FactValues> = {},
    private readonly all = new Map<string, StateFacts>(),
  ) {
    this.id = all.size
    const results = Object.entries(values).filter(([key]) => key.startsWith('result '))
    this.waiting = results.flatMap(([key, result]) =>
      result === 'waiting' ? key.slice('result '.length) : [],
    )
    this.results = results.join()
    all.set(identify(values), this)
  }

  get distinct(): number {
    return this.all.size
  }

  /** Returns undefined until the request has ended. */
  getResult(request: string): Settlement | undefined {
    const result = this.values[`result ${request}`]
    return result === 'waiting' || result === 'running' ? undefined : result
  }

  count(key: keyof Counter): number {
    return this.values[key] ?? 0
  }

  add(key: keyof Counter, amount = 1): StateFacts {
    return this.with(key, this.count(key) + amount)
  }

  with<Key extends keyof FactValues>(key: Key, value: FactValues[Key]): StateFacts {
    const byValue = this.next.get(key) ?? this.next.set(key, new Map()).get(key)!
    let facts = byValue.get(value)
    if (facts === undefined) {
      const values = { ...this.values, [key]: value }
      facts = this.all.get(identify(values)) ?? new StateFacts(values, this.all)
      byValue.set(value, facts)
    }
    return facts
  }
}

function identify(values: object): string {
  return JSON.stringify(values, Object.keys(values).sort())
}
