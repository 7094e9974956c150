/**
 * Leadership transfer, in which the leader brings another server up to date and then makes it start an
 * election (Ongaro's thesis, sections 3.10 and 4.2.3).
 */
import type { Context, OperationId } from '../../node/node.ts'
import type { ElectionConfig } from './raftElectionState.ts'
import {
  type Client,
  type ClientCommand,
  type LogState,
  lastOf,
  type Machine,
  type Replication,
} from './raftReplication.ts'

/** The rules of leadership transfer. See `raftMembersVariants.ts` for faulty variants. */
export interface TransferRules {
  /** Whether the leader stops accepting requests. New entries would leave the target behind again. */
  pausesRequests(): boolean
  /** Whether the target's log is complete, which it must be to get the votes of the other servers. */
  isCaughtUp(matchIndex: number, lastIndex: number): boolean
  /** Whether the target asks even the servers that have a live leader to process its vote requests. */
  overridesStickiness(): boolean
}

export const transferRules: TransferRules = {
  pausesRequests: () => true,
  isCaughtUp: (matchIndex, lastIndex) => matchIndex >= lastIndex,
  overridesStickiness: () => true,
}

export interface TransferState extends LogState {
  /** The transfer that this server started as the leader of `term`. Absent if none is in progress. */
  transfer?: { readonly client: Client; readonly to: string; readonly term: number }
}

export type TransferMessage =
  { readonly type: 'transfer'; readonly to: string } | { readonly type: 'TimeoutNow'; readonly term: number }

export interface Received<Type> {
  readonly from: string
  readonly op: OperationId | null
  readonly body: Extract<TransferMessage, { type: Type }>
}

/** Maelstrom's error code for a request that may still take effect. */
const INDEFINITE = 0
const MALFORMED = 12

/**
 * Creates the hooks, handlers and timer for leadership transfer. `log` returns the server's replication
 * module, and `voters` the members that count toward a majority.
 */
export function leadershipTransfer<State extends TransferState, Config extends ElectionConfig>(
  rule: TransferRules,
  log: () => Replication<State, Config>,
  voters: (state: State, ctx: Context<Config>) => readonly string[],
) {
  /** Returns the server to which this leader is handing over, or null. */
  const targetOf = ({ transfer, role, currentTerm }: State): string | null =>
    role === 'leader' && transfer?.term === currentTerm ? transfer.to : null

  const isPaused = (state: State): boolean => targetOf(state) !== null && rule.pausesRequests()

  function reject(state: State, ctx: Context<Config>, client: Client): void {
    const text = `${ctx.self} is handing over to ${state.transfer?.to}`
    ctx.reply(client, { type: 'error', code: INDEFINITE, text })
  }

  /** Sends TimeoutNow if the target has caught up, and returns whether it did. */
  function handOver(state: State, ctx: Context<Config>, to: string): boolean {
    if (!rule.isCaughtUp(state.matchIndex[to] ?? 0, lastOf(state).index)) return false
    ctx.send(to, { type: 'TimeoutNow', term: state.currentTerm })
    return true
  }

  /** Ends the transfer, and reports success only if `leader` is its target. */
  function finish(state: State, ctx: Context<Config>, leader: string | null): void {
    if (state.transfer === undefined) return
    const { client, to } = state.transfer
    delete state.transfer
    ctx.disarm('transfer')
    if (leader === to) ctx.reply(client, { type: 'transfer_ok' })
    else ctx.reply(client, { type: 'error', code: INDEFINITE, text: `${to} did not take over` })
  }

  return {
    /** Returns true while the leader must not append entries. */
    isPaused,
    /** Replies to a client that a transfer is in progress. */
    reject,
    /** Appends a client's command, unless a transfer is in progress. */
    submit(state: State, ctx: Context<Config>, command: ClientCommand): void {
      if (isPaused(state) && command.client !== null) reject(state, ctx, command.client)
      else log().submit(state, ctx, [command])
    },
    machine: {
      // Every reply from the target repeats TimeoutNow, in case the last one was lost.
      answered(state, ctx, from) {
        if (from === targetOf(state)) handOver(state, ctx, from)
      },
      followed: finish,
    } satisfies Pick<Machine<State, Config>, 'answered' | 'followed'>,
    on: {
      transfer(state: State, { from, op, body: { to } }: Received<'transfer'>, ctx: Context<Config>) {
        const client = { from, op }
        const pending = state.transfer?.client
        if (pending?.from === from && pending.op?.n === op?.n) return ctx.refuse()
        // 1. Reject the request unless this server leads and no transfer is in progress.
        if (state.role !== 'leader') return log().submit(state, ctx, [{ client, command: null }])
        if (pending !== undefined) return reject(state, ctx, client)
        if (to === ctx.self) return ctx.reply(client, { type: 'transfer_ok' })
        // 2. Reject a target that isn't a voting member.
        if (!voters(state, ctx).includes(to))
          return ctx.reply(client, { type: 'error', code: MALFORMED, text: `${to} is not a member` })
        // 3. Stop accepting requests, for at most one election timeout.
        state.transfer = { client, to, term: state.currentTerm }
        ctx.arm('transfer', Number(ctx.config.electionMs))
        // 4. Send TimeoutNow if the target has caught up. Otherwise, replicate to it first.
        if (!handOver(state, ctx, to)) log().send(state, ctx)
      },
      /** Starts an election immediately, at the leader's request. */
      TimeoutNow(state: State, { body: { term } }: Received<'TimeoutNow'>, ctx: Context<Config>) {
        if (term !== state.currentTerm || state.role === 'leader' || term >= ctx.config.terms)
          return ctx.refuse()
        log().campaign(state, ctx, rule.overridesStickiness())
      },
    },
    timers: {
      /** Aborts the transfer after an election timeout, so that a failed target can't block the cluster. */
      transfer: (state: State, ctx: Context<Config>) => finish(state, ctx, null),
    },
  }
}
