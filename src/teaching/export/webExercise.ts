/** Defines the data that the website's exercise pages load. It has no solution, known answer or private check. */
import type { Exercise } from '../../exercises/format/exercise.ts'
import type { AnswerTexts } from '../../host/compiler/answerFolder.ts'
import type { PrivatePart } from '../../host/files/handoutFile.ts'
import type { Assignment } from '../../lessons/format/course/assignments.ts'

/** The script `exercises/ID`. */
export interface WebExercise
  extends Pick<Exercise, 'id' | 'kind' | 'stage' | 'checks' | 'notShown' | 'noScenarios'> {
  readonly starter: AnswerTexts
  /** Whether the untouched starter needs no second pass in insertion order. */
  readonly starterIgnoresOrder?: boolean
  /** The `checksVersion`, which progress records. */
  readonly edition: string
  readonly privatePart: PrivatePart | null
  /** The lesson's sections by the names that the checks use. */
  readonly sections: { readonly [name: string]: Link }
  /** The lesson's `cardQuotations`. */
  readonly cardLines: readonly (readonly [string, string])[]
  /** What to do after a pass, or null. */
  readonly next: Link | null
}

export interface Link {
  readonly title: string
  readonly href: string
}

/** The script `checks/ID`, with the bundles of the public checks and of the picture. */
export interface WebChecks {
  readonly checks: string
  readonly picture: string | null
  /** The text of an application exercise's stages. */
  readonly stages?: string
}

/** The script `coursework`. */
export interface Coursework {
  readonly course: string | null
  /** `folder` is the answer's folder in a workspace. All stages of the final project have the same one. */
  readonly exercises: readonly (Link & { readonly id: string; readonly folder: string })[]
  readonly assignments: readonly Assignment[]
}

/** The script `declarations`, which configures the editor's type checker. */
export interface Declarations {
  readonly files: { readonly [path: string]: string }
  readonly options: { readonly [option: string]: unknown }
}
