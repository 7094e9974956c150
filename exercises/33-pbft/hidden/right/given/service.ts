/** Client handling, the timeout and signatures. You don't need to change this file. */
import type { Context, OperationId } from 'splitbrain'

/** A command with the sequence number that the primary of a view gave it. The first number is 1. */
export type Proposal = { view: number; seq: number; command: string }
export type SignedProposal = Proposal & { signature: string }
/** The proof that a quorum has prepared a proposal. */
export type Certificate = Proposal & { signatures: { by: string; signature: string }[] }
/** The contents of a viewChange message. */
export type Report = { by: string; view: number; certificates: Certificate[]; signature: string }

export type Message =
  | { type: 'submit'; command: string }
  | { type: 'request'; command: string }
  | { type: 'history'; commands: string[] }
  | ({ type: 'prePrepare' } & SignedProposal)
  | ({ type: 'prepare' } & SignedProposal)
  | ({ type: 'commit' } & Proposal)
  | ({ type: 'viewChange' } & Report)
  | { type: 'newView'; view: number; changes: Report[]; proposals: SignedProposal[] }

/** The fields of ctx.config. */
export type Config = {
  /** The timeout in view 0. It doubles with each view. */
  timeoutMs: number
}

type Client = { from: string; op: OperationId | null }

export interface ServiceState {
  view: number
  /** True from the moment the replica asks for this view until it enters it. */
  isChanging: boolean
  /** The pending commands, each with the clients that submitted it to this replica. */
  wanted: Map<string, Client[]>
  /** The pending commands in order of arrival, because the engine sorts a Map by its keys. */
  queue: string[]
  /** The commands that this replica has executed, by sequence number. */
  executed: Map<number, string>
  /** The commands that each other replica claims to have executed. */
  histories: Map<string, string[]>
}

export const serviceStart = (): ServiceState => ({
  view: 0,
  isChanging: false,
  wanted: new Map(),
  queue: [],
  executed: new Map(),
  histories: new Map(),
})

/** The functions in this file accept any `Context`, so an answer's own helpers needn't name `Config`. */
const configOf = (ctx: Context) => ctx.config as Config

/** Returns f, the number of Byzantine replicas that the cluster tolerates. */
export const faults = (ctx: Context) => Math.floor(ctx.peers.length / 3)

/** Returns the primary of a view. The replicas take turns. */
export function primaryOf(ctx: Context, view: number): string {
  const names = [ctx.self, ...ctx.peers].sort()
  return names[view % names.length]!
}

/** Returns a string that identifies a proposal, ignoring any other fields of the message. */
export const textOf = ({ view, seq, command }: Proposal) => JSON.stringify([view, seq, command])

/** Returns the proposal with this replica's signature. */
export const sign = (ctx: Context, { view, seq, command }: Proposal): SignedProposal => ({
  view,
  seq,
  command,
  signature: ctx.sign({ view, seq, command }),
})

/** Returns whether `by` has signed this proposal. */
export const isSigned = (ctx: Context, by: string, { view, seq, command, signature }: SignedProposal) =>
  ctx.verify(by, { view, seq, command }, signature)

/** Returns whether the report is signed, and each of its certificates by `quorum` distinct replicas. */
export function isProven(ctx: Context, { by, view, certificates, signature }: Report, quorum: number) {
  return (
    ctx.verify(by, { view, certificates }, signature) &&
    certificates.every(
      (one) =>
        one.view < view &&
        one.signatures.every((signed) => isSigned(ctx, signed.by, { ...one, signature: signed.signature })) &&
        new Set(one.signatures.map((signed) => signed.by)).size >= quorum,
    )
  )
}

/** Restarts the timeout. It doubles with each view, so that it eventually exceeds the network's delays. */
export function startTimeout(state: ServiceState, ctx: Context): void {
  ctx.arm('timeout', configOf(ctx).timeoutMs * 2 ** Math.min(state.view, 10))
}

/**
 * Asks for a view that hasn't started yet, and returns the report to broadcast. Also restarts the timeout and
 * rebroadcasts the pending requests, so call it again with the same view to retransmit.
 */
export function leaveFor(
  state: ServiceState,
  ctx: Context,
  view: number,
  certificates: Certificate[],
): Report {
  state.view = view
  state.isChanging = true
  startTimeout(state, ctx)
  for (const command of state.wanted.keys()) ctx.broadcast({ type: 'request', command })
  return { by: ctx.self, view, certificates, signature: ctx.sign({ view, certificates }) }
}

/** Enters a view, and gives its primary a full timeout for the pending commands. */
export function enter(state: ServiceState, ctx: Context, view: number): void {
  state.view = view
  state.isChanging = false
  if (state.wanted.size > 0) startTimeout(state, ctx)
  else ctx.disarm('timeout')
}

/** Executes a command, and replies to the clients that are waiting for it. */
export function execute(state: ServiceState, ctx: Context, seq: number, command: string): void {
  const isOldest = state.queue[0] === command
  state.executed.set(seq, command)
  ctx.output({ type: 'execute', index: seq, command })
  for (const client of state.wanted.get(command) ?? []) ctx.reply(client, { type: 'submit_ok', index: seq })
  state.wanted.delete(command)
  state.queue = state.queue.filter((one) => one !== command)
  // During a view change, the timer belongs to that view change.
  if (state.isChanging) return
  // The timer runs for the oldest command, so a primary can't censor it by keeping busy with others.
  if (state.wanted.size === 0) ctx.disarm('timeout')
  else if (isOldest) startTimeout(state, ctx)
}

type Handler<State, Ctx, Type> = (
  state: State,
  message: Client & { body: Extract<Message, { type: Type }> },
  ctx: Ctx,
) => void

/** Returns the handlers that spread each command to all replicas. They call `propose` when one is pending. */
export function clients<State extends ServiceState, Ctx extends Context = Context>(
  propose: (state: State, ctx: Ctx) => void,
) {
  const want = (state: State, ctx: Ctx, command: string, asked: readonly Client[]) => {
    if (state.wanted.size === 0 && !state.isChanging) startTimeout(state, ctx)
    if (!state.wanted.has(command)) state.queue.push(command)
    state.wanted.set(command, [...(state.wanted.get(command) ?? []), ...asked])
    propose(state, ctx)
  }
  const submit: Handler<State, Ctx, 'submit'> = (state, { from, op, body: { command } }, ctx) => {
    for (const [index, one] of state.executed)
      if (one === command) return ctx.reply({ from, op }, { type: 'submit_ok', index })
    ctx.broadcast({ type: 'request', command })
    want(state, ctx, command, [{ from, op }])
  }
  const request: Handler<State, Ctx, 'request'> = (state, { from, body: { command } }, ctx) => {
    const commands = [...state.executed].sort(([a], [b]) => a - b).map(([, one]) => one)
    if (commands.includes(command)) ctx.send(from, { type: 'history', commands })
    else want(state, ctx, command, [])
  }
  /** Catches up on missed commands. If f + 1 histories agree, at least one of them is from a correct replica. */
  const history: Handler<State, Ctx, 'history'> = (state, { from, body: { commands } }, ctx) => {
    state.histories.set(from, commands)
    for (let seq = state.executed.size + 1; seq <= commands.length; seq++) {
      const command = commands[seq - 1]!
      const same = [...state.histories.values()].filter((one) => one[seq - 1] === command)
      if (same.length <= faults(ctx)) return
      execute(state, ctx, seq, command)
    }
  }
  return { submit, request, history }
}
