/** Draws a picture of a whole run without further arguments, for a counterexample or the debugger. */

import type { StatePicture, StatePictureView } from '../../base/views/statePicture.ts'
import { clusterViewOf } from '../clusterView.ts'
import { followRun } from '../observed/observedTiles.ts'
import { fieldsPicture, fieldsText } from './fieldsPicture.ts'
import { logsIn, logsPicture, withFates } from './logsPicture.ts'
import type { NamedState, RecordedRun } from './recordedRun.ts'
import { spansPicture } from './spansPicture.ts'
import { treePicture } from './treePicture.ts'
import { votesPicture } from './votesPicture.ts'

export const PICTURE_KINDS = ['votes', 'tree', 'log', 'spans', 'state'] as const
export type PictureKind = (typeof PICTURE_KINDS)[number]

/** How many steps to look back for a change that is worth comparing with. */
const LOOK_BACK = 500
const MAX_CHANGES = 2

/** Returns the pictures that a run's protocol has. */
export function pictureKinds({ model, worlds }: Pick<RecordedRun, 'model' | 'worlds'>): PictureKind[] {
  return PICTURE_KINDS.filter((kind) => {
    if (kind === 'log' && clusterViewOf(model, worlds[0]!).nodes.some(({ log }) => log !== null)) return true
    return kind === 'spans' || kind === 'state' || model.protocol.pictures?.[kind] !== undefined
  })
}

/** Steps are numbered from `first`, as in the timeline of a search that started there. */
export function runPicture(kind: PictureKind, run: RecordedRun, first = 0): StatePictureView {
  followRun(run.model, run)
  return { kind: 'picture', picture: pictureOf(kind, run, first) }
}

function pictureOf(kind: PictureKind, run: RecordedRun, first: number): StatePicture {
  const { model, worlds, moments } = run
  const last = moments.length
  const stateAt = (step: number): NamedState => ({
    name: step === first ? 'start' : `step ${step - first}`,
    model,
    world: worlds[step]!,
  })
  const statesAt = (...steps: number[]): NamedState[] => [...new Set(steps)].map(stateAt)
  const recent = Array.from({ length: Math.min(LOOK_BACK, last - first) }, (_, i) => last - i)
  switch (kind) {
    case 'votes':
      return votesPicture(run)
    case 'spans':
      return spansPicture(run)
    case 'tree':
      return treePicture(run)
    case 'log': {
      const overwrites = (step: number): boolean =>
        withFates(logsIn(stateAt(step - 1)), logsIn(stateAt(step))).some(({ entries }) =>
          entries.some((entry) => entry !== null && entry.fate !== 'kept'),
        )
      return logsPicture(statesAt((recent.find(overwrites) ?? first + 1) - 1, last))
    }
    case 'state': {
      const textAt = (step: number): string => fieldsText(stateAt(step))
      // The latest change is already visible in the last column.
      const changes: number[] = []
      for (const step of recent)
        if (changes.length <= MAX_CHANGES && textAt(step) !== textAt(step - 1)) changes.push(step)
      return fieldsPicture(statesAt(first, ...changes.slice(1).reverse(), last), [])
    }
  }
}
