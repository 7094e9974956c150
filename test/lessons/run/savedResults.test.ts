/** Tests that saved results follow their cells when a lesson changes, and that no learner edits are lost. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { applyEdits } from '../../../src/lessons/run/applyEdits.ts'
import { LessonRun } from '../../../src/lessons/run/lessonRun.ts'
import { migrateResults } from '../../../src/lessons/run/migrateResults.ts'
import {
  NO_RESULTS,
  readResults,
  readStoredResults,
  resultsText,
  type SavedCell,
  type SavedResults,
  withCell,
  withoutResult,
  withoutText,
  withScratch,
  withText,
} from '../../../src/lessons/run/savedResults.ts'

const INPUT = { protocols, alternatives, commands }

const lesson = (...cells: string[]) =>
  parseLesson(
    '42-a-lesson.md',
    `---\ntitle: A\nunit: U\nminutes: 5\nneeds: []\nexercises: []\nsources: []\n---\n\n${cells.join('\n\n')}\n`,
  )
const run = (info: string, ...lines: string[]): string => `\`\`\`scenario${info}\n${lines.join('\n')}\n\`\`\``
const CLUSTER = ['cluster two-phase-commit tm rm1 rm2', 'request client tm begin tx=t1', 'deliver all']
const QUESTION = '```predict id=guess\nWhich?\n- [x] this :: yes\n- [ ] that :: no\n```'
const CLAIM = '```claim id=X-1 verdict=opinion numbers=first\nIt is so.\n```'

function savedCellsOf(notebook: LessonRun): SavedCell[] {
  return notebook.cells.flatMap(({ cell, status, output, verdicts, problem, chosen }) => {
    if (cell.kind === 'claim' || status === 'idle') return []
    const answer = cell.kind === 'predict' && chosen !== null ? cell.answers[chosen]!.text : null
    const above = notebook.aboveOf(cell)
    const { id, source } = cell
    return [{ id, source, above, status, output, verdicts, problem, answer, goal: null, typed: [] }]
  })
}

/** Returns the saved notebook after running the whole lesson and answering its question. */
function savedAfterRun(of: ReturnType<typeof lesson>): SavedResults {
  const notebook = new LessonRun(of, INPUT)
  notebook.runAll()
  if (notebook.cells.some(({ cell }) => cell.id === 'guess')) notebook.predict('guess', 1)
  return savedCellsOf(notebook).reduce(withCell, NO_RESULTS)
}

function opened(of: ReturnType<typeof lesson>, kept: SavedResults) {
  const now = migrateResults(kept, of)
  const notebook = new LessonRun(of, INPUT)
  notebook.revise(applyEdits(of, now), now.cells)
  return { now, notebook, state: (id: string) => notebook.cells.find(({ cell }) => cell.id === id)! }
}

const FIRST = run(' id=first', ...CLUSTER)
const SECOND = run(' id=second', 'crash tm', 'show state')

describe('an unchanged lesson', () => {
  test('restores every output, answer, verdict and proof', () => {
    const text = lesson(QUESTION, FIRST, SECOND, CLAIM)
    const before = new LessonRun(text, INPUT)
    before.runAll()
    before.predict('guess', 1)
    const { notebook, now } = opened(text, savedAfterRun(text))
    // A figure is recorded again when it is played.
    expect(notebook.cells).toEqual(before.cells.map(({ figure: _, ...saved }) => saved))
    expect(now.older).toEqual([])
  })

  test('round-trips through the notebook file', () => {
    const kept = savedAfterRun(lesson(QUESTION, FIRST))
    expect(readResults(resultsText(kept))).toEqual(kept)
    for (const text of ['', '[]', 'null', '{ "schemaVersion": 2 }', '{ "schemaVersion": 1, "cells": [3] }'])
      expect(readResults(text)).toBeNull()
  })
})

test('drops invalid views and terminal control characters from an untrusted file', () => {
  const kept = savedAfterRun(lesson(QUESTION, FIRST, SECOND))
  const [guess, first, second] = kept.cells
  const odd = { ...first!, output: { kind: 'timeline', lanes: ['a', null] } } as unknown as SavedCell
  const hostile = { ...second!, problem: 'a\u001b]52;c;AAAA\u0007b\u009b2J' }
  expect(readResults(resultsText({ ...kept, cells: [guess!, odd, hostile] }))?.cells).toEqual([
    guess,
    { ...first!, status: 'idle', output: null, verdicts: [] },
    { ...second!, problem: 'a]52;c;AAAAb2J' },
  ])
})

describe('a cell with an answer and typed lines', () => {
  const session = new Session(INPUT)
  for (const line of CLUSTER.slice(0, 2)) session.execute(line)
  const typed = ['show choices', 'show state'].map((line) => ({
    ...withoutResult(line),
    output: session.execute(line).view,
  }))
  const cell = { ...savedAfterRun(lesson(FIRST)).cells[0]!, answer: 'mine', typed }
  const reread = (change: object) => {
    const cells = [{ ...cell, ...change }]
    return readStoredResults(resultsText({ ...NO_RESULTS, cells, older: cells }))
  }

  test('is read back whole', () => {
    expect(reread({}).notebook!.cells).toEqual([cell])
  })

  const future = { kind: 'hologram' }
  test.each([
    { output: future },
    { summary: future },
    { verdicts: [future] },
    { status: 'paused' },
    { goal: future },
    { typed: [{ ...typed[0], output: future }, typed[1]] },
    { typed: [{ ...typed[0], problem: future }, typed[1]] },
  ])('keeps them, and waits to run again, if it has %j', (change) => {
    const { notebook, state } = reread(change)
    const work = { status: 'idle', output: null, answer: 'mine', typed: [{ line: 'show choices' }, typed[1]] }
    expect({ ...notebook, state }).toMatchObject({ cells: [work], older: [work], state: 'whole' })
    expect(JSON.stringify(notebook)).not.toContain('hologram')
  })
})

describe('a changed lesson', () => {
  test('marks the output of a changed cell and its dependents as stale', () => {
    const kept = savedAfterRun(lesson(FIRST, SECOND))
    const { state } = opened(lesson(run(' id=first', ...CLUSTER, 'show state'), SECOND), kept)
    for (const id of ['first', 'second']) {
      expect(state(id)).toMatchObject({ status: 'idle', older: { answer: null } })
    }
    expect(state('second').output).not.toBeNull()
  })

  test('marks the answer to a changed question as stale', () => {
    const kept = savedAfterRun(lesson(QUESTION))
    expect(opened(lesson(QUESTION.replace('Which?', 'Which one?')), kept).state('guess')).toMatchObject({
      status: 'idle',
      chosen: null,
      older: { answer: 'that' },
    })
  })

  test('matches an unnamed cell by its text after it moves', () => {
    const kept = savedAfterRun(lesson(run('', ...CLUSTER), run('', 'show state')))
    const { state, now } = opened(lesson(QUESTION, run('', ...CLUSTER), run('', 'show state')), kept)
    expect(state('cell-2')).toMatchObject({ status: 'done', older: null })
    expect(state('cell-3')).toMatchObject({ status: 'done', older: null })
    expect(now.cells.map(({ id }) => id)).toEqual(['cell-2', 'cell-3'])
  })

  test('sets aside the result of a deleted cell, and restores it if the cell returns', () => {
    const [all, less] = [lesson(FIRST, SECOND), lesson(FIRST)]
    const without = migrateResults(savedAfterRun(all), less)
    expect(without.older.map(({ id }) => id)).toEqual(['second'])
    expect(migrateResults(without, less)).toEqual(without)
    expect(opened(all, without).state('second').status).toBe('done')
  })

  test('turns an edit of a deleted cell into a scratch cell, and marks an edit of a changed cell as outdated', () => {
    const changed = withText(NO_RESULTS, {
      language: 'scenario',
      id: 'second',
      text: 'crash rm1',
      source: 'crash tm\nshow state',
      seen: 'crash tm\nshow state',
    })
    expect(migrateResults(changed, lesson(FIRST))).toMatchObject({
      changed: [],
      scratch: [{ id: 'mine-1', text: 'crash rm1' }],
    })
    const { state } = opened(lesson(FIRST, run(' id=second', 'crash rm2')), changed)
    expect(state('second').cell).toMatchObject({ own: 'outdated', source: 'crash rm1' })
  })
})

describe('cells added or edited by the learner', () => {
  test("continue from the lesson's cells but do not affect them", () => {
    const added = withScratch(NO_RESULTS, 'first', 'crash rm1', 'scenario').kept
    const { notebook, state } = opened(lesson(FIRST, SECOND), added)
    expect(notebook.cells.map(({ cell }) => cell.id)).toEqual(['first', 'mine-1', 'second'])
    notebook.run('mine-1')
    expect(notebook.session.world.nodes['rm1']!.state).toBeNull()
    notebook.run('second')
    expect(state('second').problem).toBeNull()
    expect(notebook.session.world.nodes['rm1']!.state).not.toBeNull()
  })

  test('do not prove a claim, and neither do the cells that depend on them', () => {
    const claim = CLAIM.replace('numbers=first', 'numbers=second')
    const changed = withText(NO_RESULTS, {
      language: 'scenario',
      id: 'first',
      text: `${CLUSTER.join('\n')}\nshow state`,
      source: CLUSTER.join('\n'),
      seen: CLUSTER.join('\n'),
    })
    const { notebook } = opened(lesson(FIRST, SECOND, claim), changed)
    expect(notebook.run('X-1')).toMatchObject({
      status: 'failed',
      unproven: ['numbers: you have changed the cell first'],
    })
  })

  test("leave no edit behind when reverted to the lesson's text", () => {
    const change = {
      id: 'second',
      language: 'scenario' as const,
      text: 'crash rm1',
      source: 'crash tm',
      seen: 'crash tm',
    }
    const changed = withText(NO_RESULTS, change)
    expect(withText(changed, { ...change, text: 'crash tm', seen: 'crash rm1' })).toEqual(NO_RESULTS)
    expect(withoutText(changed, 'second', 'crash rm1')).toEqual(NO_RESULTS)
  })
})

test('concurrent writers lose no text that was not knowingly replaced', () => {
  const source = CLUSTER.join('\n')
  const action = fc.record({
    who: fc.constantFrom(0, 1),
    what: fc.constantFrom('look', 'change', 'add', 'edit', 'remove'),
    pick: fc.nat(20),
  })
  fc.assert(
    fc.property(fc.array(action, { maxLength: 25 }), (actions) => {
      let file = NO_RESULTS
      // Each writer's view of the notebook, which may be staler than the file.
      const seen = [file, file]
      const alive = new Set<string>()
      let n = 0
      for (const { who, what, pick } of actions) {
        const mine = seen[who]!
        const text = `crash n${++n}`
        const own = mine.scratch[pick % Math.max(1, mine.scratch.length)]
        if (what === 'change') {
          const before = mine.changed[0]?.text ?? source
          file = withText(file, { language: 'scenario', id: 'first', text, source, seen: before })
          alive.delete(before)
          alive.add(text)
        } else if (what === 'add') {
          file = withScratch(file, 'first', text, 'scenario').kept
          alive.add(text)
        } else if (what === 'edit' && own !== undefined) {
          file = withText(file, { language: 'scenario', id: own.id, text, source: '', seen: own.text })
          alive.delete(own.text)
          alive.add(text)
        } else if (what === 'remove' && own !== undefined) {
          file = withoutText(file, own.id, own.text)
          alive.delete(own.text)
        }
        seen[who] = file
      }
      const there = new Set([...file.changed, ...file.scratch].map((one) => one.text))
      expect([...alive].filter((text) => !there.has(text))).toEqual([])
      const ids = file.scratch.map(({ id }) => id)
      expect(new Set(ids).size).toBe(ids.length)
    }),
    { numRuns: 500 },
  )
})
