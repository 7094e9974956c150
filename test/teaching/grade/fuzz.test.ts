/** Fuzzes the zip reader and the gradebook parser: any input gives a result or their own error. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { readZip, ZipProblem } from '../../../src/learner/archive/readZip.ts'
import { fillCanvas, fillMoodle } from '../../../src/teaching/grade/index.ts'
import { readTable, TableProblem } from '../../../src/teaching/grade/platforms/gradebook.ts'
import { csvText } from '../../../src/teaching/grade/reports/csv.ts'
import { zipOf } from './zip.ts'

const RUNS = { seed: 1, numRuns: 500 }

/** Returns the result, or null if `work` throws the expected kind of error. */
function attempt<T>(work: () => T, expected: typeof ZipProblem | typeof TableProblem): T | null {
  try {
    return work()
  } catch (error) {
    if (error instanceof expected) return null
    throw error
  }
}

test('a damaged archive never yields wrong contents', { tags: 'full' }, () => {
  const texts = ['first '.repeat(9), 'second', '']
  const archive = zipOf({ 'a/start.ts': texts[0]!, 'b/start.ts': texts[1]!, empty: '' })
  const patches = [[0], [1], [0xff], [0xff, 0xff, 0xff, 0xff], [0x50, 0x4b, 6, 7], [0x50, 0x4b, 5, 6]]
  const bytes = fc.oneof(fc.constantFrom(...patches), fc.array(fc.nat(255), { maxLength: 4 }))
  const edits = fc.array(fc.tuple(fc.nat(archive.length - 1), bytes), { maxLength: 4 })
  fc.assert(
    fc.property(edits, fc.option(fc.nat(archive.length), { freq: 2 }), (changes, end) => {
      const damaged = Buffer.from(archive)
      for (const [at, patch] of changes) Buffer.from(patch).copy(damaged, at)
      for (const entry of attempt(() => readZip(damaged.subarray(0, end ?? undefined)), ZipProblem) ?? []) {
        const contents = attempt(entry.read, ZipProblem)
        if (contents !== null)
          expect([texts.includes(new TextDecoder().decode(contents)), contents.length]).toEqual([
            true,
            entry.bytes,
          ])
      }
    }),
    RUNS,
  )
})

test('an archive that understates its number of entries loses none', () => {
  const archive = zipOf({ a: '1', b: '2' })
  archive.writeUInt16LE(1, archive.length - 12)
  expect(readZip(archive).map(({ path }) => path)).toEqual(['a', 'b'])
})

const piece = fc.constantFrom(
  ',',
  ',',
  ';',
  '\t',
  '"',
  '""',
  '\n',
  '\r\n',
  ' ',
  'é',
  '1',
  '20.5',
  'EX',
  'Participant 1',
)
const noise = fc.array(piece, { maxLength: 12 }).map((pieces) => pieces.join(''))

test('any gradebook is filled in or refused, and the result can be read again', () => {
  const student = {
    student: { name: 'A', number: '1', late: false },
    answers: [],
    skipped: [],
    points: { earned: 1, most: 2 },
  }
  const tables = [
    [fillMoodle, 'Identifier,Full name,Grade,Maximum Grade\nParticipant 1,A,,10\nParticipant 2,B,,10\n'],
    [fillCanvas, 'Student,ID,Section,Ring (7)\nPoints Possible,,,10\nA,1,S,\nB,2,S,\n'],
  ] as const
  fc.assert(
    fc.property(fc.constantFrom(...tables), fc.nat(90), fc.nat(9), noise, ([fill, table], at, cut, text) => {
      const filled = attempt(
        () => fill(table.slice(0, at) + text + table.slice(at + cut), [student]),
        TableProblem,
      )
      if (filled === null) return
      expect(
        filled.filled +
          filled.missing.length +
          filled.rows.filter(({ status }) => status === 'excused' || status === 'kept').length,
      ).toBeGreaterThan(0)
      expect(readTable(filled.text).rows.length).toBeGreaterThanOrEqual(filled.rows.length)
    }),
    RUNS,
  )
})

test('any cells survive writing and reading', () => {
  fc.assert(
    fc.property(
      fc.array(fc.tuple(noise, noise), { maxLength: 4 }),
      fc.constantFrom(',', ';', '\t'),
      (rows, separator) => {
        expect(readTable(csvText([['a', 'b'], ...rows], separator)).rows).toEqual(rows)
      },
    ),
    { ...RUNS, numRuns: 300 },
  )
})

test('a very long quoted cell does not overflow the stack', { tags: 'full' }, () => {
  expect(readTable(`a,b\n"${'x'.repeat(2e7)}",1`).rows[0]![1]).toBe('1')
})
