/** Displays the exercises, the project and the command line in a pseudo-language, to find text that `translate` misses. */
// @module-tag full
// isolated: it changes the language

import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { COMMANDS } from '../../cli/commands/index.ts'
import { setLanguage } from '../../cli/course/chooseLanguage.ts'
import { runProgram } from '../../cli/program.ts'
import { PLAIN } from '../../cli/terminal/theme.ts'
import { say } from '../../src/core/base/text/language.ts'
import { loadExercises, loadExercisesIn } from '../../src/exercises/format/loadExercise.ts'
import { stageFolders } from '../../src/exercises/format/project.ts'
import { quietIo } from '../cli/quietIo.ts'
import { englishIn, usePseudoLanguage } from '../lessons/translate/pseudoLanguage.ts'
import { englishInAnswers, englishInTask } from './displayed.ts'

const all = loadExercises()
/** test/slow has the others. */
const exercises = all.filter(({ id }) => ['tcc', 'hash-ring', 'raft-log'].includes(id))
const stages = loadExercisesIn(stageFolders().map(({ folder }) => folder))
const workspace = mkdtempSync(join(tmpdir(), 'splitbrain-'))
afterAll(async () => {
  await setLanguage('en')
  rmSync(workspace, { recursive: true, force: true })
})

const NAMES = 'ann app bank bob account announced purchase overview typescript python'

/** Returns the lines that a command prints, with its errors. */
async function printed(words: string): Promise<readonly string[]> {
  const lines: string[] = []
  const write = (text: string): void => void lines.push(...text.split('\n'))
  const io = {
    ...quietIo(workspace),
    theme: PLAIN,
    columns: 400,
    out: write,
    err: (text: string) => write(say(text)),
  }
  const program = { version: '0', commands: COMMANDS, io: () => io, debug: true, out: write, err: write }
  await runProgram(program, words.split(' '))
  expect(lines.join('')).toContain('伪')
  // The name of the program doesn't excuse the message after it.
  return lines.map((line) => line.replace(/^splitbrain: /, ''))
}

describe('in a pseudo-language', { timeout: 300_000 }, () => {
  beforeAll(() => usePseudoLanguage(exercises.map(({ id }) => id)), 300_000)

  test('no task, starter, check name or hint has English', () => {
    expect([...exercises, ...stages].flatMap(englishInTask)).toEqual([])
  })

  test('the reports on a sample of answers have none', async () => {
    const tcc = exercises.find(({ id }) => id === 'tcc')!
    expect(await englishInAnswers(tcc, 8, false)).toEqual([])
  })

  test("no command's help has any", async () => {
    const pages = await Promise.all(
      ['', '--all', ...Object.keys(COMMANDS)].map((name) => printed(`${name} --help`.trim())),
    )
    const described = pages.flat().map((line) => line.replace(/^ {2}\S.*?(?: {2}|$)/, ''))
    expect(englishIn(described, Object.keys(COMMANDS).join(' '))).toEqual([])
  })

  test.each([
    'status',
    'exercises',
    'check',
    'check tcc --seed x',
    'check tcc --bogus',
    'check tc',
    'chek',
    'check tcc a b',
    'check tcc',
    'hint tcc',
    'solution tcc',
    'reset tcc',
    'project init',
    'project',
    'project check',
    'project --stage 9',
    'project chek',
    'project init --template rust',
    'project guide',
    'project guide protocol',
  ])('%s has none', async (words) => {
    const names = [words, ...Object.keys(COMMANDS), ...all.map(({ id }) => id), workspace, NAMES].join(' ')
    const lines = (await printed(words)).filter(
      (line) =>
        !/^\s*(?:assignments|store|solution|exercises):|^\s*- store-|^ +\d+ [┃○✗▶ ] |announced \w+ by/.test(
          line,
        ),
    )
    expect(englishIn(lines, names)).toEqual([])
  })

  test('the guide and the task in a new store have none', async () => {
    await printed('project init --template python')
    for (const name of ['GUIDE.md', 'task.md']) {
      const text = readFileSync(join(workspace, 'project', name), 'utf8')
      expect(englishIn(text.replace(/^```.*?^```$|<!--.*?-->/gms, '').split('\n'))).toEqual([])
    }
  })
})
