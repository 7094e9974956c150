/** Produces a short summary of the steps that a command took. */

import { joined, type LocalizableText, prose, sentence } from '../../base/text/localizableText.ts'
import { fullLabel, markLabel, messageLabel } from '../../draw/labels.ts'
import { filterEvents, listStepEvents } from '../../draw/stepEvents.ts'
import type { Body } from '../../node/node.ts'
import { preempt } from '../../run/due.ts'
import { apply } from '../../world/apply.ts'
import type { Choice } from '../../world/choice.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'
import { choiceSentence } from '../../world/stepWording.ts'
import type { Word } from '../problem.ts'
import { NOTHING, noted, type Result, type Session } from '../session.ts'

/** The number of replies, and of outputs, that a summary of several steps lists. */
const MAX_LISTED = 8

/** Applies a choice, unless an armed fault comes just before it, and describes the step. A refusal points to the first of `words`. */
export function takeStep(session: Session, choice: Choice, words: readonly Word[], remark = ''): Result {
  const { model } = session.current
  const tried = session.world.armed && apply(model, session.world, choice)
  const first = tried?.kind === 'applied' ? preempt(model, session.world, tried).moment.choice : choice
  const step = session.take(first, words[0]?.column)
  return { ...NOTHING, ...noted(joined([noteOf(model, [step]), prose(remark)], '')) }
}

/** Returns a result that describes the steps of the run from index `from` on. */
export function stepsSince({ current }: Session, from: number): Result {
  return { ...NOTHING, ...noted(noteOf(current.model, current.moments.slice(from))) }
}

export function noteOf(model: Model, steps: readonly StepRecord[]): LocalizableText {
  const last = steps.at(-1)
  if (last === undefined) return sentence`nothing happened`
  const threw = steps.find((m) => m.threw !== null)?.threw
  if (threw) return prose(threw.message)
  if (steps.length === 1) return stepNote(model, last)
  const replies = steps.flatMap(({ choice }) =>
    choice.kind === 'deliver' && !model.cluster.names.includes(choice.parcel.to)
      ? [sentence`${choice.parcel.to} receives ${readable(model, choice.parcel.body)}`]
      : [],
  )
  const parts = [
    sentence`${steps.length} steps, until ${last.timeUs / 1000} ms`,
    ...latest(replies, (n) => sentence`${n} earlier replies`),
    ...latest(outputsOf(model, steps), (n) => sentence`${n} earlier outputs`),
  ]
  return joined(parts, '; ')
}

function stepNote(model: Model, record: StepRecord): LocalizableText {
  const { choice } = record
  const clauses = [choiceSentence(choice, 'parcel' in choice ? (body) => readable(model, body) : undefined)]
  const events = listStepEvents(model, record).filter(({ kind }) => kind === 'reported' || kind === 'sent')
  for (const [i, event] of events.entries()) {
    if (event.kind === 'reported' && event.isNews) clauses.push(joined([event.node, event.label], ': '))
    if (event.kind !== 'sent') continue
    const [message, { to }] = [messageLabel(model, event.message.body), event.message]
    clauses.push(
      events[i - 1]?.kind === 'sent'
        ? sentence`${clauses.pop()!}, ${message} to ${to}`
        : sentence`sends ${message} to ${to}`,
    )
  }
  return joined(clauses, '; ')
}

/** Lists the outputs as the timeline labels them, and merges consecutive equal outputs of different nodes. */
function outputsOf(model: Model, steps: readonly StepRecord[]): LocalizableText[] {
  const groups: { readonly nodes: string[]; readonly says: LocalizableText }[] = []
  const reporting = steps.filter(({ outputs }) => outputs.length > 0)
  for (const { node, label: says } of reporting.flatMap((step) =>
    filterEvents(listStepEvents(model, step), 'reported'),
  )) {
    if (says.text === '') continue
    const group = groups.at(-1)
    if (group?.says.text === says.text && !group.nodes.includes(node)) group.nodes.push(node)
    else groups.push({ nodes: [node], says })
  }
  return groups.map(({ nodes, says }) => joined([nodes.join(', '), says], ': '))
}

function latest(
  items: readonly LocalizableText[],
  earlier: (n: number) => LocalizableText,
): readonly LocalizableText[] {
  if (items.length <= MAX_LISTED + 1) return items
  return [earlier(items.length - MAX_LISTED), ...items.slice(-MAX_LISTED)]
}

function readable(model: Model, body: Body): LocalizableText {
  return markLabel(fullLabel(model, body) || body.type)
}
