/** The hidden checks of the bank: one for each rule of the task, and then a search. */
import { byHand, explicitSteps, explored, type HandRun, makeModel, scenariosOn } from 'splitbrain/checks'
import { expect, test } from 'vitest'
import { protocol } from './cluster.ts'

scenariosOn(() => [protocol()])
explicitSteps()

const payment = (id: string) => ({ type: 'pay', id })
const start = (clients = {}): HandRun => byHand(makeModel(protocol(), { clients }))

/** Delivers the shop's next request to the bank, which must reply with `total`. */
function expectTotal(run: HandRun, id: string, total: number): HandRun {
  run.deliver({ type: 'add', id })
  const reply = run.moments.at(-1)!.sent.find(({ to, body }) => to === 'shop' && body.type === 'added')?.body
  // After a crash, the mistake is an earlier write, which the report finds by itself.
  const step = run.trace.some(({ kind }) => kind === 'crash') ? undefined : run.trace.length
  const fail = (happened: string): never => run.fail(happened, undefined, step)
  if (reply === undefined) fail(`the bank got add for ${id}, but didn't reply with added`)
  else if (reply['id'] !== id) fail(`the bank replied with added, but without the id ${id}`)
  else if (reply['total'] !== total)
    fail(`the payments add up to ${total}, but the bank's total is ${JSON.stringify(reply['total'] ?? null)}`)
  return run
}

function pay(run: HandRun, id: string, total: number): HandRun {
  return expectTotal(run.request('shop', payment(id), 'ann').deliver({ type: 'pay' }), id, total)
}

test('books a payment', {
  meta: {
    rung: 1,
    points: 1,
    section: 'Nodes and messages',
    expected: 'the bank replies `added` with a total of 10, and then with 20 for a second payment',
    why: 'the shop confirms a payment only when the bank has replied',
    hints: [
      'Append the ID to the ledger, and then reply with $10 for each entry in it.',
      "The total is 10 * ctx.disk.records('ledger').length, after you have appended the ID.",
    ],
  },
}, () => {
  pay(pay(start(), 'o1', 10).wait(5), 'o2', 20)
})

test('books a retry only once', {
  meta: {
    rung: 2,
    points: 1,
    section: 'Idempotency keys',
    expected:
      'the first reply is lost, and every retry of that payment is confirmed without raising the total',
    why: "the shop can't tell whether its request or the reply was lost",
    hints: [
      'Is the ID already in the ledger? The shop still needs a reply if it is.',
      "Append only if ctx.disk.records('ledger').includes(id) is false, and reply in both cases.",
    ],
  },
}, () => {
  const run = pay(start(), 'o1', 10)
    .drop({ type: 'added' })
    .take({ kind: 'fire', node: 'shop', timer: 'retry', arg: 'o1' })
  expectTotal(run, 'o1', 10).wait(5)
  pay(run, 'o2', 20).wait(5)
  pay(run, 'o1', 20)
})

test('keeps a confirmed payment through a power failure', {
  meta: {
    rung: 2,
    points: 1,
    section: 'Crashes and durability',
    expected: 'after a crash, a second payment brings the total to 20',
    why: 'Ann has been told that she paid',
    hints: [
      'Only the disk survives a crash, and an appended entry is not on it until you call ctx.disk.sync().',
    ],
  },
}, () => {
  pay(pay(start(), 'o1', 10).wait(5).crash('bank').restart('bank'), 'o2', 20)
})

test('is right in every order of events', {
  meta: {
    rung: 4,
    points: 1,
    section: 'Searching for bugs',
    expected: 'the totals of three payments are 10, 20 and 30, despite a timeout and a crash',
    why: 'a retry can arrive late, and the power can fail between two lines of your handler',
    hints: ['Look for the ID in the whole ledger on disk, and sync before you reply.'],
  },
}, () => {
  // A bank that never replies would pass the search.
  pay(start(), 'o1', 10)
  const ann = ['o1', 'o2', 'o3'].map((id) => ({ to: 'shop', body: payment(id) }))
  expect(explored(start({ ann }), { budgets: { timeouts: 1, crashes: 1, mayCrash: ['bank'] } })).toHold()
})
