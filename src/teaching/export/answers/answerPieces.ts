/** Finds what answers a prediction, for the formats that `foldAnswers` can't serve because they aren't HTML. */
import { t } from '../../../core/base/text/language.ts'
import { isProblemCell, type Part } from '../../../lessons/format/lesson.ts'
import { isBlank, outlineOf } from '../../../lessons/format/structure/outline.ts'
import type { ExportInput } from '../exportInput.ts'

/** A cell, or a stretch of one part's prose. */
export interface Piece {
  readonly part: Part
  /** The index of the part that it comes from. */
  readonly index: number
  /** The number of predictions that it may give away. */
  readonly depth: number
}

interface Answer {
  /** The deepest level of heading that ends it. */
  level: number
  /** The number of the author's folds around it. */
  readonly folds: number
  /** Whether it has nothing but cards and headings so far. */
  isEmpty: boolean
}

/** An answer reaches from its prediction to the end of the section, or of the author's fold around it. */
export function answerPieces({ lesson, isTaskSheet }: ExportInput): readonly Piece[] {
  const pieces: Piece[] = []
  const answers: Answer[] = []
  let level = 2
  for (const segment of outlineOf(lesson.parts)) {
    const { index, folds } = segment
    const isOver = (answer: Answer): boolean =>
      folds < answer.folds ||
      (segment.role === 'heading' &&
        folds === answer.folds &&
        !answer.isEmpty &&
        segment.depth <= answer.level)
    while (answers.length > 0 && isOver(answers.at(-1)!)) answers.pop()
    const cell = segment.kind === 'cell' ? segment.cell : null
    const isPrediction = isTaskSheet !== true && cell?.kind === 'predict' && !isProblemCell(cell)
    if (segment.role === 'heading') {
      level = segment.depth
      for (const answer of answers) if (answer.folds === folds) answer.level = Math.min(answer.level, level)
    } else if (!isBlank(segment) && !isPrediction && cell?.kind !== 'algorithm')
      for (const answer of answers) answer.isEmpty = false
    const depth = answers.filter(({ isEmpty }) => !isEmpty).length
    const last = pieces.at(-1)
    if (
      segment.kind === 'prose' &&
      last?.part.kind === 'prose' &&
      last.index === index &&
      last.depth === depth
    )
      pieces[pieces.length - 1] = {
        ...last,
        part: { ...last.part, markdown: last.part.markdown + segment.markdown },
      }
    else pieces.push({ part: segment, index, depth })
    if (isPrediction && answers.at(-1)?.isEmpty !== true) answers.push({ level, folds, isEmpty: true })
  }
  return pieces
}

export function answerStart(): string {
  return `<details><summary>${t('Show the answer')}</summary>`
}

/** Returns the Markdown of the pieces, with the tags of their answers' folds between them. */
export function foldPieces(pieces: readonly Piece[], render: (part: Part) => string): readonly string[] {
  let open = 0
  const tagsFor = (depth: number): string[] => {
    const tags = Array<string>(Math.abs(depth - open)).fill(depth > open ? answerStart() : '</details>')
    open = depth
    return tags
  }
  const texts = pieces.flatMap(({ part, depth }) => {
    const text = render(part)
    return text === '' ? [] : [...tagsFor(depth), text]
  })
  return [...texts, ...tagsFor(0)]
}
