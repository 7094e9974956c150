/**
 * A worker that requests a lock from several servers, and acquires the lock if a quorum grants it in time.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { listCell } from '../basics/pictureCells.ts'
import { labelBy } from '../shared/labels.ts'
import { safeLeaseMs } from './leaseDuration.ts'
import { doneLabel } from './lockProperties.ts'

export const lockWorkerParams = {
  times: { default: 1, says: 'how often each worker takes the lock' },
  termMs: { default: 40, says: 'how long a lock lasts' },
  workMs: { default: 10, says: 'how long a worker needs it' },
  retryMs: { default: 50, says: 'the minimum time before a worker retries' },
}

/** The decisions that a worker makes when it acquires the lock. */
export interface LockWorkerRules {
  /** Returns the number of servers that must grant the lock. */
  quorum(servers: number): number
  /** Returns how long the worker may use the lock, measured from its request. */
  validMs(termMs: number, drift: number): number
}

/** Returns the term minus a margin for clock drift. The margin is rounded up to whole milliseconds. */
export function termLessDrift(termMs: number, drift: number): number {
  return termMs - Math.ceil(termMs - safeLeaseMs(termMs, drift))
}

type Config = {
  readonly maxDrift: number
  readonly times: number
  readonly termMs: number
  readonly workMs: number
  readonly retryMs: number
}

type Reply = { readonly type: 'yes' | 'no'; readonly id: string }

interface LockWorker {
  /** The boot count, which keeps request IDs unique across restarts. */
  life: number
  /** The number of attempts since boot. */
  attempts: number
  askedMs: number
  /** The servers that have granted the current attempt. */
  yes: string[]
  /** The servers that have denied the current attempt. */
  no: string[]
  phase: 'idle' | 'asking' | 'holding'
  /** How many more times the worker needs the lock. */
  left: number
}

const idOf = ({ life, attempts }: LockWorker, ctx: Context<Config>) => `${ctx.self} ${life}.${attempts}`

function isCurrentReply(state: LockWorker, { id }: Reply, ctx: Context<Config>): boolean {
  return state.phase === 'asking' && id === idOf(state, ctx)
}

/**
 * Creates a worker whose peers are the lock servers. The worker measures the lock's term on its own clock,
 * starting when it sends the request. Once it has the lock, it works for `workMs` and then sends a release,
 * even if the lock has expired by then.
 */
export const lockWorker = ({ quorum, validMs }: LockWorkerRules) =>
  defineNode<LockWorker, Reply, Config>({
    start(ctx) {
      const life = (ctx.disk.read<number>('lives') ?? 0) + 1
      ctx.disk.write('lives', life)
      ctx.disk.sync()
      ctx.arm('attempt', 0)
      const left = ctx.config.times
      // A restart loses the worker's progress, so it starts over.
      if (ctx.boot === 'restart') ctx.output({ type: 'worked', left })
      return { life, attempts: 0, askedMs: 0, yes: [], no: [], phase: 'idle', left }
    },
    on: {
      yes(state, { from, body }, ctx) {
        // 1. Ignore a duplicate, or a reply to an earlier attempt.
        if (!isCurrentReply(state, body, ctx) || state.yes.includes(from)) return
        state.yes = [...state.yes, from].sort()
        // 2. Wait until a quorum of servers has granted the lock.
        if (state.yes.length < quorum(ctx.peers.length)) return
        // 3. Compute the validity time from the start of the attempt, allowing for clock drift.
        const untilMs = state.askedMs + validMs(ctx.config.termMs, ctx.config.maxDrift)
        const fromMs = ctx.now()
        // 4. If the lock has already expired, release it and retry.
        if (fromMs >= untilMs) return release(state, ctx)
        // 5. Otherwise, hold the lock and do the work.
        state.phase = 'holding'
        ctx.output({ type: 'holds', fromMs, untilMs })
        ctx.arm('done', ctx.config.workMs)
        ctx.disarm('attempt')
      },
      /** Counts a denial, and releases the lock once a quorum is out of reach. */
      no(state, { from, body }, ctx) {
        if (!isCurrentReply(state, body, ctx) || state.no.includes(from)) return
        state.no = [...state.no, from].sort()
        if (state.no.length > ctx.peers.length - quorum(ctx.peers.length)) release(state, ctx)
      },
    },
    timers: {
      attempt(state, ctx) {
        // 1. If the previous attempt timed out, release its locks.
        if (state.phase === 'asking') release(state, ctx)
        // 2. Note the start time of the new attempt.
        Object.assign(state, {
          attempts: state.attempts + 1,
          askedMs: ctx.now(),
          yes: [],
          no: [],
          phase: 'asking',
        })
        // 3. Request the lock from every server.
        ctx.broadcast({ type: 'set', id: idOf(state, ctx) })
        scheduleRetry(ctx)
      },
      /** Finishes the work and releases the lock, even if it has expired by now. */
      done(state, ctx) {
        state.left--
        ctx.output({ type: 'worked', left: state.left })
        release(state, ctx)
        if (state.left === 0) ctx.disarm('attempt')
      },
    },
    picture: ({ phase, yes, left }) => ({
      status: left === 0 ? 'done' : phase,
      leads: phase === 'holding',
      waits: phase === 'asking',
      values: { 'granted by': phase === 'idle' ? null : listCell(yes) },
    }),
  })

/**
 * Releases the lock on every server that has not denied the request. This includes servers that haven't
 * replied, because their grants may have been lost in transit.
 */
function release(state: LockWorker, ctx: Context<Config>): void {
  state.phase = 'idle'
  for (const server of ctx.peers)
    if (!state.no.includes(server)) ctx.send(server, { type: 'del', id: idOf(state, ctx) })
  scheduleRetry(ctx)
}

/** Schedules the next attempt after a random delay, so that competing workers don't keep colliding. */
function scheduleRetry(ctx: Context<Config>): void {
  const { retryMs } = ctx.config
  ctx.arm('attempt', [retryMs, 2 * retryMs])
}

export const lockLabel = labelBy({
  set: ['SET NX'],
  del: ['DEL'],
  yes: ['granted'],
  no: ['refused:', 'key exists'],
  copy: ({ worker }) => ['replicate lock', worker !== null && `of ${worker}`],
  copied: ['replicated'],
  holds: ({ untilMs }) => `holds until ${Math.round(Number(untilMs) * 1000) / 1000} ms`,
  worked: doneLabel,
})
