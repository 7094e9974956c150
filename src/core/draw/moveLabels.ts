/** Words a possible move for a menu or a button. */
import { say } from '../base/text/language.ts'
import type { Body } from '../node/node.ts'
import type { TimerDetails } from '../world/clusterDetails.ts'
import { MOVE_KINDS } from '../world/moveKinds.ts'
import type { PossibleMove } from '../world/possibleMoves.ts'
import { choiceSentence } from '../world/stepWording.ts'
import { brief } from './state.ts'

/** Returns a label such as `Crash tm`, or the step's sentence for a variant. `nameOf` names a message. */
export function moveLabel(move: PossibleMove, nameOf: (body: Body) => string): string {
  const row = MOVE_KINDS[move.choice.kind]
  if (move.isVariant) return say(choiceSentence(move.choice))
  if (row.on === 'message' && move.on === 'message') {
    const { from, to, body } = move.message
    return row.label({ label: nameOf(body), from, to })
  }
  if (row.on === 'timer' && move.on === 'timer')
    return row.label({ label: timerLabel(move.timer), node: move.node })
  if (row.on === 'node' && move.on === 'node') return row.label(move.node)
  return row.on === 'network' ? row.label() : say(choiceSentence(move.choice))
}

/** Returns a timer's name, followed by its argument if it has one, such as `retry t1`. */
export function timerLabel({ name, arg }: Pick<TimerDetails, 'name' | 'arg'>): string {
  return arg === null ? name : `${name} ${brief(arg)}`
}
