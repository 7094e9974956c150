/** Shows one frame of a run: the race so far, the latest move, and the servers' data. */
import type { ShownPlayback } from '../../teaching/figure/app/shownBlock.ts'
import { stepLabel } from '../../teaching/figure/runHtml.ts'
import { el, fill } from '../page/element.ts'

export class RunView {
  readonly race: HTMLElement
  readonly caption = el('p', { className: 'app-caption', ariaLive: 'polite', ariaAtomic: 'true' })
  readonly state = el('div', 'app-state')

  /** `code` contains the block's numbered lines. */
  constructor(
    private readonly run: ShownPlayback,
    private readonly code: HTMLElement,
    title: string | null,
  ) {
    this.race = el('div', { className: 'fig-paper', innerHTML: run.raceHtml })
    if (title !== null) this.race.prepend(el('p', 'app-heading', title))
  }

  /** The later rows keep their space, so that the controls below them stay in place. */
  show(index: number): void {
    const { frames, rowSteps } = this.run
    const frame = frames[index]
    if (frame === undefined) return
    const current = rowSteps.findLastIndex((step) => step <= frame.step)
    for (const [i, row] of this.race.querySelectorAll('[data-row]').entries()) {
      row.classList.toggle('is-later', i > current)
      row.ariaCurrent = i === current ? 'step' : null
    }
    this.race.querySelector('.race-notes')?.classList.toggle('is-later', index < frames.length - 1)
    fill(this.caption, el('b', {}, stepLabel({ steps: frames }, index)), index > 0 && ` ${frame.caption}`)
    this.state.innerHTML = frame.stateHtml
    for (const line of this.code.querySelectorAll<HTMLElement>('[data-line]'))
      line.classList.toggle('is-current', line.dataset['line'] === String(frame.line))
  }
}
