/**
 * Raft with online membership changes and leadership transfer (Ongaro's thesis, chapter 4 and section 3.10).
 */

import type { Json } from '../../base/canonical.ts'
import { type Context, defineNode, type OperationId } from '../../node/node.ts'
import type { NodePicture } from '../../node/picture.ts'
import { assignAlike, defineProtocol, rulesOf } from '../../world/protocol.ts'
import type { ElectionConfig, ElectionMessage } from './raftElectionState.ts'
import {
  clientCommand,
  commandText,
  emptyMap,
  type KeyValueState,
  keyValueMachine,
  keyValueView,
  type RaftKeyValueRules,
  type Request,
  type RequestMessage,
  raftKeyValue,
} from './raftKeyValue.ts'
import { labelRaft } from './raftLabels.ts'
import { logPicture } from './raftLog.ts'
import { changeCommitted, changeDone, transferSucceeds } from './raftMembersProperties.ts'
import { raftMembersPictures, withEntries } from './raftPicture.ts'
import {
  type Client,
  lastOf,
  type Machine,
  type Replication,
  type ReplicationMessage,
  replication,
  termOf,
} from './raftReplication.ts'
import { allFaults, raftTolerances, STABLE_LEADER, TRANSFERS_WITH_ONE_DOWN } from './raftTolerances.ts'
import {
  leadershipTransfer,
  type TransferMessage,
  type TransferRules,
  type TransferState,
  transferRules,
} from './raftTransfer.ts'

/** A cluster configuration. During joint consensus, `before` lists the old members. */
type Configuration = {
  readonly members: readonly string[]
  readonly before?: readonly string[] | undefined
}

/** The conditions that a leader checks before it starts a membership change. */
interface Readiness {
  /** Whether the leader has committed an entry in its current term. */
  readonly hasCommitted: boolean
  /** Whether the previous change is still uncommitted. */
  readonly isChanging: boolean
  /** Whether the new members have caught up on all committed entries. */
  readonly haveLog: boolean
}

/** The rules of the protocol. See `raftMembersVariants.ts` for faulty variants. */
export interface RaftMembersRules extends RaftKeyValueRules, TransferRules {
  /** Whether adding or removing `changed` servers at once requires joint consensus (4.3). */
  needsBoth(changed: number): boolean
  /** Returns the groups that must each supply a majority during joint consensus. */
  groups(members: readonly string[], before: readonly string[]): readonly (readonly string[])[]
  /**
   * Whether the configuration at `index` is in effect. A configuration takes effect when it is appended, not
   * when it is committed (4.1).
   */
  isInForce(index: number, commitIndex: number): boolean
  mayChange(leader: Readiness): boolean
  /**
   * Whether a server may become a candidate. A removed server may still be needed as leader until its removal
   * is committed (4.2.2).
   */
  mayStand(isMember: boolean, isRemovalCommitted: boolean): boolean
}

const rules: RaftMembersRules = {
  ...rulesOf(raftKeyValue),
  ...transferRules,
  needsBoth: (changed) => changed > 1,
  groups: (members, before) => [before, members],
  isInForce: () => true,
  mayChange: ({ hasCommitted, isChanging, haveLog }) => hasCommitted && !isChanging && haveLog,
  mayStand: (isMember, isRemovalCommitted) => isMember || !isRemovalCommitted,
}

const configurationIn = (command: Json): Configuration | null =>
  typeof command === 'object' && command !== null && 'members' in command ? (command as Configuration) : null

const missingIn = (some: readonly string[], others: readonly string[]) =>
  some.filter((name) => !others.includes(name))
const isSame = (some: readonly string[], others: readonly string[]) =>
  some.length === others.length && missingIn(some, others).length === 0

export type LoggedConfiguration = Configuration & { readonly index: number }

/** The information that a server uses for membership decisions. Log indexes start at 1. */
interface MembershipView {
  /** The configurations in the server's log, oldest first. The initial configuration has index 0. */
  readonly configurations: readonly LoggedConfiguration[]
  readonly commitIndex: number
}

interface LeaderView extends MembershipView {
  readonly term: number
  /** The term of the last committed entry. */
  readonly committedTerm: number
  /** The index of the last entry known to be replicated on each of the other servers. */
  readonly matchIndex: { readonly [name: string]: number }
}

/** The membership policy, which the rest of the server consults for every decision about members. */
export interface Membership {
  /** Returns the groups that must each supply a majority. */
  groups(view: MembershipView, ctx: Context): readonly (readonly string[])[]
  /**
   * Returns the configuration that the leader should append next, or null to wait. `wanted` is the requested
   * membership, if any.
   */
  next(view: LeaderView, wanted: readonly string[] | null, ctx: Context): Configuration | null
  /** Whether this server may remain leader or become a candidate. */
  mayLead(view: MembershipView, ctx: Context): boolean
}

const latestOf = ({ configurations }: MembershipView) => configurations.at(-1)!

export function membershipOf(rule: RaftMembersRules): Membership {
  return {
    groups({ configurations, commitIndex }) {
      const { members, before } = configurations.findLast(({ index }) => rule.isInForce(index, commitIndex))!
      return before === undefined ? [members] : rule.groups(members, before)
    },
    next(view, wanted) {
      const { index, members, before } = latestOf(view)
      const isChanging = index > view.commitIndex
      // 1. Leave joint consensus once the joint configuration is committed.
      if (before !== undefined) return isChanging ? null : { members }
      if (wanted === null || isSame(wanted, members)) return null
      const added = missingIn(wanted, members)
      const haveLog = added.every((name) => (view.matchIndex[name] ?? 0) >= view.commitIndex)
      const hasCommitted = view.committedTerm === view.term
      // 2. Wait until an entry of this term and the previous change are committed, and the new members have
      // caught up.
      if (!rule.mayChange({ hasCommitted, isChanging, haveLog })) return null
      const changed = added.length + missingIn(members, wanted).length
      // 3. Change a single server directly, and several through joint consensus.
      return rule.needsBoth(changed) ? { members: wanted, before: members } : { members: wanted }
    },
    mayLead({ configurations, commitIndex }, { self }) {
      const isIn = ({ members, before = [] }: Configuration) => [...members, ...before].includes(self)
      const committed = configurations.findLastIndex(({ index }) => index <= commitIndex)
      return rule.mayStand(isIn(configurations.at(-1)!), !configurations.slice(committed).some(isIn))
    },
  }
}

/** A requested membership change. `term` is the term of the leader that received the request. */
interface Change {
  readonly client: Client
  readonly members: readonly string[]
  readonly term: number
  /**
   * The index of a no-op that must commit before the reply. Set if the log already had this configuration,
   * because a deposed leader would otherwise confirm a list that has since been replaced.
   */
  readonly barrier?: number
}

export type MembersConfig = ElectionConfig & { members: readonly string[] }

export interface MembersState extends TransferState {
  /** The pending changes, in the order they were requested. */
  changes: readonly Change[]
  /**
   * The last applied configuration. Set only on servers that take snapshots, because a snapshot may replace
   * the configuration's log entry.
   */
  applied?: LoggedConfiguration
}

/** Returns the configuration that the cluster was bootstrapped with. */
export const initialConfiguration = (ctx: Context<MembersConfig>): LoggedConfiguration => ({
  index: 0,
  members: ctx.config.members,
})

interface Received<B> {
  readonly from: string
  readonly op: OperationId | null
  readonly body: B
}

export type MembersMessage =
  { readonly type: 'change'; readonly members: readonly string[] } | TransferMessage

/**
 * Creates the hooks, handlers and timers for membership changes and leadership transfer. `log` returns the
 * server's replication module, which must be built with the `machine` that this function returns.
 */
export function changingMembers<State extends MembersState, Config extends MembersConfig>(
  rule: TransferRules,
  membership: Membership,
  log: () => Replication<State, Config>,
) {
  const viewOf = (state: State, ctx: Context<Config>): MembershipView => {
    const { applied = initialConfiguration(ctx), commitIndex } = state
    const logged = state.log.flatMap(({ command }, i) => {
      const found = configurationIn(command)
      const index = state.lastIncluded.index + i + 1
      return found === null || index <= applied.index ? [] : [{ index, ...found }]
    })
    return { configurations: [applied, ...logged], commitIndex }
  }

  const groups = (state: State, ctx: Context<Config>) => membership.groups(viewOf(state, ctx), ctx)
  const transfer = leadershipTransfer<State, Config>(rule, log, (state, ctx) => groups(state, ctx).flat())

  /** Returns the index of a no-op logged since `op` was sent. A duplicate reuses it, which bounds a search. */
  function logBarrier(state: State, ctx: Context<Config>, op: OperationId | null): number {
    const command = op === null ? 'no-op' : `no-op for ${op.client}.${op.n}`
    const logged = op === null ? -1 : state.log.findIndex((entry) => entry.command === command)
    if (logged >= 0) return state.lastIncluded.index + logged + 1
    log().submit(state, ctx, [{ client: null, command }])
    return lastOf(state).index
  }

  /** Replies to clients whose changes are complete, and appends the next configuration if there is one. */
  function advanceChanges(state: State, ctx: Context<Config>): void {
    const view = viewOf(state, ctx)
    const { index, members, before } = latestOf(view)
    const isStable = index <= state.commitIndex && before === undefined
    const isLogged = (change: Change) => isSame(change.members, members)
    state.changes = state.changes.filter(({ term }) => term === state.currentTerm)
    const awaitsBarrier = () => (state.changes[0]?.barrier ?? 0) > state.commitIndex
    // 1. Reply to the clients whose configuration is committed.
    while (isStable && state.changes[0] !== undefined && isLogged(state.changes[0]) && !awaitsBarrier()) {
      ctx.reply(state.changes[0].client, { type: 'change_ok' })
      state.changes = state.changes.slice(1)
    }
    // 2. Step down once this server's removal is committed.
    if (!membership.mayLead(view, ctx)) {
      log().stepDown(state, ctx)
      // The server is no longer the leader, so `submit` replies to the waiting clients with an error.
      const waiting = state.changes.map(({ client }) => ({ client, command: null }))
      state.changes = []
      return log().submit(state, ctx, waiting)
    }
    if (transfer.isPaused(state)) return
    const committedTerm = termOf(state, state.commitIndex)
    const leader = { ...view, term: state.currentTerm, committedTerm, matchIndex: state.matchIndex }
    const wanted = awaitsBarrier()
      ? null
      : (state.changes.find((change) => !isLogged(change))?.members ?? null)
    // 3. Append the next configuration, if it is safe to do so.
    const next = membership.next(leader, wanted, ctx)
    if (next !== null) log().submit(state, ctx, [{ client: null, command: next as Json }])
  }

  return {
    /** Extends a state machine so that it also applies configuration entries. */
    machine: (machine: Machine<State, Config>): Machine<State, Config> => ({
      ...machine,
      apply(state, ctx, index, entry) {
        const found = configurationIn(entry.command)
        if (found === null) return machine.apply(state, ctx, index, entry)
        if (state.applied !== undefined) state.applied = { index, ...found }
        return { type: 'change_ok' }
      },
      groups,
      learners: (_state, ctx) => ctx.peers,
      answered(state, ctx, from) {
        transfer.machine.answered(state, ctx, from)
        advanceChanges(state, ctx)
      },
      followed: transfer.machine.followed,
    }),
    submit: transfer.submit,
    timers: {
      ...transfer.timers,
      /**
       * Starts an election only if this server is eligible to lead. Otherwise the server waits to hear from a
       * leader.
       */
      election(state: State, ctx: Context<Config>) {
        if (membership.mayLead(viewOf(state, ctx), ctx)) return log().timers.election(state, ctx)
      },
      /** A leader that is the only member commits on its own, so no reply may come to complete a change. */
      heartbeat(state: State, ctx: Context<Config>): void {
        log().timers.heartbeat(state, ctx)
        if (state.changes.length > 0) advanceChanges(state, ctx)
      },
    },
    on: {
      ...transfer.on,
      change(
        state: State,
        { from, op, body }: Received<MembersMessage & { type: 'change' }>,
        ctx: Context<Config>,
      ) {
        const members = [...new Set(body.members)].sort()
        const unknown = missingIn(members, [ctx.self, ...ctx.peers])
        const error = (text: string) => ctx.reply({ from, op }, { type: 'error', code: 12, text })
        // 1. Reject an empty configuration or an unknown server.
        if (members.length === 0) return error('a cluster needs a member')
        if (unknown.length > 0) return error(`there is no server ${unknown.join(', ')}`)
        const client = { from, op }
        // 2. Reject the request unless this server is the leader.
        if (state.role !== 'leader') return log().submit(state, ctx, [{ client, command: null }])
        // 3. Ignore a duplicate of a pending request.
        const isDuplicate = state.changes.some(
          (one) => one.client.from === from && one.client.op?.n === op?.n,
        )
        if (isDuplicate) return ctx.refuse()
        if (transfer.isPaused(state)) return transfer.reject(state, ctx, client)
        const latest = latestOf(viewOf(state, ctx))
        // 4. If the log already has this configuration, confirm leadership by committing a no-op.
        const needsBarrier = latest.before === undefined && isSame(members, latest.members)
        const barrier = needsBarrier && { barrier: logBarrier(state, ctx, op) }
        // 5. Queue the change, and start it if possible.
        state.changes = [...state.changes, { client, members, term: state.currentTerm, ...barrier }]
        advanceChanges(state, ctx)
      },
    },
  }
}

type State = KeyValueState & MembersState

/** Defines a key-value server whose membership changes follow the `membership` policy. */
export function membersServer(rule: RaftKeyValueRules & Partial<TransferRules>, membership: Membership) {
  const members = changingMembers<State, MembersConfig>({ ...transferRules, ...rule }, membership, () => log)
  const log: Replication<State, MembersConfig> = replication(rule, members.machine(keyValueMachine(rule)))
  const submit = (state: State, message: RequestMessage, ctx: Context<MembersConfig>) =>
    members.submit(state, ctx, clientCommand(message))
  return defineNode<State, ElectionMessage | ReplicationMessage | Request | MembersMessage, MembersConfig>({
    start: (ctx) => ({ ...log.start(ctx), ...emptyMap(), changes: [] }),
    on: { ...log.on, ...members.on, read: submit, write: submit, cas: submit },
    timers: { ...log.timers, ...members.timers },
    view: (state) => keyValueView(state, entryText),
    picture: membersPicture,
  })
}

export const raftMembers = defineProtocol({
  ...raftKeyValue,
  name: 'raft-members',
  source: 'Ongaro, Consensus: Bridging Theory and Practice, 2014, chapter 4',
  says: 'raft-kv with membership changes, by single-server change or joint consensus',
  cluster: ['n1', 'n2', 'n3', 'n4'],
  rules,
  roles: (rule) => ({ server: membersServer(rule, membershipOf(rule)) }),
  params: {
    ...raftKeyValue.params,
    members: { default: 3, says: 'the number of initial voting members; the other servers are learners' },
  },
  assign(names, { members, ...params }) {
    const first = names.slice(0, Number(members))
    return assignAlike('server', names, { ...params, members: first })
  },
  requests: {
    ...raftKeyValue.requests,
    change: {
      to: 'server',
      fields: { members: ['n1', 'n2', 'n3'] },
      says: 'changes the members of the cluster',
    },
    transfer: { to: 'server', fields: { to: 'n2' }, says: 'asks the leader to hand over to this server' },
  },
  properties: [...raftKeyValue.properties, changeDone, transferSucceeds, changeCommitted],
  tolerates: [
    ...raftTolerances(['Progress', 'ChangeDone']),
    allFaults({ members: 1 }),
    allFaults({ members: 4 }),
    allFaults({}, TRANSFERS_WITH_ONE_DOWN),
    allFaults(STABLE_LEADER, TRANSFERS_WITH_ONE_DOWN),
  ],
  load(rng, cluster, forMs) {
    const changes = Array.from({ length: rng.integer(0, 3) }, (_, i) => {
      const members = cluster.names.filter(() => rng.chance(0.6))
      const atMs = rng.integer(0, Math.floor(forMs))
      // Only the leader can make the change, so send the request to every server.
      return cluster.names.map((to) => ({
        atMs,
        client: `ops${i + 1} at ${to}`,
        to,
        body: { type: 'change', members },
      }))
    })
    return [...raftKeyValue.load!(rng, cluster, forMs), ...changes.flat()]
  },
  label: labelRaft(describeEntry),
  pictures: withEntries(raftMembersPictures, entryText),
})

/** Returns a server's log and its latest configuration, which is often too long for a log cell. */
export function membersPicture(state: MembersState): NodePicture {
  const logged = state.log.flatMap(({ command }) => configurationIn(command) ?? [])
  const latest = logged.at(-1) ?? state.applied
  const picture = logPicture(state, entryText)
  const writes = picture.log!.flatMap((entry) => (entry?.text.includes('=') ? entry : []))
  const details = { writes: writes.map(({ text, committed }) => (committed ? `${text}✓` : text)).join(' ') }
  return { ...picture, values: { configuration: latest ? textOf(latest) : 'initial' }, details }
}

/** Formats a command, which is either a client request or a configuration. */
export function entryText(command: Json): string {
  const found = configurationIn(command)
  return found === null ? commandText(command) : textOf(found)
}

/** Formats a configuration as `{n1 n2 n3}`, or as `{n1 n2 n3}+{n3 n4 n5}` during joint consensus. */
function textOf({ members, before }: Configuration): string {
  const text = (names: readonly string[]) => `{${names.join(' ')}}`
  return before === undefined ? text(members) : `${text(before)}+${text(members)}`
}

/** Like `entryText`, for a label, which has room to say what a configuration is. */
export function describeEntry(command: Json): string {
  const { members, before } = configurationIn(command) ?? {}
  if (members === undefined) return commandText(command)
  return before === undefined
    ? `members {${members.join(' ')}}`
    : `joint {${before.join(' ')}} and {${members.join(' ')}}`
}
