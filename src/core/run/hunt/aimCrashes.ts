/** Chooses where to cut the power inside a handler, and what survives on the disk. */
import type { RandomStream } from '../../base/random.ts'
import type { Effect } from '../../node/node.ts'
import { type DiskMode, isDiskEffect, writeAll } from '../../world/disk.ts'
import { isVisible } from '../../world/localOutcome.ts'
import type { CrashAim } from './recorder.ts'

export function aimCrashes(random: RandomStream, rate: number, mode: DiskMode): CrashAim {
  return (effects, disk) => {
    if (!effects.some(isChange)) return undefined
    const visible = effects.filter(isVisible)
    const after = crashPoint(visible, random, rate)
    if (after === null) return undefined
    // Keeping everything up to a random point covers every prefix of the writes, except for torn ones.
    const { current, survivors } = writeAll(disk, visible.slice(0, after), mode)
    const images = [
      0,
      survivors.indexOf(current),
      survivors.indexOf(current),
      random.integer(0, survivors.length - 1),
    ]
    return {
      after,
      disk:
        visible[after - 1]!.kind === 'send' && random.chance(0.7) ? 0 : Math.max(0, random.choose(images)),
    }
  }
}

/** Prefers the points that hurt: after a message that left before its sync, and between changes that belong together. */
function crashPoint(effects: readonly Effect[], random: RandomStream, rate: number): number | null {
  const pointsAfter = (is: (effect: Effect) => boolean): number[] =>
    effects.flatMap((effect, i) => (is(effect) ? [i + 1] : []))
  const [syncs, changes] = [pointsAfter(({ kind }) => kind === 'sync'), pointsAfter(isChange)]
  const early = pointsAfter(({ kind }) => kind === 'send').filter((point) => point < (syncs[0] ?? Infinity))
  if (early.length > 0 && random.chance(rate)) return random.choose(early)
  const replacing = pointsAfter(({ kind }) => kind === 'write' || kind === 'delete' || kind === 'dropPrefix')
  const inner = [...replacing, ...syncs, ...changes].filter((point) => point < changes.at(-1)!)
  if (inner.length > 0 && (replacing.length > 0 || syncs.length > 1) && random.chance(rate))
    return random.choose(inner)
  return random.chance(rate / 10) ? random.integer(1, effects.length) : null
}

function isChange(effect: Effect): boolean {
  return isDiskEffect(effect) && effect.kind !== 'sync'
}
