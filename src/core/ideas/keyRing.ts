/** Draws which node has which keys, and marks those that the latest change of membership has moved. */

import { hashText } from '../base/random.ts'
import { t } from '../base/text/language.ts'
import {
  counted,
  grouped,
  joined,
  type LocalizableText,
  label,
  sentence,
} from '../base/text/localizableText.ts'
import type { PlacementPicture } from '../base/views/statePicture.ts'
import { type RecordedRun, snapshotOf } from '../draw/pictures/recordedRun.ts'
import type { Context } from '../node/node.ts'
import {
  keyName,
  keysLostWith,
  namedPoints,
  ownersOf,
  type PlacementConfig,
  type Survey,
} from '../protocols/sharding/placementSurvey.ts'
import type { Idea } from './idea.ts'
import { statesOf } from './nodesOf.ts'

/** The origins of a node's keys are estimated from `sample` keys, of which the ring shows `onRing`. */
const MAX = { sample: 2000, onRing: 90, points: 1500, nodes: 20, dots: 30 }
const RING_SIZE = 2 ** 32

interface Placement extends Survey {
  readonly nodes: readonly string[]
  readonly sets: readonly Survey[]
  readonly table?: readonly string[]
}

export function keyRing(run: RecordedRun): Idea {
  const [self, now] = statesOf<Placement>(run, 'map')[0]!
  const node = snapshotOf(run.model, run.worlds.at(-1)!, self)
  const config = node.config as PlacementConfig
  const rules = node.rules as Parameters<typeof ownersOf>[0]
  const ctx = { config: { ...config, keys: Math.min(config.keys, MAX.sample) } } as Context<PlacementConfig>
  const before =
    run.worlds
      .map((world) => world.nodes[self]!.state as Placement | null)
      .findLast((state) => state !== null && state.nodes.length !== now.nodes.length) ?? now
  const all = [...new Set([...before.nodes, ...now.nodes])]
  const changed = all.find((name) => before.nodes.includes(name) !== now.nodes.includes(name))
  const names = all.filter((name, i) => i < MAX.nodes || name === changed)
  const indexOf = (name: string | null): number =>
    names.includes(name!) ? names.indexOf(name!) : names.length
  const [owners, earlier] = [now, before].map(({ nodes, table }) =>
    ownersOf({ ...rules, ...(table && { table }) }, nodes, 0, ctx).map(indexOf),
  ) as [number[], number[]]

  const isSkewed = config.skew > 0
  const loads = isSkewed ? now.requestsAt : now.keysAt
  const amount = (n: number): LocalizableText => (isSkewed ? counted(n, 'request') : counted(n, 'key'))
  const fullest = Math.max(...Object.values(loads), ...(isSkewed ? [] : Object.values(before.keysAt)))
  const perDot = roundUp(fullest / MAX.dots)
  const nodes = names.map((name, i) => {
    const origins = earlier.filter((_, key) => owners[key] === i)
    origins.sort((a, b) => Number(b === i) - Number(a === i) || a - b)
    const length = Math.round((loads[name] ?? 0) / perDot)
    const dots = Array.from(
      { length },
      (_, dot) => origins[Math.floor(((dot + 0.5) / length) * origins.length)] ?? i,
    )
    return { name, note: now.nodes.includes(name) ? amount(loads[name] ?? 0) : label('removed'), dots }
  })
  const legend = [sentence`Each dot in a row is ${amount(perDot)}.`]
  if (changed) legend.push(sentence`Large dots have moved, and keep the color of their previous node.`)

  // Keys that have no node, or have lost all their replicas, get a row of their own.
  const addRow = (name: string, keys: number, meaning: LocalizableText): void => {
    if (keys === 0) return
    const dots = Array(isSkewed ? 0 : Math.round(keys / perDot)).fill(nodes.length)
    nodes.push({ name, note: counted(keys, 'key'), dots })
    legend.unshift(meaning)
  }
  const { nowhere } = now.sets[0]!
  addRow('?', nowhere, sentence`The question mark stands for the keys that have no node.`)
  const left = all.find((name) => !now.nodes.includes(name))
  if (left !== undefined && config.copies > 1) {
    const lost = keysLostWith(rules, before.nodes, left, [], 0, { ...ctx, config })
    addRow(
      `${left} ×${config.copies}`,
      lost,
      sentence`${left} held every replica of ${counted(lost, 'key')}.`,
    )
  }

  const isRing =
    config.scheme === 'ring' && all.length === names.length && all.length * config.points <= MAX.points
  const turnOf = (hash: number): number => Number((hash / RING_SIZE).toFixed(4))
  const points = isRing ? namedPoints(rules, now.nodes, 0, ctx) : []
  const unowned = isRing && nowhere > 0 ? [{ at: RING_SIZE, owner: null }] : []
  const hasJoined = now.nodes.length > before.nodes.length
  const picture: PlacementPicture = {
    shape: 'placement',
    heading: joined(
      [schemeWords(config, now), ...(changed ? [changeWords(changed, hasJoined, now, config)] : [])],
      ' ',
    ),
    nodes,
    joined: hasJoined ? indexOf(changed!) : null,
    points: [...points, ...unowned].map(({ at, owner }) => ({ at: turnOf(at), owner: indexOf(owner) })),
    keys: earlier
      .slice(0, isRing ? MAX.onRing : 0)
      .map((owner, i) => ({ at: turnOf(hashText(keyName(i, ''))), owner, hasMoved: owner !== owners[i] })),
    legend: legend.length > 1 ? joined(legend, ' ') : legend[0]!,
  }
  return { title: t('Which node has which key'), picture }
}

function schemeWords({ scheme, points }: PlacementConfig, { nodes }: Placement): LocalizableText {
  const count = counted(nodes.length, 'node')
  if (scheme === 'ring')
    return points === 1
      ? sentence`A ring of ${count}, with one point each.`
      : sentence`A ring of ${count}, with ${grouped(points)} points each.`
  return scheme === 'modulo'
    ? sentence`Keys are placed by hash mod ${nodes.length}.`
    : sentence`Keys are placed on ${count} by the scheme ${scheme}.`
}

function changeWords(
  node: string,
  hasJoined: boolean,
  { moved }: Placement,
  { keys }: PlacementConfig,
): LocalizableText {
  return hasJoined
    ? sentence`${node} has joined, and ${grouped(moved)} of ${grouped(keys)} keys have moved.`
    : sentence`${node} has left, and ${grouped(moved)} of ${grouped(keys)} keys have moved.`
}

/** Returns the next whole number with a single significant digit. */
function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, value)))
  return Math.max(1, Math.ceil(value / power)) * power
}
