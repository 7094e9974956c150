/** A hook that gathers the state of the figure screen, which its page draws and its keys change. */

import { useState } from 'react'
import { isSameList } from '../../../src/core/base/collections.ts'
import { keptStep } from '../../../src/core/draw/figure/keptStep.ts'
import type { Setting } from '../../../src/lessons/format/figure/controls.ts'
import { stepSentence } from '../../../src/lessons/run/figure/figureWords.ts'
import type { Notify } from '../../hooks/notice.ts'
import { type Room, useRoom } from '../../hooks/room.ts'
import { useStore } from '../../hooks/store.ts'
import { cardOf } from '../../lines/algorithm/figureCard.ts'
import type { ControlPanel } from '../../lines/figure/controlLines.ts'
import type { DebuggerProps } from '../Debugger.tsx'

import type { FigureModel } from './figureModel.ts'
import { type Transport, useTransport } from './transport.ts'

/** How a figure opens. By default it rests on the step that matters. */
export interface Opening {
  readonly plays?: boolean
  /** The index of the step at which to open. */
  readonly step?: number
  /** Whether to open one step before the one that the lesson's page shows. */
  readonly stepsBack?: boolean
  readonly startsFull?: boolean
  /** Default: the cell as written. */
  readonly setting?: Setting
  /** The index of a control to change at once. */
  readonly control?: number
  /** Goes on with the lesson, once Enter has passed the last step. */
  readonly readOn?: () => void
}

export interface FigureProps extends Opening, Pick<DebuggerProps, 'where' | 'saveStory' | 'spoiler'> {
  readonly model: FigureModel
  /** Opens the prompt on the figure's cluster, if it has one. */
  readonly openPrompt?: (() => void) | undefined
}

export interface FigureState extends FigureProps {
  readonly transport: Transport
  /** True from a start at the beginning until the reader reaches the outcome, or changes a control. */
  readonly hidesVerdict: boolean
  readonly card: ReturnType<typeof cardOf>
  readonly panel: ControlPanel
  /** The index of the control that breaks or restores a rule, or -1. */
  readonly breaker: number
  /** Whether the page of details replaces the figure. */
  readonly showsCommands: boolean
  setShowsCommands(showsCommands: boolean): void
  readonly isFull: boolean
  setFull(isFull: boolean): void
  readonly room: Room
  readonly notify: Notify
}

export function useFigureState(props: FigureProps, notify: Notify): FigureState {
  const { model, plays = false, stepsBack = false, startsFull = false } = props
  const { figure, run, setting, runAt } = useStore(model)
  const step = props.step ?? (stepsBack ? Math.max(0, run.rest - 1) : run.rest)
  const transport = useTransport(
    {
      run,
      count: run.steps.length,
      sentenceAt: (index) => stepSentence(figure.cell, run, index),
      keep: (before, index) => keptStep(before, index, run),
    },
    { index: plays || startsFull ? 0 : step, plays },
  )
  const [showsCommands, setShowsCommands] = useState(false)
  const [isFull, setFull] = useState(startsFull)
  const [opened] = useState(setting)
  const [knowsOutcome, setKnowsOutcome] = useState(
    props.control !== undefined || (props.step === undefined && !plays),
  )
  const outcomeAt = Math.min(transport.last, ...run.checks.flatMap(({ violatedAt }) => violatedAt ?? []))
  const isAtOutcome = !model.isWaiting && transport.index >= outcomeAt
  if (!knowsOutcome && (isAtOutcome || !isSameList(setting, opened))) setKnowsOutcome(true)
  const room = useRoom(0, isFull)
  const breaker = figure.controls.findIndex(({ kind }) => kind === 'switch')
  // The footer offers either the digits or `x`, which is enough for a single switch.
  const hasDigits = breaker < 0 || figure.controls.length > 1
  return {
    ...props,
    transport,
    hidesVerdict: !knowsOutcome,
    card: cardOf(figure, run),
    panel: { controls: figure.controls, setting, runAt, hasDigits },
    breaker,
    showsCommands,
    setShowsCommands,
    isFull,
    setFull,
    room,
    notify,
  }
}
