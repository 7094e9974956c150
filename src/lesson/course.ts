/** Loads the lessons of a course from their files. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { decodeText } from '../base/decodeText.ts'
import { CourseFileProblem, courseFileNames, readCourseFile } from '../courseFiles.ts'
import { type CourseFolder, isLessonFile, type LessonFile, lessonFiles } from './courseFolder.ts'
import type { Lesson } from './lesson.ts'
import { cachedLesson } from './lessonCache.ts'
import { LessonProblem, parseLesson } from './parseLesson.ts'

export interface Course {
  readonly lessons: readonly Lesson[]
  /** One problem for each file that is not a valid lesson. */
  readonly problems: readonly LessonProblem[]
  /** The source text of each lesson, by file name. */
  readonly texts: { readonly [file: string]: string }
}

/** Loads all lessons in a folder, ordered by number. */
export function loadCourse(folder: string): Course {
  const files = courseFileNames(folder).filter(isLessonFile)
  return loadLessons(files.map((file) => ({ file, folder })))
}

/** Loads a course's lessons in order, skipping any that are listed in `course.yaml` but do not exist. */
export function loadLessonsOf(course: CourseFolder): Course {
  return loadLessons(lessonFiles(course).files)
}

function loadLessons(files: readonly Pick<LessonFile, 'file' | 'folder'>[]): Course {
  const lessons: Lesson[] = []
  const problems: LessonProblem[] = []
  const texts: { [file: string]: string } = {}
  for (const { file, folder } of files) {
    try {
      const content = readCourseFile(join(folder, file))
      // Decode lazily. Most texts are never used, and skipping them makes the course map appear sooner.
      Object.defineProperty(texts, file, { enumerable: true, get: () => decodeText(content) })
      lessons.push(cachedLesson(file, content) ?? parseLesson(file, decodeText(content)))
    } catch (error) {
      if (error instanceof CourseFileProblem)
        problems.push(new LessonProblem(file, 1, `${error.reason}; ${error.next}`))
      else if (error instanceof LessonProblem) problems.push(error)
      else throw error
    }
  }
  return { lessons, problems, texts }
}

/** Returns the text of a lesson file, or null if the file does not exist. */
export function lessonText(folder: string, file: string): string | null {
  try {
    return decodeText(readFileSync(join(folder, file)))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null
    throw error
  }
}

/** Finds a lesson by number, id or both: `09`, `two-phase-commit` or `09-two-phase-commit`. */
export function findLesson(lessons: readonly Lesson[], id: string): Lesson | undefined {
  return lessons.find(
    (lesson) => id === lesson.id || id === lesson.number || id === `${lesson.number}-${lesson.id}`,
  )
}
