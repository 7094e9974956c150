/** Says where the text of an open lesson or notebook comes from, and where the work on it is stored. */

import { dirname } from 'node:path'
import { catchError } from '../../src/core/base/errors.ts'
import { NotebookProblem, readDocument } from '../../src/learner/workspace/notebooks/markdownFile.ts'
import { outputCache } from '../../src/learner/workspace/notebooks/outputCache.ts'
import { withStoredRuns } from '../../src/learner/workspace/notebooks/storedRuns.ts'
import { type LessonProgress, NOT_BEGUN, withLesson } from '../../src/learner/workspace/progress.ts'
import type { ResultStore } from '../../src/learner/workspace/resultsFile.ts'
import type { Lesson } from '../../src/lessons/format/lesson.ts'
import type { NotebookDocument } from '../../src/lessons/notebook/parseNotebook.ts'
import type { KernelClient } from '../../src/lessons/run/kernel/kernel.ts'
import type { Course, LessonText } from './course.ts'
import { newKernel } from './kernels/newSession.ts'
import { codeVersion, courseCodeFiles } from './protocols/codeVersion.ts'
import { LiveProtocols, ownFileOf } from './protocols/liveProtocols.ts'
import { courseBuild, install } from './protocols/protocolBuilds.ts'
import { type SaveWatcher, watchFiles } from './watchSaves.ts'

export interface DocumentSource {
  readonly results: ResultStore
  readonly progress: ProgressStore
  kernel(lesson: Lesson): KernelClient
  /** Calls `read` whenever the file changes. Returns a function that stops watching. */
  watch(read: (text: LessonText) => void): () => void
}

export interface ProgressStore {
  /** A warning that the progress isn't saved, or null. */
  readonly problem: string | null
  read(): LessonProgress
  change(by: (before: LessonProgress) => Partial<LessonProgress>): void
}

export interface NotebookSource extends DocumentSource {
  /** The protocols of the notebook's kernel. */
  readonly code: LiveProtocols
  /** Reads the file now, rather than when the watcher notices that it has changed. */
  reload(): void
}

/** Some editors remove a file just before they write it. */
const MISSING_MS = 1000

export function lessonSource(course: Course, lesson: Lesson): DocumentSource {
  const { id } = lesson
  return {
    results: course.results(lesson),
    progress: {
      get problem() {
        return course.saveWarning
      },
      read: () => course.progress.lessons[id] ?? NOT_BEGUN,
      change: (by) => course.record((all) => withLesson(all, id, by(all.lessons[id] ?? NOT_BEGUN))),
    },
    kernel: (text) => course.kernel(text, newKernel),
    watch: (read) => course.watch(lesson, read),
  }
}

/** A notebook may have questions too, but they don't count toward the course, so its progress lasts for one visit. */
export function notebookSource(course: Course, workspace: string, path: string): NotebookSource {
  let progress = NOT_BEGUN
  let watching: { readonly saves: SaveWatcher; read(text: LessonText): void } | null = null
  const reload = (): void => {
    watching?.saves.seen()
    watching?.read(textAt(path, workspace))
  }
  const code = new LiveProtocols(path)
  return {
    code,
    results: outputCache(workspace, path),
    progress: {
      problem: null,
      read: () => progress,
      change(by) {
        progress = { ...progress, ...by(progress) }
      },
    },
    kernel: (text) => course.spareKernel(text, (lesson) => newKernel(lesson, null, code)),
    reload,
    watch(read) {
      const saves = watchFiles(dirname(path), () => [path, ...courseCodeFiles()], reload, MISSING_MS)
      watching = { saves, read }
      reload()
      return () => {
        saves.stop()
        // A protocol of the notebook may have hidden one of the course.
        install(courseBuild())
        watching = null
      }
    },
  }
}

/** Throws `NotebookProblem`. */
export function openDocument(path: string, workspace: string): NotebookDocument {
  const document = withStoredRuns(readDocument(path), workspace)
  const codeHash = codeVersion(ownFileOf(document)).hash
  return codeHash === '' ? document : { ...document, notebook: { ...document.notebook, codeHash } }
}

function textAt(path: string, workspace: string): LessonText {
  const lesson = catchError(NotebookProblem, () => openDocument(path, workspace))
  return lesson instanceof NotebookProblem
    ? { kind: 'problem', says: lesson.message }
    : { kind: 'lesson', lesson }
}
