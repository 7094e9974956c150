/** Formats the length of a path, and the list from which a learner chooses one. */
import { t, tn } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { cutLine, justify, lineWidth, textWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { Progress } from '../../../src/learner/workspace/progress.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import type { Path } from '../../../src/lessons/format/course/paths.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { markSelected } from '../panes.ts'

export function minutesOf(lessons: readonly Lesson[]): number {
  return lessons.reduce((sum, { minutes }) => sum + minutes, 0)
}

export function lessonsLeft({ lessons }: Path, progress: Progress): readonly Lesson[] {
  return lessons.filter(({ id }) => progress.lessons[id]?.finished !== true)
}

/** Formats a duration as `45 min` or `11 h`, or in whole words for a screen reader. */
export function duration(minutes: number, isSpoken = false, hours = Math.round(minutes / 60)): string {
  if (isSpoken)
    return minutes < 90 ? tn(minutes, '{n} minute', '{n} minutes') : tn(hours, '{n} hour', '{n} hours')
  return minutes < 90 ? t('{n} min', { n: minutes }) : t('{n} h', { n: hours })
}

/** Returns the path's duration or, once the learner has finished part of it, the time left. */
export function pathTime(path: Path, progress: Progress, isSpoken = false): string {
  if (path.digest !== undefined) return duration(path.digest.minutes, isSpoken, path.digest.minutes / 60)
  const left = lessonsLeft(path, progress)
  if (left.length === 0) return t('done')
  const time = duration(minutesOf(left), isSpoken)
  return left.length < path.lessons.length ? t('{time} left', { time }) : time
}

export function pathSize({ lessons, digest }: Path): string {
  return digest === undefined
    ? tn(lessons.length, '{n} lesson', '{n} lessons')
    : tn(lessons.length, '{n} topic', '{n} topics')
}

/** Renders a row for each path, with the one at `at` selected. */
export function pathRows(paths: readonly Path[], at: number, progress: Progress, width: number): Line[] {
  const times = paths.map((path) => pathTime(path, progress))
  const timeWidth = Math.max(...times.map((time) => textWidth(time)))
  return paths.map((path, i) => {
    const size = width < 50 ? '' : pathSize(path)
    // The counts line up on their last digit.
    const sizeGap = width < 50 ? 0 : Math.max(0, (path.lessons.length < 10 ? 9 : 10) - textWidth(size))
    const gap = ' '.repeat(sizeGap + 3 + timeWidth - textWidth(times[i]!))
    const facts = toned('dim', `${size}${gap}${times[i]} `)
    const title = cutLine(plain(`${i === at ? '▸' : ' '} ${path.title}`), width - lineWidth(facts) - 1)
    const line = justify(title, facts, width)
    return i === at ? markSelected(line, width) : line
  })
}

/** Renders a path's goal, and as many of its lessons as fit in `height` lines. */
export function pathDetail(
  { goal, lessons }: Path,
  progress: Progress,
  width: number,
  height: number,
): Line[] {
  const head = goal === '' ? [] : [...wrapSpans(plain(goal), width), []]
  const room = height - head.length
  const shown = lessons.length <= room ? lessons : lessons.slice(0, Math.max(0, room - 1))
  const rows = shown.map((lesson): Line => {
    const sign = progress.lessons[lesson.id]?.finished ? toned('good', '✓') : toned('dim', '○')
    return cutLine([...sign, ...toned('dim', ` ${lessonNumber(lesson)} `), ...plain(lesson.title)], width)
  })
  const more =
    shown.length > 0 && shown.length < lessons.length
      ? [toned('dim', `  ${t('and {n} more', { n: lessons.length - shown.length })}`)]
      : []
  return [...head, ...rows, ...more]
}
