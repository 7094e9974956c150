/** The board of a puzzle in a page: the cluster with its moves, what the last one did, and the learner's tools. */
import { messageOf } from '../../core/base/errors.ts'
import { t } from '../../core/base/text/language.ts'
import { followSolution } from '../../lessons/run/puzzle/followSolution.ts'
import type { PuzzlePosition } from '../../lessons/run/puzzle/puzzle.ts'
import { solvedWords, verdictWords } from '../../lessons/run/puzzle/solvedWords.ts'
import { SPACE_TIME_WIDTHS } from '../../teaching/html/figure/spaceTimeHtml.ts'
import { type Survey, surveyScenes } from '../../teaching/html/figure/tileDiagram/survey.ts'
import { Lecture } from '../lecture/lecture.ts'
import { outputOf } from '../lesson/outputOf.ts'
import { button, el, fill } from '../page/element.ts'
import { diagramHtml } from './diagramHtml.ts'
import { stations, tileWidth } from './stations.ts'
import { WORDS } from './words.ts'
import './puzzle.css'

export interface PuzzleHost {
  /** Plays commands from the opening position. The host saves the moves, and notices a solution. */
  play(lines: readonly string[]): Promise<PuzzlePosition>
  /** The query of the address that embeds the puzzle. */
  readonly address: string
  /** The task in one sentence, which stays in sight. */
  readonly goal?: string | undefined
  /** Sanitized HTML, the gentlest first. */
  readonly hints: readonly string[]
  /** Offered after the last hint, unless it is empty. `play` gets this very array. */
  readonly solution: readonly string[]
  /** Returns the address of a solution. */
  readonly linkTo?: ((position: PuzzlePosition) => string) | undefined
  watch?(position: PuzzlePosition): Promise<void>
}

export class PuzzleView {
  readonly element = el('div', 'puzzle')
  readonly lecture = new Lecture(
    { element: this.element, address: () => this.host.address },
    {
      rewind: () => void this.play([]),
      step: (by) => this.step(by),
    },
  )
  private position: PuzzlePosition | null = null
  private survey: Survey | undefined
  /** A tap during a move would belong to the previous position, so it is ignored. */
  private isBusy = false
  private readonly cluster = el('div', { className: 'pz-cluster', tabIndex: -1 })
  /** The status and the list of steps say the same in words. */
  private readonly diagram = el('div', { className: 'sd', ariaHidden: 'true' })
  private readonly status = el('div', { className: 'pz-status', role: 'status' }, t('Loading…'))
  private readonly below = el('div', { className: 'pz-below', hidden: true, ariaHidden: 'true' }, WORDS.below)
  /** Watches the lowest move. Its root reaches far above the screen, so only a move below is outside. */
  private readonly lowest = new IntersectionObserver(
    (entries) => {
      this.below.hidden = entries.at(-1)!.intersectionRatio > 0.7
    },
    { root: document, rootMargin: '100000px 0px 0px', threshold: 0.7 },
  )
  private readonly tools = el('div', 'pz-tools')
  private readonly hints = el('ol', { className: 'pz-hints', ariaLive: 'polite' })
  private readonly sharing = el('div', { className: 'pz-sharing', ariaLive: 'polite' })
  private readonly story = el('ol')
  private readonly script = el('pre')
  private readonly reply = el('div', { ariaLive: 'polite' })

  constructor(private readonly host: PuzzleHost) {
    const fold = (title: string, ...content: HTMLElement[]): HTMLElement =>
      el('details', 'pz-fold', el('summary', {}, title), ...content)
    this.element.append(
      el(
        'div',
        'pz-game',
        el('div', 'pz-head', host.goal !== undefined && el('b', {}, host.goal), this.status),
        el('div', 'pz-board', this.diagram, this.cluster, this.below),
        el('div', 'pz-bar', this.hints, this.tools, this.sharing, this.lecture.tools),
      ),
      fold(WORDS.story, this.story),
      fold(WORDS.commands, this.script, this.prompt(), this.reply),
    )
  }

  /** Shows the position after `lines`. Call it once the element is in the page. */
  async play(lines: readonly string[]): Promise<void> {
    if (this.isBusy) return
    this.isBusy = true
    this.element.ariaBusy = 'true'
    try {
      this.show(await this.host.play(lines))
    } catch (error) {
      fill(this.status, el('p', 'bad', messageOf(error)))
    } finally {
      this.isBusy = false
      this.element.ariaBusy = 'false'
    }
  }

  /** A step forward follows the solution, and a step back undoes any move. */
  private step(by: 1 | -1): void {
    if (this.position === null) return
    const lines =
      by < 0 ? this.position.moves.slice(0, -1) : followSolution(this.position, this.host.solution)
    if (typeof lines === 'string') fill(this.sharing, lines)
    else void this.play(lines)
  }

  private show(position: PuzzlePosition): void {
    const { moves, story, done, says, scene, before } = position
    const hadFocus = this.cluster.contains(document.activeElement)
    const hasJustWon = done && this.position?.done === false
    const heights = [...this.cluster.children].map((station) => station.clientHeight)
    const isPlaying = !done && moves.length > 0
    this.status.style.minHeight = isPlaying ? `${this.status.clientHeight}px` : ''
    this.position = position
    this.survey = surveyScenes([before, scene], this.survey)
    this.element.classList.toggle('is-solved', done)
    this.element.classList.toggle('is-revealed', position.isRevealed === true)
    const tile = this.showDiagram(position)
    fill(this.cluster, ...stations(position, this.survey, tile, (line) => this.play([...moves, line])))
    // Nothing shrinks during a game, so that the next tap finds things where they were.
    if (isPlaying && heights.length === this.cluster.children.length)
      for (const [i, station] of [...this.cluster.children].entries())
        (station as HTMLElement).style.minHeight = `${heights[i]}px`
    const offers = [...this.cluster.querySelectorAll<HTMLElement>('.pz-offer')]
    const [lowest] = offers.sort((a, b) => b.offsetTop - a.offsetTop)
    this.lowest.disconnect()
    if (lowest === undefined || done) this.below.hidden = true
    else this.lowest.observe(lowest)
    fill(
      this.status,
      el('p', {}, story.at(-1) ?? WORDS.instructions),
      (done || says !== '') &&
        el('p', 'pz-verdict', done && el('b', {}, `${solvedWords(position)} `), verdictWords(position)),
    )
    fill(this.story, ...story.map((sentence) => el('li', {}, sentence)))
    fill(this.reply, ...outputOf(position.output, position.problem, WORDS.commands))
    fill(this.sharing)
    this.script.textContent = moves.join('\n')
    this.showTools(position)
    if (hadFocus) this.cluster.focus({ preventScroll: true })
    if (hasJustWon) this.element.scrollIntoView({ block: 'start' })
  }

  /** Returns the width of a tile. */
  private showDiagram(position: PuzzlePosition): number {
    const lanes = position.diagram?.lanes.length ?? 0
    this.element.classList.toggle('has-diagram', lanes > 0)
    this.element.style.setProperty('--lanes', String(lanes))
    const width = this.diagram.clientWidth || SPACE_TIME_WIDTHS.narrow
    this.diagram.innerHTML = diagramHtml(position, width)
    const tile = tileWidth(width, lanes)
    this.element.style.setProperty('--tile', `${tile}px`)
    return tile
  }

  private showTools(position: PuzzlePosition): void {
    const { moves, done, score } = position
    const { hints, solution, linkTo, watch } = this.host
    const focused = [...this.tools.children].indexOf(document.activeElement!)
    const hint = hints[this.hints.children.length]
    const back = (text: string, to: readonly string[]): HTMLElement =>
      Object.assign(
        button(text, () => this.play(to)),
        { ariaDisabled: String(moves.length === 0) },
      )
    const giveHint = (): void => {
      this.hints.append(el('li', { innerHTML: hint! }))
      this.showTools(position)
    }
    const report = (error: unknown): void => fill(this.sharing, messageOf(error))
    fill(
      this.tools,
      el('span', {}, score, done && position.par !== null && el('small', {}, WORDS.par)),
      back(WORDS.undo, moves.slice(0, -1)),
      back(WORDS.startOver, []),
      !done && hint !== undefined && button(WORDS.hint, giveHint),
      !done &&
        hint === undefined &&
        solution.length > 0 &&
        button(WORDS.showSolution, () => this.play(solution)),
      done && watch && button(WORDS.watch, () => watch(position).catch(report), 'button primary'),
      done && linkTo && button(WORDS.share, () => this.share(linkTo(position))),
    )
    this.tools.querySelectorAll('button')[focused - 1]?.focus({ preventScroll: true })
  }

  /** The link stays selected in a field, because a page from disk may not use the clipboard. */
  private async share(link: string): Promise<void> {
    const field = el('input', { value: link, readOnly: true, ariaLabel: WORDS.link })
    fill(this.sharing, field)
    field.select()
    await navigator.clipboard?.writeText(link).then(
      () => this.sharing.append(WORDS.copied),
      () => {},
    )
  }

  private prompt(): HTMLElement {
    const input = el('input', { ariaLabel: WORDS.command, placeholder: WORDS.command, autocapitalize: 'off' })
    input.spellcheck = false
    const form = el('form', {}, input, el('button', 'button', WORDS.execute))
    form.onsubmit = async (event) => {
      event.preventDefault()
      const line = input.value.trim()
      const hint = this.host.hints[this.hints.children.length]
      if (line === 'hint' && hint !== undefined) this.hints.append(el('li', { innerHTML: hint }))
      else if (line === 'solution') await this.play(this.host.solution)
      else if (line !== 'hint')
        await this.play(line === 'reset' ? [] : [...(this.position?.moves ?? []), line])
      if (this.position?.problem === null) input.value = ''
    }
    return form
  }
}
