/** The hidden checks of the travel agency, which run the stages in `stages.ts`. */
import { runStage } from 'splitbrain/checks'
import { test } from 'vitest'

const rules = {
  AllOrNothing: {
    says: 'Every trip has both bookings or neither.',
    hint: 'One provider still holds a booking. Did your code know about it, and who was supposed to cancel it?',
    after: {
      crash: 'The crash erased everything in memory. What does the database tell recover about this trip?',
    },
  },
  HonestReplies: {
    says: "A trip that was reported as `'booked'` has both, and one that was reported as `'canceled'` has neither.",
    hint: "Could a late call or recover still change the outcome when bookTrip replied? If so, the honest reply is 'pending'.",
  },
  KeepsEarlierTrip: {
    says: "A trip that was reported as `'booked'` has both, and one that was reported as `'canceled'` has neither.",
    hint: 'The trip to Rome was already booked. Why did your code touch it again?',
  },
  Books: {
    says: "If both providers have room and nothing fails, `bookTrip` returns `'booked'`.",
    hint: "Nothing failed, and both providers had room. What kept bookTrip from returning 'booked'?",
  },
}

const outage = {
  rules,
  scripted: true,
  why: 'the task allows an outage, in which up to 1,000 calls in a row time out',
}

const outageAfterTimeout = {
  ...outage,
  expected:
    'one call had timed out while rome was being booked. The trip ends with both bookings or neither, and the reply stays true',
}

const afterInterruptions = {
  expected:
    'timeouts had interrupted the bookings of rome and lima, and each ends with both bookings or neither',
}

test('books both providers or neither', {
  meta: {
    rung: 1,
    points: 1,
    section: "A saga's log",
    expected: 'a trip has both bookings, or neither if a provider refuses',
    why: 'a flight without a hotel is of no use to the traveler',
    hints: [
      'What happens to the flight when the hotel refuses?',
      'A refusal must lead to a compensation, and recover must leave a finished trip alone.',
      'Cancel the flight if the hotel refuses, and record that the trip is finished before you return.',
    ],
  },
}, async () => {
  await runStage('both providers have room', { rules })
  await runStage('a provider may refuse', { rules })
  await runStage('trips with similar names are booked in turn', {
    rules,
    scripted: true,
    expected: 'every trip is booked',
    why: 'names that look alike are still different',
  })
})

test(
  'keeps two trips apart',
  {
    meta: {
      rung: 2,
      points: 1,
      section: "A saga's log",
      expected: 'both trips are booked',
      why: 'an unfinished trip may belong to a request that is still running',
      hints: [
        'Does one call of bookTrip read or change anything of the other trip?',
        'Keep a separate record for each trip, and leave other unfinished trips to recover.',
        'Make the trip the primary key of your log, and put WHERE id = $1 in every statement of bookTrip.',
      ],
    },
  },
  () => runStage('two trips overlap', { rules }),
)

test('settles a step that timed out', {
  meta: {
    rung: 3,
    points: 3,
    section: "A saga's log",
    expected: 'the trip ends with both bookings or neither, and the reply is true',
    why: 'a booking that timed out may have succeeded, or may still arrive',
    hints: [
      'What do you know about a booking whose call has timed out?',
      "Nothing, and status can't settle it, because the call may arrive afterwards. Repeat book until you get a reply, or call cancel, which also stops a late booking.",
      'Log the trip before the first call, and let a timeout throw. In recover, repeat the steps of every unfinished trip, and mark it as finished last.',
    ],
  },
}, async () => {
  await runStage('a call times out', { rules })
  await runStage('the hotel is down', outage)
  await runStage('the airline is down', outage)
  await runStage('the database is down', outage)
})

test('finishes a trip after a crash', {
  meta: {
    rung: 3,
    points: 3,
    section: "A saga's log",
    expected: 'recover completes the trip or cancels it',
    why: 'no catch block runs after a crash',
    hints: [
      'How can recover find a trip whose request has died?',
      'Commit a record before the first call to a provider, and keep it unfinished until the last call has returned.',
      'Insert the trip first, then book or compensate, and then mark it as finished. Let recover do the same for every unfinished row.',
    ],
  },
}, async () => {
  await runStage('the server crashes', { rules })
  await runStage('recovery first runs after ten years', {
    rules,
    scripted: true,
    why: 'any time can pass before recover gets to a trip',
  })
})

test('survives a second fault', {
  meta: {
    rung: 3,
    points: 1,
    section: "A saga's log",
    expected: 'the trip ends with both bookings or neither, even if its compensation or recovery fails',
    why: 'the code that handles a fault can fail too',
    hints: [
      'If your compensation stops halfway, what does the next round of recover do?',
      'It must never go in the opposite direction, nor treat the trip as finished. A write that timed out can also arrive late, and overwrite a newer state.',
      'Log a decision to cancel before you act on it, change a state only WHERE it is the one that you expect, and mark the trip as finished only after every cancel has returned.',
    ],
  },
}, async () => {
  await runStage('two calls time out', { rules, maxStates: 3000, partial: true })
  await runStage('a timeout and a crash', { rules, maxStates: 3000, partial: true })
  await runStage('two trips are unfinished, and recovery meets a timeout', {
    rules,
    ...afterInterruptions,
    maxStates: 3000,
    partial: true,
  })
  await runStage('a call of recovery times out, and then another trip is interrupted', {
    rules,
    ...afterInterruptions,
    maxStates: 3000,
    partial: true,
    why: 'a statement that timed out can take effect during a later booking',
  })
  await runStage('two servers crash', { rules, maxStates: 3000, partial: true })
  await runStage('a call times out while two trips overlap', { rules, maxStates: 3000, partial: true })
  await runStage('everything is down, and a server crashes', { rules, scripted: true })
  await runStage('a call is lost, and then the airline is down', outageAfterTimeout)
  await runStage('a call is lost, and then the hotel is down', outageAfterTimeout)
  await runStage('a call is lost, and then the database is down', outageAfterTimeout)
  await runStage('120 trips are unfinished for ten years', {
    rules,
    scripted: true,
    why: 'before this run, timeouts had interrupted the bookings of 120 trips',
  })
  await runStage('finished and unfinished trips have similar names', {
    rules,
    scripted: true,
    expected:
      'Rome and rome, which were booked earlier, stay booked, and three trips that timeouts had interrupted are settled',
    why: 'recover must settle each unfinished trip, and touch no other',
  })
  await runStage('many unfinished trips have similar names', {
    rules,
    scripted: true,
    expected:
      'lima, which was booked earlier, stays booked, and nine trips that timeouts had interrupted are settled',
    why: 'names that look alike are still different',
  })
})
