/** Converts terminal input into named key presses. */
import { graphemes } from '../../src/core/draw/wrap.ts'

/** A key press. `text` is the text that it inserts, which is empty for keys such as Enter. */
export interface KeyPress {
  readonly name: string
  readonly text: string
}

const FLAG_NAMES = {
  upArrow: 'up',
  downArrow: 'down',
  leftArrow: 'left',
  rightArrow: 'right',
  pageUp: 'pgup',
  pageDown: 'pgdn',
  home: 'home',
  end: 'end',
  return: 'enter',
  tab: 'tab',
  backspace: 'backspace',
  delete: 'delete',
} as const

/** The flags that Ink sets for a key. */
type InkKeyFlags = {
  readonly [flag in keyof typeof FLAG_NAMES | 'escape' | 'ctrl' | 'shift' | 'meta']?: boolean
}

/**
 * Converts one Ink input event into key presses. An event can contain several keys if the terminal sent them
 * in a single write.
 */
export function parseKeys(input: string, flags: InkKeyFlags): KeyPress[] {
  for (const [flag, name] of Object.entries(FLAG_NAMES))
    if (flags[flag as keyof typeof FLAG_NAMES]) return [{ name: addModifiers(name, flags), text: '' }]
  if (flags.escape) return [{ name: 'esc', text: '' }]
  if (flags.ctrl) return input === '' ? [] : [{ name: `ctrl-${input.toLowerCase()}`, text: '' }]
  if (flags.meta) return input === '' ? [] : [{ name: `alt-${input}`, text: '' }]
  return graphemes(input).map(keyForText)
}

/** Rewrites xterm's code for a modified key, which Ghostty sends for Shift-Enter, as kitty's, because Ink drops the former. */
export function withKnownKeyCodes<Chunk>(chunk: Chunk): Chunk | string {
  return typeof chunk === 'string' ? chunk.replace(/\u001b\[27;(\d+);(\d+)~/g, '\u001b[$2;$1u') : chunk
}

function addModifiers(name: string, flags: InkKeyFlags): string {
  if (name === 'tab') return flags.shift ? 'shift-tab' : 'tab'
  if (name === 'enter' && flags.shift) return 'shift-enter'
  if (flags.ctrl) return `ctrl-${name}`
  return flags.meta ? `alt-${name}` : name
}

function keyForText(text: string): KeyPress {
  switch (text) {
    case ' ':
      return { name: 'space', text }
    case '\r':
    case '\r\n':
    case '\n': // Enter, if it was pressed before the terminal was in raw mode
      return { name: 'enter', text: '' }
    case '\t':
      return { name: 'tab', text: '' }
    case '\u001f':
      return { name: 'ctrl-_', text: '' }
    case '\u007f':
    case '\b':
      return { name: 'backspace', text: '' }
    default:
      return text < ' '
        ? { name: `ctrl-${String.fromCharCode(text.charCodeAt(0) + 96)}`, text: '' }
        : { name: text, text }
  }
}
