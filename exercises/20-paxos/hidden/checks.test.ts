/** The hidden checks of Paxos, ordered by level. */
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
import { namesOf } from '../../shared/paxosAcceptors.ts'
import { acceptorRules, acceptorSpecification } from './acceptorSpecification.ts'
import {
  acceptedValue,
  answersTo,
  asked,
  ballotOf,
  ballots,
  begun,
  cluster,
  expectNoAccept,
  expectUndecided,
  LATE,
  outbid,
  promised,
  protocol,
  reported,
  SAFETY,
  tell,
  untilAnswered,
  voted,
} from './cluster.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { proposerRules, proposerSpecification } from './proposerSpecification.ts'

scenariosOn(() => [protocol()])

const TWO_PHASES = 'The two phases of a ballot'
const VALUE_RULE = 'Choosing the value to propose'
const MEMORY = 'Durable promises and votes'
const NUMBERS = 'Unique ballot numbers'
const DUEL = 'Livelock and leaders'

describe('one message', () => {
  test('sends prepare to all acceptors', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: TWO_PHASES,
      expected: 'when a client proposes A, p1 sends prepare with the same ballot to all five acceptors',
      why: "any majority will do, but the proposer doesn't know which acceptors are reachable",
      hints: [
        'Which acceptors could be part of the majority?',
        "All of them. A proposer's ctx.peers are the acceptors, and ctx.broadcast sends to each one.",
      ],
    },
  }, () => {
    const run = begun({ acceptors: 5 })
    const ballot = ballotOf(run)
    for (const to of ['a1', 'a2', 'a3', 'a4', 'a5'])
      expect(run).toSend({ from: 'p1', to, type: 'prepare', ballot })
  })

  test('reports no vote in its first promise', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: TWO_PHASES,
      expected:
        "a1 replies to p2's prepare for ballot 3 with a promise for ballot 3, in which vballot and vval are null",
      why: 'a proposer may pick its own value only if it knows that nobody in its majority has voted',
      hints: [
        'What does an acceptor reply before its first vote?',
        "It sends a promise with null in both fields. Don't omit them, and don't send 0.",
      ],
    },
  }, () => {
    const run = byHand(cluster()).receive('a1', 'p2', { type: 'prepare', ballot: 3 })
    expect(run).toSend({ from: 'a1', to: 'p2', type: 'promise', ballot: 3, vballot: null, vval: null })
  })

  test('sends its vote to every proposer', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: TWO_PHASES,
      expected:
        'a1 has promised ballot 3 and receives an accept for A in that ballot. It sends accepted, with ballot 3 and A, to p1, p2 and p3',
      why: "a proposer that crashes can't tell the others what was chosen, so they all need to see the votes",
      hints: [
        'May an acceptor vote in the ballot that it has promised, and who needs to know?',
        'It may. Use ctx.broadcast to reach all proposers, not just the sender.',
      ],
    },
  }, () => {
    const run = byHand(cluster({ proposers: 3 })).receive('a1', 'p2', { type: 'prepare', ballot: 3 })
    run.receive('a1', 'p2', { type: 'accept', ballot: 3, value: 'A' })
    for (const to of ['p1', 'p2', 'p3'])
      expect(run).toSend({ from: 'a1', to, type: 'accepted', ballot: 3, value: 'A' })
  })

  test("reports its last vote with that vote's ballot", {
    meta: {
      rung: 1,
      points: 2,
      section: VALUE_RULE,
      expected:
        'after voting for A in ballot 1, a1 reports that vote in its promises for ballots 4 and 6. After voting for B in ballot 6, it reports that vote instead',
      why: 'the proposer adopts the vote with the highest ballot, so reporting the promised ballot would make an old vote look new',
      hints: [
        'An acceptor tracks two ballots: the last one it promised and the last one it voted in. Which one belongs in vballot?',
        'Store both. vballot and vval change with every vote, and at no other time.',
        'Lamport 2001, section 2.2: a promise carries the highest-numbered proposal that the acceptor has accepted.',
      ],
    },
  }, () => {
    const run = byHand(cluster()).receive('a1', 'p1', { type: 'prepare', ballot: 1 })
    run.receive('a1', 'p1', { type: 'accept', ballot: 1, value: 'A' })
    const seen = [reported(run, 'a1', 4), reported(run, 'a1', 6)]
    run.receive('a1', 'p2', { type: 'accept', ballot: 6, value: 'B' })
    seen.push(reported(run, 'a1', 9))
    const right = [
      [1, 'A'],
      [1, 'A'],
      [6, 'B'],
    ]
    seen.forEach((report, i) => {
      const [ballot, value] = right[i]!
      if (report[0] !== ballot || report[1] !== value)
        run.fail(
          `a1 voted for ${value} in ballot ${ballot}, but reported ${voteWords(report)}`,
          acceptorRules.report,
        )
    })
    const again = reported(run.receive('a1', 'p2', { type: 'accept', ballot: 9, value: 'B' }), 'a1', 10)
    if (again[0] !== 9)
      run.fail(`a1 voted for B in ballots 6 and 9, but reported ${voteWords(again)}`, acceptorRules.report)
  })

  test('rejects ballots below its promise', {
    meta: {
      rung: 1,
      points: 2,
      section: TWO_PHASES,
      expected:
        'after promising ballot 5, a1 rejects a prepare for ballot 3 and accepts for ballots 3 and 4, but votes in ballot 5',
      why: 'the proposer of ballot 5 would never find out about a later vote in a lower ballot',
      hints: [
        'Which ballots does a promise for ballot 5 rule out?',
        'Compare each request with the highest promised ballot, and never lower that number.',
      ],
    },
  }, () => {
    const run = byHand(cluster()).receive('a1', 'p2', { type: 'prepare', ballot: 5 })
    const low = [
      { type: 'accept', ballot: 4, value: 'A' },
      { type: 'prepare', ballot: 3 },
      { type: 'accept', ballot: 3, value: 'A' },
      { type: 'accept', ballot: 4, value: 'A' },
    ]
    for (const body of low) {
      const said = answersTo(run, 'a1', 'p1', body)
      if (said.some(({ type }) => type === 'promise'))
        run.fail(`a1 promised ballot ${body.ballot} after it had promised ballot 5`, acceptorRules.keep)
      if (said.some(({ type }) => type === 'accepted'))
        run.fail(`a1 voted in ballot ${body.ballot} after it had promised ballot 5`, acceptorRules.keep)
    }
    const said = answersTo(run, 'a1', 'p2', { type: 'accept', ballot: 5, value: 'B' })
    if (!said.some(({ type }) => type === 'accepted'))
      run.fail('a1 promised ballot 5, but did not vote in it', acceptorRules.vote)
  })

  test('votes in a higher ballot without a prepare', {
    meta: {
      rung: 1,
      points: 1,
      section: TWO_PHASES,
      expected:
        'a1 has promised ballot 2 and missed the prepare for ballot 5. It votes in ballot 5 anyway, and then rejects ballot 4',
      why: 'if an acceptor that promised crashes, another one has to complete the majority, and its vote then binds it like a promise',
      hints: [
        'Does a vote require an earlier promise, and what does the vote itself promise?',
        'An acceptor votes in any ballot that is not below its promise, and raises its promise to that ballot.',
      ],
    },
  }, () => {
    const run = byHand(cluster()).receive('a1', 'p2', { type: 'prepare', ballot: 2 })
    const said = answersTo(run, 'a1', 'p1', { type: 'accept', ballot: 5, value: 'A' })
    if (!said.some(({ type }) => type === 'accepted'))
      run.fail('a1 did not vote in ballot 5, although it had only promised ballot 2', acceptorRules.vote)
    const low = answersTo(run, 'a1', 'p2', { type: 'prepare', ballot: 4 })
    if (low.some(({ type }) => type === 'promise'))
      run.fail('a1 promised ballot 4 after voting in ballot 5', acceptorRules.keep)
    const lower = answersTo(run, 'a1', 'p2', { type: 'accept', ballot: 4, value: 'B' })
    if (lower.some(({ type }) => type === 'accepted'))
      run.fail('a1 voted in ballot 4 after voting in ballot 5', acceptorRules.keep)
  })
})

/** Describes the vote that a promise reports. */
function voteWords([ballot, value]: readonly unknown[]): string {
  return ballot === null && value === null ? 'no vote' : `${String(value)} in ballot ${String(ballot)}`
}

/** Yields every permutation. */
function* orders<T>(all: readonly T[]): Generator<readonly T[]> {
  if (all.length === 0) yield []
  for (const [i, first] of all.entries())
    for (const rest of orders([...all.slice(0, i), ...all.slice(i + 1)])) yield [first, ...rest]
}

/** Returns a run with five acceptors in which p1 wants A and has begun a ballot higher than `above`. */
function high(above = 11): { run: ScriptedRun; ballot: number } {
  const run = begun({ acceptors: 5, properties: ['Agreement', 'Integrity'] })
  return { run, ballot: outbid(run, 'p1', above) }
}

/** Restarts p1 with a new request, and fails if one of its next three attempts reuses a ballot. */
function expectNewBallot(run: ScriptedRun): void {
  const before = ballots(run, 'p1')
  const sent = run.sent.length
  asked(run.restart('p1'), 'p1', 'B', 'bob')
  for (let i = 0; i < 3; i++) {
    const begun = run.sent.slice(sent).filter(({ from, body }) => from === 'p1' && body.type === 'prepare')
    if (begun.length === 0)
      run.fail('p1 got a request after its restart, but began no ballot', proposerRules.begin)
    const again = begun.find(({ body }) => before.includes(Number(body['ballot'])))
    if (again !== undefined)
      run.fail(`p1 began ballot ${String(again.body['ballot'])} both before and after its crash`)
    run.deliverAll({ type: 'promise' }).drop({ type: 'promise' })
    outbid(run, 'p1', Number(begun.at(-1)!.body['ballot']))
  }
}

/** Both members of the smallest majority report a vote, and the older one is for the proposer's own value. */
function adoptsTheNewerOfTwo(): void {
  for (const order of orders(['a1', 'a2'])) {
    const run = begun({ properties: ['Agreement', 'Integrity'] })
    const ballot = outbid(run, 'p1', 3)
    for (const name of order) tell(run, name, ballot, name === 'a1' ? [1, 'A'] : [3, 'B'])
    const value = acceptedValue(run, ballot)
    if (value !== 'B')
      run.fail(
        `the promises reported A in ballot 1 and B in ballot 3, but p1 proposed ${String(value)}`,
        proposerRules.value,
      )
  }
}

/** One client has two requests waiting. */
function repliesToEachRequest(): void {
  const run = untilAnswered(asked(asked(byHand(cluster()), 'p1', 'A', 'ann'), 'p1', 'B', 'ann'), 'ann', 'p1')
  const replies = run.sent.filter(({ body }) => body.type === 'propose_ok')
  if (replies.length < 2)
    run.fail(
      "p1 replied to only 1 of ann's 2 waiting requests",
      proposerRules.reply,
      { type: 'propose_ok' },
      run.lastDelivery({ type: 'propose' }),
    )
}

/** Nothing fails and nobody competes, but every message takes 30 ms. */
function waitsForSlowReplies(): void {
  const run = begun({ delayMs: [30, 30] }).wait(150)
  if (
    run
      .branch()
      .wait(22_000)
      .outputs.some(({ body }) => body.type === 'decide')
  )
    return
  run.fail(
    `with messages that take 30 ms, p1 began ${ballots(run, 'p1').length} ballots in the first 150 ms, and did not decide within 20 s`,
    {
      says: 'If faults occur only in the first 2 seconds, a proposer with a client decides within 20 seconds of their end, even if others compete with it.',
      hint: 'A ballot takes four message delays, so wait longer than that before you begin the next one.',
    },
  )
}

describe('one scenario', () => {
  test('chooses a value when nothing fails', {
    meta: {
      rung: 2,
      points: 1,
      happyPath: true,
      section: TWO_PHASES,
      reference: {
        messages: 17,
        syncs: 7,
        how: "the client's request and reply, and for each of three acceptors a prepare, a promise, an accept and a vote to each of two proposers. p1 syncs its ballot, and each acceptor its promise and its vote",
      },
      expected: 'ann proposes A to p1 and nothing fails, so p1 outputs the decision A and replies to ann',
      why: 'an undisturbed ballot has to end in a decision',
      hints: [
        'What has to happen when the promises reach a majority, and when the votes do?',
        'After a majority of promises, send accept. After a majority of votes, output decide and reply to the client.',
      ],
    },
  }, () => {
    const run = asked(byHand(cluster()), 'p1', 'A', 'ann').deliverAll()
    expect(run).toAnnounce({ node: 'p1', type: 'decide', value: 'A' })
    expect(run).toSend({ from: 'p1', to: 'ann', type: 'propose_ok', value: 'A' })
  })

  test('sends accept only after a majority has promised', {
    meta: {
      rung: 2,
      points: 2,
      section: TWO_PHASES,
      expected:
        'with four or five acceptors, p1 sends no accept after two promises, and sends accept for A to all acceptors after the third',
      why: 'any two majorities intersect, and the acceptor that they share reports the earlier vote',
      hints: [
        'How many promises are a majority of four or five, and who gets the accept then?',
        'Three, because a majority is more than half of ctx.peers.length. The accept goes to all acceptors.',
      ],
    },
  }, () => {
    for (const acceptors of [4, 5]) {
      const run = begun({ acceptors })
      const ballot = ballotOf(run)
      for (const name of ['a2', 'a3']) tell(run, name, ballot, null)
      expectNoAccept(run, ballot, `only two of ${acceptors} acceptors have promised, which is not a majority`)
      tell(run, 'a4', ballot, null)
      if (acceptedValue(run, ballot) !== 'A')
        run.fail("no promise reported a vote, but p1 did not propose its client's value", proposerRules.value)
    }
  })

  test('retries with a higher ballot', {
    meta: {
      rung: 2,
      points: 2,
      section: DUEL,
      expected:
        'all acceptors promise and then go down for a minute. p1 begins a higher ballot at least every 3 s, even while new requests and stale replies arrive, and decides within 20 s once the acceptors are back',
      covers: ['A proposer that has no competitor does so after an outage of any length.'],
      why: 'messages get lost and other proposers preempt ballots, so a proposer that only waits may never decide',
      hints: [
        'How does the proposer notice that its ballot has stalled, and what does it do then?',
        'Arm a timer with every ballot, ctx.arm("retry", [min, max]), and run both phases again when it fires.',
      ],
    },
  }, () => {
    const acceptors = ['a1', 'a2', 'a3']
    const run = promised(begun(), 'p1', acceptors)
    for (const name of acceptors) run.crash(name)
    const expectBallot = (busy: string, pass: () => unknown): void => {
      const before = ballots(run, 'p1').length
      pass()
      const known = ballots(run, 'p1')
      const unasked = run.sent.find(
        ({ from, body }) =>
          from === 'p1' && body.type === 'accept' && !known.includes(Number(body['ballot'])),
      )
      if (unasked !== undefined)
        run.fail(
          `p1 sent accept for ballot ${String(unasked.body['ballot'])} without a prepare`,
          proposerRules.accept,
          unasked.body,
        )
      expectUndecided(run, 'no ballot has votes from a majority')
      if (known.length === before)
        run.fail(
          `p1 began no new ballot for 3 s${busy}`,
          proposerRules.retry,
          undefined,
          run.lastDelivery({ type: 'propose' }),
        )
      run.drop({})
    }
    const first = ballotOf(run)
    const often = (what: (n: number) => unknown) => () => {
      for (let n = 0; n < 21; n++) {
        what(n)
        run.wait(150)
      }
    }
    expectBallot('', () => run.wait(3100))
    expectBallot(
      ' while new requests kept arriving',
      often((n) => asked(run, 'p1', `B${n}`)),
    )
    expectBallot(
      ' while stale promises kept arriving',
      often(() => tell(run, 'a1', first, null)),
    )
    expectBallot(
      ' while stale votes kept arriving',
      often((n) => voted(run, 'a1', n, 'A')),
    )
    for (let i = 0; i < 16; i++) expectBallot(' after many failed attempts', () => run.wait(3100))
    const all = ballots(run, 'p1')
    const low = all.findIndex((ballot, i) => i > 0 && ballot <= all[i - 1]!)
    if (low >= 0) run.fail(`p1 began ballot ${all[low]} after ballot ${all[low - 1]}`, proposerRules.retry)
    for (const name of acceptors) run.restart(name)
    run.wait(20_000)
    expect(run).toAnnounce({ node: 'p1', type: 'decide' })
    expecting('nothing fails and every message takes 30 ms, so p1 decides within 20 s', waitsForSlowReplies)
  })

  test('prefers a reported vote to its own value', {
    meta: {
      rung: 2,
      points: 2,
      section: VALUE_RULE,
      expected:
        'p1 wants A, but one of the three promises reports a vote for B. p1 proposes B, whatever the order of the promises',
      why: "B may already be chosen, because the two acceptors that haven't replied may have voted for it too",
      hints: [
        "One acceptor has voted for B. What do you know about the two that haven't replied?",
        'Nothing, so even a single reported vote takes precedence over your own value.',
      ],
    },
  }, () => {
    for (const order of orders(['a1', 'a3', 'a4'])) {
      const { run, ballot } = high(0)
      for (const name of order) tell(run, name, ballot, name === 'a3' ? [ballot - 1, 'B'] : null)
      const value = acceptedValue(run, ballot)
      if (value !== 'B') run.fail(`a3 reported a vote for B, but p1 proposed ${String(value)}`)
    }
  })

  test('proposes the value of the highest-ballot vote', {
    meta: {
      rung: 2,
      points: 2,
      section: VALUE_RULE,
      expected:
        'three promises report votes from three different ballots. In every order, p1 proposes the value from the highest one',
      why: 'once a value is chosen, every higher ballot proposes it, so the newest vote is the only candidate',
      hints: [
        'Which of the reported values could have been chosen? Only their vballot matters, compared as a number.',
        "The one with the highest vballot, compared as a number. Its frequency and the order of arrival don't matter.",
        'Lamport 2001, section 2.2, P2c: the value of the highest-numbered proposal among those accepted.',
      ],
    },
  }, () => {
    const cases = [
      ['X', 'Y', 'Z'],
      ['Z', 'Y', 'X'],
      ['X', 'X', 'Y'],
      ['Y', 'Y', 'X'],
    ]
    for (const values of cases)
      for (const order of orders([0, 1, 2])) {
        const { run, ballot } = high()
        for (const i of order) tell(run, `a${i + 2}`, ballot, [9 + i, values[i]!])
        const value = acceptedValue(run, ballot)
        if (value !== values[2])
          run.fail(`the newest vote is for ${values[2]} in ballot 11, but p1 proposed ${String(value)}`)
      }
    expecting(
      'two promises report A from ballot 1 and B from ballot 3. In either order, p1 proposes B',
      adoptsTheNewerOfTwo,
    )
  })

  test('decides when a majority has voted in one ballot', {
    meta: {
      rung: 2,
      points: 2,
      section: TWO_PHASES,
      expected:
        "two of five acceptors vote for A in p1's ballot and one in a lower ballot. p1 decides only when a third votes in its ballot. Two votes out of four aren't enough either",
      why: "votes from different ballots don't add up, because a ballot in between may have chosen another value",
      hints: [
        'How many acceptors have voted for A in the same ballot?',
        'Count the votes of each ballot separately, and decide when one count exceeds half of the acceptors.',
      ],
    },
  }, () => {
    const { run, ballot } = high(0)
    for (const name of ['a2', 'a3', 'a4']) tell(run, name, ballot, [ballot - 1, 'A'])
    voted(voted(voted(run, 'a1', ballot - 1, 'A'), 'a2', ballot, 'A'), 'a3', ballot, 'A')
    expectUndecided(run, 'no ballot has votes from more than two of the five acceptors')
    voted(run, 'a4', ballot, 'A')
    expect(run).toAnnounce({ node: 'p1', type: 'decide', value: 'A' })
    const late = begun({ acceptors: 5, properties: ['Agreement', 'Integrity'] })
    voted(voted(voted(late, 'a1', 1, '1A'), 'a2', 11, 'A'), 'a3', 11, 'A')
    expectUndecided(late, 'one of five has voted for 1A in ballot 1, and two have voted for A in ballot 11')
    const four = begun({ acceptors: 4 })
    const own = ballotOf(four)
    for (const name of ['a1', 'a2', 'a3']) tell(four, name, own, null)
    voted(voted(four, 'a1', own, 'A'), 'a2', own, 'A')
    expectUndecided(
      four,
      'two of four acceptors are not a majority, because the other two could choose a different value',
    )
  })

  test('counts duplicate replies once', {
    meta: {
      rung: 2,
      points: 1,
      section: TWO_PHASES,
      expected:
        "with five acceptors, a1's promise arrives twice and a2's once, and p1 sends no accept. The same pattern of votes doesn't make it decide",
      why: 'a duplicated message still comes from one acceptor',
      hints: [
        'What do you count when a reply arrives?',
        'Keep a set of the names of the acceptors that have replied.',
      ],
    },
  }, () => {
    const run = begun({ acceptors: 5 })
    const ballot = ballotOf(run)
    for (const name of ['a1', 'a1', 'a2']) tell(run, name, ballot, null)
    expectNoAccept(run, ballot, 'only a1 and a2 have promised')
    for (const name of ['a1', 'a1', 'a2']) voted(run, name, ballot, 'A')
    expectUndecided(run, 'only a1 and a2 have voted')
  })

  test('proposes only one value per ballot', {
    meta: {
      rung: 2,
      points: 1,
      section: NUMBERS,
      expected:
        'after two promises without votes, p1 proposes A. When a third promise reports a vote for B, p1 does not propose B in the same ballot',
      why: 'if a ballot had two values, each could get a majority',
      hints: [
        'What should a promise change after you have sent accept?',
        'Nothing. Record that this ballot already has its value.',
      ],
    },
  }, () => {
    const run = begun()
    const ballot = outbid(run, 'p1', 3)
    for (const name of ['a1', 'a2']) tell(run, name, ballot, null)
    tell(run, 'a3', ballot, [ballot - 1, 'B'])
    const values = run.sent
      .filter(({ from, body }) => from === 'p1' && body.type === 'accept' && body['ballot'] === ballot)
      .map(({ body }) => body['value'])
    if (new Set(values).size > 1) run.fail(`p1 proposed both A and B in ballot ${ballot}`)
  })

  test('ignores a promise for an earlier ballot', {
    meta: {
      rung: 2,
      points: 1,
      section: TWO_PHASES,
      expected:
        'p1 has begun a second ballot. Of three acceptors, a1 has promised only the first and a2 the second, so p1 sends no accept',
      why: 'an acceptor that promised only the first ballot can still vote in one between the two',
      hints: [
        'Which ballot does each of your promises belong to?',
        'Compare message.body.ballot with the current ballot, and start each ballot with no promises.',
      ],
    },
  }, () => {
    for (const late of [false, true]) {
      const run = begun()
      const first = ballotOf(run)
      if (!late) tell(run, 'a1', first, null)
      const second = outbid(run, 'p1', first)
      if (late) tell(run, 'a1', first, null)
      tell(run, 'a2', second, null)
      expectNoAccept(run, second, `a1 has not promised ballot ${second}, only ${first}`)
    }
  })

  test('never shares a ballot with another proposer', {
    meta: {
      rung: 2,
      points: 2,
      section: NUMBERS,
      expected:
        'no two proposers ever use the same ballot, whether there are 3 or 12 of them, and even after 120 attempts, a restart or a vote in a much higher ballot',
      why: 'a ballot that two proposers share has two values, and each could get a majority',
      hints: [
        'What distinguishes one proposer from all the others? No two ranks may ever yield the same ballot, after any number of attempts.',
        'Its ctx.config.rank. Numbers of the form attempt * proposers + rank never collide.',
      ],
      covers: ['Two proposers never use the same ballot number.'],
    },
  }, () => {
    for (const count of [3, 12]) {
      const proposers = namesOf('p', count)
      const run = byHand(cluster({ proposers: count })).cut(proposers, ['a1', 'a2', 'a3'])
      const owners = new Map<number, string>()
      const retry = (proposer: string, attempts: number): void => {
        for (let i = 0; i < attempts; i++) outbid(run, proposer, ballotOf(run, proposer))
        for (const ballot of ballots(run, proposer)) {
          const owner = owners.get(ballot) ?? proposer
          if (owner !== proposer)
            run.fail(`${owner} and ${proposer} both began ballot ${ballot}`, undefined, {
              from: proposer,
              type: 'prepare',
              ballot,
            })
          owners.set(ballot, proposer)
        }
      }
      for (const proposer of proposers) asked(run, proposer, `value of ${proposer}`)
      for (const proposer of proposers) retry(proposer, count === 3 ? 4 : 2)
      if (count > 3) continue
      retry('p1', 115)
      for (const proposer of ['p2', 'p3']) {
        voted(run.heal(), 'a1', ballotOf(run), 'value of p1', proposer).cut(proposers, ['a1', 'a2', 'a3'])
        retry(proposer, 2)
        asked(run.crash(proposer).restart(proposer), proposer, `second value of ${proposer}`)
        retry(proposer, 2)
      }
    }
  })

  test('never reuses a ballot after a crash', {
    meta: {
      rung: 2,
      points: 2,
      section: NUMBERS,
      expected:
        'p1 crashes while it begins a ballot, or after several attempts. When it has restarted and gets a new request, it uses none of its earlier ballots',
      why: 'promises for the old ballot may still be in flight, and would count toward the new one',
      hints: [
        'How does the proposer know its last ballot after a crash?',
        'Write and sync the number before you send prepare, and read it back after a restart.',
      ],
    },
  }, () => {
    for (let after = 0; after < 9; after++) {
      const run = byHand(cluster()).request('p1', { type: 'propose', value: 'A' }, 'ann')
      expectNewBallot(run.crashDuring({ to: 'p1', type: 'propose' }, after))
    }
    for (const high of [5, 50])
      for (let tries = 0; tries < 4; tries++) {
        const run = byHand(cluster())
        for (const to of ['a1', 'a2', 'a3']) run.receive(to, 'p2', { type: 'prepare', ballot: high })
        asked(run.drop({ from: 'p2' }).drop({ to: 'p2' }), 'p1', 'A', 'ann')
        for (let i = 0; i < tries; i++) {
          run.deliverAll({ type: 'promise' }).drop({ type: 'promise' })
          outbid(run, 'p1', ballotOf(run))
        }
        expectNewBallot(run.crash('p1').drop({ from: 'p1' }))
      }
  })

  test('a promise survives a crash', {
    meta: {
      rung: 2,
      points: 2,
      section: MEMORY,
      expected:
        'a1 crashes during or after its promise for ballot 5. If it sent the promise, it does not vote in ballot 4, even after two restarts',
      why: 'the proposer of ballot 5 relies on the promise whether or not the acceptor crashes',
      hints: [
        'What was on the disk when the promise was sent, and does every start restore it?',
        'Write and sync the promise before you send it, and read it back in start(ctx).',
      ],
    },
  }, () => {
    reported(byHand(cluster()), 'a1', 5)
    for (let after = 0; after < 7; after++) {
      const run = byHand(cluster()).request('a1', { type: 'prepare', ballot: 5 }, 'p2')
      run.crashDuring({ to: 'a1', type: 'prepare' }, after).restart('a1').crash('a1').restart('a1')
      if (!run.sent.some(({ body }) => body.type === 'promise')) continue
      const said = answersTo(run, 'a1', 'p1', { type: 'accept', ballot: 4, value: 'A' })
      if (said.some(({ type }) => type === 'accepted'))
        run.fail('a1 promised ballot 5, crashed, and then voted in ballot 4')
    }
  })

  test('a vote survives a crash', {
    meta: {
      rung: 2,
      points: 2,
      section: MEMORY,
      expected:
        'a1 crashes during or after its vote for A in ballot 3. If it sent the vote, it rejects ballot 2 and reports the vote, even after a second crash',
      why: 'this vote may have completed a majority for A, so forgetting it would allow a second value to be chosen',
      hints: [
        'What was on the disk when the vote was sent?',
        'Write the vote and the raised promise, sync, and only then send accepted. A later promise must not erase the vote.',
      ],
    },
  }, () => {
    const calm = byHand(cluster()).receive('a1', 'p1', { type: 'accept', ballot: 3, value: 'A' })
    expect(calm).toSend({ from: 'a1', type: 'accepted', ballot: 3, value: 'A' })
    for (let after = 0; after < 8; after++) {
      const run = byHand(cluster()).request('a1', { type: 'accept', ballot: 3, value: 'A' }, 'p1')
      run.crashDuring({ to: 'a1', type: 'accept' }, after).restart('a1')
      if (!run.sent.some(({ body }) => body.type === 'accepted')) continue
      const low = answersTo(run, 'a1', 'p2', { type: 'accept', ballot: 2, value: 'B' })
      if (low.some(({ type }) => type === 'accepted'))
        run.fail('a1 voted in ballot 3, crashed, and then voted in ballot 2', acceptorRules.keep)
      for (const ballot of [6, 8]) {
        const [vballot, vval] = reported(run, 'a1', ballot)
        if (vballot !== 3 || vval !== 'A')
          run.fail(
            `a1 voted for A in ballot 3, crashed, and then reported ${voteWords([vballot, vval])}`,
            acceptorRules.report,
          )
        run.crash('a1').restart('a1')
      }
    }
  })

  test('recovers a chosen value after its proposer crashes', {
    meta: {
      rung: 2,
      points: 2,
      section: VALUE_RULE,
      expected:
        'two of three acceptors vote for A, and p1 crashes before it sees the votes. When bob proposes B to p2, p2 decides A and replies A. The same holds for the values "", "null" and "constructor"',
      why: 'A is chosen even though no proposer knows it yet, so the next proposer has to discover it',
      hints: [
        'What do the promises report to p2, and what does p2 do with it? Its clients get the chosen value, which can be "" or "null".',
        'They report a vote for A, so p2 proposes A in its own ballot and replies A to bob.',
        'The empty string is a value too, but it is falsy. Compare with null instead of using if or ||.',
      ],
    },
  }, () => {
    for (const value of ['A', '', 'null', 'constructor']) {
      const run = promised(asked(byHand(cluster()), 'p1', value, 'ann'), 'p1', ['a1', 'a2'])
      for (const to of ['a1', 'a2']) run.deliver({ from: 'p1', to, type: 'accept' })
      run.drop({ type: 'accepted' }).crash('p1').drop({ from: 'p1' })
      asked(run, 'p2', 'B', 'bob').wait(20_000)
      expect(run).toAnnounce({ node: 'p2', type: 'decide', value })
      expect(run).toSend({ from: 'p2', to: 'bob', type: 'propose_ok', value })
    }
  })

  test('replies to every client with the chosen value', {
    meta: {
      rung: 2,
      points: 1,
      section: TWO_PHASES,
      expected:
        'ann and bob propose A and B to p1 at the same time, and later carl proposes C to p2 and dora proposes D to p1. All four get the reply A. The same holds if ann proposes "", or if 70 clients wait at once',
      why: 'every client needs to know the chosen value, which is often not its own',
      hints: [
        'Which clients are still waiting for a reply? There can be any number of them.',
        'Keep every request until the decision, and answer later requests at once.',
      ],
    },
  }, () => {
    for (const value of ['A', '']) {
      const because = value === '' ? '. In this run, ann proposed the empty string' : ''
      const run = asked(asked(byHand(cluster()), 'p1', value, 'ann'), 'p1', 'B', 'bob')
      untilAnswered(run, 'ann', 'p1', because)
      untilAnswered(run, 'bob', 'p1', because)
      untilAnswered(asked(run, 'p2', 'C', 'carl'), 'carl', 'p2', because)
      untilAnswered(asked(run, 'p1', 'D', 'dora'), 'dora', 'p1', because)
    }
    const crowd = byHand(cluster())
    const clients = namesOf('client-', 70)
    for (const client of clients) asked(crowd, 'p1', 'A', client)
    for (const client of clients) untilAnswered(crowd, client, 'p1', '')
    expecting('ann has two requests waiting at p1, and gets a reply to each', repliesToEachRequest)
  })

  test('begins no ballot after deciding', {
    meta: {
      rung: 2,
      points: 1,
      section: TWO_PHASES,
      expected: 'once p1 has replied to ann and p2 to bob, no proposer begins a ballot in the next 10 s',
      why: "further ballots can't change the decision and only cost messages",
      hints: [
        'What can still start a ballot after the decision?',
        "Stop the timer with ctx.disarm, and don't begin a ballot for a request that you can answer at once.",
      ],
    },
  }, () => {
    const run = untilAnswered(asked(byHand(cluster()), 'p1', 'A', 'ann'), 'ann', 'p1')
    untilAnswered(asked(run, 'p2', 'B', 'bob'), 'bob', 'p2')
    const before = run.sent.filter(({ body }) => body.type === 'prepare').length
    for (let ms = 0; ms < 10_000; ms += 100) {
      const later = run.wait(100).sent.filter(({ body }) => body.type === 'prepare')[before]
      if (later !== undefined)
        run.fail(
          `${later.from} began ballot ${String(later.body['ballot'])} after every client had its reply`,
          undefined,
          { ...later.body, from: later.from },
        )
    }
  })
})

const FAULTS_END_MS = 1500
const FAULTS = ['loss', 'duplication', 'crashes', 'lost writes', 'partitions']

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: TWO_PHASES,
      expected:
        'an acceptor and a proposer each follow every rule, whatever the order of the messages and wherever they crash',
      why: 'the safety of Paxos depends on every node following these rules',
      hints: ['Read the trace from the end. What had the node received for this ballot?'],
    },
  }, () => {
    inTwoSeries(() => {
      expect(conforming(acceptorSpecification)).toHold()
      expect(conforming(proposerSpecification)).toHold()
    })
    expectRulesAfterSilence(acceptorSpecification)
    expectRulesAfterSilence(proposerSpecification)
    expectRulesAtScale()
  })

  test('agrees and terminates in random runs', {
    meta: {
      rung: 3,
      points: 2,
      section: DUEL,
      expected:
        'in random runs with three proposers, three or five acceptors, message loss, duplicates, crashes and partitions, all proposers decide the same value. Once the faults end, every client gets a reply within 20 s, even if several ask at once',
      why: 'promises, votes and ballot numbers have to survive a crash at any point, and dueling proposers must not livelock',
      hints: [
        'Follow the last ballot in the trace. Which promises and votes did its proposer receive, and did it wait long enough for them?',
      ],
      covers: [
        'If faults occur only in the first 2 seconds, a proposer with a client decides within 20 seconds of their end, even if others compete with it.',
      ],
      hintFor: {
        Agreement:
          'Find the acceptor that belongs to both majorities. What did it report to each proposer? A proposer has to adopt the vote with the highest ballot, whatever the others report.',
        Validity: 'Where did this value come from? Propose only a reported vote or the value of a client.',
        Integrity: 'A proposer decided twice, with different values. Which votes did it count each time?',
        Truth: 'Reply with the value in the votes, which may differ from the one that the client proposed.',
        Answered:
          'A ballot takes four message delays of up to 40 ms each, so a shorter timeout aborts it. Randomize the timeout with ctx.arm(name, [min, max]), or two proposers can preempt each other forever.',
      },
    },
  }, () => {
    expect(
      simulated(
        (n) =>
          cluster({
            proposers: 3,
            acceptors: n % 2 === 0 ? 3 : 5,
            properties: [...SAFETY, 'Answered'],
            // If every message is slow, a proposer with too short a timeout never decides.
            delayMs: n % 5 === 4 ? [30, 30] : [1, 40],
          }),
        {
          runs: 40,
          run: (n) => ({
            untilMs: FAULTS_END_MS + 21_000,
            maxSteps: 20_000,
            faults: {
              untilMs: FAULTS_END_MS,
              sparesClients: true,
              loss: n % 4 === 0 ? 0 : 0.15,
              duplicate: 0.15,
              crashInside: n % 2 === 0 ? 0.1 : 0,
              crashes: n % 3,
              downMs: 300,
              partitions: n % 4 === 0 ? 1 : 0,
              partitionMs: 500,
            },
            requests: ['p1', 'p2', 'p3'].flatMap((to, i) => [
              { atMs: 1 + 5 * i * (n % 3), client: `c${i}`, to, body: { type: 'propose', value: 'ABC'[i]! } },
              {
                atMs: FAULTS_END_MS + 500,
                client: `${LATE}${i}`,
                to,
                body: { type: 'propose', value: 'DEF'[i]! },
              },
            ]),
          }),
          faults: FAULTS,
          sometimes: { type: 'decide' },
        },
      ),
    ).toHold()
    expect(
      simulated((n) => cluster({ proposers: 3, acceptors: n % 4 === 3 ? 5 : 3, delayMs: [1, 40] }), {
        runs: 30,
        strategy: 'rounds',
        run: () => ({
          untilMs: 5000,
          faults: { untilMs: 4500, sparesClients: true, loss: 0.1, crashes: 3, partitions: 10, pauses: 10 },
          requests: [...'ABCDEF'].map((value, i) => ({
            atMs: 1 + i,
            client: `c${i}`,
            to: `p${1 + (i % 3)}`,
            body: { type: 'propose', value },
          })),
        }),
        faults: ['loss', 'crashes', 'partitions', 'pauses'],
        sometimes: { type: 'decide' },
      }),
    ).toHold()
  })
})

/** a1 has voted in p1's ballot. In flight are p1's accept to a2, and p2's higher prepare to a2 and a3. */
function twoBallots(): ScriptedRun {
  const run = asked(byHand(cluster({ properties: ['Agreement'] })), 'p1', 'A')
  const first = ballotOf(run)
  asked(run, 'p2', 'B')
  outbid(run, 'p2', first)
  promised(run, 'p1', ['a1', 'a2']).deliver({ from: 'p1', to: 'a1', type: 'accept' })
  return run.drop({ from: 'p1', to: 'a3' }).drop({ to: 'a1' }).drop({ from: 'a1', to: 'p2' })
}

/**
 * a1 has voted for W in the first ballot, and a2 for E in the second, whose accept is in flight to a3. p1 has
 * sent prepare for a third ballot to a1 and a2. With `sees`, a1 has promised the second ballot too.
 */
function threeBallots(sees: boolean): ScriptedRun {
  const run = promised(asked(byHand(cluster({ properties: ['Agreement'] })), 'p1', 'W'), 'p1', ['a1', 'a2'])
  const first = ballotOf(run)
  run.deliver({ from: 'p1', to: 'a1', type: 'accept', ballot: first }).drop({})
  asked(run, 'p2', 'E')
  const second = outbid(run, 'p2', first)
  if (sees) run.deliver({ from: 'p2', to: 'a1', type: 'prepare', ballot: second }).drop({ from: 'a1' })
  promised(run, 'p2', ['a2', 'a3']).deliver({ from: 'p2', to: 'a2', type: 'accept', ballot: second })
  run.drop({ from: 'p2', to: 'a1' }).drop({ from: 'a2', to: 'p1' })
  outbid(run, 'p1', second)
  return run.drop({ from: 'p1', to: 'a3' })
}

describe('every schedule', () => {
  test('agrees in every schedule of two or three ballots', {
    meta: {
      rung: 4,
      points: 2,
      section: VALUE_RULE,
      expected:
        'the search starts from two situations. In one, a1 has voted for A, p2 begins a higher ballot, and a2 can crash at any point. In the other, one acceptor has voted for W, and a second ballot is about to choose E. In every order of the remaining messages, all proposers decide the same value',
      why: 'some faulty ways of picking a value are safe with two ballots and fail only with a third',
      hints: [
        'Step through the trace. Which value was chosen first, and what did the next proposer learn about it? It has to adopt the vote with the highest ballot.',
        'With three ballots, two acceptors can report different values. Which vote is newer?',
      ],
    },
  }, () => {
    expect(
      explored(twoBallots(), { budgets: { timeouts: 0, crashes: 1, mayCrash: ['a2'] }, maxWorlds: 500_000 }),
    ).toHold()
    for (const sees of [false, true])
      expect(explored(threeBallots(sees), { budgets: { timeouts: 0 }, maxWorlds: 500_000 })).toHold()
  })
})
