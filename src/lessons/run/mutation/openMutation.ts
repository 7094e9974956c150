/** Sets up the bugs, threads and cache that `mutateLesson` needs. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import type { PlatformUrl } from '../../../core/base/platform/platformTypes.ts'
import { alternatives, protocols } from '../../../core/protocols/index.ts'
import type { Sources } from '../../../host/protocolLoader/compiledModule.ts'
import { ResultCache } from '../claims/resultCache.ts'
import { BugCatalog } from './bugCatalog.ts'
import type { MutationCourse } from './mutateLesson.ts'
import { MutationPool } from './mutationPool.ts'

export interface Mutation extends Pick<MutationCourse, 'bugs' | 'protocols' | 'map'> {
  /** Writes the results so far to the cache. */
  save(): void
  /** Stops the threads. */
  close(): void
}

/** `folder` contains the built program. */
export async function openMutation(
  folder: PlatformUrl,
  threads: number,
  isPersistent?: boolean,
): Promise<Mutation> {
  const sources = JSON.parse(readFileSync(new URL('protocolSources.json', folder), 'utf8')) as Sources
  const catalog = new BugCatalog(sources, alternatives)
  const pool = new MutationPool(new URL('mutation.js', folder), catalog.start, threads)
  const cache = new ResultCache(
    new URL('mutation.json', folder),
    ['mutation.js', 'protocolSources.json'],
    isPersistent,
  )
  const { probed, guests } = catalog.start
  const code = createHash('sha256')
    .update(JSON.stringify([probed, guests]))
    .digest('base64url')
  const map: Mutation['map'] = (items, work) =>
    pool.map(items, (item, run) =>
      work(item, (kind, input) => cache.get([code, kind, input], () => run(kind, input))),
    )
  try {
    const [files] = await map([null], (input, run) => run('files', input))
    return { bugs: catalog.bugs(files!), protocols, map, save: () => cache.save(), close: () => pool.close() }
  } catch (error) {
    pool.close()
    throw error
  }
}
