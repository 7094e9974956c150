/** Identifies the numbers in a choice that the shrinker may reduce. */
import type { Json } from '../../base/canonical.ts'
import type { Choice, HandlerPath, Rates } from '../../world/choice.ts'
import type { Model } from '../../world/model.ts'

/** A number in a choice, represented by its distance from its simplest value. */
interface ShrinkableValue {
  /** A non-negative integer. */
  readonly distance: number
  /** The granularity of the distances to try, such as one millisecond. */
  readonly step: number
  /** Returns the choice with the given distance substituted. */
  at(distance: number): Choice
}

/**
 * Returns the shrinkable numbers in a choice: delays, times, clock jumps and rates, picks, crash points,
 * post-crash disk states, and request fields. Request fields shrink toward the protocol's defaults, and times
 * are relative to `nowUs`. Corrupted and Byzantine messages are left alone, because only the protocol knows
 * what could replace them.
 */
export function shrinkableValues(model: Model, choice: Choice, nowUs: number): readonly ShrinkableValue[] {
  switch (choice.kind) {
    case 'deliver':
    case 'fire':
      return [...times(choice, nowUs), ...inHandlerPath(choice)]
    case 'restart':
      return inHandlerPath(choice)
    case 'crash':
      return typeof choice.disk === 'string' ? [] : [plain(choice.disk, (disk) => ({ ...choice, disk }))]
    case 'delay':
      return [inMicros(choice.byUs, (byUs) => ({ ...choice, byUs }))]
    case 'clock':
      return ofClock(choice)
    case 'wait':
      return [
        inMicros(choice.untilUs - nowUs, (distance) => ({ ...choice, untilUs: nowUs + distance })),
        ...Object.entries(choice.rates ?? {}).map(([node, rate]) =>
          rateValue(rate, (slower) => ({ ...choice, rates: { ...choice.rates, [node]: slower } })),
        ),
      ]
    case 'request':
      return ofRequest(model, choice)
    case 'drop':
    case 'duplicate':
    case 'cut':
    case 'slow':
    case 'arm':
    case 'heal':
    case 'corrupt':
    case 'traitor':
    case 'lie':
    case 'pause':
    case 'resume':
    case 'repair':
    case 'boot':
      return []
  }
}

/** Returns the sum of the distances of all shrinkable numbers in a trace. */
export function sizeOf(model: Model, trace: readonly Choice[]): number {
  let size = 0
  for (const choice of trace) for (const { distance } of shrinkableValues(model, choice, 0)) size += distance
  return size
}

/**
 * Returns candidate distances in increasing order: 0, 1/2, 3/4 and so on of `distance`, each rounded down to
 * a multiple of `step`.
 */
export function smallerDistances({ distance, step }: ShrinkableValue): readonly number[] {
  const found: number[] = []
  for (let gap = distance; gap > 0; gap = Math.floor(gap / 2)) {
    const smaller = Math.floor((distance - gap) / step) * step
    if (smaller !== found.at(-1)) found.push(smaller)
  }
  return found
}

/** Propagates a change in a request field to later messages and timers that carry the old value. */
export function propagateChange(
  after: readonly Choice[],
  oldRequest: Choice,
  newRequest: Choice,
): readonly Choice[] {
  if (oldRequest.kind !== 'request' || newRequest.kind !== 'request') return after
  const field = Object.keys(oldRequest.body).find((name) => oldRequest.body[name] !== newRequest.body[name])
  if (field === undefined) return after
  const [from, to] = [oldRequest.body[field]!, newRequest.body[field]!]
  return after.map((choice): Choice => {
    if ('parcel' in choice)
      return { ...choice, parcel: { ...choice.parcel, body: replaceValue(choice.parcel.body, from, to) } }
    return choice.kind === 'fire' ? { ...choice, arg: replaceValue(choice.arg, from, to) } : choice
  })
}

function replaceValue<Value extends Json>(value: Value, from: Json, to: Json): Value
function replaceValue(value: Json, from: Json, to: Json): Json {
  if (value === from) return to
  if (Array.isArray(value)) return value.map((item) => replaceValue(item, from, to))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, replaceValue(item, from, to)]))
}

const plain = (distance: number, at: ShrinkableValue['at']): ShrinkableValue => ({ distance, step: 1, at })

/**
 * Creates a shrinkable duration. Negative durations are clamped to zero, because an overdue event happens
 * immediately.
 */
const inMicros = (distance: number, at: ShrinkableValue['at']): ShrinkableValue => ({
  distance: Math.max(0, distance),
  step: 1000,
  at,
})

function times(choice: Choice & { kind: 'deliver' | 'fire' }, nowUs: number): readonly ShrinkableValue[] {
  if (choice.atUs === undefined) return []
  return [inMicros(choice.atUs - nowUs, (distance) => ({ ...choice, atUs: nowUs + distance }))]
}

function inHandlerPath(choice: Choice & HandlerPath): readonly ShrinkableValue[] {
  const { picks = [], crash } = choice
  const picked = picks.map((pick, i) =>
    plain(pick, (smaller) => ({ ...choice, picks: picks.with(i, smaller) })),
  )
  if (crash === undefined) return picked
  return [
    ...picked,
    plain(crash.after, (after) => ({ ...choice, crash: { ...crash, after } })),
    plain(crash.disk, (disk) => ({ ...choice, crash: { ...crash, disk } })),
  ]
}

function ofClock(choice: Choice & { kind: 'clock' }): readonly ShrinkableValue[] {
  const { stepUs, rate } = choice
  const jump = inMicros(Math.abs(stepUs), (distance) => ({
    ...choice,
    stepUs: stepUs < 0 ? -distance : distance,
  }))
  return rate === null ? [jump] : [jump, rateValue(rate, (slower) => ({ ...choice, rate: slower }))]
}

/** Measures how far the clock rate n/d is from 1, in steps of 1/d. */
function rateValue([n, d]: Rates[string], at: (rate: Rates[string]) => Choice): ShrinkableValue {
  return plain(Math.abs(n - d), (distance) => at([n < d ? d - distance : d + distance, d]))
}

function ofRequest({ protocol }: Model, choice: Choice & { kind: 'request' }): readonly ShrinkableValue[] {
  const { body } = choice
  return Object.entries(protocol.requests?.[body.type]?.fields ?? {}).flatMap(([field, defaultValue]) => {
    const value = body[field]
    if (!isWhole(value) || !isWhole(defaultValue)) return []
    const sign = value < defaultValue ? -1 : 1
    return [
      plain(Math.abs(value - defaultValue), (distance) => ({
        ...choice,
        body: { ...body, [field]: defaultValue + sign * distance },
      })),
    ]
  })
}

function isWhole(value: unknown): value is number {
  return Number.isSafeInteger(value)
}
