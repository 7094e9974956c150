/** Raft's log replication: the leader copies its log to the followers, commits entries and applies them (Ongaro & Ousterhout 2014, sections 5.3 and 5.4). */
import type { Json } from '../../base/canonical.ts'
import type { Body, Context, NodeDisk, OperationId } from '../../node/node.ts'
import { election, heartbeat, type RaftElectionRules, raftElectionRules } from './raftElection.ts'
import type { ElectionConfig, ElectionState, LastEntry } from './raftElectionState.ts'
import { type Conflict, type Entry, sameEntry, termAt } from './raftEntries.ts'

/** The rules of the protocol. Each file in `flawed/` replaces one of them at a time. */
export interface RaftLogRules extends RaftElectionRules {
  /** Forces the log to disk before an entry counts for a majority, at the leader too. */
  forceLog(disk: NodeDisk): void
  /** The first entry that a new leader appends; null for none. With an entry of its own term it can commit earlier entries at once (section 8). */
  firstEntry(): Json
  /** Maelstrom's error code for a request to a server that does not lead. 11 promises that the request will never take effect. */
  refusalCode(): number
  /** The place where the log differs from that of the leader; null if the new entries fit. */
  conflict(log: readonly Entry[], prevLogIndex: number, prevLogTerm: number): Conflict | null
  /** The log with these entries after `prevLogIndex`. Only a conflict removes entries, because the message may be an old one. */
  merge(log: readonly Entry[], prevLogIndex: number, entries: readonly Entry[]): readonly Entry[]
  /** The new commit index of a follower. It must not include entries that the leader may not have. */
  followerCommit(leaderCommit: number, lastNewIndex: number, lastIndex: number): number
  /** The last entry that a follower has for certain: the last one in the message that it answered. The leader may have more by now. */
  matched(answered: number, lastIndex: number): number
  /** The next index to try after a rejection: after the own last entry of the conflicting term, or else where that term begins. */
  backtrack(nextIndex: number, conflict: Conflict, log: readonly Entry[]): number
  /** The highest index that a majority has. `matchIndexes` has the last matching index of each server. */
  onMajority(matchIndexes: readonly number[]): number
  /** True if an entry on a majority is committed. An entry of an older term is not (5.4.2, Figure 8). */
  mayCommit(entryTerm: number, currentTerm: number): boolean
}

export const raftLogRules: RaftLogRules = {
  ...raftElectionRules,
  forceLog: (disk) => disk.sync(),
  firstEntry: () => null,
  refusalCode: () => 11,
  conflict(log, prevLogIndex, prevLogTerm) {
    const own = termAt(log, prevLogIndex)
    if (own === prevLogTerm) return null
    if (prevLogIndex > log.length) return { conflictTerm: 0, conflictIndex: log.length + 1 }
    return { conflictTerm: own, conflictIndex: log.findIndex(({ term }) => term === own) + 1 }
  },
  merge(log, prevLogIndex, entries) {
    const firstNew = entries.findIndex(({ term }, i) => termAt(log, prevLogIndex + 1 + i) !== term)
    return firstNew < 0 ? log : [...log.slice(0, prevLogIndex + firstNew), ...entries.slice(firstNew)]
  },
  followerCommit: (leaderCommit, lastNewIndex) => Math.min(leaderCommit, lastNewIndex),
  matched: (answered) => answered,
  backtrack(_nextIndex, { conflictTerm, conflictIndex }, log) {
    const last = log.findLastIndex(({ term }) => term === conflictTerm)
    return last < 0 ? conflictIndex : last + 2
  },
  onMajority: (matchIndexes) => [...matchIndexes].sort((a, b) => b - a)[Math.floor(matchIndexes.length / 2)]!,
  mayCommit: (entryTerm, currentTerm) => entryTerm === currentTerm,
}

export type ReplicationMessage =
  | {
      readonly type: 'AppendEntries'
      readonly term: number
      readonly prevLogIndex: number
      readonly prevLogTerm: number
      readonly entries: readonly Entry[]
      readonly leaderCommit: number
      /** A value that the follower returns with its answer, if the machine of the leader needs one. */
      readonly stamp?: Json
    }
  | {
      readonly type: 'AppendEntriesResult'
      readonly term: number
      readonly success: boolean
      /** The last index in the message that is answered; 0 if it was rejected. */
      readonly answered: number
      readonly conflict: Conflict | null
      readonly stamp?: Json
    }

type Received<Type> = {
  readonly from: string
  readonly body: Extract<ReplicationMessage, { type: Type }>
}

export interface LogState extends ElectionState {
  log: readonly Entry[]
  /** The last entry in the snapshot. `log` begins after it. Both fields are 0 if there is no snapshot. */
  lastIncluded: LastEntry
  commitIndex: number
  lastApplied: number
  /** At a leader, for each follower. */
  nextIndex: Record<string, number>
  matchIndex: Record<string, number>
  /** The clients that wait for this leader, by the index of their entry. */
  clients: Map<number, Client>
}

export interface Client {
  readonly from: string
  readonly op: OperationId | null
}

/** A command, and the client that waits for its result; null if the leader itself appends it. */
export interface ClientCommand {
  readonly client: Client | null
  readonly command: Json
}

/**
 * The state machine that applies the log. Reads, membership changes and snapshots are more functions of a machine. Each can have a
 * file of its own, such as raftReads.ts and raftMembers.ts: `{ ...map, ...reads }` is a machine with both.
 */
export interface Machine<State, Config = ElectionConfig> {
  /** Applies a committed entry, and returns the answer for its client. */
  apply(state: State, ctx: Context<Config>, index: number, entry: Entry): Body
  /** A decision needs a majority in each of these groups. Default: one group of all servers. */
  groups?(state: State, ctx: Context<Config>): readonly (readonly string[])[]
  /** Servers that also get the log, but do not count for a majority. */
  learners?(state: State, ctx: Context<Config>): readonly string[]
  /** A value that every AppendEntries carries and every answer returns. It shows when the answered message was sent. */
  stamp?(state: State, ctx: Context<Config>): Json
  /** Called when a follower of the same term has answered, even if it has rejected the entries. `stamp` is null if the message was of an earlier term. */
  answered?(state: State, ctx: Context<Config>, from: string, stamp: Json): void
  /** Called when entries have been committed. Default: `applyCommitted` at once. A machine that applies later calls it from a timer. */
  committed?(state: State, ctx: Context<Config>): void
  /** Called when a follower needs entries that the leader has only in its snapshot. Required if `lastIncluded` ever changes. */
  behind?(state: State, ctx: Context<Config>, to: string): void
  /** Called when the log has new entries, to force them to disk at once or later. Default: at once. */
  store?(state: State, ctx: Context<Config>): void
  /** The last entry that is on the disk of this leader, which counts itself up to there. Default: all of them. */
  stored?(state: State): number
  /** Called when the leader has sent a follower all entries up to this index. It may change `nextIndex`. */
  sent?(state: State, ctx: Context<Config>, to: string, index: number): void
}

/** Makes the handlers and timers of replication, and the functions that the rest of the node calls. */
export function replication<State extends LogState, Config extends ElectionConfig = ElectionConfig>(
  rule: RaftLogRules,
  machine: Machine<State, Config>,
) {
  const groups = (state: State, ctx: Context<Config>) =>
    machine.groups?.(state, ctx) ?? [[ctx.self, ...ctx.peers]]
  const followers = (state: State, ctx: Context<Config>) =>
    [...new Set([...groups(state, ctx).flat(), ...(machine.learners?.(state, ctx) ?? [])])].filter(
      (name) => name !== ctx.self,
    )

  const vote = election<State, Config>(rule, {
    groups,
    last: lastOf,
    lead(state, ctx) {
      const all = followers(state, ctx)
      state.nextIndex = Object.fromEntries(all.map((name) => [name, lastOf(state).index + 1]))
      state.matchIndex = Object.fromEntries(all.map((name) => [name, 0]))
      state.clients = new Map()
      const { index: after } = state.lastIncluded
      const terms = state.log.map(({ term }) => term)
      ctx.output({ type: 'elected', term: state.currentTerm, log: terms, ...(after > 0 && { after }) })
      const first = rule.firstEntry()
      if (first !== null) append(state, ctx, [first])
      sendHeartbeat(state, ctx)
    },
  })

  function sendHeartbeat(state: State, ctx: Context<Config>): void {
    send(state, ctx)
    heartbeat(ctx)
  }

  function send(state: State, ctx: Context<Config>): void {
    for (const name of followers(state, ctx)) replicate(state, ctx, name)
  }

  function replicate(state: State, ctx: Context<Config>, to: string): void {
    const prevLogIndex = (state.nextIndex[to] ?? lastOf(state).index + 1) - 1
    const kept = prevLogIndex - state.lastIncluded.index
    if (kept < 0) return machine.behind?.(state, ctx, to)
    ctx.send(to, {
      type: 'AppendEntries',
      term: state.currentTerm,
      prevLogIndex,
      prevLogTerm: termOf(state, prevLogIndex),
      entries: state.log.slice(kept),
      leaderCommit: state.commitIndex,
      ...(machine.stamp && { stamp: machine.stamp(state, ctx) }),
    })
    machine.sent?.(state, ctx, to, lastOf(state).index)
  }

  function append(state: State, ctx: Context<Config>, commands: readonly Json[]): void {
    replaceLog(state, ctx, [
      ...state.log,
      ...commands.map((command) => ({ term: state.currentTerm, command })),
    ])
    commitMajority(state, ctx)
  }

  /** Replaces the log in memory and on disk, and announces the changes. */
  function replaceLog(state: State, ctx: Context<Config>, log: readonly Entry[]): void {
    const differs = log.findIndex((entry, i) => !sameEntry(entry, state.log[i]))
    const same = differs < 0 ? log.length : differs
    if (same === state.log.length && same === log.length) return
    const isShorter = same < state.log.length
    const name = logName(state.lastIncluded)
    if (isShorter) ctx.disk.truncate(name, same)
    for (const entry of log.slice(same)) ctx.disk.append(name, entry)
    if (machine.store) machine.store(state, ctx)
    else rule.forceLog(ctx.disk)
    state.log = log
    const first = state.lastIncluded.index + same + 1
    if (isShorter) ctx.output({ type: 'truncate', index: first, term: state.currentTerm })
    for (const [i, entry] of log.slice(same).entries())
      ctx.output({ type: 'append', index: first + i, before: termOf(state, first + i - 1), ...entry })
  }

  /** Commits the entries that a majority has. An entry of the current term also commits everything before it. */
  function commitMajority(state: State, ctx: Context<Config>): void {
    const own = machine.stored?.(state) ?? lastOf(state).index
    const held = (name: string) => (name === ctx.self ? own : (state.matchIndex[name] ?? 0))
    const index = Math.min(...groups(state, ctx).map((group) => rule.onMajority(group.map(held))))
    if (index <= state.commitIndex || !rule.mayCommit(termOf(state, index), state.currentTerm)) return
    for (let i = state.commitIndex + 1; i <= index; i++)
      ctx.output({ type: 'commit', index: i, term: termOf(state, i), by: state.currentTerm })
    state.commitIndex = index
    applyInTime(state, ctx)
  }

  /** Lets the machine decide when to apply what is committed. */
  function applyInTime(state: State, ctx: Context<Config>): void {
    if (state.lastApplied === state.commitIndex) return
    if (machine.committed === undefined) applyCommitted(state, ctx)
    else machine.committed(state, ctx)
  }

  /** Applies committed entries in order. A leader answers its clients only after that. */
  function applyCommitted(state: State, ctx: Context<Config>): void {
    while (state.lastApplied < Math.min(state.commitIndex, lastOf(state).index)) {
      const index = ++state.lastApplied
      const entry = state.log[index - state.lastIncluded.index - 1]!
      ctx.output({ type: 'apply', index, ...entry })
      const answer = machine.apply(state, ctx, index, entry)
      const client = state.clients.get(index)
      state.clients.delete(index)
      if (client !== undefined && state.role === 'leader') ctx.reply(client, answer)
    }
  }

  /** Follows the leader that has sent this message. Returns false if its term is over. */
  function followLeader(state: State, ctx: Context<Config>, from: string, term: number): boolean {
    const isNew = vote.seeTerm(state, ctx, term)
    if (rule.isStale(term, state.currentTerm)) return false
    if (isNew) vote.remember(state, ctx)
    vote.follow(state, ctx, from)
    return true
  }

  return {
    /** Appends commands and sends them to all followers at once. A server that does not lead answers with an error. */
    submit(state: State, ctx: Context<Config>, asked: readonly ClientCommand[]): void {
      if (state.role !== 'leader') {
        const text = `the leader is ${state.leader ?? 'not known'}`
        for (const { client } of asked)
          if (client !== null) ctx.reply(client, { type: 'error', code: rule.refusalCode(), text })
        return
      }
      for (const [i, { client }] of asked.entries())
        if (client !== null) state.clients.set(lastOf(state).index + 1 + i, client)
      append(
        state,
        ctx,
        asked.map(({ command }) => command),
      )
      send(state, ctx)
    },
    /** Sends AppendEntries to all followers now. */
    send,
    applyCommitted,
    /** Commits what a majority has. A leader calls it when its own entries are on its disk. */
    commitMajority,
    heed: followLeader,
    isMajority: vote.isMajority,
    campaign: vote.campaign,
    stepDown: vote.stepDown,
    /** The first state. Term, vote and log come from the disk. The node learns again which entries after the snapshot are committed. */
    start: (ctx: Context<Config>, lastIncluded: LastEntry = { term: 0, index: 0 }): LogState => ({
      ...vote.start(ctx),
      log: loggedEntries(ctx.disk, logName(lastIncluded)),
      lastIncluded,
      commitIndex: lastIncluded.index,
      lastApplied: lastIncluded.index,
      nextIndex: {},
      matchIndex: {},
      clients: new Map(),
    }),
    on: {
      ...vote.on,
      AppendEntries(state: State, { from, body }: Received<'AppendEntries'>, ctx: Context<Config>) {
        const { term, prevLogIndex, prevLogTerm, leaderCommit, stamp } = body
        const answer = (success: boolean, answered: number, conflict: Conflict | null) =>
          ctx.send(from, {
            type: 'AppendEntriesResult',
            term: state.currentTerm,
            success,
            answered,
            conflict,
            // The leader of an earlier term may lead again by now. This answer must not count as a new promise to it.
            ...(stamp !== undefined && term === state.currentTerm && { stamp }),
          })
        if (!followLeader(state, ctx, from, term))
          return rule.answersPast() ? answer(false, 0, null) : ctx.refuse()
        // Entries in the snapshot are committed, so there is nothing to compare or to add.
        const included = state.lastIncluded.index
        const entries = body.entries.slice(Math.max(0, included - prevLogIndex))
        const prev = Math.max(0, prevLogIndex - included)
        const conflict = prev === 0 ? null : rule.conflict(state.log, prev, prevLogTerm)
        if (conflict !== null)
          return answer(false, 0, { ...conflict, conflictIndex: conflict.conflictIndex + included })
        replaceLog(state, ctx, rule.merge(state.log, prev, entries))
        const answered = prevLogIndex + body.entries.length
        const committed = rule.followerCommit(leaderCommit, answered, lastOf(state).index)
        state.commitIndex = Math.max(state.commitIndex, committed)
        applyInTime(state, ctx)
        answer(true, answered, null)
      },
      AppendEntriesResult(
        state: State,
        { from, body }: Received<'AppendEntriesResult'>,
        ctx: Context<Config>,
      ) {
        const { term, success, answered, conflict, stamp } = body
        if (vote.seeTerm(state, ctx, term)) return vote.remember(state, ctx)
        if (state.role !== 'leader' || term < state.currentTerm) return ctx.refuse()
        vote.hear(state, from)
        const matchIndex = state.matchIndex[from] ?? 0
        if (conflict !== null) {
          state.nextIndex[from] = Math.max(nextIndexAfter(state, from, conflict), matchIndex + 1)
          replicate(state, ctx, from)
        } else if (success) {
          state.matchIndex[from] = Math.max(matchIndex, rule.matched(answered, lastOf(state).index))
          state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from]! + 1)
          commitMajority(state, ctx)
        }
        machine.answered?.(state, ctx, from, stamp ?? null)
      },
    },
    timers: { ...vote.timers, heartbeat: sendHeartbeat },
  }

  /** The next index to try with a follower after a conflict. */
  function nextIndexAfter(state: State, from: string, { conflictTerm, conflictIndex }: Conflict): number {
    const { index } = state.lastIncluded
    const conflict = { conflictTerm, conflictIndex: conflictIndex - index }
    return rule.backtrack((state.nextIndex[from] ?? 1) - index, conflict, state.log) + index
  }
}

export type Replication<State extends LogState, Config extends ElectionConfig> = ReturnType<
  typeof replication<State, Config>
>

/** The last entry of a log, or of the snapshot before it. */
export function lastOf({ log, lastIncluded }: LogState): LastEntry {
  const last = log.at(-1)
  return last === undefined ? lastIncluded : { term: last.term, index: lastIncluded.index + log.length }
}

export function termOf({ log, lastIncluded }: LogState, index: number): number {
  return index === lastIncluded.index ? lastIncluded.term : termAt(log, index - lastIncluded.index)
}

/** The name of the log on disk that begins after this entry. To change `lastIncluded`, write the new log before you stop using the old one. */
export function logName({ index }: LastEntry): string {
  return index === 0 ? 'log' : `log after ${index}`
}

/** Reads a log from disk. Removes a torn record: it was never synced, so no message has mentioned it. */
function loggedEntries(disk: NodeDisk, log: string): Entry[] {
  if (disk.torn(log)) disk.truncate(log, disk.records(log).length - 1)
  return [...disk.records<Entry>(log)]
}
