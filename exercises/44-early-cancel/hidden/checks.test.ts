/** The hidden checks of the account, which run the stages in `stages.ts`. */
import { runStage } from 'splitbrain/checks'
import { test } from 'vitest'

const rules = {
  NothingLeftFrozen: {
    says: 'Once all calls have ended, a canceled payment has nothing frozen, and the money of other payments is untouched.',
    hint: 'An earlier payment has frozen 5 cents, and a canceled one should add nothing. What did each call know about the others when it decided?',
    after: {
      crash:
        'The crash came between two writes that belong together. What did the retry conclude from the first?',
    },
  },
  FrozenOnce: {
    says: 'Any other payment has its `cents` frozen exactly once.',
    hint: 'The total should be 30 cents for each payment that is held, and 5 for an earlier one. Which write was repeated or lost?',
  },
  AcceptsTry: {
    says: "A Try returns `'held'`, even if it is a duplicate, unless its payment has been canceled.",
    hint: "An existing row doesn't always mean that the payment was canceled. What is its state?",
  },
  RefusesLateTry: {
    says: "A Try that starts after its Cancel has returned freezes nothing, and returns `'refused'`.",
    hint: 'What does the Cancel leave in the database for a later Try to find?',
  },
  Completes: {
    says: 'Every call returns by its last attempt.',
    hint: 'Why does every attempt throw? A retry must recognize the row that an earlier call has committed.',
  },
  NeverStuck: {
    says: 'Every call returns by its last attempt.',
    hint: 'Find the call that waits. Who holds the lock or the connection that it needs, and does every path release it?',
  },
}

const late = { rules, scripted: true, why: 'both time and other payments can come between two calls' }

const releasesEarlierTry = {
  expected: 'an earlier Try has frozen 30 cents for x, and they are released once',
}

const repeatsEarlierTry = {
  expected: "an earlier Try has frozen 30 cents for x, so this one returns 'held' and freezes no more",
}

const followsCancel = { expected: "x was canceled earlier, so its Try returns 'refused'" }

const followsManyCancels = {
  expected: "both Tries return 'refused'. Earlier, y and x were canceled, and then 118 other payments",
}

test('freezes and releases the money once', {
  meta: {
    rung: 1,
    points: 1,
    section: 'The fence row of TCC',
    expected: 'a Try freezes 30 cents and its Cancel releases them, however often either is sent',
    why: 'the coordinator resends a call whenever it misses the reply',
    hints: [
      'How does a call find out that it has run before?',
      'Keep one row for each xid, with its state and its amount, even after the Cancel.',
      "Change frozen only together with the row: when a Try inserts it, and when a Cancel moves it from 'tried' to 'canceled'.",
    ],
  },
}, async () => {
  await runStage('a Try is repeated', { rules })
  await runStage('a Cancel follows its Try', { rules, ...releasesEarlierTry })
  await runStage('a Cancel is repeated', { rules, ...releasesEarlierTry })
  await runStage('a Try is repeated after ten years', { ...late, ...repeatsEarlierTry })
  await runStage('a Cancel follows its Try after ten years', { ...late, ...releasesEarlierTry })
  await runStage('calls are repeated after 120 payments', {
    rules,
    scripted: true,
    expected:
      '153 cents stay frozen. Earlier, x froze 30 and y 7, z was held and canceled, and 118 other payments froze 1 each',
    why: late.why,
  })
})

test('refuses a Try that arrives after its Cancel', {
  meta: {
    rung: 1,
    points: 2,
    section: 'The fence row of TCC',
    expected: "the late Try returns 'refused', and freezes nothing",
    why: 'the coordinator has finished, so nobody would ever release that money',
    hints: [
      'What does your Cancel do when it finds no Try?',
      'It has nothing to release, but it must still record that the payment is over.',
      "Insert a row in the state 'canceled'. The late Try then collides with it, and returns 'refused'.",
    ],
  },
}, async () => {
  await runStage('a Cancel arrives before its Try', { rules })
  await runStage('every call is followed by another', { rules })
  await runStage('one server gets both Tries, and another the Cancel between them', {
    rules,
    why: "a server's memory doesn't see the calls that reach other servers",
  })
  await runStage('a Try arrives ten years and 120 payments after its Cancel', {
    ...late,
    ...followsManyCancels,
  })
  await runStage('a refused Try arrives again after other payments', {
    rules,
    scripted: true,
    expected: "both Tries return 'refused'. Earlier, x and y were canceled, and a Try of each was refused",
    why: late.why,
  })
  await runStage('payments have similar xids', {
    rules,
    scripted: true,
    expected: 'every Try is held, and the 13 payments that are never canceled freeze 5 cents each',
    why: 'names that look alike are still different',
  })
})

test('releases the money when a Cancel overlaps its Try', {
  meta: {
    rung: 2,
    points: 3,
    section: 'The fence row of TCC',
    expected: 'the payment has nothing frozen, whichever call wins',
    why: 'a coordinator cancels when a Try is slow, so the two often overlap',
    hints: [
      "What does your Cancel see while the Try's row is inserted but not committed?",
      "FOR UPDATE can't lock a row that it doesn't see, but an INSERT waits for a conflicting one. If your insert changes nothing, the Try has won.",
      "Insert the 'canceled' row first, with ON CONFLICT DO NOTHING. Then read the row FOR UPDATE, and release the money if its state is 'tried'.",
    ],
  },
}, async () => {
  await runStage('a Cancel overlaps its Try', { rules })
  await runStage('a Cancel overlaps a repeated Try', { rules, ...releasesEarlierTry })
})

test('applies overlapping duplicates once', {
  meta: {
    rung: 2,
    points: 1,
    section: 'The fence row of TCC',
    expected: 'two Cancels release the money once, and two Tries freeze it once',
    why: 'a retry can arrive while the original is still running',
    hints: [
      'Can both calls read the same state before either changes it?',
      "Only the call that changes the payment's row may change the account.",
      "Read the row FOR UPDATE, or update it WHERE state = 'tried' and check rowCount. Let the primary key decide between two Tries.",
    ],
  },
}, async () => {
  await runStage('two Cancels overlap', { rules, ...releasesEarlierTry })
  await runStage('two Tries overlap', { rules })
})

test('keeps two payments apart', {
  meta: {
    rung: 2,
    points: 1,
    expected: "one payment's money is frozen, and the other's is released",
    why: 'different payments have different rows, but they share the account',
    hints: [
      'What can another payment do between your read of the account and your write?',
      "The lock on a payment's row doesn't protect the account's row.",
      'Let the database do the arithmetic: SET frozen = frozen + $1.',
    ],
  },
}, async () => {
  await runStage('a Try overlaps the Cancel of another payment', { rules })
  await runStage('the Tries of two payments overlap', {
    rules,
    maxStates: 3000,
    partial: true,
    expected: 'each payment freezes 30 cents',
  })
  await runStage('the Cancels of two payments overlap', {
    rules,
    maxStates: 3000,
    partial: true,
    expected: 'x and y have each frozen 30 cents earlier, and both are released',
  })
})

test('survives a crash and a timeout', {
  meta: {
    rung: 3,
    points: 2,
    section: 'The fence row of TCC',
    expected: 'after the retries, the replies and the frozen amount are right',
    why: "a retry trusts the payment's row, so the row must agree with the account",
    hints: [
      'What does a retry conclude if the first attempt stopped between two writes?',
      "The payment's row and the account must change together, or not at all.",
      'Send both writes through tx in one transaction, and let errors propagate, so that the call is sent again.',
    ],
  },
}, async () => {
  await runStage('a Try crashes or times out', { rules })
  await runStage('a Cancel crashes or times out', { rules, ...releasesEarlierTry })
  await runStage('a repeated Try times out', { rules, ...repeatsEarlierTry })
  await runStage('a Cancel times out before its Try', { rules })
  await runStage('a Try times out after its Cancel', { rules, ...followsCancel })
  await runStage('a server crashes while a Cancel overlaps its Try', { rules, maxStates: 60_000 })
  await runStage('a repeated Try crashes or times out', { rules, ...repeatsEarlierTry, scripted: true })
  await runStage('a Cancel crashes or times out before its Try', { rules, scripted: true })
  await runStage('a Cancel follows a Try that crashed or timed out', {
    rules,
    maxStates: 3000,
    partial: true,
  })
  await runStage('a statement times out while a Cancel overlaps its Try', {
    rules,
    maxStates: 3000,
    partial: true,
  })
  await runStage('one of two calls stalls for up to a day', {
    rules,
    scripted: true,
    why: 'a server can pause at any await, while other calls go on',
  })
})
