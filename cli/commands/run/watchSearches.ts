/** Watches the searches that run on the main thread, which would otherwise be silent, and could exhaust its heap. */
import { t } from '../../../src/core/base/text/language.ts'
import type { SearchObserver } from '../../../src/core/scenario/session.ts'
import { NoVerdict } from '../../errors.ts'
import type { Io } from '../command.ts'
import { isMemoryFull } from './isMemoryFull.ts'
import { ProgressMeter } from './progressMeter.ts'

/** Runs `work`, which must give the observer to its sessions. Throws `NoVerdict` if the heap is nearly full. */
export function watchSearches<Result>(
  io: Io,
  work: (observer: SearchObserver, meter: ProgressMeter) => Result,
): Result {
  const meter = new ProgressMeter(io)
  try {
    return work(
      {
        maxBytes: Infinity,
        seen(progress) {
          if (isMemoryFull())
            throw new NoVerdict(
              t('the search needs more memory than Node.js has'),
              t('lower its budgets, or set {setting}', { setting: 'NODE_OPTIONS=--max-old-space-size=8000' }),
            )
          meter.show(progress)
          return true
        },
      },
      meter,
    )
  } finally {
    meter.clear()
  }
}
