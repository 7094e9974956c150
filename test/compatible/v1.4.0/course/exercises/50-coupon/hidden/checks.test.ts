/** Gives each stage its points and hints. */
import { runStage } from 'splitbrain/checks'
import { test } from 'vitest'

const rules = {
  OneWinner: { says: 'Exactly one caller may redeem a coupon', hint: 'Which statement decides who gets the coupon?' },
}
const meta = { points: 1, why: 'a coupon is worth money', hints: ['An UPDATE reports how many rows it has changed.'] }

test('redeems a coupon', { meta: { ...meta, rung: 1, expected: 'Ann redeems it' } }, () => runStage('one user', { rules }))

test('has one winner', { meta: { ...meta, rung: 2, expected: 'either Ann or Bob redeems it' } }, () => runStage('two users', { rules }))
