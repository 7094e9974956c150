/** Tests the note on an `atRest` property that was never judged, and the helpers that judge it anyway. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { SESSION_INPUT } from '../../cli/course/kernels/newSession.ts'
import {
  assertHolds,
  byHand,
  competing,
  defineNode,
  defineProtocol,
  everyRequestAnswered,
  expectFinished,
  explored,
  judgedAtEnd,
  makeModel,
  property,
  simulated,
} from '../../src/checks.ts'
import { Session } from '../../src/core/scenario/session.ts'
import { parseLesson } from '../../src/lessons/format/parseLesson.ts'
import { figureIssues } from '../../src/lessons/run/figure/auditFigures.ts'
import { verdictLine } from '../../src/lessons/run/figure/figureWords.ts'
import { LessonRun } from '../../src/lessons/run/lessonRun.ts'
import { explore, fuzz, simulate } from '../../src/library/drivers.ts'

/** A node whose timer fires `ticks` times, and which never replies. */
function ticking(
  ticks: number,
  judge = { kind: 'atRest', broken: (n) => (n < ticks ? 'unfinished' : null) },
) {
  const node = defineNode({
    start: (ctx) => ctx.arm('tick', 500) ?? { fired: 0 },
    on: { ask() {} },
    timers: {
      tick(state, ctx) {
        ctx.output({ type: 'tick' })
        if (++state.fired < ticks) ctx.arm('tick', 500)
      },
    },
  })
  const done = property({
    name: 'Done',
    first: 0,
    see: (n, { kind }) => n + Number(kind === 'output'),
    judge,
  })
  return defineProtocol({ name: 'ticking', cluster: ['n1'], roles: () => ({ node }), properties: [done] })
}

test.each([
  ['explore', explore, {}],
  ['explored', explored, {}],
  ['simulate', simulate, {}],
  ['simulated', simulated, { runs: 2 }],
  ['fuzz', fuzz, { seeds: 2, limits: { loss: 0, duplicate: 0, partitions: 0, pauses: 0 } }],
])('%s prints a note only if nothing was at rest, and holds even when strict', (_, drive, options) => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  for (const ticks of [1, 1000]) {
    expect(warn).not.toHaveBeenCalled()
    expect(drive(makeModel(ticking(ticks)), { ...options, strict: true }).verdicts).toMatchObject([
      { kind: 'held' },
    ])
  }
  expect(warn.mock.calls).toEqual([[expect.stringContaining('Done was not judged')]])
})

test('a scenario has the note outside its recorded output', () => {
  const session = new Session({ ...SESSION_INPUT, protocols: [ticking(1000)] })
  session.execute('cluster ticking')
  const { view, note } = session.execute('explore Done')
  expect(note).toContain('no state was at rest')
  expect(JSON.stringify(view)).not.toContain('at rest')
})

test.each([
  [1, /^Holds in all/, []],
  [1000, /not judged/, [{ line: 5, message: expect.stringContaining('did not judge Done') }]],
])('a figure and its audit say whether a node with %i ticks was judged', (ticks, words, issues) => {
  const source = '---\ntitle: T\nunit: U\n---\n```scenario id=c\ncluster ticking\nexplore Done\n```'
  const lesson = parseLesson('07-t.md', source)
  const input = { ...SESSION_INPUT, protocols: [ticking(ticks)] }
  const state = new LessonRun(lesson, input).run('c')
  expect(state.verdicts).toEqual([{ property: 'Done', kind: 'held', steps: null }])
  expect(verdictLine(state.figure.verdicts[0])).toMatch(words)
  expect(figureIssues(lesson, state, input)).toMatchObject(issues)
})

test('a deadline exposes nodes that stay busy without finishing', () => {
  const model = makeModel(ticking(1000))
  expect(simulated(judgedAtEnd(model), { runs: 1 }).verdicts).toMatchObject([{ why: 'unfinished' }])
  expect(() => expectFinished(byHand(model).wait(5000))).toThrow('unfinished')
  expectFinished(byHand(makeModel(ticking(9))).wait(5000))
  const run = byHand({ ...model, properties: [everyRequestAnswered] })
  competing(run, { ann: [{ to: 'n1', body: { type: 'ask' } }] }, 100)
  expect(() => expectFinished(run)).toThrow('ann got no reply')
})

test('a search that runs out of timeouts blames the timers', () => {
  const model = makeModel(ticking(3, { kind: 'eventually', met: (n) => n === 3, why: 'unfinished' }))
  expect(() => assertHolds(explored(model, { budgets: { timeouts: 2 } }))).toThrow('fewer timers')
})
