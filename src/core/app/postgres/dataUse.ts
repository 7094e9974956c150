/**
 * Records what the statements so far can tell about the data, so that `summarize.ts` may leave out the rest. It only
 * grows. `statementUse.ts` examines each statement, and the server reports whatever depends on values.
 */
import { ServerError } from '../simulatedServer.ts'
import { catchFailure } from '../sql/evaluationOrder.ts'
import type { Catalog, Column, Environment, Plan, Sequence, Table } from '../sql/plan.ts'
import type { Tuple } from '../sql/values/types.ts'
import type { Session } from './state.ts'
import { type Findings, isTime, StatementUse } from './statementUse.ts'

/** Far below the limit of any integer type, so that no hidden counter is about to overflow. */
const MAX_HIDDEN_NUMBER = 10_000

export class DataUse implements Findings {
  /** Grows whenever something is learned, which makes all earlier summaries too coarse. */
  version = 0
  /** The columns whose exact values matter. Of any other, a statement may still tell whether it is NULL. */
  readonly read = new Set<Column>()
  readonly readSequences = new Set<Sequence>()
  /** The times that ORDER BY sorts, and those that may get a value before `now()`. */
  readonly sorted = new Set<Column>()
  readonly backdated = new Set<Column>()
  /** For each time that is compared with `now()`, how many milliseconds after it a comparison changes its result. */
  readonly offsets = new Map<Column, Set<number>>()
  /** The columns that get a value from anything but their own sequence or `gen_random_uuid()`. */
  readonly supplied = new Set<Column>()

  /**
   * `clock`: the exact value of `now()` matters. `transactionTime`: it matters when an explicit transaction began.
   * `textOrder`: some statement sorts or matches text or UUIDs.
   */
  readonly flags = new Set<'clock' | 'transactionTime' | 'textOrder'>()
  /** By their texts. Those of the schema have none, and get a number. */
  readonly statements = new Map<string | number, StatementUse>()
  private readonly inTransaction = new Set<StatementUse>()
  /** How many milliseconds after `now()` the times lie that have been written to each column. */
  private readonly shifts = new Map<Column, Set<number>>()
  private examinedVersion = 0
  private readonly labels = new Map<Column, string>()

  constructor(catalog: Catalog) {
    for (const table of catalog.tables.values())
      for (const column of table.columns) this.labels.set(column, JSON.stringify([table.name, column.name]))
  }

  /** Names a column outside the server. */
  label(column: Column): string {
    return this.labels.get(column)!
  }

  learn<Item>(set: Set<Item>, item: Item): void {
    if (set.has(item)) return
    set.add(item)
    this.version++
  }

  /** Notes that code has looked at the columns with these labels, or at all columns. */
  readColumns(isChosen: (label: string) => boolean = () => true): void {
    for (const [column, label] of this.labels) if (isChosen(label)) this.learn(this.read, column)
    this.examineAll()
  }

  /** An error's detail shows the whole row. */
  readTable({ columns }: Table): void {
    for (const column of columns) this.learn(this.read, column)
    this.examineAll()
  }

  exposeClock(): void {
    this.learn(this.flags, 'clock')
  }

  /** Call this as a statement starts. */
  noteStatement(plan: Plan, session: Session, environment: Environment): void {
    const key = session.running!.text || this.statements.size
    let use = this.statements.get(key)
    if (use === undefined) {
      use = new StatementUse(this, plan, this.statements.size)
      this.statements.set(key, use)
      use.examine()
    }
    // SSI compares whole rows, and evaluates statements again at their own times.
    if (session.isolation === 'serializable') {
      this.readColumns()
      this.exposeClock()
    }
    if (session.isExplicit) this.inTransaction.add(use)
    for (const { column, measureOffset } of use.comparisons) {
      const offset = catchFailure(() => measureOffset(environment))
      if (offset === null || offset instanceof ServerError) continue
      this.learn(this.getOffsets(column), offset)
    }
    this.examineAll()
  }

  /**
   * Call this when an invariant sends a statement. It gets the rows only in the order of `compareRows`, which depends on
   * every column up to the end of the primary key. A single row of aggregates shows no order.
   */
  noteListing(text: string): void {
    const plan = this.statements.get(text)?.plan
    if (plan === undefined || plan.statement.query?.grouping?.keys.length === 0) return
    for (const { columns, uniqueIndexes } of plan.scans) {
      const key = uniqueIndexes.find(({ origin }) => origin === 'primaryKey')?.columns ?? [columns.length]
      for (const column of columns.slice(0, Math.max(...key) + 1)) this.learn(this.read, column)
    }
    this.examineAll()
  }

  /** Call this for each new version of a row. `timestamp` is the writer's `now()`. */
  noteWrite({ columns }: Table, before: Tuple | null, after: Tuple | null, timestamp: number): void {
    for (const [i, value] of after?.entries() ?? []) {
      const column = columns[i]!
      if (value === null || value === before?.[i] || this.read.has(column)) continue
      if (column.type.category === 'number' && Math.abs(Number(value)) > MAX_HIDDEN_NUMBER)
        this.learn(this.read, column)
      if (isTime(column)) this.noteShift(column, Number(value) - timestamp)
    }
    this.examineAll()
  }

  private noteShift(column: Column, shift: number): void {
    if (shift < 0) this.learn(this.backdated, column)
    if (Math.round(shift) === 0) return
    this.shifts.set(column, (this.shifts.get(column) ?? new Set<number>()).add(Math.round(shift)))
    this.compareShifts(column)
  }

  /** Where `now() + shift` sorts depends on when it is written, just as if `column < now() + shift` were tested. */
  private compareShifts(column: Column): void {
    if (!this.sorted.has(column) || this.read.has(column)) return
    for (const shift of this.shifts.get(column) ?? []) this.learn(this.getOffsets(column), -shift)
  }

  getOffsets(column: Column): Set<number> {
    if (!this.offsets.has(column)) {
      this.offsets.set(column, new Set([0]))
      this.version++
    }
    return this.offsets.get(column)!
  }

  /** Whether the column holds times that are sorted or compared with `now()`. */
  isCompared(column: Column): boolean {
    return this.sorted.has(column) || this.offsets.has(column)
  }

  /** Whatever is stored in a column matters once the column does, so one lesson may lead to others. */
  private examineAll(): void {
    while (this.examinedVersion !== this.version) {
      this.examinedVersion = this.version
      for (const use of this.statements.values()) use.examine()
      for (const column of this.sorted) this.compareShifts(column)
    }
    if (this.inTransaction.values().some(({ seesClock }) => seesClock))
      this.learn(this.flags, 'transactionTime')
  }
}
