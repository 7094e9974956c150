/**
 * Two-phase commit with durable logs, crashes, timeouts and clients (Gray, Notes on Data Base Operating
 * Systems, 1978; Bernstein, Hadzilacos & Goodman, Concurrency Control and Recovery, section 7.4).
 *
 * A crash can erase a node's memory at any time. A decision therefore takes effect only when the coordinator
 * has forced it to disk, and a participant forces its Yes vote before sending it.
 */

import { type Context, defineNode, type OperationId } from '../../node/node.ts'
import type { Assignment } from '../../world/model.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { allFaultsExcept, BENIGN_FAULTS } from '../../world/tolerance.ts'
import { mapCells, storedUnder } from '../basics/pictureCells.ts'
import { effectOnce } from '../shared/effectOnce.ts'
import { formatValue, labelBy } from '../shared/labels.ts'
import { atomicCommit, type Decision, someCommit } from './atomicCommit.ts'
import { blockedRows, exclusiveLocks, waitsForEverything } from './blockedRows.ts'
import { abortHasNoEffect, commitIsApplied } from './clientOutcome.ts'
import { twoPhaseLabel } from './commitLabels.ts'
import { inDoubtParticipant } from './inDoubtParticipant.ts'
import { twoPhaseCommitPictures } from './inDoubtPicture.ts'
import { noFracturedRead } from './noFracturedRead.ts'
import { noneVisible } from './noneVisible.ts'
import { participant } from './twoPhaseCommitParticipant.ts'
import { rules, type TwoPhaseCommitRules } from './twoPhaseCommitRules.ts'

export type ToCoordinator =
  | { readonly type: 'begin'; readonly tx: string; readonly row: string }
  | { readonly type: 'vote'; readonly tx: string; readonly yes: boolean }
  | { readonly type: 'inquire'; readonly tx: string }
  | { readonly type: 'acknowledge'; readonly tx: string }

type CoordinatorConfig = { readonly patienceMs: number; readonly inquireMs: number; readonly acks: string }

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
    // 1. Stop collecting votes.
    state.collecting.delete(tx)
    ctx.disarm('votes', tx)
    // 2. Write the decision to the log.
    ctx.disk.write(`decision ${tx}`, decision)
    // 3. Make it durable with an fsync. This is the commit point.
    rule.forceDecision(ctx.disk)
    ctx.output({ type: 'decide', tx, decision })
    // 4. Send the decision to the participants and the client.
    ctx.broadcast({ type: 'decision', tx, decision })
    if (pending?.op) ctx.reply({ from: pending.client, op: pending.op }, { type: 'begin_ok', tx, decision })
    // 5. Retain the record for as long as a participant may ask for it.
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
    /** Recovers the logged decisions. Votes that were still being collected are lost. */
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
      /**
       * Starts the first phase by sending `prepare` to all participants. A retry gets the logged decision.
       */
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
        // 1. If the transaction is already decided, resend the decision.
        if (decision !== null) return ctx.send(from, { type: 'decision', tx, decision })
        const pending = state.collecting.get(tx)
        // 2. If it is unknown, its votes were lost in a crash, so abort.
        if (pending === undefined) return decide(state, ctx, tx, rule.unknown())
        // 3. Abort on a No vote.
        if (!yes) return decide(state, ctx, tx, 'abort')
        // 4. Count a Yes vote.
        const votes = pending.yes.includes(from) ? pending.yes : [...pending.yes, from].sort()
        state.collecting.set(tx, { ...pending, yes: votes })
        // 5. Commit once every participant has voted Yes.
        if (rule.mayCommit(votes, ctx.peers)) decide(state, ctx, tx, 'commit')
      },
      /** Sends the decision to an in-doubt participant. An unknown transaction is aborted. */
      inquire(state, { from, body: { tx } }, ctx) {
        const decision = decided(ctx, tx)
        if (decision !== null) return ctx.send(from, { type: 'decision', tx, decision })
        if (!state.collecting.has(tx)) decide(state, ctx, tx, rule.unknown())
      },
      /** Records an acknowledgment. The decision can be forgotten after the last one. */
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
      /** Resends the decision to the participants that have not acknowledged it. */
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
    picture: ({ collecting }, disk) => ({
      status: 'coordinator',
      leads: true,
      values: {
        ...mapCells(storedUnder<Decision>(disk, 'decision '), String),
        ...mapCells(collecting, ({ yes }) => (yes.length === 0 ? 'collecting' : `Yes: ${yes.join(' ')}`)),
      },
      details: {
        outcome: storedUnder<Decision>(disk, 'decision ')
          .map(([, decision]) => decision)
          .join(' '),
      },
    }),
  })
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
      says: 'a transaction that the participants have already executed when the run begins',
    },
    patienceMs: {
      default: 100,
      says: 'how long the coordinator waits for votes, and a participant for the prepare',
    },
    inquireMs: {
      default: 200,
      says: 'how often an in-doubt participant inquires, and a coordinator resends an unacknowledged decision',
    },
    acks: {
      default: 'no',
      says: 'yes: participants acknowledge a decision, and the coordinator then deletes its record (needs network=fifo)',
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
    abortHasNoEffect,
    commitIsApplied,
    exclusiveLocks,
  ],
  situations: [inDoubtParticipant],
  tolerates: [
    { faults: BENIGN_FAULTS, params: { votes: 'any' } },
    { faults: BENIGN_FAULTS, params: { open: 't1', patienceMs: 1000 } },
    {
      faults: BENIGN_FAULTS,
      names: ['tm1', 'tm2', 'rm1', 'rm2', 'rm3'],
      params: { votes: 'any', patienceMs: 400 },
      except: { WaitsForEverything: 'an in-doubt transaction blocks only its own rows' },
      requests: ['a', 'a', 'b', 'a'].map((row, i) => ({
        atMs: 20 * i,
        client: `c${i + 1}`,
        to: `tm${(i % 2) + 1}`,
        body: { type: 'begin', tx: `t${i + 1}`, row },
      })),
    },
    // Once the record is deleted, a late duplicate or a reused id would look like a new transaction.
    {
      faults: allFaultsExcept('duplicate', 'delay'),
      params: { acks: 'yes' },
      requests: [{ atMs: 0, client: 'client', to: 'tm', body: { type: 'begin', tx: 't1', row: 'a' } }],
    },
  ],
  label: labelBy(
    {
      forget: ({ tx }) => `forgets ${tx}`,
      wait: (body) => `${body['tx']} waits for ${body['for']}`,
      read: ({ row }) => ['read', `row ${row}`],
      read_ok: ({ tx }) => ['returns', tx === null ? formatValue(tx) : `${tx}'s write`],
    },
    twoPhaseLabel,
  ),
  pictures: twoPhaseCommitPictures,
})
