// Every schedule of two clients, with one crash.
import { assertHolds, explored } from 'splitbrain/checks'
import { test } from 'vitest'
import { lock } from './lock.ts'

test('one client at a time holds the lock', () => {
  assertHolds(explored(lock, { budgets: { crashes: 1 }, strict: true }))
})
