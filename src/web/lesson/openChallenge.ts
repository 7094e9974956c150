/** Opens a lesson's challenge as a puzzle, and saves the reader's moves. */
import type { Lesson } from '../../lessons/format/lesson.ts'
import type { PuzzlePosition } from '../../lessons/run/puzzle/puzzle.ts'
import type { LiveChallenge } from '../../teaching/export/index.ts'
import { Kernel, quotesSource } from '../kernel/kernel.ts'
import { EMBEDDED } from '../lecture/embedding.ts'
import { isOneFile } from '../page/oneFile.ts'
import { PuzzleView } from '../puzzle/puzzleView.ts'
import type { LessonRecord } from './lessonRecord.ts'
import { openPlayer } from './openPlayer.ts'
import { liftVeil } from './veils.ts'
import { WORDS } from './words.ts'

/** Replaces the element `start`. A `shared` token plays in front of the board, and earns the reader nothing. */
export async function openChallenge(
  { id, puzzle, hints, property }: LiveChallenge,
  lesson: Lesson,
  record: LessonRecord,
  start: HTMLElement,
  shared: string | null,
): Promise<void> {
  // A kernel of its own, so that a move never waits for a cell's search.
  const kernel = new Kernel(lesson)
  const { solution } = puzzle
  const section = start.closest('.challenge')!
  const play = async (lines: readonly string[]): Promise<PuzzlePosition> => {
    const position = await kernel.ask(
      'challenge',
      { id, puzzle, lines },
      { quotes: lines.some(quotesSource) },
    )
    const isSolution = lines === solution
    if (!isSolution) await record.save((work) => ({ moves: { ...work.moves, [id]: position.moves } }))
    if (!position.done) return position
    liftVeil(section)
    await record.finish(id, ({ done, revealed = [] }) =>
      isSolution && !done.includes(id) ? { revealed: [...revealed, id] } : {},
    )
    return { ...position, isRevealed: isSolution || record.isRevealed(id) }
  }
  const watch = (token: string): Promise<void> =>
    openPlayer(WORDS.solution, { token, properties: [property] })
  const linkTo = ({ token }: PuzzlePosition): string =>
    new URL(`${location.pathname}#solution:${id}:${token}`, location.href).href
  const view = new PuzzleView({
    play,
    hints,
    solution,
    address: `?embed=challenge-${encodeURIComponent(id)}`,
    goal: section.querySelector('strong')?.textContent,
    linkTo: isOneFile() ? undefined : linkTo,
    watch: ({ token }) => watch(token),
  })
  start.replaceWith(view.element)
  if (EMBEDDED !== null) view.lecture.show()
  await view.play(record.work.moves[id] ?? [])
  // An embedded puzzle must not take the keys from the page around it.
  if (EMBEDDED === null)
    view.element.querySelector<HTMLElement>('.pz-cluster')!.focus({ preventScroll: true })
  if (shared !== null) await watch(shared)
}
