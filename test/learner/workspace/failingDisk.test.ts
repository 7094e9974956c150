/** Fails each file operation of a change in turn, and checks that no stored work is lost. */
// @module-tag full
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test, vi } from 'vitest'
import { writeInto } from '../../../cli/commands/new/writeNew.ts'
import { progress as progressCommand } from '../../../cli/commands/workspace/progress.ts'
import { readExercises, readStages } from '../../../cli/course/exercises/readExercises.ts'
import { readRenames } from '../../../src/exercises/format/renames.ts'
import { readZip } from '../../../src/learner/archive/readZip.ts'
import { writeZip } from '../../../src/learner/archive/writeZip.ts'
import { readCourseSetting } from '../../../src/learner/workspace/courseSetting.ts'
import { promptHistory } from '../../../src/learner/workspace/historyFile.ts'
import { lastWorkspace, rememberLanguage } from '../../../src/learner/workspace/preferences.ts'
import { NO_PROGRESS, progressText, withLesson } from '../../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../../src/learner/workspace/progressFile.ts'
import { ProtocolCopy } from '../../../src/learner/workspace/protocolCopy.ts'
import { ResultsFile } from '../../../src/learner/workspace/resultsFile.ts'
import { ReviewFile } from '../../../src/learner/workspace/reviewFile.ts'
import type { Reviews } from '../../../src/learner/workspace/reviews.ts'
import { startProgram } from '../../../src/learner/workspace/startProgram.ts'
import { startProject } from '../../../src/learner/workspace/startProject.ts'
import { openAnswer, openWorkspace, resetAnswer } from '../../../src/learner/workspace/workspace.ts'
import { readCourseFolder } from '../../../src/lessons/format/course/courseFolder.ts'
import { NO_RESULTS, resultsText, withScratch } from '../../../src/lessons/run/savedResults.ts'
import { readCatalog } from '../../../src/lessons/translate/catalog.ts'
import { PointsHistory } from '../../../src/teaching/grade/platforms/pointsHistory.ts'
import { quietIo } from '../../cli/quietIo.ts'

/** The operations below `root` from number `first` to `last` fail with `code`. */
const fault = vi.hoisted(() => ({ root: '\0', count: 0, first: 0, last: -1, code: '' }))

vi.mock('node:fs', async (original) => {
  const fs = await original<Record<string, (...args: unknown[]) => unknown>>()
  const failing =
    (name: string) =>
    (path: unknown, ...rest: unknown[]) => {
      const at = String(path).startsWith(fault.root) ? ++fault.count : 0
      if (at === 0 || at < fault.first || at > fault.last) return fs[name]!(path, ...rest)
      if (name === 'existsSync') return false
      throw Object.assign(new Error(fault.code), { code: fault.code, path })
    }
  const names = Object.keys(fs).filter((name) => name.endsWith('Sync'))
  return { ...fs, ...Object.fromEntries(names.map((name) => [name, failing(name)])), fsyncSync: () => {} }
})

const scratch = mkdtempSync(join(tmpdir(), 'splitbrain-'))
const folder = join(scratch, 'workspace')
const at = (path: string): string => join(folder, path)
afterAll(() => rmSync(scratch, { recursive: true, force: true }))

// A lock that couldn't be removed is taken over without waiting.
let reads = 0
vi.spyOn(performance, 'now').mockImplementation(() => ++reads * 4000)

vi.mock('env-paths', () => ({ default: () => ({ config: fault.root, log: fault.root }) }))

const exercise = readExercises().find(({ id }) => id === 'token-bucket')!
const finished =
  (id: string) =>
  (before = NO_PROGRESS) =>
    withLesson(before, id, { finished: true })
const notebookWith = (text: string): string => resultsText(withScratch(NO_RESULTS, '', text, 'ts').kept)
const reviewed = (card: string): Reviews => ({
  schemaVersion: 1,
  cards: { [card]: [{ at: '2026-01-01T00:00:00.000Z', rating: 'good', due: '2026-01-02T00:00:00.000Z' }] },
})
const PYTHON = { template: 'python', code: 'start' } as const

interface Case {
  /** Each file that contains `precious` must still do so afterward. */
  readonly files: { readonly [path: string]: string | Uint8Array }
  /** May throw a problem that the program reports. */
  act(): unknown
  /** Whether the work may move to a backup. */
  readonly backsUp?: true
}

const CASES: { readonly [name: string]: Case } = {
  progress: {
    files: { 'progress.json': progressText(finished('precious')()) },
    act() {
      const file = new ProgressFile(folder)
      for (const id of ['a', 'b']) file.record(finished(id))
    },
  },
  'the copy of damaged progress': {
    files: { 'progress.json': '{', '.progress.json': progressText(finished('precious')()) },
    act: () => new ProgressFile(folder).record(finished('a')),
  },
  reviews: {
    files: { 'review.json': JSON.stringify(reviewed('precious')) },
    act: () => new ReviewFile(folder).add(reviewed('a')),
  },
  'the copy of damaged reviews': {
    files: { 'review.json': '{', '.review.json': JSON.stringify(reviewed('precious')) },
    act: () => new ReviewFile(folder).add(reviewed('a')),
  },
  'a notebook': {
    files: { 'notebooks/a.json': notebookWith('precious') },
    act: () => new ResultsFile(folder, 'a').change((own) => withScratch(own, '', 'new', 'ts').kept),
  },
  preferences: {
    files: { 'preferences.json': '{"workspace":"precious"}' },
    act: () => rememberLanguage('en'),
  },
  "the prompt's history": { files: { history: 'precious\n' }, act: () => promptHistory().remember('new') },
  'an answer that is opened': {
    files: {
      'tsconfig.json': 'precious',
      'answers/token-bucket/start.ts': 'precious',
      'answers/token-bucket/task.md': 'precious',
    },
    act: () => openAnswer(openWorkspace(folder), exercise),
  },
  'an answer that is reset': {
    files: {
      'answers/token-bucket/start.ts': 'precious 1',
      'answers/token-bucket/start.1970-01-01T00-00-00.ts': 'precious 2',
    },
    act: () => resetAnswer({ folder }, exercise, new Date(0)),
    backsUp: true,
  },
  'an edited protocol': {
    files: { 'protocols/p/a.ts': 'precious', 'protocols/p/.copied.json': '{"b.ts":"precious"}' },
    act: () => new ProtocolCopy(folder, 'p', { 'a.ts': 'original' }).open(),
  },
  'a TypeScript store': {
    files: { 'project/start.ts': 'precious', 'project/tsconfig.json': 'precious' },
    act: () => startProject({ folder }, readStages()[0]!, 'raft'),
  },
  'a Python store': {
    files: { 'project/store.py': 'precious', 'project/project.json': '{"program":"precious"}' },
    act: () => startProgram({ folder }, PYTHON),
  },
  "a file in the way of an author's new one": {
    files: { 'a.md': 'precious' },
    act: () => writeInto(quietIo(folder), folder, { 'a.md': 'new' }),
  },
  'an earlier export': {
    files: {
      'review.json': JSON.stringify(reviewed('precious 1')),
      'progress.json': progressText(finished('a')()),
      'stories/a.story': 'precious 2',
      'work.zip': writeZip({ 'progress.json': 'precious 1', 'stories/a.story': 'precious 2' }),
    },
    act: () => progressCommand.run(quietIo(folder), ['export', at('work.zip')], {}),
  },
  'a file in the way of an export': {
    files: { 'progress.json': progressText(finished('a')()), 'notes.json': 'precious' },
    act: () => progressCommand.run(quietIo(folder), ['export', at('notes.json')], {}),
  },
  'files that an import replaces': {
    files: {
      'stories/a.story': 'precious 1',
      'notebooks/a.json': notebookWith('precious 2'),
      'work.zip': writeZip({
        'progress.json': progressText(NO_PROGRESS),
        'stories/a.story': 'new',
        'notebooks/a.json': notebookWith('new'),
      }),
    },
    act: () => progressCommand.run(quietIo(folder), ['import', at('work.zip')], {}),
    backsUp: true,
  },
  // These are only read here, so a result without the work would be written back or shown as the truth.
  ...readOnly({
    'a catalog': ['a.po', 'msgid "a"\nmsgstr "precious"\n', () => [...readCatalog(at('a.po'))]],
    'renamed checks': ['hidden/renamed.json', '{"checks":{"a":"precious"}}', () => readRenames({ folder })],
    'course.yaml': ['course.yaml', 'title: precious\n', () => readCourseFolder(folder)],
    "the workspace's course": ['course.json', '{"course":"precious"}', () => readCourseSetting(folder)],
    'the last workspace': ['preferences.json', JSON.stringify({ workspace: at('precious') }), lastWorkspace],
    'the points of earlier runs': [
      'history.json',
      '{"points":[{"work":"a","student":"precious","earned":1,"most":1}]}',
      () => new PointsHistory([folder], { assignment: 'a', exercises: [], most: 1 }).textWith([]),
    ],
  }),
}

function readOnly(readers: { [name: string]: [path: string, text: string, read: () => unknown] }): {
  [name: string]: Case
} {
  const cases = Object.entries(readers).map(([name, [path, text, read]]) => [
    name,
    {
      files: { [path]: text, 'lessons/a.md': '' },
      act: () => expect(String(JSON.stringify(read()))).toContain('precious'),
    },
  ])
  return Object.fromEntries(cases)
}

function workIn(path: string): readonly string[] {
  const bytes = readFileSync(at(path))
  const contents = path.endsWith('.zip') ? readZip(bytes).map(({ read }) => read()) : [bytes]
  return (
    Buffer.concat(contents)
      .toString()
      .match(/precious(?: \d)?/g) ?? []
  )
}

test.each(Object.entries(CASES))('%s', (_, { files, act, backsUp }) => {
  // A short outage also fails the operation that would have revealed the first failure.
  for (const [code, length] of [
    ['EIO', 1],
    ['EMFILE', 4],
  ] as const)
    for (let first = 1; first === 1 || fault.count >= first - 1; first++) {
      Object.assign(fault, { root: '\0' })
      rmSync(folder, { recursive: true, force: true })
      for (const [path, contents] of Object.entries(files)) {
        mkdirSync(dirname(at(path)), { recursive: true })
        writeFileSync(at(path), contents)
      }
      const before = Object.keys(files).map((path) => [path, workIn(path)] as const)
      const when = `${code} from operation ${first}`
      Object.assign(fault, { root: folder, count: 0, first, last: first + length - 1, code })
      try {
        act()
      } catch (error) {
        expect((error as Error).name, `${when}: ${(error as Error).stack}`).toMatch(/Problem$/)
      }
      Object.assign(fault, { root: '\0' })
      const all = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) =>
        statSync(at(path)).isFile(),
      )
      for (const [path, work] of before)
        expect(backsUp ? all.flatMap(workIn) : workIn(path), `${path}, ${when}`).toEqual(
          expect.arrayContaining([...work]),
        )
    }
})
