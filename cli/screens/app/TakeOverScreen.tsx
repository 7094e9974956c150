/** The screen on which the learner chooses which request goes next, or which fault happens. */
import { useState } from 'react'
import { cutPath, type Playback } from '../../../src/core/base/app/playback.ts'
import { t } from '../../../src/core/base/text/language.ts'
import { toned } from '../../../src/core/base/views/view.ts'
import { Frame } from '../../components/Frame.tsx'
import { Page } from '../../components/Page.tsx'
import { useKeys } from '../../hooks/keys.tsx'
import { useNavigation } from '../../hooks/navigation.ts'
import { useNotice } from '../../hooks/notice.ts'
import { useRoom } from '../../hooks/room.ts'
import { useStore } from '../../hooks/store.ts'
import { MAX_WIDTH } from '../../lines/app/appPanes.ts'
import { drawTakeOver, listOffers, type Selection } from '../../lines/app/takeOverLines.ts'
import { relabelBindings, withDigits } from '../../terminal/keys.ts'
import type { AppFigureModel } from './appFigureModel.ts'

interface TakeOverProps {
  readonly model: AppFigureModel
  readonly where: readonly string[]
}

/** The model must have a run by hand. */
export function TakeOverScreen({ model, where }: TakeOverProps) {
  const run = useStore(model).own!
  const room = useRoom()
  const { back, leave } = useNavigation()
  const [notice, notify] = useNotice()
  const { selectionIn, select } = useSelection()
  const selection = selectionIn(run)
  const offers = listOffers(run, selection.group)

  /** Without an index, it makes the selected move. */
  const makeMove = (index?: number): void =>
    void model.play(() => {
      const { offer, group } = selectionIn(model.own!)
      const move = listOffers(model.own!, group)[index ?? offer]
      if (move === undefined) notify(t('Nothing here has this number.'))
      return move?.trail ?? null
    })
  const rewind = (chooseFrame: (count: number) => number): void =>
    void model.play(() => {
      const { length } = model.own!.frames
      if (length === 1) notify(t('This is the beginning of the run.'))
      return length === 1 ? null : cutPath(model.own!, chooseFrame(length))
    })
  const reset = (): void => rewind(() => 0)
  const selectNeighbor = (by: 1 | -1): void => {
    const offer = Math.max(0, Math.min(offers.length - 1, selection.offer + by))
    select(run, { offer, group: findFaults(run, offer) ?? selection.group })
  }
  useKeys('takeOver', {
    proceed: () => (offers.length === 0 ? reset() : makeMove()),
    number: (key) => makeMove(Number(key.name) - 1),
    up: () => selectNeighbor(-1),
    down: () => selectNeighbor(1),
    nextFaults() {
      if (run.faults.length === 0) return notify(t('The check allows no fault here.'))
      select(run, { offer: run.moves.length, group: (selection.group + 1) % run.faults.length })
    },
    undo: () => rewind((count) => count - 2),
    reset,
    back,
    quit: leave,
  })

  const keys = relabelBindings('takeOver', {
    ...(offers.length === 0 && { proceed: t('start over'), up: '', number: '' }),
    nextFaults: run.faults.length > 1 ? t('other faults') : '',
  })
  return (
    <Frame
      where={[...where, model.checks[model.index]!.name]}
      status={t('your run')}
      keys={withDigits(keys, Math.min(9, offers.length))}
      notice={notice ?? (model.problem === null ? null : toned('warn', model.problem))}
    >
      <Page
        lines={drawTakeOver(
          model.cell.source,
          run,
          selection,
          Math.min(MAX_WIDTH, room.width - 2),
          room.height,
        )}
        top={0}
        height={room.height}
      />
    </Frame>
  )
}

/** A selection belongs to one state of the run. In any other, the request that has just moved is selected. */
function useSelection() {
  const [chosen, setChosen] = useState<{ readonly run: Playback; readonly selection: Selection } | null>(null)
  return {
    select: (run: Playback, selection: Selection): void => setChosen({ run, selection }),
    selectionIn(run: Playback): Selection {
      if (chosen?.run === run) return chosen.selection
      const offer = Math.max(
        0,
        run.moves.findIndex(({ actor }) => actor === run.frames.at(-1)!.actor),
      )
      return { offer, group: findFaults(run, offer) ?? 0 }
    },
  }
}

/** Returns the group of faults for the request of an ordinary move, or null. */
function findFaults({ moves, faults }: Playback, offer: number): number | null {
  const group = faults.findIndex(({ actor }) => actor === moves[offer]?.actor)
  return group < 0 ? null : group
}
