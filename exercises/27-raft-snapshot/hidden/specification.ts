/** Drives one server through its own snapshots and those of its leaders, with a crash after any effect. */
import { answer, type Json, type Message, move, type Random, type Specification } from 'splitbrain/checks'
import { type Logged, RaftCluster, sendsOf } from '../../shared/raftCluster.ts'
import { raftLabel, VOTE_SHAPES } from '../../shared/raftMessages.ts'
import { CALM_MS, Progress } from './progress.ts'
import { rules } from './rules.ts'
import { ELECTION_MS, SnapshotMonitor } from './snapshotMonitor.ts'

const KEYS = ['x', '', 'constructor', 'x y', '10']
const ODD_VALUES: readonly Json[] = [0, false, '', null, [1], { a: 1 }]

/** Returns the specification. It depends on the answer, whose snapshots the peers have to understand. */
export function specification(): Specification {
  const { server } = answer('server')
  return {
    node: 'server',
    rules,
    sends: {
      ...sendsOf(server),
      ...VOTE_SHAPES,
      AppendEntriesResult: { term: 'number', success: 'boolean', index: 'number' },
      peek_ok: {},
      read_ok: {},
    },
    outputs: { elected: { term: 'number' }, apply: { index: 'number', term: 'number', command: 'string' } },
    crashes: true,
    duplicates: true,
    disk: 'subset',
    waitsMs: [],
    restMs: 1,
    calls: 6000,
    label: raftLabel,
    setup(trial, random) {
      const names = ['n1', 'n2', 'n3', 'n4', 'n5'].slice(0, random.choose([3, 3, 3, 3, 4, 4, 5, 5, 5, 1, 2]))
      const [self, peers] = ['n1', names.slice(1)]
      // These two configurations differ by one server, so any sequence of changes between them is safe.
      const all = random.sample(names, names.length)
      const configurations = names.length > 3 ? [all, all.filter((name) => name !== names.at(-1))] : [all]
      const [members, mostEntries] = [random.choose([all, ...configurations]), random.choose([1, 2, 2, 3, 4])]
      const identity = {
        self,
        peers,
        config: { electionMs: ELECTION_MS, heartbeatMs: 50, mostEntries, members },
      }
      const keys = random.sample(KEYS, 2)
      const monitor = new SnapshotMonitor(trial, self, members)
      const cluster = new RaftCluster(trial, server, identity, {
        sent: (packet) => monitor.sent(packet),
        emitted: (name, output) => monitor.emitted(name, output),
      })
      const progress = new Progress(trial, cluster, monitor, mostEntries)
      const requests: Message[] = []

      function peek(): void {
        for (const key of keys) trial.deliver('eve', { type: 'peek', key })
      }

      /** A client tries the server under test first, and then retries at the leader. */
      function submit(random: Random): void {
        const key = random.choose(keys)
        const value = random.chance(0.2) ? random.choose(ODD_VALUES) : `v${requests.length + 1}`
        const body = random.chance(0.15) ? { type: 'read', key } : { type: 'write', key, value }
        requests.push(cluster.request(random.choose(['ann', 'bob', 'ann2']), self, body))
        retry(requests.at(-1)!)
      }

      function retry(request: Message): void {
        const { leader } = cluster
        if (leader !== null && leader !== self) cluster.deliver({ ...request, to: leader })
      }

      /** Requests overlap, so a log usually has entries after the last applied one. */
      function work(group: readonly string[], count: number, random: Random): void {
        for (let i = 0; i < count; i++) {
          submit(random)
          cluster.exchange(group, random.choose([2, 1, 1, 0]))
        }
      }

      /** Retries some requests, which must change nothing even if only a snapshot has their sessions. */
      function repeat(some: readonly Message[]): void {
        for (const request of some) {
          retry(request)
          cluster.exchange(names, 2)
          peek()
        }
      }

      /** More than ten other clients write between some requests and their retries. */
      function crowd(random: Random): void {
        const leader = cluster.led(random)
        if (leader === null) return
        work(names, 3, random)
        for (let i = 1; i <= 11; i++) {
          cluster.request(`c${i}@${leader}`, leader, { type: 'write', key: keys[i % 2]!, value: i })
          if (i % 4 === 0) cluster.exchange(names, 2)
        }
        cluster.exchange(names, 2)
        cluster.restart(self)
        cluster.led(random)
        repeat(requests.slice(-3))
      }

      function changeMembers(random: Random): void {
        const { leader } = cluster
        if (leader !== null && configurations.length > 1)
          cluster.request(`admin@${leader}`, leader, {
            type: 'members',
            members: random.choose(configurations),
          })
      }

      function inspect(random: Random): void {
        if (random.chance(0.4)) trial.crash()
        probe(random)
      }

      /** Looks at the server's state, at the entries that it has acknowledged, and at its idea of the members. */
      function probe(random: Random): void {
        peek()
        const { acknowledged } = monitor
        const prevLogTerm = acknowledged && monitor.termIn(acknowledged.term, acknowledged.index)
        if (acknowledged && prevLogTerm) {
          const { leader, term, index: prevLogIndex } = acknowledged
          trial.deliver(leader, {
            type: 'AppendEntries',
            term,
            prevLogIndex,
            prevLogTerm,
            entries: [],
            leaderCommit: 0,
          })
        }
        if (random.chance(0.3) && cluster.leader !== self) trial.wait(300)
      }

      /**
       * The cluster goes on without one follower or its leader, which then gets a snapshot. A second follower may be
       * left behind too, and the first server may be elected before that one returns.
       */
      function fallBehind(random: Random): void {
        const leader = cluster.led(random)
        if (leader === null || peers.length < 2) return
        const away = random.choose([self, self, self, random.choose(peers)])
        const followers = names.filter((name) => name !== away && name !== leader)
        const straggler = monitor.members.length === 5 && random.chance(0.7) ? random.choose(followers) : null
        const rest = names.filter((name) => name !== away && name !== straggler)
        // The first server then has a snapshot of its own that is already too old for the second.
        if (straggler !== null && random.chance(0.7)) work([away, ...rest], mostEntries + 2, random)
        if (away === leader) {
          work([], random.choose([0, 2, mostEntries + 5]), random)
          if (random.chance(0.3)) changeMembers(random)
          cluster.elect(rest)
        }
        if (random.chance(0.3)) changeMembers(random)
        for (let i = random.integer(1, mostEntries + 2); i >= 0; i--) {
          submit(random)
          cluster.exchange(rest, 3)
        }
        if (random.chance(0.3)) changeMembers(random)
        submit(random)
        if (straggler !== null && straggler !== self && random.chance(0.4))
          progress.expectCatchUp([away, ...rest])
        const from = cluster.history.length
        const hasReplied = (): boolean =>
          cluster.history.slice(from).some((one) => one.from === away && one.body['success'] === true)
        cluster.exchange([cluster.leader ?? away, away], 6, hasReplied)
        const snapshot = snapshots().at(-1)
        if (snapshot && away === self && random.chance(0.15)) resend(snapshot)
        if (random.chance(straggler === null ? 0.15 : 0.6)) {
          cluster.elect([away, ...rest])
          progress.expectCatchUp(names)
        }
        inspect(random)
        if (random.chance(0.3)) repeat(requests.slice(-5, -2))
        if (random.chance(0.15)) settle(random)
      }

      function snapshots(): Logged[] {
        return cluster.history.filter(({ to, body }) => to === self && body.type === 'InstallSnapshot')
      }

      /** The server hears nothing but one snapshot, which postpones its election only if the sender still leads. */
      function resend(snapshot: Logged): void {
        const [first, { disturbedAt }] = [cluster.history.length, cluster]
        for (let i = 0; i < 3; i++) {
          cluster.deliver(snapshot)
          trial.wait(110)
        }
        const isIdle = cluster.history
          .slice(first)
          .every(({ body }) => body.type === 'AppendEntriesResult' && Number(body['term']) > snapshot.era)
        trial.must(
          !isIdle || cluster.history.length === first || cluster.disturbedAt !== disturbedAt,
          rules.follow,
          `${self} started no election, although it heard only from a deposed leader for 330 ms`,
        )
      }

      /** The followers have to catch up without new writes, and then to compact their logs like the leader. */
      function settle(random: Random): void {
        if (cluster.led(random) !== null && progress.expectCatchUp(names))
          progress.expectCompaction(() => submit(random))
      }

      /** On a working network, the server has to catch up and every log has to be short. */
      function heal(random: Random): void {
        if (cluster.led(random) === null) return
        const since = trial.now
        const goal = monitor.committed.length
        const isCalm = (): boolean => trial.now - Math.max(since, cluster.disturbedAt) > CALM_MS
        const isDone = (): boolean => monitor.applied >= goal || isCalm()
        // A server that applies a new entry has caught up. Each attempt may arrive as part of a snapshot instead.
        for (let i = 0; i < 16 && !isDone(); i++) {
          submit(random)
          cluster.run(names, 80, isDone)
          peek()
        }
        const isLed = cluster.leader !== null && monitor.committed.length > goal + 3
        trial.must(
          monitor.applied >= goal || !isCalm() || !isLed,
          rules.catchUp,
          `the network has worked for a second, but ${self} has not reached entry ${goal}`,
        )
        progress.expectShortLog(cluster.leader ?? self)
      }

      return {
        identity,
        moves: cluster.moves({
          work: move(5, (random) => {
            cluster.led(random)
            work(cluster.group(random), random.integer(1, 4), random)
          }),
          retry: move(
            3,
            () => requests.map((_, i) => i),
            (i) => {
              retry(requests[i]!)
              cluster.run(names, 70)
              peek()
            },
          ),
          members: move(1, changeMembers),
          inspect: move(3, inspect),
          fallBehind: move(4, fallBehind),
          crowd: move(0.3, crowd),
          heal: move(1, heal),
          settle: move(0.5, settle),
          resend: move(
            1,
            () => snapshots().map((_, i) => i),
            (i) => resend(snapshots()[i]!),
          ),
        }),
        probe,
        mayRepeat: () => !cluster.isOver,
        mayInterrupt: (from) => cluster.mayInterrupt(from),
        received: ({ from, body }) => monitor.received(from, body),
        sent: (message) => cluster.sent({ from: self, ...message }),
        emitted: (output) => cluster.emitted(self, output),
        handled: () => monitor.handled(),
        crashed() {
          cluster.crashed(self)
          monitor.restarted()
        },
      }
    },
  }
}
