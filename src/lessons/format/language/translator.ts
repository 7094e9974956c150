/** Holds the translator of the course's text. In English there is none, and none of its code is loaded. */
import type { Incident } from '../incident/incident.ts'
import type { Lesson } from '../lesson.ts'
import type { LessonBytes } from '../lessonSource.ts'

export interface Translator {
  /** `folder` contains the lesson. `content` is its source, if a cached translation may be used. */
  lesson(lesson: Lesson, folder: string, content?: LessonBytes): Lesson
  incident(incident: Incident, folder: string): Incident
  /** Translates the definition of a term in the glossary. */
  definition(says: string): string
  /** Translates the Markdown of a stage of the final project. */
  brief(markdown: string): string
}

const ORIGINAL: Translator = {
  lesson: (lesson) => lesson,
  incident: (incident) => incident,
  definition: (says) => says,
  brief: (text) => text,
}

let current = ORIGINAL

export function translator(): Translator {
  return current
}

/** Must be called before any course content is read. Null selects the original text. */
export function setTranslator(next: Translator | null): void {
  current = next ?? ORIGINAL
}
