/** The hidden checks of Raft's election, ordered by level. */
import {
  conforming,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectNotElected } from '../../shared/expectNotElected.ts'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { inRounds } from '../../shared/raftRounds.ts'
import {
  aloneUp,
  ask,
  candidacies,
  candidacy,
  cluster,
  ELECTION_MS,
  electedTerms,
  fresh,
  HEARTBEAT_MS,
  mayLead,
  protocol,
  standing,
  unheard,
  upTo,
  vote,
} from './cluster.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { rules, specification } from './specification.ts'

scenariosOn(() => [protocol()])

const TERMS = 'One durable vote per term'
const SPLIT = 'Split votes and randomized timeouts'
const LOGS = 'The election restriction'
const BEATS = 'Heartbeats'

/** n2 has voted in `term`, and hears from the winner n1. Fails if it votes again after `meanwhile`. */
function expectVoteKept(run: ScriptedRun, term: number, meanwhile = (one: ScriptedRun): ScriptedRun => one): void {
  const step = run.receive('n2', 'n1', { type: 'AppendEntries', term }).trace.length
  if (ask(meanwhile(run), 'n2', 'n3', term))
    run.fail(
      `n2 voted twice in term ${term}, with a heartbeat of that term in between`,
      {
        says: rules.vote.says,
        hint: 'Clear your vote only when the term increases. A heartbeat of the current term leaves it as it is, in memory and on disk.',
      },
      step,
      run.trace.length,
    )
}

describe('one message', () => {
  test('starts an election after a timeout', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'Terms and roles',
      expected:
        'when its timeout expires, n1 asks its four peers for their votes in term 1, and reports that its log ends at index 7 of term 3',
      why: 'some server has to start an election, and the voters need to compare logs',
      hints: [
        'What should happen when the election timer fires, and is that timer armed?',
        'Increment currentTerm, vote for yourself, and send RequestVote to every server in ctx.peers.',
      ],
    },
  }, () => {
    const last = { lastLogTerm: 3, lastLogIndex: 7 }
    const run = standing({ servers: 5, logs: { n1: last } })
    for (const to of ['n2', 'n3', 'n4', 'n5'])
      expect(run).toSend({ from: 'n1', to, type: 'RequestVote', term: 1, ...last })
  })

  test("adopts the candidate's term and grants its vote", {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'Terms and roles',
      expected: 'a new server that is asked for its vote in term 4 replies with voteGranted true and term 4',
      why: "a later term becomes the current term, and n2 hasn't voted in it yet",
      hints: [
        'Which term is a server in after it has seen a later one?',
        'Adopt the later term and clear votedFor before you decide about the vote.',
      ],
    },
  }, () => {
    const run = fresh()
    ask(run, 'n2', 'n1', 4)
    expect(run).toSend({ from: 'n2', to: 'n1', type: 'RequestVoteResult', term: 4, voteGranted: true })
  })

  test('rejects a candidate from an earlier term', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Terms and roles',
      expected:
        'n2 has voted in term 4, so it answers a request from term 3 with voteGranted false and term 4',
      why: 'this reply is how a stale candidate learns of the later term',
      hints: [
        'What does n3 need to know in order to give up?',
        'Every reply carries your own currentTerm, whether you grant the vote or not.',
      ],
    },
  }, () => {
    const run = fresh()
    ask(run, 'n2', 'n1', 4)
    ask(run, 'n2', 'n3', 3)
    expect(run).toSend({ from: 'n2', to: 'n3', type: 'RequestVoteResult', term: 4, voteGranted: false })
  })

  test('votes for one candidate per term', {
    meta: {
      rung: 1,
      points: 1,
      section: TERMS,
      expected:
        'n2 votes for one candidate per term, repeats that vote on request, and votes again in every later term, including term 10 after term 9. n1 and n10 are different servers',
      why: 'any two majorities overlap, so only one of them can elect a leader if each server votes once',
      hints: [
        "Who has this term's vote, and what if that candidate asks twice?",
        "Grant the vote if votedFor is null or this very candidate. The leader of an earlier term doesn't matter.",
        'Compare terms as numbers: as strings, 10 sorts before 9.',
      ],
    },
  }, () => {
    const voted = expectVote(fresh(), 'n1', 4, true, 'it had not voted in this term')
    expectVote(voted.branch(), 'n3', 4, false, 'it had voted for n1 in this term')
    expectVote(voted.branch(), 'n1', 4, true, 'it had already voted for n1, which only repeated its request')
    const later = expectVote(voted.branch(), 'n3', 5, true, 'it had not voted in this term')
    later.receive('n2', 'n3', { type: 'AppendEntries', term: 5 })
    expectVote(
      later,
      'n1',
      6,
      true,
      'it had not voted in this term, and the leader of the previous term is irrelevant',
    )
    const nine = expectVote(fresh(), 'n3', 9, true, 'it had not voted in this term')
    expectVote(nine, 'n1', 10, true, 'term 10 comes after term 9')
    for (const [first, second] of [
      ['n1', 'n10'],
      ['n10', 'n1'],
    ] as const) {
      const alike = fresh({ names: ['n1', 'n2', 'n10'] })
      expectVote(alike, first, 1, true, 'it had not voted in this term')
      expectVote(alike, second, 1, false, `it had voted for ${first}, a different server, in this term`)
    }
    expectVoteKept(voted, 4)
  })

  test('votes only for a log that is at least as up to date', {
    meta: {
      rung: 1,
      points: 1,
      section: LOGS,
      expected:
        "n2's log ends at index 9 of term 9. It votes for logs that end at index 9 or 10 of term 9 or at index 1 of term 10, but not for index 8 of term 9, index 5000 of term 8, or an empty log",
      why: 'a committed entry is on a majority, and a leader without it would overwrite it',
      hints: [
        'Which log is more up to date: the longer one, or the one with the later last term?',
        'Compare the last terms first, and the lengths only if the terms are equal. An equal log is good enough.',
        "Don't combine the two into one number or string, because a long log would then hide an earlier term.",
        'Ongaro and Ousterhout 2014, section 5.4.1.',
      ],
    },
  }, () => {
    for (const [lastLogTerm, lastLogIndex, isGiven] of [
      [9, 9, true],
      [9, 10, true],
      [10, 1, true],
      [9, 8, false],
      [8, 5000, false],
      [0, 0, false],
    ] as const) {
      const run = fresh({ logs: { n2: { lastLogTerm: 9, lastLogIndex: 9 } } })
      const logs = `its own log ends at index 9 of term 9, and n1's at index ${lastLogIndex} of term ${lastLogTerm}`
      expectVote(run, 'n1', 12, isGiven, logs, { lastLogTerm, lastLogIndex })
    }
  })

  test('adopts a later term even if it refuses the vote', {
    meta: {
      rung: 1,
      points: 1,
      section: LOGS,
      expected:
        'n2 refuses a candidate of term 6 whose log is stale, but still adopts term 6, and then votes for another candidate of that term',
      why: 'terms are how servers detect that they are behind, and a refused vote is still available',
      hints: [
        'Adopting a term and granting a vote are separate decisions. Does one depend on the other in your code?',
        'Adopt the later term before you look at the log.',
      ],
    },
  }, () => {
    const run = fresh({ logs: { n2: { lastLogTerm: 2, lastLogIndex: 3 } } })
    ask(run, 'n2', 'n1', 6)
    expect(run).toSend({ from: 'n2', to: 'n1', type: 'RequestVoteResult', term: 6, voteGranted: false })
    expectVote(run, 'n3', 6, true, 'it had refused n1, so its vote was still available', {
      lastLogTerm: 2,
      lastLogIndex: 3,
    })
  })

  test('replies to a heartbeat with its current term', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Terms and roles',
      expected:
        'n2 replies with term 3 to an AppendEntries of term 3, and again with term 3 to one of term 2',
      why: 'a stale leader keeps leading until it learns of a later term',
      hints: [
        'How does a leader find out that there is a later term?',
        'Answer every AppendEntries with an AppendEntriesResult that has your own currentTerm.',
      ],
    },
  }, () => {
    const run = fresh()
    for (const [leader, term] of [
      ['n1', 3],
      ['n3', 2],
    ] as const) {
      run.receive('n2', leader, { type: 'AppendEntries', term })
      expect(run).toSend({ from: 'n2', to: leader, type: 'AppendEntriesResult', term: 3 })
    }
  })
})

/** Requests n2's vote, and fails unless the result is `isGiven`. `because` explains the expected result. */
function expectVote(
  run: ScriptedRun,
  candidate: string,
  term: number,
  isGiven: boolean,
  because: string,
  last?: Parameters<typeof ask>[4],
): ScriptedRun {
  if (ask(run, 'n2', candidate, term, last) !== isGiven)
    run.fail(`n2 ${isGiven ? 'did not vote' : 'voted'} for ${candidate} in term ${term}, although ${because}`)
  return run
}

describe('one scenario', () => {
  test('randomizes its election timeout', {
    meta: {
      rung: 2,
      points: 1,
      section: SPLIT,
      expected:
        'with electionMs 1000, an isolated server waits between 1 and 2 s before each election, for a different time in each, and is still trying after a minute',
      why: "servers with equal timeouts can split the vote forever, and a timeout that is drawn only once can be equal to another server's",
      hints: [
        'Where does the delay come from, and how often do you draw it?',
        'ctx.arm("election", [electionMs, 2 * electionMs]) draws a random delay. Rearm it at every election. (ctx.pick always returns the first option here.)',
        'Ongaro and Ousterhout 2014, section 5.2: each candidate restarts its randomized election timeout at the start of an election.',
      ],
      covers: ['Each election timeout is a new random duration between `electionMs` and `2 * electionMs`.'],
    },
  }, () => {
    const waitsOf = (run: ScriptedRun, node: string) => {
      const times = candidacies(run, node)
      return times.map((at, i) => Math.round(at - (times[i - 1] ?? 0)))
    }
    const isOdd = (ms: number) => ms < 1000 || ms > 2000
    const run = fresh({ electionMs: 1000 }).cut(['n1'], ['n2'], ['n3']).wait(12_000)
    for (const node of run.model.cluster.names) {
      const waits = waitsOf(run, node)
      const odd = waits.find(isOdd)
      if (odd !== undefined)
        upTo(run, (one) => waitsOf(one, node).some(isOdd)).fail(
          `${node} waited ${odd} ms instead of 1000 to 2000 ms`,
          rules.timeout,
        )
      if (waits.length < 6)
        run.fail(
          `${node} started only ${waits.length} elections in 12 s, although it never won`,
          rules.campaign,
        )
      if (new Set(waits).size < 4)
        upTo(run, (one) => waitsOf(one, node).length === 4).fail(
          `${node} waited ${waits.slice(0, 4).join(', ')} ... ms: always the same`,
        )
    }
    const alone = aloneUp(fresh({ electionMs: 1000 }), 'n1').wait(60_000)
    const last = candidacies(alone, 'n1').at(-1) ?? 0
    if (last < 57_000)
      alone.fail(
        `n1 was isolated for a minute, but started no election after ${Math.round(last)} ms`,
        rules.campaign,
      )
  })

  test('becomes leader with a majority of votes', {
    meta: {
      rung: 2,
      points: 1,
      happyPath: true,
      section: 'Terms and roles',
      reference: {
        messages: 12,
        syncs: 1,
        how: 'n1 asks four servers, four votes arrive, and one round of AppendEntries goes out. One forced write stores the new term and the vote of n1 for itself',
      },
      expected:
        "in a cluster of five, n1 isn't elected by one vote besides its own. After the second it outputs elected once and sends AppendEntries to all four peers at once",
      why: "three of five are a majority, and peers that don't hear from the new leader would start their own elections",
      hints: [
        'How many of five servers are a majority, and which vote does a candidate have from the start?',
        'Output elected once, and broadcast AppendEntries without waiting for a timer.',
      ],
    },
  }, () => {
    const run = vote(standing({ servers: 5 }), 'n1', 'n2')
    expectNotElected(run)
    vote(run, 'n1', 'n3')
    expect(run).toAnnounce({ node: 'n1', type: 'elected', term: 1 })
    for (const to of ['n2', 'n3', 'n4', 'n5'])
      expect(run).toSend({ from: 'n1', to, type: 'AppendEntries', term: 1 })
    vote(vote(run, 'n1', 'n4'), 'n1', 'n5')
    if (electedTerms(run).length > 1)
      run.fail('n1 output elected again when two more votes arrived', rules.majority)
  })

  test('needs more than half of the votes', {
    meta: {
      rung: 2,
      points: 1,
      section: TERMS,
      expected: "in a cluster of four, n1 isn't elected with the vote of n2, but it is once n3 has voted too",
      why: 'the other two servers could elect another leader',
      hints: [
        'How large must two groups of four servers be in order to always overlap?',
        'A majority is more than half.',
      ],
    },
  }, () => {
    const run = vote(standing({ servers: 4 }), 'n1', 'n2')
    expectNotElected(run)
    expect(vote(run, 'n1', 'n3')).toAnnounce({ node: 'n1', type: 'elected', term: 1 })
  })

  test('counts only granted votes, once per server', {
    meta: {
      rung: 2,
      points: 1,
      section: TERMS,
      expected:
        "in a cluster of five, n1 isn't elected by three copies of one vote, two refusals and two replies to AppendEntries",
      why: 'the network can duplicate a message, but each server has only one vote',
      hints: [
        'What do you count when a reply arrives?',
        'Keep a set of the servers that have voted for you, and check voteGranted.',
      ],
    },
  }, () => {
    const run = standing({ servers: 5 })
    for (const _ of [1, 2, 3]) vote(run, 'n1', 'n2')
    for (const from of ['n3', 'n4'])
      run.receive('n1', from, { type: 'RequestVoteResult', term: 1, voteGranted: false })
    expectNotElected(run)
    for (const from of ['n4', 'n5']) run.receive('n1', from, { type: 'AppendEntriesResult', term: 1 })
    if (electedTerms(run).length > 0)
      run.fail(
        'n1 output elected after two replies to AppendEntries, although only n2 had voted for it',
        rules.majority,
        { type: 'elected' },
      )
  })

  test('ignores votes from an earlier term', {
    meta: {
      rung: 2,
      points: 1,
      section: TERMS,
      expected:
        "n1 isn't elected in term 2 with votes for term 1, whether they arrived before or after term 2 began",
      why: 'those servers may have voted for someone else in term 2',
      hints: [
        'For which term did n2 grant its vote?',
        "Compare the reply's term with currentTerm, and clear the votes when you start a new term.",
      ],
    },
  }, () => {
    const run = unheard(standing(), 'n1')
    for (const from of ['n2', 'n3']) vote(run, 'n1', from, 1)
    expectNotElected(run)
    const again = vote(standing({ servers: 5 }), 'n1', 'n2')
    unheard(again, 'n1')
    vote(again, 'n1', 'n3')
    expectNotElected(again)
  })

  test('refuses other candidates after voting for itself', {
    meta: {
      rung: 2,
      points: 1,
      section: TERMS,
      expected: 'n1 is a candidate in term 1, so it refuses n2 in that term',
      why: 'a candidate counts its own vote, so it has none left to give',
      hints: ["What is a candidate's votedFor?", 'Set votedFor to ctx.self, and store it on disk.'],
    },
  }, () => {
    const run = standing()
    if (ask(run, 'n1', 'n2', 1)) run.fail('n1 is a candidate in term 1, and it voted for n2 in term 1')
    expectVoteKept(standing({ servers: 5, node: 'n2' }), 1)
  })

  test('a single server elects itself', {
    meta: {
      rung: 2,
      points: 1,
      section: TERMS,
      expected:
        'in a cluster of one, n1 is elected after its timeout without any reply, and remains the leader',
      why: 'one of one is a majority',
      hints: [
        'When do you check for a majority, and what happens to the election timer then?',
        "Check after your own vote too, and don't rearm the timer once you have won.",
      ],
    },
  }, () => {
    const run = fresh({ servers: 1 }).wait(2 * ELECTION_MS)
    expect(run).toAnnounce({ node: 'n1', type: 'elected', term: 1 })
    const isElectedAgain = (one: ScriptedRun) => electedTerms(one).length > 1
    if (isElectedAgain(run.wait(2000)))
      upTo(run, isElectedAgain).fail('n1 is the leader of a cluster of one, but started another election')
  })

  test('elects only the up-to-date servers of Figure 7', {
    meta: {
      rung: 2,
      points: 1,
      section: LOGS,
      expected:
        'with the logs of Figure 7, which end at (term/index) 6/10, 6/9, 4/4, 6/11, 7/12, 4/7 and 3/11, only n1, n2, n4 and n5 can be elected',
      why: 'a long log, such as that of n7, can be full of entries that were never committed',
      hints: [
        'Which of the seven servers may vote for this candidate?',
        "A voter's last term must be earlier than the candidate's, or equal with a log that isn't longer.",
      ],
    },
  }, () => {
    const ends = [
      [6, 10],
      [6, 9],
      [4, 4],
      [6, 11],
      [7, 12],
      [4, 7],
      [3, 11],
    ] as const
    const logs = Object.fromEntries(
      ends.map(([lastLogTerm, lastLogIndex], i) => [`n${i + 1}`, { lastLogTerm, lastLogIndex }]),
    )
    for (const node of Object.keys(logs)) {
      const run = standing({ servers: 7, logs, node }).deliverAll({ type: 'AppendEntries' })
      const may = mayLead(node, Object.keys(logs), logs)
      if (may) expect(run).toAnnounce({ node, type: 'elected' })
      else expect(run).not.toAnnounce({ node, type: 'elected' })
    }
  })

  test('prevents elections with regular heartbeats', {
    meta: {
      rung: 2,
      points: 1,
      section: BEATS,
      expected:
        'after n1 is elected, each follower gets a heartbeat about every 50 ms and starts no election, with electionMs 150 or 500. n1 keeps sending even if nobody replies',
      why: 'a follower that hears nothing for an election timeout starts a new term',
      hints: [
        "What restarts a follower's election timer, and what makes that happen regularly?",
        'The leader needs a timer that sends AppendEntries every heartbeatMs, and its election timer has to stop.',
      ],
      covers: ['It may step down on its own only if no majority has replied for `2 * electionMs`.'],
    },
  }, () => {
    for (const electionMs of [ELECTION_MS, 500]) {
      const run = standing({ electionMs }).deliverAll()
      expect(run).toAnnounce({ node: 'n1', type: 'elected', term: 1 })
      const alone = aloneUp(run.branch(), 'n1')
      const other = (one: ScriptedRun) =>
        ['n1', 'n2', 'n3'].find((node) => candidacy(one, node) > (node === 'n1' ? 1 : 0))
      const beats = run.wait(500).sent.filter((m) => m.to === 'n2' && m.body.type === 'AppendEntries').length
      const due = 500 / HEARTBEAT_MS
      if (other(run.branch().wait(1500)) !== undefined) {
        const short = upTo(run.wait(1500), (one) => other(one) !== undefined)
        const node = other(short)!
        short.fail(`${node} started an election in term ${candidacy(short, node)} while n1 was the leader`)
      }
      if (beats < due * 0.8 || beats > due * 1.5)
        run.fail(
          `n2 was sent ${beats} AppendEntries in 500 ms, instead of one every ${HEARTBEAT_MS} ms`,
          rules.heartbeat,
        )
      const before = alone.sent.length
      alone.wait(2 * electionMs)
      if (candidacy(alone, 'n1') > 1)
        upTo(alone, (one) => candidacy(one, 'n1') > 1).fail(
          'the leader n1 started another election when its heartbeats went unanswered',
        )
      const toNobody = alone.sent
        .slice(before)
        .filter((m) => m.to === 'n2' && m.body.type === 'AppendEntries')
      if (toNobody.length < (1.6 * electionMs) / HEARTBEAT_MS)
        alone.fail(
          `the leader n1 sent n2 only ${toNobody.length} AppendEntries while its peers were down for ${2 * electionMs} ms`,
          rules.heartbeat,
        )
    }
  })

  test('ignores stale leaders and candidates for its timer and role', {
    meta: {
      rung: 2,
      points: 1,
      section: 'The rules of leader election',
      expected:
        "n2 starts an election although it keeps hearing from a stale leader or from candidates with stale logs. A candidate or leader isn't affected by the leader of an earlier term",
      why: "otherwise a deposed leader, or a candidate that can't win, could block every election",
      hints: [
        'Which messages may change your role or restart your election timer?',
        'Only an AppendEntries of the current term, and a RequestVote that you grant.',
      ],
    },
  }, () => {
    const logs = { n2: { lastLogTerm: 2, lastLogIndex: 3 } }
    const signs = [
      ['the leader of term 4', () => ({ type: 'AppendEntries', term: 4 })],
      ['a refused vote from term 4', () => ({ type: 'RequestVoteResult', term: 4, voteGranted: false })],
      [
        'a candidate of term 5 with a stale log',
        () => ({ type: 'RequestVote', term: 5, lastLogTerm: 0, lastLogIndex: 0 }),
      ],
      [
        'a candidate with a stale log and ever higher terms',
        (i: number) => ({ type: 'RequestVote', term: 6 + i, lastLogTerm: 0, lastLogIndex: 0 }),
      ],
    ] as const
    for (const [who, sign] of signs) {
      const run = fresh({ logs }).receive('n2', 'n1', { type: 'AppendEntries', term: 5 })
      aloneUp(run, 'n2')
      for (let i = 0; i < 8; i++) run.receive('n2', 'n3', sign(i)).wait(HEARTBEAT_MS)
      if (candidacy(run, 'n2') === 0)
        run.fail(`n2 was in term 5 and heard only ${who} for 400 ms, but started no election`, rules.timeout)
    }
    const past = { type: 'AppendEntries', term: 1 }
    const run = vote(unheard(standing(), 'n1').receive('n1', 'n3', past), 'n1', 'n2')
    if (electedTerms(run).length === 0)
      run.fail('a heartbeat from term 1 kept the candidate n1 from winning term 2 with the vote of n2', {
        ...rules.majority,
        hint: 'Only a heartbeat from your own term or a later one ends a candidacy. Reject one from an earlier term, and change nothing else.',
      })
    const before = run.receive('n1', 'n3', past).sent.length
    run.wait(2 * HEARTBEAT_MS)
    if (!run.sent.slice(before).some(({ from, body }) => from === 'n1' && body.type === 'AppendEntries'))
      run.fail(
        'the leader n1 stopped sending AppendEntries after a heartbeat from an earlier term',
        rules.heartbeat,
      )
  })

  test('restarts its election timer on a granted vote or a heartbeat', {
    meta: {
      rung: 2,
      points: 1,
      section: BEATS,
      expected:
        'when n2 grants a vote or hears from its leader just before its timeout, it waits a whole new election timeout, but no longer',
      why: 'a server that has just voted can expect a leader, and would split the next vote by starting an election',
      hints: [
        'How much time does a candidate need after it has your vote?',
        'Restart the election timer when you grant a vote, and when you hear from the leader of your term.',
      ],
    },
  }, () => {
    for (const body of [
      { type: 'RequestVote', term: 1, lastLogTerm: 0, lastLogIndex: 0 },
      { type: 'AppendEntries', term: 1 },
    ]) {
      const run = aloneUp(fresh(), 'n2').wait(ELECTION_MS - 10)
      run.receive('n2', 'n1', body).wait(ELECTION_MS - 10)
      if (candidacy(run, 'n2') > 0)
        run.fail(
          `n2 started an election less than ${ELECTION_MS} ms after it received ${body.type}`,
          rules.timeout,
          { from: 'n2', type: 'RequestVote' },
        )
      run.wait(ELECTION_MS + 20)
      if (candidacy(run, 'n2') === 0)
        run.fail(
          `n2 received ${body.type} and then nothing for ${2 * ELECTION_MS} ms, but started no election`,
          rules.campaign,
        )
    }
    for (const seed of [1, 2, 3, 4, 5, 6]) {
      const run = aloneUp(standing({ node: 'n2', seed }), 'n2').wait(ELECTION_MS - 10)
      run.receive('n2', 'n1', { type: 'AppendEntries', term: candidacy(run, 'n2') }).wait(ELECTION_MS - 10)
      if (candidacy(run, 'n2') > 1)
        run.fail(
          "the candidate n2 heard from the leader of its term, but didn't restart its election timeout",
          rules.timeout,
          { from: 'n2', type: 'RequestVote' },
        )
    }
  })

  test('steps down as leader on a later term', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Terms and roles',
      expected:
        'the leader of term 1 stops sending AppendEntries when it sees term 3 in any message. After a timeout it is a candidate in term 4, and can lead again',
      why: 'term 3 may have its own leader, and a deposed leader misleads clients and followers',
      hints: [
        'A later term can arrive in any of the four messages. What happens to the role and both timers?',
        'Become a follower, stop the heartbeat timer, and arm the election timer.',
      ],
    },
  }, () => {
    for (const body of [
      { type: 'RequestVote', term: 3, lastLogTerm: 0, lastLogIndex: 0 },
      { type: 'RequestVoteResult', term: 3, voteGranted: false },
      { type: 'AppendEntries', term: 3 },
      { type: 'AppendEntriesResult', term: 3 },
    ]) {
      const run = standing().deliverAll()
      expect(run).toAnnounce({ node: 'n1', type: 'elected', term: 1 })
      aloneUp(run, 'n1').receive('n1', 'n2', body)
      const before = run.sent.length
      run.wait(2 * ELECTION_MS)
      if (run.sent.slice(before).some((m) => m.from === 'n1' && m.body.type === 'AppendEntries'))
        run.fail(
          `n1 kept sending AppendEntries after it received ${body.type} with term 3`,
          rules.term,
          { from: 'n1', type: 'AppendEntries' },
          run.lastDelivery({ to: 'n1', type: body.type }),
        )
      const term = candidacy(run, 'n1')
      if (term !== 4)
        run.fail(
          term < 2
            ? `n1 stepped down and heard nothing for ${2 * ELECTION_MS} ms, but started no election`
            : `n1 had seen term 3, but started an election in term ${term}`,
        )
      const again = vote(run, 'n1', 'n2').sent.length
      expect(run).toAnnounce({ node: 'n1', type: 'elected', term: 4 })
      run.wait(2 * HEARTBEAT_MS)
      if (!run.sent.slice(again).some(({ from, body }) => from === 'n1' && body.type === 'AppendEntries'))
        run.fail('n1 was re-elected, but sent only one round of AppendEntries', rules.heartbeat)
    }
  })

  test('abandons its candidacy on a later term', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Terms and roles',
      expected:
        "n1, a candidate in term 1, gets a refusal with term 3. Votes that arrive afterward don't elect it",
      why: 'term 1 is over, and n1 is not a candidate in term 3',
      hints: [
        'What does a candidate do when a reply has a later term?',
        'It becomes a follower in that term, and stops counting votes.',
      ],
    },
  }, () => {
    const run = standing({ servers: 5 })
    run.receive('n1', 'n2', { type: 'RequestVoteResult', term: 3, voteGranted: false })
    for (const term of [1, 3]) for (const from of ['n3', 'n4']) vote(run, 'n1', from, term)
    expect(run).not.toAnnounce({ node: 'n1', type: 'elected' })
  })

  test('a vote survives a crash', {
    meta: {
      rung: 2,
      points: 2,
      section: TERMS,
      expected:
        "after a crash, n2 still refuses n3 and confirms n1, for which it voted in term 4, even if it crashed while moving to term 5. If it had only heard the leader of term 6, that term's vote is still available",
      why: 'a second vote from n2 could elect both n1 and n3',
      hints: [
        'What does n2 know after the crash?',
        "It knows only what was synced. Write the term and the vote as one value, so that a crash can't separate them.",
        'Ongaro and Ousterhout 2014, Figure 2: currentTerm and votedFor are on stable storage before a reply is sent.',
      ],
    },
  }, () => {
    const run = fresh()
    ask(run, 'n2', 'n1', 4)
    run.crash('n2').restart('n2')
    if (ask(run, 'n2', 'n3', 4))
      run.fail('n2 voted for n1 in term 4, restarted, and voted for n3 in the same term', rules.durable)
    if (!ask(run, 'n2', 'n1', 4))
      run.fail("n2 voted for n1 in term 4, restarted, and refused n1's repeated request", rules.durable)
    for (let after = 0; after < 8; after++)
      for (const type of ['RequestVote', 'AppendEntries']) {
        const voted = fresh()
        ask(voted, 'n2', 'n1', 4)
        voted.request('n2', { type, term: 5, lastLogTerm: 0, lastLogIndex: 0 }, 'n1')
        voted.crashDuring({ from: 'n1', to: 'n2', type }, after).restart('n2')
        if (ask(voted, 'n2', 'n3', 4))
          voted.fail(
            'n2 voted for n1 in term 4, crashed while moving to term 5, and then voted for n3 in term 4',
          )
      }
    const led = fresh()
    ask(led, 'n2', 'n1', 4)
    led.receive('n2', 'n1', { type: 'AppendEntries', term: 6 }).crash('n2').restart('n2')
    if (!ask(led, 'n2', 'n3', 6))
      led.fail(
        'n2 voted in term 4, heard from the leader of term 6, restarted, and refused its unused vote in term 6',
        rules.vote,
      )
    expectVoteKept(run, 4, (one) => one.crash('n2').restart('n2'))
  })

  test('its own term and vote survive a crash as a candidate', {
    meta: {
      rung: 2,
      points: 1,
      section: TERMS,
      expected:
        'n1 crashes as a candidate in term 1. After the restart it votes for nobody else in term 1, and its next election is in term 2',
      why: 'it has already used its vote in term 1',
      hints: [
        'For whom has a candidate voted, and where is that recorded?',
        'Store the new term and your own vote on disk before you send RequestVote.',
      ],
    },
  }, () => {
    const run = standing().crash('n1').restart('n1')
    if (ask(run, 'n1', 'n2', 1))
      run.fail('n1 was a candidate in term 1, restarted, and voted for n2 in the same term', rules.durable)
    aloneUp(run, 'n1').wait(2 * ELECTION_MS)
    if (candidacies(run, 'n1').length !== 2 || candidacy(run, 'n1') !== 2)
      run.fail(
        `n1 was a candidate in term 1 and restarted. After ${2 * ELECTION_MS} ms its last election was in term ${candidacy(run, 'n1')} instead of 2`,
        {
          ...rules.campaign,
          hint: 'After a restart, be a follower in the stored term, and arm the election timer in start(ctx).',
        },
      )
  })

  test('fails over, and the old leader rejoins as a follower', {
    meta: {
      rung: 2,
      points: 1,
      section: SPLIT,
      expected:
        'when the leader of three or five servers crashes, another is elected within 2 s, and keeps leading when the old one returns',
      why: "failover is the purpose of an election, and a restart shouldn't disrupt a working leader",
      hints: [
        'Find the point in the trace where no server starts an election, or one starts too early. Which timer is wrong there?',
        'A restarted server waits for a leader like any follower, so start(ctx) arms the timer.',
      ],
    },
  }, () => {
    for (const [servers, seed] of [3, 5].flatMap((servers) =>
      [1, 2, 3].map((seed) => [servers, seed] as const),
    )) {
      const run = fresh({ servers, seed, delayMs: [1, 10] }).wait(1000)
      const leader = run.outputs.findLast(({ body }) => body.type === 'elected')?.node
      if (leader === undefined)
        return run.fail(`${servers} servers elected no leader in 1 s, although nothing failed`)
      const before = electedTerms(run).length
      run.crash(leader).wait(2000)
      if (electedTerms(run).length === before)
        run.fail(`${leader} is down, but no new leader was elected within 2 s`)
      const then = electedTerms(run).length
      run.restart(leader).wait(2000)
      if (electedTerms(run).length > then)
        upTo(run, (one) => electedTerms(one).length > then).fail(
          `the restart of ${leader} deposed a working leader`,
        )
    }
  })
})

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: TERMS,
      expected: 'the server follows every rule, whatever its peers send and wherever it crashes',
      why: 'the other servers rely on each of these rules',
      hints: ['Read the trace from the end. What were the term, vote and role of the server?'],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification, { calls: 4000 })
    expectRulesAtScale()
  })

  test('elects at most one leader per term in random runs', {
    meta: {
      rung: 3,
      points: 2,
      section: TERMS,
      expected:
        "in random runs of three to five servers, some with many leader changes, no term has two leaders, and no leader's log is less up to date than a majority's",
      why: 'clients and followers would obey both leaders',
      hints: [
        'Follow the votes that elected the last leader in the trace. Should each of them have been granted and counted?',
      ],
      hintFor: {
        ElectionSafety: {
          hint: 'Which server voted for both leaders, or was counted twice?',
          after: {
            crash:
              'Which server voted for both leaders, or was counted twice? Check what it had synced before its last crash.',
          },
        },
        UpToDate: 'A voter has to compare the last terms of the two logs first, and then their lengths.',
      },
    },
  }, () => {
    const logs = { n1: { lastLogTerm: 1, lastLogIndex: 4 }, n2: { lastLogTerm: 2, lastLogIndex: 2 } }
    const faults = {
      untilMs: 1500,
      loss: 0.1,
      duplicate: 0.1,
      crashes: 2,
      downMs: 200,
      partitions: 1,
      partitionMs: 300,
    }
    expect(
      simulated((n) => cluster({ servers: n % 2 === 0 ? 3 : 5, logs, delayMs: [1, 40] }), {
        runs: 20,
        run: () => ({ untilMs: 1800, maxSteps: 20_000, faults }),
        faults: ['loss', 'duplication', 'crashes', 'lost writes', 'partitions'],
        sometimes: { type: 'elected' },
      }),
    ).toHold()
    expect(inRounds(9, (n) => cluster({ servers: 3 + (n % 3), logs, delayMs: [1, 10] }))).toHold()
  })
})

describe('every schedule', () => {
  test('elects at most one leader per term in every schedule', {
    meta: {
      rung: 4,
      points: 2,
      section: TERMS,
      expected:
        'after n1 of three has become a candidate, no term has two leaders in any order of the messages, with one timeout and either a crash at any point or a duplicate',
      why: 'seven steps in the right order can break election safety, and random tests seldom find them',
      hints: [
        "Step through the trace. Which server sent a message that relied on something that wasn't on its disk?",
        'Write the term and the vote, then sync, and only then send.',
      ],
    },
  }, () => {
    const run = standing().drop({ type: 'RequestVote' })
    run.request('n2', { type: 'RequestVote', term: 1, lastLogTerm: 0, lastLogIndex: 0 }, 'n1')
    for (const budgets of [
      { timeouts: 1, crashes: 1 },
      { timeouts: 1, duplicates: 1 },
    ])
      expect(explored(run, { budgets, maxWorlds: 60_000 })).toHold()
  })
})
