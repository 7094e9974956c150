/** Words a span of simulated time, in the largest unit that fits. */
import { data, type LocalizableText, sentence } from '../text/localizableText.ts'

const DAY_MS = 86_400_000
const YEAR_MS = 365 * DAY_MS

const UNITS = [
  [3_600_000, 'h'],
  [60_000, 'min'],
  [1000, 's'],
] as const

export function wordDuration(ms: number): LocalizableText {
  const [years, days] = [Math.round(ms / YEAR_MS), Math.round(ms / DAY_MS)]
  if (years > 2) return sentence`${years} years`
  if (days > 7) return sentence`${days} days`
  const [size, unit] = UNITS.find(([one]) => ms >= one) ?? [1, 'ms']
  return data(`${Number((ms / size).toFixed(size === 1000 ? 3 : 1))} ${unit}`)
}
