/** Brings an exported figure to life, from the data inside it. Nothing here loads anything. */

import { fromPool } from '../../core/base/views/pool.ts'
import { keptStep } from '../../core/draw/figure/keptStep.ts'
import { type Setting, settingKey } from '../../lessons/format/figure/controls.ts'
import {
  marksBelowHtml,
  pictureHtml,
  pictureWords,
  sceneBefore,
  stepListHtml,
  storyHtml,
  verdictsHtml,
} from '../../teaching/figure/runHtml.ts'
import { sentenceHtml } from '../../teaching/figure/sentenceHtml.ts'
import type { FigureData, Panels, ShownRun } from '../../teaching/figure/shownRun.ts'
import { spacersHtml } from '../../teaching/figure/standInHtml.ts'
import { Lecture } from '../lecture/lecture.ts'
import { button, el } from '../page/element.ts'
import { isOneFile } from '../page/oneFile.ts'
import type { Start } from '../player/messages.ts'
import { ControlPanel } from './controlPanel.ts'
import { keepSetting, keptSetting } from './keptSetting.ts'
import { LiveAlgorithm } from './liveAlgorithm.ts'
import { mountTileDiagram } from './mountTileDiagram.ts'
import { Transport } from './transport.ts'
import { WORDS } from './words.ts'

export class LiveFigure {
  /** Everything between the controls and the footer. */
  readonly body: HTMLElement
  readonly footer = el('div', 'fig-footer')
  /** The fold that holds the cell's commands or code. */
  readonly commands: HTMLDetailsElement
  /** Called whenever the figure shows another run. */
  onRun = (): void => {}
  readonly lecture: Lecture
  /** The player that has taken the figure's place, and gets the presenter's keys. */
  player: { step(by: 1 | -1): void } | null = null
  private readonly data: FigureData
  private readonly written: Panels
  private readonly writtenCaption: string
  private readonly panel: ControlPanel
  private readonly algorithm: LiveAlgorithm | null
  private run: ShownRun
  private transport: Transport
  /** Draws a step of the run. Null while the picture is the exported one. */
  private draw: ((index: number) => void) | null = null

  /** `address` embeds the figure. */
  constructor(
    readonly element: HTMLElement,
    address = `?embed=${encodeURIComponent(element.id)}`,
  ) {
    this.data = fromPool(JSON.parse(this.part(':scope > script').textContent!)) as FigureData
    for (const standIn of element.querySelectorAll('.stand-in')) standIn.remove()
    this.body = this.part('.fig-run')
    this.commands = this.part('.fig-commands') as HTMLDetailsElement
    this.written = {
      views: this.part('.fig-views').innerHTML,
      timeline: this.part('.fig-timeline > div').innerHTML,
      commands: this.part('.fig-commands > div').innerHTML,
    }
    this.writtenCaption = this.captionElement?.innerHTML ?? ''
    this.panel = new ControlPanel(this.data, () => {
      keepSetting(element.id, this.setting)
      this.showRecorded()
    })
    this.body.before(this.panel.row)
    if (this.panel.grid !== null) this.part('.fig-paper').prepend(this.panel.grid)
    this.part('.fig-steps').after(el('div', 'fig-story', el('div')))
    this.part('.fig-steps').onclick = ({ target }) => {
      const index = this.listedSteps.findIndex((step) => step.contains(target as Node))
      if (index >= 0) this.transport.go(index)
    }
    for (const live of ['.fig-verdicts > div', '.fig-story > div']) this.part(live).ariaLive = 'polite'
    this.lecture = new Lecture(
      { element, address: () => address, startsOver: true },
      {
        rewind: () => {
          this.transport.go(0)
          this.narrate(0)
        },
        step: (by) => (this.player ? this.player.step(by) : this.transport.go(this.transport.index + by)),
      },
    )
    const tools = isOneFile() ? [this.stepsButton(), this.foldButton('.fig-timeline')] : this.menu()
    this.footer.append(...tools, this.lecture.tools)
    this.body.after(this.footer)
    this.run = this.recorded
    this.algorithm = this.addAlgorithm()
    this.transport = this.addTransport()
    if (isOneFile()) this.foldSteps()
    this.body.tabIndex = -1
    this.body.onkeydown = (event) => this.press(event)
    addEventListener('beforeprint', () => this.transport.go(this.run.rest))
    const kept = keptSetting(element.id, this.data)
    if (kept !== null) this.panel.choose(kept)
    element.classList.add('is-live')
  }

  /** The values of the controls, or undefined while they are as the author wrote them. */
  get setting(): Setting | undefined {
    return this.data.runs[settingKey(this.panel.setting)]!.panels === null ? undefined : this.panel.setting
  }

  /** The current step as the player opens it, or null if there is no cluster. */
  get start(): Start | null {
    const { token, violated, steps } = this.run
    if (token === null) return null
    return { token, properties: violated, at: steps[this.transport.index]?.at ?? 'end' }
  }

  /** Shows the recording of a setting where it rests, in place of any edit. The result brings back what was shown. */
  visit(setting: Setting): () => void {
    const { run, element, panel } = this
    const before = panel.setting
    if (!Object.hasOwn(this.data.runs, settingKey(setting))) return () => {}
    element.classList.replace('is-edited', 'hides-edit')
    panel.choose(setting)
    this.transport.go(this.run.rest)
    return () => {
      element.classList.replace('hides-edit', 'is-edited')
      panel.choose(before)
      this.show(run)
    }
  }

  /** Plays from the first step, or only goes there if the reader prefers reduced motion. */
  play(): void {
    this.transport.go(1, !matchMedia('(prefers-reduced-motion: reduce)').matches)
  }

  pause(): void {
    this.transport.pause()
  }

  /** Shows the run that the export recorded for the current setting. */
  showRecorded(): void {
    const run = this.recorded
    this.show(run, keptStep(this.run, this.transport.index, run))
  }

  show(run: ShownRun, index = run.rest): void {
    const { views, timeline, commands } = run.panels
    this.transport.pause()
    this.transport.element.remove()
    this.run = run
    this.draw = null
    this.transport = this.addTransport(index)
    this.showCaption(run)
    this.part('.fig-verdicts > div').innerHTML = verdictsHtml(run)
    this.part('.fig-views').innerHTML = views
    this.part('.fig-commands > div').innerHTML = commands
    this.part('.fig-steps').innerHTML = stepListHtml(run, index)
    this.part('.fig-timeline').hidden = timeline === ''
    this.part('.fig-timeline > div').innerHTML = timeline
    this.showStep(index)
    this.onRun()
  }

  private get recorded(): ShownRun {
    const run = this.data.runs[settingKey(this.panel.setting)]!
    return { ...run, panels: run.panels ?? this.written }
  }

  private get listedSteps(): HTMLElement[] {
    return [...this.body.querySelectorAll<HTMLElement>('.fig-step')]
  }

  private part(selector: string): HTMLElement {
    return this.element.querySelector(selector)!
  }

  private addAlgorithm(): LiveAlgorithm | null {
    const { card, runs } = this.data
    if (card === undefined) return null
    const algorithm = new LiveAlgorithm(this.part('.fig-algo'), card, Object.values(runs), this.panel)
    this.body.before(algorithm.pinned)
    algorithm.pinned.onkeydown = (event) => this.press(event)
    algorithm.show(this.run, this.run.rest)
    return algorithm
  }

  private addTransport(start?: number): Transport {
    const { run } = this
    const story = this.part('.fig-story')
    const transport = new Transport(run, (index, previous) => this.showStep(index, previous), start)
    story.replaceChildren(story.firstElementChild!)
    story.insertAdjacentHTML('beforeend', spacersHtml(run.steps.map((_, index) => storyHtml(run, index))))
    this.part('.fig-steps').before(transport.element)
    return transport
  }

  private narrate(index: number): void {
    this.part('.fig-story > div').innerHTML = storyHtml(this.run, index)
    const steps = this.listedSteps
    for (const [i, step] of steps.entries()) step.ariaCurrent = i === index ? 'step' : null
    const list = steps[index]?.closest('.is-long')
    list?.scrollTo({ top: steps[index]!.offsetTop - list.clientHeight / 3 })
  }

  private showStep(index: number, previous = index): void {
    this.narrate(index)
    this.part('.fig-picture').ariaLabel = pictureWords(this.run, index)
    this.algorithm?.show(this.run, index)
    if (this.draw === null) {
      this.draw = this.mountPicture()
      // The tile diagram animates a step only if it has shown the one before.
      if (index === previous + 1) this.draw(previous)
    }
    this.draw(index)
  }

  private mountPicture(): (index: number) => void {
    const { run } = this
    const root = this.part('.fig-picture')
    if (run.picture !== 'stage' || run.spaceTime || run.steps.length === 0)
      return (index) => {
        root.innerHTML = pictureHtml(run, index)
      }
    const show = mountTileDiagram(root, run.scenes)
    const marks = el('div', 'fig-marks')
    return (index) => {
      show(run.steps[index]!.scene, sceneBefore(run, index))
      marks.innerHTML = marksBelowHtml(run, index)
      root.append(marks)
    }
  }

  /** A table or a text that has the focus scrolls with the arrow keys instead. */
  private press(event: KeyboardEvent): void {
    const isModified = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey
    if (isModified || (event.target as Element).closest('.fig-views')) return
    if (this.transport.press(event.key)) event.preventDefault()
  }

  private showCaption({ caption }: ShownRun): void {
    const { captionElement: shown } = this
    if (shown === null) return
    const number = shown.querySelector(':scope > span')?.outerHTML ?? ''
    const text = caption ?? (shown.matches('div') ? this.data.caption : null)
    shown.innerHTML = text === null ? this.writtenCaption : `${number} ${sentenceHtml(text)}`
  }

  /** Only a caption that depends on the setting has an element of its own. */
  private get captionElement(): Element | null {
    return this.element.querySelector('figcaption > div') ?? this.element.querySelector('figcaption')
  }

  /** Returns a button, and the row of tools that it reveals. */
  private menu(): HTMLElement[] {
    const folds = ['.fig-timeline', '.fig-commands'].map((one) => this.foldButton(one))
    const row = el(
      'div',
      { className: 'fig-menu', hidden: true },
      ...folds,
      this.lecture.tools.querySelector('.lecture-embed'),
    )
    const toggle = button(
      WORDS.more,
      () => toggle.setAttribute('aria-expanded', String(!row.toggleAttribute('hidden'))),
      'fig-more',
    )
    toggle.ariaExpanded = 'false'
    return [toggle, row]
  }

  /** Shows only the current sentence. Most of a notebook's are generated, and would bury the author's text. */
  private foldSteps(): void {
    this.element.classList.add('is-folded')
    this.narrate(this.transport.index)
  }

  private stepsButton(): HTMLElement {
    const toggle = button(
      WORDS.allSteps,
      () => {
        toggle.ariaExpanded = String(!this.element.classList.toggle('is-folded'))
        this.narrate(this.transport.index)
      },
      'fig-steps-button',
    )
    toggle.ariaExpanded = 'false'
    return toggle
  }

  /** Replaces a fold's summary, so that the fold opens below the whole menu. */
  private foldButton(selector: string): HTMLElement {
    const fold = this.part(selector) as HTMLDetailsElement
    const toggle = button(fold.firstElementChild!.textContent!, () => fold.toggleAttribute('open'), '')
    toggle.classList.add(`${selector.slice(1)}-button`)
    toggle.ariaExpanded = String(fold.open)
    fold.ontoggle = () => {
      toggle.ariaExpanded = String(fold.open)
    }
    return toggle
  }
}
