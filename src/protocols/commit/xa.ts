/**
 * The XA protocol between transaction managers and resource managers (X/Open, Distributed Transaction
 * Processing: The XA Specification, 1991).
 *
 * Each transaction manager runs a recovery job that resolves the branches left in doubt by a crash. Several
 * transaction managers may share the resource managers. A transaction manager runs at most one transaction,
 * with an id derived from the manager's name, such as `tm1-1`.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { atomicCommit, commitLabel, type Decision, someCommit } from './atomicCommit.ts'
import { damageReported, logEnds } from './xaProperties.ts'

/** The information that the recovery job has about a branch returned by `xa_recover`. */
interface FoundBranch {
  /** Whether the branch belongs to this transaction manager. */
  readonly isMine: boolean
  /** Whether the transaction is still undecided. */
  readonly isInProgress: boolean
  /** Whether the transaction manager's log has a commit record for the transaction. */
  readonly isCommitted: boolean
}

/** The rules that the faulty variants in `xaFlaws.ts` override. */
interface XaRules {
  /** Returns the call that the recovery job makes for a branch, or null to skip the branch. */
  recover(branch: FoundBranch): 'commit' | 'rollback' | null
  /** Returns true if the transaction may commit, given the resource managers that have prepared. */
  mayCommit(prepared: readonly string[], all: readonly string[]): boolean
  /**
   * Returns true if the commit record may be deleted. `missing` lists the resource managers that have not yet
   * acknowledged the commit.
   */
  mayForget(missing: readonly string[], all: readonly string[]): boolean
  /**
   * Decides how to handle an `XAER_NOTA` (unknown id) response to a commit: treat the branch as complete, or
   * retry.
   */
  onUnknown(): 'ended' | 'repeat'
  /** Handles heuristic damage, where an operator has completed a branch contrary to the decision. */
  onDamage(report: () => void, forget: () => void): void
  /** Returns true if a prepared branch survives when its connection closes. */
  outlivesConnection(): boolean
  /**
   * Returns true if the resource manager supports `prepare`. A resource manager that doesn't support it
   * commits as soon as its work ends.
   */
  canPrepare(isLast: boolean): boolean
}

const rules: XaRules = {
  recover({ isMine, isInProgress, isCommitted }) {
    if (!isMine || isInProgress) return null
    return isCommitted ? 'commit' : 'rollback'
  },
  mayCommit: (prepared, all) => prepared.length === all.length,
  mayForget: (missing) => missing.length === 0,
  onUnknown: () => 'ended',
  // Report first. In the opposite order, a crash between the two steps would erase all evidence of the
  // damage.
  onDamage(report, forget) {
    report()
    forget()
  },
  outlivesConnection: () => true,
  canPrepare: () => true,
}

/**
 * The calls that precede the decision, in order. Each call completes on all resource managers before the next
 * one starts.
 */
const CALLS = ['start', 'end', 'prepare'] as const
type Call = (typeof CALLS)[number]

type Outcome = 'ok' | 'rolled back' | 'unknown' | `${Decision} by hand`

type ManagerConfig = {
  readonly isActive: boolean
  readonly from: Call
  readonly patienceMs: number
  readonly recoverMs: number
}

interface Manager {
  /**
   * The call in progress before the decision. After the decision, this is `commit` for as long as the log has
   * a commit record, and null otherwise.
   */
  phase: Call | 'commit' | null
  /** The resource managers that have responded to the current call. */
  answered: readonly string[]
  /** The resource managers that have not acknowledged the commit. */
  missing: readonly string[]
}

type ToManager =
  | { readonly type: 'answer'; readonly call: string; readonly tx: string; readonly outcome: Outcome }
  | { readonly type: 'list'; readonly branches: readonly string[] }

function manager(rule: XaRules) {
  const ownTx = (ctx: Context<ManagerConfig>) => `${ctx.self}-1`

  function makeCall(state: Manager, ctx: Context<ManagerConfig>, call: Call): void {
    Object.assign(state, { phase: call, answered: [] })
    ctx.broadcast({ type: call, tx: ownTx(ctx) })
    if (call === 'prepare') commitIfAllowed(state, ctx)
  }

  function commitIfAllowed(state: Manager, ctx: Context<ManagerConfig>): void {
    if (!rule.mayCommit(state.answered, ctx.peers)) return
    ctx.disarm('votes')
    ctx.disk.write('commit', true)
    ctx.disk.sync()
    emitCommit(state, ctx)
    ctx.broadcast({ type: 'commit', tx: ownTx(ctx) })
  }

  function emitCommit(state: Manager, ctx: Context<ManagerConfig>): void {
    ctx.output({ type: 'decide', tx: ownTx(ctx), decision: 'commit' })
    Object.assign(state, { phase: 'commit', answered: [], missing: ctx.peers })
  }

  /** Rolls back without writing to the log, because XA uses presumed rollback. */
  function rollBack(state: Manager, ctx: Context<ManagerConfig>): void {
    ctx.disarm('votes')
    Object.assign(state, { phase: null, answered: [] })
    ctx.output({ type: 'decide', tx: ownTx(ctx), decision: 'abort' })
    ctx.broadcast({ type: 'rollback', tx: ownTx(ctx) })
  }

  function confirm(state: Manager, ctx: Context<ManagerConfig>, from: string): void {
    if (state.phase !== 'commit') return
    state.missing = state.missing.filter((name) => name !== from)
    if (!rule.mayForget(state.missing, ctx.peers)) return
    Object.assign(state, { phase: null, missing: [] })
    ctx.disk.write('commit', null)
    ctx.output({ type: 'erase', tx: ownTx(ctx) })
  }

  /** Runs one recovery pass, which resends unacknowledged commits and requests the in-doubt branches. */
  function runRecovery(state: Manager, ctx: Context<ManagerConfig>): void {
    for (const name of state.missing) ctx.send(name, { type: 'commit', tx: ownTx(ctx) })
    ctx.broadcast({ type: 'recover' })
    ctx.arm('recover', ctx.config.recoverMs)
  }

  return defineNode<Manager, ToManager, ManagerConfig>({
    start(ctx) {
      const state: Manager = { phase: null, answered: [], missing: [] }
      if (ctx.boot === 'restart') {
        if (ctx.disk.read('commit') === true) emitCommit(state, ctx)
        else if (ctx.config.isActive) ctx.output({ type: 'erase', tx: ownTx(ctx) })
        runRecovery(state, ctx)
        return state
      }
      ctx.arm('recover', ctx.config.recoverMs)
      if (!ctx.config.isActive) return state
      ctx.arm('votes', ctx.config.patienceMs)
      makeCall(state, ctx, ctx.config.from)
      return state
    },
    on: {
      answer(state, { from, body: { call, tx, outcome } }, ctx) {
        if (outcome.endsWith('by hand')) {
          const forget = () => ctx.send(from, { type: 'forget', tx })
          const report = () => ctx.output({ type: 'report', tx, at: from, outcome })
          const matchesDecision = outcome.startsWith('commit') === (call === 'commit')
          return matchesDecision ? forget() : rule.onDamage(report, forget)
        }
        if (tx !== ownTx(ctx)) return
        if (call === 'commit' || call === 'forget') {
          if (outcome === 'ok' || rule.onUnknown() === 'ended') confirm(state, ctx, from)
        } else if (call === state.phase) {
          if (outcome !== 'ok') return rollBack(state, ctx)
          state.answered = [...new Set([...state.answered, from])].sort()
          if (call === 'prepare') commitIfAllowed(state, ctx)
          else if (state.answered.length === ctx.peers.length)
            makeCall(state, ctx, CALLS[CALLS.indexOf(call as Call) + 1]!)
        }
      },
      list(state, { from, body: { branches } }, ctx) {
        const own = ownTx(ctx)
        for (const tx of branches) {
          const call = rule.recover({
            isMine: tx === own,
            isInProgress: tx === own && state.phase !== null && state.phase !== 'commit',
            isCommitted: tx === own && state.phase === 'commit',
          })
          if (call !== null) ctx.send(from, { type: call, tx })
        }
      },
    },
    timers: {
      votes: rollBack,
      recover: runRecovery,
    },
  })
}

interface Branch {
  readonly phase: 'working' | 'prepared' | Decision
  /**
   * Whether the branch was completed heuristically and the transaction manager has not yet called `forget`.
   */
  readonly isByHand: boolean
}

type ResourceConfig = {
  readonly open: readonly string[]
  readonly votes: string
  readonly isLast: boolean
  readonly operator: Decision | null
  readonly disconnectMs: number
  readonly operatorMs: number
}

interface Resource {
  branches: Map<string, Branch>
}

type ToResource =
  | { readonly type: Call | 'commit' | 'rollback' | 'forget'; readonly tx: string }
  | { readonly type: 'recover' }

function resource(rule: XaRules) {
  function save(state: Resource, ctx: Context, tx: string, branch: Branch): void {
    state.branches.set(tx, branch)
    ctx.disk.write(tx, branch)
    ctx.disk.sync()
  }

  function change(state: Resource, ctx: Context, tx: string, phase: Branch['phase'], isByHand = false): void {
    save(state, ctx, tx, { phase, isByHand })
    if (phase !== 'prepared') for (const timer of ['disconnect', 'operator']) ctx.disarm(timer, tx)
    emitBranch(ctx, tx, { phase, isByHand })
  }

  function emitBranch(ctx: Context, tx: string, { phase, isByHand }: Branch): void {
    if (phase === 'prepared') ctx.output({ type: 'vote', tx, yes: true })
    else ctx.output({ type: 'decide', tx, decision: phase, ...(isByHand && { byHand: true }) })
  }

  /**
   * Runs the second phase for a branch. Returns `unknown` if the branch has already ended or never existed.
   */
  function completeBranch(state: Resource, ctx: Context, tx: string, decision: Decision): Outcome {
    const branch = state.branches.get(tx)
    if (branch?.isByHand) return `${branch.phase as Decision} by hand`
    if (branch?.phase !== 'prepared' && !(branch?.phase === 'working' && decision === 'abort'))
      return 'unknown'
    change(state, ctx, tx, decision)
    return 'ok'
  }

  function answer(ctx: Context, to: string, call: string, tx: string, outcome: Outcome): void {
    ctx.send(to, { type: 'answer', call, tx, outcome })
  }

  return defineNode<Resource, ToResource, ResourceConfig>({
    start(ctx) {
      const branches = new Map<string, Branch>()
      if (ctx.boot === 'first')
        for (const tx of ctx.config.open) branches.set(tx, { phase: 'working', isByHand: false })
      for (const tx of ctx.disk.keys()) {
        const branch = ctx.disk.read<Branch>(tx)
        if (branch === null) continue
        branches.set(tx, branch)
        emitBranch(ctx, tx, branch)
      }
      return { branches }
    },
    on: {
      start(state, { from, body: { tx } }, ctx) {
        if (!state.branches.has(tx)) state.branches.set(tx, { phase: 'working', isByHand: false })
        answer(ctx, from, 'start', tx, 'ok')
      },
      end(state, { from, body: { tx } }, ctx) {
        const isWorking = state.branches.get(tx)?.phase === 'working'
        if (isWorking && !rule.canPrepare(ctx.config.isLast)) change(state, ctx, tx, 'commit')
        answer(ctx, from, 'end', tx, state.branches.has(tx) ? 'ok' : 'unknown')
      },
      prepare(state, { from, body: { tx } }, ctx) {
        const { votes } = ctx.config
        if (state.branches.get(tx)?.phase === 'working') {
          const yes = votes === 'any' ? ctx.pick([true, false]) : votes === 'yes'
          change(state, ctx, tx, yes ? 'prepared' : 'abort')
          if (yes) ctx.arm('disconnect', ctx.config.disconnectMs, tx)
          if (yes && ctx.config.operator !== null) ctx.arm('operator', ctx.config.operatorMs, tx)
        }
        const phase = state.branches.get(tx)?.phase ?? 'abort'
        answer(ctx, from, 'prepare', tx, phase === 'abort' ? 'rolled back' : 'ok')
      },
      commit: (state, { from, body: { tx } }, ctx) =>
        answer(ctx, from, 'commit', tx, completeBranch(state, ctx, tx, 'commit')),
      rollback(state, { from, body: { tx } }, ctx) {
        const outcome = completeBranch(state, ctx, tx, 'abort')
        // The transaction manager needs a response to a rollback only if the outcome was heuristic.
        if (outcome.endsWith('by hand')) answer(ctx, from, 'rollback', tx, outcome)
      },
      forget(state, { from, body: { tx } }, ctx) {
        const branch = state.branches.get(tx)
        if (branch?.isByHand) save(state, ctx, tx, { ...branch, isByHand: false })
        answer(ctx, from, 'forget', tx, 'ok')
      },
      recover(state, { from }, ctx) {
        const isOpen = ({ phase, isByHand }: Branch) => phase === 'prepared' || isByHand
        const branches = [...state.branches].filter(([, branch]) => isOpen(branch)).map(([tx]) => tx)
        if (branches.length > 0) ctx.send(from, { type: 'list', branches: branches.sort() })
      },
    },
    timers: {
      /** Models the connection closing after a transaction manager crash or an idle timeout. */
      disconnect(state, ctx, tx) {
        if (!rule.outlivesConnection()) change(state, ctx, String(tx), 'abort')
      },
      /** Models an operator who stops waiting and completes the branch heuristically. */
      operator(state, ctx, tx) {
        change(state, ctx, String(tx), ctx.config.operator!, true)
      },
    },
  })
}

export const xa = defineProtocol({
  name: 'xa',
  source: 'X/Open, Distributed Transaction Processing: The XA Specification, 1991',
  says: 'transaction managers (tm...), resource managers, and a recovery job for the branches that a crash leaves behind',
  cluster: ['tm1', 'tm2', 'rm1', 'rm2'],
  rules,
  roles: (rule) => ({ manager: manager(rule), participant: resource(rule) }),
  params: {
    active: { default: 1, says: 'how many of the managers have a transaction: the first ones' },
    from: { default: 'prepare', says: 'the call that a transaction begins with: start, end or prepare' },
    votes: {
      default: 'yes',
      says: 'how resource managers vote: yes, no, or any (every combination is tried)',
    },
    operator: {
      default: null,
      says: 'what somebody does by hand with a prepared branch of the last resource manager: commit or abort',
    },
    patienceMs: { default: 100, says: 'how long a manager waits for all to prepare' },
    recoverMs: { default: 1000, says: 'how often the recovery job runs' },
    disconnectMs: { default: 500, says: 'how long after a prepare its connection closes' },
    operatorMs: { default: 2000, says: 'how long after a prepare somebody settles it by hand' },
  },
  assign(names, params) {
    const managers = names.filter((name) => name.startsWith('tm'))
    const resources = names.filter((name) => !managers.includes(name))
    if (managers.length === 0 || resources.length === 0)
      throw new RangeError(
        'xa needs a transaction manager, whose name begins with tm, and a resource manager, such as: tm1 rm1 rm2',
      )
    const { from, votes, operator, patienceMs, recoverMs, disconnectMs, operatorMs } = params
    if (!CALLS.includes(from as Call))
      throw new RangeError(`from is "start", "end" or "prepare", not "${String(from)}"`)
    if (operator !== null && operator !== 'commit' && operator !== 'abort')
      throw new RangeError(`operator is "commit" or "abort", not "${String(operator)}"`)
    const active = managers.slice(0, Number(params['active']))
    const open = from === 'start' ? [] : active.map((name) => `${name}-1`)
    return {
      ...Object.fromEntries(
        managers.map((name) => [
          name,
          {
            role: 'manager',
            peers: resources,
            config: {
              isActive: active.includes(name),
              from: from!,
              patienceMs: patienceMs!,
              recoverMs: recoverMs!,
            },
          },
        ]),
      ),
      ...Object.fromEntries(
        resources.map((name) => [
          name,
          {
            role: 'participant',
            peers: resources.filter((other) => other !== name),
            config: {
              open,
              votes: votes!,
              isLast: name === resources.at(-1),
              operator: name === resources.at(-1) ? operator! : null,
              disconnectMs: disconnectMs!,
              operatorMs: operatorMs!,
            },
          },
        ]),
      ),
    }
  },
  properties: [...atomicCommit(), someCommit, damageReported, logEnds],
  label(body) {
    if (body.type === 'answer') return body['outcome'] === 'ok' ? 'ok' : String(body['outcome'])
    if (body.type === 'list') return (body['branches'] as readonly string[]).join(' ') || 'nothing'
    if (body.type === 'erase') return 'has no record'
    if (body.type === 'report') return `damage at ${String(body['at'])}`
    return `${commitLabel(body) ?? body.type}${body['byHand'] === true ? ' by hand' : ''}`
  },
})
