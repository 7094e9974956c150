/** Lists the slow suites that a release needs, divided into jobs of a few minutes each. */

export interface Job {
  /** Such as `mutation 2/10`. */
  readonly name: string
  readonly file: string
  readonly env: { readonly [name: string]: string }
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
  { name: 'releasedLessons', shards: 8 },
  { name: 'releasedSolutions', shards: 4 },
  { name: 'programStores', shards: 2 },
  { name: 'reference', shards: 1, seeds: 20 },
  { name: 'rounds', shards: 1, seeds: 20 },
  { name: 'simulateLaws', shards: 1, seeds: 5 },
  { name: 'inspect', shards: 1, seeds: 1 },
]

export function releaseJobs(firstSeed: number): Job[] {
  return SUITES.flatMap(({ name, shards, seeds }) =>
    Array.from({ length: shards }, (_, i) => {
      const shard = `${i + 1}/${shards}`
      const sample = seeds === undefined ? {} : { FIRST_SEED: `${firstSeed}`, SEEDS: `${seeds}` }
      return { name: `${name} ${shard}`, file: `${name}.slow.ts`, env: { SHARD: shard, ...sample } }
    }),
  )
}
