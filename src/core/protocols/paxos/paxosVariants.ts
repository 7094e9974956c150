/** Faulty variants of the protocols in the Paxos family. */
import type { RuleOverride } from '../../world/model.ts'
import { type DefineOverride, overrideOf } from '../shared/overrideOf.ts'
import { multiPaxos } from './multiPaxos.ts'
import type { PaxosRules } from './paxos.ts'
import { paxos } from './paxos.ts'
import { paxosDuel } from './paxosDuel.ts'
import { paxosLamport } from './paxosLamport.ts'
import { paxosRegister } from './paxosRegister.ts'

const of = overrideOf(paxos)
const multi = overrideOf(multiPaxos)
const lamport = overrideOf(paxosLamport)

const onePromise = (of: DefineOverride<Pick<PaxosRules, 'quorum'>>) =>
  of('quorum', 'alone', 'one promise is enough', (n, phase) => (phase === 1 ? 1 : Math.floor(n / 2) + 1))

const ownValue = (of: DefineOverride<Pick<PaxosRules, 'chooseValue'>>) =>
  of('chooseValue', 'own', 'a proposer always proposes its own value', (_votes, own) => own)

const lowestBallot = (of: DefineOverride<Pick<PaxosRules, 'chooseValue'>>) =>
  of(
    'chooseValue',
    'lowest-ballot',
    'a proposer chooses the value of the lowest ballot that has a vote',
    (votes, own) =>
      votes.length === 0
        ? own
        : votes.reduce((best, vote) => (vote.vballot < best.vballot ? vote : best)).vval,
  )

const alwaysAccept = (of: DefineOverride<Pick<PaxosRules, 'mayAccept'>>) =>
  of('mayAccept', 'always', 'an acceptor votes for every proposal, ignoring its promise', () => true)

/** The variants that `paxos` and `paxos-lamport` share. */
const commonVariants = (of: DefineOverride<PaxosRules>): readonly RuleOverride[] => [
  of('quorum', 'half', 'half of the acceptors are enough, so two quorums may have no member in common', (n) =>
    Math.ceil(n / 2),
  ),
  onePromise(of),
  of.safe(
    'quorum',
    'flexible',
    'a majority must promise, but only half of the acceptors must vote (safe: the quorums still intersect)',
    (n, phase) => (phase === 1 ? Math.floor(n / 2) + 1 : Math.ceil(n / 2)),
  ),
  of(
    'chooseValue',
    'largest',
    'a proposer chooses the largest value that has a vote',
    (votes, own) =>
      votes.reduce((best, { vval }) => (best === null || vval > best ? vval : best), null as string | null) ??
      own,
  ),
  lowestBallot(of),
  of(
    'chooseValue',
    'any',
    'a proposer chooses the first value that it hears of',
    (votes, own) => votes[0]?.vval ?? own,
  ),
  of('chooseValue', 'most-frequent', 'a proposer chooses the value with the most votes', (votes, own) => {
    const count = (value: string) => votes.filter(({ vval }) => vval === value).length
    return (
      votes.reduce<string | null>(
        (best, { vval }) => (best === null || count(vval) > count(best) ? vval : best),
        null,
      ) ?? own
    )
  }),
  ownValue(of),
  of(
    'report',
    'promised',
    'a promise reports the promised ballot instead of the ballot of the vote',
    (a) => ({
      vballot: a.promised,
      vval: a.vval,
    }),
  ),
  of.safe(
    'mayAccept',
    'equal',
    'an acceptor votes only in the ballot that it has promised (safe, but Paxos can get stuck)',
    (ballot, promised) => ballot === promised,
  ),
  of(
    'mayAccept',
    'higher',
    'an acceptor votes only in a ballot above the promised one, so it never votes',
    (ballot, promised) => ballot > promised,
  ),
  alwaysAccept(of),
]

const paxosOnlyVariants: readonly RuleOverride[] = [
  ...(['ballot', 'promise', 'vote'] as const).map((unsynced) =>
    of('force', `not-${unsynced}`, `a ${unsynced} is sent before it is on disk`, (disk, what) => {
      if (what !== unsynced) disk.sync()
    }),
  ),
  of(
    'mayPromise',
    'always',
    'an acceptor grants every prepare request, even one below its promise',
    () => true,
  ),
  of.safe(
    'mayPromise',
    'higher',
    'an acceptor ignores a repeated prepare request (safe, but a lost promise is never resent)',
    (ballot, promised) => ballot > promised,
  ),
  of('quorum', 'one-vote', 'a majority must promise, but one vote is enough', (n, phase) =>
    phase === 1 ? Math.floor(n / 2) + 1 : 1,
  ),
  of(
    'tally',
    'by-value',
    'votes for the same value count together, even in different ballots',
    (_ballot, value) => value,
  ),
]

/** The variants specific to the Multi-Paxos log. */
const logVariants: readonly RuleOverride[] = [
  multi('coversLaterSlots', 'never', 'a leader runs phase 1 again for each slot', () => false),
  multi(
    'nextToApply',
    'past-holes',
    'a server applies a chosen command even if an earlier slot is undecided',
    (applied, chosen) => Math.min(...chosen.filter((slot) => slot > applied)),
  ),
  multi(
    'mayAcknowledge',
    'same-text',
    "a deposed leader acknowledges its client if another leader's command has the same text",
    (submitted, chosen) => submitted === chosen,
  ),
]

export const paxosVariants: readonly RuleOverride[] = [
  ...paxosOnlyVariants,
  ...commonVariants(of),
  ...commonVariants(lamport),
  of('ballot', 'shared', 'every proposer starts with ballot 0', (n) => n),
  of('ballot', 'same', 'a proposer retries with the same ballot', (_n, rank) => rank),
  of('force', 'never', 'promises, votes and ballots are never synced to disk', () => {}),
  onePromise(multi),
  ownValue(multi),
  alwaysAccept(multi),
  lowestBallot(multi),
  ...logVariants,
  overrideOf(paxosDuel)('mayRetry', 'never', 'a preempted proposer never retries', () => false),
  overrideOf(paxosRegister)(
    'mayRead',
    'always',
    'every server serves reads from its local state',
    () => true,
  ),
  lamport('mayPropose', 'again', 'a ballot may propose several values', () => true),
  lamport('survives', 'vote-only', 'an acceptor forgets its promise in a crash', (a) => ({
    ...a,
    promised: a.vballot,
  })),
  lamport('survives', 'promise-only', 'an acceptor forgets its vote in a crash', (a) => ({
    promised: a.promised,
    vballot: -1,
    vval: null,
  })),
  of(
    'chooseValue',
    'own-if-split',
    'a proposer proposes its own value if the reported votes are for different values',
    (votes, own) => (new Set(votes.map(({ vval }) => vval)).size === 1 ? votes[0]!.vval : own),
  ),
]
