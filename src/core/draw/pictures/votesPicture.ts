/** Tallies the votes that a protocol declares for the steps of a run. */
import type { VoteCell, VoteKind, VoteRound, VotesPicture } from '../../base/views/statePicture.ts'
import type { Model } from '../../world/model.ts'
import type { Vote } from '../../world/pictures.ts'
import { callDeclaration, nodeStepOf, PictureProblem, type RecordedRun, violationOf } from './recordedRun.ts'

const MAX_ROUNDS = 16
/** A cell shows the strongest thing that its voter did in the round. */
const STRENGTH: Record<VoteKind, number> = { refused: 0, promised: 1, answered: 1, voted: 2, stored: 2 }

interface Tally {
  /** The round's own fields, from the first vote that gave each. */
  about: Vote
  readonly cells: Map<string, Omit<VoteCell, 'value'> & { values: Set<string> }>
  readonly promised: Set<string>
  readonly supporters: Map<string, Set<string>>
  /** The step at which each result reached its quorum. */
  readonly reached: Map<string, number>
}

export function votesPicture(run: RecordedRun): VotesPicture {
  const tallies = inOrder(talliesOf(run))
  const { names, roleOf } = run.model.cluster
  const roles = new Set(tallies.flatMap(({ cells }) => [...cells.keys()].map((node) => roleOf[node])))
  const voters = names.filter((name) => roles.has(roleOf[name]))
  const decided = tallies.filter(({ reached }) => reached.size > 0).sort((a, b) => stepOf(a) - stepOf(b))
  const violation = violationOf(run)
  const latest = violation && decided.findLast((tally) => stepOf(tally) <= violation.step)
  const conflicts = decided.filter((tally) => rivalOf(tally, decided) !== undefined)
  const wrong = conflicts[0] ?? (latest && latest.about.by === violation?.actor ? latest : undefined)
  const second = wrong ?? decided.at(-1)
  const earlier = decided.slice(0, second ? decided.indexOf(second) : 0)
  const first =
    second &&
    (rivalOf(second, earlier) ??
      earlier.findLast(({ about }) => about.subject === second.about.subject) ??
      earlier.at(-1))
  const shown = tallies.filter(
    (one, i) => i >= tallies.length - MAX_ROUNDS || one === first || one === second,
  )
  const rounds = shown.map((tally) => roundOf(tally, voters, tally === wrong || conflicts.includes(tally)))
  const compared = first && second ? [shown.indexOf(first), shown.indexOf(second)].sort((a, b) => a - b) : []
  // The overlap of two equal quorums teaches nothing, unless it failed to prevent a violation.
  const kinds = new Set(compared.map((i) => rounds[i]!.quorum.join())).size
  const pair = kinds > (wrong === undefined ? 1 : 0) ? compared : null
  return {
    shape: 'votes',
    voters,
    rounds,
    omitted: tallies.length - shown.length,
    overlap: pair && {
      rounds: pair,
      voters: voters.filter((one) => pair.every((i) => rounds[i]!.quorum.includes(one))),
    },
    violates: wrong === undefined ? null : (violation?.property ?? null),
  }
}

function talliesOf(run: RecordedRun): Tally[] {
  const { model } = run
  const { pictures, name } = model.protocol
  if (pictures?.votes === undefined) throw new PictureProblem(`${name} has no votes to show`)
  const tallies = new Map<string, Tally>()
  for (let at = 1; at <= run.moments.length; at++) {
    const step = nodeStepOf(run, at)
    if (step === null) continue
    callDeclaration(`the votes of ${step.self} at step ${at}`, () => {
      for (const vote of pictures.votes!(step)) {
        const tally = tallies.get(vote.round) ?? {
          about: vote,
          cells: new Map(),
          promised: new Set(),
          supporters: new Map(),
          reached: new Map(),
        }
        tallies.set(vote.round, tally)
        add(model, tally, vote, at, isLate(vote, tally, [...tallies.values()]))
      }
    })
  }
  return [...tallies.values()]
}

/** Returns whether a vote breaks a promise. Only numbered rounds have an order that a voter must respect. */
function isLate({ node = '', kind = 'voted' }: Vote, tally: Tally, all: readonly Tally[]): boolean {
  const ordered = inOrder(all)
  const later = ordered === all ? [] : ordered.slice(ordered.indexOf(tally) + 1)
  return kind === 'voted' && later.some(({ promised }) => promised.has(node))
}

function add(model: Model, tally: Tally, vote: Vote, step: number, isLate: boolean): void {
  const { node, kind = 'voted', value, reported, result } = vote
  tally.about = { ...vote, ...tally.about }
  if (node === undefined) return
  if (!model.cluster.names.includes(node)) throw new RangeError(`the voter "${node}" is not a node`)
  if (STRENGTH[kind] > (tally.cells.has(node) ? STRENGTH[tally.cells.get(node)!.kind] : -1))
    tally.cells.set(node, {
      ...tally.cells.get(node),
      kind,
      values: new Set(),
      ...(reported !== undefined && { reported }),
      ...(isLate && { isLate }),
    })
  if (kind === 'promised') tally.promised.add(node)
  const cell = tally.cells.get(node)!
  if (cell.kind === kind && value !== undefined) cell.values.add(value)
  if (result === undefined) return
  const { names, roleOf } = model.cluster
  const needed = tally.about.quorum ?? (names.filter((name) => roleOf[name] === roleOf[node]).length >> 1) + 1
  const groups = typeof needed === 'number' ? [{ size: needed, of: names }] : needed
  if (!groups.some(({ of }) => of.includes(node))) return
  const supporters = (tally.supporters.get(result) ?? new Set<string>()).add(node)
  tally.supporters.set(result, supporters)
  const isQuorum = groups.every(({ size, of }) => of.filter((name) => supporters.has(name)).length >= size)
  if (isQuorum && !tally.reached.has(result)) tally.reached.set(result, step)
}

/** Sorts rounds such as `ballot 2` by their number. Any others stay in the order in which they began. */
function inOrder(tallies: readonly Tally[]): readonly Tally[] {
  const parts = ({ about }: Tally) => /^(\D+)(\d+)$/.exec(about.label ?? about.round)
  const isNumbered = tallies.every((one) => parts(one) !== null && parts(one)![1] === parts(tallies[0]!)![1])
  return isNumbered ? tallies.toSorted((a, b) => Number(parts(a)![2]) - Number(parts(b)![2])) : tallies
}

function stepOf({ reached }: Tally): number {
  return Math.max(...reached.values())
}

/** Finds a round that had already established something else about the same subject. */
function rivalOf(tally: Tally, decided: readonly Tally[]): Tally | undefined {
  const { subject } = tally.about
  if (subject === undefined) return undefined
  return decided.findLast(
    (other) =>
      other.about.subject === subject &&
      stepOf(other) <= stepOf(tally) &&
      new Set([...other.reached.keys(), ...tally.reached.keys()]).size > 1,
  )
}

function roundOf(
  { about, cells, supporters, reached }: Tally,
  voters: readonly string[],
  isWrong: boolean,
): VoteRound {
  const results = [...reached.keys()]
  return {
    label: about.label ?? about.round,
    by: about.by ?? '',
    cells: voters.map((voter) => {
      if (!cells.has(voter)) return null
      const { values, ...cell } = cells.get(voter)!
      return { ...cell, value: [...values].join(', ') }
    }),
    quorum: voters.filter((voter) => results.some((result) => supporters.get(result)!.has(voter))),
    result: results.join(', ') || null,
    isWrong,
  }
}
