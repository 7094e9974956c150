/** Tests how pasted and piped text is split into statements. */
import { expect, test } from 'vitest'
import { EMPTY_PROMPT, insertedLines } from '../../../cli/lines/prompt.ts'
import { statementsOf } from '../../../cli/lines/statements.ts'

async function* delivered(lines) {
  yield* lines
}

test.each([
  [['names\n  .map(String)\n  // joined\n  .join()', 'upper']],
  [[`const a = \`\${1}\n\nrun 1s\n\${1 + 1}\``, 'a']],
  [['const a = 1 +\n  2', '[a].length', '-1']],
  [['if (a)\n  b()\nelse\n  c()', 'do {} while (false)', 'd']],
  [['const f = (x) =>\n  x > 1\n    ? /[(]/\n    : 0', 'f(2)']],
  [['partition n1 |', 'run 1s', '# a note (', 'plot?', "don't", 'r1 KEYS *', 'request a n1 put v={', 'heal']],
  [['nodes.', 'run 1s']],
  [['ls /', 'cd ..', 'run 1s']],
])('%j', async (statements) => {
  const text = statements.join('\n')
  expect(insertedLines(EMPTY_PROMPT, `${text}\n`).submitted).toEqual(statements)
  expect(await Array.fromAsync(statementsOf(delivered(text.split('\n')), true))).toEqual(statements)
})

test('a statement that reaches past the last line break stays in the prompt', () => {
  expect(insertedLines(EMPTY_PROMPT, 'a\nb\n  .c()')).toMatchObject({
    submitted: ['a'],
    prompt: { text: 'b\n  .c()' },
  })
})

test('a pipe never waits for more after a complete statement', async () => {
  async function* stalled() {
    yield 'names'
    await new Promise(() => {})
  }
  expect(await statementsOf(stalled(), true).next()).toEqual({ done: false, value: 'names' })
})
