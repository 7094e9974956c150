/** Presents a notebook's file to the lesson screen as a course does a lesson, but without recording progress. */
import { dirname } from 'node:path'
import { catchError } from '../../src/core/base/errors.ts'
import { NotebookProblem, readDocument } from '../../src/learner/workspace/notebooks/markdownFile.ts'
import { outputCache } from '../../src/learner/workspace/notebooks/outputCache.ts'
import { NO_PROGRESS, type Progress } from '../../src/learner/workspace/progress.ts'
import type { Course, LessonText } from './course.ts'
import { type SaveWatcher, watchFiles } from './watchSaves.ts'

export interface NotebookCourse extends Course {
  /** Reads the file now, rather than when the watcher notices that it has changed. */
  reload(): void
}

export function notebookCourse(course: Course, workspace: string, path: string): NotebookCourse {
  const cache = outputCache(workspace, path)
  let progress: Progress = NO_PROGRESS
  let watching: { readonly saves: SaveWatcher; read(text: LessonText): void } | null = null
  const reload = (): void => {
    watching?.saves.seen()
    watching?.read(textAt(path))
  }
  const own: Partial<NotebookCourse> = {
    get progress() {
      return progress
    },
    record(change) {
      progress = change(progress)
    },
    saveWarning: null,
    kernel: course.spareKernel,
    results: () => cache,
    reload,
    watch(_, read) {
      const saves = watchFiles(dirname(path), () => [path], reload)
      watching = { saves, read }
      reload()
      return () => {
        saves.stop()
        watching = null
      }
    },
  }
  // Copying the course would evaluate its lazy fields.
  return Object.create(course, Object.getOwnPropertyDescriptors(own))
}

function textAt(path: string): LessonText {
  const lesson = catchError(NotebookProblem, () => readDocument(path))
  return lesson instanceof NotebookProblem
    ? { kind: 'problem', says: lesson.message }
    : { kind: 'lesson', lesson }
}
