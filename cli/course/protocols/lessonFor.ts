/** Chooses the cells that run on the learner's version of a protocol. */
import type { Lesson, Part } from '../../../src/lessons/format/lesson.ts'
import { cellsUsing } from '../../../src/lessons/run/cellChanges.ts'
import { NO_LESSON } from '../kernels/newSession.ts'
import { readLessons } from '../readLessons.ts'

/** Returns the lesson with the most cells on the protocol. If there is none, makes up a few random runs. */
export function lessonFor(protocol: string): Lesson {
  const uses = readLessons().lessons.map((lesson) => ({ lesson, cells: cellsUsing(lesson, protocol).length }))
  const [best] = uses.toSorted((a, b) => b.cells - a.cells)
  if (best !== undefined && best.cells > 0) return best.lesson
  const part = (id: string, command: string): Part => {
    const commands = [`cluster ${protocol}`, command].map((text, i) => ({ text, line: i + 1 }))
    const source = commands.map(({ text }) => text).join('\n')
    return {
      kind: 'cell',
      line: 1,
      cell: { kind: 'scenario', id, source, line: 1, commands, expected: null, own: null },
    }
  }
  return {
    ...NO_LESSON,
    title: 'random testing',
    parts: [part('no-faults', 'simulate'), part('faults', 'fuzz')],
  }
}
