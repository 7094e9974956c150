/**
 * Evaluates TypeScript against a copy of a session's current state, and provides functions for drawing
 * charts.
 */

import { type Value, ValueProblem } from '../../core/base/canonical.ts'
import { type Line, linesView, plain, type View } from '../../core/base/view.ts'
import { data } from '../../core/base/worded.ts'
import { bars, curve, histogram, ring } from '../../core/draw/chart.ts'
import { LineProblem, type Played } from '../../core/scenario/play.ts'
import { ScenarioProblem } from '../../core/scenario/problem.ts'
import type { Result, Session } from '../../core/scenario/session.ts'
import { AnswerLog, type LoggedLines } from '../../host/sandbox/answerLog.ts'
import { type LineMistake, type ReadyLine, readLine } from '../../host/sandbox/compile/readLine.ts'
import { textOf } from '../../host/sandbox/copyData.ts'
import { LANGUAGE, UNAVAILABLE } from '../../host/sandbox/globals.ts'
import { inspectValue } from '../../host/sandbox/inspectValue.ts'
import { DEFAULT_LIMITS } from '../../host/sandbox/limits.ts'
import { type LineOutcome, Prompt } from '../../host/sandbox/prompt.ts'
import { type DRAW_NAMES, promptGlobals, TYPED_NAMES } from './completion.ts'

/** The fuel limit per line. It is higher than a handler's, because a line may loop over thousands of keys. */
const FUEL = 20_000_000
const MAX_CHARTS = 20
const DRAWS: { readonly [name in (typeof DRAW_NAMES)[number]]: (...args: never[]) => View } = {
  bars,
  histogram,
  curve,
  ring,
  table,
}
const STATEMENT =
  /^\s*(const|let|var|function|class|if|for|while|do|throw|new|typeof|switch|try|type|interface)\b/

/** A TypeScript evaluator. Creating the first instance permanently locks down the current thread. */
export class TypeScriptPrompt {
  /**
   * Whether values that aren't plain data are printed, and a line that fails declares nothing. Recorded and piped
   * output only describes such values.
   */
  isInteractive = false
  private readonly log = new AnswerLog(
    DEFAULT_LIMITS,
    (value) => (this.isInteractive ? inspectValue(value) : textOf(value)),
    'cell or line',
  )
  private prompt = this.newPrompt()
  private readonly declared = new Set<string>()
  private hasRun = false
  private charts: View[] = []

  /** Clears all declared names. */
  begin(): void {
    if (!this.hasRun) return
    this.hasRun = false
    this.declared.clear()
    this.prompt = this.newPrompt()
  }

  private newPrompt(): Prompt {
    const prompt = new Prompt({ ...DEFAULT_LIMITS, fuel: FUEL }, this.log)
    for (const [name, draw] of Object.entries(DRAWS))
      prompt.give(name, (...args) => {
        if (this.charts.length === MAX_CHARTS)
          throw new ValueProblem(name, 'one picture too many', `one line draws at most ${MAX_CHARTS}`)
        this.charts.push(checkLabels(name, draw(...(args as never[]))))
        return undefined
      })
    return prompt
  }

  /**
   * Evaluates a line that is not a command, without modifying the session. Returns null if the line looks
   * like a mistyped command. Throws `ScenarioProblem` with the position of any error.
   */
  async run(source: string, session: Session): Promise<Result | null> {
    const word = /^\s*(\p{L}[\p{L}\w]*)\s*$/u.exec(source)?.[1]
    if (word !== undefined && !this.isDefined(word)) return null
    // Treat `heal-all` as a mistyped command rather than a subtraction, unless `heal` is defined.
    const mistyped = /^\s*([A-Za-z]\w*)(?:-[A-Za-z]\w*)+/.exec(source)?.[1]
    if (mistyped !== undefined && !this.isDefined(mistyped)) return null
    if (word !== undefined && !this.declared.has(word)) {
      const advice = UNAVAILABLE[word]
      if (advice !== undefined)
        throw new ScenarioProblem(source.indexOf(word), `${word} is not available here: ${advice}`)
      if (LANGUAGE.includes(word) || word === 'Math' || word === 'console')
        return { view: linesView(`${word}: a JavaScript built-in`), note: null, verdicts: [] }
    }
    const line = await readLine(source, [...this.prompt.names])
    if (line.kind === 'mistake' && /^\s*[\p{L}-]+\s+\S/u.test(source) && !STATEMENT.test(source)) return null
    const done = line.kind === 'mistake' ? line : this.execute(line, session)
    if (done.kind !== 'mistake') return { view: stackViews(done.views), note: null, verdicts: [] }
    const above = source.split('\n').slice(0, done.line - 1)
    const start = above.reduce((sum, line) => sum + line.length + 1, 0)
    throw new ScenarioProblem(start + done.column - 1, done.message)
  }

  private isDefined(name: string): boolean {
    return TYPED_NAMES.has(name) || this.prompt.names.includes(name)
  }

  /** Returns whether a line of the learner's has declared the name. */
  declares(name: string): boolean {
    return this.declared.has(name)
  }

  /** Evaluates a TypeScript cell. An error is returned as a `LineProblem` rather than thrown. */
  async type(source: string, session: Session): Promise<Played | LineProblem> {
    const line = await readLine(source, [...this.prompt.names])
    const done = line.kind === 'mistake' ? line : this.execute(line, session)
    if (done.kind !== 'mistake') return { views: done.views, verdicts: [] }
    const text = source.split('\n')[done.line - 1] ?? ''
    return new LineProblem(done.line, text, new ScenarioProblem(done.column - 1, done.message))
  }

  private execute(line: ReadyLine, session: Session): LineResult | Mistake {
    for (const [name, value] of Object.entries(promptGlobals(session)))
      if (!this.declared.has(name)) this.prompt.give(name, value)
    const rollBack = this.prompt.checkpoint(line.declares)
    this.charts = []
    this.log.take()
    this.hasRun = true
    const outcome = this.prompt.run(line)
    // A notebook doesn't keep a line that fails, so later lines must not come to depend on its names.
    if (outcome.kind === 'threw' && this.isInteractive) rollBack()
    else for (const name of line.declares) this.declared.add(name)
    if (outcome.kind === 'threw')
      return { kind: 'mistake', line: 1, column: 1, ...outcome.place, message: outcome.message }
    if (!this.declared.has('_')) this.prompt.giveLastValue('_')
    const printed = this.printedView(this.log.take(), outcome)
    return { kind: 'done', views: [...(printed === null ? [] : [printed]), ...this.charts] }
  }

  /** Returns what a line has logged, followed by its value. */
  private printedView({ lines, values, dropped }: LoggedLines, outcome: LineOutcome): View | null {
    // A lesson's cells print sentences that its catalogs translate, but a learner's own text is data.
    const printed = (text: string): Line => plain(this.isInteractive ? data(text) : text)
    const logged = [...lines.map(printed), ...(dropped > 0 ? [plain(`... and ${dropped} more lines`)] : [])]
    const result = outcome.kind === 'value' ? outcome.text.split('\n').map(printed) : []
    if (logged.length + result.length === 0) return null
    const isValue = outcome.kind === 'value' && typeof outcome.value !== 'string'
    return {
      kind: 'lines',
      lines: [...logged, ...result],
      values: isValue ? [...values, logged.length] : values,
    }
  }
}

interface LineResult {
  readonly kind: 'done'
  readonly views: readonly View[]
}

type Mistake = Pick<LineMistake, 'kind' | 'line' | 'column' | 'message'>

function stackViews(views: readonly View[]): View | null {
  return views.length > 1 ? { kind: 'stack', views } : (views[0] ?? null)
}

/** Builds a table from a list of records. The first record determines the column order. */
function table(rows: readonly { readonly [column: string]: Value }[]): View {
  if (!Array.isArray(rows) || rows.length === 0)
    throw new RangeError('table needs a list of records, one for each row')
  const columns = Object.keys(rows[0]!)
  return {
    kind: 'table',
    columns,
    rows: rows.map((row) => columns.map((column) => ({ text: textOf(row[column] ?? '') }))),
  }
}

/** Throws if any chart label is not a string, because the renderer assumes that labels are strings. */
function checkLabels(name: string, view: View): View {
  const wrong = labelsOf(view).filter((word) => typeof word !== 'string')
  if (wrong.length > 0)
    throw new RangeError(`${name}: titles, names and labels must be strings, not ${textOf(wrong[0])}`)
  return view
}

function labelsOf(view: View): readonly unknown[] {
  switch (view.kind) {
    case 'bars':
      return [view.title, view.unit, ...view.bars.flatMap(({ label, note = '' }) => [label, note])]
    case 'curve':
      return [view.title, view.x.name, view.y.name]
    case 'ring':
      return [view.title, ...view.points.map((p) => p.owner), ...view.keys.map((key) => key.name)]
    default:
      return []
  }
}
