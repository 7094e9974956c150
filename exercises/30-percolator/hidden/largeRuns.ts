/** Runs with long items, a long list and large timestamps. */
import type { Body, Json } from 'splitbrain/checks'
import {
  DOZENS,
  EDGES,
  LARGE_NUMBERS,
  type LargeRun,
  LONG_STRINGS,
  lengthen,
  MANY_ITEMS,
  playLarge,
} from '../../shared/largeInputs.ts'
import { rules } from './rules.ts'
import { specification } from './specification.ts'

const PROGRAM = { self: 'ann', peers: ['oracle', 'x', 'y'], config: { oracle: 'oracle', patienceMs: 1000 } }
const ANSWER_MS = 5000

/** Plays the oracle and the rows for a program that runs alone. They answer each message after a millisecond. */
class Servers {
  /** The oracle's latest timestamp. */
  time = 0
  private readonly rows = new Map<string, { version: number; content: Json }>()
  private readonly items: { [row: string]: string[] } = { x: [], y: [] }
  private read = 0

  constructor(private readonly run: LargeRun) {}

  add(item: string, rows: readonly string[]): void {
    this.request({ type: 'add', item, rows })
    this.run.expect({ type: 'add_ok' }, this.run.find({ type: 'refused' }) ? rules.refuse : rules.reply)
    for (const row of rows) this.items[row]!.push(item)
  }

  /** Requires that a `show` returns every item so far. */
  show(): void {
    this.request({ type: 'show', rows: ['x', 'y'] })
    const { values } = this.run.expect<{ values: Json }>({ type: 'show_ok' }, rules.reply)
    this.run.expectFields(
      { type: 'show_ok', values: sortLists(values) },
      { values: sortLists(this.items) },
      rules.truth,
    )
  }

  /** Runs until the program has replied, and has sent nothing that is still unanswered. */
  private request(body: Body): void {
    const { run } = this
    const untilMs = run.receive('user', body).trial.now + ANSWER_MS
    let hasReplied = false
    while ((!hasReplied || this.read < run.effects.length) && run.trial.now <= untilMs) {
      const effects = run.wait(1).effects.slice(this.read)
      this.read += effects.length
      for (const { to, body: sent } of effects) {
        if (to === 'user') hasReplied = true
        else this.answer(to!, sent)
      }
    }
  }

  private answer(to: string, { type, id = null, version, content = null }: Body): void {
    if (type === 'time') return void this.run.trial.deliver(to, { type: 'time_ok', id, time: ++this.time })
    const row = this.rows.get(to) ?? { version: 0, content: null }
    const isWritten = type === 'write' && version === row.version
    this.rows.set(to, isWritten ? { version: row.version + 1, content } : row)
    this.run.trial.deliver(to, { type: 'row', id, ...this.rows.get(to) })
  }
}

function sortLists(values: Json): Json {
  const lists = Object.entries(values ?? {})
  return Object.fromEntries(
    lists.map(([row, items]) => [row, Array.isArray(items) ? items.toSorted() : items]),
  )
}

export function expectRulesAtScale(): void {
  playLarge(LONG_STRINGS, specification, PROGRAM, (run) => {
    const servers = new Servers(run)
    servers.add(lengthen('A'), ['x', 'y'])
    servers.add(lengthen('B'), ['x'])
    servers.show()
  })
  playLarge(LARGE_NUMBERS, specification, PROGRAM, (run) => {
    const servers = new Servers(run)
    for (const edge of EDGES) {
      servers.time = Math.max(servers.time, edge - 1)
      servers.add(`o${edge}`, ['x', 'y'])
      servers.add(`p${edge}`, ['y'])
      servers.show()
    }
  })
  playLarge(MANY_ITEMS, specification, PROGRAM, (run) => {
    const servers = new Servers(run)
    for (let n = 1; n <= DOZENS; n++) servers.add(`o${n}`, ['x'])
    servers.show()
  })
}
