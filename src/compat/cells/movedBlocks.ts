/** Maps the prose and folds of earlier releases, which a saved position names by number, and their replaced problems, to today's ids. */
import { ownValue } from '../../core/base/ownValue.ts'
import SINCE_1_1 from './movedBlocks11.json' with { type: 'json' }
import SINCE_1_2 from './movedBlocks12.json' with { type: 'json' }
import SINCE_1_3 from './movedBlocks13.json' with { type: 'json' }
import SINCE_1_4 from './movedBlocks14.json' with { type: 'json' }

/** Is saved with a position. One without it refers to the order of blocks in 1.1.0, 2 to that in 1.2.0, and so on. */
export const LAYOUT = 5

/** `lesson` is the id of a built-in lesson. Returns `id` itself if that block hasn't moved since `layout`. */
export function movedBlock(lesson: string, id: string, layout: unknown): string {
  const first = ([undefined, 2, 3, 4] as unknown[]).indexOf(layout)
  const tables = first < 0 ? [] : [SINCE_1_1, SINCE_1_2, SINCE_1_3, SINCE_1_4].slice(first)
  return tables.reduce(
    (now, table) => ownValue(ownValue<Record<string, string>>(table, lesson) ?? {}, now) ?? now,
    id,
  )
}
