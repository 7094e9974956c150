/** A hook that lays out the exercise screen's page, which is either the task or the verdict. */
import { useMemo } from 'react'
import { wordedFor } from '../../../src/exercises/format/programStore.ts'
import { passedOnlyEarlier } from '../../../src/learner/workspace/progress.ts'
import { useNavigation } from '../../hooks/navigation.ts'
import type { Room } from '../../hooks/room.ts'
import { type Column, columnOf } from '../../lines/exercise/column.ts'
import { verdictPage } from '../../lines/exercise/exercisePage.ts'
import { HINTS_ID } from '../../lines/exercise/failure.ts'
import { taskBlocks } from '../../lines/exercise/taskBlocks.ts'
import { nameOf, unitSummary } from '../../lines/map/mapLines.ts'
import { type PagedColumn, type Shown, usePagedColumn } from './columnPlace.ts'
import type { ExerciseState } from './exerciseState.ts'

export interface ExercisePage extends PagedColumn {
  revealHints(): void
}

const TASK: Shown = { view: 'task', subject: '', edition: 0 }

export function useExercisePage(state: ExerciseState, { width, height, textWidth }: Room): ExercisePage {
  const { checks, course, exercise, progress, onward, isTask, isWatchable } = state
  const { session, report } = checks
  const { hints } = state.hinting
  const hasMap = useNavigation().depth() > 1
  const edition = useMemo(() => session.edition, [session])
  const passedEarlier = passedOnlyEarlier(progress.exercises[exercise.id], edition)

  const layOut = (): Column => {
    if (isTask || report === null) {
      const isUnderWay = (progress.exercises[exercise.id]?.held ?? 0) > 0 && session.isEdited
      const { firstGoal: _, ...withoutGoal } = exercise
      const task = wordedFor(session.file, isUnderWay ? withoutGoal : exercise)
      return columnOf(taskBlocks(task, session.shown, session.editor !== null, textWidth))
    }
    return verdictPage(report, {
      width: textWidth,
      height,
      codeWidth: width - 2,
      exercise,
      lessons: course.lessons,
      hints,
      passedEarlier,
      isWatchable,
      hasMap,
      nextName: onward.next && nameOf(onward.next),
      isProjectDone: onward.isProjectDone,
      unit: onward.unit === undefined ? [] : unitSummary(onward.unit),
    })
  }
  // `onward` is renewed whenever the course, the exercise or the progress changes.
  const column = useMemo(layOut, [session, onward, isTask, report, hints, hasMap, width, height])
  const verdict = shownVerdict(state)
  const page = usePagedColumn(column, height, isTask ? TASK : verdict)
  return { ...page, revealHints: () => page.reveal(HINTS_ID, verdict) }
}

/** A save that doesn't compile has a view of its own, so that the failure before it keeps its place. */
function shownVerdict({ checks: { report, reportedRun }, failed }: ExerciseState): Shown {
  const view = report?.problem === null ? 'verdict' : 'problem'
  return { view, subject: failed?.name ?? reportedRun, edition: reportedRun }
}
