/** Gives a command the answer that a person at a prompt needs. */
import { data, type LocalizableText, prose, sentence } from '../../base/text/localizableText.ts'
import { type Line, linesView, toned, type View } from '../../base/views/view.ts'
import { isCut } from '../../world/faults/links.ts'
import { noteOf } from '../commands/note.ts'
import type { Result, Run, Session } from '../session.ts'
import { drawOpenRequest } from '../verbs/describeCall.ts'
import { describeSteps } from './describeSteps.ts'
import { countRows, MAX_ROWS } from './eventRows.ts'
import { drawVerbs } from './promptHelp.ts'

/** Returns what to show instead of a command's own view and note, or null if those will do. A `notice` replaces its warnings. */
export function describeResult(
  session: Session,
  before: Run | null,
  result: Result,
  notice: Line[] = [],
): View | null {
  const { run } = session
  if (run === null) return null
  const name = result.command?.name
  if ((name === 'goto' || name === 'reset') && run.moments.length === 0)
    return linesView(toned('dim', sentence`The cluster is back at its start.`))
  if (name === 'cluster') {
    const { protocol, cluster } = run.model
    const title = toned('strong', data(`${protocol.name}: ${cluster.names.join(' ')}`))
    const verbs = drawVerbs(session)
    return linesView(title, ...verbs, ...drawWarnings(result))
  }
  if (result.view !== null || before === null || !continuesRun(run, before)) return null
  const from = before.moments.length
  if (run.moments.length === from && name !== 'step' && name !== 'run') return null
  // The warning of `run until` ends with the summary that these rows replace.
  const warnings = drawWarnings(result, `; ${noteOf(run.model, run.moments.slice(from)).text}`)
  const cut =
    name === 'partition' && run.moments.at(-1)!.choice.kind === 'cut'
      ? [toned('fault', describePartition(run, result))]
      : []
  const waiting = name === 'run' ? drawOpenRequest(run) : []
  const ending = [...cut, ...waiting, ...(notice.length > 0 ? notice : warnings)]
  return linesView(...describeSteps(session, from, MAX_ROWS - countRows(ending)), ...ending)
}

export function describePartition(run: Run, { note, marking }: Result): LocalizableText {
  const sides = listSides(run)?.map((side) => side.join(' '))
  return sides === undefined
    ? { text: note!, marking }
    : sentence`The network is split: ${sides.join(' | ')}. Messages that cross are lost.`
}

export function drawWarnings(
  { warnings = [], cautions = [] }: Pick<Result, 'warnings' | 'cautions'>,
  omitted = '',
): Line[] {
  const texts = [...warnings.map(({ message }) => message.replace(omitted, '')), ...cautions]
  return texts.map((text) => toned('warn', sentence`! ${prose(text)}`))
}

/** Tells whether `run` is `earlier` with any number of steps added. */
function continuesRun(run: Run, earlier: Run): boolean {
  const steps = earlier.moments.length
  return run.model === earlier.model && run.moments[steps - 1] === earlier.moments[steps - 1]
}

/** Returns the groups of nodes that reach each other, or null if the cut links don't split the nodes cleanly. */
function listSides({ model, worlds }: Run): string[][] | null {
  const { names } = model.cluster
  const listReachable = (from: string): string =>
    names.filter((to) => !isCut(worlds.at(-1)!, from, to)).join(' ')
  const sides = [...new Set(names.map(listReachable))].map((side) => side.split(' '))
  return sides.flat().length === names.length ? sides : null
}
