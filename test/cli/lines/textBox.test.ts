/** Tests the key handling and cursor placement of the cell editor. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { boxLines, insertText, pressedBox, type TextBox, textBox } from '../../../cli/lines/lesson/textBox.ts'
import { KEYS } from '../../../cli/terminal/keys.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { lineWidth } from '../../../src/core/draw/wrap.ts'

const at = (text: string): TextBox => ({ text: text.replace('|', ''), cursor: text.indexOf('|'), goal: null })
const shown = ({ text, cursor }: TextBox): string => `${text.slice(0, cursor)}|${text.slice(cursor)}`
const typed = (text: string, ...keys: string[]): string =>
  shown(keys.reduce((box, name) => pressedBox(box, { name, text: '' }), at(text)))

test('up and down preserve the column across short lines and wide characters, and stop at the ends', () => {
  expect(typed('abcd|ef\nx\nabcdef', 'down')).toBe('abcdef\nx|\nabcdef')
  expect(typed('abcd|ef\nx\nabcdef', 'down', 'down')).toBe('abcdef\nx\nabcd|ef')
  expect(typed('ab|\n語語', 'down')).toBe('ab\n語|語')
  expect(typed('\n|a', 'up', 'up')).toBe('|\na')
  expect(typed('a|b', 'down')).toBe('ab|')
})

test('splits, joins and clears lines, moves within them, and sanitizes inserted text', () => {
  expect(typed('ab|c', 'enter')).toBe('ab\n|c')
  expect(typed('ab\n|c', 'backspace')).toBe('ab|c')
  expect(typed('ab|\nc', 'ctrl-k')).toBe('ab|c')
  expect(typed('ab\ncd|e', 'ctrl-u')).toBe('ab\n|e')
  expect(typed('ab\ncd|e', 'home')).toBe('ab\n|cde')
  expect(typed('a|b\ncd', 'end')).toBe('ab|\ncd')
  expect(shown(insertText(at('a|'), 'b\r\n\tc\u001b[2J'))).toBe('ab\n  c[2J|')
})

test('wraps between words, and moves by the rows on the screen', () => {
  const box = at('one two th|ree')
  expect(boxLines(box, 10).lines.map(lineText)).toEqual(['one two ', 'three'])
  expect(shown(pressedBox(box, { name: 'up', text: '' }, 10))).toBe('on|e two three')
})

test('undo takes back a word or an erasure, and stops at the text that was opened', () => {
  const box = [...'one two'].reduce((now, text) => insertText(now, text), at('|'))
  expect(shown(pressedBox(box, { name: 'ctrl-_', text: '' }))).toBe('one |')
  expect(typed('ab|c', 'ctrl-u', 'right', 'ctrl-_', 'ctrl-_')).toBe('ab|c')
})

test('after any keys, the cursor stays in bounds and no line exceeds the width', () => {
  const key = fc.constantFrom(...KEYS.edit.flatMap(({ keys }) => keys), 'x', '語', ' ')
  fc.assert(
    fc.property(
      fc.string({ unit: fc.constantFrom('a', ' ', '語', '\n', 'e\u0301') }),
      fc.array(key, { maxLength: 30 }),
      fc.integer({ min: 8, max: 40 }),
      (text, keys, width) => {
        let box = textBox(text)
        for (const name of keys) box = pressedBox(box, { name, text: name.length === 1 ? name : '' }, width)
        expect(box.cursor >= 0 && box.cursor <= box.text.length).toBe(true)
        const { lines, cursor } = boxLines(box, width)
        expect(lines.map(lineText).join('')).toBe(box.text.replaceAll('\n', ''))
        for (const line of lines) expect(lineWidth(line)).toBeLessThanOrEqual(width)
        expect(cursor.x >= 0 && cursor.x < width && cursor.y < lines.length).toBe(true)
      },
    ),
    { numRuns: 300 },
  )
})
