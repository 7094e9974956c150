/** Tests both roles with long IDs, many transactions and many participants. */
import type { Body } from 'splitbrain/checks'
import { message, output } from '../../shared/bulkRun.ts'
import { HUNDREDS, type Start, sampleOf, withLongAndMany, withMany } from '../../shared/largeSizes.ts'

const PARTICIPANTS = ['rm1', 'rm2']
const begin = (tx: string) => message('ann', 'tm', { type: 'begin', tx })
const reply = (tx: string, decision: string) => message('tm', 'ann', { type: 'begin_ok', tx, decision })

function recoversEveryCommit(start: Start, txs: readonly string[]): void {
  const config = { coordinator: 'tm', votes: 'yes' }
  const run = start(
    { role: 'coordinator', self: 'tm', peers: PARTICIPANTS },
    { role: 'participant', self: 'rm1', peers: ['rm2'], config },
  )
  // One real participant is enough, and halves the cost. rm2 votes yes and acknowledges each decision.
  run.respond = ({ from, body: { type, tx } }): Body | null => {
    if (from !== 'tm') return null
    if (type === 'prepare') return { type: 'vote', tx: tx!, yes: true }
    return type === 'decision' ? { type: 'ack', tx: tx! } : null
  }
  run.loses = ({ to, body }) => to === 'rm1' && body.type === 'decision'
  run.receiveAll(txs.map(begin)).expect(
    txs.map((tx) => reply(tx, 'commit')),
    5000,
  )
  run.restart('tm').restart('rm1')
  run.loses = () => false
  run.expect(
    txs.map((tx) => output('rm1', { type: 'decide', tx, decision: 'commit' })),
    20_000,
  )
  run.forget().restart('rm1')
  for (const tx of sampleOf(txs)) run.receive('rm1', 'tm', { type: 'prepare', tx })
  run.expectNone(message('rm1', 'tm', { type: 'vote', yes: false }))
  run.expectNone(output('rm1', { type: 'decide', decision: 'abort' }))
}

function abortsEveryTransaction(start: Start, txs: readonly string[]): void {
  const run = start({ role: 'coordinator', self: 'tm', peers: PARTICIPANTS })
  run.receiveAll(txs.map(begin)).expect(
    txs.map((tx) => reply(tx, 'abort')),
    5000,
  )
}

function collectsEveryVote(start: Start, peers: readonly string[]): void {
  for (const voters of [peers, peers.toReversed()]) {
    const run = start({ role: 'coordinator', self: 'tm', peers }).receiveAll([begin('t1')])
    run.expect(peers.map((peer) => message('tm', peer, { type: 'prepare' })))
    for (const voter of voters)
      run
        .expectNone(output('tm', { type: 'decide' }))
        .receive('tm', voter, { type: 'vote', tx: 't1', yes: true })
    run.expect(
      peers.map((peer) => message('tm', peer, { type: 'decision', decision: 'commit' })),
      5000,
    )
  }
}

export function expectRulesAtLargeSizes(): void {
  withLongAndMany(
    'concurrent transactions all commit, but rm1 misses the decisions. After tm and rm1 restart, rm1 commits each one',
    recoversEveryCommit,
  )
  withMany(
    'no votes arrive for concurrent transactions, and tm aborts each one within 5 s',
    abortsEveryTransaction,
  )
  withMany(
    'tm asks each of many participants, commits only after the last yes, and sends each of them the decision',
    collectsEveryVote,
    HUNDREDS,
  )
}
