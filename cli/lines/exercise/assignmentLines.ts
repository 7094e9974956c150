/** Formats assignments for the course map and for commands. */
import { say, t } from '../../../src/core/base/text/language.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import { justify } from '../../../src/core/draw/wrap.ts'
import type { Progress } from '../../../src/learner/workspace/progress.ts'
import { type Assignment, penaltyWords } from '../../../src/lessons/format/course/assignments.ts'

/** Returns a heading such as `hw1: Clocks, due 2027-03-01`. */
export function assignmentHeading({ id, title, due, latePenalty, needsFullPass }: Assignment): string {
  const penalty = latePenalty === undefined ? '' : say(`, late penalty ${penaltyWords(latePenalty)}`)
  return `${id}${title === id ? '' : `: ${title}`}${due === null ? '' : t(', due {date}', { date: due })}${penalty}${needsFullPass ? t(', no partial credit') : ''}`
}

const MAX_ROWS = 3

/** Renders rows such as `hw1 due 2027-03-01   1 of 2`, starting near the first unfinished assignment. */
export function assignmentRows(
  assignments: readonly Assignment[],
  progress: Progress,
  width: number,
): Line[] {
  const passedIn = ({ exercises, incidents = [] }: Assignment): number =>
    exercises.filter(({ id }) => progress.exercises[id]?.passed === true).length +
    incidents.filter(({ id }) => (progress.incidents?.[id]?.fix ?? 0) > 0).length
  const sizeOf = ({ exercises, incidents = [] }: Assignment): number => exercises.length + incidents.length
  const open = assignments.findIndex((one) => passedIn(one) < sizeOf(one))
  const last = Math.max(0, assignments.length - MAX_ROWS)
  return assignments
    .slice(open < 0 ? last : Math.min(open, last))
    .slice(0, MAX_ROWS)
    .map((one) =>
      justify(
        toned('accent', `${one.id}${one.due === null ? '' : ` ${t('due {date}', { date: one.due })}`}`),
        toned('dim', t('{done} of {all}', { done: passedIn(one), all: sizeOf(one) })),
        width,
      ),
    )
}
