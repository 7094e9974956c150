/** Prints the result of `judge`: the verdict, what was read and ignored, and the evidence. */
import { say } from '../../../src/core/base/text/language.ts'
import { count } from '../../../src/core/base/verdict.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { safeLine, wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { ForeignJudgement, TransactionJudgement } from '../../../src/core/history/foreign/index.ts'
import { type History, operationText, shortText } from '../../../src/core/history/history.ts'
import { type Io, print } from '../command.ts'
import { anomalyJson, printWitness, verdictLine } from './printWitness.ts'

export type Judgement = ForeignJudgement | TransactionJudgement

/** The maximum number of ignored fields to print. `--json` has no limit. */
const MAX_FIELDS = 20

/** Prints a judgement. `promise` describes the guarantee that holds if the check passes. */
export function printJudgement(io: Io, promise: string, judgement: Judgement, maxMegabytes: number): void {
  const { history, verdict, ignoredFields, notes } = judgement
  const processes = new Set(history.map((operation) => operation.process)).size
  const { fail, info } = outcomesOf(history)
  const facts = [
    `${count(history.length, 'operation')} of ${count(processes, 'process', 'processes')}`,
    ...(info === 0 ? [] : [`${info} of unknown outcome`]),
    ...(fail === 0 ? [] : [`${fail} failed`]),
  ]
  const says = verdictLine(verdict, promise)
  const more = ignoredFields.length > MAX_FIELDS ? ` and ${ignoredFields.length - MAX_FIELDS} more` : ''
  const ignored = `Fields not read: ${ignoredFields.slice(0, MAX_FIELDS).map(shortText).join(', ')}${more}`
  const remarks = [...(ignoredFields.length === 0 ? [] : [ignored]), ...notes]
  const lines = [
    says,
    toned('dim', say(facts.join(', '))),
    ...remarks.map((text) => toned('warn', say(text))),
  ]
  print(
    io,
    lines.flatMap((line) => wrapSpans(oneLine(line), io.columns)),
  )
  if (verdict.kind === 'gaveUp' && verdict.reason === 'memory')
    print(io, [toned('dim', say(`--memory ${4 * maxMegabytes} gives it four times as much`))])
  if (verdict.kind === 'held' && verdict.order !== undefined) printOrder(io, verdict.order)
  if (verdict.kind !== 'broken') return
  printWitness(io, verdict)
  if ('mayBeJoined' in judgement && judgement.mayBeJoined)
    print(io, [[], ...wrapSpans(toned('dim', say(JOINED)), io.columns)])
}

function printOrder(io: Io, order: History): void {
  const width = String(order.length).length
  const steps = order.map((one, i) =>
    oneLine(plain(say(`${String(i + 1).padStart(width)}  ${operationText(one)}`))),
  )
  print(io, [[], plain(say('An order that explains the history:')), ...steps])
}

export function outcomesOf(history: History): Readonly<Record<'ok' | 'fail' | 'info', number>> {
  const counts = { ok: 0, fail: 0, info: 0 }
  for (const { outcome } of history) counts[outcome]++
  return counts
}

const JOINED =
  'The operations are grouped by client and have no timestamps. If they come from separate files, their real order is unknown, so add a time to each record.'

/** Sanitizes text from the input file and flattens it to one line. */
function oneLine(line: Line): Line {
  return line.map((span) => ({ ...span, text: safeLine(span.text) }))
}

export function judgementToJson(
  model: string,
  level: string | null,
  judgement: Judgement,
): { readonly [name: string]: unknown } {
  const { history, verdict, ignoredFields, notes } = judgement
  const { kind, property } = verdict
  const isTransactional = !('mayBeJoined' in judgement)
  return {
    verdict: kind,
    property,
    model,
    operations: history.length,
    outcomes: outcomesOf(history),
    ignoredFields,
    notes,
    why: verdict.kind === 'held' ? null : verdict.why,
    witness: verdict.kind === 'broken' ? verdict.witness : null,
    ...(verdict.kind === 'held' && verdict.order !== undefined && { order: verdict.order }),
    ...(level !== null && { level }),
    ...(isTransactional && { anomaly: 'anomaly' in verdict ? anomalyJson(verdict.anomaly) : null }),
  }
}
