/** The rules of the task, and the cluster in which one server is held to them. */
import { move, type Specification } from 'splitbrain/checks'
import { ElectionMonitor, electionRules } from '../../shared/raftElectionMonitor.ts'
import { drawNames, Electorate } from '../../shared/raftElectorate.ts'
import { type ElectionMessage, raftLabel, VOTE_SHAPES } from '../../shared/raftMessages.ts'

/** The monitor is shared with other exercises, so the places in this lesson are added here. */
export const rules = {
  term: { ...electionRules.term, section: 'Terms and roles', card: 'adopt the term, clear `votedFor`' },
  reply: { ...electionRules.reply, section: 'The rules of leader election' },
  vote: {
    ...electionRules.vote,
    section: 'One durable vote per term',
    card: 'refuse if `votedFor` is another candidate',
  },
  durable: {
    ...electionRules.durable,
    section: 'One durable vote per term',
    card: 'otherwise set `votedFor`',
  },
  campaign: {
    ...electionRules.campaign,
    section: 'Split votes and randomized timeouts',
    card: 'become a candidate',
  },
  timeout: {
    ...electionRules.timeout,
    section: 'Split votes and randomized timeouts',
    card: 'otherwise become the sender',
  },
  majority: {
    ...electionRules.majority,
    section: 'One durable vote per term',
    card: 'if `votes` is a majority',
  },
  heartbeat: {
    ...electionRules.heartbeat,
    section: 'Heartbeats',
    card: 'send an empty AppendEntries to all',
  },
}

export const specification: Specification<
  ElectionMessage,
  ElectionMessage,
  { type: 'elected'; term: number }
> = {
  node: 'server',
  rules,
  causes: { start: rules.durable },
  sends: { ...VOTE_SHAPES, AppendEntries: { term: 'number' }, AppendEntriesResult: { term: 'number' } },
  outputs: { elected: { term: 'number' } },
  crashes: true,
  // The electorate repeats its own messages.
  duplicates: false,
  waitsMs: [1, 20, 60],
  restMs: 330,
  calls: 20_000,
  label: raftLabel,
  setup(trial, random) {
    const [self, ...peers] = drawNames(random, [3, 3, 5, 5, 4, 2, 1, 6, 7])
    const [electionMs, heartbeatMs] = random.choose([
      [150, 50],
      [150, 50],
      [100, 20],
      [400, 170],
      [1000, 250],
    ] as const)
    const drawLast = () => {
      const lastLogTerm = random.choose([0, 1, 2, 9, 10])
      return { lastLogTerm, lastLogIndex: lastLogTerm && random.choose([1, 2, 9, 10, 100, 2_000_000]) }
    }
    const own = drawLast()
    const lasts = new Map(peers.map((peer) => [peer, random.chance(0.4) ? drawLast() : own]))
    const leaders: (readonly [peer: string, term: number])[] = []
    const monitor = new ElectionMonitor(trial, {
      self,
      peers,
      electionMs,
      heartbeatGapMs: 1.2 * heartbeatMs + 10,
      resignMs: 2 * electionMs,
      lasts: () => [own],
    })
    const electorate: Electorate = new Electorate(trial, {
      peers,
      electionMs,
      monitor,
      lastOf: (peer) => lasts.get(peer)!,
      won(peer, term, random) {
        leaders.push([peer, term])
        electorate.send(peer, { type: 'AppendEntries', term }, random.chance(0.3))
      },
      appended: (_peer, term) => ({ type: 'AppendEntriesResult', term }),
    })

    return {
      identity: { self, peers, config: { electionMs, heartbeatMs, ...own } },
      moves: {
        ...electorate.moves(),
        // A second candidate asks in a term that is already under way, often after a restart.
        rival: move(
          3,
          () => peers.filter((peer) => electorate.termOf(peer) < monitor.term),
          (peer, random) => {
            const { term } = monitor
            if (random.chance(0.6)) trial.crash()
            electorate.runFor(peer, term)
          },
        ),
        heartbeat: move(
          2,
          () => leaders,
          ([peer, term]) => electorate.send(peer, { type: 'AppendEntries', term }),
        ),
      },
      probe: (random) => electorate.probe(random),
      // The electorate records a message before it delivers it, so an interrupted one can still arrive late.
      mayInterrupt: () => true,
      started: () => monitor.started(),
      received: (input) => monitor.received(input),
      fired: () => monitor.fired(),
      sent({ to, body }) {
        monitor.sent(to, body)
        electorate.sent(to, body)
      },
      emitted: ({ term }) => monitor.elected(term),
      handled: () => monitor.handled(),
      crashed: () => monitor.crashed(),
    }
  },
}
