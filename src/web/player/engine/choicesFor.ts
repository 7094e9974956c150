/** Translates what a visitor does into steps of the run. */
import type { LiveView } from '../../../core/base/views/liveView.ts'
import {
  type LiveAction,
  sendRequest,
  toggleNode,
  togglePartition,
} from '../../../core/draw/live/liveActions.ts'
import { type Choice, linksBetween } from '../../../core/world/choice.ts'
import { clusterIn } from '../../../core/world/clusterDetails.ts'
import { isPartitioned, isSlowNode } from '../../../core/world/faults/links.ts'
import { oneWayLinks } from '../../../core/world/faults/oneWay.ts'
import { healLinksOf, listRepairs } from '../../../core/world/faults/repairs.ts'
import { SLOW_MS } from '../../../core/world/moveKinds.ts'
import { movesOn, possibleMoves } from '../../../core/world/possibleMoves.ts'
import type { Action } from '../messages.ts'
import { WORDS } from '../words.ts'
import type { Playhead } from './playhead.ts'

/** Throws `RangeError` if the action isn't possible at the playhead. */
export function choicesFor(action: Action, { recording: { model }, world, view }: Playhead): Choice[] {
  const { names } = model.cluster
  const taking = (live: LiveAction): Choice[] => {
    const choice = live(model, world)
    if (typeof choice === 'string') throw new RangeError(choice)
    return [choice]
  }
  const moves = possibleMoves(clusterIn(model, world))
  const heal: Choice[] = isPartitioned(world) ? [healLinksOf(world, world.cut)] : []
  switch (action.kind) {
    case 'request':
      return taking(sendRequest)
    case 'partition':
      return taking(togglePartition)
    case 'repair':
      return listRepairs(world)
    case 'slow': {
      const links = linksBetween([[action.node], names.filter((name) => name !== action.node)])
      if (names.length < 2) return taking(togglePartition)
      return [
        isSlowNode(world, action.node)
          ? healLinksOf(world, links)
          : { kind: 'slow', links, byUs: SLOW_MS * 1000 },
      ]
    }
    case 'isolate': {
      if (names.length < 2) return taking(togglePartition)
      const away = cutOffNodes(view)
      const island = names.filter((name) => away.includes(name) !== (name === action.node))
      const links = linksBetween([island, names.filter((name) => !island.includes(name))])
      return links.length > 0 ? [...heal, { kind: 'cut', links }] : heal
    }
    case 'oneWay': {
      if (names.length < 2) return taking(togglePartition)
      const others = names.filter((name) => name !== action.node)
      const incoming = oneWayLinks({ from: others, to: [action.node] })
      const outgoing = oneWayLinks({ from: [action.node], to: others })
      const isCut = (links: readonly string[]): boolean => links.join() === world.cut.join()
      if (isCut(outgoing)) return heal
      return [...heal, { kind: 'cut', links: isCut(incoming) ? outgoing : incoming }]
    }
    case 'drop': {
      const drop = moves.find(
        (move) => move.on === 'message' && move.message.id === action.id && move.choice.kind === 'drop',
      )
      if (drop === undefined) throw new RangeError(WORDS.alreadyArrived)
      return [drop.choice]
    }
    case 'crash':
      return taking(toggleNode(names.indexOf(action.node) + 1))
    default: {
      // Every other tool is a `NodeFault`. On a node that can't suffer it, the click acts like the node's digit key.
      const fault = movesOn(moves, action.node).find(({ choice }) => choice.kind === action.kind)
      return fault === undefined ? taking(toggleNode(names.indexOf(action.node) + 1)) : [fault.choice]
    }
  }
}

/** Returns the nodes outside the largest side of a partition. Of two equal sides, the later one counts as largest. */
export function cutOffNodes({ nodes }: LiveView): string[] {
  const sides = [...Map.groupBy(nodes, ({ side }) => side).values()].sort((a, b) => a.length - b.length)
  return sides.slice(0, -1).flatMap((side) => side.map(({ name }) => name))
}
