/** Advances a live run by one frame, at a pace that lets the eye follow both messages and timers. */
import type { LiveView } from '../../base/views/liveView.ts'
import { dueInOrder } from '../../run/due.ts'
import { alarmOf, playNext, type Taken } from '../../run/playback.ts'
import type { Model } from '../../world/model.ts'
import type { World } from '../../world/world.ts'

/** The real time per frame. */
export const FRAME_MS = 125
/** The simulated time per frame at normal speed, so that an election timeout takes about two seconds. */
const SLICE_US = 12_500
const MIN_SLICE_US = 1_000
/** A short timer is stretched to this many frames, and a long wait is shortened to them. */
const FRAMES_PER_WAIT = 20
/** A message takes a fraction of a slice, so time slows down while one is in flight. */
const FRAMES_PER_HOP = { new: 4, repeat: 2 }
/** The speed from which time no longer slows down for messages. */
const SKIPS_HOPS = 4
/** At normal speed. Some protocols take steps without using time. */
const MAX_STEPS_PER_FRAME = 30

export interface Frame {
  readonly steps: readonly Taken[]
  readonly timeUs: number
  /** The handler error or violation at which the frame ended, or null. */
  readonly alarm: string | null
}

/** `view` shows `state` at the current time. Returns null if nothing is left to happen. */
export function playFrame(model: Model, state: World, view: LiveView, speed: number): Frame | null {
  const sliceUs = sliceOf(state, view, speed)
  const steps: Taken[] = []
  let untilUs = view.timeUs + (sliceUs ?? 0)
  let alarm: string | null = null
  while (alarm === null && steps.length < MAX_STEPS_PER_FRAME * speed) {
    const taken = playNext(model, state, untilUs)
    if (taken === null)
      return sliceUs === null && steps.length === 0 ? null : { steps, timeUs: untilUs, alarm }
    steps.push(taken)
    alarm = alarmOf(model, state, taken)
    state = taken.world
    // End the frame at a send, or the message would arrive before anyone had seen it.
    if (speed < SKIPS_HOPS && taken.moment.sent.length > 0) untilUs = Math.max(view.timeUs, state.timeUs)
  }
  return { steps, timeUs: Math.max(view.timeUs, state.timeUs), alarm }
}

/** Returns the simulated time for the next frame, or null if nothing is due in the future. */
export function sliceOf(state: World, { timeUs, nodes, inFlight }: LiveView, speed: number): number | null {
  const timers = nodes.flatMap(({ timer }) => (timer !== null && timer.dueUs > timeUs ? [timer] : []))
  const dues = [...timers, dueInOrder(state).find(({ dueUs }) => dueUs > timeUs) ?? []].flat()
  if (dues.length === 0) return null
  const waitUs = Math.min(...dues.map(({ dueUs }) => dueUs)) - state.timeUs
  const longestUs = Math.max(0, ...timers.map((timer) => timer.longestUs))
  const idleUs = Math.max(
    MIN_SLICE_US,
    waitUs / FRAMES_PER_WAIT,
    Math.min(SLICE_US, longestUs / FRAMES_PER_WAIT),
  )
  const moving = speed < SKIPS_HOPS ? inFlight.filter(({ dueUs }) => dueUs > timeUs) : []
  const sliceUs = moving.reduce(
    (least, { sentUs, dueUs, isRepeat }) =>
      Math.min(least, (dueUs - sentUs) / FRAMES_PER_HOP[isRepeat ? 'repeat' : 'new']),
    idleUs,
  )
  return Math.ceil(speed * sliceUs)
}
