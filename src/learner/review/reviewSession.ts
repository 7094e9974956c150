/** One round of review, mock interview or placement test, shared by the screen and the plain-text dialogue. */
import type { Lesson } from '../../lessons/format/lesson.ts'
import type { Progress } from '../workspace/progress.ts'
import type { ReviewStore } from '../workspace/reviewFile.ts'
import { historyOf, RATINGS, type Rating } from '../workspace/reviews.ts'
import { daysToNextFlashcard, dueFlashcards } from './dueFlashcards.ts'
import { type Flashcard, flashcardsOf, reshuffleOptions, unseenVersion } from './flashcards.ts'
import { interviewFlashcards } from './interviewFlashcards.ts'
import type { Scheduler } from './scheduler.ts'

export interface ReviewInput {
  /** The lessons whose due flashcards are asked. */
  readonly lessons: readonly Lesson[]
  /** The lessons that a mock interview covers. */
  readonly interviewLessons: readonly Lesson[]
  /** The flashcards of a placement test. */
  readonly placement?: readonly Flashcard[]
  readonly store: ReviewStore
  readonly schedule: Scheduler
  progress(): Progress
  now(): Date
}

export type ReviewMode = 'due' | 'interview' | 'placement'

/** The most flashcards in one round, so that a backlog comes in portions. */
const ROUND = 20

export class ReviewSession {
  readonly flashcards: readonly Flashcard[]
  /** The index of the current flashcard. */
  at = 0
  /** `rating` means that an interview question shows its answer and waits for the learner's rating. */
  phase: 'asking' | 'rating' | 'answered' = 'asking'
  /** The option that the learner chose on the current flashcard. */
  chosen: number | null = null
  readonly ratings = new Map<Flashcard, Rating>()
  /** The number of flashcards that the learner saw and passed over. */
  skipped = 0
  readonly #all: readonly Flashcard[]

  constructor(
    readonly input: ReviewInput,
    readonly mode: ReviewMode,
  ) {
    const { store } = input
    store.refresh()
    this.#all = flashcardsOf(input.lessons)
    const timesReviewed = ({ id }: Flashcard): number => historyOf(store.reviews, id, input.now()).length
    const picked = this.#pickFlashcards().map((one) => unseenVersion(one, timesReviewed(one)))
    this.flashcards = reshuffleOptions(picked, timesReviewed)
  }

  /** The current flashcard, or null at the end. */
  get flashcard(): Flashcard | null {
    return this.flashcards[this.at] ?? null
  }

  get due(): readonly Flashcard[] {
    return dueFlashcards(this.#all, this.input.progress(), this.input.store.reviews, this.input.now())
  }

  get daysToNext(): number | null {
    return daysToNextFlashcard(this.#all, this.input.store.reviews, this.input.now())
  }

  /** The flashcards that the learner got wrong or recalled only in part. */
  get missed(): readonly Flashcard[] {
    return [...this.ratings].flatMap(([flashcard, rating]) =>
      rating === 'again' || rating === 'hard' ? [flashcard] : [],
    )
  }

  /** The lessons of the missed flashcards, in course order. */
  get toRevisit(): readonly Lesson[] {
    // After a placement test, the plan lists what to study.
    if (this.mode === 'placement') return []
    const lessons = this.mode === 'due' ? this.input.lessons : this.input.interviewLessons
    return lessons.filter(({ id }) => this.missed.some(({ lesson }) => lesson.id === id))
  }

  /** The kind of round to offer at the end, or null if there is nothing to ask. */
  get following(): ReviewMode | null {
    if (this.mode === 'placement') return null
    if (this.mode === 'due' && this.due.length > 0) return 'due'
    return flashcardsOf(this.input.interviewLessons).length > 0 ? 'interview' : null
  }

  /** The number of options or ratings that the learner can choose from now. */
  get choices(): number {
    if (this.phase === 'rating') return RATINGS.length
    return this.phase === 'asking' ? (this.flashcard?.options.length ?? 0) : 0
  }

  /** Answers with the option or rating at `index`, and saves it. Returns false if there is no such choice. */
  choose(index: number): boolean {
    const { flashcard, phase } = this
    if (flashcard === null || !(index >= 0 && index < this.choices)) return false
    const rating = phase === 'rating' ? RATINGS[index]! : flashcard.options[index]!.right ? 'good' : 'again'
    this.#record(flashcard, rating)
    this.phase = 'answered'
    if (phase === 'asking') this.chosen = index
    // The answer has been read already, so stay only to offer the run after a miss.
    else if (rating !== 'again' || flashcard.run === null) this.next()
    return true
  }

  /** Reveals an interview question's answer or leaves an answered flashcard. Returns false if a choice is due. */
  proceed(): boolean {
    if (this.flashcard === null || this.choices > 0) return false
    if (this.phase === 'asking') this.phase = 'rating'
    else this.next()
    return true
  }

  /** Moves on. An unanswered flashcard stays due. */
  next(): void {
    if (this.flashcard !== null && !this.ratings.has(this.flashcard)) this.skipped++
    this.at = Math.min(this.at + 1, this.flashcards.length)
    this.phase = 'asking'
    this.chosen = null
  }

  /** Ends the round early. */
  finish(): void {
    this.at = this.flashcards.length
    this.next()
  }

  #pickFlashcards(): readonly Flashcard[] {
    const { input, mode } = this
    if (mode === 'due') return this.due.slice(0, ROUND)
    if (mode === 'placement') return input.placement ?? []
    return interviewFlashcards(flashcardsOf(input.interviewLessons), input.store.reviews, input.now())
  }

  #record(flashcard: Flashcard, rating: Rating): void {
    const { store, schedule } = this.input
    store.refresh()
    const now = this.input.now()
    const review = schedule(historyOf(store.reviews, flashcard.id, now), rating, now)
    store.add({ schemaVersion: 1, cards: { [flashcard.id]: [review] } })
    this.ratings.set(flashcard, rating)
  }
}
