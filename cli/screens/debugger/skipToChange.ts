/** Plays a run up to the next change in its picture, for terminals in which nothing may move. */
import { say } from '../../../src/core/base/text/language.ts'
import { changeSentences } from '../../../src/core/draw/clusterSentences.ts'
import { clusterViewOf } from '../../../src/core/draw/clusterView.ts'
import { followStep } from '../../../src/core/draw/observed/observedTiles.ts'
import { alarmOf, playNext, type Taken } from '../../../src/core/run/playback.ts'
import type { Run } from '../../../src/core/scenario/session.ts'

/** The number of new steps that one key takes, and after which a run whose time stands still is stopped. */
export const MAX_BURST = 300

export interface Skipped {
  /** The position reached. */
  readonly to: number
  /** The steps that were taken past the end of the run. */
  readonly added: readonly Taken[]
  /** Describes the change or the failure. Empty if there is none. */
  readonly news: string
}

/** Follows the recorded steps no further than their end. Only from there does it take new ones. */
export function skipToChange(run: Run, at: number): Skipped {
  const { model, worlds, moments } = run
  const isRecorded = at < moments.length
  const maxSteps = isRecorded ? moments.length - at : MAX_BURST
  let state = worlds[at]!
  const before = clusterViewOf(model, state)
  const steps: Taken[] = []
  let news = ''
  while (news === '' && steps.length < maxSteps) {
    const taken = isRecorded ? recordedStep(run, at + steps.length) : playNext(model, state, Infinity)
    if (taken === null) break
    steps.push(taken)
    followStep(model, state, taken.moment, taken.world)
    const changes = changeSentences(before, clusterViewOf(model, taken.world)).map((one) => say(one))
    news = alarmOf(model, state, taken) ?? changes.join(' ')
    state = taken.world
  }
  return { to: at + steps.length, added: isRecorded ? [] : steps, news }
}

/** Returns the step that leads from position `at` to the next. */
export function recordedStep({ worlds, moments }: Run, at: number): Taken {
  return { kind: 'applied', world: worlds[at + 1]!, moment: moments[at]! }
}
