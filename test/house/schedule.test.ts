/** Tests how the test files are divided among shards, and the order in which they start. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { dealShards, orderFiles, type TimedFile } from '../setup/schedule.ts'

const filesOf = (times: readonly number[], project = 'unit'): TimedFile[] =>
  times.map((seconds, i) => ({ path: `${project}/${i}`, project, seconds }))
const total = (files: readonly TimedFile[]): number => files.reduce((sum, { seconds }) => sum + seconds, 0)
const paths = (files: readonly TimedFile[]): string[] => files.map(({ path }) => path)

const anyFiles = fc.array(fc.integer({ min: 1, max: 6 })).map((times) => filesOf(times))
const anyCount = fc.integer({ min: 1, max: 6 })

test('every file is in one shard, whatever the order in which a machine lists them', () => {
  fc.assert(
    fc.property(anyFiles, anyCount, (files, count) => {
      const shards = dealShards(files, count)
      expect(paths(shards.flat()).sort()).toEqual(paths(files).sort())
      expect(dealShards(files.toReversed(), count)).toEqual(shards)
    }),
  )
})

test('shards get equal time, not equal numbers of files', () => {
  const shards = dealShards(filesOf([10, 10, 10, 30, 60]), 2)
  expect(shards.map(total)).toEqual([60, 60])
  expect(shards.map(({ length }) => length)).toEqual([1, 4])
})

test("the longest file starts first, and a project's files stay together", () => {
  const files = [...filesOf([1, 50], 'unit'), ...filesOf([2, 300], 'e2e')]
  expect(paths(orderFiles(files))).toEqual(['e2e/1', 'e2e/0', 'unit/1', 'unit/0'])
})
