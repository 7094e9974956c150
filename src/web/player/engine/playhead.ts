/** Moves through a recording, and lets the run continue past its end. */
import type { LiveView } from '../../../core/base/views/liveView.ts'
import { liveViewOf } from '../../../core/draw/live/liveViewOf.ts'
import { FRAME_MS, playFrame, sliceOf } from '../../../core/draw/live/playFrame.ts'
import { playNext } from '../../../core/run/playback.ts'
import { apply } from '../../../core/world/apply.ts'
import type { Choice } from '../../../core/world/choice.ts'
import { fateOf } from '../../../core/world/clusterDetails.ts'
import type { World } from '../../../core/world/world.ts'
import type { Motion, SceneMessage } from '../messages.ts'
import { MAX_STEPS } from './limits.ts'
import type { Recording } from './recording.ts'

/** Messages cross a page more slowly than a terminal, so that their labels can be read. */
const PACE = 0.55
/** The real time for one step of a stepwise run. */
const STEP_MS = 800
/** The most steps that one frame replays or that one jump skips. */
const MAX_BURST = 100
/** A run whose time stands still for this many steps is played stepwise. */
const TIMELESS_STEPS = 60

export class Playhead {
  at = 0
  timeUs = 0
  readonly isStepwise: boolean
  /** How far the next step of a stepwise run has come. */
  private fraction = 0
  /** The time that playback has reached after the last step. */
  private endUs = 0

  constructor(readonly recording: Recording) {
    this.isStepwise = recording.worlds.some(hasOverdueMessage) || isTimeless(recording)
  }

  get world(): World {
    return this.recording.worlds[this.at]!
  }

  get view(): LiveView {
    return liveViewOf(this.recording, this.at, this.timeUs)
  }

  get isAtEnd(): boolean {
    return this.at === this.recording.steps
  }

  seek(position: number): void {
    const { steps, worlds } = this.recording
    this.at = Math.max(0, Math.min(steps, Math.floor(position)))
    this.fraction = this.isAtEnd ? 0 : Math.max(0, position - this.at)
    const { timeUs } = this.world
    this.timeUs = this.isAtEnd
      ? Math.max(timeUs, this.endUs)
      : Math.floor(timeUs + (worlds[this.at + 1]!.timeUs - timeUs) * this.fraction)
  }

  /** Takes one step, and returns whether there was one. */
  step(): boolean {
    if (this.isAtEnd && !this.extend()) return false
    this.seek(this.at + 1)
    return true
  }

  /** Goes to the next step that has an event or a violation, and returns whether it found one. */
  skip(): boolean {
    const last = this.view.events.at(-1)
    for (let steps = 0; steps < MAX_BURST && this.step(); steps++)
      if (this.view.events.at(-1) !== last || this.isViolating) return true
    return false
  }

  advance(ms: number, speed: number): void {
    if (this.isStepwise) {
      if (this.isAtEnd && !this.extend()) return
      this.glide((ms * speed) / STEP_MS)
    } else if (this.isAtEnd) this.play((ms * speed * PACE) / FRAME_MS)
    else this.replay((ms * speed * PACE) / FRAME_MS)
  }

  /** Moves by a fraction of a step, but not past the next one. */
  glide(fraction: number): void {
    this.seek(Math.min(this.at + 1, this.at + this.fraction + fraction))
  }

  /** Takes steps at the time on the screen, in place of those that followed. Throws `RangeError` if it can't. */
  take(choices: readonly Choice[]): void {
    const { recording } = this
    let { world } = this
    const steps = [...this.waitUntilNow(), ...choices].map((choice) => {
      const taken = apply(recording.model, world, choice)
      if (taken.kind === 'refused') throw new RangeError(taken.why)
      world = taken.world
      return taken
    })
    recording.truncate(this.at)
    for (const taken of steps) recording.push(taken)
    this.endUs = 0
    this.seek(recording.steps)
  }

  /** Returns the step that leads from the last state to the time on the screen, if that is later. */
  waitUntilNow(): Choice[] {
    return !this.isStepwise && this.timeUs > this.world.timeUs ? [{ kind: 'wait', untilUs: this.timeUs }] : []
  }

  motion(messages: readonly SceneMessage[]): Motion {
    const { at, timeUs, fraction } = this
    const { moments } = this.recording
    const progress = messages.map(({ id, sentAt, sentUs, dueUs }) => {
      if (!this.isStepwise) return Math.max(0, Math.min(1, (timeUs - sentUs) / (dueUs - sentUs || 1)))
      // A message waits on its link until the step that delivers it.
      const waiting = Math.min(0.62, 0.25 + 0.12 * (at + fraction - sentAt))
      const next = moments[at]
      const isNext = next?.choice.kind === 'deliver' && next.envelope?.id === id
      return isNext ? waiting + (1 - waiting) * fraction : waiting
    })
    return { timeUs, position: at + fraction, progress }
  }

  private get isViolating(): boolean {
    return this.recording.violations.some(({ step }) => step === this.at)
  }

  private extend(): boolean {
    const { recording } = this
    const taken =
      recording.steps < MAX_STEPS && playNext(recording.model, this.world, Number.POSITIVE_INFINITY)
    if (taken) recording.push(taken)
    return Boolean(taken)
  }

  private play(frames: number): void {
    const { recording } = this
    const frame = playFrame(recording.model, this.world, this.view, frames)
    if (frame === null) return
    for (const taken of frame.steps.slice(0, MAX_STEPS - recording.steps)) recording.push(taken)
    this.endUs = recording.steps < MAX_STEPS ? frame.timeUs : 0
    this.seek(recording.steps)
  }

  private replay(frames: number): void {
    const { moments, worlds } = this.recording
    // With nothing pending, the next step was the visitor's, and there is nothing to watch until then.
    const sliceUs = sliceOf(this.world, this.view, frames)
    let untilUs = sliceUs === null ? worlds[this.at + 1]!.timeUs : this.timeUs + sliceUs
    for (let steps = 0; steps < MAX_BURST && !this.isAtEnd; steps++) {
      const { choice, envelope, sent } = moments[this.at]!
      // Losing a message takes no time, but it is lost when it would have arrived.
      const isLoss = choice.kind === 'drop' && fateOf(this.world, choice.parcel) !== 'arrives'
      const dueUs = isLoss && envelope !== null ? envelope.dueUs : worlds[this.at + 1]!.timeUs
      if (dueUs > untilUs) break
      this.at++
      if (sent.length > 0 || this.isViolating) untilUs = Math.max(this.timeUs, dueUs)
      if (this.isViolating) break
    }
    const [fromUs, toUs] = [this.world.timeUs, worlds[this.at + 1]?.timeUs ?? 0]
    this.timeUs = Math.max(fromUs, untilUs)
    this.fraction = toUs > fromUs ? Math.min(0.99, (this.timeUs - fromUs) / (toUs - fromUs)) : 0
  }
}

/** A search or a scenario may deliver messages in any order, which leaves others waiting past their time. */
function hasOverdueMessage(state: World): boolean {
  return state.wire.some(
    (one) => one.dueUs < state.timeUs && fateOf(state, one) === 'arrives' && state.spent.pauses === 0,
  )
}

function isTimeless({ model, worlds }: Recording): boolean {
  let state = worlds.at(-1)!
  for (let steps = 0, still = 0; steps < 2 * TIMELESS_STEPS; steps++) {
    const taken = playNext(model, state, Number.POSITIVE_INFINITY)
    // A specification takes all its steps at time zero, however few they are.
    if (taken === null) return steps > 0 && state.timeUs === 0
    still = taken.world.timeUs === state.timeUs ? still + 1 : 0
    if (still === TIMELESS_STEPS) return true
    state = taken.world
  }
  return false
}
