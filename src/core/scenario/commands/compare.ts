/** The `compare` command, which shows the current run next to a saved one from one node's point of view. */

import { label, sentence } from '../../base/text/localizableText.ts'
import {
  linesView,
  lineText,
  plain,
  type TableCell,
  type TimelineRow,
  type View,
} from '../../base/views/view.ts'
import { wrapLine } from '../../draw/text.ts'
import { timelineOf } from '../../draw/timeline/timeline.ts'
import { ScenarioProblem } from '../problem.ts'
import { replayRun } from '../replayRun.ts'
import { type Command, NOTHING, type Run, Session } from '../session.ts'
import { endOf, oneOf } from '../words.ts'

export const compare: Command = {
  name: 'compare',
  effect: 'observes',
  usage: 'compare NODE with RUN',
  says: 'Compares this run with a saved one as one node sees them: its incoming messages, timers and outputs, ignoring time. A node behaves identically in runs that it cannot distinguish.',
  example: 'compare l2 with loyal-commander',
  reads: () => 3,
  run(session, words) {
    const { names } = session.current.model.cluster
    const end = endOf(words) || 'compare '.length
    const node = oneOf(words[0], names, 'node', end)
    oneOf(words[1], ['with'], 'word here', end)
    const savedNames = [...session.saved.keys()]
    if (savedNames.length === 0)
      throw new ScenarioProblem(end, 'nothing is saved in this session yet: save a run first', 'save first')
    const name = oneOf(words[2], savedNames, 'saved run', end)
    const other = savedRun(session, name, words[2]!.column)
    if (!other.model.cluster.names.includes(node))
      throw new ScenarioProblem(words[0]!.column, sentence`there is no ${node} in the run saved as ${name}`)
    const { rows, line } = sideBySide(node, eventsOf(other, node), eventsOf(session.current, node))
    const table: View = { kind: 'table', prose: 'laterHeadings', columns: [name, '', 'this run'], rows }
    return { ...NOTHING, view: { kind: 'stack', views: [table, linesView(line)] }, note: line }
  },
  complete(session, before) {
    if (before.length === 0) return session.run?.model.cluster.names ?? []
    return before.length === 1 ? ['with'] : before.length === 2 ? [...session.saved.keys()] : []
  },
}

/** An event in a run's timeline. `seen` is true if the node being compared can observe it. */
interface RunEvent {
  readonly text: string
  readonly seen: boolean
}

/** Replays a saved run in a separate session. */
export function savedRun(session: Session, name: string, column: number): Run {
  const other = new Session(session)
  const stopped = replayRun(other, session.saved.get(name)!)
  if (stopped !== null) throw new ScenarioProblem(column, stopped)
  return other.current
}

function eventsOf({ model, moments }: Run, node: string): readonly RunEvent[] {
  // The table lists what a node can observe, so it has no use for the writes that a timeline adds.
  const steps = moments.map((step) => ({ ...step, wrote: [] }))
  return timelineOf(model, steps, { labels: 'time' }).rows.map(({ what }) => ({
    text: rowText(what),
    seen: what.kind === 'message' ? what.to === node && what.fate === 'received' : isOwn(what, node),
  }))
}

/**
 * Returns whether a row is a mark on the node's own lane. A node observes only its own marks, so it can't see
 * that another node has lied.
 */
function isOwn(what: TimelineRow['what'], node: string): boolean {
  return what.kind === 'mark' && what.lane === node
}

function rowText(what: TimelineRow['what']): string {
  switch (what.kind) {
    case 'message':
      return `${what.from} to ${what.to}: ${what.text}${what.fate === 'lost' ? ' (lost)' : ''}`
    case 'mark':
      return `${what.lane}: ${what.mark === 'timer' ? 'timer ' : ''}${what.text}`
    case 'note':
      return what.text
  }
}

/**
 * Aligns the events that the node observes in the two runs, up to the first difference. Events that the node
 * can't observe are listed between the aligned ones.
 */
function sideBySide(node: string, left: readonly RunEvent[], right: readonly RunEvent[]) {
  const rows: (readonly TableCell[])[] = []
  const [one, two] = [[...left], [...right]]
  for (let same = 0; ; same++) {
    const [before, after] = [takeUnobserved(one), takeUnobserved(two)]
    for (let i = 0; i < Math.max(before.length, after.length); i++)
      rows.push(...pairedRows(before[i]?.text ?? '', after[i]?.text ?? ''))
    const [mine, theirs] = [one.shift(), two.shift()]
    if (mine === undefined && theirs === undefined)
      return { rows, line: `to ${node} both runs are the same: all ${same} of its events` }
    const equal = mine?.text === theirs?.text
    rows.push(
      ...pairedRows(mine?.text ?? '(nothing)', theirs?.text ?? '(nothing)', equal ? 'same' : 'differs'),
    )
    if (!equal) return { rows, line: `${node} can tell the two runs apart by its event ${same + 1}` }
  }
}

/** Removes and returns the leading events that the node can't observe. */
function takeUnobserved(events: RunEvent[]): readonly RunEvent[] {
  const next = events.findIndex((event) => event.seen)
  return events.splice(0, next < 0 ? events.length : next)
}

/** The width of each side, chosen so that both sides and the label between them fit in 80 columns. */
const SIDE_WIDTH = 34

function pairedRows(left: string, right: string, word = ''): (readonly TableCell[])[] {
  const tone = word === '' ? 'dim' : 'strong'
  const [one, two] = [left, right].map((text) => wrapLine(plain(text), SIDE_WIDTH, '  ').map(lineText))
  return Array.from({ length: Math.max(one!.length, two!.length) }, (_, i) => [
    { text: one![i] ?? '', tone },
    { ...label(i === 0 ? word : ''), tone: word === 'differs' ? 'warn' : 'plain' },
    { text: two![i] ?? '', tone },
  ])
}
