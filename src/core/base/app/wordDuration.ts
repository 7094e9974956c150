/** Words a span of simulated time, in the largest unit that fits. */
import { data, type LocalizableText } from '../localizableText.ts'

const UNITS = [
  [3_600_000, 'h'],
  [60_000, 'min'],
  [1000, 's'],
] as const

export function wordDuration(ms: number): LocalizableText {
  const [size, unit] = UNITS.find(([one]) => ms >= one) ?? [1, 'ms']
  return data(`${Number((ms / size).toFixed(size === 1000 ? 3 : 1))} ${unit}`)
}
