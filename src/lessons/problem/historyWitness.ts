/** Explains the verdicts on a problem's history: why a property is violated, and which order explains the reads. */

import { data, sentence } from '../../core/base/text/localizableText.ts'
import { linesView, plain, toned, type View } from '../../core/base/views/view.ts'
import { historyView } from '../../core/draw/history.ts'
import type { History, HistoryOperation } from '../../core/history/history.ts'
import { checkersFor, historyOf, judgedResult } from '../../core/scenario/commands/judgeHistory.ts'
import type { Session } from '../../core/scenario/session.ts'

/** The order is found by backtracking, which suits only a history that a reader could solve. */
const MAX_OPERATIONS = 9

type Precedes = (a: HistoryOperation, b: HistoryOperation) => boolean

const inRealTime: Precedes = (a, b) => a.return !== null && a.return < b.invoke

/** From the strictest on, so that the first order found also shows every weaker property. */
const CONSTRAINTS: readonly Precedes[] = [
  inRealTime,
  (a, b) => a.process === b.process && inRealTime(a, b),
  () => false,
]

export function historyWitness(session: Session, properties: readonly string[]): View {
  const history = historyOf(session)
  const verdicts = properties
    .flatMap((names) => names.split(' '))
    .map((name) => checkersFor(history)[name]!(history))
  // A weaker model's reason names only one of the orders that fail, so the problem's rule has to explain it.
  const first = verdicts.find(({ kind }) => kind === 'broken')
  const { view } = judgedResult(verdicts.map((one) => (one === first ? one : { ...one, why: '' })))
  const isOrdered = verdicts.some(({ kind }) => kind === 'held') && history.length <= MAX_OPERATIONS
  const order = isOrdered && CONSTRAINTS.map((precedes) => serialOrder([], history, precedes)).find(Boolean)
  if (!order) return view
  const items = order.map((operation, i) => {
    const texts = historyView([operation]).rows.flatMap(({ what }) =>
      what.marking === 'data' ? what.text : [],
    )
    const text = operation.f === 'txn' ? texts.join(', ') : texts.filter((one) => one !== 'ok').join(' ')
    return plain(data(`  ${i + 1}. ${operation.process}: ${text}`))
  })
  const heading = toned('strong', sentence`An order that explains every read:`)
  return { kind: 'stack', views: [view, linesView(heading, ...items)] }
}

function serialOrder(placed: History, rest: History, precedes: Precedes): History | null {
  if (rest.length === 0) return placed
  for (const next of rest.filter((one) => !rest.some((other) => precedes(other, one)))) {
    const longer = [...placed, { ...next, invoke: 2 * placed.length, return: 2 * placed.length + 1 }]
    const { Linearizable, StrictSerializable } = checkersFor(longer)
    if ((StrictSerializable ?? Linearizable)!(longer).kind !== 'held') continue
    const others = rest.filter((one) => one !== next)
    const order = serialOrder(longer, others, precedes)
    if (order !== null) return order
  }
  return null
}
