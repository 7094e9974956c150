/** Compares `explore` with a search over plain objects, on models of over 100,000 states. */

import { twoPhaseCommit } from '../../src/core/protocols/commit/twoPhaseCommit.ts'
import { twoPhaseLamport } from '../../src/core/protocols/commit/twoPhaseLamport.ts'
import { paxos } from '../../src/core/protocols/paxos/paxos.ts'
import { raftElection } from '../../src/core/protocols/raft/raftElection.ts'
import { abd } from '../../src/core/protocols/registers/abd.ts'
import { linearizableRegister } from '../../src/core/protocols/shared/clients.ts'
import type { ExploreOptions } from '../../src/core/run/explore/exploration.ts'
import { explore } from '../../src/core/run/explore/explore.ts'
import { apply, begin } from '../../src/core/world/apply.ts'
import type { Predicate } from '../../src/core/world/invariants/predicate.ts'
import type { Model, ProtocolDefinition } from '../../src/core/world/model.ts'
import { defineProtocol, makeModel, requestBody } from '../../src/core/world/protocol.ts'
import { exploreNaively } from '../core/run/explore/naive.ts'
import { besideRelease } from './besideRelease.ts'
import { type Figures, heldBytes, peakBytes, timed } from './measure.ts'
import { programCost } from './programCost.ts'

/** The baseline is slow and its rate is constant, so it searches only part of the state space. */
const NAIVE_STATES = 4000

const put = (to: string, value: string) => ({ to, body: { type: 'put', value } })
const get = (to: string) => ({ to, body: { type: 'get' } })

const twoPhaseNames = (n: number): string[] => ['tm', ...Array.from({ length: n }, (_, i) => `rm${i + 1}`)]

/** Measures the whole `explore` command on Lamport's two-phase commit with `n` resource managers. */
function commandRow(n: number, ...flags: readonly string[]): Promise<Figures> {
  const args = ['explore', 'two-phase-lamport', 'AC1', '--cluster', twoPhaseNames(n).join(' '), ...flags]
  return besideRelease({ pairs: 7 }, (root) => programCost(args, '', root).seconds)
}

/** Explores Lamport's two-phase commit with `n` resource managers. */
function twoPhase(n: number, symmetry: boolean) {
  const names = twoPhaseNames(n)
  const budgets = { timeouts: Number.POSITIVE_INFINITY }
  return timed(() =>
    explore(makeModel(twoPhaseLamport, { names }), { properties: ['AC1'], budgets, symmetry }),
  )
}

/** Searches the same states with an invariant that reads every node, or else with the protocol's own fold. */
function twoPhaseWith(invariants: ProtocolDefinition['invariants'] | null) {
  const protocol = invariants
    ? defineProtocol({ ...twoPhaseLamport, properties: [], invariants })
    : twoPhaseLamport
  const options = { properties: ['AC1'], budgets: { timeouts: Number.POSITIVE_INFINITY } }
  return timed(() => explore(makeModel(protocol, { names: twoPhaseNames(7) }), options))
}

const agrees: Predicate = (nodes) => {
  const all = Object.values(nodes).map((node) => 'rmState' in node && node.rmState)
  return !(all.includes('committed') && all.includes('aborted'))
}

/** The worst case, in which hardly any two states agree on all that the invariant reads. */
const readsAll: Predicate = (nodes, more) =>
  Object.values(nodes).every((node) => Object.values(node).length > 0) && agrees(nodes, more)

export const exploreRows: { readonly [name: string]: () => Figures | Promise<Figures> } = {
  'beside the release: explore, three managers': () => commandRow(3),
  'beside the release: explore, seven managers': () => commandRow(7, '--timeouts', 'any'),
  'beside the release: explore, ten managers with symmetry': () =>
    commandRow(10, '--timeouts', 'any', '--symmetry'),
  'explore two-phase commit with an invariant': () => {
    const fastest = (invariants: Parameters<typeof twoPhaseWith>[0]) =>
      [twoPhaseWith(invariants), twoPhaseWith(invariants)].sort((a, b) => a.seconds - b.seconds)[0]!
    const [fold, invariant, worst] = [fastest(null), fastest({ AC1: agrees }), fastest({ AC1: readsAll })]
    return {
      states: invariant.result.distinct,
      'states with the fold': fold.result.distinct,
      'CPU s with the fold': fold.seconds,
      'CPU s with the invariant': invariant.seconds,
      'times as slow as the fold [<= 2]': invariant.seconds / fold.seconds,
      'times as slow, reading every field': worst.seconds / fold.seconds,
    }
  },
  'explore two-phase commit with symmetry': () => {
    const [ten, eight, plain] = [twoPhase(10, true), twoPhase(8, true), twoPhase(8, false)]
    return {
      'ten managers: states': ten.result.distinct,
      'ten managers: CPU s [< 5]': ten.seconds,
      'eight managers: states': eight.result.distinct,
      'eight managers, plain search: states': plain.result.distinct,
      'eight managers: times as fast as the plain search': plain.seconds / eight.seconds,
    }
  },
  'explore two-phase commit, two crashes and two losses': () => {
    const model = makeModel(twoPhaseCommit, { params: { votes: 'any' } })
    const first = apply(model, begin(model).world, {
      kind: 'request',
      client: 'client',
      to: 'tm',
      body: requestBody(twoPhaseCommit, 'begin', {}),
    })
    if (first.kind === 'refused') throw new Error(first.why)
    const budgets = { crashes: 2, drops: 2, timeouts: 4 }
    return compared(model, { from: first.world, properties: ['AC1'], budgets })
  },
  'explore Raft election, three servers, two terms': () =>
    compared(makeModel(raftElection, { params: { terms: 2 } }), { budgets: { timeouts: 4 } }),
  'explore Paxos, three acceptors, two proposers': () =>
    compared(makeModel(paxos), {
      properties: ['Agreement'],
      budgets: { timeouts: 2 },
      maxWorlds: 1_500_000,
    }),
  'explore ABD, three servers, two clients': () => {
    const clients = { c1: [put('s1', 'A'), get('s2')], c2: [put('s2', 'B'), get('s1')] }
    return compared(
      makeModel(abd, { names: ['s1', 's2', 's3'], clients, properties: [linearizableRegister] }),
      { maxWorlds: 1_500_000 },
    )
  },
}

function compared(whole: Model, options: ExploreOptions): Figures {
  const { from, properties = [], budgets } = options
  const kept = whole.properties.filter((p) => properties.includes(p.name))
  const model = { ...whole, properties: kept }
  const start = from && {
    ...from,
    folds: kept.map((p) => from.folds[whole.properties.indexOf(p)]!),
  }
  const before = heldBytes()
  const packed = timed(() =>
    explore(model, { ...options, ...(start && { from: start }), maxWorlds: 3_000_000, ...only(options) }),
  )
  const bytes = peakBytes() - before
  const naive = timed(() => exploreNaively(model, budgets, start, NAIVE_STATES))
  const { distinct, generated, depth, handlerCalls } = packed.result
  const rate = distinct / packed.seconds
  const naiveRate = naive.result.distinct / naive.seconds
  return {
    worlds: distinct,
    depth,
    'choices a world': generated / distinct,
    'worlds a second': rate,
    'choices a second': generated / packed.seconds,
    'worlds a second, plain objects': naiveRate,
    'times as fast as plain objects (>= 40)': rate / naiveRate,
    'peak bytes a world (<= 120)': bytes / distinct,
    'handler calls, % of choices (< 1)': (100 * handlerCalls) / generated,
  }
}

function only({ maxWorlds }: ExploreOptions): Pick<ExploreOptions, 'maxWorlds'> {
  return maxWorlds === undefined ? {} : { maxWorlds }
}
