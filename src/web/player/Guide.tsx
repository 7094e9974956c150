/** The panel beside the playground's tile diagram, which says what is happening and what to try. */
import type { ReactNode } from 'react'
import type { GalleryEntry } from '../../lessons/gallery/galleryEntry.ts'
import { type Controller, usePlayerState } from './controller.ts'
import { LessonLink } from './Gallery.tsx'
import type { PlayerScene } from './messages.ts'
import { tipFor } from './tips.ts'
import { WORDS } from './words.ts'

interface TourPanelProps {
  readonly entry: GalleryEntry
  readonly at: number
  /** Whether the step has played to its end. */
  readonly isOver: boolean
  /** The sentence for the step on the tile diagram, or an empty string at the part's end. */
  readonly narration: string
  goTo(at: number): void
  /** Null until the part has opened. */
  readonly skip: (() => void) | null
}

/** A step's text states its outcome, so the text and the next invitation wait until the run has shown it. */
export function TourPanel({ entry, at, isOver, narration, goTo, skip }: TourPanelProps): ReactNode {
  const { steps } = entry
  const next = steps[at + 1]
  return (
    <div className={`sbp-tip sbp-tour${isOver ? ' urgent' : ''}`}>
      <p aria-live="polite">
        <small>{[WORDS.tourStep(at + 1, steps.length), steps[at]!.button].filter(Boolean).join(' · ')}</small>{' '}
        {narration || (isOver && steps[at]!.says)}
      </p>
      {!isOver ? (
        <button type="button" disabled={skip === null} onClick={() => skip?.()}>
          {WORDS.skip}
        </button>
      ) : next === undefined ? (
        <LessonLink entry={entry} />
      ) : (
        <button type="button" className="primary" onClick={() => goTo(at + 1)}>
          {next.button}
        </button>
      )}
    </div>
  )
}

interface TipPanelProps {
  readonly controller: Controller
  readonly scene: PlayerScene
  readonly hasBug: boolean
  /** The way back to the tour. */
  readonly children: ReactNode
}

export function TipPanel({ controller, scene, hasBug, children }: TipPanelProps): ReactNode {
  const isSearching = usePlayerState(controller).busyWith === 'search'
  const isBroken = scene.violations.length > 0
  if (isBroken && !children) return null
  const { text, button } = tipFor(scene, hasBug && !isBroken)
  const follow = async (): Promise<void> => {
    const { does } = button!
    if (isSearching) return controller.stop()
    if (does !== 'search') return controller.act(does)
    const { token, properties = [] } = await controller.attempt({ kind: 'search' })
    if (token !== undefined) await controller.open({ token, properties, at: 'start' }, true)
  }
  return (
    <div className="sbp-tip">
      <p>{isSearching ? WORDS.tips.searching : text}</p>
      {button && (
        <button type="button" className="primary" onClick={follow}>
          {isSearching ? WORDS.stop : button.label}
        </button>
      )}
      {children}
    </div>
  )
}
