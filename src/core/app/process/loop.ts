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

interface Base {
  readonly id: string
  readonly image: HeapImage
  readonly variables: readonly Variable[]
  readonly pending: readonly Pending[]
  readonly promises: number
  readonly touched: number
}

export class Loop {
  private base: Base | null = null

  /** While `firstEvent` lasts, the loop's callers may not have suspended yet. It is null for a process at rest. */
  constructor(
    private readonly process: EventLoop,
    private readonly firstEvent: Effects | null = process.effects,
  ) {}

  /** `readCounters` returns the variables of a `for` loop, of which each iteration has a copy. */
  passHead(readCounters?: () => unknown): void {
    const { process } = this
    const { heap, effects } = process
    if (effects === this.firstEvent || process.jobs.length + process.ticks.length > 0) return
    const counters = readCounters ? [{ name: '', read: readCounters }] : []
    const takeImage = ({ variables, image }: Base): HeapImage =>
      heap.takeImage([...variables, ...counters], image, true)
    let image = this.base !== null && this.hasRunAlone(this.base) ? takeImage(this.base) : null
    if (image === null || image.isPartial) {
      this.base = {
        id: process.id,
        image: heap.takeImage([...heap.variables, ...counters], null, true),
        variables: [...heap.variables],
        pending: [...process.pending],
        promises: process.promises,
        touched: process.touched.length,
      }
      image = takeImage(this.base)
    }
    process.id = this.base!.id
    process.remember(`${image.values} ${image.contents.join('\n')} ${[...process.connections].sort()}`)
    effects.loopHead = process.id
  }

  private hasRunAlone({ pending, promises, touched }: Base): boolean {
    const { process } = this
    if (this.firstEvent === null) return true
    return (
      isSameList(pending, process.pending) &&
      process.touched.slice(touched).every((number) => number >= promises)
    )
  }
}
