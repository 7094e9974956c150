/** Tests what `npm run test:changed` and `npm run accept` select, in a made-up repository. */
import { expect, test } from 'vitest'
import { planRuns } from './planRuns.ts'
import { selectTests } from './selectTests.ts'

const OLD = "export const warn = (who) => t('{who} left the kettle boiling in the pantry')"
const NEW = OLD.replace('kettle boiling in', 'stove lit by')

function select(files: object, before: object = { 'src/a/warn.ts': OLD }): string[] {
  const all = new Map(Object.entries({ 'src/a/warn.ts': NEW, ...files }))
  return selectTests(all, new Map(Object.entries(before))).targets.filter((one) => !one.includes('translat'))
}

test.each([
  ['test/a/b.test.ts', "sees('ann left the kettle')"],
  ['test/a/b.test.ts', 'sees(/kettle\\s+boiling/)'],
  ['test/a/b.test.ts', "sees('kettle')"],
  ['test/slow/b.slow.ts', "sees('the kettle boiling')"],
  ['lessons/01-tea.md', '```scenario\nboil\n----\nann left the\n  kettle boiling\n```'],
  ['cli/manual/tea.md', '```console\n$ boil\nann left the kettle boiling\n```'],
])('a rewording selects %s, which has %j', (file, text) => {
  expect(select({ [file]: text })).toEqual([file])
})

test('prose, comments, unchanged words and common words select nothing', () => {
  const common = [1, 2, 3, 4].map((n) => [`test/a/${n}.test.ts`, "sees('in the')"])
  const files = {
    'lessons/01-tea.md': 'Ann left the kettle boiling.',
    'test/a/b.test.ts': "// the kettle boiling\nsees('the pantry')",
    ...Object.fromEntries(common),
  }
  expect(select(files)).toEqual([])
})

test('a change of punctuation selects the tests that quote the sentence', () => {
  const files = { 'src/a/warn.ts': OLD.replace(' in', ', in'), 'test/a/b.test.ts': "sees('boiling in the')" }
  expect(select(files)).toEqual(['test/a/b.test.ts'])
})

test('a quotation in a helper, a recording or another language selects the tests that use it', () => {
  const files = {
    'test/a/wait.ts': "sees('the kettle boiling')",
    'test/a/helper.test.ts': "import './wait.ts'",
    'test/tapes/all/one.txt': 'the kettle boiling',
    'test/a/recording.test.ts': "readAll('../tapes/all')",
    'lessons/zh-CN/a.po': 'msgid "{who} left the kettle boiling in the pantry"\nmsgstr "{who} 忘了关水壶"',
    'test/a/chinese.test.ts': "sees('忘了关水壶')",
  }
  expect(select(files)).toEqual(['chinese', 'helper', 'recording'].map((name) => `test/a/${name}.test.ts`))
})

test.each([
  ['lessons/evidence/01-tea.md', ['lessons/01-tea.md']],
  ['exercises/01-tea/hidden/wrong.md', ['exercises/01-tea']],
  ['test/a/b.test.ts', ['test/a/b.test.ts']],
  ['src/a/pour.ts', ['test/a/b.test.ts']],
  ['test/a/deleted.test.ts', []],
])('a change to %s selects %j', (file, targets) => {
  expect(select({ 'test/a/b.test.ts': "import '../../src/a/pour.ts'" }, { [file]: '' })).toEqual(targets)
})

test("accepting never updates a release's recordings", () => {
  expect(planRuns(new Map(), ['test/a/b.test.ts', 'test/compatible/c.test.ts'], true)).toEqual([
    ['test/a/b.test.ts', '--update'],
    ['test/compatible/c.test.ts'],
  ])
})
