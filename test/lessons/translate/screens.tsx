/** Opens the terminal's screens and the website's player, uses them, and lists the English that they show. */
import type { ReactElement } from 'react'
import { openIncident } from '../../../cli/course/incidents/openIncident.ts'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import { sessionWalk } from '../../../cli/course/walk.ts'
import { piecesOf } from '../../../cli/lines/board/pieces.ts'
import { puzzlePage } from '../../../cli/lines/board/puzzlePage.ts'
import { debriefLines, itemLines, logLine, ticketLines } from '../../../cli/lines/incidentLines.ts'
import { positionLines } from '../../../cli/lines/puzzleLines.ts'
import { Debugger } from '../../../cli/screens/Debugger.tsx'
import { lineText } from '../../../src/core/base/views/view.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { isFutureJudge } from '../../../src/core/run/explore/judgeFutures.ts'
import type { Incident } from '../../../src/lessons/format/incident/incident.ts'
import { cellsOf, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { type GalleryEntry, variantSentence } from '../../../src/lessons/gallery/galleryEntry.ts'
import { challengeJudge, challengePuzzle } from '../../../src/lessons/run/puzzle/challengePuzzle.ts'
import { openPuzzle } from '../../../src/lessons/run/puzzle/openPuzzle.ts'
import { PlayerEngine } from '../../../src/web/player/engine/playerEngine.ts'
import { fakeCourse } from '../../cli/fakes.ts'
import { Mounted } from '../../cli/screens/mounted.tsx'
import { namesIn } from './displayed.ts'
import { englishIn } from './pseudoLanguage.ts'

const WIDTH = 120
/** The values that protocols store or return in their tours. */
const SAMPLES = 'Ann town basket fail'

/** Reads the screen as it opens, and again after each key or each line for the prompt. */
export async function englishOnScreen(element: ReactElement, keys: readonly string[] = [], names = '') {
  const screen = await Mounted.open(element, { columns: WIDTH, rows: 40 })
  const lines = [...screen.lines]
  for (const group of keys) {
    if (/^\w\w/.test(group)) await screen.paste(group)
    await screen.type(/^\w\w/.test(group) ? '<enter>' : group)
    lines.push(...screen.lines)
  }
  screen.close()
  return englishIn(lines, names)
}

/** Shows a run in every view of the debugger. */
export function englishInDebugger(commands: readonly string[]): Promise<readonly string[]> {
  const session = newSession()
  for (const line of commands) session.execute(line)
  const stories = [{ name: '', walk: sessionWalk(session) }] as const
  const keys = ['<left>', ...'+zzzzfqV', '<tab>', '<tab>', 'q', '<up>', '<tab>', '<enter>', '<esc>', '?']
  const names = [...commands, session.current.model.cluster.names].join(' ')
  return englishOnScreen(<Debugger where={[]} stories={stories} saveStory={() => []} />, keys, names)
}

/** Plays each step of a tour, or else the protocol's default cluster, and asks the prompt about it. */
export function englishInGalleryEntry(entry: GalleryEntry): readonly string[] {
  const { name, title, says, steps, variants, cluster } = entry
  const texts = [
    title,
    says,
    ...variants.map(variantSentence),
    ...steps.flatMap((one) => [one.button, one.says, ...one.narration.map(({ sentence }) => sentence)]),
  ]
  const starts =
    steps.length > 0 ? steps.map(({ before, play }) => ({ lines: before, play })) : [{ lines: [cluster] }]
  const session = newSession()
  for (const one of starts) {
    const engine = new PlayerEngine(session)
    const opened = engine.handle({ kind: 'open', start: { ...one, at: 'end' } })
    const { scene = opened.scene } = engine.handle({ kind: 'skip' })
    const { verdicts } = engine.handle({ kind: 'panel', name: 'properties', width: 800 })
    texts.push(
      ...[...scene.events, ...scene.nodes.flatMap(({ values }) => values)].map(({ text }) => text),
      ...scene.nodes.map(({ status }) => status),
      ...[...scene.violations, ...verdicts].flatMap(({ says, why }) => [says, why ?? '']),
    )
  }
  const { model, origin } = session.current
  // `check` searches the future of every step for the other properties, which takes minutes after a long run.
  const safety = model.properties.filter(({ judge }) => !isFutureJudge(judge.kind)).map(({ name }) => name)
  const aboutOriginal = origin.rules.length > 0 ? [] : ['show flaw', `check ${safety.join(' ')}`]
  for (const line of ['show timeline', 'show cluster', 'show moves', ...aboutOriginal]) {
    const { view } = session.execute(line)
    if (view !== null) texts.push(...renderView(view, { width: 400 }).map(lineText))
  }
  return englishIn(texts, [name, 'show flaw', SAMPLES, JSON.stringify(starts), model.cluster.names].join(' '))
}

function boardTexts(board): readonly string[] {
  const pieces = piecesOf(board.scene.nodes, board.offers, false)
  const page = { pieces, selected: pieces[0] ?? null, goal: '', hint: '', slider: null }
  const lines = [...puzzlePage(board, page, { width: WIDTH, height: 60 }), ...positionLines(board, WIDTH)]
  const moves = board.offers.flatMap(({ move, more }) => [move ?? [], more].flat())
  return [...lines.map(lineText), ...moves.map(({ label }) => label)]
}

/** Shows the board of each challenge before and after its solution. */
export function englishInChallenges(lesson: Lesson): readonly string[] {
  const boards = cellsOf(lesson).flatMap((cell) => {
    if (cell.kind !== 'challenge') return []
    const puzzle = challengePuzzle(cell, lesson)
    return [[], puzzle.solution].map(openPuzzle(newSession(), puzzle, challengeJudge(cell)))
  })
  return englishIn(
    boards.flatMap(boardTexts),
    `${namesIn(lesson)} ${boards.flatMap(({ clients }) => clients)}`,
  )
}

/** Reads the logs, cites every line for every suspect, reproduces the failure and reads the debrief. */
export function englishInIncident(incident: Incident): readonly string[] {
  const { investigation, engine } = openIncident(incident, fakeCourse([], []))
  const logs = investigation.evidence.logs.flatMap(({ lines }) => lines)
  const lines = [
    ...ticketLines(investigation, WIDTH),
    ...logs.map((line) => logLine(line, investigation, null)),
    ...itemLines(investigation.fixes, WIDTH),
    ...debriefLines({ ...incident, source: null }, WIDTH),
  ].map(lineText)
  const replies = investigation.suspects.flatMap(({ name }) => [
    investigation.hint().text,
    ...logs.map(({ place }) => investigation.cite(name, place).text),
  ])
  const notes = incident.fixes.flatMap((fix) => [fix, ...fix.cases].map(({ note }) => note))
  const { cause, task, hints, solution } = engine.reproduction()
  const boards = [[], solution].map((moves) => engine.position(moves))
  const names = JSON.stringify([
    incident.system,
    incident.episodes.map(({ commands }) => commands),
    incident.proof,
  ])
  return englishIn(
    [...lines, ...replies, ...notes, cause, task, ...hints, ...boards.flatMap(boardTexts)],
    `${names} ${boards.flatMap(({ clients }) => clients)}`,
  )
}
