/** The colors of figures and the player. A class `h-NAME` sets `--hue`, and its pale `--tint`, for what it contains. */

/** The light and the dark value of each hue. */
const HUES: { readonly [hue: string]: readonly [light: string, dark: string] } = {
  plain: ['#44588a', '#a9b9e0'],
  good: ['#0a7363', '#45c9b0'],
  warn: ['#9c5400', '#e0b552'],
  bad: ['#b02e27', '#f28b82'],
  c0: ['#2c5cbf', '#7ea6ff'],
  c1: ['#0a7363', '#45c9b0'],
  c2: ['#ad4513', '#f59a62'],
  c3: ['#8142b3', '#c394ee'],
  c4: ['#b02f62', '#f283ad'],
  c5: ['#6b670c', '#cfc85a'],
}

const variables = (shade: 0 | 1): string =>
  Object.entries(HUES)
    .map(([hue, colors]) => `--h-${hue}:${colors[shade]}`)
    .join(';')

export const PALETTE_STYLE = `:root{${variables(0)};--surface:var(--card,var(--back))}
@media screen and (prefers-color-scheme:dark){:root{${variables(1)}}}
${Object.keys(HUES)
  .map((hue) => `.h-${hue}{--hue:var(--h-${hue});--tint:color-mix(in srgb,var(--hue) 10%,var(--surface))}`)
  .join('\n')}`
