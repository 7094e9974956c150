/**
 * The notebook in a real terminal: external editors, changes to the lesson file, concurrent programs, and
 * termination.
 */
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { KEYS, type Start, Terminal } from './terminal.ts'

const ROOT = fileURLToPath(new URL('../../', import.meta.url))
const CTRL_R = '\u0012'

const LESSON = `---
title: Two-phase commit
unit: Atomic commit
minutes: 25
sources: []
---

Both or neither.

\`\`\`scenario id=blocked
cluster two-phase-commit tm rm1 rm2
request client tm begin tx=t1
deliver all
\`\`\`

The end.
`

const open: Terminal[] = []
let course: string
let workspace: string
const file = () => join(course, 'lessons', '09-two-phase-commit.md')

/** Creates an installed copy of the program that has a single lesson. */
beforeAll(() => {
  course = realpathSync(mkdtempSync(join(tmpdir(), 'splitbrain-')))
  for (const name of ['.build', 'cli', 'package.json'])
    cpSync(join(ROOT, name), join(course, name), { recursive: true })
  symlinkSync(join(ROOT, 'node_modules'), join(course, 'node_modules'))
  mkdirSync(join(course, 'lessons'))
  writeFileSync(join(course, 'lessons', 'glossary.yaml'), '[]\n')
  mkdirSync(join(course, 'exercises'))
})

afterAll(() => rmSync(course, { recursive: true, force: true }))

afterEach(() => {
  for (const t of open.splice(0)) t.close()
  rmSync(workspace, { recursive: true, force: true })
})

function begin(): void {
  workspace = mkdtempSync(join(tmpdir(), 'splitbrain-'))
  writeFileSync(file(), LESSON)
}

async function visit(start: Partial<Start> = {}): Promise<Terminal> {
  const t = new Terminal({
    columns: 80,
    rows: 24,
    words: ['learn', '09'],
    workspace,
    program: join(course, 'cli', 'splitbrain.cjs'),
    ...start,
  })
  open.push(t)
  await t.sees('? more')
  return t
}

async function closeEditor(terminal: Terminal): Promise<void> {
  terminal.type(KEYS.esc)
  await terminal.sees('? more')
}

test.each([
  [80, 24],
  [120, 40],
  [40, 20],
])(
  'at %i by %i, an added cell runs and is restored after the program is terminated',
  async (columns, rows) => {
    begin()
    const t = await visit({ columns, rows })
    t.type('o')
    await t.sees('Esc finish')
    t.type('crash tm\rshow state')
    await t.sees('show state')
    t.type(CTRL_R)
    await t.sees(/tm +power +down/)
    await closeEditor(t)
    t.type('ocrash rm1')
    await t.sees('crash rm1')
    t.signal('SIGTERM')
    expect(await t.ended()).toBe(143)
    expect(t.written).toContain('\u001b[?1049l')
    const again = await visit({ columns, rows, words: [] })
    again.type(KEYS.home)
    await again.sees('Both or neither.')
    again.type(KEYS.end)
    await again.sees(/Your cell[\s\S]*crash rm1/)
  },
)

test('a TypeScript cell sees the state above it, marks an error with a caret, and is restored later', async () => {
  begin()
  const t = await visit()
  t.type('O')
  await t.sees('Esc finish')
  t.type('const up = Object.keys(nodes)\rup.length')
  t.type(CTRL_R)
  await t.sees(/Your cell[\s\S]*┃ {3}3\n/)
  t.type('\r1 + missing')
  t.type(CTRL_R)
  await t.sees(/┃ {3}1 \+ missing\n┃ {7}\^ missing is not defined/)
  await closeEditor(t)
  t.type('q')
  await t.sees('q quit')
  t.type(KEYS.enter)
  await t.sees('missing is not defined')
})

test('$EDITOR takes over the terminal, and its text is saved to the cell', async () => {
  begin()
  const editor = join(workspace, 'editor.sh')
  writeFileSync(editor, '#!/bin/sh\nprintf "EDITING %s" "$1"; read line; echo "$line" >> "$1"\n', {
    mode: 0o755,
  })
  const t = await visit({ env: { EDITOR: editor } })
  t.type('v')
  await t.sees('EDITING')
  expect(t.text()).not.toContain('Both or neither.')
  t.type('crash rm1\n')
  await t.sees(/changed by you[\s\S]*> crash rm1/)
  t.type('q')
  await t.sees('q quit')
  t.type('q')
  expect(await t.ended()).toBe(0)
})

test('a change to the lesson file is shown immediately, and a parse error is shown with its line until fixed', async () => {
  begin()
  const t = await visit({ rows: 50 })
  t.type(KEYS.enter)
  await t.sees('←→ step')
  writeFileSync(file(), LESSON.replace('deliver all', 'deliver all\nshow state').replace('The end.', 'Fin.'))
  await t.sees('Fin.')
  await t.sees('out of date')
  writeFileSync(file(), LESSON.replace('scenario id=blocked', 'scenario blocked'))
  await t.sees('09-two-phase-commit.md:10: expected name=value')
  expect(t.text()).toContain('Fin.')
  writeFileSync(file(), LESSON)
  await t.sees(/Figure 9\.1.*The end\./s)
  expect(t.text()).not.toContain('expected name=value')
})

test('two programs in the same lesson lose nothing', async () => {
  begin()
  const a = await visit()
  const b = await visit()
  for (const [t, name] of [
    [a, 'rm1'],
    [b, 'rm2'],
  ] as const) {
    t.type(`ocrash ${name}`)
    await t.sees(`crash ${name}`)
  }
  a.type(CTRL_R)
  b.type(CTRL_R)
  // The other program's cell may now be above this one, in which case this output is marked as outdated.
  for (const t of [a, b]) {
    await t.sees('Your cell')
    await closeEditor(t)
  }
  a.type('q')
  b.type('q')
  const kept = readFileSync(join(workspace, 'notebooks', 'two-phase-commit.json'), 'utf8')
  const { scratch } = JSON.parse(kept) as { scratch: { id: string; text: string }[] }
  expect(scratch.map(({ text }) => text).sort()).toEqual(['crash rm1', 'crash rm2'])
  expect(new Set(scratch.map(({ id }) => id)).size).toBe(2)
})
