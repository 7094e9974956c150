/**
 * Finds out whether the code looks at the digits of a random id. If it only stores ids and tests them for equality, one
 * fresh id is as good as another, so a search that merges states needn't remember how many have been drawn.
 */

import type { AppModel } from '../model/appModel.ts'
import { type Edge, listHistory } from '../model/snapshots.ts'
import { LiveProcess } from '../process/liveProcess.ts'
import { formatUuid } from '../process/random.ts'
import type { Evidence } from './evidence.ts'

const HEX_DIGITS = [...'0123456789abcdef']
/** An id is recognized in a text by this many of its first digits. */
const PREFIX_LENGTH = 8
const ID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|[\da-f]{8,}/g

/** Repeats one step of each path through the code, with ids that consist mostly of one digit, for each digit. */
export function dependsOnIdDigits(model: AppModel, { edges, byInvariant }: Evidence): boolean {
  const all = [edges, ...byInvariant.values().map((one) => one.edges)].flatMap((one) => [...one.keys()])
  const prefixes = [...new Set(all.flatMap(({ effects }) => effects.drawn.map(getPrefix)))]
  if (prefixes.length === 0) return false
  const drawers = new Set(all.filter(({ effects }) => effects.draws > 0).map(({ to }) => to.name))
  const hasId = ({ origin }: Edge): boolean => {
    const text = JSON.stringify(
      [...listHistory(origin.from), origin].map(({ event, inputs }) => [event, inputs]),
    )
    return drawers.has(origin.from.name) || prefixes.some((prefix) => text.includes(prefix))
  }
  const paths = Map.groupBy(all, ({ effects }) => `${[...effects.sites]} ${effects.comparisons}`)
  const samples = [...paths.values()].flatMap((alike) => alike.findLast(hasId) ?? [])
  return HEX_DIGITS.some((digit, i) => {
    // Every other digit reverses the order of the ids.
    const order = i % 2 === 0 ? prefixes : prefixes.toReversed()
    const replace = (digits: string): string => {
      const number = (order.indexOf(getPrefix(digits)) + 1).toString(16).padStart(4, '0')
      return `${digit}${digit}${number}`.padEnd(64, digit)
    }
    return samples.some((edge) => !isSameWith(model, edge, replace, prefixes))
  })
}

function isSameWith(
  model: AppModel,
  { origin, to, effects }: Edge,
  replace: (digits: string) => string,
  prefixes: readonly string[],
): boolean {
  const rewrite = (value: unknown): string =>
    JSON.stringify(value).replace(ID, (id) => {
      if (!prefixes.includes(getPrefix(id))) return id
      return id.includes('-') ? formatUuid(replace(id)) : ''.padEnd(id.length, replace(id))
    })
  const live = new LiveProcess(model.app.program, to.name, model.check.name, to.isShared)
  live.loop.replaceDigits = replace
  for (const step of [...listHistory(origin.from), origin]) {
    const [event, inputs] = JSON.parse(rewrite([step.event, step.inputs]))
    if (event.kind === 'settle' && event.index >= live.loop.pending.length) return false
    live.handle(event, () => inputs.shift() ?? 0)
  }
  const describe = ({ sites, comparisons, finished, fields }: Edge['effects']) => [
    [...sites],
    comparisons,
    finished,
    fields,
  ]
  const operations = live.loop.pending.map(({ operation }) => operation)
  return (
    JSON.stringify([operations, describe(live.loop.effects)]) === rewrite([to.operations, describe(effects)])
  )
}

function getPrefix(digits: string): string {
  return digits.slice(0, PREFIX_LENGTH)
}
