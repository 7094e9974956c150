/** Suggests the next command to run, following the same order as the interactive screens. */

import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { stageFolders } from '../../../src/exercises/format/project.ts'
import { programName } from '../../../src/host/files/programName.ts'
import type { Progress } from '../../../src/learner/workspace/progress.ts'
import { practiceIncidents } from '../../../src/lessons/format/incident/loadIncidents.ts'
import { otherStages, readExercises } from '../../course/exercises/readExercises.ts'
import { readLessons } from '../../course/readLessons.ts'
import { type MapItem, mapItems } from '../../lines/map/mapItems.ts'
import { firstUnfinished, isDone, itemAfter } from '../../lines/map/mapProgress.ts'

/** Returns the command to run after passing an exercise. */
export function nextCommand({ id, stage }: Exercise, progress: Progress): string {
  if (stage !== undefined)
    return `${programName()} project ${stage < stageFolders().length ? `--stage ${stage + 1}` : 'run --groups 2'}`
  const next = itemAfter(allItems(progress), { kind: 'exercise', id })
  return next === undefined ? 'nothing: you have done all lessons and exercises' : commandFor(next)
}

/**
 * Returns the command that opens the next unfinished item after the last passed exercise. If no exercise has
 * been passed or the learner follows a path, uses the first unfinished item. Returns null
 * if everything is done.
 */
export function resumeCommand(progress: Progress): string | null {
  const items = allItems(progress)
  const last = items.findLast((item) => item.kind === 'exercise' && isDone(item))
  const next =
    last === undefined || items[0]?.isOnPath === true ? firstUnfinished(items) : itemAfter(items, last)
  return next === undefined ? null : commandFor(next)
}

function allItems(progress: Progress): readonly MapItem[] {
  const exercises = readExercises()
  return mapItems({
    lessons: readLessons().lessons,
    exercises,
    stages: otherStages(exercises),
    incidents: practiceIncidents(),
    progress,
  })
}

export function commandFor(item: MapItem): string {
  if (item.kind === 'lesson') return `${programName()} learn ${item.id}`
  if (item.kind === 'incident') return `${programName()} incident ${item.id}`
  const { id, stage } = item.exercise
  return stage === undefined
    ? `${programName()} check ${id} --watch`
    : `${programName()} project --stage ${stage}`
}
