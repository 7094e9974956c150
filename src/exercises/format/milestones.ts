/** Divides the longest stages of the final project into milestones, each of which has a part of its brief. */
import { t } from '../../core/base/text/language.ts'
import type { Exercise } from './exercise.ts'

/** The level of the checks that play random runs. */
export const RANDOM_RUNG = 3

/**
 * By stage, the last check of the first milestone, and the titles. The second milestone has the other scripted
 * checks, and the third the random runs.
 */
const MILESTONES: { readonly [stage: number]: { readonly first: string; titles(): readonly string[] } } = {
  4: {
    first: 'lets a new server take over',
    titles: () => [
      t('Milestone 1 of 3: a new server takes over'),
      t('Milestone 2 of 3: acknowledged writes survive'),
      t('Milestone 3 of 3: every fault'),
    ],
  },
  8: {
    first: 'serves a moved shard from its new group alone',
    titles: () => [
      t('Milestone 1 of 3: a shard moves'),
      t('Milestone 2 of 3: moves survive faults'),
      t('Milestone 3 of 3: every fault'),
    ],
  },
}

/** Names the milestone that a learner is on, given the first check that fails. Other exercises have none. */
export function milestoneText(
  { stage = 0, checks }: Pick<Exercise, 'stage' | 'checks'>,
  failing: string | null,
): string | null {
  const milestones = MILESTONES[stage]
  const position = checks.findIndex(({ name }) => name === failing)
  if (milestones === undefined || position < 0) return null
  const [first, second, third] = milestones.titles()
  if (position <= checks.findIndex(({ name }) => name === milestones.first)) return first!
  return checks[position]!.rung < RANDOM_RUNG ? second! : third!
}
