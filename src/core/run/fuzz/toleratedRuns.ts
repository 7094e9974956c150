/** Tests a protocol's `tolerates` declaration with random runs under the faults that it names. */

import { randomStream } from '../../base/random.ts'
import { type Choice, linksBetween } from '../../world/choice.ts'
import type { FaultLimit } from '../../world/choiceKinds.ts'
import { traitorSets } from '../../world/lies.ts'
import type { Model, Protocol } from '../../world/model.ts'
import { makeModel } from '../../world/protocol.ts'
import { FAULT_KINDS, type Minority, type Tolerance } from '../../world/tolerance.ts'
import { CALM_MS } from '../judgeRun.ts'
import { judgedInRuns } from './fuzzRuns.ts'
import { loseMinority, probeSurvivors } from './minorityRun.ts'
import { FAULTS_MS, PhasedRun, type Requests, type Violation } from './phasedRun.ts'
import { drawPlan, MAX_FAULT_MS, onlyTolerated, SWARM_LIMITS, type SwarmLimits } from './swarm.ts'

/**
 * The kinds of run, which consecutive seeds take in turn:
 * - `swarm`: a random subset of the faults.
 * - `together`: all of the faults at once.
 * - `outage`: a partition of up to 15 minutes, and then a crash.
 */
const SHAPES = ['outage', 'swarm', 'together'] as const

/** If a declaration has `staysDown`, every multiple of this seed takes the shape `minority` instead. */
export const MINORITY_SEED = 4

const OUTAGE_MS = 900_000

/** The result of one run. */
export interface ToleratedRun {
  readonly shape: (typeof SHAPES)[number] | 'minority'
  readonly model: Model
  readonly trace: readonly Choice[]
  /** The properties that the run checked. Liveness isn't checked if the run hit its step limit. */
  readonly judged: readonly string[]
  /** The first violation, which `trace` leads to, or null. */
  readonly broken: Violation | null
}

/** Instantiates the configuration that a declaration is about. Throws `RangeError` for an unknown name. */
export function toleratedModel(protocol: Protocol, tolerance: Tolerance): Model {
  const { faults, names, params, except, staysDown } = tolerance
  const model = makeModel(protocol, { ...(names && { names }), ...(params && { params }) })
  const properties = model.properties.map(({ name }) => name)
  for (const name of Object.keys({ ...except, ...staysDown?.except }))
    if (!properties.includes(name)) throw unknown(`${protocol.name} has no property`, name, properties)
  for (const kind of faults)
    if (!FAULT_KINDS.includes(kind)) throw unknown('there is no fault', kind, FAULT_KINDS)
  for (const name of tolerance.limits?.mayLie ?? [])
    if (!model.cluster.names.includes(name)) throw unknown('there is no node', name, model.cluster.names)
  if (staysDown !== undefined) checkMinority(model, staysDown)
  return model
}

function checkMinority(
  { cluster, protocol }: Model,
  { count, among = cluster.names, probe }: Minority,
): void {
  for (const name of among)
    if (!cluster.names.includes(name)) throw unknown('there is no node', name, cluster.names)
  const most = Math.min(new Set(among).size, cluster.names.length - 1)
  if (!Number.isInteger(count) || count < 1 || count > most)
    throw new RangeError(`staysDown.count is ${count}; it must be a whole number from 1 to ${most}`)
  const requests = Object.keys(protocol.requests ?? {})
  if (probe !== undefined && !requests.includes(probe.type))
    throw unknown(`${protocol.name} has no request`, probe.type, requests)
}

function unknown(what: string, name: string, known: readonly string[]): RangeError {
  return new RangeError(`${what} "${name}"; the choices are ${known.join(', ')}`)
}

/** Returns the names of the properties that a declaration promises and that a single run can violate. */
export function promisedProperties(model: Model, { except = {} }: Tolerance): readonly string[] {
  const judged = judgedInRuns(model)
  return model.properties
    .filter(({ judge }) => judge.kind !== 'nonBlocking' && judge.kind !== 'sometimes')
    .map(({ name }) => name)
    .filter((name) => judged.includes(name) && !Object.hasOwn(except, name))
}

/** Executes the run for one seed. `base` is the result of `toleratedModel`. */
export function toleratedRun(base: Model, tolerance: Tolerance, seed: number): ToleratedRun {
  const limits = limitsFor(tolerance, seed)
  const minority = seed % MINORITY_SEED === 0 ? tolerance.staysDown : undefined
  const drawn = minority === undefined ? SHAPES[seed % SHAPES.length]! : 'minority'
  const shape = drawn === 'outage' && limits.partitions === 0 ? 'together' : drawn
  const plan = drawPlan(base, seed, limits, FAULTS_MS, true)
  const isTogether = shape === 'together'
  const model: Model = {
    ...base,
    options: {
      ...base.options,
      wire: base.options.wire === 'fifo' ? 'fifo' : 'bag',
      seed,
      delayMs: isTogether && limits.delayMs > 1 ? [1, limits.delayMs] : plan.delayMs,
      disk: isTogether ? 'subset' : plan.disk,
    },
  }
  const run = new PhasedRun(model, promisedProperties(model, tolerance))
  const requests = tolerance.requests ?? plan.requests
  const { sparesClients = false, calmMs = CALM_MS } = tolerance.limits ?? {}
  const faults = { ...plan.faults, ...(isTogether && allTogether(limits)), sparesClients }
  if (minority !== undefined) loseMinority(run, minority, { limits, faults, requests })
  else {
    if (shape === 'outage') outage(run, limits, requests)
    else run.continue({ untilMs: FAULTS_MS + 2 * MAX_FAULT_MS, faults, requests })
    run.take({ kind: 'repair' })
  }
  const judged = run.recover(calmMs, Object.keys(minority?.except ?? {}))
  if (minority?.probe !== undefined) probeSurvivors(run, minority.probe, calmMs)
  return { shape, model, trace: run.trace, judged, broken: run.broken }
}

/** Returns the fuzzing limits that allow the declared faults and no others. The seed chooses among `mayLie`. */
export function limitsFor({ faults, limits = {} }: Tolerance, seed = 1): SwarmLimits {
  const { driftPpm = SWARM_LIMITS.driftPpm, delayMs = SWARM_LIMITS.delayMs, mayCrash, mayLie } = limits
  const count = limits.traitors ?? 1
  const traitors =
    mayLie === undefined ? count : randomStream(seed, 'traitors').choose(traitorSets(mayLie, count, []))
  const most = { ...SWARM_LIMITS, driftPpm, delayMs, traitors, lies: 0.75, ...(mayCrash && { mayCrash }) }
  return onlyTolerated(most, faults)
}

/** Enables every fault, at rates low enough for the protocol to make some progress. */
function allTogether(limits: SwarmLimits): Pick<SwarmLimits, Exclude<FaultLimit, 'delayMs' | 'lies'>> {
  const { loss, duplicate, crashInside, crashes, partitions, pauses, driftPpm, traitors } = limits
  const rates = { loss: loss / 3, duplicate: duplicate / 3, crashInside: crashInside / 10 }
  return { ...rates, crashes, partitions, pauses, driftPpm, traitors }
}

/** Isolates one node for a long time, heals the partition, and then crashes another node if that's allowed. */
function outage(run: PhasedRun, limits: SwarmLimits, requests: Requests): void {
  const { cluster, options } = run.model
  const rng = randomStream(options.seed, 'outage')
  const isolated = rng.choose(cluster.names)
  const others = cluster.names.filter((name) => name !== isolated)
  const crashable = (limits.mayCrash ?? cluster.names).filter((name) => name !== isolated)
  // The last request is held back until the crash, so that the cluster has work to do afterward.
  const early = requests.length > 1 ? requests.slice(0, -1) : requests
  const cutMs = rng.integer(0, FAULTS_MS / 2)
  run.continue({ untilMs: cutMs, requests: early.filter(({ atMs }) => atMs < cutMs) })
  run.take({ kind: 'cut', links: linksBetween([[isolated], others]) })
  const later = early.filter(({ atMs }) => atMs >= cutMs).map((one) => ({ ...one, atMs: one.atMs - cutMs }))
  run.continue({ untilMs: OUTAGE_MS, requests: later })
  run.take({ kind: 'heal' })
  run.continue({ untilMs: rng.integer(0, FAULTS_MS) })
  if (limits.crashes > 0 && crashable.length > 0)
    run.take({ kind: 'crash', node: rng.choose(crashable), disk: 0 })
  const last = requests.slice(early.length).map((one) => ({ ...one, atMs: 0 }))
  run.continue({ untilMs: FAULTS_MS, requests: last })
}
