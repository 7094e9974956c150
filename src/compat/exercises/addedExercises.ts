/** Keeps the exercises that later releases added out of existing courses and classes, so that no total changes. */

/** These were added to released lessons, so they belong to an instructor's course only if it names them. */
export const ADDED_EXERCISES: readonly string[] = ['book-once']

/** The exercises that are new in 1.2.0, in 1.3.0 and in 1.4.0. */
const ADDED_BY_RELEASE: readonly (readonly string[])[] = [
  ADDED_EXERCISES,
  ['total-order', 'spanner'],
  [
    'last-unit',
    'last-owner',
    'charge-once',
    'lost-job',
    'early-cancel',
    'trip-timeout',
    'slow-fill',
    'deleted-post',
  ],
]

/** Returns the answers to the exercises of the earliest release that has any. A class was graded on only those. */
export function earliestAnswers<T extends { readonly exercise: string | null }>(
  answers: readonly T[],
): readonly T[] {
  const releaseOf = ({ exercise }: T): number => ADDED_BY_RELEASE.findIndex((ids) => ids.includes(exercise!))
  const known = answers.filter(({ exercise }) => exercise !== null)
  const earliest = known.reduce((least, answer) => Math.min(least, releaseOf(answer)), Infinity)
  return known.filter((answer) => releaseOf(answer) === earliest)
}

/** Removes the section that introduces one of the exercises: a heading and one paragraph, in any language. */
export function withoutIntroduction(markdown: string, ids: readonly string[]): string {
  return markdown.replace(/^## (?:.+\n)+\n(?:.+\n)+\n/gm, (section) =>
    ids.some((id) => section.includes(`-${id}/task.md`)) ? '' : section,
  )
}
