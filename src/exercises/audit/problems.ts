/** Describes the problems that an audit finds in an exercise's answers, checks and lesson links. */

import type { ScenarioResult } from '../../library/kit/checkFacts.ts'
import type { NondeterministicCall } from '../../library/kit/checkMessages.ts'
import { TIMER_HINT, UNSYNCED_HINT } from '../../library/kit/failure/diagnosis.ts'
import { isOvertime } from '../check/report/explainEnding.ts'
import { collectChecks } from '../format/collectChecks.ts'
import type { CheckReport, CheckResult, Exercise } from '../format/exercise.ts'
import { checksFile, exerciseFolders } from '../format/exerciseFolders.ts'
import { loadExercise } from '../format/loadExercise.ts'
import { withPrivateChecks } from '../format/privateChecks.ts'
import { latestName, readRenames } from '../format/renames.ts'
import { unfinishedSearch } from '../format/unfinishedSearch.ts'
import { firstNotPassed, type Outcome } from './runAnswers.ts'

/** The parts of a lesson that an exercise can link to. */
export interface LinkedLesson {
  readonly id: string
  readonly headings: readonly string[]
  /** The numbered lines of its algorithm cards. */
  readonly cardLines?: readonly string[]
  /** The ids of the exercises that the lesson lists. */
  readonly exercises: readonly string[]
}

export function startProblems(report: CheckReport): string[] {
  if (report.problem !== null) return [cannotRun('start.ts', report.problem)]
  if (report.verdict === 'failed') return []
  if (report.verdict === 'passed')
    return ['start.ts passes all checks, so the learner has nothing to do: remove a part of it']
  const crashed = report.checks.find((check) => check.verdict === 'error')
  return [`start.ts ends as ${report.verdict}: ${crashed?.happened ?? ''}`]
}

/**
 * Reports checks that the starter passes. This is only advice, because older exercises may have such checks.
 */
export function startAdvice({ verdict, checks }: CheckReport): string[] {
  if (verdict === 'passed') return []
  return checks
    .filter((check) => check.verdict === 'passed')
    .map(
      ({ name }) =>
        `start.ts passes "${name}", so that check doesn't depend on the learner's work: first demand something in it that start.ts does not do`,
    )
}

export function rightProblems(name: string, report: CheckReport): string[] {
  if (report.problem !== null) return [cannotRun(name, report.problem)]
  const first = report.checks.find((check) => check.verdict !== 'passed')
  if (first === undefined) return []
  return [`${name} must pass, but "${first.name}" ends as ${first.verdict}: ${first.happened}`]
}

/** Reports a right answer that fails a specification at ten times the budget. */
export function accusationProblems(name: string, report: CheckReport): string[] {
  const first = firstNotPassed(report)
  if (first === undefined) return []
  return [
    `${name} must pass, but at ten times the budget (check --deep) "${first.name}" ends as ${first.verdict}: ${first.happened}`,
  ]
}

/** Reports searches that didn't cover the solution's entire state space. */
export function searchProblems({ checks }: CheckReport): string[] {
  return checks.flatMap((check) => {
    const partial = unfinishedSearch(check)
    if (partial === null) return []
    return [
      `"${check.name}" sees only ${partial} of the solution: allow more with maxWorlds, or begin with fewer messages`,
    ]
  })
}

/** Reports the properties that a check didn't judge on a right answer, because a wrong one like it may pass too. */
export function unjudgedAdvice(name: string, { checks }: CheckReport): string[] {
  return checks.flatMap(({ name: check, unjudged = [] }) =>
    unjudged.map(
      (property) =>
        `"${check}" does not judge ${property} on ${name}, whose nodes never come to rest in it: allow more timeouts, or make sure that a scripted run tests progress`,
    ),
  )
}

export function wrongProblems(name: string, expected: string, report: CheckReport): string[] {
  if (report.problem !== null) return [cannotRun(name, report.problem)]
  const first = firstNotPassed(report)
  if (first === undefined)
    return [`${name} passes, but it should fail "${expected}": make that check catch its bug`]
  if (first.verdict !== 'failed')
    return [`${name}: "${first.name}" ends as ${first.verdict}: ${first.happened}`]
  if (isOvertime(first))
    return [
      `${name}: only the clock stops "${first.name}", and a quick machine may end it otherwise: allow fewer steps (maxSteps), worlds or runs`,
    ]
  return []
}

/** Reports a wrong answer that is rejected, but first by another check than the one that it names. */
export function orderProblems(name: string, expected: string, report: CheckReport): string[] {
  const first = rejectingCheck(report)
  if (first === undefined || first.name === expected) return []
  return [
    `${name} should fail "${expected}" first, but it fails "${first.name}": ${first.happened}; name that check in its "Fails:" line, or make its bug subtler`,
  ]
}

/** Returns the first check that didn't pass, if it failed the answer whatever the machine's speed. */
export function rejectingCheck(report: CheckReport): CheckResult | undefined {
  const first = firstNotPassed(report)
  return first?.verdict === 'failed' && !isOvertime(first) ? first : undefined
}

/** Reports a wrong answer whose first hint isn't the one that it names. Only `solution` has run every check. */
export function hintProblems(
  name: string,
  expected: string | undefined,
  report: CheckReport,
  solution: CheckReport,
): string[] {
  const failed = firstNotPassed(report)
  if (expected === undefined || failed === undefined) return []
  const [first = ''] = failed.hints
  // A hint without a name is identified by its first words, in quotes.
  const quoted = /^"(.+)"$/.exec(expected)?.[1]
  const named = [
    ...solution.checks.flatMap(({ coverage }) => coverage?.hints ?? []),
    { name: 'check', hint: solution.checks.find((one) => one.name === failed.name)?.hints[0] },
    { name: 'unsynced', hint: UNSYNCED_HINT },
    { name: 'silentTimer', hint: TIMER_HINT },
    ...(quoted === undefined ? [] : [{ name: expected, hint: first.startsWith(quoted) ? first : null }]),
  ]
  if (!named.some((one) => one.name === expected))
    return [
      `${name} names the hint "${expected}", which is neither a rule of a specification nor a key of hintFor: write one of ${sortedUnique(named.map((one) => one.name)).join(', ')}`,
    ]
  const actual = named.filter(({ hint }) => hint === first).map((one) => one.name)
  if (actual.includes(expected)) return []
  return [
    `${name} should get the hint "${expected}" first, but it gets "${actual[0] ?? first}": ${failed.happened}; correct its "First hint:" line`,
  ]
}

/** Reports checks that use the clock or random numbers, either while running or to compute their names. */
export function nondeterminismProblems(exercise: Exercise, calls: readonly NondeterministicCall[]): string[] {
  const again = collectChecks(checksFile(exercise)).checks
  const moved = exercise.checks.find(
    ({ name, isPrivate }) => !isPrivate && !again.some((check) => check.name === name),
  )
  const advice =
    'the same seed would not give the same result; write the numbers in the check, or derive them from runSeed()'
  const problems = [undefined, ...exercise.checks].flatMap((check) =>
    sortedUnique(calls.filter((one) => one.check === (check?.name ?? null)).map(({ call }) => call)).map(
      (call) =>
        `${check === undefined ? 'hidden/checks.test.ts' : `"${check.name}"`} calls ${call}: ${advice}`,
    ),
  )
  return moved === undefined
    ? problems
    : [
        `"${moved.name}" has another name when the checks are loaded again: a name must not depend on the clock or a random number`,
      ]
}

function sortedUnique(list: readonly string[]): readonly string[] {
  return [...new Set(list)].sort()
}

/** The result fields that must be identical in two runs with the same seed. */
const COMPARED_FIELDS: readonly (readonly [string, (check: CheckResult) => unknown])[] = [
  ['its verdict', ({ verdict }) => verdict],
  // Only a first run replaces `why` with the note about sorting.
  ['what happened', ({ happened, why, dependsOnOrder }) => [happened, dependsOnOrder ?? why]],
  ['its bound', ({ bound }) => bound],
  ['its story', ({ trace, race }) => trace ?? race],
  ['its cost', ({ cost }) => cost],
]

/** Reports the first check whose result differs between two runs of an answer with the same seed. */
export function repeatProblems(name: string, { report, again }: Outcome): string[] {
  for (const first of report.checks) {
    const second = again?.checks.find((check) => check.name === first.name)
    if (second === undefined || second.verdict === 'skipped') continue
    const differs = COMPARED_FIELDS.find(([, of]) => JSON.stringify(of(first)) !== JSON.stringify(of(second)))
    if (differs !== undefined)
      return [
        `${name} ran twice with the same seed, and "${first.name}" differs in ${differs[0]}: a check must not depend on the clock or a random number`,
      ]
  }
  return []
}

/** Reports each entry of `hidden/renamed.json` that would send a stored name to the wrong check, or to none. */
export function renameProblems(exercise: Exercise): string[] {
  const renames = readRenames(exercise)
  const names = withPrivateChecks(exercise).checks.map(({ name }) => name)
  return Object.keys(renames.checks).flatMap((former) => {
    const latest = latestName(renames, former)
    if (names.includes(former) && latest !== former)
      return `hidden/renamed.json renames "${former}", which is still a check: remove the entry, or give the check an unused name`
    return names.includes(latest)
      ? []
      : `hidden/renamed.json renames "${former}" to "${latest}", which is not a check: correct or remove the entry`
  })
}

/** A variant of a built-in exercise needs wrong answers only for the checks that it adds. */
export function checksToTest(exercise: Exercise): string[] {
  const inherited = exerciseFolders()
    .filter(({ id, folder }) => id === exercise.id && folder !== exercise.folder)
    .flatMap(({ folder }) => [
      ...loadExercise(folder).checks.map(({ name }) => name),
      ...Object.keys(readRenames({ folder }).checks),
    ])
  const renames = readRenames(exercise)
  const formerNames = (name: string): readonly string[] =>
    Object.keys(renames.checks).filter((former) => latestName(renames, former) === name)
  const isInherited = (name: string): boolean =>
    [name, ...formerNames(name)].some((one) => inherited.includes(one))
  return exercise.checks.flatMap(({ name, isGenerated }) => (isGenerated || isInherited(name) ? [] : name))
}

/** `tested` lists the checks that are known to reject a wrong answer. */
export function untestedChecks(exercise: Exercise, tested: readonly string[]): string[] {
  const untested = checksToTest(exercise).filter((name) => !tested.includes(name))
  return exercise.checks.flatMap(({ name, hints }) => [
    ...(untested.includes(name)
      ? [`no wrong answer shows that "${name}" can fail: add one that it rejects to hidden/wrong.md`]
      : []),
    ...(hints.length > 0 ? [] : [`"${name}" has no hint: add one to "hints" in its meta`]),
  ])
}

const placeOf = ({ file, line }: ScenarioResult): string => (line === null ? file : `${file}:${line}`)

/** Reports starter scenarios that fail on the solution or that exist even though `noScenarios` is set. */
export function solutionScenarioProblems(
  { scenarios, noScenarios }: Exercise,
  report: CheckReport,
): string[] {
  return [
    ...(scenarios.length > 0 && noScenarios !== null
      ? [`task.md has noScenarios, but the folder has ${scenarios[0]}: remove one of the two`]
      : []),
    ...report.scenarios
      .filter(({ verdict }) => verdict !== 'passed')
      .map((one) => `${placeOf(one)} does not hold on the solution: ${one.happened}`),
  ]
}

/**
 * Reports scenarios that can't run on the starter. Their expectations may fail, but each line must be valid.
 */
export function startScenarioProblems({ scenarios }: CheckReport): string[] {
  return scenarios
    .filter(({ verdict }) => verdict === 'invalid' || verdict === 'error')
    .map(
      (one) => `${placeOf(one)} is not possible on start.ts: ${one.happened}; put an expect line before it`,
    )
}

/** Reports checks whose `reference` cost differs from the solution's actual cost. */
export function costProblems({ checks }: CheckReport): string[] {
  return checks.flatMap(({ name, reference, cost, verdict }) => {
    if (reference === null || verdict !== 'passed') return []
    const { messages, syncs } = reference
    const actual =
      cost === null
        ? 'the check scripts no run'
        : `it costs ${cost.messages} messages and ${cost.syncs} syncs`
    const isSame = cost?.messages === messages && cost.syncs === syncs
    return isSame
      ? []
      : [
          `"${name}" says that the solution costs ${messages} messages and ${syncs} syncs, but ${actual}: correct its "reference"`,
        ]
  })
}

/**
 * Reports a linked lesson that is missing or doesn't list the exercise. Also reports any check whose
 * `section` is not a heading in that lesson.
 */
export function linkProblems(exercise: Exercise, lessons: readonly LinkedLesson[]): string[] {
  const lesson = lessons.find((one) => one.id === exercise.lesson)
  if (lesson === undefined)
    return [
      `task.md names the lesson "${exercise.lesson}", which does not exist: correct "lesson:" at its top`,
    ]
  return [
    ...(lesson.exercises.includes(exercise.id)
      ? []
      : [
          `the lesson "${lesson.id}" does not name this exercise: add ${exercise.id} to "exercises" at its top`,
        ]),
    ...exercise.checks.flatMap(({ name, section }) =>
      section === null || lesson.headings.includes(section)
        ? []
        : [
            `"${name}" names the section "${section}", which the lesson "${lesson.id}" does not have: copy one of its headings`,
          ],
    ),
  ]
}

/** Reports a rule whose section, or whose line of the algorithm card, is not in the lesson. */
export function adviceProblems(
  { lesson: id }: Exercise,
  lessons: readonly LinkedLesson[],
  { checks }: CheckReport,
): readonly string[] {
  const lesson = lessons.find((one) => one.id === id)
  if (lesson === undefined) return []
  const hints = checks.flatMap(({ coverage }) => coverage?.hints ?? [])
  const hasLine = (card: string) => lesson.cardLines?.some((line) => line.startsWith(card))
  const missing = hints.flatMap(({ name, section, card }) => [
    ...(section && !lesson.headings.includes(section) ? [`"${name}" names the section "${section}"`] : []),
    ...(card && !hasLine(card) ? [`"${name}" quotes "${card}" from a card`] : []),
  ])
  return sortedUnique(missing).map(
    (one) => `the hint ${one}, which the lesson "${id}" does not have: copy the lesson's words`,
  )
}

export function cannotRun(name: string, { message, place }: NonNullable<CheckReport['problem']>): string {
  return `${name} cannot run: ${message}${place === null ? '' : ` (${place})`}`
}

export function typeProblems(name: string, types: CheckReport['types']): string[] {
  return types.slice(0, 1).map(({ place, message }) => `${name} has a type error at ${place}: ${message}`)
}
