/** Applies writes to a disk image without copying all of its keys. */
import { byText, type Json } from '../base/canonical.ts'
import { entriesOf, type GrowingRecord, growingRecord, withoutKey, withValue } from '../base/growingRecord.ts'
import { ownValue } from '../base/ownValue.ts'
import type { DiskImage, Effect } from './node.ts'

/**
 * A disk image whose `keys` record is built lazily, on first access. Spreading or cloning an instance yields
 * a plain `DiskImage`.
 */
class GrowingImage implements DiskImage {
  declare readonly keys: DiskImage['keys']
  declare readonly logs: DiskImage['logs']
  readonly #keys: GrowingRecord<Json>
  #record: DiskImage['keys'] | null = null

  /** All instances share one getter, because V8 turns an object with a getter of its own into a hash table. */
  static readonly #KEYS: PropertyDescriptor = {
    enumerable: true,
    get(this: GrowingImage) {
      this.#record ??= Object.fromEntries(entriesOf(this.#keys))
      return this.#record
    },
  }

  constructor(keys: GrowingRecord<Json>, logs: DiskImage['logs']) {
    this.#keys = keys
    Object.defineProperty(this, 'keys', GrowingImage.#KEYS)
    this.logs = logs
  }

  static keysOf(image: DiskImage): GrowingRecord<Json> {
    return #keys in image ? image.#keys : growingRecord(image.keys)
  }
}

export const { keysOf } = GrowingImage

/** Returns the disk image after applying `effects`. Does not modify `image`. */
export function imageAfter(image: DiskImage, effects: readonly Effect[]): DiskImage {
  const logs = new Map<string, Json[]>()
  let keys = keysOf(image)
  const mutableLog = (log: string): Json[] => {
    const records = logs.get(log) ?? [...(ownValue(image.logs, log) ?? [])]
    logs.set(log, records)
    return records
  }
  for (const effect of effects)
    if (effect.kind === 'write') keys = withValue(keys, effect.key, effect.value)
    else if (effect.kind === 'delete') keys = withoutKey(keys, effect.key)
    else if (effect.kind === 'dropPrefix') mutableLog(effect.log).splice(0, effect.count)
    else if (effect.kind === 'append') mutableLog(effect.log).push(effect.record)
    else if (effect.kind === 'truncate') logs.set(effect.log, mutableLog(effect.log).slice(0, effect.length))
  let after = image.logs
  for (const [log, records] of logs) after = withLog(after, log, records)
  return new GrowingImage(keys, after)
}

/** Returns a copy of `logs` with one log added or replaced, sorted by name. */
function withLog(logs: DiskImage['logs'], log: string, records: readonly Json[]): DiskImage['logs'] {
  const updated = { ...logs, [log]: records }
  if (Object.hasOwn(logs, log)) return updated
  return Object.fromEntries(Object.entries(updated).sort(([a], [b]) => byText(a, b)))
}
