/** Extracts the predictions, claims and interview questions that can be asked outside their lesson. */

import { phrase, t } from '../../core/base/text/language.ts'
import {
  type Cell,
  type ClaimCell,
  cellsOf,
  isRun,
  type Lesson,
  type PredictCell,
  type RunCell,
} from '../../lessons/format/lesson.ts'
import { modelAnswer } from '../../lessons/format/modelAnswer.ts'
import { type ShownOption, shownOptions, shuffleOptions } from '../../lessons/format/optionOrder.ts'
import type { Generated } from '../../lessons/format/problem/family.ts'
import { versionsOf } from '../../lessons/format/problem/versionCells.ts'
import { isHeading, outlineOf } from '../../lessons/format/structure/outline.ts'
import { VERDICT_WORDS } from '../../lessons/run/claimWords.ts'
import { JUDGMENTS, judgmentFor } from '../../lessons/run/judgments.ts'

/** A self-contained question. All of its texts are Markdown. */
export interface Flashcard {
  /** `LESSON/CELL`. It survives rewording and renumbering, so stored reviews and exports refer to it. */
  readonly id: string
  readonly kind: 'predict' | 'claim' | 'question'
  /** Names the kind of question, in the learner's language. */
  readonly title: string
  readonly lesson: Lesson
  readonly cell: string
  readonly question: string
  /** In the order shown. Empty for an interview question, which the learner rates instead. */
  readonly options: readonly ShownOption[]
  /** Whether the options may appear in any order. */
  readonly isShuffled: boolean
  /** The explanation that applies to every option. Empty for a prediction, whose options have reasons. */
  readonly answer: string
  /** The run that demonstrates the answer, if there is one. */
  readonly run: RunCell | null
  /** Set if this is a version of a generated problem. All versions share one id. */
  readonly generated?: Generated | undefined
}

export const FLASHCARD_TITLES: { readonly [kind in Flashcard['kind']]: string } = {
  predict: phrase('What do you expect?'),
  claim: phrase('Is this true?'),
  question: phrase('Interview question'),
}

export function predictionTitle({ isProblem }: PredictCell): string {
  return isProblem ? t('Can you work it out?') : t(FLASHCARD_TITLES.predict)
}

/** Returns the flashcards of the lessons, in course order. */
export function flashcardsOf(lessons: readonly Lesson[]): readonly Flashcard[] {
  return lessons.flatMap((lesson) => cellsOf(lesson).flatMap((cell) => flashcardOf(lesson, cell) ?? []))
}

/**
 * Returns the flashcards of one round. A flashcard's options move with each review, so that remembering a position doesn't
 * pass for knowing the answer.
 */
export function reshuffleOptions(
  flashcards: readonly Flashcard[],
  timesReviewed: (flashcard: Flashcard) => number,
): readonly Flashcard[] {
  const predictions = flashcards.filter(({ kind }) => kind === 'predict')
  const drawn = shuffleOptions(
    predictions.map((flashcard) => ({ ...flashcard, key: `${flashcard.id}/${timesReviewed(flashcard)}` })),
  )
  return flashcards.map((flashcard) => ({
    ...flashcard,
    options: drawn[predictions.indexOf(flashcard)] ?? flashcard.options,
  }))
}

/** Returns the versions of a generated problem. Any other flashcard is its own only version. */
export function everyVersion(flashcard: Flashcard): readonly Flashcard[] {
  if (flashcard.generated === undefined) return [flashcard]
  return versionsOf(flashcard).map((cell) => ({
    ...flashcard,
    options: shownOptions(cell),
    generated: cell.generated,
  }))
}

/** Returns the version after those that the lesson and earlier reviews have asked. The first follows the last. */
export function unseenVersion(flashcard: Flashcard, timesReviewed: number): Flashcard {
  const versions = everyVersion(flashcard)
  return versions[((flashcard.generated?.family.shown ?? 0) + timesReviewed) % versions.length]!
}

/** Returns the index of the option that a verdict corresponds to on a claim's flashcard, or -1. */
export function claimOption(verdict: string): number {
  const judgment = judgmentFor(verdict)
  return judgment === undefined ? -1 : JUDGMENTS.indexOf(judgment)
}

function flashcardOf(lesson: Lesson, cell: Cell): Flashcard | null {
  const flashcard = (
    kind: Flashcard['kind'],
    question: string,
    options: Flashcard['options'],
    answer: string,
  ): Flashcard => {
    const family = cell.kind === 'predict' ? cell.generated?.family : undefined
    const id = `${lesson.id}/${(family ?? cell).id}`
    const isShuffled = cell.kind === 'predict' && cell.order !== undefined
    return {
      id,
      kind,
      title: cell.kind === 'predict' ? predictionTitle(cell) : t(FLASHCARD_TITLES[kind]),
      lesson,
      cell: cell.id,
      question,
      options,
      isShuffled,
      answer,
      run: runFor(lesson, cell),
    }
  }
  if (cell.kind === 'question') return flashcard('question', cell.question, [], modelAnswer(cell))
  if (cell.kind === 'predict' && cell.review === true)
    return { ...flashcard('predict', cell.question, shownOptions(cell), ''), generated: cell.generated }
  if (cell.kind !== 'claim') return null
  const options = JUDGMENTS.map(({ text }, i) => ({
    text: t(text),
    right: i === claimOption(cell.verdict),
    reason: '',
    index: i,
  }))
  const answer = `**${t(VERDICT_WORDS[cell.verdict])}**\n\n${cell.conclusion ?? ''}`.trim()
  return flashcard('claim', cell.statement, options, answer)
}

function runFor(lesson: Lesson, cell: Cell | undefined): RunCell | null {
  if (cell === undefined) return null
  if (isRun(cell)) return cell
  if (cell.kind === 'predict' && !cell.isProblem) return runAfter(lesson, cell)
  const id = cell.kind === 'claim' ? decisiveCell(cell) : 'see' in cell ? cell.see : null
  const target = cellsOf(lesson).find((one) => one.id === id)
  // Questions may refer to each other, or to themselves.
  return target?.kind === 'question' ? null : runFor(lesson, target?.kind === cell.kind ? undefined : target)
}

/** Returns the counterexample to a claim or, if it has none, the cell in which it holds. */
function decisiveCell({ proof }: ClaimCell): string | null {
  const parts = ['literal', 'without', 'holds', 'numbers']
  return parts.flatMap((part) => proof.filter((one) => one.part === part))[0]?.cell ?? null
}

/** Returns the run that follows a prediction, unless another prediction or section comes first. */
function runAfter({ parts }: Lesson, prediction: PredictCell): RunCell | null {
  const outline = outlineOf(parts)
  const at = outline.findIndex((part) => part.kind === 'cell' && part.cell === prediction)
  const next = outline
    .slice(at + 1)
    .find((part) =>
      part.kind === 'prose' ? isHeading(part, 2) : isRun(part.cell) || part.cell.kind === 'predict',
    )
  return next?.kind === 'cell' && isRun(next.cell) ? next.cell : null
}
