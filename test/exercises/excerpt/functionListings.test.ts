/** Tests the listing of a function on the course's solutions and stores, with random executions and sizes. */
// @module-tag full
import { globSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, test } from 'vitest'
import { randomStream } from '../../../src/core/base/random.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { lineWidth } from '../../../src/core/draw/wrap.ts'
import type { ShownHandler } from '../../../src/exercises/check/report/shownHandler.ts'
import {
  functionListings,
  markedLines,
  splitListings,
} from '../../../src/exercises/excerpt/functionListings.ts'
import { type AnswerTexts, memoryFolder } from '../../../src/host/compiler/answerFolder.ts'
import { compileFolder } from '../../../src/host/compiler/compile.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import type { AnswerSource } from '../../../src/host/sandbox/answerSource.ts'
import { describeSource } from '../../../src/host/sandbox/answerSource.ts'
import { answerCode } from '../../../src/lessons/code/answerCode.ts'
import { probesOf } from '../../../src/systems/lockstep/probesOf.ts'
import { storeSource } from '../../project/stores.ts'

const cwd = join(packageRoot(), 'exercises')
const read = (path: string): string => readFileSync(join(cwd, path), 'utf8')

async function sourceOf(files: AnswerTexts): Promise<AnswerSource> {
  if (!('start.ts' in files)) return { files, probes: probesOf(files) }
  const compiled = await compileFolder(memoryFolder(files), true)
  if (compiled.kind === 'problem') throw new Error(compiled.problem.message)
  return describeSource(compiled.program)
}

function handlerOf(source: AnswerSource, probes: number[]): ShownHandler {
  const code = answerCode(source, { probes, callers: [] })
  return { step: 1, node: 'n1', code, culprit: null, calls: [] }
}

/** Lists the last function that the handlers ran. An export's getter comes before it. */
function listingOf(...handlers: ShownHandler[]): string {
  const calls = handlers.map((handler) => ({ handler, owner: handler.code.functions.at(-1)! }))
  return markedLines(calls, 78).map(lineText).join('\n')
}

const UNUSUAL = `export function handle(s, m) {
  const { role } = s
  switch (m.type) {
    case 'a': {
      if (/[(]/.test(m.text) || m.text === '{') // (
        s.a = 1
      else if (m.b)
        for (const one of m.all)
          s.b += one
      else
        s.c = 1
      break
    }
    default:
      if (
        m.term > s.term &&
        role === 'leader'
      ) {
        s.term = m.term
      }
      else {
        s.stale++
      }
  }
}
`

const ANSWERS: (readonly [string, AnswerTexts])[] = [
  ['an unusual style', { 'start.ts': UNUSUAL }],
  ...globSync('*/hidden/solution.ts', { cwd })
    .filter((path) => !read(path).includes('splitbrain/app'))
    .map((path) => [path, { 'start.ts': read(path) }] as const),
  ...globSync('project/*/raft/{leader,store}.{go,py}', { cwd }).map(
    (path) => [path, { [basename(path)]: read(path) }] as const,
  ),
  ...(['raft', 'paxos'] as const).map(
    (store) => [store, Object.fromEntries(storeSource(store).map(({ name, text }) => [name, text]))] as const,
  ),
]

test.each(ANSWERS)('a listing of %s has every line, with all of its text', async (name, files) => {
  const source = await sourceOf(files)
  const random = randomStream(1, name)
  const ran = [...source.probes.keys()].filter((id) => source.probes[id]?.name || random.integer(0, 5) > 0)
  const handler = handlerOf(source, ran)
  // A wrapped comment repeats its slashes.
  const bare = (text: string): string => text.replace(/[\s/]/g, '')
  expect(handler.code.functions).not.toEqual([])
  for (const owner of handler.code.functions) {
    const width = random.integer(38, 120)
    const lines = markedLines([{ handler, owner }], width)
    const printed = lines.map(lineText).join('\n').replace(/[┃○]/g, '')
    expect(bare(printed)).toBe(bare(owner.text.map((text, i) => `${owner.first + i}${text}`).join('')))
    expect(Math.max(...lines.map(lineWidth))).toBeLessThanOrEqual(width)
  }
})

test('a condition whose else ran is marked as not taken', async () => {
  const source = await sourceOf({ 'start.ts': UNUSUAL })
  const ran = [...source.probes.keys()].filter((id) => source.probes[id]?.first !== 6)
  const summary = listingOf(handlerOf(source, ran))
  expect(summary).toMatch(/ 5 ○ +if.* 7 ┃ +else if/s)
})

test('a line is marked if any of the steps ran it', async () => {
  const source = await sourceOf({ 'start.ts': UNUSUAL })
  const without = (line: number) =>
    handlerOf(
      source,
      [...source.probes.keys()].filter((id) => source.probes[id]?.first !== line),
    )
  expect(listingOf(without(6))).toMatch(/ 6 {3,}s\.a = 1/)
  expect(listingOf(without(6), without(11))).toMatch(/ 6 ┃.*11 ┃/s)
})

async function summaryOf(file: string, text: string, lines: number[]): Promise<string> {
  const source = await sourceOf({ [file]: text })
  const ran = [...source.probes.keys()].filter((id) => lines.includes(source.probes[id]!.first))
  return listingOf(handlerOf(source, ran))
}

test('a condition in Python is marked as taken only if its body ran', async () => {
  const text =
    'def f(s):\n  if s.a:\n    s.x = 1\n  elif s.b:\n    s.x = 2\n  for one in s.all:\n    s.x += one'
  expect(await summaryOf('store.py', text, [1, 2, 4, 5, 6])).toMatch(/2 ○.*4 ┃.*6 ○/s)
})

test('in Go, an effect proves that the lines leading to it ran, and says nothing about other branches', async () => {
  const text = 'func f() {\n if save() {\n  x = 1\n }\n if b {\n  x = 2\n  send()\n }\n}'
  expect((await summaryOf('store.go', text, [1, 2, 7])).match(/\d [┃○]/g)).toEqual([
    '1 ┃',
    '5 ┃',
    '6 ┃',
    '7 ┃',
  ])
})

/** Returns a failure with a step for each of the `called` functions, of which only the last is listed. */
async function failureIn(text: string, called: readonly string[]) {
  const source = await sourceOf({ 'start.ts': text })
  const steps = called.map((name, i) => {
    const own = source.probes.findLastIndex((probe) => probe?.name === name)
    const probes = [...source.probes.keys()].filter((id) => id === own || source.probes[id]?.owner === own)
    return {
      handler: { step: i + 1, probes, callers: [] },
      node: 'n1',
      changes: [],
      unchanged: ['n 1'],
      did: [],
    }
  })
  const trace = { wrongStep: steps.length, listed: { steps: [steps.length] } }
  return { place: null, trace, scene: { first: 1, steps, effect: null, source } }
}

const functionsNamed = (names: readonly string[], body = '  s.n++\n'): string =>
  names.map((name) => `export function ${name}(s) {\n${body}}\n`).join('')

test('a function that only an earlier step ran follows the listed ones, once', async () => {
  const check = await failureIn(functionsNamed(['a', 'b', 'c', 'idle']), ['a', 'b', 'a', 'c'])
  expect(functionListings(check, 78).map(({ name, when }) => `${name} ${when}`)).toEqual([
    'c ran at step 4',
    'a ran at step 3',
    'b ran at step 2',
  ])
})

test('a report stops adding functions after a while, but never shortens one', async () => {
  const check = await failureIn(functionsNamed(['a', 'b', 'c'], '  s.n++\n'.repeat(50)), ['a', 'b', 'c'])
  const parts = splitListings(functionListings(check, 78))
  expect(parts.map((part) => part.map(({ lines }) => lines.length))).toEqual([[53, 53], [53]])
})

test('a handler keeps its comments, and says that it did nothing', async () => {
  const check = await failureIn(functionsNamed(['a'], '  // Write your code here.\n'), ['a'])
  expect(functionListings(check, 78)[0]!.lines.map(lineText).join('\n')).toMatch(
    /Write your code here.*= step 1, n1: no write, message or timer · its state is still n 1/s,
  )
})
