/** Renders the end of a lesson, which is one list of the places where the learner can go next. */
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { stackBlocks } from '../../../src/core/draw/pictures/cells.ts'
import { cutLine, justify, textWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { wrapAfter } from '../wrapAfter.ts'

export interface LessonSummary {
  readonly title: string
  readonly isDone: boolean
  /** Set once every lesson of the course is done. */
  readonly farewell: string | null
  readonly rows: readonly EndRow[]
}

/** A suggested next lesson or exercise. */
export interface NextPlace {
  readonly kind: 'lesson' | 'exercise' | 'incident'
  readonly id: string
  /** The display title, such as `02 Order`. */
  readonly title: string
  /** The size of the lesson or exercise, such as `30 min` or `6 checks`. */
  readonly size: string
  /** The opening sentences of the lesson or task. */
  readonly says: string
}

/** A row leads to another part of the course, back to a cell of this lesson, or to an optional part. */
export type EndRow =
  | { readonly kind: 'place'; readonly place: NextPlace }
  | { readonly kind: 'cell'; readonly id: string; readonly title: string; readonly size: string }
  | { readonly kind: 'fold'; readonly id: string; readonly title: string }

/** Begins the link that identifies a row on the page. Its index follows. */
export const END_LINK = 'end:'

const MARGIN = '  '

export function lessonEnd({ title, isDone, farewell, rows }: LessonSummary, width: number): Line[] {
  const head = isDone
    ? [...toned('good', '✓ '), ...toned('strong', t('{title} is done.', { title }))]
    : toned('strong', t("{title} isn't done yet.", { title }))
  const draw = (kind: EndRow['kind']): Line[] =>
    rows.flatMap((row, index) => (row.kind === kind ? rowLines(row, index, width) : []))
  const folds = draw('fold')
  const blocks = [
    [...wrapSpans(head, width), ...(farewell === null ? [] : wrapSpans(plain(farewell), width))],
    draw('place'),
    draw('cell'),
    folds.length === 0 ? [] : [toned('dim', t('Optional')), ...folds],
  ]
  return stackBlocks(blocks.filter((lines) => lines.length > 0))
}

/** Only the first row is described, because Enter takes it. */
function rowLines(row: EndRow, index: number, width: number): Line[] {
  const { title, size = '' }: { readonly title: string; readonly size?: string } =
    row.kind === 'place' ? row.place : row
  const name = toned(row.kind === 'place' ? 'strong' : 'plain', title)
  // A link is underlined, so an empty span has it.
  const link: Line = [...plain(MARGIN), { text: '', tone: 'plain', href: `${END_LINK}${index}` }]
  const line = justify(
    [...link, ...cutLine(name, width - textWidth(`${MARGIN} ${size}`))],
    toned('dim', size),
    width,
  )
  const says = index === 0 && row.kind === 'place' ? row.place.says : ''
  return [line, ...(says === '' ? [] : wrapAfter(MARGIN.repeat(2), plain(says), width))]
}
