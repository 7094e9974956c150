/**
 * A choreographed saga, which has no orchestrator (Richardson 2018, chapter 4). Each service executes its
 * step and notifies the next service. A service that rejects its step asks the previous service to
 * compensate.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { spacedRequests } from '../shared/spacedRequests.ts'
import { sagaLabel } from './sagaLabels.ts'
import { exactCharge, outcomeHonored } from './sagaOutcomes.ts'
import { completes, sagaEnds, sagaProperties } from './sagaProperties.ts'
import {
  doStep,
  emitSteps,
  type Notification,
  pendingNotifications,
  removeNotification,
  type ServiceConfig,
  type ServiceRules,
  serviceRules,
  stepPicture,
  undoStep,
} from './sagaService.ts'

interface ChoreographyRules extends ServiceRules {
  /** Returns a service's retry policy: resend each message until it is acknowledged, or send it only once. */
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
  const pendingFor = (ctx: Context<Config>, saga: string) =>
    pendingNotifications(ctx).find(([key]) => key === saga)?.[1] ?? null

  function send(ctx: Context<Config>, saga: string, { to, type }: Notification): void {
    ctx.send(to, { type, saga })
    ctx.arm('again', ctx.config.patienceMs, saga)
  }

  /** Returns the message for the next service in the given direction, or null at the end of the chain. */
  function nextOf(ctx: Context<Config>, type: 'do' | 'undo'): Notification | null {
    const to = ctx.config[type === 'do' ? 'next' : 'before']
    return to === null ? null : { to, type }
  }

  const toPersist = (next: Notification | null) => (rule.tell() === 'once' ? null : next)

  function notifyNeighbor(ctx: Context<Config>, saga: string, type: 'do' | 'undo'): void {
    const next = nextOf(ctx, type)
    if (next === null)
      ctx.output({ type: 'saga', saga, outcome: type === 'do' ? 'completed' : 'compensated' })
    else send(ctx, saga, next)
  }

  const typeOf = (result: 'done' | 'refused') => (result === 'done' ? 'do' : 'undo')

  /** Executes the step, and then asks the next service to continue or the previous one to compensate. */
  function runStep(ctx: Context<Config>, saga: string): void {
    const result = doStep(rule, ctx, saga, {
      notificationFor: (outcome) => toPersist(nextOf(ctx, typeOf(outcome))),
    })
    notifyNeighbor(ctx, saga, typeOf(result))
  }

  return defineNode<object, Messages, Config>({
    start(ctx) {
      emitSteps(ctx)
      for (const [saga, pending] of pendingNotifications(ctx)) send(ctx, saga, pending)
      return {}
    },
    on: {
      begin(_state, { body: { saga } }, ctx) {
        // Only the first service may start a saga. Starting anywhere else would skip the earlier steps.
        if (ctx.config.before !== null) return ctx.refuse()
        runStep(ctx, saga)
      },
      /** Executes this service's step and acknowledges the request. */
      do(_state, { from, body: { saga } }, ctx) {
        runStep(ctx, saga)
        ctx.send(from, { type: 'heard', saga, what: 'do' })
      },
      /** Compensates this service's step, and asks the previous service to do the same. */
      undo(_state, { from, body: { saga } }, ctx) {
        if (undoStep(rule, ctx, saga, () => toPersist(nextOf(ctx, 'undo'))) === null) return ctx.refuse()
        notifyNeighbor(ctx, saga, 'undo')
        ctx.send(from, { type: 'heard', saga, what: 'undo' })
      },
      /** Deletes the acknowledged message from the outbox. */
      heard(_state, { body: { saga, what } }, ctx) {
        if (pendingFor(ctx, saga)?.type !== what) return ctx.refuse()
        removeNotification(ctx, saga)
        ctx.disarm('again', saga)
      },
    },
    timers: {
      /** Resends an unacknowledged message. */
      again(_state, ctx, saga) {
        const pending = pendingFor(ctx, String(saga))
        if (pending === null) return ctx.refuse()
        send(ctx, String(saga), pending)
      },
    },
    view: () => ({}),
    picture: (_state, disk) => stepPicture(disk),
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
  properties: [...sagaProperties(), sagaEnds, completes, outcomeHonored, exactCharge],
  tolerates: [
    { faults: BENIGN_FAULTS },
    {
      faults: BENIGN_FAULTS,
      params: { amounts: [3, 2, 1] },
      requests: spacedRequests(
        100,
        ['s1', 's2', 's3'].map((saga) => ['flight', { type: 'begin', saga }]),
      ),
    },
  ],
  label: sagaLabel,
})
