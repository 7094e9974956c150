/** Tests how tones and symbols look with colors, without them, and in ASCII. */
import { expect, test } from 'vitest'
import { asciiText, COLOR, PLAIN, paint, screenTheme } from '../../../cli/terminal/theme.ts'
import { termTone, toned } from '../../../src/core/base/views/view.ts'

test('a committed entry is a filled cell in color, and always has the brackets of its legend', () => {
  const entry = toned(termTone(1, true), '[1 x1]')
  expect(paint(entry, COLOR)).toBe('\u001b[38;5;231;48;5;23m[1 x1]\u001b[0m')
  expect(paint(entry, PLAIN)).toBe('[1 x1]')
  expect(paint(entry, screenTheme({ isTTY: true }, { NO_COLOR: '1' }))).toBe('[1 x1]')
})

test('consecutive terms have different colors', () => {
  for (let term = 0; term < 6; term++)
    expect(COLOR.tones[termTone(term)]).not.toBe(COLOR.tones[termTone(term + 1)])
})

test('in ASCII, borders stay aligned and a partition differs from a lane', () => {
  expect(asciiText('┏━┯┓ ╭─┬╮ ◐ │ ╎ ┣━┫')).toBe('+=++ +-++ % | : [=]')
})

/** Returns the relative luminance of a color, as WCAG 2 defines it. */
function luminance(rgb: readonly number[]): number {
  const [r, g, b] = rgb
    .map((byte) => byte / 255)
    .map((c) => (c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4))
  return 0.2126 * r! + 0.7152 * g! + 0.0722 * b!
}

test.each([
  ['white', [255, 255, 255]],
  ['Solarized Light', [253, 246, 227]],
  ['Solarized Dark', [0, 43, 54]],
  ['black', [0, 0, 0]],
])('keys, code, arrows, warnings and passes have a contrast of 3:1 on %s', (_, background) => {
  for (const tone of ['code', 'accent', 'warn', 'good'] as const) {
    const cube = Number(/^38;5;(\d+)$/.exec(COLOR.tones[tone])?.[1]) - 16
    const rgb = [36, 6, 1].map((unit) => [0, 95, 135, 175, 215, 255][Math.floor(cube / unit) % 6]!)
    const [dark, light] = [luminance(rgb), luminance(background)].sort((a, b) => a - b)
    expect((light! + 0.05) / (dark! + 0.05), tone).toBeGreaterThan(3)
  }
})
