/** Plays the steps of a figure: the play button, one segment per step, back, next and the arrow keys. */
import { stepLabel } from '../../teaching/figure/runHtml.ts'
import type { ShownRun } from '../../teaching/figure/shownRun.ts'
import { button, el } from '../page/element.ts'
import { WORDS } from './words.ts'

/** The time that a scene lasts within a step, unless the step has so many that it would exceed `STEP_MS`. */
const SCENE_MS = 450
const STEP_MS = 2700
/** Playback stays on a step for long enough to read its sentence. */
const PAUSE_MS = 900
const CHARACTER_MS = 35

export interface StepDisplay {
  showStep(index: number): void
  showScene(scene: number): void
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
    private readonly run: ShownRun,
    private readonly display: StepDisplay,
  ) {
    const { slider, play, back, next } = this
    this.index = run.rest
    this.last = Math.max(0, run.steps.length - 1)
    this.element = el('div', { className: 'fig-transport', hidden: this.last < 1 }, play, slider, back, next)
    back.ariaLabel = WORDS.previous
    next.ariaLabel = WORDS.next
    Object.assign(slider, { ariaLabel: WORDS.step, ariaValueMin: '0', ariaValueMax: String(this.last) })
    slider.append(...run.steps.slice(1).map(() => el('i')))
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
    this.go(this.index)
  }

  /** Ends the playback without drawing anything more. */
  dispose(): void {
    clearTimeout(this.timer)
  }

  /** Going one step forward passes through the step's scenes. Any other move shows where the step ends. */
  go(wanted: number, keepsPlaying = false): void {
    if (this.last < 1) return
    clearTimeout(this.timer)
    const { steps } = this.run
    const index = Math.max(0, Math.min(wanted, this.last))
    const { scene: end, sentence } = steps[index]!
    const isAnimated = index === this.index + 1 && !matchMedia('(prefers-reduced-motion: reduce)').matches
    const start = isAnimated ? Math.min(steps[this.index]!.scene + 1, end) : end
    const sceneMs = Math.min(SCENE_MS, STEP_MS / (end - start + 1))
    this.index = index
    this.hasMoved = true
    this.isPlaying = keepsPlaying && index < this.last
    this.update()
    this.display.showStep(index)
    const show = (scene: number): void => {
      this.display.showScene(scene)
      if (scene < end) this.timer = setTimeout(() => show(scene + 1), sceneMs)
      else if (this.isPlaying)
        this.timer = setTimeout(() => this.go(index + 1, true), PAUSE_MS + CHARACTER_MS * sentence.length)
    }
    show(start)
  }

  private playOrPause(): void {
    if (this.isPlaying) this.pause()
    else if (this.hasMoved && this.index < this.last) this.go(this.index + 1, true)
    else {
      this.go(0)
      this.isPlaying = true
      this.update()
      this.timer = setTimeout(() => this.go(1, true), PAUSE_MS)
    }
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
    slider.ariaValueText = stepLabel(this.run, index)
    for (const [i, segment] of [...slider.children].entries()) {
      segment.className = i + 1 === index ? 'is-current' : i + 1 < index ? 'is-past' : ''
      segment.classList.toggle('is-violation', i + 1 === this.run.violatedAt)
    }
  }
}
