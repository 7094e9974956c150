/** A screen for picking one item from a list that is filtered as the user types. */
import { Box } from 'ink'
import { useState } from 'react'
import { t } from '../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../src/core/base/views/view.ts'
import { justify, textWidth, wrapSpans } from '../../src/core/draw/wrap.ts'
import { Frame } from '../components/Frame.tsx'
import { QueryBar, withoutLast } from '../components/QueryBar.tsx'
import { Styled } from '../components/Styled.tsx'
import { useInterrupt, useKeys } from '../hooks/keys.tsx'
import { useNavigation } from '../hooks/navigation.ts'
import { useRoom } from '../hooks/room.ts'
import { useTop } from '../hooks/scroll.ts'
import { relabelBindings } from '../terminal/keys.ts'

interface ChooseProps {
  readonly where: readonly string[]
  /** The one-sentence prompt shown above the list. */
  readonly says: string
  readonly items: readonly string[]
  /** Further text for each item, which the search covers but the list doesn't show. */
  readonly keywords?: readonly string[]
  /** A few words at the right end of each item's row. */
  readonly details?: readonly string[]
  /** What Enter does, for the footer. */
  readonly label?: string
  /** The query that the list opens with. */
  readonly query?: string
  /** Whether the list stays below the screen that a choice opens. */
  readonly staysOpen?: boolean
  readonly notice?: Line | null
  /** Adds a row that makes a new item, named by the typed text. `asks` is shown if nothing has been typed. */
  readonly create?: { readonly row: string; readonly asks: string; act(name: string): void }
  readonly choose: (index: number, query: string) => void
}

/** Stands for the row of `create` among the indexes of the items. */
const NEW = -1

export function matchesQuery(text: string, query: string): boolean {
  const lowered = text.toLowerCase()
  return query
    .toLowerCase()
    .split(/\s+/)
    .every((word) => lowered.includes(word))
}

export function Choose(props: ChooseProps) {
  const { where, says, items, keywords = [], details = [], create, choose } = props
  const { back } = useNavigation()
  const [{ text, at }, set] = useState({ text: props.query ?? '', at: 0 })
  const [isNaming, setNaming] = useState(false)
  const hasBar = text !== '' || isNaming
  const { width, height } = useRoom(hasBar ? 1 : 0)
  const name = text.trim()
  const matches = isNaming
    ? []
    : [...items.keys()].filter((i) => matchesQuery(`${items[i]} ${keywords[i] ?? ''}`, text))
  const found = create === undefined ? matches : matches.toSpliced(name === '' ? 0 : matches.length, 0, NEW)
  const rowText = (index: number): string => items[index] ?? [create?.row, name].filter(Boolean).join(': ')
  const go = (to: number) => (): void => set({ text, at: Math.max(0, Math.min(found.length - 1, to)) })
  const room = Math.max(1, height - 1)

  useKeys(
    'choose',
    {
      pick() {
        const index = found[at]
        if (index === undefined) return
        if (index === NEW && name === '') return setNaming(true)
        if (!props.staysOpen) back()
        if (index === NEW) create?.act(name)
        else choose(index, text)
      },
      up: go(at - 1),
      down: go(at + 1),
      pageUp: go(at - room + 1),
      pageDown: go(at + room - 1),
      erase: () => set({ text: withoutLast(text), at: 0 }),
      eraseAll: () => set({ text: '', at: 0 }),
      eraseWord: () => set({ text: text.replace(/\S*\s*$/, ''), at: 0 }),
      nextMatch: go(at + 1),
      first: go(0),
      last: go(found.length - 1),
      close: () => (isNaming ? setNaming(false) : back()),
    },
    { typed: (typed) => set({ text: text + typed, at: 0 }) },
  )
  // Ctrl-C cancels a choice. A list that stays open is a screen like any other, where it quits.
  useInterrupt(() => {
    if (!props.staysOpen) back()
    return !props.staysOpen
  })

  const rows = found.flatMap((index, i) =>
    itemLines(rowText(index), details[index] ?? '', i === at, width).map((line) => ({
      line,
      isMarked: i === at,
    })),
  )
  const top = useTop(
    rows.findLastIndex(({ isMarked }) => isMarked),
    rows.length,
    room,
  )
  const none = items.length === 0 ? t('There is nothing to choose.') : t('Nothing matches.')
  return (
    <Frame
      where={where}
      status={
        isNaming
          ? ''
          : t('{part} of {all}', { part: found.length, all: items.length + Number(create !== undefined) })
      }
      keys={relabelBindings('choose', { pick: found[at] === NEW ? t('create') : (props.label ?? t('take')) })}
      notice={props.notice ?? null}
      bar={hasBar && <QueryBar text={text} />}
    >
      <Box flexDirection="column" width={width} height={height}>
        <Styled line={toned('strong', ` ${isNaming ? create?.asks : says}`)} />
        {found.length === 0 && <Styled line={plain(`   ${none}`)} />}
        {rows.slice(top, top + room).map(({ line, isMarked }, i) => (
          <Styled key={i} line={line} reversed={isMarked ? width : undefined} />
        ))}
      </Box>
    </Frame>
  )
}

function itemLines(item: string, detail: string, isMarked: boolean, width: number): Line[] {
  const margins = { first: plain(isMarked ? ' ▸ ' : '   '), rest: plain('     ') }
  if (detail === '') return wrapSpans(plain(item), width - 1, margins)
  const [first = [], ...rest] = wrapSpans(plain(item), width - 3 - textWidth(detail), margins)
  return [justify(first, toned('dim', detail), width - 1), ...rest]
}
