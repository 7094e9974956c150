/** The hidden checks of the importer, which run the stages in `stages.ts`. */
import { runStage } from 'splitbrain/checks'
import { test } from 'vitest'

const rules = {
  StaysDeleted: {
    says: 'From the moment that `deletePost` returns, the website never shows that post, even briefly.',
    hint: 'Find the write that made the post visible. What in the database could have rejected it?',
  },
  ShownOnce: {
    says: 'Once all calls have ended, the website shows every other post exactly once, with its body.',
    hint: "Compare the website's rows with the posts that were created. Which insert was skipped or repeated?",
    after: { crash: 'What did the retry conclude from the writes of the attempt that crashed?' },
  },
  Completes: {
    says: 'Every call returns by its last attempt.',
    hint: 'Why does every attempt throw? A repeated event must count as a success.',
  },
  NeverStuck: {
    says: 'Every call returns by its last attempt.',
    hint: 'Find the call that waits. Who releases the lock that it needs, if the holder has crashed?',
  },
}

const late = {
  rules,
  scripted: true,
  why: 'an event can arrive after any delay, with other events in between',
}

const stalled = {
  rules,
  scripted: true,
  expected: 'a deleted post stays hidden, any other is shown once, and every call returns',
  why: 'a server can pause at any await, while other calls go on',
}

const afterTwoPosts = { expected: 'a and b were created earlier, and only b is still shown' }

const afterCreation = {
  expected: 'post a was created earlier, and no post is shown once its deletion has returned',
}

const afterDeletion = { expected: 'post a was deleted earlier, so it is never shown' }

const afterManyDeletions = {
  expected: 'only aa and c are shown. Earlier, aa was created, and a, b and 59 others were deleted',
}

test('handles events in any order', {
  meta: {
    rung: 1,
    points: 1,
    section: "Fencing a row that doesn't exist yet",
    expected: 'the website shows a post once, unless it has been deleted',
    why: 'the other server resends events, and a deletion can overtake its post',
    hints: [
      'What does a deletion leave behind for a later creation to find?',
      "Record the deletion even if the post doesn't exist, and let both handlers tolerate a duplicate.",
      'Insert a tombstone in deletePost, and skip the insert in createPost if the post or its tombstone exists.',
    ],
  },
}, async () => {
  await runStage('a post is created twice', { rules })
  await runStage('one of two posts is deleted, and created again', { rules, ...afterTwoPosts })
  await runStage('a post is deleted twice before it arrives', { rules, ...afterDeletion })
  await runStage('every event is followed by another', { rules })
  await runStage('posts arrive again after ten years and 60 others', { ...late, ...afterManyDeletions })
  await runStage('a post is repeated and deleted after ten years', { ...late, ...afterTwoPosts })
  await runStage('events are repeated after a refusal and 60 other posts', {
    rules,
    scripted: true,
    expected:
      'a and c are hidden, and b is shown once. Earlier, a was deleted and its creation refused, and then b, c and 57 others were created',
    why: late.why,
  })
  await runStage('posts have similar uris', {
    rules,
    scripted: true,
    why: 'names that look alike are still different',
  })
  await runStage('three posts have empty bodies', {
    rules,
    scripted: true,
    why: 'a body can be empty, or equal to another',
  })
})

test('keeps a post deleted when events overlap', {
  meta: {
    rung: 2,
    points: 2,
    section: "Fencing a row that doesn't exist yet",
    expected: 'a deleted post stays hidden, and any other is shown once',
    why: 'a deletion can arrive while its post is still being downloaded',
    hints: [
      "What can deletePost do between the creation's check and its insert?",
      "A SELECT can't lock a row that doesn't exist, so the two handlers need something else to conflict on.",
      'Make both handlers insert the same primary key: the creation with ON CONFLICT DO NOTHING, and the deletion with ON CONFLICT DO UPDATE.',
    ],
  },
}, async () => {
  await runStage('a deletion overlaps the creation', { rules })
  await runStage('a deletion overlaps a repeated creation', { rules, ...afterCreation })
  await runStage('two creations overlap', { rules })
  await runStage('two deletions overlap', {
    rules,
    ...afterCreation,
    why: 'a retry can arrive while the original is still running',
  })
  await runStage('a creation overlaps the deletion of another post', {
    rules,
    maxStates: 3000,
    partial: true,
    why: 'events for different posts must not disturb each other',
  })
  await runStage('the creations of two posts overlap', {
    rules,
    maxStates: 3000,
    partial: true,
    why: 'events for different posts must not disturb each other',
  })
  await runStage('the deletions of two posts overlap', {
    rules,
    ...afterCreation,
    maxStates: 3000,
    partial: true,
    why: 'events for different posts must not disturb each other',
  })
})

test('keeps a post deleted when a server pauses', {
  meta: {
    rung: 3,
    points: 3,
    section: 'When the lock expires',
    expected: 'the post never appears after deletePost has returned',
    why: "a lock that expires doesn't stop its former holder",
    hints: [
      'Does the creation still hold its lock when its INSERT reaches the database?',
      'No TTL is long enough, and a pause can follow any check. The database itself must reject the late insert.',
      "Keep a tombstone in posts: let deletePost upsert the row with a NULL body, so that the creation's ON CONFLICT DO NOTHING changes nothing.",
    ],
  },
}, async () => {
  await runStage('a server pauses while a deletion overlaps the creation', { rules })
  await runStage('a server pauses while a deletion overlaps a repeated creation', { rules, ...afterCreation })
  await runStage('a server pauses while other posts come and go', {
    ...stalled,
    scripted: false,
    maxStates: 3000,
    partial: true,
  })
  await runStage('a creation stalls for up to a day before a deletion', stalled)
  await runStage('a deletion stalls for up to a day before a creation', stalled)
  await runStage('a creation stalls for up to a day before its duplicate', stalled)
  await runStage('a deletion stalls for up to a day before its duplicate', { ...stalled, ...afterCreation })
})

test('finishes an event after a crash', {
  meta: {
    rung: 3,
    points: 2,
    section: 'Acquiring and releasing a lock',
    expected: 'the retry finishes the creation or the deletion',
    why: 'a crash leaves behind whatever was written so far, including locks',
    hints: [
      'What does the retry find if the first attempt died after any one of its writes?',
      'A marker that is written before the work makes the retry skip it, and a lock without a TTL is never released.',
      "Let each handler make a single write that is safe to repeat, and don't return early because of a marker in Redis.",
    ],
  },
}, async () => {
  await runStage('a creation crashes', { rules })
  await runStage('a deletion crashes', { rules, ...afterCreation })
  await runStage('a deletion crashes before its post arrives', { rules })
  await runStage('a creation crashes after the deletion', { rules, ...afterDeletion })
  await runStage('a server crashes while a deletion overlaps the creation', {
    rules,
    maxStates: 3000,
    partial: true,
  })
  await runStage('a server crashes while two creations overlap', { rules, maxStates: 3000, partial: true })
})
