/** Runs what follows the logs: the test of a fix, and the replay of what really happened. */
import type { FigureRun } from '../../core/base/views/figure.ts'
import { Session, type SessionInput } from '../../core/scenario/session.ts'
import type { Incident } from '../format/incident/incident.ts'
import type { ScenarioCell } from '../format/lesson.ts'
import { LessonProblem } from '../format/parseLesson.ts'
import { runCell } from '../format/readCell.ts'
import { figureOf } from '../run/figure/figureOf.ts'
import { playCell } from '../run/figure/playCell.ts'
import { clusterLine, startCluster, symptomOf, tryCommand } from './faultSchedule.ts'
import type { FixOutcome, Truth } from './mystery.ts'

/** A learner waits for this search, so it is bounded unless the author has set `states=`. */
const MAX_STATES = 200_000

export interface PlayedFigure {
  readonly cell: ScenarioCell
  readonly caption: string
  readonly run: FigureRun
}

export interface FixResult extends FixOutcome {
  readonly figure: PlayedFigure
}

export function testFix(incident: Incident, truth: Truth, index: number, input: SessionInput): FixResult {
  const { schedule, suspects, cause } = truth
  const fix = truth.fixes[index]!
  const words = [...suspects[cause]!.words, ...fix.words]
  const session = startCluster(incident, [...words, `seed=${schedule.seed}`], input, fix.line)
  session.batch(() => {
    for (const command of schedule.scenes.flatMap(({ commands }) => commands)) tryCommand(session, command)
  })
  const figure = playFigure(new Session(input), fix.says, proofCommands(incident, words))
  const { verdicts, problem } = figure.run
  if (problem !== null) throw new LessonProblem(incident.file, incident.proof.commands[0]!.line - 1, problem)
  const verdict = verdicts.find(({ kind }) => kind !== 'held')?.kind ?? 'held'
  return { survivesNight: symptomOf(incident, session) === null, verdict, figure }
}

/** Returns the commands of the proof, from its cluster to its search. */
export function proofCommands(incident: Incident, words: readonly string[]): string[] {
  const { proof } = incident
  const commands = proof.commands.map(({ text }) => text)
  const search = commands.pop()!
  const cluster = clusterLine(incident, [...proof.words, ...words])
  return [cluster, ...commands, search.includes(' states=') ? search : `${search} states=${MAX_STATES}`]
}

/** Repeats the night on the guilty code, stopping before the scene at index `end` if that is given. */
export function repeatSchedule(incident: Incident, truth: Truth, input: SessionInput, end?: number): Session {
  const { schedule, suspects, cause } = truth
  const session = startCluster(incident, [...suspects[cause]!.words, `seed=${schedule.seed}`], input)
  for (const command of schedule.scenes.slice(0, end).flatMap(({ commands }) => commands))
    session.execute(command)
  return session
}

/** Plays the episode in which the symptom first appeared. */
export function replaySchedule(incident: Incident, truth: Truth, input: SessionInput): PlayedFigure {
  const { scene } = truth.schedule.symptom!
  const { says, commands } = truth.schedule.scenes[scene]!
  const session = repeatSchedule(incident, truth, input, scene)
  return playFigure(session, says, [...commands, `check ${incident.symptom}`])
}

export function playFigure(session: Session, caption: string, commands: readonly string[]): PlayedFigure {
  const cell = runCell('scenario', 'run', [`# Figure: ${caption}`, ...commands].join('\n'), 0) as ScenarioCell
  const run = figureOf(cell, null, session, playCell(session, cell.commands))
  return { cell, caption, run }
}
