/** Gives a command of the scenario language the answer that a person at a prompt needs. */
import { data, type LocalizableText, prose, sentence } from '../../base/text/localizableText.ts'
import { type Line, linesView, plain, toned, type View } from '../../base/views/view.ts'
import { noteOf } from '../commands/note.ts'
import type { Result, Run, Session } from '../session.ts'
import { splitWords } from '../words.ts'
import { findFork, settingsIn } from './changeSettings.ts'
import { drawOpenRequest } from './describeCall.ts'
import { describeSteps } from './describeSteps.ts'
import { countRows, MAX_ROWS } from './eventRows.ts'
import { listSides } from './faultForms.ts'
import { drawVerbs, explainWord, showOwnWords } from './promptHelp.ts'
import { continuesRun } from './undo.ts'

/** Returns what to show instead of a command's own view and note, or null if those will do. A `notice` replaces its warnings. */
export function describeResult(
  session: Session,
  before: Run | null,
  command: string,
  result: Result,
  notice: Line[] = [],
): View | null {
  const { run } = session
  if (run === null) return null
  const [name, ...args] = splitWords(command).map(({ text }) => text)
  if (name === 'help' && args.length === 0)
    return { kind: 'stack', views: [showOwnWords(session), result.view!] }
  if (name === 'help' && args[0] === 'reset') return explainWord(session, 'reset')
  if (name === 'goto' && args[0] === '0')
    return linesView(toned('dim', sentence`The cluster is back at its start.`))
  if (name === 'cluster') {
    const { protocol, cluster } = run.model
    const title = toned('strong', data(`${protocol.name}: ${cluster.names.join(' ')}`))
    const verbs = drawVerbs(session)
    return linesView(title, ...verbs, ...drawWarnings(result))
  }
  if (before !== null && settingsIn(command, session) !== null)
    return describeRepeat(session, before, command, result)
  if (result.view !== null || before === null || !continuesRun(run, before)) return null
  const from = before.moments.length
  if (run.moments.length === from && name !== 'step' && name !== 'run') return null
  // The warning of `run until` ends with the summary that these rows replace.
  const warnings = drawWarnings(result, `; ${noteOf(run.model, run.moments.slice(from)).text}`)
  const cut = name === 'partition' ? [toned('fault', describePartition(run, result))] : []
  const waiting = name === 'run' ? drawOpenRequest(run) : []
  const ending = [...cut, ...waiting, ...(notice.length > 0 ? notice : warnings)]
  return linesView(...describeSteps(session, from, MAX_ROWS - countRows(ending)), ...ending)
}

/** Shows the repeated run from where the setting first makes a difference. */
function describeRepeat(session: Session, before: Run, setting: string, { view }: Result): View {
  const fork = findFork(before, session.current)
  // A command that the new run can't repeat is reported last.
  const last = view?.kind === 'lines' ? view.lines.at(-1)! : []
  const stop = last[0]?.tone === 'warn' ? [last] : []
  if (fork < 0)
    return linesView(
      plain(sentence`Repeated your run with ${setting.trim()}. So far, it goes the same way.`),
      ...stop,
    )
  const heading = plain(
    sentence`Repeated your run with ${setting.trim()}. From step ${fork + 1} on, it goes like this:`,
  )
  return linesView(
    heading,
    ...describeSteps(session, fork, MAX_ROWS - countRows([heading, ...stop])),
    ...stop,
  )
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
