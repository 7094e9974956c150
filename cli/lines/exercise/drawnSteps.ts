/** Groups the rows of a failed trace's timeline into the steps that a failure's diagram draws. */

import { t } from '../../../src/core/base/text/language.ts'
import { data, joined } from '../../../src/core/base/text/localizableText.ts'
import { commaList } from '../../../src/core/base/text/phrasing.ts'
import type { TimelineRow, TimelineView } from '../../../src/core/base/views/view.ts'
import { withEarlierSends } from '../../../src/core/draw/timeline/earlierSends.ts'
import { withPicks } from '../../../src/core/draw/timeline/forScreen.ts'
import { isLateNote } from '../../../src/core/draw/timeline/lateSteps.ts'
import { lanesOf } from '../trace/timeline.ts'

/** The content of a row: a message, a mark on one lane, or a note across all lanes. */
export type RowEvent = TimelineRow['what']

/** The rows of one step. Steps are counted from 1. */
export interface DrawnStep {
  readonly step: number
  readonly label: string
  readonly rows: readonly RowEvent[]
}

/** The steps that matter to the reader, and the size of the diagram. */
export interface TimelineFocus {
  /** The marked step, which is drawn in full. */
  readonly wrong: number
  /** A step that the failure's text refers to. */
  readonly named?: number | undefined
  /** The steps in the failure's list. */
  readonly listed?: readonly number[]
  /** The step whose handler is shown, which is earlier than `wrong` if that delivers its reply. */
  readonly handler: number
  /** The node that ran that handler. */
  readonly node: string | null
  /** The nodes that run the learner's code. They are labeled, and at least one is drawn. */
  readonly own?: readonly string[] | undefined
  readonly width: number
  readonly height: number
}

/** Groups the rows by step. The steps `wrong` and `pinned` are never left out. */
export function drawnSteps(view: TimelineView, wrong: number, pinned: readonly number[] = []): DrawnStep[] {
  const { rows, lanes } = withPicks(withEarlierSends(view))
  const steps: DrawnStep[] = []
  for (const [step, own] of Map.groupBy(rows, (row) => row.step + 1)) {
    // A specification's rows are labeled with the time, but only when it changes.
    const ownLabel = own.findLast((row) => row.label !== '')?.label.replace(' ', '')
    const label = ownLabel ?? steps.at(-1)?.label ?? ''
    steps.push({
      step,
      label,
      rows: own.reduce((all: RowEvent[], { what }) => withRow(all, what, lanes), []),
    })
  }
  return steps.filter(
    (one, i) => one.step === wrong || pinned.includes(one.step) || !isDeliveredAtOnce(one, steps[i + 1]),
  )
}

/** Returns the nodes that crash before the step `wrong` and do nothing else, as when a check isolates one node. */
export function bystandersIn(all: readonly DrawnStep[], wrong: number): string[] {
  const events = all.flatMap(({ rows }) => rows)
  const crashed = all.flatMap(({ step, rows: [first] }) => (step < wrong && isCrash(first) ? first.lane : []))
  return crashed.filter((node) => events.filter((what) => lanesOfEvent(what).includes(node)).length === 1)
}

/** Replaces consecutive crashes of bystanders with one note, so that they need no lanes. */
export function withBystandersFolded(all: readonly DrawnStep[], wrong: number): DrawnStep[] {
  const bystanders = bystandersIn(all, wrong)
  const bystanderOf = ({ rows: [what] }: DrawnStep): string | undefined =>
    isCrash(what) && bystanders.includes(what.lane) ? what.lane : undefined
  const folded: DrawnStep[] = []
  let down: string[] = []
  for (const [i, one] of all.entries()) {
    const node = bystanderOf(one)
    down = node === undefined ? [] : [...down, node]
    if (down.length < 2) folded.push(one)
    else {
      const note = data(t('{nodes} are down', { nodes: commaList(down) }))
      const label = `${all[i + 1 - down.length]!.label}-${one.label}`
      folded[folded.length - 1] = { step: one.step, label, rows: [{ kind: 'note', ...note }] }
    }
  }
  return folded
}

/** Such a request needs no row of its own, because the arrow in the next step says the same. */
function isDeliveredAtOnce({ rows: [request] }: DrawnStep, next: DrawnStep | undefined): boolean {
  const arrow = next?.rows[0]
  if (request?.kind !== 'mark' || request.mark !== 'log' || arrow?.kind !== 'message') return false
  return arrow.from === request.lane && request.text.includes(arrow.text)
}

/** Joins a continued label to its arrow, and turns a reply that a script only read into an arrow. */
function withRow(rows: RowEvent[], what: RowEvent, lanes: readonly string[]): RowEvent[] {
  const last = rows.at(-1)
  if (last === undefined || what.kind !== 'mark' || what.mark !== 'log') return [...rows, what]
  if (last.kind === 'message' && what.continuation !== undefined)
    return rows.with(-1, { ...last, ...joined([last, what.continuation], ' ') })
  const { text = '', to = '' } = what.sent ?? {}
  if (!lanes.includes(to)) return [...rows, what]
  // One arrow stands for a broadcast.
  const isRepeat = last.kind === 'message' && last.fate === 'sent' && last.text === text
  return isRepeat ? rows : [...rows, { kind: 'message', from: what.lane, to, text, fate: 'sent' }]
}

/** Returns whether the failure's text or the code below the diagram refers to the step. */
export function isReferredTo({ step }: DrawnStep, { handler, wrong, named }: TimelineFocus): boolean {
  return step === handler || step === wrong || step === named
}

export function isLate({ rows }: DrawnStep): boolean {
  return rows.some(isLateNote)
}

export function isCrash(what: RowEvent | undefined): what is RowEvent & { kind: 'mark' } {
  return what?.kind === 'mark' && what.mark === 'crash'
}

export function isDiskNote(what: RowEvent | undefined): boolean {
  return what?.kind === 'note' && what.about === 'disk'
}

/** If a crash after the marked step lost writes, returns it and the last step, in which the loss shows. */
export function consequencesOf(all: readonly DrawnStep[], wrong: number): DrawnStep[] {
  const crash = all.find(
    ({ step, rows }) => step > wrong && rows.some((what, i) => isCrash(what) && isDiskNote(rows[i + 1])),
  )
  return crash === undefined ? [] : [...new Set([crash, all.at(-1)!])]
}

export function lanesOfEvent(what: RowEvent): readonly string[] {
  return lanesOf({ label: '', step: 0, what })
}

/** Returns the lanes that the steps use, in the view's order. One of the learner's is always among them. */
export function lanesIn(
  { lanes }: TimelineView,
  steps: readonly DrawnStep[],
  { own = [], node }: TimelineFocus,
): string[] {
  const used = new Set(steps.flatMap(({ rows }) => rows.flatMap(lanesOfEvent)))
  if (!own.some((lane) => used.has(lane))) used.add(own.find((lane) => lane === node) ?? own[0] ?? '')
  return lanes.filter((lane) => used.has(lane))
}
