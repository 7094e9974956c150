/** The small facts of a state, such as the faults so far and each request's result. Equal ledgers are the same object. */
import type { FaultKind } from '../check/checkOptions.ts'
import type { Settlement } from '../process/values.ts'

export type Phase = 'setup' | 'race' | 'afterwards'

type Facts = { readonly [kind in FaultKind]: number } & {
  readonly phase: Phase
  /** When the phase began, if the check needs to know. */
  readonly beganAt: number
  /** How far the clock moves each time that the application reads it. */
  readonly tickMs: number
  readonly problem: string
  readonly [request: `result ${string}`]: 'waiting' | 'running' | Settlement
  readonly [owner: `${'retries' | 'restarts' | 'draws' | 'spareRounds'} ${string}`]: number
}

type Counter = { [Key in keyof Facts as Facts[Key] extends number ? Key : never]: 0 }

export class Ledger {
  readonly id: number
  /** The requests that have yet to start. */
  readonly waiting: readonly string[]
  /** Identifies the results so far. */
  readonly results: string
  private readonly next = new Map<string, Map<unknown, Ledger>>()

  constructor(
    readonly facts: Partial<Facts> = {},
    private readonly all = new Map<string, Ledger>(),
  ) {
    this.id = all.size
    const results = Object.entries(facts).filter(([key]) => key.startsWith('result '))
    this.waiting = results.flatMap(([key, result]) =>
      result === 'waiting' ? key.slice('result '.length) : [],
    )
    this.results = results.join()
    all.set(identify(facts), this)
  }

  get distinct(): number {
    return this.all.size
  }

  /** Returns undefined until the request has ended. */
  getResult(request: string): Settlement | undefined {
    const result = this.facts[`result ${request}`]
    return result === 'waiting' || result === 'running' ? undefined : result
  }

  count(key: keyof Counter): number {
    return this.facts[key] ?? 0
  }

  add(key: keyof Counter, amount = 1): Ledger {
    return this.with(key, this.count(key) + amount)
  }

  with<Key extends keyof Facts>(key: Key, value: Facts[Key]): Ledger {
    const byValue = this.next.get(key) ?? this.next.set(key, new Map()).get(key)!
    let ledger = byValue.get(value)
    if (ledger === undefined) {
      const facts = { ...this.facts, [key]: value }
      ledger = this.all.get(identify(facts)) ?? new Ledger(facts, this.all)
      byValue.set(value, ledger)
    }
    return ledger
  }
}

function identify(facts: object): string {
  return JSON.stringify(facts, Object.keys(facts).sort())
}
