/** Evaluates TypeScript against a copy of a session's current state. */

import { data, sentence } from '../../core/base/text/localizableText.ts'
import { type Line, linesView, plain, toned, type View } from '../../core/base/views/view.ts'
import { functionHelp, isFunctionName } from '../../core/scenario/functionHelp.ts'
import { LineProblem, type Played } from '../../core/scenario/play.ts'
import { ScenarioProblem } from '../../core/scenario/problem.ts'
import { NOTHING, noted, type Result, type Session } from '../../core/scenario/session.ts'
import { commandsIn } from '../../core/scenario/trial.ts'
import { compileCell } from '../../host/compiler/compileCell.ts'
import type { CompiledCode, Place } from '../../host/compiler/compiledCode.ts'
import type { Diagnostic } from '../../host/compiler/diagnostic.ts'
import { AnswerLog, type LoggedLines } from '../../host/sandbox/answerLog.ts'
import { textOf } from '../../host/sandbox/copyData.ts'
import { LANGUAGE, UNAVAILABLE } from '../../host/sandbox/globals.ts'
import { inspectValue } from '../../host/sandbox/inspectValue.ts'
import { DEFAULT_LIMITS } from '../../host/sandbox/limits.ts'
import type { Outline } from '../../host/sandbox/outlineValue.ts'
import { type LineOutcome, Prompt } from '../../host/sandbox/prompt.ts'
import { FAILED_ABOVE } from './cellState.ts'
import { promptGlobals, TYPED_NAMES } from './completion.ts'
import { usesLostName } from './prompt/lostNames.ts'
import { cutLogLine, PromptFunctions } from './prompt/promptFunctions.ts'
import type { CellAbove } from './runSteps.ts'

/** The fuel limit per line. It is higher than a handler's, because a line may loop over thousands of keys. */
const FUEL = 20_000_000
const STATEMENT =
  /^\s*(const|let|var|function|class|if|for|while|do|throw|new|typeof|switch|try|type|interface)\b/

/** A TypeScript evaluator. Creating the first instance permanently locks down the current thread. */
export class TypeScriptPrompt {
  /**
   * Whether values that aren't plain data are printed, and a line that fails declares nothing. Recorded and piped
   * output only describes such values.
   */
  isInteractive = false
  /** The properties that each declared name had when it last existed, for completion on another thread. */
  readonly variables = new Map<string, Outline>()
  private readonly log = new AnswerLog(
    DEFAULT_LIMITS,
    (value) => (this.isInteractive ? inspectValue(value) : textOf(value)),
    'cell or line',
  )
  private readonly functions = new PromptFunctions()
  private prompt = this.newPrompt()
  private readonly declared = new Set<string>()
  private hasRun = false
  private failedAssertion: string | null = null

  constructor() {
    this.log.onTable = (value) => this.functions.tabulate(value, true)
    this.log.onFailedAssertion = (text) => {
      this.failedAssertion ??= text
    }
  }

  /** Clears all declared names. */
  begin(): void {
    if (!this.hasRun) return
    this.hasRun = false
    this.declared.clear()
    this.prompt = this.newPrompt()
  }

  private newPrompt(): Prompt {
    const prompt = new Prompt({ ...DEFAULT_LIMITS, fuel: FUEL }, this.log)
    this.functions.giveTo(prompt)
    return prompt
  }

  /**
   * Evaluates a line that is not a command. Only `open` modifies the session. Returns null if the line looks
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
      if (isFunctionName(word)) return { ...NOTHING, view: functionHelp(word) }
      if (LANGUAGE.includes(word) || word === 'Math' || word === 'console')
        return { view: linesView(`${word}: a JavaScript built-in`), note: null, verdicts: [] }
    }
    const line = await compileCell(source, [...this.prompt.names])
    if (line.kind === 'problem' && /^\s*[\p{L}-]+\s+\S/u.test(source) && !STATEMENT.test(source)) return null
    const done = line.kind === 'problem' ? placeMistake(line.problem) : this.execute(line.program, session)
    const { opened } = this.functions
    if (done.kind !== 'mistake')
      return opened === null
        ? { ...NOTHING, view: stackViews(done.views) }
        : openRun(session, opened, done.views)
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
  async type(
    source: string,
    session: Session,
    above: readonly CellAbove[] = [],
  ): Promise<Played | LineProblem> {
    if (await usesLostName(source, above)) return new LineProblem(1, '', new ScenarioProblem(0, FAILED_ABOVE))
    const [, asked = ''] = /^\s*(?:help[ (])?(\w+)[?)]?\s*$/.exec(source) ?? []
    const help = this.declared.has(asked) ? null : functionHelp(asked)
    if (help !== null) return { views: [help], verdicts: [] }
    const line = await compileCell(source, [...this.prompt.names])
    const done = line.kind === 'problem' ? placeMistake(line.problem) : this.execute(line.program, session)
    const { opened } = this.functions
    if (done.kind !== 'mistake')
      return {
        views: [...done.views, ...(opened === null ? [] : [offer(opened)])],
        verdicts: [],
        ...this.collectFindings(),
      }
    const text = source.split('\n')[done.line - 1] ?? ''
    return new LineProblem(done.line, text, new ScenarioProblem(done.column - 1, done.message))
  }

  private collectFindings(): Pick<Played, 'findings'> {
    const { failedAssertion } = this
    const { warnings } = this.functions
    return failedAssertion === null && warnings.length === 0
      ? {}
      : { findings: { failedAssertion, warnings } }
  }

  private execute(line: CompiledCode, session: Session): LineResult | Mistake {
    for (const [name, value] of Object.entries(promptGlobals(session)))
      if (!this.declared.has(name)) this.prompt.give(name, value)
    const declares = Object.keys(line.declarations)
    const rollBack = this.prompt.checkpoint(declares)
    this.functions.showsTables = this.isInteractive
    this.functions.readsVerdicts ||= Object.values(line.sources).some((text) => text.includes('verdicts'))
    this.functions.begin(session)
    this.log.take()
    this.hasRun = true
    this.failedAssertion = null
    const outcome = this.prompt.run(line)
    // A notebook doesn't keep a line that fails, so later lines must not come to depend on its names.
    if (outcome.kind === 'threw' && this.isInteractive) rollBack()
    else for (const name of declares) this.declared.add(name)
    if (outcome.kind === 'threw') return placeMistake(outcome)
    if (!this.declared.has('_')) this.prompt.giveLastValue('_')
    for (const name of this.isInteractive ? [...this.declared, '_'] : [])
      this.variables.set(name, this.prompt.outline(name))
    const isTable = outcome.kind === 'value' && this.functions.tabulate(this.prompt.lastValue, false)
    const printed = this.printedView(this.log.take(), isTable ? { kind: 'nothing' } : outcome)
    return { kind: 'done', views: [...(printed === null ? [] : [printed]), ...this.functions.views] }
  }

  /** Returns what a line has logged, followed by its value. */
  private printedView({ lines, values, dropped, cut }: LoggedLines, outcome: LineOutcome): View | null {
    // A lesson's cells print sentences that its catalogs translate, but a learner's own text is data.
    const printed = (text: string): Line => plain(this.isInteractive ? data(text) : text)
    const logged = [
      ...lines.map(printed),
      ...(cut ? [cutLogLine(cut)] : []),
      ...(dropped > 0 ? [plain(`... and ${dropped} more lines`)] : []),
    ]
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

type Mistake = Pick<Place, 'line' | 'column'> & { readonly kind: 'mistake'; readonly message: string }

/** An error without a place is reported at the start of the text. */
function placeMistake({ message, place }: Pick<Diagnostic, 'message' | 'place'>): Mistake {
  return { kind: 'mistake', line: 1, column: 1, ...place, message }
}

function stackViews(views: readonly View[]): View | null {
  return views.length > 1 ? { kind: 'stack', views } : (views[0] ?? null)
}

/** Makes a trial's run the current one. */
function openRun(session: Session, script: string, views: readonly View[]): Result {
  const commands = commandsIn(script)
  const [, ...others] = commands.map((command) => session.execute(command))
  const { moments, worlds } = session.current
  const note = sentence`at step ${moments.length}, ${worlds.at(-1)!.timeUs / 1000} ms`
  return {
    ...NOTHING,
    ...noted(note),
    view: stackViews([...views, commandsView(script), ...others.flatMap(({ view }) => view ?? [])]),
    commands,
  }
}

/** A cell must not change the run that the cells below it continue, so it only offers the other one. */
function offer(script: string): View {
  return {
    kind: 'stack',
    views: [commandsView(script)],
    runs: [{ label: script.split('\n', 1)[0]!, commands: script }],
  }
}

function commandsView(script: string): View {
  return linesView(...commandsIn(script).map((command) => toned('code', data(command))))
}
