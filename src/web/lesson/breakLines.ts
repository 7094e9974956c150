/** Makes the links on a card open their run on top of it, so that the reader keeps their place. */
import type { LiveFigure } from '../figure/liveFigure.ts'
import { el } from '../page/element.ts'
import type { LessonFigures } from './lessonFigures.ts'
import { openDialog } from './openDialog.ts'
import { WORDS } from './words.ts'

/** `places` has the element of each prediction, by its id. */
export function breakLines(figures: LessonFigures, places: ReadonlyMap<string, HTMLElement>): void {
  for (const link of document.querySelectorAll<HTMLAnchorElement>('.algo-whole a[data-setting]')) {
    const question = places.get(link.dataset['question']!)
    const isLocked = (): boolean => question?.querySelector('.is-answered') === null
    const usual = link.textContent
    const update = (): void => {
      link.textContent = isLocked() ? WORDS.predictFirst : usual
      link.classList.toggle('is-locked', isLocked())
    }
    update()
    question?.addEventListener('click', update)
    link.onclick = async (event) => {
      event.preventDefault()
      if (isLocked()) return showQuestion(question!)
      if (link.ariaBusy) return
      link.ariaBusy = 'true'
      const figure = await figures.load(document.getElementById(link.getAttribute('href')!.slice(1)))
      link.ariaBusy = null
      if (figure === undefined) location.assign(link.href)
      else openAtCard(figure, link)
    }
  }
}

/** A question may itself be folded into the answer to an earlier one, which then comes first. */
function showQuestion(question: HTMLElement): void {
  let target = question
  for (let fold = question.closest('details'); fold; fold = fold.parentElement!.closest('details'))
    if (!fold.open) target = fold
  target.scrollIntoView({ block: 'center' })
  target.querySelector<HTMLElement>('summary, button')?.focus({ preventScroll: true })
}

/** Borrows the figure from its place on the page, plays it, and gives it back as it was. */
function openAtCard(figure: LiveFigure, link: HTMLElement): void {
  const { element } = figure
  const gap = el('div', 'fig-gap')
  gap.style.height = `${element.offsetHeight}px`
  const body = openDialog(link.title, () => {
    gap.replaceWith(element)
    leave()
    link.focus({ preventScroll: true })
  })
  element.replaceWith(gap)
  body.append(element)
  const leave = figure.visit(link.dataset['setting']!.split(' ').filter(Boolean))
  figure.play()
  figure.body.focus({ preventScroll: true })
}
