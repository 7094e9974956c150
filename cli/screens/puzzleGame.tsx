/** A hook for the moves that have been played in a puzzle, and those that have been undone. */
import { useState } from 'react'
import { renderView } from '../../src/core/draw/text.ts'
import type { PuzzlePosition } from '../../src/lessons/run/puzzle/puzzle.ts'
import { Reading } from '../components/Reading.tsx'
import { useNavigation } from '../hooks/navigation.ts'

export interface PuzzleGame {
  readonly position: PuzzlePosition
  readonly canRedo: boolean
  /** Plays these commands from the opening position, and forgets the undone moves. */
  replay(lines: readonly string[]): void
  /** Plays one more command. */
  move(line: string): void
  undo(): void
  redo(): void
  /** Undoes every move. */
  reset(): void
}

export function usePuzzleGame(
  opening: PuzzlePosition,
  play: (lines: readonly string[]) => PuzzlePosition,
  onSolved: () => void,
): PuzzleGame {
  const { show } = useNavigation()
  const [position, setPosition] = useState(opening)
  /** The moves that have been undone, in the order in which they were played. */
  const [undone, setUndone] = useState<readonly string[]>([])
  const { moves } = position

  const goTo = (lines: readonly string[], nowUndone: readonly string[]): void => {
    const next = play(lines)
    setPosition(next)
    setUndone(nowUndone)
    if (next.done) onSolved()
    const { output } = next
    // A command such as `show timeline` has output instead of an effect.
    if (output !== null)
      show(<Reading title={lines.at(-1) ?? ''} linesAt={(width) => renderView(output, { width })} />)
  }
  return {
    position,
    canRedo: undone.length > 0,
    replay: (lines) => goTo(lines, []),
    move: (line) => goTo([...moves, line], []),
    undo: () => goTo(moves.slice(0, -1), [...moves.slice(-1), ...undone]),
    redo: () => goTo([...moves, ...undone.slice(0, 1)], undone.slice(1)),
    reset: () => goTo([], [...moves, ...undone]),
  }
}
