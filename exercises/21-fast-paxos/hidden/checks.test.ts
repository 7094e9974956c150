/** The hidden checks of Fast Paxos, ordered by level. */
import {
  byHand,
  conforming,
  expecting,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { afterPasts, IDLE } from '../../shared/pasts.ts'
import {
  acceptorNames,
  alone,
  ballotOf,
  cluster,
  LATE,
  promise,
  protocol,
  valuesAsked,
  voted,
  voteFor,
} from './cluster.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { rules, specification } from './specification.ts'

scenariosOn(() => [protocol()])

const ENOUGH = 'Fast quorums'
const COLLISION = 'Collisions and coordinated recovery'

/** Cluster sizes with their quorum sizes. */
const SIZES = [
  { acceptors: 4, fast: 3, classic: 3 },
  { acceptors: 5, fast: 4, classic: 3 },
  { acceptors: 3, fast: 2, classic: 3 },
] as const

const sized = ({ acceptors, fast, classic }: (typeof SIZES)[number]) =>
  alone({ acceptors, config: { fast, classic } })

describe('one message', () => {
  test('decides when a fast quorum votes for one value', {
    meta: {
      rung: 1,
      points: 1,
      section: ENOUGH,
      expected:
        'with a fast quorum of 3 out of 4, 4 out of 5, or 2 out of 3, c decides a value when that many acceptors have voted for it in ballot 0, and not before',
      why: 'with fewer votes, a later ballot could choose a different value',
      hints: [
        'How many votes does ballot 0 need, and do you count each value separately?',
        'Keep the voters of each value, and compare their number with ctx.config.fast. The empty string is a value too.',
      ],
    },
  }, () => {
    for (const size of SIZES)
      for (const value of ['A', '', 'constructor']) {
        const run = sized(size)
        if (size.acceptors > size.fast) voteFor(run, `a${size.acceptors}`, 'B')
        for (const name of acceptorNames(size.fast - 1)) voteFor(run, name, value)
        const early = run.outputs.find(({ body }) => body.type === 'decide')
        if (early)
          run.fail(`c decided after ${size.fast - 1} votes, but a fast quorum is ${size.fast}`, rules.chosen)
        voteFor(run, `a${size.fast}`, value)
        expect(run).toAnnounce({ node: 'c', type: 'decide', value })
      }
  })

  test('ignores duplicate votes', {
    meta: {
      rung: 1,
      points: 1,
      section: ENOUGH,
      expected:
        "a1's vote for A arrives three times, and c does not decide until a2 and a3 have voted for A too",
      why: 'the network duplicates messages, and acceptors repeat their votes',
      hints: ['How many different acceptors have voted?', 'Keep a set of the names of the voters.'],
    },
  }, () => {
    const run = alone()
    for (const _ of [1, 2, 3]) voteFor(run, 'a1', 'A')
    if (run.outputs.some(({ body }) => body.type === 'decide'))
      run.fail('c decided with the repeated vote of 1 of 4 acceptors, although a fast quorum is 3')
    for (const name of ['a2', 'a3']) voteFor(run, name, 'A')
    expect(run).toAnnounce({ node: 'c', type: 'decide', value: 'A' })
  })

  test('starts a classic ballot after a timeout', {
    meta: {
      rung: 1,
      points: 1,
      section: ENOUGH,
      expected:
        "only a1's vote arrives, repeated every 200 ms. Within a second, c sends prepare to all acceptors. When only a1 promises, also repeatedly, c begins a higher ballot within another second. Votes or promises that trickle in from other acceptors don't extend these deadlines",
      why: 'the other votes may have been lost or cast for another value, and the clients are waiting',
      hints: [
        'What makes the coordinator act if the remaining replies never arrive?',
        "Call ctx.arm('retry', 500) at the first vote and with every new ballot. If each message rearms the timer, it may never fire.",
      ],
    },
  }, () => {
    for (const value of ['A', '']) {
      const run = alone({ acceptors: 5 })
      for (let i = 0; i < 5; i++) voteFor(run, 'a1', value).wait(200)
      const ballot = ballotOf(run)
      for (const to of acceptorNames(5)) expect(run).toSend({ from: 'c', to, type: 'prepare', ballot })
      for (let i = 0; i < 5; i++) promise(run, 'a1', ballot, [0, value]).wait(200)
      if (ballotOf(run) <= ballot)
        run.fail(`only a1 promised ballot ${ballot}, but c began no higher one within a second`, rules.retry)
    }
    const split = alone({ acceptors: 11 })
    for (const [i, name] of acceptorNames(10).entries()) voteFor(split, name, i % 2 ? 'A' : 'B').wait(100)
    if (!split.sent.some(({ body }) => body.type === 'prepare' || body.type === 'accept'))
      split.fail('split votes kept arriving, and c began no ballot within a second of the first', rules.retry)
    const slow = voteFor(alone({ acceptors: 11 }), 'a1', 'A').wait(1000)
    const ballot = ballotOf(slow)
    for (const name of acceptorNames(5)) promise(slow, name, ballot, [0, 'A']).wait(200)
    if (ballotOf(slow) <= ballot)
      slow.fail(
        `five of eleven acceptors promised ballot ${ballot}, but c began no higher one within a second`,
        rules.retry,
      )
  })

  test('starts no ballot after the decision', {
    meta: {
      rung: 1,
      points: 1,
      section: ENOUGH,
      expected: 'c begins no ballot in the 5 seconds after it has decided A',
      why: "further ballots can't change the decision, and they cost messages and fsyncs",
      hints: ['Which timer is still armed after the decision?', "Stop it with ctx.disarm('retry')."],
    },
  }, () => {
    const run = alone()
    for (const name of acceptorNames(3)) voteFor(run, name, 'A')
    expect(run).toAnnounce({ node: 'c', type: 'decide', value: 'A' })
    const before = run.sent.length
    if (
      run
        .wait(5000)
        .sent.slice(before)
        .some(({ body }) => body.type === 'prepare')
    )
      run.fail('c began another ballot after it had decided A')
  })
})

/**
 * The promises report votes from two classic ballots, with the older one first or last. They are votes for
 * what c really proposed, because a coordinator that always repeats its first proposal never sees them differ.
 */
function comparesClassicBallots(): void {
  const begun = voteFor(alone(), 'a1', 'x')
  const recover = (acceptors: readonly string[]): number => {
    const ballot = ballotOf(begun.wait(1000))
    for (const name of acceptors) promise(begun, name, ballot, [0, ['a1', 'a2'].includes(name) ? 'x' : 'y'])
    return ballot
  }
  const older = recover(['a1', 'a2', 'a3'])
  const newer = recover(['a2', 'a3', 'a4'])
  if (valuesAsked(begun, older)[0] !== 'x' || valuesAsked(begun, newer)[0] !== 'y') return
  const ballot = ballotOf(begun.wait(1000))
  for (const order of [
    ['a1', 'a2', 'a3'],
    ['a3', 'a2', 'a1'],
  ]) {
    const run = begun.branch()
    for (const name of order) promise(run, name, ballot, name === 'a1' ? [older, 'x'] : [newer, 'y'])
    const [value] = valuesAsked(run, ballot)
    if (value !== 'y')
      run.fail(
        `the newest vote is for y in ballot ${newer}, but c proposed ${String(value ?? 'nothing')}`,
        value === undefined ? rules.accept : rules.safe,
      )
  }
}

/** Tries every outcome of the fast ballot with every classic quorum. */
function recoversFromAnyVotes(start: ScriptedRun, size: (typeof SIZES)[number]): void {
  const names = acceptorNames(size.acceptors)
  const begun = new Map<string, ScriptedRun>()
  for (let i = 0; i < 3 ** size.acceptors; i++) {
    const votes = names.map((_, a) => [null, 'x', ''][Math.floor(i / 3 ** a) % 3] ?? null)
    const first = votes.findIndex((vote) => vote !== null)
    if (first < 0) continue
    for (let set = 0; set < 2 ** size.acceptors; set++) {
      const asked = names.filter((_, a) => (set & (1 << a)) !== 0)
      if (asked.length !== size.classic) continue
      const value = ['x', ''].find(
        (each) =>
          names.filter((name, a) => votes[a] === each || (votes[a] === null && !asked.includes(name)))
            .length >= size.fast,
      )
      if (value === undefined && size.acceptors === 5) continue
      const key = `${first} ${votes[first]}`
      if (!begun.has(key))
        begun.set(key, voteFor(start.branch(), names[first]!, String(votes[first])).wait(1000))
      const run = begun.get(key)!.branch()
      const ballot = ballotOf(run)
      for (const name of asked) {
        const vote = votes[names.indexOf(name)] ?? null
        promise(run, name, ballot, vote === null ? null : [0, vote])
      }
      const found = valuesAsked(run, ballot)
      const words = found.map((each) => JSON.stringify(each)).join(' and ')
      if (value !== undefined && (found.length !== 1 || found[0] !== value))
        run.fail(
          `"${value}" could have ${size.fast} of ${size.acceptors} votes, but c proposed ${words || 'nothing'}`,
          found.length === 0 ? rules.accept : rules.safe,
        )
      if (found.length !== 1 || !votes.some((vote) => vote !== null && vote === found[0]))
        run.fail(
          `c proposed ${words || 'nothing'} instead of one value for which it has seen a vote`,
          found.length === 0 ? rules.accept : rules.seen,
        )
    }
  }
}

describe('one scenario', () => {
  test('recovers the value that the fast ballot may have chosen', {
    meta: {
      rung: 2,
      points: 3,
      section: ENOUGH,
      expected:
        'each of 3, 4 or 5 acceptors votes in ballot 0 for "x", for "" or not at all, and any classic quorum promises. If a value has or could have a fast quorum, c proposes it. Otherwise, c proposes any value for which it has seen a vote',
      why: 'that value may already be chosen, and somebody may have acted on it',
      hints: [
        "What could the acceptors that haven't replied have voted for?",
        'Add their number to the reported votes for each value. If the sum reaches ctx.config.fast, you have to propose that value.',
      ],
    },
  }, () => {
    for (const size of SIZES) recoversFromAnyVotes(sized(size), size)
    afterPasts(sized(SIZES[0]), [IDLE], (run) => recoversFromAnyVotes(run, SIZES[0]))
  })

  test('adopts the vote from the highest ballot', {
    meta: {
      rung: 2,
      points: 2,
      section: ENOUGH,
      expected:
        'two acceptors report x from ballot 0 and one reports y from an earlier classic ballot. c proposes y, whatever the order of the promises',
      why: 'that ballot may have chosen y, and then no other value is safe',
      hints: [
        'Which of these votes is the newest?',
        'Consider only the votes from the highest reported ballot, as in classic Paxos.',
      ],
    },
  }, () => {
    for (const last of [0, 1, 2]) {
      const run = voteFor(alone(), 'a1', 'x').wait(1000)
      const earlier = ballotOf(run)
      while (ballotOf(run) <= earlier) run.wait(1000)
      const ballot = ballotOf(run)
      for (const i of [0, 1, 2]) promise(run, `a${i + 1}`, ballot, i === last ? [earlier, 'y'] : [0, 'x'])
      const [value] = valuesAsked(run, ballot)
      if (value !== 'y')
        run.fail(
          `the newest vote is for y in ballot ${earlier}, but c proposed ${String(value ?? 'nothing')}`,
        )
    }
    expecting(
      'the promises report x from one classic ballot and y from a later one. In any order, c proposes y',
      comparesClassicBallots,
    )
  })

  test('proposes once per ballot, after a quorum of promises', {
    meta: {
      rung: 2,
      points: 2,
      section: ENOUGH,
      expected:
        'with a classic quorum of 3 out of 5, c sends no accept after two promises for this ballot and one for an earlier ballot. After the third, fourth and fifth promises, it has proposed exactly one value',
      why: 'if a ballot had two values, both could be chosen',
      hints: [
        'Which ballot does each promise belong to, and have you already sent accept for it?',
        'Ignore promises for other ballots, and all promises that arrive after you have sent accept.',
      ],
    },
  }, () => {
    const run = voteFor(alone({ acceptors: 5 }), 'a1', 'x').wait(1000)
    const earlier = ballotOf(run)
    while (ballotOf(run) <= earlier) run.wait(1000)
    const ballot = ballotOf(run)
    promise(run, 'a1', ballot, [0, 'x'])
    promise(run, 'a2', ballot, [0, 'y'])
    promise(run, 'a3', earlier, [0, 'y'])
    if (valuesAsked(run, ballot).length > 0)
      run.fail(
        `c sent accept for ballot ${ballot} with promises from only two of five acceptors`,
        rules.accept,
      )
    promise(run, 'a3', ballot, [0, 'y'])
    for (const name of ['a4', 'a5']) promise(run, name, ballot, [0, 'x'])
    const values = valuesAsked(run, ballot)
    if (values.length !== 1)
      run.fail(
        `c proposed ${values.join(' and ') || 'nothing'} in ballot ${ballot}`,
        values.length === 0 ? rules.accept : rules.oneValue,
      )
  })

  test('decides although some acceptors are down', {
    meta: {
      rung: 2,
      points: 2,
      section: COLLISION,
      expected:
        'the votes collide, with all four acceptors up, one of four down, or two of five down. c decides within 5 seconds',
      why: 'a protocol that waits for every acceptor stops at the first failure',
      hints: [
        'How many promises and votes do you wait for in a classic ballot?',
        'ctx.config.classic is enough for both.',
      ],
    },
  }, () => {
    for (const votes of ['AABB', 'AAB.', '.ABA', 'ABB..']) {
      const run = voted(byHand(cluster({ acceptors: votes.length, properties: [] })), votes).wait(5000)
      if (!run.outputs.some(({ body }) => body.type === 'decide'))
        run.fail('c did not decide within 5 seconds, although a classic quorum is up')
    }
  })
})

const FAULTS_END_MS = 3000

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: COLLISION,
      expected:
        'the coordinator follows every rule, for any quorum sizes and any order of votes and promises',
      why: 'each rule protects either the uniqueness of the decision or progress toward it',
      hints: ['Read the trace from the end. Which votes and promises had c received for each ballot?'],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    expectRulesAtScale()
  })

  test('chooses only one value in random runs', {
    meta: {
      rung: 3,
      points: 2,
      section: COLLISION,
      expected:
        'in random runs, clients propose different values to four or five acceptors, with message loss, crashes and partitions. Only one value is chosen, and c decides it within 10 seconds after the faults end',
      why: 'votes from several ballots are in flight at once, and they must not be mixed up',
      hints: ['Read the trace from the end. Which ballot does each vote belong to?'],
      hintFor: {
        OneValue:
          'Votes add up only within one ballot, and a new ballot has to adopt the newest reported vote.',
        Decides:
          'A ballot can fail more than once, and it takes four message delays of up to 30 ms each. Does your timer keep running, and is it long enough?',
      },
    },
  }, () => {
    expect(
      simulated(
        (n) => cluster({ acceptors: 4 + (n % 2), properties: ['OneValue', 'Decides'], delayMs: [1, 30] }),
        {
          runs: 40,
          run: (n) => ({
            untilMs: FAULTS_END_MS + 10_500,
            maxSteps: 20_000,
            faults: {
              untilMs: FAULTS_END_MS,
              sparesClients: true,
              loss: n % 4 === 0 ? 0 : 0.3,
              crashes: n % 3,
              mayCrash: acceptorNames(4),
              downMs: 500,
              partitions: n % 2,
              partitionMs: 2500,
            },
            requests: acceptorNames(4 + (n % 2)).flatMap((to) => [
              { atMs: 1, client: 'ann', to, body: { type: 'propose', value: 'A' } },
              { atMs: 1, client: 'bob', to, body: { type: 'propose', value: 'B' } },
              { atMs: FAULTS_END_MS + 500, client: LATE, to, body: { type: 'propose', value: 'C' } },
            ]),
          }),
          faults: ['losses', 'crashes', 'partitions'],
          sometimes: { type: 'decide' },
        },
      ),
    ).toHold()
    expect(
      simulated((n) => cluster({ acceptors: 4 + (n % 2), delayMs: [1, 30] }), {
        runs: 25,
        strategy: 'rounds',
        run: (n) => ({
          untilMs: 5000,
          faults: { untilMs: 4500, sparesClients: true, loss: 0.2, partitions: 10, pauses: 10 },
          requests: acceptorNames(4 + (n % 2)).map((to, i) => ({
            atMs: 1,
            client: `c${i}`,
            to,
            body: { type: 'propose', value: i % 2 === 0 ? 'A' : 'B' },
          })),
        }),
        faults: ['losses', 'partitions', 'pauses'],
        sometimes: { type: 'decide' },
      }),
    ).toHold()
  })
})

describe('every schedule', () => {
  test('chooses only one value in every schedule', {
    meta: {
      rung: 4,
      points: 2,
      section: COLLISION,
      expected:
        'three acceptors have voted for A and one for B, but c has seen only two of the votes. In every order of the messages, with one timeout and one duplicate, only A is chosen',
      why: 'one duplicate at the wrong moment is enough, and random runs rarely produce it',
      hints: [
        'Which replies did c count before it proposed, and was one of them a duplicate?',
        "Store promises under the acceptor's name, as you do with votes.",
      ],
    },
  }, () => {
    for (const votes of ['AAAB', 'BAAA']) {
      const run = voted(byHand(cluster()), votes)
      run.drop({ from: 'a2', type: 'accepted' }).drop({ from: 'a3', type: 'accepted' })
      expect(run.branch().wait(1500)).toSend({ from: 'c', type: 'prepare' })
      expect(explored(run, { budgets: { timeouts: 1, duplicates: 1 }, maxWorlds: 400_000 })).toHold()
    }
  })
})
