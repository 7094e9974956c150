/** Tests which prose a lesson's slides keep, and that a question shares its slide with the formula that it needs. */
import { expect, test } from 'vitest'
import { slideLayout } from '../../../cli/lines/lesson/slideLayout.ts'
import { resultBlocks } from '../../../cli/lines/lesson/slideParts.ts'
import { type Slide, slidesOf } from '../../../cli/lines/lesson/slides.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { originalLesson } from '../../../src/lessons/format/course/course.ts'
import { readGlossary } from '../../../src/lessons/format/glossary.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'

const QUESTION = '~~~predict id=q\nIs the lease of `n1` valid?\n- [x] Yes :: It is.\n- [ ] No :: It is.\n~~~'

function slidesFrom(...blocks: string[]): readonly Slide[] {
  const text = ['## Topic', 'An opening.', ...blocks, QUESTION].join('\n\n')
  return slidesOf(parseLesson('01-small.md', `---\ntitle: T\nunit: U\n---\n\n${text}\n`))
}

function keptTexts(...blocks: string[]): string[] {
  return slidesFrom(...blocks).flatMap((slide) => (slide.kind === 'text' ? slide.markdown : []))
}

function draw(slide: Slide, height = 20): string {
  return slideLayout(slide, null, { width: 80, height }).linesAt(0).map(lineText).join('\n')
}

test.each([
  ['a bold term', 'A **quorum** is a majority.'],
  ['a term in italics that a question uses', 'A *lease* expires.'],
  ['a name in code that a question uses', 'We call it `n1`.'],
  ['code, with its introduction', 'It runs this.\n\n```sql\nSELECT 1\n```'],
  ['a displayed formula', 'It takes:\n\n$$\nn + 1\n$$'],
  ['a formula in a sentence', 'It takes $n + 1$ nodes.'],
  ['a table, with its introduction', 'They differ:\n\n| a | b |\n|---|---|\n| 1 | 2 |'],
  ['a definition with its list and subheading', '### Rules\n\nIt is **safe** if:\n\n- one\n- two'],
])('a slide keeps %s', (_, text) => {
  expect(keptTexts('<!-- a note -->', text, 'Narrated.')).toEqual(['An opening.', text])
})

test('a definition brings the one paragraph above it, but a table does not', () => {
  const [definition, table] = ['That is a **quorum**.', '| a |\n|---|\n| 1 |']
  const texts = keptTexts('Narrated.', 'Most must agree.', definition, 'Also narrated.', table)
  expect(texts).toEqual(['An opening.', 'Most must agree.', definition, table])
})

test('a task for the reader stays off the slides', () => {
  expect(keptTexts('**Try it.** Edit the file.', 'A **lock**.')).toEqual(['An opening.', 'A **lock**.'])
})

test('the glossary defines a term of a question once, unless a slide already has', () => {
  const glossary = [{ term: 'lease', chinese: '', says: 'A lock that expires.', lessons: [] }]
  const countDefinitions = (opening: string): number => {
    const text = [opening, QUESTION, QUESTION.replace('id=q', 'id=r')].join('\n\n')
    const slides = slidesOf(parseLesson('01-small.md', `---\ntitle: T\nunit: U\n---\n\n${text}\n`), glossary)
    return slides.filter((slide) => draw(slide).includes('lease: A lock that expires.')).length
  }
  expect(countDefinitions('Take a lease.')).toBe(1)
  expect(countDefinitions('Take a **lease**.')).toBe(0)
})

test.each([
  ['09-two-phase-commit.md', ['three-phase commit:', 'two-phase locking:', 'saga:', 'TCC:']],
  ['35-caching.md', ['TTL:', 'transactional outbox:', '*binlog*']],
  ['42-spanner.md', ['*GPS receivers*', 'Percolator:']],
])('the slides of %s define what its questions use', { tags: 'full' }, (file, terms) => {
  const slides = slidesOf(originalLesson({ file }), readGlossary())
  const texts = slides.flatMap((slide) => (slide.kind === 'text' ? slide.markdown : [])).join('\n')
  expect(terms.filter((term) => !texts.includes(term))).toEqual([])
})

test("a challenge explains its commands, and its solution's only once that is shown", {
  tags: 'full',
}, () => {
  const findChallenge = (file: string) =>
    slidesOf(originalLesson({ file }))
      .filter((one) => one.kind === 'cell')
      .find(({ cell }) => cell.kind === 'challenge')!
  expect(draw(findChallenge('41-broadcast.md'))).toMatch(/network +Messages may arrive in any order/)
  const slide = findChallenge('42-spanner.md')
  expect(draw(slide)).toMatch(/rule\.promise +Replaces/)
  expect(draw(slide, 40)).not.toContain('Delivers one message')
  const solution = resultBlocks({ cell: slide.cell } as CellState, 78, 40).flatMap(({ lines }) => lines)
  expect(solution.map(lineText).join('\n')).toMatch(/deliver +Delivers one message/)
})

test('emphasis, and a later mention of a name, are left to the speaker', () => {
  const texts = keptTexts('We call it `n1`.', 'Then `n1` waits.', 'It *never* ends.')
  expect(texts).toEqual(['An opening.', 'We call it `n1`.'])
})

test('a question repeats the code above it only within its section, and only if both fit', () => {
  const code = '```text\nx = 1\n```'
  expect(draw(slidesFrom(code).at(-1)!)).toMatch(/x = 1.*valid\?/s)
  expect(draw(slidesFrom(code, '## Next').at(-1)!)).not.toContain('x = 1')
  expect(draw(slidesFrom(code).at(-1)!, 4)).toMatch(/^ *Is the lease/)
})

test("Spanner's slides define TrueTime, and ask for an offset below its formula", { tags: 'full' }, () => {
  const slides = slidesOf(originalLesson({ file: '42-spanner.md' }))
  const question = slides.find((slide) => slide.kind === 'cell' && slide.cell.id === 'offset-by-hand')!
  expect(draw(question)).toMatch(/offset = \(\(T2 - T1\).*26 ± 4 ms/s)
  const [, definition] = slides.filter(({ section }) => section === 'TrueTime')
  expect(draw(definition!)).toMatch(/earliest.*latest.*ε/s)
})
