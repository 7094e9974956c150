/** Says what the text of a notebook's cell doesn't show: which run it continues, and why its switch is missing. */

import { say, t } from '../../core/base/text/language.ts'
import { STARTS_RUN } from '../../core/scenario/lines/script.ts'
import { figureNumbers } from '../format/figure/figureNumbers.ts'
import { figureSpecOf } from '../format/figure/figureSpec.ts'
import { wordsOf } from '../format/figure/parseControls.ts'
import { chainTo, type Lesson, type RunCell } from '../format/lesson.ts'

export interface Remark {
  readonly text: string
  readonly tone: 'dim' | 'warn'
}

export function cellRemarks(lesson: Lesson, cell: RunCell): Remark[] {
  if (!lesson.isNotebook) return []
  const switches = figureSpecOf(cell).problems.map(
    ({ message, remedy }): Remark => ({
      text: t('No switch, because {message}: {remedy}.', { message: say(message), remedy: say(remedy) }),
      tone: 'warn',
    }),
  )
  const continued = continuation(lesson, cell)
  return continued === null ? switches : [{ text: continued, tone: 'dim' }, ...switches]
}

/** Returns a phrase such as `continues Figure 2 · raft-election preVote=true`. */
function continuation(lesson: Lesson, cell: RunCell): string | null {
  if (cell.kind === 'scenario' && STARTS_RUN.test(cell.commands[0]?.text ?? '')) return null
  if (cell.kind === 'ts' && !/(?<![\w$.])(?:nodes|wire|clients|now)\b/.test(cell.source)) return null
  const above = chainTo(lesson, cell)
    .slice(0, -1)
    .filter((one) => one.kind === 'scenario')
  const number = figureNumbers(lesson).get(above.at(-1)?.id ?? '')
  if (number === undefined) return null
  const start = above.flatMap(({ commands }) => commands).findLast(({ text }) => STARTS_RUN.test(text))
  const [command, protocol = '', ...rest] = wordsOf(start?.text ?? '')
  const settings = command === 'cluster' ? [protocol, ...rest.filter((word) => word.includes('='))] : []
  return [t('continues Figure {number}', { number }), settings.join(' ')].filter(Boolean).join(' · ')
}
