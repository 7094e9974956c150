/** Tests that prompt lines retain their declarations, return values and always terminate. */
// @module-tag full
// isolated: it locks down the process
import { beforeEach, expect, test } from 'vitest'
import { compileCell } from '../../../src/host/compiler/compileCell.ts'
import { AnswerLog } from '../../../src/host/sandbox/answerLog.ts'
import { DEFAULT_LIMITS } from '../../../src/host/sandbox/limits.ts'
import { type LineOutcome, Prompt } from '../../../src/host/sandbox/prompt.ts'
import { BUILT_IN_FACTS } from '../../exercises/check/ordinaryCode.ts'

let prompt: Prompt
let log: AnswerLog

beforeEach(() => {
  log = new AnswerLog(DEFAULT_LIMITS)
  prompt = new Prompt(DEFAULT_LIMITS, log)
})

async function type(source: string): Promise<LineOutcome> {
  const line = await compileCell(source, prompt.names)
  if (line.kind === 'problem') throw new Error(line.problem.message)
  return prompt.run(line.program)
}

const value = (of: LineOutcome) => (of.kind === 'value' ? of.value : of)

async function last(...sources: string[]): Promise<unknown> {
  let outcome: LineOutcome = { kind: 'nothing' }
  for (const source of sources) outcome = await type(source)
  return value(outcome)
}

test('an expression has a value, and a declaration has none', async () => {
  expect(await last('1 + 1')).toBe(2)
  expect(await last('const x: number = 4')).toEqual({ kind: 'nothing' })
  expect(await last('x * 2; x * 3')).toBe(12)
  expect(await last('{ a: x }')).toEqual({ a: 4 })
  expect(await last('{ a: x };')).toEqual({ a: 4 })
  expect(await last('{ let y = 2; y }')).toEqual({ kind: 'nothing' })
  expect(await last('new Map([[1, new Set([2])]])')).toEqual(new Map([[1, new Set([2])]]))
  expect(await last('interface A { b: number }')).toEqual({ kind: 'nothing' })
})

test('every kind of declaration persists and can be redeclared by a later line', async () => {
  expect(await last('const a = 1, b = a + 1', 'let a = b', 'a')).toBe(2)
  expect(await last('const { p, q: [r, ...s], t = 5 } = { p: 1, q: [2, 3, 4] }', '[p, r, s, t]')).toEqual([
    1,
    2,
    [3, 4],
    5,
  ])
  expect(await last('let late', 'late = 3', 'late')).toBe(3)
  expect(await last('twice(4); function twice(n: number) { return n * 2 }', 'twice(21)')).toBe(42)
  expect(await last('class Box { constructor(readonly v: number) {} }', 'new Box(3).v')).toBe(3)
  expect(await last('const Map = 5', 'Map')).toBe(5)
  expect(await last('const f = (n: number): number => n < 2 ? n : f(n - 1) + f(n - 2)', 'f(12)')).toBe(144)
})

test('a value that is not data gets a description', async () => {
  expect(await type('() => 1')).toEqual({ kind: 'value', value: null, text: 'a function' })
  expect(await type("new RangeError('far')")).toMatchObject({ text: 'RangeError: far' })
  expect(await type('({ get a() { while (true); } })')).toMatchObject({
    text: 'an object that is not plain data: it.a is a getter',
  })
})

test('values are copied on the way in and on the way out', async () => {
  const seen: unknown[] = []
  prompt.give('state', { n: 1 })
  prompt.give('note', (...args) => {
    seen.push(args)
    return { ok: true }
  })
  expect(await last('state.n++', 'state.n')).toBe(2)
  expect(await last('note(state, new Set([1]))')).toEqual({ ok: true })
  expect(seen).toEqual([[{ n: 2 }, new Set([1])]])
  expect(await last('note(() => 1)')).toMatchObject({
    message: 'argument 1 is a function: use plain data; a function cannot be stored or sent',
  })
  expect(await last('note.constructor("return process")()')).toMatchObject({
    message: 'code cannot be made from text while it runs: write the code out',
  })
})

test('an error and an infinite loop are reported with their positions', async () => {
  expect(await type("const n = 1\nif (n) throw new Error('no')")).toEqual({
    kind: 'threw',
    message: 'no',
    place: { file: 'cell', line: 2, column: 14 },
  })
  expect(await type('let i = 0; while (true) i++')).toEqual({
    kind: 'threw',
    message: 'it had not returned after 1,000,000 loop iterations and calls',
    place: { file: 'cell', line: 1, column: 12 },
  })
  expect(await type('i')).toMatchObject({ kind: 'value' })
  expect(await last('function deep(): number { return deep() }', 'deep()')).toMatchObject({
    message: 'functions called each other 1,000 deep and none had returned',
  })
  expect(await type('missing')).toMatchObject({ message: 'missing is not defined' })
  expect(await type('throw 7')).toMatchObject({ message: /^7. That is not an Error/ })
})

test('the caller gets the lines of console.log', async () => {
  await type("console.log('a', { b: 1 })")
  expect(log.take().lines).toEqual(['a {"b":1}'])
})

test('a compile error is reported with its position', async () => {
  const diagnose = async (source: string) => (await compileCell(source)).problem
  expect(await diagnose('const = 3')).toMatchObject({ place: { line: 1, column: 7 } })
  expect(await diagnose('{ a: }')).toMatchObject({ place: { line: 1, column: 6 } })
  expect(await diagnose('1\nawait later()')).toMatchObject({
    place: { line: 2, column: 1 },
    message: expect.stringContaining('cannot wait'),
  })
  expect((await diagnose("import 'fs'")).message).toContain('not available at the prompt')
})

test.each(BUILT_IN_FACTS)('%s', async (fact) => {
  expect(await last(fact)).toBe(true)
})

test.each([
  ['structuredClone({ f() {} })', 'copies only data'],
  ["atob('*')", 'Base64'],
  ["btoa('键')", 'Latin-1'],
  ["new TextDecoder('gbk')", 'only UTF-8'],
  ["new TextDecoder().decode('a')", 'needs a typed array'],
  ["new TextDecoder('utf8', { fatal: true }).decode(Uint8Array.of(255))", 'not valid UTF-8'],
  ["new TextEncoder().encodeInto('a', [])", 'needs a typed array'],
])('%s throws an error of the language, not one of the host', async (code, says) => {
  const caught = `(() => { try { ${code} } catch (e) { return [Object.getPrototypeOf(e) === TypeError.prototype, e.message] } })()`
  expect(await last(caught)).toEqual([true, expect.stringContaining(says)])
})

test('the text codecs are frozen, and their instances have no fields of the host', async () => {
  expect(await last('Reflect.ownKeys(new TextDecoder()).map(String)')).toEqual(['encoding'])
  expect(await last('[TextDecoder.prototype, Float32Array, atob].every(Object.isFrozen)')).toBe(true)
})

test("each call's typed arrays count toward the memory limit, but views don't", async () => {
  const stopped = { kind: 'threw', message: expect.stringContaining('192 MB'), place: { line: 1 } }
  expect(await last('new Uint32Array(1e8)')).toMatchObject(stopped)
  expect(await last('for (;;) new ArrayBuffer(5e7)')).toMatchObject(stopped)
  expect(await last('new Uint8Array(new ArrayBuffer(15e7)).length')).toBe(15e7)
})

test('console.assert logs only if its condition is false', async () => {
  await last("console.assert(true, 'a'); console.assert(false, 'b')")
  expect(log.take().lines).toEqual(['console.assert: b'])
})
