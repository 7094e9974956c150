/** Tests the recovery job with long names, many branches and many databases. */
import type { Body } from 'splitbrain/checks'
import { message, output } from '../../shared/bulkRun.ts'
import { HUNDREDS, type Start, withLongAndMany, withMany } from '../../shared/largeSizes.ts'

type Fate = 'committed' | 'orphaned' | 'rolled back by hand'

/** Prepares every order at every database. The manager then restarts before it has settled any branch. */
function settlesEveryBranch(
  start: Start,
  orders: readonly string[],
  peers: readonly string[],
  fate: Fate,
): void {
  const run = start({ role: 'manager', self: 'tm1', peers })
  const txs = orders.map((order) => `tm1/${order}`)
  const branches = new Map(peers.map((name) => [name, new Set(txs)]))
  const toAll = (type: string) => peers.flatMap((name) => txs.map((tx) => message('tm1', name, { type, tx })))
  run.respond = ({ to, body: { type, tx } }): Body | null => {
    const own = branches.get(to!)!
    if (type === 'prepare') return fate === 'orphaned' ? null : { type: 'prepared', tx: tx!, yes: true }
    if (type === 'recover') return { type: 'branches', list: [...own], ...(tx !== undefined && { tx }) }
    const isByHand = fate === 'rolled back by hand' && type !== 'forget' && own.has(String(tx))
    const outcome = isByHand ? fate : own.delete(String(tx)) ? 'ok' : 'unknown'
    return { type: 'settled', tx: tx!, call: type, outcome }
  }
  const expectNo = (type: string): void => {
    for (const name of peers) run.expectNone(message('tm1', name, { type }))
  }
  run.loses = ({ body }) => body.type === 'commit'
  run.receiveAll(orders.map((order) => message('ann', 'tm1', { type: 'begin', order })))
  run.expect(toAll('prepare'))
  if (fate === 'orphaned') run.wait(10_000)
  expectNo('rollback')
  run.loses = () => false
  run.forget().restart('tm1')
  if (fate === 'rolled back by hand') {
    run.expect(toAll('forget'), 10_000)
    run.expect(peers.flatMap((database) => txs.map((tx) => output('tm1', { type: 'damage', tx, database }))))
  } else run.expect(toAll(fate === 'orphaned' ? 'rollback' : 'commit'), 10_000)
  expectNo(fate === 'orphaned' ? 'commit' : 'rollback')
}

function expectSettled(expected: string, fate: Fate): void {
  withLongAndMany(expected, (start, orders) => settlesEveryBranch(start, orders, ['rm1'], fate))
  withMany(expected, (start, databases) => settlesEveryBranch(start, ['o1'], databases, fate), HUNDREDS)
}

function waitsForEveryVote(start: Start, peers: readonly string[]): void {
  const run = start({ role: 'manager', self: 'tm1', peers }).receive('tm1', 'ann', {
    type: 'begin',
    order: 'o1',
  })
  const commit = output('tm1', { type: 'decide', decision: 'commit' })
  for (const name of peers)
    run.expectNone(commit).receive('tm1', name, { type: 'prepared', tx: 'tm1/o1', yes: true })
  run.expect([commit], 10_000)
}

export function expectRulesAtLargeSizes(): void {
  expectSettled(
    'every commit is lost and tm1 restarts. Within 10 s, it commits each branch at each database',
    'committed',
  )
  expectSettled(
    'every vote is lost. tm1 leaves the branches alone for 10 s, restarts, and then rolls each one back within 10 s',
    'orphaned',
  )
  expectSettled(
    'an operator rolls back every branch that tm1 has committed. Within 10 s of a restart, tm1 reports and forgets each one',
    'rolled back by hand',
  )
  withMany('tm1 commits only after the last of many databases has voted yes', waitsForEveryVote, HUNDREDS)
}
