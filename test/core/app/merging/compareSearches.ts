/** Searches a program with and without merging, and compares the outcomes. */
import { AppModel, retryAfterRefinement } from '../../../../src/core/app/model/appModel.ts'
import { runCheck } from '../../../../src/core/app/search/runCheck.ts'
import { AppSearch } from '../../../../src/core/app/search/searchApp.ts'
import { openText } from '../checkText.ts'
import { type Program, writeProgram } from './generateProgram.ts'

export interface Comparison {
  /** How each search ended, and after how many states. */
  readonly exact: { readonly kind: string; readonly states: number }
  readonly merged: { readonly kind: string; readonly states: number }
  readonly outcomes: number
  readonly lost: readonly string[]
  /** The outcomes that only merging finds, and those of them that don't replay as a real run. */
  readonly gained: readonly string[]
  readonly unreal: readonly string[]
}

async function search(text: string, mergeAfter: number, maxStates: number) {
  const opened = await openText(text)
  if (opened.kind === 'error') throw new Error(`${opened.text.text}\n${text}`)
  const { app } = opened
  const model = new AppModel(app, { ...app.checks[0], maxStates })
  return retryAfterRefinement(() => {
    const run = new AppSearch(model, { mergeAfter })
    const finding = run.run()
    const edges = [...(run.evidence.byInvariant.get('Allowed')?.edges.keys() ?? [])]
    const outcomes = new Set(edges.flatMap(({ effects }) => effects.annotations.map((one) => one.text)))
    const kind = finding.problem?.message ?? finding.kind
    return { kind, states: run.states, outcomes, isMerged: model.merger.isOn }
  })
}

/** A whole check may still find what its first search has missed, because it searches again before it passes. */
async function passesMerged(text: string, maxStates: number): Promise<boolean> {
  const { app } = await openText(text)
  return runCheck(app, { ...app.checks[0], maxStates }, { mergeAfter: 0 }).verdict.kind === 'held'
}

/** If the exact search reaches `maxStates`, the outcomes that it has found until then are compared. */
export async function compareSearches(program: Program, maxStates = 3000): Promise<Comparison> {
  const text = writeProgram(program)
  const merged = await search(text, 0, maxStates)
  const exact = await search(text, Infinity, maxStates)
  const lost: string[] = []
  for (const outcome of merged.kind === 'held' ? exact.outcomes.difference(merged.outcomes) : [])
    if (await passesMerged(writeProgram(program, outcome), maxStates)) lost.push(outcome)
  const gained = exact.kind === 'held' ? [...merged.outcomes.difference(exact.outcomes)] : []
  const unreal: string[] = []
  // A search turns merging off if its counterexample doesn't replay. One ordinary outcome is tried as well.
  for (const outcome of [...gained, ...[...merged.outcomes].slice(-1)]) {
    const { kind, isMerged } = await search(writeProgram(program, outcome), 0, maxStates)
    if (kind !== 'violated' || !isMerged) unreal.push(outcome)
  }
  return {
    exact: { kind: exact.kind, states: exact.states },
    merged: { kind: merged.kind, states: merged.states },
    outcomes: exact.outcomes.size,
    lost,
    gained,
    unreal,
  }
}

export function isDisagreement({ exact, merged, lost, unreal }: Comparison): boolean {
  const hasOtherVerdict = exact.kind !== merged.kind && exact.kind !== 'limit' && merged.kind !== 'limit'
  return hasOtherVerdict || lost.length + unreal.length > 0
}
