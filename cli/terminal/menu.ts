/** Builds the entries of the menu that `?` opens from a screen's key table. */
import { phrase, t } from '../../src/core/base/text/language.ts'
import { type Binding, KEYS, shownKey } from './keys.ts'

/** A line of a menu. Its texts are already translated. */
export interface MenuEntry {
  readonly says: string
  /** The heading above the entry. Entries with the same heading are listed together. */
  readonly group?: string | undefined
  /** The shortcut as it is displayed. If it is one character, it also works in the menu. */
  readonly key?: string | undefined
  /** A line that is shown under the menu while the entry is selected. */
  readonly detail?: string | undefined
  /** The submenu that the entry opens. */
  readonly entries?: readonly MenuEntry[]
  run?(): void
}

/** The keys that mean the same on every screen. */
const TWELVE_KEYS = [
  ['Enter', phrase('Do what is selected, or go on')],
  ['Esc q', phrase('Go back')],
  ['↑ ↓', phrase('Select, or scroll')],
  ['← →', phrase('Step through a run')],
  ['Tab', phrase('Skip to the next item')],
  ['1-9', phrase('Press what has this number')],
  ['p', phrase('Play or pause')],
  ['x', phrase('Break or restore')],
  ['h', phrase('Hint')],
  ['e', phrase('Edit what is selected')],
  ['/', phrase('Find')],
  ['?', phrase('Everything else')],
] as const

/** Returns the entries for the bindings that have one, with those of a submenu gathered under its name. */
export function entriesOf(bindings: readonly Binding[], run?: (binding: Binding) => void): MenuEntry[] {
  const listed = bindings.filter(({ says = '' }) => says !== '')
  const entryOf = (binding: Binding): MenuEntry => ({
    says: t(binding.says!),
    key: shownKey(binding),
    ...(run && { run: () => run(binding) }),
  })
  return [...Map.groupBy(listed, ({ under, action }) => under ?? action).values()].map((members) => {
    const [{ under, group }] = members as [Binding]
    return {
      ...(under === undefined ? entryOf(members[0]!) : { says: t(under), entries: members.map(entryOf) }),
      group: group && t(group),
    }
  })
}

/** Returns the last entry of every screen's menu, which lists the keys. */
export function keysEntry(): MenuEntry {
  const entries = [
    ...TWELVE_KEYS.map(([key, says]) => ({ key, says: t(says), group: t('On every screen') })),
    ...[
      { key: 'c', says: t('Details and code') },
      { key: 'w', says: t('Take over by hand') },
      { key: 'PgUp PgDn', says: t('Turn the page') },
      { key: 'Home End', says: t('The beginning, the end') },
      ...entriesOf(KEYS.everywhere),
    ].map((entry) => ({ ...entry, group: t('Also') })),
  ]
  return { says: t('The twelve keys…'), group: t('Help'), entries }
}
