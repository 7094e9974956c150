/** Builds the view of a verdict, including the timeline of its counterexample. */

import { counted, data, type LocalizableText, listed, prose, sentence } from '../base/text/localizableText.ts'
import { boundSentence, type Verdict } from '../base/verdict.ts'
import type { TimelineRow, TimelineView, VerdictView } from '../base/views/view.ts'
import { findNeededMessages } from '../run/neededMessages.ts'
import { replay } from '../run/replay.ts'
import { begin } from '../world/apply.ts'
import type { Choice } from '../world/choice.ts'
import type { StepRecord } from '../world/draft.ts'
import type { Model } from '../world/model.ts'
import type { World } from '../world/world.ts'
import { labelOf, messageLabel } from './labels.ts'
import { timelineOf } from './timeline/timeline.ts'

/** Precedes the limit in the headline of a search that gave up. */
export const GAVE_UP = 'gave up: '

/** The model and the first state of a verdict's trace. */
export interface Stage {
  readonly model: Model
  /** The state in which the trace starts. Default: the model's initial state. */
  readonly from?: World
  /**
   * The steps that precede the trace. They currently have no effect on the view.
   * @internal
   */
  readonly before?: readonly StepRecord[]
  /** The replay token to show with the counterexample. */
  readonly token?: string
}

/** Returns a view of a verdict and its counterexample. Use `viewText` to render the view as text. */
export function verdictView(verdict: Verdict<Choice>, stage: Stage): VerdictView {
  const view = (headline: LocalizableText, why: LocalizableText | null): VerdictView => ({
    kind: 'verdict',
    verdict: verdict.kind,
    property: verdict.property,
    headline: headline.text,
    why: why?.text ?? null,
    markings: { headline: headline.marking, why: why?.marking },
    steps: null,
    picture: null,
    token: null,
  })
  switch (verdict.kind) {
    case 'held':
      return view(sentence`held in ${boundSentence(verdict.bound)}`, null)
    case 'gaveUp': {
      const { growing } = verdict
      if (verdict.reason === 'gap') return view(sentence`has no verdict`, prose(verdict.budget))
      const limit = sentence`gave up: ${prose(verdict.budget)}`
      return view(
        growing === undefined ? limit : sentence`${limit}; ${data(growing)} keeps growing`,
        sentence`This is not a pass: a counterexample may exist beyond this limit. Checked ${boundSentence(verdict.bound)}.`,
      )
    }
    case 'broken': {
      const why = prose(verdict.why)
      // A `sometimes` property fails because no state satisfies it, so it has no counterexample.
      if (judgeOf(stage.model, verdict.property)?.kind === 'sometimes')
        return { ...view(sentence`violated: never reached`, why), steps: 0 }
      const steps = verdict.trace.length
      const token = stage.token ?? null
      if (steps === 0) return { ...view(sentence`violated in the initial state`, why), steps, token }
      const headline = sentence`violated: counterexample in ${counted(steps, 'step')}`
      return { ...view(headline, why), steps, picture: counterexampleTimeline(verdict, stage), token }
    }
  }
}

function counterexampleTimeline(
  verdict: Verdict<Choice> & { kind: 'broken' },
  { model, from = begin(model).world }: Stage,
): TimelineView {
  const { moments, worlds } = replay(model, from, verdict.trace)
  const last = worlds.at(-1)!
  const view = timelineOf(model, moments, { labels: 'step', doubts: doubts(model, last, verdict.property) })
  const broadcasts = Map.groupBy(
    findNeededMessages(model, { worlds, moments }),
    ({ message, sentAt }) => `${sentAt} ${message.from} ${labelOf(model, message.body)}`,
  )
  const needed = Array.from(broadcasts.values(), (copies): TimelineRow => {
    const { message, sentAt } = copies[0]!
    const text = sentence`in flight to ${listed(copies.map((one) => one.message.to))}: ${messageLabel(model, message.body)}`
    return {
      label: '',
      step: Math.max(0, sentAt - 1),
      what: { kind: 'mark', lane: message.from, mark: 'doubt', ...text },
    }
  })
  const rows = [...view.rows, ...needed].sort((a, b) => a.step - b.step)
  const senders = needed.flatMap(({ what }) =>
    what.kind === 'mark' && !view.lanes.includes(what.lane) ? what.lane : [],
  )
  return { ...view, lanes: [...new Set(senders), ...view.lanes], rows }
}

/**
 * Returns the unmet obligations of running nodes under the property called `name`. The timeline marks these
 * nodes as stuck.
 */
function doubts(model: Model, state: World, name: string): { node: string; state: string }[] {
  const index = model.properties.findIndex((property) => property.name === name)
  const judge = judgeOf(model, name)
  if (judge === undefined || (judge.kind !== 'nonBlocking' && judge.kind !== 'afterRepair')) return []
  return judge.open(state.folds[index]!, model.cluster).filter(({ node }) => state.nodes[node]?.up === true)
}

function judgeOf(model: Model, name: string) {
  return model.properties.find((property) => property.name === name)?.judge
}
