/** Outbox, broker, inbox and half message: what they promise, and what each missing piece breaks. */
import { describe, expect, test } from 'vitest'
import { alternatives, protocols } from '../../../src/protocols/index.ts'
import { halfMessage } from '../../../src/protocols/sagas/halfMessage.ts'
import { outbox } from '../../../src/protocols/sagas/outbox.ts'
import { brokenNow } from '../../../src/run/explore/evaluateProperties.ts'
import { explore } from '../../../src/run/explore/explore.ts'
import { commands } from '../../../src/scenario/commands/index.ts'
import { Session } from '../../../src/scenario/session.ts'
import { apply, begin } from '../../../src/world/apply.ts'
import type { Protocol } from '../../../src/world/model.ts'
import { lead, reading, searched } from '../stories.ts'

const ANY_TIME = { timeouts: Number.POSITIVE_INFINITY }
const SAFE = ['NoLostEvent', 'NoPhantomEvent', 'EffectOnce']

interface Paid {
  readonly flaws?: readonly string[]
  readonly wire?: 'bag' | 'set'
  readonly commits?: string
  /** Orders to pay, each by a client of its own; the poison ones end in `!`. */
  readonly orders?: readonly string[]
}

/** A model whose clients have asked, and the world in which they have. */
function asked(protocol: Protocol, { flaws = [], wire = 'set', commits = 'yes', orders = ['t1'] }: Paid) {
  const model = reading(protocol, flaws, { params: { commits }, options: { wire } })
  let from = begin(model).world
  orders.forEach((order, i) => {
    const body = { type: 'pay', tx: order.replace('!', ''), poison: order.endsWith('!') }
    const applied = apply(model, from, { kind: 'request', client: `c${i + 1}`, to: 'orders', body })
    if (applied.kind === 'refused') throw new Error(applied.why)
    from = applied.world
  })
  return { model, from }
}

/** Verdicts of all three promises, as one word each. */
function promises(protocol: Protocol, paid: Paid, budgets: object): string[] {
  const { model, from } = asked(protocol, paid)
  return explore(model, { from, properties: SAFE, budgets }).verdicts.map((verdict) => verdict.kind)
}

const HELD = ['held', 'held', 'held']

/** Runs the commands, and then an order every 10 ms for as long as this. Gives the orders that took effect. */
function shippedUnderLoad(forMs: number, ...lines: readonly string[]): string[] {
  const session = new Session({ protocols, alternatives, commands })
  for (const line of lines) session.execute(line)
  for (let i = 1; i <= forMs / 10; i++) {
    session.execute(`request client orders pay tx=new${i}`)
    session.execute('run 10ms')
  }
  return session.run!.moments.flatMap(({ outputs }) =>
    outputs.flatMap(({ body }) => (body.type === 'effect' ? [String(body['id'])] : [])),
  )
}

describe('the outbox', () => {
  test.each<[string, Paid, object]>([
    ['one crash, at any point', {}, { ...ANY_TIME, crashes: 1 }],
    ['two crashes', {}, { ...ANY_TIME, crashes: 2 }],
    ['a transaction that may be refused', { commits: 'any' }, { ...ANY_TIME, crashes: 1 }],
    ['two orders, one of which cannot be processed', { orders: ['t1!', 't2'] }, { ...ANY_TIME, crashes: 1 }],
  ])('keeps its promises: %s', (_, paid, budgets) => {
    expect(promises(outbox, paid, budgets)).toEqual(HELD)
  })

  test('acts on nothing that is not committed, and once, under loss, copies and a crash on a bag wire', () => {
    const { model, from } = asked(outbox, { wire: 'bag' })
    const budgets = { crashes: 1, drops: 1, duplicates: 1, timeouts: 3 }
    const seen = explore(model, { from, properties: ['NoPhantomEvent', 'EffectOnce'], budgets })
    expect(seen.verdicts.map((verdict) => verdict.kind)).toEqual(['held', 'held'])
  })

  test.each<[string, string, string, Paid, object]>([
    ['place=commit-then-send', 'NoLostEvent', 'broken in 2', {}, { ...ANY_TIME, crashes: 1 }],
    ['place=send-then-commit', 'NoPhantomEvent', 'broken in 3', { wire: 'bag' }, { crashes: 1 }],
    ['place=send-then-commit', 'NoPhantomEvent', 'broken in 3', { wire: 'bag', commits: 'any' }, {}],
    ['relay=delete-first', 'NoLostEvent', 'broken in 3', {}, { ...ANY_TIME, crashes: 1 }],
    ['consume=no-inbox', 'EffectOnce', 'broken in 5', {}, {}],
    ['consume=in-memory', 'EffectOnce', 'broken in 6', {}, { crashes: 1 }],
    ['consume=inbox-after', 'EffectOnce', 'broken in 6', {}, { crashes: 1 }],
    ['consume=inbox-before', 'NoLostEvent', 'broken in 5', {}, { ...ANY_TIME, crashes: 1 }],
    ['refused=for-ever', 'Progress', 'broken in 3', { orders: ['t1!', 't2'] }, ANY_TIME],
    ['sends=all', 'InOrder', 'broken in 5', { orders: ['t1', 't2'] }, ANY_TIME],
    ['refused=drop', 'NoLostEvent', 'broken in 2', { orders: ['t1!'] }, ANY_TIME],
  ])('%s breaks %s: %s', (flaw, property, verdict, paid, budgets) => {
    const broken = asked(outbox, { ...paid, flaws: [flaw] })
    expect(searched(broken.model, property, { from: broken.from, budgets })).toBe(verdict)
    const right = asked(outbox, paid)
    expect(searched(right.model, property, { from: right.from, budgets })).toBe('held')
  })

  test('under load no order waits for the orders after it', () => {
    const shipped = shippedUnderLoad(300, 'cluster outbox orders broker stock')
    expect(shipped.length).toBeGreaterThan(20)
    expect(shipped[0]).toBe('new1')
  })

  test('is not there at once: that is what it costs', () => {
    const { model, from } = asked(outbox, { wire: 'bag' })
    expect(searched(model, 'AtOnce', { from })).toBe('broken in 2')
  })
})

describe('the half message', () => {
  test.each<[string, Paid, object]>([
    ['one crash, and a transaction that may be refused', { commits: 'any' }, { ...ANY_TIME, crashes: 1 }],
    ['two crashes', {}, { ...ANY_TIME, crashes: 2 }],
    ['a client that asks twice', { orders: ['t1', 't1'] }, { ...ANY_TIME, crashes: 1 }],
    ['two orders, of which one may be without an answer for ever', { orders: ['t1', 't2'] }, ANY_TIME],
  ])('keeps its promises: %s', (_, paid, budgets) => {
    expect(promises(halfMessage, paid, budgets)).toEqual(HELD)
  })

  test('what comes late of a try that a crash has ended does not decide the next one', () => {
    const { model, from } = asked(halfMessage, { wire: 'bag' })
    const afterCrash = lead(
      model,
      [
        'orders receives pay',
        'broker receives half',
        'orders crashes',
        'orders restarts',
        "broker's timer check fires",
        'orders receives check',
      ],
      from,
    )
    const again = lead(
      model,
      [
        { kind: 'request', client: 'c1', to: 'orders', body: { type: 'pay', tx: 't1', poison: false } },
        'orders receives pay',
        'broker receives half',
        'orders receives half_ok',
        'broker receives rollback',
      ],
      afterCrash,
    )
    const noLostEvent = model.properties.find(({ name }) => name === 'NoLostEvent')!
    expect(brokenNow(model, again, noLostEvent)).toBe(null)
  })

  test('asks what has become of a half message while others keep coming', () => {
    const lines = [
      'cluster half-message orders broker stock',
      'request ann orders pay tx=t1',
      'deliver pay',
      'deliver half',
      'deliver half_ok',
      'drop commit',
    ]
    expect(shippedUnderLoad(300, ...lines)).toContain('t1')
  })

  test('loses an event where the check-back is answered from memory: 4 steps', () => {
    const { model, from } = asked(halfMessage, { flaws: ['checkBack=from-memory'] })
    expect(searched(model, 'NoLostEvent', { from, budgets: { ...ANY_TIME, crashes: 1 } })).toBe('broken in 4')
  })
})
