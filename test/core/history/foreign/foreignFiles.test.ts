/** Tests that unusual history files are parsed and that invalid ones are reported with a line number. */
import { describe, expect, test } from 'vitest'
import type { Json } from '../../../../src/core/base/canonical.ts'
import { EdnReader, MAX_DEPTH } from '../../../../src/core/history/foreign/edn.ts'
import { readForeign } from '../../../../src/core/history/foreign/foreign.ts'
import { judgeForeign, judgeTransactions } from '../../../../src/core/history/foreign/judgeForeign.ts'
import { exactNumber } from '../../../../src/core/history/foreign/number.ts'
import { ForeignProblem } from '../../../../src/core/history/foreign/problem.ts'
import { valueText } from '../../../../src/core/history/history.ts'

const op = (type: string, process: string, f: string, value: string, more = '') =>
  `{:type :${type}, :process ${process}, :f :${f}, :value ${value}${more}}\n`
const wrote = (value: string) => op('invoke', '0', 'write', value) + op('ok', '0', 'write', value)
const read = (value: string) => op('invoke', '1', 'read', 'nil') + op('ok', '1', 'read', value)
const good = wrote('1') + read('1')
const jsonOp = (type: string, f: string, value: string) =>
  `{"type":"${type}","process":0,"f":"${f}","value":${value}}\n`
const jsonRun = (written: string, found: string) =>
  jsonOp('invoke', 'write', written) +
  jsonOp('ok', 'write', written) +
  jsonOp('invoke', 'read', 'null') +
  jsonOp('ok', 'read', found)

/** Decodes bytes as UTF-8, as reading a file would. */
const asUtf8 = (bytes: readonly number[]) => Buffer.from(bytes).toString('utf8')
const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le').toString('utf8')
const nested = (count: number) => '['.repeat(count) + ']'.repeat(count)

describe('is rejected with its line', () => {
  test.each<[string, string, string]>([
    ['UTF-16', utf16(good), 'line 1: this text is not in UTF-8'],
    ['a NUL byte', `${wrote('1')}\0`, 'line 3: this text is not in UTF-8'],
    ['Latin-1', wrote(`"caf${asUtf8([0xe9])}"`), 'line 1: this text is not in UTF-8'],
    [
      'nothing but comments',
      '; a run\n',
      'line 1: there is no operation in this file; a history has one map per',
    ],
    [
      'only nemesis operations',
      op('info', ':nemesis', 'start', 'nil'),
      'line 1: this file contains only nemesis operations; a history has',
    ],
    ['100,000 brackets', nested(100_000), `line 1: forms are nested more than ${MAX_DEPTH} deep`],
    [
      'a value of 100,000 brackets',
      good + wrote(nested(100_000)),
      'line 5: forms are nested more than 200 deep',
    ],
    ['100,000 tags', '#a '.repeat(100_000), 'line 1: forms are nested more than 200 deep'],
    ['100,000 discard markers', '#_'.repeat(100_000), 'line 1: forms are nested more than 200 deep'],
    [
      'a value of 100,000 brackets in JSON',
      jsonRun('1', '1') + jsonOp('invoke', 'write', nested(100_000)),
      'line 5: values are nested more than 200 deep',
    ],
    ['text after the vector', `[${good}]\nmore`, 'line 6: more text follows the vector of operations'],
    [
      'a second vector',
      `[${good}]\n[${good}]`,
      'line 6: more text follows the vector of operations; judge each',
    ],
    [
      'a duplicate index',
      op('invoke', '0', 'write', '1', ', :index 4') + op('ok', '0', 'write', '1', ', :index 4'),
      'line 2: the index 4 again, as at line 1; one history has each index once',
    ],
    [
      'a decreasing index',
      op('invoke', '0', 'write', '1', ', :index 4') + op('ok', '0', 'write', '1', ', :index 3'),
      'line 2: the index 3 after 4 at line 1; sort by index',
    ],
    [
      'an operation of another model',
      wrote('1').replaceAll(':write', ':reg/write'),
      'line 1: a register knows',
    ],
    [
      'a process that is a list',
      op('invoke', '[1]', 'read', 'nil'),
      'line 1: "process" must be the number or name',
    ],
    [
      'no history at all',
      '<html><body>404</body></html>',
      'line 1: an operation is a map with type, process',
    ],
  ])('%s', { tags: 'full' }, (_what, text, message) => {
    const judging = () => judgeForeign(text, 'register')
    expect(judging).toThrow(ForeignProblem)
    expect(judging).toThrow(message)
  })

  test('in a one-line message, even if the quoted text has line breaks', () => {
    const text = op('invoke', '"a\\nb"', 'read', 'nil').repeat(2)
    expect(() => judgeForeign(text, 'register')).toThrow(
      'line 2: a b starts an operation before a b.1 has returned',
    )
  })
})

describe('is accepted', () => {
  const held = (text: string, model = 'register') => judgeForeign(text, model).verdict.kind

  test.each<[string, string]>([
    ['a byte order mark', `\ufeff${good}`],
    ['a byte order mark before JSON', `\ufeff${jsonRun('1', '1')}`],
    ['Windows line endings', good.replaceAll('\n', '\r\n')],
    ['JSON with Windows line endings', jsonRun('1', '1').replaceAll('\n', '\r\n')],
    ['leading and trailing comments', `; so\n${good.replaceAll('\n', ' ; then\n')}`],
    ['a discarded form', `${good}#_ {:type :no}\n#_#_ 1 2\n`],
    ['metadata on a map', good.replaceAll('{', '^{:line 1} {')],
    ['a list of operations', `(${good})`],
    ['records', good.replaceAll('{', '#jepsen.history.Op{')],
    [
      'an #inst timestamp',
      wrote('#inst "2020-01-01T00:00:00.000-00:00"') + read('#inst "2020-01-01T00:00:00.000-00:00"'),
    ],
    ['a ratio', wrote('1/2') + read('1/2')],
    ['a character', wrote('\\a') + read('\\a')],
    ['a character by its code', wrote('\\u0041') + read('\\A')],
    ['a name with # inside', wrote(':a#1') + read(':a#1')],
    ['a keyword with a namespace', wrote(':a.b/c') + read(':a.b/c')],
    ['a set, whatever its order', wrote('#{1 2}') + read('#{2 1}')],
    ['NaN', wrote('##NaN') + read('##NaN')],
    ['a key that is nil', good.replaceAll('{', '{nil 1, ')],
    [
      'a small backward jump in time',
      op('invoke', '0', 'write', '1', ', :time 9') + op('ok', '0', 'write', '1', ', :time 3') + read('1'),
    ],
    ['a negative index', good.replaceAll('{', '{:index -1, ')],
    ['integers too large for a double', wrote('12345678901234567890') + read('12345678901234567890N')],
    [
      'log lines with tabs',
      '\tINFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0\t:ok\t:read\tnil',
    ],
  ])('%s', (_what, text) => {
    expect(held(text)).toBe('held')
  })

  test('[key value] tuples, as in jepsen.independent', () => {
    expect(
      held(good.replaceAll(':value 1', ':value [7 1]').replaceAll(':value nil', ':value [7 nil]'), 'kv'),
    ).toBe('held')
    const tagged = good.replaceAll(':value 1', ':value #jepsen.independent.Tuple [7 1]')
    expect(held(tagged.replaceAll(':value nil', ':value [7 nil]'), 'kv')).toBe('held')
  })

  test("transactions as Jepsen's newer histories have them", () => {
    const more = (index: number) => `, :index ${index}, :time ${index}000`
    const text =
      op('invoke', '0', 'txn', '[[:append 5 1] [:r 5 nil]]', more(0)) +
      op('info', ':nemesis', 'start-partition', '[:isolated {"n1" #{"n2"}}]', more(1)) +
      op('ok', '0', 'txn', '[[:append 5 1] [:r 5 [1]]]', more(2))
    expect(judgeTransactions(text, 'list-append').verdict.kind).toBe('held')
  })

  test.each([
    ['integers', '12345678901234567890', '12345678901234567891'],
    ['decimals', '0.12345678901234567891', '0.12345678901234567892'],
    ['tiny', '1e-400', '2e-400'],
    ['huge', '1e400', '2e400'],
  ])('numbers that round to the same double stay distinct: %s', (_what, written, found) => {
    for (const run of [wrote(written) + read(found), jsonRun(written, found)]) {
      expect(held(run)).toBe('broken')
      expect(held(run.replaceAll(found, written))).toBe('held')
    }
  })
})

test.each<[string, Json]>([
  ['007', 7],
  ['+5', 5],
  ['-9007199254740993', '-9007199254740993'],
  ['+9007199254740993', '9007199254740993'],
  ['1.50', 1.5],
  ['0.0', 0],
  ['1e21', '1000000000000000000000'],
  ['1.500000000000000000', 1.5],
  ['-1.2345678901234568e-05', '-0.000012345678901234568'],
  ['1234567890123456.0', 1234567890123456],
  ['10e999', '1e1000'],
  ['1x', null],
])('%s is parsed without loss of precision', (text, value) => {
  expect(exactNumber(text)).toBe(value)
})

test('parses namespaced maps, infinities and sets', () => {
  const all = (text: string) => new EdnReader(text).next()
  expect(all('#:jepsen{:a 1}')).toEqual({ a: 1 })
  expect(all('[##Inf ##-Inf]')).toEqual(['##Inf', '##-Inf'])
  expect(all('#{3 [1] "a" 2}')).toEqual(all('#{"a" 2 3 [1]}'))
})

describe('long values are truncated in messages', () => {
  test('a string of 100,000 characters', () => {
    const { verdict } = judgeForeign(read(`"${'x'.repeat(100_000)}"`), 'register')
    expect(verdict).toMatchObject({
      kind: 'broken',
      why: expect.stringContaining('x… (100,002 letters), but no successful write stored that value'),
    })
    if (verdict.kind === 'broken') expect(verdict.why.length).toBeLessThan(200)
  })

  test('a list keeps both ends, and a surrogate pair is not split', () => {
    expect(valueText(Array.from({ length: 500 }, (_, i) => i))).toBe('[0,1,2,… 494 more …,497,498,499]')
    expect(valueText('😀'.repeat(100))).toBe(`"${'😀'.repeat(19)}… (202 letters)`)
    expect(valueText(Array.from({ length: 6 }, () => 'y'.repeat(30)))).toMatch(
      /^\["y+","y+… \(199 letters\)$/,
    )
  })
})

test('readForeign omits nemesis events', () => {
  const text =
    op('info', ':nemesis', 'start', 'nil', ', :index 0') + op('invoke', '3', 'read', 'nil', ', :index 1')
  expect(readForeign(text)).toMatchObject([{ process: 'p3', location: 'line 2' }])
})
