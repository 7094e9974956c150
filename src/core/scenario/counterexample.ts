/** Finds the counterexample in a command's output. */
import type { View } from '../base/views/view.ts'

export interface Counterexample {
  readonly token: string
  readonly property: string
}

export function findCounterexample(view: View | null): Counterexample | undefined {
  if (view?.kind === 'stack') return view.views.map(findCounterexample).find((found) => found !== undefined)
  return view?.kind === 'verdict' && view.token !== null
    ? { token: view.token, property: view.property }
    : undefined
}
