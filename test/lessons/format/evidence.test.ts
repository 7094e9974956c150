/** A lesson's evidence, folded setups, and the key points of its questions. */
import { expect, test } from 'vitest'
import { piecesOf } from '../../../cli/lines/lesson/pieces.ts'
import { findSection } from '../../../cli/lines/lesson/sectionStart.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { changedFiles } from '../../../src/lessons/format/lessonSource.ts'
import { modelAnswer } from '../../../src/lessons/format/modelAnswer.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { setupOf, shownCommands } from '../../../src/lessons/format/setup.ts'
import { citedEvidence, joinSource } from '../../../src/lessons/format/structure/evidence.ts'
import { lessonEntries } from '../../../src/lessons/search/entries.ts'

const FILE = '41-tickets.md'
const cell = (info, text) => `\`\`\`${info}\n${text}\n\`\`\`\n\n`
const TEXT = [
  '---\ntitle: Tickets\nunit: Tools\n---\n\n## Retries\n\n',
  cell(
    'scenario id=paid',
    '# Setup: Ann has paid.\ncluster deposit shop bank\n# once\nrequest ann shop pay id=o1\n\nrun 1s',
  ),
  cell('claim id=T-1 verdict=opinion numbers=paid,slow', 'Retries are cheap.'),
  cell(
    'question id=why',
    'Why *retry*?\n----\nReplies get lost.\n\nKey points:\n- A timeout is\n  ambiguous.\n- Deduplicate.\n\nFollow-up: How often?\n\nWith backoff.',
  ),
].join('')
const EVIDENCE = `# Further evidence\n\nA zebra.\n\n${cell('scenario id=slow', 'cluster deposit shop bank')}`
const lesson = parseLesson(FILE, joinSource(TEXT, EVIDENCE))
const [paid, claim, question] = cellsOf(lesson)

test('a claim cites a run of the evidence, which is folded after the end of the lesson', () => {
  expect(citedEvidence(lesson, claim)).toBe('slow')
  expect(piecesOf(lesson).slice(-4)).toMatchObject([
    { kind: 'end' },
    { kind: 'fold', title: 'Further evidence' },
    { kind: 'prose' },
    { id: 'slow', fold: '#fold-1' },
  ])
})

test('an error in the evidence is reported at its own file and line', () => {
  const broken = joinSource(TEXT, `${EVIDENCE}${cell('scenario', 'run 1s')}`)
  expect(() => parseLesson(FILE, broken)).toThrow('evidence/41-tickets.md:9: a cell of evidence needs an id')
})

test('an update rewrites only the file that changed, and keeps its line endings', () => {
  const windows = EVIDENCE.replaceAll('\n', '\r\n')
  expect(changedFiles(FILE, joinSource(TEXT, windows), joinSource(TEXT, `${EVIDENCE}More.\n`))).toEqual([
    { file: `evidence/${FILE}`, text: `${windows}More.\r\n` },
  ])
})

test('search leaves out the evidence, and lists a question under its own title', () => {
  const entries = lessonEntries(lesson)
  expect(JSON.stringify(entries)).not.toContain('zebra')
  expect(entries.at(-1)).toMatchObject({
    section: 'Why retry?',
    paragraphs: ['Replies get lost.', 'How often? With backoff.'],
  })
  expect(findSection(lesson, 'Why retry?').piece.id).toBe('why')
})

test('a setup ends at the first blank line', () => {
  expect(setupOf(paid)).toMatchObject({ says: 'Ann has paid.', length: 2 })
  expect(shownCommands(paid).map(({ text }) => text)).toEqual(['run 1s'])
  expect(setupOf({ kind: 'ts', source: '// Setup: Plots it.\nplot()' })).toMatchObject({
    length: 1,
    rest: '',
  })
  expect(setupOf({ kind: 'scenario', source: '# A comment\nrun 1s' })).toBeNull()
})

test('a question has key points and a follow-up', () => {
  expect(question).toMatchObject({
    answer: 'Replies get lost.',
    keyPoints: ['A timeout is ambiguous.', 'Deduplicate.'],
    followUp: { question: 'How often?', answer: 'With backoff.' },
  })
  expect(modelAnswer(question)).toMatch(
    /- Deduplicate\.\n\n\*\*Follow-up:\*\* How often\?\n\nWith backoff\.$/,
  )
})
