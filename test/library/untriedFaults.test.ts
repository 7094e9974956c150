/** Tests the notes on faults that a passing search was allowed to inject, but never did. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { SESSION_INPUT } from '../../cli/course/kernels/newSession.ts'
import { defineNode, defineProtocol, explored, makeModel, property, simulated } from '../../src/checks.ts'
import { Session } from '../../src/core/scenario/session.ts'
import { parseLesson } from '../../src/lessons/format/parseLesson.ts'
import { figureIssues } from '../../src/lessons/run/figure/auditFigures.ts'
import { verdictLine, verdictWords } from '../../src/lessons/run/figure/figureWords.ts'
import { LessonRun } from '../../src/lessons/run/lessonRun.ts'
import { explore, fuzz } from '../../src/library/drivers.ts'

/** n1 broadcasts `fields`, unless they are null. The property holds whatever happens. */
function broadcast(fields, more = {}) {
  const member = defineNode({
    start(ctx) {
      if (ctx.self === 'n1' && fields) ctx.broadcast({ type: 'send', ...fields })
      return {}
    },
    on: { send: (_state, _message, ctx) => ctx.output({ type: 'deliver' }) },
  })
  const safe = property({
    name: 'Safe',
    first: 0,
    see: () => 0,
    judge: { kind: 'always', broken: () => null },
  })
  return defineProtocol({
    name: 'naive',
    cluster: ['n1', 'n2', 'n3'],
    roles: () => ({ member }),
    properties: [safe],
    ...more,
  })
}

const NAIVE = broadcast({ value: 'A' })
const LYING = broadcast({ value: 'A' }, { lies: (said) => (said ? [{ ...said, value: 'B' }] : []) })
const FORGING = broadcast(null, { lies: () => [{ type: 'send' }] })

function execute(protocol, line) {
  const session = new Session({ ...SESSION_INPUT, protocols: [protocol] })
  session.execute('cluster naive')
  return session.execute(line)
}

test.each([
  ['explore Safe byzantine=n1 lies=3', /never changed or invented/, NAIVE],
  ['explore Safe byzantine=n2 lies=1', /never changed or invented/, LYING],
  ['fuzz Safe byzantine=n1 seeds=40', /never changed or invented/, NAIVE],
  ['explore Safe byzantine=n1 lies=1', /flip true and false/, broadcast({ value: 'A', isLast: true })],
  ['explore Safe byzantine=n1 lies=1', /^no Byzantine node ever lied[^;]*$/, broadcast(null)],
  ['explore Safe drops=2 dups=1 crashes=1', /untested: lost messages, duplicated messages$/, broadcast(null)],
  ['explore Safe corruptions=1', /untested: corrupted messages$/, broadcast({}, { corrupt: () => [] })],
  ['fuzz Safe seeds=40', /untested: lost messages, duplicated messages$/, broadcast(null)],
])('%s notes %s, outside its recorded output', (line, words, protocol) => {
  const { note, verdicts, view } = execute(protocol, line)
  expect(note).toMatch(words)
  expect(verdicts).toEqual([{ property: 'Safe', kind: 'held', steps: null }])
  expect(JSON.stringify(view)).not.toMatch(/untried|never|flip/)
})

test.each([
  ['explore Safe byzantine=n1 lies=1', LYING],
  ['explore Safe byzantine=n1 lies=1', FORGING],
  ['fuzz Safe byzantine=n1 seeds=60', LYING],
  ['explore Safe drops=any dups=1 crashes=1 process-crashes=1', NAIVE],
  ['explore Safe partitions=1 pauses=1', NAIVE],
])('%s has no note if every fault occurred (%#)', (line, protocol) => {
  expect(execute(protocol, line).note).toBeNull()
})

test.each([
  ['explore', explore, { budgets: { crashes: 1, mayCrash: [] } }, 'untested: node crashes'],
  ['explore', explore, { budgets: { traitors: 1 } }, 'no Byzantine node ever lied'],
  ['explored', explored, { budgets: { traitors: ['n1'], lies: 1 } }, 'never changed'],
  ['fuzz', fuzz, { seeds: 40, limits: { traitors: ['n1'], lies: 1 } }, 'never changed'],
  ['simulated', simulated, { runs: 9, faults: { untilMs: 99, traitors: ['n1'], lies: 1 } }, 'never changed'],
])("the library's %s prints the note, and holds even when strict", (_, drive, options, words) => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  expect(drive(makeModel(NAIVE), { ...options, strict: true }).verdicts).toMatchObject([{ kind: 'held' }])
  expect(warn.mock.calls).toEqual([[expect.stringContaining(words)]])
})

test('a figure qualifies its verdict, and its audit gives advice', () => {
  const cell = '```scenario id=c\ncluster naive\nexplore Safe byzantine=n1 lies=1\n```'
  const lesson = parseLesson('07-t.md', `---\ntitle: T\nunit: U\n---\n${cell}`)
  const input = { ...SESSION_INPUT, protocols: [NAIVE] }
  const state = new LessonRun(lesson, input).run('c')
  expect(verdictLine(state.figure.verdicts[0])).toContain('but some faults were never tried')
  expect(verdictWords(state.figure.verdicts[0]).detail).toContain('never changed or invented')
  expect(figureIssues(lesson, state, input)).toMatchObject([
    { isAdvice: true, message: expect.stringContaining('never changed') },
  ])
})

test('equivocating blames the missing lies, and not the messages in flight', () => {
  expect(() => execute(NAIVE, 'traitor n1 equivocate')).toThrow('naive defines no lies')
  expect(() => execute(NAIVE, 'traitor n2 equivocate')).toThrow('nothing in flight')
})
