/** The debugger's ways to move through a trace: by steps, or to the nearest step of some kind. */
import { t } from '../../../src/core/base/text/language.ts'
import { toned } from '../../../src/core/base/views/view.ts'
import { violationPosition, type Walk } from '../../course/walk.ts'
import type { Notify } from '../../hooks/notice.ts'
import { isShown, stopsOf, type TimelineFilter } from '../../lines/trace/timeline.ts'
import type { OpenTraces } from './openTraces.ts'

/** A positive `by` moves forward, and a negative one back. */
export interface TraceMoves {
  /** Moves by that many of the steps that the filter shows. */
  stepBy(by: number): void
  toFault(by: 1 | -1): void
  /** Moves to the nearest other step of the node that took the current one. */
  toSameNode(by: 1 | -1): void
  toViolation(): void
}

type Step = Walk['steps'][number]

export function traceMoves({ trace, go }: OpenTraces, filter: TimelineFilter, notify: Notify): TraceMoves {
  const { walk, at } = trace
  const { steps } = walk

  /** Moves just past the nearest step that `matches`, or shows the message `none` if there is no such step. */
  const goToNearest = (by: 1 | -1, matches: (step: Step) => boolean, none: string): void => {
    const current = at - 1
    const index =
      by > 0
        ? steps.findIndex((step, i) => i > current && matches(step))
        : steps.findLastIndex((step, i) => i < current && matches(step))
    const step = steps[index]
    if (step === undefined) return notify(none)
    if (!isShown(step, filter)) notify(t('The filter hides this step.'))
    go(index + 1)
  }

  return {
    stepBy(by) {
      const stops = stopsOf(steps, filter)
      const here = by > 0 ? stops.findLastIndex((stop) => stop <= at) : stops.findIndex((stop) => stop >= at)
      go(stops[Math.max(0, Math.min(stops.length - 1, here + by))] ?? at)
    },
    toFault(by) {
      const none = by > 0 ? t('No fault comes after this step.') : t('No fault comes before this step.')
      goToNearest(by, (step) => step.isFault, none)
    },
    toSameNode(by) {
      const node = steps[at - 1]?.node ?? steps[at]?.node ?? null
      if (node === null) return notify(t('This step does not belong to a node. Move to one that does.'))
      const none =
        by > 0
          ? t('Nothing happens at {node} after this step.', { node })
          : t('Nothing happens at {node} before this step.', { node })
      goToNearest(by, (step) => step.node === node, none)
    },
    toViolation() {
      if (walk.wrongStep !== undefined) return go(walk.wrongStep)
      const place = violationPosition(walk)
      if (place === null) return notify(t('No property is violated at the end of this trace.'))
      go(place)
      const broken = walk.sightAt(place).properties.find(({ kind }) => kind === 'broken')
      notify(toned('bad', t('{property} is violated here.', { property: String(broken?.property) })))
    },
  }
}
