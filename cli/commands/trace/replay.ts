/** The `replay` command, which replays and prints a run recorded in a token, a story file or a trace file. */

import { say } from '../../../src/core/base/text/language.ts'
import { plain, toned } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { replayTraceFile, type StoryFile } from '../../../src/core/run/trace/trace.ts'
import { isTrace } from '../../../src/systems/maelstrom/index.ts'
import { newSession } from '../../course/kernels/newSession.ts'
import { readTraceFile, replayTrace } from '../../course/readToken.ts'
import { type OpenTrace, sessionWalk } from '../../course/walk.ts'
import { InvalidFiles, UsageProblem } from '../../errors.ts'
import { type CliCommand, EXIT, type Io, print, requireText } from '../command.ts'
import { openToken } from './debug.ts'
import { openTrace } from './openTrace.ts'
import { printTrace } from './printTrace.ts'

export const replay: CliCommand = {
  usage: 'replay <trace> [file]',
  says: 'replay and print a token, a .story file or a trace recorded by serve. The trace of an exercise is replayed against your current answer, or against the given file',
  summary: 'replay a trace',
  options: [['--exact', 'fail if the program no longer behaves as recorded']],
  async run(io, [word, file], options) {
    const exact = options['exact'] === true
    if (!/^sb\d/.test(word!)) {
      const text = requireText(io, word!, 'give a token, from "sb1." to its end, or a .story file')
      if (!isTrace(text)) return replayFile(io, word!, text, exact)
      return printOpenTrace(io, await openTrace(io, word!, text, file, []), exact)
    }
    const opened = await openToken(io, word!, file)
    await opened.close()
    return printOpenTrace(io, opened, exact)
  },
}

function printOpenTrace(io: Io, trace: OpenTrace, exact: boolean): number {
  const notice = trace.stopped ?? trace.changed
  if (exact && notice !== null) throw new UsageProblem(notice, 'without --exact it replays as far as it can')
  printTrace(io, trace)
  return trace.stopped === null ? EXIT.good : EXIT.failed
}

function replayFile(io: Io, file: string, text: string, exact: boolean): number {
  const trace = readTraceFile(file, text)
  const session = newSession()
  const stopped = replayTrace(session, trace)
  const { model, worlds } = session.current
  const known = model.properties.map(({ name }) => name)
  if (trace.property !== null && !known.includes(trace.property))
    throw new InvalidFiles([
      `${file}: ${trace.program} has no property "${trace.property}". Set the field "property" to one of ${known.join(', ')}, or to null.`,
    ])
  const replayed = replayTraceFile(trace, model, worlds[0]!, { exact })
  if (replayed.kind === 'refused') throw new InvalidFiles([replayed.why])
  const walk = sessionWalk(session)
  if (walk === null) throw new UsageProblem('this trace has no steps')
  printTrace(io, { walk, stopped, changed: null })
  if (replayed.changedAt !== null) {
    const at = replayed.changedAt === 0 ? 'before the first step' : `at step ${replayed.changedAt}`
    print(io, [
      plain(''),
      toned(
        'warn',
        `${trace.program} has changed since this trace was recorded. The first difference is ${at}.`,
      ),
    ])
  }
  if (trace.property !== null) {
    const now = session.execute(`check ${trace.property}`).verdicts[0]?.kind
    print(io, [plain(''), ...wrapSpans(propertyNow(trace, now, stopped !== null), io.columns)])
  }
  return stopped === null ? EXIT.good : EXIT.failed
}

/** Reports whether the recorded violation still occurs in the trace. */
function propertyNow({ property, why }: StoryFile, now: string | undefined, isCutShort: boolean) {
  if (now === 'gaveUp')
    return toned(
      'warn',
      `No verdict on ${property}, because ${isCutShort ? 'the replay stopped early' : 'its check gave up'}. It was violated when the trace was recorded.`,
    )
  return now === 'broken'
    ? toned('bad', say(`${property} is violated: ${why ?? ''}`))
    : toned(
        'good',
        `${property} now holds at the end of this trace. It was violated when the trace was recorded.`,
      )
}
