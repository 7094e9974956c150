/** The gallery's list of tours or of all protocols, grouped by unit, beside a description of the selected one. */
import { useState } from 'react'
import { t } from '../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../src/core/base/views/view.ts'
import type { Lesson } from '../../src/lessons/format/lesson.ts'
import { type GalleryEntry, hasTour, isFeatured } from '../../src/lessons/gallery/galleryEntry.ts'
import { Frame } from '../components/Frame.tsx'
import { Panes } from '../components/Panes.tsx'
import { QueryBar, withoutLast } from '../components/QueryBar.tsx'
import { useKeys } from '../hooks/keys.tsx'
import { useNavigation } from '../hooks/navigation.ts'
import { useRoom } from '../hooks/room.ts'
import { scrollActions, useTop } from '../hooks/scroll.ts'
import { markSelected, pane } from '../lines/panes.ts'
import { wrapAfter } from '../lines/wrapAfter.ts'
import { relabelBindings } from '../terminal/keys.ts'

interface GalleryListProps {
  readonly gallery: readonly GalleryEntry[]
  readonly lessons: readonly Lesson[]
  readonly open: (entry: GalleryEntry) => void
}

/** The listed protocols, by the name of their unit. */
type Units = ReadonlyMap<string, readonly GalleryEntry[]>

const LIST_WIDTH = 38
/** The width from which the description has room beside the list. */
const TWO_PANES = 68

export function GalleryList({ gallery, lessons, open }: GalleryListProps) {
  const { back } = useNavigation()
  const [showsAll, setShowsAll] = useState(false)
  /** The text that is being searched for, or null if the search is closed. */
  const [query, setQuery] = useState<string | null>(null)
  const [chosen, choose] = useState<GalleryEntry>()
  const isSearching = query !== null
  const { width, paneHeight: height } = useRoom(isSearching ? 1 : 0)

  const isTours = !isSearching && !showsAll
  const entries = gallery.filter((one) => (isTours ? isFeatured(one) : matches(one, query ?? '')))
  const units = byUnit(entries, lessons)
  const listed = [...units.values()].flat()
  const at = chosen === undefined ? 0 : Math.max(0, listed.indexOf(chosen))
  const selected = listed[at]

  const move = (by: number): void => choose(listed[Math.max(0, Math.min(listed.length - 1, at + by))])
  const search = (text: string | null): void => {
    setQuery(text)
    choose(undefined)
  }
  const listActions = {
    ...scrollActions(move, listed.length, Math.floor(height / 2)),
    open: () => selected && open(selected),
  }
  useKeys(
    'gallery',
    { ...listActions, all: () => setShowsAll(!showsAll), find: () => search(''), back },
    { isActive: !isSearching, says: showsAll ? { all: t('Show only the tours') } : {} },
  )
  useKeys(
    'find',
    { ...listActions, erase: () => search(withoutLast(query ?? '')), clear: () => search(null) },
    { isActive: isSearching, typed: (text) => search(query + text) },
  )

  const listWidth = width < TWO_PANES ? width : Math.max(LIST_WIDTH, Math.floor(width / 3))
  const list = useListPane(units, selected, { title: listTitle(isTours, query), width: listWidth, height })
  const keys = isSearching
    ? relabelBindings('find', { open: openLabel(selected), clear: t('back') })
    : relabelBindings('gallery', { open: openLabel(selected), all: showsAll ? t('tours') : t('all') })
  return (
    <Frame
      where={[t('Gallery')]}
      status={t('{n} of {all} protocols', { n: listed.length, all: gallery.length })}
      keys={keys}
      bar={isSearching && <QueryBar mark="/" text={query} />}
      hasPanes
    >
      <Panes left={list} right={descriptionPane(selected, width - listWidth, height)} />
    </Frame>
  )
}

function matches({ title, says, name, family }: GalleryEntry, query: string): boolean {
  const text = `${title} ${says} ${name} ${family}`.toLowerCase()
  const words = query.toLowerCase().split(/\s+/)
  return words.every((word) => text.includes(word))
}

/** Groups protocols in the order of their lessons. A course's own come first, and those without a lesson last. */
function byUnit(entries: readonly GalleryEntry[], lessons: readonly Lesson[]): Units {
  const lessonAt = ({ lesson }: GalleryEntry): number => lessons.findIndex(({ id }) => id === lesson?.id)
  const rank = (one: GalleryEntry): number => {
    const isCoursesOwn = one.family === ''
    if (isCoursesOwn) return -1
    return one.lesson === null ? lessons.length : lessonAt(one)
  }
  return Map.groupBy(
    entries.toSorted((a, b) => rank(a) - rank(b)),
    (one) => lessons[lessonAt(one)]?.unit || t('Other protocols'),
  )
}

function listTitle(isTours: boolean, query: string | null): string {
  if (isTours) return t('Guided tours')
  return query ? t('Results') : t('All protocols')
}

function openLabel(selected: GalleryEntry | undefined): string {
  if (selected === undefined) return ''
  return hasTour(selected) ? t('take the tour') : t('watch it')
}

/** Draws the list, scrolled so that the selected protocol is in view. */
function useListPane(
  units: Units,
  selected: GalleryEntry | undefined,
  { title, width, height }: { readonly title: string; readonly width: number; readonly height: number },
): Line[] {
  const rows = [...units].flatMap(([unit, entries]) => [
    { line: toned('dim', ` ${unit}`), entry: null },
    ...entries.flatMap((entry) =>
      titleLines(entry, entry === selected, width - 2).map((line) => ({ line, entry })),
    ),
  ])
  const selectedRow = rows.findLastIndex(({ entry }) => entry === selected)
  const top = useTop(selectedRow, rows.length, height - 2)
  const lines = rows.slice(top).map(({ line }) => line)
  const below = new Set(rows.slice(top + height - 2).flatMap(({ entry }) => entry ?? []))
  return pane(rows.length === 0 ? [plain(` ${t('Nothing matches.')}`)] : lines, {
    title,
    note: below.size > 0 ? `↓ ${t('{n} more', { n: below.size })}` : '',
    width,
    height,
    tone: 'you',
    padding: 0,
  })
}

function titleLines({ title }: GalleryEntry, isSelected: boolean, width: number): Line[] {
  const lines = wrapAfter(isSelected ? ' ▸ ' : '   ', plain(title), width - 1)
  return isSelected ? lines.map((line) => markSelected(line, width)) : lines
}

function descriptionPane(selected: GalleryEntry | undefined, width: number, height: number): Line[] {
  if (width === 0) return []
  if (selected === undefined) return pane([], { title: '', width, height })
  return pane(description(selected, width - 4), { title: selected.name, width, height })
}

function description({ title, says, steps, lesson }: GalleryEntry, width: number): Line[] {
  const parts = steps.slice(1).flatMap(({ button }) => wrapAfter(toned('dim', '· '), plain(button), width))
  return [
    wrapAfter('', toned('strong', title), width),
    wrapAfter('', plain(says), width),
    parts.length === 0 ? [] : [toned('dim', t('You watch it run, and then:')), ...parts],
    lesson ? wrapAfter('', toned('dim', t('Explained in {lesson}', { lesson: lesson.label })), width) : [],
  ].flatMap((paragraph) => (paragraph.length === 0 ? [] : [...paragraph, []]))
}
