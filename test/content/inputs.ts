/** What the audit of an exercise and the run of a lesson depend on. */
import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import type { LinkedLesson } from '../../src/exercise/audit/problems.ts'
import type { Exercise } from '../../src/exercise/exercise.ts'
import { checksFile } from '../../src/exercise/exerciseFolders.ts'
import { cellsOf, type Lesson } from '../../src/lesson/lesson.ts'
import type { Inputs } from '../kept/keptResults.ts'

/** With the files that are started and not imported. */
const AUDIT = [
  'src/exercise/audit/audit.ts',
  'src/exercise/check/sharedWorker.ts',
  'src/exercise/check/worker.ts',
  'src/exercise/check/setup.ts',
]
const LESSON = [
  'src/notebook/auditLesson.ts',
  'src/notebook/kernel/runLesson.ts',
  'src/notebook/kernel/kernelThread.ts',
  'src/notebook/kernel/fuzzSupervisorThread.ts',
  'src/notebook/kernel/fuzzWorkerThread.ts',
  'src/protocols/index.ts',
  'src/scenario/commands/index.ts',
]

export function auditInputs(root: string, exercise: Exercise, lessons: readonly LinkedLesson[]): Inputs {
  return {
    code: [...AUDIT, relative(root, checksFile(exercise))],
    data: [textsIn(exercise.folder), lessons.find(({ id }) => id === exercise.lesson)],
  }
}

/** The cells and what must come of them. The prose and the lines on which cells stand have no effect. */
export function lessonInputs(lesson: Lesson): Inputs {
  const data = JSON.stringify(cellsOf(lesson), (key, value) => (key === 'line' ? undefined : value))
  return { code: LESSON, data }
}

function textsIn(folder: string): readonly (readonly [string, string])[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort()
    .map((file) => [relative(folder, file), readFileSync(file, 'utf8')])
}
