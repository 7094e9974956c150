/** Tests that the fast path of `textWidth` agrees with the `fast-string-width` package. */
import fc from 'fast-check'
import stringWidth from 'fast-string-width'
import { expect, test } from 'vitest'
import { textWidth } from '../../../src/core/draw/wrap.ts'

test('matches fast-string-width for single characters and pairs', { tags: 'full' }, () => {
  const wrong: string[] = []
  for (let code = 0x20; code < 0x3000; code++) {
    const character = String.fromCharCode(code)
    for (const text of [character, `a${character}`, `${character}─`])
      if (textWidth(text) !== stringWidth(text, { countAnsiEscapeCodes: true })) wrong.push(text)
  }
  expect(wrong).toEqual([])
})

test('matches fast-string-width for arbitrary text', () => {
  const simple = fc.constantFrom(...'ab 1~─│┼●○▶◀✓✗→…·é你👍\u0301\ufe0f\u200d')
  fc.assert(
    fc.property(fc.array(simple, { maxLength: 12 }), (characters) => {
      const text = characters.join('')
      expect(textWidth(text)).toBe(stringWidth(text, { countAnsiEscapeCodes: true }))
    }),
    { numRuns: 2_000 },
  )
})
