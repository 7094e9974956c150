/** Defines the saved part of an investigation, and merges two versions of it. */
import type { FixOutcome } from './mystery.ts'

export type Alibis = { readonly [suspect: string]: string }

/** Suspects are keyed by letter, and fixes by number. */
export interface IncidentWork {
  readonly seed: number
  readonly edition: string
  /** Whose evidence it is, if the incident is assigned. */
  readonly student?: string | undefined
  /** The alibis that were accepted or, in an assigned incident, those that will be graded. */
  readonly cited: Alibis
  /** The alibis that the accusation judges. They never change after it. */
  readonly noted?: Alibis | undefined
  /** The suspect of the night's one accusation, once it has been made. */
  readonly accused?: string | undefined
  readonly misses: number
  readonly hints: { readonly [suspect: string]: number }
  readonly moves: readonly string[]
  readonly reproduced: boolean
  /** Whether the reproduction's solution was shown before the learner had found one. */
  readonly revealed?: boolean | undefined
  readonly tested: { readonly [fix: string]: FixOutcome }
  /** The fix that was chosen last, or 0. */
  readonly fix: number
  /** Whether any night of this incident has been solved. */
  readonly solved: boolean
  /** The work on other nights and editions, which resumes when its evidence is opened again. */
  readonly earlier?: readonly Omit<IncidentWork, 'earlier'>[] | undefined
}

/** Returns the work to store, given what is stored now. Another window may have changed that. */
export type WorkChange = (stored: IncidentWork | undefined) => IncidentWork

export const NEW_WORK: IncidentWork = {
  seed: 1,
  edition: '',
  cited: {},
  misses: 0,
  hints: {},
  moves: [],
  reproduced: false,
  tested: {},
  fix: 0,
  solved: false,
}

/** Returns the work on each night, with the current one last. */
export function nightsOf({ earlier = [], ...current }: IncidentWork): IncidentWork[] {
  return [...earlier, current]
}

/** Makes the stored version of `night` the current one, or `night` itself if there is none. */
export function resumeNight(stored: IncidentWork | undefined, night: IncidentWork): IncidentWork {
  if (stored === undefined) return night
  const all = nightsOf(stored)
  const same = all.find(({ edition }) => edition === night.edition)
  return { ...(same ?? night), solved: stored.solved, earlier: all.filter((one) => one !== same) }
}

/** Returns whether `first` has an accusation that `second`, a version of the same night, lacks or contradicts. */
export function overrules(first: IncidentWork, second: IncidentWork): boolean {
  const accusation = ({ accused, noted }: IncidentWork): string => JSON.stringify([accused, noted])
  return first.accused !== undefined && accusation(first) !== accusation(second)
}

/** Keeps every night. Where both have one, `second` wins, unless that would take back an accusation. */
export function mergeWork(first: IncidentWork, second: IncidentWork): IncidentWork {
  const [old, latest] = [nightsOf(first), nightsOf(second)]
  const nights = [
    ...old.filter(({ edition }) => !latest.some((one) => one.edition === edition)),
    ...latest.map(
      (night) => old.find((one) => one.edition === night.edition && overrules(one, night)) ?? night,
    ),
  ]
  const current = nights.pop()!
  const solved = first.solved || current.solved
  return { ...current, solved, ...((second.earlier ?? nights[0]) && { earlier: nights }) }
}
