/** Shows the result that the learner's progress has stored for an exercise, until they check it again. */
import { say } from '../../core/base/text/language.ts'
import { type ExerciseProgress, exerciseStatusOf } from '../../learner/workspace/progress.ts'
import type { WebExercise } from '../../teaching/export/index.ts'
import { el } from '../page/element.ts'
import { withCode } from './reportView.ts'
import { WORDS } from './words.ts'

export function earlierResult(progress: ExerciseProgress, exercise: WebExercise): readonly HTMLElement[] {
  const { held, checks, earned, points, failing } = progress
  if (checks === 0) return [el('p', '', WORDS.notChecked)]
  const status = exerciseStatusOf(progress, exercise.edition, true)
  const { next } = exercise
  const passed = exercise.checks.map(({ name }) =>
    el(
      'li',
      '',
      el('span', { className: 'sign passed', role: 'img', ariaLabel: WORDS.verdicts.passed }, '✓'),
      withCode(say(name)),
    ),
  )
  return [
    el('p', status === 'passed' ? 'score good' : 'score', WORDS.score(held, checks, earned, points)),
    el('p', 'facts', status === 'stale' ? WORDS.checksChanged : WORDS.bestSoFar),
    failing !== null && el('p', '', withCode(WORDS.lastFailure(say(failing)))),
    progress.passed &&
      next !== null &&
      el('p', 'actions', el('a', { className: 'button', href: next.href }, WORDS.nextStage(next.title))),
    status === 'passed' && failing === null && held === passed.length && el('ul', 'checks', ...passed),
  ].filter((part) => part !== false)
}
