/** A hook for the text around the board: what a tour shows, and what a violated property means. */

import { useMemo } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { indentBy, wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { AnyProperty } from '../../../src/core/world/property.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { explanationOf, type Section } from '../../../src/lessons/gallery/galleryEntry.ts'
import { galleryOf } from '../../../src/lessons/gallery/galleryOf.ts'
import type { PlayedPart } from '../../../src/lessons/gallery/playPart.ts'
import { propertyWords } from '../../../src/lessons/run/figure/propertyWords.ts'
import { readLessons } from '../../course/readLessons.ts'
import type { Walk } from '../../course/walk.ts'
import { useNavigation } from '../../hooks/navigation.ts'
import type { Notify } from '../../hooks/notice.ts'
import { brokenLines } from '../../lines/trace/sight.ts'
import type { OpenTrace } from './openTraces.ts'
import { padToHeight } from './tracePage.ts'

/** The step of a tour that the debugger plays. */
export interface TourPart {
  readonly says: string
  readonly played: PlayedPart
  /** False if the protocol's own picture takes the place of the tiles. */
  readonly hasTiles: boolean
  /** The properties not to report. */
  readonly ignored: readonly string[]
  /** What Enter does. */
  readonly button: string
  next(): void
  /** Moves by some parts, without leaving the tour. */
  turn(by: number): void
  /** Whether the tour fills the terminal, which lasts from part to part. */
  readonly fullScreen: readonly [isFull: boolean, setFull: (isFull: boolean) => void]
  /** Whether `next` begins by crashing this node. */
  crashes(node: string): boolean
}

/** Returns the tour's narration of the current step. A branch has left the tour's script, so it has none. */
export function cueAt(
  { at, isBranch }: OpenTrace,
  tour: TourPart | undefined,
): PlayedPart['cues'][number] | undefined {
  return isBranch ? undefined : tour?.played.cues[at - tour.played.from]
}

interface GuideProps {
  readonly walk: Walk
  /** The position to judge, or null while that would be too slow or unwanted. */
  readonly at: number | null
  readonly tour: TourPart | undefined
  /** The sentence for the current step, which replaces the tour's text. */
  readonly narration: string | undefined
  /** Whether to give the details of each violation, rather than the property's meaning. */
  readonly isDetailed: boolean
  readonly width: number
  readonly notify: Notify
}

interface GuidePanel {
  /** The tour's text. */
  readonly above: readonly Line[]
  /** The violation, if there is one. */
  readonly below: readonly Line[]
  openLesson(): void
}

/** The most rows that a violation may take from the view. */
const MAX_VIOLATION = 3

export function useGuidePanel({
  walk,
  at,
  tour,
  narration,
  isDetailed,
  width,
  notify,
}: GuideProps): GuidePanel {
  const { visit } = useNavigation()
  const textWidth = width - 2
  const sight = at === null ? null : walk.sightAt(at)
  const broken = sight?.properties.find(
    ({ kind, property }) => kind === 'broken' && !tour?.ignored.includes(property),
  )
  const property = walk.run?.model.properties.find(({ name }) => name === broken?.property)
  const section = useMemo(() => (property ? explainingSection(walk, property) : null), [property])

  const violationLines = (): readonly Line[] => {
    if (sight === null || broken === undefined) return []
    if (isDetailed) return brokenLines(sight, textWidth)
    if (property === undefined) return []
    // A tour leads to its lesson by itself.
    return wrapSpans(meaningLine(property, tour === undefined ? section : null), textWidth)
  }
  return {
    above: tour === undefined ? [] : indentBy(1, tourLines(tour, narration, textWidth)),
    below: indentBy(1, violationLines().slice(0, MAX_VIOLATION)),
    openLesson() {
      const found = explainingSection(walk, property)
      if (found === null) return notify(t('No lesson of this course covers this protocol.'))
      if (visit({ kind: 'lesson', id: found.id, section: found.heading })) return
      const command = `${programName()} learn ${found.id}${found.heading && ` --section "${found.heading}"`}`
      notify(t('To read it, run: {command}', { command }))
    },
  }
}

/** Every sentence of a part gets the same number of rows, so that the picture below stays in its place. */
function tourLines({ says, played }: TourPart, narration: string | undefined, width: number): Line[] {
  const wrap = (text: string): Line[] => wrapSpans(plain(text), width)
  const texts = new Set([says, ...played.cues.map(({ sentence }) => sentence)])
  const rows = Math.max(...[...texts].map((text) => wrap(text).length))
  return padToHeight(wrap(narration ?? says), rows)
}

/** Says in words which property is violated, and where that is explained. */
function meaningLine({ name, says = '' }: AnyProperty, section: Section | null): Line {
  const violation = t('Violates {property}.', { property: propertyWords([{ name, says }]) })
  const pointer = section === null ? '' : ` ${t('The menu opens {lesson}.', { lesson: section.label })}`
  return [...toned('bad', `✗ ${violation}`), ...toned('accent', pointer)]
}

/** Finds the section of a lesson that explains a violation of `property` or, without one, the protocol. */
function explainingSection({ run }: Walk, property: AnyProperty | undefined): Section | null {
  const [entry] = galleryOf(readLessons().lessons, run?.origin.program ?? '')
  if (entry === undefined) return null
  if (run === undefined || property === undefined) return explanationOf(entry, '', [])
  return explanationOf(entry, property.name, run.origin.rules)
}
