/** Whatever a real server does unpredictably is a labeled choice, and a search tries each of its options. */

export type ChoiceLabel =
  | 'rowOrder'
  | 'evaluationOrder'
  | 'deadlockVictim'
  | 'predicateLock'
  | 'extraWait'
  | 'clockPace'
  | 'uuidOrder'
  | 'serverVersion'
  | 'memberOrder'
  | 'messageOrder'

/** Returns an index below `count`, where 0 is the most ordinary option. */
export type Choose = (count: number, label: ChoiceLabel) => number

export const chooseOrdinary: Choose = () => 0

export interface Outcome<Result> {
  readonly result: Result
  /** The index of each choice that had several options. */
  readonly picks: readonly number[]
  /** The labels of the choices that didn't take their ordinary option. */
  readonly unusual: readonly ChoiceLabel[]
}

/** Returns each distinct result of `run` with the fewest unusual choices that lead to it, the ordinary result first. */
export function listOutcomes<Result>(run: (choose: Choose) => Result): Outcome<Result>[] {
  const found = new Map<string, Outcome<Result>>()
  let planned: readonly number[] = []
  for (;;) {
    const counts: number[] = []
    const picks: number[] = []
    const unusual: ChoiceLabel[] = []
    const result = run((count, label) => {
      if (count < 2) return 0
      const pick = planned[picks.length] ?? 0
      counts.push(count)
      picks.push(pick)
      if (pick > 0) unusual.push(label)
      return pick
    })
    if (picks.length === 0) return [{ result, picks, unusual }]

    const key = JSON.stringify(result)
    if (unusual.length < (found.get(key)?.unusual.length ?? Infinity))
      found.set(key, { result, picks, unusual })
    const last = picks.findLastIndex((pick, i) => pick + 1 < counts[i]!)
    if (last < 0) return [...found.values()]
    planned = [...picks.slice(0, last), picks[last]! + 1]
  }
}
