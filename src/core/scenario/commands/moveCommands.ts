/** Writes a possible move as the scenario command that makes it. */
import { sameCanonical } from '../../base/canonical.ts'
import type { Choice } from '../../world/choice.ts'
import { MOVE_KINDS } from '../../world/moveKinds.ts'
import type { PossibleMove } from '../../world/possibleMoves.ts'
import type { Session } from '../session.ts'
import { writeFiring } from './fire.ts'
import { numberedMoves } from './messages.ts'
import { writeSelector } from './selectMessages.ts'

/** Returns a command such as `drop vote to tm from rm1`. The move must not be a variant. */
export function moveCommand(session: Session, move: PossibleMove): string {
  const row = MOVE_KINDS[move.choice.kind]
  if (row.on === null) throw new Error(`${move.choice.kind} needs further values`)
  switch (move.on) {
    case 'message':
      return `${row.command} ${writeSelector(session, move.message)}`
    case 'timer':
      return writeFiring({ node: move.node, timer: move.timer.name, arg: move.timer.arg })
    case 'node':
      return nodeCommand(move.choice.kind, move.node, session.current.model.cluster.names)
    case 'network':
      return row.command
  }
}

/** Returns the command for a move on a node, whether or not it is possible now. `names` are all the nodes. */
export function nodeCommand(kind: Choice['kind'], node: string, names: readonly string[]): string {
  const row = MOVE_KINDS[kind]
  if (row.on !== 'node') throw new Error(`${kind} is not a move on a node`)
  const others = names.filter((name) => name !== node)
  return `${row.command} ${row.words?.(node, others) ?? node}`
}

/** Returns the number that `show moves` gives a delivery or a timer, or 0 if it doesn't list it. */
export function moveNumber(session: Session, choice: Choice): number {
  return numberedMoves(session).findIndex((move) => sameCanonical(move, choice)) + 1
}
