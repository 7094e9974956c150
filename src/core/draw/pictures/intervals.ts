/** Follows a run, and collects the intervals during which something held for a node, a client or the network. */

import {
  joined,
  type LocalizableText,
  label,
  labelAround,
  prose,
  sentence,
} from '../../base/text/localizableText.ts'
import type { LaneSpan } from '../../base/views/statePicture.ts'
import type { Body } from '../../node/node.ts'
import { isPartitioned } from '../../world/faults/links.ts'
import { oneWayOf, oneWayText } from '../../world/faults/oneWay.ts'
import { localUs, trueSpanUs, type World } from '../../world/world.ts'
import { clusterViewOf, pictureOf } from '../clusterView.ts'
import { givenWords, messageLabel } from '../labels.ts'
import { describeSlowLinks } from '../networkNotes.ts'
import { callDeclaration, type RecordedRun, snapshotOf } from './recordedRun.ts'

/** A position in a run. A deadline that passes between two steps has a fractional `step`. */
export interface Point {
  readonly us: number
  readonly step: number
}

export interface Interval {
  readonly lane: string
  readonly kind: LaneSpan['kind']
  text: LocalizableText
  /** The text of an operation without its response. */
  readonly request?: LocalizableText
  readonly from: Point
  to: Point | null
  /** The deadline in true time, and the clock that it was converted from, if that clock is wrong. */
  deadline: { readonly us: number; readonly localMs: number; readonly clock: LocalizableText | null } | null
}

type Condition = Pick<Interval, 'lane' | 'kind' | 'text' | 'deadline'>

/** Converting a timer's deadline to a local clock and back can be off by this much. */
const ROUNDING_US = 2

export function intervalsOf(run: RecordedRun): Interval[] {
  const all: Interval[] = []
  let open = new Map<string, Interval>()
  for (let step = 0; step <= run.moments.length; step++) {
    const now = { us: run.worlds[step]!.timeUs, step }
    for (const [key, one] of open) {
      // In a timed search, a clock drifts while time passes, which moves the deadline.
      if (one.deadline !== null && hasDrifted(run, step, one.lane)) {
        const moved = deadlineOf(run.worlds[step]!, one.lane, one.deadline.localMs)
        one.deadline = moved && { ...moved, us: Math.max(moved.us, run.worlds[step - 1]!.timeUs) }
      }
      if (one.deadline === null || one.deadline.us >= now.us - ROUNDING_US) continue
      one.to = { us: one.deadline.us, step: step - 0.5 }
      open.delete(key)
    }
    const next = new Map<string, Interval>()
    for (const condition of conditionsAt(run, step)) {
      const key = [condition.lane, condition.kind, condition.text.text].join('\n')
      if (next.has(key) || (condition.deadline !== null && condition.deadline.us <= now.us)) continue
      const one = open.get(key) ?? { ...condition, from: now, to: null }
      if (!open.has(key)) all.push(one)
      one.deadline = condition.deadline
      next.set(key, one)
    }
    for (const [key, one] of open) {
      if (next.has(key)) continue
      one.to = now
      if (one.deadline !== null && one.deadline.us > now.us + ROUNDING_US) one.deadline = null
    }
    open = next
  }
  for (const one of open.values())
    one.to = one.deadline && { us: one.deadline.us, step: run.moments.length + 0.5 }
  return [...operationsOf(run), ...all]
}

function hasDrifted({ moments }: RecordedRun, step: number, node: string): boolean {
  const choice = moments[step - 1]?.choice
  return choice?.kind === 'wait' && choice.rates?.[node] !== undefined
}

function conditionsAt({ model, worlds }: RecordedRun, step: number): Condition[] {
  const state = worlds[step]!
  const pictures = model.cluster.names.map((name) => pictureOf(model, state, name))
  const { nodes, notes } = clusterViewOf(model, state, pictures)
  const lasting = (lane: string, kind: Condition['kind'], text: LocalizableText) => ({
    lane,
    kind,
    text,
    deadline: null,
  })
  const own = nodes.flatMap(({ name, up, leads }, i): Condition[] => {
    if (!up) return [lasting(name, 'down', label('down'))]
    const holds = callDeclaration(
      `the spans of ${name} at step ${step}`,
      () => model.protocol.pictures?.holds?.(snapshotOf(model, state, name)) ?? [],
    )
    return [
      ...(leads ? [lasting(name, 'leads', label(pictures[i]!.status || 'leads'))] : []),
      ...holds.map(({ text, untilMs }) => ({
        ...lasting(name, 'holds', labelAround(text, givenWords(model, state))),
        deadline: deadlineOf(state, name, untilMs),
      })),
      ...(state.nodes[name]!.paused ? [lasting(name, 'fault', label('paused'))] : []),
    ]
  })
  own.push(...describeSlowLinks(state).map((text) => lasting('network', 'fault', text)))
  if (!isPartitioned(state)) return own
  const oneWay = oneWayOf(state.cut)
  if (oneWay !== null) return [...own, lasting('network', 'fault', prose(oneWayText(oneWay)))]
  const sides = [...Map.groupBy(nodes, ({ side }) => side).values()].map((side) =>
    side.map(({ name }) => name).join(' '),
  )
  const text = sides.length > 1 ? sentence`partition ${sides.join(' | ')}` : cutLinks(state.cut, notes[0])
  return [...own, lasting('network', 'fault', text)]
}

/** Names the links of a partial partition. The cluster's own `note` describes only the first. */
function cutLinks(cut: readonly string[], note = 'partition'): LocalizableText {
  const links = cut.flatMap((link) => {
    const [from = '', to = ''] = link.split('>')
    if (!cut.includes(`${to}>${from}`)) return link
    return from < to ? `${from}–${to}` : []
  })
  return links.length > 1 ? sentence`links cut: ${links.join(', ')}` : label(note)
}

function deadlineOf(
  { nodes, timeUs }: World,
  node: string,
  untilMs: number | undefined,
): Interval['deadline'] {
  if (untilMs === undefined) return null
  const { clock } = nodes[node]!
  const shownUs = localUs(clock, timeUs)
  const us = timeUs + trueSpanUs(clock, Math.round(untilMs * 1000) - shownUs)
  if (!Number.isFinite(us)) return null
  const offsetMs = Math.round((shownUs - timeUs) / 1000)
  const known = { us, localMs: untilMs }
  if (clock.rate[0] !== clock.rate[1]) return { ...known, clock: sentence`clock at ${clock.rate.join('/')}` }
  const offset = offsetMs > 0 ? sentence`clock ${offsetMs} ms ahead` : sentence`clock ${-offsetMs} ms behind`
  return { ...known, clock: offsetMs === 0 ? null : offset }
}

/** Returns each client operation, from its invocation to its response. */
function operationsOf({ model, worlds, moments }: RecordedRun): Interval[] {
  const found = new Map<string, Interval>()
  for (let step = 0; step <= moments.length; step++) {
    const { clients, timeUs: us } = worlds[step]!
    // A response and the client's next request can share a step.
    for (const [lane, operations] of Object.entries(clients))
      for (const { n, request, outcome, answer } of operations.slice(-2)) {
        const key = `${lane} ${n}`
        if (!found.has(key)) {
          const text = messageLabel(model, request as Body)
          found.set(key, {
            lane,
            kind: 'operation',
            text,
            request: text,
            from: { us, step },
            to: null,
            deadline: null,
          })
        }
        const one = found.get(key)!
        if (outcome === 'open' || one.to !== null) continue
        one.to = { us, step }
        const reply = answer === null ? sentence`no response` : messageLabel(model, answer as Body)
        one.text = joined([one.text, /^\w+_ok$/.test(reply.text) ? 'ok' : reply], ': ')
      }
  }
  return [...found.values()]
}
