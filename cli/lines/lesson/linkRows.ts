/** Renders the list of lessons and sources that a lesson links to. */

import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import type { Link } from '../../../src/lessons/format/links.ts'
import { wrapAfter } from '../wrapAfter.ts'

interface LinkRow {
  readonly line: Line
  /** The index of the link that this row belongs to, or -1 for a heading. */
  readonly link: number
}

/** Renders the links under headings, with a pointer on the link at index `marked`. */
export function linkRows(links: readonly Link[], marked: number, width: number): LinkRow[] {
  return links.flatMap((link, i): LinkRow[] => {
    const lines = wrapAfter(i === marked ? '▸ ' : '  ', wordsOf(link), width)
    const isFirst = links[i - 1]?.kind !== link.kind
    const heading = isFirst ? [...(i === 0 ? [] : [plain('')]), headingOf(link)] : []
    return [...heading.map((line) => ({ line, link: -1 })), ...lines.map((line) => ({ line, link: i }))]
  })
}

function wordsOf(link: Link): Line {
  if (link.kind === 'lesson')
    return [
      ...toned('dim', `${lessonNumber(link.lesson)} `),
      ...plain(link.lesson.title),
      ...toned('dim', `   ${link.why}`),
    ]
  return link.words === null ? plain(link.text) : [...plain(`${link.words}   `), ...toned('dim', link.text)]
}

function headingOf({ kind }: Link): Line {
  return toned('strong', kind === 'lesson' ? t('Lessons') : t('Sources'))
}
