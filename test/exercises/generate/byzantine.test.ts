/** Tests the lies, random runs and scripts that are generated for a Byzantine protocol. */
// @module-tag full
// isolated: it adds protocols to the built-in ones

import { describe, expect, test } from 'vitest'
import { lessonProof } from '../../../cli/commands/new/lessonProof.ts'
import { readGuidance } from '../../../cli/commands/new/readGuidance.ts'
import { cardFromProtocol } from '../../../cli/commands/new/templates/cardFromProtocol.ts'
import { taskText } from '../../../cli/commands/new/templates/taskFromProtocol.ts'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import {
  defineNode,
  defineProtocol,
  expectFinished,
  makeModel,
  underFaults,
  variant,
} from '../../../src/checks.ts'
import { addProtocols } from '../../../src/core/protocols/index.ts'
import { dueInOrder } from '../../../src/core/run/due.ts'
import { shrink } from '../../../src/core/run/fuzz/shrink.ts'
import { replay } from '../../../src/core/run/replay.ts'
import { begin } from '../../../src/core/world/apply.ts'
import { FAULT_KINDS } from '../../../src/core/world/tolerance.ts'
import { deriveLies } from '../../../src/exercises/generate/deriveLies.ts'
import { playCalls } from '../../../src/exercises/generate/guidance.ts'
import { probeProtocol } from '../../../src/exercises/generate/probeProtocol.ts'
import { faultsOf } from '../../../src/exercises/generate/promisedFaults.ts'
import { runOf, seriesOf } from '../../../src/exercises/generate/trySeries.ts'
import { wrongStep } from '../../../src/library/kit/failure/wrongStep.ts'
import { storyOf } from '../../../src/library/kit/trace.ts'
import * as batched from './batched.ts'
import * as broadcast from './bracha.ts'
import * as register from './masking.ts'
import * as consensus from './phaseKing.ts'
import * as unamplified from './unamplified.ts'

const lying = (protocol) => defineProtocol({ ...protocol, lies: deriveLies(protocol) })
const [bracha, phaseKing] = [lying(broadcast.bracha), lying(consensus.phaseKing)]
addProtocols(
  [bracha, register.masking],
  broadcast.flaws.map((flaw) => ({ ...flaw, protocol: 'bracha' })),
)

const unsearched = (protocol) => ({
  ...protocol,
  properties: protocol.properties.map((one) => ({ ...one, byName: true })),
})
const probed = new Map([bracha, phaseKing].map((protocol) => [protocol, probeProtocol(unsearched(protocol))]))
const attackOn = (protocol) => probed.get(protocol).randomRuns.find(({ faults }) => faults.attack)
const flawed = (protocol, { rule, name, is }) => makeModel(variant(protocol, name, { [rule]: is }))
const answering = ({ member }) => makeModel({ ...bracha, roles: () => ({ member }) })
const taskOf = (behavior) => taskText({ slug: 'b', title: 'B' }, behavior, null)

test('lies have the values that the runs contain', () => {
  const fields = { phase: [1, 2], value: [0, 1] }
  expect(deriveLies(consensus.phaseKing)).toEqual({ vote: fields, king: fields })
})

test('a task has the types that any of the inputs lead to', () => {
  const propose = { ...phaseKing.requests.propose, inputs: [{ value: 0 }, { value: 'none' }] }
  const behavior = probeProtocol({ ...phaseKing, requests: { propose }, properties: [], tolerates: [] })
  expect(taskOf(behavior)).toContain("{ type: 'vote', phase: number, value: Json }")
})

describe('the Byzantine runs', () => {
  test.each([
    ...broadcast.flaws.map((flaw) => [flaw.says, bracha, flaw]),
    ...consensus.flaws.map((flaw) => [flaw.says, phaseKing, flaw]),
  ])('fail, and name the traitor, if %s', (_, protocol, flaw) => {
    expect(underFaults(flawed(protocol, flaw), attackOn(protocol)).failure.happened).toMatch(
      /; n\d .*Byzantine/,
    )
  })

  test("report the correct nodes' inputs, and a trace without empty waits that still fails", () => {
    const { failure } = underFaults(flawed(phaseKing, consensus.flaws[3]), attackOn(phaseKing))
    const { model, trace } = failure.story
    const traitor = trace.find(({ kind }) => kind === 'traitor').node
    const inputs = trace.filter(({ kind, to }) => kind === 'request' && to !== traitor)
    expect(inputs).toHaveLength(4)
    for (const { to, body } of inputs)
      expect(failure.happened).toMatch(
        new RegExp(`the input of [^;]*${to}[^;]* was "propose value=${body.value}"`),
      )
    const { worlds } = replay(model, begin(model).world, trace)
    expect(
      trace.filter(({ kind }, i) => kind === 'wait' && worlds[i + 1].timeUs === worlds[i].timeUs),
    ).toEqual([])
    const property = model.properties.findIndex(({ name }) => name === failure.property)
    expect(model.properties[property].judge.broken(worlds.at(-1).folds[property], model.cluster)).toBe(
      failure.symptom,
    )
  })

  test('mark the same step whichever nodes the lies involve', () => {
    const { failure } = underFaults(answering(unamplified), attackOn(bracha))
    const { model, trace } = failure.story
    const { replayed } = storyOf(model, trace, 'bracha')
    const symptom = 'a node never delivers'
    const steps = model.cluster.names.map(
      (name) =>
        wrongStep({ ...failure, symptom, happened: `${symptom}; ${name} was Byzantine` }, model, replayed)
          .step,
    )
    expect(new Set(steps).size).toBe(1)
  })

  test('accept an answer that acts 5 ms later', () => {
    const { verdicts } = underFaults(answering(batched), { ...attackOn(bracha), runs: 100 })
    expect(verdicts.map(({ kind }) => kind)).toEqual(['held', 'held', 'held', 'held'])
  })

  test('let each node in mayLie lie before the first request', () => {
    const series = { ...attackOn(phaseKing), mayLie: ['n2', 'n5'] }
    const firstActs = Array.from({ length: 40 }, (_, n) =>
      runOf(phaseKing, [], series, n).trace.find(({ kind }) => kind === 'lie' || kind === 'request'),
    )
    expect(new Set(firstActs.flatMap(({ node }) => node ?? []))).toEqual(new Set(['n2', 'n5']))
  })

  test('forge a request only if the lies list it, and the task says so', () => {
    const forging = defineProtocol({ ...phaseKing, properties: [], lies: { propose: { value: [1] } } })
    const forges = (protocol) =>
      Array.from({ length: 20 }, (_, n) => runOf(protocol, [], attackOn(phaseKing), n).trace)
        .flat()
        .some(({ kind, body }) => kind === 'lie' && body?.type === 'propose')
    expect([phaseKing, forging].map(forges)).toEqual([false, true])
    const { forged } = probeProtocol({ ...forging, tolerates: [] })
    expect(taskOf({ ...probed.get(phaseKing), forged })).toContain('may also send `propose`')
    expect(taskOf(probed.get(phaseKing))).toContain('Requests come only from clients')
  })

  test('are announced by the task', () => {
    expect(taskOf(probed.get(bracha))).toMatch(
      /longer than any timeout.*Any one of the nodes may be Byzantine/s,
    )
    expect(taskOf(probed.get(phaseKing))).toMatch(/gets exactly one at the start.*at most 20 ms/s)
  })

  test('leave out a property that the protocol itself violates, and say why', () => {
    const trusting = unsearched(variant(bracha, 'anyone', { isSender: () => true }))
    const { weakened } = probeProtocol({ ...trusting, properties: trusting.properties.slice(1, 2) })
    expect(weakened).toEqual([expect.stringMatching(/Integrity.*with n\d Byzantine.*nobody broadcast/)])
  })

  test('shrink without letting an accurate timer overtake a message', () => {
    const { model, verdicts } = underFaults(flawed(phaseKing, consensus.flaws[3]), attackOn(phaseKing))
    const [{ trace, property }] = verdicts
    const shrunk = shrink(model, begin(model).world, trace, property, { onlyFaults: true }).trace
    expect(shrunk.length).toBeLessThan(trace.length)
    const { worlds } = replay(model, begin(model).world, shrunk)
    expect(worlds.filter((state) => dueInOrder(state)[0]?.dueUs < state.timeUs)).toEqual([])
  })
})

test('a scenario can replay a message that a Byzantine node received, by its type', () => {
  const session = newSession()
  const lines =
    'cluster bracha; byzantine n1; request ann n1 broadcast; deliver broadcast; byzantine n1 tells n2 broadcast value=A'
  for (const line of lines.split('; ')) session.execute(line)
  expect(session.world.wire.at(-1)).toMatchObject({ from: 'n1', to: 'n2', body: { type: 'broadcast' } })
})

test('a card lists effects in the order in which a node gets to them, after the changes of state', () => {
  const member = defineNode({
    start: (ctx) => {
      ctx.broadcast({ type: 'echo' })
      return { echoes: 0 }
    },
    on: {
      echo(state, _, ctx) {
        if (++state.echoes === 2) ctx.broadcast({ type: 'vote' })
        if (state.echoes === 3) ctx.output({ type: 'decide' })
      },
    },
  })
  const counter = defineProtocol({
    name: 'counter',
    says: 'counts',
    properties: [],
    cluster: ['n1', 'n2', 'n3', 'n4'],
    roles: () => ({ member }),
    tolerates: [{ faults: [] }],
  })
  expect(cardFromProtocol('Counter', counter)).toMatch(/set echoes\n.*send vote\n.*output decide\n/)
})

const STEP_OF = { byzantine: 'lie', loss: 'drop', partition: 'cut', drift: 'clock' }

test.each(FAULT_KINDS)('random runs inject the tolerated fault %s', (fault) => {
  const series = seriesOf([{}], faultsOf({ faults: [fault] }))
  const steps = [0, 1, 2, 3].flatMap((n) => runOf(phaseKing, [], series, n).trace.map(({ kind }) => kind))
  expect(steps).toContain(STEP_OF[fault] ?? fault)
})

describe('a script', () => {
  const guidanceOf = (after, protocol = bracha) =>
    readGuidance({ protocol, after: after.split('; '), budgets: [] })
  const START = 'request ann n1 broadcast; deliver broadcast'
  const WITHHOLDING = `${START}; drop send n4; drop echo n4 from n1; deliver send n2; deliver send n3; deliver echo n1 from n2; deliver echo n1 from n3; drop ready n3 from n1; drop ready n4 from n1`
  const play = (answer, after) => playCalls(answering(answer), guidanceOf(after).calls).wait(1000)

  test('waits for an answer that sends later', () => {
    const run = play(batched, WITHHOLDING)
    expect(run.trace.filter(({ kind }) => kind === 'lie')).toHaveLength(4)
    expect(run.outputs).toHaveLength(4)
  })

  test('catches a flaw in an answer that sends to itself', () => {
    expect(() => expectFinished(play(unamplified, WITHHOLDING))).toThrow(/n2 delivers, but n3 never does/)
  })

  test('keeps two messages on one link in the order that the author chose', () => {
    const acknowledged = [1, 2, 3, 4].map((n) => `deliver store server${n}; deliver ack`).join('; ')
    const write = 'request ann writer write; deliver write'
    const after = `${write}; ${acknowledged}; deliver write_ok; ${write}; ${acknowledged}; deliver write_ok; deliver 2`
    const { trace } = playCalls(makeModel(register.masking), guidanceOf(after, register.masking).calls)
    expect(trace.at(-1).parcel).toMatchObject({ to: 'server5', body: { ts: 2 } })
  })

  test('changes a message once it is sent', () => {
    const { trace } = play(batched, `${START}; byzantine n1 tells n2 echo value=B`)
    expect(trace.find(({ kind }) => kind === 'lie')).toMatchObject({
      to: 'n2',
      body: { type: 'echo', value: 'B' },
    })
  })

  test.each([
    ['byzantine', 'withhold', false],
    ['crash', 'deliver', false],
    ['loss', 'drop', true],
  ])('for a protocol that tolerates %s ends with "%s"', (fault, fate, isAnnounced) => {
    const guidance = guidanceOf(`${START}; drop send n4`, { ...bracha, tolerates: [{ faults: [fault] }] })
    expect(guidance.calls.at(-1).at(-1)).toBe(fate)
    expect(guidance.notes).toHaveLength(isAnnounced ? 0 : 1)
    expect(taskOf({ ...probed.get(bracha), guidance }).includes('may be lost')).toBe(isAnnounced)
  })
})

test('a lesson whose search gives up gets a flaw from random runs', () => {
  expect(lessonProof({ protocol: bracha, after: [], budgets: ['states=100'] })).toMatchObject({
    search: expect.stringMatching(/^fuzz \w+ byzantine=1 loss=0 /),
    flaws: [{ protocol: 'bracha' }],
  })
}, 120_000)
