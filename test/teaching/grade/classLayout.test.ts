/** Tests layouts and worksheets that resemble ordinary ones, but in which a mark could reach the wrong student. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import { afterAll, expect, test } from 'vitest'
import { readZip } from '../../../src/learner/archive/readZip.ts'
import { fillMoodle } from '../../../src/teaching/grade/index.ts'
import { type FoundAnswers, surveySubmissions } from '../../../src/teaching/grade/submissions/findAnswers.ts'
import { readRepositoryNames } from '../../../src/teaching/grade/submissions/repositoryNames.ts'
import { readPlatformName } from '../../../src/teaching/grade/submissions/student.ts'
import { readSubmittedFiles } from '../../../src/teaching/grade/submissions/submittedFiles.ts'
import { zipOf } from './zip.ts'

const root = mkdtempSync(join(tmpdir(), 'splitbrain-test-'))
afterAll(() => rmSync(root, { recursive: true, force: true }))
const exercises = ['gossip', 'paxos', 'saga']
const FILE = '_assignsubmission_file/start.ts'

function survey(paths: readonly string[], only = ['paxos']): FoundAnswers {
  const zip = join(root, 'class.zip')
  writeFileSync(zip, zipOf(Object.fromEntries(paths.map((path) => [path, '// same']))))
  return surveySubmissions(readSubmittedFiles(zip, undefined, exercises), { exercises, only, owner: 'owner' })
}

function filled(sheet: string, folder: string, column?: string): ReturnType<typeof fillMoodle> {
  const { student } = readPlatformName(folder + FILE)!
  return fillMoodle(sheet, [{ student, answers: [], skipped: [], points: { earned: 1, most: 1 } }], column)
}

test.each([
  ['', ['hw_1_1001_start.ts', 'hw_1_1002_start.ts'], ['paxos']],
  ['', ['cs_101_1001_saga.ts', 'cs_101_1002_paxos.ts'], exercises],
  ['team1 team1', ['team1_101_1001_saga.ts', 'team1_101_1002_paxos.ts'], exercises],
  ['bob', ['ann/start.ts', 'bob/start.ts', 'second try/ann.ts'], ['paxos']],
  ['ann', ['ann/start.ts', 'late/cy/start.ts'], ['paxos']],
  ['', [`paxos/Ann_1${FILE}`, `saga/Ann_51${FILE}`], exercises],
  ['Ann Ann', [`Ann_1${FILE}`, `Ann_51${FILE}`], ['paxos']],
])('only "%s" can be graded in %j', (names, paths, only) => {
  const graded = survey(paths, only).answers.filter(({ problem }) => problem === null)
  expect(graded.map(({ student }) => student.name).join(' ')).toBe(names)
})

test('an empty folder in an archive is reported', () => {
  const { ignored } = survey(['ann/', 'ann/start.ts', 'bob/start.ts', 'cy/'])
  expect(ignored.map(({ path }) => path)).toEqual(['cy'])
})

test.each([
  ['x', 'Иван'],
  ['renamed', 'x'],
])('a Unicode Path field for "%s" gives the name %s', (original, path) => {
  const plain = zipOf({ x: '' })
  const field = Buffer.concat([Buffer.from([0x75, 0x70, 13, 0, 1, 0, 0, 0, 0]), Buffer.from('Иван')])
  field.writeUInt32LE(crc32(original), 5)
  plain.writeUInt16LE(field.length, plain.indexOf('PK\u0001\u0002') + 30)
  expect(readZip(Buffer.concat([plain.subarray(0, -22), field, plain.subarray(-22)]))[0]!.path).toBe(path)
})

test.each([
  ['gossip-101-paxos-ann gossip-101-paxos-bob', { owner: 'ann', exercise: 'paxos' }],
  ['gossip-101-hw1-ann gossip-101-hw1-bob', { owner: 'ann', exercise: null }],
  ['cs-hw1-ann cs-hw1-bob starter', { owner: 'ann', exercise: null }],
  [
    'cs-hw1-li-wei cs-hw1-li-na',
    { owner: 'wei', exercise: null, note: expect.stringContaining('cs-hw1-li-,') },
  ],
])('the first of %s', (names, expected) => {
  expect([...readRepositoryNames(names.split(' '), exercises).values()][0]).toEqual(expected)
})

test.each([
  ['doe_12_346_20261225_start.ts', false],
  ['doe_LATE_12_345_2026_start.ts', true],
])('Canvas: %s', (name, late) => {
  expect(readPlatformName(name)!.student).toMatchObject({ name: 'doe', number: '12', late })
})

test.each([
  ['Status', 'Submitted', 'Reopened', 0],
  ['Stan', 'Przesłane', 'Brak', 0],
  ['Status', 'Submitted', 'Submitted - Extension granted', 2],
])('a group with the %s "%s" and "%s"', (heading, a, b, marks) => {
  const sheet = `Id,Name,${heading},G,Mark,Max\nP 1,A,${a},T,,10\nP 2,B,${b},T,,10`
  expect(filled(sheet, 'T_7', 'Mark').filled).toBe(marks)
})

test.each([
  ['Submitted for grading - 2 days 3 hours late', [3], false],
  ['Submitted for grading - Graded', [], false],
  ['Wersja robocza', [null], true],
])('the status "%s"', (status, late, isUnread) => {
  const result = filled(`Id,Name,Status,Mark,Max\nP 1,A,${status},,10`, 'A_1', 'Mark')
  expect([result.late?.map(({ days }) => days), result.note !== undefined]).toEqual([late, isUnread])
})
