/** Tests how the generators follow `--after` and budgets. */
// @module-tag full
// isolated: it adds a protocol to the built-in ones

import { describe, expect, test } from 'vitest'
import { readGuidance } from '../../../cli/commands/new/readGuidance.ts'
import { incidentDrafts } from '../../../cli/commands/new/templates/incidentFromProtocol.ts'
import { plannedChecks } from '../../../cli/commands/new/templates/plannedChecks.ts'
import { newSession, SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { addProtocols, protocols } from '../../../src/core/protocols/index.ts'
import { makeModel } from '../../../src/core/world/protocol.ts'
import { playCalls } from '../../../src/exercises/generate/guidance.ts'
import { probeProtocol } from '../../../src/exercises/generate/probeProtocol.ts'
import { parseIncident } from '../../../src/lessons/format/incident/parseIncident.ts'
import { auditIncident } from '../../../src/lessons/incident/auditIncident.ts'
import { election, flaws } from './election.ts'

addProtocols([election], flaws.map((flaw) => ({ ...flaw, protocol: 'election' })) as never)

const FAILOVER = 'crash n3; request ann n1 stand'

const requestOf = (after, budgets = '', protocol = election) => ({
  protocol,
  after: after.split('; ').filter(Boolean),
  budgets: budgets.split(' ').filter(Boolean),
})

function probed(after, budgets = '') {
  const behavior = probeProtocol(election, readGuidance(requestOf(after, budgets)))
  return 'failure' in behavior ? expect.unreachable() : behavior
}

describe('an exercise', () => {
  test('gets random runs from the scripted situation, and a search within the budgets', () => {
    const checks = plannedChecks(probed(FAILOVER, 'dups=1 states=5000'), false)
    const usual = plannedChecks(probed(''), false).map(({ name }) => name)
    expect(checks.map(({ name }) => name).filter((name) => !usual.includes(name))).toEqual([
      'Latest holds in random runs of one scenario',
      'Latest holds in every schedule of one scenario',
    ])
    expect(checks.at(-1)!.body.replace(/\n */g, '')).toContain(
      "scenario(byHand(cluster(['Latest'])))expect(explored(start, { budgets: { duplicates: 1 }, maxWorlds: 10000 }))",
    )
  })

  test('with budgets alone gets a check that names them', () => {
    expect(plannedChecks(probed('', 'dups=1 timeouts=2'), false).at(-1)!.name).toBe(
      'Latest holds in every schedule with 1 duplicate and 2 timeouts',
    )
  })

  test('relies on random runs if its search gives up', () => {
    const { notes, unguided, randomRuns } = probed(FAILOVER, 'states=2')
    expect(notes.join()).toMatch(/random runs.*the search of Latest reached its limit of 2 states/)
    expect(unguided).toEqual([])
    expect(randomRuns[0].runs).toBeGreaterThan(100)
  })

  test('says why it gets no search that the protocol fails', () => {
    const { unguided, searches } = probed(FAILOVER, 'drops=1')
    expect(unguided).toEqual(['Latest fails even with the correct rules'])
    expect(searches.filter(({ guidance }) => guidance !== null)).toEqual([])
  })

  test.each([
    `${FAILOVER}; run 50ms; restart n3; run 500ms`,
    `${FAILOVER}; deliver all; restart n3`,
    'request ann n1 stand; deliver stand; dup candidate n2; drop candidate n3; pause n3',
    'partition n1 | n2 n3; request ann n1 stand; run 50ms; heal',
  ])('scripts the same state as the scenario "%s"', (after) => {
    const stateOf = ({ nodes, wire, cut }) => ({
      nodes: Object.values(nodes).map(({ up, paused, timers }) => [up, paused, timers.length]),
      wire: wire.map(({ from, to, body }) => [from, to, body.type]),
      cut,
    })
    const lossy = { ...election, tolerates: [{ faults: ['loss'] }] }
    const session = newSession()
    for (const line of ['cluster election', ...after.split('; ')]) session.execute(line)
    const run = playCalls(
      makeModel(election, { properties: [] }),
      readGuidance(requestOf(after, '', lossy))!.calls,
    )
    expect(stateOf(run.world)).toEqual(stateOf(session.world))
  })

  test.each([
    ['request ann n1 stand; deliver stand; fire n1 silence', '', /can't repeat "fire n1 silence"/],
    ['request ann n1 stand; deliver stand crash=1', '', /can't repeat "deliver stand crash=1"/],
    ['cluster election a b', '', /can't repeat "cluster election a b"/],
    ['crash n9', '', /"crash n9": no node is called "n9"/],
    ['', 'may-crash=n9', /"may-crash=n9": there is no node "n9"/],
  ])('refuses "%s" with "%s"', (after, budgets, message) => {
    expect(() => readGuidance(requestOf(after, budgets))).toThrow(message)
  })
})

describe('an incident', () => {
  const builtIn = (name) =>
    requestOf(
      '',
      '',
      protocols.find((one) => one.name === name),
    )

  test('awaits no message that a suspect withholds, and logs every node if one is not enough', () => {
    const drafts = incidentDrafts('Two', requestOf(FAILOVER, 'timeouts=2'), 'election')
    expect(new Set(drafts[0]!.match(/^await .*/gm))).toEqual(new Set(['await candidate']))
    const isFair = (text) =>
      auditIncident(parseIncident('incidents/two.md', text), SESSION_INPUT, 6).every((one) => one.isAdvice)
    expect(drafts.map(isFair)).toEqual([false, true])
  })

  test("blames the budget, and not the number of states, if that is why a search can't decide", () => {
    const request = { ...builtIn('two-phase-commit'), budgets: ['drops=1', 'timeouts=0'] }
    const only = request.protocol.properties.filter(({ name }) => name === 'NonBlocking')
    expect(() =>
      incidentDrafts('Stuck', { ...request, protocol: { ...request.protocol, properties: only } }, ''),
    ).toThrow(/can't decide within the limit "timeouts 0"/)
  })

  test('of a protocol without requests awaits nothing that is over by then, and parses', () => {
    const [draft] = incidentDrafts('Lost', builtIn('commit-recovery'), 'two-phase-commit')
    expect(draft).not.toContain('await')
    expect(draft).toContain(`# "in doubt" can't be logged`)
    expect(parseIncident('incidents/lost.md', draft!).causes.length).toBeGreaterThan(1)
  })
})
