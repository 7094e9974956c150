/** Derives the board's view from the details of a step, for a trace from another process. Its nodes have no pictures. */
import { t } from '../../../src/core/base/text/language.ts'
import type { LiveEvent, LiveMessage, LiveNode, LiveView } from '../../../src/core/base/views/liveView.ts'
import type { StepDetails } from '../../../src/core/draw/inspect.ts'
import type { MessageDetails, NodeDetails } from '../../../src/core/world/clusterDetails.ts'
import type { Walk } from '../../course/walk.ts'

const RECENT_STEPS = 20

export function sightView(walk: Walk, at: number): LiveView {
  const details = walk.sightAt(at)
  const count = Math.min(at, RECENT_STEPS)
  // The message that led to the mistake has arrived, but it is the one to see.
  const decisive = at === walk.wrongStep && details.handled !== null ? [details.handled] : []
  return {
    timeUs: details.timeUs,
    nodes: details.nodes.map((node) => {
      const tile = liveNode(node, details)
      return walk.scripted?.includes(node.name) ? { ...tile, role: t('scripted'), values: [] } : tile
    }),
    inFlight: [...decisive, ...details.wire].map(liveMessage),
    events: Array.from({ length: count }, (_, i) => stepEvent(walk, at - count + i + 1)),
    hasClients: walk.picture.lanes.length > details.nodes.length,
    ring: null,
    blockedSide: null,
    lost: [],
    notes: [],
  }
}

function liveNode({ name, status }: NodeDetails, { memory }: StepDetails): LiveNode {
  const facts = status === 'down' ? [] : memory.filter(({ node, change }) => node === name && change !== '-')
  // The board draws the timers below the tile.
  const shown = facts.filter(({ isEmpty, about }) => !isEmpty && about !== 'timers')
  return {
    name,
    mood: status === 'up' ? 'plain' : status,
    values: shown.map((fact) => ({ column: fact.name, text: fact.text, tone: 'plain' })),
    role: '',
    status: '',
    term: null,
    timer: null,
    side: 0,
    log: null,
    logStart: 1,
    records: [],
  }
}

/** Such a trace never plays, so a message needs no time of flight. */
function liveMessage({ id, from, to, body, sentAt, dueUs, fate }: MessageDetails): LiveMessage {
  return { id, from, to, label: body.type, term: null, isRepeat: false, sentAt, sentUs: dueUs, dueUs, fate }
}

function stepEvent(walk: Walk, at: number): LiveEvent {
  const { timeUs, says, marking } = walk.sightAt(at)
  const tone = walk.steps[at - 1]!.isFault ? 'fault' : 'plain'
  return { timeUs, at, nodes: [], says, marking, tone, weight: 1 }
}
