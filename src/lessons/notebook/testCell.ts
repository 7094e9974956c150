/** Runs a scenario cell as a test, and compares its verdicts with those that it expects. */

import { say, t } from '../../core/base/text/language.ts'
import type { View } from '../../core/base/views/view.ts'
import { NO_THROW } from '../../core/run/judgeRun.ts'
import { isAsserting } from '../../core/scenario/lineExpectation.ts'
import { LineProblem } from '../../core/scenario/play.ts'
import { ProblemInProtocol } from '../../core/scenario/problem.ts'
import { effectOf, type Session } from '../../core/scenario/session.ts'
import { findIgnoredWords } from '../../migrations/scenario/surplusWords.ts'
import { commandsAt } from '../format/figure/applySetting.ts'
import { isInitial } from '../format/figure/controls.ts'
import { strayComments } from '../format/figure/figureComments.ts'
import { figureSpecOf } from '../format/figure/figureSpec.ts'
import { chainTo, type Lesson, type RunCell, type ScenarioCell } from '../format/lesson.ts'
import { cellWarnings, NOTHING_CHECKED } from '../run/cellWarnings.ts'
import { type Expectation, expectationsOf } from '../run/expectations.ts'
import { verdictViews } from '../run/figure/figureSubject.ts'
import { type PlayedCommand, playCell } from '../run/figure/playCell.ts'
import { matchCell, recordingOf } from '../run/matchCell.ts'

export interface TestResult {
  /** `mistake` is a command that can't run, and `invalid` one that the protocol is to blame for. */
  readonly outcome: 'passed' | 'failed' | 'gaveUp' | 'mistake' | 'invalid' | 'unchecked'
  readonly line: number
  /** The values of the cell's controls, such as `fenced=true`. */
  readonly setting: string
  /** Empty for a cell that checks nothing. */
  readonly says: readonly string[]
  /** The warnings of its commands, such as a handler that never ran. */
  readonly warnings: readonly string[]
  /** The assumptions of a pass, and any advice. Unlike a warning, they fail nothing. */
  readonly assumptions?: readonly string[]
}

interface Judged {
  readonly kind: 'held' | 'violated' | 'gaveUp' | 'threw'
  readonly text: string
}

/** Yields one result for each setting that the cell states a verdict for, as soon as that has run. */
export function* testCell(
  lesson: Lesson,
  cell: ScenarioCell,
  newSession: () => Session,
): Generator<TestResult> {
  const { controls, problems } = figureSpecOf(cell)
  const expectations = expectationsOf(cell)
  const flaws = problems.map(({ message, remedy }) => `${say(message)}: ${say(remedy)}`)
  const unrun = { line: cell.line, setting: '', warnings: [] }
  if (flaws.length > 0) return yield { ...unrun, outcome: 'mistake', says: flaws }
  if (typeof expectations === 'string')
    return yield { ...unrun, outcome: 'failed', says: [say(expectations)] }
  const remarks = strayComments(cell.source).map(({ text, form }) =>
    t('"{text}" is only a comment; write {form}', { text, form }),
  )
  for (const words of cell.commands.flatMap(({ text }) => findIgnoredWords(text) ?? []))
    remarks.push(t('"{words}" is ignored, as it was when this cell was saved', { words }))
  for (const expectation of expectations) {
    const session = newSession()
    const above = chainTo(lesson, cell).slice(0, -1)
    // A cell above that can't run has its own result.
    const replays = [...above, cell].some(({ source }) => /^\s*replay\s*(?:#.*)?$/m.test(source))
    if (!above.every((one) => one.kind === 'ts' || canContinue(session, one, replays))) return
    const result = testSetting(lesson, session, cell, expectation)
    const setting = controls.map(({ name }, i) => `${name}=${expectation.setting[i]}`).join(' ')
    yield { ...result, setting, warnings: [...result.warnings, ...remarks.splice(0)] }
  }
}

/** A search leaves the run as it is, so it isn't repeated for the cells below, unless one of them `replays` its result. */
function canContinue(session: Session, cell: ScenarioCell, replays: boolean): boolean {
  const works = (line: ScenarioCell['commands'][number]): boolean =>
    (!replays && effectOf(line.text, session) === 'searches') ||
    !(playCell(session, [line]).played instanceof LineProblem)
  return cell.problem === undefined && session.batch(() => cell.commands.every(works))
}

function testSetting(
  lesson: Lesson,
  session: Session,
  cell: ScenarioCell,
  { setting, verdict: stated }: Expectation,
): Omit<TestResult, 'setting'> {
  const { played, commands } = playCell(session, commandsAt(cell, setting))
  const assumed = commands
    .flatMap(({ result }) => result.warnings ?? [])
    .flatMap(({ message, isAssumption }) => (isAssumption ? message : []))
  const warnings = cellWarnings({ cell, setting, commands }).flatMap((text) =>
    assumed.includes(text) ? [] : say(text),
  )
  const assumptions = [...new Set(assumed)].map((text) => say(text))
  const result = (outcome: TestResult['outcome'], says: readonly string[], line = cell.line) => ({
    outcome,
    line,
    says,
    warnings,
    assumptions,
  })
  if (played instanceof LineProblem) {
    const outcome = played.problem instanceof ProblemInProtocol ? 'invalid' : 'mistake'
    const { message, marking, suggestion } = played.problem
    const advice = suggestion === null ? [] : [t('did you mean {suggestion}?', { suggestion })]
    return result(outcome, [[say({ text: message, marking }), ...advice].join('; ')], played.line)
  }
  const isAssertion = ({ result }: PlayedCommand): boolean => isAsserting(result)
  // An `expect` and a recording describe the run that the cell is written with.
  const isAsWritten = isInitial(figureSpecOf(cell).controls, setting)
  if (isAsWritten) {
    const compared = compareRecording(lesson, cell, played.views)
    warnings.push(...compared.warnings)
    assumptions.push(...compared.advice)
  }
  const assertions = isAsWritten ? commands.filter(isAssertion) : []
  const asserted = assertions.flatMap(judgedBy)
  const expectsOwn = assertions.some(({ result }) =>
    result.verdicts.some((one) => one.isExpected && one.kind === 'broken'),
  )
  const checked = commands.filter((one) => !isAssertion(one)).flatMap(judgedBy)
  const all = [...thrownIn(session), ...asserted, ...checked]
  const textsOf = (list: readonly Judged[], kind: Judged['kind']): string[] =>
    list.flatMap((one) => (one.kind === kind ? one.text : []))

  // An exception never counts as the violation that a cell expects.
  const errors = [...textsOf(all, 'threw').slice(0, 1), ...textsOf(asserted, 'violated')]
  const [violations, undecided] = [textsOf(checked, 'violated'), textsOf(all, 'gaveUp')]
  const held = textsOf(checked, 'held')
  // The verdicts that decide the outcome come first. After an exception, the search gives up on the others.
  if (errors.length > 0) return result('failed', [...errors, ...violations, ...held])
  if (violations.length > 0 && stated !== 'violated')
    return result('failed', expecting('held', [...violations, ...undecided, ...held]))
  if (undecided.length > 0) return result('gaveUp', [...undecided, ...violations, ...held])
  if (violations.length > 0) return result('passed', [...violations, ...held])
  if (expectsOwn && stated !== 'held') return result('passed', textsOf(all, 'held'))
  if (expectsOwn) return result('failed', expecting('held', textsOf(all, 'held')))
  if (stated !== null && checked.length === 0 && !assertions.some(({ words }) => words[0] !== 'expect'))
    return result('failed', [say(NOTHING_CHECKED)])
  if (stated === 'violated')
    return result('failed', expecting(stated, held.length > 0 ? held : textsOf(all, 'held')))
  return result(all.length === 0 ? 'unchecked' : 'passed', textsOf(all, 'held'))
}

/** Warns if the notebook records another output for the cell. If only the verdicts match, that is just advice. */
export function compareRecording(
  lesson: Lesson,
  cell: RunCell,
  views: readonly View[],
): { readonly warnings: string[]; readonly advice: string[] } {
  const recorded = lesson.notebook?.recordings?.[cell.line] ?? { expected: null }
  const { matches, isOutdated } = matchCell(recordingOf(lesson, recorded), views)
  return {
    warnings:
      matches === false
        ? [t('the output differs from the recording below ----; correct or remove that')]
        : [],
    advice: isOutdated
      ? [t('the verdicts match, but the rest of the recording below ---- is outdated; correct or remove it')]
      : [],
  }
}

function expecting(verdict: string, found: readonly string[]): string[] {
  return found.map((text, i) => (i === 0 ? t('expected {verdict}, but {text}', { verdict, text }) : text))
}

function judgedBy({ words, result }: PlayedCommand): Judged[] {
  const views = verdictViews(result.view)
  return result.verdicts.map(({ property, kind, isExpected }) => {
    // Properties with the same verdict share a view.
    const view = views.find((one) => one.property.split(' ').includes(property) || one.property === property)
    const ownKind = kind === 'broken' ? 'violated' : kind
    const headline = view && say({ text: view.headline, marking: view.markings?.headline })
    const why = view?.why ? say({ text: view.why, marking: view.markings?.why }) : null
    // A note that consists only of warnings says nothing about the verdict.
    const hasOwnNote =
      result.note !== null && result.note !== result.warnings?.map(({ message }) => message).join('; ')
    const text = view
      ? [`${property} ${headline}`, why ?? []].flat().join(': ')
      : [
          words.join(' '),
          say(hasOwnNote ? { text: result.note, marking: result.marking } : `${property} ${ownKind}`),
        ].join(': ')
    if (property === NO_THROW && kind === 'broken') return { kind: 'threw', text }
    if (isExpected === undefined) return { kind: ownKind, text }
    const verdict = kind === 'broken' ? 'held' : 'violated'
    return isExpected ? { kind: 'held', text } : { kind: 'violated', text: expecting(verdict, [text])[0]! }
  })
}

/** A handler may also throw in a step that a command took by hand, such as a request. */
function thrownIn({ run }: Session): Judged[] {
  const threw = run?.moments.find((step) => step.threw)?.threw
  return threw
    ? [
        {
          kind: 'threw',
          text: t('{handler} threw: {message}', { handler: threw.handler, message: threw.message }),
        },
      ]
    : []
}
