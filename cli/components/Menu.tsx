/** The open menu, which takes the place of the lower part of a screen and of its footer. */
import { use, useLayoutEffect } from 'react'
import { t } from '../../src/core/base/text/language.ts'
import { toned } from '../../src/core/base/views/view.ts'
import { useKeys } from '../hooks/keys.tsx'
import { type OpenMenu, SetMenuContext } from '../hooks/menu.ts'
import { SizeContext } from '../hooks/room.ts'
import { useTop } from '../hooks/scroll.ts'
import { footerLine, ruleLine } from '../lines/frame.ts'
import { isEntry, menuColumns, menuLines } from '../lines/menuLines.ts'
import { pane } from '../lines/panes.ts'
import { relabelBindings } from '../terminal/keys.ts'
import type { MenuEntry } from '../terminal/menu.ts'
import { QueryBar, withoutLast } from './QueryBar.tsx'
import { Styled } from './Styled.tsx'

export function Menu({ menu }: { readonly menu: OpenMenu }) {
  const { columns: width, rows } = use(SizeContext)
  const setMenu = use(SetMenuContext)
  // A menu belongs to its screen, so it closes if another screen opens by itself.
  useLayoutEffect(() => () => setMenu(null), [setMenu])

  const { title, at = 0, query, parent = null } = menu
  const columns = menuColumns(query ? matching(menu.entries, query) : menu.entries, width)
  const entries = columns.flat().filter(isEntry)
  const selected = entries[at]
  const column = columns.find((one) => one.includes(selected!)) ?? []
  const row = column.indexOf(selected!)

  const select = (index: number): void =>
    setMenu({ ...menu, at: (index + entries.length) % entries.length || 0 })
  const find = (words: string | undefined): void => setMenu({ ...menu, at: 0, query: words })
  const run = (entry: MenuEntry | undefined): void => {
    if (entry === undefined) return
    setMenu(
      entry.entries ? { title: entry.says.replace(/…+$/, ''), entries: entry.entries, parent: menu } : null,
    )
    entry.run?.()
  }
  const moves = { up: () => select(at - 1), down: () => select(at + 1) }
  useKeys(
    'menu',
    {
      ...moves,
      run: () => run(selected),
      column() {
        const other = columns.find((one) => one !== column) ?? column
        select(entries.indexOf(other.slice(0, row + 1).findLast(isEntry) ?? other.find(isEntry)!))
      },
      first: () => select(0),
      last: () => select(-1),
      find: () => find(''),
      back: () => setMenu(parent),
    },
    {
      isActive: query === undefined,
      isModal: true,
      typed: (text) => run(entries.find(({ key }) => key === text)),
    },
  )
  useKeys(
    'find',
    {
      ...moves,
      open: () => run(selected),
      erase: () => find(query ? withoutLast(query) : undefined),
      clear: () => find(undefined),
    },
    { isActive: query !== undefined, isModal: true, typed: (text) => find(query + text) },
  )

  const lines =
    entries.length === 0 ? [toned('dim', t('Nothing matches.'))] : menuLines(columns, selected, width - 4)
  const height = Math.min(lines.length, Math.max(4, rows - 10))
  const top = useTop(row, lines.length, height)
  const note = top + height < lines.length ? '↓' : ''
  const label = selected?.run || selected?.entries ? t('do it') : t('close')
  const keys =
    query === undefined ? relabelBindings('menu', { run: label }) : relabelBindings('find', { open: label })
  return (
    <>
      {pane(lines.slice(top), { title, note, width, height: height + 2, tone: 'you' }).map((line, i) => (
        <Styled key={i} line={line} />
      ))}
      {query === undefined ? (
        <Styled line={ruleLine(selected?.detail ?? '', width)} />
      ) : (
        <QueryBar mark="/" text={query} />
      )}
      <Styled line={footerLine(keys, width)} />
    </>
  )
}

/** Returns the entries that contain every word of the query, including the actions in submenus. */
function matching(entries: readonly MenuEntry[], query: string): MenuEntry[] {
  const words = query.toLowerCase().split(/\s+/)
  return entries
    .flatMap((entry) => [
      entry,
      ...(entry.entries ?? []).filter(({ run }) => run).map((inner) => ({ ...inner, group: entry.group })),
    ])
    .filter(({ says }) => words.every((word) => says.toLowerCase().includes(word)))
}
