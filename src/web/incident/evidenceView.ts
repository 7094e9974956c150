/** Shows the suspects and the logs. Selecting a line offers it as an alibi, and its ids as filters. */
import { phrase, sayLabel, t } from '../../core/base/text/language.ts'
import {
  ACCUSATION_RULE,
  ALIBI_RULE,
  type Feedback,
  type Investigation,
  type Item,
} from '../../lessons/incident/investigation.ts'
import { type LogLine, RESTART_LINE } from '../../lessons/incident/mystery.ts'
import { button, el, fill } from '../page/element.ts'

/** Matches ids such as `o292`, `T3` and `lease 1.4`. */
const ID = /\b(?:[a-z]+\d+|(?:token|lease) [\d.]+)/gi
const ALIBI = phrase('An alibi is a line that would be different or missing if that suspect were guilty.')

export function feedbackView({ tone, text }: Feedback): HTMLElement {
  return el('p', `feedback is-${tone}`, text)
}

export function itemView({ name, says }: Item): HTMLElement[] {
  return [el('b', 'name', name), el('span', {}, says)]
}

interface EvidenceView {
  readonly element: HTMLElement
  /** Shows the alibis that another tab has changed. */
  redraw(): void
}

/** `onChange` follows every alibi and the accusation, and resolves once the work is saved. */
export function evidenceView(investigation: Investigation, onChange: () => Promise<void>): EvidenceView {
  const accusation = el('div', { className: 'accusation', role: 'status', tabIndex: -1 })
  const suspects = el('ul', 'suspects')
  const logs = el('div', 'logs')
  const hint = el('div', { role: 'status' })
  const filter = el('input', {
    type: 'search',
    ariaLabel: t('Filter by an id or a word'),
    placeholder: t('Filter by an id or a word'),
    oninput: () => showLogs(),
  })
  const hintButton = button(t('Hint'), () => fill(hint, feedbackView(investigation.hint())))
  /** The one panel of actions, which moves to the selected line. */
  const panel = el('div', 'actions')
  let showChoices = (): void => {}

  const accuse = async (): Promise<void> => {
    investigation.accuse()
    // A reload must not be able to undo a verdict that the learner has seen.
    await onChange()
    showLogs()
    showSuspects()
    accusation.focus()
  }
  const accuseButton = (): HTMLElement[] => {
    const { accusable: name, warning } = investigation
    return name === null
      ? []
      : [el('p', {}, warning), button(t('Accuse {name}', { name }), accuse, 'button primary')]
  }
  const showSuspects = (): void => {
    fill(accusation, ...accuseButton(), ...investigation.verdict.map(feedbackView))
    hintButton.hidden = investigation.phase !== 'clear'
    fill(
      suspects,
      ...investigation.suspects.map((item) =>
        el(
          'li',
          `is-${item.status?.tone ?? 'open'}`,
          ...itemView(item),
          item.status && feedbackView(item.status),
        ),
      ),
    )
  }
  const redraw = (): void => {
    showChoices()
    showSuspects()
  }
  const offer = ({ place, text }: LogLine): void => {
    const reply = el('div', { role: 'status', tabIndex: -1 })
    const choices = el('div', 'choices')
    showChoices = (): void => {
      const choice = (item: Item): HTMLElement => {
        const one = button('', () => cite(item), 'button choice')
        one.ariaPressed = String(investigation.alibis[item.name] === place)
        fill(one, ...itemView(item))
        return one
      }
      const question = el('p', {}, t('Which suspect does this line clear?'))
      const rule = el(
        'p',
        'facts',
        t(Object.keys(investigation.alibis).length === 0 ? ALIBI : ACCUSATION_RULE),
      )
      fill(choices, question, ...investigation.suspects.map(choice), rule, ...accuseButton())
    }
    const cite = async ({ name }: Item): Promise<void> => {
      fill(reply, feedbackView(investigation.toggle(name, place)))
      await onChange()
      fill(hint)
      redraw()
      reply.focus({ preventScroll: true })
    }
    const only = (id: string): HTMLElement =>
      button(t('Only {id}', { id }), () => {
        filter.value = id
        showLogs()
        filter.focus()
      })
    showChoices()
    fill(panel, reply, choices, el('p', 'ids', ...[...new Set(text.match(ID))].map(only)))
  }
  const lineView = (line: LogLine): HTMLElement => {
    const row = button(
      '',
      () => {
        const wasOpen = row.ariaExpanded === 'true'
        logs.querySelector('[aria-expanded=true]')?.setAttribute('aria-expanded', 'false')
        if (wasOpen) return panel.remove()
        row.ariaExpanded = 'true'
        offer(line)
        row.after(panel)
      },
      line.text === RESTART_LINE ? 'line is-restart' : 'line',
    )
    row.ariaExpanded = 'false'
    row.dataset['place'] = line.place
    fill(
      row,
      el('small', {}, `${line.place.split(':')[1]} ${line.time} `),
      el('span', {}, sayLabel(line.text)),
    )
    return row
  }
  const showLogs = (): void => {
    const found = investigation.logs(filter.value).filter(({ lines }) => lines.length > 0)
    fill(
      logs,
      ...found.map(({ node, lines }) => el('div', 'log', el('h3', {}, node), ...lines.map(lineView))),
      found.length === 0 && t('No line contains that.'),
    )
  }
  showSuspects()
  showLogs()
  const element = el(
    'section',
    {},
    el('h2', {}, t('Suspects')),
    el(
      'p',
      {},
      t(
        'Exactly one suspect is guilty, and all other code is correct. Select a log line that clears one of the others.',
      ),
    ),
    el(
      'details',
      {},
      el('summary', {}, t('All the rules')),
      el('p', {}, `${t(ALIBI_RULE)} ${t(ACCUSATION_RULE)}`),
    ),
    suspects,
    el('div', 'tools', filter, hintButton),
    hint,
    logs,
    accusation,
  )
  return { element, redraw }
}
