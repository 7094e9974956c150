/** Tests three-phase commit among many sites. */
import { type BulkRun, type Emitted, message, output } from '../../shared/bulkRun.ts'
import { HUNDREDS, meshOf, type Start, withMany } from '../../shared/largeSizes.ts'

/** The sites are `c`, `p1`, `p2` and so on, so their order is not that of their names. */
function begin(start: Start, count: number, lastVotes: string, loses: BulkRun['loses']) {
  const order = ['c', ...Array.from({ length: count - 1 }, (_, i) => `p${i + 1}`)]
  const votesOf = (site?: string) => (site === order.at(-1) ? lastVotes : 'yes')
  const run = start(
    ...meshOf('site', order).map((one) => ({ ...one, config: { order, votes: votesOf(one.self) } })),
  )
  run.loses = loses
  return { run: run.receive('c', 'ann', { type: 'begin' }), order }
}

const decisions = (sites: readonly string[], fields = {}) =>
  sites.map((site) => output(site, { type: 'decide', ...fields }))

function countsEveryVote(start: Start, { length }: readonly string[]): void {
  const unanimous = begin(start, length, 'yes', () => false)
  unanimous.run.expect(decisions(unanimous.order, { decision: 'commit' }))
  const { run, order } = begin(start, length, 'no', () => false)
  run.expect(decisions(order, { decision: 'abort' }))
}

function terminates(start: Start, { length }: readonly string[]): void {
  // In the second run, only the last two sites are left.
  for (const stopping of [1, length - 2]) {
    const isLate = ({ to, body }: Emitted) => to === `p${length - 1}` && body.type === 'preCommit'
    const { run, order } = begin(start, length, 'yes', isLate)
    run.expectNone(output('c', { type: 'decide' }))
    const [stopped, running] = [order.slice(0, stopping), order.slice(stopping)]
    run.loses = ({ to }) => stopped.includes(to!)
    for (const who of stopped)
      run.receiveAll(running.map((site) => message(who, site, { type: 'down', who })))
    const decision = run.expect(decisions(running)).find(output(running[0]!, { type: 'decide' }))!['decision']
    run.expect(decisions(running, { decision }))
  }
}

export function expectRulesAtLargeSizes(): void {
  withMany(
    'many sites all commit if all vote yes, and all abort if only the last one votes no',
    countsEveryVote,
    HUNDREDS,
  )
  withMany(
    'c waits for the ack of the last of many sites. When c stops, or all sites but the last two, the others decide alike',
    terminates,
    HUNDREDS,
  )
}
