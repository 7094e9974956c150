/**
 * Two-phase commit with the presumed abort and presumed commit optimizations, which save log writes by giving
 * a missing record a default meaning (Mohan, Lindsay & Obermarck, Transaction Management in the R*
 * Distributed Database Management System, 1986).
 *
 * In-doubt participants also run the cooperative termination protocol (Bernstein, Hadzilacos & Goodman 1987,
 * section 7.4). The model has a single transaction, `t1`.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { listCell } from '../basics/pictureCells.ts'
import { labelBy } from '../shared/labels.ts'
import { atomicCommit, type Decision, someCommit } from './atomicCommit.ts'
import { oneCommitLabel } from './commitLabels.ts'
import { coordinatorPicture, participantPicture } from './commitPicture.ts'
import { noLostWork } from './noLostWork.ts'
import { recordDeleted } from './recordDeleted.ts'

/**
 * The outcome to presume when the coordinator has no record. With `nothing`, the coordinator logs every
 * decision and retains the record until all participants have acknowledged the decision.
 */
type Presumption = 'nothing' | Decision

/** The rules that the faulty variants in `commitRecoveryVariants.ts` override. */
interface CommitRecoveryRules {
  /**
   * Returns true if the coordinator may delete its record. `missing` lists the participants that have not yet
   * acknowledged the decision.
   */
  mayForget(missing: readonly string[], all: readonly string[]): boolean
  /** Forces the `collecting` record to disk before `prepare` is sent. Used only under presumed commit. */
  forceBegin(ctx: Context): void
  /** Returns the nodes that an in-doubt participant asks for the decision. */
  asks(coordinator: string, peers: readonly string[]): readonly string[]
  /** Runs before a participant that has not voted responds to a peer's inquiry. */
  beforeItSaysNoVote(abort: () => void): void
  /** Returns true if a participant deletes its commit record after acknowledging the commit. */
  forgetsCommit(): boolean
  /** Returns the action that an in-doubt participant takes when all its peers are also in doubt. */
  allInDoubt(): 'wait' | Decision
  /** Returns true if a participant that has restarted without a record may still vote Yes. */
  yesAfterCrash(): boolean
  /** Returns true if a read-only participant acts on a decision that it receives. */
  readerDecides(): boolean
}

const rules: CommitRecoveryRules = {
  mayForget: (missing) => missing.length === 0,
  forceBegin: (ctx) => ctx.disk.sync(),
  asks: (coordinator, peers) => [coordinator, ...peers],
  // Abort first, or this participant could still vote Yes after the peer has aborted.
  beforeItSaysNoVote: (abort) => abort(),
  forgetsCommit: () => false,
  allInDoubt: () => 'wait',
  // The crash has erased the participant's changes and released its locks.
  yesAfterCrash: () => false,
  // The coordinator forgets without waiting for readers, so what it sends them may be a wrong presumption.
  readerDecides: () => false,
}

type Config = { readonly presumes: Presumption; readonly inquireMs: number }
type CoordinatorConfig = Config & {
  /**
   * The participants that take part in the second phase. Under presumed abort and presumed commit, read-only
   * participants are excluded.
   */
  readonly writers: readonly string[]
  readonly patienceMs: number
}
type ParticipantConfig = Config & {
  readonly coordinator: string
  readonly votes: string
  readonly isReader: boolean
}

/**
 * Returns true if participants must force the decision to disk and acknowledge it. Neither step is needed for
 * the presumed outcome.
 */
const needsAck = (ctx: Context<Config>, decision: Decision) => decision !== ctx.config.presumes

interface Coordinator {
  /** Null if the coordinator has no record of the transaction. */
  phase: 'collecting' | Decision | null
  yes: readonly string[]
  /** The participants that have not acknowledged the decision. */
  missing: readonly string[]
}

type ToCoordinator =
  | { readonly type: 'vote'; readonly yes: boolean }
  | { readonly type: 'inquire' }
  | { readonly type: 'acknowledge' }

function coordinator(rule: CommitRecoveryRules) {
  /** Logs the decision if the presumption requires it, and then announces it. */
  function decide(state: Coordinator, ctx: Context<CoordinatorConfig>, decision: Decision): void {
    ctx.disarm('votes')
    // 1. Force the decision to disk (fsync). Under either presumption an abort needs no record, because
    // recovery infers it from a missing record (presumed abort) or a `collecting` record (presumed commit).
    if (decision === 'commit' || ctx.config.presumes === 'nothing') {
      ctx.disk.write('record', decision)
      ctx.disk.sync()
    }
    // 2. Send the decision to the participants.
    broadcastDecision(state, ctx, decision)
  }

  /** Sends the decision, and waits for acknowledgments unless it is the presumed outcome. */
  function broadcastDecision(state: Coordinator, ctx: Context<CoordinatorConfig>, decision: Decision): void {
    ctx.output({ type: 'decide', tx: 't1', decision })
    for (const name of ctx.config.writers) ctx.send(name, { type: 'decision', decision })
    Object.assign(state, { phase: decision, yes: [], missing: ctx.config.writers })
    if (needsAck(ctx, decision) && state.missing.length > 0) ctx.arm('repeat', ctx.config.inquireMs)
    else forget(state, ctx)
  }

  /** Deletes the transaction's log record. Later inquiries get the presumed outcome. */
  function forget(state: Coordinator, ctx: Context<CoordinatorConfig>): void {
    Object.assign(state, { phase: null, missing: [] })
    ctx.disarm('repeat')
    ctx.disk.write('record', null)
    ctx.output({ type: 'forget' })
  }

  /** Replies with the decision, or with the presumed outcome if there is no record. */
  function sendDecision({ phase }: Coordinator, ctx: Context<CoordinatorConfig>, to: string): void {
    if (phase === 'collecting') return
    const presumed = ctx.config.presumes === 'commit' ? 'commit' : 'abort'
    ctx.send(to, { type: 'decision', decision: phase ?? presumed })
  }

  return defineNode<Coordinator, ToCoordinator, CoordinatorConfig>({
    start(ctx) {
      const state: Coordinator = { phase: null, yes: [], missing: [] }
      // 1. On first boot, send `prepare`. Under presumed commit, force a `collecting` record to disk first.
      if (ctx.boot === 'first') {
        if (ctx.config.presumes === 'commit') {
          ctx.disk.write('record', 'collecting')
          rule.forceBegin(ctx)
        }
        ctx.broadcast({ type: 'prepare' })
        ctx.arm('votes', ctx.config.patienceMs)
        return { ...state, phase: 'collecting' }
      }
      // 2. After a crash, read the log.
      const record = ctx.disk.read<'collecting' | Decision>('record')
      // 3. Resend the logged decision. A `collecting` record means that the votes are lost, so abort.
      if (record !== null) broadcastDecision(state, ctx, record === 'collecting' ? 'abort' : record)
      return state
    },
    on: {
      /** Aborts on a No vote, and commits once every participant has voted Yes. */
      vote(state, { from, body: { yes } }, ctx) {
        if (state.phase !== 'collecting') return sendDecision(state, ctx, from)
        if (!yes) return decide(state, ctx, 'abort')
        state.yes = [...new Set([...state.yes, from])].sort()
        if (state.yes.length === ctx.peers.length) decide(state, ctx, 'commit')
      },
      inquire: (state, { from }, ctx) => sendDecision(state, ctx, from),
      /** Forgets the transaction once every participant has acknowledged the decision. */
      acknowledge(state, { from }, ctx) {
        if (!state.missing.includes(from)) return
        state.missing = state.missing.filter((name) => name !== from)
        if (rule.mayForget(state.missing, ctx.config.writers)) forget(state, ctx)
      },
    },
    timers: {
      /** Aborts if the votes don't arrive in time. */
      votes: (state, ctx) => decide(state, ctx, 'abort'),
      /** Resends the decision to the participants that have not acknowledged it. */
      repeat(state, ctx) {
        for (const name of state.missing) ctx.send(name, { type: 'decision', decision: state.phase })
        ctx.arm('repeat', ctx.config.inquireMs)
      },
    },
    picture: ({ phase, yes, missing }) =>
      coordinatorPicture(phase ?? 'no record', yes, { 'awaits ack': listCell(missing) }),
  })
}

interface Participant {
  /**
   * Null while the participant has done its work but has no record, and `lost` if it restarted in that state.
   * A `reader` has voted and is read-only, so the decision doesn't affect it.
   */
  phase: 'prepared' | 'reader' | 'lost' | Decision | null
  /** The peers that have reported that they are in doubt. */
  inDoubt: readonly string[]
}

type ToParticipant =
  | { readonly type: 'prepare' }
  | { readonly type: 'decision'; readonly decision: Decision }
  | { readonly type: 'inquire' }
  | { readonly type: 'in doubt' }

const hasNoRecord = ({ phase }: Participant): boolean => phase === null || phase === 'lost'

/** Returns true if the participant takes no part in the second phase, and so logs no Yes vote. */
const isReadOnly = ({ config }: Context<ParticipantConfig>): boolean =>
  config.isReader && config.presumes !== 'nothing'

function participant(rule: CommitRecoveryRules) {
  /** Logs the decision, and makes it durable with an fsync if `force` is set. */
  function decide(
    state: Participant,
    ctx: Context<ParticipantConfig>,
    decision: Decision,
    force: boolean,
  ): void {
    Object.assign(state, { phase: decision, inDoubt: [] })
    ctx.disarm('inquire')
    ctx.disk.write('record', decision)
    if (force) ctx.disk.sync()
    ctx.output({ type: 'decide', tx: 't1', decision })
  }

  function vote(state: Participant, ctx: Context<ParticipantConfig>, to: string): void {
    const choice = ctx.config.votes
    // 1. A participant that lost its work in a crash must vote No.
    const canCommit = state.phase !== 'lost' || rule.yesAfterCrash()
    // 2. If it is read-only, it votes No without deciding, because it may have voted Yes before the crash.
    if (!canCommit && isReadOnly(ctx)) {
      // It may have voted Yes before the crash, so it can't conclude that the transaction aborts.
      sendVote(ctx, to, false)
      ctx.output({ type: 'stop' })
      return
    }
    const yes = canCommit && (choice === 'any' ? ctx.pick([true, false]) : choice === 'yes')
    // 3. Force an abort record before voting No, or a prepare record before voting Yes. A read-only
    // participant logs nothing.
    if (!yes) decide(state, ctx, 'abort', true)
    else if (isReadOnly(ctx)) {
      state.phase = 'reader'
    } else {
      state.phase = 'prepared'
      ctx.disk.write('record', 'prepared')
      ctx.disk.sync()
      ctx.arm('inquire', ctx.config.inquireMs)
    }
    // 4. Send the vote.
    sendVote(ctx, to, yes)
    if (state.phase === 'reader') ctx.output({ type: 'stop' })
  }

  return defineNode<Participant, ToParticipant, ParticipantConfig>({
    start(ctx) {
      // 1. Read the transaction's log record.
      const phase = ctx.disk.read<'prepared' | Decision>('record')
      // 2. If prepared, the participant is in doubt and must inquire. If it restarted with no record, its
      // work is lost.
      if (phase === 'prepared') {
        ctx.output({ type: 'vote', tx: 't1', yes: true })
        ctx.arm('inquire', ctx.config.inquireMs)
      } else if (phase !== null) ctx.output({ type: 'decide', tx: 't1', decision: phase })
      else if (ctx.boot === 'restart') {
        ctx.output({ type: ctx.config.isReader ? 'stop' : 'lost work' })
        return { phase: 'lost', inDoubt: [] }
      }
      return { phase, inDoubt: [] }
    },
    on: {
      /** Votes, or repeats the earlier vote if the request is a duplicate. */
      prepare(state, { from }, ctx) {
        if (hasNoRecord(state)) return vote(state, ctx, from)
        sendVote(ctx, from, state.phase !== 'abort')
      },
      decision(state, { from, body: { decision } }, ctx) {
        // 1. A read-only participant ignores the decision.
        if (isReadOnly(ctx) && !rule.readerDecides()) return
        // 2. Log the decision, and force it to disk unless it is the presumed outcome.
        if (state.phase === 'prepared' || (hasNoRecord(state) && decision === 'abort'))
          decide(state, ctx, decision, needsAck(ctx, decision))
        // 3. Acknowledge it, unless it is the presumed outcome or came from a peer.
        if (!needsAck(ctx, decision) || from !== ctx.config.coordinator) return
        ctx.send(from, { type: 'acknowledge' })
        // 4. Keep a commit record, because a peer in doubt may still ask for it.
        if (decision !== 'commit' || !rule.forgetsCommit()) return
        state.phase = null
        ctx.disk.write('record', null)
      },
      /** Responds to a peer in the cooperative termination protocol. */
      inquire(state, { from }, ctx) {
        // 1. A participant that is in doubt itself can't help.
        if (state.phase === 'prepared') {
          // If the rule is to wait, the peer blocks either way, so there is no need to reply.
          if (rule.allInDoubt() !== 'wait') ctx.send(from, { type: 'in doubt' })
          return
        }
        // 2. If it has not voted, abort unilaterally.
        if (hasNoRecord(state)) rule.beforeItSaysNoVote(() => decide(state, ctx, 'abort', true))
        // 3. Send the decision. A read-only participant doesn't know it.
        if (state.phase !== 'reader')
          ctx.send(from, { type: 'decision', decision: hasNoRecord(state) ? 'abort' : state.phase })
      },
      /** Counts the peers that are also in doubt. Only a faulty variant decides when all of them are. */
      'in doubt'(state, { from }, ctx) {
        const action = rule.allInDoubt()
        if (state.phase !== 'prepared' || action === 'wait') return
        state.inDoubt = [...new Set([...state.inDoubt, from])].sort()
        if (state.inDoubt.length === ctx.peers.length) decide(state, ctx, action, true)
      },
    },
    timers: {
      /** Asks the coordinator and the other participants for the decision. */
      inquire(_state, ctx) {
        for (const name of rule.asks(ctx.config.coordinator, ctx.peers)) ctx.send(name, { type: 'inquire' })
        ctx.arm('inquire', ctx.config.inquireMs)
      },
    },
    picture: ({ phase }) => participantPicture(phase ?? 'no record'),
  })
}

function sendVote(ctx: Context, to: string, yes: boolean): void {
  ctx.output({ type: 'vote', tx: 't1', yes })
  ctx.send(to, { type: 'vote', yes })
}

const READ_ONLY = { AC4: 'a read-only participant has nothing to commit' }

export const commitRecovery = defineProtocol({
  name: 'commit-recovery',
  source:
    'Mohan, Lindsay & Obermarck, Transaction Management in the R* Distributed Database Management System, ACM TODS 11(4), 1986',
  says: 'two-phase commit with presumed abort or commit, acknowledgments and cooperative termination',
  cluster: ['tm', 'rm1', 'rm2'],
  rules,
  roles: (rule) => ({ coordinator: coordinator(rule), participant: participant(rule) }),
  params: {
    presumes: {
      default: 'abort',
      says: 'the outcome that a coordinator with no record presumes: "abort", "commit", or "nothing"',
    },
    votes: { default: 'yes', says: 'how participants vote: yes, no, or any (every combination is tried)' },
    readers: { default: 0, says: 'how many participants are read-only, counting from the last' },
    patienceMs: { default: 100, says: 'how long the coordinator waits for votes' },
    inquireMs: { default: 200, says: 'how often inquiries and decisions are resent' },
  },
  assign(names, { presumes = 'abort', votes = 'yes', readers = 0, patienceMs = 100, inquireMs = 200 }) {
    const [tm, ...participants] = names
    if (tm === undefined || participants.length === 0)
      throw new RangeError(
        'commit-recovery needs a coordinator and at least one participant, such as: tm rm1 rm2',
      )
    if (!['nothing', 'abort', 'commit'].includes(String(presumes)))
      throw new RangeError(`presumes is "abort", "commit" or "nothing", not "${String(presumes)}"`)
    const changed = participants.slice(0, participants.length - Number(readers))
    const writers = presumes === 'nothing' ? participants : changed
    const assignParticipant = (name: string) => ({
      role: 'participant',
      peers: writers.filter((other) => other !== name),
      config: { coordinator: tm, presumes, votes, isReader: !changed.includes(name), inquireMs },
    })
    return {
      [tm]: {
        role: 'coordinator',
        peers: participants,
        config: { presumes, writers, patienceMs, inquireMs },
      },
      ...Object.fromEntries(participants.map((name) => [name, assignParticipant(name)])),
    }
  },
  properties: [...atomicCommit(), someCommit, noLostWork, recordDeleted],
  tolerates: [
    ...['abort', 'commit', 'nothing'].flatMap((presumes) => [
      { faults: BENIGN_FAULTS, params: { presumes, votes: 'any' } },
      {
        faults: BENIGN_FAULTS,
        names: ['tm', 'rm1', 'rm2', 'rm3'],
        params: { presumes, readers: 1, patienceMs: 400 },
        ...(presumes !== 'nothing' && { except: READ_ONLY }),
      },
    ]),
    { faults: BENIGN_FAULTS, params: { readers: 2, patienceMs: 400 }, except: READ_ONLY },
  ],
  label: labelBy(
    {
      forget: 'erases record',
      stop: 'has only read',
    },
    oneCommitLabel,
  ),
})
