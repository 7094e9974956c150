/** Conducts an investigation as a dialogue of plain lines, for `--plain`, pipes and screen readers. */

import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { programName } from '../../../src/host/files/programName.ts'
import type { Move } from '../../../src/lessons/format/lesson.ts'
import type { PlayedFigure } from '../../../src/lessons/incident/experiments.ts'
import type { IncidentEngine } from '../../../src/lessons/incident/incidentEngine.ts'
import type { Feedback, Investigation } from '../../../src/lessons/incident/investigation.ts'
import { MAX_SEED } from '../../../src/lessons/incident/mystery.ts'
import type { PuzzlePosition } from '../../../src/lessons/run/puzzle/puzzle.ts'
import type { OpenIncident } from '../../course/incidents/openIncident.ts'
import { stepLines, verdictLines } from '../../lines/figure/figureLines.ts'
import {
  debriefLines,
  feedbackLine,
  findingsLines,
  itemLines,
  logLine,
  ticketLines,
} from '../../lines/incidentLines.ts'
import { positionLines, statusLines, storyLines } from '../../lines/puzzleLines.ts'
import { wrapAfter } from '../../lines/wrapAfter.ts'
import { type Io, print } from '../command.ts'

const WORDS = [
  'logs',
  'clear',
  'withdraw',
  'accuse',
  'suspects',
  'ticket',
  'hint',
  'more',
  'undo',
  'solution',
  'fix',
  'debrief',
  'quit',
]

/** The moves in the order in which they were first listed, so that each keeps its number. */
const listed = new WeakMap<IncidentEngine, string[]>()

/** Runs until the input ends or the learner quits. Every answer is saved at once. */
export async function plainIncident(io: Io, opened: OpenIncident): Promise<void> {
  const { investigation } = opened
  const width = Math.min(io.columns, 80)
  const notify = (lines: readonly Line[]): void =>
    print(io, [...lines, [], ...wrapSpans(toned('dim', instruction(investigation)), width)])
  if (investigation.notice !== null) io.err(`${investigation.notice}\n`)
  const opening = investigation.phase === 'clear' ? logLines(investigation, '') : phaseLines(opened, width)
  notify([
    toned('strong', investigation.evidence.title),
    [],
    ...ticketLines(investigation, width),
    [],
    ...opening,
  ])
  for await (const line of io.lines('> ', (head) => WORDS.filter((word) => word.startsWith(head)))) {
    const [word = '', ...rest] = line.trim().split(/\s+/)
    if (word === 'q' || word === 'quit') return
    const { phase } = investigation
    const reply =
      replyTo(opened, word.toLowerCase(), rest, width) ??
      wrapSpans(plain(t('"{word}" is not one of the choices.', { word: line.trim() })), width)
    // The debrief is long, and would push the verdict on the fix off the screen.
    const isNext = investigation.phase !== phase && investigation.phase !== 'debrief'
    notify([...reply, ...(isNext ? [[], ...phaseLines(opened, width)] : [])])
  }
}

function instruction({ phase, isAssigned, isSolvable, evidence, alibis, warning }: Investigation): string {
  const example = `clear A ${evidence.logs[0]!.lines[0]!.place}`
  if (isAssigned) return t('Type {example}, fix NUMBER, logs NODE, logs ID, suspects or quit.', { example })
  if (warning !== null) return `${warning} ${t('Type accuse, withdraw LETTER, logs or quit.')}`
  if (phase === 'clear') {
    const choices = t('Type {example}, withdraw LETTER, logs NODE, logs ID, suspects, hint or quit.', {
      example,
    })
    const isLast = evidence.suspects.length - Object.keys(alibis).length === 2
    return isLast ? `${t('Clearing one more suspect accuses the other.')} ${choices}` : choices
  }
  if (phase === 'debrief')
    return isSolvable
      ? t('Solved. Type debrief, fix NUMBER, logs or quit.')
      : t('Type debrief, fix NUMBER, logs or quit.')
  return phase === 'reproduce'
    ? t('Type a number, more (losses, crashes within a step), undo, hint, solution or quit.')
    : t('Type fix NUMBER, logs or quit.')
}

/** Returns null if the words mean nothing in this phase. */
function replyTo(
  { investigation, engine }: OpenIncident,
  word: string,
  rest: readonly string[],
  width: number,
): readonly Line[] | null {
  if (word === 'logs') return logLines(investigation, rest.join(' '))
  if (word === 'debrief' && investigation.phase === 'debrief')
    return phaseLines({ investigation, engine }, width)
  if (word === 'ticket') return ticketLines(investigation, width)
  if (word === 'suspects')
    return engine === null ? findingsLines(investigation, width) : itemLines(investigation.suspects, width)
  if (word === 'clear' && rest.length > 1)
    return wrapSpans(feedbackLine(clear(investigation, rest[0]!, rest.slice(1).join(':'))), width)
  if (word === 'withdraw' && rest.length === 1)
    return wrapSpans(feedbackLine(investigation.withdraw(rest[0]!)), width)
  if (word === 'accuse' && rest.length === 0 && investigation.accusable !== null) {
    investigation.accuse()
    return []
  }
  if (investigation.phase === 'reproduce') return puzzleReply(investigation, engine!, word, width)
  if (word === 'hint') return wrapSpans(feedbackLine(investigation.hint()), width)
  const index = Number(word === 'fix' ? rest[0] : word) - 1
  if (
    investigation.evidence.fixes[index] === undefined ||
    (engine !== null && investigation.phase === 'clear')
  )
    return word === 'fix' && engine === null ? itemLines(investigation.fixes, width) : null
  const result = engine?.fix(index) ?? null
  investigation.recordFix(index, result)
  const figure =
    result === null
      ? []
      : result.verdict === 'held'
        ? verdictLines({ ...result.figure.run, example: null }, width)
        : runLines(result.figure, width)
  return [...itemLines([investigation.fixes[index]!], width), [], ...figure]
}

/** The last alibi accuses. Outside an assignment, a repeated one stays, so that a script can run twice. */
function clear(investigation: Investigation, letter: string, place: string): Feedback {
  if (investigation.isAssigned) return investigation.toggle(letter, place)
  const reply = investigation.cite(letter, place)
  if (investigation.openAlibis[letter.toUpperCase()] === place) investigation.accuse()
  return reply
}

function puzzleReply(
  investigation: Investigation,
  engine: IncidentEngine,
  word: string,
  width: number,
): readonly Line[] | null {
  const { moves } = investigation.work
  if (word === 'hint') return wrapSpans(plain(engine.reproduction().hints.join(' ')), width)
  const position = engine.position(moves)
  if (word === 'more') return moveLines(engine, movesOn(position), width)
  const move = movesOn(position).find(({ label }) => label === listed.get(engine)?.[Number(word) - 1])
  const lines =
    word === 'undo'
      ? moves.slice(0, -1)
      : word === 'solution'
        ? engine.reproduction().solution
        : move && [...moves, move.line]
  return lines === undefined
    ? null
    : puzzleLines(engine, investigation.recordPosition(engine.position(lines), word === 'solution'), width)
}

function phaseLines({ investigation, engine }: OpenIncident, width: number): readonly Line[] {
  const { phase, work } = investigation
  const findings = findingsLines(investigation, width)
  if (engine === null || phase === 'fix') return findings
  const { incident } = engine
  const command = `${programName()} incident ${incident.id} --seed ${(work.seed % MAX_SEED) + 1}`
  const another = plain(t('Another night: {command}', { command }))
  if (phase === 'reproduce') {
    const { task } = engine.reproduction()
    return [
      ...findings,
      ...(investigation.isLost ? [another, []] : []),
      ...wrapSpans(toned('strong', task), width),
      [],
      ...puzzleLines(engine, engine.position(work.moves), width),
    ]
  }
  const replay = engine.replay()
  return [
    ...findings,
    [],
    ...wrapSpans(toned('strong', t('What really happened: {episode}', { episode: replay.caption })), width),
    ...runLines(replay, width),
    [],
    ...debriefLines(incident, width),
    plain(
      t('To open a lesson: {program} learn {lesson}', { program: programName(), lesson: incident.lesson }),
    ),
    another,
  ]
}

function logLines(investigation: Investigation, wanted: string): Line[] {
  const own = investigation.logs().filter(({ node }) => node === wanted)
  const logs = (own.length > 0 ? own : investigation.logs(wanted)).filter(({ lines }) => lines.length > 0)
  if (logs.length === 0) return [plain(t('No line contains that.'))]
  return logs.flatMap(({ lines }) => [[], ...lines.map((line) => logLine(line, investigation, 0))]).slice(1)
}

function movesOn({ offers }: PuzzlePosition): Move[] {
  const moves = offers.flatMap(({ move, drop, more, label, kind, at }) => [
    ...[move, drop].filter((one) => one !== null),
    ...more.map((one) => (kind !== 'fault' ? { ...one, label: `${label} → ${at}: ${one.label}` } : one)),
  ])
  const distinct = moves.filter(({ line }, i) => moves.findIndex((one) => one.line === line) === i)
  return [...Map.groupBy(distinct, ({ label }) => label).values()].flatMap((alike) =>
    alike.map((move, i) => (i === 0 ? move : { ...move, label: `${move.label} (${i + 1})` })),
  )
}

/** Leaves out losses, duplicates and crashes within a step, which `more` lists. */
function puzzleLines(engine: IncidentEngine, position: PuzzlePosition, width: number): Line[] {
  const main = movesOn(position).filter(({ line }) => position.offers.some(({ move }) => move?.line === line))
  return [
    ...positionLines(position, width),
    ...(position.done ? [[], ...storyLines(position, width).flat()] : []),
    ...statusLines(position, width),
    ...moveLines(engine, main, width),
  ]
}

function moveLines(engine: IncidentEngine, moves: readonly Move[], width: number): Line[] {
  const labels = [...new Set([...(listed.get(engine) ?? []), ...moves.map(({ label }) => label)])]
  listed.set(engine, labels)
  return labels.flatMap((label, i) =>
    moves.some((move) => move.label === label)
      ? wrapAfter(`${String(i + 1).padStart(3)}  `, plain(label), width)
      : [],
  )
}

function runLines({ cell, run, caption }: PlayedFigure, width: number): Line[] {
  const figure = { cell, caption, name: null, controls: [] }
  const steps = run.steps
    .slice(0, run.rest + 1)
    .map((_, i) => stepLines(figure, i === run.rest ? run : { ...run, checks: [] }, i, width))
  return [...verdictLines(run, width), ...steps.flat()]
}
