/** The hidden checks of total order broadcast, ordered by level. */
import {
  explored,
  judgedAtEnd,
  makeModel,
  scenariosOn,
  simulated,
  unlessUndecided,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectDelivered, group, MEMBERS, protocol, RULES, SlowLink, write } from './cluster.ts'
import { expectRulesAtScale } from './largeRuns.ts'

scenariosOn(() => [protocol()])

/** Every ordered pair of members. */
const PAIRS = MEMBERS.flatMap((one) =>
  MEMBERS.filter((other) => other !== one).map((other) => [one, other] as const),
)

const DELIVERED_ONCE =
  'Deliver the text that the client wrote, and remove each post from your queue when you deliver it.'

describe('one post at a time', () => {
  test('delivers a single post at every member', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Total order broadcast',
      covers: [RULES.once, RULES.all],
      expected: 'one member posts, and all three deliver the post once',
      why: 'a quiet member must not keep the others waiting',
      hints: [
        'What is that member still waiting for, and who should have sent it?',
        'With timestamps, a receiver raises its clock and acknowledges the post to both other members. Look for stable posts after every message.',
      ],
      hintFor: {
        DeliveredOnce: DELIVERED_ONCE,
        messageLoop: 'Which message triggers the next one? Acknowledge posts, but not acknowledgments.',
      },
    },
  }, () => {
    for (const author of MEMBERS) expectDelivered(write(group(), author, 'A'))
  })

  test('delivers a conversation', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Total order broadcast',
      covers: [RULES.all],
      expected: 'the members post one after another, and each post is delivered before the next is written',
      why: 'the group has to keep working after its first post, whatever the texts are',
      hints: [
        'What did the earlier posts leave in your state, and does this post get past it?',
        'With timestamps, a new post needs a higher one than anything its author has sent or received.',
      ],
      hintFor: { DeliveredOnce: DELIVERED_ONCE },
    },
  }, () => {
    const run = group()
    const posts = [
      ['n1', 'A'],
      ['n1', 'B'],
      ['n2', 'C'],
      ['n3', 'constructor'],
      ['n2', ''],
      ['n1', '0'],
    ] as const
    for (const [author, text] of posts) expectDelivered(write(run, author, text))
  })
})

describe('concurrent posts', () => {
  test('orders simultaneous posts the same way everywhere', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Total order broadcast',
      covers: [RULES.order],
      insertionOrder: true,
      expected: 'two or three members post at the same instant, and everyone delivers in one order',
      why: 'the posts reach the members in different orders, and their timestamps may be equal',
      hints: [
        'Does the order depend on anything that differs between members, such as which post arrived first?',
        "An author must hold back its own post like any other. Break ties between timestamps by the author's name.",
      ],
      hintFor: {
        AllDelivered:
          'Two posts can have the same timestamp. Do you keep both, and does each get acknowledged?',
      },
    },
  }, () => {
    for (const authors of [...PAIRS, MEMBERS]) {
      const run = group()
      for (const [i, author] of authors.entries()) write(run, author, 'ABC'[i]!)
      expectDelivered(run)
    }
  })

  test('keeps the order when one link is slow', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Total order broadcast',
      covers: [RULES.order],
      expected:
        'one link takes seconds or minutes while members post, and everyone still delivers in one order',
      why: 'a post that belongs earlier may still be in flight, however long you have waited',
      hints: [
        'When that member delivered, what proved that no earlier post was still on its way?',
        'Neither a majority nor a timeout proves that. With timestamps, wait until every other member has sent one at least as high.',
      ],
      hintFor: {
        AllDelivered:
          'The slow messages have arrived by now. Did you look for posts to deliver after each of them?',
      },
    },
  }, () => {
    for (const [from, to] of PAIRS)
      for (const other of MEMBERS.filter((name) => name !== from)) {
        const run = group()
        const link = new SlowLink(run, from, to, 10_000)
        write(write(run, from, 'A'), other, 'B')
        link.wait()
        expectDelivered(run)
      }
    // A failure detector may be more patient than that. Either author's post may be the one that sorts first.
    for (const [from, to] of [
      ['n1', 'n2'],
      ['n2', 'n1'],
    ] as const) {
      const run = group()
      const link = new SlowLink(run, from, to, 600_000)
      write(write(run, from, 'A'), to, 'B')
      link.waitWithinLimits()
      expectDelivered(run)
    }
  })

  test('places a new post after those already delivered', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Total order broadcast',
      covers: [RULES.order],
      expected: 'a member that lags behind posts for the first time, and everyone delivers in one order',
      why: "the others may already have delivered the posts that it has received, and can't take them back",
      hints: [
        'Where did the new post go in the order, and had another member already filled that position?',
        'With timestamps, raise your clock to every one that you receive, so that your next post sorts after it.',
      ],
    },
  }, () => {
    for (const [slow, lagging] of PAIRS) {
      const busy = MEMBERS.find((name) => name !== slow && name !== lagging)!
      const run = group()
      const link = new SlowLink(run, slow, lagging, 1000)
      write(write(run, busy, 'A'), busy, 'B')
      link.wait(10)
      write(run, lagging, 'C')
      link.wait()
      expectDelivered(run)
    }
  })

  test('works through a backlog', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Total order broadcast',
      covers: [RULES.order, RULES.all],
      expected: 'a dozen posts pile up behind a slow link, and everyone delivers them all in one order',
      why: 'a member can have many undelivered posts, including several from one author',
      hints: [
        'Can your state hold several undelivered posts from one author, and does each get its own position?',
        'Compare timestamps as numbers, because "10" sorts before "9" as a string.',
      ],
    },
  }, () => {
    for (const [from, to] of PAIRS) {
      const run = group()
      const link = new SlowLink(run, from, to, 1000)
      for (const [i, text] of [...'ABCDEFGHIJKL'].entries()) {
        write(run, i === 2 || i === 8 ? to : from, text)
        if (i % 3 === 2) link.wait(5)
      }
      link.wait()
      expectDelivered(run)
    }
  })
})

const PROPERTY_HINTS = {
  DeliveredOnce: DELIVERED_ONCE,
  TotalOrder:
    'Find the first delivery that differs. What made that member sure that no other post could come before it?',
  AllDelivered:
    'Every message has arrived. What is that member still waiting for, and did a later message overwrite it?',
}

/** The authors and times of the posts vary with the run, from a burst to a slow conversation. */
function workload(n: number) {
  const gapMs = [0, 5, 20, 60][n % 4]!
  return [...'ABCDEFGH'].slice(0, 3 + (n % 6)).map((text, i) => ({
    atMs: i * gapMs,
    client: 'user',
    to: MEMBERS[Math.floor((n * 7919) / 3 ** i) % 3]!,
    body: { type: 'write', text },
  }))
}

describe('random runs', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 2,
      section: 'Total order broadcast',
      covers: Object.values(RULES),
      expected: 'the members follow every rule, whoever posts and however long each message takes',
      why: 'posts and acknowledgments on different links can arrive in any order',
      hints: ['Read the trace from the end, and list what that member had received from each of the others.'],
      hintFor: PROPERTY_HINTS,
    },
  }, () => {
    const model = judgedAtEnd(makeModel(protocol(), { options: { delayMs: [1, 100] } }))
    expect(simulated(model, { runs: 120, untilMs: 8000, run: (n) => ({ requests: workload(n) }) })).toHold()
    expectRulesAtScale()
  })
})

describe('every schedule', () => {
  test('agrees on two posts in every schedule', {
    meta: {
      rung: 4,
      points: 2,
      section: 'System models',
      covers: Object.values(RULES),
      expected:
        'two members post, and everyone delivers in one order, whenever messages arrive and timers fire',
      why: 'in an asynchronous system, any timer may fire before a message arrives',
      hints: ['Step through the trace. Does a member rely on a message being fast?'],
      hintFor: PROPERTY_HINTS,
    },
  }, () => {
    for (const [one, other] of PAIRS.filter(([one, other]) => one < other)) {
      const run = group()
      run
        .request(one, { type: 'write', text: 'A' }, 'user')
        .request(other, { type: 'write', text: 'B' }, 'user')
      expect(unlessUndecided(explored(run, { budgets: { timeouts: 2 }, maxWorlds: 30_000 }))).toHold()
    }
  })
})
