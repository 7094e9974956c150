/** Caches cell results in a file, so that `claims` reruns only what has changed. */

import type { PlatformUrl } from '../../../core/base/platform/platformTypes.ts'
import { ownProtocols } from '../../../host/protocolLoader/ownProtocols.ts'
import { distrustsBuiltIns } from '../../../host/sandbox/builtInTrust.ts'
import { cellsOf, isRun } from '../../format/lesson.ts'
import { recordingOf } from '../matchCell.ts'
import type { RunOneCell } from './proveClaim.ts'
import { ResultCache } from './resultCache.ts'

/** The bundles that run cells. */
const PROGRAM = ['kernel.cjs', 'fuzzSupervisor.js', 'fuzzWorker.js']

export class CellCache extends ResultCache {
  /** `folder` contains the bundles, and the cache file is stored there too. */
  constructor(folder: PlatformUrl, isPersistent?: boolean) {
    super(new URL('claims.json', folder), PROGRAM, isPersistent)
  }

  /** Returns a memoized version of `run`. Failed results are not saved, so they are retried next time. */
  cached(run: RunOneCell): RunOneCell {
    const codes = ownProtocols().map(({ compiled }) => compiled.code)
    return (lesson, cell) => {
      // Include every cell in the key, because a cell may load a run that another cell saved.
      const texts = cellsOf(lesson)
        .filter(isRun)
        .flatMap(({ kind, source }) => [kind, source])
      const events = cell.kind === 'scenario' ? cell.occurs : null
      // `audit` runs every handler twice, so it can't use the results of `claims`.
      const key = [cell.id, recordingOf(lesson, cell), events, texts, codes, distrustsBuiltIns()]
      return this.get(
        key,
        () => run(lesson, cell),
        ({ status }) => status === 'done',
      )
    }
  }
}
