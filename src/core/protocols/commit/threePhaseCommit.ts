/**
 * Three-phase commit and its termination protocol (Skeen, Nonblocking Commit Protocols, 1981). No process
 * commits while another operational process is still uncertain.
 */
import { type Context, defineNode, type Message } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { allFaultsExcept, BENIGN_FAULTS } from '../../world/tolerance.ts'
import { listCell } from '../basics/pictureCells.ts'
import { atomicCommit, type Decision } from './atomicCommit.ts'
import { threePhaseLabel } from './commitLabels.ts'

/**
 * A process in `wait` has voted Yes and is uncertain of the outcome. A process in `preCommitted` knows that
 * every participant has voted Yes.
 */
type Phase = 'working' | 'wait' | 'preCommitted' | Decision

/** The rules that the faulty variants in `threePhaseCommitVariants.ts` override. */
interface ThreePhaseCommitRules {
  /** Returns the coordinator's next step after a unanimous Yes vote. */
  afterVotes(): 'preCommit' | 'commit'
  /** Returns a new coordinator's next step, given the phases of all operational processes. */
  terminate(phases: readonly Phase[]): Decision | 'preCommit'
  /**
   * Returns the action to take when the coordinator fails. Returning `'terminate'` starts the termination
   * protocol.
   */
  onSilence(phase: Phase): 'terminate' | 'wait' | Decision
}

const rules: ThreePhaseCommitRules = {
  afterVotes: () => 'preCommit',
  terminate(phases) {
    if (phases.includes('commit')) return 'commit'
    if (phases.includes('abort')) return 'abort'
    // Move every process to `preCommitted` first, so that another crash can't leave any of them uncertain.
    return phases.includes('preCommitted') ? 'preCommit' : 'abort'
  },
  onSilence: () => 'terminate',
}

type Body =
  | { readonly type: 'begin' }
  | { readonly type: 'canCommit' }
  | { readonly type: 'vote'; readonly yes: boolean }
  | { readonly type: 'preCommit' }
  | { readonly type: 'ack' }
  | { readonly type: 'decision'; readonly decision: Decision }
  | { readonly type: 'down'; readonly who: string }
  | { readonly type: 'stateRequest' }
  | { readonly type: 'state'; readonly phase: Phase }

type Config = {
  readonly order: readonly string[]
  readonly begun: boolean
  readonly votes: string
  readonly detector: string
  readonly mayStop: readonly string[]
  readonly patienceMs: number
  readonly stopMs: number
}

interface State {
  phase: Phase
  /** Whether the process has stopped. Failures are crash-stop, so it stays inactive even after a restart. */
  stopped: boolean
  /** The processes that are believed to have failed. Their messages are ignored. */
  down: string[]
  /** The kind of response that the coordinator is collecting in `answers`, or null. */
  asking: 'votes' | 'states' | 'acks' | null
  answers: { readonly [name: string]: Phase }
}

/**
 * Creates a process. All processes have the same handlers, because any participant may become the
 * coordinator.
 *
 * Skeen assumes a perfect failure detector. To model it, a process that stops sends a `down` message to the
 * others. With `detector=timeout`, processes also suspect an unresponsive coordinator, and that suspicion may
 * be wrong.
 */
function site(rule: ThreePhaseCommitRules) {
  const others = (state: State, ctx: Context<Config>) =>
    ctx.peers.filter((name) => !state.down.includes(name))
  const coordinatorOf = (state: State, ctx: Context<Config>) =>
    ctx.config.order.find((name) => !state.down.includes(name))
  const isDecided = ({ phase }: State) => phase === 'commit' || phase === 'abort'

  /** Commits or aborts. The coordinator also sends the decision to the other processes. */
  function decide(state: State, ctx: Context<Config>, decision: Decision): void {
    state.phase = decision
    state.asking = null
    state.answers = {}
    ctx.disarm('silence')
    ctx.output({ type: 'decide', tx: 't1', decision })
    if (coordinatorOf(state, ctx) === ctx.self) sendToOthers(state, ctx, { type: 'decision', decision })
  }

  function sendToOthers(state: State, ctx: Context<Config>, body: Body): void {
    for (const name of others(state, ctx)) ctx.send(name, body)
  }

  /** Sends `body` to all operational processes and starts collecting their responses. */
  function startRound(
    state: State,
    ctx: Context<Config>,
    asking: 'votes' | 'states' | 'acks',
    body: Body,
  ): void {
    state.asking = asking
    state.answers = {}
    sendToOthers(state, ctx, body)
    armSilence(ctx)
    continueTermination(state, ctx)
  }

  const missing = (state: State, ctx: Context<Config>) =>
    others(state, ctx).filter((name) => state.answers[name] === undefined)

  function continueTermination(state: State, ctx: Context<Config>): void {
    // 1. Wait until every operational process has responded.
    if (state.asking === null || missing(state, ctx).length > 0) return
    // 2. If all have acknowledged `preCommit`, commit.
    if (state.asking === 'acks') return decide(state, ctx, 'commit')
    // 3. If all have voted Yes, send `preCommit`.
    if (state.asking === 'votes')
      return rule.afterVotes() === 'commit' ? decide(state, ctx, 'commit') : preCommit(state, ctx)
    // 4. If all have reported their states, apply the termination rule.
    const action = rule.terminate([state.phase, ...Object.values(state.answers)])
    if (action === 'preCommit') preCommit(state, ctx)
    else decide(state, ctx, action)
  }

  /** Starts the second phase, which tells every process that all votes were Yes. */
  function preCommit(state: State, ctx: Context<Config>): void {
    state.phase = 'preCommitted'
    startRound(state, ctx, 'acks', { type: 'preCommit' })
  }

  function recordResponse(
    state: State,
    ctx: Context<Config>,
    from: string,
    asking: State['asking'],
    phase: Phase,
  ) {
    if (state.asking !== asking || state.answers[from] !== undefined) return ctx.refuse()
    state.answers = { ...state.answers, [from]: phase }
    return continueTermination(state, ctx)
  }

  function markDown(state: State, ctx: Context<Config>, who: string): void {
    const wasCoordinator = coordinatorOf(state, ctx) === who
    // A missing vote counts as No, but a Yes that arrived before the failure still counts.
    const lostVote = state.asking === 'votes' && state.answers[who] === undefined
    // 1. Record the failure.
    state.down = [...state.down, who].sort()
    // 2. Abort if the failed process had not voted. A Yes that arrived before the failure still counts.
    if (lostVote) return decide(state, ctx, 'abort')
    // 3. If a participant failed, continue without it.
    if (!wasCoordinator) return continueTermination(state, ctx)
    // 4. If the coordinator failed, run the termination protocol: the next process in order takes over, and
    // sends its decision or collects the states of the others.
    const action = isDecided(state) ? 'terminate' : rule.onSilence(state.phase)
    if (action === 'wait') return
    if (action !== 'terminate') decide(state, ctx, action)
    else if (coordinatorOf(state, ctx) !== ctx.self) armSilence(ctx)
    else if (isDecided(state))
      sendToOthers(state, ctx, { type: 'decision', decision: state.phase as Decision })
    else startRound(state, ctx, 'states', { type: 'stateRequest' })
  }

  function armSilence(ctx: Context<Config>): void {
    if (ctx.config.detector === 'timeout') ctx.arm('silence', ctx.config.patienceMs)
  }

  const ignores = (state: State, { from }: Message<unknown>) => state.stopped || state.down.includes(from)

  return defineNode<State, Body, Config>({
    start(ctx) {
      const { begun, mayStop, stopMs } = ctx.config
      const state: State = {
        phase: 'working',
        stopped: ctx.boot === 'restart',
        down: [],
        asking: null,
        answers: {},
      }
      // 1. Failures are crash-stop, so a restarted process stays inactive.
      if (state.stopped) return state
      // 2. Schedule the failure of a process that may stop.
      if (mayStop.includes(ctx.self)) ctx.arm('stop', stopMs > 1 ? [1, stopMs] : 1)
      // 3. If the transaction has begun, the coordinator requests votes.
      if (begun && ctx.config.order[0] === ctx.self) startRound(state, ctx, 'votes', { type: 'canCommit' })
      return state
    },
    on: {
      /** Starts the first phase by requesting votes. */
      begin(state, message, ctx) {
        if (ignores(state, message) || state.phase !== 'working' || state.asking !== null) return ctx.refuse()
        startRound(state, ctx, 'votes', { type: 'canCommit' })
      },
      /** Votes. A No aborts at once, and a Yes leaves the process uncertain of the outcome. */
      canCommit(state, message, ctx) {
        if (ignores(state, message) || state.phase !== 'working') return ctx.refuse()
        const yes = ctx.config.votes === 'any' ? ctx.pick([true, false]) : ctx.config.votes === 'yes'
        ctx.output({ type: 'vote', tx: 't1', yes })
        ctx.send(message.from, { type: 'vote', yes })
        if (!yes) return decide(state, ctx, 'abort')
        state.phase = 'wait'
        armSilence(ctx)
      },
      /** Aborts on a No vote, and counts a Yes. */
      vote(state, message, ctx) {
        if (ignores(state, message) || state.asking !== 'votes') return ctx.refuse()
        if (!message.body.yes) return decide(state, ctx, 'abort')
        return recordResponse(state, ctx, message.from, 'votes', 'wait')
      },
      /** Acknowledges that all votes were Yes, so this process is no longer uncertain. */
      preCommit(state, message, ctx) {
        if (ignores(state, message) || isDecided(state) || state.phase === 'working') return ctx.refuse()
        state.phase = 'preCommitted'
        ctx.send(message.from, { type: 'ack' })
        armSilence(ctx)
      },
      /** Counts an acknowledgment of `preCommit`. The coordinator commits once it has all of them. */
      ack(state, message, ctx) {
        if (ignores(state, message)) return ctx.refuse()
        return recordResponse(state, ctx, message.from, 'acks', 'preCommitted')
      },
      decision(state, message, ctx) {
        if (ignores(state, message) || isDecided(state)) return ctx.refuse()
        decide(state, ctx, message.body.decision)
      },
      /** Handles a report from the failure detector. */
      down(state, message, ctx) {
        if (state.stopped || state.down.includes(message.body.who)) return ctx.refuse()
        markDown(state, ctx, message.body.who)
      },
      /** The sender is the new coordinator, so every process that precedes it in `order` must be down. */
      stateRequest(state, message, ctx) {
        if (ignores(state, message)) return ctx.refuse()
        const before = ctx.config.order.slice(0, ctx.config.order.indexOf(message.from))
        state.down = [...new Set([...state.down, ...before])].sort()
        state.asking = null
        state.answers = {}
        ctx.send(message.from, { type: 'state', phase: state.phase })
        if (!isDecided(state)) armSilence(ctx)
      },
      /** Collects a process's state for the termination protocol. */
      state(state, message, ctx) {
        if (ignores(state, message)) return ctx.refuse()
        return recordResponse(state, ctx, message.from, 'states', message.body.phase)
      },
    },
    timers: {
      /** Stops the process and, in the same step, notifies the others on behalf of the failure detector. */
      stop(state, ctx) {
        state.stopped = true
        state.asking = null
        state.answers = {}
        ctx.disarm('silence')
        ctx.output({ type: 'stop' })
        ctx.broadcast({ type: 'down', who: ctx.self })
      },
      /**
       * Suspects the coordinator or, if this process is the coordinator, every process that has not
       * responded.
       */
      silence(state, ctx) {
        if (state.stopped || isDecided(state)) return ctx.refuse()
        const leader = coordinatorOf(state, ctx)
        const suspects = leader === ctx.self ? missing(state, ctx) : [leader!]
        for (const who of suspects) markDown(state, ctx, who)
      },
    },
    view: ({ phase, stopped, down, asking, answers }) => ({
      phase: stopped ? 'stopped' : phase,
      ...(down.length > 0 && { down }),
      ...(asking !== null && { asking, heard: Object.keys(answers) }),
    }),
    picture: ({ phase, stopped, down, asking }) => ({
      isStopped: stopped,
      status: stopped ? 'stopped' : asking === null ? '' : `awaits ${asking}`,
      leads: asking !== null,
      values: { phase, 'believed down': listCell(down) },
    }),
  })
}

export const threePhaseCommit = defineProtocol({
  name: 'three-phase-commit',
  source:
    "Skeen, Nonblocking Commit Protocols, SIGMOD 1981; Skeen's thesis, 1982; Bernstein, Hadzilacos & Goodman 1987, section 7.5",
  says: 'two-phase commit with one more state between the votes and the commit; assumes crash-stop and a perfect failure detector',
  cluster: ['c', 'p1', 'p2'],
  rules,
  roles: (rule) => ({ coordinator: site(rule), participant: site(rule) }),
  params: {
    begun: { default: false, says: 'true if the coordinator asks for votes at the start' },
    votes: { default: 'yes', says: 'how participants vote: yes, no, or any (every combination is tried)' },
    detector: {
      default: 'perfect',
      says: 'perfect: only a process that has stopped counts as down; timeout: a silent coordinator does too',
    },
    mayStop: { default: [], says: 'the processes that may fail permanently at any time' },
    patienceMs: { default: 100, says: 'how long a process may be silent before it counts as down' },
    stopMs: {
      default: 1,
      says: 'in a timed run, a process in mayStop fails at a random time up to this limit',
    },
  },
  assign(names, params) {
    if (names.length < 2)
      throw new RangeError(
        'three-phase-commit needs a coordinator and at least one participant, such as: c p1 p2',
      )
    return Object.fromEntries(
      names.map((name, i) => [
        name,
        {
          role: i === 0 ? 'coordinator' : 'participant',
          peers: names.filter((n) => n !== name),
          config: { ...params, order: names },
        },
      ]),
    )
  },
  requests: { begin: { to: 'coordinator', fields: {}, says: 'begins the transaction t1' } },
  properties: atomicCommit(),
  tolerates: [
    // The failures that the protocol survives are the ones that the detector reports: those in `mayStop`.
    ...['yes', 'any'].map((votes) => ({
      faults: allFaultsExcept('loss', 'partition', 'crash'),
      names: ['c', 'p1', 'p2', 'p3'],
      params: { begun: true, votes, mayStop: ['c', 'p1', 'p2'], stopMs: 500 },
    })),
    {
      faults: BENIGN_FAULTS,
      params: { begun: true, mayStop: ['c'], stopMs: 300 },
      except: { AC5: 'termination assumes reliable links and a detector that reports every failure' },
    },
  ],
  label: threePhaseLabel,
})
