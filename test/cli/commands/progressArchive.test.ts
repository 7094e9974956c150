/** Moves a workspace through `progress export` and `progress import`. */
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { progress } from '../../../cli/commands/workspace/progress.ts'
import { readExercises, readStages } from '../../../cli/course/exercises/readExercises.ts'
import { readZip } from '../../../src/learner/archive/readZip.ts'
import { writeZip } from '../../../src/learner/archive/writeZip.ts'
import { NO_PROGRESS, progressText } from '../../../src/learner/workspace/progress.ts'
import { ProtocolCopy } from '../../../src/learner/workspace/protocolCopy.ts'
import { ResultsFile } from '../../../src/learner/workspace/resultsFile.ts'
import { startProgram } from '../../../src/learner/workspace/startProgram.ts'
import { openAnswer, openWorkspace } from '../../../src/learner/workspace/workspace.ts'
import { withScratch } from '../../../src/lessons/run/savedResults.ts'
import { quietIo } from '../quietIo.ts'

let home: string
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'splitbrain-'))
})
afterEach(() => rmSync(home, { recursive: true, force: true }))

const at = (path: string): string => join(home, path)
const read = (path: string): string => readFileSync(at(path), 'utf8')
const archived = (): string[] => readZip(readFileSync(at('work.zip'))).map(({ path }) => path)

function write(path: string, contents: string | Uint8Array, mode = 0o644): void {
  mkdirSync(dirname(at(path)), { recursive: true })
  writeFileSync(at(path), contents, { mode })
}

function run(workspace: string, what: 'export' | 'import'): string {
  const io = quietIo(at(workspace))
  progress.run(io, [what, at('work.zip')], {})
  return io.printed.join('')
}

function open(workspace: string, id: string): void {
  openAnswer(
    openWorkspace(at(workspace)),
    [...readExercises(), ...readStages()].find((one) => one.id === id)!,
  )
}

function startPython(workspace: string, code: string): void {
  startProgram({ folder: at(workspace) }, { template: 'python', code: 'start' })
  write(`${workspace}/project/store.py`, code)
}

test("an archive holds the learner's own files byte for byte, and names what it leaves out", () => {
  const own = {
    'answers/saga/first.scenario': 'edited',
    'answers/saga/mine.scenario': Buffer.from('\ufeff# 笔记\r\n', 'utf16le'),
    'answers/saga/sketch.png': Buffer.from([0x89, 0, 0xff]),
    'answers/saga/start.2026-01-02T03-04-05.ts': 'a backup',
    'answers/saga/task.md': 'my notes on the task',
    'answers/retired/start.ts': 'an exercise that the course has dropped',
    'experiments/split.scenario': 'loose',
    'notebooks/saga.json': 'even a damaged one',
    'notes.md': 'notes',
    'project.2026-01-02T03-04-05/store.go': 'an earlier store',
    'project/.gitignore': 'store',
    'protocols/p/edited.ts': 'mine',
    'stories/失联.story': 'a trace',
  }
  for (const id of ['saga', 'tcc']) open('a', id)
  new ProtocolCopy(at('a'), 'p', { 'edited.ts': 'original', 'unedited.ts': 'original' }).open()
  for (const [path, contents] of Object.entries(own)) write(`a/${path}`, contents)
  for (const path of ['project-data/n1.wal', 'project/.git/HEAD', 'project/target/a', 'taxes.pdf'])
    write(`a/${path}`, '')
  write('a/project/store', '\x7fELF', 0o755)

  expect(run('a', 'export')).toContain(
    'Not in the archive: project/.git/, project/store, project/target/, project-data/, taxes.pdf\n',
  )
  expect(archived()).toEqual(['progress.json', ...Object.keys(own).sort()])
  run('b', 'import')
  for (const [path, contents] of Object.entries(own))
    expect(readFileSync(at(`b/${path}`)), path).toEqual(Buffer.from(contents))
  expect(run('b', 'import')).not.toContain('is now')
})

test('a store in another language replaces a starter, but never work', () => {
  startPython('repository', '# mine')
  write('repository/project/run.sh', '#!/bin/sh\n', 0o755)
  mkdirSync(at('a'))
  symlinkSync(at('repository/project'), at('a/project'))
  run('a', 'export')

  open('starter', 'store-durable')
  expect(run('starter', 'import')).toContain('outside the sandbox')
  for (const name of readdirSync(at('a/project')))
    expect(read(`starter/project/${name}`)).toBe(read(`a/project/${name}`))
  expect(readdirSync(at('starter/project'))).not.toContain('start.ts')
  expect(statSync(at('starter/project/run.sh')).mode & 0o100).not.toBe(0)

  write('typescript/project/start.ts', '// mine')
  const [, aside] = /the imported one is in (.+)\.\n/.exec(run('typescript', 'import'))!
  expect(readdirSync(at('typescript/project'))).toEqual(['start.ts'])
  expect(readFileSync(join(aside!, 'store.py'), 'utf8')).toBe('# mine')

  startPython('python', '# older')
  const [, backup] = /Your earlier project is now (.+)\.\n/.exec(run('python', 'import'))!
  expect([read('python/project/store.py'), readFileSync(join(backup!, 'store.py'), 'utf8')]).toEqual([
    '# mine',
    '# older',
  ])
})

test('notebooks are merged', () => {
  for (const name of ['a', 'b'])
    new ResultsFile(at(name), 'saga').change((own) => withScratch(own, 'x', name, 'ts').kept)
  run('a', 'export')
  for (let i = 0; i < 2; i++) run('b', 'import')
  expect(
    new ResultsFile(at('b'), 'saga')
      .read()
      .scratch.map(({ text }) => text)
      .sort(),
  ).toEqual(['a', 'b'])
})

const EXPORT = { 'progress.json': progressText(NO_PROGRESS), 'answers/saga/mine.scenario': 'mine' }
const renamed = (rename: (path: string) => string): { [path: string]: string } =>
  Object.fromEntries(Object.entries(EXPORT).map(([path, text]) => [rename(path), text]))

test.each([
  ['its folder', { 'work/': '', 'work/answers/': '', ...renamed((path) => `work/${path}`) }],
  ['two folders and backslashes', renamed((path) => `下载/work (1)/${path}`.replaceAll('/', '\\'))],
  ['a leading dot', renamed((path) => `./${path}`)],
  [
    "Finder's files",
    {
      '__MACOSX/work/._progress.json': 'x',
      'work/answers/.DS_Store': 'x',
      ...renamed((path) => `work/${path}`),
    },
  ],
])('an export that was zipped again with %s is imported', (_, files) => {
  write('work.zip', writeZip(files))
  expect(run('b', 'import')).toMatch(/^Imported 0 answers, 1 file in all/)
  expect(read('b/answers/saga/mine.scenario')).toBe('mine')
})

test('entries that have no place in a workspace are named, and two exports are refused', () => {
  write('work.zip', writeZip({ ...EXPORT, 'answers/../../out.ts': '', 'project/.git/config': '' }))
  expect(run('b', 'import')).toContain('no place for them: answers/../../out.ts, project/.git/config\n')
  expect(readdirSync(home).sort()).toEqual(['b', 'work.zip'])
  write('work.zip', writeZip({ ...renamed((path) => `ann/${path}`), ...renamed((path) => `bob/${path}`) }))
  expect(() => run('b', 'import')).toThrow('it holds several exports')
})
