/**
 * Follows a run and keeps each node's tile for every state. The tiles are stored beside the states rather than in
 * them, so a picture can't change a run or enlarge a search.
 */
import type { Json } from '../../base/canonical.ts'
import { withoutUndefined } from '../../base/collections.ts'
import { ownValue } from '../../base/ownValue.ts'
import type { NodePicture } from '../../node/picture.ts'
import { actorOf } from '../../world/actors.ts'
import { begin } from '../../world/apply.ts'
import type { PicksByNode } from '../../world/choice.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Model, Protocol } from '../../world/model.ts'
import { localUs, type World } from '../../world/world.ts'
import type { AnswerPicture, CardChange, SeenStep, Tile, Tiles } from './answerPicture.ts'
import { followCrashes } from './beforeCrash.ts'

export interface Observer {
  readonly picture: AnswerPicture
  /** Whether the node's own state is drawn too. */
  readonly showsState: boolean
  /** Throws if a tile can't be drawn, which a malformed message can cause. */
  validate(picture: NodePicture): void
}

/** `problem` says why the node's latest step is missing from its tile. */
type DrawnTiles = { readonly [node: string]: Tile & { readonly problem?: string } }

/** Keyed by `roles`, which a protocol shares with its variants. */
const observers = new WeakMap<Protocol['roles'], Observer>()
const firstTiles = new WeakMap<Model, DrawnTiles>()
/** Also keyed by a state's `nodes`, which stay the same object while only time passes. */
const knownTiles = new WeakMap<World | World['nodes'], DrawnTiles>()

export function observe({ roles }: Protocol, observer: Observer): void {
  observers.set(roles, observer)
}

export function observerOf({ protocol }: Model): Observer | undefined {
  return observers.get(protocol.roles)
}

/** Records what a step's crash has erased and, if the protocol is observed, the tiles after the step. */
export function followStep(model: Model, before: World, step: StepRecord, state: World): void {
  followCrashes(model, before, step, state)
  const observer = observerOf(model)
  if (observer === undefined || knownTiles.has(state)) return
  const tiles = tilesAfter(model, observer, tilesIn(model, before), step, state)
  knownTiles.set(state, tiles).set(state.nodes, tiles)
}

/** Follows the steps of a run from the step `from` on. */
export function followRun(
  model: Model,
  { worlds, moments }: { readonly worlds: readonly World[]; readonly moments: readonly StepRecord[] },
  from = 0,
): void {
  for (let i = from; i < moments.length; i++) followStep(model, worlds[i]!, moments[i]!, worlds[i + 1]!)
}

/** Returns the tiles of an observed protocol. A state that no followed step led to counts as the initial one. */
export function tilesIn(model: Model, state: World): DrawnTiles {
  const known = knownTiles.get(state) ?? knownTiles.get(state.nodes) ?? firstTiles.get(model)
  if (known !== undefined) return known
  const tiles = drawFirstTiles(model)
  firstTiles.set(model, tiles)
  return tiles
}

function drawFirstTiles(model: Model, picksByNode?: PicksByNode): DrawnTiles {
  const observer = observerOf(model)!
  const blank: Tile = { values: {}, memory: observer.picture.memory ?? {} }
  const boot = begin(model, picksByNode)
  return boot.moments.reduce(
    (before: DrawnTiles, step) => tilesAfter(model, observer, before, step, boot.world),
    Object.fromEntries(model.cluster.names.map((name) => [name, blank])),
  )
}

export function tilePicture({ memory: _, values, ...fields }: Tile): NodePicture {
  const cells = Object.entries(values).map(([column, value]) => [column, cellText(value)])
  return { ...fields, values: Object.fromEntries(cells) }
}

function cellText(value: Json | undefined): string {
  if (Array.isArray(value)) return value.map(cellText).join(' ')
  return typeof value === 'object' && value !== null ? JSON.stringify(value) : String(value ?? '')
}

function tilesAfter(
  model: Model,
  { picture, validate }: Observer,
  tiles: DrawnTiles,
  step: StepRecord,
  state: World,
): DrawnTiles {
  if (step.choice.kind === 'boot') return drawFirstTiles(model, step.choice.picksByNode)
  let after = tiles
  for (const self of step.threw === null ? actorsOf(step, model) : []) {
    const { problem, ...before } = tiles[self]!
    try {
      const tile = tileAfter(model, picture, { ...tiles, [self]: before }, self, step, state)
      if (tile === before && problem === undefined) continue
      validate(tilePicture(tile))
      after = { ...after, [self]: tile }
    } catch (error) {
      const why = `${self}: the picture skips a step: ${(error as Error).message}`
      after = { ...after, [self]: { ...before, problem: why } }
    }
  }
  return after
}

/** Returns the nodes that ran a handler. Only a repair involves more than one. */
function actorsOf({ choice, sent, outputs }: StepRecord, { cluster }: Model): string[] {
  const named = actorOf(choice)
  const runs = ['deliver', 'fire', 'restart'].includes(choice.kind)
  if (!runs && choice.kind !== 'repair') return []
  const active = [named, ...sent.map(({ from }) => from), ...outputs.map(({ node }) => node)]
  return cluster.names.filter((name) => active.includes(name))
}

function tileAfter(
  model: Model,
  picture: AnswerPicture,
  tiles: Tiles,
  self: string,
  record: StepRecord,
  state: World,
): Tile {
  const { choice } = record
  const message = choice.kind === 'deliver' && choice.parcel.to === self ? choice.parcel : null
  const sent = record.sent.filter(({ from }) => from === self)
  let step: SeenStep = {
    self,
    ...model.assignment[self]!,
    params: model.params,
    nowMs: localUs(state.nodes[self]!.clock, state.timeUs) / 1000,
    received: message?.body ?? null,
    outputs: record.outputs.flatMap(({ node, body }) => (node === self ? [body] : [])),
    sent: sent.map(({ body }) => body),
    card: tiles[self]!,
    cards: tiles,
  }
  const change = (by: CardChange | undefined): void => {
    if (by !== undefined) step = { ...step, card: updateTile(step.card, by) }
  }
  if (choice.kind === 'restart' || choice.kind === 'repair') {
    change({ status: undefined, leads: undefined, waits: undefined, expiresMs: undefined })
    change(picture.start?.(step))
  }
  const { received = {}, outputs = {}, sent: onSent = {} } = picture
  if (message !== null) change(ownValue(received, message.body.type)?.(message.body, step, message.from))
  for (const body of step.outputs) change(ownValue(outputs, body.type)?.(body, step, self))
  for (const { body, to } of sent) change(ownValue(onSent, body.type)?.(body, step, to))
  change(picture.after?.(step))
  return step.card
}

function updateTile(tile: Tile, { values, memory, ...fields }: CardChange): Tile {
  return {
    ...withoutUndefined({ ...tile, ...fields }),
    values: withoutUndefined({ ...tile.values, ...values }),
    memory: { ...tile.memory, ...memory },
  }
}
