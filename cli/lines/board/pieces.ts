/** Groups a position's offers into the pieces that can be selected on the board, and moves the selection among them. */
import { t } from '../../../src/core/base/text/language.ts'
import type { LiveNode } from '../../../src/core/base/views/liveView.ts'
import type { Offer, Partway } from '../../../src/lessons/run/puzzle/puzzle.ts'

export interface BoardMove extends Partway {
  readonly label: string
}

/** A choice among several moves. With `effects`, the moves are the crashes between them. */
export interface MoveList<Act extends BoardMove = BoardMove> {
  readonly label: string
  readonly options: readonly Option<Act>[]
  readonly effects?: readonly string[]
}

export type Option<Act extends BoardMove = BoardMove> = Act | MoveList<Act>

/** A node's tile, a timer, a message, or a move that belongs to no node. */
export interface Piece<Act extends BoardMove = BoardMove> extends Pick<Offer, 'at' | 'id' | 'label'> {
  readonly kind: 'node' | 'timer' | 'message' | 'extra'
  /** Identifies the piece from one position to the next. */
  readonly key: string
  /** What Enter does, or null if the piece is blocked. */
  readonly main: Option<Act> | null
  /** What `x` does. */
  readonly breaks: Act | null
  /** Its other moves. */
  readonly more: readonly Option<Act>[]
}

const WAITING_KINDS = ['timer', 'message', 'extra'] as const

/** Returns the pieces in the order of ↓: each node's tile, timers and messages, then other moves and clients' replies. */
export function piecesOf<Act extends BoardMove>(
  nodes: readonly Pick<LiveNode, 'name' | 'side'>[],
  offers: readonly Offer<Act>[],
  hasIdleTiles: boolean,
): Piece<Act>[] {
  const names = nodes.toSorted((a, b) => a.side - b.side).map(({ name }) => name)
  const clients = offers.flatMap(({ at }) => (at === null || names.includes(at) ? [] : at))
  return [...new Set([...names, null, ...clients])].flatMap((at) => {
    const own = offers.filter((offer) => offer.at === at)
    const waiting = WAITING_KINDS.flatMap((kind) => waitingPieces(kind, own))
    const tile = at !== null && names.includes(at) ? tilePiece(at, own) : null
    return tile !== null && (hasIdleTiles || tile.main !== null) ? [tile, ...waiting] : waiting
  })
}

/** A handler that makes a random choice has one offer for each outcome, and those form one piece. */
function waitingPieces<Act extends BoardMove>(
  kind: (typeof WAITING_KINDS)[number],
  offers: readonly Offer<Act>[],
): Piece<Act>[] {
  const ofKind = offers.filter((offer) => offer.kind === kind)
  const byKey = Map.groupBy(ofKind, ({ at, id, label }) => `${kind} ${at} ${id ?? label}`)
  return [...byKey].map(([key, outcomes]) => ({ kind, key, ...waitingPiece(outcomes) }))
}

function waitingPiece<Act extends BoardMove>(
  outcomes: readonly Offer<Act>[],
): Omit<Piece<Act>, 'kind' | 'key'> {
  const offer = outcomes[0]!
  const { at, id, label, drop } = offer
  const moves = outcomes.flatMap(({ move }) => (move === null ? [] : [move]))
  const hasChoice = moves.length > 1
  const main = hasChoice ? { label: t('Choose what {node} does', { node: at! }), options: moves } : moves[0]
  const crashes = outcomes.flatMap((one) => partwayOf(one, hasChoice ? ` (${one.move?.label})` : ''))
  return {
    at,
    id,
    label,
    main: main ?? null,
    breaks: drop,
    more: [...crashes, ...offer.more.filter(({ crash }) => !crash)],
  }
}

function tilePiece<Act extends BoardMove>(node: string, offers: readonly Offer<Act>[]): Piece<Act> {
  const faults = offers.filter(({ kind }) => kind === 'fault')
  const breaks = faults.findLast(({ isPower }) => isPower)?.move ?? null
  const options = faults.flatMap((offer): Option<Act>[] =>
    offer.move === null ? [{ label: offer.label, options: offer.more }] : [offer.move, ...partwayOf(offer)],
  )
  const main = options.length > 1 ? { label: t('Moves of {node}', { node }), options } : (options[0] ?? null)
  const more = options.filter((option) => option !== breaks)
  return { kind: 'node', key: `node ${node}`, at: node, id: null, label: node, main, breaks, more }
}

/** Gathers the crashes between a handler's effects into one option. `outcome` is added to its label. */
function partwayOf<Act extends BoardMove>({ at, more, effects }: Offer<Act>, outcome = ''): Option<Act>[] {
  const options = more.filter(({ crash }) => crash !== undefined)
  return options.length > 0
    ? [{ label: t('Crash {node} partway', { node: at! }) + outcome, options, effects }]
    : []
}

/**
 * Finds the selection in a new position. It stays on its piece, or else on its node's messages. Once the node has
 * none, it follows the latest message, so that another Enter doesn't fire a timer or crash a node by accident.
 */
export function followPiece<One extends Piece>(
  pieces: readonly One[],
  last: Piece | null,
  isDown: (node: string) => boolean,
): One | null {
  const ready = pieces.filter(({ main }) => main !== null)
  const own = ready.filter(({ at }) => at === last?.at)
  const broadcast = latestBroadcast(ready)
  return (
    pieces.find(({ key }) => key === last?.key) ??
    own.find(({ kind, at }) => kind === 'message' || (kind === 'node' && isDown(at!))) ??
    pieces.find((piece) => broadcast.includes(piece)) ??
    [...own, ...ready].find(({ kind }) => kind === 'timer') ??
    ready[0] ??
    pieces[0] ??
    null
  )
}

/** Returns the message that was sent last, and those with the same label that were sent just before it. */
function latestBroadcast(pieces: readonly Piece[]): Piece[] {
  const messages = pieces.filter(({ kind }) => kind === 'message').sort((a, b) => (a.id ?? 0) - (b.id ?? 0))
  const latestLabel = messages.at(-1)?.label
  return messages.slice(messages.findLastIndex(({ label }) => label !== latestLabel) + 1)
}

/** Returns the next piece in a direction, wrapping around. */
export function nextPiece<One extends Piece>(
  pieces: readonly One[],
  from: One | null,
  by: 1 | -1,
): One | null {
  if (from === null) return pieces.at(by > 0 ? 0 : -1) ?? null
  return pieces.at((pieces.indexOf(from) + by) % pieces.length) ?? null
}

/** Returns the next node's first message that can be delivered, or else its first timer that can fire, or its tile. */
export function nextNodePiece<One extends Piece>(
  pieces: readonly One[],
  from: One | null,
  by: 1 | -1,
): One | null {
  const stops = [...Map.groupBy(pieces, ({ at }) => at)].flatMap(([at, own]) => {
    if (at === from?.at) return [from]
    const ready = own.filter(({ kind, main }) => kind !== 'node' && main !== null)
    const tile = own.filter(({ kind }) => kind === 'node')
    return ready.find(({ kind }) => kind === 'message') ?? ready[0] ?? tile
  })
  return nextPiece(stops.length > 1 ? stops : pieces, from, by)
}
