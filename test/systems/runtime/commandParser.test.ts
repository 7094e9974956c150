/** Tests and fuzzes the parser of the Redis protocol. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { MAX_ARGUMENT_BYTES, MAX_ARGUMENTS } from '../../../src/systems/runtime/standalone/limits.ts'
import { CommandParser, type Parsed } from '../../../src/systems/runtime/standalone/redis/commandParser.ts'

const encode = (words: readonly string[]): string =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`

function parse(input: string, sizes: readonly number[] = [input.length]): Parsed[] {
  const parser = new CommandParser()
  const found: Parsed[] = []
  for (let [at, i] = [0, 0]; at < input.length; at += sizes[i++ % sizes.length]!) {
    parser.push(input.slice(at, at + sizes[i % sizes.length]!))
    for (let next = parser.next(); next !== null; next = parser.next()) {
      found.push(next)
      if (next.kind === 'malformed') return found
    }
    if (parser.buffered > MAX_ARGUMENT_BYTES + 2) throw new Error(`${parser.buffered} bytes are buffered`)
  }
  return found
}

const byte = fc.integer({ min: 0, max: 255 }).map((code) => String.fromCharCode(code))
const piece = fc.oneof(
  byte,
  fc.constantFrom('*', '$', '\r\n', '\n', '-1', '0', '1', '2', '"', "'", '\\', ' '),
)
const sizes = fc.array(fc.integer({ min: 1, max: 30 }), { minLength: 1 })
const commands = fc.array(fc.array(fc.string({ unit: piece }), { minLength: 1 }), { maxLength: 4 })

test('any commands arrive intact, however the stream is cut', () => {
  fc.assert(
    fc.property(commands, sizes, (sent, cuts) => {
      expect(parse(sent.map(encode).join(''), cuts)).toEqual(
        sent.map((words) => ({ kind: 'command', words })),
      )
    }),
  )
})

test('damaged input never throws, and its result does not depend on how it is cut', { tags: 'full' }, () => {
  const edits = fc.array(fc.tuple(fc.nat(), fc.nat(3), piece), { maxLength: 6 })
  fc.assert(
    fc.property(commands, edits, sizes, (sent, changes, cuts) => {
      let input = sent.map(encode).join('')
      for (const [place, removed, added] of changes) {
        const at = place % (input.length + 1)
        input = input.slice(0, at) + added + input.slice(at + removed)
      }
      expect(parse(input, cuts)).toEqual(parse(input))
    }),
    { numRuns: 3000 },
  )
})

test.each([
  ['a long value', ['SET', 'k', 'x'.repeat(3_000_000)]],
  ['a value just over the limit', ['SET', 'k', 'x'.repeat(MAX_ARGUMENT_BYTES + 1)]],
  ['many long arguments', Array(5).fill('x'.repeat(MAX_ARGUMENT_BYTES))],
  ['too many arguments', Array(MAX_ARGUMENTS + 1).fill('')],
])('%s is skipped without being stored', (_, words) => {
  expect(parse(`${encode(words)}PING\r\n`, [50_000])).toEqual([
    { kind: 'tooLarge' },
    { kind: 'command', words: ['PING'] },
  ])
})

test('a value at the limit is accepted', () => {
  const words = ['SET', 'k', 'x'.repeat(MAX_ARGUMENT_BYTES)]
  expect(parse(encode(words), [999])).toEqual([{ kind: 'command', words }])
})

test.each([
  ['*x\r\n', 'invalid multibulk length'],
  ['*99999999999\r\n', 'invalid multibulk length'],
  ['*1\r\n:1\r\n', "expected '$', got ':'"],
  ['*1\r\n$-1\r\n', 'invalid bulk length'],
  ['*1\r\n$1e3\r\n', 'invalid bulk length'],
  ['*1\r\n$999999999999\r\n', 'invalid bulk length'],
  ['*1\r\n$1\r\nabc', 'expected CRLF after a bulk string'],
  ['GET "a\r\n', 'unbalanced quotes in request'],
])('%j is malformed', (input, why) => {
  expect(parse(input)).toEqual([{ kind: 'malformed', why }])
})

test('a line without an end is refused', () => {
  expect(parse('x'.repeat(200_000), [1000])).toEqual([{ kind: 'malformed', why: 'too big inline request' }])
})

test('inline commands have quotes and escapes, and empty commands are ignored', () => {
  expect(parse(`\r\n*0\r\n*-1\r\n  SET "a b\\x41\\n" 'it\\'s' "" \n`)).toEqual([
    { kind: 'command', words: ['SET', 'a bA\n', "it's", ''] },
  ])
})
