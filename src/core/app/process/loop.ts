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
  readonly touched: number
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
    const { heap, effects } = events
    if (effects === this.firstEvent || events.jobs.length + events.ticks.length > 0) return
    const counters = readCounters ? [{ name: '', read: readCounters }] : []
    const takeImage = ({ variables, image }: Baseline): HeapImage =>
      heap.takeImage([...variables, ...counters], image, true)
    let image = this.baseline !== null && this.hasRunAlone(this.baseline) ? takeImage(this.baseline) : null
    if (image === null || image.isPartial) {
      this.baseline = {
        id: events.id,
        image: heap.takeImage([...heap.variables, ...counters], null, true),
        variables: [...heap.variables],
        pending: [...events.pending],
        promiseCount: events.promiseCount,
        touched: events.touched.length,
      }
      image = takeImage(this.baseline)
    }
    events.id = this.baseline!.id
    events.remember(`${image.values} ${image.contents.join('\n')} ${[...events.connections].sort()}`)
    effects.loopHead = events.id
  }

  private hasRunAlone({ pending, promiseCount, touched }: Baseline): boolean {
    const { events } = this
    if (this.firstEvent === null) return true
    return (
      isSameList(pending, events.pending) &&
      events.touched.slice(touched).every((number) => number >= promiseCount)
    )
  }
}
