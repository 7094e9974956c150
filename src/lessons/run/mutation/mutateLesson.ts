/** Puts bugs into the protocols of a lesson, and finds out what notices each of them. */

import type { Protocol } from '../../../core/world/model.ts'
import { type ClaimCell, cellsOf, type Lesson, mustHold } from '../../format/lesson.ts'
import { contestedProperties, ruleFlaws } from '../claims/claimFlaws.ts'
import type { Bug } from './bugCatalog.ts'
import type { BugNotes } from './bugNotes.ts'
import {
  cellDetectors,
  type Detector,
  type ScenarioDetector,
  testDetector,
  toleranceDetectors,
} from './detectors.ts'
import type { RunJob } from './mutationJob.ts'
import { narrowToProperty, shortened, type Trial } from './trial.ts'

export interface MutationCourse {
  readonly bugs: readonly Bug[]
  readonly notes: BugNotes
  /** The lessons whose cells may notice a bug that the lesson under test misses. */
  readonly lessons: readonly Lesson[]
  readonly protocols: readonly Protocol[]
  /** Calls `work` for each item, in parallel, and returns the results in order. */
  map<Item, Result>(
    items: readonly Item[],
    work: (item: Item, run: RunJob) => Promise<Result>,
  ): Promise<Result[]>
}

export interface BugOutcome {
  readonly bug: Bug
  /**
   * `noticed` means that a cell of this lesson changed its verdict, and `elsewhere` that another lesson or a
   * protocol test did.
   */
  readonly status: 'noticed' | 'elsewhere' | 'harmless' | 'survived'
  /** The verdict that changed, the reason that the bug is harmless, or the cells too large to run in full. */
  readonly why: string | null
  /** The claims about the faulty mechanism whose own cells don't notice the bug. */
  readonly missedBy: readonly string[]
}

export interface LessonMutation {
  readonly outcomes: readonly BugOutcome[]
  /** The errors in protocol tests, `tolerates` and `about=`, each with its location. */
  readonly problems: readonly string[]
}

/** A cell of another lesson is too slow to try on every survivor if it costs more than this. */
const MAX_BORROWED_COST = 15_000

/** The states and handler calls that a survivor may cost in the lesson's large cells. */
const MAX_LATE_WORK = 100_000

/** Tests the bugs for which `isSelected` returns true. */
export async function mutateLesson(
  lesson: Lesson,
  course: MutationCourse,
  isSelected: (bug: Bug) => boolean = () => true,
): Promise<LessonMutation> {
  const cells = cellDetectors(lesson)
  const own = byCost([...cells.values()])
  const used = own.flatMap(({ protocols }) => protocols)
  const tests = course.notes.tests.map((test) => ({ at: test.at, detector: testDetector(test) }))
  const tolerances = course.protocols.filter(({ name }) => used.includes(name)).flatMap(toleranceDetectors)
  const ownTests = tests.filter(({ detector }) => detector.protocols.some((name) => used.includes(name)))
  const baselines = await course.map(own, (detector, run) => detector.baseline(run))
  const bugs = bugsInUse(course.bugs, used, new Set(baselines.flatMap(({ reached }) => reached)))
  const borrowed = course.lessons
    .filter(({ id }) => id !== lesson.id)
    .flatMap((other) => [...cellDetectors(other).values()])
  const others = byCost([
    ...tests.map(({ detector }) => detector),
    ...borrowed.filter(({ cost }) => cost <= MAX_BORROWED_COST).map(({ short }) => short),
    ...tolerances,
  ])
  const short = own.map((cell) => cell.short)
  const claims = cellsOf(lesson).filter((cell) => cell.kind === 'claim')
  const outcomes = await course.map(bugs.filter(isSelected), async (bug, run): Promise<BugOutcome> => {
    const harmless = course.notes.harmless.find(({ bugs: ids }) => ids.includes(bug.id))
    const missedBy: string[] = []
    for (const claim of harmless === undefined ? claims : []) {
      const isExcused = course.notes.unrelated.some(
        (one) => one.claim === claim.id && one.bugs.includes(bug.id),
      )
      if (!isExcused && (await isMissed(lesson, claim, cells, bug, run))) missedBy.push(claim.id)
    }
    const here = (await firstDemonstration(own, bug, run)) ?? (await firstChange(short, bug, run))
    if (here !== null) return { bug, status: 'noticed', why: here, missedBy }
    if (harmless !== undefined) return { bug, status: 'harmless', why: harmless.reason, missedBy }
    const why = (await firstDemonstration(borrowed, bug, run)) ?? (await firstChange(others, bug, run))
    if (why !== null) return { bug, status: 'elsewhere', why, missedBy }
    return { bug, ...(await tryLargeCells(own, bug, run)), missedBy }
  })
  const checked = [...ownTests, ...tolerances.map((detector) => ({ at: lesson.file, detector }))]
  const failures = await course.map(checked, async ({ at, detector }, run) => {
    const { problem } = await detector.baseline(run)
    return problem === null ? [] : [`${at}: ${detector.name} failed without any bug: ${problem}`]
  })
  return {
    outcomes,
    problems: [...failures.flat(), ...claims.flatMap((claim) => unknownPlaces(lesson, claim, bugs))],
  }
}

/**
 * Returns the bugs in the given protocols. A protocol may import a file for the sake of a property or a label,
 * so a built-in file counts only if the lesson triggers at least one of its probes.
 */
function bugsInUse(
  all: readonly Bug[],
  protocols: readonly string[],
  reached: ReadonlySet<string>,
): readonly Bug[] {
  const bugs = all.filter((bug) => bug.protocols.some((name) => protocols.includes(name)))
  const files = new Set(
    bugs.filter(({ probe }) => probe === null || reached.has(probe)).map(({ file }) => file),
  )
  return bugs.filter(({ file }) => file === null || files.has(file))
}

function byCost<T extends Detector>(detectors: readonly T[]): readonly T[] {
  return [...detectors].sort((a, b) => a.cost - b.cost)
}

function runs({ protocols }: Detector, bug: Bug): boolean {
  return protocols.some((name) => bug.protocols.includes(name))
}

async function firstChange(detectors: readonly Detector[], bug: Bug, run: RunJob): Promise<string | null> {
  for (const detector of detectors.filter((one) => runs(one, bug))) {
    const change = await detector.test(bug, run)
    if (change !== null) return `${detector.name}: ${change.says}`
  }
  return null
}

/** Runs as many of the cells in full as `MAX_LATE_WORK` allows, cheapest first. */
async function tryLargeCells(
  cells: readonly ScenarioDetector[],
  bug: Bug,
  run: RunJob,
): Promise<Pick<BugOutcome, 'status' | 'why'>> {
  let left = MAX_LATE_WORK
  const skipped: string[] = []
  for (const cell of cells.filter((one) => runs(one, bug))) {
    const work = (await cell.trialFor(bug, run)).steps.reduce((sum, step) => sum + step.work, 0)
    if (work > left) skipped.push(cell.name)
    else {
      left -= work
      const why = await firstChange([cell], bug, run)
      if (why !== null) return { status: 'noticed', why }
    }
  }
  return {
    status: 'survived',
    why: skipped.length === 0 ? null : `Too large to try in full: ${skipped.join(', ')}.`,
  }
}

async function firstDemonstration(
  cells: readonly ScenarioDetector[],
  bug: Bug,
  run: RunJob,
): Promise<string | null> {
  for (const cell of cells) {
    const change = await cell.demonstration(bug, run)
    if (change !== null) return `${cell.name}: ${change.says}`
  }
  return null
}

/** Returns whether the bug is in the mechanism of a claim, and none of the claim's passing cells notices it. */
async function isMissed(
  lesson: Lesson,
  claim: ClaimCell,
  cells: ReadonlyMap<string, ScenarioDetector>,
  bug: Bug,
  run: RunJob,
): Promise<boolean> {
  if (!isInMechanism(lesson, claim, cells, bug)) return false
  const parts = claim.proof
    .filter(mustHold)
    .flatMap(({ cell, property }) => (cells.has(cell) ? [{ detector: cells.get(cell)!, property }] : []))
    .filter(({ detector }) => runs(detector, bug))
    .sort((a, b) => a.detector.cost - b.detector.cost)
  for (const adapt of [shortened, (trial: Trial) => trial])
    for (const { detector, property } of parts) {
      const change = await detector.test(bug, run, adapt)
      if (change === null) continue
      if (property === null || change.property === null || change.property === property) return false
      if ((await detector.test(bug, run, (trial) => adapt(narrowToProperty(trial, property)))) !== null)
        return false
    }
  return parts.length > 0
}

/** Returns whether a bug is in a place that the claim's `about=` names, or in a rule that its flaws replace. */
function isInMechanism(
  lesson: Lesson,
  claim: ClaimCell,
  cells: ReadonlyMap<string, Detector>,
  bug: Bug,
): boolean {
  if (claim.about?.some((name) => isAt(bug, name))) return true
  const named = (claim.flaws ?? []).map(({ cell, words }) => ({ cells: [cell], words }))
  const inferred = contestedProperties(claim).flatMap((property) => ruleFlaws(lesson, claim, property))
  const [rule] = bug.place.replace(/^.*\brules\./, '').split('.')
  return [...named, ...inferred].some(
    (flaw) =>
      flaw.words.some((word) => word.startsWith(`rule.${rule}=`) && !word.endsWith('=')) &&
      flaw.cells.some((id) => cells.has(id) && runs(cells.get(id)!, bug)),
  )
}

/** Returns whether a name such as `on.vote` is part of the bug's place. `FILE:NAME` also requires the file. */
function isAt({ id, place }: Bug, name: string): boolean {
  const [part = '', file] = name.split(':').reverse()
  return `.${place}.`.includes(`.${part}.`) && (file === undefined || id.startsWith(`${file}:`))
}

function unknownPlaces(
  { file }: Lesson,
  { id, line, about = [] }: ClaimCell,
  bugs: readonly Bug[],
): readonly string[] {
  return about
    .filter((name) => !bugs.some((bug) => isAt(bug, name)))
    .map(
      (name) => `${file}:${line}: ${id} is about "${name}", but no bug is in a rule or function of that name`,
    )
}
