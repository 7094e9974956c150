/** Tests the participant with long IDs and many transactions. */
import { message, output } from '../../shared/bulkRun.ts'
import { type Start, sampleOf, withLongAndMany } from '../../shared/largeSizes.ts'

const RM1 = { role: 'participant', self: 'rm1', peers: ['rm2'], config: { coordinator: 'tm', votes: 'yes' } }

function resolvesEveryTransaction(start: Start, txs: readonly string[]): void {
  const run = start(RM1)
  const inquiriesTo = (node: string) => txs.map((tx) => message('rm1', node, { type: 'inquire', tx }))
  const commits = txs.map((tx) => output('rm1', { type: 'decide', tx, decision: 'commit' }))
  for (const tx of txs) run.ask('rm1', 'tm', { type: 'prepare', tx }, { type: 'vote', tx, yes: true })
  run.expect(inquiriesTo('rm2'), 5000)
  run.forget().restart('rm1').expect(inquiriesTo('rm2'), 5000).expect(inquiriesTo('tm'), 20_000)
  run.receiveAll(txs.map((tx) => message('rm2', 'rm1', { type: 'decision', tx, decision: 'commit' })))
  run.expect(commits).forget().restart('rm1').expect(commits)
  for (const tx of sampleOf(txs))
    run.ask('rm1', 'rm2', { type: 'inquire', tx }, { type: 'decision', tx, decision: 'commit' })
}

function remembersEveryAbort(start: Start, txs: readonly string[]): void {
  const run = start(RM1)
  for (const tx of txs)
    run.ask('rm1', 'rm2', { type: 'inquire', tx }, { type: 'decision', tx, decision: 'abort' })
  run.restart('rm1').receiveAll(sampleOf(txs).map((tx) => message('tm', 'rm1', { type: 'prepare', tx })))
  run.expectNone(message('rm1', 'tm', { type: 'vote', yes: true }))
}

export function expectRulesAtLargeSizes(): void {
  withLongAndMany(
    'rm1 is in doubt about every transaction. It asks about each, even after a restart, and then remembers each commit',
    resolvesEveryTransaction,
  )
  withLongAndMany(
    'rm1 answers inquiries with abort before it has voted, restarts, and votes yes on none of those transactions',
    remembersEveryAbort,
  )
}
