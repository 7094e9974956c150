/** A kept result counts until something changes that it depends on. Each test changes a copy of the course and puts it back. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { afterAll, expect } from 'vitest'
import { loadExercise } from '../../src/exercise/loadExercise.ts'
import { parseLesson } from '../../src/lesson/parseLesson.ts'
import { packageRoot } from '../../src/packageRoot.ts'
import { resultKeys } from '../kept/keptResults.ts'
import { testSome } from '../sample.ts'
import { auditInputs, lessonInputs } from './inputs.ts'

const EXERCISE = 'exercises/17-gossip'
const LESSON = 'lessons/17-gossip.md'

// Inside the clone, so that the checks find Vitest.
const root = mkdtempSync(join(packageRoot(), '.build', 'keys-'))
afterAll(() => rmSync(root, { recursive: true, force: true }))
for (const path of ['src', 'package-lock.json', EXERCISE, LESSON])
  cpSync(join(packageRoot(), path), join(root, path), { recursive: true })

const before = await keys()

function keys() {
  const exercise = loadExercise(join(root, EXERCISE))
  const lesson = parseLesson(basename(LESSON), readFileSync(join(root, LESSON), 'utf8'))
  return resultKeys(
    root,
    new Map([
      ['exercise', auditInputs(root, exercise, [])],
      ['lesson', lessonInputs(lesson)],
    ]),
  )
}

testSome(4).each<
  [what: string, file: string, old: string | RegExp, changed: string, outdated: readonly string[]]
>([
  ['a wrong answer', `${EXERCISE}/hidden/wrong.md`, /^\+ /m, '+ 0, ', ['exercise']],
  ['a check', `${EXERCISE}/hidden/checks.test.ts`, 'points: 1', 'points: 2', ['exercise']],
  ['a matcher of the checks', 'src/exercise/kit/matchers.ts', "'gaveUp'", "'held'", ['exercise']],
  ['a driver of the checks', 'src/exercise/kit/drivers.ts', 'DEEP_RUNS = 40', 'DEEP_RUNS = 41', ['exercise']],
  [
    'the process of an answer',
    'src/exercise/check/sharedWorker.ts',
    'isWatched = false',
    'isWatched = true',
    ['exercise'],
  ],
  ['the core', 'src/world/budgets.ts', 'TICK_MS = 10', 'TICK_MS = 20', ['exercise', 'lesson']],
  ['the output of a cell', LESSON, /^----$/m, '----\nmore', ['lesson']],
  ['another protocol', 'src/protocols/paxos/multiPaxos.ts', 'code: 11', 'code: 12', ['lesson']],
  ['the prose of a lesson', LESSON, /$/, '\nThe end.\n', []],
  ['a comment', 'src/world/budgets.ts', /$/, '\n// The end.\n', []],
])('after a change in %s', async (_, file, old, changed, outdated) => {
  const text = readFileSync(join(root, file), 'utf8')
  writeFileSync(join(root, file), text.replace(old, changed))
  expect(readFileSync(join(root, file), 'utf8')).not.toBe(text)
  try {
    const after = await keys()
    const isSame = (name: string) => JSON.stringify(after.get(name)) === JSON.stringify(before.get(name))
    expect([...before.keys()].filter((name) => !isSame(name))).toEqual(outdated)
  } finally {
    writeFileSync(join(root, file), text)
  }
})
