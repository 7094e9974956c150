/** Shows how far the learner has come on the course map, whose finished links are already marked. */
import { ownValue } from '../../core/base/ownValue.ts'
import type { Progress } from '../../learner/workspace/progress.ts'
import { el, fill } from './element.ts'
import { WORDS } from './words.ts'

/** Returns the lesson or exercise that a link opens. The id of any other page is empty. */
export function pageOf(link: Element): { readonly isExercise: boolean; readonly id: string } {
  const [, prefix, id = ''] = /^(exercise|\d+)-(.+)\.html(?:\?plan)?$/.exec(link.getAttribute('href')!) ?? []
  return { isExercise: prefix === 'exercise', id }
}

const isDone = (link: Element): boolean => link.hasAttribute('data-done')

export function showProgress(map: HTMLElement, progress: Progress): void {
  const all = (selector: string, within: Element = map): Element[] => [...within.querySelectorAll(selector)]
  const [lessons, stages] = [all('.lesson'), all('.project li a')]
  const exercises = all('.task:not(.case)').filter((task) =>
    stages.every((one) => pageOf(one).id !== pageOf(task).id),
  )
  const next = nextLesson(lessons, progress)
  for (const link of lessons) link.classList.toggle('next', link === next)
  for (const unit of all('.unit')) {
    const own = all('.lesson', unit)
    fill(unit.querySelector('.count')!, WORDS.share(own.filter(isDone).length, own.length))
  }
  const card = map.querySelector('.start')
  if (card === null || Object.keys({ ...progress.lessons, ...progress.exercises }).length === 0) return
  const counts = (
    [
      [lessons, WORDS.lessonsDone],
      [exercises, WORDS.exercisesDone],
      [stages, WORDS.stagesDone],
    ] as const
  ).flatMap(([links, words]) => (links.length === 0 ? [] : words(links.filter(isDone).length, links.length)))
  const ticks = lessons.map((link) => el('i', link === next ? 'next' : isDone(link) ? 'done' : ''))
  const target = next ?? [...stages, ...exercises].find((link) => !isDone(link))
  const linkTo = (link: Element, className: string, text: string): HTMLElement =>
    el('a', { className, href: link.getAttribute('href')! }, text)
  if (target)
    document
      .getElementById('first-step')
      ?.replaceWith(Object.assign(linkTo(target, 'button primary', WORDS.resume), { id: 'first-step' }))
  fill(
    card,
    el('p', 'facts', next?.closest('.unit')?.querySelector('h3')?.textContent ?? WORDS.allRead),
    el('p', 'title', target ? (target.querySelector('span') ?? target).textContent : WORDS.allDone),
    el('div', 'ticks', ...ticks),
    el('p', 'facts', counts.join(' · ')),
    el(
      'p',
      'go',
      target && linkTo(target, 'button primary', WORDS.resume),
      target !== lessons[0] && linkTo(lessons[0]!, 'button', WORDS.restart),
    ),
  )
}

/** Returns the first unfinished lesson, counting from the one that the learner worked on last. */
function nextLesson(links: readonly Element[], { last, lessons }: Progress): Element | undefined {
  const ids = links.map((link) => pageOf(link).id)
  const latest = last?.kind === 'lesson' ? ids.indexOf(last.id) : -1
  const from = latest >= 0 ? latest : ids.findLastIndex((id) => ownValue(lessons, id) !== undefined)
  return [...links.slice(Math.max(0, from)), ...links].find((link) => !isDone(link))
}

/** On a phone, only the current unit starts open. Going back to the page restores the units and the position. */
export function foldUnits(map: HTMLElement): void {
  const units = [...map.querySelectorAll<HTMLDetailsElement>('.unit')]
  const left: { readonly open: readonly boolean[]; readonly top: number } | undefined = history.state?.map
  const isNarrow = matchMedia('(width<=44rem)').matches
  for (const [i, unit] of units.entries())
    unit.open = left?.open[i] ?? (!isNarrow || unit.querySelector('.next') !== null)
  map.classList.add('is-live')
  if (left !== undefined) scrollTo({ top: left.top })
  const save = (): void =>
    history.replaceState({ map: { open: units.map(({ open }) => open), top: scrollY } }, '')
  addEventListener('click', ({ target }) => (target as Element).closest('a') && save())
}
