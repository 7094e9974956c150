/** Words and scales the bars of a chart, for the terminal, SVG and screen readers. */
import type { BarsView } from '../../base/views/view.ts'
import { sharedFormat } from './sharedFormat.ts'

export type Bar = BarsView['bars'][number]

/** Matches an English noun whose singular only lacks the s, and so no symbol such as `ms`, `kbps` or `req/s`. */
const REGULAR_PLURAL = /^(?=.*[aeiou])(?!iops$)[a-z]{3,}(?<![isu]|[iosxh]e)s$/

/** Returns each bar's value with its unit. */
export function amountsOf({ bars, unit }: BarsView): string[] {
  const format = sharedFormat(bars.map(({ value }) => value))
  return bars.map(({ value, shown }) => {
    const number = shown?.text ?? format(value)
    const name = number === '1' && REGULAR_PLURAL.test(unit) ? unit.slice(0, -1) : unit
    return name === '' ? number : `${number} ${name}`
  })
}

export function noteOf({ note, remarks = [] }: Bar): string {
  return [note, ...remarks.map(({ text }) => text)].filter(Boolean).join('  ')
}

/** Returns the lowest and the highest value that a chart draws, which include 0. */
export function barExtent({ bars }: BarsView): readonly [low: number, high: number] {
  const values = bars.flatMap(({ value, range = [] }) => [value, ...range])
  return [Math.min(0, ...values), Math.max(0, ...values)]
}

/** Returns the index of a bar's group, which chooses its color, or undefined if the chart has no groups. */
export function groupIndex({ bars }: BarsView, { group }: Bar): number | undefined {
  return group === undefined ? undefined : [...new Set(bars.map((bar) => bar.group))].indexOf(group)
}

/** Returns the heading that goes above a bar, if it is the first of its group. */
export function headingAbove({ bars }: BarsView, index: number): string | undefined {
  const { group } = bars[index]!
  return group === bars[index - 1]?.group ? undefined : group
}
