/** A hook that plays a trace in the debugger, and lets the run continue past its end. */

import process from 'node:process'
import { useEffect, useEffectEvent, useRef, useState } from 'react'
import { phrase, t } from '../../../src/core/base/text/language.ts'
import { toned } from '../../../src/core/base/views/view.ts'
import type { LiveAction } from '../../../src/core/draw/live/liveActions.ts'
import { liveViewOf } from '../../../src/core/draw/live/liveViewOf.ts'
import { FRAME_MS, playFrame } from '../../../src/core/draw/live/playFrame.ts'
import { alarmOf, type Taken } from '../../../src/core/run/playback.ts'
import type { Run } from '../../../src/core/scenario/session.ts'
import { apply } from '../../../src/core/world/apply.ts'
import type { World } from '../../../src/core/world/world.ts'
import type { Walk } from '../../course/walk.ts'
import type { Notify } from '../../hooks/notice.ts'
import { MAX_BURST, recordedStep, skipToChange } from './skipToChange.ts'

/** The number of frames per recorded step, at normal speed. */
const FRAMES_PER_STEP = 5
const SPEEDS = [0.125, 0.25, 0.5, 1, 2, 4, 8] as const
const MAX_STEPS = 20_000
const TIMELESS = phrase(
  'This run takes step after step without any time passing. Select the next one with ↑ and ↓.',
)
const IDLE = phrase('Nothing is pending. r sends a request, and a digit crashes or restarts a node.')

interface PlaybackProps {
  readonly walk: Walk
  readonly at: number
  readonly startsPlaying: boolean
  /** Whether to play the recorded steps without stopping, and then pause. */
  readonly pausesAtEnd: boolean
  /** How long the current step stays on the screen, if it is narrated. */
  readonly stepMs: number | undefined
  go(at: number): void
  /** Continues the trace from the current position. */
  extend(steps: readonly Taken[]): void
  readonly notify: Notify
}

export interface Playback {
  readonly isPlaying: boolean
  readonly speed: number
  /** The simulated time, which runs on between two steps. Undefined if the trace has no run. */
  readonly timeUs: number | undefined
  toggle(): void
  pause(): void
  changeSpeed(by: 1 | -1): void
  /** Takes a step of the learner's choice at the current position. */
  inject(action: LiveAction): void
}

export function hasMotion(): boolean {
  return process.env['SPLITBRAIN_MOTION'] !== 'off'
}

/** One render's view of the playback, for the functions that advance it. */
interface Player extends PlaybackProps {
  readonly speed: number
  readonly timeUs: number | undefined
  /** Records that the time has run on to `timeUs` since the state `world`. */
  setClock(world: World, timeUs: number): void
  pause(): void
}

export function usePlayback(props: PlaybackProps): Playback {
  const { walk, at } = props
  const { run } = walk
  const [isPlaying, setPlaying] = useState(props.startsPlaying && hasMotion())
  const [speed, setSpeed] = useState<(typeof SPEEDS)[number]>(1)
  const [timeUs, setClock] = useClock(run?.worlds[at])
  const pause = (): void => setPlaying(false)
  const player: Player = { ...props, speed, timeUs, setClock, pause }

  /** The number of frames, at normal speed, for which a recorded step has been on the screen. */
  const shown = useRef({ walk, at, frames: 0 })
  if (shown.current.walk !== walk || shown.current.at !== at) shown.current = { walk, at, frames: 0 }
  const frame = useEffectEvent((): void => {
    // The timer may fire once more after a pause.
    if (!isPlaying) return
    if (at < walk.steps.length) {
      shown.current.frames += framesPerTick(player)
      replay(player, shown.current.frames)
    } else if (run !== undefined) advance(player, run)
    else stop(player, t('This is the end of the trace.'))
  })
  useEffect(() => {
    if (!isPlaying) return
    const timer = setInterval(frame, FRAME_MS)
    return () => clearInterval(timer)
  }, [isPlaying])

  return {
    isPlaying,
    speed,
    timeUs,
    toggle() {
      if (hasMotion()) setPlaying(!isPlaying)
      else if (run === undefined) props.go(at + 1)
      else describeNextChange(player, run)
    },
    pause,
    changeSpeed: (by) => setSpeed(SPEEDS[SPEEDS.indexOf(speed) + by] ?? speed),
    inject: (action) => inject(player, action),
  }
}

/** Tracks the time that playback has reached in a state. In any other state, the time is that state's own. */
function useClock(state: World | undefined): readonly [number | undefined, Player['setClock']] {
  const [clock, setClock] = useState<{ readonly world: World; readonly timeUs: number } | null>(null)
  const timeUs = clock !== null && clock.world === state ? clock.timeUs : state?.timeUs
  return [timeUs, (world, reachedUs) => setClock({ world, timeUs: reachedUs })]
}

function stop({ pause, notify }: Player, message: string, tone: 'plain' | 'bad' = 'plain'): void {
  pause()
  notify(toned(tone, message))
}

/** A narrated step lasts `stepMs` at normal speed, and is never skipped. */
function framesPerTick({ speed, stepMs }: Player): number {
  return stepMs === undefined ? speed : FRAMES_PER_STEP * Math.min(1, (speed * FRAME_MS) / stepMs)
}

/** Moves through the recorded steps that are due after `frames`, and stops at one that raises an alarm. */
function replay(player: Player, frames: number): void {
  const { walk, at, pausesAtEnd, go } = player
  const { run } = walk
  const to = Math.min(walk.steps.length, at + Math.floor(frames / FRAMES_PER_STEP))
  const alarm = run === undefined || pausesAtEnd ? null : firstAlarm(run, at, to)
  if (alarm !== null) {
    go(alarm.at)
    return stop(player, alarm.message, 'bad')
  }
  if (pausesAtEnd && to === walk.steps.length) player.pause()
  if (to > at) return go(to)

  // No step is due yet, so only the clock moves toward the next one.
  const [state, next] = run?.worlds.slice(at, at + 2) ?? []
  if (state === undefined || next === undefined) return
  const passedUs = Math.floor(((next.timeUs - state.timeUs) * frames) / FRAMES_PER_STEP)
  if (passedUs > 0) player.setClock(state, state.timeUs + passedUs)
}

function firstAlarm(run: Run, from: number, to: number): { at: number; message: string } | null {
  for (let at = from; at < to; at++) {
    const message = alarmOf(run.model, run.worlds[at]!, recordedStep(run, at))
    if (message !== null) return { at: at + 1, message }
  }
  return null
}

/** Lets the run continue past its end for one frame. */
function advance(player: Player, run: Run): void {
  const { at, timeUs, speed } = player
  if (at >= MAX_STEPS) return stop(player, t('Playback stops after {n} steps.', { n: MAX_STEPS }))
  const state = run.worlds[at]!
  const played = playFrame(run.model, state, liveViewOf(run, at, timeUs), speed)
  if (played === null) return player.notify(t(IDLE))
  const { steps, alarm } = played
  player.setClock(steps.at(-1)?.world ?? state, played.timeUs)
  if (steps.length > 0) player.extend(steps)
  const isTimeless = steps.length > 0 && run.worlds[at - MAX_BURST]?.timeUs === played.timeUs
  if (alarm !== null) stop(player, alarm, 'bad')
  else if (isTimeless) stop(player, t(TIMELESS))
}

/** Without motion, the play key goes to the next change in the picture and describes it. */
function describeNextChange({ at, go, extend, notify }: Player, run: Run): void {
  const { to, added, news } = skipToChange(run, at)
  if (added.length > 0) extend(added)
  else go(to)
  if (news !== '') notify(news)
  else notify(to === at ? t(IDLE) : t('The picture has not changed.'))
}

function inject(player: Player, action: LiveAction): void {
  const { walk, at, notify } = player
  if (walk.run === undefined) return notify(t('To continue this trace, select a node, a timer or a message.'))
  const { model, worlds } = walk.run
  // The action takes place at the time on the screen, which may be later than the last step.
  const wait = waitUntil(model, worlds[at]!, player.timeUs)
  const state = wait?.world ?? worlds[at]!
  const choiceOrRefusal = action(model, state)
  if (typeof choiceOrRefusal === 'string') return notify(choiceOrRefusal)
  const taken = apply(model, state, choiceOrRefusal)
  if (taken.kind === 'refused') return notify(toned('warn', taken.why))
  player.extend(wait === null ? [taken] : [wait, taken])
  const alarm = alarmOf(model, state, taken)
  if (alarm !== null) stop(player, alarm, 'bad')
}

function waitUntil(model: Run['model'], state: World, untilUs: number | undefined): Taken | null {
  if (untilUs === undefined || untilUs <= state.timeUs) return null
  const waited = apply(model, state, { kind: 'wait', untilUs })
  return waited.kind === 'applied' ? waited : null
}
