/** Plays the steps of a figure: the play button, one segment per step, back, next and the arrow keys. */
import { readingMs } from '../../core/draw/figure/pace.ts'
import { stepLabel } from '../../teaching/figure/runHtml.ts'
import type { ShownRun } from '../../teaching/figure/shownRun.ts'
import { button, el } from '../page/element.ts'
import { WORDS } from './words.ts'

type Steps = Pick<ShownRun, 'rest' | 'fork' | 'forkWords' | 'violatedAt'> & {
  readonly steps: readonly { readonly sentence: string }[]
}

export class Transport {
  /** The index of the current step. */
  index: number
  readonly element: HTMLElement
  private isPlaying = false
  private hasMoved = false
  private timer: ReturnType<typeof setTimeout> | undefined
  private readonly last: number
  private readonly play = button('', () => this.playOrPause(), 'fig-play')
  private readonly back = button('', () => this.go(this.index - 1), 'fig-back')
  private readonly next = button('', () => this.go(this.index + 1), 'fig-next')
  private readonly slider = el('div', { className: 'fig-segments', role: 'slider', tabIndex: 0 })

  constructor(
    private readonly run: Steps,
    private readonly showStep: (index: number, previous: number) => void,
    index = run.rest,
  ) {
    const { slider, play, back, next } = this
    this.index = index
    this.last = Math.max(0, run.steps.length - 1)
    this.element = el('div', { className: 'fig-transport', hidden: this.last < 1 }, play, slider, back, next)
    back.ariaLabel = WORDS.previous
    next.ariaLabel = WORDS.next
    Object.assign(slider, { ariaLabel: WORDS.step, ariaValueMin: '0', ariaValueMax: String(this.last) })
    slider.append(
      ...run.steps
        .slice(1)
        .map((_, i) => el('i', { title: (i + 1 === run.fork && run.forkWords?.mark) || '' })),
    )
    slider.style.setProperty('--steps', String(this.last))
    slider.onpointerdown = (event) => {
      slider.setPointerCapture(event.pointerId)
      this.seek(event)
    }
    slider.onpointermove = (event) => slider.hasPointerCapture(event.pointerId) && this.seek(event)
    this.update()
  }

  /** Returns whether the key is one of the transport's. */
  press(key: string): boolean {
    const targets = { ArrowLeft: this.index - 1, ArrowRight: this.index + 1, Home: 0, End: this.last }
    if (this.last < 1 || !Object.hasOwn(targets, key)) return false
    this.go(targets[key as keyof typeof targets])
    return true
  }

  pause(): void {
    clearTimeout(this.timer)
    this.isPlaying = false
    this.update()
  }

  go(wanted: number, keepsPlaying = false): void {
    const [index, previous] = [Math.max(0, Math.min(wanted, this.last)), this.index]
    clearTimeout(this.timer)
    this.index = index
    this.hasMoved = true
    this.isPlaying = keepsPlaying && index < this.last
    this.update()
    if (index !== previous) this.showStep(index, previous)
    if (!this.isPlaying) return
    const sentence = index === 0 ? '' : this.run.steps[index]!.sentence
    this.timer = setTimeout(() => this.go(index + 1, true), readingMs(sentence))
  }

  /** Starts over, unless the reader has moved to a step from which the run continues. */
  private playOrPause(): void {
    if (this.isPlaying) this.pause()
    else this.go(this.hasMoved && this.index < this.last ? this.index + 1 : 0, true)
  }

  private seek({ clientX }: PointerEvent): void {
    const { left, width } = this.slider.getBoundingClientRect()
    const index = Math.min(Math.ceil(((clientX - left) / width) * this.last), this.last)
    if (index !== this.index) this.go(index)
  }

  private update(): void {
    const { index, slider, play } = this
    play.ariaLabel = this.isPlaying ? WORDS.pause : WORDS.play
    play.classList.toggle('is-playing', this.isPlaying)
    // A disabled button would lose the focus, and with it the arrow keys.
    this.back.ariaDisabled = String(index === 0)
    this.next.ariaDisabled = String(index === this.last)
    slider.ariaValueNow = String(index)
    const mark = index === this.run.fork ? (this.run.forkWords?.mark ?? []) : []
    slider.ariaValueText = [stepLabel(this.run, index), mark].flat().join(': ')
    for (const [i, segment] of [...slider.children].entries()) {
      segment.className = i + 1 === index ? 'is-current' : i + 1 < index ? 'is-past' : ''
      segment.classList.toggle('is-fork', i + 1 === this.run.fork)
      segment.classList.toggle('is-violation', i + 1 === this.run.violatedAt)
    }
  }
}
