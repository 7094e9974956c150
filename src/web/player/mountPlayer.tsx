/** The entry point of the `player` bundle, which puts a cluster player into an element of a page. */
import type { ReactNode } from 'react'
import { createRoot } from 'react-dom/client'
import type { GalleryEntry } from '../../lessons/gallery/galleryEntry.ts'
import { connectKernel } from '../kernel/connectKernel.ts'
import { EMBEDDED } from '../lecture/embedding.ts'
import { Lecture } from '../lecture/lecture.ts'
import { loadBundle } from '../page/loadBundle.ts'
import { connectWorker } from './connectWorker.ts'
import { Controller } from './controller.ts'
import { Home } from './Home.tsx'
import type { Connection, Start } from './messages.ts'
import { Player } from './Player.tsx'
import { Playground } from './Playground.tsx'
import './player.css'
import './transport.css'
import './panels.css'
import './pages.css'

export interface PlayerOptions {
  /** Reaches a `PlayerEngine`, and is called again to replace one that hangs. Default: the built-in protocols. */
  readonly connect?: () => Connection
  readonly start?: Start
  /** Ignored if the visitor prefers reduced motion. Default: true. */
  readonly autoplay?: boolean
  /** Whether the playground can open the run, so that Share offers a link. Default: unless `connect` is set. */
  readonly hasLinks?: boolean
}

export interface MountedPlayer {
  step(by: 1 | -1): void
  /** Removes the player, and ends its engine. */
  unmount(): void
}

export function mountPlayer(element: HTMLElement, options: PlayerOptions): MountedPlayer {
  const { connect, start = {}, autoplay = true, hasLinks = connect === undefined } = options
  const controller = new Controller(connect ?? connectWorker)
  void controller.open(start, autoplay)
  return render(element, controller, <Player controller={controller} hasLinks={hasLinks} />)
}

/** Fills the element that the export has left on the home page or in the playground. */
export async function mount(element: HTMLElement): Promise<void> {
  const own = await loadBundle<readonly unknown[]>('protocols')
  const controller = new Controller(own.length === 0 ? connectWorker : connectKernel)
  const gallery =
    element.dataset['page'] === 'home' ? null : await loadBundle<readonly GalleryEntry[]>('gallery')
  const lecture = new Lecture({ element, address: () => `?embed${location.hash}` })
  if (EMBEDDED !== null) lecture.show()
  // The Back button can lead to the gallery.
  addEventListener('hashchange', () => location.hash === '' && lecture.leave())
  render(
    element,
    controller,
    gallery ? (
      <Playground controller={controller} gallery={gallery} lecture={lecture} />
    ) : (
      <Home controller={controller} still={element.innerHTML} />
    ),
  )
}

function render(element: HTMLElement, controller: Controller, content: ReactNode): MountedPlayer {
  const root = createRoot(element)
  root.render(<div className="sbp">{content}</div>)
  return {
    step: (by) => controller.step(by),
    unmount() {
      controller.close()
      root.unmount()
    },
  }
}
