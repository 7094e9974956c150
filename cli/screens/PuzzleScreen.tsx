/** The puzzle screen: a task, the board, and a prompt for the commands that the board doesn't offer. */

import { type ReactElement, use, useState } from 'react'
import { t } from '../../src/core/base/text/language.ts'
import { type Line, toned } from '../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../src/core/draw/markdown/markdown.ts'
import type { Session } from '../../src/core/scenario/session.ts'
import { SHARED_PROGRAM } from '../../src/lessons/format/pages/sharedProgram.ts'
import { followSolution } from '../../src/lessons/run/puzzle/followSolution.ts'
import type { PuzzlePosition } from '../../src/lessons/run/puzzle/puzzle.ts'
import { Frame, Lines } from '../components/Frame.tsx'
import { hintHeight, PromptBar, promptBarHeight } from '../components/PromptBar.tsx'
import { Reading } from '../components/Reading.tsx'
import { type Mark, powerHint, useBoard } from '../hooks/board.ts'
import { useCopy } from '../hooks/clipboard.ts'
import { useKeys } from '../hooks/keys.tsx'
import { useLectureKeys } from '../hooks/lecture.ts'
import { useNavigation } from '../hooks/navigation.ts'
import { type Notify, useNotice } from '../hooks/notice.ts'
import { usePrompt } from '../hooks/prompt.ts'
import { SizeContext, useRoom } from '../hooks/room.ts'
import type { Piece } from '../lines/board/pieces.ts'
import { puzzlePage } from '../lines/board/puzzlePage.ts'
import { progressLine } from '../lines/progressLine.ts'
import { promptHints } from '../lines/promptHints.ts'
import { positionLines, storyLines } from '../lines/puzzleLines.ts'
import { type Binding, KEYS, type KeyLabels, relabelBindings } from '../terminal/keys.ts'
import { type PuzzleGame, usePuzzleGame } from './puzzleGame.tsx'

export interface PuzzleProps {
  readonly where: readonly string[]
  /** Markdown, as are the hints. */
  readonly goal: string
  readonly hints: readonly string[]
  /** Offered after the last hint, unless it is empty. `play` gets this very array. */
  readonly solution: readonly string[]
  /** The session that `play` uses. */
  readonly session: Session
  readonly opening: PuzzlePosition
  /** Plays commands from the opening position. The host saves the moves, and notices a solution. */
  play(lines: readonly string[]): PuzzlePosition
  /** Whether the prompt is open at first. */
  readonly types?: boolean
}

/** The context of the screen's keys and footer. */
interface PuzzleState extends PuzzleProps {
  readonly game: PuzzleGame
  readonly board: ReturnType<typeof useBoard>
  /** The hints that have been revealed, as numbered Markdown. */
  readonly shownHints: readonly string[]
  readonly hasHint: boolean
  revealHint(): void
  readonly notify: Notify
}

export function PuzzleScreen(props: PuzzleProps) {
  const { where, goal, hints } = props
  const size = use(SizeContext)
  const [notice, notify] = useNotice()
  const [isTyping, setTyping] = useState(props.types === true)
  const [isFull, setFull] = useState(false)
  const room = useRoom(isTyping ? promptBarHeight(size) : 0, isFull)
  const game = usePuzzleGame(props.opening, props.play, () => setTyping(false))
  const { position } = game
  const hasPar = position.done && position.par !== null

  const mark = useState<Piece | null>(null)
  const board = useBoard({
    nodes: position.scene.nodes,
    offers: position.offers,
    mark,
    isOptional: false,
    play: ({ line }) => game.move(line),
    notify,
  })
  const [hintCount, setHintCount] = useState(0)
  const shownHints = hints
    .slice(0, hintCount)
    .map((hint, i) => t('**Hint {at} of {all}.** {hint}', { at: i + 1, all: hints.length, hint }))
  const state: PuzzleState = {
    ...props,
    game,
    board,
    shownHints,
    hasHint: !position.done && hintCount < hints.length,
    revealHint: () => setHintCount(Math.min(hintCount + 1, hints.length)),
    notify,
  }
  const promptBar = usePuzzlePrompt(state, isTyping, () => setTyping(false))
  usePuzzleKeys(state, {
    isActive: !isTyping && board.slider === null,
    isFull,
    setFull,
    mark,
    openPrompt: () => setTyping(true),
  })

  return (
    <Frame
      where={where}
      isFull={isFull}
      status={toned(position.done && !position.isRevealed ? 'good' : 'plain', position.score)}
      progress={stepProgress(position, room.width)}
      below={
        isTyping ? '' : hasPar ? t('Par is the length of the shortest solution.') : (board.caption ?? '')
      }
      keys={isTyping ? KEYS.prompt : footerKeys(state)}
      notice={notice}
      bar={promptBar}
    >
      <Lines lines={puzzlePage(position, { ...board, goal, hint: shownHints.at(-1) ?? '' }, room)} />
    </Frame>
  )
}

/** Returns the prompt if it is open. Besides moves, it understands the words `hint`, `reset` and `solution`. */
function usePuzzlePrompt(state: PuzzleState, isOpen: boolean, close: () => void): ReactElement | null {
  const { game, session } = state
  const size = use(SizeContext)
  const [history, setHistory] = useState<readonly string[]>([])
  const complete = (head: string): readonly string[] => session.complete(head)
  const [prompt] = usePrompt({
    isActive: isOpen,
    history,
    complete,
    submit(typed) {
      setHistory([...history, ...typed])
      const lines = [...game.position.moves, ...typed.map((line) => line.trim())]
      if (lines.includes('hint')) state.revealHint()
      if (lines.includes('solution')) return game.replay(state.solution)
      const sinceReset = lines.slice(lines.lastIndexOf('reset') + 1)
      game.replay(sinceReset.filter((line) => line !== 'hint'))
    },
    leave: close,
    pageUp: () => {},
    pageDown: () => {},
  })
  if (!isOpen) return null
  const hints = promptHints(prompt, session, complete, { width: size.columns, height: hintHeight(size) })
  return <PromptBar prompt={prompt} hints={hints} />
}

interface KeyOptions {
  readonly isActive: boolean
  readonly isFull: boolean
  setFull(isFull: boolean): void
  readonly mark: Mark
  openPrompt(): void
}

function usePuzzleKeys(state: PuzzleState, options: KeyOptions): void {
  const { game, board, solution, notify } = state
  const { isActive, isFull, setFull } = options
  const { position } = game
  const [, setMark] = options.mark
  const { back, show } = useNavigation()
  const copy = useCopy()
  useKeys(
    'puzzle',
    {
      ...board.actions,
      ...(position.done && { act: back }),
      power: ({ name }) => switchPower(state, Number(name) - 1),
      undo: game.undo,
      redo() {
        if (game.canRedo) game.redo()
        else notify(t('There is nothing to redo. ↑, ↓ and Tab move the selection.'))
      },
      reset() {
        setMark(null)
        game.reset()
      },
      hint() {
        if (state.hasHint || solution.length === 0) state.revealHint()
        else notify(t('There are no more hints, but the menu can show a solution.'))
      },
      solution() {
        if (solution.length > 0) game.replay(solution)
        else notify(t('This puzzle shows no solution.'))
      },
      task: () =>
        show(<Reading title={state.where.at(-1) ?? ''} linesAt={(width) => taskLines(state, width)} />),
      copy: () =>
        notify(copy(`${SHARED_PROGRAM} replay ${position.token}`, t('the command that replays your run'))),
      prompt: options.openPrompt,
      back,
      fullScreen: () => setFull(true),
    },
    { isActive, moves: board.moves, says: menuLabels(state) },
  )
  const step = (by: 1 | -1): void => stepThroughSolution(state, by)
  useLectureKeys({ isFull, setFull, step, rewind: () => game.replay([]) }, isActive)
}

/** Crashes or restarts the node at this index. */
function switchPower({ game, notify }: PuzzleState, index: number): void {
  const { scene, offers } = game.position
  const node = scene.nodes[index]?.name
  // A node's repairs follow its faults, so a paused node resumes instead of crashing.
  const power = offers.findLast(({ at, isPower }) => at === node && isPower)?.move
  if (power) game.move(power.line)
  else notify(t('In this puzzle, only a node with a number on its tile can crash or restart.'))
}

/** Plays the solution's next move for a presenter, or takes back the last one. */
function stepThroughSolution({ game, solution, notify }: PuzzleState, by: 1 | -1): void {
  if (by < 0) return game.replay(game.position.moves.slice(0, -1))
  const linesOrRefusal = followSolution(game.position, solution)
  if (typeof linesOrRefusal === 'string') notify(linesOrRefusal)
  else game.replay(linesOrRefusal)
}

/** Lays out the whole task, of which the board's page may show only a part. */
function taskLines({ goal, shownHints, game: { position } }: PuzzleState, width: number): Line[] {
  const blocks = [
    ...[goal, ...shownHints].map((text) => renderMarkdown(text, width)),
    positionLines(position, width),
    storyLines(position, width).flat(),
  ]
  return blocks.flatMap((block) => [...block, []])
}

/** Returns the menu entries that can't run now, with an empty text. */
function menuLabels({ game, hasHint, solution }: PuzzleState): KeyLabels<'puzzle'> {
  return {
    ...(game.position.moves.length === 0 && { undo: '', reset: '' }),
    ...(!game.canRedo && { redo: '' }),
    ...(!hasHint && { hint: '' }),
    ...(solution.length === 0 && { solution: '' }),
  }
}

/** An empty label hides a hint. */
function footerKeys({ game, board, hasHint }: PuzzleState): readonly Binding[] {
  if (board.sliderKeys !== null) return board.sliderKeys
  const { moves, done, steps, limit, par, scene } = game.position
  const isStuck = !done && board.selected === null
  const isOutOfSteps = !done && steps >= (limit ?? Infinity)
  const isAbovePar = done && steps > (par ?? steps)
  const power = powerHint(scene.nodes, board.pieces)
  const keys = relabelBindings('puzzle', {
    ...board.labels,
    power: power.label,
    // The keys that lead back need the room.
    ...(isOutOfSteps && { break: '', up: '', power: '' }),
    ...((done || isStuck) && { act: done ? t('continue') : '', break: '', up: '', power: '' }),
    ...(moves.length === 0 && { undo: '' }),
    reset: isStuck || isOutOfSteps || isAbovePar ? t('start over') : '',
    hint: hasHint ? t('hint') : '',
    copy: done ? t('share') : '',
  })
  return keys.map((key) => {
    if (key.action === 'power') return { ...key, shown: power.shown }
    // The digits need the room that Tab takes.
    return key.action === 'up' && power.label !== '' ? { ...key, shown: '↑↓' } : key
  })
}

/** Draws the steps taken, out of the limit. Without one, the line fills only when the puzzle is solved. */
function stepProgress({ steps, limit, done }: PuzzlePosition, width: number): Line {
  if (limit === null) return progressLine([done ? 'done' : 'open'], null, width)
  const length = Math.max(steps, limit)
  const marks = Array.from({ length }, (_, i) => (i < steps ? 'done' : 'open'))
  return progressLine(marks, null, width)
}
