/** Tests the generators and the audit on a barrier, which answers only once every node has a request. */
// @module-tag full
// isolated: it adds a protocol to the built-in ones
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { requestLines } from '../../../cli/commands/new/findProofs.ts'
import { untypedStarter } from '../../../cli/commands/new/source/starter.ts'
import { filesFromProtocol } from '../../../cli/commands/new/templates/fromProtocol.ts'
import { incidentDrafts } from '../../../cli/commands/new/templates/incidentFromProtocol.ts'
import { plannedChecks } from '../../../cli/commands/new/templates/plannedChecks.ts'
import { newLessonRun, SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { once } from '../../../src/core/base/once.ts'
import { addProtocols } from '../../../src/core/protocols/index.ts'
import { probeProtocol } from '../../../src/exercises/generate/probeProtocol.ts'
import { parseIncident } from '../../../src/lessons/format/incident/parseIncident.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { auditIncident } from '../../../src/lessons/incident/auditIncident.ts'
import { cellIssues } from '../../../src/lessons/run/auditLesson.ts'
import { barrier, flaws } from './barrier.ts'

addProtocols([barrier], flaws.map((flaw) => ({ ...flaw, protocol: 'barrier' })) as never)

const probed = once(() => probeProtocol(barrier))
const DRAFT = {
  slug: 'b',
  title: 'B',
  starter: '',
  solution: null,
  own: null,
  definition: null,
  detail: null,
  wrong: [],
}

const incident = () => incidentDrafts('Early', { protocol: barrier, after: [], budgets: [] }, 'barrier')[0]!

test('a lesson and an incident send a request to every worker', () => {
  expect(requestLines(barrier)).toEqual([
    'request ann n1 enter',
    'request bob n1 enter',
    'request ann-n2 n2 enter',
  ])
  expect(incident().match(/^```cause/gm)).toHaveLength(2)
})

test('an incident awaits no message that is sent only after every worker has entered', () => {
  expect(new Set(incident().match(/^await .*/gm))).toEqual(new Set(['await arrive']))
})

test('an exercise requires that the barrier opens', () => {
  const behavior = probed()
  if ('failure' in behavior) return expect.unreachable()
  const { body } = plannedChecks(behavior, false).find(({ rung }) => rung === 2)!
  expect(body).toMatch(/\.request\('n2'.*'enter_ok'.*'passed'/s)
  expect(behavior.searches[0]!.clients).toHaveProperty('ann-n2')
})

test('a task says that the results need the other workers', () => {
  const behavior = probed()
  if ('failure' in behavior) return expect.unreachable()
  const task = filesFromProtocol({ ...DRAFT, behavior })['task.md']!
  expect(task).toMatch(/^- `enter`.*if every \w+ gets such a request.*`passed`/m)
  expect(task).toContain('may crash and restart, even partway through a handler')
})

test.each([
  [{}, /may take longer than any timeout.*what you call your timers/s],
  [{ timing: 'synchronous' } as const, /Timeouts are accurate.*what you call your timers/s],
  [{ rounds: 'wait' }, /Name the timer that waits for messages `wait`.*your other timers/s],
])('a task states the timing %o, and no file is left for a failing specification', (timing, words) => {
  const behavior = probed()
  if ('failure' in behavior) return expect.unreachable()
  const files = filesFromProtocol({ ...DRAFT, behavior: { ...behavior, timing } })
  expect(files['task.md']).toMatch(words)
  expect(files).not.toHaveProperty(['hidden/specification.ts'])
})

test('a starter has timers if the protocol does, and names only the one that the checks know', () => {
  const starterWith = (timers: readonly string[] | null) =>
    untypedStarter([{ role: 'node', handlers: [], timers }])
  expect(starterWith(null)).not.toContain('timers')
  expect(starterWith([])).toContain('timers: {},')
  expect(starterWith(['wait'])).toContain("ctx.arm('wait', ms)")
})

test('an incident whose logs omit an input says which, and passes once it is logged', () => {
  const source = readFileSync(new URL('earlyPass.md', import.meta.url), 'utf8')
  const errors = (text: string) =>
    auditIncident(parseIncident('incidents/x.md', text), SESSION_INPUT, 3).filter(({ isAdvice }) => !isAdvice)
  expect(errors(source)).toMatchObject([
    { message: expect.stringMatching(/log of n\d.*"got enter :: TEXT"/) },
  ])
  expect(errors(source.replace('```logs\n', '$&got enter :: entered\n'))).toEqual([])
})

test('occurs= in a violated cell is not reported as a missing event', () => {
  const commands = ['cluster barrier rule.counts=stale', ...requestLines(barrier), 'explore Together'].join(
    '\n',
  )
  const source = `---\ntitle: T\nunit: U\n---\n\n\`\`\`scenario id=c occurs=passed\n${commands}\n\`\`\`\n`
  const lesson = parseLesson('41-t.md', source)
  expect(cellIssues(lesson, newLessonRun(lesson).run('c'), true, false)).toMatchObject([
    { message: 'the cell c has occurs=, which needs a property that holds, but none does' },
  ])
})
