/** Implements `Course` on top of the installed lessons and exercises and the learner's workspace. */

import { promptHistory } from '../../src/learner/workspace/historyFile.ts'
import { ProgressFile } from '../../src/learner/workspace/progressFile.ts'
import { ResultsFile } from '../../src/learner/workspace/resultsFile.ts'
import { ReviewFile } from '../../src/learner/workspace/reviewFile.ts'
import { saveTrace } from '../../src/learner/workspace/saveTrace.ts'
import { currentCourse } from '../../src/lessons/format/course/currentCourse.ts'
import { practiceIncidents } from '../../src/lessons/format/incident/loadIncidents.ts'
import type { KernelClient } from '../../src/lessons/run/kernel/kernel.ts'
import type { Course } from './course.ts'
import { editText } from './editor.ts'
import { otherStages, readExercises } from './exercises/readExercises.ts'
import { WorkspaceSession } from './exercises/workspaceSession.ts'
import { readLessons, watchLesson } from './readLessons.ts'

export interface OpenedCourse extends Course {
  /**
   * The lines to print on exit, which explain why saving failed and include the unsaved text. Empty if
   * everything was saved.
   */
  readonly unsaved: readonly string[]
}

/**
 * Opens the course with the workspace in `folder`, or in the default folder. If the workspace is not
 * writable, the course still opens and `saveWarning` gives the reason.
 */
export function openCourse(folder: string | undefined): OpenedCourse {
  const { lessons: read, problems, texts } = readLessons()
  let lessons = [...read]
  // Reading the exercises would delay a lesson's first frame. An instructor's may be invalid, though, and that
  // has to be reported before a screen opens.
  let exercises = currentCourse().id === null ? null : readExercises()
  let stages: Course['stages']
  let incidents: Course['incidents']
  const progressFile = new ProgressFile(folder)
  const resultFiles: ResultsFile[] = []
  const kernels = new Map<string, KernelClient>()
  let reviewFile: ReviewFile | null = null
  return {
    get lessons() {
      return lessons
    },
    reread() {
      lessons = [...readLessons().lessons]
      exercises = null
      stages = incidents = undefined
    },
    get exercises() {
      exercises ??= readExercises()
      return exercises
    },
    get stages() {
      stages ??= otherStages(this.exercises)
      return stages
    },
    get incidents() {
      incidents ??= practiceIncidents()
      return incidents
    },
    problems,
    get progress() {
      return progressFile.progress
    },
    record: (change) => progressFile.record(change),
    get saveWarning() {
      return progressFile.warning
    },
    reviews() {
      reviewFile ??= new ReviewFile(folder)
      return reviewFile
    },
    ...promptHistory(),
    kernel(lesson, create) {
      return kernels.getOrInsertComputed(lesson.id, () => create(lesson))
    },
    spareKernel: (lesson, create) => create(lesson),
    results(lesson) {
      const file = new ResultsFile(folder, lesson.id)
      resultFiles.push(file)
      return file
    },
    get unsaved() {
      const reviews = reviewFile?.hasUnsaved === true ? [reviewFile] : []
      const problems = [progressFile, ...reviews, ...resultFiles].map(({ problem }) => problem)
      const texts = resultFiles.flatMap(({ lesson, unsavedTexts }) =>
        unsavedTexts.map(({ id, text }) => `\n${lesson}, cell ${id}:\n\n${text}`),
      )
      return [...new Set(problems.filter((problem) => problem !== null)), ...texts]
    },
    watch: (lesson, changed) =>
      watchLesson(lesson.file, texts[lesson.file], (text) => {
        const at = lessons.findIndex((one) => one.id === lesson.id)
        if (text.kind === 'lesson') lessons[at] = text.lesson
        changed(text)
      }),
    editText,
    openExercise: (exercise) => new WorkspaceSession(exercise, folder),
    saveStory: (name, text) => saveTrace(() => folder, name, text),
  }
}
