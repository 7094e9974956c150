/** Reduces a history to the operations that can affect the verdict. */
import { canonicalText, type Json } from '../base/canonical.ts'
import { type HistoryOperation, pairElement } from './history.ts'
import type { SequentialModel } from './models.ts'

/**
 * Drops failed operations and reads of unknown outcome. For registers, it also drops writes of unknown
 * outcome that no successful operation observed, either directly or through a chain of `cas` operations. If
 * such a write took effect, it was overwritten unobserved, which is equivalent to never taking effect.
 */
export function relevant(
  history: readonly HistoryOperation[],
  model: SequentialModel,
): readonly HistoryOperation[] {
  const candidates = history.filter(
    (o) => o.outcome === 'ok' || (o.outcome === 'info' && !model.reads.includes(o.f)),
  )
  let optional = candidates.filter((o) => o.outcome === 'info')
  if (model.forgets === undefined || optional.length === 0) return candidates
  const observed = new Set(candidates.map((o) => (o.outcome === 'ok' ? observedValue(o) : null)))
  for (let before = -1; before !== optional.length;) {
    before = optional.length
    optional = optional.filter((o) => {
      if (!observed.has(writtenValue(o))) return true
      observed.add(observedValue(o))
      return false
    })
  }
  const unobserved = new Set(optional)
  return candidates.filter((o) => !unobserved.has(o))
}

/**
 * Returns an operation that observed a value that was never written. This is a cheap way to detect a
 * violation on a register. Returns null if there is no such operation or the model is not a register.
 */
export function findGarbageRead(
  history: readonly HistoryOperation[],
  model: SequentialModel,
): HistoryOperation | null {
  if (model.forgets === undefined) return null
  const written = new Set<string>()
  for (const o of history)
    if (o.outcome !== 'fail' && !model.reads.includes(o.f)) written.add(writtenValue(o))
  const initial = model.text(model.init)
  for (const o of history) {
    if (o.outcome !== 'ok') continue
    const text = observedValue(o)
    if (text !== null && !written.has(text) && text !== `${o.key ?? ''} ${initial}`) return o
  }
  return null
}

/** Returns the value that an operation observed: a read's result, a `cas`'s expected value, or null. */
function observedValue(operation: HistoryOperation): string | null {
  if (operation.f === 'cas') return keyedText(operation, pairElement(operation.value, 0))
  return operation.f === 'read' ? keyedText(operation, operation.result) : null
}

/** Returns the value that an operation writes. */
function writtenValue(operation: HistoryOperation): string {
  return keyedText(operation, operation.f === 'cas' ? pairElement(operation.value, 1) : operation.value)
}

function keyedText({ key }: HistoryOperation, value: Json): string {
  return `${key ?? ''} ${canonicalText(value)}`
}
