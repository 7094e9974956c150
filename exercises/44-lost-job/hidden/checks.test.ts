/** The hidden checks of the shop and its warehouse, which run the stages in `stages.ts`. */
import { runStage } from 'splitbrain/checks'
import { test } from 'vitest'

const rules = {
  ShippedOnce: {
    says: 'Eventually, every row of `orders` has exactly one shipment, with its id and sku, and nothing else is shipped.',
    hint: 'Compare the orders with the shipments. At which step was a job lost, repeated, or sent for an order that never committed?',
    after: {
      crash:
        'The crash came between two steps that belong together. What is left in the database to say that the second is still due?',
    },
  },
  Placed: {
    says: "`placeOrder` saves the order and returns `'placed'`, unless a fault interrupts it.",
    hint: "Compare the reply with the rows of orders. Did the order commit before placeOrder returned 'placed'?",
  },
  StopsPublishing: {
    says: 'Publishing eventually stops once the queue has a job for every order.',
    hint: "What tells the relay's next round that this job has been published?",
  },
  NoDeadLetters: {
    says: 'No job ends up as a dead letter.',
    hint: 'Why does ship throw on every delivery? A job that has already been shipped must count as a success.',
  },
}

const outage = {
  rules,
  scripted: true,
  why: 'the task allows an outage, in which up to 1,000 calls in a row time out',
}

const afterOrder = { expected: 'an order is shipped if and only if it has committed, as order 3 did earlier' }

const afterTwoOrders = { expected: 'orders 1 and 2 were placed earlier, and each gets one shipment' }

test('ships each order', {
  meta: {
    rung: 1,
    points: 1,
    section: 'The outbox table',
    expected: 'every order gets one shipment, and then the relay has nothing to do',
    why: 'the shop must work without faults before it can tolerate them',
    hints: [
      'Does every order lead to a job, and does the relay ever finish with it?',
      'The relay needs a record of which jobs are still due, and must update it after publishing.',
      'Select the unsent rows, publish each, and then delete or mark that row by its id.',
    ],
  },
}, async () => {
  await runStage('one order', { rules })
  await runStage('two orders wait for the relay', { rules })
  await runStage('ids are 0 or large, and skus have any characters', {
    rules,
    scripted: true,
    expected: 'every order gets one shipment',
    why: 'a job must carry any id and any sku unchanged',
  })
})

test('ships a duplicate job once', {
  meta: {
    rung: 2,
    points: 2,
    section: 'The outbox table',
    expected: 'one shipment, although two workers handle the job',
    why: 'the queue delivers at least once',
    hints: [
      'What stops the second worker from inserting another shipment?',
      "A SELECT before the INSERT isn't enough, because both workers can find nothing. Let the database reject the duplicate.",
      'Make order_id the primary key of shipments, and insert with ON CONFLICT DO NOTHING.',
    ],
  },
}, async () => {
  await runStage('two workers get the same job', { rules })
  await runStage('a job is delivered again after ten years', {
    rules,
    scripted: true,
    expected: 'every order gets one shipment',
  })
  await runStage('a job is delivered again after 119 others', {
    rules,
    scripted: true,
    expected: 'each of the 120 orders that were placed earlier gets one shipment',
    why: 'other jobs can come between the two deliveries of a job',
  })
})

test(
  'loses no job when the shop crashes',
  {
    meta: {
      rung: 3,
      points: 3,
      section: 'The outbox table',
      expected: 'an order is shipped if and only if it has committed',
      why: 'no transaction covers both the database and the queue',
      hints: [
        'What happens if the process dies between the commit and the publish, in either order?',
        'Commit the job to the database together with its order, and leave the publishing to the relay.',
        "Insert an outbox row in the order's transaction. In relay, publish each row first, and delete it afterwards.",
      ],
    },
  },
  () => runStage('the shop crashes', { rules }),
)

test('loses no job when a call of the shop times out', {
  meta: {
    rung: 3,
    points: 1,
    section: 'The outbox table',
    expected: 'an order is shipped if and only if it has committed',
    why: 'a publish that timed out may never reach the queue',
    hints: [
      'What does your code do with a job whose publish has thrown?',
      'The outcome is unknown. Publishing again is harmless, because the warehouse deduplicates.',
      'Let the error end the round, so that the outbox row stays and the next round publishes it again.',
    ],
  },
}, async () => {
  await runStage('a call of the shop times out', { rules })
  await runStage('the relay first runs after ten years', {
    rules,
    ...afterOrder,
    scripted: true,
    why: 'any time can pass before the relay gets to an order',
  })
  await runStage('the queue is down', { ...outage, ...afterOrder })
  await runStage("the shop's database is down", { ...outage, ...afterOrder })
  await runStage('the shop meets a crash and a timeout', {
    rules,
    maxStates: 3000,
    partial: true,
    why: 'the code that handles a fault can fail too',
  })
})

test('loses no job when the warehouse fails', {
  meta: {
    rung: 3,
    points: 1,
    section: 'The outbox table',
    expected: 'the job is delivered again, and shipped once',
    why: 'the queue forgets a job as soon as ship returns',
    hints: [
      "What does the second delivery conclude from the first one's writes?",
      "The record that a job was handled must commit together with its shipment, and ship must throw if it isn't sure.",
      "Use the shipment's own unique key as that record, or write both rows in one transaction. Don't swallow errors.",
    ],
  },
}, async () => {
  await runStage('the warehouse crashes', { rules })
  await runStage('a call of the warehouse times out', { rules })
  await runStage('the warehouse fails while two workers have the same job', {
    rules,
    maxStates: 3000,
    partial: true,
  })
})

test('skips neither of two orders', {
  meta: {
    rung: 3,
    points: 2,
    section: 'The outbox table',
    expected: 'both orders are shipped, and then the relay has nothing to do',
    why: 'the relay must treat as sent exactly the orders that it has published',
    hints: [
      'Which rows could the relay see when it ran its query, and which did it then treat as sent?',
      'A row with a lower id can commit later, so neither a cursor nor an update of all rows is safe.',
      'Select every unsent row in each round, and delete or mark only those that you have published, by their ids.',
    ],
  },
}, async () => {
  await runStage('one of two jobs times out', { rules, ...afterTwoOrders, maxStates: 3000, partial: true })
  await runStage('two workers get different jobs', {
    rules,
    ...afterTwoOrders,
    maxStates: 3000,
    partial: true,
    why: 'the warehouse can handle two jobs at once',
  })
  await runStage('two orders overlap, and the relay may crash', { rules, maxStates: 3000, partial: true })
  await runStage('the second of three orders commits during a round', {
    rules,
    maxStates: 3000,
    partial: true,
    expected: 'all three orders are shipped, including order 1, which was placed earlier',
  })
  await runStage('120 orders wait ten years for the relay', {
    rules,
    scripted: true,
    expected: 'every order gets one shipment',
    why: '120 orders had been waiting for years when the relay began',
  })
})
