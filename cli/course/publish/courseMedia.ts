/** Collects the images of lessons, tasks and incidents. */
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import type { Incident } from '../../../src/lessons/format/incident/incident.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import type { Image } from '../../../src/lessons/format/media/findImage.ts'
import { lessonMedia, mediaOf } from '../../../src/lessons/format/media/mediaOf.ts'

interface Content {
  readonly lessons?: readonly Lesson[]
  readonly exercises?: readonly Exercise[]
  readonly incidents?: readonly Incident[]
  readonly hidesAnswers?: boolean
}

export interface CourseMedia {
  readonly images: readonly Image[]
  /** The paths in the course of the images that must not be published. */
  readonly refused: readonly string[]
}

export function courseMedia({
  lessons = [],
  exercises = [],
  incidents = [],
  hidesAnswers,
}: Content): CourseMedia {
  const all = [
    ...lessons.map((lesson) => lessonMedia(lesson, hidesAnswers)),
    ...exercises.map(({ task, folder }) => mediaOf([{ markdown: task }], folder)),
    ...incidents.map(({ ticket, debrief }) => mediaOf([{ markdown: ticket }, { markdown: debrief }])),
  ]
  const images = new Map(all.flatMap((one) => one.images).map((image) => [image.path, image]))
  return {
    images: [...images.values()],
    refused: all.flatMap((one) => one.problems).flatMap(({ path }) => path ?? []),
  }
}
