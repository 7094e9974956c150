/** The hidden checks of the price cache, which run the stages in `stages.ts`. */
import { runStage } from 'splitbrain/checks'
import { test } from 'vitest'

const rules = {
  Saved: {
    says: 'Once `setPrice` has returned, the price is in `items`, unless a later one has replaced it.',
    hint: 'Did the UPDATE commit before setPrice returned?',
  },
  Fresh: {
    says: 'A read that starts after `setPrice` has returned gets that price, or one that committed later.',
    hint: 'Find where the old price came from. What had happened since it was read from the database?',
  },
  RealPrice: {
    says: 'A read that overlaps a write gets the old price or the new one.',
    hint: "Does every path of getPrice return the price as a number, even when it couldn't fill the cache?",
  },
  Cached: {
    says: "While no other call is under way, the second of two consecutive reads doesn't use the database, even on another server, unless a TTL ends between them.",
    hint: 'No write is under way any more. Why did the second read go to the database?',
  },
  NeverThrows: {
    says: 'Every call returns, and none throws.',
    hint: 'Nobody retries these calls. After a conflict, try again, or return the price without caching it.',
  },
  NeverStuck: {
    says: 'Every call returns, and none throws.',
    hint: 'Find the call that waits. Who holds the lock or the connection that it needs, and does every path release it?',
  },
}

const afterRead = {
  expected: 'an earlier read has cached a price of 10, and reads after a write get the current price',
}

const afterWrite = {
  expected: 'an earlier write has set the price to 15, and once setPrice has returned, every read gets 20',
}

test('caches a price until it changes', {
  meta: {
    rung: 1,
    points: 1,
    expected: "reads get the current price, and a repeated read doesn't use the database",
    why: 'the cache must work for one call before it can work for several',
    hints: [
      'Where does a read leave the price, and who removes it?',
      'All servers must share the cache, so keep it in Redis, under a key for each item.',
      'On a miss, read the row and store its price. In setPrice, invalidate that key.',
    ],
  },
}, async () => {
  await runStage('a price changes between reads', { rules })
  await runStage('a price changes to 0', { rules, ...afterRead, why: 'a price can be 0' })
  await runStage('a price is set to its present value', { rules, ...afterRead })
  await runStage('a price changes twelve times', { rules })
  await runStage('another server reads the cached price', { rules })
  await runStage('ids and prices are 0, large or alike', {
    rules,
    scripted: true,
    expected: 'every read gets the current price of its own item',
    why: 'an id can be 0 or very large, or begin like another',
  })
})

test('refuses a slow fill', {
  meta: {
    rung: 2,
    points: 3,
    section: 'A conditional fill',
    expected: 'once setPrice has returned, every read gets 20',
    why: 'a stale price stays in the cache until its TTL ends',
    hints: [
      'What if a reader loads the old price, and stores it after the writer has invalidated the key?',
      'Invalidate after the commit, and give the reader a way to detect a write since it began. Its check and its fill must be one atomic step.',
      "After the commit, increment a generation and delete the price in one MULTI. Read the generation before the query, and fill with a Lua script only if it hasn't changed.",
    ],
  },
}, async () => {
  await runStage('a write overlaps a cache miss', { rules })
  await runStage('a write overlaps a cache hit', { rules, ...afterRead })
  await runStage('two reads overlap', {
    rules,
    maxStates: 3000,
    partial: true,
    expected: 'both reads get the price',
    why: 'two reads can miss the cache at once',
  })
})

test('ends with the later of two writes', {
  meta: {
    rung: 2,
    points: 1,
    section: 'A conditional fill',
    expected: 'the cache agrees with the database',
    why: 'two writers can reach Redis in another order than that of their commits',
    hints: [
      'Which writer committed last, and which one wrote to Redis last?',
      'A writer that stores its own price can overwrite a newer one.',
      'Let writers only invalidate, or store a version from the database with the price, and keep the higher one in a Lua script.',
    ],
  },
}, async () => {
  await runStage('two writes overlap', { rules })
  await runStage('two writes of the same price overlap', {
    rules,
    ...afterRead,
    maxStates: 3000,
    partial: true,
    why: 'a write that changes nothing can return before the other one has invalidated the cache',
  })
  await runStage('a write overlaps one that restores the cached price', {
    rules,
    ...afterRead,
    maxStates: 3000,
    partial: true,
  })
})

test(
  'is not fooled by a price that changes back',
  {
    meta: {
      rung: 2,
      points: 1,
      section: 'A conditional fill',
      expected: 'the cache agrees with the database',
      why: 'a reader can miss several writes, which may leave everything looking unchanged',
      hints: [
        'Can the value that your fill compares be the same before and after a write?',
        "This is the ABA problem. A flag or a price can repeat, so it can't prove that nothing has happened.",
        'Compare a value that never repeats, such as a counter that every write increments, or a random token.',
      ],
    },
  },
  () => runStage('a price changes and changes back', { rules }),
)

test('stays fresh when a server pauses', {
  meta: {
    rung: 3,
    points: 2,
    section: 'The slow fill',
    expected: 'once setPrice has returned, no read gets an older price, however long a server pauses',
    why: 'a pause can outlast any sleep or TTL',
    hints: [
      'Which sleep or TTL does your code rely on to be longer than a request?',
      'A second delete can come too early, and a generation or a lock that expires forgets the write. The late fill itself must be refused.',
      'Keep the generation without a TTL, and compare it in the same script that fills the cache.',
    ],
  },
}, async () => {
  await runStage('a server pauses during a cache miss', { rules })
  await runStage('a server pauses while two writes overlap', { rules })
  await runStage('a server pauses during a miss after an earlier write', {
    rules,
    ...afterWrite,
    maxStates: 3000,
    partial: true,
  })
  await runStage('a read stalls for up to a day', {
    rules,
    scripted: true,
    why: 'a server can pause at any await, while other calls go on',
  })
  await runStage('a write stalls for up to a day', {
    rules,
    scripted: true,
    why: 'a server can pause at any await, while other calls go on',
  })
  await runStage('a price changes again after up to ten years', {
    rules,
    scripted: true,
    expected: 'every read gets the current price',
    why: 'any time can pass between two calls',
  })
})

test('stays fresh when calls share a connection', {
  meta: {
    rung: 3,
    points: 1,
    section: 'A conditional fill',
    expected: 'once setPrice has returned, every read gets 20',
    why: 'the requests of one server share its variables and its Redis connection',
    hints: [
      'Does your code keep any state in the Redis connection, or in a variable that requests share?',
      'Another request can change a shared variable, join a load that began before a write, or clear a WATCH with its EXEC.',
      'Let each read run its own query, and fill with a Lua script, or with WATCH on a connection from redis.duplicate().',
    ],
  },
}, async () => {
  await runStage('a read and a write share a server', { rules, maxStates: 3000, partial: true })
  await runStage('two reads share a server, and another one writes', {
    rules,
    maxStates: 3000,
    partial: true,
  })
  await runStage('reads of two items share a server', {
    rules,
    maxStates: 3000,
    partial: true,
    expected: 'every read gets the current price of its own item',
  })
  await runStage('writes of two items share a server', {
    rules,
    maxStates: 3000,
    partial: true,
    expected: 'both items were cached earlier, and later reads get their new prices',
  })
  await runStage('a read and a write of different items share a server', {
    rules,
    maxStates: 3000,
    partial: true,
    expected: 'every read gets the current price of its own item',
  })
})
