/** isMemoryFull: true if a long run has filled the memory that Node.js has. Without this question, Node.js would abort. */
import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

/** A part of the limit that only new objects can use. */
const FOR_NEW_BYTES = 200e6
/** At this share of the limit it is worth a second to find out how much is garbage. */
const PERHAPS = 0.75
/** Above this share, Node.js soon does little else than looking for garbage. */
const SURELY = 0.55

export function isMemoryFull(): boolean {
  if (usedShare() < PERHAPS) return false
  setFlagsFromString('--expose-gc')
  const collectGarbage = runInNewContext('gc') as () => void
  collectGarbage()
  return usedShare() > SURELY
}

function usedShare(): number {
  const { used_heap_size, heap_size_limit } = getHeapStatistics()
  return used_heap_size / Math.max(1, heap_size_limit - FOR_NEW_BYTES)
}
