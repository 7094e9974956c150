/** Prints the verdict on a history, and the evidence for a violation: a witness and any dependency cycles. */

import { say } from '../../../src/core/base/text/language.ts'
import { count } from '../../../src/core/base/verdict.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { cycleView } from '../../../src/core/draw/cycle.ts'
import { historyView } from '../../../src/core/draw/history.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { safeText } from '../../../src/core/draw/wrap.ts'
import type { ForeignJudgement } from '../../../src/core/history/foreign/index.ts'
import type { History } from '../../../src/core/history/history.ts'
import type { Anomaly } from '../../../src/core/history/transactions/isolated.ts'
import { type Io, print } from '../command.ts'

/** `guarantee` describes what holds if the check passes. */
export function verdictLine(verdict: ForeignJudgement['verdict'], guarantee: string): Line {
  if (verdict.kind === 'held') return toned('good', say(`${verdict.property} held: ${guarantee}`))
  if (verdict.kind === 'gaveUp') return toned('warn', say(`gave up: ${verdict.why}. This is not a pass`))
  return toned('bad', say(`${verdict.property} is violated: ${safeText(verdict.why)}`))
}

export function printWitness(
  io: Io,
  verdict: { readonly witness: History; readonly anomaly?: Anomaly },
): void {
  const renderOptions = { width: io.columns, ascii: io.ascii, sentences: io.aloud }
  const { witness, anomaly } = verdict
  for (const cycle of anomaly?.cycles ?? [])
    print(io, [plain(''), ...renderView(cycleView(cycle), renderOptions)])
  const head =
    anomaly === undefined ? 'No order explains these operations:' : 'The operations of these transactions:'
  const many = `No order explains these ${count(witness.length, 'operation')}. The last ${MAX_SHOWN} of them:`
  const isMany = witness.length > MAX_SHOWN
  const shown = isMany ? witness.slice(-MAX_SHOWN) : witness
  print(io, [plain(''), plain(isMany ? many : head), ...renderView(historyView(shown), renderOptions)])
}

/** The maximum number of operations to print. `--json` has no limit. */
const MAX_SHOWN = 40

/** Converts an anomaly to JSON. Transactions appear by name, since `witness` lists their operations. */
export function anomalyJson({ code, called, cycles }: Anomaly) {
  return {
    code,
    called,
    cycles: cycles.map(({ steps }) =>
      steps.map(({ from, to, kind, key, why }) => ({ from: from.name, to: to.name, kind, key, why })),
    ),
  }
}
