/** Describes bar charts and line charts for a screen reader. Both functions take a translated view. */
import { say } from '../../base/text/language.ts'
import { data, sentence } from '../../base/text/localizableText.ts'
import type { BarsView, CurveView } from '../../base/views/view.ts'
import { amountsOf, noteOf } from './barFacts.ts'
import { axisName, type Series } from './curveLayout.ts'
import { sharedFormat } from './sharedFormat.ts'

export function barSentences(view: BarsView): string[] {
  const amounts = amountsOf(view)
  const format = sharedFormat(view.bars.flatMap(({ value, range = [] }) => [value, ...range]))
  return view.bars.map((bar, i) => {
    const [low, high] = bar.range?.map(format) ?? []
    const range = low === high ? '' : say(sentence`ranging from ${low!} to ${high!}`)
    const name = [bar.group, bar.label].filter(Boolean).join(' ')
    return `${name}: ${[amounts[i], range, noteOf(bar)].filter(Boolean).join(', ')}.`
  })
}

/** Reads the legend's numbers, and the first, peak and last values of each line whose legend lacks them. */
export function curveSentences(view: CurveView): string[] {
  if (view.headings === undefined) return view.series.flatMap((one) => shapeSentence(view, one))
  const [corner, ...titles] = view.headings.map(({ text }) => text)
  const [x, y] = [data(axisName(view.x)), data(axisName(view.y))]
  const numbers = view.series.flatMap((one) => {
    const { name, cells = [], points, gaps = [] } = one
    const parts = cells.map(({ text }, i) => `${titles[i]}: ${text}`)
    const subject = view.isSteps ? [corner, name].filter(Boolean).join(' ') : name
    const hasEveryPoint = view.isSteps || cells.length > points.length + gaps.length
    return [`${subject}: ${parts.join('; ')}.`, ...(hasEveryPoint ? [] : shapeSentence(view, one))]
  })
  const subject = view.isSteps
    ? sentence`The cumulative distribution of ${x}.`
    : sentence`A line chart of ${y} for each ${x}.`
  return [say(subject), ...numbers]
}

function shapeSentence(view: CurveView, { name, points }: Series): string[] {
  if (points.length === 0) return []
  const all = view.series.flatMap((one) => one.points)
  const [formatX, formatY] = [sharedFormat(all.map(([x]) => x)), sharedFormat(all.map(([, y]) => y))]
  const at = ([px, py]: readonly [number, number]) => `${formatY(py)} at ${view.x.name} ${formatX(px)}`
  const peak = points.reduce((best, point) => (point[1] > best[1] ? point : best))
  const subject = name === '' ? view.y.name : `${name} (${view.y.name})`
  const [first, last] = [points[0]!, points.at(-1)!]
  const parts = [`starts with ${at(first)}`]
  if (peak !== first && peak !== last) parts.push(`is greatest with ${at(peak)}`)
  if (last !== first) parts.push(`ends with ${at(last)}`)
  return [`${subject} ${parts.map(say).join(', ')}.`]
}
