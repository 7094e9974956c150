/** The keys and logs of a node's disk, in memory. */
import type { JsonText } from '../node/jsonText.ts'

export type DiskChange =
  | { readonly kind: 'write'; readonly key: string; readonly value: JsonText }
  | { readonly kind: 'delete'; readonly key: string }
  | { readonly kind: 'append'; readonly log: string; readonly record: JsonText }
  | { readonly kind: 'truncate'; readonly log: string; readonly length: number }
  | { readonly kind: 'dropPrefix'; readonly log: string; readonly count: number }

export class DiskContents {
  readonly values = new Map<string, JsonText>()
  /** Only the logs that have a record. */
  readonly logs = new Map<string, JsonText[]>()
  /** The total length of the values and records. */
  size = 0

  apply(change: DiskChange): void {
    if ('key' in change) {
      this.size -= this.values.get(change.key)?.length ?? 0
      if (change.kind === 'delete') this.values.delete(change.key)
      else {
        this.values.set(change.key, change.value)
        this.size += change.value.length
      }
      return
    }
    const records = this.logs.get(change.log) ?? []
    if (change.kind === 'append') {
      records.push(change.record)
      this.size += change.record.length
    } else {
      const removed =
        change.kind === 'truncate' ? records.splice(change.length) : records.splice(0, change.count)
      for (const record of removed) this.size -= record.length
    }
    if (records.length > 0) this.logs.set(change.log, records)
    else this.logs.delete(change.log)
  }

  /** Yields changes that rebuild these contents on an empty disk. */
  *changes(): Generator<DiskChange> {
    for (const [key, value] of this.values) yield { kind: 'write', key, value }
    for (const [log, records] of this.logs)
      for (const record of records) yield { kind: 'append', log, record }
  }

  copy(): DiskContents {
    const copy = new DiskContents()
    for (const change of this.changes()) copy.apply(change)
    return copy
  }
}
