/** Tests the faults, workloads and searches that `new exercise` chooses, and its copies of flaws. */
// @module-tag full
import { expect, test } from 'vitest'
import { flawsOf } from '../../../cli/commands/new/flawedAnswers.ts'
import { builtInFiles, copyNodes } from '../../../cli/commands/new/source/copyNodes.ts'
import { diffBetween } from '../../../cli/commands/new/source/flawSource.ts'
import { defineNode, defineProtocol } from '../../../src/checks.ts'
import { once } from '../../../src/core/base/once.ts'
import { protocols } from '../../../src/core/protocols/index.ts'
import { applyDiff } from '../../../src/exercises/audit/applyDiff.ts'
import { probeProtocol } from '../../../src/exercises/generate/probeProtocol.ts'
import { searchForFlaw } from '../../../src/exercises/generate/searchForFlaw.ts'
import { flaws, stopAndWait } from './stopAndWait.ts'

const probed = once(() => probeProtocol(stopAndWait))

test('a fault that breaks the protocol is left out, with the reason', () => {
  const { faults, weakened, randomRuns } = probed()
  expect(faults.map(({ kind }) => kind)).toEqual(['duplicate', 'loss'])
  expect(weakened[0]).toMatch(/leave out crashes.*violates Once/)
  expect(randomRuns).toMatchObject([{ properties: ['Once', 'Arrives', 'EveryRequestAnswered'] }])
})

test('an empty list of tolerated faults means none, and the searches keep both clients', () => {
  const { faults, searches, weakened } = probeProtocol({ ...stopAndWait, tolerates: [] })
  expect([...faults, ...weakened]).toEqual([])
  expect(searches.map(({ clients }) => Object.keys(clients).length)).toEqual([2, 2])
})

test('clients compete with equal values, and with distinct ones', () => {
  const texts = probed().contests.map(
    (clients) =>
      new Set(
        Object.values(clients)
          .flat()
          .map(({ body }) => body.text),
      ).size,
  )
  expect(texts).toEqual([1, 6])
})

test('competing clients also send a request that has no effect in a new cluster', () => {
  const server = defineNode({
    start: () => ({ queue: [] }),
    on: {
      acquire({ queue }, request, ctx) {
        if (queue.push(request) === 1) ctx.reply(request, { type: 'granted' })
      },
      release({ queue }, request, ctx) {
        if (queue.shift() === undefined) return
        ctx.reply(request, { type: 'released' })
        if (queue.length > 0) ctx.reply(queue[0], { type: 'granted' })
      },
    },
  })
  const kind = { to: 'server', fields: {}, says: '' }
  const requests = { acquire: kind, release: kind }
  const lock = defineProtocol({
    name: 'lock',
    cluster: ['n1'],
    roles: () => ({ server }),
    requests,
    properties: [],
    tolerates: [],
  })
  const { contests, progress } = probeProtocol(lock)
  expect(contests[0].user3.map(({ body }) => body.type)).toEqual(['acquire', 'release', 'acquire', 'release'])
  expect(progress).toEqual(['EveryRequestAnswered'])
})

test('a flaw that needs a late acknowledgment and a loss gets its search', () => {
  const { searchable, faults } = probed()
  expect(searchForFlaw(stopAndWait, flaws[0], searchable, faults.slice(1))).toMatchObject({
    property: 'Arrives',
    budgets: { drops: 1 },
  })
})

test('each flaw of a built-in protocol becomes a diff of its solution', () => {
  const tcc = protocols.find(({ name }) => name === 'tcc')!
  const copy = (flaw?) => copyNodes(tcc, builtInFiles(tcc), flaw).solution!
  const solution = copy()
  const copies = flawsOf(tcc).map(copy)
  expect(new Set([solution, ...copies]).size).toBeGreaterThan(5)
  for (const flawed of copies) {
    const [applied] = applyDiff([{ name: 'solution.ts', text: solution }], diffBetween(solution, flawed))
    expect(applied!.text.split(/\s+/)).toEqual(flawed.split(/\s+/))
  }
})
