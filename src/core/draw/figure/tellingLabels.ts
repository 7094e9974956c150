/** Shortens a figure's labels to the parts that tell its messages apart. */
import { countEssential, DIVIDER, type Label, listParts, shortenLabel } from '../../base/label.ts'
import type { Body } from '../../node/node.ts'
import type { Model } from '../../world/model.ts'
import { readWholeLabel } from '../labels.ts'
import type { Trace } from '../live/chronicle.ts'
import type { Selection } from '../shown/selection.ts'

/** A part such as `term 1`, `on t1` or `zxid 1.2`. */
const NUMBERED = /^[^=]*\d[^=]*$/

/**
 * Returns the run with the labels of a figure that shows its steps from `from` on. A numbered part that is the same throughout
 * the figure, such as its only term, is left out unless the label begins with it. The parts that the author promotes always stay.
 */
export function withTellingLabels<Run extends Trace>(
  run: Run,
  from: number,
  selection: Selection | null,
): Run {
  const { model, moments } = run
  const bodies = moments
    .slice(from)
    .flatMap(({ sent, envelope }) => [...sent, ...(envelope ? [envelope] : [])])
    .map(({ body }) => body)
    .filter(({ type }) => !selection?.sent.length || selection.sent.includes(type))
  const shown = new Set(bodies.flatMap((body) => shortenLabel(readWholeLabel(model, body)).slice(1)))
  const byNoun = Map.groupBy(shown, nounOf)

  const label = (body: Body): Label => {
    const whole = readWholeLabel(model, body)
    if (typeof whole === 'string') return whole
    const [name, ...parts] = listParts(whole)
    const promoted = selection?.sends.find(({ types }) => types.includes(body.type))?.promoted ?? []
    const [essential, fitting] = [countEssential(whole), shortenLabel(whole).length - 1]
    const isPromoted = (part: string): boolean => part.split(/[ ,=]+/).some((word) => promoted.includes(word))
    const isTelling = (part: string, i: number): boolean =>
      (i === 0 && essential > 0) ||
      !NUMBERED.test(part) ||
      (i < fitting && (byNoun.get(nounOf(part))?.length ?? 0) > 1)
    const kept = parts.filter((part, i) => isPromoted(part) || (i < essential && isTelling(part, i)))
    return [name, ...kept, DIVIDER, ...parts.filter((part, i) => !kept.includes(part) && isTelling(part, i))]
  }
  const relabeled: Model = { ...model, protocol: { ...model.protocol, label } }
  // The labels of a step's messages are cached with the step.
  return { ...run, model: relabeled, moments: moments.map((step) => ({ ...step })) }
}

function nounOf(part: string): string {
  return part.replace(/[\d.]+/g, '#')
}
