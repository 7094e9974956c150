/** Lists the slow suites that a release needs and the tests outside CI's sample, divided into jobs of a few minutes each. */

export interface Job {
  /** Such as `mutation 2/10`. */
  readonly name: string
  /** Vitest's arguments, which select the tests. */
  readonly args: readonly string[]
  readonly env: { readonly [name: string]: string }
}

interface SlowJob extends Job {
  readonly file: string
}

interface Suite {
  readonly name: string
  readonly shards: number
  /** The size of the sample, if the suite draws seeds. */
  readonly seeds?: number
}

/** The suites with the longest jobs come first, so that both cores stay busy until the end. */
export const SUITES: readonly Suite[] = [
  { name: 'exercises', shards: 20 },
  { name: 'releasedStores', shards: 7 },
  { name: 'mutation', shards: 10 },
  { name: 'releasedSolutions', shards: 4 },
  { name: 'releasedCopies', shards: 1 },
  { name: 'programStores', shards: 2 },
  { name: 'appMerging', shards: 8, seeds: 2000 },
  { name: 'appOracle', shards: 1, seeds: 2000 },
  { name: 'reference', shards: 1, seeds: 20 },
  { name: 'rounds', shards: 1, seeds: 20 },
  { name: 'simulateLaws', shards: 1, seeds: 5 },
  { name: 'inspect', shards: 1, seeds: 1 },
]

export function releaseJobs(firstSeed: number): SlowJob[] {
  return SUITES.flatMap(({ name, shards, seeds }) =>
    Array.from({ length: shards }, (_, i) => {
      const shard = `${i + 1}/${shards}`
      const sample = seeds === undefined ? {} : { FIRST_SEED: `${firstSeed}`, SEEDS: `${seeds}` }
      const file = `${name}.slow.ts`
      const args = ['--mode', 'slow', '--dir', 'test/slow', file]
      return { name: `${name} ${shard}`, file, args, env: { SHARD: shard, ...sample } }
    }),
  )
}

const LONG_SHARDS = 12

/** The tests that `.ci/run` only samples. */
export const LONG_JOBS: readonly Job[] = [
  ...Array.from({ length: LONG_SHARDS }, (_, i) => {
    const shard = `${i + 1}/${LONG_SHARDS}`
    return {
      name: `long ${shard}`,
      args: ['--tagsFilter', 'long', '--shard', shard, '--maxWorkers', '1'],
      env: {},
    }
  }),
  { name: 'long labs', args: ['--mode', 'labs', '--tagsFilter', 'long'], env: {} },
]
