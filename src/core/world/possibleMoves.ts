/** Lists the moves that a learner can make at one step of a run. */
import { sameCanonical } from '../base/canonical.ts'
import { type Choice, type HandlerPath, type Parcel, parcelOf } from './choice.ts'
import { CHOICE_KINDS } from './choiceKinds.ts'
import type { ClusterDetails, MessageDetails, TimerDetails } from './clusterDetails.ts'
import { sameParcel } from './draft.ts'
import { MOVE_KINDS, MOVE_ORDER } from './moveKinds.ts'

/** The target of a move, which decides where a screen lists it. */
export type Target =
  | { readonly on: 'message'; readonly message: MessageDetails }
  | { readonly on: 'timer'; readonly node: string; readonly timer: TimerDetails }
  | { readonly on: 'node'; readonly node: string }
  | { readonly on: 'network' }

export type PossibleMove = Target & {
  readonly choice: Choice
  /** Set if the move has values that only a search supplies, such as a lie or the writes that a crash loses. */
  readonly isVariant?: true
}

/**
 * Returns the moves in the order of `MOVE_KINDS`. The engine may still refuse one, such as a delivery to a crashed
 * node. To leave those out, pass the choices that a search finds enabled (`nextChoices`). The result then also has
 * the variants, and a move for each way in which a handler can run.
 */
export function possibleMoves(
  cluster: ClusterDetails,
  enabled: readonly Choice[] | null = null,
): PossibleMove[] {
  return MOVE_ORDER.flatMap((kind) => {
    const plain = plainMoves(cluster, kind)
    if (enabled === null || !isSearched(kind)) return plain
    const choices = enabled.filter((choice) => choice.kind === kind)
    // The list of partitions is easier to read if it is complete, so it repeats those that isolate a node.
    const variants = choices.filter(
      (choice) => kind === 'cut' || !plain.some((move) => isWayOf(move, choice)),
    )
    return [
      ...plain.flatMap((move) => enabledWays(move, choices)),
      ...variants.flatMap((choice) => variantMoves(cluster, choice)),
    ]
  })
}

/** Returns the moves on one node, such as crashing it. */
export function movesOn(moves: readonly PossibleMove[], node: string): PossibleMove[] {
  return moves.filter((move) => move.on === 'node' && move.node === node)
}

/** Returns whether a move is the one that crashes its node, or one that brings it back. */
export function isPowerMove({ choice, isVariant }: PossibleMove): boolean {
  const row = MOVE_KINDS[choice.kind]
  return row.on === 'node' && row.isPower === true && !isVariant
}

function otherNodes({ nodes }: ClusterDetails, node: string): string[] {
  return nodes.map(({ name }) => name).filter((name) => name !== node)
}

function plainMoves(cluster: ClusterDetails, kind: Choice['kind']): PossibleMove[] {
  const row = MOVE_KINDS[kind]
  switch (row.on) {
    case 'message':
      return cluster.wire.map((message) => ({
        on: 'message',
        message,
        choice: row.choice(parcelOf(message)),
      }))
    case 'timer':
      return cluster.nodes.flatMap(({ name: node, timers }) =>
        timers.map((timer) => ({ on: 'timer', node, timer, choice: row.choice(node, timer) })),
      )
    case 'node':
      return cluster.nodes
        .filter((node) => row.statuses.includes(node.status) && row.isPossible?.(cluster, node) !== false)
        .map(({ name: node }) => ({ on: 'node', node, choice: row.choice(node, otherNodes(cluster, node)) }))
    case 'network':
      return row.isPossible(cluster) ? [{ on: 'network', choice: row.choice }] : []
    case null:
      return []
  }
}

/** A search tries only those faults that have a budget. */
function isSearched(kind: Choice['kind']): boolean {
  const row = CHOICE_KINDS[kind]
  return row.role !== 'fault' || row.budgets.length > 0
}

function enabledWays(move: PossibleMove, choices: readonly Choice[]): PossibleMove[] {
  const ways = choices.filter((choice) => isWayOf(move, choice)).map((choice) => ({ ...move, choice }))
  // A move on a node depends only on its status, even in a cluster that is too large for a search to list it.
  return ways.length === 0 && move.on === 'node' ? [move] : ways
}

/** Returns whether a choice is the move's own, apart from what happens inside its handler. */
function isWayOf(move: PossibleMove, choice: Choice): boolean {
  const { picks: _picks, crash: _crash, ...bare } = choice as Choice & HandlerPath
  return sameCanonical(bare, move.choice)
}

/** Identical messages share a choice, which becomes a move for each of them. */
function variantMoves({ wire }: ClusterDetails, choice: Choice): PossibleMove[] {
  const parcel = parcelIn(choice)
  if (parcel !== null)
    return wire
      .filter((message) => sameParcel(message, parcel))
      .map((message) => ({ on: 'message', message, choice, isVariant: true }))
  if ('node' in choice) return [{ on: 'node', node: choice.node, choice, isVariant: true }]
  return [{ on: 'network', choice, isVariant: true }]
}

function parcelIn(choice: Choice): Parcel | null {
  if (choice.kind === 'lie') return choice.instead
  return 'parcel' in choice ? choice.parcel : null
}
