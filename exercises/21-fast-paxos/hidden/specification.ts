/** The rules of the task, and a monitor that holds the coordinator to them among correct acceptors. */
import { move, type Random, type Specification } from 'splitbrain/checks'
import { HandlerDuties } from '../../shared/handlerDuties.ts'
import { BIASES, namesOf } from '../../shared/paxosAcceptors.ts'
import {
  Evidence,
  label,
  quoted,
  RemoteAcceptors,
  type Reply,
  type Request,
  VALUE_SETS,
} from '../../shared/singleDecree.ts'
import { waitUntil } from '../../shared/waitUntil.ts'

export const rules = {
  decide: {
    says: "When a value gets enough votes in your latest ballot, which is 0 at first, call `ctx.output({ type: 'decide', value })` from that handler.",
    hint: 'Ballot 0 needs ctx.config.fast votes and every other ballot ctx.config.classic. Count each ballot and value separately.',
    section: 'Fast quorums',
    card: 'decide a value that has a fast quorum',
  },
  chosen: {
    says: 'Decide only a value that you know to be chosen.',
    hint: 'Count distinct acceptors for each pair of ballot and value. Votes from different ballots never add up.',
    section: 'Fast quorums',
    card: 'decide a value that has a fast quorum',
  },
  early: {
    says: 'Begin no ballot before you have received a vote.',
    hint: 'A prepare ends the fast ballot, so arm the timer when the first vote arrives, not in start.',
    section: 'Fast Paxos',
  },
  retry: {
    says: 'From the first vote until you decide, begin a higher ballot at least once a second.',
    hint: 'Arm the timer at the first vote and with every ballot, and cap any backoff. If messages rearm or disarm it, it may never fire.',
    section: 'Collisions and coordinated recovery',
    card: 'run phase 1',
  },
  rest: {
    says: 'After deciding, begin no further ballot.',
    hint: 'Disarm the timer when you decide, and make sure that no later message arms it again or starts a ballot.',
    section: 'Collisions and coordinated recovery',
  },
  prepare: {
    says: 'Begin a ballot by sending `prepare` to all acceptors.',
    hint: 'Use ctx.broadcast, with an integer ballot of 1 or more.',
    section: 'Collisions and coordinated recovery',
    card: 'run phase 1',
  },
  accept: {
    says: 'As soon as `ctx.config.classic` acceptors have promised your latest ballot, send `accept` to all acceptors from that handler, and not before.',
    hint: 'Count distinct acceptors, only for this ballot, including those that report no vote. If none reports one, use a value from an earlier accepted, which may be "".',
    section: 'Collisions and coordinated recovery',
  },
  oneValue: {
    says: 'Propose only one value in each ballot.',
    hint: 'Once you have sent accept, ignore further promises for that ballot.',
    section: 'Collisions and coordinated recovery',
  },
  safe: {
    says: 'Never propose a value if, for all you know, a different one has been or could still be chosen in an earlier ballot.',
    hint: "Wait for a classic quorum of distinct promises for this ballot, and look only at the highest vballot. If that is 0, any acceptor that hasn't replied may have voted for any value.",
    section: 'Collisions and coordinated recovery',
  },
  seen: {
    says: 'Propose only a value for which you have seen a vote, in an `accepted` or in a `promise`.',
    hint: 'The promises may all report no vote, so remember a value from an accepted, exactly as it arrived.',
    section: 'Collisions and coordinated recovery',
  },
}

const RETRY_MS = 1000
const RETRY = 'begin a higher ballot'

export const specification: Specification<Reply, Request, { type: 'decide'; value: string }> = {
  node: 'coordinator',
  rules,
  sends: { prepare: { ballot: 'number' }, accept: { ballot: 'number', value: 'string' } },
  outputs: { decide: { value: 'string' } },
  crashes: false,
  duplicates: true,
  waitsMs: [10, 200, 450, 3500],
  restMs: RETRY_MS + 1,
  calls: 24_000,
  label,
  setup(trial, random) {
    const peers = namesOf('a', random.choose([4, 5, 5, 5, 3, 6, 7, 7, 11]))
    const size = peers.length
    const classic = Math.min(size, (size >> 1) + random.choose([1, 1, 1, 1, 2, 3]))
    const fast = Math.min(size, ((2 * size - classic) >> 1) + random.choose([1, 1, 1, 2]))
    const values = random.sample(random.choose(VALUE_SETS), random.choose([2, 2, 3]))
    /** In some runs, an acceptor's first or previous reply of the same type arrives again after each new one. */
    const echoAt = random.choose([null, null, null, null, 0, -2])
    const remote: RemoteAcceptors = new RemoteAcceptors(peers, (from, reply) => {
      trial.deliver(from, reply)
      if (echoAt === null) return
      const old = remote.replies.where(({ type }, name) => name === from && type === reply.type).at(echoAt)
      if (old !== undefined && old[1].ballot < reply.ballot) trial.deliver(...old)
    })
    const duties = new HandlerDuties(trial, 'c')
    const evidence = new Evidence()
    const proposed = new Map<number, string>()
    /** The acceptors whose `accepted` for the latest ballot has arrived, with their values. */
    const voters = new Map<string, string>()
    let latest = 0
    let isDecided = false

    const quorumOf = (ballot: number): number => (ballot === 0 ? fast : classic)
    const hasSkipped = (name: string, ballot: number): boolean =>
      [...evidence.promises].some(
        ([promised, by]) => promised > ballot && by.has(name) && (by.get(name)!.vballot ?? -1) < ballot,
      )
    /** Returns whether the evidence leaves a quorum for a value possible. Null stands for a value never seen. */
    const couldBeChosen = (ballot: number, value: string | null): boolean =>
      peers.filter((name) => {
        const vote = evidence.votes.get(ballot)?.get(name)
        return vote === undefined ? !hasSkipped(name, ballot) : vote === value
      }).length >= quorumOf(ballot)
    /** Describes a different value that could be chosen, or returns null if the proposal is safe. */
    const conflictOf = (ballot: number, value: string): string | null => {
      for (const [other, rival] of [...proposed].sort(([a], [b]) => b - a)) {
        // An earlier proposal of the same value has already ruled out the ballots below it.
        if (other < ballot && rival === value) return null
        const isPossible = other < ballot ? couldBeChosen(other, rival) : couldBeChosen(ballot, value)
        if (rival !== value && isPossible) return `${quoted(rival)} could be chosen in ballot ${other}`
      }
      const rival = [...evidence.values, null].find((one) => one !== value && couldBeChosen(0, one))
      if (rival === undefined) return null
      return `${rival === null ? 'another value' : quoted(rival)} could be chosen in ballot 0`
    }
    const begin = ({ type, ballot }: Request): void => {
      trial.must(
        evidence.values.size > 0,
        rules.early,
        `c began ballot ${ballot} before any vote had arrived`,
      )
      trial.must(!isDecided, rules.rest, `c began ballot ${ballot} after it had decided`)
      duties.done(`send accept, although ${classic} acceptors have promised ballot ${latest}`)
      latest = ballot
      voters.clear()
      trial.done(RETRY)
      trial.owes(RETRY, rules.retry, RETRY_MS)
      if (type === 'prepare')
        for (const to of peers) duties.add(`send prepare ${ballot} to ${to}`, rules.prepare)
    }
    const propose = (ballot: number, value: string): void => {
      const did = `c proposed ${quoted(value)} in ballot ${ballot}`
      const earlier = proposed.get(ballot) ?? value
      trial.must(
        earlier === value,
        rules.oneValue,
        `${did}, where it had already proposed ${quoted(earlier)}`,
      )
      if (proposed.has(ballot)) return
      const promises = evidence.promisesFor(ballot).length
      const isPrepared =
        remote.requests.where((body) => body.type === 'prepare' && body.ballot === ballot).length > 0
      trial.must(
        !isPrepared || promises >= classic,
        rules.accept,
        `${did} with ${promises} of the ${classic} promises that it needs`,
      )
      trial.must(evidence.values.has(value), rules.seen, `${did}, but has seen no vote for it`)
      const conflict = conflictOf(ballot, value)
      trial.must(conflict === null, rules.safe, `${did}, but for all it knows, ${conflict}`)
      proposed.set(ballot, value)
      duties.done(`send accept, although ${classic} acceptors have promised ballot ${ballot}`)
      for (const to of peers) duties.add(`send accept ${ballot} to ${to}`, rules.accept)
    }

    const undecided = (): string[] =>
      remote.acceptors.openTo(0).filter((name) => remote.acceptors.votesOf(name).length === 0)
    const vote = (name: string, value: string, arrives: boolean): void =>
      remote.handle([name, { type: 'accept', ballot: 0, value }], arrives)
    /** One value gets about a fast quorum, or too few votes to matter. Most votes are delayed. */
    const playFastBallot = (random: Random): void => {
      const [favorite, ...others] = random.sample(values, values.length)
      const share = random.choose([fast, fast - 1, size >> 1, size >> 1, 1])
      const [turnout, arrivalRate] = [random.choose([1, 1, 0.6, 0.1]), random.choose([0, 0.3, 1])]
      const names = random.sample(undecided(), size)
      for (const [i, name] of names.entries())
        if (i < share || random.chance(turnout))
          vote(name, i < share ? favorite! : random.choose(others), random.chance(arrivalRate))
      if (evidence.values.size === 0 && names.length > 0)
        trial.deliver(...random.choose(remote.replies.where(() => true)))
    }
    const awaitBallot = (stepMs: number, meanwhile?: () => void): void => {
      const before = latest
      const isOver = () => latest > before || isDecided || evidence.values.size === 0
      waitUntil(trial, isOver, { limitMs: RETRY_MS, stepMs }, meanwhile)
    }
    const untilDecided = () => (isDecided ? [] : [null])

    return {
      identity: { self: 'c', peers, config: { fast, classic } },
      moves: {
        ...remote.moves(() => latest),
        vote: move(1, undecided, (name, random) => vote(name, random.choose(values), !random.chance(0.3))),
        fastBallot: move(
          6,
          () => (undecided().length > 0 ? [null] : []),
          (_, random) => playFastBallot(random),
        ),
        classicBallot: move(5, untilDecided, (_, random) => {
          if (evidence.values.size === 0) playFastBallot(random)
          awaitBallot(50)
          const promises = random.choose([classic, classic, size, classic - 1])
          const votes = random.choose([1, 1, 0, classic - 1, classic])
          remote.playBallot(random, latest, { promises, votes, bias: random.choose(BIASES) })
        }),
        conflictingBallots: move(
          5,
          () => (proposed.size < 2 ? untilDecided() : []),
          (_, random) => {
            if (evidence.values.size === 0) playFastBallot(random)
            // Sometimes the conflict is between ballots 9 and 10.
            if (random.chance(0.4)) for (let i = latest; i < 8; i++) awaitBallot(50)
            for (const bias of ['stale', 'stale', 'informed'] as const) {
              awaitBallot(50)
              remote.playBallot(random, latest, { promises: classic, votes: 1, bias })
            }
          },
        ),
        busyAcceptor: move(
          0.7,
          () => remote.replies.where(() => true),
          ([from, reply]) => awaitBallot(90, () => trial.deliver(from, reply)),
        ),
      },
      // An acceptor's reply is recorded before it is delivered, so an interrupted one is merely late.
      mayInterrupt: () => true,
      received({ from, body }) {
        evidence.add(from, body)
        if (isDecided) return
        trial.owes(RETRY, rules.retry, RETRY_MS)
        if (body.ballot !== latest) return
        if (body.type === 'accepted') {
          const votes = [...voters.set(from, body.value).values()].filter((value) => value === body.value)
          if (votes.length >= quorumOf(latest))
            duties.add('decide, although a quorum has voted for one value', rules.decide)
        } else if (!proposed.has(latest) && evidence.promisesFor(latest).length >= classic)
          duties.add(
            `send accept, although ${classic} acceptors have promised ballot ${latest}`,
            rules.accept,
          )
      },
      sent({ to, body }) {
        const { type, ballot } = body
        trial.must(
          Number.isInteger(ballot) && ballot > 0,
          rules.prepare,
          `c sent ${type} for ballot ${ballot}`,
        )
        if (ballot > latest) begin(body)
        if (type === 'accept') propose(ballot, body.value)
        duties.done(`send ${type} ${ballot} to ${to}`)
        if (peers.includes(to)) remote.requests.add(to, body)
      },
      emitted({ value }) {
        const happened = (): string =>
          `c decided ${quoted(value)} with votes from at most ${evidence.mostVotesFor(value)} of ${peers.length} acceptors in any one ballot; a fast quorum is ${quorumOf(0)}, and a classic one ${classic}`
        trial.must(evidence.provesChosen(value, quorumOf), rules.chosen, happened)
        isDecided = true
        trial.done(RETRY)
        duties.done('decide, although a quorum has voted for one value')
        duties.done(`send accept, although ${classic} acceptors have promised ballot ${latest}`)
      },
      handled: () => duties.verify(),
    }
  },
}
