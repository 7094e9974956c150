/** Migrates a reading position that names a block of prose or a fold only by its number. */
import { ownValue } from '../../core/base/ownValue.ts'
import SINCE_1_1 from './movedBlocks11.json' with { type: 'json' }
import SINCE_1_2 from './movedBlocks12.json' with { type: 'json' }
import SINCE_1_3 from './movedBlocks13.json' with { type: 'json' }
import SINCE_1_4 from './movedBlocks14.json' with { type: 'json' }
import SECTIONS from './sections15.json' with { type: 'json' }

interface Place {
  readonly block: string
  readonly focus: string | null
  readonly section?: unknown
  readonly layout?: unknown
}

/** Adds the section to a position in a built-in lesson, unless it has one. */
export function migratePlace<T extends Place>(lesson: string, place: T): T {
  if (place.section !== undefined) return place
  const block = movedBlock(lesson, place.block, place.layout)
  const focus = place.focus === null ? null : movedBlock(lesson, place.focus, place.layout)
  return { ...place, block, focus, section: sectionOf(lesson, block) }
}

/** Each section of 1.5.0 is listed as its first block's number, the count of folds above it, and its anchor. */
function sectionOf(lesson: string, block: string): string | undefined {
  const [, kind, number] = /#(prose|fold)-([\d.]+)$/.exec(block) ?? []
  if (kind === undefined) return undefined
  const sections = (ownValue<string>(SECTIONS, lesson)?.split(' ') ?? []).map((entry) => entry.split('/'))
  const startsAbove = ([first, folds]: string[]): boolean =>
    kind === 'fold'
      ? Number(folds) < Number(number)
      : first!.localeCompare(number!, 'en', { numeric: true }) <= 0
  return sections.findLast(startsAbove)?.[2]
}

/** Returns the id in 1.5.0. A position without a `layout` is from 1.1.0, one with 2 from 1.2.0, and so on. */
function movedBlock(lesson: string, id: string, layout: unknown): string {
  const first = ([undefined, 2, 3, 4] as unknown[]).indexOf(layout)
  const tables = first < 0 ? [] : [SINCE_1_1, SINCE_1_2, SINCE_1_3, SINCE_1_4].slice(first)
  return tables.reduce(
    (now, table) => ownValue(ownValue<Record<string, string>>(table, lesson) ?? {}, now) ?? now,
    id,
  )
}
