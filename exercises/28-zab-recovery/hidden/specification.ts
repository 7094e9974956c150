/** Drives one server through its own elections and the epochs of other leaders. */
import { type Body, type Label, labels , move, type Random } from 'splitbrain/checks'
import { HandlerDuties } from '../../shared/handlerDuties.ts'
import { waitUntil } from '../../shared/waitUntil.ts'
import { type History, idsOf, } from './history.ts'
import { LINGER_MS } from './leaderMonitor.ts'
import { type In, outputs, type ServerSpecification, sends } from './messages.ts'
import { ELECTION_MS, Monitor } from './monitor.ts'
import { OtherServers, type Peer } from './otherServers.ts'
import { rules } from './rules.ts'
import { Storage } from './storage.ts'

/** Few different commands, so that entries with different zxids often have the same one. */
const COMMANDS = ['a', 'a', 'b', '']

/** A history is shown whole, because a wrong one may end with the right zxid. */
function label(body: Body): Label {
  return [labels.zab(body), Array.isArray(body['history']) && body['history'].length > 1 && `history ${idsOf(body['history'] as History)}`].flat()
}

export const specification: ServerSpecification = {
  node: 'server',
  rules,
  sends,
  outputs,
  crashes: true,
  duplicates: true,
  waitsMs: [5, LINGER_MS + 1, 55, 450],
  restMs: 401,
  disk: 'subset',
  calls: 9000,
  label,
  setup(trial, random) {
    const names = ['n1', 'n2', 'n3', 'n4', 'n5'].slice(0, random.choose([3, 3, 5, 5, 4]))
    const self = random.choose(names)
    const peers = names.filter((name) => name !== self)
    const config = { electionMs: random.choose([200, 200, 60]), pingMs: 50 }
    const others = new OtherServers(self, peers, random.choose([0, 0, 7, 97]))
    const storage = new Storage()
    const monitor = new Monitor({
      trial,
      self,
      peers,
      config,
      storage,
      duties: new HandlerDuties(trial, self),
    })
    const { majority } = others
    /** The last message from each peer, which is the only one that a FIFO link can duplicate. */
    const lastFrom = new Map<string, In>()
    let clients = 0

    const highest = (): number => Math.max(storage.promised, ...others.peers.map(({ promised }) => promised))
    const namesWhere = (matches: (peer: Peer) => boolean) => () =>
      others.peers.filter(matches).map(({ name }) => name)
    /** Delivers or loses the next `count` messages from a peer. */
    const flush = (peer: Peer, random: Random, lossRate = 0, count = peer.outbox.length): void => {
      for (const body of peer.outbox.slice(0, count)) {
        if (!random.chance(lossRate)) trial.deliver(peer.name, body)
        // If the move is interrupted, this message and the later ones stay in flight.
        peer.outbox.shift()
      }
    }
    const exchange = (peer: Peer, random: Random, lossRate = 0): void => {
      others.drain(peer, random, lossRate)
      flush(peer, random, lossRate)
    }
    /** Loses the messages from a peer that are still in flight, and delivers a new one at once. */
    const overtake = (peer: Peer, body: Peer['outbox'][number]): void => {
      peer.outbox.length = 0
      trial.deliver(peer.name, body)
    }
    const submit = (random: Random): void =>
      void trial.deliver(`c${++clients}`, { type: 'submit', command: random.choose(COMMANDS) })
    const commands = (random: Random, { history }: Peer): string[] => {
      // Long histories make every step slow.
      if (history.length > 14 && !random.chance(0.2)) return []
      const count = history.length < 4 && random.chance(0.04) ? 10 : random.choose([1, 1, 0, 2, 3])
      return Array.from({ length: count }, () => random.choose(COMMANDS))
    }
    /** A peer starts an election, sometimes for an epoch that another candidate or leader already has. */
    const campaign = (peer: Peer, random: Random, arrives: boolean): void => {
      peer.promise(Math.max(peer.promised + 1, highest() + random.choose([1, 1, 1, 0, 0, -1])))
      const body = { type: 'newEpoch', epoch: peer.promised } as const
      if (arrives) overtake(peer, body)
      else peer.outbox.push(body)
    }
    const probe = (random: Random): void => campaign(random.choose(others.peers), random, true)
    const awaitElection = (stepMs: number, meanwhile?: () => void): void => {
      const before = monitor.leader
      waitUntil(
        trial,
        () => monitor.leader !== null && monitor.leader !== before,
        { limitMs: ELECTION_MS, stepMs },
        meanwhile,
      )
    }

    /** Lets a model lead an epoch. If it `isHidden`, its messages to the server stay in flight. */
    const playRival = (random: Random, isHidden = false): void => {
      const leader = others.sample(random, 1, () => true)[0]!
      campaign(leader, random, !isHidden && random.chance(0.4))
      const promise = leader.inbox.find(({ type, epoch }) => type === 'ackEpoch' && epoch === leader.promised)
      if (!others.elect(leader, promise?.type === 'ackEpoch' && random.chance(0.6) ? promise : null, random))
        return
      if (!isHidden && random.chance(0.5)) overtake(leader, leader.outbox.at(-1)!)
      others.replicate(leader, commands(random, leader), random.choose([0, 0, 1, majority - 1]), random)
      if (!isHidden && random.chance(0.5)) flush(leader, random, random.choose([0, 0, 0.3]))
    }
    /** Makes the server reveal what it stores, often after a crash. */
    const inspect = (random: Random): void => {
      if (random.chance(0.4)) trial.crash()
      probe(random)
    }
    /** Lets the peers promise the server's next epoch, and leaves their replies in flight. */
    const playCandidacy = (random: Random): void => {
      for (let attempt = 0; attempt < 2; attempt++) {
        awaitElection(10)
        for (const peer of others.peers) {
          peer.outbox.length = 0
          peer.inbox.splice(0, peer.inbox.length - 1)
          others.drain(peer, random, 0)
        }
        const refusers = others.peers.filter(({ outbox }) => outbox[0]?.type === 'refused')
        if (refusers.length === 0) return
        for (const peer of refusers) flush(peer, random)
      }
    }
    const promisers = (): Peer[] =>
      others.peers.filter(
        ({ outbox: [next] }) =>
          next?.type === 'ackEpoch' && next.epoch === monitor.leader?.epoch && !monitor.leader.isLeading,
      )
    const playOwnEpoch = (random: Random): void => {
      const voters = random.sample(others.peers, random.choose([majority - 1, majority - 1, peers.length, 1]))
      // The first attempt often only teaches the server the current epoch.
      for (let attempt = 0; attempt < 2 && (attempt === 0 || !monitor.leader?.isLeading); attempt++) {
        awaitElection(10)
        for (const peer of voters) {
          peer.outbox.length = 0
          peer.inbox.splice(0, peer.inbox.length - 1)
          exchange(peer, random)
        }
        if (!monitor.leader?.isLeading) trial.wait(LINGER_MS + 1)
      }
      if (random.chance(0.5)) for (const peer of voters) exchange(peer, random)
      for (let i = random.choose([0, 1, 1, 2]); i > 0; i--) submit(random)
      for (const peer of random.sample(others.peers, random.choose([0, 1, majority - 1])))
        exchange(peer, random)
    }

    return {
      identity: { self, peers, config },
      moves: {
        submit: move(1.5, submit),
        probe: move(2, probe),
        rivalEpoch: move(3, (random) => playRival(random)),
        // The server logs entries that nobody else gets, and the next leader puts others in their place.
        overruled: move(2, (random) => {
          playCandidacy(random)
          for (const peer of others.peers) flush(peer, random)
          if (!monitor.leader?.isLeading) trial.wait(LINGER_MS + 1)
          if (random.chance(0.5)) for (const peer of others.peers) exchange(peer, random)
          for (let i = random.choose([1, 2]); i > 0; i--) submit(random)
          for (const peer of others.peers) peer.inbox.length = 0
          playRival(random, true)
        }),
        laggingCandidate: move(2, (random) => {
          playRival(random, true)
          playCandidacy(random)
        }),
        // The next two moves begin with an installation, because a crash usually hits the first handler of a move.
        catchUp: move(
          10,
          namesWhere(({ leadership, promised }) => leadership !== null && promised > storage.promised),
          (name, random) => {
            const leader = others.named(name)
            overtake(leader, { type: 'newLeader', epoch: leader.promised, history: leader.history })
            inspect(random)
          },
        ),
        win: move(
          12,
          () => (promisers().length > 0 ? [null] : []),
          (_, random) => {
            for (const peer of random.sample(promisers(), majority - 1)) flush(peer, random)
            inspect(random)
          },
        ),
        ownEpoch: move(2, playOwnEpoch),
        timeout: move(0.7, () => awaitElection(10)),
        rivalWork: move(
          2,
          namesWhere(({ leadership }) => leadership !== null),
          (name, random) => {
            const leader = others.named(name)
            others.drain(leader, random, 0)
            if (leader.leadership === null) return
            if (random.chance(0.7))
              others.replicate(leader, commands(random, leader), random.choose([0, 1, majority - 1]), random)
            others.ping(leader)
            flush(leader, random, random.choose([0, 0, 0.4]))
          },
        ),
        // The server missed some proposals, so the leader sends the whole history. What it stores is checked at once.
        resync: move(
          2,
          namesWhere(({ leadership }) => leadership !== null),
          (name, random) => {
            const leader = others.named(name)
            others.replicate(leader, commands(random, leader), 0, random)
            overtake(leader, { type: 'newLeader', epoch: leader.promised, history: leader.history })
            if (random.chance(0.6)) inspect(random)
          },
        ),
        exchange: move(
          3,
          namesWhere(({ inbox }) => inbox.length > 0),
          (name, random) => exchange(others.named(name), random, random.choose([0, 0, 0.4])),
        ),
        delayReplies: move(
          1.5,
          namesWhere(({ inbox }) => inbox.length > 0),
          (name, random) => others.drain(others.named(name), random, 0),
        ),
        deliverOne: move(
          3,
          namesWhere(({ outbox }) => outbox.length > 0),
          (name, random) => flush(others.named(name), random, 0, 1),
        ),
        // A refusal names a distant epoch. Before the server's next election, it hears of one that isn't as high.
        outbid: move(1, (random) => {
          const [far, near] = random.sample(others.peers, 2) as [Peer, Peer]
          far.promise(highest() + 5)
          awaitElection(10)
          exchange(far, random)
          near.promise(Math.max(near.promised, storage.promised) + 1)
          const epoch = near.promised
          const leads = random.chance(0.5) && others.elect(near, null, random)
          overtake(near, leads ? near.outbox.at(-1)! : { type: 'newEpoch', epoch })
          awaitElection(10)
        }),
        // A message of any type from an older epoch keeps arriving, whatever the server's role.
        echo: move(
          1.5,
          () => [...lastFrom].filter(([, body]) => 'epoch' in body && body.epoch < storage.promised),
          ([from, body]) => awaitElection(config.electionMs - 10, () => trial.deliver(from, body)),
        ),
        deposedLeader: move(
          0.7,
          namesWhere(({ leadership, promised }) => leadership !== null && promised < storage.promised),
          (name, random) => {
            const leader = others.named(name)
            const { promised: epoch, history, leadership } = leader
            const body = random.choose([
              { type: 'newLeader', epoch, history },
              { type: 'ping', epoch, length: history.length, committed: leadership!.committed },
            ] as const)
            awaitElection(config.electionMs - 10, () => overtake(leader, body))
          },
        ),
      },
      started: () => monitor.started(),
      mayRepeat: ({ from, body }) => lastFrom.get(from) === body,
      mayInterrupt: () => true,
      received({ from, body }) {
        if (body.type !== 'submit') lastFrom.set(from, body)
        monitor.received(from, body)
      },
      fired: () => monitor.beforeHandler(),
      sent({ to, body }) {
        monitor.sent(to, body)
        if (body.type !== 'submit_ok' && body.type !== 'error' && peers.includes(to))
          others.named(to).inbox.push(body)
      },
      emitted: (output) => monitor.emitted(output),
      handled: () => monitor.handled(),
      crashed: () => monitor.crashed(),
    }
  },
}
