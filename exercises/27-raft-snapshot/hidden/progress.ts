/** Runs a cluster on a working network, and checks that its followers catch up and compact their logs. */
import { canonicalText, type Trial } from 'splitbrain/checks'
import type { Packet } from '../../shared/nodeCopy.ts'
import { HOP_MS, type Logged, type RaftCluster } from '../../shared/raftCluster.ts'
import { rules } from './rules.ts'
import { ELECTION_MS, type SnapshotMonitor } from './snapshotMonitor.ts'

export const CALM_MS = 1000

/** An `InstallSnapshot` that the leader of the term `era` has sent on a working network. */
type SentSnapshot = { readonly to: string; readonly era: number; readonly atMs: number }

export class Progress {
  constructor(
    private readonly trial: Trial,
    private readonly cluster: RaftCluster,
    private readonly monitor: SnapshotMonitor,
    private readonly mostEntries: number,
  ) {}

  /**
   * Requires every member in a group to acknowledge the committed entries, and returns whether they have. No client
   * writes meanwhile, because a new snapshot would replace a faulty one.
   */
  expectCatchUp(group: readonly string[]): boolean {
    const { trial, cluster, monitor } = this
    const [since, goal] = [trial.now, monitor.committed.length - 1]
    const caughtUp = new Set<string>()
    const contacts = new Map<string, number>()
    const snapshots: SentSnapshot[] = []
    for (let ms = 0; ms < 1.3 * CALM_MS; ms += HOP_MS) {
      const name = monitor.members.find(
        (one) => group.includes(one) && one !== cluster.leader && !caughtUp.has(one),
      )
      if (name === undefined) return true
      const isLed = cluster.leader !== null && group.includes(cluster.leader)
      trial.must(
        !isLed || trial.now - Math.max(since, cluster.disturbedAt) <= CALM_MS,
        rules.catchUp,
        `the network has worked for a second, but ${name} has not reached entry ${goal}`,
      )
      const [first, { leader, era }] = [cluster.history.length, cluster]
      cluster.run(group, HOP_MS)
      const sent = cluster.history.slice(first)
      for (const { from, body } of sent)
        if (body['success'] === true && Number(body['index']) >= goal) caughtUp.add(from)
      this.expectContact(name, sent, contacts)
      this.expectFollowing(sent, snapshots)
      for (const { from, to, body } of sent)
        if (
          from === leader &&
          body.type === 'InstallSnapshot' &&
          [from, to].every((one) => group.includes(one))
        )
          snapshots.push({ to, era, atMs: trial.now })
    }
    return false
  }

  /** Requires a short log on a peer that has all entries of the leader and knows its commit index. */
  expectShortLog(name: string): void {
    const { trial, cluster, monitor, mostEntries } = this
    const stored = [...(cluster.copies.get(name)?.logs.values() ?? [])]
      .flat()
      .filter((record) => canonicalText(record).includes('"command"')).length
    trial.must(
      stored <= mostEntries + (monitor.unapplied.get(cluster.leader ?? name) ?? stored) + 1,
      rules.compact,
      `${name}, which runs your code too, has ${stored} entries on its disk, although mostEntries is ${mostEntries}`,
    )
  }

  /** Writes more entries than a log may keep while no message is lost. Then every member's log has to be short. */
  expectCompaction(write: () => void): void {
    const { cluster, monitor } = this
    const { names, disturbedAt } = cluster
    const before = monitor.committed.length
    for (let i = 0; i < this.mostEntries + 2; i++) {
      write()
      cluster.exchange(names, 4)
    }
    cluster.run(names, 70)
    const isWritten = monitor.committed.length >= before + this.mostEntries + 2
    if (!isWritten || !this.expectCatchUp(names) || cluster.disturbedAt !== disturbedAt) return
    for (const name of monitor.members) this.expectShortLog(name)
  }

  /** Fails if a server starts an election although a snapshot has just reached it. That election would hide the fault. */
  private expectFollowing(sent: readonly Logged[], snapshots: readonly SentSnapshot[]): void {
    const { now } = this.trial
    for (const { from, body } of sent.filter(({ body }) => body.type === 'RequestVote')) {
      const heard = snapshots.findLast(
        ({ to, era, atMs }) => to === from && Number(body['term']) <= era + 1 && now - atMs > HOP_MS,
      )
      const waited = Math.round(now - (heard?.atMs ?? Number.NEGATIVE_INFINITY))
      this.trial.must(
        waited >= ELECTION_MS - 2 * HOP_MS,
        rules.follow,
        `${from} started an election only ${waited} ms after an InstallSnapshot from its leader`,
      )
    }
  }

  /**
   * Fails if a leader keeps sending to others, but not to a follower that is behind. The election that the follower
   * then starts would hide the fault. `contacts` has the time of the last message, by term and follower.
   */
  private expectContact(follower: string, sent: readonly Packet[], contacts: Map<string, number>): void {
    const { trial, cluster } = this
    const fromLeader = sent.filter(({ from, body }) => from === cluster.leader && !('success' in body))
    // Only the last server is ever removed, which its leader knows before the others.
    if (fromLeader.length === 0 || follower === cluster.names.slice(3).at(-1)) return
    for (const { to } of fromLeader) contacts.set(`${cluster.era} ${to}`, trial.now)
    const key = `${cluster.era} ${follower}`
    if (!contacts.has(key)) contacts.set(key, trial.now)
    trial.must(
      trial.now - contacts.get(key)! <= ELECTION_MS,
      rules.catchUp,
      `${cluster.leader} sent ${follower} nothing for three heartbeats, although it is behind`,
    )
  }
}
