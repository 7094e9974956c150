/** Lights the card of an exported figure, step by step, and puts the figure's switches on its lines. */
import { sum } from '../../core/base/collections.ts'
import {
  blocksAt,
  type FigureAlgorithm,
  type LitRun,
  namedText,
  type ShownLine,
} from '../../core/draw/algorithm/algorithmAtStep.ts'
import { litSentence } from '../../core/draw/algorithm/algorithmWords.ts'
import { blockClass, lineClass, nodesHtml, textHtml } from '../../teaching/figure/algorithmHtml.ts'
import { button, el } from '../page/element.ts'
import type { ControlPanel } from './controlPanel.ts'
import { WORDS } from './words.ts'

/** More empty pixels than this below a card look like a gap. */
const MAX_SPARE = 70

/** The elements are updated in place, so that a switch keeps the focus. */
export class LiveAlgorithm {
  private readonly toggle = button(WORDS.wholeAlgorithm, () => this.toggleWhole(), '')
  /** Repeats the lines that have switches, above the verdict. */
  readonly pinned = el('div', 'algo algo-pinned')
  private readonly said = el('p', { className: 'algo-said', ariaLive: 'polite' })
  private readonly blocks: readonly HTMLElement[]
  /** By the id of the line. */
  private readonly rows: readonly HTMLElement[]
  private readonly copies = new Map<number, HTMLElement>()
  /** The blocks that any setting uses stay open, so that a switch doesn't move when it is pressed. */
  private readonly isUsed: readonly boolean[]

  constructor(
    private readonly element: HTMLElement,
    private readonly card: FigureAlgorithm,
    runs: readonly LitRun[],
    panel: ControlPanel,
  ) {
    this.blocks = [...element.querySelectorAll<HTMLElement>('.algo-block')]
    this.rows = [...element.querySelectorAll<HTMLElement>('.algo-line')]
    const settings = runs.map((run) => blocksAt(card, run, 0))
    this.isUsed = this.blocks.map((_, i) => settings.some((blocks) => blocks[i]!.isUsed))
    for (const line of settings[0]!.flatMap(({ lines }) => lines)) this.addSwitch(line, panel)
    this.toggle.ariaExpanded = 'false'
    element.firstElementChild!.append(this.toggle)
    element.after(this.said)
    new ResizeObserver(() => this.fit()).observe(element)
    element.onscroll = () => this.hideClipped()
  }

  show(run: LitRun, index: number): void {
    const blocks = blocksAt(this.card, run, index)
    this.element.hidden = run.algorithm === undefined || !this.isUsed.includes(true)
    for (const [i, block] of blocks.entries()) {
      this.blocks[i]!.className = blockClass({ ...block, isUsed: block.isUsed || this.isUsed[i]! })
      for (const line of block.lines) {
        update(this.rows[line.id]!, line)
        const copy = this.copies.get(line.id)
        if (copy !== undefined) update(copy, { ...line, nodes: [], isSkipped: false })
      }
    }
    this.said.textContent = litSentence(blocks)
    this.fit()
  }

  private addSwitch(line: ShownLine, panel: ControlPanel): void {
    if (line.control === null) return
    const row = this.rows[line.id]!
    const copy = this.pinned.appendChild(row.cloneNode(true) as HTMLElement)
    this.copies.set(line.id, copy)
    const input = copy.appendChild(panel.switchFor(line.control))
    input.ariaLabel = namedText(line).replaceAll('`', '')
    for (const place of [row, copy])
      place.onclick = ({ target }) => {
        if (target !== input && input.offsetParent !== null) input.click()
      }
  }

  private toggleWhole(): void {
    this.toggle.ariaExpanded = String(this.element.classList.toggle('is-whole'))
    this.fit()
  }

  private fit(): void {
    const { element } = this
    const body = element.parentElement!
    element.classList.remove('is-tight', 'is-roomy', 'is-unfolded')
    for (const row of this.rows) row.hidden = false
    const isBeside = element.offsetWidth < body.clientWidth - 1 && element.closest('.is-lecture') === null
    if (isBeside) this.fillColumn()
    else this.fillWindow()
    this.hideClipped()
  }

  /** Beside a tall picture, the card unfolds. */
  private fillColumn(): void {
    const { element } = this
    const room = (): number => element.clientHeight - element.firstElementChild!.clientHeight
    const spare = (): number => room() - sum(this.blocks.map(({ offsetHeight }) => offsetHeight))
    element.classList.toggle('is-unfolded', spare() > MAX_SPARE)
    const lit = this.rows.filter((row) => row.matches('.is-lit') && row.offsetParent !== null)
    const between = this.rows.slice(this.rows.indexOf(lit[0]!), this.rows.indexOf(lit.at(-1)!))
    // If the lit lines are too far apart, as many of those between them fold as it takes.
    for (const row of between.filter((one) => !one.matches('.is-lit, .is-rule')).reverse())
      row.hidden = heightOf(lit) > room()
    this.follow()
  }

  /** A window that would be mostly empty also shows the blocks after the step's own. */
  private fillWindow(): void {
    const { element } = this
    const shown = this.blocks.filter(({ offsetParent }) => offsetParent !== null)
    const title = element.firstElementChild!.clientHeight
    const room = element.clientHeight - title
    const used = sum(shown.map(({ offsetHeight }) => offsetHeight))
    if (used < 0.4 * room && element.closest('.is-lecture') === null) {
      element.classList.add('is-roomy')
      element.scrollTop = (shown[0]?.offsetTop ?? 0) - title
    } else this.follow()
  }

  /** Hides the lines that an edge of the window would cut through. */
  private hideClipped(): void {
    const { scrollTop, clientHeight, firstElementChild } = this.element
    const edges = [scrollTop + firstElementChild!.clientHeight, scrollTop + clientHeight]
    const clipped = this.rows.filter(({ offsetTop: top, offsetHeight: height }) =>
      edges.some((edge) => top + 3 < edge && edge < top + height - 3),
    )
    for (const row of this.rows) row.classList.toggle('is-clipped', clipped.includes(row))
  }

  /** Scrolls as little as shows all the lit lines. If they don't fit, it shows the one that decides. */
  private follow(): void {
    const { element } = this
    const lit = [...element.querySelectorAll<HTMLElement>('.is-lit')].filter(
      (one) => one.offsetParent !== null,
    )
    if (lit.length === 0) return
    const title = element.firstElementChild!.clientHeight
    element.classList.toggle('is-tight', heightOf(lit) > element.clientHeight - title)
    const toTop = ({ offsetTop }: HTMLElement): number => offsetTop - title
    const toBottom = (one: HTMLElement): number => one.offsetTop + one.offsetHeight + 8 - element.clientHeight
    const [least, most] = [toBottom(lit.at(-1)!), toTop(lit[0]!)]
    const line = lit.find((one) => one.matches('.is-deciding')) ?? lit[0]!
    element.scrollTop =
      least <= most
        ? Math.min(most, Math.max(least, element.scrollTop))
        : Math.max(toTop(line.parentElement!), toBottom(line))
  }
}

function heightOf(rows: readonly HTMLElement[]): number {
  return rows.at(-1)!.offsetTop + rows.at(-1)!.offsetHeight + 8 - rows[0]!.offsetTop
}

function update(row: HTMLElement, line: ShownLine): void {
  row.className = lineClass(line)
  row.querySelector('.algo-text')!.innerHTML = textHtml(line)
  row.querySelector('.algo-who')!.innerHTML = nodesHtml(line)
}
