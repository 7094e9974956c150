/** Plays the checks of a `ts app` block, one at a time. Nothing here loads anything. */
import type { ReplayPath } from '../../core/base/app/appResult.ts'
import type { ShownBlock, ShownPlayback } from '../../teaching/figure/app/shownBlock.ts'
import { Transport } from '../figure/transport.ts'
import { button, el, fill } from '../page/element.ts'
import { RunView } from './runView.ts'
import { APP_WORDS } from './words.ts'

export class AppFigure {
  readonly element = el('div', { className: 'fig-run', tabIndex: -1 })
  /** Called whenever the figure shows another check. */
  onCheck = (): void => {}
  private readonly picker = el('span', 'fig-picker')
  private readonly verdict = el('div', { className: 'fig-views', ariaLive: 'polite' })
  private readonly body = el('div')
  private block: ShownBlock = { checks: [], problemHtml: '' }
  private index = 0
  private player: { readonly transport: Transport; readonly view: RunView } | null = null

  constructor(private readonly code: HTMLElement) {
    const choice = el('div', { role: 'group', ariaLabel: APP_WORDS.check }, APP_WORDS.check, this.picker)
    this.element.append(el('div', 'fig-controls', choice), this.verdict, this.body)
    this.element.onkeydown = (event) => this.press(event)
  }

  /** The chosen check and the beginning of its run, where a reader takes over, or null if the check has no run. */
  get position(): { readonly index: number; readonly name: string; readonly trail: ReplayPath } | null {
    const { index } = this
    const check = this.block.checks[index]
    if (!check?.run) return null
    const { name, run } = check
    const path = run.trail.path.slice(0, run.frames[0]?.step)
    return { index, name, trail: { ...run.trail, path } }
  }

  /** Stays with the chosen check, if the block still has one of that name. */
  show(block: ShownBlock): void {
    const chosen = this.block.checks[this.index]?.name
    const { checks } = block
    this.block = block
    fill(this.picker, ...checks.map(({ name }, i) => button(name, () => this.choose(i), '')))
    this.element.querySelector<HTMLElement>('.fig-controls')!.hidden = checks.length < 2
    this.choose(
      Math.max(
        0,
        checks.findIndex(({ name }) => name === chosen),
      ),
    )
  }

  /** Stops playing, and shows the current step again. */
  rest(): void {
    this.player?.transport.pause()
    this.player?.view.show(this.player.transport.index)
  }

  private choose(index: number): void {
    const check = this.block.checks[index]
    this.index = index
    for (const [i, option] of [...this.picker.children].entries()) option.ariaPressed = String(i === index)
    this.verdict.innerHTML = (check?.verdictHtml ?? '') + this.block.problemHtml
    this.player?.transport.pause()
    this.player = null
    this.body.replaceChildren()
    if (check?.run) this.addPlayer(check.run)
    this.onCheck()
  }

  private addPlayer(run: ShownPlayback): void {
    const view = new RunView(run, this.code, run.isExample ? APP_WORDS.example : null)
    const rest = Math.max(0, run.frames.length - 1)
    const steps = run.frames.map(({ caption }) => ({ sentence: caption }))
    const transport = new Transport(
      { steps, rest, fork: null, forkWords: null, violatedAt: run.isViolated ? rest : null },
      (index) => view.show(index),
    )
    view.show(rest)
    this.body.append(view.race, transport.element, view.caption, view.state)
    this.player = { transport, view }
  }

  /** A table that has the focus scrolls with the arrow keys instead. */
  private press(event: KeyboardEvent): void {
    const isModified = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey
    if (isModified || (event.target as Element).closest('.wide, pre')) return
    if (this.player?.transport.press(event.key)) event.preventDefault()
  }
}
