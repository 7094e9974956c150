/** A read-only scrolling page with optional search. */
import { useMemo, useState } from 'react'
import { t } from '../../src/core/base/text/language.ts'
import type { Line } from '../../src/core/base/views/view.ts'
import { useKeys } from '../hooks/keys.tsx'
import { useNavigation } from '../hooks/navigation.ts'
import { useRoom } from '../hooks/room.ts'
import { scrollActions, useScroll } from '../hooks/scroll.ts'
import { relabelBindings } from '../terminal/keys.ts'
import { Frame } from './Frame.tsx'
import { Page } from './Page.tsx'
import { QueryBar, withoutLast } from './QueryBar.tsx'

interface ReadingProps {
  readonly title: string
  /**
   * Renders the page at the given width, filtered by the search query `words`. The result is memoized, so
   * keep passing the same function as long as the content is unchanged.
   */
  readonly linesAt: (width: number, words: string) => readonly Line[]
  readonly canFind?: boolean
  readonly firstQuery?: string | undefined
  readonly firstRow?: number
  /** Makes Enter turn the page, and act at the end of the text. */
  readonly onward?: { readonly label: string; act(): void }
}

export function Reading({ title, linesAt, canFind = false, firstQuery, firstRow = 0, onward }: ReadingProps) {
  /** The search query, or null when not searching. */
  const [query, setQuery] = useState(firstQuery ?? null)
  const { height, textWidth } = useRoom(query === null ? 0 : 1)
  const { back } = useNavigation()
  const words = query ?? ''
  const lines = useMemo(() => linesAt(textWidth, words), [linesAt, textWidth, words])
  const [top, scroll] = useScroll(lines.length, height, words, firstRow)

  const moves = scrollActions(scroll, lines.length, height)
  const find = () => canFind && setQuery('')
  useKeys('help', { ...moves, close: back, find }, { isActive: query === null })
  useKeys(
    'find',
    {
      ...moves,
      open: back,
      erase: () => setQuery(words === '' ? null : withoutLast(words)),
      clear: () => setQuery(null),
    },
    { isActive: query !== null, typed: (text) => setQuery(words + text) },
  )

  const left = lines.length - top - height
  useKeys(
    'onward',
    { proceed: () => (left > 0 ? scroll(height - 2) : onward?.act()), back },
    { isActive: onward !== undefined },
  )
  const enterKeys = onward
    ? relabelBindings('onward', { proceed: left > 0 ? t('read on') : onward.label })
    : []
  return (
    <Frame
      where={[title]}
      below={left > 0 ? moreLines(left) : ''}
      keys={
        query === null
          ? [
              ...enterKeys,
              ...relabelBindings('help', { find: canFind ? t('find') : '', ...(onward && { close: '' }) }),
            ]
          : relabelBindings('find', { open: t('close'), up: t('scroll') })
      }
      bar={query !== null && <QueryBar text={query} />}
    >
      <Page lines={lines} top={top} height={height} />
    </Frame>
  )
}

/** Counts the lines below the page, and names the key that shows them. */
export function moreLines(count: number): string {
  return `${count === 1 ? t('1 more line') : t('{n} more lines', { n: count })}: ↓`
}
