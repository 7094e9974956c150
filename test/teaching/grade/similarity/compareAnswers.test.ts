/** Tests the search for copies among stores in each language, and its account of those that it leaves out. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { gradeLines } from '../../../../cli/commands/grade/gradeLines.ts'
import { lineText } from '../../../../src/core/base/views/view.ts'
import { loadExercise } from '../../../../src/exercises/format/loadExercise.ts'
import {
  PROJECT_FOLDER,
  type StoreCode,
  stageFolders,
  storeFiles,
} from '../../../../src/exercises/format/project.ts'
import { DEFAULT_LIMITS } from '../../../../src/host/sandbox/limits.ts'
import type { GradedAnswer } from '../../../../src/teaching/grade/classResult.ts'
import { gradeClass } from '../../../../src/teaching/grade/gradeClass.ts'
import type { ResultCache } from '../../../../src/teaching/grade/judging/resultCache.ts'
import { gradesTable } from '../../../../src/teaching/grade/reports/gradesTable.ts'
import type { Answer } from '../../../../src/teaching/grade/submissions/findAnswers.ts'
import { packPrograms } from '../../../../src/teaching/grade/submissions/packedProgram.ts'
import { reportOf } from '../../../cli/fakes.ts'
import { readText } from '../../../house/source.ts'

type Store = { readonly [name: string]: string }

const STAGE = loadExercise(stageFolders()[0]!.folder)
const SETTINGS = { 'project.json': '{ "program": "./store" }' }

function shipped(code: StoreCode, template = ''): Store {
  const files = [...storeFiles(code, join(PROJECT_FOLDER, template))]
  const texts = Object.fromEntries(files.map(([name, path]) => [name, readFileSync(path, 'utf8')]))
  return template === '' ? texts : { ...texts, ...SETTINGS }
}

function answerOf([name, store]: [string, Store]): Answer {
  const listed = Object.entries(store).map(([path, text]) => ({
    path,
    bytes: text.length,
    read: () => Buffer.from(text),
  }))
  const files = packPrograms(listed)
    .filter(({ path }) => path.endsWith('.ts'))
    .map(({ path, read }) => ({ name: path, text: read().toString() }))
  return { student: { name, number: null, late: false }, exercise: STAGE.id, problem: null, files } as Answer
}

/** Every result comes from the cache, so nothing runs. */
async function graded(stores: { readonly [student: string]: Store }): Promise<readonly GradedAnswer[]> {
  const cache = { read: () => ({ report: reportOf(true), secret: [] }) } as unknown as ResultCache
  const options = { judges: 1, seeds: [1], limits: DEFAULT_LIMITS, cache }
  return (await gradeClass(Object.entries(stores).map(answerOf), [STAGE], options))!
}

function edited(store: Store, edit: (text: string, name: string) => string): Store {
  const isCode = (name: string): boolean => /\.(?:ts|py|go)$/.test(name)
  return Object.fromEntries(
    Object.entries(store).map(([name, text]) => [name, isCode(name) ? edit(text, name) : text]),
  )
}

function disguise(text: string, name: string): string {
  const isPython = name.endsWith('.py')
  const renamed = text
    .replace(/\b(?:self|state|s|term|index|ctx)\b/g, '我的_$&')
    .replace(/(?<=\w), /g, ',\n')
    .replaceAll('\n', isPython ? "  # it's mine\n" : "  // it's mine\n")
  // A Python formatter wraps a long condition or value in parentheses.
  return isPython
    ? renamed.replace(/(if | = )(\w[\w. ]*)(?=:| {2}#)/g, '$1($2)').replaceAll('"', "'")
    : renamed
}

test.each<[StoreCode, string]>([
  ['raft', ''],
  ['paxos', ''],
  ['raft', 'python'],
  ['raft', 'go'],
])(
  'flags the finished %s %s store, also in disguise or with other rules',
  { tags: 'full' },
  async (code, template) => {
    const store = shipped(code, template)
    const [copy, disguised, changed, starter] = await graded({
      ann: store,
      bob: edited(store, disguise),
      cy: edited(store, (text) => text.replace(/^\s*if .*(?:snapshot|compact).*/gim, '')),
      dee: shipped('start', template),
    })
    expect(copy!.reference).toEqual({ share: 1, isPublic: true })
    expect(disguised!.similarity).toBeGreaterThan(0.95)
    expect(changed!.reference).not.toBeNull()
    expect(copy!.similar.map(({ student }) => student.name).sort()).toEqual(['bob', 'cy'])
    expect(starter).toMatchObject({ reference: null, similar: [] })
  },
)

test('original stores in Python match each other, but not the finished store', async () => {
  const own = { ...shipped('start', 'python'), 'store.py': readText('test/project/designs/oneServer.py') }
  const [ann] = await graded({ ann: own, bob: edited(own, disguise), cy: shipped('raft', 'python') })
  expect(ann).toMatchObject({ reference: null, notCompared: null, similar: [{ student: { name: 'bob' } }] })
  expect(ann!.similarity).toBeLessThan(0.5)
})

test('names the answers that it could not compare, and why', async () => {
  const answers = await graded({
    ann: { ...shipped('start', 'python'), 'Store.java': 'class Store {}' },
    bob: shipped('start', 'go'),
    cy: shipped('raft', 'go'),
  })
  const text = gradeLines(answers, 200).map(lineText).join('\n')
  expect(text).toMatch(
    /Not checked for copying\n.*only TypeScript, Python and Go.*: ann\n.*too little code.*: bob\n\n/,
  )
  expect(gradesTable(answers, ',')).toMatch(/,not compared\r?\nann,.*only TypeScript/)
})
