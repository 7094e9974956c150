/** Parses and labels the links from one lesson to another. */
import { t } from '../../base/text/language.ts'

/** The lesson that a link points to, as named by its file. */
export interface LessonLink {
  readonly number: string
  readonly id: string
}

/** Returns the lesson that a relative link points to, or null. */
export function lessonLink(href: string): LessonLink | null {
  const [, number, id] = /^(?:\.\.?\/)?(\d{2,})-([a-z0-9-]+)\.md(?:#.*)?$/.exec(href) ?? []
  return number === undefined || id === undefined ? null : { number, id }
}

let numberOf = ({ number }: LessonLink): string => number
let labelOf = ({ number }: LessonLink): string => t('lesson {number}', { number })

/** Returns a label such as `lesson 08`, or null if the link doesn't point to a lesson. */
export function lessonLabel(href: string): string | null {
  const link = lessonLink(href)
  return link === null ? null : labelOf(link)
}

/** Returns the number that the current course displays for a lesson. */
export function displayedNumber(lesson: LessonLink): string {
  return numberOf(lesson)
}

/** Lets the current course, which this layer cannot import, label links with its own numbers. */
export function setLessonLabels(number: typeof numberOf, label: typeof labelOf): void {
  numberOf = number
  labelOf = label
}
