/** Tests the hints that `simulate --exec` gives about the likely cause of a failure. */
import { expect, test } from 'vitest'
import { execReportToJson } from '../../../cli/commands/run/simulateExecReport.ts'
import type { ForeignOptions, ForeignReport } from '../../../src/systems/maelstrom/foreignTypes.ts'
import { RequestSupport } from '../../../src/systems/maelstrom/requestSupport.ts'

const options: ForeignOptions = {
  command: './node',
  nodes: 2,
  workload: 'broadcast',
  faults: [],
  seed: 1,
  forMs: 1000,
  rate: 100,
  patienceMs: 1000,
  settleMs: 1000,
}
const report: ForeignReport = {
  verdict: { kind: 'broken', property: 'EventualSet', why: 'n1 never shows 7', witness: [] },
  notShown: [],
  misdeed: null,
  history: [],
  refused: 0,
  errors: {},
  faults: [],
  changes: { wanted: 0, done: 0 },
  messages: { arrived: 0, lost: 0, astray: 0, services: 0 },
  spread: null,
  lateMs: 2400,
  astrayTo: null,
  silent: [],
  nodes: [],
  ms: 2000,
}
const hintOf = (some: Partial<ForeignReport>) => execReportToJson(options, { ...report, ...some }).hint

test('warns that a violation may be due to load if messages arrived late', () => {
  expect(hintOf({})).toMatch(/^This machine was busy: a message arrived 2\.40 s late\. Try a lower --rate /)
  expect(hintOf({ lateMs: 40 })).toBeNull()
  expect(hintOf({ verdict: { kind: 'held', property: 'EventualSet', operations: 1 } })).toBeNull()
})

test('the hint about node names takes precedence over the hint about load', () => {
  expect(hintOf({ astrayTo: 'n0' })).toContain('use --node-count 2')
})

test('names the requests that the nodes never handled, instead of blaming the load', () => {
  const support = new RequestSupport()
  const reject = (type: string, code: number) =>
    support.record(type, { kind: 'answer', body: { type: 'error', code } })
  reject('read', 10)
  reject('read', 11)
  expect(hintOf({ unknownRequests: support.unknown })).toContain('This machine was busy')
  support.record('topology', { kind: 'silence' })
  expect(hintOf({ unknownRequests: support.unknown })).toMatch(/^No node ever replied to .*: topology\./)
  reject('broadcast', 10)
  support.record('broadcast', { kind: 'silence' })
  expect(hintOf({ unknownRequests: support.unknown })).toMatch(/^The nodes don't know .*: broadcast\./)
})
