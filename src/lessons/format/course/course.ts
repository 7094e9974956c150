/** Loads the lessons of a course from their files. */

import { join, resolve } from 'node:path'
import { catchError } from '../../../core/base/errors.ts'
import { CourseFileProblem } from '../../../host/files/courseFiles.ts'
import { packageRoot } from '../../../host/files/packageRoot.ts'
import { numberDrawings } from '../figure/figureNumbers.ts'
import { type Translator, translator } from '../language/translator.ts'
import type { Lesson } from '../lesson.ts'
import { cachedLesson } from '../lessonCache.ts'
import {
  decodeLesson,
  decodeVersions,
  filesOfLesson,
  readLessonBytes,
  readLessonSource,
} from '../lessonSource.ts'
import { withOptionOrder } from '../optionOrder.ts'
import { LessonProblem, parseLesson } from '../parseLesson.ts'
import { withRecordings } from '../recordings.ts'
import { type CourseFolder, filesIn, type LessonFile, lessonFiles } from './courseFolder.ts'
import { currentCourse } from './currentCourse.ts'

export interface Course {
  readonly lessons: readonly Lesson[]
  /** One problem for each file that is not a valid lesson. */
  readonly problems: readonly LessonProblem[]
  /** The source of each lesson, joined with its evidence, by file name. */
  readonly texts: { readonly [file: string]: string }
}

/** Loads all lessons in a folder, in course order. */
export function loadCourse(folder: string): Course {
  return loadLessons(filesIn(folder))
}

/**
 * Loads a course's lessons in order, as its learners see them. Skips any that are listed in `course.yaml` but do
 * not exist.
 */
export function loadLessonsOf(course: CourseFolder): Course {
  const { files } = lessonFiles(course)
  const loaded = loadLessons(files)
  const read = loaded.lessons
    // A cached lesson has the numbers of the built-in course.
    .map((lesson) => (course.plan === null ? lesson : numberDrawings(lesson)))
    .map((lesson) => withOptionOrder(lesson, course.shuffle === true))
    .map((lesson) => catchError(LessonProblem, () => withRecordings(lesson, course)))
  const lessons = read.flatMap((one) => (one instanceof LessonProblem ? [] : one))
  const problems = [...loaded.problems, ...read.filter((one) => one instanceof LessonProblem)]
  lastLoaded.set(course, { lessons, translator: translator() })
  return { ...loaded, lessons, problems }
}

const lastLoaded = new WeakMap<CourseFolder, { lessons: readonly Lesson[]; translator: Translator }>()

/** Returns the lessons of the current course as they were last loaded, which is cheap enough for a frame. */
export function currentLessons(): readonly Lesson[] {
  const last = lastLoaded.get(currentCourse())
  return last?.translator === translator() ? last.lessons : loadLessonsOf(currentCourse()).lessons
}

function loadLessons(files: readonly Pick<LessonFile, 'file' | 'folder'>[]): Course {
  const lessons: Lesson[] = []
  const problems: LessonProblem[] = []
  const texts: { [file: string]: string } = {}
  for (const { file, folder } of files) {
    try {
      const content = readLessonBytes(folder, file)
      // Decode lazily. Most texts are never used, and skipping them makes the course map appear sooner.
      Object.defineProperty(texts, file, { enumerable: true, get: () => decodeLesson(content) })
      const lesson =
        cachedLesson(file, content) ?? parseLesson(file, decodeLesson(content), decodeVersions(content))
      lessons.push(withOrigin(translator().lesson(lesson, folder, content), folder))
    } catch (error) {
      if (error instanceof CourseFileProblem) {
        const unread = filesOfLesson(file).find((name) => error.place === join(folder, name)) ?? file
        problems.push(new LessonProblem(unread, error.line ?? 1, `${error.reason}; ${error.next}`))
      } else if (error instanceof LessonProblem) problems.push(error)
      else throw error
    }
  }
  return { lessons, problems, texts }
}

/** Marks a lesson as built in if it was read from our own folder. */
export function withOrigin(lesson: Lesson, folder: string): Lesson {
  return { ...lesson, isBuiltIn: resolve(folder) === join(packageRoot(), 'lessons') }
}

/** Returns a built-in lesson without its translation. */
export function originalLesson({ file }: Lesson): Lesson {
  const content = readLessonBytes(join(packageRoot(), 'lessons'), file)
  const lesson =
    cachedLesson(file, content) ?? parseLesson(file, decodeLesson(content), decodeVersions(content))
  return { ...lesson, isBuiltIn: true }
}

/** Returns the text of a lesson file, or null if the file does not exist. */
export function lessonText(folder: string, file: string): string | null {
  try {
    return readLessonSource(folder, file)
  } catch (error) {
    if (error instanceof CourseFileProblem && error.isMissing) return null
    throw error
  }
}

/** Finds a lesson by number, id or both: `09`, `two-phase-commit` or `09-two-phase-commit`. */
export function findLesson(lessons: readonly Lesson[], id: string): Lesson | undefined {
  return lessons.find(
    (lesson) => id === lesson.id || id === lesson.number || id === `${lesson.number}-${lesson.id}`,
  )
}
