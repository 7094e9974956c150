/** Leaves what a figure doesn't show out of its derived narration and its timeline. Faults always stay. */

import type { Fact, FigureStep } from '../../base/views/figure.ts'
import type { Scene } from '../../base/views/scene.ts'
import type { TimelineRow, TimelineView } from '../../base/views/view.ts'
import type { Choice, Parcel } from '../../world/choice.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'
import { type StepFacts, stepFacts } from '../figure/stepFacts.ts'
import type { Trace } from '../live/chronicle.ts'
import { NO_LABEL, numberLabel } from '../timeline/rowLabels.ts'
import { timelineOf } from '../timeline/timeline.ts'
import { type Selection, shownLabel } from './selection.ts'

/** The verbs of the facts that follow a handler's changes. */
const LATER: readonly Fact['verb'][] = [
  'sends',
  'responds',
  'crashes',
  'crashesUnsynced',
  'forgets',
  'throws',
]

/** Like `stepFacts`, for scenes that `shownScene` has reduced. Every variable that has changed is mentioned. */
export function shownFacts(
  selection: Selection,
  model: Model,
  step: StepRecord,
  before: Scene,
  after: Scene,
): StepFacts {
  const sent = step.sent.filter(
    (one) => selection.sent.includes(one.body.type) && isShown(selection, model, one),
  )
  const bare = (scene: Scene): Scene => ({
    ...scene,
    nodes: scene.nodes.map((node) => ({ ...node, values: [] })),
  })
  const { facts: all, matters } = stepFacts(model, { ...step, sent, outputs: [] }, bare(before), bare(after))
  const hasCause = isChoiceShown(selection, model, step.choice)
  const others = hasCause ? all : all.slice(1)
  const changes = after.nodes.flatMap(({ name, values }, i) =>
    values
      .filter(({ text }, c) => text !== '' && text !== before.nodes[i]!.values[c]!.text)
      .map(({ column, text }): Fact => ({ node: name, verb: 'changes', values: { column, text } })),
  )
  const later = others.findIndex(({ verb }) => LATER.includes(verb))
  const facts = others.toSpliced(later < 0 ? others.length : later, 0, ...changes)
  if (facts.length === 0) return { facts: [{ node: '', verb: 'changesNothing', values: {} }], matters: false }
  return { facts, matters: matters || changes.length > 0 }
}

/** Returns the timeline of a figure's steps, under their numbers, or null if none of their messages is shown. */
export function shownTimeline(
  selection: Selection,
  { model, moments }: Trace,
  figure: readonly FigureStep[],
): TimelineView | null {
  const from = figure[0]!.at
  const steps = moments.slice(from, figure.at(-1)!.at).map((step) => {
    const removed = step.removed?.filter((message) => isShown(selection, model, message))
    return removed === undefined ? step : { ...step, removed }
  })
  const whole = timelineOf(model, steps, { labels: 'step' })
  const isKept = ({ step, effect, what }: TimelineRow): boolean =>
    (what.kind === 'mark' && (what.mark === 'crash' || what.mark === 'throw')) ||
    (effect === undefined && isChoiceShown(selection, model, steps[step]!.choice))
  const renamed = ({ step, what }: TimelineRow): TimelineRow['what'] => {
    const body = steps[step]!.envelope?.body
    return what.kind === 'message' && body ? { ...what, ...shownLabel(model, selection, body) } : what
  }
  const kept = whole.rows.filter(isKept)
  const numbers = kept.map(({ step }) => figure.findIndex(({ at }) => from + step < at))
  const rows = kept.map((row, i) => ({
    ...row,
    what: renamed(row),
    step: from + row.step,
    ...(numbers[i] === numbers[i - 1] ? NO_LABEL : numberLabel(numbers[i]!)),
  }))
  if (!rows.some(({ what }) => what.kind === 'message')) return null
  const senders = rows.flatMap(({ what }) => (what.kind === 'message' ? what.from : []))
  const lanes = whole.lanes.filter(
    (lane) => selection.hasClients || [...model.cluster.names, ...senders].includes(lane),
  )
  return { ...whole, lanes, rows }
}

function isChoiceShown(selection: Selection, model: Model, choice: Choice): boolean {
  if ('parcel' in choice) return isShown(selection, model, choice.parcel)
  if (choice.kind === 'request') return selection.hasClients
  if (choice.kind !== 'lie') return choice.kind !== 'fire' && choice.kind !== 'wait'
  const bodies = [choice.body ?? [], choice.instead?.body ?? []].flat()
  return bodies.some((body) => isShown(selection, model, { from: choice.node, to: choice.to, body }))
}

function isShown(
  selection: Selection,
  model: Model,
  { from, to, body }: Pick<Parcel, 'from' | 'to' | 'body'>,
): boolean {
  if (selection.columns.some(({ types }) => types.includes(body.type)) && model.cluster.names.includes(to))
    return true
  const isWithClient = [from, to].some((name) => !model.cluster.names.includes(name))
  return isWithClient ? selection.hasClients : selection.sent.includes(body.type)
}
