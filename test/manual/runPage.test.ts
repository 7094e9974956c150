/** Tests that a page can't show wrong output, or an example that nothing runs. */
import { expect, test } from 'vitest'
import { scratch } from '../systems/runtime/scratch.ts'
import { refreshOutput } from './refreshOutput.ts'
import { runPage } from './runPage.ts'

const fence = (language: string, text: string): string => `\`\`\`${language}\n${text}\n\`\`\`\n`

test('files are written, and stale output is replaced', () => {
  const page = (output: string): string =>
    [
      `<!-- write: a/b.txt -->\n${fence('text', 'one')}`,
      `<!-- append: a/b.txt -->\n${fence('text', 'two')}`,
      `<!-- skip: it opens a screen -->\n${fence('console', '$ false')}`,
      `<!-- exit: 3 -->\n${fence('console', `$ cat a/b.txt\n${output}\n$ pwd >&2; exit 3\n~`)}`,
    ].join('\n')
  expect(runPage(page('one'), scratch())).toBe(page('one\ntwo'))
})

test.each([
  [fence('console', '$ false'), 'exit code'],
  [`<!-- exit: 1 -->\n${fence('console', '$ true')}`, 'exit code'],
  [`Text\n\n${fence('ts', 'const a = 1')}`, 'line 3'],
  [fence('console', 'true'), 'line 1'],
  [`<!-- wirte: a -->\n${fence('console', '$ true')}`, 'line 1'],
  ['- item\n\n  ```console\n  $ false\n  ```\n', 'indent'],
])('%j is rejected', (page, reason) => {
  expect(() => runPage(page, scratch())).toThrow(reason)
})

test.each([
  ['a 1|...|d 4', 'a 1|...|d 4'],
  ['...|b 2|...', '...|b 2|...'],
  ['...|c 9|...', '...|c 3|...'],
  ['b 2|...', 'a 1|...'],
  ['...|c 3', '...|d 4'],
  ['...|c 3|...|b 2|...', '...|c 3|...|d 4|...'],
])('the output %s becomes %s', (shown, refreshed) => {
  expect(refreshOutput(shown.split('|'), 'a 1\nb 2\nc 3\nd 4\n').join('|')).toBe(refreshed)
})
