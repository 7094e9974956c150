/** Reads each JSON and YAML file that users edit, as Windows saves it. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { learnerStore } from '../../../cli/commands/project/learnerStore.ts'
import { readStages } from '../../../cli/course/exercises/readExercises.ts'
import { readFile } from '../../../cli/givenFiles.ts'
import { readRenames } from '../../../src/exercises/format/renames.ts'
import { compileAnswer } from '../../../src/host/compiler/compileAnswer.ts'
import { readCourseSetting } from '../../../src/learner/workspace/courseSetting.ts'
import { ProgressFile } from '../../../src/learner/workspace/progressFile.ts'
import { openAnswer } from '../../../src/learner/workspace/workspace.ts'
import { readCourseFolder } from '../../../src/lessons/format/course/courseFolder.ts'
import { ownTerms } from '../../../src/lessons/format/glossary.ts'
import { readBugNotes } from '../../../src/lessons/run/mutation/bugNotes.ts'
import { readSettings } from '../../../src/systems/runtime/standalone/lockstep/settings.ts'
import { unpackProgram } from '../../../src/teaching/grade/submissions/packedProgram.ts'
import { readSubmittedFiles } from '../../../src/teaching/grade/submissions/submittedFiles.ts'
import { quietIo } from '../../cli/quietIo.ts'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

function write(path: string, contents: string | Uint8Array): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true })
  writeFileSync(join(folder, path), contents)
}

const WORD = '超时'
const project = (): string => join(folder, 'project')

/** Each file's text, and a function whose result contains `WORD` if the file was understood. */
const FILES: { readonly [path: string]: readonly [text: string, read: () => unknown] } = {
  'project/project.json': [`{\n"program": "${WORD}"\n}\n`, () => readSettings(project())],
  'course.yaml': [`id: a\ntitle: ${WORD}\n`, () => readCourseFolder(folder)],
  'lessons/glossary.yaml': [`- term: a\n  says: ${WORD}\n  lessons: [a]\n`, () => ownTerms(folder)],
  'lessons/bugs/a.yaml': [
    `harmless:\n  - bugs: [a]\n    reason: ${WORD}\n`,
    () => readBugNotes([join(folder, 'lessons')]),
  ],
  'hidden/renamed.json': [`{\n"checks": { "a": "${WORD}" }\n}\n`, () => readRenames({ folder })],
}
const WORKSPACE_FILES: typeof FILES = {
  'course.json': [`{\n"course": "${WORD}"\n}\n`, () => readCourseSetting(folder)],
  'progress.json': [`{\n"schemaVersion": 1, "path": "${WORD}"\n}\n`, () => new ProgressFile(folder).progress],
}

const crlf = (text: string): string => text.replaceAll('\n', '\r\n')

describe.each<[string, (text: string) => Buffer]>([
  ['UTF-8 with a byte order mark', (text) => Buffer.from(`\ufeff${crlf(text)}`)],
  ['UTF-16', (text) => Buffer.from(`\ufeff${crlf(text)}`, 'utf16le')],
  ['big-endian UTF-16', (text) => Buffer.from(`\ufeff${crlf(text)}`, 'utf16le').swap16()],
])('%s', (_, encode) => {
  test.each(Object.entries({ ...FILES, ...WORKSPACE_FILES }))('%s', (path, [text, read]) => {
    write(path, encode(text))
    expect(JSON.stringify(read())).toContain(`"${WORD}"`)
  })

  test("a store's settings make it a program, and are graded with it", () => {
    write('project/project.json', encode('{ "program": "a", "reference": true }'))
    expect(openAnswer({ folder }, readStages()[0]!)).toBe(join(project(), 'project.json'))
    expect(learnerStore(quietIo(folder), {}).isReference).toBe(true)
    expect(readSettings(project()).files).toEqual(['project.json'])
    const [packed] = readSubmittedFiles(project()).files
    const settings = unpackProgram([{ name: 'start.ts', text: packed!.text! }])!.find(
      ({ name }) => name === 'project.json',
    )
    expect(JSON.parse(settings!.text).program).toBe('a')
  })
})

const gbk = (text: string): Buffer => Buffer.from(text.replace(WORD, '\xb3\xac\xca\xb1'), 'latin1')

test.each(Object.entries(FILES))(
  '%s in the code page of a Chinese Windows is refused',
  (path, [text, read]) => {
    write(path, gbk(text))
    expect(read).toThrow('not in UTF-8')
  },
)

test('Windows-1252 is refused too, because it looks like any other code page', () => {
  write('course.yaml', Buffer.from('id: a\ntitle: Replicação\n', 'latin1'))
  expect(() => readCourseFolder(folder)).toThrow('course.yaml:2: this text is not in UTF-8')
})

test('a gradebook in a code page is refused with its line', () => {
  write('canvas.csv', Buffer.from('Student,ID\n"Wa\xb3\xeasa, Pawe\xb3",101\n', 'latin1'))
  expect(readFile(join(folder, 'canvas.csv')).problem).toMatch(/canvas.csv:2: .* save the file as UTF-8/)
})

test("a stray byte in an answer's comment costs nothing, and one in its code is explained", async () => {
  write('start.ts', Buffer.from('// Wa\xb3\xeasa\nexport const a = 1\n', 'latin1'))
  expect(readSubmittedFiles(folder).files).toMatchObject([{ problem: null }])
  expect(await compileAnswer(join(folder, 'start.ts'))).toMatchObject({ kind: 'compiled' })
  write('start.ts', Buffer.from('\nexport const caf\xe9 = 1\n', 'latin1'))
  expect(await compileAnswer(join(folder, 'start.ts'))).toMatchObject({
    problem: { message: 'this text is not in UTF-8', place: { line: 2 } },
  })
})

test('a workspace file in an unknown encoding is backed up before it is rewritten', () => {
  const bytes = gbk(WORKSPACE_FILES['progress.json']![0])
  write('progress.json', bytes)
  new ProgressFile(folder).record((progress) => ({ ...progress, path: 'other' }))
  expect(readdirSync(folder).map((name) => readFileSync(join(folder, name)))).toContainEqual(bytes)
})

test.each(['', "{ program: 'a' }", '{ "programme": "a" }'])(
  'the settings "%s" get no TypeScript starter',
  (text) => {
    write('project/project.json', text)
    openAnswer({ folder }, readStages()[0]!)
    expect(readdirSync(project())).not.toContain('start.ts')
    expect(() => readSettings(project())).toThrow('project.json')
  },
)
