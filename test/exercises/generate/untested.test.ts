/** Tests that generated searches reach the end of a protocol's work, and that the generators say what they leave out. */
// @module-tag full
// isolated: it adds protocols to the built-in ones
import { expect, test } from 'vitest'
import { lessonProof } from '../../../cli/commands/new/lessonProof.ts'
import { lessonFromProtocol } from '../../../cli/commands/new/templates/lessonFromProtocol.ts'
import { plannedChecks } from '../../../cli/commands/new/templates/plannedChecks.ts'
import { once } from '../../../src/core/base/once.ts'
import { addProtocols } from '../../../src/core/protocols/index.ts'
import { probeProtocol } from '../../../src/exercises/generate/probeProtocol.ts'
import { untestedParts } from '../../../src/exercises/generate/untestedParts.ts'
import { stopAndWait } from '../../cli/commands/stopAndWait.ts'
import { flaws, termination } from './termination.ts'

const live = { ...termination, name: 'announcement', properties: termination.properties.slice(1) }
addProtocols(
  [termination, live],
  [termination, live].flatMap(({ name }) => flaws.map((flaw) => ({ ...flaw, protocol: name }))),
)

const LONG = { timeout: 300_000 }
const probed = once(() => probeProtocol(termination))

function lessonOn(protocol, budgets: string[] = []): string {
  const request = { protocol, after: [], budgets }
  const proof = lessonProof(request)
  return 'why' in proof ? proof.why : lessonFromProtocol('Termination', request, proof, [])
}

test('one search allows the seven timeouts that a computation needs', LONG, () => {
  const searches = plannedChecks(probed(), false).filter(({ rung }) => rung === 4)
  expect(searches.map(({ expected }) => expected)).toEqual([
    'every schedule with four timeouts satisfies NotEarly',
    'every schedule with 7 timeouts satisfies NotEarly and Announced',
  ])
  expect(searches[1]!.body).not.toContain('bob')
})

test('the author learns which outputs, fields and cluster sizes are untested', LONG, () => {
  const rest = ['No check varies hops=2 in compute.', 'Every check uses a cluster of 3 nodes.']
  expect(untestedParts(probed())).toEqual(rest)
  const cutShort = { ...probed(), searches: probed().searches.slice(0, 1) }
  expect(untestedParts(cutShort)).toEqual(['No search reaches the output terminated.', ...rest])
})

test('a protocol whose searches finish gets no further one, and a varied field is not named', LONG, () => {
  const behavior = probeProtocol({ ...stopAndWait, tolerates: [] })
  expect(behavior.searches.map(({ qualifier }) => qualifier)).toEqual([undefined, undefined])
  expect(untestedParts(behavior)).toEqual(['Every check uses a cluster of 2 nodes.'])
})

test('a claim about an invariant requires the event that can violate it', () => {
  expect(lessonOn(termination)).toMatch(
    /id=right occurs=terminated\n.*\ncluster termination\nrequest ann root compute\nexplore NotEarly timeouts=7\n/,
  )
})

test('a claim about progress requires the last event that the property waits for', () => {
  expect(lessonOn(live)).toContain('id=right occurs=compute_ok\n')
})

test("a search that the author's budget ends too early proves no claim", () => {
  expect(lessonOn(termination, ['timeouts=2'])).toBe('"explore NotEarly timeouts=2" never reaches terminated')
})

test('a claim that rests on random runs requires the same event', () => {
  expect(lessonOn(termination, ['states=2'])).toMatch(/id=right occurs=terminated\n(?:.*\n){3}fuzz NotEarly /)
})
