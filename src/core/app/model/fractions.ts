/** Keeps the values that a search tries for `Math.random` among the model's observables, so that a path can be replayed. */
import type { AppModel, Observable } from './appModel.ts'

export interface Fractions {
  /** Each draw takes one of these. If there are none, it gets an arbitrary value. */
  readonly values: readonly `${number}`[]
  /** Whether that arbitrary value may also be very low or very high. */
  readonly isBiased: boolean
  /** Set if the other values are left out, because they lie between those tried, or because there are too many. */
  readonly isSample: boolean
  readonly skipsValues: boolean
}

export function nameFraction(site: number, value: number | 'biased' | 'sample' | 'skipped'): Observable {
  return `random ${site} ${value}`
}

export function findFractions({ observables }: AppModel, site: number): Fractions {
  const prefix = `random ${site} `
  const words = [...observables].flatMap((one) => (one.startsWith(prefix) ? one.slice(prefix.length) : []))
  return {
    values: words.filter((word): word is `${number}` => Number.isFinite(Number(word))),
    isBiased: words.includes('biased'),
    isSample: words.includes('sample'),
    skipsValues: words.includes('skipped'),
  }
}

export function hasFractions({ observables }: AppModel): boolean {
  return observables.values().some((one) => /^random \d+ \d/.test(one))
}
