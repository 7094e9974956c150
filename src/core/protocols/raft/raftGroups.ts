/**
 * Multi-Raft, in which several groups with separate logs share the same servers. A transfer between groups
 * needs a log entry in each of the two groups.
 */

import { type Body, type Context, defineNode, type Message, type NodeDisk } from '../../node/node.ts'
import { property } from '../../world/property.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { listCell, mapCells } from '../basics/pictureCells.ts'
import { answered } from '../shared/clients.ts'
import { labelBy } from '../shared/labels.ts'
import { raftElectionRules, raftParams } from './raftElection.ts'
import type { ElectionConfig } from './raftElectionState.ts'
import { raftLabel } from './raftLabels.ts'
import { raftLogRules } from './raftLogRules.ts'
import { type LogState, type Machine, replication } from './raftReplication.ts'
import { allFaults, despiteMinority } from './raftTolerances.ts'

/**
 * The amounts that a log entry adds to accounts. `next` is the part of the transfer that belongs to another
 * group. It is submitted to that group once this entry has been applied.
 */
export type Booking = {
  readonly adds: readonly (readonly [account: string, amount: number])[]
  readonly next: Booking | null
  /** Identifies a second part by the entry that caused it, because replaying that entry submits it again. */
  readonly id?: string
}

export interface GroupState extends LogState {
  balances: Map<string, number>
  /** The IDs of the second parts that have been applied. */
  booked: readonly string[]
}

type Config = ElectionConfig & { groups: number; coalesced: boolean }

interface State {
  groups: GroupState[]
}

interface Transfer {
  readonly type: 'transfer'
  readonly from: string
  readonly to: string
  readonly amount: number
}

/** All the messages that one server sends to another in a single step, across all groups. */
interface Bundle {
  readonly type: 'Bundle'
  readonly messages: readonly { readonly group: number; readonly body: Body }[]
}

const INITIAL_BALANCES = { a: 100, b: 0 }

/** Maps an account to a group by the first letter of its name. */
function groupOf(account: string, ctx: Context<Config>): number {
  return account.charCodeAt(0) % ctx.config.groups
}

const accounts: Machine<GroupState> = {
  apply(state, ctx, index, { command }) {
    if (command === 'no-op') return { type: 'transfer_ok' }
    const { adds, next, id } = command as Booking
    // 1. Deduplicate the second part of a transfer.
    if (id !== undefined) {
      if (state.booked.includes(id)) return { type: 'transfer_ok' }
      state.booked = [...state.booked, id]
    }
    // 2. Update this group's balances.
    for (const [account, amount] of adds)
      state.balances.set(account, (state.balances.get(account) ?? 0) + amount)
    // 3. If this server leads, submit the second part to the other group.
    if (next !== null && state.role === 'leader')
      ctx.send(ctx.self, { type: 'book', next: { ...next, id: `${adds[0]![0]} ${index}` } })
    return { type: 'transfer_ok' }
  },
}

const log = replication<GroupState>(
  { ...raftElectionRules, ...raftLogRules, firstEntry: () => 'no-op' },
  accounts,
)

type Handler = (state: GroupState, message: Message, ctx: Context<Config>) => unknown

/** Calls `run`, collects the messages that the groups send, and then sends one bundle per recipient. */
function bundled(ctx: Context<Config>, run: (contextOf: (group: number) => Context<Config>) => void): void {
  const messages = new Map<string, Bundle['messages']>()
  run((group) =>
    groupContext(ctx, group, (to, body) => messages.set(to, [...(messages.get(to) ?? []), { group, body }])),
  )
  for (const [to, list] of messages) ctx.send(to, { type: 'Bundle', messages: list })
}

/**
 * Returns a context that gives a group its own disk namespace and timers. If `coalesced` is set, all groups
 * on a server share one heartbeat timer.
 */
function groupContext(
  ctx: Context<Config>,
  group: number,
  send: (to: string, body: Body) => void,
): Context<Config> {
  const arg = (timer: string) => (timer === 'heartbeat' && ctx.config.coalesced === true ? null : group)
  return {
    self: ctx.self,
    peers: ctx.peers,
    config: ctx.config,
    get boot() {
      return ctx.boot
    },
    disk: groupDisk(ctx.disk, group),
    send,
    broadcast: (body) => {
      for (const peer of ctx.peers) send(peer, body)
    },
    reply: (request, body) => ctx.reply(request, body),
    arm: (timer, delayMs) => ctx.arm(timer, delayMs, arg(timer)),
    disarm: (timer) => {
      // Leave the shared timer running, because this server may still lead other groups.
      if (arg(timer) !== null) ctx.disarm(timer, group)
    },
    now: () => ctx.now(),
    pick: (list) => ctx.pick(list),
    sign: (value) => ctx.sign(value),
    verify: (by, value, signature) => ctx.verify(by, value, signature),
    output: (body) => ctx.output({ ...body, group }),
    log: (...parts) => ctx.log(...parts),
    refuse: () => ctx.refuse(),
  }
}

function groupDisk(disk: NodeDisk, group: number): NodeDisk {
  const own = (name: string) => `${name} of group ${group}`
  return {
    read: (key) => disk.read(own(key)),
    write: (key, value) => disk.write(own(key), value),
    delete: (key) => disk.delete(own(key)),
    keys: () => disk.keys(),
    logs: () => disk.logs(),
    records: (name) => disk.records(own(name)),
    torn: (name) => disk.torn(own(name)),
    append: (name, record) => disk.append(own(name), record),
    truncate: (name, length) => disk.truncate(own(name), length),
    dropPrefix: (name, count) => disk.dropPrefix(own(name), count),
    sync: () => disk.sync(),
  }
}

const server = defineNode<State, Bundle | Transfer | { readonly type: 'total' }, Config>({
  start(ctx) {
    const groups: GroupState[] = []
    bundled(ctx, (contextOf) => {
      for (let group = 0; group < ctx.config.groups; group++) {
        const balances = Object.entries(INITIAL_BALANCES).filter(
          ([account]) => groupOf(account, ctx) === group,
        )
        groups.push({ ...log.start(contextOf(group)), balances: new Map(balances), booked: [] })
      }
    })
    return { groups }
  },
  on: {
    Bundle(state, { from, body: { messages } }, ctx) {
      bundled(ctx, (contextOf) => {
        for (const { group, body } of messages) {
          if (body.type === 'book') {
            // 1. Route the second part of a transfer to its group's leader.
            const next = body['next'] as Booking
            const to = groupOf(next.adds[0]![0], ctx)
            const { leader } = state.groups[to]!
            const client = { from: ctx.self, op: null }
            // Nothing retries the second part, so it is lost if its group has no reachable leader.
            if (leader !== null && leader !== ctx.self) contextOf(to).send(leader, body)
            else log.submit(state.groups[to]!, contextOf(to), [{ client, command: next }])
          } else {
            // 2. Pass every other message to its Raft group.
            const handler = (log.on as { readonly [type: string]: unknown })[body.type] as Handler | undefined
            handler?.(state.groups[group]!, { from, op: null, body }, contextOf(group))
          }
        }
      })
    },
    transfer(state, { from: client, op, body: { from, to, amount } }, ctx) {
      // 1. Find the groups of both accounts.
      const [first, second] = [groupOf(from, ctx), groupOf(to, ctx)]
      const isSameGroup = first === second
      const next: Booking = { adds: [[to, amount]], next: null }
      // 2. Use one atomic entry within a group. Across groups, defer the credit to a second entry.
      const booking: Booking = {
        adds: [[from, -amount], ...(isSameGroup ? next.adds : [])],
        next: isSameGroup ? null : next,
      }
      // 3. Submit the entry to the group of the debited account.
      bundled(ctx, (contextOf) =>
        log.submit(state.groups[first]!, contextOf(first), [
          { client: { from: client, op }, command: booking },
        ]),
      )
    },
    /** Sums the local balances of all groups, without a consistent snapshot. */
    total(state, message, ctx) {
      const balances = state.groups.flatMap((group) => [...group.balances.values()])
      ctx.reply(message, { type: 'total_ok', total: balances.reduce((sum, balance) => sum + balance, 0) })
    },
  },
  timers: {
    election: (state, ctx, group) =>
      bundled(ctx, (contextOf) =>
        log.timers.election(state.groups[Number(group)]!, contextOf(Number(group))),
      ),
    heartbeat: (state, ctx, one) =>
      bundled(ctx, (contextOf) => {
        for (const [group, own] of state.groups.entries())
          if (own.role === 'leader' && (one === null || one === group))
            log.timers.heartbeat(own, contextOf(group))
      }),
  },
  view: ({ groups }) =>
    Object.fromEntries(
      groups.map(({ role, balances }, group) => [
        `group ${group}`,
        `${role}: ${[...balances].map(([account, balance]) => `${account} ${balance}`).join(', ') || 'empty'}`,
      ]),
    ),
  picture({ groups }) {
    const led = groups.flatMap(({ role }, group) => (role === 'leader' ? [group] : []))
    const accounts = groups.flatMap(({ balances }) => [...balances]).sort()
    return {
      leads: led.length > 0,
      values: { 'leads groups': listCell(led), ...mapCells(accounts, (balance) => balance) },
    }
  },
})

/** The account balances always add up to the initial total. */
const sumKept = property<string | null>({
  name: 'SumKept',
  says: 'Sum kept: the accounts always add up to the initial total',
  first: null,
  see(wrong, seen) {
    if (wrong !== null || seen.kind !== 'return' || seen.body.type !== 'total_ok') return wrong
    const total = Number(seen.body['total'])
    return total === 100 ? null : `${seen.op.client} added up all accounts, and found ${total} instead of 100`
  },
  judge: {
    kind: 'always',
    // Tokens hash the fold, so it keeps the released wording.
    broken: (wrong) =>
      wrong?.replace(' added up all accounts, and found ', ' saw a total balance of ') ?? null,
  },
})

export const raftGroups = defineProtocol({
  name: 'raft-groups',
  source: 'Darnell, Scaling Raft, Cockroach Labs, 2015',
  says: 'several Raft groups on the same servers, with accounts in each',
  cluster: ['n1', 'n2', 'n3'],
  rules: {},
  roles: () => ({ server }),
  params: {
    electionMs: raftParams.electionMs,
    heartbeatMs: raftParams.heartbeatMs,
    terms: raftParams.terms,
    groups: { default: 1, says: 'how many groups there are' },
    coalesced: { default: false, says: 'true if all heartbeats from one server to another are one message' },
  },
  assign: (names, params) => assignAlike('server', names, params),
  requests: {
    transfer: {
      to: 'server',
      fields: { from: 'a', to: 'b', amount: 30 },
      says: 'moves money from one account to another',
    },
    total: { to: 'server', fields: {}, says: 'adds up all accounts of this server' },
  },
  properties: [sumKept, answered],
  tolerates: despiteMinority(
    [
      allFaults(),
      allFaults(
        { groups: 2, coalesced: true },
        { except: { SumKept: 'nothing makes the entries of a transfer in two groups atomic' } },
      ),
    ],
    { type: 'transfer', from: 'a', to: 'b', amount: 1 },
  ),
  label: labelBy(
    {
      transfer: ({ amount, from, to }) => ['transfer', `$${amount} from ${from} to ${to}`],
      total_ok: ({ total }) => ['returns', `total $${total}`],
      Bundle({ messages }) {
        const [first, ...others] = messages as Bundle['messages']
        if (others.length > 0) return ['bundle', `of ${others.length + 1} messages`]
        if (first!.body.type === 'book') return ['credit', `for group ${first!.group}`]
        const [name, ...parts] = raftLabel(first!.body)
        return [name, `group ${first!.group}`, ...parts]
      },
      elected: ({ group }) => `leads group ${group}`,
      append: ({ group, index }) => `group ${group}: append index ${index}`,
      commit: ({ group, index }) => `group ${group}: commit index ${index}`,
      apply: ({ group, index }) => `group ${group}: apply index ${index}`,
    },
    raftLabel,
  ),
})
