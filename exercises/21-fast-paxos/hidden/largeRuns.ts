/** Runs with long values, many acceptors and many ballots. */
import type { Body } from 'splitbrain/checks'
import {
  type LargeRun,
  LONG_STRINGS,
  lengthen,
  MANY,
  MANY_ITEMS,
  MANY_NODES,
  playLarge,
  repeat,
} from '../../shared/largeInputs.ts'
import { rules, specification } from './specification.ts'

const acceptorsOf = (count: number): string[] => repeat(count, (n) => `a${n}`)

function identify(acceptors: number, fast: number, classic: number) {
  return { self: 'c', peers: acceptorsOf(acceptors), config: { fast, classic } }
}

/** Delivers one vote from each of the first acceptors. Only the last vote may lead to a decision. */
function decidesOnLastVote(run: LargeRun, ballot: number, quorum: number, value: string): void {
  const vote = { type: 'accepted', ballot, value }
  run.forbid({ type: 'decide' }, rules.chosen, () =>
    run.receiveAll(acceptorsOf(quorum - 1).map((from) => [from, vote])),
  )
  run.receive(`a${quorum}`, vote).expect({ type: 'decide', value }, rules.decide)
}

/** Returns the latest ballot that has begun, with a `prepare` or directly with an `accept`. */
function awaitBallot(run: LargeRun): number {
  const findLatest = () => run.find({ type: 'prepare' }) ?? run.find({ type: 'accept' })
  for (let ms = 0; ms <= 1000 && findLatest() === undefined; ms += 10) run.wait(10)
  const latest: Body = findLatest()?.body ?? run.expect({ type: 'prepare' }, rules.retry)
  return Number(latest['ballot'])
}

/** A classic quorum has cast these `votes` in ballot 0, so that the last one may have been chosen. */
function recoversLastVote(run: LargeRun, votes: readonly string[], failedBallots = 0): void {
  const value = votes.at(-1)!
  run.forbid({ type: 'decide' }, rules.chosen, () =>
    run.receiveAll(votes.map((one, i) => [`a${i + 1}`, { type: 'accepted', ballot: 0, value: one }])),
  )
  let ballot = awaitBallot(run)
  for (let failed = 0; failed < failedBallots; failed++) {
    const next = awaitBallot(run.forget())
    if (next <= ballot) run.fail(`c began ballot ${next} after ballot ${ballot}`, rules.retry)
    ballot = next
  }
  if (run.find({ type: 'accept', ballot }) === undefined)
    run.receiveAll(votes.map((vval, i) => [`a${i + 1}`, { type: 'promise', ballot, vballot: 0, vval }]))
  run.expect({ type: 'accept', to: 'a1', ballot, value }, rules.safe)
  decidesOnLastVote(run, ballot, votes.length, value)
}

export function expectRulesAtScale(): void {
  const [a, b] = [lengthen('A'), lengthen('B')]
  const small = identify(4, 3, 3)
  playLarge(LONG_STRINGS, specification, small, (run) => decidesOnLastVote(run, 0, 3, a))
  playLarge(LONG_STRINGS, specification, small, (run) => recoversLastVote(run, [b, a, a]))
  playLarge(MANY_ITEMS, specification, small, (run) => recoversLastVote(run, ['B', 'A', 'A'], MANY))

  const [fast, classic] = [Math.ceil(0.75 * MANY_NODES), MANY_NODES / 2 + 1]
  const large = identify(MANY_NODES, fast, classic)
  playLarge(MANY_ITEMS, specification, large, (run) => decidesOnLastVote(run, 0, fast, 'A'))
  const votes = repeat(classic, (n) => (n <= MANY_NODES - fast ? 'B' : 'A'))
  playLarge(MANY_ITEMS, specification, large, (run) => recoversLastVote(run, votes))
}
