/** Collects the fork's reports and converts them to results with locations in the learner's files. */

import { ownValue } from '../../../core/base/ownValue.ts'
import { grouped } from '../../../core/base/text/localizableText.ts'
import { boundText } from '../../../core/base/verdict.ts'
import { type CompiledCode, placeText } from '../../../host/compiler/compiledCode.ts'
import type { Diagnostic } from '../../../host/compiler/diagnostic.ts'
import { locate } from '../../../host/compiler/locate.ts'
import { describeSource } from '../../../host/sandbox/answerSource.ts'
import type { Ending } from '../../../host/sandbox/ending.ts'
import { firstFrame } from '../../../host/sandbox/guestError.ts'
import type { FuelStop } from '../../../host/sandbox/realm.ts'
import type { ScenarioFile, ScenarioResult } from '../../../library/kit/checkFacts.ts'
import type { CheckMessage, CheckOutcome, ScenarioOutcome } from '../../../library/kit/checkMessages.ts'
import type { CheckInfo, CheckReport, CheckResult } from '../../format/exercise.ts'
import { fillHint, type StoreLanguage } from '../../format/storeWording.ts'
import { explainDeadline, explainEnding, explainOutOfFuel } from './explainEnding.ts'

export class Results {
  private readonly byName = new Map<string, CheckResult>()
  private readonly scenarioResults: ScenarioResult[] = []
  /** The name of the running check, if any. */
  private check: string | null = null
  /** The name of the running scenario, if any. */
  private scenario: string | null = null

  constructor(
    private readonly declared: readonly CheckInfo[],
    private readonly program: CompiledCode,
    private readonly file: string,
    private readonly onCheck: ((result: CheckResult) => void) | undefined,
    private readonly language: StoreLanguage = 'typescript',
  ) {}

  receive(message: CheckMessage): void {
    switch (message.kind) {
      case 'checkStarted':
        this.check = message.name
        return
      case 'checkEnded':
        return this.addCheck(message.outcome)
      case 'scenarioStarted':
        this.scenario = message.file
        return
      case 'scenarioEnded':
        return this.addScenario(message.outcome)
      case 'walked':
      case 'nondeterministicCall':
      case 'finished':
      case 'idle':
    }
  }

  /**
   * Returns the results of all checks in order. If the fork was terminated, the reason for the termination
   * becomes the result of the check that was running. If `all` is set, every check should have run, so a
   * missing result is an internal error. `totalMs` is the limit of the whole run, which even a correct answer can
   * exceed on a slow machine.
   */
  finish(ending: Ending, all: boolean, totalMs?: number): Pick<CheckReport, 'verdict' | 'checks'> {
    const stopped =
      this.declared.find((check) => check.name === this.check) ??
      this.declared.find((check) => !this.byName.has(check.name))
    if (ending.kind === 'overtime' && ending.ms === totalMs && stopped !== undefined)
      this.add({ ...skippedResult(stopped), ...explainDeadline(totalMs) })
    else if (ending.kind !== 'dismissed' && ending.kind !== 'outOfFuel' && stopped !== undefined)
      this.add({ ...skippedResult(stopped), ...explainEnding(ending, this.placeOfEnding(ending)) })
    return scored(
      this.declared.map(
        (check) => this.byName.get(check.name) ?? (all ? missingResult(check) : skippedResult(check)),
      ),
    )
  }

  /** The scenario results, sorted by file name. */
  get scenarios(): readonly ScenarioResult[] {
    return this.scenarioResults.toSorted((a, b) => (a.file < b.file ? -1 : 1))
  }

  /**
   * Returns the scenarios that haven't run yet. If a scenario was interrupted, the reason the fork exited is
   * recorded as its result.
   */
  unplayedScenarios(files: readonly ScenarioFile[], ending: Ending): readonly ScenarioFile[] {
    if (this.scenario !== null)
      this.scenarioResults.push(interruptedResult(this.scenario, ending, this.placeOfEnding(ending)))
    this.scenario = null
    return files.filter(({ name }) => !this.scenarioResults.some(({ file }) => file === name))
  }

  get hasFailure(): boolean {
    return [...this.byName.values()].some((check) => check.verdict !== 'passed')
  }

  private addScenario({ stack, fuelStop, ...outcome }: ScenarioOutcome): void {
    this.scenario = null
    this.scenarioResults.push({
      ...outcome,
      ...(fuelStop && { happened: explainOutOfFuel(fuelStop).happened }),
      place: fuelStop === null ? this.placeOf(stack) : this.placeOfFuelStop(fuelStop),
    })
  }

  private addCheck(outcome: CheckOutcome): void {
    this.check = null
    const declared = this.declared.find((check) => check.name === outcome.name)
    if (declared !== undefined) this.add(this.resultOf(declared, this.fillPlaceholders(outcome)))
  }

  private fillPlaceholders({ expected, why, hint, ...rest }: CheckOutcome): CheckOutcome {
    return {
      ...rest,
      expected: expected && fillHint(expected, this.language),
      why: why && fillHint(why, this.language),
      hint: hint && fillHint(hint, this.language),
    }
  }

  private add(result: CheckResult): void {
    const isNew = !this.byName.has(result.name)
    this.byName.set(result.name, result)
    // A second series replaces a check's result, which only the report then has.
    if (isNew) this.onCheck?.(result)
  }

  private resultOf(declared: CheckInfo, outcome: CheckOutcome): CheckResult {
    const passed = outcome.verdict === 'passed'
    return {
      ...declared,
      ...(outcome.hint !== null &&
        outcome.fuelStop === null && {
          ruleHint: outcome.hint,
          hints: [...new Set([outcome.hint, ...declared.hints])],
        }),
      ...(outcome.fuelStop === null && {
        // A scenario's own section is more specific than that of a rule.
        section: (declared.rung > 2 ? outcome.section : null) ?? declared.section ?? outcome.section ?? null,
        ...(outcome.card !== undefined && { card: outcome.card }),
        ...(outcome.cause !== undefined && { cause: outcome.cause }),
      }),
      ...(outcome.coverage && { coverage: outcome.coverage }),
      verdict: outcome.verdict,
      earned: passed ? declared.points : 0,
      expected: passed ? null : outcome.expected,
      happened:
        outcome.verdict === 'error'
          ? `the check itself failed; this is our bug, not yours: ${withoutPaths(outcome.happened ?? '')}`
          : outcome.happened,
      why: passed ? null : outcome.why,
      ...(outcome.generalWhy && { generalWhy: outcome.generalWhy }),
      trace: outcome.story,
      ...(outcome.race && { race: outcome.race }),
      ...(outcome.scene && { scene: { ...outcome.scene, source: describeSource(this.program) } }),
      ...(outcome.survived && { survived: outcome.survived }),
      ...(outcome.effort && { effort: outcome.effort }),
      ...(outcome.unjudged && { unjudged: outcome.unjudged }),
      ...(outcome.warning && { warning: outcome.warning }),
      ...(outcome.dependsOnOrder && { dependsOnOrder: true }),
      bound: outcome.bounds.map(boundText).join('; ') || null,
      bounds: outcome.bounds,
      cost: passed && declared.reference !== null ? outcome.cost : null,
      place: outcome.place ?? this.placeOf(outcome.stack) ?? this.placeOfNames(outcome.names),
      log:
        outcome.dropped > 0
          ? [...outcome.log, `... and ${grouped(outcome.dropped)} lines more`]
          : outcome.log,
      ...(outcome.fuelStop && {
        ...explainOutOfFuel(outcome.fuelStop),
        place: this.placeOfFuelStop(outcome.fuelStop),
      }),
    }
  }

  private placeOfFuelStop({ site, label, breakdown }: FuelStop): string | null {
    if (breakdown !== undefined) return this.placeOf(breakdown.stack)
    const place = this.program.sites[site] ?? null
    return place === null ? this.placeOfNames([label]) : placeText(place)
  }

  /**
   * Returns the location of the handler that was running when the fork exited. Falls back to the file name if
   * the handler is unknown.
   */
  private placeOfEnding(ending: Ending): string {
    return ('label' in ending ? this.placeOfNames([ending.label]) : null) ?? this.file
  }

  private placeOfNames(names: readonly string[]): string | null {
    for (const name of names) {
      const place = ownValue(this.program.declarations, name) ?? null
      if (place !== null) return placeText(place)
    }
    return null
  }

  private placeOf(stack: string | null): string | null {
    return stack === null ? null : placeInAnswer(this.program, stack)
  }
}

/**
 * Returns the source location of the first stack frame that belongs to the answer, or null if there is none.
 */
export function placeInAnswer(program: CompiledCode, stack: string): string | null {
  const frame = firstFrame(stack)
  const place = frame && locate(program, frame.line, frame.column)
  return place && placeText(place)
}

/** Builds the result of a scenario that was running when the fork exited. */
function interruptedResult(name: string, ending: Ending, place: string): ScenarioResult {
  const ended = ending.kind !== 'dismissed' && ending.kind !== 'outOfFuel'
  const explained = ended ? explainEnding(ending, place) : null
  const late =
    ending.kind === 'overtime' ? `it was stopped: it had not ended after ${ending.ms / 1000} s` : null
  return {
    file: name,
    verdict: 'error',
    held: 0,
    line: null,
    column: null,
    text: null,
    happened: late ?? explained?.happened ?? 'it could not be played to its end; this is our bug, not yours',
    suggestion: null,
    place: late === null ? (explained?.place ?? null) : null,
    printed: [],
    trace: null,
    log: [],
  }
}

/** A parser often notices a mistake only on a later line, so this many lines before it are quoted too. */
const LINES_BEFORE_ERROR = 4

/** Quotes the source around the error, if `read` returns the text of its file. */
export function problemOf(
  { message, place, next }: Diagnostic,
  read?: (file: string) => string | undefined,
): NonNullable<CheckReport['problem']> {
  const problem = { message, place: place && placeText(place), next }
  const all = place && read?.(place.file)?.split(/\r?\n/)
  if (!all || place.line > all.length) return problem
  const { line, column } = place
  const first = Math.max(1, line - LINES_BEFORE_ERROR)
  return { ...problem, source: { first, lines: all.slice(first - 1, line + 1), line, column } }
}

/** Builds the result of a check that was skipped. */
export function skippedResult(check: CheckInfo): CheckResult {
  return {
    ...check,
    verdict: 'skipped',
    earned: 0,
    expected: null,
    happened: null,
    why: null,
    trace: null,
    bound: null,
    cost: null,
    place: null,
    log: [],
  }
}

/** Builds the error result for a check that should have run but didn't. */
function missingResult(check: CheckInfo): CheckResult {
  return {
    ...skippedResult(check),
    verdict: 'error',
    happened: 'the check did not run; this is our bug, not yours',
  }
}

/** Removes paths, to avoid revealing the location of the hidden checks. */
function withoutPaths(text: string): string {
  return text.replace(/(?:file:\/\/)?(?:\/[\w.@-]+){2,}/g, '...')
}

/**
 * Adds the overall verdict. An answer that does nothing violates no safety property, so it earns points only if the
 * first check passed or was not requested.
 */
export function scored(checks: readonly CheckResult[]): Pick<CheckReport, 'verdict' | 'checks'> {
  const hasBegun = checks[0]?.verdict === 'passed' || checks[0]?.verdict === 'skipped'
  return {
    verdict: verdictOf(checks),
    checks: hasBegun ? checks : checks.map((check) => ({ ...check, earned: 0 })),
  }
}

/** Returns the worst verdict among the checks. A skipped check counts as `gaveUp`. */
export function verdictOf(checks: readonly CheckResult[]): CheckReport['verdict'] {
  if (checks.some((check) => check.verdict === 'error')) return 'error'
  if (checks.some((check) => check.verdict === 'failed')) return 'failed'
  if (checks.some((check) => check.verdict !== 'passed')) return 'gaveUp'
  return 'passed'
}
