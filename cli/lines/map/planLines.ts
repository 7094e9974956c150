/** Renders the sections of a crash course, for its screen and for the `path` command. */
import { phrase, t, tn } from '../../../src/core/base/text/language.ts'
import { type Line, plain, type Tone, toned } from '../../../src/core/base/views/view.ts'
import { cutLine, justify, lineWidth } from '../../../src/core/draw/wrap.ts'
import type { PlannedSection } from '../../../src/learner/review/studyPlan.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import { markSelected } from '../panes.ts'

const RESULT_WORDS: { readonly [result in PlannedSection['result']]: readonly [Tone, string] } = {
  missed: ['bad', phrase('You missed these in the test')],
  untested: ['strong', phrase('Not tested')],
  known: ['good', phrase('You got these right, so study them last')],
}

export function minutesToGo(plan: readonly PlannedSection[]): number {
  return plan.reduce((sum, { minutes, isDone }) => sum + (isDone ? 0 : minutes), 0)
}

/** Formats a status such as `3 of 24 sections · 140 min left`. */
export function planStatus(plan: readonly PlannedSection[]): string {
  const done = plan.filter(({ isDone }) => isDone).length
  return tn(
    plan.length,
    '{done} of {n} section · {minutes} min left',
    '{done} of {n} sections · {minutes} min left',
    { done, minutes: minutesToGo(plan) },
  )
}

/** Returns a row for each section, under a heading for each result, and the index of the marked section's row. */
export function planRows(
  plan: readonly PlannedSection[],
  at: number,
  width: number,
): { readonly rows: readonly Line[]; readonly marked: number } {
  const rows: Line[] = []
  let marked = 0
  for (const [i, { lesson, title, minutes, result, isDone }] of plan.entries()) {
    const [tone, words] = RESULT_WORDS[result]
    if (result !== plan[i - 1]?.result)
      rows.push(...(i > 0 ? [[]] : []), cutLine(toned(tone, ` ${t(words)}`), width))
    const time = toned('dim', `${t('{n} min', { n: minutes })} `)
    const label = [
      ...plain(i === at ? '▸ ' : '  '),
      ...(isDone ? toned('good', '✓ ') : toned('dim', '○ ')),
      ...plain(title),
      ...toned('dim', `  ${lessonNumber(lesson)} ${lesson.title}`),
    ]
    const row = justify(cutLine(label, width - lineWidth(time) - 1), time, width)
    if (i === at) marked = rows.length
    rows.push(i === at ? markSelected(row, width) : row)
  }
  return { rows, marked }
}
