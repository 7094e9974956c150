/**
 * Two-phase commit with durable logs, crashes, timeouts and clients (Gray, Notes on Data Base Operating
 * Systems, 1978; Bernstein, Hadzilacos & Goodman, Concurrency Control and Recovery, section 7.4).
 *
 * A crash can erase a node's memory at any time. A decision therefore takes effect only when the coordinator
 * has forced it to disk, and a participant forces its Yes vote before sending it.
 */
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode, type NodeDisk, type OperationId } from '../../node/node.ts'
import type { Assignment } from '../../world/model.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { effectOnce } from '../shared/effectOnce.ts'
import { atomicCommit, commitLabel, type Decision, someCommit } from './atomicCommit.ts'
import { blockedRows, waitsForEverything } from './blockedRows.ts'
import { inDoubtParticipant } from './inDoubtParticipant.ts'
import { noFracturedRead } from './noFracturedRead.ts'
import { noneVisible } from './noneVisible.ts'

export type ToCoordinator =
  | { readonly type: 'begin'; readonly tx: string; readonly row: string }
  | { readonly type: 'vote'; readonly tx: string; readonly yes: boolean }
  | { readonly type: 'inquire'; readonly tx: string }
  | { readonly type: 'acknowledge'; readonly tx: string }

export type ToParticipant =
  | { readonly type: 'prepare'; readonly tx: string; readonly row: string }
  | { readonly type: 'decision'; readonly tx: string; readonly decision: Decision }
  | { readonly type: 'read'; readonly row: string }

type Phase = 'working' | 'prepared' | Decision

/** The rules that the faulty variants in `twoPhaseCommitFlaws.ts` override. */
interface TwoPhaseCommitRules {
  /** Forces the Yes vote to disk before it is sent. */
  forceVote(disk: NodeDisk): void
  /** Forces the decision to disk before it is sent. */
  forceDecision(disk: NodeDisk): void
  /** Returns true if Yes votes from the participants in `yes` are enough to commit. */
  mayCommit(yes: readonly string[], participants: readonly string[]): boolean
  /** Returns the action that an in-doubt participant takes when it times out waiting for the decision. */
  inDoubt(): 'ask' | 'wait' | Decision
  /**
   * Returns true if a participant in `phase` must apply the decision, and false if the decision is a
   * duplicate.
   */
  isNew(phase: Phase, decision: Decision): boolean
  /** Returns true if a transaction on `row` must wait for the transaction that holds the lock on `locked`. */
  conflicts(row: string, locked: string): boolean
  /** Returns the presumed outcome of a transaction that the coordinator has no record of. */
  unknown(): Decision
  /**
   * Returns true if the coordinator may delete its record, given the participants that have not yet
   * acknowledged the decision.
   */
  mayForget(unacknowledged: readonly string[]): boolean
}

const rules: TwoPhaseCommitRules = {
  forceVote: (disk) => disk.sync(),
  forceDecision: (disk) => disk.sync(),
  mayCommit: (yes, participants) => participants.every((name) => yes.includes(name)),
  inDoubt: () => 'ask',
  isNew: (phase, decision) => phase === 'prepared' || (phase === 'working' && decision === 'abort'),
  conflicts: (row, locked) => row === locked,
  unknown: () => 'abort',
  mayForget: (unacknowledged) => unacknowledged.length === 0,
}

type CoordinatorConfig = { readonly patienceMs: number; readonly inquireMs: number; readonly acks: string }
type ParticipantConfig = CoordinatorConfig & { readonly votes: string; readonly open: string | null }

interface Collecting {
  readonly yes: readonly string[]
  readonly client: string
  readonly op: OperationId | null
}

interface CoordinatorState {
  /**
   * The transactions that are still collecting votes. They are undecided, so it is safe to lose them in a
   * crash.
   */
  collecting: Map<string, Collecting>
  /** The participants that have not acknowledged each decision. Used only with `acks=yes`. */
  unacknowledged: Map<string, readonly string[]>
}

function coordinator(rule: TwoPhaseCommitRules) {
  const decided = (ctx: Context<CoordinatorConfig>, tx: string) => ctx.disk.read<Decision>(`decision ${tx}`)

  /** Forces the decision to disk, which makes it final, and then sends it to the participants. */
  function decide(
    state: CoordinatorState,
    ctx: Context<CoordinatorConfig>,
    tx: string,
    decision: Decision,
  ): void {
    const pending = state.collecting.get(tx)
    state.collecting.delete(tx)
    ctx.disarm('votes', tx)
    ctx.disk.write(`decision ${tx}`, decision)
    rule.forceDecision(ctx.disk)
    ctx.output({ type: 'decide', tx, decision })
    ctx.broadcast({ type: 'decision', tx, decision })
    if (pending?.op) ctx.reply({ from: pending.client, op: pending.op }, { type: 'begin_ok', tx, decision })
    retainOrForget(state, ctx, tx, ctx.peers)
  }

  /**
   * Deletes the decision record if no participant can still need it. Otherwise, with `acks=yes`, schedules a
   * resend to the participants in `missing`.
   */
  function retainOrForget(
    state: CoordinatorState,
    ctx: Context<CoordinatorConfig>,
    tx: string,
    missing: readonly string[],
  ): void {
    if (rule.mayForget(missing)) {
      state.unacknowledged.delete(tx)
      ctx.disarm('repeat', tx)
      ctx.disk.write(`decision ${tx}`, null)
      ctx.output({ type: 'forget', tx })
    } else if (ctx.config.acks === 'yes') {
      state.unacknowledged.set(tx, missing)
      ctx.arm('repeat', ctx.config.inquireMs, tx)
    }
  }

  return defineNode<CoordinatorState, ToCoordinator, CoordinatorConfig>({
    start(ctx) {
      const state: CoordinatorState = { collecting: new Map(), unacknowledged: new Map() }
      // The node may have crashed after logging a decision but before emitting it, so emit each one again.
      for (const key of ctx.disk.keys()) {
        const tx = key.slice('decision '.length)
        const decision = decided(ctx, tx)
        if (decision === null) continue
        ctx.output({ type: 'decide', tx, decision })
        retainOrForget(state, ctx, tx, ctx.peers)
      }
      return state
    },
    on: {
      begin(state, { from, op, body: { tx, row } }, ctx) {
        const decision = decided(ctx, tx)
        if (decision !== null) return ctx.reply({ from, op }, { type: 'begin_ok', tx, decision })
        if (state.collecting.has(tx)) return
        state.collecting.set(tx, { yes: [], client: from, op })
        ctx.broadcast({ type: 'prepare', tx, row })
        ctx.arm('votes', ctx.config.patienceMs, tx)
      },
      vote(state, { from, body: { tx, yes } }, ctx) {
        const decision = decided(ctx, tx)
        if (decision !== null) return ctx.send(from, { type: 'decision', tx, decision })
        const pending = state.collecting.get(tx)
        if (pending === undefined) return decide(state, ctx, tx, rule.unknown())
        if (!yes) return decide(state, ctx, tx, 'abort')
        const votes = pending.yes.includes(from) ? pending.yes : [...pending.yes, from].sort()
        state.collecting.set(tx, { ...pending, yes: votes })
        if (rule.mayCommit(votes, ctx.peers)) decide(state, ctx, tx, 'commit')
      },
      inquire(state, { from, body: { tx } }, ctx) {
        const decision = decided(ctx, tx)
        if (decision !== null) return ctx.send(from, { type: 'decision', tx, decision })
        if (!state.collecting.has(tx)) decide(state, ctx, tx, rule.unknown())
      },
      acknowledge(state, { from, body: { tx } }, ctx) {
        const missing = state.unacknowledged.get(tx)
        if (missing === undefined) return
        retainOrForget(
          state,
          ctx,
          tx,
          missing.filter((name) => name !== from),
        )
      },
    },
    timers: {
      /**
       * Aborts if the votes don't arrive in time, which is safe as long as the coordinator has not decided.
       */
      votes: (state, ctx, tx) => decide(state, ctx, String(tx), 'abort'),
      repeat(state, ctx, arg) {
        const tx = String(arg)
        const decision = decided(ctx, tx)
        for (const name of state.unacknowledged.get(tx) ?? [])
          ctx.send(name, { type: 'decision', tx, decision })
        ctx.arm('repeat', ctx.config.inquireMs, tx)
      },
    },
    view: ({ collecting }) => ({
      collecting: Object.fromEntries([...collecting].map(([tx, { yes }]) => [tx, yes])),
    }),
  })
}

interface ParticipantState {
  phase: Map<string, Phase>
  /** The transaction that holds the lock on each row. */
  locks: Map<string, string>
  /** The coordinator of each in-doubt transaction. */
  coordinators: Map<string, string>
  /** The `prepare` requests that are waiting for a row lock. */
  waiting: { from: string; tx: string; row: string }[]
}

function participant(rule: TwoPhaseCommitRules) {
  function vote(
    state: ParticipantState,
    ctx: Context<ParticipantConfig>,
    to: string,
    tx: string,
    row: string,
  ): void {
    const choice = ctx.config.votes
    const yes = choice === 'any' ? ctx.pick([true, false]) : choice === 'yes'
    ctx.disarm('patience', tx)
    if (yes) {
      state.phase.set(tx, 'prepared')
      state.locks.set(row, tx)
      ctx.disk.write(`phase ${tx}`, { phase: 'prepared', row, coordinator: to })
      state.coordinators.set(tx, to)
      rule.forceVote(ctx.disk)
    }
    // Voting No is a unilateral abort. Log the abort before sending the vote, so that the decision survives a
    // crash.
    if (!yes) decide(state, ctx, tx, 'abort')
    sendVote(ctx, to, tx, yes)
    if (yes) ctx.arm('inquire', ctx.config.inquireMs, tx)
  }

  function decide(
    state: ParticipantState,
    ctx: Context<ParticipantConfig>,
    tx: string,
    decision: Decision,
  ): void {
    const locked = [...state.locks].find(([, holder]) => holder === tx)?.[0]
    const row = locked ?? ctx.disk.read<TransactionRecord>(`phase ${tx}`)?.row ?? null
    state.phase.set(tx, decision)
    ctx.disarm('inquire', tx)
    ctx.disk.write(`phase ${tx}`, { phase: decision, row, coordinator: null })
    state.coordinators.delete(tx)
    if (decision === 'commit') {
      const last = ctx.disk.read<RowRecord>(`row ${row}`)
      ctx.disk.write(`row ${row}`, { tx, times: last?.tx === tx ? last.times + 1 : 1 })
    }
    ctx.disk.sync()
    emitDecision(ctx, tx, decision, row)
    state.waiting = state.waiting.filter((w) => w.tx !== tx)
    if (locked === undefined) return
    state.locks.delete(locked)
    const next = state.waiting.findIndex((w) => rule.conflicts(w.row, locked))
    if (next < 0) return
    const [first] = state.waiting.splice(next, 1)
    if (first !== undefined) vote(state, ctx, first.from, first.tx, first.row)
  }

  /**
   * Models work done on `tx` before the run started. The work is only in memory, so a crash before the vote
   * forces an abort.
   */
  function work(state: ParticipantState, ctx: Context<ParticipantConfig>, tx: string): void {
    state.phase.set(tx, 'working')
    if (ctx.boot === 'first') ctx.arm('patience', ctx.config.patienceMs, tx)
    else abortUnilaterally(state, ctx, tx)
  }

  /** Aborts unilaterally, which a participant may do at any time before it votes. */
  function abortUnilaterally(state: ParticipantState, ctx: Context<ParticipantConfig>, tx: string): void {
    decide(state, ctx, tx, 'abort')
    ctx.output({ type: 'vote', tx, yes: false })
  }

  return defineNode<ParticipantState, ToParticipant, ParticipantConfig>({
    start(ctx) {
      const state: ParticipantState = {
        phase: new Map(),
        locks: new Map(),
        coordinators: new Map(),
        waiting: [],
      }
      for (const [tx, { phase, row, coordinator }] of readRecords(ctx)) {
        state.phase.set(tx, phase)
        if (phase === 'commit' || phase === 'abort') emitDecision(ctx, tx, phase, row)
        if (phase !== 'prepared' || row === null || coordinator === null) continue
        state.locks.set(row, tx)
        state.coordinators.set(tx, coordinator)
        ctx.output({ type: 'vote', tx, yes: true })
        ctx.arm('inquire', ctx.config.inquireMs, tx)
      }
      const { open } = ctx.config
      if (typeof open === 'string' && !state.phase.has(open)) work(state, ctx, open)
      return state
    },
    on: {
      prepare(state, { from, body: { tx, row } }, ctx) {
        const phase = state.phase.get(tx) ?? 'working'
        if (phase === 'prepared') return sendVote(ctx, from, tx, true)
        if (phase !== 'working') return sendVote(ctx, from, tx, phase === 'commit')
        const holder = [...state.locks].find(([locked]) => rule.conflicts(row, locked))?.[1]
        if (holder === undefined) return vote(state, ctx, from, tx, row)
        ctx.output({ type: 'wait', tx, for: holder })
        if (!state.waiting.some((w) => w.tx === tx)) state.waiting.push({ from, tx, row })
      },
      decision(state, { from, body: { tx, decision } }, ctx) {
        if (rule.isNew(state.phase.get(tx) ?? 'working', decision)) decide(state, ctx, tx, decision)
        if (ctx.config.acks === 'yes') ctx.send(from, { type: 'acknowledge', tx })
      },
      read(_state, message, ctx) {
        const { row } = message.body
        ctx.reply(message, { type: 'read_ok', row, tx: ctx.disk.read<RowRecord>(`row ${row}`)?.tx ?? null })
      },
    },
    timers: {
      inquire(state, ctx, arg) {
        const tx = String(arg)
        const action = rule.inDoubt()
        if (action === 'wait') return
        if (action !== 'ask') return decide(state, ctx, tx, action)
        ctx.send(state.coordinators.get(tx)!, { type: 'inquire', tx })
        ctx.arm('inquire', ctx.config.inquireMs, tx)
      },
      patience: (state, ctx, tx) => abortUnilaterally(state, ctx, String(tx)),
    },
    view: ({ phase, locks, waiting }) => ({
      ...Object.fromEntries(
        [...phase].map(([tx, current]) => [tx, current === 'prepared' ? 'prepared (in doubt)' : current]),
      ),
      ...(locks.size > 0 && { locked: [...locks].map(([row, tx]) => `row ${row} by ${tx}`) }),
      ...(waiting.length > 0 && { waiting: waiting.map((w) => w.tx) }),
    }),
  })
}

type TransactionRecord = {
  readonly phase: Phase
  readonly row: string | null
  readonly coordinator: string | null
}

/** The last transaction that wrote a row, and the number of times it was applied. */
type RowRecord = { readonly tx: string; readonly times: number }

function sendVote(ctx: Context, to: string, tx: string, yes: boolean): void {
  ctx.output({ type: 'vote', tx, yes })
  ctx.send(to, { type: 'vote', tx, yes })
}

/** Emits a logged decision. Also called on restart, in case the node crashed before emitting the decision. */
function emitDecision(ctx: Context, tx: string, decision: Decision, row: string | null): void {
  ctx.output({ type: 'decide', tx, decision })
  const times = ctx.disk.read<RowRecord>(`row ${row}`)?.times
  if (decision === 'commit' && times !== undefined) ctx.output({ type: 'effect', id: tx, times })
}

/** Reads all transaction records from disk. */
function readRecords(ctx: Context): [string, TransactionRecord][] {
  return ctx.disk
    .keys()
    .filter((key) => key.startsWith('phase '))
    .map((key) => [key.slice('phase '.length), ctx.disk.read<TransactionRecord>(key)!])
}

export const twoPhaseCommit = defineProtocol({
  name: 'two-phase-commit',
  source:
    'Gray, Notes on Data Base Operating Systems, 1978; Bernstein, Hadzilacos & Goodman 1987, section 7.4',
  says: 'a coordinator collects votes, forces one decision to disk, and sends it to all participants',
  cluster: ['tm', 'rm1', 'rm2'],
  rules,
  roles: (rule) => ({ coordinator: coordinator(rule), participant: participant(rule) }),
  params: {
    votes: { default: 'yes', says: 'how participants vote: yes, no, or any (every combination is tried)' },
    open: {
      default: null,
      says: 'a transaction on which the participants have worked before the run begins',
    },
    patienceMs: {
      default: 100,
      says: 'how long the coordinator waits for votes, and a participant for the prepare',
    },
    inquireMs: {
      default: 200,
      says: 'how often a participant in doubt asks, and how often a coordinator repeats a decision without acknowledgement',
    },
    acks: {
      default: 'no',
      says: 'yes: participants acknowledge a decision, and the coordinator then deletes its record (needs wire=fifo)',
    },
  },
  assign(names, params) {
    const coordinators = names.filter(
      (name, i) => name.startsWith('tm') || (i === 0 && !names.some((n) => n.startsWith('tm'))),
    )
    const participants = names.filter((name) => !coordinators.includes(name))
    if (participants.length === 0)
      throw new RangeError(
        'two-phase-commit needs a coordinator and at least one participant, such as: tm rm1 rm2',
      )
    const { votes = 'yes', open = null, patienceMs = 100, inquireMs = 200, acks = 'no' } = params
    const assignment = (name: string): Assignment =>
      coordinators.includes(name)
        ? { role: 'coordinator', peers: participants, config: { patienceMs, inquireMs, acks } }
        : {
            role: 'participant',
            peers: participants.filter((p) => p !== name),
            config: { votes, open, patienceMs, inquireMs, acks },
          }
    return Object.fromEntries(names.map((name) => [name, assignment(name)]))
  },
  requests: {
    begin: {
      to: 'coordinator',
      fields: { tx: 't1', row: 'a' },
      says: 'runs a transaction that changes one row at every participant',
    },
    read: {
      to: 'participant',
      fields: { row: 'a' },
      says: 'reads which transaction last committed on a row',
    },
  },
  properties: [
    ...atomicCommit(),
    someCommit,
    effectOnce,
    noFracturedRead,
    blockedRows,
    waitsForEverything,
    { ...noneVisible, byName: true },
  ],
  situations: [inDoubtParticipant],
  label(body) {
    if (body.type === 'forget') return `forgets ${String(body['tx'])}`
    if (body.type === 'wait') return `${String(body['tx'])} waits for ${String(body['for'])}`
    if (body.type === 'decision' || body.type === 'begin_ok') return String(body['decision'])
    if (body.type === 'read_ok') return body['tx'] === null ? EMPTY_TEXT : String(body['tx'])
    return commitLabel(body) ?? body.type
  },
})
