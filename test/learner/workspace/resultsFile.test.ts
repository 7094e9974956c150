/** Tests that a learner's notebook is either saved or reported as unsaved. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { ResultsFile } from '../../../src/learner/workspace/resultsFile.ts'
import { NO_RESULTS, resultsText, withScratch } from '../../../src/lessons/run/savedResults.ts'

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-notebook-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const notebooks = () => join(folder, 'notebooks')
const write = (file: ResultsFile, text: string) =>
  file.change((notebook) => withScratch(notebook, '', text, 'scenario').kept)
const texts = (file: ResultsFile) => file.read().scratch.map(({ text }) => text)

test('a failed save is reported immediately and succeeds once there is disk space again', () => {
  const file = new ResultsFile(folder, 'cap')
  write(file, 'crash n1')
  rmSync(notebooks(), { recursive: true })
  writeFileSync(notebooks(), 'a file where the folder should be')
  write(file, 'crash n2')
  expect(file.problem).toMatch(
    /^Your notebook is not saved: .*cap\.json is inside something that is not a folder\./,
  )
  expect(file.unsavedTexts.map(({ text }) => text)).toContain('crash n2')
  rmSync(notebooks())
  write(file, 'crash n3')
  expect(file.problem).toBeNull()
  expect(file.unsavedTexts).toEqual([])
  expect(texts(new ResultsFile(folder, 'cap'))).toEqual(expect.arrayContaining(['crash n2', 'crash n3']))
})

test('a corrupt notebook is backed up and reported, and its readable parts are preserved', () => {
  mkdirSync(notebooks())
  const { kept } = withScratch(NO_RESULTS, '', 'crash n1', 'scenario')
  const odd = { id: 'mine-2', language: 'scenario', below: '', text: 7 }
  const damaged = [
    resultsText({ ...kept, scratch: [...kept.scratch, odd as never] }),
    resultsText(kept).slice(0, -20),
    resultsText({ ...kept, cells: [{ id: 'first' } as never] }),
  ]
  for (const [i, text] of damaged.entries()) {
    writeFileSync(join(notebooks(), `${i}.json`), text)
    const file = new ResultsFile(folder, String(i))
    expect(texts(file)).toEqual(i === 1 ? [] : ['crash n1'])
    const [, name] = /was damaged\. The old file is now (\S+\.json)\.$/.exec(file.problem!)!
    expect(readFileSync(join(notebooks(), name!), 'utf8')).toBe(text)
    const again = new ResultsFile(folder, String(i))
    again.read()
    expect(again.problem).toBeNull()
  }
})

test('a notebook written by a newer version is not modified', () => {
  mkdirSync(notebooks())
  const newer = '{ "schemaVersion": 2, "pages": [] }'
  writeFileSync(join(notebooks(), 'cap.json'), newer)
  const file = new ResultsFile(folder, 'cap')
  file.read()
  write(file, 'crash n1')
  expect(file.problem).toMatch(/a newer version of splitbrain has written/)
  expect(texts(file)).toEqual(['crash n1'])
  expect(readdirSync(notebooks())).toEqual(['cap.json'])
  expect(readFileSync(join(notebooks(), 'cap.json'), 'utf8')).toBe(newer)
})
