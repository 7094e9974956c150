/** Lets the reader choose each move of a check: which request goes next, or which fault strikes. */
import type { ReplayPath } from '../../core/base/app/appResult.ts'
import { cutPath, type NamedMove, type Playback } from '../../core/base/app/playback.ts'
import { say } from '../../core/base/text/language.ts'
import { joined } from '../../core/base/text/localizableText.ts'
import { describePlayback } from '../../teaching/figure/app/describeBlock.ts'
import { button, el, fill } from '../page/element.ts'
import { RunView } from './runView.ts'
import { APP_WORDS } from './words.ts'

const OUTCOME_MARKS = { ended: '✓', violated: '✗', error: '✗' }

export class HandPlay {
  readonly element = el('div', 'app-hand')
  private readonly run = el('div')
  private readonly choices = el('div', 'app-choices')
  /** It outlives the views of the runs, because a screen reader announces only changes to a region that it knows. */
  private readonly announcement = el('p', { className: 'aloud', role: 'status' })

  /** `go` must answer with a call of `show`. */
  constructor(
    private readonly check: string,
    private readonly code: HTMLElement,
    private readonly go: (trail: ReplayPath) => void,
  ) {
    this.element.append(this.run, this.choices, this.announcement)
  }

  /** Moves the focus to the first choice, because the pressed button is gone. */
  show(playback: Playback): void {
    const { frames, outcome, moves, faults, faultsLeft } = playback
    const view = new RunView(describePlayback(playback), this.code, APP_WORDS.byHand(this.check))
    view.show(frames.length - 1)
    fill(this.run, view.race, view.state)

    const verdict = outcome.kind === 'open' ? null : `${OUTCOME_MARKS[outcome.kind]} ${say(outcome.text)}`
    const undo = (): void => this.go(cutPath(playback, frames.length - 2))
    const startOver = (): void => this.go(cutPath(playback, 0))
    fill(
      this.choices,
      verdict !== null && el('p', { className: `app-outcome is-${outcome.kind}`, tabIndex: -1 }, verdict),
      this.offer(APP_WORDS.whatNext, [moves], 'app-move'),
      this.offer(
        APP_WORDS.injectFault(say(joined(faultsLeft))),
        faults.map((group) => group.moves),
        'app-move is-fault',
      ),
      frames.length > 1 &&
        el(
          'div',
          'tools',
          button(APP_WORDS.undo, undo, 'tool'),
          button(APP_WORDS.startOver, startOver, 'tool'),
        ),
    )
    const latest = frames.at(-1)
    fill(this.announcement, latest && [latest.caption, ...latest.waits].map(say).join('; '))
    this.choices.querySelector<HTMLElement>('.app-outcome, button')?.focus()
  }

  private offer(title: string, groups: readonly (readonly NamedMove[])[], look: string): HTMLElement | null {
    if (groups.flat().length === 0) return null
    const toButton = ({ text, note, trail }: NamedMove): HTMLElement => {
      const choice = button(say(text), () => this.go(trail), look)
      if (note !== null) choice.append(' ', el('small', {}, say(note)))
      return choice
    }
    return el(
      'div',
      { role: 'group', ariaLabel: title },
      el('p', { className: 'app-heading', ariaHidden: 'true' }, title),
      ...groups.map((moves) => el('div', 'app-moves', ...moves.map(toButton))),
    )
  }
}
