/** Tests the removal of comments from each kind of text that a course publishes. */
import { describe, expect, test } from 'vitest'
import { stripCodeComments } from '../../../cli/course/publish/codeComments.ts'
import { stripComments } from '../../../src/core/draw/markdown/comments.ts'
import { isSameSource } from '../../../src/lessons/format/comments/cellComments.ts'
import { commentIssues } from '../../../src/lessons/format/comments/commentIssues.ts'
import { stripDocument, stripFile, stripYaml } from '../../../src/lessons/format/comments/fileComments.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { mediaOf } from '../../../src/lessons/format/media/mediaOf.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { parseNotebook } from '../../../src/lessons/notebook/parseNotebook.ts'
import { catalogOf, statusOf } from '../../../src/lessons/translate/catalog.ts'

const fence = (info: string, text: string): string => `\`\`\`${info}\n${text}\n\`\`\`\n`

describe('in Markdown', () => {
  test.each([
    ['a <!-- x --> b', 'a b'],
    ['a\n\n<!-- x\n\ny -->\n\nb', 'a\n\n\n\n\n\nb'],
    ['a <!-- x\ny --> b\nc\n\nd', 'a b\nc\n\n\nd'],
    ['a <!-- x\n\ny --> b', 'a b'],
    ['a <!-- x\n\nb <!-- y -->', 'a\n\nb'],
    ['- a <!-- x -->\n  > b %%y%%', '- a\n  > b'],
    ['| a |\n|---|\n| b <!-- x --> |', '| a |\n|---|\n| b |'],
    ['[//]: # (x)\n[//]: # (y\nz)\n\na', '\n\n\n\na'],
    ['a\n[//]: # (x (y) z)', 'a\n'],
    ['[a][b]\n\n[b]: https://b.org\n[c]: https://c.org', '[a][b]\n\n[b]: https://b.org\n'],
    ['a {>>x<<} {/* x */} {# x #} {% comment %}x{% endcomment %} b', 'a b'],
    ['%%x%% %%y%% a', 'a'],
    ['a\n\n::: notes\nx\n\ny\n:::\n\nb', 'a\n\n\n\n\n\n\n\nb'],
    ['::: {.content-hidden}\nx\n:::\n\nb', '\n\n\n\nb'],
    ['a <span style="display: none">x <b>y</b></span> b', 'a b'],
    ['<aside class="notes">\n\nx\n\n</aside>\n\nb', '\n\n\n\n\n\nb'],
    ['<!-- solution: x -->', ''],
    ['a %%time\n\nb\n\nc %%bash', 'a\n\nb\n\nc'],
  ])('%j loses its comments', (text, stripped) => {
    expect(stripComments(text)).toBe(stripped)
  })

  test.each([
    '`<!-- a -->` and `%%b%%`, \\<!-- c -->',
    fence('mermaid', '%% a\nb --> c\n%% d\n<!-- e -->'),
    '## A\n<!-- formerly: B -->',
    `${fence('challenge id=a', 'b')}\n<!-- solution:\ncrash n1\n-->`,
  ])('%j stays', (text) => {
    expect(stripComments(text)).toBe(text)
  })

  test('a cell below comments keeps its line, and one inside a comment is no cell', () => {
    const hidden = `Text %%\n${fence('ts id=draft', '1')}%%`
    const text = `---\ntitle: T\n---\na <!-- x\ny --> b\n\n[//]: # (x)\n[//]: # (y)\n\n${hidden}\n\n${fence('ts id=shown', '2')}`
    for (const lesson of [parseLesson('46-t.md', text), parseNotebook('t.md', text)])
      expect(cellsOf(lesson).map(({ id, line }) => [id, line])).toEqual([['shown', 16]])
  })

  test('another dialect is named', () => {
    expect(commentIssues('a.md', 'a\n\nb %%x%% <!-- y -->').map(({ line }) => line)).toEqual([3])
    const count = (markdown: string): number => mediaOf([{ markdown }]).problems.length
    const foreign = [
      '==a==',
      '::: tip',
      '!!! note',
      '> [!todo] a',
      '{{< a >}}',
      '# A {#b}',
      'a ^b1c2',
      '[@a]',
    ]
    expect(foreign.filter((text) => count(text) !== 1)).toEqual([])
    expect(['a == b == c', '> [!NOTE] a', 'the set {a, b}', '2 ^ 10', '`==a==`'].filter(count)).toEqual([])
  })

  test('a translation that quotes a comment still applies', () => {
    const entries = [{ msgid: 'a <!-- x --> b', msgstr: ['c<!-- y -->'] }]
    const catalog = catalogOf({ entries, obsolete: [], eol: '\n' })
    expect(statusOf(catalog, { context: '', kind: 'prose' }, 'a b')).toEqual({
      kind: 'translated',
      text: 'c',
    })
  })
})

test.each([
  [
    'scenario id=a',
    '# Figure: A\n# x\nsend "a # b" # y\n# NoThrow, x\n----\n# 1',
    '# Figure: A\nsend "a # b"\n# NoThrow\n----\n# 1',
  ],
  ['predict id=a', 'A? <!-- x -->\n<!--\n- [ ] x :: y\n-->\n- [x] b :: c', 'A?\n- [x] b :: c'],
  [
    'challenge id=a',
    'A.\n----\n# x\ncrash a # y\nhint: b #1\n  c #2',
    'A.\n----\ncrash a\nhint: b #1\n  c #2',
  ],
  ['flow id=a', '# Figure: A\n# x\na #1 | b', '# Figure: A\na #1 | b'],
  ['ts id=a', '// a\nb', '// a\nb'],
])('a cell "%s" keeps what its format defines, and its saved work', (info, text, stripped) => {
  expect(stripDocument(fence(info, text))).toBe(fence(info, stripped))
  expect(isSameSource(info.split(' ')[0]!, text, stripped)).toBe(true)
  expect(isSameSource(info.split(' ')[0]!, text, `z\n${stripped}`)).toBe(false)
})

test('YAML keeps its layout, and every # that is text', () => {
  const text = '# x\na: "b # c" # x\n  # x\nd: |\n  # e\nf: [g#h, i <!-- x -->] # x\n'
  expect(stripYaml(text)).toBe('a: "b # c"\nd: |\n  # e\nf: [g#h, i]\n')
})

test.each([
  ['a(b! / 2) // x\n/* x\n*/c(/\\/\\/"/, `//`)', 'a(b! / 2)\n\n c(/\\/\\/"/, `//`)'],
  ["interface A {\n  /** x's */\n  b: '//'\n}", "interface A {\n\n  b: '//'\n}"],
  ["a({ hints: ['b <!-- x -->'], c: '<!-- d -->' })", "a({ hints: ['b'], c: '<!-- d -->' })"],
])('the code %j loses its comments', (code, stripped) => {
  expect(stripCodeComments(code)).toBe(stripped)
})

describe('in an image', () => {
  const strip = (name: string, file: string): string =>
    stripFile(name, Buffer.from(file, 'latin1')).toString('latin1')
  const chunk = (type: string, data: string): string =>
    `\0\0\0${String.fromCharCode(data.length)}${type}${data}CRC!`
  const segment = (marker: string, data: string): string =>
    `\xff${marker}\0${String.fromCharCode(data.length + 2)}${data}`

  test('a PNG loses its texts', () => {
    const png = (text: string) =>
      `\x89PNG\r\n\x1a\n${chunk('IHDR', 'size')}${text}${chunk('IDAT', 'tEXt')}${chunk('IEND', '')}`
    expect(strip('a.PNG', png(chunk('tEXt', 'Comment\0secret') + chunk('iTXt', 'secret')))).toBe(png(''))
  })

  test('a JPEG loses its comment and its Exif, apart from the orientation', () => {
    const jpeg = (more: string) => `\xff\xd8${segment('\xe0', 'JFIF')}${more}\xff\xdapixels\xff\xfe\xff\xd9`
    const exif = segment('\xe1', 'Exif\0\0II*\0\x08\0\0\0\x02\0\x12\x01\x03\0\x01\0\0\0\x06\0\0\0secret')
    const rotated = segment('\xe1', 'Exif\0\0MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0')
    expect(strip('a.jpg', jpeg(exif + segment('\xfe', 'secret')))).toBe(jpeg(rotated))
  })

  test('an SVG loses its metadata and its hidden layers', () => {
    const hidden =
      '<metadata><title>x</title></metadata><g style="opacity:1;display:none"><g><path/>x</g></g>'
    const shown = '<g style="display:inline"><text a="1 > 0">display:none</text></g>'
    expect(strip('a.svg', `<svg content="x">${hidden}${shown}<text display='none'>x</text></svg>`)).toBe(
      `<svg>${shown}</svg>`,
    )
  })
})
