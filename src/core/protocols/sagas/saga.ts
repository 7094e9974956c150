/**
 * An orchestrated saga (Garcia-Molina & Salem, Sagas, SIGMOD 1987; Richardson 2018, chapter 4). The
 * orchestrator calls the services in sequence, and each step is a local transaction. If a step is rejected,
 * the earlier steps are compensated in reverse order.
 */
import { ownValue } from '../../base/ownValue.ts'
import { type Context, defineNode, type OperationId } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { mapCells, storedUnder } from '../basics/pictureCells.ts'
import { spacedRequests } from '../shared/spacedRequests.ts'
import { sagaLabel } from './sagaLabels.ts'
import { exactCharge, outcomeHonored } from './sagaOutcomes.ts'
import { completes, pivotStays, sagaEnds, sagaProperties } from './sagaProperties.ts'
import {
  doStep,
  emitSteps,
  restock,
  type ServiceConfig,
  type ServiceRules,
  serviceRules,
  spend,
  stepPicture,
  undoStep,
} from './sagaService.ts'

interface SagaRules extends ServiceRules {
  /** Writes the saga log entry and calls the service, in the order that this rule chooses. */
  log(writeLog: () => void, call: () => void, way: Entry['way']): void
  /**
   * Chooses forward or backward recovery when step `at` times out. The pivot and later steps can only be
   * retried.
   */
  onSilence(at: number, pivot: number): { readonly way: 'forward' | 'backward'; readonly at: number }
  /**
   * Handles the rejection of step `at`. To compensate, returns the highest step to undo and the order of the
   * compensations. Otherwise returns `retry` to call the service again, or null to stop without compensating.
   */
  onRefusal(
    at: number,
    pivot: number,
  ): { readonly at: number; readonly order: 'reverse' | 'forward' } | 'retry' | null
}

const rules: SagaRules = {
  ...serviceRules,
  log(writeLog, call) {
    writeLog()
    call()
  },
  // A step that timed out may have executed, or may still execute, so it must be compensated too.
  onSilence: (at, pivot) => ({ way: at >= pivot ? 'forward' : 'backward', at }),
  // The pivot itself may be rejected. Later steps are retried and never compensated.
  onRefusal: (at, pivot) => (at > pivot ? 'retry' : { at: at - 1, order: 'reverse' }),
}

/** A saga's entry in the saga log. */
interface Entry {
  readonly way: 'forward' | 'backward' | 'completed' | 'compensated'
  readonly at: number
  /**
   * The exclusive bound at which compensation stops. It is -1, except in the faulty variant that compensates
   * in forward order.
   */
  readonly until: number
}

const isOver = ({ way }: Entry): boolean => way === 'completed' || way === 'compensated'

type OrchestratorConfig = {
  readonly services: readonly string[]
  readonly pivot: number
  readonly patienceMs: number
}

interface State {
  asked: { [saga: string]: { readonly from: string; readonly op: OperationId | null } }
}

type ToOrchestrator =
  | { readonly type: 'begin'; readonly saga: string }
  | { readonly type: 'done'; readonly saga: string }
  | { readonly type: 'refused'; readonly saga: string }
  | { readonly type: 'undone'; readonly saga: string }

function orchestrator(rule: SagaRules) {
  const read = (ctx: Context, saga: string) => ctx.disk.read<Entry>(`saga ${saga}`)

  /** Logs the saga's new state, then calls the next service or, if the saga is over, reports the outcome. */
  function continueSaga(state: State, ctx: Context<OrchestratorConfig>, saga: string, entry: Entry): void {
    const over = isOver(entry)
    // 1. Write the saga log entry durably, and then call the next service.
    rule.log(
      () => {
        ctx.disk.write(`saga ${saga}`, entry)
        ctx.disk.sync()
      },
      () => {
        if (!over) call(ctx, saga, entry)
      },
      entry.way,
    )
    // 2. If the saga is over, report its outcome to the client.
    if (!over) return
    ctx.disarm('silence', saga)
    ctx.output({ type: 'saga', saga, outcome: entry.way })
    const request = ownValue(state.asked, saga)
    if (request !== undefined) ctx.reply(request, { type: 'begin_ok', saga, outcome: entry.way })
  }

  /** Requests a step or its compensation, and starts the timeout. */
  function call(ctx: Context<OrchestratorConfig>, saga: string, { way, at }: Entry): void {
    const step = { type: 'do', saga, ...(at > ctx.config.pivot && { mustHappen: true }) }
    ctx.send(ctx.config.services[at]!, way === 'forward' ? step : { type: 'undo', saga })
    ctx.arm('silence', ctx.config.patienceMs, saga)
  }

  /** Runs backward recovery from step `at`, and ends the saga when no step is left to compensate. */
  function compensate(
    state: State,
    ctx: Context<OrchestratorConfig>,
    saga: string,
    at: number,
    until = -1,
  ): void {
    if (at === until) continueSaga(state, ctx, saga, { way: 'compensated', at, until })
    else continueSaga(state, ctx, saga, { way: 'backward', at, until })
  }

  return defineNode<State, ToOrchestrator, OrchestratorConfig>({
    /** Resumes every unfinished saga from the saga log. */
    start(ctx) {
      for (const key of ctx.disk.keys()) {
        const saga = key.slice('saga '.length)
        const entry = read(ctx, saga)!
        if (entry.way === 'forward' || entry.way === 'backward') call(ctx, saga, entry)
        else ctx.output({ type: 'saga', saga, outcome: entry.way })
      }
      return { asked: {} }
    },
    on: {
      /** Starts a saga at its first step. A retry gets the logged outcome. */
      begin(state, message, ctx) {
        const { saga } = message.body
        const entry = read(ctx, saga)
        // A client may retry after a lost reply or an orchestrator restart.
        if (entry !== null && isOver(entry))
          return ctx.reply(message, { type: 'begin_ok', saga, outcome: entry.way })
        state.asked[saga] = { from: message.from, op: message.op }
        if (entry === null) continueSaga(state, ctx, saga, { way: 'forward', at: 0, until: -1 })
      },
      /** Moves on to the next step, or completes the saga after the last one. */
      done(state, { from, body: { saga } }, ctx) {
        const entry = read(ctx, saga)
        if (entry?.way !== 'forward' || ctx.config.services[entry.at] !== from) return ctx.refuse()
        const at = entry.at + 1
        continueSaga(state, ctx, saga, {
          way: at === ctx.config.services.length ? 'completed' : 'forward',
          at,
          until: -1,
        })
      },
      refused(state, { from, body: { saga } }, ctx) {
        const entry = read(ctx, saga)
        // 1. Ignore a response that is not for the current step.
        if (entry?.way !== 'forward' || ctx.config.services[entry.at] !== from) return ctx.refuse()
        const action = rule.onRefusal(entry.at, ctx.config.pivot)
        // 2. After the pivot, keep going forward. The timer is still armed and will retry the call.
        if (action === 'retry') return
        // 3. Otherwise, compensate the earlier steps in reverse order.
        if (action === null) continueSaga(state, ctx, saga, { way: 'compensated', at: entry.at, until: -1 })
        else if (action.order === 'reverse') compensate(state, ctx, saga, action.at)
        else compensate(state, ctx, saga, 0, action.at + 1)
      },
      /** Moves on to the next compensation. */
      undone(state, { from, body: { saga } }, ctx) {
        const entry = read(ctx, saga)
        if (entry?.way !== 'backward' || ctx.config.services[entry.at] !== from) return ctx.refuse()
        compensate(state, ctx, saga, entry.until < 0 ? entry.at - 1 : entry.at + 1, entry.until)
      },
    },
    timers: {
      silence(state, ctx, saga) {
        const id = String(saga)
        const entry = read(ctx, id)
        // 1. Ignore the timeout if the saga is over.
        if (entry?.way !== 'forward' && entry?.way !== 'backward') return ctx.refuse()
        // 2. Retry a compensation until it succeeds.
        if (entry.way === 'backward') return call(ctx, id, entry)
        // 3. Retry the pivot or a later step. Compensate an earlier step, because it may have executed.
        const action = rule.onSilence(entry.at, ctx.config.pivot)
        if (action.way === 'forward') call(ctx, id, entry)
        else compensate(state, ctx, id, action.at)
      },
    },
    picture: (_state, disk) => ({
      status: 'orchestrator',
      leads: true,
      values: mapCells(storedUnder<Entry>(disk, 'saga '), (entry) =>
        isOver(entry) ? entry.way : `${entry.way === 'forward' ? 'do' : 'undo'} step ${entry.at + 1}`,
      ),
    }),
  })
}

type ToService =
  | { readonly type: 'do'; readonly saga: string; readonly mustHappen?: boolean }
  | { readonly type: 'undo'; readonly saga: string }
  | { readonly type: 'spend'; readonly amount: number }
  | { readonly type: 'restock'; readonly amount: number }

function service(rule: ServiceRules) {
  return defineNode<object, ToService, ServiceConfig>({
    start(ctx) {
      emitSteps(ctx)
      return {}
    },
    on: {
      /** Executes the step as a local transaction, and reports whether it succeeded. */
      do: (_state, { from, body: { saga, mustHappen = false } }, ctx) =>
        ctx.send(from, { type: doStep(rule, ctx, saga, { mustHappen }), saga }),
      /** Runs the compensating transaction. If that is impossible for now, the orchestrator retries. */
      undo(_state, { from, body: { saga } }, ctx) {
        if (undoStep(rule, ctx, saga) === null) return ctx.refuse()
        ctx.send(from, { type: 'undone', saga })
      },
      spend: (_state, message, ctx) =>
        ctx.reply(message, { type: 'spend_ok', taken: spend(ctx, message.body.amount) }),
      restock(_state, message, ctx) {
        restock(ctx, message.body.amount)
        ctx.reply(message, { type: 'restock_ok' })
      },
    },
    view: () => ({}),
    picture: (_state, disk) => stepPicture(disk),
  })
}

export const saga = defineProtocol({
  name: 'saga',
  source: 'Garcia-Molina & Salem, Sagas, SIGMOD 1987; Richardson, Microservices Patterns, 2018, chapter 4',
  says: 'a sequence of local transactions; if one is refused, the earlier ones are compensated in reverse order',
  cluster: ['trip', 'flight', 'hotel', 'car'],
  rules,
  roles: (rule) => ({ orchestrator: orchestrator(rule), service: service(rule) }),
  params: {
    amounts: {
      default: [1],
      says: 'the amount that each service has; the last value applies to any further services',
    },
    deltas: { default: [-1], says: 'how a step changes the amount of each service: -1 takes one' },
    pivot: {
      default: 99,
      says: 'the index of the pivot step, from 0; it is retried until it responds, and later steps are never compensated',
    },
    patienceMs: { default: 100, says: 'how long the orchestrator waits for a response' },
  },
  assign([first, ...services], params) {
    if (first === undefined || services.length === 0)
      throw new RangeError('saga needs an orchestrator and at least one service, such as: trip flight hotel')
    const nth = (list: unknown, i: number) => {
      const values = list as readonly number[]
      return values[Math.min(i, values.length - 1)] ?? 0
    }
    return {
      [first]: {
        role: 'orchestrator',
        peers: services,
        config: { services, pivot: params['pivot'] ?? 99, patienceMs: params['patienceMs'] ?? 100 },
      },
      ...Object.fromEntries(
        services.map((name, i) => [
          name,
          {
            role: 'service',
            peers: [first],
            config: {
              amount: nth(params['amounts'], i),
              delta: nth(params['deltas'], i),
              isPivot: params['pivot'] === i,
            },
          },
        ]),
      ),
    }
  },
  requests: {
    begin: { to: 'orchestrator', fields: { saga: 's1' }, says: 'begins a saga' },
    spend: { to: 'service', fields: { amount: 1 }, says: 'takes some of the amount, outside any saga' },
    restock: { to: 'service', fields: { amount: 1 }, says: 'adds to the amount of the service' },
  },
  properties: [...sagaProperties(), pivotStays, sagaEnds, completes, outcomeHonored, exactCharge],
  tolerates: [
    { faults: BENIGN_FAULTS },
    {
      faults: BENIGN_FAULTS,
      params: { amounts: [3, 2, 1], patienceMs: 250 },
      requests: spacedRequests(
        100,
        ['s1', 's2', 's3'].map((saga) => ['trip', { type: 'begin', saga }]),
      ),
    },
    // A step after the pivot must be able to succeed, so there is a car for every trip.
    {
      faults: BENIGN_FAULTS,
      params: { amounts: [3, 2, 3], pivot: 1 },
      requests: spacedRequests(
        100,
        ['s1', 's2', 's3'].map((saga) => ['trip', { type: 'begin', saga }]),
      ),
    },
    {
      faults: BENIGN_FAULTS,
      names: ['transfer', 'bob', 'alice'],
      params: { amounts: [10, 0], deltas: [-10, 10], pivot: 0 },
    },
  ],
  label: sagaLabel,
})

/** A learner's edited copy of another protocol may import this. */
export { sagaLabel }
