/** The interfaces through which screens access lessons, exercises and the learner's work. */

import type { Line } from '../../src/core/base/views/view.ts'
import type { ScenarioWalk, StoryReplay } from '../../src/exercises/check/walkAnswer.ts'
import type { CheckReport, CheckResult, Exercise } from '../../src/exercises/format/exercise.ts'
import type { Progress } from '../../src/learner/workspace/progress.ts'
import type { ResultStore } from '../../src/learner/workspace/resultsFile.ts'
import type { ReviewStore } from '../../src/learner/workspace/reviewFile.ts'
import type { Incident } from '../../src/lessons/format/incident/incident.ts'
import type { Lesson } from '../../src/lessons/format/lesson.ts'
import type { KernelClient } from '../../src/lessons/run/kernel/kernel.ts'

export interface Course {
  readonly lessons: readonly Lesson[]
  readonly exercises: readonly Exercise[]
  /** The stages of the final project that aren't among `exercises`. */
  readonly stages?: readonly Exercise[]
  /** The incidents that are open for practice. */
  readonly incidents?: readonly Incident[]
  /** One error message per lesson or exercise file that failed to load. */
  readonly problems: readonly string[]
  /** Reads the lessons again, after the language has changed. */
  reread?(): void
  readonly progress: Progress
  /** Updates the progress and saves it. */
  record(change: (progress: Progress) => Progress): void
  /**
   * A warning that progress cannot be saved or that the progress file was damaged. Null if there is no
   * problem. The value may change after a call to `record`.
   */
  readonly saveWarning: string | null
  /** Returns the review history, which is read on first use. */
  reviews(): ReviewStore
  /** The prompt history, oldest first. */
  readonly history: readonly string[]
  remember(line: string): void
  /**
   * Returns the kernel that runs a lesson's notebook. Each lesson has a single, cached kernel. The caller
   * supplies `create`, so that the course map doesn't have to load the protocols.
   */
  kernel(lesson: Lesson, create: (lesson: Lesson) => KernelClient): KernelClient
  /** Returns a new kernel for background work, which the caller closes. */
  spareKernel(lesson: Lesson, create: (lesson: Lesson) => KernelClient): KernelClient
  /** Opens a lesson's saved results. */
  results(lesson: Lesson): ResultStore
  /** Calls `read` whenever the lesson's file changes. Returns a function that stops watching. */
  watch(lesson: Lesson, read: (text: LessonText) => void): () => void
  /**
   * Opens text in the editor and waits for the editor to exit. `extension` is a file extension such as `.ts`.
   */
  editText(text: string, extension: string): EditedText
  openExercise(exercise: Exercise): ExerciseSession
  /** Saves a trace in the workspace and returns a message for the learner. */
  saveStory(name: string, text: string): Line
}

/** The result of reloading a lesson file: the parsed lesson, or an error message with a line number. */
export type LessonText =
  { readonly kind: 'lesson'; readonly lesson: Lesson } | { readonly kind: 'problem'; readonly says: string }

export type EditedText =
  { readonly kind: 'text'; readonly text: string } | { readonly kind: 'problem'; readonly says: string }

/** An open exercise, with access to the learner's file, the checks and their traces. */
export interface ExerciseSession {
  readonly exercise: Exercise
  /** The path of the learner's file. */
  readonly file: string
  /** The path of the learner's file, formatted for display. */
  readonly shown: string
  /** The modification time of the learner's file, or null if it does not exist. */
  readonly savedAt: Date | null
  /** Whether the answer differs from the starter. */
  readonly isEdited: boolean
  /** A hash of the checks, used to detect when they change. */
  readonly edition: string
  /** Creates the learner's file if it does not exist. Returns an error message, or null on success. */
  prepare(): string | null
  /** Returns the exercise whose passing answer the learner can start from, or null if there is none. */
  offeredAnswer(course: Pick<Course, 'exercises' | 'progress'>): Exercise | null
  /** Starts from the learner's answer to `earlier`. Resolves to an error message, or null on success. */
  startFrom(earlier: Exercise): Promise<string | null>
  /** Runs the checks, calling `onResult` for each result. Rejects with `CheckStopped` if `stop` is called. */
  check(onResult: (result: CheckResult) => void): Promise<CheckReport>
  /** Replays a check's trace, recording the state after each step. */
  replayTrace(token: string): Promise<StoryReplay>
  /** Runs a scenario file from the answer's folder, recording the state after each step. */
  walk(scenario: string): Promise<ScenarioWalk>
  /** Stops the running check. */
  stop(): void
  /** Calls `saved` after every save. Returns a function that stops watching. */
  watch(saved: () => void): () => void
  /** The editor command, or null if none is configured. */
  readonly editor: string | null
  /**
   * Opens the file in the editor and waits for the editor to exit. Returns an error message, or null on
   * success.
   */
  edit(): string | null
  /**
   * Replaces the answer with the starter code. Returns the backup's path, or null if there was no answer to
   * back up.
   */
  reset(): string | null
  /** Terminates all processes started by this session. */
  close(): void
}

/** Thrown when the learner stops a running check. */
export class CheckStopped extends Error {
  override readonly name = 'CheckStopped'
}
