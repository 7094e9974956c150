/** The hidden checks of the shop, which run the stages in `stages.ts`. */
import { runStage } from 'splitbrain/checks'
import { test } from 'vitest'

const rules = {
  AddsUp: {
    says: 'Once all calls have ended, every unit is either in stock or in exactly one order.',
    hint: 'Compare the stock with the number of orders. Which write was based on a value that was no longer true?',
    after: {
      crash: 'The crash came between two writes that belong together. Which of them had already committed?',
    },
  },
  NeverNegative: {
    says: 'The stock is never negative.',
    hint: 'What stops the UPDATE if another buyer has taken the last unit since you checked?',
  },
  HonestReplies: {
    says: "A call that returns `'ordered'` has added one order, and one that returns `'sold out'` has added none.",
    hint: "Compare each reply with the rows of orders. Did the call's transaction commit what the reply says?",
  },
  SellsEveryUnit: {
    says: "`buy` returns `'sold out'` only if no unit is left.",
    hint: "Why did this buyer get 'sold out'? Losing a race for one unit doesn't mean that there is no other.",
  },
  NeverThrows: {
    says: '`buy` never throws, so it must retry any conflict itself.',
    hint: "Look at the error's code. After a conflict, run the whole transaction again, including its reads.",
  },
  NeverStuck: {
    says: 'Every call ends, unless its server crashes.',
    hint: 'Find the call that waits. Who holds the lock or the connection that it needs, and does every path release it?',
  },
}

const paused = { rules, why: 'a server can pause at any await, while other calls go on' }

test('sells its stock, and then refuses', {
  meta: {
    rung: 1,
    points: 1,
    section: 'Check-then-act',
    expected: "ann gets two mugs and a cap, and every further request gets 'sold out'",
    why: 'the shop must work for one buyer before it can work for several',
    hints: [
      'Does each statement touch only the product that was asked for?',
      "Follow the path that returns 'sold out'. It must change nothing, and leave no transaction open.",
      'Use the transaction helper, which releases its connection on every path, and put WHERE sku = $1 in each statement on stock.',
    ],
  },
}, async () => {
  await runStage('ann asks for four mugs and a cap', { rules })
  await runStage('one server refuses eleven requests', { rules })
  await runStage('products have similar names', {
    rules,
    scripted: true,
    expected: 'each product has one unit, and is sold once',
    why: 'names that look alike are still different',
  })
})

test('sells the last unit only once', {
  meta: {
    rung: 2,
    points: 3,
    section: 'Conditional updates',
    expected: "of two buyers who want the last mug, one gets 'ordered' and the other 'sold out'",
    why: "a second order promises a mug that the shop doesn't have",
    hints: [
      'What can another buyer do between your SELECT and your UPDATE?',
      "BEGIN alone doesn't help, because both transactions can read the same stock. Let one statement check the stock and change it.",
      "Run UPDATE stock SET qty = qty - 1 WHERE sku = $1 AND qty > 0, and return 'sold out' if its rowCount is 0.",
    ],
  },
}, async () => {
  await runStage('two buyers compete for one unit', { rules })
  await runStage('a buyer of the last unit stalls for up to a day', { ...paused, scripted: true })
  await runStage('a server pauses while two buyers compete', { ...paused, maxStates: 3000, partial: true })
})

test('refuses nobody while units are left', {
  meta: {
    rung: 2,
    points: 2,
    section: 'Optimistic concurrency control',
    expected: 'every mug is sold, however the buyers overlap',
    why: 'a buyer who is turned away while there is stock is a lost sale',
    hints: [
      'What does your code conclude when it loses a race or finds the row locked?',
      'A conflict says only that the stock has changed. Wait for the other buyer, or read the stock again and retry.',
      'Use the condition qty > 0 instead of comparing qty with the value that you read. PostgreSQL checks it again after waiting for the row.',
    ],
  },
}, async () => {
  await runStage('two buyers share two units', { rules })
  await runStage('two buyers share a large stock', {
    rules,
    maxStates: 3000,
    partial: true,
    expected: 'both buyers get one of the 1,000,000 mugs',
  })
  await runStage('one purchase overlaps two others in turn', { rules })
  await runStage('another buyer arrives during a retry', { rules })
  await runStage('three buyers compete for two units', { rules, maxStates: 3000, partial: true })
  await runStage('one buyer orders twice at once', { rules })
  await runStage('two products are sold at once', { rules, maxStates: 3000, partial: true })
  await runStage('a buyer of one of two units stalls for up to a day', { ...paused, scripted: true })
  await runStage('120 units are sold over ten years', { rules, scripted: true })
})

test('loses no unit in a crash', {
  meta: {
    rung: 3,
    points: 2,
    section: 'Conditional updates',
    expected:
      'a purchase that crashes takes effect completely or not at all, and the other buyer gets a reply',
    why: 'a unit that leaves the stock without an order can never be sold',
    hints: [
      'What is left in the database if the server dies between your two writes?',
      'No catch block runs after a crash, so only the database can undo the first write.',
      'Put the UPDATE and the INSERT inside transaction(db, async (tx) => ...), and send both through tx instead of db.',
    ],
  },
}, async () => {
  await runStage('a server crashes during a purchase', { rules })
  await runStage('a server crashes while two units are left', { rules, scripted: true })
  await runStage('a server crashes while the stock is large', {
    rules,
    scripted: true,
    expected: 'each of the 1,000,000 mugs is in stock or in an order',
  })
})
