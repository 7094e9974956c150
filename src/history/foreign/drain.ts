/** Expands the `drain` operation that ends Jepsen's queue tests into individual dequeues. */
import type { Json } from '../../base/canonical.ts'
import type { ForeignEvent } from './foreign.ts'
import { problemAt } from './problem.ts'

/** Replaces each drain with consecutive dequeues by the same process, at the position of its response. */
export function withoutDrains(events: readonly ForeignEvent[]): readonly ForeignEvent[] {
  return events.flatMap((event): readonly ForeignEvent[] => {
    if (event.f !== 'drain') return [event]
    if (event.type === 'invoke' || event.type === 'fail') return []
    if (event.type === 'info')
      throw problemAt(event.location, 'a drain of unknown outcome: nobody knows what it took out')
    const { value, location } = event
    if (!Array.isArray(value)) throw problemAt(location, 'a drain answers with the list of what it took out')
    const dequeue = { process: event.process, location, f: 'dequeue' } as const
    return (value as readonly Json[]).flatMap((taken) => [
      { ...dequeue, type: 'invoke', value: null },
      { ...dequeue, type: 'ok', value: taken },
    ])
  })
}
