/** A hook that gathers the state of the exercise screen, which its page shows and its keys change. */
import { useMemo, useState } from 'react'
import type { Algorithm } from '../../../src/core/base/views/algorithm.ts'
import type { CheckResult, Exercise } from '../../../src/exercises/format/exercise.ts'
import type { Progress } from '../../../src/learner/workspace/progress.ts'
import { algorithmsOf } from '../../../src/lessons/format/algorithm/lessonAlgorithms.ts'
import type { Course } from '../../course/course.ts'
import type { Notify } from '../../hooks/notice.ts'
import { useProgress } from '../../hooks/progress.ts'
import { useStore } from '../../hooks/store.ts'
import { firstFailure } from '../../lines/exercise/report.ts'
import { type MapItem, mapItems, unitOf } from '../../lines/map/mapItems.ts'
import { endsProject, itemAfter } from '../../lines/map/mapProgress.ts'
import type { AnswerChecks } from '../answerChecks.ts'
import { useHints } from './hints.ts'

export interface ExerciseState {
  readonly checks: AnswerChecks
  readonly course: Course
  readonly exercise: Exercise
  readonly progress: Progress
  /** The algorithms of the exercise's lesson. */
  readonly algorithms: readonly Algorithm[]
  readonly onward: Onward
  /** Whether the page shows the task. Otherwise it shows the verdict. */
  readonly isTask: boolean
  setTask(isTask: boolean): void
  /** Whether the latest run has finished, and has passed. */
  readonly hasPassed: boolean
  /** Whether the answer can run in a live cluster. */
  readonly isWatchable: boolean
  /** The first check that failed in the latest report. */
  readonly failed: CheckResult | null
  readonly hinting: ReturnType<typeof useHints>
  readonly notify: Notify
}

/** The exercise's place in the course, which the verdict shows after a pass. */
interface Onward {
  readonly next: MapItem | undefined
  readonly unit: ReturnType<typeof unitOf>
  /** Whether the exercise is a stage, and the store is finished. */
  readonly isProjectDone: boolean
}

export function useExerciseState(checks: AnswerChecks, course: Course, notify: Notify): ExerciseState {
  const { session, report, results } = useStore(checks)
  const { exercise } = session
  const progress = useProgress(course)
  const algorithms = useMemo(() => algorithmsFor(exercise, course), [course, exercise])
  const onward = useMemo(() => onwardFrom(exercise, { ...course, progress }), [course, progress, exercise])

  // The task replaces the report of one run only, so the next report appears by itself.
  const [hiddenRun, setHiddenRun] = useState<number | null>(null)
  const isTask = report === null || hiddenRun === checks.reportedRun
  const failed = report === null ? null : firstFailure(report)
  const hinting = useHints(failed, course, exercise.id, notify)

  return {
    checks,
    course,
    exercise,
    progress,
    algorithms,
    onward,
    isTask,
    setTask: (showsTask) => setHiddenRun(showsTask ? checks.reportedRun : null),
    hasPassed: results === null && report?.verdict === 'passed',
    isWatchable: exercise.noScenarios === null,
    failed,
    hinting,
    notify,
  }
}

function algorithmsFor(exercise: Exercise, { lessons }: Course): Algorithm[] {
  const lesson = lessons.find(({ id }) => id === exercise.lesson)
  return lesson === undefined ? [] : algorithmsOf(lesson).map(({ algorithm }) => algorithm)
}

function onwardFrom(exercise: Exercise, course: Course): Onward {
  const place = { kind: 'exercise', id: exercise.id } as const
  const after = itemAfter(mapItems(course), place)
  const isProjectDone = endsProject(exercise, course)
  // A finished store leads on to shards, but not back to the lessons.
  const isStage = after?.kind === 'exercise' && Boolean(after.exercise.stage)
  return { next: isProjectDone && !isStage ? undefined : after, unit: unitOf(place, course), isProjectDone }
}
