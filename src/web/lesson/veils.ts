/** Lifts the veil from an answer. The stylesheet draws a closed answer as a veil, so lifting it means opening it. */

const QUESTIONS = 'section.predict:not([id]), section.challenge'
/** A question has been passed once it ends in this top share of the window, so that its answer appears in full view. */
const PASSED = 0.15

/** Returns the fold that hides what follows a prediction or a challenge, if anything does. */
function answerTo(question: Element): HTMLDetailsElement | null {
  const flow = [...document.querySelectorAll(`${QUESTIONS}, details.answer`)]
  const next = flow[flow.indexOf(question) + 1]
  return next instanceof HTMLDetailsElement ? next : null
}

export function liftVeil(question: Element): void {
  const answer = answerTo(question)
  if (answer === null) return
  answer.open = true
  answer.classList.add('is-answered')
}

/** Scrolling records nothing, and a reader who goes back above a question finds its answer veiled again. */
export function liftVeilsOnScroll(): void {
  for (const question of document.querySelectorAll(QUESTIONS)) {
    const answer = answerTo(question)
    if (answer === null) continue
    let isPassed = false
    const update = (): void => {
      if (answer.matches('.is-answered') || question.closest('details:not([open], .answer)')) return
      const { top, bottom, height } = question.getBoundingClientRect()
      // A figure in full screen hides the rest of the page.
      if (height === 0) return
      if (!answer.open && bottom < PASSED * innerHeight) answer.open = isPassed = true
      else if (isPassed && top > innerHeight) answer.open = isPassed = false
    }
    addEventListener('scroll', update)
    update()
    // The button disappears, and would take the focus with it.
    answer.querySelector('summary')!.onclick = () => {
      answer.tabIndex = -1
      answer.focus({ preventScroll: true })
    }
  }
}
