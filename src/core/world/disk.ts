/** Models a disk as its current contents plus every image that a power failure could leave behind. */
import { byText, canonicalText } from '../base/canonical.ts'
import { ownValue } from '../base/ownValue.ts'
import { imageAfter } from '../node/diskImage.ts'
import type { DiskImage } from '../node/node.ts'
import { type Effect, TORN } from '../node/node.ts'

/**
 * Determines which unsynced writes may survive a power failure:
 * - `lose-all`: none.
 * - `prefix`: any prefix, in write order.
 * - `subset`: any subset of the key writes and deletions, and any prefix of each log.
 *
 * With `prefix` and `subset`, the last surviving log record may be torn. Key writes are atomic.
 */
export type DiskMode = 'lose-all' | 'prefix' | 'subset'

/**
 * A node's disk. `survivors` lists the images that a crash may leave: first the one without any unsynced
 * writes, then the others in canonical order. After a sync it contains only `current`.
 */
export interface Disk {
  readonly current: DiskImage
  readonly survivors: readonly DiskImage[]
}

const DISK_EFFECTS = ['write', 'delete', 'append', 'truncate', 'dropPrefix', 'sync'] as const

export type DiskEffect = Extract<Effect, { kind: (typeof DISK_EFFECTS)[number] }>

const EMPTY_IMAGE: DiskImage = { keys: {}, logs: {} }

export const EMPTY_DISK: Disk = { current: EMPTY_IMAGE, survivors: [EMPTY_IMAGE] }

/**
 * A disk in `prefix` mode with unsynced writes. Sorting its images after every write would take cubic time, so
 * `survivors` is built on first access. Spreading or cloning an instance yields a plain `Disk`.
 */
class UnsyncedDisk implements Disk {
  declare readonly current: DiskImage
  declare readonly survivors: readonly DiskImage[]
  /** The images that have been sorted, and those that later writes have added. */
  #base: readonly DiskImage[]
  #added: readonly DiskImage[]

  /** All instances share one getter, because V8 turns an object with a getter of its own into a hash table. */
  static readonly #SURVIVORS: PropertyDescriptor = {
    enumerable: true,
    get(this: UnsyncedDisk) {
      return this.#list()
    },
  }

  constructor(before: Disk, effect: DiskEffect, current: DiskImage) {
    const [base, added] = #base in before ? [before.#base, before.#added] : [before.survivors, []]
    this.#base = base
    this.#added = [...added, ...tornImagesOf([before.current], effect), current]
    this.current = current
    Object.defineProperty(this, 'survivors', UnsyncedDisk.#SURVIVORS)
  }

  #list(): readonly DiskImage[] {
    if (this.#added.length > 0) this.#base = distinctImages([...this.#base, ...this.#added])
    this.#added = []
    return this.#base
  }
}

/** Returns the disk after one effect. */
export function writeDisk(disk: Disk, effect: DiskEffect, mode: DiskMode): Disk {
  if (effect.kind === 'sync') return { current: disk.current, survivors: [disk.current] }
  const current = imageAfter(disk.current, [effect])
  switch (mode) {
    case 'lose-all':
      return { current, survivors: disk.survivors }
    case 'prefix':
      return new UnsyncedDisk(disk, effect, current)
    case 'subset':
      return { current, survivors: distinctImages([...disk.survivors, ...withEffect(disk, effect)]) }
  }
}

/** Returns the disk after applying all of a handler's disk effects. */
export function writeAll(disk: Disk, effects: readonly Effect[], mode: DiskMode): Disk {
  // A sync discards the images that earlier writes could have left, so there is no need to list them.
  const synced = effects.findLastIndex(({ kind }) => kind === 'sync')
  let after = synced < 0 ? disk : syncedAfter(disk.current, effects.slice(0, synced).filter(isDiskEffect))
  for (let i = synced + 1; i < effects.length; i++) {
    const effect = effects[i]!
    if (isDiskEffect(effect)) after = writeDisk(after, effect, mode)
  }
  return after
}

function syncedAfter(image: DiskImage, effects: readonly DiskEffect[]): Disk {
  const current = effects.every(({ kind }) => kind === 'sync') ? image : imageAfter(image, effects)
  return { current, survivors: [current] }
}

export function isDiskEffect(effect: Effect): effect is DiskEffect {
  return (DISK_EFFECTS as readonly string[]).includes(effect.kind)
}

/**
 * Returns the disk after a power failure, when its contents have reverted to the image `survivors[index]`.
 */
export function survivor(disk: Disk, index: number): Disk {
  const image = disk.survivors[index] ?? disk.survivors[0]!
  return { current: image, survivors: [image] }
}

/** Returns whether a crash at this point could lose a write. */
export function hasUnsynced(disk: Disk): boolean {
  return disk.survivors.length > 1 || canonicalText(disk.survivors[0]) !== canonicalText(disk.current)
}

/**
 * Returns the additional images that a crash could leave if this effect survives. A key write can survive on
 * top of any image. A log can only survive as a prefix, so a log operation applies only to the images whose
 * log is up to date.
 */
function withEffect(disk: Disk, effect: Exclude<DiskEffect, { kind: 'sync' }>): DiskImage[] {
  if ('key' in effect) return disk.survivors.map((image) => imageAfter(image, [effect]))
  const before = canonicalText(ownValue(disk.current.logs, effect.log) ?? [])
  const upToDate = disk.survivors.filter(
    (image) => canonicalText(ownValue(image.logs, effect.log) ?? []) === before,
  )
  return [...upToDate.map((image) => imageAfter(image, [effect])), ...tornImagesOf(upToDate, effect)]
}

/** Returns the images that result if the power fails in the middle of an append. */
function tornImagesOf(images: readonly DiskImage[], effect: DiskEffect): DiskImage[] {
  if (effect.kind !== 'append') return []
  return images.map((image) => imageAfter(image, [{ ...effect, record: TORN }]))
}

function distinctImages(images: readonly DiskImage[]): DiskImage[] {
  const [synced, ...others] = images
  const byImage = new Map(others.map((image) => [canonicalText(image), image]))
  if (synced === undefined) return []
  byImage.delete(canonicalText(synced))
  return [synced, ...[...byImage].sort(([a], [b]) => byText(a, b)).map(([, image]) => image)]
}
