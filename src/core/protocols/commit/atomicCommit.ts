/**
 * The atomic commitment properties AC1 to AC5 and NonBlocking (Bernstein, Hadzilacos & Goodman, Concurrency
 * Control and Recovery, section 7.3).
 *
 * A protocol must emit `{ type: 'vote', tx, yes }` and `{ type: 'decide', tx, decision }`. The participants
 * are the nodes that vote.
 */
import {
  entriesOf,
  findEntry,
  type GrowingRecord,
  growingRecord,
  lookUp,
  withValue,
} from '../../base/growingRecord.ts'
import type { Body } from '../../node/node.ts'
import {
  type AnyProperty,
  type Cluster,
  type Obligation,
  type Observation,
  property,
} from '../../world/property.ts'

export type Decision = 'commit' | 'abort'

type Vote = { readonly node: string; readonly tx: string; readonly yes: boolean }
type Decide = { readonly node: string; readonly tx: string; readonly decision: Decision }

/** Returns the diagram label for a vote, a decision or an effect, or null for any other message. */
export function commitLabel(body: Body): string | null {
  if (body.type === 'decide') return String(body['decision'])
  if (body.type === 'vote') return body['yes'] === true ? 'vote yes' : 'vote no'
  if (body.type === 'effect') return Number(body['times']) > 1 ? `applied ${String(body['times'])} times` : ''
  return null
}

/** Requires a commit in at least one run, because AC1 holds trivially if no process ever decides. */
export const someCommit: AnyProperty = property<boolean>({
  name: 'SomeCommit',
  says: 'Some commit: a transaction can commit',
  first: false,
  see: (fold, seen) =>
    fold || (seen.kind === 'output' && seen.body.type === 'decide' && seen.body['decision'] === 'commit'),
  judge: { kind: 'sometimes', shown: (fold) => fold },
})

/** Returns AC1 to AC5 and NonBlocking for a protocol whose participants have the given role. */
export function atomicCommit(participantRole = 'participant'): readonly AnyProperty[] {
  return [
    agreement,
    stability,
    commitValidity(participantRole),
    nonTriviality(participantRole),
    termination,
    nonBlocking,
  ]
}

/** AC1: no two processes reach different decisions on a transaction, even if one of them later crashes. */
export const agreement = property<GrowingRecord<readonly string[]>>({
  name: 'AC1',
  says: 'Agreement: everyone reaches the same decision',
  first: growingRecord(),
  see(fold, seen) {
    const decide = decisionOf(seen)
    return decide === null ? fold : addTo(fold, decide.tx, decide.decision)
  },
  judge: {
    kind: 'always',
    broken(fold) {
      const conflict = findEntry(fold, (decisions) => decisions.length > 1)
      return conflict === undefined
        ? null
        : `${conflict[0]} was committed by one process and aborted by another`
    },
  },
})

/** AC2: a process never reverses its decision, even after a restart. */
export const stability = property<GrowingRecord<readonly string[]>>({
  name: 'AC2',
  says: 'Stability: nobody reverses a decision, even after a restart',
  first: growingRecord(),
  see(fold, seen) {
    const decide = decisionOf(seen)
    if (decide === null) return fold
    const key = `${decide.node} on ${decide.tx}`
    const known = lookUp(fold, key) ?? []
    return known.includes(decide.decision) ? fold : withValue(fold, key, [...known, decide.decision])
  },
  judge: {
    kind: 'always',
    broken(fold) {
      const [key, decisions] = findEntry(fold, (all) => all.length > 1) ?? []
      return decisions === undefined ? null : `${key}: first ${decisions[0]}, later ${decisions[1]}`
    },
  },
})

/** AC3: a transaction commits only after every participant has voted Yes. */
function commitValidity(role: string): AnyProperty {
  return property<GrowingRecord<{ readonly yes: readonly string[]; readonly early: string | null }>>({
    name: 'AC3',
    says: 'Commit validity: a transaction commits only if everyone voted yes',
    first: growingRecord(),
    see(fold, seen, cluster) {
      const vote = voteOf(seen)
      if (vote?.yes) {
        const entry = lookUp(fold, vote.tx) ?? { yes: [], early: null }
        return entry.yes.includes(vote.node)
          ? fold
          : withValue(fold, vote.tx, { ...entry, yes: [...entry.yes, vote.node].sort() })
      }
      const decide = decisionOf(seen)
      if (decide?.decision !== 'commit') return fold
      const entry = lookUp(fold, decide.tx) ?? { yes: [], early: null }
      const missing = participants(cluster, role).filter((name) => !entry.yes.includes(name))
      if (missing.length === 0 || entry.early !== null) return fold
      const early = `${decide.node} committed ${decide.tx}, but ${missing.join(' and ')} had not voted Yes`
      return withValue(fold, decide.tx, { ...entry, early })
    },
    judge: {
      kind: 'always',
      broken: (fold) => findEntry(fold, (entry) => entry.early !== null)?.[1].early ?? null,
    },
  })
}

type Undisturbed = {
  /** Whether a fault has occurred, after which the property no longer applies. */
  readonly excused: boolean
  /** The nodes that voted Yes, by transaction. */
  readonly yes: GrowingRecord<readonly string[]>
  /** The nodes that committed, by transaction. */
  readonly committed: GrowingRecord<readonly string[]>
}

const UNDISTURBED: Undisturbed = {
  excused: false,
  yes: growingRecord(),
  committed: growingRecord(),
}
const EXCUSED: Undisturbed = { ...UNDISTURBED, excused: true }

/**
 * AC4: if all participants vote Yes and there is no crash, message loss, partition or timeout, then they all
 * commit.
 */
function nonTriviality(role: string): AnyProperty {
  return property<Undisturbed>({
    name: 'AC4',
    says: 'Non-triviality: if nothing fails and everyone votes yes, everyone commits',
    first: UNDISTURBED,
    see(fold, seen) {
      if (fold.excused || (seen.kind === 'disturbance' && seen.what !== 'duplicate')) return EXCUSED
      const vote = voteOf(seen)
      if (vote?.yes) return { ...fold, yes: addTo(fold.yes, vote.tx, vote.node) }
      const decide = decisionOf(seen)
      return decide?.decision === 'commit'
        ? { ...fold, committed: addTo(fold.committed, decide.tx, decide.node) }
        : fold
    },
    judge: {
      kind: 'atRest',
      excused: (fold) => fold.excused,
      broken(fold, cluster) {
        if (fold.excused) return null
        const all = participants(cluster, role)
        for (const [tx, yes] of entriesOf(fold.yes)) {
          const missing = all.filter((name) => !lookUp(fold.committed, tx)?.includes(name))
          if (yes.length === all.length && missing.length > 0)
            return `nothing went wrong and all voted Yes on ${tx}, but ${missing.join(' and ')} did not commit`
        }
        return null
      },
    },
  })
}

type Undecided = GrowingRecord<{ readonly [node: string]: 'voted' | 'decided' }>

/**
 * Tracks the processes that have voted but not decided. A process that emits `stop` doesn't have to decide.
 */
const voters = {
  first: growingRecord() as Undecided,
  see(fold: Undecided, seen: Observation): Undecided {
    const vote = voteOf(seen)
    if (vote !== null && lookUp(fold, vote.tx)?.[vote.node] === undefined)
      return withValue(fold, vote.tx, { ...lookUp(fold, vote.tx), [vote.node]: 'voted' })
    if (seen.kind === 'output' && seen.body.type === 'stop') return releaseNode(fold, seen.node)
    const decide = decisionOf(seen)
    return decide === null
      ? fold
      : withValue(fold, decide.tx, { ...lookUp(fold, decide.tx), [decide.node]: 'decided' })
  },
  open(fold: Undecided, cluster: Cluster, why: (node: string, tx: string) => string): Obligation[] {
    return entriesOf(fold).flatMap(([tx, entry]) =>
      cluster.names
        .filter((node) => entry[node] === 'voted')
        .map((node) => ({ node, what: `${node} decides ${tx}`, why: why(node, tx), state: 'in doubt' })),
    )
  },
}

function releaseNode(fold: Undecided, node: string): Undecided {
  return entriesOf(fold)
    .filter(([, entry]) => entry[node] === 'voted')
    .reduce((released, [tx, entry]) => withValue(released, tx, { ...entry, [node]: 'decided' }), fold)
}

/** AC5: once all failures are repaired and no new ones occur, every process that voted eventually decides. */
export const termination = property<Undecided>({
  name: 'AC5',
  says: 'Termination: once all failures are repaired, everyone who voted decides',
  first: voters.first,
  see: voters.see,
  judge: {
    kind: 'afterRepair',
    open: (fold, cluster) =>
      voters.open(
        fold,
        cluster,
        (node, tx) => `everything was repaired, and still ${node} can never decide ${tx}`,
      ),
  },
})

/**
 * NonBlocking: an operational process that has voted can decide without waiting for a failure to be repaired.
 */
export const nonBlocking = property<Undecided>({
  name: 'NonBlocking',
  says: 'Non-blocking: a running node that has voted can decide without waiting for a repair',
  first: voters.first,
  see: voters.see,
  judge: {
    kind: 'nonBlocking',
    open: (fold, cluster) =>
      voters.open(
        fold,
        cluster,
        (node, tx) => `${node} voted on ${tx} and is in doubt: it cannot decide until a failure is repaired`,
      ),
  },
})

function participants(cluster: Cluster, role: string): string[] {
  return cluster.names.filter((name) => cluster.roleOf[name] === role)
}

function addTo(
  record: GrowingRecord<readonly string[]>,
  key: string,
  item: string,
): GrowingRecord<readonly string[]> {
  const known = lookUp(record, key) ?? []
  return known.includes(item) ? record : withValue(record, key, [...known, item].sort())
}

function voteOf(seen: Observation): Vote | null {
  if (seen.kind !== 'output' || seen.body.type !== 'vote') return null
  return { node: seen.node, tx: String(seen.body['tx']), yes: seen.body['yes'] === true }
}

function decisionOf(seen: Observation): Decide | null {
  if (seen.kind !== 'output' || seen.body.type !== 'decide') return null
  return {
    node: seen.node,
    tx: String(seen.body['tx']),
    decision: seen.body['decision'] === 'commit' ? 'commit' : 'abort',
  }
}
