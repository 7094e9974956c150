/**
 * A saga without an orchestrator: each service does its step and tells the next one. A service that refuses tells the one before to
 * undo its step (Richardson 2018, chapter 4: choreography).
 */
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { sagaLabel } from './saga.ts'
import { completes, sagaEnds, sagaProperties } from './sagaProperties.ts'
import {
  announceSteps,
  doStep,
  type Notification,
  pendingNotifications,
  removeNotification,
  type ServiceConfig,
  type ServiceRules,
  serviceRules,
  undoStep,
} from './sagaService.ts'

interface ChoreographyRules extends ServiceRules {
  /** True choreography repeats a message until the neighbour confirms it. The flawed rule sends it once. */
  tell(): 'until heard' | 'once'
}

const rules: ChoreographyRules = {
  ...serviceRules,
  tell: () => 'until heard',
}

type Config = ServiceConfig & {
  readonly before: string | null
  readonly next: string | null
  readonly patienceMs: number
}

type Messages =
  | { readonly type: 'begin'; readonly saga: string }
  | { readonly type: 'do'; readonly saga: string }
  | { readonly type: 'undo'; readonly saga: string }
  | { readonly type: 'heard'; readonly saga: string; readonly what: string }

function service(rule: ChoreographyRules) {
  const row = (ctx: Context<Config>, saga: string) =>
    pendingNotifications(ctx).find(([key]) => key === saga)?.[1] ?? null

  function send(ctx: Context<Config>, saga: string, { to, type }: Notification): void {
    ctx.send(to, { type, saga })
    ctx.arm('again', ctx.config.patienceMs, saga)
  }

  /** The message for the next service; null if this is the last one. */
  function nextOf(ctx: Context<Config>, type: 'do' | 'undo'): Notification | null {
    const to = ctx.config[type === 'do' ? 'next' : 'before']
    return to === null ? null : { to, type }
  }

  const kept = (next: Notification | null) => (rule.tell() === 'once' ? null : next)

  function tell(ctx: Context<Config>, saga: string, type: 'do' | 'undo'): void {
    const next = nextOf(ctx, type)
    if (next === null)
      ctx.output({ type: 'saga', saga, outcome: type === 'do' ? 'completed' : 'compensated' })
    else send(ctx, saga, next)
  }

  const typeOf = (answer: 'done' | 'refused') => (answer === 'done' ? 'do' : 'undo')

  function take(ctx: Context<Config>, saga: string): void {
    const answer = doStep(rule, ctx, saga, { tells: (is) => kept(nextOf(ctx, typeOf(is))) })
    tell(ctx, saga, typeOf(answer))
  }

  return defineNode<object, Messages, Config>({
    start(ctx) {
      announceSteps(ctx)
      for (const [saga, open] of pendingNotifications(ctx)) send(ctx, saga, open)
      return {}
    },
    on: {
      begin(_state, { body: { saga } }, ctx) {
        // Only the first service can begin a saga, because nobody would tell the services before this one.
        if (ctx.config.before !== null) return ctx.refuse()
        take(ctx, saga)
      },
      do(_state, { from, body: { saga } }, ctx) {
        take(ctx, saga)
        ctx.send(from, { type: 'heard', saga, what: 'do' })
      },
      undo(_state, { from, body: { saga } }, ctx) {
        if (undoStep(rule, ctx, saga, () => kept(nextOf(ctx, 'undo'))) === null) return ctx.refuse()
        tell(ctx, saga, 'undo')
        ctx.send(from, { type: 'heard', saga, what: 'undo' })
      },
      heard(_state, { body: { saga, what } }, ctx) {
        if (row(ctx, saga)?.type !== what) return ctx.refuse()
        removeNotification(ctx, saga)
        ctx.disarm('again', saga)
      },
    },
    timers: {
      again(_state, ctx, saga) {
        const open = row(ctx, String(saga))
        if (open === null) return ctx.refuse()
        send(ctx, String(saga), open)
      },
    },
    view: () => ({}),
  })
}

export const sagaChoreography = defineProtocol({
  name: 'saga-choreography',
  source: 'Richardson, Microservices Patterns, 2018, chapter 4: choreography-based sagas',
  says: 'a saga without an orchestrator: every service knows only its neighbours',
  cluster: ['flight', 'hotel', 'car'],
  rules,
  roles: (rule) => ({ service: service(rule) }),
  params: {
    amounts: {
      default: [1],
      says: 'the amount that each service has; the last value is for all further services',
    },
    deltas: { default: [-1], says: 'how a step changes the amount of each service: -1 takes one' },
    patienceMs: { default: 100, says: 'how long a service waits for a confirmation' },
  },
  assign(names, params) {
    if (names.length < 2)
      throw new RangeError('saga-choreography needs at least two services, such as: flight hotel')
    const nth = (list: unknown, i: number) => {
      const values = list as readonly number[]
      return values[Math.min(i, values.length - 1)] ?? 0
    }
    return Object.fromEntries(
      names.map((name, i) => [
        name,
        {
          role: 'service',
          peers: names.filter((other) => other !== name),
          config: {
            before: names[i - 1] ?? null,
            next: names[i + 1] ?? null,
            amount: nth(params['amounts'], i),
            delta: nth(params['deltas'], i),
            patienceMs: params['patienceMs'] ?? 100,
          },
        },
      ]),
    )
  },
  requests: { begin: { to: 'service', fields: { saga: 's1' }, says: 'begins a saga, at the first service' } },
  properties: [...sagaProperties(), sagaEnds, completes],
  label: sagaLabel,
})
