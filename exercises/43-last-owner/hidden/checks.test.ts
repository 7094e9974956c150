/** The hidden checks of the organization, which run the stages in `stages.ts`. */
import { runStage } from 'splitbrain/checks'
import { test } from 'vitest'

const rules = {
  HasOwner: {
    says: 'An organization has at least one owner at every moment.',
    hint: 'Each call changed a different row. What would have made one of them wait for the other, before it counted?',
  },
  HonestReplies: {
    says: "A call that returns `'demoted'` has demoted its owner, and one that returns `'last owner'` has changed nothing.",
    hint: "Compare each reply with the member's role. Did the call's transaction commit what the reply says?",
  },
  RefusesOnlyTheLast: {
    says: '`demote` refuses only the last owner.',
    hint: "Why did this call return 'last owner'? A conflict or a busy lock says nothing about the number of owners.",
  },
  NeverThrows: {
    says: '`demote` never throws, so it must avoid or retry any conflict or deadlock.',
    hint: "Look at the error's code. A deadlock (40P01) needs a fixed lock order, and a serialization failure (40001) needs a retry.",
  },
  NeverStuck: {
    says: 'Every call ends.',
    hint: 'Find the call that waits. Who holds the lock or the connection that it needs, and does every path release it?',
  },
}

const paused = { rules, why: 'a server can pause at any await, while other calls go on' }

test('demotes every owner but the last', {
  meta: {
    rung: 1,
    points: 1,
    section: 'Check-then-act',
    expected: "two calls return 'demoted', and each later one 'last owner'",
    why: 'the rule must hold for one call before it can hold for several',
    hints: [
      'Which rows does your code count?',
      "Plain members don't count, and neither do the owners of another organization.",
      "Count the rows WHERE org = $1 AND role = 'owner', and refuse if there are fewer than two.",
    ],
  },
}, async () => {
  await runStage('three owners step down in turn', { rules })
  await runStage('twelve owners step down over ten years', {
    rules,
    scripted: true,
    expected: "every call but the last returns 'demoted'",
  })
  await runStage('the newest and the oldest of 130 owners step down', {
    rules,
    scripted: true,
    expected: 'both are demoted, and the other 128 remain owners',
    why: 'an organization can have any number of owners',
  })
  await runStage('ids are 0 or large, and most members are not owners', {
    rules,
    scripted: true,
    expected: 'each organization has two owners, of whom only the first can step down',
    why: 'an id can be 0 or very large, and an organization can have many members',
  })
})

test('keeps an owner when both step down at once', {
  meta: {
    rung: 2,
    points: 3,
    section: 'Row locks',
    expected: "one call returns 'demoted', and the other 'last owner'",
    why: 'nobody can manage an organization that has no owner',
    hints: [
      'Both calls count two owners. Is there any row that both of them lock?',
      "This is write skew, so a condition on the demoted row can't stop it. Make the calls take turns on a row that they share, or use SERIALIZABLE with a retry.",
      'Under READ COMMITTED, begin with SELECT id FROM orgs WHERE id = $1 FOR UPDATE, and count the owners in a later statement.',
    ],
  },
}, async () => {
  await runStage('both owners step down at once', { rules })
  await runStage('both owners of another organization step down at once', { rules })
  await runStage('one of two owners stalls for up to a day', { ...paused, scripted: true })
  await runStage('a server pauses while both owners step down', { ...paused, maxStates: 3000, partial: true })
})

test('lets two of three owners step down at once', {
  meta: {
    rung: 2,
    points: 2,
    section: 'SERIALIZABLE with a retry',
    expected: "both calls return 'demoted'",
    why: 'a third owner remains, so there is no reason to refuse either',
    hints: [
      'What does your code do when it finds that another demotion is under way?',
      'Only a count that is still true can justify a refusal. Wait for the other call, or start again.',
      'Take the lock without NOWAIT or SKIP LOCKED. Under SERIALIZABLE, run the whole transaction again after error 40001.',
    ],
  },
}, async () => {
  await runStage('two of three owners step down at once', { rules })
  await runStage('one of three owners stalls for up to a day', { ...paused, scripted: true })
  await runStage('owners of two organizations step down at once', {
    rules,
    maxStates: 3000,
    partial: true,
    why: 'each organization has another owner',
  })
})

test('keeps an owner when three step down at once', {
  meta: {
    rung: 2,
    points: 1,
    section: 'Row locks',
    expected: "two calls return 'demoted', and one 'last owner'",
    why: 'any number of owners can all step down at once',
    hints: [
      'Does your code assume that only one other call can overlap with it?',
      'Every call must take part in the protocol, however many owners it has seen, and a retry can meet a second conflict.',
      "Lock the organization's row in every call before you count, or keep retrying until the transaction commits.",
    ],
  },
}, async () => {
  const options = { rules, maxStates: 3000, partial: true }
  await runStage('all three owners step down at once', options)
  await runStage('one demotion overlaps two others in turn', options)
  await runStage('another owner steps down during a retry', options)
  await runStage('two of four owners step down during a third demotion', {
    rules,
    scripted: true,
    expected: "there are four owners, so every call returns 'demoted'",
    why: 'a call can overlap two others, one after the other',
  })
})
