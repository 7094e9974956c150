/** Relates the settings of `fuzz` to the fault model that a protocol declares in `tolerates`. */
import { sameCanonical } from '../base/canonical.ts'
import { ownValue } from '../base/ownValue.ts'
import { data, joined, type LocalizableText, listed, prose, sentence } from '../base/text/localizableText.ts'
import type { FuzzOptions } from '../run/fuzz/fuzz.ts'
import { limitsOf } from '../run/fuzz/fuzzRuns.ts'
import type { SwarmLimits } from '../run/fuzz/swarm.ts'
import { limitsFor } from '../run/fuzz/toleratedRuns.ts'
import { CALM_MS } from '../run/judgeRun.ts'
import { markAssumption, type Note } from '../run/passNotes.ts'
import { FAULTS } from '../world/choiceKinds.ts'
import type { Model } from '../world/model.ts'
import type { FaultKind, Tolerance } from '../world/tolerance.ts'

const WITHOUT: { readonly [kind in FaultKind]: () => LocalizableText } = {
  loss: () => sentence`no lost messages`,
  duplicate: () => sentence`no duplicated messages`,
  crash: () => sentence`no crashed nodes`,
  partition: () => sentence`no network partitions`,
  pause: () => sentence`no paused nodes`,
  drift: () => sentence`no drifting clocks`,
  delay: () => sentence`no delayed messages`,
  byzantine: () => sentence`no Byzantine nodes`,
}

/**
 * Returns the declarations for the model's nodes and parameters, or else the first. Of those that fit, only the ones that
 * change the most parameters count, because the default configuration names none and so fits all.
 */
export function listTolerances(model: Model): Tolerance[] {
  const { tolerates, params: defaults } = model.protocol
  if (tolerates === undefined) return []
  const countChanges = ({ params = {} }: Tolerance): number =>
    Object.entries(params).filter(([name, value]) => !sameCanonical(value, defaults?.[name]?.default ?? null))
      .length
  const fitting = listFitting(model)
  const most = Math.max(...fitting.map(countChanges))
  return fitting.length > 0
    ? fitting.filter((one) => countChanges(one) === most)
    : [tolerates[0] ?? { faults: [] }]
}

/** Returns the first of `listTolerances`, or null if there is no `tolerates`. */
export function findTolerance(model: Model): Tolerance | null {
  return listTolerances(model)[0] ?? null
}

/**
 * Returns the properties that a protocol has only to show what it gives up. Violating one is no news. That isn't so for
 * a property that only this choice of parameters gives up, such as `Linearizable` with local reads.
 */
export function listUnpromised(model: Model): string[] {
  const usual = listFitting(model)[0] ?? model.protocol.tolerates?.[0]
  return Object.keys(findTolerance(model)?.except ?? {}).filter((name) => name in (usual?.except ?? {}))
}

function listFitting({ protocol, cluster, params }: Model): Tolerance[] {
  return (protocol.tolerates ?? []).filter(
    ({ names = protocol.cluster, params: declared = {} }) =>
      sameCanonical(names, cluster.names) &&
      Object.entries(declared).every(([name, value]) => sameCanonical(value, params[name] ?? null)),
  )
}

/** Lowers the limits to the declared ones, uses the declared workload, and leaves out the properties that it excepts. */
export function restrictOptions(model: Model, tolerance: Tolerance, options: FuzzOptions): FuzzOptions {
  const [given, declared] = [limitsOf(model, options), limitsFor(tolerance)]
  const { sparesClients, calmMs, mayCrash } = tolerance.limits ?? {}
  const { names } = model.cluster
  const limits: { -readonly [limit in keyof SwarmLimits]: SwarmLimits[limit] } = { ...given }
  for (const limit of FAULTS.flatMap((fault) => fault.limits))
    if (limit !== 'traitors') limits[limit] = Math.min(given[limit], declared[limit])
  if (given.traitors !== 0) limits.traitors = declared.traitors
  if (mayCrash) limits.mayCrash = (given.mayCrash ?? names).filter((name) => mayCrash.includes(name))
  if (sparesClients) Object.assign(limits, { loss: 0, duplicate: 0 })
  const promised = options.properties?.filter((name) => findException(tolerance, name) === undefined) ?? []
  return {
    ...(calmMs !== undefined && { calmMs }),
    ...(tolerance.requests && { requests: tolerance.requests.filter(({ to }) => names.includes(to)) }),
    ...options,
    ...(promised.length > 0 && { properties: promised }),
    limits,
  }
}

/** Gives the reason for each of these properties that the protocol doesn't promise. */
export function describeExceptions(
  model: Model,
  tolerance: Tolerance,
  properties: readonly string[],
): Note[] {
  return properties.flatMap((property) => {
    const reason = findException(tolerance, property)
    if (reason === undefined) return []
    return markAssumption(
      sentence`${data(model.protocol.name)} doesn't promise ${data(property)}, because ${prose(reason)}`,
    )
  })
}

/** Says why violations of these properties are, or may be, no fault of the protocol. */
export function explainViolations(
  model: Model,
  tolerance: Tolerance,
  options: FuzzOptions,
  violated: readonly string[],
): Note[] {
  const notes: LocalizableText[] = describeExceptions(model, tolerance, violated)
  const assumptions = notes.length < violated.length ? listBrokenAssumptions(model, tolerance, options) : []
  if (assumptions.length > 0)
    notes.push(
      sentence`a violation may be expected, because ${data(model.protocol.name)} assumes ${joined(assumptions)}`,
    )
  const isAvoidable = options.properties?.some((name) => findException(tolerance, name) === undefined)
  if (notes.length > 0 && isAvoidable)
    notes.push(
      sentence`to test only what it promises, run fuzz again with tolerated=yes, or with --tolerated in a shell`,
    )
  return notes.map(markAssumption)
}

function findException({ except = {} }: Tolerance, property: string): string | undefined {
  return ownValue(except, property)
}

function listBrokenAssumptions(model: Model, tolerance: Tolerance, options: FuzzOptions): LocalizableText[] {
  const given = limitsOf(model, options)
  const {
    faults,
    requests,
    limits: { delayMs, driftPpm, mayCrash, sparesClients, calmMs = 0 } = {},
  } = tolerance
  // Even a timely message takes a millisecond.
  const injected = FAULTS.filter(({ limits }) =>
    limits.some((limit) => (limit === 'delayMs' ? given.delayMs > 1 : given[limit] !== 0)),
  )
  const kinds = new Set(injected.flatMap((fault) => fault.tolerance ?? []))
  const broken = [...kinds].filter((kind) => !faults.includes(kind)).map((kind) => WITHOUT[kind]())
  if (faults.length === 0 && broken.length > 0) return [sentence`a run without faults`]
  if (delayMs !== undefined && given.delayMs > delayMs) broken.push(sentence`delays of at most ${delayMs} ms`)
  if (driftPpm !== undefined && given.driftPpm > driftPpm)
    broken.push(sentence`clock drift of at most ${driftPpm} ppm`)
  const crashing = kinds.has('crash') ? (given.mayCrash ?? model.cluster.names) : []
  if (mayCrash && crashing.some((name) => !mayCrash.includes(name)))
    broken.push(sentence`crashes only of ${listed(mayCrash)}`)
  if (sparesClients && given.loss + given.duplicate > 0) broken.push(sentence`reliable links to its clients`)
  if (calmMs > (options.calmMs ?? CALM_MS)) broken.push(sentence`up to ${calmMs} ms for recovery`)
  if (broken.length === 0 && requests !== undefined && options.requests === undefined)
    broken.push(sentence`a particular workload`)
  return broken
}
