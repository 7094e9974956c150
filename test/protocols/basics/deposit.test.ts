/** The payment: each one is booked in the end, and a bank or a shop that does nothing is noticed. */
import { expect, test } from 'vitest'
import { deposit } from '../../../src/protocols/basics/deposit.ts'
import type { Protocol } from '../../../src/world/model.ts'
import { makeModel, variant } from '../../../src/world/protocol.ts'
import { lead, reading, searched } from '../stories.ts'

const within = { crashes: 1, mayCrash: ['bank'], timeouts: Number.POSITIVE_INFINITY }

/** Whether a payment that has reached the shop is booked in the end, with lost messages and a crash of the bank. */
function booked(model: ReturnType<typeof makeModel>): string {
  const pay = { kind: 'request', client: 'ann', to: 'shop', body: { type: 'pay', id: 'o1' } } as const
  return searched(model, 'Booked', { from: lead(model, [pay, 'shop receives']), budgets: within })
}

const ignoring: Protocol = variant(deposit, 'ignoring', { isNew: () => false })

test('a payment that the shop has received is booked in the end', () => {
  expect(booked(reading(deposit, [], { options: { wire: 'set' } }))).toBe('held')
})

test('a shop that asks once, or a bank that books nothing, does not get past', () => {
  expect(booked(reading(deposit, ['again=never'], { options: { wire: 'set' } }))).toMatch('broken')
  expect(booked(makeModel(ignoring, { options: { wire: 'set' } }))).toMatch('broken')
})
