/** A user's tests, for `node --test`. */
import { throws } from 'node:assert/strict'
import { test } from 'node:test'
import { assertApp } from 'splitbrain/app'

const stock = new URL('stock.check.ts', import.meta.url)

test('a URL and one check', () => assertApp(stock, { only: 'conditional update' }))

test('a path from the current folder', () => assertApp('app/stuck.check.ts'))

test('a violation throws its report', () => throws(() => assertApp(stock), /OneWinner/))

test('a warning can fail the test', () => {
  throws(() => assertApp('app/unproven.check.ts', { failOnWarning: true }), /Answered/)
})
