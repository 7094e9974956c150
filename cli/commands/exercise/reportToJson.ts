/** Builds the output of `check --json`, whose field names are a public interface and must not change. */
import { boundText } from '../../../src/core/base/verdict.ts'
import type { CheckReport, CheckResult } from '../../../src/exercises/format/exercise.ts'
import type { ScenarioResult } from '../../../src/library/kit/checkFacts.ts'

export function reportToJson(report: CheckReport): { readonly [name: string]: unknown } {
  const { problem } = report
  return {
    exercise: report.exercise,
    verdict: report.verdict,
    problem: problem && { message: problem.message, place: problem.place, next: problem.next },
    checks: report.checks.map(checkJson),
    scenarios: report.scenarios.map(scenarioJson),
    types: report.types,
    seed: report.seed,
    ms: report.ms,
  }
}

function checkJson(check: CheckResult): { readonly [name: string]: unknown } {
  return {
    name: check.name,
    rung: check.rung,
    ...(check.isPrivate && { private: true }),
    verdict: check.verdict,
    points: check.earned,
    maxPoints: check.points,
    expected: check.expected,
    happened: check.happened,
    why: check.why,
    trace:
      check.trace === null
        ? null
        : {
            steps: check.trace.steps,
            token: check.trace.token,
            wrongStep: check.trace.wrongStep ?? null,
            listedSteps: check.trace.listed?.steps ?? [],
          },
    bound: check.bounds?.map(boundText).join('; ') || null,
    hint: check.hints[0] ?? null,
    section: check.section,
    cost: check.cost,
    reference: check.reference,
    place: check.place,
    log: check.log,
    ...(check.warning && { warning: check.warning }),
  }
}

/** Converts a scenario result to JSON, omitting the printed output and diagrams. */
function scenarioJson({ printed: _, effect: __, trace, ...scenario }: ScenarioResult): {
  readonly [name: string]: unknown
} {
  return { ...scenario, trace: trace === null ? null : { steps: trace.steps } }
}
