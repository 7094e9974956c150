/** Tests the bank with long IDs, many purchases and large amounts. */
import { output } from '../../shared/bulkRun.ts'
import {
  HUNDREDS,
  LARGE_NUMBERS,
  type Start,
  sampleOf,
  withLargeNumbers,
  withLongAndMany,
  withLongStrings,
  withMany,
} from '../../shared/largeSizes.ts'

function startBank(start: Start, balance: number) {
  const run = start({ role: 'bank', peers: ['app'], config: { balance } })
  const ask = (type: string, tx: string, amount: number, reply: string) =>
    run.ask('bank', 'app', { type, tx, amount }, { type: reply, tx })
  const expectAvailable = (available: number) =>
    run
      .forget()
      .restart('bank')
      .expect([output('bank', { type: 'account', available })])
  return { ask, expectAvailable }
}

function remembersEveryReservation(start: Start, txs: readonly string[]): void {
  const { ask, expectAvailable } = startBank(start, txs.length)
  const [first, middle, last] = sampleOf(txs) as [string, string, string]
  for (const tx of txs) {
    ask('try', tx, 1, 'reserved')
    if (tx === first) ask('confirm', tx, 1, 'done')
  }
  expectAvailable(0)
  ask('confirm', first, 1, 'done')
  ask('cancel', first, 1, 'failed')
  ask('cancel', middle, 1, 'done')
  ask('confirm', last, 1, 'done')
  expectAvailable(1)
}

function remembersEveryCancel(start: Start, txs: readonly string[]): void {
  const { ask, expectAvailable } = startBank(start, 100)
  ask('try', 'a', 10, 'reserved')
  ask('confirm', 'a', 10, 'done')
  ask('try', 'b', 20, 'reserved')
  for (const tx of txs) ask('cancel', tx, 1, 'done')
  ask('try', 'z', 30, 'reserved')
  expectAvailable(40)
  for (const tx of sampleOf(txs)) ask('try', tx, 1, 'refused')
  ask('confirm', 'a', 10, 'done')
  ask('confirm', 'b', 20, 'done')
  expectAvailable(40)
}

function reservesLargeAmounts(start: Start): void {
  for (const amount of LARGE_NUMBERS) {
    const { ask, expectAvailable } = startBank(start, 2 * amount + 1)
    ask('try', 't1', amount, 'reserved')
    ask('try', 't2', amount + 2, 'refused')
    expectAvailable(amount + 1)
    ask('cancel', 't1', amount, 'done')
    expectAvailable(2 * amount + 1)
  }
}

export function expectRulesAtLargeSizes(): void {
  const reserves =
    'the bank reserves 1 for each purchase. After a restart, it still knows which are reserved and which is confirmed'
  withLongStrings(reserves, remembersEveryReservation)
  // An answer may sum all records in every handler, so only one scenario has the full size.
  withMany(reserves, remembersEveryReservation, HUNDREDS)
  withLongAndMany(
    'all but three purchases are canceled before their Try. After a restart, the bank still refuses those Tries, and knows the other three',
    remembersEveryCancel,
  )
  withLargeNumbers(
    'the bank reserves and releases a large amount exactly, and refuses one that exceeds the rest by 1',
    reservesLargeAmounts,
  )
}
