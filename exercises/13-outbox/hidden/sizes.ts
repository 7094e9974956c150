/** Tests both ends with long IDs, many orders and a large stock. */
import { message, show } from '../../shared/bulkRun.ts'
import { type Start, sampleOf, withLongAndMany } from '../../shared/largeSizes.ts'

const PIECES = 2 ** 40

function publishesEveryOrder(start: Start, txs: readonly string[]): void {
  const run = start({ role: 'producer', self: 'orders', peers: ['broker'], config: { commits: 'yes' } })
  const publications = txs.map((tx) => message('orders', 'broker', { type: 'publish', tx }))
  for (const tx of txs)
    run.ask('orders', 'ann', { type: 'pay', tx }, { type: 'pay_ok', tx, decision: 'commit' })
  run.expect(publications, 1000).forget().expect(publications, 1000)
  run.forget().restart('orders').expect(publications, 1000)
  run.receiveAll(txs.map((tx) => message('broker', 'orders', { type: 'published', tx })))
  run
    .forget()
    .wait(2000)
    .expectNone(message('orders', 'broker', { type: 'publish' }))
  const unpaid = txs.find((tx) => run.readDisk('orders', `paid ${tx}`) !== true)
  if (unpaid !== undefined) run.fail(`the payment of ${show(unpaid)} is not on the disk`)
}

function shipsEveryOrderOnce(start: Start, txs: readonly string[]): void {
  const closed = txs.map((tx) => `${tx}!`)
  const run = start({
    role: 'consumer',
    self: 'stock',
    peers: ['broker'],
    config: { closed, pieces: PIECES },
  })
  const ship = (tx: string, attempt: number) =>
    run.ask('stock', 'broker', { type: 'event', tx, attempt }, { type: 'ack', tx })
  for (const tx of txs) ship(tx, 1)
  for (const tx of sampleOf(txs)) ship(tx, 2)
  run.restart('stock')
  for (const tx of sampleOf(txs)) ship(tx, 70_000)
  for (const tx of sampleOf(closed)) {
    for (let attempt = 1; attempt <= 5; attempt++)
      run.receive('stock', 'broker', { type: 'event', tx, attempt })
    run.expect([message('stock', 'broker', { type: 'reject', tx })])
  }
  const shelf = run.readDisk('stock', 'shelf')
  if (shelf !== PIECES - txs.length) run.fail(`shelf is ${show(shelf)} instead of ${PIECES - txs.length}, so not every order was shipped exactly once`)
}

export function expectRulesAtLargeSizes(): void {
  withLongAndMany(
    'orders publishes every paid order at least once a second, even after a restart, until the broker confirms it',
    publishesEveryOrder,
  )
  withLongAndMany(
    'stock ships every order from a large stock exactly once, even after a restart, and rejects those with closed accounts',
    shipsEveryOrderOnce,
  )
}
