/** lockWorker: a worker that asks servers for a lock, and has it if enough of them say yes in time. */
import { type Body, type Context, defineNode } from '../../node/node.ts'
import { doneLabel } from './lockProperties.ts'

export const lockWorkerParams = {
  times: { default: 1, says: 'how often each worker takes the lock' },
  termMs: { default: 40, says: 'how long a lock lasts' },
  workMs: { default: 10, says: 'how long a worker needs it' },
  retryMs: { default: 50, says: 'how long a worker waits at least before it tries again' },
}

type Config = {
  readonly times: number
  readonly termMs: number
  readonly workMs: number
  readonly retryMs: number
}

type Answer = { readonly type: 'yes' | 'no'; readonly id: string }

interface LockWorker {
  /** The number of restarts, and of attempts since the last one. Together they make ids that are never used twice. */
  life: number
  attempts: number
  askedMs: number
  /** The servers that have answered the last attempt. */
  yes: string[]
  no: string[]
  phase: 'idle' | 'asking' | 'holding'
  /** How often it still needs the lock. */
  left: number
}

const idOf = ({ life, attempts }: LockWorker, ctx: Context<Config>) => `${ctx.self} ${life}.${attempts}`

function isAnswer(state: LockWorker, { id }: Answer, ctx: Context<Config>): boolean {
  return state.phase === 'asking' && id === idOf(state, ctx)
}

/**
 * Its peers are the servers. `quorum` says how many of so many have to say yes. A worker counts the time of the lock from its question, by its own
 * clock. It works for `workMs`, and then gives the lock back, late or not.
 */
export const lockWorker = (quorum: (servers: number) => number) =>
  defineNode<LockWorker, Answer, Config>({
    start(ctx) {
      const life = (ctx.disk.read<number>('lives') ?? 0) + 1
      ctx.disk.write('lives', life)
      ctx.disk.sync()
      ctx.arm('attempt', 0)
      const left = ctx.config.times
      // It does not know any more what it has done, so it begins again.
      if (ctx.boot === 'restart') ctx.output({ type: 'worked', left })
      return { life, attempts: 0, askedMs: 0, yes: [], no: [], phase: 'idle', left }
    },
    on: {
      yes(state, { from, body }, ctx) {
        if (!isAnswer(state, body, ctx) || state.yes.includes(from)) return
        state.yes = [...state.yes, from].sort()
        if (state.yes.length < quorum(ctx.peers.length)) return
        const untilMs = state.askedMs + ctx.config.termMs
        const fromMs = ctx.now()
        if (fromMs >= untilMs) return giveBack(state, ctx)
        state.phase = 'holding'
        ctx.output({ type: 'holds', fromMs, untilMs })
        ctx.arm('done', ctx.config.workMs)
        ctx.disarm('attempt')
      },
      no(state, { from, body }, ctx) {
        if (!isAnswer(state, body, ctx) || state.no.includes(from)) return
        state.no = [...state.no, from].sort()
        if (state.no.length > ctx.peers.length - quorum(ctx.peers.length)) giveBack(state, ctx)
      },
    },
    timers: {
      attempt(state, ctx) {
        if (state.phase === 'asking') giveBack(state, ctx)
        Object.assign(state, {
          attempts: state.attempts + 1,
          askedMs: ctx.now(),
          yes: [],
          no: [],
          phase: 'asking',
        })
        ctx.broadcast({ type: 'set', id: idOf(state, ctx) })
        tryLater(ctx)
      },
      done(state, ctx) {
        state.left--
        ctx.output({ type: 'worked', left: state.left })
        giveBack(state, ctx)
        if (state.left === 0) ctx.disarm('attempt')
      },
    },
  })

/** At all servers but those that have said no, because a yes may have been lost. */
function giveBack(state: LockWorker, ctx: Context<Config>): void {
  state.phase = 'idle'
  for (const server of ctx.peers)
    if (!state.no.includes(server)) ctx.send(server, { type: 'del', id: idOf(state, ctx) })
  tryLater(ctx)
}

/** At a random time, so that two workers that disturb each other do not go on doing so. */
function tryLater(ctx: Context<Config>): void {
  const { retryMs } = ctx.config
  ctx.arm('attempt', [retryMs, 2 * retryMs])
}

/** What pictures say of a worker. */
export function lockLabel(body: Body): string {
  if (body.type === 'holds') return `has it until ${String(body['untilMs'])} ms`
  return body.type === 'worked' ? doneLabel(body) : body.type
}
