/** Checks that the pictures of lessons show what decides them, without their narration. */
// @module-tag full
import { expect, test } from 'vitest'
import { newSession } from '../../cli/course/kernels/newSession.ts'
import { legendLines } from '../../cli/lines/figure/pictureLines.ts'
import { printedPicture } from '../../cli/lines/lesson/figureCell.ts'
import { lineText } from '../../src/core/base/views/view.ts'
import { cellsOf } from '../../src/lessons/format/lesson.ts'
import { figureOf } from '../../src/lessons/run/figure/figureOf.ts'
import { forkWords } from '../../src/lessons/run/figure/forkWords.ts'
import { playCell } from '../../src/lessons/run/figure/playCell.ts'
import { lessons } from './problems/builtInFamilies.ts'

const lessonOf = (id: string) => lessons.find((lesson) => lesson.id === id)!
const cellOf = (lesson: string, id: string) => cellsOf(lessonOf(lesson)).find((cell) => cell.id === id)!
const flat = (lines): string => lines.map(lineText).join(' ').replace(/\s+/g, ' ')

function runOf(lesson: string, id: string) {
  const [cell, session] = [cellOf(lesson, id), newSession()]
  return figureOf(cell, null, session, playCell(session, cell.commands))
}

test.each([
  ['staying-available', 'by-hand', /half-open.*new calls: allowed.*new calls: refused/],
  ['raft-election', 'away', /candidate, term 2.*candidate, term 5.*heals/],
  ['signed-messages', 'last-only', /signs only: attack/],
  ['claims-court', 'tcc-looks', /available: 100.*undecided: t1.*available: 70/],
])('the picture of %s %s shows the cause of its failure', (lesson, id, cause) => {
  expect(flat(printedPicture(runOf(lesson, id), 100))).toMatch(cause)
})

test('the step at which syncing promises makes the difference says what differs', () => {
  expect(forkWords(cellOf('paxos', 'amnesia'), runOf('paxos', 'amnesia'))?.quote).toMatch(/is synced/)
})

test.each(['alone', 'unclean', 'epoch-end'])('the figure %s prints each of its legends whole', (id) => {
  const run = runOf('kafka', id)
  const legends = run.steps.map((_, step) => flat(legendLines(run, step, 200)))
  for (const width of [40, 60, 78]) {
    let rest = flat(printedPicture(run, width))
    expect(rest).toContain(legends.at(-1))
    for (const legend of legends.toSorted((a, b) => b.length - a.length)) rest = rest.replaceAll(legend, '')
    expect(rest).not.toMatch(/The line is|are committed|to the producer/)
  }
})

test('a lesson with parts has no section between them at their own level', () => {
  for (const { id, parts } of lessons) {
    const text = parts.map((part) => (part.kind === 'prose' ? part.markdown : '')).join('')
    const headings = text.match(/^## .*/gm) ?? []
    const first = headings.findIndex((heading) => heading.startsWith('## Part 1'))
    if (first >= 0) expect(headings[first + 1], id).toMatch(/^## Part 2/)
  }
})

test('RAFT-8 assumes client sessions, without which a retry refutes it', () => {
  expect(cellOf('raft-log', 'RAFT-8').source).toContain('client sessions')
  const { commands } = cellOf('raft-log', 'crash-and-retry')
  const verdicts = ['', ' rule.isRepeated=never'].map((flaw) => {
    const lines = commands.map((line) => ({ ...line, text: line.text.replace(/^cluster .*/, `$&${flaw}`) }))
    return playCell(newSession(), lines).played.verdicts[0].kind
  })
  expect(verdicts).toEqual(['held', 'broken'])
})
