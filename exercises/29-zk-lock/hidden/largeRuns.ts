/** Runs with long values, many puts, many other znodes, large numbers and a long session timeout. */
import type { Body, Json, TaskRule } from 'splitbrain/checks'
import {
  EDGES,
  HUNDREDS,
  LARGE_NUMBERS,
  type LargeRun,
  LONG_DURATIONS,
  LONG_STRINGS,
  lengthen,
  MANY,
  MANY_ITEMS,
  MONTH_MS,
  playLarge,
  repeat,
} from '../../shared/largeInputs.ts'
import { rules } from './rules.ts'
import { specification } from './specification.ts'

/** The time within which a worker has to answer another put. */
const RECOVERY_MS = 5000

function identify(sessionMs = 1000) {
  return { self: 'a1', peers: ['zk', 'store'], config: { service: 'zk', store: 'store', sessionMs } }
}

/** Plays zk and the store, which answer each message after a millisecond. No session expires. */
class Servers {
  /** The type of the next message to lose, if any. */
  losesNext: string | null = null
  /** The znodes of other workers, oldest first. They all precede those of the answer. */
  private readonly others: number[]
  private readonly own = new Map<Json | undefined, number>()
  private readonly watched = new Set<number>()
  private readonly written = new Map<number, Json | undefined>()
  private readonly answered = new Set<string>()
  private nextNumber: number
  private read = 0

  constructor(
    private readonly run: LargeRun,
    firstNumber = 1,
    others = 0,
  ) {
    this.others = repeat(others, (n) => firstNumber + n - 1)
    this.nextNumber = firstNumber + others
  }

  /** Sends a put for each value. The other workers leave, the oldest last, and then every value must be written. */
  serve(values: readonly string[], withinMs = RECOVERY_MS, rule: TaskRule = rules.recover): void {
    const { run } = this
    run.receiveAll(values.map((value, i) => [`c${i + 1}`, { type: 'put', value }]))
    for (const kept of this.others.length > 0 ? [1, 0] : []) {
      run.forbid({ type: 'write' }, rules.turn, () => repeat(20, () => this.step()))
      for (const number of this.others.splice(kept)) this.notify(number)
    }
    for (
      let untilMs = run.trial.now + withinMs;
      this.answered.size < values.length && run.trial.now <= untilMs;
    ) {
      const before = this.answered.size
      this.step()
      if (this.answered.size > before) untilMs = run.trial.now + withinMs
    }
    const written = new Set(this.written.values())
    for (const [i, value] of values.entries()) {
      run.expect({ type: 'put_ok', to: `c${i + 1}` }, rule)
      if (!written.has(value)) run.expect({ type: 'write', to: 'store', value }, rules.value)
    }
  }

  private step(): void {
    const effects = this.run.wait(this.run.effects.length > this.read ? 1 : 10).effects.slice(this.read)
    this.read += effects.length
    for (const { to, body } of effects) {
      if (body.type === this.losesNext) this.losesNext = null
      else if (body.type === 'put_ok') this.answered.add(to!)
      else this.answer(body)
    }
  }

  private answer({ type, id, number, token, value }: Body): void {
    const { trial } = this.run
    const numbers = [...this.own.values(), ...this.others.toReversed()]
    if (type === 'create') {
      if (!this.own.has(id)) this.own.set(id, this.nextNumber++)
      trial.deliver('zk', { type: 'created', id: id!, number: this.own.get(id)! })
    } else if (type === 'list') {
      trial.deliver('zk', { type: 'nodes', numbers })
    } else if (type === 'watch') {
      if (this.others.includes(Number(number)))
        this.run.expectFields({ type, number: number! }, { number: this.others.at(-1) }, rules.watch)
      this.watched.add(Number(number))
      if (!numbers.includes(Number(number))) this.notify(Number(number))
    } else if (type === 'remove') {
      for (const [key, one] of this.own) if (one === number) this.own.delete(key)
      trial.deliver('zk', { type: 'removed', number: number! })
      this.notify(Number(number))
    } else if (type === 'write' && !this.written.has(Number(token))) {
      this.run.expectFields({ type, token: token! }, { token: Math.min(...numbers) }, rules.turn)
      this.written.set(Number(token), value)
      trial.deliver('store', { type: 'written', token: token! })
    }
  }

  private notify(number: number): void {
    if (this.watched.delete(number)) this.run.trial.deliver('zk', { type: 'gone', number })
  }
}

export function expectRulesAtScale(): void {
  playLarge(LONG_STRINGS, specification, identify(), (run) =>
    new Servers(run).serve(['A', 'B'].map(lengthen)),
  )
  playLarge(MANY_ITEMS, specification, identify(), (run) =>
    new Servers(run).serve(repeat(HUNDREDS, (n) => `v${n}`)),
  )
  playLarge(MANY_ITEMS, specification, identify(), (run) => new Servers(run, 1, MANY).serve(['A']))
  for (const edge of EDGES)
    playLarge(LARGE_NUMBERS, specification, identify(), (run) => new Servers(run, edge, 2).serve(['A', 'B']))
  for (const lost of ['create', 'list', 'write'])
    playLarge(LONG_DURATIONS, specification, identify(MONTH_MS), (run) => {
      const servers = new Servers(run)
      servers.losesNext = lost
      servers.serve(['A'], 2000, rules.oneLoss)
    })
}
