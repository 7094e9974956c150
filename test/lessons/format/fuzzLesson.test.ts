/** Tests that any text is either parsed and audited or rejected with its file and line. */
// @module-tag full
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { linksOf, namesClaim } from '../../../src/lessons/format/links.ts'
import { LessonProblem, parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { claimIssues, lessonIssues } from '../../../src/lessons/format/rules/lessonRules.ts'
import { LessonRun } from '../../../src/lessons/run/lessonRun.ts'
import { rewrite } from '../../../src/lessons/run/rewrite.ts'

const FILE = '14-tickets.md'
const FRONT = '---\ntitle: Tickets\nunit: Tools\nsources: [Gray]\n---\n\n'

/** Returns the audit's issues, or the parser's error. Any other exception fails the test. */
function read(text: string): readonly { readonly line: number; readonly message: string }[] {
  try {
    const lesson = parseLesson(FILE, text)
    linksOf(lesson, [lesson, { ...lesson, id: 'other', number: '15' }])
    const context = { lessons: [lesson], others: [], exercises: [], folder: import.meta.dirname }
    return [...lessonIssues(lesson, text, context), ...claimIssues([lesson])]
  } catch (error) {
    if (error instanceof LessonProblem) return [error]
    throw error
  }
}

function expectLocated(text: string): void {
  const lines = text.split(/\r\n?|\n/).length
  for (const { line, message } of read(text))
    expect(Number.isInteger(line) && line >= 1 && line <= lines, `line ${line}: ${message}`).toBe(true)
}

const joined = (part: fc.Arbitrary<string>, separator: string, maxLength: number): fc.Arbitrary<string> =>
  fc.array(part, { maxLength }).map((parts) => parts.join(separator))

/** Characters and names that are special to Markdown, YAML, URLs, regular expressions or objects. */
const SPECIAL = [
  ...'%#()[]{}*+?\\/|&<>:,="\'`!.- \t\r\0\u2028\ud800é😀',
  ...[
    '%20',
    '%E0%A4',
    '..',
    '::',
    '__proto__',
    'constructor',
    'toString',
    'cell-1',
    'cell-2',
    'run',
    '1e999',
  ],
]
const word = joined(fc.oneof(fc.constantFrom(...SPECIAL), fc.string({ maxLength: 3 })), '', 4)

const yaml = fc.oneof(
  word,
  fc.json({ maxDepth: 2 }),
  fc.constantFrom(
    '.nan',
    '.inf',
    '&a [*a]',
    '*a',
    '!!binary AA==',
    '!!set {a}',
    '\n  - a: b',
    '\n  -',
    '|\n  a',
  ),
  fc.constantFrom('[{toString: 1}]', '[[{toString: 1}]]', '[{}]', '&a [[*a]]', '[tickets]', '["http://"]'),
)
const FIELDS = ['title', 'unit', 'minutes', 'needs', 'exercises', 'sources']
const front = fc
  .dictionary(fc.oneof({ arbitrary: fc.constantFrom(...FIELDS), weight: 9 }, word), yaml, { maxKeys: 2 })
  .map((fields) => Object.entries({ title: 'Tickets', unit: 'Tools', ...fields }))
  .map((fields) => `---\n${fields.map(([name, value]) => `${name}: ${value}\n`).join('')}---\n`)

const link = fc
  .tuple(fc.constantFrom('', '#', `${FILE}#`, 'http://', '../', '02-'), word)
  .chain(([start, rest]) =>
    fc.constantFrom(`[a](${start}${rest})`, `![a](<${start}${rest}>)`, `[a]\n\n[a]: ${start}${rest}`),
  )
const setting = fc
  .tuple(fc.constantFrom('id', 'verdict', 'flaw', 'numbers', 'literal', 'property', 'steps', ''), word)
  .map(([name, value]) => `${name}=${value}`)
const cellLine = fc.oneof(
  word,
  fc.constantFrom('----', '- [x] a :: b', '- [ ]', 'No flaw: a', '```', 'history'),
)
const cell = fc
  .tuple(
    fc.constantFrom(
      ['scenario', 'cluster deposit\n', ''],
      ['ts', '1 + 2\n----\n', ''],
      ['predict', 'Which?\n- [x] a :: b\n- [ ] c :: d\n', ''],
      ['challenge property=P steps=2', 'Break it.\n----\n', '<!-- solution: run -->'],
      ['claim id=A-1 verdict=opinion numbers=run', 'It holds.\n', '```scenario id=run\n```'],
      ['predikt', '', ''],
    ),
    joined(setting, ' ', 2),
    joined(cellLine, '\n', 3),
  )
  .map(
    ([[kind, body, after], settings, more]) => `\`\`\`${kind} ${settings}\n${body}${more}\n\`\`\`\n${after}`,
  )
const block = fc
  .tuple(
    fc.oneof({ arbitrary: fc.constant(''), weight: 3 }, fc.constantFrom('> ', '- ', '## ', '\t', '| ')),
    fc.oneof(link, cell, word, fc.constantFrom('<!-- solution', '<details>', 'lesson 99', '| a |\n|---|')),
  )
  .map(([prefix, text]) => text.replace(/^/gm, prefix))
const body = fc.constantFrom('\n', '\n\n', '\r\n').chain((separator) => joined(block, separator, 5))

test.each<[string, fc.Arbitrary<string>]>([
  ['text', fc.string({ unit: 'binary' })],
  ['front matter', front],
  ['prose and cells', body.map((text) => FRONT + text)],
  ['truncation', fc.tuple(body, fc.nat(300)).map(([text, end]) => (FRONT + text).slice(0, end))],
])('arbitrary %s gives a lesson or a located error', (_, texts) => {
  fc.assert(fc.property(texts, expectLocated), { numRuns: 200 })
})

/** Runs the scenario cells and returns the text as `audit --update` would write it. */
function updated(text: string): string {
  const notebook = new LessonRun(parseLesson(FILE, text), { protocols, alternatives, commands })
  for (const { cell } of notebook.cells) if (cell.kind === 'scenario') notebook.run(cell.id)
  return rewrite(text, notebook)
}

test('updating the output changes nothing else, however the cells are fenced', () => {
  const indent = fc.constantFrom('', '', ' ', '   ')
  const fenced = fc
    .tuple(
      indent,
      fc.constantFrom('```', '````', '~~~'),
      indent,
      fc.constantFrom('', ' ', 'longer', 'missing'),
    )
    .map(([before, fence, after, end]) => {
      const closing = end === 'missing' ? '' : after + fence + (end === 'longer' ? fence : end)
      return `${`${fence}scenario\ncluster deposit\ncheck EffectOnce\n----\nold`.replace(/^/gm, before)}\n${closing}`
    })
  const prose = fc.constantFrom(
    'Text.',
    '',
    '[a]: b',
    '[a]: b\n[a]: c',
    '- item',
    '> quote\nlazy',
    '    code',
  )
  const texts = fc
    .tuple(joined(fc.oneof(fenced, prose), '\n', 5), fc.constantFrom('\n', '\r\n', '\r'))
    .map(([text, newline]) => (FRONT + text).replaceAll('\n', newline))
  const outline = (text: string): readonly string[] =>
    parseLesson(FILE, text).parts.map((part) => (part.kind === 'cell' ? part.cell.source : part.markdown))
  fc.assert(
    fc.property(texts, (text) => {
      const once = updated(text)
      expect(outline(once)).toEqual(outline(text))
      expect(once.match(/scenario/g)).toEqual(text.match(/scenario/g))
      expect(updated(once)).toBe(once)
    }),
    { numRuns: 100 },
  )
})

test('a list entry that cannot be converted to text is reported', () => {
  expect(read(FRONT.replace('[Gray]', '[{toString: 1}]'))).toMatchObject([{ line: 4, rule: 'sources' }])
})

test('the id of a claim is not treated as a regular expression', () => {
  expect(namesClaim('See C++(1).', 'C++(1)')).toBe(true)
  expect(namesClaim('See A-1.', 'A.1')).toBe(false)
})

test('a link with a malformed escape is reported as a dead link', () => {
  expect(read(`${FRONT}[all](#100%)\n`)).toMatchObject([
    { line: 7, message: 'this lesson has no heading #100%' },
  ])
})
