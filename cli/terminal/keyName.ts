/** Formats a key for display, such as `Ctrl-R` for `ctrl-r`. */
export function keyName(key: string): string {
  return (
    NAMES[key] ??
    key.replace(
      /^(ctrl|alt)-(.*)$/,
      (_, mod: string, rest: string) =>
        `${mod === 'ctrl' ? 'Ctrl' : 'Alt'}-${NAMES[rest] ?? rest.toUpperCase()}`,
    )
  )
}

const NAMES: { readonly [name: string]: string } = {
  up: '↑',
  down: '↓',
  left: '←',
  right: '→',
  pgup: 'PgUp',
  pgdn: 'PgDn',
  home: 'Home',
  end: 'End',
  enter: 'Enter',
  esc: 'Esc',
  tab: 'Tab',
  'shift-tab': 'Shift-Tab',
  space: 'Space',
  backspace: 'Backspace',
  delete: 'Del',
}
