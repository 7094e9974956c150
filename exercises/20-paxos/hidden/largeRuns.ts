/** Runs with long values, large ballots, and many ballots, clients and acceptors. */
import { message } from '../../shared/bulkRun.ts'
import {
  EDGES,
  LARGE_NUMBERS,
  type LargeRun,
  LONG_STRINGS,
  lengthen,
  MANY,
  MANY_ITEMS,
  MANY_NODES,
  playLarge,
  repeat,
} from '../../shared/largeInputs.ts'
import { type Start, withMany } from '../../shared/largeSizes.ts'
import { acceptorRules, acceptorSpecification } from './acceptorSpecification.ts'
import { proposerSpecification, proposerRules as rules } from './proposerSpecification.ts'

const ACCEPTOR = { self: 'a1', peers: ['p1', 'p2'], config: {} }
const PROPOSER = { self: 'p1', peers: ['a1', 'a2', 'a3'], config: { proposers: 12, rank: 0 } }

function remembersItsVote(run: LargeRun, ballot: number, value: string): void {
  run.receive('p1', { type: 'accept', ballot, value })
  run.expect({ type: 'accepted', to: 'p2', ballot, value }, acceptorRules.vote)
  run.restart().receive('p2', { type: 'prepare', ballot: ballot + 1 })
  run.expect({ type: 'promise', ballot: ballot + 1, vballot: ballot, vval: value }, acceptorRules.report)
  run.forbid({ type: 'accepted' }, acceptorRules.keep, () =>
    run.restart().receive('p1', { type: 'accept', ballot, value }),
  )
}

function awaitBallot(run: LargeRun): number {
  return run.waitFor({ type: 'prepare' }, 3010).expect<{ ballot: number }>({ type: 'prepare' }, rules.retry)
    .ballot
}

/** Completes a ballot in which the voters report no earlier vote. The last of them makes the majority. */
function completeBallot(run: LargeRun, ballot: number, voters: readonly string[], value: string): void {
  const promise = { type: 'promise', ballot, vballot: null, vval: null }
  const [last, others] = [voters.at(-1)!, voters.slice(0, -1)]
  run.forbid({ type: 'accept' }, rules.accept, () => run.receiveAll(others.map((from) => [from, promise])))
  run.receive(last, promise).expect({ type: 'accept', to: last, ballot, value }, rules.accept)
  const vote = { type: 'accepted', ballot, value }
  run.forbid({ type: 'decide' }, rules.chosen, () => run.receiveAll(others.map((from) => [from, vote])))
  run.receive(last, vote).expect({ type: 'decide', value }, rules.decide)
}

function adoptsALongVote(run: LargeRun): void {
  const earlier = awaitBallot(run.receive('ann', { type: 'propose', value: lengthen('A') }))
  let ballot = earlier
  while (ballot <= earlier + 1) ballot = awaitHigherBallot(run, ballot)
  const value = lengthen('B')
  run.receive('a1', { type: 'promise', ballot, vballot: null, vval: null })
  run.receive('a2', { type: 'promise', ballot, vballot: earlier + 1, vval: value })
  run.expect({ type: 'accept', ballot, value }, rules.value)
}

function awaitHigherBallot(run: LargeRun, previous: number): number {
  const ballot = awaitBallot(run.forget())
  return ballot > previous
    ? ballot
    : run.fail(`p1 began ballot ${ballot} after ballot ${previous}`, rules.retry)
}

function outlastsManyBallots(run: LargeRun): void {
  const propose = { type: 'propose', value: 'A' }
  let ballot = awaitBallot(run.receive('ann', propose))
  const used = new Set([ballot])
  while (used.size < MANY) {
    ballot = awaitHigherBallot(run, ballot)
    used.add(ballot)
  }
  const rivals = repeat(MANY, (n) => n).filter((one) => !used.has(one))
  run.receive('a1', {
    type: 'promise',
    ballot,
    vballot: rivals.findLast((one) => one < 1000) ?? 0,
    vval: 'B',
  })
  run.receive('a2', { type: 'promise', ballot, vballot: rivals.find((one) => one > 1024) ?? 1, vval: 'C' })
  run.expect({ type: 'accept', ballot, value: 'C' }, rules.value)
  const next = awaitBallot(run.restart().receive('ann', propose))
  if (used.has(next)) run.fail(`p1 began ballot ${next} again after a crash`, rules.fresh)
}

/** The first of these requests starts a ballot, whose responses arrive only after all of them. */
function answersEveryClient(start: Start, clients: readonly string[]): void {
  const run = start({ role: 'proposer', ...PROPOSER })
  run.respond = ({ body: { type, ballot, value } }) => {
    if (type === 'prepare') return { type: 'promise', ballot: ballot!, vballot: null, vval: null }
    return type === 'accept' ? { type: 'accepted', ballot: ballot!, value: value! } : null
  }
  run.receiveAll(clients.map((from) => message(from, 'p1', { type: 'propose', value: 'A' })))
  run.expect(clients.map((to) => message('p1', to, { type: 'propose_ok', value: 'A' })), 5000)
}

export function expectRulesAtScale(): void {
  playLarge(LONG_STRINGS, acceptorSpecification, ACCEPTOR, (run) => {
    remembersItsVote(run, 1, lengthen('A'))
    remembersItsVote(run, 3, lengthen('B'))
  })
  playLarge(LARGE_NUMBERS, acceptorSpecification, ACCEPTOR, (run) => {
    for (const ballot of EDGES) remembersItsVote(run, ballot, `v${ballot}`)
  })
  playLarge(LONG_STRINGS, proposerSpecification, PROPOSER, (run) => {
    const value = lengthen('A')
    completeBallot(run, awaitBallot(run.receive('ann', { type: 'propose', value })), ['a1', 'a2'], value)
    run.expect({ type: 'propose_ok', to: 'ann', value }, rules.reply)
  })
  playLarge(LONG_STRINGS, proposerSpecification, PROPOSER, adoptsALongVote)
  playLarge(MANY_ITEMS, proposerSpecification, PROPOSER, outlastsManyBallots)

  const peers = repeat(MANY_NODES, (n) => `a${n}`)
  playLarge(MANY_ITEMS, proposerSpecification, { ...PROPOSER, peers }, (run) => {
    const ballot = awaitBallot(run.receive('ann', { type: 'propose', value: 'A' }))
    completeBallot(run, ballot, peers.slice(MANY_NODES / 2 - 1), 'A')
  })
  withMany('every waiting client gets the chosen value', answersEveryClient)
}
