/** Derives a protocol's lies from the messages that its nodes send in runs without faults. */
import { byText, canonicalText, type Json } from '../../core/base/canonical.ts'
import type { Body } from '../../core/node/node.ts'
import type { LieTable } from '../../core/world/lieTable.ts'
import type { Protocol } from '../../core/world/model.ts'
import { probeProtocol } from './probeProtocol.ts'
import { promiseOf } from './promisedFaults.ts'
import { RUNS, runOf, seriesOf } from './trySeries.ts'

const MAX_COMBINATIONS = 100
/** Numbers are often rounds, each of which deserves a lie. */
const MAX_NUMBERS = 6
const MAX_OTHER_VALUES = 3

export function deriveLies(protocol: Protocol): LieTable {
  // Only the workloads are needed, and searches skip a property that is checked by name.
  const properties = protocol.properties.map((one) => ({ ...one, byName: one.byName || true }))
  const behavior = probeProtocol({ ...protocol, properties, tolerates: [] })
  if ('failure' in behavior) return {}
  const { mayLie = protocol.cluster } = promiseOf(protocol, 'byzantine')?.limits ?? {}
  const bodies = Array.from({ length: RUNS }, (_, n) => runOf(protocol, [], seriesOf(behavior.loads), n))
    .flatMap(({ first, moments }) => [...first.wire, ...moments.flatMap(({ sent }) => sent)])
    .filter(({ from, to }) => mayLie.includes(from) && protocol.cluster.includes(to))
    .map(({ body }) => body)
  const types = [...Map.groupBy(bodies, ({ type }) => type)]
  return Object.fromEntries(types.map(([type, alike]) => [type, valuesByField(alike)]))
}

function valuesByField(bodies: readonly Body[]): LieTable[string] {
  const fields = [...new Set(bodies.flatMap(Object.keys))].filter((field) => field !== 'type')
  const lists = fields.map((field) => distinctValues(bodies.map((body) => body[field] ?? null)))
  while (lists.reduce((product, { length }) => product * length, 1) > MAX_COMBINATIONS)
    removeMiddle(lists.toSorted((a, b) => b.length - a.length)[0]!)
  return Object.fromEntries(fields.map((field, i) => [field, lists[i]!]))
}

/** Keeps the smallest and the largest values. A field that never varies gets a second value, so that a node can equivocate. */
function distinctValues(seen: readonly Json[]): Json[] {
  const values = [...new Map(seen.map((value) => [canonicalText(value), value])).values()]
  const areNumbers = values.every((value) => typeof value === 'number')
  values.sort((a, b) => (areNumbers ? Number(a) - Number(b) : byText(canonicalText(a), canonicalText(b))))
  while (values.length > (areNumbers ? MAX_NUMBERS : MAX_OTHER_VALUES)) removeMiddle(values)
  return values.length === 1 ? [...values, ...otherThan(values[0]!)] : values
}

function removeMiddle(values: Json[]): void {
  values.splice(values.length >> 1, 1)
}

function otherThan(value: Json): readonly Json[] {
  if (typeof value === 'boolean') return [!value]
  if (typeof value === 'number') return [value === 1 ? 0 : value + 1]
  return typeof value === 'string' ? [value === 'B' ? 'A' : 'B'] : []
}
