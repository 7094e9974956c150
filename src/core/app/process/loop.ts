/**
 * Recognizes that a loop has returned to an earlier state, so that polling is a cycle and not an endless history.
 *
 * A suspended function can't be inspected. But if nothing else in the process has run since an earlier pass through the
 * head of this loop, the *baseline*, then the process can differ from the baseline only in its memory. So the baseline
 * and the memory identify it. When in doubt, we take a new baseline, which only costs states.
 */
import { listReplacements, stripReplacements } from '../../base/app/names.ts'
import { isSameList } from '../../base/collections.ts'
import type { EventLoop, Pending } from './eventLoop.ts'
import type { HeapImage, Variable } from './heap.ts'
import type { Effects } from './program.ts'

/** The process as it was at one pass through the loop's head. `touchCount` is the length of `EventLoop.touched`. */
interface Baseline {
  readonly id: string
  readonly replacements: string
  readonly image: HeapImage
  readonly variables: readonly Variable[]
  readonly pending: readonly Pending[]
  readonly promiseCount: number
  readonly touchCount: number
}

/** Follows one execution of one loop. An interval, a queue's consumer and an idle process each count as a loop too. */
export class LoopTracker {
  private baseline: Baseline | null = null

  /**
   * Heads are ignored during `firstEvent`, in which the loop's callers may not have suspended yet. It is null for the
   * tracker of an idle process, which has no callers and no suspended code.
   */
  constructor(
    private readonly events: EventLoop,
    private readonly firstEvent: Effects | null = events.effects,
  ) {}

  /**
   * Call this at the start of each iteration. It replaces the process's id with one that depends only on the baseline
   * and the memory, unless other jobs are queued. `readCounters` returns the variables of a `for` loop, of which each
   * iteration has its own copy.
   */
  passHead(readCounters?: () => unknown): void {
    const { events } = this
    if (!events.tracksLoops && this.firstEvent !== null) return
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
    const memory = `${image.values} ${image.contents.join('\n')} ${[...events.connections].sort()}`
    events.remember(stripReplacements(memory))
    events.replacements = `${this.baseline!.replacements};${listReplacements(memory)}`
    events.effects.loopHead = events.id + events.replacements
  }

  /** True if the same operations are pending as at the baseline, and no older promise has gained or woken a waiter. */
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
    replacements: events.replacements,
    image: heap.takeImage([...heap.variables, ...counters], { includesClients: true }),
    variables: [...heap.variables],
    pending: [...events.pending],
    promiseCount: events.promiseCount,
    touchCount: events.touched.length,
  }
}
