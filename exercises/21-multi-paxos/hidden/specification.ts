/** Drives one server of a cluster through its own ballots and those of other leaders. */
import { move, type Random } from 'splitbrain/checks'
import { BIASES, type Envelope, namesOf } from '../../shared/paxosAcceptors.ts'
import {
  type In,
  label,
  outputs,
  REACT_MS,
  type Request,
  type ServerSpecification,
  sends,
} from './messages.ts'
import { Monitor, RESEND_MS } from './monitor.ts'
import { OtherServers, type Plan } from './otherServers.ts'
import { rules } from './rules.ts'
import { singleServer } from './singleServer.ts'

const COMMAND_SETS = [['a', 'b', 'c', 'd', 'e'], ['a', 'b'], ['', 'a', 'null'], ['0', 'no-op', 'a b'], ['x']]

export const specification: ServerSpecification = {
  node: 'server',
  rules,
  sends,
  outputs,
  crashes: true,
  duplicates: true,
  waitsMs: [6, 40, 101, 250],
  restMs: 120,
  calls: 11_000,
  label,
  setup(trial, random) {
    const names = namesOf('n', random.choose([3, 3, 3, 3, 5, 5, 5, 5, 4, 4, 2, 1]))
    if (names.length === 1) return singleServer(trial, random)
    const self = random.choose(names)
    const peers = names.filter((name) => name !== self)
    const commands = random.choose(COMMAND_SETS)
    /** The time after each input. Any delay above `REACT_MS` lets the server's deadlines pass. */
    const pauseMs = random.choose([REACT_MS + 1, REACT_MS + 1, 0, 20])
    const hasLongLog = random.chance(0.02)
    const others = new OtherServers(self, peers)
    const monitor = new Monitor(trial, others)
    const { acceptors, majority } = others
    const used = new Set<number>()
    let top = random.choose([0, 0, 6, 96])
    const given: number[] = []
    let clients = 0

    const deliver = (from: string, body: In): void => {
      trial.deliver(from, body)
      if (pauseMs > 0) trial.wait(pauseMs)
    }
    /** Mostly the next ballots, which leave numbers free for ballots that begin late. */
    const freeBallots = (): number[] =>
      [top - 1, top + 1, top + 2, top + 2].filter((one) => one > 0 && !used.has(one))
    const use = (ballot: number): number => {
      used.add(ballot)
      top = Math.max(top, ballot)
      return ballot
    }
    const lead = (ballot: number): void => {
      if (!used.has(ballot)) given.push(use(ballot))
      deliver('operator', { type: 'lead', ballot })
    }
    const submit = (random: Random): void =>
      deliver(`c${++clients}`, { type: 'submit', command: random.choose(commands) })
    const grant = (request: Envelope<Request>, arrives: boolean): void => {
      const reply = others.grant(request)
      if (arrives) deliver(request[0], reply)
    }
    const playRival = (ballot: number, random: Random, plan: Plan = {}): void => {
      const [leader] = acceptors.quorumFor(ballot, 1, random.choose(['none', 'stale']), random)
      if (leader !== undefined)
        others.playBallot(leader, use(ballot), commands, random, (body) => deliver(leader, body), plan)
    }
    const current = (type: Request['type']): Envelope<Request>[] =>
      others
        .openRequests()
        .filter(([, body]) => body.type === type && body.ballot === monitor.leadership?.ballot)
    /** Lets a random group vote for some of the pending proposals, or a bare majority for all of them. */
    const playVotes = (random: Random, isDecisive = false): void => {
      const size = isDecisive ? majority - 1 : random.choose([majority - 1, majority - 1, 1, 0, peers.length])
      const voters = random.sample(peers, size)
      const pending = current('accept').filter(([name, body]) => {
        return body.type === 'accept' && voters.includes(name) && !others.proposalOf(body)!.voters.has(name)
      })
      const share = isDecisive ? 1 : random.choose([1, 1, 0.5])
      const arrivalRate = isDecisive ? 1 : random.choose([1, 1, 0.5, 0])
      for (const request of random.sample(pending, Math.ceil(pending.length * share)))
        grant(request, random.chance(arrivalRate))
    }
    const playElection = (ballot: number, random: Random, promises = majority - 1): void => {
      lead(ballot)
      if (pauseMs === 0) trial.wait(REACT_MS)
      const requests = new Map(current('prepare'))
      for (const name of acceptors.quorumFor(ballot, promises, random.choose(BIASES), random))
        if (requests.has(name)) grant([name, requests.get(name)!], true)
    }
    const playOwnBallot = (ballot: number, random: Random): void => {
      playElection(
        ballot,
        random,
        random.choose([majority - 1, majority - 1, majority - 1, peers.length, majority - 2]),
      )
      for (let i = random.choose([0, 1, 1, 2, 3]); i > 0; i--) submit(random)
      playVotes(random)
    }
    /** A candidate that gets no further, but makes the server reveal its promise and its votes. */
    const probe = (ballot: number, random: Random): void => {
      const [from, body] = [random.choose(peers), { type: 'prepare', ballot: use(ballot) } as const]
      others.messages.add(from, body)
      deliver(from, body)
    }
    const announceDecisions = (): void => {
      const decisions = others.messages.where(({ type }) => type === 'chosen')
      for (const [from, body] of decisions)
        if (body.type === 'chosen' && body.slot > monitor.applied) deliver(from, body)
    }
    /** The longer scenarios run only while the log is short, because their cost grows with it. */
    const whileShort = (): null[] => (others.lastSlot < 8 ? [null] : [])
    const arrival = (weight: number, ...types: readonly string[]) =>
      move(
        weight,
        () => others.messages.where(({ type }) => types.includes(type)),
        ([from, body]) => deliver(from, body),
      )

    return {
      identity: { self, peers, config: {} },
      moves: {
        lead: move(1, freeBallots, lead),
        leadAgain: move(0.7, () => given.slice(-2), lead),
        submit: move(3, submit),
        ownBallot: move(3, freeBallots, playOwnBallot),
        rivalBallot: move(3, freeBallots, (ballot, random) => playRival(ballot, random)),
        promise: move(
          2,
          () => current('prepare'),
          (request) => grant(request, true),
        ),
        votes: move(
          2,
          () => (current('accept').length > 0 ? [null] : []),
          (_, random) => playVotes(random),
        ),
        anyReply: move(
          2,
          () => others.openRequests(),
          (request, random) => grant(request, !random.chance(0.3)),
        ),
        prepare: arrival(1, 'prepare'),
        accept: arrival(2, 'accept'),
        chosen: arrival(2, 'chosen'),
        lateReply: arrival(2, 'promise', 'accepted'),
        candidate: move(1.5, (random) => {
          probe(top + 2, random)
          if (random.chance(0.5)) probe(top - 1, random)
        }),
        // A rival fills the slot of a pending request without the server, which only finds out afterward.
        overruled: move(2.5, whileShort, (_, random) => {
          playElection(top + 1, random)
          submit(random)
          playRival(top + 1, random, { turnout: 1, arrivalRate: 0, added: 2 })
          if (random.chance(0.3)) probe(top + 1, random)
          if (random.chance(0.5)) announceDecisions()
          if (random.chance(0.4)) return
          playElection(top + 1, random)
          playVotes(random, true)
        }),
        // The messages of the previous leader trickle in at every stage of the server's ballot.
        succession: move(2, whileShort, (_, random) => {
          const previous = top + 1
          playRival(previous, random, { turnout: 1, arrivalRate: 0, added: random.choose([2, 3]) })
          const late = others.messages.where((body) => body.type === 'chosen' || body.ballot === previous)
          const ballot = top + 1
          const stages = [
            () => lead(ballot),
            () => playElection(ballot, random),
            () => submit(random),
            () => playVotes(random),
          ]
          for (const stage of stages) {
            stage()
            for (const [from, body] of random.sample(late, random.choose([0, 1, 2]))) deliver(from, body)
            if (random.chance(0.3)) trial.wait(RESEND_MS + 1)
          }
          playVotes(random, true)
        }),
        // The server crashes right after its own vote has decided the slots that it recovered.
        briefLeadership: move(1.5, whileShort, (_, random) => {
          playRival(top + 1, random, { turnout: 0, arrivalRate: 0 })
          playElection(top + 1, random)
          playVotes(random, true)
          trial.crash()
          probe(top + 1, random)
        }),
        // The votes for one ballot arrive when the server has proposed the same slots in the next one.
        lateVotes: move(1, whileShort, (_, random) => {
          playElection(top + 1, random)
          submit(random)
          const replies = current('accept').map((request) => [request[0], others.grant(request)] as const)
          playElection(top + 1, random)
          for (const [from, reply] of replies) deliver(from, reply)
        }),
        longLog: move(
          20,
          () => (hasLongLog && others.lastSlot === 0 ? [null] : []),
          (_, random) => {
            playRival(top + 1, random, { turnout: 1, arrivalRate: 1, added: 101 })
            announceDecisions()
            probe(top + 1, random)
          },
        ),
        busyPeer: move(
          0.7,
          () => (monitor.leadership?.isBound ? others.messages.where(() => true) : []),
          ([from, body]) => {
            for (let i = 0; i < 4; i++) {
              trial.deliver(from, body)
              trial.wait(35)
            }
          },
        ),
      },
      mayRepeat: ({ body }) => body.type !== 'submit',
      received: ({ from, body }) => monitor.received(from, body),
      sent: ({ to, body, op }) => monitor.sent(to, body, op !== null),
      emitted: (output) => monitor.emitted(output),
      handled: () => monitor.handled(),
      crashed: () => monitor.crashed(),
    }
  },
}
