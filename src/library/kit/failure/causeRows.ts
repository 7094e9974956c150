/** Adds to the timeline of an answer's trace what its arrows don't show: retries, delays and a missing sync. */

import { canonicalText } from '../../../core/base/canonical.ts'
import { data, type LocalizableText, sentence } from '../../../core/base/text/localizableText.ts'
import type { TimelineRow, TimelineView } from '../../../core/base/views/view.ts'
import { labelOf } from '../../../core/draw/labels.ts'
import type { StepRecord } from '../../../core/world/draft.ts'
import type { Model } from '../../../core/world/model.ts'
import type { World } from '../../../core/world/world.ts'
import { findLateDeliveries, type LateDelivery } from './lateDeliveries.ts'
import { findUnsyncedSend } from './lostWrites.ts'

type Note = TimelineRow['what'] & { kind: 'note' }

export function withCauses(
  view: TimelineView,
  model: Model,
  states: readonly World[],
  steps: readonly StepRecord[],
): TimelineView {
  const notes = new Map<number, Note[]>()
  const add = (step: number, note: Note) => notes.set(step - 1, [...(notes.get(step - 1) ?? []), note])
  for (const late of findLateDeliveries(model, steps))
    add(late.step, { kind: 'note', ...describeLate(late, steps), about: 'late' })
  const unsynced = findUnsyncedSend(model, states, steps)
  if (unsynced !== null) {
    const { from, body } = unsynced.message
    add(unsynced.step, { kind: 'note', ...sentence`${from} sends ${body.type} before a sync`, about: 'disk' })
  }
  const labels = requestLabels(model, steps)
  const rows = [...Map.groupBy(view.rows, ({ step }) => step)].flatMap(([step, [first, ...rest]]) => {
    const own = [{ ...first!, what: { ...first!.what, ...labels[step] } }, ...rest]
    // The notes go below the step's event, and above what the node did in response.
    const response = own.findIndex(({ effect, what }) => effect !== undefined || isFailure(what))
    const added = (notes.get(step) ?? []).map((what) => ({ label: '', step, what }))
    return own.toSpliced(response < 0 ? own.length : response, 0, ...added)
  })
  return { ...view, rows }
}

function isFailure(what: TimelineRow['what']): boolean {
  return what.kind === 'mark' && (what.mark === 'crash' || what.mark === 'throw')
}

/** A specification makes its messages up, and its timeline is labeled with times instead of steps. */
function describeLate({ sent, original }: LateDelivery, steps: readonly StepRecord[]): LocalizableText {
  if (sent === null)
    return sentence`repeat: first at ${Math.round(steps[original! - 1]!.timeUs / 100) / 10} ms`
  if (original === null)
    return sent === 0 ? sentence`late: sent at the start` : sentence`late: sent at step ${sent}`
  return sent === 0 ? sentence`duplicate: sent at the start` : sentence`duplicate: sent at step ${sent}`
}

/**
 * For each step that sends, delivers or loses a request with a `seq`, returns the label with that number. The
 * arrow of a retry says only `seq 5 again`, because a longer label would be cut off before the mark.
 */
function requestLabels(model: Model, steps: readonly StepRecord[]): (LocalizableText | null)[] {
  const requests = new Set<string>()
  const arrows = new Map<string, LocalizableText>()
  return steps.map(({ choice, sent }) => {
    const isArrow = choice.kind === 'deliver' || choice.kind === 'drop'
    const { from, to = '', op = null, body } = (isArrow ? choice.parcel : sent[0]) ?? {}
    if (op === null || from !== op.client || typeof body?.['seq'] !== 'number') return null
    if (isArrow) return arrows.get(canonicalText({ ...op })) ?? null
    if (choice.kind !== 'request' || choice.client in model.nodes) return null
    const [request, label, number] = [canonicalText([from, body]), labelOf(model, body), `seq ${body['seq']}`]
    const numbered = label.replace('=', ' ').includes(number) ? label : `${label} (${number})`
    const isRetry = requests.has(request)
    requests.add(request)
    arrows.set(canonicalText({ ...op }), isRetry ? sentence`${number} again` : data(numbered))
    return isRetry ? sentence`asks ${to}: ${numbered} again` : sentence`asks ${to}: ${numbered}`
  })
}
