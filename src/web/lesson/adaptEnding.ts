/** Adapts a lesson's ending to the path that the reader follows. The crash course has its own, in `page/plan.ts`. */
import { t } from '../../core/base/text/language.ts'
import { followedPath } from '../page/followedPath.ts'

export function adaptEnding(): void {
  const path = followedPath()
  const ending = document.querySelector('main > nav.next')
  if (path === null || ending === null) return
  const questions = document.querySelector<HTMLDetailsElement>('details.interview')
  if (questions !== null && path.id === 'interview') {
    questions.open = true
    ending.before(questions)
  }
  const at = path.lessons.findIndex(({ page }) => location.pathname.endsWith(`/${page}`))
  if (at < 0) return
  const neighbors = [
    ['next', path.lessons[at + 1], t('Next: {lesson}')],
    ['prev', path.lessons[at - 1], t('Previous: {lesson}')],
  ] as const
  for (const [rel, lesson, words] of neighbors) {
    const link = ending.querySelector(`[rel=${rel}]`)
    if (link && lesson)
      Object.assign(link, { href: lesson.page, text: words.replace('{lesson}', () => lesson.title) })
  }
}
