/** Generates an exercise from a protocol, and tries its checks on the protocol's flaws. */

import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { capitalize, englishList } from '../../../src/core/base/text/text.ts'
import type { Protocol, RuleOverride } from '../../../src/core/world/model.ts'
import { IDLE_FILE, idleAnswer, passingIdleAnswer } from '../../../src/exercises/audit/idleAnswer.ts'
import { firstNotPassed, runAnswers } from '../../../src/exercises/audit/runAnswers.ts'
import { findTypeErrorsOfAll } from '../../../src/exercises/check/findTypeErrors.ts'
import { isOvertime } from '../../../src/exercises/check/report/explainEnding.ts'
import { SharedChecker } from '../../../src/exercises/check/sharedChecker.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { probeProtocol } from '../../../src/exercises/generate/probeProtocol.ts'
import { searchForFlaw } from '../../../src/exercises/generate/searchForFlaw.ts'
import { untestedParts } from '../../../src/exercises/generate/untestedParts.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { scopedFolder } from '../../../src/host/files/temporaryFolder.ts'
import { courseProtocols } from '../../../src/host/protocolLoader/loadedProtocols.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { UsageProblem } from '../../errors.ts'
import type { Io } from '../command.ts'
import { checkFlaws, type FlawedAnswer, flawSetting, flawsOf, safeFlawsOf } from './flawedAnswers.ts'
import { readGuidance } from './readGuidance.ts'
import type { SearchRequest } from './searchRequest.ts'
import type { Subject } from './templates/exercise.ts'
import { type FromProtocol, filesFromProtocol, type WrongChange } from './templates/fromProtocol.ts'
import { SPECIFICATION_CHECK } from './templates/plannedChecks.ts'
import { DETAILS, type Detail } from './templates/specification.ts'
import { checkedProperties } from './templates/taskFromProtocol.ts'

const TYPES_MS = 60_000
const SOLUTION = 'hidden/solution.ts'

interface GeneratedExercise {
  readonly files: { readonly [path: string]: string }
  /** Sentences about the result that need no action. */
  readonly notes: readonly string[]
  /** The remaining to-do items for the author. */
  readonly steps: readonly string[]
}

/** Generates the exercise. Throws `UsageProblem` if a scripted run shows no observable behavior. */
export async function exerciseFromProtocol(
  io: Io,
  subject: Subject,
  request: SearchRequest,
): Promise<GeneratedExercise> {
  const { protocol } = request
  const behavior = probeProtocol(protocol, readGuidance(request))
  if ('failure' in behavior) {
    const byHand = `write the checks yourself: ${programName()} new exercise ${subject.name}`
    const [why, next] =
      behavior.failure === null
        ? ['it neither replies to a request nor emits an output', `declare its "requests", or ${byHand}`]
        : [
            behavior.failure,
            `generated checks need a run in which the nodes go quiet or wait for a timer; change that, or ${byHand}`,
          ]
    throw new UsageProblem(
      `can't generate checks from ${protocol.name}: in a run without faults, ${why}`,
      next,
    )
  }
  if (
    behavior.unguided.length > 0 &&
    !behavior.searches.some(({ guidance }) => guidance) &&
    !behavior.randomRuns.some(({ calls }) => calls)
  )
    throw new UsageProblem(
      `can't generate a check from --after or the budgets: ${behavior.unguided.join('; ')}`,
      'allow fewer faults or requests',
    )
  // Imported lazily, because the parser pulls in all of Vite.
  const { builtInFiles, copyNodes, courseFiles } = await import('./source/copyNodes.ts')
  const { copyDefinition } = await import('./source/copyDefinition.ts')
  const own = courseProtocols().find((one) => one.protocol.name === protocol.name) ?? null
  const nodes = copyNodes(protocol, own === null ? builtInFiles(protocol) : courseFiles(own))
  const definition = own && copyDefinition(courseFiles(own), behavior.roles)
  const draft: FromProtocol = {
    ...subject,
    ...nodes,
    behavior,
    own,
    definition,
    detail: 'requests',
    wrong: [],
  }
  const { whole, idle, notes, steps } =
    nodes.solution === null
      ? {
          whole: draft,
          // Until there is a solution, nothing shows that the checks reject an idle answer.
          idle: idleAnswer(behavior.roles, false),
          notes: [],
          steps: [
            `${SOLUTION}: write the solution. The protocol's nodes weren't copied, because ${nodes.because}`,
          ],
        }
      : await tested(io, subject, protocol, { ...draft, detail: await passingDetail(subject, draft) })
  const folder = join('exercises', subject.name)
  const hidden = join(currentCourse().folder, folder, 'hidden')
  const relativeToChecks = own && { ...own, file: relative(hidden, own.file).replaceAll('\\', '/') }
  return {
    files: {
      ...filesFromProtocol({ ...whole, own: relativeToChecks }),
      ...(idle !== null && { [IDLE_FILE]: idle }),
    },
    notes: [...notes, ...behavior.notes],
    steps: [...steps, ...stepsFor(whole)].map((step) => `${folder}/${step}`),
  }
}

type Tested = Omit<GeneratedExercise, 'files'> & {
  readonly whole: FromProtocol
  readonly idle: string | null
}

/** Runs the checks on the flaws and on an idle answer. A second draft is needed only if a flaw gets its own search. */
async function tested(io: Io, subject: Subject, protocol: Protocol, first: FromProtocol): Promise<Tested> {
  // A flaw that removes the coin is safe, yet it is the first wrong answer that the author expects.
  const safeToTry = first.behavior.hasPicks ? safeFlawsOf(protocol) : []
  const tryOut = async (draft: Exercise) => ({
    repairs: [...(await typeErrorsOf(draft)), ...(await failureOfSolution(draft))],
    flawed: await checkFlaws(draft, protocol),
    safe: await checkFlaws(draft, protocol, safeToTry),
    idle: await passingIdleAnswer(draft, first.behavior.roles),
  })
  if (flawsOf(protocol).length > 0) io.err('trying the checks on each flaw, which can take several minutes\n')
  const results = await withDraft(subject, first, tryOut)
  const stronger = withSearchesFor(io, results.flawed, protocol, first)
  const { repairs, flawed, safe, idle } =
    stronger === null ? results : await withDraft(subject, stronger, tryOut)
  const rejected = [...flawed, ...safe].filter((one) => rejectingCheck(one) !== null)
  const missed = flawed.filter(({ report }) => report.verdict === 'passed')
  const allowed = safe.filter(({ report }) => report.verdict === 'passed')
  const untried = (flaws: readonly RuleOverride[]) =>
    flaws
      .filter((one) => ![...rejected, ...missed, ...allowed].some(({ flaw }) => flaw === one))
      .map((flaw) => ({ flaw }))
  const about = (answers: readonly Pick<FlawedAnswer, 'flaw'>[], say: (names: string) => string): string[] =>
    answers.length === 0 ? [] : [say(englishList(answers.map(({ flaw }) => flawSetting(flaw))))]
  return {
    whole: { ...(stronger ?? first), wrong: await wrongAnswersOf(first.solution!, rejected) },
    idle,
    notes: [
      ...about(rejected, (names) => `The checks reject ${names}.`),
      ...about(allowed, (names) => `The checks give full marks to ${names}, which "safe: true" allows.`),
      ...about(
        untried(safeFlawsOf(protocol)),
        (names) => `The checks were not tried on ${names}, which "safe: true" allows to pass.`,
      ),
    ],
    steps: [
      ...repairs,
      ...(idle === null
        ? []
        : [
            `${IDLE_FILE}: this answer stores nothing, yet it passes every check. Add a check that it fails; until then, audit and handout refuse the exercise`,
          ]),
      ...about(
        missed,
        (names) =>
          `hidden/checks.test.ts: the checks give full marks to ${names}. Add a check, or generate the exercise again with the --after and budgets that lead to a violation`,
      ),
      ...about(
        untried(flawsOf(protocol)),
        (names) =>
          `hidden/wrong.md: the checks could not be tried on ${names}, so write a wrong answer for each`,
      ),
    ],
  }
}

/** Adds a search for each flaw that earns full marks. Returns null if there is none to add. */
function withSearchesFor(
  io: Io,
  flawed: readonly FlawedAnswer[],
  protocol: Protocol,
  whole: FromProtocol,
): FromProtocol | null {
  const { behavior } = whole
  if (behavior.searches.length === 0) return null
  const found = flawed
    .filter(({ report }) => report.verdict === 'passed')
    .flatMap(({ flaw }) => {
      io.err(`tried ${flawSetting(flaw)}, which passes: looking for a search that catches it\n`)
      return searchForFlaw(protocol, flaw, behavior.searchable, behavior.faults) ?? []
    })
  const added = new Map(found.map((search) => [`${search.property} ${search.says}`, search])).values()
  return found.length === 0
    ? null
    : { ...whole, behavior: { ...behavior, searches: [...behavior.searches, ...added] } }
}

/** Returns the check that rejects a flaw, unless only the clock stopped it. */
function rejectingCheck({ report }: FlawedAnswer): string | null {
  const first = firstNotPassed(report)
  return first?.verdict === 'failed' && !isOvertime(first) ? first.name : null
}

/** Writes the exercise to a temporary folder for the duration of `use`. */
async function withDraft<Result>(
  { name }: Subject,
  whole: FromProtocol,
  use: (draft: Exercise) => Promise<Result>,
): Promise<Result> {
  using folder = scopedFolder()
  for (const [path, text] of Object.entries(filesFromProtocol(whole))) {
    mkdirSync(dirname(join(folder.path, name, path)), { recursive: true })
    writeFileSync(join(folder.path, name, path), text)
  }
  return await use(loadExercise(join(folder.path, name)))
}

/** Reports the first type error of the starter and of the solution, which the protocol may have had too. */
async function typeErrorsOf({ folder }: Exercise): Promise<readonly string[]> {
  const files = ['start.ts', SOLUTION]
  const errors = await findTypeErrorsOfAll(
    files.map((file) => join(folder, file)),
    TYPES_MS,
  )
  return files.flatMap((file, i) =>
    errors[i]!.slice(0, 1).map(({ place, message }) => `${file}: fix the type error at ${place}: ${message}`),
  )
}

async function failureOfSolution(draft: Exercise): Promise<readonly string[]> {
  const { outcomes } = await runAnswers(draft, [{ file: join(draft.folder, SOLUTION), stopAtFirst: true }])
  const failed = firstNotPassed(outcomes[0]!.report)
  return failed === undefined
    ? []
    : [`${SOLUTION}: the copy of the protocol fails "${failed.name}": ${failed.happened}`]
}

/** Returns the most detailed specification that the solution passes at the budget of an audit, if any. */
async function passingDetail(subject: Subject, whole: FromProtocol): Promise<Detail | null> {
  const passes = async (draft: Exercise): Promise<boolean> => {
    const checker = new SharedChecker(draft, true)
    try {
      const { checks } = await checker.check(join(draft.folder, SOLUTION), {
        types: false,
        only: SPECIFICATION_CHECK,
      })
      return checks.some(({ name, verdict }) => name === SPECIFICATION_CHECK && verdict === 'passed')
    } finally {
      await checker.close()
    }
  }
  // A specification sends messages that no peer would. Only a node that outlives crashes and duplicates expects any.
  const kinds = whole.behavior.faults.map(({ kind }) => kind)
  if (!kinds.includes('crash') || !kinds.includes('duplicate')) return null
  for (const detail of DETAILS) if (await withDraft(subject, { ...whole, detail }, passes)) return detail
  return null
}

async function wrongAnswersOf(
  solution: string,
  rejected: readonly FlawedAnswer[],
): Promise<readonly WrongChange[]> {
  const { diffBetween } = await import('./source/flawSource.ts')
  return rejected.map((one) => {
    const { flaw, text } = one
    const name = `${flaw.rule} ${flaw.name}`.match(/[a-z0-9]+/gi)?.join('-') ?? 'flaw'
    const says = `${capitalize(flaw.says || `has the flaw ${flawSetting(flaw)}`)}.`
    return { name, check: rejectingCheck(one)!, says, diff: diffBetween(solution, text) }
  })
}

function stepsFor({ behavior, detail }: FromProtocol): readonly string[] {
  const checked = checkedProperties(behavior)
  const properties = behavior.properties.map(({ name }) => name).filter((name) => !checked.includes(name))
  const contested = behavior.contests.flatMap((clients) => Object.values(clients).flat())
  const requests = behavior.requests
    .filter(({ eventually }) => eventually.length === 0)
    .map(({ type }) => type)
    .filter((type) => !contested.some(({ body }) => body.type === type))
  return [
    ...behavior.weakened.map((why) => `hidden/checks.test.ts: ${why}`),
    'task.md: explain the algorithm, including how long each timeout is. The messages listed there were seen in a few runs, so rare ones may be missing',
    'start.ts: say what each handler has to do, and remove any comment that gives the solution away',
    ...(detail === null
      ? []
      : [
          'hidden/specification.ts: this optional file is only a skeleton. Finish it as its first comment explains, or delete it with the check that imports it',
        ]),
    ...(properties.length === 0
      ? []
      : [
          `hidden/checks.test.ts: nothing checks ${englishList(properties)}. A check is generated only for a property that holds in random runs or in a small search of the protocol`,
        ]),
    ...behavior.unguided.map(
      (why) => `hidden/checks.test.ts: with your --after or budgets, ${why}, so that check was left out`,
    ),
    ...(requests.length === 0
      ? []
      : [
          `hidden/checks.test.ts: nothing checks ${englishList(requests)}, which led to no reply or output in a new cluster`,
        ]),
    `hidden/checks.test.ts: these checks are a draft. ${untestedParts(behavior).join(' ')} Add checks for the other cases that your task covers`,
  ]
}
