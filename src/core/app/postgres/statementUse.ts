/**
 * Works out what one statement can tell about the data. Only a few forms are known to reveal less than a value. Anything
 * else counts as reading all of its operands, so a new kind of expression costs states, and never a verdict.
 */
import { isVolatile } from '../sql/compile/expressionTree.ts'
import { NOW } from '../sql/compile/functions.ts'
import { listClauses } from '../sql/compile/statement.ts'
import type {
  Assignment,
  Column,
  Environment,
  Expression,
  Insert,
  Plan,
  Sequence,
  Table,
} from '../sql/plan.ts'

/** The part of `DataUse` to which a statement adds. */
export interface Findings {
  readonly read: Set<Column>
  readonly readSequences: Set<Sequence>
  readonly sorted: Set<Column>
  readonly supplied: Set<Column>
  readonly flags: Set<'clock' | 'transactionTime' | 'textOrder'>
  learn<Item>(set: Set<Item>, item: Item): void
  exposeClock(): void
  getOffsets(column: Column): Set<number>
  isCompared(column: Column): boolean
}

/** A comparison of a column with `now()`, give or take constant intervals. */
interface TimeComparison {
  readonly column: Column
  /** Returns how long after the column's time the result changes, or null if an interval is NULL. */
  measureOffset(environment: Environment): number | null
}

/** A part of a sum of times and intervals. */
interface Term {
  readonly value: Expression
  readonly sign: number
}

/** The operators that treat any two distinct ids alike. */
const IGNORES_DIGITS =
  /^(?:=|<>|IN|ANY|IS null|NOT DISTINCT|NULLIF|COALESCE|CASE|CAST|EXISTS|SELECT|AGGREGATE count|->|\|\|)/

export class StatementUse {
  /** The table in each slot that the statement scans. */
  readonly sources = new Map<number, Table>()
  comparisons: TimeComparison[] = []
  /** Whether it calls `now()` at all, and whether that or a serial number can have any effect. */
  usesClock = false
  seesClock = false
  seesSerial = false

  /** Such as `$2`. Any other parameter is only stored in a column that nobody reads. */
  readonly readParameters = new Set<string>()
  private tables: ReadonlyMap<number, Table>

  constructor(
    private readonly data: Findings,
    readonly plan: Plan,
    readonly id: number,
  ) {
    for (const { slot, relation } of plan.queries.flatMap(({ sources }) => sources))
      if (!('sources' in relation)) this.sources.set(slot, relation)
    const { statement } = plan
    const tables = new Map(this.sources)
    if (statement.command === 'INSERT')
      for (const slot of [statement.slot, statement.upsert?.excludedSlot ?? statement.slot])
        tables.set(slot, statement.table)
    this.tables = tables
  }

  /** Returns the column that an output merely returns, unless its value is known to matter. */
  findHidden(output: Expression): Column | undefined {
    const column = this.findColumn(output)
    return column && !this.data.read.has(column) ? column : undefined
  }

  /** Adds to the server's `DataUse`. It must run again whenever that has grown. */
  examine(): void {
    const { statement, queries } = this.plan
    this.comparisons = []
    if (statement.command === 'INSERT') this.examineInsert(statement)
    else if (statement.command !== 'SELECT') this.examineAssignments(statement.table, statement.assignments)
    if (statement.command !== 'SELECT') this.examineConstraints(statement.table)

    // The application reports which of the returned columns it looks at.
    const isReturned = statement.command !== 'SELECT' || (!statement.query.isDistinct && !statement.advisory)
    for (const { value } of statement.outputs) if (!isReturned || !this.findColumn(value)) this.read(value)
    for (const query of queries) {
      if (query.outputs !== statement.outputs) for (const { value } of query.outputs) this.read(value)
      for (const clause of listClauses({ ...query, order: [] })) this.read(clause)
      for (const { value } of query.order ?? []) {
        if (isText(value)) this.data.learn(this.data.flags, 'textOrder')
        const column = isTime(value) ? this.findColumn(value) : undefined
        if (column === undefined) this.read(value)
        else this.data.learn(this.data.sorted, column)
      }
    }
  }

  private examineInsert({ table, rows, query, upsert }: Insert): void {
    // With a query, the slot of the new row holds that query's result instead.
    this.withTables(query === null ? this.tables : this.sources, () => {
      for (const row of rows) for (const [i, value] of row.entries()) this.store(table.columns[i]!, value)
    })
    this.examineAssignments(table, upsert?.assignments ?? [])
    this.read(upsert?.where ?? null)
  }

  private examineAssignments({ columns }: Table, assignments: readonly Assignment[]): void {
    for (const { column, value } of assignments) this.store(columns[column]!, value)
  }

  /** A key that is always freshly generated conflicts with nothing, so its index doesn't read it. */
  private examineConstraints(table: Table): void {
    const { data } = this
    this.withTables(new Map([[0, table]]), () => {
      for (const { condition } of table.checks) this.read(condition)
      for (const { keys, predicate } of table.uniqueIndexes) {
        this.read(predicate)
        for (const key of keys) {
          const column = this.findColumn(key)
          if (column === undefined || data.supplied.has(column)) this.read(key)
        }
      }
    })
    for (const { foreignKey } of table.foreignKeyEnds)
      for (const end of [foreignKey.parent, foreignKey.child])
        data.learn(data.read, end.table.columns[end.column]!)
  }

  private withTables(tables: ReadonlyMap<number, Table>, work: () => void): void {
    const own = this.tables
    this.tables = tables
    work()
    this.tables = own
  }

  private store(column: Column, value: Expression): void {
    const { data } = this
    const isGenerated =
      value === column.initial && isVolatile(dropCasts(value)) && dropCasts(value).operands.length === 0
    if (!isGenerated) data.learn(data.supplied, column)
    if (data.read.has(column)) return this.read(value)
    // The number that it draws shows through any other use of the sequence.
    const { sequence } = dropCasts(value)
    if (sequence !== undefined && data.readSequences.has(sequence)) this.read(value)
    // A `numeric` may overflow long before `MAX_HIDDEN_NUMBER`.
    if (isGenerated && column.type.name === 'numeric') this.read(value)
    if (isGenerated) return
    if (isTime(column)) return this.storeTime(column, value)
    const [own, step] = value.operands
    const isCounting =
      value.operator === '+' && this.findColumn(own!) === column && /^\d{1,2}$/.test(step!.operator)
    if (!isCounting) this.read(value)
  }

  /** A time that is compared must come from `now()` without rounding, or else its exact value counts as read. */
  private storeTime(column: Column, value: Expression): void {
    const { data } = this
    const isCompared = data.isCompared(column)
    const time = isCompared ? value : dropCasts(value)
    const { operator, operands } = time
    if (operator === 'null' || this.findColumn(time) === column) return
    if (operator === 'CASE' || operator === 'COALESCE') {
      const isTest = (i: number): boolean => operator === 'CASE' && i % 2 === 0 && i < operands.length - 1
      for (const [i, operand] of operands.entries())
        if (isTest(i)) this.read(operand)
        else this.storeTime(column, operand)
      return
    }
    const terms = listTerms(time, 1)
    const times = terms.filter((term) => isTime(term.value))
    if (times.length === 1 && times[0]!.value === NOW) {
      this.usesClock = true
      // A time in the future is a deadline, even if nothing reads it.
      this.seesClock ||= isCompared || terms.length > 1
      for (const term of terms) if (term.value !== NOW) this.read(term.value)
    } else if (isCompared) data.learn(data.read, column)
    else if (!isTime(time) || !operator.startsWith('$')) this.read(value)
  }

  private read(expression: Expression | null): void {
    if (expression === null) return
    const { data } = this
    const { operator, operands, sequence } = expression
    if (operator === 'IS null' && this.findColumn(operands[0]!)) return
    if (/^[<>]=?$/.test(operator) && this.compareWithNow(operands[0]!, operands[1]!)) return
    const column = this.findColumn(expression)
    if (column !== undefined) data.learn(data.read, column)
    if (operands.some(isText) && !IGNORES_DIGITS.test(operator)) data.learn(data.flags, 'textOrder')
    if (operator.startsWith('$')) this.readParameters.add(operator)
    if (sequence !== undefined) {
      this.seesSerial = true
      data.learn(data.readSequences, sequence)
    }
    if (expression === NOW) {
      this.usesClock = this.seesClock = true
      data.exposeClock()
    }
    for (const operand of operands) this.read(operand)
  }

  /** Returns false unless the two sides differ by a column, `now()` and constant intervals. */
  private compareWithNow(left: Expression, right: Expression): boolean {
    const terms = [...listTerms(left, 1), ...listTerms(right, -1)]
    const intervals = terms.filter(({ value }) => !isTime(value))
    const now = terms.find(({ value }) => value === NOW)
    const stored = terms.find(({ value, sign }) => isTime(value) && sign === -(now?.sign ?? 0))
    const column = stored && this.findColumn(stored.value)
    if (column === undefined || this.data.read.has(column)) return false
    if (terms.length !== intervals.length + 2 || intervals.some(({ value }) => !value.isConstant))
      return false

    this.usesClock = this.seesClock = true
    this.data.getOffsets(column)
    for (const { value } of intervals) this.read(value)
    const measureOffset = (environment: Environment): number | null => {
      const values = intervals.map(({ value }) => value.evaluate(environment))
      if (values.includes(null)) return null
      return intervals.reduce((total, { sign }, i) => total + sign * stored!.sign * Number(values[i]), 0)
    }
    this.comparisons.push({ column, measureOffset })
    return true
  }

  private findColumn({ place }: Expression): Column | undefined {
    return place && this.tables.get(place.slot)?.columns[place.column]
  }
}

export function isTime({ type }: Pick<Expression, 'type'>): boolean {
  return type.category === 'time'
}

function isText({ type }: Expression): boolean {
  return type.category === 'string' || type.category === 'uuid'
}

/** Removes the casts that stay within a category, such as the rounding of a time. */
function dropCasts(expression: Expression): Expression {
  const { operator, operands, type } = expression
  return operator.startsWith('CAST') && operands[0]!.type.category === type.category
    ? dropCasts(operands[0]!)
    : expression
}

/** Splits a sum of times and intervals. */
function listTerms(value: Expression, sign: number): Term[] {
  const { operator, operands } = value
  if (!operands.some(isTime)) return [{ value, sign }]
  if (operator === 'CAST') return listTerms(operands[0]!, sign)
  if (operator !== '+' && operator !== '-') return [{ value, sign }]
  return [...listTerms(operands[0]!, sign), ...listTerms(operands[1]!, operator === '+' ? sign : -sign)]
}
