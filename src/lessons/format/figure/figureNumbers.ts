/** Numbers the figures of a lesson, as in `9.4`. The evidence and a learner's own cells have no number. */
import { displayedNumber } from '../../../core/draw/markdown/lessonLinks.ts'
import { isRun, type Lesson } from '../lesson.ts'
import { withoutEvidence } from '../structure/evidence.ts'
import { drawingsOf, replaceDrawings } from './drawings.ts'

/** Every figure asks for its number, and finding the drawings means parsing the lesson's prose. */
const known = new WeakMap<
  Lesson['parts'],
  { readonly prefix: string; readonly numbers: ReadonlyMap<string, string> }
>()

/** Returns the numbers by the id of the cell or declared drawing. */
export function figureNumbers(lesson: Lesson): ReadonlyMap<string, string> {
  const prefix = lesson.isNotebook ? '' : `${displayedNumber(lesson).replace(/^0+(?=\d)/, '')}.`
  const found = known.get(lesson.parts)
  if (found?.prefix === prefix) return found.numbers
  const numbers = new Map(figureIds(lesson).map((id, i) => [id, `${prefix}${i + 1}`]))
  known.set(lesson.parts, { prefix, numbers })
  return numbers
}

function figureIds(lesson: Lesson): readonly string[] {
  return withoutEvidence(lesson).parts.flatMap((part) => {
    if (part.kind === 'prose') return drawingsOf(part).map(({ drawing }) => drawing.id)
    return isRun(part.cell) && part.cell.own !== 'scratch' ? [part.cell.id] : []
  })
}

/** Adds `figure=9.4` to the opening fence of each drawing, so that any renderer of Markdown can show the number. */
export function numberDrawings(lesson: Lesson): Lesson {
  const numbers = figureNumbers(lesson)
  const numbered = (markdown: string): string =>
    replaceDrawings(markdown, ({ drawing: { id }, block }) =>
      numbers.has(id) ? block.replace(/(?: figure=\S+)?\n/, ` figure=${numbers.get(id)}\n`) : block,
    )
  const parts = lesson.parts.map((part) =>
    part.kind === 'prose' ? { ...part, markdown: numbered(part.markdown) } : part,
  )
  return { ...lesson, parts }
}
