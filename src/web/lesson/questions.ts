/** Turns the folds of a prediction or a claim into buttons. The answers are read from the page. */
import { t } from '../../core/base/text/language.ts'
import { JUDGMENTS, type Judgment, judgmentFor } from '../../lessons/run/judgments.ts'
import { button, el } from '../page/element.ts'
import type { LessonRecord } from './lessonRecord.ts'
import { liftVeil } from './veils.ts'
import { WORDS } from './words.ts'

export function askPrediction(section: HTMLElement, id: string, record: LessonRecord): void {
  // Answers are stored by their written position, which a shuffled option carries.
  const items = [...section.querySelectorAll<HTMLElement>(':scope > ol:last-of-type > li')].sort(
    (a, b) => Number(a.dataset['option'] ?? 0) - Number(b.dataset['option'] ?? 0),
  )
  const options = items.map((item, i) => {
    const reason = item.querySelector<HTMLElement>('details > p')!
    const choice = button('', () => choose(i), 'option')
    choice.append(el('span', {}, ...item.querySelector('summary')!.childNodes))
    item.replaceChildren(choice, reason)
    reason.hidden = true
    return { item, choice, reason, isRight: reason.querySelector('b')!.className === 'good' }
  })
  const list = options[0]!.item.parentElement!
  list.className = 'options'
  // The feedback on any option then has the whole working, which the right one would only repeat.
  const isWorked = list.hasAttribute('data-worked')
  // Its mere presence could tell that some answer is yes.
  const proof = section.querySelector<HTMLDetailsElement>(':scope > .proof')
  proof?.remove()
  /** Only the first answer counts. Later clicks show why the other options are wrong. */
  function choose(index: number): void {
    list.ariaLive = 'polite'
    if (!list.classList.contains('is-answered')) {
      reveal(index)
      void record.finish(id, ({ chosen }) => ({ chosen: { ...chosen, [id]: index } }))
    }
    options[index]!.reason.hidden = false
  }
  function reveal(index: number): void {
    list.classList.add('is-answered')
    for (const [i, { item, choice, reason, isRight }] of options.entries()) {
      choice.ariaPressed = String(i === index)
      reason.hidden = i !== index && (!isRight || isWorked)
      item.className = isRight ? 'is-right' : i === index ? 'is-wrong' : ''
    }
    if (proof !== null) list.after(Object.assign(proof, { open: !options[index]!.isRight }))
    liftVeil(section)
  }
  const earlier = record.progress.chosen[id]
  if (earlier !== undefined && earlier < options.length) reveal(earlier)
}

export function askClaim(section: HTMLElement, id: string, record: LessonRecord): void {
  const fold = section.querySelector<HTMLDetailsElement>(':scope > details')
  const right = judgmentFor(fold?.querySelector('b')?.className)
  if (fold === null || right === undefined) return
  const feedback = el('p', { className: 'feedback', role: 'status' })
  const choices = JUDGMENTS.map((judgment) => {
    const choice = button(t(judgment.text), () => {
      if (fold.classList.contains('is-answered')) return
      reveal(judgment)
      void record.finish(id, ({ judged }) => ({ judged: { ...judged, [id]: judgment.id } }))
    })
    return { judgment, choice }
  })
  const group = el('div', { className: 'choices', role: 'group', ariaLabel: WORDS.judge })
  group.append(...choices.map(({ choice }) => choice))
  fold.before(group, feedback)
  const reveal = (given: Judgment): void => {
    for (const { judgment, choice } of choices) {
      choice.ariaPressed = String(judgment === given)
      choice.ariaDisabled = 'true'
      if (judgment === right) choice.classList.add('is-right')
      else if (judgment === given) choice.classList.add('is-wrong')
    }
    feedback.replaceChildren(grade(given === right), ' ', WORDS.yourVerdict(t(given.text)))
    fold.open = true
    fold.classList.add('is-answered')
  }
  const earlier = judgmentFor(record.progress.judged?.[id])
  if (earlier !== undefined) reveal(earlier)
}

/** If a question is in an optional part, lets review ask it once the reader has opened that part. */
export function recordWhenOpened(section: HTMLElement, id: string, record: LessonRecord): void {
  const part = section.closest<HTMLDetailsElement>('details:not(.answer, .interview)')
  const recordIfOpen = (): void => {
    if (part?.open) void record.open(id)
  }
  part?.addEventListener('toggle', recordIfOpen)
  recordIfOpen()
}

function grade(isRight: boolean): HTMLElement {
  return el('b', { className: isRight ? 'good' : 'bad' }, WORDS.grade(isRight))
}
