/** Keeps an exercise that was added to a released lesson out of instructors' courses, so that no total changes. */

/** These belong to an instructor's course, or count toward a grade beside other exercises, only if they are named. */
export const ADDED_EXERCISES: readonly string[] = ['book-once']

/** Removes the section that introduces one of the exercises: a heading and one paragraph, in any language. */
export function withoutIntroduction(markdown: string, ids: readonly string[]): string {
  return markdown.replace(/^## (?:.+\n)+\n(?:.+\n)+\n/gm, (section) =>
    ids.some((id) => section.includes(`-${id}/task.md`)) ? '' : section,
  )
}
