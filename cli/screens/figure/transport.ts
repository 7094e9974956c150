/** A hook that tracks which step of a figure is on the screen, and plays the steps at reading pace. */
import { useEffect, useState } from 'react'
import { readingMs } from '../../../src/core/draw/figure/pace.ts'
import { hasMotion } from '../debugger/playback.ts'

export interface Transport {
  readonly index: number
  /** The index of the last step. */
  readonly last: number
  readonly isPlaying: boolean
  /** Pauses at a step, or at the nearest one that exists. */
  go(index: number): void
  /** Plays or pauses, and starts again after the last step. Without motion, it advances by one step instead. */
  toggle(): void
}

interface Steps<Run> {
  readonly run: Run
  readonly count: number
  sentenceAt(index: number): string
  /** Returns the step that corresponds to one of the previous run. */
  keep(before: Run, index: number): number
}

interface Start {
  readonly index: number
  readonly plays: boolean
}

/** When a control changes the run, the new one starts paused, at the corresponding step. */
export function useTransport<Run>({ run, count, sentenceAt, keep }: Steps<Run>, start: Start): Transport {
  const [place, setPlace] = useState({ run, index: start.index, isPlaying: start.plays && hasMotion() })
  if (place.run !== run) setPlace({ run, index: keep(place.run, place.index), isPlaying: false })
  const last = Math.max(0, count - 1)
  const index = Math.min(place.index, last)
  const isPlaying = place.isPlaying && index < last
  const ms = isPlaying ? readingMs(sentenceAt(index)) : 0

  useEffect(() => {
    if (!isPlaying) return
    const timer = setTimeout(() => setPlace({ run, index: index + 1, isPlaying }), ms)
    return () => clearTimeout(timer)
  }, [ms, run, index, isPlaying])

  const go = (to: number): void => setPlace({ run, index: Math.max(0, Math.min(last, to)), isPlaying: false })
  const toggle = (): void => {
    if (hasMotion()) setPlace({ run, index: index === last ? 0 : index, isPlaying: !isPlaying })
    else go(index === last ? 0 : index + 1)
  }
  return { index, last, isPlaying, go, toggle }
}
