/** Marks the links to finished lessons and passed exercises, in the sidebar, the lists and the course map. */
import { ownValue } from '../../core/base/ownValue.ts'
import type { Progress } from '../../learner/workspace/progress.ts'
import { CourseStorage } from '../storage/courseStorage.ts'
import { watchPathLists } from './followedPath.ts'
import { foldUnits, pageOf, showProgress } from './mapProgress.ts'
import { WORDS } from './words.ts'

export async function mount(sidebar: HTMLElement): Promise<void> {
  const storage = new CourseStorage(sidebar.dataset['course'] ?? null, () => {})
  const map = document.getElementById('course-map')
  const stages = sidebar.dataset['stages']?.split(' ') ?? []
  const mark = async (): Promise<void> => {
    const progress = await storage.progress()
    markLinks(progress, stages)
    if (map !== null) showProgress(map, progress)
  }
  watchPathLists()
  storage.onChange(mark)
  // The Back button may restore the page as it was.
  addEventListener('pageshow', ({ persisted }) => persisted && void mark())
  addEventListener('pagehide', () => sidebar.matches(':popover-open') && sidebar.hidePopover())
  await mark()
  if (map !== null) foldUnits(map)
}

/** `stages` has the ids of the project's stages in order. A pass also counts for the earlier ones. */
function markLinks({ lessons, exercises, incidents = {} }: Progress, stages: readonly string[]): void {
  const hasPassed = (id: string): boolean => ownValue(exercises, id)?.passed === true
  const covered = stages.slice(0, stages.findLastIndex(hasPassed) + 1)
  const links = '#site-menu a, .map li > a, .route li a, .stages h2 a, .exercise-list a'
  for (const link of document.querySelectorAll<HTMLElement>(links)) {
    const { isExercise, id } = pageOf(link)
    const isDone = isExercise ? hasPassed(id) || covered.includes(id) : ownValue(lessons, id)?.finished
    const [, incident = ''] = /^incident-(.+)\.html$/.exec(link.getAttribute('href')!) ?? []
    if (isDone === true || ownValue(incidents, incident)?.solved) link.dataset['done'] = WORDS.done
  }
  for (const score of document.querySelectorAll<HTMLElement>('[data-score]')) {
    const { held = 0, checks = 0 } = ownValue(exercises, score.dataset['score']!) ?? {}
    score.textContent = checks === 0 ? '' : WORDS.checksPassed(held, checks)
  }
}
