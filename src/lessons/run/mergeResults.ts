/** Merges imported results into the learner's own. */
import { readStoredResults, type SavedResults, withScratch } from './savedResults.ts'

/** Returns null unless this release understands all of the text, because a merge would drop the rest. */
export function intactNotebook(text: string): SavedResults | null {
  const { notebook, state } = readStoredResults(text)
  return state === 'whole' ? notebook : null
}

/** Where both have an entry for a cell, the imported one wins, and the learner's own text becomes a scratch cell. */
export function mergeResults(own: SavedResults, imported: SavedResults): SavedResults {
  let merged: SavedResults = {
    ...own,
    ...imported,
    cells: mergeById(own.cells, imported.cells),
    changed: mergeById(own.changed, imported.changed),
    scratch: mergeById(own.scratch, imported.scratch),
    older: mergeById(own.older, imported.older),
  }
  for (const { id, text, language } of [...own.changed, ...own.scratch])
    if (![...merged.changed, ...merged.scratch].some((one) => one.text === text))
      merged = withScratch(merged, id, text, language).kept
  return merged
}

/** Returns whether `merged` still has every result of `own`, including the lines typed at prompts. */
export function keepsResults(own: SavedResults, merged: SavedResults): boolean {
  const resultsOf = ({ cells, older }: SavedResults): string[] =>
    [...cells, ...older].map((one) => JSON.stringify(one))
  const kept = new Set(resultsOf(merged))
  return resultsOf(own).every((one) => kept.has(one))
}

function mergeById<T extends { readonly id: string }>(
  own: readonly T[],
  imported: readonly T[],
): readonly T[] {
  return [...own.filter(({ id }) => !imported.some((one) => one.id === id)), ...imported]
}
