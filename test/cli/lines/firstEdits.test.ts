/** Tests the first steps of editing a protocol: the suggestions, and the choice of editor. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { fallbackEditor } from '../../../cli/course/editor.ts'
import { protocols } from '../../../src/core/protocols/index.ts'
import type { NamedCode } from '../../../src/lessons/code/codeIndex.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { firstEdits, placeToEdit } from '../../../src/lessons/run/firstEdits.ts'

const lesson = parseLesson(
  '01-first.md',
  '---\ntitle: First\nunit: Tools\n---\n\n```scenario id=own\ncluster paxos rule.chooseValue=own\n```\n',
)

test('three different rules are suggested, starting with one that the lesson breaks', () => {
  const rules = Object.keys(protocols.find(({ name }) => name === 'paxos')!.rules)
  const index = rules.map((rule) => ({ name: `rule.${rule}`, kind: 'rule' }) as NamedCode)
  const names = firstEdits('paxos', lesson, index).map(({ name }) => name)
  expect(names[0]).toBe('rule.chooseValue')
  expect(new Set(names).size).toBe(3)
})

test('a rule is edited where a handler applies it', () => {
  const at = (name: string, first: number, ...text: string[]) =>
    ({ name, code: { file: 'a.ts', first, text } }) as unknown as NamedCode
  const index = [
    at('rm.on.prepare', 10, 'prepare(ctx) {', '  rule.force(ctx)', '}'),
    at('rule.force', 30, 'force: sync'),
  ]
  expect(placeToEdit('rule.force', index).line).toBe(11)
  expect(placeToEdit('rule.force', index.slice(1)).line).toBe(30)
})

test('a protocol without faulty variants gets handlers', () => {
  const index = ['general.start', 'general.on.attack'].map((name) => ({ name, kind: 'handler' }) as NamedCode)
  expect(firstEdits('two-generals', lesson, index)).toMatchObject([{ name: 'general.on.attack' }])
})

test('an installed editor is used only in a terminal, and only if $EDITOR is not set at all', () => {
  const PATH = mkdtempSync(join(tmpdir(), 'splitbrain-'))
  onTestFinished(() => rmSync(PATH, { recursive: true }))
  expect(fallbackEditor({ PATH }, true)).toBeNull()
  writeFileSync(join(PATH, 'vi'), '')
  expect(fallbackEditor({ PATH }, true)).toBe('vi')
  expect(fallbackEditor({ PATH }, false)).toBeNull()
  expect(fallbackEditor({ PATH, EDITOR: '' }, true)).toBeNull()
})
