/** Maps the prose and folds of release 1.1.0, which a saved position names by number, to their numbers today. */
import { ownValue } from '../../core/base/ownValue.ts'
import MOVED from './movedBlocks.json' with { type: 'json' }

/** Is saved with a position. One without it refers to the order of blocks in 1.1.0. */
export const LAYOUT = 2

/** `lesson` is the id of a built-in lesson. Returns `id` itself if that block hasn't moved. */
export function movedBlock(lesson: string, id: string): string {
  return ownValue(ownValue<Record<string, string>>(MOVED, lesson) ?? {}, id) ?? id
}
