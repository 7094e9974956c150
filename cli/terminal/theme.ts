/** Maps tones to terminal colors that are readable on dark and light backgrounds. */

import type { Line, Tone } from '../../src/core/base/views/view.ts'
import { stripLineControls } from '../../src/core/draw/controlCharacters.ts'

/** The styles for terminal output, including hyperlink support. */
export interface Theme {
  readonly name: 'colour' | 'plain'
  /** The SGR parameters for each tone, or an empty string for no styling. */
  readonly tones: { readonly [tone in Tone]: string }
  /** Whether the terminal supports OSC 8 hyperlinks. */
  readonly links: boolean
}

// The standard cyan, yellow and green are too pale for white, and few terminals report their background. These
// medium shades of the 256-color palette have a contrast of at least 3:1 with both light and dark ones.
const CYAN = '38;5;31'
const YELLOW = '38;5;136'
const GREEN = '38;5;28'
/** The text of a filled cell. Reverse video would give it the background's color, which is too dark to read there. */
const WHITE = '38;5;231'

export const COLOR: Theme = {
  name: 'colour',
  links: false,
  tones: {
    plain: '',
    dim: '2',
    good: GREEN,
    bad: '1;31',
    accent: CYAN,
    warn: YELLOW,
    strong: '1',
    code: CYAN,
    you: '35',
    go: '7',
    lead: '1;94',
    fault: '31',
    term0: '94',
    term1: CYAN,
    term2: '35',
    fill0: `${WHITE};48;5;26`,
    fill1: `${WHITE};48;5;23`,
    fill2: `${WHITE};48;5;90`,
    struck: '2;9',
    violation: '1;7;31',
  },
}

/** The theme that emits no escape sequences. */
export const PLAIN: Theme = {
  name: 'plain',
  links: false,
  tones: Object.fromEntries(Object.keys(COLOR.tones).map((tone) => [tone, ''])) as Theme['tones'],
}

/** The theme for screens under `NO_COLOR`. It uses only text attributes, and underlines code. */
const MONOCHROME: Theme = {
  name: 'colour',
  links: false,
  tones: {
    ...PLAIN.tones,
    dim: '2',
    bad: '1',
    strong: '1',
    code: '4',
    go: '7',
    lead: '1',
    struck: '2;9',
    violation: '1;7',
  },
}

/** Converts a line to text with escape sequences. Control characters in the line itself are removed. */
export function paint(line: Line, theme: Theme, ascii = false): string {
  return stripLineControls(line)
    .map(({ text: full, tone, href }) => {
      const text = ascii ? asciiText(full) : full
      if (text === '') return text
      const underline = href !== undefined && theme.name === 'colour' ? ['4'] : []
      const sgr = [theme.tones[tone], ...underline].filter((part) => part !== '').join(';')
      const shown = sgr === '' ? text : `\u001b[${sgr}m${text}\u001b[0m`
      return href !== undefined && OPENABLE.test(href) && theme.links ? linkTo(href, shown) : shown
    })
    .join('')
}

/** The web and images. A link to any other file could start a program. */
const OPENABLE = /^http|^file:\/\/\/[^?#]*\.(?:png|jpe?g|gif|webp|svg)$/i

/** Wraps text in an OSC 8 hyperlink: https://gist.github.com/egmontkob/eb114294efbcd5adb1944c9f3cb5feda */
function linkTo(href: string, text: string): string {
  return `\u001b]8;;${href.replace(/[^!-~]/g, '')}\u0007${text}\u001b]8;;\u0007`
}

/** The ASCII fallback for each symbol. Each is a single character, so that columns stay aligned. */
const ASCII: { readonly [character: string]: string } = Object.fromEntries(
  [
    ['─—–╌−', '-'],
    ['━═‖', '='],
    ['│┃¦', '|'],
    ['╎┆', ':'],
    ['╭╮╰╯┏┓┗┛┬┯┴├┤┿', '+'],
    ['┣', '['],
    ['┫', ']'],
    ['◐', '%'],
    ['●', 'o'],
    ['┌┘╱', '/'],
    ['└┐╲', '\\'],
    ['≠', '!'],
    ['○', '@'],
    ['▶▸›→»▌', '>'],
    ['◀◁←', '<'],
    ['✓┼†', '+'],
    ['✗╳', 'x'],
    ['↑↻▲', '^'],
    ['↓▾▼', 'v'],
    ['•■◇◆★', '*'],
    ['▷', '>'],
    ['≡', '='],
    ['█', '#'],
    ['▀', '"'],
    ['▄', '_'],
    ['…·', '.'],
    ['“”', '"'],
    ['‘’', "'"],
  ].flatMap(([from, to]) => [...from!].map((character) => [character, to!])),
)

export function asciiText(text: string): string {
  return text.replace(
    /[^\u0000-\u007f]/g,
    (character) => ASCII[character] ?? brailleDensity(character) ?? character,
  )
}

/** Replaces a Braille pattern by a character that is about as dark. */
function brailleDensity(character: string): string | undefined {
  if (!/[\u2800-\u28ff]/.test(character)) return undefined
  return ' ,::++**#'[(character.charCodeAt(0) & 0xff).toString(2).replaceAll('0', '').length]
}

type Stream = { readonly isTTY?: boolean }
type Environment = { readonly [name: string]: string | undefined }

/** Returns whether the locale names an encoding other than UTF-8. The C locale of a container names none. */
export function hasLegacyEncoding({ LC_ALL, LC_CTYPE, LANG }: Environment): boolean {
  const [, encoding] = /\.([^@]+)/.exec(LC_ALL || LC_CTYPE || LANG || '') ?? []
  return encoding !== undefined && !/^utf[-_]?8/i.test(encoding)
}

/** Selects a theme from `NO_COLOR` (https://no-color.org), `FORCE_COLOR` and the stream's capabilities. */
export function themeFor(stream: Stream, env: Environment): Theme {
  const colors = colorsFor(stream, env)
  return { ...colors, links: stream.isTTY === true && hasLinks(env) }
}

/**
 * Selects the theme for the interactive screens. `NO_COLOR` disables colors but not text attributes, because
 * the selection is marked with reverse video.
 */
export function screenTheme(stream: Stream, env: Environment): Theme {
  const theme = themeFor(stream, env)
  return theme.name === 'plain' && stream.isTTY === true ? { ...MONOCHROME, links: theme.links } : theme
}

function colorsFor(stream: Stream, env: Environment): Theme {
  const forced = env['FORCE_COLOR']
  if (env['NO_COLOR'] !== undefined && env['NO_COLOR'] !== '') return PLAIN
  if (forced !== undefined && forced !== '') return forced === '0' || forced === 'false' ? PLAIN : COLOR
  return stream.isTTY === true && env['TERM'] !== 'dumb' ? COLOR : PLAIN
}

/**
 * Returns true if the environment identifies a terminal that supports hyperlinks. Support cannot be detected
 * inside tmux or screen. Setting `FORCE_HYPERLINK` to 1 or 0 overrides the detection.
 */
function hasLinks(env: Environment): boolean {
  const forced = env['FORCE_HYPERLINK']
  if (forced !== undefined && forced !== '') return forced !== '0' && forced !== 'false'
  if (env['TMUX'] !== undefined || env['STY'] !== undefined || env['TERM'] === 'dumb') return false
  return (
    env['WT_SESSION'] !== undefined ||
    Number(env['VTE_VERSION'] ?? 0) >= 5000 ||
    Number(env['KONSOLE_VERSION'] ?? 0) >= 201200 ||
    /^(?:iTerm\.app|WezTerm|vscode|ghostty|Hyper|Tabby)$/.test(env['TERM_PROGRAM'] ?? '') ||
    /^(?:xterm-kitty|xterm-ghostty|foot|alacritty)/.test(env['TERM'] ?? '')
  )
}
