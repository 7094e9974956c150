/** Tests the `lab` cell from source to export, and the parts of labs that need no server. */

import { describe, expect, test } from 'vitest'
import { countedCells } from '../../../cli/lines/lesson/pieces.ts'
import { slideLayout } from '../../../cli/lines/lesson/slideLayout.ts'
import { slidesOf } from '../../../cli/lines/lesson/slides.ts'
import { type Line, linesView, lineText, type TimelineView } from '../../../src/core/base/views/view.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { cellsOf, type LabCell } from '../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { labIssues } from '../../../src/lessons/format/rules/labRules.ts'
import { withRecordings } from '../../../src/lessons/run/labOutput.ts'
import { LessonRun } from '../../../src/lessons/run/lessonRun.ts'
import { recordedView } from '../../../src/lessons/run/recordedView.ts'
import { LabHistory } from '../../../src/systems/lab/labHistory.ts'
import { redisMeaning } from '../../../src/systems/lab/meanings.ts'
import { exportHtml } from '../../../src/teaching/export/exportHtml.ts'
import { exportJupyter } from '../../../src/teaching/export/exportJupyter.ts'
import { exportMarkdown } from '../../../src/teaching/export/exportMarkdown.ts'
import { withoutAnswers } from '../../../src/teaching/export/withoutAnswers.ts'
import { lessonAloud, linearLesson } from '../../cli/printedLesson.ts'

const sourceOf = (body: string) => `---\ntitle: Real\nunit: Tools\n---\n${body}`
const lessonOf = (body: string) => parseLesson('42-real.md', sourceOf(body))
const cell = (info: string, text: string) => `\n\`\`\`${info}\n${text}\n\`\`\`\n`
const textOf = (lines: readonly Line[]) => lines.map(lineText).join('\n')

const LONG = "UPDATE accounts SET balance=10 WHERE owner='bob' AND balance=20"
const timeline: TimelineView = {
  kind: 'timeline',
  wraps: true,
  lanes: ['ann', 'bob'],
  rows: (
    [
      { kind: 'mark', lane: 'bob', mark: 'ask', text: LONG },
      { kind: 'mark', lane: 'bob', mark: 'doubt', text: 'waits' },
      { kind: 'note', text: 'db crashes (kill -9)' },
      { kind: 'mark', lane: 'ann', mark: 'ask', text: 'COMMIT' },
      { kind: 'mark', lane: 'ann', mark: 'answer', text: 'error 40001' },
    ] as const
  ).map((what, step) => ({ label: '', step, what })),
}
const lab = cell('lab id=race recorded="PostgreSQL 15.1"', `servers postgres db\n----\n${viewText(timeline)}`)

function inputOf(body: string) {
  const notebook = new LessonRun(lessonOf(body), { protocols: [], alternatives: [], commands })
  notebook.runAll()
  return notebook
}

describe('a recording', () => {
  test('is read back into the timeline that produced it', () => {
    expect(recordedView(viewText(timeline))).toEqual({ kind: 'stack', views: [timeline] })
  })

  test.each([40, 60, 80])('loses no word at %i columns', (width) => {
    const text = viewText(recordedView(viewText(timeline)), { width })
    expect(text.replace(/[│\s]/g, '')).toContain(LONG.replaceAll(' ', ''))
  })

  test('appears with its version in every format', () => {
    const notebook = inputOf(lab)
    const slide = slideLayout(slidesOf(notebook.lesson)[1]!, notebook.cells[0]!, {
      width: 80,
      height: 24,
    }).linesAt(0)
    const exported = [exportHtml, exportMarkdown, exportJupyter].map((format) => format(notebook))
    const aloud = textOf(lessonAloud(notebook, 200))
    for (const text of [textOf(linearLesson(notebook, 80)), textOf(slide), aloud, ...exported])
      expect(text).toMatch(/recorded with PostgreSQL 15\.1[\s\S]*error 40001/i)
    expect(aloud).toContain(LONG)
  })

  test('is left off a worksheet if it answers a question', () => {
    const notebook = inputOf(cell('predict id=p', 'So?\n- [x] a :: b\n- [ ] c :: d') + lab)
    const sheet = exportMarkdown(withoutAnswers(notebook))
    expect(sheet).toContain('servers postgres db')
    expect(sheet).not.toMatch(/40001|race/)
  })

  test('is replaced together with its version', () => {
    const [race] = cellsOf(lessonOf(lab)) as [LabCell]
    const recording = { cell: race, views: [linesView('new')], version: 'PostgreSQL 18.0' }
    expect(withRecordings(sourceOf(lab), lessonOf(lab), [recording])).toBe(
      sourceOf(cell('lab id=race recorded="PostgreSQL 18.0"', 'servers postgres db\n---- 2.0\nnew')),
    )
  })
})

test('labs shift no generated id and count for no progress, and other lab blocks stay text', () => {
  const lesson = lessonOf(
    lab + cell('lab', 'servers a') + cell('lab id=3', 'Boil it.') + cell('scenario', 'help'),
  )
  expect(cellsOf(lesson).map(({ id }) => id)).toEqual(['race', 'cell-1'])
  expect(countedCells(lesson)).toEqual(['cell-1'])
})

test.each([
  ['servers postgress db', 7, 'no kind of server is called "postgress"'],
  ['servers redis a a', 7, 'the name "a" is taken'],
  ['servers redis a\nask ann b GET x', 8, 'no server is called "b"'],
  ['servers redis a\nuntil a GET x', 8, 'expected "is" and a reply'],
  ['servers redis a b\npartition a b', 8, 'expected two sides'],
  ['servers redis a\nask ann a INCR x\njudge Linearizable', 8, `judge doesn't understand "INCR x"`],
])('audit reports the line of a mistake in %j', (text, line, message) => {
  const lesson = lessonOf(cell('lab id=a recorded="R 1"', `${text}\n----\nx`))
  const issues = [
    ...labIssues(lesson, { lessons: [], others: [], exercises: [], folder: import.meta.dirname }),
  ]
  expect(issues).toMatchObject([{ line, message: expect.stringContaining(message) }])
})

describe('judge', () => {
  test.each([
    ['UPDATE 1', 'COMMIT', 'broken'],
    ['UPDATE 0', 'ROLLBACK', 'held'],
    ['error 40001 serialization_failure', 'ROLLBACK', 'held'],
    ['error ER_CHECKREAD', 'OK', 'held'],
  ])('a second update that returns %s and then %s: %s', (update, commit, verdict) => {
    const history = new LabHistory()
    const ask = (client: string, text: string, reply: string) =>
      history.invoke(client, { dialect: 'mysql' }, text)(reply)
    ask('setup', 'CREATE TABLE t (k varchar(9) PRIMARY KEY, n int)', 'OK')
    ask('setup', "INSERT INTO t VALUES ('a', 0)", 'INSERT 1')
    for (const client of ['ann', 'bob']) {
      ask(client, 'BEGIN', 'OK')
      ask(client, "SELECT n FROM t WHERE k='a'", '0')
    }
    ask('ann', "UPDATE t SET n=1 WHERE k='a'", 'UPDATE 1')
    ask('ann', 'COMMIT', 'OK')
    ask('bob', "UPDATE t SET n=2 WHERE k='a'", update)
    ask('bob', 'COMMIT', commit)
    expect(history.judge(['SnapshotIsolated'])).toMatchObject([{ kind: verdict }])
  })

  test.each([
    ['OK', 'broken'],
    ['nil', 'held'],
  ])('a second SET NX that returns %s: %s', (reply, verdict) => {
    const history = new LabHistory()
    history.invoke('ann', { meaning: redisMeaning }, 'SET lock ann NX')('OK')
    history.invoke('bob', { meaning: redisMeaning }, 'SET lock bob NX')(reply)
    expect(history.judge(['Linearizable'])).toMatchObject([{ kind: verdict }])
  })
})
