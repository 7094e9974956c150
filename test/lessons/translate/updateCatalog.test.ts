/** Updates catalogs as translators' tools write them. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { catalogOf } from '../../../src/lessons/translate/catalog.ts'
import { coverageOf } from '../../../src/lessons/translate/coverage.ts'
import { poText, readPo } from '../../../src/lessons/translate/poFile.ts'
import { updateCatalog } from '../../../src/lessons/translate/updateCatalog.ts'

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

function updated(contents: string | Uint8Array, ...texts: string[]): string {
  writeFileSync(join(folder, 'a.po'), contents)
  const po = readPo(join(folder, 'a.po'), true)
  const passages = texts.map((text) => ({ context: '', kind: 'prose' as const, texts: [text] }))
  return poText(updateCatalog(po, coverageOf(catalogOf(po), passages), 'zh-CN'))
}

const header = (charset: string): string =>
  `msgid ""\nmsgstr ""\n"Content-Type: text/plain; charset=${charset}\\n"\n"Language: zh_CN\\n"\n\n`

/** A catalog that translates `Word` into the given bytes. */
const catalog = (charset: string, hex: string): Buffer =>
  Buffer.concat([
    Buffer.from(`${header(charset)}msgid "Word"\nmsgstr "`),
    Buffer.from(hex, 'hex'),
    Buffer.from('"\n'),
  ])

test.each([
  ['GBK', 'e8b685e697b6', '超时'], // An editor has saved the file as UTF-8.
  ['CHARSET', 'e8b685e697b6', '超时'],
])('%s %s is read as %s, and written as UTF-8', (charset, hex, text) => {
  expect(updated(catalog(charset, hex), 'Word')).toBe(`${header('UTF-8')}msgid "Word"\nmsgstr "${text}"\n`)
})

test('UTF-16 is recognized by its byte order mark, and CRLF stays', () => {
  const text = `${header('UTF-8')}# 注\nmsgid "Word"\nmsgstr "词"\n`.replaceAll('\n', '\r\n')
  expect(updated(Buffer.from(`\ufeff${text}`, 'utf16le'), 'Word')).toBe(text)
})

test.each([
  ['this text is not in UTF-8', catalog('UTF-8', 'b3accab1')],
  ['a.po:7: this text is not in UTF-8', catalog('GBK', 'b3accab1')],
  ['Duplicate msgid', 'msgid "a"\nmsgstr "1"\n\nmsgid "a"\nmsgstr "2"\n'],
  ['duplicate entries', '#~ msgid "a"\n#~ msgstr "1"\n\n#~ msgid "a"\n#~ msgstr "2"\n'],
  ['a.po:2: this line is not valid PO', 'msgid "a"\nmsgstr "1\n\n# A comment that the string swallows\n'],
])('an update that would lose text is refused: %s', (why, contents) => {
  expect(() => updated(contents, 'Word')).toThrow(why)
})

const KEPT = String.raw`# The license.
#
#   An indented line about C:\files.
#, fuzzy
msgid ""
msgstr ""
"Language-Team: Chinese (Simplified)\n"
"Language: zh_Hans\n"
"Content-Type: text/plain; charset=UTF-8\n"
"Plural-Forms: nplurals=2; plural=n != 1;\n"
"X-Note: one\n"
"X-Note: two\n"

# Keep the English title?
#, no-wrap
msgid "Title"
msgstr ""

#. For the translator
#: lesson.md:3
msgid "One node"
msgid_plural "Many nodes"
msgstr[0] "一个"
msgstr[1] "多个"

#, fuzzy, no-c-format
#| msgid "2023"
msgid "2024"
msgstr "二〇二三"

# A note on an obsolete entry.
#, fuzzy
#~| msgid "Left"
#~ msgctxt "prediction"
#~ msgid "Gone"
#~ msgstr "没了"
`

test('headers, comments, flags, plural forms, previous wordings and obsolete entries are kept', () => {
  expect(updated(KEPT, 'Title', 'One node', '2024')).toBe(KEPT)
  expect(updated(KEPT, 'One node', '2024')).toContain(
    '# Keep the English title?\n#, no-wrap\n#~ msgid "Title"',
  )
})

test('a reworded entry keeps its comments and flags, and shows the wording that was translated', () => {
  const before =
    '# Mine\n#, no-wrap\n#| msgid "Long gone"\nmsgid "The reply is lost"\nmsgstr "\\350\\266\\205\\\\a"\n'
  expect(updated(before, 'The reply is late')).toBe(
    `${header('UTF-8')}# Mine\n#, fuzzy, no-wrap\n#| msgid "The reply is lost"\nmsgid "The reply is late"\nmsgstr "超\\\\a"\n`,
  )
})
