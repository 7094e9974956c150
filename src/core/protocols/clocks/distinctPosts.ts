/** The properties of a broadcast identify each post by its text, so the texts must be distinct. */
import type { Value } from '../../base/canonical.ts'
import type { Protocol } from '../../world/model.ts'
import type { AnyProperty } from '../../world/property.ts'

/** The workload of random runs, which names each post after its author and its number. */
export const drawPosts: NonNullable<Protocol['load']> = (random, { names }, forMs) =>
  Array.from({ length: random.integer(1, 3) }, (_, i) => {
    const to = random.choose(names)
    const body = { type: 'write', text: `${to}-${i + 1}` }
    return { atMs: random.integer(0, Math.floor(forMs)), client: `client${i + 1}`, to, body }
  })

/** Makes an invariant give up once a text is written again. Its fold is then replaced by that text. */
export function requireDistinctTexts<Fold extends Value>(
  invariant: AnyProperty,
  listWritten: (fold: Fold) => readonly string[],
): AnyProperty {
  const { judge } = invariant
  if (judge.kind !== 'always') return invariant
  return {
    ...invariant,
    see(fold, seen, cluster) {
      if (typeof fold === 'string') return fold
      const text = seen.kind === 'output' && seen.body.type === 'wrote' ? String(seen.body['text']) : null
      return text !== null && listWritten(fold as Fold).includes(text)
        ? text
        : invariant.see(fold, seen, cluster)
    },
    judge: {
      kind: 'always',
      broken: (fold, cluster) => (typeof fold === 'string' ? null : judge.broken(fold, cluster)),
      undecided: (fold) =>
        typeof fold === 'string' ? `the text ${fold} was posted twice; give each post its own` : null,
    },
  }
}
