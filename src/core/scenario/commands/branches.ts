/** The `save`, `load`, `branch` and `replay` commands, which switch between runs. */

import { catchError } from '../../base/errors.ts'
import { sentence } from '../../base/text/localizableText.ts'
import { linesView, toned } from '../../base/views/view.ts'
import { storyOf, TokenProblem, tokenOf } from '../../run/trace/token.ts'
import { listLines, REPLACES_RUN, REWINDS } from '../lines/script.ts'
import { spellRun } from '../lines/spellRun.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import { describeSteps } from '../prompt/describeSteps.ts'
import { changedSince, keep, replayRun } from '../replayRun.ts'
import { type Command, NOTHING, type Result, type Session } from '../session.ts'
import { countOf, endOf, oneOf } from '../words.ts'

export const save: Command = {
  name: 'save',
  usage: 'save NAME',
  says: 'Saves the run so far under a name. Use load to restore it.',
  details: [
    "A search doesn't advance the run, so `save` doesn't keep its counterexample. To keep that, first type `replay`.",
  ],
  example: 'save before-crash',
  savesRun: true,
  lineEffect: 'none',
  reads: () => 1,
  run(session, words) {
    const name = nameOf(words, 'save')
    saveAs(session, name)
    return { ...NOTHING, note: `${name}: ${session.current.origin.program}, ${positionText(session)}` }
  },
  complete: (session, before) => (before.length === 0 ? [...session.saved.keys()] : []),
}

export const load: Command = {
  name: 'load',
  lineEffect: 'starts',
  usage: 'load NAME',
  says: 'Restores a saved run. This discards the current run, so save it first if you need it.',
  example: 'load before-crash',
  reads: () => 1,
  run(session, words) {
    const names = [...session.saved.keys()]
    if (names.length === 0)
      throw new ScenarioProblem('load '.length, 'nothing is saved in this session yet', 'save before-crash')
    const name = oneOf(words[0], names, 'saved run', endOf(words) || 'load '.length)
    const savedRun = session.saved.get(name)!
    const stopped = replayRun(session, savedRun)
    if (stopped !== null) throw new ScenarioProblem(words[0]!.column, stopped)
    const note = `${name}: ${session.current.origin.program}, ${positionText(session)}`
    return { ...NOTHING, note, repeatedAs: `replay ${tokenOf(savedRun)}` }
  },
  complete: (session, before) => (before.length === 0 ? [...session.saved.keys()] : []),
}

export const branch: Command = {
  name: 'branch',
  lineEffect: 'rewinds',
  usage: 'branch NAME [STEP]',
  says: 'Saves the run under a name and rewinds to a step (by default the last), so that you can try a different schedule.',
  example: 'branch blocked 4',
  savesRun: true,
  reads: () => 2,
  run(session, words) {
    const name = nameOf(words, 'branch')
    const steps = session.current.moments.length
    const at = words[1] === undefined ? steps : countOf(words[1])
    if (at > steps)
      throw new ScenarioProblem(words[1]!.column, sentence`this run has ${steps} steps`, String(steps))
    saveAs(session, name)
    session.goto(at)
    return { ...NOTHING, note: `${name} is kept; ${positionText(session)}` }
  },
  complete: () => [],
}

export const replay: Command = {
  name: 'replay',
  lineEffect: 'starts',
  usage: 'replay [TOKEN]',
  says: 'Replays the trace in a token as far as possible, and makes its cluster the current one. Without a token, it enters the counterexample that the last search of this cluster has found.',
  example: 'replay sb1...',
  reads: () => 1,
  run(session, words): Result {
    const [token] = words
    if (token === undefined) return enterCounterexample(session)
    const trace = traceAt(token)
    if (trace.program.startsWith('exercise:'))
      throw new ScenarioProblem(
        token.column,
        sentence`this story needs an answer to ${trace.program.slice('exercise:'.length)}; splitbrain replay runs it with your answer`,
      )
    const stopped = replayRun(session, trace)
    const view = session.timelineView()
    if (stopped === null)
      return { ...NOTHING, view, note: changedSince(session, trace) ?? positionText(session) }
    return {
      view: { kind: 'stack', views: [view, linesView(toned('warn', stopped))] },
      note: `${positionText(session)}; the rest of the trace was not replayed`,
      verdicts: [{ property: 'replay', kind: 'gaveUp', steps: null }],
    }
  },
  complete: () => [],
}

function enterCounterexample(session: Session): Result {
  const { found, run } = session
  if (found === null || found.model !== run?.model)
    throw new ScenarioProblem(
      0,
      sentence`no search has found a counterexample in this cluster; type find, or give a token`,
    )
  const { token, property } = found.counterexample
  const commands = spellRun(session, token, property)
  for (const line of commands) session.execute(line)
  const isContinued = !REPLACES_RUN.test(commands[0] ?? '') && !REWINDS.test(commands[0] ?? '')
  const from = isContinued ? listLines(session.script).at(-commands.length)?.from : 0
  return {
    ...NOTHING,
    answer: linesView(...describeSteps(session, commands.length > 0 ? (from ?? 0) : 0)),
    commands,
  }
}

function traceAt(token: Word) {
  const trace = catchError(TokenProblem, () => storyOf(token.text))
  if (trace instanceof TokenProblem) throw new ScenarioProblem(token.column, trace.message.replace(/\.$/, ''))
  return trace
}

function nameOf(words: readonly Word[], command: string): string {
  const [word] = words
  if (word === undefined)
    throw new ScenarioProblem(command.length + 1, 'expected a name of your choice', 'before-crash')
  if (/^[a-z][\w-]*$/i.test(word.text)) return word.text
  throw new ScenarioProblem(
    word.column,
    'a name must start with a letter and contain only letters, digits and dashes',
    'before-crash',
  )
}

function saveAs(session: Session, name: string): void {
  session.current
  session.saved.set(name, keep(session)!)
}

function positionText(session: Session): string {
  return `at step ${session.current.moments.length}, ${session.world.timeUs / 1000} ms`
}
