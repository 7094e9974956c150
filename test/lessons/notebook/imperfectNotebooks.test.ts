/** Tests that a mistake in a notebook affects only its own block, and that every edit can be undone. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { newLessonRun } from '../../../cli/course/kernels/newSession.ts'
import { linearBlocks } from '../../../cli/lines/lesson/linear.ts'
import { printedPieces } from '../../../cli/lines/lesson/printedBlocks.ts'
import { ignoreError } from '../../../src/core/base/errors.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { embedderOf } from '../../../src/lessons/format/media/documentImages.ts'
import { LessonProblem } from '../../../src/lessons/format/parseLesson.ts'
import { cellRemarks } from '../../../src/lessons/notebook/cellRemarks.ts'
import { editNotebook } from '../../../src/lessons/notebook/editNotebook.ts'
import { parseNotebook } from '../../../src/lessons/notebook/parseNotebook.ts'
import { applyEdit, revertEdit } from '../../../src/lessons/notebook/reversibleEdits.ts'

const fence = (info, text) => `\`\`\`${info}\n${text}\n\`\`\`\n`
const parse = (source) => parseNotebook('notes.md', source)
const PNG = `data:image/png;base64,${btoa(`\x89PNG${'x'.repeat(15_000)}`)}`

/** Each makes a block around a word that occurs nowhere else. */
const SOUND = [
  (word) => `A paragraph with ${word}.\n`,
  (word) => `## Section ${word}\n`,
  (word) => `- item ${word}\n`,
  (word) => fence('scenario id=same', `cluster raft-log ${word}`),
  (word) => fence('Scenario', `cluster raft-log ${word}`),
  (word) => fence('scenario id=cell-1', `cluster raft-log ${word}`),
  (word) => fence('typescript id=same', `'${word}'`),
  (word) => fence('js id=other', `'${word}'`),
  (word) => fence('predict', `Is it ${word}?\n- [x] a :: b\n- [ ] c :: d`),
  (word) => `![${word}](${PNG})\n`,
]
const MALFORMED = [
  (word) => fence('scenario stray', `cluster raft-log ${word}`),
  (word) => fence('predict', word),
  (word) => fence('challenge property=AC1 steps=1', `${word}\n----\ncluster zab`),
  (word) => fence('claim id=C verdict=opinion numbers=missing', word),
  (word) => fence('flow id=f', `${word} -> ->`),
  (word) => `<!-- solution: ${word} -->\n`,
  (word) => `${word} ${'long '.repeat(2100)}\n`,
  (word) => `${'> '.repeat(60)}${word}\n`,
  (word) => fence('scenario', `cluster raft-log ${word}\n${'x'.repeat(10_001)}`),
  (word) => `<<<<<<< HEAD\nours\n=======\n${word}\n>>>>>>> other\n`,
]

function documents(kinds) {
  return fc.array(fc.constantFrom(...kinds), { maxLength: 8 }).map((makers) => {
    const chunks = makers.map((make, i) => make(`word${i}x`))
    const lineOf = (i) =>
      `# Title\n\n${chunks
        .slice(0, i)
        .map((one) => `${one}\n`)
        .join('')}`.split('\n').length
    const blocks = makers.map((make, i) => ({
      word: `word${i}x`,
      from: lineOf(i),
      to: lineOf(i + 1),
      isSound: SOUND.includes(make),
    }))
    return { source: `# Title\n\n${chunks.join('\n')}`, blocks }
  })
}

test('every paragraph and cell is shown, or replaced by an error that names its line', () => {
  fc.assert(
    fc.property(documents([...SOUND, ...MALFORMED]), ({ source, blocks }) => {
      const notebook = parse(source)
      const page = linearBlocks(newLessonRun(notebook), 200, printedPieces(notebook), false)
        .flatMap(({ render }) => render().map(lineText))
        .join('\n')
      const named = Array.from(page.matchAll(/Line (\d+): /g), ([, line]) => Number(line))
      for (const { word, from, to, isSound } of blocks) {
        const hasError = named.some((line) => from <= line && line < to)
        expect(page.includes(word) || hasError || source.includes(`solution: ${word}`), word).toBe(true)
        if (isSound) expect(hasError, word).toBe(false)
      }
    }),
    { numRuns: 60 },
  )
})

test('any sequence of edits can be undone to the original bytes, and redone', () => {
  const text = fc.constantFrom('new', '- item', '## Head', 'two\n\nparagraphs', '```\nopen')
  const choice = fc.tuple(fc.nat(5), fc.nat(), text)
  const endings = fc.constantFrom(
    (s) => s,
    (s) => s.trimEnd(),
    (s) => `\ufeff${s.replaceAll('\n', '\r\n')}`,
  )
  const kinds = [...SOUND.slice(0, -1), ...MALFORMED.slice(0, 6)]
  fc.assert(
    fc.property(
      documents(kinds),
      endings,
      fc.array(choice, { maxLength: 8 }),
      (document, written, choices) => {
        const versions = [written(document.source)]
        const done = []
        for (const [kind, n, text] of choices) {
          const { blocks } = parse(versions.at(-1))
          const block = blocks[n % blocks.length]
          const edit = [
            { kind: 'insert', below: block, added: { kind: 'text', text } },
            { kind: 'insert', below: block, added: { kind: 'scenario', text } },
            { kind: 'replace', block, text },
            { kind: 'remove', block },
            { kind: 'move', block, by: 1 },
            { kind: 'move', block, by: -1 },
          ][kind]
          const applied = ignoreError(LessonProblem, () => applyEdit('notes.md', versions.at(-1), edit))
          if (applied === null) continue
          done.push(applied)
          versions.push(applied.source)
        }
        const revertAll = (source, edits) =>
          edits.toReversed().map((one) => {
            const reverted = revertEdit('notes.md', source, one)
            source = reverted.source
            return reverted
          })
        const undone = revertAll(versions.at(-1), done)
        expect(undone.map(({ source }) => source)).toEqual(versions.slice(0, -1).reverse())
        expect(revertAll(versions[0], undone).map(({ source }) => source)).toEqual(versions.slice(1))
      },
    ),
    { numRuns: 60 },
  )
})

test('a move keeps texts apart, and its undo keeps an outside edit', () => {
  const source = `# T\n\nOne\n${fence('scenario', 'cluster zab')}Two\n`
  const moved = applyEdit('notes.md', source, { kind: 'move', block: parse(source).blocks[2], by: 1 })
  expect(moved.notebook.blocks.map(({ text }) => text)).toEqual(['T', 'One', 'Two', 'cluster zab'])
  expect(moved.block.text).toBe('cluster zab')
  const undone = revertEdit('notes.md', moved.source.replace('One', 'Theirs'), moved)
  expect(undone.notebook.blocks.map(({ text }) => text)).toEqual(['T', 'Theirs', 'cluster zab', 'Two'])
})

test('two branches that each add the same command give it different ids', () => {
  const source = '# T\n\n## A\n\n## B\n'
  const added = { kind: 'scenario', text: 'cluster zab' }
  const ids = parse(source).blocks.map(
    (below) => editNotebook('notes.md', source, { kind: 'insert', below, added }).block.id,
  )
  expect(new Set(ids).size).toBe(3)
})

test('an edit of a cell with a repeated id changes that cell', () => {
  const source = fence('ts id=a', '1') + fence('ts id=a', '2')
  const edit = { kind: 'replace', block: parse(source).blocks[2], text: '3' }
  expect(editNotebook('notes.md', `Above\n\n${source}`, edit).source).toBe(
    `Above\n\n${source.replace('2', '3')}`,
  )
})

test('a cell that continues a malformed one fails, instead of continuing an earlier cluster', () => {
  const run = newLessonRun(
    parse(
      fence('scenario', 'cluster zab') +
        fence('scenario stray', 'cluster raft-log') +
        fence('scenario', 'run'),
    ),
  )
  run.runAll()
  expect(run.cells.map(({ status }) => status)).toEqual(['done', 'failed', 'failed'])
})

test('a merge conflict that closes a fence twice is named, hides no later cell, and blocks edits', () => {
  const source = `\`\`\`scenario\ncluster zab\n<<<<<<< HEAD\nrun\n\`\`\`\n=======\nstep\n\`\`\`\n>>>>>>> other\n\n${fence('scenario id=later', 'cluster zab')}`
  const notebook = parse(source)
  expect(notebook.notebook.problems).toEqual([
    { line: 3, kind: 'conflict', reason: expect.stringContaining('merge conflict') },
  ])
  expect(newLessonRun(notebook).run('later').status).toBe('done')
  expect(() => editNotebook('notes.md', source, { kind: 'remove', block: notebook.blocks[2] })).toThrow(
    'notes.md:3: resolve',
  )
  expect(parse(fence('text', '<<<<<<< HEAD\na\n=======\nb\n>>>>>>> other')).notebook.problems).toEqual([])
})

test('a pasted screenshot of a megabyte is embedded', () => {
  const image = `data:image/png;base64,${btoa(`\x89PNG${'x'.repeat(1e6)}`)}`
  const notebook = parse(`![shot](${image})\n`)
  expect(embedderOf(notebook)(/\((.*)\)/.exec(notebook.parts[0].markdown)[1])).toBe(image)
})

test('one note names the blocks that look like cells, and a lesson of other languages gets none', () => {
  const source = `> ${fence('scenario', 'run').trimEnd().replaceAll('\n', '\n> ')}\n\n${fence('TS id=a', '1')}${fence('js id=b', '1')}${fence('ts', '1')}`
  expect(cellsOf(parse(source)).map(({ id }) => id)).toEqual(['a'])
  expect(parse(source).notebook.skipped.hasCell).toBe(true)
  expect(parse(fence('ts', '1')).notebook.skipped.hasCell).toBe(false)
  expect(parse(source).notebook.skipped.text).toMatch(
    /^3 blocks.*line 1 is inside.*line 8 is marked as JavaScript.*line 11 has no id/,
  )
  expect(parse(fence('js', '1') + fence('text id=a', '1')).notebook.skipped).toBeNull()
})

test('a cell says which one it continues, and why its switch is missing', () => {
  const notebook = parse(
    fence('scenario', '# Controls: seed=1|2\ncluster raft-log n1 preVote=true') +
      fence('ts id=a', '1') +
      fence('scenario', 'run'),
  )
  expect(cellsOf(notebook).map((cell) => cellRemarks(notebook, cell).map(({ text }) => text))).toEqual([
    [expect.stringContaining('the cell has no word seed=')],
    [],
    ['continues Figure 1 · raft-log preVote=true'],
  ])
})

test('a short run folds its heartbeats, so that its election stays in view', () => {
  const { figure } = newLessonRun(parse(fence('scenario id=a', 'cluster raft-election\nrun 500ms'))).run('a')
  expect(figure.spaceTime).toBeUndefined()
})
