/** Chooses where to cut the power inside a handler. */
import type { RandomStream } from '../../base/random.ts'
import { isDiskEffect } from '../../world/disk.ts'
import { isVisible } from '../../world/localOutcome.ts'
import type { CrashAim } from './recorder.ts'

/** Prefers the points that hurt: after a message that left before its sync, and between two syncs. */
export function aimCrashes(random: RandomStream, rate: number): CrashAim {
  return (all) => {
    const firstWrite = all.findIndex((effect) => isDiskEffect(effect) && effect.kind !== 'sync')
    if (firstWrite < 0) return undefined
    const kinds = all.filter(isVisible).map(({ kind }) => kind)
    const crashAfter = (after: number) => ({ after, disk: random.choose([0, 0, 1, 2, 3]) })
    const positionsOf = (kind: string) => kinds.flatMap((one, i) => (one === kind ? [i + 1] : []))
    const syncs = positionsOf('sync')
    const early = positionsOf('send').filter((after) => after < (syncs[0] ?? Number.POSITIVE_INFINITY))
    if (early.length > 0 && random.chance(rate)) return crashAfter(random.choose(early))
    if (syncs.length > 1 && random.chance(rate / 2)) return crashAfter(random.choose(syncs.slice(0, -1)))
    const writes = kinds.length - syncs.length - positionsOf('send').length - positionsOf('output').length
    return random.chance(rate / (writes > 1 ? 6 : 15))
      ? crashAfter(random.integer(1, kinds.length))
      : undefined
  }
}
