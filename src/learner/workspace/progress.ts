/** Defines, parses and merges a learner's progress. `ProgressFile` stores it on disk. */

import * as v from 'valibot'
import { sum } from '../../core/base/collections.ts'
import { attempt } from '../../core/base/errors.ts'
import { objectOf } from '../../core/base/formats/schema.ts'
import { ownValue } from '../../core/base/ownValue.ts'
import type { CheckReport, Exercise } from '../../exercises/format/exercise.ts'
import { shownFailure } from '../../exercises/format/shownFailure.ts'
import { type IncidentWork, mergeWork, type WorkChange } from '../../lessons/incident/incidentWork.ts'
import { type CellProgress, migrateProgress } from '../../migrations/cells/migrateProgress.ts'

export interface LessonProgress extends CellProgress {
  /** Whether every cell that counts toward completion has been done. */
  readonly finished: boolean
  /** The reading position: the block at the top of the page and the focused cell. */
  readonly at: {
    readonly block: string
    readonly offset: number
    readonly focus: string | null
    /** The anchor of the heading above the block, which finds the place again once paragraphs have moved. */
    readonly section?: unknown
  } | null
  /** The verdict that the learner gave for each claim. */
  readonly judged?: { readonly [claim: string]: string } | undefined
  /** The ids of the challenges whose solution was shown before the learner had solved them. */
  readonly revealed?: readonly string[] | undefined
  /** The lines of cards that the learner has broken, each by its `breakingKey`. */
  readonly broken?: readonly string[] | undefined
  /** The ids of the questions in the optional parts that the learner has opened. Read it with `hasOpened`. */
  readonly opened?: readonly string[] | undefined
}

/** The learner's best result for an exercise. */
export interface ExerciseProgress {
  readonly held: number
  readonly checks: number
  readonly earned: number
  readonly points: number
  /** Whether the exercise has ever been passed. */
  readonly passed: boolean
  /** The `checksVersion` that `held`, `checks`, `earned` and `points` refer to, or empty if unknown. */
  readonly edition: string
  /** The versions of the checks that the learner has passed. */
  readonly passedEditions: readonly string[]
  /** The first check that failed in the last run, or null. */
  readonly failing: string | null
  /** The hint for the rule that the answer broke in the `failing` check, if there is one. */
  readonly ruleHint?: string | undefined
  /** The number of hints shown on the command line for the `failing` check. */
  readonly hints: number
  /**
   * The number of hints shown for each check. This covers hints shown on the interactive screen, and
   * command-line hints for checks that failed earlier.
   */
  readonly hinted: { readonly [check: string]: number }
  /** Whether the solution was shown before the exercise was passed. */
  readonly gaveUp: boolean
  /**
   * The first check that was failing when the learner gave up. Null if no check had failed, or if an older
   * version of the program wrote the file.
   */
  readonly gaveUpAt: string | null
  /** For a stage, the latest verdict on each recent version of the store, oldest first. */
  readonly checkedCode?: readonly CodeVerdict[] | undefined
}

interface CodeVerdict {
  readonly hash: string
  readonly passed: boolean
}

const MAX_CODE_VERDICTS = 20

export interface LastPlace {
  readonly kind: 'lesson' | 'exercise'
  readonly id: string
  /** The id of an incident that the learner has gone on to. */
  readonly incident?: string | undefined
}

export interface Progress {
  readonly schemaVersion: 1
  /** The most recently opened screen. */
  readonly last: LastPlace | null
  /** The id of the chosen path. */
  readonly path?: string | undefined
  readonly lessons: { readonly [id: string]: LessonProgress }
  readonly exercises: { readonly [id: string]: ExerciseProgress }
  readonly incidents?: { readonly [id: string]: IncidentWork } | undefined
}

export const NO_PROGRESS: Progress = { schemaVersion: 1, last: null, lessons: {}, exercises: {} }

export const NOT_BEGUN: LessonProgress = { done: [], chosen: {}, finished: false, at: null }

export const NOT_TRIED: ExerciseProgress = {
  held: 0,
  checks: 0,
  earned: 0,
  points: 0,
  passed: false,
  edition: '',
  passedEditions: [],
  failing: null,
  hints: 0,
  hinted: {},
  gaveUp: false,
  gaveUpAt: null,
}

/** The parsed contents of a progress file. */
interface StoredProgress {
  /** The parts of the file that this version of the program understands. */
  readonly progress: Progress
  /** `damaged` if part of the file is invalid, or `newer` if a later version of the program wrote it. */
  readonly state: 'whole' | 'damaged' | 'newer'
}

export function readStoredProgress(text: string): StoredProgress {
  const value = attempt((): unknown => JSON.parse(text), undefined)
  if (value === undefined) return { progress: NO_PROGRESS, state: 'damaged' }
  const version = v.is(VERSION, value) ? value.schemaVersion : 0
  const read = v.safeParse(PROGRESS, version > 1 ? { ...(value as object), schemaVersion: 1 } : value)
  const progress = read.success ? migrateProgress(read.output, value) : NO_PROGRESS
  if (version > 1) return { progress, state: 'newer' }
  return { progress, state: hasAllOf(progress, value) ? 'whole' : 'damaged' }
}

/** Returns whether every value in `part` appears at the same path in `whole`. */
function hasAllOf(whole: unknown, part: unknown): boolean {
  if (typeof part !== 'object' || part === null) return whole === part
  if (typeof whole !== 'object' || whole === null || Array.isArray(whole) !== Array.isArray(part))
    return false
  return Object.entries(part).every(
    ([key, value]) =>
      Object.hasOwn(whole, key) && hasAllOf((whole as { [key: string]: unknown })[key], value),
  )
}

/**
 * Treats a field of the wrong type as missing, so that the other fields aren't lost. The object schemas below
 * are loose because a later version may add fields.
 */
const field = <const T>(schema: v.GenericSchema<unknown, T>, empty: T) =>
  v.optional(v.fallback(schema, empty), empty)

const flag = field(v.boolean(), false)
const number = field(v.number(), 0)
const names = field(v.array(v.string()), [])

const VERSION = v.looseObject({ schemaVersion: v.number() })

const PLACE = v.looseObject({ block: v.string(), offset: v.number(), focus: v.nullable(v.string()) })

const LESSON: v.GenericSchema<unknown, LessonProgress> = v.looseObject({
  done: names,
  chosen: field(objectOf(v.number()), {}),
  storedBy: v.optional(v.fallback(v.picklist(['first', 'second', 'unknown']), 'unknown')),
  finished: flag,
  at: field(v.nullable(PLACE), null),
  judged: v.optional(v.fallback(objectOf(v.string()), {})),
  revealed: v.optional(v.fallback(v.array(v.string()), [])),
  broken: v.optional(v.fallback(v.array(v.string()), [])),
  opened: v.optional(v.fallback(v.array(v.string()), [])),
})

const CODE_VERDICT = v.looseObject({ hash: v.string(), passed: v.boolean() })

const EXERCISE: v.GenericSchema<unknown, ExerciseProgress> = v.looseObject({
  held: number,
  checks: number,
  earned: number,
  points: number,
  passed: flag,
  edition: field(v.string(), ''),
  passedEditions: names,
  failing: field(v.nullable(v.string()), null),
  ruleHint: v.optional(v.fallback(v.optional(v.string()), undefined)),
  hints: number,
  hinted: field(objectOf(v.number()), {}),
  gaveUp: flag,
  gaveUpAt: field(v.nullable(v.string()), null),
  checkedCode: v.optional(v.fallback(v.array(CODE_VERDICT), [])),
})

const FIX_OUTCOME = v.looseObject({ survivesNight: flag, verdict: v.picklist(['held', 'broken', 'gaveUp']) })

const NIGHT = v.looseObject({
  seed: field(v.number(), 1),
  edition: field(v.string(), ''),
  student: v.optional(v.fallback(v.optional(v.string()), undefined)),
  cited: field(objectOf(v.string()), {}),
  noted: v.optional(v.fallback(objectOf(v.string()), {})),
  accused: v.optional(v.fallback(v.optional(v.string()), undefined)),
  misses: number,
  hints: field(objectOf(v.number()), {}),
  moves: names,
  reproduced: flag,
  revealed: v.optional(v.fallback(v.boolean(), false)),
  tested: field(objectOf(FIX_OUTCOME), {}),
  fix: number,
  solved: flag,
})

const INCIDENT: v.GenericSchema<unknown, IncidentWork> = v.looseObject({
  ...NIGHT.entries,
  earlier: v.optional(v.fallback(v.array(NIGHT), [])),
})

const LAST = v.looseObject({
  kind: v.picklist(['lesson', 'exercise']),
  id: v.string(),
  incident: v.optional(v.string()),
})

const PROGRESS: v.GenericSchema<unknown, Progress> = v.looseObject({
  schemaVersion: v.literal(1),
  last: field(v.nullable(LAST), null),
  path: v.optional(v.fallback(v.string(), 'everything')),
  lessons: field(objectOf(v.fallback(LESSON, NOT_BEGUN)), {}),
  exercises: field(objectOf(v.fallback(EXERCISE, NOT_TRIED)), {}),
  incidents: v.optional(v.fallback(objectOf(INCIDENT), {})),
})

export function progressText(progress: Progress): string {
  return `${JSON.stringify(progress, null, 2)}\n`
}

/** Returns the progress with the given fields of one lesson updated. */
export function withLesson(progress: Progress, id: string, change: Partial<LessonProgress>): Progress {
  const before = progress.lessons[id] ?? NOT_BEGUN
  return { ...progress, lessons: { ...progress.lessons, [id]: { ...before, ...change } } }
}

/** Adds questions to `opened`. Call it before a lesson becomes `finished`, even if there are none. */
export function withOpened(lesson: LessonProgress, cells: readonly string[]): LessonProgress {
  return countsAsAllOpened(lesson) ? lesson : { ...lesson, opened: union(lesson.opened ?? [], cells) }
}

export function hasOpened(lesson: LessonProgress, cell: string): boolean {
  return countsAsAllOpened(lesson) || lesson.opened?.includes(cell) === true
}

/** A lesson that was finished in a release without `opened` keeps all of its flashcards. */
function countsAsAllOpened({ finished, opened }: LessonProgress): boolean {
  return finished && opened === undefined
}

export function withIncident(progress: Progress, id: string, change: WorkChange): Progress {
  const work = change(ownValue(progress.incidents ?? {}, id))
  return { ...progress, incidents: { ...progress.incidents, [id]: work } }
}

/**
 * Returns the progress with a new exercise result merged in. For the same version of the checks, a worse
 * score never replaces a better one.
 */
export function withExercise(progress: Progress, id: string, result: Partial<ExerciseProgress>): Progress {
  const before = Object.hasOwn(progress.exercises, id) ? progress.exercises[id] : undefined
  const merged =
    before === undefined
      ? { ...NOT_TRIED, ...result }
      : mergeExercise(before, { ...withHintsOf(before, result), ...result })
  return { ...progress, exercises: { ...progress.exercises, [id]: merged } }
}

/** Returns the progress with at least `count` hints recorded as shown for the given check. */
export function withHints(progress: Progress, id: string, check: string, count: number): Progress {
  return withExercise(progress, id, { hinted: { [check]: count } })
}

/** Resets the hint count to 0 if a different check is now failing, or a different rule is broken. */
function withHintsOf(
  before: ExerciseProgress,
  { failing, ruleHint }: Partial<ExerciseProgress>,
): ExerciseProgress {
  const isSame = failing === undefined || (failing === before.failing && ruleHint === before.ruleHint)
  return isSame ? before : { ...before, hints: 0, ruleHint }
}

/** Converts a check report to the form stored in the progress file. */
export function resultOf(
  { checks, verdict, codeHash }: CheckReport,
  edition: string,
): Partial<ExerciseProgress> {
  const passed = verdict === 'passed'
  const failed = shownFailure(checks)
  return {
    held: checks.filter((check) => check.verdict === 'passed').length,
    checks: checks.length,
    earned: sum(checks.map((check) => check.earned)),
    points: sum(checks.map((check) => check.points)),
    edition,
    failing: failed?.name ?? null,
    ...(failed?.ruleHint !== undefined && { ruleHint: failed.ruleHint }),
    ...(passed && { passed, passedEditions: [edition] }),
    ...(codeHash !== undefined && verdict !== 'gaveUp' && { checkedCode: [{ hash: codeHash, passed }] }),
  }
}

/** Returns the union of two progress records. If both have a reading position, the one in `later` wins. */
export function mergeProgress(earlier: Progress, later: Progress): Progress {
  return {
    ...earlier,
    ...later,
    last: later.last ?? earlier.last,
    lessons: mergeAll(earlier.lessons, later.lessons, mergeLesson),
    exercises: mergeAll(earlier.exercises, later.exercises, mergeExercise),
    ...((earlier.incidents ?? later.incidents) && {
      incidents: mergeAll(earlier.incidents ?? {}, later.incidents ?? {}, (a, b) => ({
        ...mergeWork(a, b),
        solved: a.solved || b.solved,
      })),
    }),
  }
}

function mergeAll<T>(
  a: { readonly [id: string]: T },
  b: { readonly [id: string]: T },
  join: (a: T, b: T) => T,
): { readonly [id: string]: T } {
  const common = Object.entries(b).map(([id, one]) => [id, Object.hasOwn(a, id) ? join(a[id]!, one) : one])
  return { ...a, ...Object.fromEntries(common) }
}

function mergeLesson(a: LessonProgress, b: LessonProgress): LessonProgress {
  const { opened, ...both } = { ...a, ...b }
  const listsOpened = opened !== undefined && ![a, b].some(countsAsAllOpened)
  return {
    ...both,
    ...(listsOpened && { opened: union(a.opened ?? [], opened) }),
    done: union(a.done, b.done),
    chosen: { ...a.chosen, ...b.chosen },
    ...((a.judged ?? b.judged) && { judged: { ...a.judged, ...b.judged } }),
    ...((a.broken ?? b.broken) && { broken: union(a.broken ?? [], b.broken ?? []) }),
    ...((a.revealed ?? b.revealed) && { revealed: union(a.revealed ?? [], b.revealed ?? []) }),
    finished: a.finished || b.finished,
    at: b.at ?? a.at,
  }
}

/**
 * Merges two results. Scores from different versions of the checks aren't comparable, so if the versions
 * differ, the score from `b` wins.
 */
function mergeExercise(a: ExerciseProgress, b: ExerciseProgress): ExerciseProgress {
  const best = a.edition === b.edition && a.earned > b.earned ? a : b
  const hasAllHints = a.failing === b.failing && a.hints <= b.hints
  return {
    ...best,
    failing: b.failing,
    ...((best.ruleHint ?? b.ruleHint) !== undefined && { ruleHint: b.ruleHint }),
    hints: b.hints,
    hinted: mergeAll(hasAllHints ? a.hinted : hintsSoFar(a), b.hinted, Math.max),
    passed: a.passed || b.passed,
    passedEditions: union(a.passedEditions, b.passedEditions),
    gaveUp: a.gaveUp || b.gaveUp,
    gaveUpAt: a.gaveUpAt ?? b.gaveUpAt,
    ...((a.checkedCode ?? b.checkedCode) && { checkedCode: mergeVerdicts(a.checkedCode, b.checkedCode) }),
  }
}

function mergeVerdicts(a: readonly CodeVerdict[] = [], b: readonly CodeVerdict[] = []): CodeVerdict[] {
  const others = a.filter(({ hash }) => !b.some((later) => later.hash === hash))
  return [...others, ...b].slice(-MAX_CODE_VERDICTS)
}

/** Returns the highest stage that the learner has passed, or 0. It includes the checks of all earlier ones. */
export function highestStage(exercises: readonly Exercise[], progress: Progress): number {
  return Math.max(0, ...exercises.map(({ id, stage = 0 }) => (progress.exercises[id]?.passed ? stage : 0)))
}

/** Returns the number of hints shown per check, including the currently failing one. */
export function hintsSoFar({ hinted, failing, hints }: ExerciseProgress): ExerciseProgress['hinted'] {
  return failing === null || hints === 0 ? hinted : mergeAll(hinted, { [failing]: hints }, Math.max)
}

function union(a: readonly string[], b: readonly string[]): readonly string[] {
  return [...new Set([...a, ...b])]
}

/** The status of an exercise. `stale` means that it was passed, but not checked since its checks changed. */
export type Standing = 'not started' | 'started' | 'passed' | 'stale'

/**
 * Returns an exercise's status. `edition` is the current version of the checks, and `hasAnswer` is true if
 * the learner has started an answer.
 */
export function exerciseStatusOf(
  progress: ExerciseProgress | undefined,
  edition: string,
  hasAnswer: boolean,
): Standing {
  if (progress === undefined || progress.checks === 0) return hasAnswer ? 'started' : 'not started'
  if (!progress.passed || failsNewerChecks(progress, edition)) return 'started'
  // A stored pass may not say which version of the checks it was.
  const known = progress.passedEditions.length > 0
  return known && !progress.passedEditions.includes(edition) ? 'stale' : 'passed'
}

/** Returns whether the learner passed an earlier version of the checks, and has tried and failed this one. */
export function failsNewerChecks(progress: ExerciseProgress | undefined, edition: string): boolean {
  return passedOnlyEarlier(progress, edition) && progress?.edition === edition
}

/** Returns whether the learner has passed the exercise, but isn't known to have passed this version of its checks. */
export function passedOnlyEarlier(progress: ExerciseProgress | undefined, edition: string): boolean {
  return progress?.passed === true && !progress.passedEditions.includes(edition)
}
