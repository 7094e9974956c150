/** Renders glossary entries, each with its definition and the lessons that cover it. */

import { currentLanguage, t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import type { Term } from '../../../src/lessons/format/glossary.ts'
import { chineseName, keyOf } from '../../../src/lessons/format/language/termLabel.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'

/** A lesson is called by its `name`, or else by its id. */
type NamedLesson = Pick<Lesson, 'id' | 'number'> & { readonly name?: string }

export function glossaryLines(
  terms: readonly Term[],
  lessons: readonly NamedLesson[],
  width: number,
): Line[] {
  if (terms.length === 0) return [plain(t('No term in the glossary matches.'))]
  return terms.flatMap((term) => [...termLines(term, lessons, width), plain('')])
}

/** Keeps only a term's names in the reader's language. */
export function inReadersLanguage(entry: Term): Term {
  const isChinese = currentLanguage() === 'zh-CN'
  const aliases = (entry.aliases ?? []).filter((alias) => /\p{sc=Han}/u.test(alias) === isChinese)
  return { ...entry, term: chineseName(entry) ?? entry.term, chinese: '', aliases }
}

/** Returns the terms that have `word` as a name or alias, ignoring case, spaces and punctuation. */
export function termsNamed(terms: readonly Term[], word: string): readonly Term[] {
  const key = keyOf(word)
  return terms.filter((term) => key !== '' && namesOf(term).some((name) => keyOf(name) === key))
}

/** Returns the terms with a name, alias or related word that contains `word`. Exact matches come first. */
export function termsWith(terms: readonly Term[], word: string): readonly Term[] {
  if (word.trim() === '') return terms
  const wanted = separateWords(word)
  const partial = terms.filter((term) =>
    [...namesOf(term), ...(term.related ?? [])].some((name) => separateWords(name).includes(wanted)),
  )
  return [...new Set([...termsNamed(terms, word), ...partial])]
}

export function namesOf({ term, chinese, aliases = [] }: Term): readonly string[] {
  return [term, ...aliases, ...(chinese === '' ? [] : [chinese])]
}

function separateWords(name: string): string {
  return name
    .toLowerCase()
    .replace(/[\s-]+/g, ' ')
    .trim()
}

function termLines(entry: Term, lessons: readonly NamedLesson[], width: number): Line[] {
  const { term, chinese, aliases = [], says, lessons: ids } = entry
  const [name, other] = chineseName(entry) === null ? [term, chinese] : [chinese, term]
  const places = ids.map((id) => {
    const lesson = lessons.find((one) => one.id === id)
    return lesson === undefined ? id : `${lessonNumber(lesson)} ${lesson.name ?? id}`
  })
  const margin = { first: plain('  '), rest: plain('  ') }
  return [
    [
      ...toned('strong', name),
      ...(other === '' || keyOf(other) === keyOf(name) ? [] : toned('dim', `  ${other}`)),
    ],
    ...wrapSpans(plain(says), width, margin),
    ...(aliases.length === 0
      ? []
      : wrapSpans(toned('dim', t('also: {names}', { names: aliases.join(', ') })), width, margin)),
    ...wrapSpans(toned('dim', t('lesson {lessons}', { lessons: places.join(', ') })), width, margin),
  ]
}
