/** Defines a key binding, and the bindings that many screens share. */

/** An action and the keys bound to it. `../../screens/README.md` says which keys a screen may show. */
export interface Binding {
  readonly action: string
  /** The keys that footers and the menu may mention, as named by `parseKeys`. Empty for a mere menu entry. */
  readonly keys: readonly string[]
  /** Further keys that work, but that nothing mentions. */
  readonly aliases?: readonly string[]
  /** The text displayed for the keys. Defaults to the name of the first key. */
  readonly shown?: string
  /** The footer label. If it is empty or absent, the binding is not shown in the footer. */
  readonly label?: string
  /** Whether to align the hint to the right of the footer, as for "back" and "more". */
  readonly isRight?: boolean
  /** The entry in the menu, of at most 32 columns. Without one, the menu doesn't list the action. */
  readonly says?: string
  /** The heading above the entry. */
  readonly group?: string
  /** The submenu that holds the entry, such as "Notebook…". */
  readonly under?: string
}

/**
 * The bindings of several screens, by screen name. Each list is in order of importance, because a narrow
 * footer omits the later ones.
 */
export type KeyTables = { readonly [screen: string]: readonly Binding[] }

/** The keys of an action that takes a number, such as that of an option or a node. */
export const DIGITS = { keys: ['1', '2', '3', '4', '5', '6', '7', '8', '9'], shown: '1-9' } as const

export const UP = { action: 'up', keys: ['up'], aliases: ['k'], shown: '↑↓' } as const
export const DOWN = { action: 'down', keys: ['down'], aliases: ['j'] } as const
export const SELECT = [{ ...UP, label: 'select' }, DOWN] as const
export const PAGES = [
  { action: 'pageUp', keys: ['pgup'], aliases: ['b'] },
  { action: 'pageDown', keys: ['pgdn'], aliases: ['space', 'f'] },
] as const
export const FIRST = { action: 'first', keys: ['home'] } as const
export const LAST = { action: 'last', keys: ['end'], aliases: ['G'] } as const
/** The bindings that `scrollActions` handles. */
export const SCROLL = [UP, DOWN, ...PAGES, FIRST, LAST] as const

export const BACK = { action: 'back', keys: ['esc'], aliases: ['q'], label: 'back', isRight: true } as const

export const FULL_SCREEN = { action: 'fullScreen', keys: ['Z'], says: 'Full screen', group: 'View' } as const

/** `useKeys` opens the menu itself, so a screen needs no handler for it. */
export const MENU = { action: 'menu', keys: ['?'], label: 'more', isRight: true } as const
