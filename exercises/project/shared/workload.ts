/** Generates the requests of a random run. */
import type { Body, RandomStream, Workload } from 'splitbrain/checks'

/** A counter remembers every increment, so it reveals the most. The other mixes reach the other requests. */
const MIXES = [
  ['incr'],
  ['incr'],
  ['incr', 'incr', 'get'],
  ['incr', 'get', 'set', 'cas', 'del'],
  ['incr', 'set', 'cas', 'cas', 'del', 'del'],
] as const

export function workload(random: RandomStream): Workload {
  const mix = random.choose(MIXES)
  const keys = random.choose(
    mix.length > 3 ? [['x'], ['x', 'y'], ['x', 'y', 'z']] : [['x'], ['x'], ['x', 'y']],
  )
  const written = new Map(keys.map((key) => [key, [null] as (string | null)[]]))
  let requests = 0

  // Values are far apart, so that a counter shows which write it continues from.
  const valueFor = (key: string): string => {
    const value = random.chance(0.1) ? '' : String(100 * requests)
    written.get(key)!.push(value)
    return value
  }
  const next = (): Body => {
    const [type, key] = [random.choose(mix), random.choose(keys)]
    requests++
    if (type === 'set') return { type, key, value: valueFor(key) }
    if (type !== 'cas') return { type, key }
    return { type, key, from: random.choose([null, ...written.get(key)!.slice(-2)]), to: valueFor(key) }
  }
  return { next, reads: keys.map((key) => ({ type: 'get', key })) }
}
