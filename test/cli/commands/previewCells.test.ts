/** Checks which cells `preview` runs again after a lesson has changed. */
import { expect, test } from 'vitest'
import { runIssues } from '../../../cli/commands/audit/checkCourse.ts'
import { CellResults } from '../../../cli/commands/preview/cellResults.ts'
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { findLesson } from '../../../cli/course/readLessons.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { lessonVariants } from '../../../src/lessons/run/figure/recordFigure.ts'
import { LessonRun } from '../../../src/lessons/run/lessonRun.ts'

const SOURCE = `---
title: Commit
unit: Tools
---

~~~scenario id=first
cluster two-phase-commit tm rm1
request client tm begin tx=t1
save begun
~~~

~~~scenario id=continued
deliver all
~~~

~~~scenario id=apart
cluster two-phase-commit tm rm1 rm2
~~~

~~~scenario id=loading
cluster two-phase-commit tm rm1
load begun
~~~
`.replaceAll('~~~', '```')

test('a change reruns its cell, the cells that continue it and those that load its run, but no others', async () => {
  const results = new CellResults()
  const edited = (from: string, to: string) => parseLesson('01-commit.md', SOURCE.replace(from, to))
  const cellsWith = (status: string, from: string, to: string): string[] =>
    results.of(edited(from, to)).cells.flatMap((state) => (state.status === status ? state.cell.id : []))
  await results.run(edited('', ''))
  expect(cellsWith('idle', '```', 'More prose.\n\n```')).toEqual([])
  expect(cellsWith('idle', 'deliver all', 'deliver begin')).toEqual(['continued'])
  expect(cellsWith('idle', 'tx=t1', 'tx=t2')).toEqual(['first', 'continued', 'loading'])
  const superseded = results.run(edited('rm1 rm2', 'rm1 rm2 rm3'))
  await Promise.all([superseded, results.run(edited('load begun', 'load begun\ndeliver all'))])
  expect(cellsWith('done', 'load begun', 'load begun\ndeliver all')).toHaveLength(4)
  expect(cellsWith('idle', 'rm1 rm2', 'rm1 rm2 rm3')).toEqual(['apart'])
})

const WITH_CARD = `${SOURCE}
~~~algorithm id=card protocol=two-phase-commit
# Title: Two-phase commit
Coordinator, on a request to commit | on.begin
  ask the participants              | send prepare
~~~

~~~scenario id=searched
# Controls: crashes=0|1 "Crashes"
cluster two-phase-commit tm rm1
request client tm begin tx=t1
explore AC1 crashes=0 timeouts=0
~~~

~~~scenario id=mistaken
# Show: nothing@tm
cluster two-phase-commit tm rm1
request client tm begin tx=t1
deliver all
~~~

~~~claim id=C-1 verdict=true holds=searched:AC1 mutant=apart:AC1
The participants agree.
~~~
`.replaceAll('~~~', '```')

test('after any edit, the results are those of running the whole lesson', { tags: 'full' }, async () => {
  const results = new CellResults()
  for (const [from, to] of [
    ['', ''],
    ['send prepare', 'send decision'],
    ['  ask the', '  start a timer | arm votes\n  ask the'],
    ['card protocol=two-phase-commit', 'card protocol=paxos'],
    ['```scenario', 'More prose.\n\n```scenario'],
    ['holds=searched', 'holds=first'],
    ['save begun', 'save begun\nnonsense'],
  ] as const) {
    const lesson = parseLesson('01-commit.md', WITH_CARD.replace(from, to))
    await results.run(lesson)
    const whole = new LessonRun(lesson, SESSION_INPUT)
    whole.runAll()
    expect(results.of(lesson), to).toEqual({
      cells: whole.cells,
      variants: lessonVariants(lesson, SESSION_INPUT),
    })
  }
})

test('a card has no mistakes while the figures that light it have yet to run', { tags: 'full' }, () => {
  const lesson = findLesson('raft-log')
  expect(runIssues(lesson, new CellResults().of(lesson))).toEqual([])
})
