/** Detects a nearly full heap, so that a long run can stop cleanly before Node.js aborts. */
import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

/** The part of the heap limit that is reserved for the young generation. */
const YOUNG_GENERATION_BYTES = 200e6
/** The heap usage at which a forced garbage collection, which takes about a second, is worth its cost. */
const COLLECT_THRESHOLD = 0.75
/** The usage after a collection above which Node.js would soon spend most of its time collecting garbage. */
const FULL_THRESHOLD = 0.55

export function isMemoryFull(): boolean {
  if (heapUsage() < COLLECT_THRESHOLD) return false
  setFlagsFromString('--expose-gc')
  const collectGarbage = runInNewContext('gc') as () => void
  collectGarbage()
  return heapUsage() > FULL_THRESHOLD
}

function heapUsage(): number {
  const { used_heap_size, heap_size_limit } = getHeapStatistics()
  return used_heap_size / Math.max(1, heap_size_limit - YOUNG_GENERATION_BYTES)
}
