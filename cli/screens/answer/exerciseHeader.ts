/** The texts in the exercise screen's header: its title, the verdict, and the learner's score. */
import { t } from '../../../src/core/base/text/language.ts'
import type { CheckReport } from '../../../src/exercises/format/exercise.ts'
import { unfinishedSearch } from '../../../src/exercises/format/unfinishedSearch.ts'
import { exerciseStatusOf, failsNewerChecks, NOT_TRIED } from '../../../src/learner/workspace/progress.ts'
import { exerciseNumber } from '../../../src/lessons/format/course/exerciseOrder.ts'
import type { Course, ExerciseSession } from '../../course/course.ts'

export function taskTitle(exercise: ExerciseSession['exercise']): string[] {
  return exercise.stage === undefined
    ? [`${exerciseNumber(exercise)} ${exercise.title}`, t('exercise')]
    : [t('Stage {stage}: {title}', { stage: exercise.stage, title: exercise.title }), t('final project')]
}

export function heldText({ checks, problem }: CheckReport, width: number): string {
  if (problem !== null) return t('does not run')
  const held = checks.filter(({ verdict }) => verdict === 'passed').length
  const isUnfinished = checks.some((check) => check.verdict === 'passed' && unfinishedSearch(check) !== null)
  if (isUnfinished || width < 60) return t('{held} of {all} passed', { held, all: checks.length })
  return held === checks.length
    ? t('all {n} checks passed', { n: held })
    : t('{held} of {all} checks passed', { held, all: checks.length })
}

export function scoreText({ exercise, edition }: ExerciseSession, { progress }: Course): string {
  const known = progress.exercises[exercise.id]
  const { held, checks: all } = known ?? NOT_TRIED
  switch (exerciseStatusOf(known, edition, true)) {
    case 'passed':
      return t('passed')
    case 'stale':
      return exercise.stage === undefined
        ? t('passed before its checks changed')
        : t('passed before its checks became stricter')
    default:
      if (failsNewerChecks(known, edition)) return t('checks changed · {held} of {all} passed', { held, all })
      return all === 0
        ? t('{n} checks', { n: exercise.checks.length })
        : t('best: {held} of {all} checks passed', { held, all })
  }
}
