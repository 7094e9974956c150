/** Divides a task after its introduction, where the terminal and the website say how to begin. */
import { say, t } from '../../core/base/text/language.ts'
import { lexBlocks } from '../../core/draw/markdown/lexer.ts'
import { placeTokens } from '../../core/draw/markdown/placeTokens.ts'
import type { Exercise } from './exercise.ts'

/** All parts are Markdown. */
export interface DividedTask {
  readonly introduction: string
  readonly goal: string
  readonly advice: string
  readonly rest: string
}

/** Returns null for a stage, which repeats earlier checks, and for a task that is too short to have sections. */
export function divideTask({ firstGoal, stage }: Exercise, task: string): DividedTask | null {
  const section = placeTokens(task, lexBlocks(task)).find(
    ({ token, parent }) => parent === null && token.type === 'heading' && token['depth'] !== 1,
  )
  if (firstGoal === undefined || stage !== undefined || section === undefined) return null
  return {
    introduction: task.slice(0, section.from),
    goal: t('Your first goal: {goal}.', { goal: say(firstGoal).replace(/[.。]$/, '') }),
    advice: t('Take one check at a time. Each save shows the next one that fails, and why.'),
    rest: task.slice(section.from),
  }
}

export function withStartHere(exercise: Exercise, task: string): string {
  const parts = divideTask(exercise, task)
  if (parts === null) return task
  return `${parts.introduction}## ${t('Start here')}\n\n${parts.goal}\n\n${parts.advice}\n\n${parts.rest}`
}
