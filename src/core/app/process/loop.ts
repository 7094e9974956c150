/**
 * Recognizes that a loop has returned to an earlier state, so that polling is a cycle and not an endless history.
 *
 * A suspended function can't be inspected. But if nothing else in the process has run since an earlier head of this loop,
 * the *base*, then the process can differ from the base only in its memory. So the base and the memory identify it.
 */
import { isSameList } from '../../base/collections.ts'
import type { EventLoop, Pending } from './eventLoop.ts'
import type { HeapImage, Variable } from './heap.ts'
import type { Effects } from './program.ts'

interface Baseline {
  readonly id: string
  readonly image: HeapImage
  readonly variables: readonly Variable[]
  readonly pending: readonly Pending[]
  readonly promiseCount: number
  readonly touchCount: number
}

export class LoopTracker {
  private baseline: Baseline | null = null

  /** While `firstEvent` lasts, the loop's callers may not have suspended yet. It is null for a process at rest. */
  constructor(
    private readonly events: EventLoop,
    private readonly firstEvent: Effects | null = events.effects,
  ) {}

  /** `readCounters` returns the variables of a `for` loop, of which each iteration has a copy. */
  passHead(readCounters?: () => unknown): void {
    const { events } = this
    const hasQueuedJobs = events.jobs.length + events.ticks.length > 0
    if (events.effects === this.firstEvent || hasQueuedJobs) return
    const counters = readCounters ? [{ name: '', read: readCounters }] : []
    const readMemory = ({ variables, image }: Baseline): HeapImage =>
      events.heap.takeImage([...variables, ...counters], { earlier: image, includesClients: true })
    let image = this.baseline !== null && this.hasRunAlone(this.baseline) ? readMemory(this.baseline) : null
    if (image === null || image.isPartial) {
      this.baseline = takeBaseline(events, counters)
      image = readMemory(this.baseline)
    }
    events.id = this.baseline!.id
    events.remember(`${image.values} ${image.contents.join('\n')} ${[...events.connections].sort()}`)
    events.effects.loopHead = events.id
  }

  private hasRunAlone({ pending, promiseCount, touchCount }: Baseline): boolean {
    const { events } = this
    if (this.firstEvent === null) return true
    return (
      isSameList(pending, events.pending) &&
      events.touched.slice(touchCount).every((number) => number >= promiseCount)
    )
  }
}

function takeBaseline(events: EventLoop, counters: readonly Variable[]): Baseline {
  const { heap } = events
  return {
    id: events.id,
    image: heap.takeImage([...heap.variables, ...counters], { includesClients: true }),
    variables: [...heap.variables],
    pending: [...events.pending],
    promiseCount: events.promiseCount,
    touchCount: events.touched.length,
  }
}
