/** The hidden checks of the payments, which run the stages in `stages.ts`. */
import { runStage } from 'splitbrain/checks'
import { test } from 'vitest'

const rules = {
  ChargedOnce: {
    says: 'No order is charged twice.',
    hint: 'Compare the two charges. What would have told the bank that they are the same payment?',
  },
  ChargedBeforePaid: {
    says: "An order is `'paid'` only after the bank has charged its amount.",
    hint: "Did the bank confirm this order's charge before the status committed? A timeout confirms nothing, and a reused key charges nothing.",
  },
  PaidMeansDone: {
    says: 'When `pay` returns, the order is paid and the buyer has the points.',
    hint: 'This call returned while the work was unfinished. Another request that has started may still fail.',
  },
  OrdersPaid: {
    says: 'When `pay` returns, the order is paid and the buyer has the points.',
    hint: 'An attempt stopped halfway. Does the next one finish its work, or take it for finished?',
  },
  PointsOnce: {
    says: 'Each paid order earns its buyer exactly 10 points.',
    hint: "The bank's key doesn't protect your own tables. What ties the points to the one change from unpaid to paid?",
  },
  Completes: {
    says: "Every request returns `'paid'` by its last attempt.",
    hint: 'Why does every attempt fail? If an earlier attempt has left a claim behind, a retry must be able to take it over.',
  },
  NeverStuck: {
    says: "Every request returns `'paid'` by its last attempt.",
    hint: 'Find the call that waits. Who holds the lock or the connection that it needs, and does every path release it?',
  },
}

const outage = {
  rules,
  scripted: true,
  why: 'the task allows an outage, in which up to 1,000 calls in a row time out',
}

test('charges each of three orders', {
  meta: {
    rung: 1,
    points: 1,
    section: 'Choosing an idempotency key',
    expected: 'three charges, three paid orders and 30 points',
    why: 'a buyer can place several orders, even for the same amount',
    hints: [
      'Can two different orders get the same idempotency key?',
      'The key must identify the payment, and not the buyer or the amount.',
      "Build the key from the order's id, and return at once if the order is already paid.",
    ],
  },
}, async () => {
  await runStage('ann pays for three orders, and for one again', { rules })
  await runStage('a buyer already has points, and one order is paid', {
    rules,
    scripted: true,
    expected: "order 2 was already paid, and order 1 adds 10 to ann's 1,000,000 points",
    why: "the tables don't always start empty",
  })
  await runStage('ids, amounts and names are 0, large or alike', {
    rules,
    scripted: true,
    expected: 'each order is charged once, and earns 10 points',
    why: 'ids, amounts and names can be very small, very large or alike',
  })
})

test(
  'charges a double click once',
  {
    meta: {
      rung: 2,
      points: 2,
      section: 'Choosing an idempotency key',
      expected: "both clicks return 'paid', with one charge and 10 points",
      why: 'both requests can read the order before either has changed it',
      hints: [
        'Both clicks find an unpaid order. What stops the second from repeating each effect?',
        'There are two effects to deduplicate: the bank needs a key, and the points need a guard in your database.',
        "Charge under a key made from the order's id. Then update the order WHERE status = 'new', and add the points only if that changed a row.",
      ],
    },
  },
  () => runStage('ann clicks twice', { rules }),
)

test(
  'gives the points for two orders at once',
  {
    meta: {
      rung: 2,
      points: 1,
      expected: 'two charges and 20 points',
      why: 'two orders of one buyer change the same row of users',
      hints: [
        'What can the other payment do between your read of the points and your write?',
        "A lock on the order doesn't protect the buyer's row.",
        'Let the database add: UPDATE users SET points = points + 10.',
      ],
    },
  },
  () => runStage('ann pays for two orders at once', { rules }),
)

test(
  'finishes a payment after a crash',
  {
    meta: {
      rung: 3,
      points: 2,
      section: 'Choosing an idempotency key',
      expected: "the retry returns 'paid', with one charge and 10 points",
      why: "a rollback doesn't undo the bank's charge",
      hints: [
        'What does the retry know about the attempt that crashed?',
        "It can't tell whether the bank has charged, so it must call again under the same key. A key that was created in a transaction is lost in its rollback.",
        "Derive the key from the order's id, or commit it before the charge. Afterwards, change the status and the points in one transaction.",
      ],
    },
  },
  () => runStage('a server crashes', { rules }),
)

test('finishes a payment after a timeout', {
  meta: {
    rung: 3,
    points: 2,
    section: 'Committing the intent first',
    expected: "the retry returns 'paid', with one charge and 10 points",
    why: 'a call that timed out may or may not have taken effect',
    hints: [
      'What does your code conclude from a timeout?',
      'The outcome is unknown, so neither mark the order as paid nor start again under a new key.',
      'Let the error propagate. The retry repeats the charge under the same key, and gets a definite reply.',
    ],
  },
}, async () => {
  await runStage('a call times out', { rules })
  await runStage('the bank is down', outage)
  await runStage('the database is down', outage)
  await runStage('ann returns to an interrupted payment after ten years', {
    rules,
    scripted: true,
    expected: 'each order is charged once, and earns 10 points',
    why: 'a buyer may click again after any time, and other payments can come in between',
  })
  await runStage('ann returns to two orders after 58 other payments', {
    rules,
    scripted: true,
    expected:
      'each order is charged once. Earlier, the bank charged order 1 but its reply was lost, and then orders 2 to 60 were paid',
    why: 'a buyer may click again after any time, and other payments can come in between',
  })
})

test('survives faults during a double click', {
  meta: {
    rung: 3,
    points: 1,
    section: 'Committing the intent first',
    expected: "both clicks return 'paid', with one charge and 10 points",
    why: 'a request that seems to be dead can wake up and carry on',
    hints: [
      'Can two requests both believe that the order is theirs to finish?',
      'A claim or a lease can be taken over while its first holder is still running, so the last step needs a guard of its own.',
      "In the final transaction, update the order only if it isn't paid yet, and add the points only if that changed a row.",
    ],
  },
}, async () => {
  await runStage('a server pauses during a double click', { rules })
  await runStage('one of two clicks stalls for up to a day', { rules, scripted: true })
  await runStage('one of two payments stalls for up to a day', {
    rules,
    scripted: true,
    expected: 'each order is charged once, and earns 10 points',
  })
  await runStage('two calls time out', { rules, maxStates: 3000, partial: true })
  await runStage('a double click meets a crash and a timeout', { rules, maxStates: 3000, partial: true })
  await runStage('two servers crash', {
    rules,
    maxStates: 3000,
    partial: true,
    expected: "the retry returns 'paid', with one charge and 10 points",
  })
  await runStage('a call times out during two payments', {
    rules,
    maxStates: 3000,
    partial: true,
    expected: 'each order is charged once, and earns 10 points',
  })
})
