/** Replays a trace recorded by `serve --trace` against the current version of the program. */

import { catchError } from '../../../src/core/base/errors.ts'
import { AnswerProblem } from '../../../src/exercises/check/serve/servedAnswer.ts'
import { programName } from '../../../src/host/files/programName.ts'
import {
  readTrace,
  type ServedTrace,
  type ServedWalk,
  servedWalk,
  TraceProblem,
} from '../../../src/systems/maelstrom/index.ts'
import { type OpenTrace, TraceCannotContinue, type Walk } from '../../course/walk.ts'
import { InvalidFiles, UsageProblem } from '../../errors.ts'
import type { Io } from '../command.ts'
import { findServedAnswer, openServedAnswer, servedModel } from '../run/serveTarget.ts'

/** The positions in a trace to show in addition to the last one, or null for all of them. */
export type PlacesToShow = readonly number[] | null

/**
 * Opens a recorded trace. If the trace was recorded from an exercise answer, it is replayed against the file
 * `answer`, which defaults to the learner's current answer. Rejects with `InvalidFiles` if the trace file is
 * corrupt.
 */
export async function openTrace(
  io: Io,
  file: string,
  text: string,
  answer: string | undefined,
  places: PlacesToShow,
): Promise<OpenTrace> {
  const trace = catchError(TraceProblem, () => readTrace(text))
  if (trace instanceof TraceProblem) throw new InvalidFiles([`${file}: ${trace.message}`])
  const { head, events } = trace
  const { program, node, names, settings } = head
  const walk =
    program.includes(':') || program === 'file'
      ? await replayOnAnswer(io, head, events, answer, places)
      : servedWalk(servedModel(program, names, settings), node, events, places && [...places, events.length])
  const { changedAt } = walk
  return {
    where: ['Splitbrain', program, node],
    walk: walkOf(node, walk),
    stopped: null,
    changed:
      changedAt === null
        ? null
        : `${program} has changed since this trace was written. It behaves differently from step ${changedAt} on.`,
    close: async () => {},
  }
}

async function replayOnAnswer(
  io: Io,
  { program, node, names, settings, role }: ServedTrace['head'],
  events: ServedTrace['events'],
  answer: string | undefined,
  places: PlacesToShow,
): Promise<ServedWalk> {
  if (program === 'file' && answer === undefined)
    throw new UsageProblem(
      'this trace was made with a file, and replay needs that file too',
      `${programName()} replay TRACE FILE`,
    )
  const wanted =
    program === 'file'
      ? { program, exercise: null, file: answer!, role }
      : await findServedAnswer(io, program.slice('exercise:'.length), answer, null)
  if (wanted === null)
    throw new UsageProblem(`there is no exercise "${program.slice('exercise:'.length)}" here`)
  const served = await openServedAnswer(wanted, settings)
  try {
    const needed = places === null ? null : [...new Set([...places, events.length])]
    const { sights, says, ...walk } = await served.replayTrace(names, node, settings, events, needed)
    const sightOf = new Map(sights)
    return { ...walk, sightAt: (at) => sightOf.get(at)!, saysAt: (at) => says[at]! }
  } catch (error) {
    if (error instanceof AnswerProblem) throw new UsageProblem(error.message, error.next)
    throw error
  } finally {
    await served.close()
  }
}

/** Wraps a recorded trace as a `Walk`. It covers only one node, so it cannot branch. */
function walkOf(node: string, { picture, steps, sightAt, saysAt }: ServedWalk): Walk {
  const noBranches = 'This is the trace of a single node. It cannot be branched'
  return {
    picture,
    nodes: [node],
    steps,
    sightAt,
    saysAt,
    token: () => null,
    nextAt: async () => [],
    take: async () => {
      throw new TraceCannotContinue(noBranches)
    },
    text() {
      throw new TraceCannotContinue(noBranches)
    },
  }
}
