/** Tests how the working of a built-in problem reaches learners, and what `audit` says about a family's settings. */
// @module-tag full
// isolated: it changes the current course
import { expect, test } from 'vitest'
import { predictLines, printedAnswerLines } from '../../../cli/lines/lesson/predictCell.ts'
import { answerLines } from '../../../cli/lines/review/flashcardLines.ts'
import { type Line, lineText } from '../../../src/core/base/views/view.ts'
import { everyVersion, flashcardsOf } from '../../../src/learner/review/flashcards.ts'
import { originalLesson } from '../../../src/lessons/format/course/course.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { parseVersions } from '../../../src/lessons/format/problem/versionsFile.ts'
import {
  answerKey,
  exportHtml,
  exportMarkdown,
  exportMoodle,
  sheetOf,
  withoutAnswers,
} from '../../../src/teaching/export/index.ts'
import { readText } from '../../house/source.ts'
import { audit, RECORDED, SOURCE, versionsIn } from './sampleProblem.ts'

const PAXOS = originalLesson({ file: '20-paxos.md' })
const PROBLEMS = { ...PAXOS, parts: PAXOS.parts.filter((part) => part.cell?.generated) }
const [FIRST, SECOND] = cellsOf(PROBLEMS)
const [FLASHCARD] = flashcardsOf([PROBLEMS])
const [ONLY_A, ONLY_D, BOTH, NEITHER] = [0, 1, 2, 3]

const ABOUT_A = 'every acceptor that voted for it (a2) later voted for another value'
const ABOUT_D = 'a1, a3 and a5 have never voted'
const MISTAKE = 'That would be right if p4 had to pick a value'
const RULE = 'Any three acceptors may be'

const textOf = (lines: readonly Line[]): string => lines.map(lineText).join(' ').replace(/ +/g, ' ')

/** Lists the parts of the feedback in a text, in their order, each as often as it occurs. */
function partsIn(text: string): string[] {
  const patterns = [ABOUT_A, ABOUT_D, MISTAKE, RULE].map((part) => part.replace(/[()]/g, '\\$&'))
  return text.match(new RegExp(patterns.join('|'), 'g')) ?? []
}

test.each([
  [ONLY_A, [MISTAKE, ABOUT_A, ABOUT_D, RULE]],
  [ONLY_D, [ABOUT_A, ABOUT_D, RULE]],
  [BOTH, [ABOUT_A, ABOUT_D, RULE]],
  [NEITHER, [ABOUT_D, ABOUT_A, RULE]],
])(
  'option %i gets its own mistake first, in the lesson, in review, on the web and in Moodle',
  (chosen, parts) => {
    expect(partsIn(textOf(predictLines(FIRST, { state: { chosen } }, 80).lines))).toEqual(parts)
    expect(partsIn(textOf(answerLines(FLASHCARD, chosen, { width: 80, aloud: false })))).toEqual(parts)
    const html = exportHtml({ lesson: PROBLEMS, cells: [] }).match(/<li><details>.*?<\/li>/g)
    expect(partsIn(html[chosen])).toEqual(parts)
    const moodle = exportMoodle([FLASHCARD], 'T').match(/<feedback .*/g)
    expect(partsIn(moodle[chosen])).toEqual(parts.slice(0, -1))
  },
)

test('an open question and a worksheet have no working, but plain text and the key do', () => {
  const sheet = withoutAnswers({ lesson: sheetOf(PROBLEMS, 1), cells: [] })
  for (const text of [
    textOf(predictLines(FIRST, { state: { chosen: null } }, 80).lines),
    exportMarkdown(sheet),
    exportHtml(sheet),
  ])
    expect(partsIn(text)).toEqual([])
  expect(partsIn(textOf(printedAnswerLines(FIRST, 80)))).toEqual([ABOUT_A, ABOUT_D, RULE, MISTAKE])
  expect(partsIn(exportMarkdown(answerKey(sheet)))).toEqual([ABOUT_A, ABOUT_D, RULE, RULE])
})

test('only a version that follows another one gets the short question', () => {
  const [whole, short] = [FIRST.question, SECOND.question]
  expect(short).toMatch(/^Another case/)
  expect(cellsOf(sheetOf(PROBLEMS, 3)).map(({ question }) => question)).toEqual([whole, short])
  expect(new Set(everyVersion(FLASHCARD).map(({ question }) => question))).toEqual(new Set([whole]))
  expect(exportMoodle([FLASHCARD], 'T')).not.toContain('Another case')
})

test('a replaced first version gets a new id, but its family keeps its review id', () => {
  const lesson = parseLesson('01-reads.md', SOURCE.replace('draws=90', 'replaced=1'), RECORDED)
  expect(cellsOf(lesson).map(({ id }) => id)).toEqual([`read-seed-${versionsIn(RECORDED)[0].seed}`, 'read-2'])
  expect(flashcardsOf([lesson]).map(({ id }) => id)).toEqual(['reads/read'])
  expect(exportMoodle(flashcardsOf([lesson]), 'T')).not.toContain('read-seed')
})

test.each([
  [
    'draws=90',
    'working=next-balot',
    /no built-in problem has the working "next-balot"; did you mean next-ballot/,
  ],
  ['draws=90', 'working=next-leader', /"next-leader" was written for another script/],
  ['draws=90', 'working=surviving-nodes', /"surviving-nodes" was written for another script/],
  ['show cluster', 'show facts', /"show facts" needs a working=/],
])('audit rejects a working that does not fit: %s, %s', (before, after, message) => {
  const source = SOURCE.replace(before, after)
  expect(audit(source, RECORDED).issues).toMatchObject([{ message: expect.stringMatching(message) }])
})

test('a damaged working makes the file damaged', () => {
  const text = readText('lessons/problems/20-paxos.json')
  expect(parseVersions(text)).toHaveLength(1)
  expect(parseVersions(text.replace('"working":[{"text"', '"working":[{"txt"'))).toBeNull()
})

test('audit reports a mistake that no version exposes', () => {
  const source = SOURCE.replace('----\nThe newest', 'mistake does get_ok@bob:value={?} :: Harmless.\n$&')
  const issue = { line: 17, message: expect.stringMatching(/right answer in every version of read/) }
  expect(audit(source, RECORDED).issues).toMatchObject([issue])
  expect(audit(source, RECORDED).issues[0].isAdvice).toBeUndefined()
})

test("audit reports a first mistake that the lesson's versions miss, and names a seed that catches it", () => {
  const versions = versionsIn(RECORDED)
  const { seed } = versions.find(({ key, mistaken }) => mistaken[0] === key)
  const { issues } = audit(SOURCE.replace('draws=90', `draws=90 shown=1 seeds=${seed}`), RECORDED)
  const catching = versions.find(({ key, mistaken }) => mistaken[0] !== key)
  expect(issues).toMatchObject([
    {
      message: expect.stringMatching(/^the first mistake/),
      remedy: expect.stringContaining(`with ${catching.seed},`),
    },
  ])
})
