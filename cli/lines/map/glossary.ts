/** Renders glossary entries, each with its definition and the lessons that cover it. */

import { type Line, plain, toned } from '../../../src/base/view.ts'
import { wrapSpans } from '../../../src/draw/wrap.ts'
import type { Term } from '../../../src/lesson/glossary.ts'
import type { Lesson } from '../../../src/lesson/lesson.ts'

export function glossaryLines(
  terms: readonly Term[],
  lessons: readonly Pick<Lesson, 'id' | 'number'>[],
  width: number,
): Line[] {
  if (terms.length === 0) return [plain('No word of the glossary has this in it.')]
  return terms.flatMap((term) => [...termLines(term, lessons, width), plain('')])
}

/** Returns the terms whose English or Chinese name contains `word`. */
export function termsWith(terms: readonly Term[], word: string): readonly Term[] {
  return terms.filter(
    ({ term, chinese }) => term.toLowerCase().includes(word.toLowerCase()) || chinese.includes(word),
  )
}

function termLines(
  { term, chinese, says, lessons: ids }: Term,
  lessons: readonly Pick<Lesson, 'id' | 'number'>[],
  width: number,
): Line[] {
  const places = ids.map((id) => `${lessons.find((lesson) => lesson.id === id)?.number ?? ''} ${id}`.trim())
  const margin = { first: plain('  '), rest: plain('  ') }
  return [
    [{ text: term, tone: 'strong' }, ...(chinese === '' ? [] : toned('dim', `  ${chinese}`))],
    ...wrapSpans(plain(says), width, margin),
    ...wrapSpans(toned('dim', `lesson ${places.join(', ')}`), width, margin),
  ]
}
