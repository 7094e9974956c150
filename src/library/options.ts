/** Defines the valid options for `explore`, `simulate`, `fuzz` and the other functions that run a model. */

import { isRecord } from '../core/base/collections.ts'
import type { ExploreOptions } from '../core/run/explore/exploration.ts'
import type { FuzzOptions } from '../core/run/fuzz/fuzz.ts'
import type { ShrinkOptions } from '../core/run/fuzz/shrink.ts'
import type { SwarmLimits } from '../core/run/fuzz/swarm.ts'
import { type FaultPlan, FUZZ_STRATEGIES, type PlannedRequest } from '../core/run/simulate/faultPlan.ts'
import type { SimulateOptions } from '../core/run/simulate/simulator.ts'
import { type Budgets, DEFAULT_BUDGETS } from '../core/world/budgets.ts'
import type { Model } from '../core/world/model.ts'
import { STRATEGIES } from '../core/world/strategies.ts'
import {
  amount,
  anything,
  callback,
  fields,
  flag,
  listOf,
  nodeName,
  number,
  oneOf,
  type Place,
  probability,
  record,
  type Shape,
  type Shapes,
  text,
  valid,
} from './shapes.ts'

/** The option shared by the functions that run a model. */
export interface Strictness {
  /**
   * Whether to throw instead of printing a warning when a run may have tested less than intended, for example
   * because a message has no handler or a handler calls `Date.now()`. Default: false.
   */
  readonly strict?: boolean
}

const isModel = (value: unknown): boolean => isRecord(value) && 'protocol' in value && 'nodes' in value

/**
 * Throws if `model` is not a model. Otherwise returns the `Place` of the options argument in `call`, for use
 * in error messages.
 */
export function placeIn(call: string, model: Model): Place {
  valid('the result of makeModel(protocol)', isModel)(model, { call, path: 'the model', nodes: [] })
  return { call, path: '', nodes: model.cluster.names }
}

export const body = valid(
  `an object with a type, such as { type: 'ping' }`,
  (value) => isRecord(value) && typeof value['type'] === 'string',
)

export const requests = listOf(
  fields({ atMs: amount, client: text, to: nodeName, body } satisfies Shapes<PlannedRequest>, [
    'atMs',
    'client',
    'to',
    'body',
  ]),
)

const nodeNames = listOf(nodeName)
const traitors: Shape = (value, place) => (Array.isArray(value) ? nodeNames : amount)(value, place)

/** The shape of the budgets. The numeric budgets are validated later, by `budgetsOf`. */
const budgets = fields({
  ...Object.fromEntries(Object.keys(DEFAULT_BUDGETS).map((name) => [name, anything])),
  ...({ traitors, mayCrash: nodeNames, badClocks: nodeNames } satisfies Partial<Shapes<Budgets>>),
})

const COMMON_FAULTS = {
  loss: probability,
  duplicate: probability,
  crashInside: probability,
  crashes: amount,
  partitions: amount,
  pauses: amount,
  driftPpm: amount,
  mayCrash: nodeNames,
  traitors,
  lies: probability,
}

export const faultPlan = fields(
  {
    untilMs: valid(
      'the time at which faults end, in milliseconds',
      (ms) => typeof ms === 'number' && ms >= 0,
    ),
    ...COMMON_FAULTS,
    crashAfter: listOf(amount),
    sparesClients: flag,
    downMs: amount,
    partitionMs: amount,
    oneWay: probability,
    pauseMs: amount,
    holdMs: amount,
    lateMs: amount,
    attack: flag,
    strategies: listOf(oneOf('strategy', STRATEGIES)),
  } satisfies Shapes<FaultPlan>,
  ['untilMs'],
)

const limits = fields({ ...COMMON_FAULTS, delayMs: amount, disk: flag } satisfies Shapes<SwarmLimits>)

const strategy = oneOf('strategy', FUZZ_STRATEGIES)

export function propertyName({ properties }: Model, ...others: readonly string[]): Shape {
  return oneOf('property', [...properties.map(({ name }) => name), ...others])
}

export function searchOptions(model: Model): Shapes<Omit<ExploreOptions, 'from'> & Strictness> {
  return {
    properties: listOf(propertyName(model)),
    budgets,
    maxWorlds: amount,
    maxRepaired: amount,
    maxBytes: amount,
    maxCachedBytes: amount,
    maxDepth: amount,
    exact: flag,
    symmetry: flag,
    helpers: record,
    onLevel: callback,
    onProgress: callback,
    strict: flag,
  }
}

export const RUN_OPTIONS: Shapes<Omit<SimulateOptions, 'seed'>> = {
  from: record,
  untilMs: amount,
  maxSteps: amount,
  faults: faultPlan,
  strategy,
  requests,
}

export function fuzzOptions(
  model: Model,
  ...otherProperties: readonly string[]
): Shapes<FuzzOptions & Strictness> {
  return {
    properties: listOf(propertyName(model, ...otherProperties)),
    limits,
    strategy,
    from: record,
    situations: listOf(record),
    requests,
    faultsMs: amount,
    calmMs: amount,
    maxSteps: amount,
    seeds: amount,
    firstSeed: number,
    runs: valid(
      'the results of runs executed elsewhere (use "seeds" for the number of runs)',
      (value) => typeof value === 'object' && value !== null && Symbol.iterator in value,
    ),
    shrink: flag,
    onlyFaults: flag,
    onProgress: callback,
    strict: flag,
  }
}

export const SHRINK_OPTIONS: Shapes<ShrinkOptions> = {
  calmMs: amount,
  maxReplays: amount,
  goesOn: callback,
  onlyFaults: flag,
}
