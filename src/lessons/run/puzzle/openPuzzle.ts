/** Plays a learner's moves in a puzzle, and describes the position that they lead to. */
import { sayScene, t, tn } from '../../../core/base/text/language.ts'
import type { Scene, SceneNode } from '../../../core/base/views/scene.ts'
import { linesView } from '../../../core/base/views/view.ts'
import { narrate } from '../../../core/draw/figure/narrate.ts'
import { sceneAt, sceneWithClocks } from '../../../core/draw/figure/sceneAt.ts'
import { stepFacts } from '../../../core/draw/figure/stepFacts.ts'
import { arrowRows } from '../../../core/draw/live/paintLinks.ts'
import { CHALLENGE_HELP, executeMove } from '../../../core/scenario/commands/challengeHelp.ts'
import { explainProblem, play } from '../../../core/scenario/play.ts'
import { ScenarioProblem } from '../../../core/scenario/problem.ts'
import type { Run, SearchObserver, Session } from '../../../core/scenario/session.ts'
import { obeyTiming } from './obeyTiming.ts'
import { offersOf } from './offers.ts'
import type { Extent, Judge, Puzzle, PuzzlePosition } from './puzzle.ts'
import { type PuzzlePicture, puzzlePicture } from './puzzlePicture.ts'

const MAX_STORY = 40
const HELP = { view: CHALLENGE_HELP, note: null }

/** Nothing can interrupt a search that a learner types, so it gives up early. */
const SHORT_SEARCHES: SearchObserver = {
  maxBytes: 256 * 1024 ** 2,
  seen: (progress) => (progress.kind === 'explore' ? progress.worlds < 200_000 : progress.runs < 200),
}

/**
 * Runs the setup in `session`, and throws `LineProblem` if it fails. The result plays commands from there, up
 * to the first that fails, and leaves the session at that position. To undo, pass one command less.
 */
export function openPuzzle(
  session: Session,
  puzzle: Puzzle,
  judge: Judge,
): (lines: readonly string[]) => PuzzlePosition {
  session.guard = null
  play(
    session,
    puzzle.setup.map((text, i) => ({ text, line: i + 1 })),
  )
  session.onlooker ??= SHORT_SEARCHES
  const mayLose = obeyTiming(session, puzzle.solution)
  const faults = puzzle.faults.filter((fault) => mayLose || fault !== 'drop')
  const opening = session.current
  const start = opening.moments.length
  const replay = (lines: readonly string[]): Pick<PuzzlePosition, 'moves' | 'output' | 'problem'> => {
    session.run = opening
    return playLines(session, lines)
  }
  const solution = replay(puzzle.solution).moves
  const best = judge(session, start)
  const par = best.done ? best.steps : null
  const extent = extentOf(session.current, start)
  const { restyle, diagram } = puzzlePicture(puzzle.look, session.current, start)
  return (lines) => {
    const played = replay(lines)
    const standing = judge(session, start)
    const run = session.current
    const end = run.moments.length
    const scene = sayScene(restyle(sceneWithClocks(run, end)))
    const extras = puzzle.extras.filter(({ line }) => !isUsedUp(line, played.moves, solution))
    const offers = standing.done ? [] : offersOf(session, { ...puzzle, faults, extras }, scene)
    const isInvolved = (name: string): boolean =>
      offers.some(({ at }) => at === name) ||
      scene.clients.some((one) => one.name === name && one.reply !== null)
    const isStuck = !standing.done && offers.every(({ move, more }) => move === null && more.length === 0)
    const isWaiting =
      session.guard !== null && offers.some(({ kind, move }) => kind === 'timer' && move === null)
    const remark = isStuck
      ? t('Nothing more can happen. Undo, or start over.')
      : isWaiting && end === start
        ? t('Timeouts are accurate here, so a timer waits for what is due before it.')
        : limitRemark(standing, puzzle.limit)
    return {
      ...played,
      ...standing,
      par,
      extent,
      scene,
      offers,
      limit: puzzle.limit,
      says: standing.says || remark,
      ahead: played.moves.every((move, i) => move === solution[i]) ? solution.slice(played.moves.length) : [],
      score: scoreOf(standing.steps, puzzle.limit, standing.done ? par : null),
      before: end > start ? sayScene(restyle(sceneWithClocks(run, end - 1))) : scene,
      diagram: diagram(run),
      clients: Object.keys(session.world.clients).filter(isInvolved),
      story: storyOf(run, Math.max(start, end - MAX_STORY), restyle),
      token: session.token(),
    }
  }
}

function limitRemark({ steps, done }: ReturnType<Judge>, limit: number | null): string {
  if (done || limit === null || steps < limit) return ''
  return steps === limit
    ? t('You are at the limit, but can go on. To solve it, undo or start over.')
    : t('You are over the limit, but can go on. To solve it, undo or start over.')
}

/** A request is on offer once, or as often as the solution sends it. */
function isUsedUp(line: string, moves: readonly string[], solution: readonly string[]): boolean {
  const timesIn = (lines: readonly string[]): number => lines.filter((one) => one === line).length
  return line.startsWith('request ') && timesIn(moves) >= Math.max(1, timesIn(solution))
}

function playLines(
  session: Session,
  lines: readonly string[],
): Pick<PuzzlePosition, 'moves' | 'output' | 'problem'> {
  const moves: string[] = []
  let output: PuzzlePosition['output'] = null
  for (const line of lines) {
    const before = session.world
    try {
      const { view, note } = line === 'help' ? HELP : executeMove(session, line)
      const isMove = session.world !== before
      if (isMove) moves.push(line)
      output = view ?? (isMove || note === null ? null : linesView(note))
    } catch (error) {
      if (!(error instanceof ScenarioProblem)) throw error
      return { moves, output: null, problem: explainProblem(line, error) }
    }
  }
  return { moves, output, problem: null }
}

function extentOf(run: Run, start: number): Extent {
  const worlds = run.worlds.slice(start)
  const scenes = worlds.map((_, i) => sceneWithClocks(run, start + i))
  const ends = worlds.flatMap(({ wire }) => wire.flatMap(({ from, to }) => [from, to]))
  const tiles = scenes.flatMap(({ nodes }) => nodes)
  const rowsOf = ({ name, role, status, mood, log, values }: SceneNode): number => {
    const hasStatus = status !== '' || mood !== 'plain' || ![name, ''].includes(role)
    return [hasStatus, log, ...values.map(({ text }) => text)].filter(Boolean).length
  }
  return {
    values: Math.max(...tiles.map(rowsOf)),
    timers: Math.max(
      ...worlds.flatMap(({ nodes }) => Object.values(nodes).map(({ timers }) => timers.length)),
    ),
    arrows: Math.max(...scenes.map(({ messages }) => arrowRows(messages).length)),
    clients: [...new Set(ends)].filter((name) => !run.model.cluster.names.includes(name)),
  }
}

/** Says what happened in the step that led to a position. */
export function narrateStep(run: Run, at: number, restyle = (scene: Scene) => scene): string {
  const [before, after] = [restyle(sceneAt(run, at - 1)), restyle(sceneAt(run, at))]
  return narrate(stepFacts(run.model, run.moments[at - 1]!, before, after).facts)
}

function storyOf(run: Run, from: number, restyle: PuzzlePicture['restyle']): string[] {
  return run.moments
    .slice(from)
    .flatMap(({ choice }, i) => (choice.kind === 'wait' ? [] : narrateStep(run, from + i + 1, restyle)))
}

function scoreOf(steps: number, limit: number | null, par: number | null): string {
  const count =
    limit === null ? tn(steps, '{n} step', '{n} steps') : t('{steps} of {max} steps', { steps, max: limit })
  return par === null ? count : t('{count} · par {par}', { count, par })
}
