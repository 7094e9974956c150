/** Tests the ring with long names, many changes, and as many points as the task allows. */
import type { BulkRun } from '../../shared/bulkRun.ts'
import { type Start, sampleOf, withLongAndMany, withLongStrings, withMany } from '../../shared/largeSizes.ts'

const MAX_POINTS = 99

function add(run: BulkRun, node: string, points: readonly number[]): void {
  run.ask('ring', 'ann', { type: 'add', node, points }, { type: 'add_ok' })
}

function expectNodes(run: BulkRun, place: number, copies: number, nodes: readonly string[]): void {
  run.ask('ring', 'ann', { type: 'locate', place, copies }, { type: 'locate_ok', nodes })
}

function survivesManyChanges(start: Start, nodes: readonly string[]): void {
  const run = start({ role: 'ring' })
  add(run, 'oldest', [0])
  const room = Math.min(MAX_POINTS - 1, nodes.length - 1)
  for (const [i, node] of nodes.entries()) {
    if (i >= room) run.ask('ring', 'ann', { type: 'remove', node: nodes[i - room]! }, { type: 'remove_ok' })
    add(run, node, [i + 1])
  }
  const ring = ['oldest', ...nodes.slice(-room)]
  expectNodes(run, 0, ring.length, ring)
  expectNodes(run.restart('ring'), 0, 2 ** 32, ring)
}

function ordersLongNames(start: Start, nodes: readonly string[]): void {
  for (const order of [nodes, nodes.toReversed()]) {
    const run = start({ role: 'ring' })
    for (const node of order) add(run, node, [7])
    expectNodes(run, 7, nodes.length, nodes)
  }
}

function keepsEveryPoint(start: Start): void {
  const run = start({ role: 'ring' })
  const points = Array.from({ length: MAX_POINTS - 1 }, (_, i) => i + 1)
  add(run, 'a', points)
  add(run, 'b', [MAX_POINTS])
  run.restart('ring')
  for (const place of sampleOf(points)) expectNodes(run, place, 2, ['a', 'b'])
}

export function expectRulesAtLargeSizes(): void {
  withLongAndMany(
    'nodes join and leave a ring of at most 99 points. A lookup lists all that remain, even after a restart',
    survivesManyChanges,
  )
  withLongStrings('nodes that share a place are listed in the order of their whole names', ordersLongNames)
  withMany(
    'a has 98 points in a row, and b has the next. A lookup at any point of a returns a and then b',
    keepsEveryPoint,
    MAX_POINTS,
  )
}
