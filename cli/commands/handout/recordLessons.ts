/** Records the cells that run a private protocol, so that students can read those lessons without its code. */
import { toPool } from '../../../src/core/base/views/pool.ts'
import { stripLesson } from '../../../src/lessons/format/comments/lessonComments.ts'
import { cellsOf, isRun, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { type Recordings, recordingsPath, recordingsText } from '../../../src/lessons/format/recordings.ts'
import { clustersIn } from '../../../src/lessons/run/cellChanges.ts'
import { lessonVariants } from '../../../src/lessons/run/figure/recordFigure.ts'
import { runAllCells, SESSION_INPUT } from '../../course/kernels/newSession.ts'
import {
  needsProtocols,
  privateNames,
  quotingCell,
  runsPrivateProtocol,
} from '../../course/protocols/privateProtocols.ts'

/** Returns the text of each file by its path. */
export async function recordLessons(lessons: readonly Lesson[]): Promise<Map<string, string>> {
  const files = new Map<string, string>()
  for (const lesson of lessons.filter((one) => runsPrivateProtocol(one) && quotingCell(one) === undefined)) {
    const recordings: unknown = JSON.parse(
      JSON.stringify(await recordingsOf(stripLesson(lesson)), withoutToken),
    )
    files.set(recordingsPath(lesson), recordingsText(toPool(recordings)))
  }
  return files
}

async function recordingsOf(lesson: Lesson): Promise<Recordings> {
  const protocols = privateNames().filter((name) => cellsOf(lesson).flatMap(clustersIn).includes(name))
  const { cells } = await runAllCells(lesson)
  const variants = lessonVariants(lesson, SESSION_INPUT)
  const needed = cells.filter(({ cell }) => needsProtocols(lesson, cell, protocols))
  return {
    schemaVersion: 1,
    protocols,
    cells: needed
      .filter(({ cell }) => isRun(cell))
      .map(({ cell: { id, source }, ...state }) => ({ id, source, state, variants: variants.get(id) ?? {} })),
    challenges: needed.flatMap(({ cell }) => (cell.kind === 'challenge' ? cell.id : [])),
  }
}

/** Nothing can replay a token without the protocol, so neither a figure nor a verdict may offer one. */
function withoutToken(this: object, key: string, value: unknown): unknown {
  return key === 'token' && ('scenes' in this || 'headline' in this) ? null : value
}
