/** Tests that progress is recovered after damage to its file, or that the learner gets a warning. */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { withExercise } from '../../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../../src/learner/workspace/progressFile.ts'

let folder: string

beforeEach(() => {
  folder = join(mkdtempSync(join(tmpdir(), 'splitbrain-progress-')), 'workspace')
})
afterEach(() => rmSync(join(folder, '..'), { recursive: true, force: true }))

const path = () => join(folder, 'progress.json')
const pass = (id: string) => (file: ProgressFile) =>
  file.record((progress) => withExercise(progress, id, { passed: true }))
const passed = (file: ProgressFile): string[] => Object.keys(file.progress.exercises)

test('a file truncated by a shell redirect is restored from the copy', () => {
  pass('saga')(new ProgressFile(folder))
  writeFileSync(path(), '')
  const file = new ProgressFile(folder)
  expect(passed(file)).toEqual(['saga'])
  expect(file.problem).toBeNull()
  expect(file.damage).toMatch(/progress\.json was empty\. Your progress comes from the copy/)
  expect(new ProgressFile(folder)).toMatchObject({ problem: null, damage: null, progress: file.progress })
  expect(readdirSync(folder).sort()).toEqual(['.progress.json', 'progress.json'])
})

test('a copy is created for a file written by the first release', () => {
  pass('saga')(new ProgressFile(folder))
  rmSync(join(folder, '.progress.json'))
  new ProgressFile(folder)
  expect(readFileSync(join(folder, '.progress.json'), 'utf8')).toBe(readFileSync(path(), 'utf8'))
})

test('deleting the file resets the progress', () => {
  pass('saga')(new ProgressFile(folder))
  rmSync(path())
  const file = new ProgressFile(folder)
  expect([passed(file), file.problem, file.damage]).toEqual([[], null, null])
})

test('a corrupt file is backed up and reported, and its readable parts are preserved', () => {
  pass('saga')(new ProgressFile(folder))
  rmSync(join(folder, '.progress.json'))
  const damaged = '{ "schemaVersion": 1, "exercises": { "saga": { "passed": true } }, "lessons": 7 }'
  writeFileSync(path(), damaged)
  const file = new ProgressFile(folder)
  expect(passed(file)).toEqual(['saga'])
  const [, name] = /The old file is now (progress\.\S+\.json)\./.exec(file.damage!)!
  expect(readFileSync(join(folder, name!), 'utf8')).toBe(damaged)
})

test('a file from a newer version is read but never modified, with a warning', () => {
  pass('saga')(new ProgressFile(folder))
  const newer = readFileSync(path(), 'utf8').replace('"schemaVersion": 1', '"schemaVersion": 2')
  writeFileSync(path(), newer)
  const file = new ProgressFile(folder)
  expect(passed(file)).toEqual(['saga'])
  expect(file.problem).toMatch(
    /a newer version of splitbrain has written .*progress\.json\. Use that version/,
  )
  pass('paxos')(file)
  expect(passed(file)).toEqual(['saga', 'paxos'])
  expect(file.problem).not.toBeNull()
  expect(readFileSync(path(), 'utf8')).toBe(newer)
  expect(readdirSync(folder).sort()).toEqual(['.progress.json', 'progress.json'])
})

test('an unsaved change is written with the next successful save', () => {
  writeFileSync(folder, 'a file where the folder should be')
  const file = new ProgressFile(folder)
  pass('saga')(file)
  expect(file.problem).toMatch(
    /^Your progress is not saved: .* is inside something that is not a folder\. Choose/,
  )
  rmSync(folder)
  pass('paxos')(file)
  expect(file.problem).toBeNull()
  expect(passed(new ProgressFile(folder))).toEqual(['saga', 'paxos'])
  expect(existsSync(`${path()}.lock`)).toBe(false)
})
