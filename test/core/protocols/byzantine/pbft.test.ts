/**
 * Tests that correct PBFT replicas agree despite a Byzantine replica, and make progress despite a silent
 * primary.
 */
import { describe, expect, test } from 'vitest'
import { pbft } from '../../../../src/core/protocols/byzantine/pbft.ts'
import { fuzz } from '../../../../src/core/run/fuzz/fuzz.ts'
import { simulate } from '../../../../src/core/run/simulate/simulate.ts'
import { makeModel } from '../../../../src/core/world/protocol.ts'
import { byHand } from '../../../../src/library/kit/script/scriptedRun.ts'
import { reading } from '../traces.ts'

describe('the quorum', () => {
  test.each([
    [4, 1, 3],
    [5, 1, 4],
    [6, 1, 4],
    [7, 2, 5],
    [10, 3, 7],
  ])('for %i replicas with %i faults is %i', (n, f, size) => {
    expect(pbft.rules['quorum']!(n, f)).toBe(size)
    // Any two quorums share f + 1 replicas, and the correct replicas can form a quorum by themselves.
    expect(2 * size - n).toBeGreaterThan(f)
    expect(size).toBeLessThanOrEqual(n - f)
  })
})

describe('with one Byzantine replica out of four', () => {
  const runsOf = (variants: string[], seeds: number, properties: string[]) =>
    fuzz(reading(pbft, variants), {
      seeds,
      properties,
      limits: { traitors: 1, lies: 0.5 },
    }).verdicts.map(({ property, kind }) => `${property} ${kind}`)

  test('correct replicas agree and every client gets a reply', { tags: 'full' }, () => {
    expect(runsOf([], 300, ['Agreement', 'Answered', 'Validity'])).toEqual([
      'Agreement held',
      'Answered held',
      'Validity held',
    ])
  })

  test.each([
    ['repeated=nothing', 'Agreement'],
    ['believes=always', 'Validity'],
    ['checksClient=never', 'Validity'],
  ])('%s violates %s', { tags: 'full' }, (variant, property) => {
    expect(runsOf([variant], 10, [property])).toEqual([`${property} broken`])
  })

  test('quorum=f-plus-one violates Agreement once the primary has two signed requests', {
    tags: 'full',
  }, () => {
    const requests = ['A', 'B'].map((command) => ({
      atMs: 0,
      client: `c${command}`,
      to: 'r0',
      body: { type: 'submit', command },
    }))
    const { verdicts } = fuzz(reading(pbft, ['quorum=f-plus-one']), {
      seeds: 300,
      properties: ['Agreement'],
      requests,
      limits: { traitors: ['r0'], lies: 0.5 },
      shrink: false,
    })
    expect(verdicts.map(({ kind }) => kind)).toEqual(['broken'])
  })
})

test('a steady stream of requests does not prevent replacing a silent primary', { tags: 'full' }, () => {
  const requests = Array.from({ length: 20 }, (_, i) => ({
    atMs: 100 * i,
    client: `c${i}`,
    to: 'r1',
    body: { type: 'submit', command: `x${i}` },
  }))
  const silent = { untilMs: 2000, traitors: ['r0'], lies: 1, strategies: ['withhold'] as const }
  const { moments } = simulate(makeModel(pbft), { seed: 1, untilMs: 2000, requests, faults: silent })
  const first = moments.find(({ outputs }) => outputs.some(({ node }) => node !== 'r0'))
  expect(first?.timeUs).toBeLessThan(1_000_000)
})

test('a pre-prepare may arrive before its new-view message', () => {
  const run = byHand(makeModel(pbft)).cut(['r0'], ['r1', 'r2', 'r3'])
  run.request('r1', { type: 'submit', command: 'A' }).deliverAll()
  for (const node of ['r1', 'r2'])
    run.take({ kind: 'fire', node, timer: 'timeout', arg: null }).deliverAll({ type: 'newView' })
  expect(run.sent.some(({ to, body }) => to === 'r2' && body.type === 'prePrepare')).toBe(true)
  run.deliverAll()
  for (const node of ['r1', 'r2', 'r3'])
    expect(run.outputs).toContainEqual({ node, body: { type: 'execute', index: 1, command: 'A' } })
})
