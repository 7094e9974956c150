/** The playground's front page: a few protocols with pictures, and then the others, folded by family. */
import { type ReactNode, useEffect, useState } from 'react'
import { commaList } from '../../core/base/text/phrasing.ts'
import type { GalleryEntry } from '../../lessons/gallery/galleryEntry.ts'
import { WORDS } from './words.ts'

interface GalleryProps {
  readonly gallery: readonly GalleryEntry[]
  /** The protocol from which the visitor returns, and at which they continue. */
  readonly from: string | undefined
}

const NO_FILTER = { query: '', topic: '' }
const DIGITS: Readonly<Record<string, string>> = { two: '2', three: '3' }

/** Outlives the gallery while a protocol is open. The history entry has a copy, for the way back from a lesson. */
let lastFilter = NO_FILTER

export function Gallery({ gallery, from }: GalleryProps): ReactNode {
  // Null until the visitor filters. From then on, no card may take the focus.
  const [edited, setEdited] = useState<typeof NO_FILTER | null>(null)
  const { query, topic }: typeof NO_FILTER = edited ?? history.state?.filter ?? lastFilter
  useEffect(() => {
    lastFilter = { query, topic }
    history.replaceState({ filter: lastFilter }, '')
  }, [query, topic])
  const words = query.toLowerCase().split(/\s+/)
  const matches = gallery.filter((one) => {
    const text = `${one.name} ${initialsOf(one)} ${one.title} ${one.says} ${topicOf(one)}`.toLowerCase()
    return (topic === '' || topic === topicOf(one)) && words.every((word) => text.includes(word))
  })
  const isFiltered = query !== '' || topic !== ''
  const isFeatured = (one: GalleryEntry): boolean => one.thumbnail !== undefined || one.family === ''
  const ordered = [...matches.filter(isFeatured), ...matches.filter((one) => !isFeatured(one))]
  const groups = Map.groupBy(ordered, (one) => (one.thumbnail && topic === '' ? WORDS.tours : topicOf(one)))
  return (
    <div className="sbp-gallery">
      <h2>{WORDS.gallery}</h2>
      <p className="lead">{WORDS.galleryLead}</p>
      <search>
        <input
          type="search"
          aria-label={WORDS.filter}
          placeholder={WORDS.filter}
          value={query}
          onChange={({ target }) => setEdited({ query: target.value, topic })}
        />
        <select
          aria-label={WORDS.topic}
          value={topic}
          onChange={({ target }) => setEdited({ query, topic: target.value })}
        >
          <option value="">{WORDS.allTopics}</option>
          {[...new Set(gallery.map(topicOf))].sort().map((one) => (
            <option key={one}>{one}</option>
          ))}
        </select>
      </search>
      <p role="status">{matches.length === 0 && WORDS.noMatch}</p>
      {[...groups].map(([heading, entries]) => {
        const cards = <Cards entries={entries} focused={edited === null ? from : undefined} />
        return isFiltered || entries.some(isFeatured) ? (
          <section key={heading}>
            <h3>{heading}</h3>
            {cards}
          </section>
        ) : (
          <details key={heading} open={entries.some(({ name }) => name === from)}>
            <summary>
              <b>{heading}</b> <span>{commaList(entries.map(({ title }) => title))}</span>
            </summary>
            {cards}
          </details>
        )
      })}
    </div>
  )
}

function Cards({
  entries,
  focused,
}: {
  readonly entries: readonly GalleryEntry[]
  readonly focused: string | undefined
}): ReactNode {
  return (
    <ul>
      {entries.map((one) => (
        <li key={one.name}>
          {one.thumbnail && (
            <div
              className="thumbnail"
              inert
              aria-hidden
              dangerouslySetInnerHTML={{ __html: one.thumbnail }}
            />
          )}
          <a className="title" href={`#${one.name}`} ref={one.name === focused ? focus : null}>
            {one.title}
          </a>
          <p>{one.says}</p>
          <LessonLink entry={one} />
        </li>
      ))}
    </ul>
  )
}

/** Returns an abbreviation such as 2pc or lww. */
function initialsOf({ name }: GalleryEntry): string {
  return name.replace(/([^-]+)-?/g, (_, word: string) => DIGITS[word] ?? word[0]!)
}

function topicOf({ family }: GalleryEntry): string {
  return WORDS.families[family] ?? family
}

function focus(link: HTMLElement | null): void {
  link?.focus()
}

export function LessonLink({ entry: { lesson } }: { readonly entry: GalleryEntry }): ReactNode {
  return (
    lesson && (
      <a className="sbp-lesson" href={lesson.href}>
        {WORDS.read(lesson.label)}
      </a>
    )
  )
}
