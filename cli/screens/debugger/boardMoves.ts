/** A hook for the selection on the debugger's board, and the moves with which it branches off the trace. */
import { useEffect, useMemo, useState } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import type { LiveNode } from '../../../src/core/base/views/liveView.ts'
import { toned } from '../../../src/core/base/views/view.ts'
import { nextChoices } from '../../../src/core/run/explore/nextChoices.ts'
import { ScenarioProblem } from '../../../src/core/scenario/problem.ts'
import type { Run } from '../../../src/core/scenario/session.ts'
import type { Choice } from '../../../src/core/world/choice.ts'
import { isPartitioned } from '../../../src/core/world/faults/links.ts'
import { TraceCannotContinue, type Walk } from '../../course/walk.ts'
import { type Mark, useBoard } from '../../hooks/board.ts'
import type { Notify } from '../../hooks/notice.ts'
import { choiceOffers } from './choiceOffers.ts'
import type { OpenTraces } from './openTraces.ts'
import type { Playback } from './playback.ts'

export interface BoardMovesProps {
  readonly open: OpenTraces
  readonly playback: Playback
  readonly mark: Mark
  /** False while another view is open. The board then computes nothing. */
  readonly isShown: boolean
  readonly notify: Notify
}

/** A larger cluster has too many partitions to list. */
const MAX_SPLIT = 9
const NO_CHOICES: readonly Choice[] = []

export function useBoardMoves(props: BoardMovesProps, nodes: readonly LiveNode[]) {
  const { open, playback, mark, notify } = props
  const { walk, at } = open.trace
  const [marked, setMark] = mark
  const explain = (error: unknown): void => {
    if (!(error instanceof ScenarioProblem || error instanceof TraceCannotContinue)) throw error
    setMark(null)
    notify(toned('warn', error.message))
  }
  // Listing the choices is slow, so it waits until the learner selects something.
  const choices = useChoices(walk, at, marked !== null, explain)
  const isStill = props.isShown && !playback.isPlaying
  const offers = useMemo(
    () => (isStill ? choiceOffers(walk, at, choices ?? []) : []),
    [walk, at, choices, isStill],
  )
  const board = useBoard({
    nodes,
    offers,
    mark,
    isOptional: true,
    play({ choice }) {
      if (at < walk.steps.length) notify(t('This is a new branch. The menu leads back to the original.'))
      if (walk.run !== undefined) playback.inject(() => choice)
      else walk.take(at, choice).then(open.continueWith).catch(explain)
    },
    notify,
  })
  return { board, isWaiting: choices === null }
}

/** Returns null while another process is still listing the choices. */
function useChoices(
  walk: Walk,
  at: number,
  isWanted: boolean,
  explain: (error: unknown) => void,
): readonly Choice[] | null {
  const { run } = walk
  const own = useMemo(() => (isWanted && run ? choicesAt(run, at) : NO_CHOICES), [walk, at, isWanted])

  const isRemote = isWanted && run === undefined
  const [loaded, setLoaded] = useState<{ walk: Walk; at: number; choices: readonly Choice[] } | null>(null)
  useEffect(() => {
    if (!isRemote) return
    let isCurrent = true
    walk.nextAt(at).then(
      (choices) => isCurrent && setLoaded({ walk, at, choices }),
      (error) => isCurrent && explain(error),
    )
    return () => {
      isCurrent = false
    }
  }, [walk, at, isRemote])

  if (!isRemote) return own
  return loaded?.walk === walk && loaded.at === at ? loaded.choices : null
}

function choicesAt({ model, worlds }: Run, at: number): readonly Choice[] {
  const state = worlds[at]!
  if (model.cluster.names.length <= MAX_SPLIT) return nextChoices(model, state)
  // A budget of one lets the present partition heal, but allows no new one.
  return nextChoices(model, state, { partitions: isPartitioned(state) ? 1 : 0 })
}
