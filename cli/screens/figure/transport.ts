/** A hook that tracks which step of a figure is on the screen, and plays the steps at reading pace. */
import { useEffect, useState } from 'react'
import { keptStep } from '../../../src/core/draw/figure/keptStep.ts'
import { readingMs } from '../../../src/core/draw/figure/pace.ts'
import { stepSentence } from '../../../src/lessons/run/figure/figureWords.ts'
import { hasMotion } from '../debugger/playback.ts'
import type { FigureModel } from './figureModel.ts'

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

interface Start {
  readonly index: number
  readonly plays: boolean
}

/** When a control changes the run, the new one starts paused, at the corresponding step. */
export function useTransport({ run, figure }: FigureModel, start: Start): Transport {
  const [place, setPlace] = useState({ run, index: start.index, isPlaying: start.plays && hasMotion() })
  if (place.run !== run) setPlace({ run, index: keptStep(place.run, place.index, run), isPlaying: false })
  const last = Math.max(0, run.steps.length - 1)
  const index = Math.min(place.index, last)
  const isPlaying = place.isPlaying && index < last

  useEffect(() => {
    if (!isPlaying) return
    const ms = readingMs(stepSentence(figure.cell, run, index))
    const timer = setTimeout(() => setPlace({ run, index: index + 1, isPlaying }), ms)
    return () => clearTimeout(timer)
  }, [figure, run, index, isPlaying])

  const go = (to: number): void => setPlace({ run, index: Math.max(0, Math.min(last, to)), isPlaying: false })
  const toggle = (): void => {
    if (hasMotion()) setPlace({ run, index: index === last ? 0 : index, isPlaying: !isPlaying })
    else go(index === last ? 0 : index + 1)
  }
  return { index, last, isPlaying, go, toggle }
}
