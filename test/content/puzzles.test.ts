/** Checks that every challenge and every incident's reproduction can be solved on the board, in 80 by 24. */
import { describe, expect, test } from 'vitest'
import { newSession, SESSION_INPUT } from '../../cli/course/kernels/newSession.ts'
import { followPiece, nextPiece, type Option, type Piece, piecesOf } from '../../cli/lines/board/pieces.ts'
import { puzzlePage } from '../../cli/lines/board/puzzlePage.ts'
import { asciiText } from '../../cli/terminal/theme.ts'
import { withCurlyQuotes } from '../../src/core/base/text/phrasing.ts'
import { lineText } from '../../src/core/base/views/view.ts'
import { textWidth } from '../../src/core/draw/wrap.ts'
import type { Session } from '../../src/core/scenario/session.ts'
import { practiceIncidents } from '../../src/lessons/format/incident/loadIncidents.ts'
import type { Move } from '../../src/lessons/format/lesson.ts'
import { reproductionJudge, reproductionPuzzle } from '../../src/lessons/incident/reproduction.ts'
import { openPuzzle } from '../../src/lessons/run/puzzle/openPuzzle.ts'
import type { PuzzlePosition } from '../../src/lessons/run/puzzle/puzzle.ts'
import { CHALLENGES, opened } from './challenges.ts'

const ROOM = { width: 80, height: 20 }

function movesIn(option: Option<Move> | null): Move[] {
  return option === null ? [] : 'options' in option ? option.options.flatMap(movesIn) : [option]
}

/** Follows a solution as a learner would: presses ↓ until the selection has the move, and plays that. */
function expectSolvable(
  session: Session,
  solution: readonly string[],
  positionAfter: (lines: readonly string[]) => PuzzlePosition,
  goal: string,
): void {
  const stateAfter = (line: string): string => {
    const { run } = session
    session.execute(line)
    const { world } = session
    session.run = run
    return JSON.stringify(world)
  }
  let position = positionAfter([])
  let selected: Piece<Move> | null = null
  const page = (pieces: readonly Piece[]): string => {
    const lines = puzzlePage(position, { pieces, selected, goal, hint: '', slider: null }, ROOM).map(lineText)
    const text = lines.join('\n')
    expect(Math.max(...lines.map(textWidth)), text).toBeLessThanOrEqual(ROOM.width)
    expect(asciiText(lines.join('')), text).not.toMatch(/[^ -~]|undefined|\d more\b(?! than)/)
    // The last line to be drawn is the first to be lost.
    const last =
      (position.done && position.story.at(-1)) ||
      position.says ||
      position.story.at(-1) ||
      (pieces.some(({ kind }) => kind === 'node') ? 'too.' : 'it.')
    expect(text.trimEnd().slice(-3), text).toBe(withCurlyQuotes(last).slice(-3))
    return text
  }
  for (const line of solution) {
    const wanted = stateAfter(line)
    const pieces = piecesOf(position.scene.nodes, position.offers, false)
    selected = followPiece(pieces, selected, () => false)
    const arriving = position.scene.messages.filter(({ fate }) => fate === 'arrives')
    const text = page(pieces)
    expect(text.match(/[▶◀▷◁↻]/g)?.length ?? 0, text).toBeGreaterThanOrEqual(arriving.length)
    let move: Move | undefined
    for (let presses = 0; presses < pieces.length && move === undefined; presses++) {
      selected = nextPiece(pieces, selected, 1)!
      const { main, breaks, more } = selected
      move = [main, breaks, ...more].flatMap(movesIn).find((one) => stateAfter(one.line) === wanted)
    }
    expect(move, line).toBeDefined()
    expect(move!.label).not.toBe(move!.line)
    page(pieces)
    position = positionAfter([...position.moves, move!.line])
  }
  expect(position).toMatchObject({ done: true, steps: position.par })
  selected = null
  page([])
}

describe.each(practiceIncidents().map((incident) => [incident.id, incident] as const))(
  '%s',
  (_, incident) => {
    test.each(incident.causes)(
      'with $id is reproduced in par on the board',
      { tags: 'full' },
      ({ words, says }) => {
        const [session, puzzle] = [newSession(), reproductionPuzzle(incident, words, SESSION_INPUT)]
        const positionAfter = openPuzzle(session, puzzle, reproductionJudge(incident, puzzle))
        expect(puzzle.correct, 'the solution leaves the correct protocol intact').not.toBeNull()
        const symptom = session.current.model.properties.find(({ name }) => name === incident.symptom)!
        expectSolvable(
          session,
          puzzle.solution,
          positionAfter,
          `${says} **Make this cluster violate “${symptom.says}”.**`,
        )
      },
    )
  },
)

describe.each(CHALLENGES)('%s', (_, cell) => {
  test('is solved in par on the board', { tags: 'full' }, () => {
    const { session, puzzle, positionAfter } = opened(cell)
    expectSolvable(session, puzzle.solution, positionAfter, cell.says)
  })

  test('names no command, property or rule in its goal and hints', () => {
    const words = [cell.says, ...(cell.hints ?? [])].join(' ')
    const commands = newSession().commands.map((command) => command.name)
    expect(words).not.toMatch(new RegExp(`\`(?:${commands.join('|')}) |rule\\.|\`${cell.property}\``))
  })
})
