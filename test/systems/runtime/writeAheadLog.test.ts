/** Tests the write-ahead log against crashes at every byte, and against damage to every byte. */
// @module-tag full
import * as fs from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import { expect, test, vi } from 'vitest'
import { imageAfter } from '../../../src/core/node/diskImage.ts'
import type { Effect } from '../../../src/core/node/node.ts'
import type { DiskChange } from '../../../src/systems/runtime/standalone/disk/diskContents.ts'
import { scanRecords } from '../../../src/systems/runtime/standalone/disk/records.ts'
import { WriteAheadLog } from '../../../src/systems/runtime/standalone/disk/writeAheadLog.ts'
import { MIB, MIN_COMPACTION_BYTES } from '../../../src/systems/runtime/standalone/limits.ts'
import { scratch } from './scratch.ts'

// Real syncs would only slow these tests down.
vi.mock('node:fs', async (original) => {
  const real = await original<typeof fs>()
  return { ...real, fdatasyncSync: vi.fn(), fsyncSync: vi.fn(), writeFileSync: vi.fn(real.writeFileSync) }
})

function newLog(path = join(scratch(), 'n1.wal')): WriteAheadLog {
  WriteAheadLog.create(path)
  return new WriteAheadLog(path)
}

function recovered(path: string): WriteAheadLog {
  const log = new WriteAheadLog(path)
  log.close()
  return log
}

function commit(log: WriteAheadLog, ...records: readonly unknown[]): number {
  for (const record of records) log.add({ kind: 'append', log: 'l', record: JSON.stringify(record) })
  log.commit()
  return log.bytes
}

const recordsIn = (path: string): unknown[] =>
  (recovered(path).contents.logs.get('l') ?? []).map((text) => JSON.parse(text))

test('a restart finds what the simulated disk would hold', () => {
  const path = join(scratch(), 'n1.wal')
  const name = fc.constantFrom('a', 'b', '"\n\0é')
  const value = fc.jsonValue({ maxDepth: 2 }).map((json) => JSON.stringify(json))
  const change = fc.oneof(
    fc.record({ kind: fc.constant('write'), key: name, value }),
    fc.record({ kind: fc.constant('delete'), key: name }),
    { weight: 4, arbitrary: fc.record({ kind: fc.constant('append'), log: name, record: value }) },
    fc.record({ kind: fc.constant('truncate'), log: name, length: fc.nat(3) }),
    fc.record({ kind: fc.constant('dropPrefix'), log: name, count: fc.nat(3) }),
  ) as fc.Arbitrary<DiskChange>
  fc.assert(
    fc.property(fc.array(fc.array(change), { maxLength: 4 }), (commits) => {
      const log = newLog(path)
      for (const changes of commits) {
        for (const one of changes) log.add(one)
        log.commit()
      }
      log.add({ kind: 'write', key: 'uncommitted', value: '1' })
      log.close()
      const { keys, logs } = imageAfter({ keys: {}, logs: {} }, commits.flat() as Effect[])
      const { contents } = recovered(path)
      expect(Object.fromEntries(contents.values)).toEqual(keys)
      expect(contents.size).toBe(
        [...contents.values.values(), ...contents.logs.values()].flat().join('').length,
      )
      expect(contents.logs).toEqual(new Map(Object.entries(logs).filter(([, list]) => list.length > 0)))
    }),
    { numRuns: 40 },
  )
})

test('only the first opening is a first boot', () => {
  const log = newLog()
  expect([log.isNew, recovered(log.path).isNew]).toEqual([true, false])
})

test('a commit is one write followed by one sync', () => {
  const log = newLog()
  vi.clearAllMocks()
  commit(log, 1, 2, 3)
  const [writes, syncs] = [fs.writeFileSync, fs.fdatasyncSync].map((call) => vi.mocked(call).mock)
  expect([writes!.calls.length, syncs!.calls.length]).toEqual([1, 1])
  expect(writes!.invocationCallOrder[0]).toBeLessThan(syncs!.invocationCallOrder[0]!)
})

test('a write that is torn at any byte is dropped as a whole, and the log continues', () => {
  const log = newLog()
  const first = commit(log, 'a')
  commit(log, 'b', 'c')
  const file = fs.readFileSync(log.path)
  for (let length = first; length < file.length; length++) {
    fs.writeFileSync(log.path, file.subarray(0, length))
    const again = new WriteAheadLog(log.path)
    expect(again.tornBytes).toBe(length - first)
    commit(again, 'd')
    again.close()
    expect(recordsIn(log.path)).toEqual(['a', 'd'])
  }
})

test('a sector of zeros is a torn write in the last record, and damage before it', () => {
  const log = newLog()
  const first = commit(log, 'a'.repeat(2000))
  commit(log, 'b'.repeat(2000))
  const file = fs.readFileSync(log.path)
  const blanked = (from: number, to: number) => {
    fs.writeFileSync(log.path, Buffer.from(file).fill(0, from, to))
    return () => recordsIn(log.path)
  }
  expect(blanked(3072, 3584)()).toHaveLength(1)
  expect(blanked(first, 2560)()).toHaveLength(1)
  expect(blanked(first, file.length)()).toHaveLength(1)
  expect(blanked(512, 1024)).toThrow('is damaged')
  expect(blanked(2048, 2560)).toThrow('is damaged')
})

test('a flipped bit anywhere is damage, even in the last record', () => {
  const log = newLog()
  commit(log, 'a')
  commit(log, 'b')
  const file = fs.readFileSync(log.path)
  const missed: number[] = []
  for (let bit = 0; bit < 8 * file.length; bit++) {
    const damaged = Buffer.from(file)
    damaged[bit >> 3]! ^= 1 << (bit & 7)
    if (scanRecords(damaged).rest !== 'damaged') missed.push(bit)
  }
  expect(missed).toEqual([])
})

test('whatever happens to the file, recovery never invents or reorders a record', () => {
  const log = newLog()
  for (const record of ['a', 'b', 'c']) commit(log, record)
  const file = fs.readFileSync(log.path)
  const original = scanRecords(file).payloads
  fc.assert(
    fc.property(fc.nat(file.length), fc.nat(80), fc.uint8Array(), (at, removed, added) => {
      const { payloads } = scanRecords(
        Buffer.concat([file.subarray(0, at), added, file.subarray(at + removed)]),
      )
      expect(payloads.map(String)).toEqual(original.slice(0, payloads.length).map(String))
    }),
    { numRuns: 500 },
  )
})

test.each<[string, (lines: string[]) => string[]]>([
  ['a missing record', (lines) => lines.toSpliced(1, 1)],
  ['a repeated record', (lines) => lines.toSpliced(1, 0, lines[1]!)],
  ['an empty file', () => []],
])('%s is refused, and the file is left alone', (_, change) => {
  const log = newLog()
  commit(log, 'a')
  commit(log, 'b')
  const text = change(fs.readFileSync(log.path, 'utf8').split(/(?<=\n)/)).join('')
  fs.writeFileSync(log.path, text)
  expect(() => recovered(log.path)).toThrow(/n1\.wal is damaged at byte \d+, in record \d/)
  expect(fs.readFileSync(log.path, 'utf8')).toBe(text)
})

test('a missing file is not taken for a first boot', () => {
  expect(() => recovered(join(scratch(), 'n1.wal'))).toThrow('n1.wal is missing')
})

function overwrite(log: WriteAheadLog, times: number): void {
  for (let i = 0; i < times; i++) {
    log.add({ kind: 'write', key: 'big', value: `"${'x'.repeat(MIB)}"` })
    commit(log, i)
  }
}

test('compaction bounds the file, and a cut in the compacted part is damage', () => {
  const log = newLog()
  overwrite(log, 20)
  expect(fs.statSync(log.path).size).toBe(log.bytes)
  expect(log.bytes).toBeLessThan(MIN_COMPACTION_BYTES)
  expect(recordsIn(log.path)).toEqual([...Array(20).keys()])
  fs.truncateSync(log.path, 1000)
  expect(() => recovered(log.path)).toThrow('is damaged')
})

test('a disk that fills up during compaction keeps the old file', () => {
  const log = newLog()
  overwrite(log, 7)
  vi.mocked(fs.fsyncSync).mockImplementationOnce(() => {
    throw Object.assign(new Error('no space'), { code: 'ENOSPC' })
  })
  expect(() => overwrite(log, 1)).toThrow('the disk is full')
  expect(fs.existsSync(`${log.path}.new`)).toBe(false)
  expect(recordsIn(log.path)).toHaveLength(8)
})
