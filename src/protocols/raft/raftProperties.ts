/** The five guarantees of Raft (Figure 3 of the paper), judged by what servers announce. */
import { canonicalText, type Json } from '../../base/canonical.ts'
import {
  entriesOf,
  findEntry,
  type GrowingRecord,
  growingRecord,
  lookUp,
  withValue,
} from '../../base/growingRecord.ts'
import { type AnyProperty, property } from '../../world/property.ts'

/*
 * Servers announce:
 *
 * - `elected { term, log, after }`: `log` has the terms of the entries. `after` is the number of entries in the snapshot, if any.
 * - `append { index, term, before, command }`: `before` is the term of the previous entry.
 * - `truncate { index, term }`: `term` is the current term of the server.
 * - `commit { index, term, by }`: the leader of term `by` has counted a majority.
 * - `apply { index, term, command }`: without `term` if the entries have none.
 *
 * They may announce the same again after a restart.
 */

/** Two commands are the same if their texts are. */
function commandText(command: Json | undefined): string {
  return typeof command === 'object' ? canonicalText(command) : String(command)
}

type Leaders = { readonly leaders: { readonly [term: string]: string }; readonly wrong: string | null }

/** At most one leader can be elected in a given term (5.2). */
export const electionSafety = property<Leaders>({
  name: 'ElectionSafety',
  says: 'Election safety: at most one leader is elected in a term',
  first: { leaders: {}, wrong: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'elected' || fold.wrong !== null) return fold
    const term = String(seen.body['term'])
    const other = fold.leaders[term]
    if (other === undefined) return { ...fold, leaders: { ...fold.leaders, [term]: seen.node } }
    return other === seen.node
      ? fold
      : { ...fold, wrong: `two leaders in term ${term}: ${other} and ${seen.node}` }
  },
  judge: { kind: 'always', broken: (fold) => fold.wrong },
})

type Entries = {
  /** By `entry INDEX of term TERM`. */
  readonly entries: GrowingRecord<string>
  readonly wrong: string | null
}

/**
 * If two logs have an entry with the same index and term, they are equal up to that entry (5.3). It is enough to compare one step:
 * entries with the same index and term must have the same command, and the same term before them.
 */
export const logMatching = property<Entries>({
  name: 'LogMatching',
  says: 'Log matching: logs that agree on the term of an entry agree on everything up to it',
  first: { entries: growingRecord(), wrong: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'append' || fold.wrong !== null) return fold
    const { index, term, before, command } = seen.body
    const key = `entry ${String(index)} of term ${String(term)}`
    const entry = `${commandText(command)}, after one of term ${String(before)}`
    const known = lookUp(fold.entries, key)
    if (known === undefined) return { ...fold, entries: withValue(fold.entries, key, entry) }
    return known === entry
      ? fold
      : { ...fold, wrong: `${key} is ${known} in one log; in that of ${seen.node} it is ${entry}` }
  },
  judge: { kind: 'always', broken: (fold) => fold.wrong },
})

/** A leader never overwrites or deletes entries in its log (5.3). */
export const leaderAppendOnly = property<Leaders>({
  name: 'LeaderAppendOnly',
  says: 'Leader append-only: a leader never deletes an entry of its own log',
  first: { leaders: {}, wrong: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || fold.wrong !== null) return fold
    const { node, body } = seen
    if (body.type === 'elected')
      return { ...fold, leaders: { ...fold.leaders, [node]: String(body['term']) } }
    if (body.type !== 'truncate' || fold.leaders[node] !== String(body['term'])) return fold
    return {
      ...fold,
      wrong: `${node} leads term ${String(body['term'])} and deleted its log from entry ${String(body['index'])} on`,
    }
  },
  judge: { kind: 'always', broken: (fold) => fold.wrong },
})

type Completeness = {
  /** The lowest term in which each entry was committed, by `index term`. */
  readonly committed: GrowingRecord<number>
  /** For each term, the log of its leader at the election: the terms of the entries after the snapshot. */
  readonly leaders: { readonly [term: string]: { readonly after: number; readonly log: readonly number[] } }
}

/** An entry committed in a term is in the logs of the leaders of all higher terms (5.4). */
export const leaderCompleteness = property<Completeness>({
  name: 'LeaderCompleteness',
  says: 'Leader completeness: what was committed in a term is in the log of every later leader',
  first: { committed: growingRecord(), leaders: {} },
  see(fold, seen) {
    if (seen.kind !== 'output') return fold
    const { body } = seen
    if (body.type === 'elected') {
      const term = String(body['term'])
      if (fold.leaders[term] !== undefined) return fold
      const log = body['log'] as readonly number[]
      return { ...fold, leaders: { ...fold.leaders, [term]: { after: Number(body['after'] ?? 0), log } } }
    }
    if (body.type !== 'commit') return fold
    const key = `${String(body['index'])} ${String(body['term'])}`
    const by = Number(body['by'])
    return (lookUp(fold.committed, key) ?? Number.POSITIVE_INFINITY) <= by
      ? fold
      : { ...fold, committed: withValue(fold.committed, key, by) }
  },
  judge: {
    kind: 'always',
    broken({ committed, leaders }) {
      // Mostly one leader commits everything, and nobody is elected after it.
      const terms = Object.keys(leaders).map(Number)
      if (findEntry(committed, (by) => terms.some((term) => term > by)) === undefined) return null
      for (const [key, by] of entriesOf(committed))
        for (const [leader, { after, log }] of Object.entries(leaders)) {
          const [index = 0, term = 0] = key.split(' ').map(Number)
          // The entries in a snapshot were applied, and StateMachineSafety judges them.
          if (Number(leader) > by && index > after && log[index - after - 1] !== term)
            return `entry ${index} of term ${term} was committed in term ${by}, but the leader of term ${leader} does not have it`
        }
      return null
    },
  },
})

type Applied = {
  /** The command at each index. */
  readonly applied: GrowingRecord<string>
  readonly wrong: string | null
}

/** If a server has applied an entry at an index, no other ever applies a different one there (5.4.3). */
export const stateMachineSafety = property<Applied>({
  name: 'StateMachineSafety',
  says: 'State machine safety: no two servers apply different commands at the same index',
  first: { applied: growingRecord(), wrong: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'apply' || fold.wrong !== null) return fold
    const index = String(seen.body['index'])
    const { command, term } = seen.body
    const entry = `${commandText(command)}${term === undefined ? '' : ` of term ${String(term)}`}`
    const known = lookUp(fold.applied, index)
    if (known === undefined) return { ...fold, applied: withValue(fold.applied, index, entry) }
    return known === entry
      ? fold
      : { ...fold, wrong: `at index ${index} ${known} had been applied, and ${seen.node} applied ${entry}` }
  },
  judge: { kind: 'always', broken: (fold) => fold.wrong },
})

/** `electionEnds` breaks after this many terms in a row without a leader. */
const LEADERLESS_TERMS = 10

/**
 * Servers must announce `stands { term }` when they become candidates. Use it with simulate and fuzz: in explore any timer may fire
 * at any time, so there are always runs in which no election ends.
 */
export const electionEnds = property<{ readonly since: number; readonly wrong: string | null }>({
  name: 'ElectionEnds',
  says: `Election ends: there are never ${LEADERLESS_TERMS} terms in a row without a leader`,
  first: { since: 0, wrong: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || fold.wrong !== null) return fold
    const term = Number(seen.body['term'])
    if (seen.body.type === 'elected') return { ...fold, since: Math.max(fold.since, term) }
    return seen.body.type === 'stands' && term - fold.since >= LEADERLESS_TERMS
      ? {
          ...fold,
          wrong: `${seen.node} is a candidate in term ${term}, and the ${term - 1 - fold.since} terms before had no leader`,
        }
      : fold
  },
  judge: { kind: 'always', broken: (fold) => fold.wrong },
})

/**
 * Nobody takes the leader's place unless a server crashes. Raft keeps this promise only while a majority can hear the
 * leader, so judge it in such runs. Timers have to keep to their times, so use it with simulate and fuzz; in
 * explore any timer may fire at any time.
 */
export const steadyLeader = property<{ readonly leader: string | null; readonly wrong: string | null }>({
  name: 'SteadyLeader',
  says: 'Steady leader: once somebody leads, nobody else is elected until a server crashes',
  first: { leader: null, wrong: null },
  see(fold, seen) {
    if (seen.kind === 'disturbance' && seen.what === 'crash') return { ...fold, leader: null }
    if (seen.kind !== 'output' || seen.body.type !== 'elected' || fold.wrong !== null) return fold
    const { node, body } = seen
    return fold.leader === null
      ? { ...fold, leader: node }
      : { ...fold, wrong: `${node} was elected in term ${String(body['term'])}, though ${fold.leader} led` }
  },
  judge: { kind: 'always', broken: (fold) => fold.wrong },
})

/** For runs without crashes. Servers must announce `deposed { term }` when they stop leading. */
export const deposedLearns = property<Leading>({
  name: 'DeposedLearns',
  says: 'Deposed learns: in the end nobody believes that it leads a term of the past',
  first: { latest: 0, leading: {} },
  see(fold, seen) {
    if (seen.kind !== 'output') return fold
    const { [seen.node]: before, ...others } = fold.leading
    if (seen.body.type === 'elected') {
      const term = Number(seen.body['term'])
      return { latest: Math.max(fold.latest, term), leading: { ...others, [seen.node]: term } }
    }
    const isOver = seen.body.type === 'deposed' || seen.body.type === 'resigned'
    return isOver && before !== undefined ? { ...fold, leading: others } : fold
  },
  judge: {
    kind: 'eventually',
    met: ({ latest, leading }) => Object.values(leading).every((term) => term === latest),
    why: 'a leader of the past never learns that its term is over',
  },
})

type Leading = { readonly latest: number; readonly leading: { readonly [node: string]: number } }

export const raftSafety: readonly AnyProperty[] = [
  electionSafety,
  logMatching,
  leaderAppendOnly,
  leaderCompleteness,
  stateMachineSafety,
]
