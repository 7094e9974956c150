/** Keeps the answers to questions that have only been reworded or redrawn since 1.2.0, so that they aren't asked again. */
import { ownValue } from '../../core/base/ownValue.ts'
import { hashText } from '../../core/base/random.ts'
import { cellsOf, type Lesson, type PredictCell } from '../../lessons/format/lesson.ts'
import { readCell } from '../../lessons/format/readCell.ts'
import reworded from './rewordedPredictions12.json' with { type: 'json' }
import since13 from './rewordedQuestions13.json' with { type: 'json' }
import reviews from './rewordedReviews12.json' with { type: 'json' }

/** The `hashText` of each prediction's released source. Its question, key and order of options are unchanged. */
const RELEASED: { readonly [lesson: string]: { readonly [cell: string]: number } } = reworded

/**
 * For each release, the `hashText` of a question's source in it, and the `questionHash` of today's. The question
 * itself may have been reworded too, but its key and order of options are unchanged.
 */
const QUESTIONS: readonly {
  readonly [cell: string]: { readonly released: number; readonly question: number }
}[] = [reviews, since13]

/** The options of the generated problem `one-restart`, by their released text. */
const REWORDED_OPTIONS: { readonly [released: string]: string } = {
  'Only if it is rm1': 'Only if rm1 crashes',
  'Only if it is tm': 'Only if tm crashes',
}

interface SavedAnswer {
  readonly id: string
  readonly source: string
  /** The text of the chosen option. */
  readonly answer: string | null
}

/** Returns `saved` in today's wording if it answers such a prediction, and otherwise unchanged. */
export function rewordedAnswer<T extends SavedAnswer>(lesson: Lesson, saved: T): T {
  const now = cellsOf(lesson).find(({ id }) => id === saved.id)
  if (now?.kind === 'predict' && now.generated) return redrawnAnswer(now, saved)
  const review = QUESTIONS.map((table) => ownValue(table, `${lesson.id}/${saved.id}`)).find(
    (one) => one?.released === hashText(saved.source),
  )
  const released = review?.released ?? ownValue(ownValue(RELEASED, lesson.id) ?? {}, saved.id)
  if (released !== hashText(saved.source)) return saved
  const before = readCell('predict', saved.source, 1, 1)
  if (before.kind !== 'predict' || now?.kind !== 'predict') return saved
  // An instructor's copy of the lesson may have changed the question or its key.
  if (questionHash(now.source) !== (review?.question ?? questionHash(saved.source))) return saved
  const option = now.answers[before.answers.findIndex(({ text }) => text === saved.answer)]
  return option === undefined
    ? saved
    : { ...saved, source: now.source, answer: option.original ?? option.text }
}

/** Hashes a prediction's question and the position of its key, without the options' texts. */
export function questionHash(source: string): number {
  return hashText(source.replace(/(?<=^- \[[ x]\]).*(?:\n +.*)*/gm, ''))
}

function redrawnAnswer<T extends SavedAnswer>(now: PredictCell, saved: T): T {
  if (withoutViews(saved.source) !== withoutViews(now.source)) return saved
  const texts = now.answers.map(({ text, original }) => original ?? text)
  const reworded = ownValue(REWORDED_OPTIONS, saved.answer ?? '')
  return { ...saved, source: now.source, answer: texts.find((text) => text === reworded) ?? saved.answer }
}

/**
 * The source of a generated version is its setup, and then a line with its seed. Every line of a setup uses up a
 * random number, so only its final `show` lines can be added or removed without changing the state.
 */
function withoutViews(source: string): string {
  return source.replace(/^show [^;\n]*$/gm, 'show').replace(/(?:\nshow)+(?=\n.*$)/, '')
}
