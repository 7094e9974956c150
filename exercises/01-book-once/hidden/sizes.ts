/** Tests the bank with long IDs and many payments. */
import { type Start, sampleOf, withLongAndMany } from '../../shared/largeSizes.ts'

function booksOnce(start: Start, ids: readonly string[]): void {
  const run = start({ role: 'bank', peers: ['shop'] })
  const add = (id: string, total: number) =>
    run.ask('bank', 'shop', { type: 'add', id }, { type: 'added', id, total })
  for (const [i, id] of ids.entries()) add(id, 10 * (i + 1))
  for (const id of sampleOf(ids)) add(id, 10 * ids.length)
  run.restart('bank')
  for (const id of sampleOf(ids)) add(id, 10 * ids.length)
}

export function expectRulesAtLargeSizes(): void {
  withLongAndMany(
    'the bank books each payment, and the total stays the same when some arrive again, even after a power failure',
    booksOnce,
  )
}
