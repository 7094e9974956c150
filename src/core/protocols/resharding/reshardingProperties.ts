/** What clients may expect while their data moves. */
import { type AnyProperty, property } from '../../world/property.ts'

/** A client's acknowledged write of `row`. The reply listed the shard's rows up to that write. */
type Acked = { type: 'acked'; shard: string; row: string; rows: readonly string[] } | { type: 'done' }

const listed = (rows: readonly string[]): string => `[${rows.join(' ')}]`

export const noLostAppend = property<
  { readonly longest: { readonly [shard: string]: readonly string[] }; readonly lost: string | null },
  Acked
>({
  name: 'NoLostWrite',
  says: 'No lost write: no acknowledged row of a shard is ever lost or reordered',
  first: { longest: {}, lost: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'acked' || fold.lost !== null) return fold
    const { shard, row, rows } = seen.body
    const known = fold.longest[shard] ?? []
    if (!rows.includes(row))
      return { ...fold, lost: `${row} was acknowledged, but is not in ${listed(rows)}` }
    if (rows.some((one, i) => i < known.length && one !== known[i]))
      return {
        ...fold,
        lost: `shard ${shard} was acknowledged both as ${listed(known)} and as ${listed(rows)}`,
      }
    return rows.length > known.length ? { ...fold, longest: { ...fold.longest, [shard]: rows } } : fold
  },
  // Tokens hash the fold, so its sentence is reworded here.
  judge: {
    kind: 'always',
    broken: ({ lost }) =>
      lost?.replace(
        /^(shard \S+) was acknowledged both as (.*) and as /,
        'Lost write: one reply listed the rows of $1 as $2, and a later one as ',
      ) ?? null,
  },
})

export const appliedOnce = property<string | null, Acked>({
  name: 'AppliedOnce',
  says: 'Applied once: no reply lists the same write twice',
  first: null,
  see(twice, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'acked') return twice
    return twice ?? seen.body.rows.find((row, i, rows) => rows.indexOf(row) < i) ?? null
  },
  judge: { kind: 'always', broken: (row) => (row === null ? null : `the write ${row} was applied twice`) },
})

/** Compares the versions that the application saw acknowledged with those that the new database serves. */
export const noLostVersion = property<
  { readonly acked: number; readonly served: number | null },
  { type: 'acked' | 'serves'; version: number } | { type: 'done' }
>({
  name: 'NoLostWrite',
  says: 'No lost write: after the cutover, the new database serves no version older than an acknowledged one',
  first: { acked: 1, served: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type === 'done') return fold
    const { type, version } = seen.body
    if (type === 'acked') return { ...fold, acked: Math.max(fold.acked, version) }
    return { ...fold, served: Math.min(fold.served ?? version, version) }
  },
  judge: {
    kind: 'always',
    broken: ({ acked, served }) =>
      served !== null && served < acked
        ? `version ${acked} was acknowledged, but the new database serves version ${served}`
        : null,
  },
})

/** Requires every node with one of `roles` to emit `done`. `work` names what they do. */
export function progressOf(roles: readonly string[], work: string): AnyProperty {
  return property<{ readonly [node: string]: boolean }>({
    name: 'Progress',
    says: `Progress: ${work} eventually completes once the faults stop`,
    first: {},
    see: (done, seen) =>
      seen.kind === 'output' && seen.body.type === 'done' ? { ...done, [seen.node]: true } : done,
    judge: {
      kind: 'afterRepair',
      open: (done, { names, roleOf }) =>
        names
          .filter((node) => roles.includes(roleOf[node]!) && done[node] !== true)
          .map((node) => ({ node, what: `${node} finishes`, why: `${node} never finishes`, state: 'waits' })),
    },
  })
}
