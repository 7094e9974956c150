/**
 * Runs a scenario file and opens the resulting trace.
 *
 * A scenario in an exercise folder runs against the learner's answer. Any other scenario runs against the
 * course's protocols.
 */

import { basename, dirname, join, resolve } from 'node:path'
import { LineProblem, parseScenario, play } from '../../../src/core/scenario/play.ts'
import { Checker } from '../../../src/exercises/check/checker.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { workspaceFolder } from '../../../src/learner/workspace/workspace.ts'
import { exerciseNumber } from '../../../src/lessons/format/course/exerciseOrder.ts'
import type { ScenarioResult } from '../../../src/library/kit/checkFacts.ts'
import { readExercises } from '../../course/exercises/readExercises.ts'
import { newSession } from '../../course/kernels/newSession.ts'
import { answerWalk, type OpenTrace, sessionWalk } from '../../course/walk.ts'
import { UsageProblem } from '../../errors.ts'
import { EXIT, type Io } from '../command.ts'
import { printScenarioError } from '../run/printScenarioError.ts'

/**
 * Opens the scenario's trace, or returns an exit code if the scenario is invalid. `answer` is the file to run
 * and defaults to the `start.ts` next to the scenario.
 */
export async function openScenario(
  io: Io,
  word: string,
  answer: string | undefined,
): Promise<OpenTrace | number> {
  const { path, text } = readScenario(io, word)
  const folder = basename(dirname(path))
  const exercise = readExercises().find(({ id, number }) => [id, `${number}-${id}`].includes(folder))
  if (exercise === undefined) return playOnProtocols(io, word, text)
  const checker = new Checker(exercise)
  try {
    const played = await checker.walk(answer ?? join(dirname(path), 'start.ts'), {
      name: basename(path),
      text,
    })
    if (played.kind === 'problem') {
      const { message, place, next } = played.problem
      throw new UsageProblem(place === null ? message : `${place}: ${message}`, next)
    }
    if (played.result.verdict === 'invalid') return reportInvalid(io, word, played.result)
    if (played.walked === null || played.walked.steps.length === 0)
      throw nothingToWalk(word, exercise, played.result)
    const where = ['Splitbrain', `${exerciseNumber(exercise)} ${exercise.title}`, basename(path)]
    const walk = answerWalk(played.walked, null, null)
    return { where, walk, stopped: played.walked.stopped, changed: null, close: async () => {} }
  } finally {
    await checker.close()
  }
}

/**
 * Reads a scenario such as `outbox/first.scenario`. The path is resolved against the working directory first,
 * and then against the workspace's `answers` folder.
 */
function readScenario(io: Io, word: string): { readonly path: string; readonly text: string } {
  const own = join(workspaceFolder(io.workspace), 'answers', word)
  for (const path of [resolve(word), own]) {
    const read = io.readFile(path)
    if ('text' in read) return { path, text: read.text }
  }
  const read = io.readFile(word)
  throw new UsageProblem(
    'problem' in read ? read.problem : word,
    'give the path of a scenario file, such as answers/outbox/first.scenario',
  )
}

function playOnProtocols(io: Io, word: string, text: string): OpenTrace | number {
  const session = newSession()
  try {
    play(session, parseScenario(text).commands)
  } catch (error) {
    if (!(error instanceof LineProblem)) throw error
    printScenarioError(io, `${word}:${error.line}:${error.problem.column + 1}`, error.text, error.problem)
    return EXIT.usage
  }
  const walk = sessionWalk(session)
  if (walk === null || walk.steps.length === 0)
    throw new UsageProblem(
      `${word}: this scenario has no steps`,
      'begin it with cluster, then request and deliver',
    )
  return {
    where: ['Splitbrain', session.current.origin.program, basename(word)],
    walk,
    stopped: null,
    changed: null,
    close: async () => {},
  }
}

function reportInvalid(
  io: Io,
  word: string,
  { line, column, text, happened, suggestion }: ScenarioResult,
): number {
  const mistake = { column: (column ?? 1) - 1, message: happened ?? '', suggestion }
  printScenarioError(io, `${word}:${line}:${column}`, text ?? '', mistake)
  return EXIT.usage
}

function nothingToWalk(
  word: string,
  { id }: Exercise,
  { happened, line, place }: ScenarioResult,
): UsageProblem {
  const at = line === null ? word : `${word}:${line}`
  const where = place === null ? '' : ` (${place})`
  return new UsageProblem(
    `${at}: ${happened ?? 'this scenario has no steps'}${where}`,
    happened === null
      ? `begin it with cluster ${id}, then request and deliver`
      : `${programName()} check ${id} shows it beside the checks`,
  )
}
