/** Builds the view of a running cluster at any instant of a trace. */
import { t } from '../../base/text/language.ts'
import { type LiveNode, type LiveTimer, type LiveView, roundedTime } from '../../base/views/liveView.ts'
import { dueInOrder } from '../../run/due.ts'
import { clusterAt } from '../../world/clusterDetails.ts'
import { firstToFire } from '../../world/timers.ts'
import { localUs, type World } from '../../world/world.ts'
import { chronicleAt, type Trace, withExpiries } from './chronicle.ts'

/** How long a lost message stays in the view. */
const LOST_US = 400_000

/** Returns the view after `at` steps. `timeUs` may lie anywhere between that step and the next. */
export function liveViewOf(trace: Trace, at: number, timeUs = trace.worlds[at]!.timeUs): LiveView {
  const state = trace.worlds[at]!
  const chronicle = chronicleAt(trace, at)
  const { starts, longest, messages, lost, notes, ring, blockedSide } = chronicle
  const timerOf = (key: number | string, name: string, dueUs: number): LiveTimer => ({
    name,
    startUs: starts.get(key) ?? state.timeUs,
    dueUs,
    longestUs: longest.get(name) ?? 0,
  })
  const nodes = chronicle.nodes.map(({ expiresUs, ...node }): LiveNode => {
    const first = firstToFire(state.nodes[node.name]!.timers)
    const timer = first === undefined ? null : timerOf(first.order, first.timer, first.dueUs)
    if (expiresUs === null) return { ...node, timer }
    const isRunning = node.mood !== 'paused' && node.mood !== 'byzantine'
    if (expiresUs <= timeUs)
      return {
        ...node,
        status: `ended at ${roundedTime(expiresUs)}`,
        timer,
        mood: isRunning ? 'expired' : node.mood,
      }
    const lease = timerOf(node.name, 'lease', expiresUs)
    return { ...node, status: 'holds lease', timer: lease, mood: isRunning ? 'leads' : node.mood }
  })
  // Time stands still once nothing is pending, so a lost message would never grow old.
  const isOver = lost.length > 0 && dueInOrder(state).length === 0
  return {
    timeUs,
    nodes,
    hasClients: Object.keys({ ...trace.model.protocol.requests, ...state.clients }).length > 0,
    ring,
    blockedSide,
    inFlight: clusterAt(trace, at).wire.map(({ id, sentAt, dueUs, fate }) => ({
      ...messages.get(id)!,
      sentAt,
      dueUs,
      fate,
    })),
    lost: isOver ? [] : lost.filter(({ dueUs }) => timeUs - dueUs < LOST_US),
    events: withExpiries(chronicle, state, timeUs, at),
    notes,
  }
}

/** Adds its reading, and how far off that is, to the tile of each node whose clock is wrong. */
export function withClocks(view: LiveView, { nodes: slots, timeUs }: World): LiveView {
  const nodes = view.nodes.map((node): LiveNode => {
    const shownUs = localUs(slots[node.name]!.clock, timeUs)
    const skewMs = Math.round((shownUs - timeUs) / 1000)
    if (skewMs === 0) return node
    const text = `${Math.round(shownUs / 1000)} ms (${skewMs > 0 ? '+' : ''}${skewMs})`
    return { ...node, values: [...node.values, { column: t('its clock'), text, tone: 'warn' }] }
  })
  return { ...view, nodes }
}
