/** Generates many nights of an incident, and checks that each is fair and can be played to its end. */
import { catchError } from '../../core/base/errors.ts'
import type { SessionInput } from '../../core/scenario/session.ts'
import type { Incident, ScriptLine } from '../format/incident/incident.ts'
import { LessonProblem } from '../format/parseLesson.ts'
import { IssueReporter, type LessonIssue } from '../format/rules/lessonIssue.ts'
import { findAlibis } from './alibis.ts'
import { repeatSchedule, testFix } from './experiments.ts'
import { generateMystery } from './generateMystery.ts'
import { limitGuesses } from './limitGuesses.ts'
import { isAlibi, isCure, type Mystery, RESTART_LINE } from './mystery.ts'
import { stepsOf } from './nodeLog.ts'
import { reproductionPuzzle } from './reproduction.ts'

export const AUDITED_SEEDS = 40
/** With fewer nights, a shortcut can't be told from luck. */
const MIN_SEEDS_FOR_SHORTCUTS = 20
export const MAX_COPY_RATE = 0.02

export function auditIncident(incident: Incident, input: SessionInput, seeds = AUDITED_SEEDS): LessonIssue[] {
  const report = new IssueReporter(incident.file)
  /** Why each line failed, or null once it has worked. */
  const failures = new Map<ScriptLine, string | null>()
  const observe = (line: ScriptLine, problem: string | null): void => {
    if (failures.get(line) !== null) failures.set(line, problem)
  }
  const issues = catchError(LessonProblem, () => {
    const mysteries = Array.from({ length: seeds }, (_, i) =>
      generateMystery(incident, i + 1, input, observe),
    )
    const framed = mysteries.findIndex((mystery) => clearsTheGuilty(incident, mystery, input))
    const rate = copyRate(mysteries)
    const found = [...Map.groupBy(mysteries, causeOf).values()].flatMap(([first]) =>
      endingIssues(incident, first!, input),
    )
    if (framed >= 0)
      found.push(
        report.issue(
          1,
          'incident',
          `with seed ${framed + 1}, a log line clears the guilty suspect`,
          'log every message and timer whose handler reads the clock',
        ),
      )
    if (incident.ticket.includes('{victim}') && mysteries.some(({ truth }) => truth.victim === ''))
      found.push(
        report.issue(
          incident.system[0]!.line - 1,
          'incident',
          'the ticket has no {victim} to name',
          `set victim= to a regular expression that matches part of "${mysteries[0]!.truth.schedule.symptom!.why}"`,
        ),
      )
    if (rate > MAX_COPY_RATE)
      found.push(
        report.advice(
          1,
          'incident',
          `copied alibis work for ${percent(rate)} of pairs of students`,
          'add a suspect or an episode',
        ),
      )
    for (const shortcut of seeds < MIN_SEEDS_FOR_SHORTCUTS ? [] : shortcutsIn(mysteries))
      found.push(
        report.advice(
          1,
          'incident',
          shortcut,
          'let the same faults occur under every cause, and vary them with times=',
        ),
      )
    return found
  })
  return [
    ...[...failures].flatMap(([{ line, text }, problem]) =>
      problem === null
        ? []
        : report.issue(line, 'incident', `"${text}" never worked: ${problem}`, 'correct or remove it'),
    ),
    ...(issues instanceof LessonProblem
      ? [report.issue(issues.line, 'incident', issues.reason, 'see "splitbrain manual write/incident"')]
      : issues),
  ]
}

/** Generating skips the search for code that wrote the log itself, so this tests the search. */
function clearsTheGuilty(incident: Incident, { truth }: Mystery, input: SessionInput): boolean {
  const run = repeatSchedule(incident, truth, input).current
  const nodes = new Set(truth.alibis.flat(2).map((place) => place.split(':')[0]!))
  return [...nodes].some((node) => {
    const guilty = { model: run.model, node, templates: incident.logs }
    return findAlibis(guilty, run, stepsOf(run, guilty), limitGuesses(incident)).length > 0
  })
}

function endingIssues(incident: Incident, { truth }: Mystery, input: SessionInput): LessonIssue[] {
  const report = new IssueReporter(incident.file)
  const { id, line, words } = truth.suspects[truth.cause]!
  const results = truth.fixes.map((_, i) => testFix(incident, truth, i, input))
  const undecided = truth.fixes.filter((_, i) => results[i]!.verdict === 'gaveUp')
  const issues = undecided.map((fix) =>
    report.issue(
      fix.line,
      'incident',
      `with the cause ${id}, the search of ${fix.id} has no verdict`,
      'make the proof smaller, or raise its states=',
    ),
  )
  if (!results.some(isCure)) issues.push(report.issue(line, 'incident', `no fix prevents ${id}`, 'add one'))
  if (!results.some(({ survivesNight, verdict }) => survivesNight && verdict === 'broken'))
    issues.push(
      report.advice(
        line,
        'incident',
        `${id} has no tempting fix`,
        'add one that survives the night and fails the search, such as a longer timeout',
      ),
    )
  if (reproductionPuzzle(incident, words, input).solution.length === 0)
    issues.push(
      report.issue(
        line,
        'incident',
        `the proof can't reproduce ${id}`,
        'allow the crashes and timeouts that it needs',
      ),
    )
  return issues
}

/** Returns the share of ordered pairs in which the first student's alibis all hold for the second. */
export function copyRate(mysteries: readonly Mystery[]): number {
  const copies = mysteries.flatMap(({ truth: own }) =>
    mysteries.filter(
      ({ truth }) =>
        truth !== own &&
        truth.cause === own.cause &&
        own.alibis.every(([first], i) => i === own.cause || isAlibi(truth, i, first?.at(-1))),
    ),
  )
  return copies.length / Math.max(1, mysteries.length * (mysteries.length - 1))
}

/** Guesses each night's cause from the other nights that are closest in a count which needs no reading. */
export function shortcutsIn(mysteries: readonly Mystery[]): string[] {
  const linesOf = ({ evidence }: Mystery, node?: string) =>
    evidence.logs.flatMap((log) => ((node ?? log.node) === log.node ? log.lines : []))
  const counts: readonly (readonly [string, (mystery: Mystery) => number])[] = [
    ['restarts', (one) => linesOf(one).filter(({ text }) => text === RESTART_LINE).length],
    ['all lines', (one) => linesOf(one).length],
    ...mysteries[0]!.evidence.logs.map(
      ({ node }) => [`the lines of ${node}`, (one: Mystery) => linesOf(one, node).length] as const,
    ),
  ]
  const commonest = (all: readonly Mystery[]) =>
    [...Map.groupBy(all, causeOf).values()].sort((a, b) => b.length - a.length)[0]!
  const baseline = commonest(mysteries).length / mysteries.length
  return counts.flatMap(([what, count]) => {
    const right = mysteries.filter((one) => {
      const others = Map.groupBy(
        mysteries.filter((other) => other !== one),
        (other) => Math.abs(count(other) - count(one)),
      )
      return causeOf(commonest(others.get(Math.min(...others.keys()))!)[0]!) === causeOf(one)
    })
    const share = right.length / mysteries.length
    return share > (1 + baseline) / 2
      ? `counting ${what} predicts the cause in ${percent(share)} of nights, against ${percent(baseline)} for a blind guess`
      : []
  })
}

function causeOf({ truth }: Mystery): string {
  return truth.suspects[truth.cause]!.id
}

function percent(share: number): string {
  return `${Math.round(100 * share)}%`
}
