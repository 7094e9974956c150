/** Parses and replays the tokens and trace files given on the command line. */

import { catchError } from '../../src/core/base/errors.ts'
import { t } from '../../src/core/base/text/language.ts'
import { protocols } from '../../src/core/protocols/index.ts'
import { type Story, storyOf, TokenProblem } from '../../src/core/run/trace/token.ts'
import { readStory, type StoryFile, StoryProblem } from '../../src/core/run/trace/trace.ts'
import { ScenarioProblem } from '../../src/core/scenario/problem.ts'
import { replayRun } from '../../src/core/scenario/replayRun.ts'
import type { Session } from '../../src/core/scenario/session.ts'
import { suggest } from '../../src/core/scenario/words.ts'
import { programName } from '../../src/host/files/programName.ts'
import { InvalidFiles, UsageProblem } from '../errors.ts'

/** Replays a trace in a session. Returns the reason why the replay stopped early, or null if it completed. */
export function replayTrace(session: Session, trace: Story): string | null {
  if (trace.inNotebook)
    throw new UsageProblem(
      t('this trace runs the protocol {name} of a notebook', { name: trace.program }),
      t('open that file with {program} repl FILE, and type replay TOKEN', { program: programName() }),
    )
  const names = protocols.map(({ name }) => name)
  if (!names.includes(trace.program))
    throw new UsageProblem(`no protocol is called "${trace.program}"`, suggest(trace.program, names, null))
  try {
    return replayRun(session, trace)
  } catch (error) {
    if (error instanceof ScenarioProblem || error instanceof RangeError)
      throw new UsageProblem(error.message, 'it may come from another version of splitbrain')
    throw error
  }
}

export function readToken(token: string): Story {
  const trace = catchError(TokenProblem, () => storyOf(token))
  if (trace instanceof TokenProblem) throw new UsageProblem(trace.message)
  return trace
}

/** Parses a trace file. Throws `InvalidFiles`, naming the file, if it is malformed. */
export function readTraceFile(file: string, text: string): StoryFile {
  const trace = catchError(StoryProblem, () => readStory(text))
  if (trace instanceof StoryProblem) throw new InvalidFiles([`${file}: ${trace.message}`])
  return trace
}
