/** Tests how a notebook's Markdown is read, changed and run. */

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { newLessonRun, newSession } from '../../../cli/course/kernels/newSession.ts'
import { figureNumbers } from '../../../src/lessons/format/figure/figureNumbers.ts'
import { cellsOf, chainTo, isRun } from '../../../src/lessons/format/lesson.ts'
import { editNotebook, type NotebookEdit } from '../../../src/lessons/notebook/editNotebook.ts'
import { parseNotebook, type SourceBlock } from '../../../src/lessons/notebook/parseNotebook.ts'

const cell = (id: string, text: string): string => `\`\`\`scenario id=${id}\n${text}\n\`\`\`\n`
const parse = (source: string) => parseNotebook('notes.md', source)
const apply = (source: string, change: NotebookEdit) => editNotebook('notes.md', source, change)
const SOURCE = `# Why\n\nFirst  \n\ttabbed\n\n${cell('a', 'cluster raft-log\nrun 1ms\n----\nold')}\nLast`
const [title, first, scenario] = parse(SOURCE).blocks

test.each([
  ['', 'notes'],
  ['# Mine\n', 'Mine'],
  ['Mine\n====\ntext', 'Mine'],
  ['text\n\n## Later', 'Later'],
  ['---\ntitle: Front\ntags: [a]\n---\ntext', 'Front'],
  ['---\n\nnot: [yaml\n\n---\n', 'notes'],
  ['```ts twoslash\nlet a\n```', 'notes'],
])('%j opens with the title %s', (source, expected) => {
  expect(parse(source).title).toBe(expected)
  expect(cellsOf(parse(source))).toEqual([])
})

describe.each([
  ['LF', SOURCE],
  ['CRLF and a byte order mark', `\ufeff${SOURCE.replaceAll('\n', '\r\n')}`],
  ['mixed endings', SOURCE.replace('log\n', 'log\r\n').replace('First  \n', 'First  \r')],
])('with %s', (_, source) => {
  test('an edit changes only its own bytes', () => {
    const replaced = (block: SourceBlock, from: string, to: string) =>
      apply(source, { kind: 'replace', block, text: block.text.replace(from, to) }).source
    expect(replaced(scenario, '1ms', '2ms')).toBe(source.replace('1ms', '2ms'))
    expect(replaced(first, 'tabbed', '语')).toBe(source.replace('tabbed', '语'))
    expect(replaced(title, 'Why', 'How')).toBe(source.replace('Why', 'How'))
  })

  test('removing a new cell restores the file', () => {
    for (const below of parse(source).blocks) {
      const added = apply(source, { kind: 'insert', below, added: { kind: 'ts', text: 'now' } })
      expect(apply(added.source, { kind: 'remove', block: added.block }).source).toBe(source)
    }
  })
})

test('in any document, the blocks hold every line once, and a new cell leaves the others alone', () => {
  const chunk = fc.constantFrom(
    '\n',
    'text\n',
    '## Head\n',
    '> quote\n',
    '- item \n',
    '    code\n',
    '[a]: b\n',
    '|a|\n|-|\n',
    '<!-- c -->\n',
    '```scenario\nrun\n```\n',
    '~~~text\n```\n~~~\n',
  )
  const filled = (lines: string[]) => lines.filter((line) => line.trim() !== '')
  fc.assert(
    fc.property(fc.array(chunk), fc.nat(), (chunks, n) => {
      const source = chunks.join('')
      const [{ blocks }, lines] = [parse(source), source.split('\n')]
      expect(filled(blocks.flatMap(({ from, to }) => lines.slice(from, to)))).toEqual(filled(lines))
      const { notebook, block } = apply(source, {
        kind: 'insert',
        below: blocks[n % blocks.length],
        added: { kind: 'ts', text: 'now' },
      })
      expect(notebook.blocks.toSpliced(block.index, 1).map(({ text }) => text)).toEqual(
        blocks.map(({ text }) => text),
      )
    }),
    { numRuns: 300 },
  )
})

describe('after an outside edit', () => {
  test('of another block, both changes apply', () => {
    const outside = SOURCE.replace('First', `${cell('b', 'cluster zab')}\nFirst`)
    expect(apply(outside, { kind: 'replace', block: first, text: 'Mine' })).toMatchObject({
      isConflict: false,
      source: outside.replace(first.text, 'Mine'),
    })
  })

  test('of the same block, both versions stay, and a removal is refused', () => {
    const outside = SOURCE.replace('First', 'Theirs')
    expect(apply(outside, { kind: 'replace', block: first, text: 'Mine' }).source).toBe(
      outside.replace('tabbed', 'tabbed\n\n\nMine'),
    )
    expect(apply(outside, { kind: 'remove', block: first })).toMatchObject({
      isConflict: true,
      source: outside,
    })
  })

  test('that removed the block, the text goes to the end', () => {
    const { source, block } = apply('# Why\n', { kind: 'replace', block: scenario, text: 'run' })
    expect(source).toBe(`# Why\n\n${cell(block.id, 'run')}`)
  })
})

test.each(['```js\nopen', '~~~'])(
  'the text %j is refused, because it would swallow the cells below',
  (text) => {
    expect(() => apply(SOURCE, { kind: 'replace', block: first, text })).toThrow("isn't closed")
  },
)

test('a cell that loads a run depends on the cell that saves it, and on nothing else', () => {
  const text = (ms: number) =>
    cell('saves', `cluster two-phase-commit\nrequest client tm begin tx=t1\nrun ${ms}ms\nsave s`) +
    cell('broken', 'cluster nonsense') +
    cell('loads', 'cluster raft-log\nload s')
  const notebook = newLessonRun(parse(text(2)))
  const loaded = notebook.run('loads')
  expect(notebook.session.current.moments).toHaveLength(4)
  const saved = {
    ...loaded,
    id: 'loads',
    source: loaded.cell.source,
    above: notebook.aboveOf(loaded.cell),
    answer: null,
    goal: null,
    typed: [],
  }
  notebook.revise(parse(text(50)), [saved])
  expect(notebook.cells[2].older).not.toBeNull()
  notebook.run('loads')
  expect(notebook.session.current.moments).toHaveLength(10)

  notebook.revise(
    parse(text(50).replace('save s', '') + cell('replays', `replay ${notebook.session.token()}`)),
    [],
  )
  expect(notebook.run('loads').status).toBe('failed')
  expect(notebook.run('replays').status).toBe('done')
})

test('texts that are added separately stay separate, whatever is added or removed between them', () => {
  const text = fc.constantFrom(
    'a',
    'a\n\nb',
    '- item',
    '1. item',
    '> quote',
    '### Head',
    '|a|\n|-|',
    '~~~\n\n\n\nx\n~~~',
    'now',
    null,
  )
  fc.assert(
    fc.property(fc.array(fc.tuple(text, fc.nat())), (edits) => {
      let source = '# Why\n'
      const expected = ['Why']
      for (const [text, n] of edits) {
        const block = parse(source).blocks[n % expected.length]
        if (text !== null) {
          source = apply(source, {
            kind: 'insert',
            below: block,
            added: { kind: text === 'now' ? 'ts' : 'text', text },
          }).source
          expected.splice(block.index + 1, 0, text)
        } else if (block.index > 0) {
          source = apply(source, { kind: 'remove', block }).source
          expected.splice(block.index, 1)
        }
        expect(parse(source).blocks.map(({ text }) => text)).toEqual(expected)
      }
    }),
  )
})

const code = (id: string, text: string): string => cell(id, text).replace('scenario', 'ts')

test.each([
  ['const ci = now', 'abcd'],
  ['const { a = 1,\n n1: ci } = nodes', 'abcd'],
  ['let a = 1, ci = 2', 'abcd'],
  ['function ci() {}', 'abcd'],
  ['const other = now', 'cd'],
])('after %j, a cell that uses ci in a later cluster runs the cells %s', (declaration, ids) => {
  const lesson = parse(
    cell('a', 'cluster zab') + code('b', declaration) + cell('c', 'cluster zab') + code('d', 'const x = ci'),
  )
  expect(chainTo(lesson, cellsOf(lesson).filter(isRun)[3]).map(({ id }) => id)).toEqual([...ids])
})

test('all cells are numbered alike', () => {
  const source =
    cell('a', 'cluster zab') + cell('b', 'show code') + code('c', 'const x = 1') + code('d', 'table(wire)')
  expect([...figureNumbers(parse(source)).keys()]).toEqual(['a', 'b', 'c', 'd'])
})

test("run until offers a client's reply, and stops at it", () => {
  const session = newSession()
  for (const line of ['cluster raft-reads', 'run', 'request ann leader write key=x value=1'])
    session.execute(line)
  expect(session.complete('run until ')).toEqual(
    expect.arrayContaining(['reply=write_ok', 'commit', 'elected']),
  )
  expect(session.execute('run until write_ok').warnings).toBeUndefined()
  expect(session.current.moments.at(-1)?.envelope).toMatchObject({ to: 'ann', body: { type: 'write_ok' } })
})
