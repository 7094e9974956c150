/** Tests the error messages and path handling of `compileAnswer`. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import promises from 'node:fs/promises'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { memoryFolder } from '../../../src/host/compiler/answerFolder.ts'
import { compileFolder } from '../../../src/host/compiler/compile.ts'
import { compileAnswer } from '../../../src/host/compiler/compileAnswer.ts'
import { locate } from '../../../src/host/compiler/locate.ts'
import { placeOfOffset } from '../../../src/host/compiler/readSourceMap.ts'

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function problemOf(text: string, name = 'start.ts') {
  const file = join(folder, name)
  writeFileSync(file, text)
  const result = await compileAnswer(file)
  return result.kind === 'problem' ? result.problem : null
}

test('a duplicate declaration is reported with the location of the first one', async () => {
  expect(await problemOf('const votes = 1\n\nconst votes = 2\n')).toEqual({
    message: 'The symbol "votes" has already been declared',
    place: { file: 'start.ts', line: 3, column: 7 },
    next: 'The symbol "votes" was originally declared here: start.ts:1:7',
  })
})

test('a note without a location is left unchanged', async () => {
  const problem = await problemOf(
    "import { readFileSync } from 'node:fs'\nexport const read = readFileSync\n",
  )
  expect(problem).toMatchObject({
    place: { file: 'start.ts', line: 1 },
    next: "import from 'splitbrain', or from a file beside this one",
  })
})

test.each([
  ['const a = 1；\n', '； (U+FF1B) only looks like ;', 1, 12],
  ['const a = 1\nconst b = “x”\n', '“ (U+201C) only looks like "', 2, 11],
  ['const a = 1\n\u200bconst b = 2\n', 'an invisible character (U+200B) appears here', 2, 1],
  ['const a\u00ad = 1\n', 'an invisible character (U+00AD) appears here', 1, 8],
])('a lookalike character is reported: %j', async (text, message, line, column) => {
  expect(await problemOf(text)).toMatchObject({ message, place: { file: 'start.ts', line, column } })
})

test.each([
  ['```ts\nconst a = 1\n```\n', 1],
  ['\n```\nconst a = 1\n', 2],
  ['const a = 1\n```\n\n', 2],
])('a Markdown code fence is reported: %j', async (text, line) => {
  expect(await problemOf(text)).toEqual({
    message: 'this line is a Markdown fence and not code',
    place: { file: 'start.ts', line, column: 1 },
    next: 'remove it, the fence at the end, and any text around the code',
  })
})

test('a folder name may contain glob characters', async () => {
  const odd = join(folder, 'we*ird [x] {a,b} #1%20 ?')
  mkdirSync(odd)
  writeFileSync(join(odd, 'start.ts'), "import { a } from './other.ts'\nexport const b = a\n")
  writeFileSync(join(odd, 'other.ts'), 'export const a = 1\n')
  expect((await compileAnswer(join(odd, 'start.ts'))).kind).toBe('compiled')
})

test('an unreadable file is reported as unreadable', async () => {
  const { readFile } = promises
  // Root can read any file, so permissions alone wouldn't deny access in every test environment.
  promises.readFile = (() =>
    Promise.reject(Object.assign(new Error('no'), { code: 'EACCES' }))) as unknown as typeof readFile
  syncBuiltinESMExports()
  try {
    expect(await problemOf('const a = 1\n')).toEqual({
      message: 'start.ts cannot be read: you have no right to',
      place: null,
      next: 'put a copy that you can read in its place',
    })
  } finally {
    promises.readFile = readFile
    syncBuiltinESMExports()
  }
})

test.each([
  ['answer.py', 'print("hello")\n'],
  ['Answer.java', 'class Answer {}\n'],
  ['answer', '#!/bin/sh\necho hello there\n'],
  ['start.ts', 'def on_message(self, message):\n    pass\n'],
  ['start.ts', 'package main\n\nfunc main() {}\n'],
])('%s with %j is told that answers are in TypeScript', async (name, text) => {
  expect(await problemOf(text, name)).toMatchObject({
    message: expect.stringContaining('answers are written in TypeScript'),
    next: expect.stringContaining('simulate --exec'),
  })
})

test('Python in a comment does not hide a syntax error', async () => {
  expect(await problemOf('/*\ndef vote():\n*/\nconst = 1\n')).toMatchObject({
    next: 'correct this line and save',
  })
})

test('compiled code is plain data, whose copy still locates its statements and loops', async () => {
  const files = {
    'start.ts': "import { spin } from './spin.ts'\nspin()",
    'spin.ts': 'type Unused = 1\nexport function spin(): void {\n  for (;;) turn()\n}',
  }
  const { program } = await compileFolder(memoryFolder(files), true)
  const copy = JSON.parse(JSON.stringify(program))
  expect(copy).toStrictEqual(program)
  const { line, column } = placeOfOffset(copy.code, copy.code.indexOf('turn()'))
  expect(locate(copy, line, column)).toEqual({ file: 'spin.ts', line: 3, column: 12 })
  expect(copy.sites).toContainEqual({ file: 'spin.ts', line: 3, column: 3 })
  expect(copy.sources).toEqual(files)
})

test('a file that contributes no code is not among the sources, which a course publishes', async () => {
  const files = {
    'start.ts': "import { key } from './key.ts'\nexport const a = 1",
    'key.ts': 'export const key = 7',
  }
  expect(Object.keys((await compileFolder(memoryFolder(files), false)).program.sources)).toEqual(['start.ts'])
})
