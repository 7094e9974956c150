/** The result of an application check, as plain data. */

import type { AppDoubt } from '../doubts.ts'
import type { SourceLine } from '../sourceLine.ts'
import { joined, type LocalizableText } from '../text/localizableText.ts'
import type { Race } from './race.ts'

export interface PlacedText {
  readonly text: LocalizableText
  readonly place: SourceLine | null
}

export interface PlacedDoubt extends PlacedText {
  readonly kind: AppDoubt
}

export type AppVerdict =
  | {
      readonly kind: 'held'
      readonly invariants: readonly string[]
      readonly tried: LocalizableText
      readonly results: readonly LocalizableText[]
      readonly assumptions: readonly LocalizableText[]
      readonly warnings: readonly PlacedText[]
    }
  | {
      readonly kind: 'violated'
      readonly invariant: string
      readonly race: Race
      /** Set if something that isn't simulated may have caused the violation. */
      readonly warnings?: readonly PlacedText[]
    }
  | {
      readonly kind: 'gaveUp'
      readonly reason: LocalizableText
      readonly advice: readonly LocalizableText[]
      /** Set if the search has finished without a violation, but has left these things out. */
      readonly gaps?: readonly PlacedText[]
      readonly race: Race | null
    }
  /** It has a race only if the order may matter. */
  | (PlacedText & { readonly kind: 'error'; readonly isUnsupported: boolean; readonly race: Race | null })

/**
 * What it takes to replay a run: the model's observables (`senses`), and the index of each step among the possible ones.
 * Its members, and the fields called `trail` that hold one, have the names that the manual documents.
 */
export interface ReplayPath {
  readonly senses: readonly (
    | 'clock'
    | 'locks'
    | 'results'
    | 'memory'
    | `begin ${number}`
    | 'storedTimes'
    | `due ${string}`
    | `random ${number} ${string}`
    | 'stoppedClock'
    | 'looseClock'
  )[]
  readonly path: readonly number[]
}

/** The coverage of a search on real servers. */
export interface Coverage {
  /** The number of schedules within the bound. */
  readonly schedules: number
  /** The most preemptions for which every schedule has run, or null if no schedule is left. */
  readonly preemptions: number | null
  /** Such as `PostgreSQL 15.18`. */
  readonly servers: readonly string[]
}

export interface AppResult {
  readonly name: string
  readonly place: SourceLine | null
  /** `held`, `violated`, or the name of an invariant. */
  readonly expect: string
  readonly states: number
  readonly verdict: AppVerdict
  readonly trail: ReplayPath
  /** Set if the check has run on real servers, which have neither states nor a replay path. */
  readonly coverage?: Coverage
}

export function isExpected({ expect, verdict }: AppResult): boolean {
  return verdict.kind === 'violated'
    ? [verdict.kind, verdict.invariant].includes(expect)
    : verdict.kind === 'held' && expect === 'held'
}

export function prefixPlace({ text, place }: PlacedText): LocalizableText {
  return place === null ? text : joined([`${place.file}:${place.line}`, text], ': ')
}
