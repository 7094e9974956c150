/** Tests the format of an algorithm card: its lines, its errors, its translation and the lines of its controls. */
import { expect, test } from 'vitest'
import { algorithmLines, struckLines } from '../../../src/core/base/views/algorithm.ts'
import {
  algorithmFor,
  algorithmsOf,
  lineOfControl,
} from '../../../src/lessons/format/algorithm/lessonAlgorithms.ts'
import { figureSpecOf } from '../../../src/lessons/format/figure/figureSpec.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { passagesOf, replaceLesson } from '../../../src/lessons/translate/passages.ts'

const fence = (info: string, ...rows: string[]) => `\`\`\`${info}\n${rows.join('\n')}\n\`\`\`\n\n`
/** The first fence is on line 6. */
const lessonOf = (...blocks: string[]) =>
  parseLesson('07-t.md', `---\ntitle: T\nunit: U\n---\n\n${blocks.join('')}`)

const CARD = fence(
  'algorithm id=card protocol=p',
  '# Title: Voting',
  '# Omits: restarts | start',
  'State',
  '  votes: those so far | state collected',
  '',
  'On a request          | on.ask, no refuse',
  '  if `a || b`: store  | write vote:yes=true, rule.keeps',
  '  fsync               | sync, rule.force, rule.keeps',
  '  ~late: fsync later',
  '----',
  'rule.force 0',
)
const [{ algorithm }] = algorithmsOf(lessonOf(CARD))

test('numbers the lines that run, and separates their text from their evidence', () => {
  expect(algorithm).toMatchObject({ title: 'Voting', leftOut: 'restarts', omits: ['start'] })
  expect(algorithmLines(algorithm)).toMatchObject([
    { number: null, text: 'State' },
    { number: null, name: 'votes', text: 'those so far', field: 'collected' },
    { number: 1, evidence: [{ verb: 'refuse', isNegated: true }] },
    { number: 2, text: 'if `a || b`: store', evidence: [{ name: 'vote', filters: [['yes', 'true']] }] },
    { number: 3, rules: ['force', 'keeps'] },
  ])
})

test.each([
  [['On x | on.x', '  a | sent vote'], 9, '"sent vote" is not evidence; did you mean "send"?'],
  [['On x | on.x', '  a | send vote sync'], 9, 'with commas between items'],
  [['On x | on.x', '  a | sync log'], 9, '"sync" takes no name'],
  [['On x | on.x', '  a | on.y'], 9, 'only a heading names handlers'],
  [['On x | on.x', '  a | sync', '', '  b'], 11, 'the last line of a block needs evidence'],
  [['On x | on.x', '  a | sync', '  ~never: b'], 10, '~never must follow a line that has a rule'],
  [['On x | on.x, rule.r', '~v: a', '~v: b'], 10, 'already has ~v'],
  [['On x | on.x', '  a | b | sync'], 9, 'two bars'],
  [['On x | on.x', '  `a | sync'], 9, 'never closed'],
  [['On x | on.x', '  | sync'], 9, 'needs a text'],
  [['On x | on.x', '  a: b | state a'], 9, 'a variable is written'],
  [['On x | on.x', 'fsync | sync'], 9, 'evidence needs a heading that names its handlers'],
  [['On x | on.x', 'stray'], 9, 'this heading has no handler and no lines'],
  [['  a | sync'], 8, 'begins with a heading'],
  [['# Omit: start'], 8, '"# Omits:" and "# Part:"'],
  [['State', '  a: b'], 6, 'needs a heading that names a handler'],
])('rejects %j at line %i', (rows, line, message) => {
  const parse = () => lessonOf(fence('algorithm id=card protocol=p', '# Title: T', ...rows))
  expect(parse).toThrow(`07-t.md:${line}: `)
  expect(parse).toThrow(message)
})

test('a block without a protocol stays text, and a card shifts no generated id', () => {
  const lesson = lessonOf(fence('algorithm', 'x := 1'), CARD, fence('scenario', 'cluster p'))
  expect(cellsOf(lesson).map(({ id }) => id)).toEqual(['card', 'cell-1'])
})

test('translators get only what readers see', () => {
  const lesson = lessonOf(CARD)
  const texts = passagesOf((replace) => replaceLesson(lesson, replace)).flatMap((one) => one.texts)
  expect(texts).toEqual([
    'T',
    'Voting',
    'State',
    'those so far',
    'On a request',
    'if `a || b`: store',
    'fsync',
    'fsync later',
    'restarts',
  ])
  const [translated] = algorithmsOf(
    replaceLesson(lesson, (one) => one.texts.map((text) => text.toUpperCase())),
  )
  expect(algorithmLines(translated.algorithm)[1]).toMatchObject({ name: 'votes', text: 'THOSE SO FAR' })
  expect([...struckLines(translated.algorithm, ['force=late'])]).toEqual([[4, 'FSYNC LATER']])
})

test('a variant strikes the lines that name it, or else all those of its rule', () => {
  expect([...struckLines(algorithm, ['keeps=late']).keys()]).toEqual([4])
  expect([...struckLines(algorithm, ['keeps=never']).keys()]).toEqual([3, 4])
  expect(struckLines(algorithm, ['other=late']).size).toBe(0)
})

test('a figure has the card of its protocol, and a control the line of its variant', () => {
  const figure = fence('scenario', '# Controls: rule.keeps=late, n=1|2', 'cluster p n=1')
  const lesson = lessonOf(figure, CARD, fence('scenario', 'run 1s'), fence('scenario', 'cluster q'))
  const runs = cellsOf(lesson).filter((cell) => cell.kind === 'scenario')
  expect(runs.map((cell) => algorithmFor(lesson, cell)?.id)).toEqual(['card', 'card', undefined])
  const { controls } = figureSpecOf(runs[0])
  expect(controls.map((control) => lineOfControl(algorithm, control)?.text)).toEqual(['fsync', undefined])
})

test('a figure can do without the card', () => {
  const lesson = lessonOf(CARD, fence('scenario', '# Draw: no algorithm', 'cluster p'))
  expect(algorithmFor(lesson, cellsOf(lesson)[1])).toBeNull()
})

const PART = ['# Part: A: It votes.', 'On x | on.x']

test.each([
  [['# Part: Voting', 'On x | on.x'], '8: a part is written'],
  [['On y | on.y', ...PART], '9: the numbered lines above belong to no part'],
  [[...PART, '# Part: B: It waits.', 'State', '  a: b'], '10: this part has no numbered lines'],
  [[...PART, '# Part: B: It syncs.', '  fsync | sync'], '11: a part begins with a heading'],
  [Array(9).fill(PART).flat(), '24: a card has at most 8 parts'],
  [['# Conventions: mine'], '8: write "# Conventions: standard"'],
])('reports a misplaced or malformed comment (%#)', (rows, message) => {
  expect(() => lessonOf(fence('algorithm id=card protocol=p', '# Title: T', ...rows))).toThrow(
    `07-t.md:${message}`,
  )
})
