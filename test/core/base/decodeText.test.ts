/** Tests the decoding of files, and the detection of Unicode lookalike characters. */
import { expect, test } from 'vitest'
import { decodeLeniently, decodeText, EncodingProblem } from '../../../src/core/base/formats/decodeText.ts'
import { lookalikeIn, lookalikeText } from '../../../src/core/base/text/lookalike.ts'

const TEXT = 'crash n1 # 停止\n'

/** Encodes text as an editor would, with or without a byte order mark. */
function saved(text: string, encoding: 'utf8' | 'utf16le' | 'utf16be', mark: boolean): Buffer {
  const whole = mark ? `\ufeff${text}` : text
  const bytes = Buffer.from(whole, encoding === 'utf8' ? 'utf8' : 'utf16le')
  return encoding === 'utf16be' ? bytes.swap16() : bytes
}

test.each([
  ['utf8', false],
  ['utf8', true],
  ['utf16le', true],
  ['utf16be', true],
] as const)('decodes %s (byte order mark: %s)', (encoding, mark) => {
  for (const text of [TEXT, 'x', '', '\n', '{"a":1}'])
    expect(decodeText(saved(text, encoding, mark))).toBe(text)
})

test.each([
  ['Windows-1252', Buffer.from('name\nJ\xfcrgen\n', 'latin1'), 2],
  ['Windows-1250', Buffer.from('name\n\nWa\xb3\xeasa\n', 'latin1'), 3],
  ['GBK', Buffer.from('\xcd\xf5\xb7\xbc', 'latin1'), 1],
  ['UTF-16 without a byte order mark', saved('crash n1', 'utf16le', false), 1],
  ['truncated UTF-8', Buffer.from('ann\n停止').subarray(0, -1), 2],
])('refuses %s, and names the line', (_, bytes, line) => {
  expect(() => decodeText(bytes)).toThrow(new EncodingProblem(line))
})

test('keeps a U+FFFD that the file really has', () => {
  expect(decodeText(Buffer.from('was \ufffd before'))).toBe('was \ufffd before')
})

test('a lenient reading loses only the invalid bytes', () => {
  const bytes = Buffer.concat([Buffer.from('// 停止 caf'), Buffer.of(0xe9), Buffer.from('\nrun()')])
  expect(decodeLeniently(bytes)).toBe('// 停止 caf\ufffd\nrun()')
})

test('converts CR line endings to LF and leaves CRLF unchanged', () => {
  expect(decodeText(saved('crash n1\rrun\r\r', 'utf8', false))).toBe('crash n1\nrun\n\n')
  expect(decodeText(saved('crash n1\rrun', 'utf16le', true))).toBe('crash n1\nrun')
  expect(decodeText(saved('crash n1\r\nrun\r\n', 'utf8', false))).toBe('crash n1\r\nrun\r\n')
})

test('reports a lookalike character with its code point', () => {
  const report = (text: string) => {
    const found = lookalikeIn(text)
    return found === null ? null : [found.at, lookalikeText(found)]
  }
  expect(report('tx＝t1')).toEqual([2, '＝ (U+FF1D) only looks like ='])
  expect(report('let a = 1；')).toEqual([9, '； (U+FF1B) only looks like ;'])
  expect(report('—plain')).toEqual([0, '— (U+2014) only looks like -'])
  expect(report('let \u200ba = 1')).toEqual([4, 'an invisible character (U+200B) appears here'])
  expect(report('名前 = "x"')).toBeNull()
})
