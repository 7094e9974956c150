/** Records a part of a run as a space-time diagram: its lanes, and the arrows, notes and periods on them. */

import { data, label, sentence } from '../../base/text/localizableText.ts'
import type { Scene } from '../../base/views/scene.ts'
import type { Arrow, DrawOptions, Note, Period, SpaceTime } from '../../base/views/spaceTime.ts'
import type { Envelope } from '../../world/world.ts'
import { sceneAt, withStoppedAsDown } from '../figure/sceneAt.ts'
import type { Trace } from '../live/chronicle.ts'
import type { Selection } from '../shown/selection.ts'
import { shownScene } from '../shown/shownScene.ts'
import { eventNotes } from './eventNotes.ts'
import { recordArrows } from './recordArrows.ts'
import { MIN_WAIT_MS } from './timelineDiagram.ts'
import { valueNotes } from './valueNotes.ts'

/** Within a step, these kinds of notes follow all others. A handler runs before the crash that interrupts it. */
const LAST_IN_STEP: readonly Note['kind'][] = ['output', 'crash', 'violation']
const PERIOD_KINDS: readonly Period['kind'][] = ['down', 'paused', 'waits', 'byzantine', 'cut']

export interface SpaceTimePlan {
  readonly from: number
  readonly to: number
  readonly selection?: Selection | null
  readonly options?: DrawOptions
  /** False for the trace of a search, whose times mean nothing. */
  readonly isTimed?: boolean
  /** Draws every timer that fires, by its name, even if it has no visible effect. */
  readonly hasAllTimers?: boolean
  /** If the `node` has no lane, the violation is drawn across all of them. */
  readonly violation?: { readonly at: number; readonly node: string; readonly says: string } | null
}

export function recordSpaceTime(trace: Trace, plan: SpaceTimePlan): SpaceTime {
  const { from, to, selection = null, options, hasAllTimers = false } = plan
  const { names } = trace.model.cluster
  const isShown = ({ from, to, body }: Envelope): boolean => {
    if (selection === null) return true
    if (!names.includes(from) || !names.includes(to)) return selection.hasClients
    return selection.sent.includes(body.type)
  }
  const arrows = recordArrows(trace, from, to, isShown, options, selection)
  const lanes = orderLanes(names, arrows, options?.lanes ?? [])
  const scenes = Array.from({ length: to - from + 1 }, (_, i) => {
    const scene = withStoppedAsDown(sceneAt(trace, from + i))
    return selection === null ? scene : shownScene(selection, trace, from + i, scene)
  })
  const values = valueNotes(trace, scenes, from, selection, !options?.omitted?.includes('status'))
  const events = eventNotes(trace, { from, to, isSelected: selection !== null, hasAllTimers, arrows, values })
  const periods = lanes.flatMap((lane, i) => periodsOf(scenes, from, lane, lanes[i + 1]))
  const notes = [...events, ...values, ...downNotes(periods, events), ...violationNotes(plan, lanes)]
  const waits = plan.isTimed ? waitNotes(trace, from, arrows, notes) : []
  const isOmitted = ({ kind }: Note): boolean =>
    (kind === 'timer' || kind === 'wait') && options?.omitted?.includes('timers') === true
  return {
    direction: options?.form === 'across' ? 'across' : 'down',
    lanes,
    start: from,
    arrows,
    notes: [...waits, ...notes]
      .filter((note) => !isOmitted(note) && (note.lane === '' || lanes.includes(note.lane)))
      .sort(inOrderOfTime),
    periods,
  }
}

function inOrderOfTime(a: Note, b: Note): number {
  return a.at - b.at || LAST_IN_STEP.indexOf(a.kind) - LAST_IN_STEP.indexOf(b.kind)
}

/** The first client is placed before the nodes. Another one comes after them if it talks to the later ones. */
function orderLanes(nodes: readonly string[], arrows: readonly Arrow[], first: readonly string[]): string[] {
  const ends = new Set(arrows.flatMap(({ from, to }) => [from, to]))
  const clients = [...ends].filter((name) => !nodes.includes(name))
  const after = clients.slice(1).filter((client) => {
    const peer = arrows.find(({ from }) => from === client)?.to ?? ''
    return nodes.indexOf(peer) >= (nodes.length - 1) / 2
  })
  const all = [...clients.filter((client) => !after.includes(client)), ...nodes, ...after]
  return [...new Set([...first.filter((name) => all.includes(name)), ...all])]
}

/** Marks the nodes that are down without a crash in the diagram: since before it, or because they have stopped. */
function downNotes(periods: readonly Period[], events: readonly Note[]): Note[] {
  const hasCrash = ({ lane, from }: Period): boolean =>
    events.some((note) => note.kind === 'crash' && note.lane === lane && note.at === from)
  return periods
    .filter((period) => period.kind === 'down' && !hasCrash(period))
    .map(({ lane, from }) => ({
      at: from,
      lane,
      kind: 'crash',
      mark: 'crash',
      label: label('down'),
      hue: 'bad',
    }))
}

function violationNotes({ from, to, violation }: SpaceTimePlan, lanes: readonly string[]): Note[] {
  if (!violation) return []
  const at = Math.max(from, Math.min(violation.at, to))
  const lane = at === violation.at && lanes.includes(violation.node) ? violation.node : ''
  return [{ at, lane, kind: 'violation', says: violation.says, label: data(''), hue: 'bad' }]
}

/** Marks the breaks in the time axis. */
function waitNotes(
  { worlds }: Trace,
  from: number,
  arrows: readonly Arrow[],
  notes: readonly Note[],
): Note[] {
  const shown = [
    ...arrows.flatMap(({ sent, ended }) => [sent, ended ?? sent]),
    ...notes.filter(({ kind }) => kind !== 'violation').map(({ at }) => at),
  ]
  const waits: Note[] = []
  let previousUs = worlds[from]!.timeUs
  for (const at of [...new Set(shown)].sort((a, b) => a - b)) {
    const { timeUs } = worlds[at]!
    const ms = Math.round((timeUs - previousUs) / 1000)
    if (ms >= MIN_WAIT_MS)
      waits.push({ at, lane: '', kind: 'wait', ms, label: sentence`${ms} ms later`, hue: 'plain' })
    previousUs = timeUs
  }
  return waits
}

/** `scenes` has one scene for each step from `start` on, and `nextLane` is the lane beyond a partition. */
function periodsOf(scenes: readonly Scene[], start: number, lane: string, nextLane?: string): Period[] {
  const isCut = ({ cuts }: Scene): boolean =>
    cuts.some(({ from, to }) => (from === lane && to === nextLane) || (from === nextLane && to === lane))
  const moodIn = ({ nodes }: Scene): string | undefined => nodes.find(({ name }) => name === lane)?.mood
  return PERIOD_KINDS.flatMap((kind) => {
    const holds = scenes.map((scene) => (kind === 'cut' ? isCut(scene) : moodIn(scene) === kind))
    return holds.flatMap((isOn, i) => {
      const begins = isOn && !holds[i - 1]
      if (!begins) return []
      const end = holds.indexOf(false, i)
      return [{ lane, kind, from: start + i, to: end < 0 ? null : start + end }]
    })
  })
}
