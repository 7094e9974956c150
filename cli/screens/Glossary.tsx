/** The glossary screen, available from the course map and from any lesson. */
import { useCallback } from 'react'
import { t } from '../../src/core/base/text/language.ts'
import { toned } from '../../src/core/base/views/view.ts'
import { glossaryOf } from '../../src/lessons/format/glossary.ts'
import { Reading } from '../components/Reading.tsx'
import type { Course } from '../course/course.ts'
import { glossaryLines, inReadersLanguage, termsWith } from '../lines/map/glossary.ts'

interface GlossaryProps {
  readonly course: Course
  /** The word to look up at first. */
  readonly word?: string
  /** The terms to list first. */
  readonly onScreen?: readonly string[]
}

export function Glossary({ course, word: first, onScreen }: GlossaryProps) {
  const linesAt = useCallback(
    (width: number, word: string) => {
      const terms = termsWith(glossaryOf(course.lessons), word)
      const seen = [...new Set(onScreen)].flatMap((name) => terms.filter(({ term }) => term === name))
      const lessons = course.lessons.map(({ id, number, title }) => ({ id, number, name: title }))
      const linesOf = (some: typeof terms) => glossaryLines(some.map(inReadersLanguage), lessons, width)
      const all = linesOf(terms)
      if (word !== '' || seen.length === 0) return all
      const top = [toned('accent', t('Terms on this screen')), ...linesOf(seen)]
      return [...top, toned('accent', t('All terms')), ...all]
    },
    [course, onScreen],
  )
  return <Reading title={t('Glossary')} linesAt={linesAt} canFind firstQuery={first} />
}
