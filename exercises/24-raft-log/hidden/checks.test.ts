/** The hidden checks of Raft's log, ordered by level. */
import {
  byHand,
  conforming,
  everyCrash,
  expecting,
  expectQuiet,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
  type TaskRule,
  withHint,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectNotElected } from '../../shared/expectNotElected.ts'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { afterPasts, waitLong } from '../../shared/pasts.ts'
import { inRounds } from '../../shared/raftRounds.ts'
import {
  ack,
  aloneUp,
  append,
  applied,
  appliedOf,
  candidacy,
  cluster,
  ELECTION_MS,
  entries,
  exchange,
  fresh,
  HEARTBEAT_MS,
  holding,
  indexOf,
  leaderOf,
  leading,
  protocol,
  refuse,
  replicateTo,
  settled,
  standing,
  submit,
  told,
  voteSent,
} from './cluster.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { rules } from './rules.ts'
import { specification } from './specification.ts'

scenariosOn(() => [protocol()])

const COPY = 'Replicating an entry'
const MATCH = 'The consistency check'
const LATE = 'Conflicts and truncation'
const COUNT = 'The commit rule'
const FIND = "Repairing a follower's log"

const REJECTION_LOOP_HINT =
  "Each rejection has to move nextIndex back, even if the follower's log is long enough and even below your own commitIndex. Compare the follower's hint with the prevLogIndex that it rejected."

/** A server has applied these commands, and nothing else. */
function expectApplied(run: ScriptedRun, node: string, commands: string, rule?: TaskRule): void {
  const now = applied(run, node)
  if (now !== commands)
    run.fail(`${node} applied ${now || 'nothing'}, and should have applied ${commands || 'nothing'}`, rule)
}

const FIRST_ENTRY = {
  type: 'AppendEntries',
  term: 1,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [{ term: 1, command: 'a' }],
  leaderCommit: 0,
}

/** Fails unless n2, which has `log`, rejects a request whose entries `words` follow `prev`. */
function expectRejection(run: ScriptedRun, log: string, prev: string, words: string, rule?: TaskRule): void {
  if (!append(run, 'n2', { term: 3, prev, words }).success) return
  const { length } = entries(prev)
  const own = entries(log)[length - 1]
  const found =
    own === undefined
      ? `its log has length ${entries(log).length}`
      : `its entry at that index has term ${own.term}`
  run.fail(
    `n2 accepted a request with prevLogIndex ${length} and prevLogTerm ${entries(prev).at(-1)!.term}, although ${found}`,
    rule,
  )
}

/** A conflict has made the log shorter. */
function votesByItsTruncatedLog(): void {
  const run = holding(holding(fresh(), 'n2', '1a 1b 1c', 1), 'n2', '2x', 2)
  if (!vote(run, 'n2', 'n3', 3, 2, 1))
    run.fail(
      'n2 refused to vote for n3, although both logs end at index 1 of term 2 since its truncation',
      rules.vote,
    )
}

/** The ways in which the follower n2 moves to term 3: a granted vote, a refused one, a new leader and a timeout. */
const TERM_CHANGES: readonly ((run: ScriptedRun) => unknown)[] = [
  (run) => vote(run, 'n2', 'n3', 3, 2, 1),
  (run) => vote(run, 'n2', 'n1', 3, 0, 0),
  (run) => append(run, 'n2', { term: 3, prev: '2a', words: '', from: 'n3' }),
  (run) => run.wait(2 * ELECTION_MS),
]

/**
 * n2 votes for n1, gets an entry from another leader in the same term or the next, and crashes at each point of its
 * move to term 3. A torn write shows only if n1, whose name may still be on the disk, then asks with a stale log.
 */
function comparesLogsAfterEveryCrash(): void {
  for (const term of [1, 2]) {
    const voter = aloneUp(fresh({ servers: 5 }), 'n2')
    vote(voter, 'n2', 'n1', term, 0, 0)
    append(voter, 'n2', { term: 2, prev: '', words: '2a', from: 'n3' })
    for (const action of TERM_CHANGES)
      for (const run of everyCrash(voter, 'n2', action))
        if (vote(run, 'n2', 'n1', 3, 0, 0))
          run.fail('n2 crashed while moving to term 3, and then voted for n1, whose log lacks a', {
            says: rules.vote.says,
            hint: 'Store the term and the vote in one sync. A crash between two syncs can pair the new term with the vote of an older one.',
          })
  }
}

/** A voter crashes while it moves to the next term. */
function keepsItsVoteUntilTheNextTerm(): void {
  const voter = fresh()
  vote(voter, 'n2', 'n1', 1, 0, 0)
  for (const run of everyCrash(voter, 'n2', (one) => vote(one, 'n2', 'n3', 2, 0, 0))) {
    const crash = run.trace.length - 1
    if (vote(run, 'n2', 'n3', 1, 0, 0))
      run.fail(
        'n2 voted for n1 in term 1, crashed while moving to term 2, and then voted for n3 in term 1',
        {
          says: rules.durable.says,
          hint: 'Store the term and the vote in one sync. A crash between two syncs can erase the vote of the old term.',
        },
        crash,
      )
  }
}

describe('one message', () => {
  test('appends matching entries and applies committed ones', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: COPY,
      expected:
        'n2 receives a, then b and c, and acknowledges index 1, then index 3. It applies a and b when leaderCommit is 2, and c when it is 3',
      why: "the index tells the leader what n2 has, and an entry that isn't committed may still be replaced",
      hints: [
        'Which entries did the request contain, and how many of them are committed?',
        'Reply with prevLogIndex + entries.length, and apply in order up to that index or leaderCommit, whichever is smaller.',
      ],
      hintFor: {
        InOrder:
          'Committing an index commits all before it, so apply every entry from lastApplied + 1 up to commitIndex.',
      },
    },
  }, () => {
    const run = fresh()
    const answers = [
      append(run, 'n2', { term: 1, prev: '', words: '1a' }),
      append(run, 'n2', { term: 1, prev: '1a', words: '1b 1c' }),
    ]
    expectAnswers(run, answers, [
      [true, 1],
      [true, 3],
    ])
    expectApplied(run, 'n2', '')
    append(run, 'n2', { term: 1, prev: '1a 1b 1c', words: '', commit: 2 })
    expectApplied(run, 'n2', 'a b')
    append(run, 'n2', { term: 1, prev: '1a 1b 1c', words: '', commit: 3 })
    expectApplied(run, 'n2', 'a b c')
  })

  test('rejects entries that fail the consistency check', {
    meta: {
      rung: 1,
      points: 2,
      section: MATCH,
      expected:
        'n2 has a and b of term 1. It rejects entries that follow index 3, or index 2 of term 2, keeps b, and accepts the next request that matches, whose leaderCommit is 3',
      why: 'entries are only valid after the same prefix that the leader has, and a request that matches also tells the follower what is committed',
      hints: [
        'What does the request say about the entry before the new ones?',
        "Your log must have prevLogTerm at prevLogIndex. If it doesn't, reply with success false and change nothing.",
        'Ongaro and Ousterhout 2014, section 5.3: the consistency check.',
      ],
    },
  }, () => {
    const run = holding(fresh(), 'n2', '1a 1b', 1)
    for (const prev of ['1a 1b 2c', '1a 2b']) expectRejection(run, '1a 1b', prev, '3d')
    const next = append(run, 'n2', { term: 3, prev: '1a 1b', words: '3d', commit: 3 })
    expectAnswers(run, [next], [[true, 3]])
    expectApplied(run, 'n2', 'a b d', rules.apply)
    const rule = {
      ...rules.consistency,
      hint: 'The consistency check applies to every request, including a heartbeat. An empty log matches only prevLogIndex 0.',
    }
    for (const words of ['3d', '']) {
      expectRejection(fresh(), '', '1a', words, rule)
      for (const prev of ['1a', '3a', '2a 2b'])
        expectRejection(holding(fresh(), 'n2', '2a', 2), '2a', prev, words, rule)
    }
  })

  test('rejects a leader from an earlier term', {
    meta: {
      rung: 1,
      points: 1,
      section: COPY,
      expected:
        'n2 is in term 3, so it rejects an entry from the leader of term 2 and replies with term 3, also after a crash',
      why: "the leader of term 2 has been deposed, but doesn't know it yet",
      hints: [
        'Does n2 reject a request from an earlier term than its own, and is that term on disk?',
        'Check the term first. If it is stale, reply with success false and your own currentTerm.',
      ],
    },
  }, () => {
    const run = holding(fresh(), 'n2', '1a 3b', 3)
    const expectRefusal = (prev: string, after: string) => {
      const { success, term } = append(run, 'n2', { term: 2, prev, words: '2c', from: 'n3' })
      if (success || term !== 3)
        run.fail(
          `n2 was in term 3${after}, but replied to the leader of term 2 with success ${success} and term ${String(term)}`,
        )
    }
    expectRefusal('1a 3b', '')
    const later = append(run, 'n2', { term: 3, prev: '1a 3b', words: '3d', commit: 3 })
    expectAnswers(run, [later], [[true, 3]])
    expectApplied(run, 'n2', 'a b d')
    run.crash('n2').restart('n2')
    expectRefusal('1a', ' before it restarted')
  })

  test('truncates its log at a conflicting entry', {
    meta: {
      rung: 1,
      points: 1,
      section: MATCH,
      expected:
        'n2 has a, b and c of term 1 when the leader of term 2 sends x after a. It deletes b and c, and later applies x, also if a and x arrive in one request',
      why: "of two entries with the same index and different terms, the leader's is the one that can be committed",
      hints: [
        "Which of n2's entries conflict with the request, and what about the entries after them?",
        'Delete the first entry that has a different term at the same index, and everything after it. Then append the new entries.',
      ],
    },
  }, () => {
    for (const [prev, words] of [
      ['1a', '2x'],
      ['', '1a 2x'],
    ] as const) {
      const run = holding(fresh(), 'n2', '1a 1b 1c', 1)
      append(run, 'n2', { term: 2, prev, words })
      if (append(run, 'n2', { term: 2, prev: '1a 1b 1c', words: '2y' }).success)
        run.fail('x has replaced b, but n2 accepted an entry that follows c')
      append(run, 'n2', { term: 2, prev: '1a 2x', words: '', commit: 2 })
      expectApplied(run, 'n2', 'a x')
    }
  })

  test('keeps later entries when a delayed request arrives', {
    meta: {
      rung: 1,
      points: 2,
      section: LATE,
      expected:
        'n2 has a, b and c when delayed requests with only a, and a and b, arrive. It acknowledges index 1 and 2, and keeps c',
      why: 'n2 has acknowledged c, and the leader may have counted that toward a majority',
      hints: [
        'Does the request contradict b and c, or does it just not mention them?',
        'Delete entries only from an index at which the request has a different term.',
        'Ongaro and Ousterhout 2014, Figure 2, AppendEntries, step 3: "if an existing entry conflicts with a new one".',
      ],
    },
  }, () => {
    const run = holding(fresh(), 'n2', '1a 1b 1c', 1)
    const answers = [
      append(run, 'n2', { term: 1, prev: '', words: '1a' }),
      append(run, 'n2', { term: 1, prev: '', words: '1a 1b' }),
      append(run, 'n2', { term: 1, prev: '1a', words: '' }),
    ]
    expectAnswers(run, answers, [
      [true, 1],
      [true, 2],
      [true, 1],
    ])
    const next = append(run, 'n2', { term: 1, prev: '1a 1b 1c', words: '', commit: 3 })
    if (!next.success)
      run.fail('n2 had acknowledged a, b and c, but delayed requests made it delete c', rules.store)
    append(run, 'n2', { term: 1, prev: '1a 1b 1c', words: '1d', commit: 4 })
    expectApplied(run, 'n2', 'a b c d')
  })

  test("commits only entries known to match the leader's", {
    meta: {
      rung: 1,
      points: 1,
      section: COUNT,
      expected:
        "n2 has a, and b from an old leader. A heartbeat that follows a has leaderCommit 2, and n2 applies only a. A delayed request doesn't undo anything",
      why: "the new leader's second entry isn't b, and it hasn't arrived yet",
      hints: [
        'Up to which index does this request prove that the two logs match?',
        'Commit up to the smaller of leaderCommit and prevLogIndex + entries.length, and never lower commitIndex.',
      ],
    },
  }, () => {
    const run = holding(fresh(), 'n2', '1a 1b', 1)
    append(run, 'n2', { term: 2, prev: '1a', words: '', commit: 2 })
    expectApplied(run, 'n2', 'a')
    append(run, 'n2', { term: 2, prev: '1a', words: '2x', commit: 2 })
    expectApplied(run, 'n2', 'a x')
    withHint(
      'A delayed request must not lower commitIndex or lastApplied, or remove entries that match.',
      () => {
        append(run, 'n2', { term: 2, prev: '', words: '1a', commit: 1 })
        append(run, 'n2', { term: 2, prev: '1a 2x', words: '2y', commit: 3 })
        expectApplied(run, 'n2', 'a x y')
      },
    )
  })

  test('an acknowledged entry survives a crash', {
    meta: {
      rung: 1,
      points: 1,
      section: COPY,
      expected:
        'after a crash, even one inside a handler, a server has exactly the entries that it acknowledged or committed, and applies them only when a leader says that they are committed',
      why: 'the leader has counted this copy, and without it the entry may not be on a majority',
      hints: [
        'What is on the disk when the reply is sent, especially after a truncation?',
        'Append and truncate on disk as you do in memory, sync, and then reply. start(ctx) reads the log back.',
      ],
    },
  }, () => {
    for (const [words, commit] of [
      ['1a 2x', 1],
      ['2x', 0],
    ] as const) {
      const run = holding(fresh(), 'n2', '1a 1b', 1)
      append(run, 'n2', { term: 2, prev: '', words, commit })
      const before = run.outputs.length
      run.crash('n2').restart('n2')
      if (run.outputs.slice(before).some(({ body }) => body.type === 'apply'))
        run.fail('n2 restarted and applied entries before a leader said that they are committed', rules.apply)
      if (append(run, 'n2', { term: 2, prev: '1a 1b', words: '2y' }).success)
        run.fail('x had replaced b, but n2 has b again after a crash', rules.persist)
      const commands = entries(words).map(({ command }) => command)
      if (!append(run, 'n2', { term: 2, prev: words, words: '', commit: commands.length }).success)
        run.fail(
          `n2 had acknowledged ${commands.join(' and ')}, but has a different log after a crash`,
          rules.persist,
        )
      withHint(
        'Do not store lastApplied or commitIndex. After a restart, apply the log again from index 1.',
        () => expectApplied(run, 'n2', commands.join(' ')),
      )
    }
    for (let after = 0; after < 8; after++) {
      const run = fresh().request('n2', FIRST_ENTRY, 'n1').crashDuring({ to: 'n2' }, after)
      if (!run.sent.some(({ body }) => body.type === 'AppendEntriesResult' && body['success'] === true))
        continue
      if (!append(run.restart('n2'), 'n2', { term: 1, prev: '1a', words: '' }).success)
        run.fail('n2 acknowledged a, crashed in the same handler, and lost a', rules.persist)
    }
    // The entry that replaces b may continue the term before it, or start a new one.
    for (const words of ['1c', '3c']) {
      const run = holding(fresh(), 'n2', '1a 2b', 2)
      for (const one of everyCrash(run, 'n2', (one) => append(one, 'n2', { term: 3, prev: '1a', words }))) {
        const isAcknowledged = one.sent.slice(run.sent.length).some(({ body }) => body['success'] === true)
        const prev = isAcknowledged ? `1a ${words}` : '1a'
        if (!append(one, 'n2', { term: 3, prev, words: '' }).success)
          one.fail('n2 crashed when c replaced b, and lost or changed an entry that it had acknowledged', {
            ...rules.persist,
            hint: "Truncate only from the conflict on, and sync before you reply. The entries' terms are part of the log, so if you store them apart, they have to change in the same sync.",
          })
      }
    }
    const leader = submit(leading(fresh()), 'n1', 'a')
    const words = Array.from({ length: indexOf(leader, 'n1', 'a') }, () => '1a').join(' ')
    ack(leader, 'n1', 'n2', entries(words).length)
    if (told(leader, 'a') !== 'submit_ok') return
    if (!append(leader.crash('n1').restart('n1'), 'n1', { term: 2, prev: words, words: '' }).success)
      leader.fail('n1 replied submit_ok for a, crashed, and lost a', rules.persist)
  })

  test('rejects commands unless it is the leader', {
    meta: {
      rung: 1,
      points: 1,
      section: COPY,
      expected:
        'a follower answers submit with error 11 and replicates nothing, whereas the leader sends the new entry to its followers',
      why: 'entries flow only from the leader to the followers',
      hints: [
        'What should submit do in each role?',
        'A follower calls ctx.reply(message, { type: "error", code: 11, text: ... }). A leader appends and replicates.',
      ],
    },
  }, () => {
    const run = submit(fresh(), 'n2', 'a')
    expect(run).toSend({ from: 'n2', to: 'client-a', type: 'error', code: 11 })
    expect(run).not.toSend({ type: 'AppendEntries' })
    indexOf(submit(leading(fresh()), 'n1', 'b'), 'n1', 'b')
  })

  test('compares candidates with its current log', {
    meta: {
      rung: 1,
      points: 1,
      section: COPY,
      expected:
        "n2's log ends at index 2 of term 3. It votes only for logs that are at least as up to date, and once per term, also after a heartbeat or a crash between two syncs",
      why: 'the voters ensure that a leader has every committed entry',
      hints: [
        "Do you compare the last terms of the two logs before their lengths, and is this term's vote kept on the disk until a later term, even across a heartbeat or a rejected request?",
        'Take the last term and index from the log instead of the config, and clear votedFor only in a later term.',
      ],
    },
  }, () => {
    const run = holding(fresh({ names: ['n1', 'n2', 'n11'] }), 'n2', '1a 3b', 3)
    const ask = (
      from: string,
      term: number,
      last: readonly [number, number],
      wanted: boolean,
      fact: string,
    ) => {
      if (vote(run, 'n2', from, term, ...last) !== wanted)
        run.fail(
          `n2 ${wanted ? 'did not vote' : 'voted'} for ${from} in term ${term}, although ${fact.replace('LOG', `the log of ${from}`)}`,
        )
    }
    ask('n1', 4, [3, 2], true, 'LOG ends at the same entry as its own')
    ask('n11', 4, [3, 2], false, 'it had voted for n1 in this term')
    run.crash('n2').restart('n2')
    ask('n11', 4, [3, 2], false, 'it had voted for n1 in this term, before it crashed')
    ask('n1', 4, [3, 2], true, 'it had already voted for n1, and that reply may have been lost')
    // The leader's requests match, conflict, and lie beyond the end of the log.
    for (const prev of ['1a 3b', '1a 2c', '1a 3b 4d']) {
      append(run, 'n2', { term: 4, prev, words: '' })
      ask('n11', 4, [9, 9], false, 'it had voted for n1, the leader of this term')
    }
    ask('n1', 5, [2, 9], false, 'LOG ends in an earlier term than its own')
    ask('n11', 6, [3, 1], false, 'LOG is shorter than its own')
    ask('n11', 6, [4, 1], true, 'LOG ends in a later term than its own')
    ask('n1', 3, [9, 9], false, 'it was already in term 6')
    comparesLogsAfterEveryCrash()
    expecting(
      "a conflict shortens n2's log, and n2 then votes for a candidate with the same log",
      votesByItsTruncatedLog,
    )
    expecting(
      'n2 votes only once in term 1, even if it crashes while moving to term 2',
      keepsItsVoteUntilTheNextTerm,
    )
  })
})

function expectAnswers(
  run: ScriptedRun,
  answers: readonly { readonly success: boolean; readonly index: number }[],
  expected: readonly (readonly [boolean, number])[],
): void {
  answers.forEach(({ success, index }, i) => {
    const [wanted, at] = expected[i]!
    if (success !== wanted || (success && index !== at))
      run.fail(
        `reply ${i + 1} was ${success ? `a success with ${Number.isNaN(index) ? 'no index' : `index ${index}`}` : 'a rejection'} instead of ${wanted ? `a success with index ${at}` : 'a rejection'}`,
        success && wanted
          ? { ...rules.store, hint: 'Acknowledge prevLogIndex + entries.length, even if your log is longer.' }
          : {
              ...rules.consistency,
              hint: 'Accept a request exactly if your log has prevLogTerm at prevLogIndex. A rejection must leave the log as it is.',
            },
      )
  })
}

function vote(
  run: ScriptedRun,
  to: string,
  from: string,
  term: number,
  lastLogTerm: number,
  lastLogIndex: number,
): boolean {
  const before = run.sent.length
  voteSent(run.receive(to, from, { type: 'RequestVote', term, lastLogTerm, lastLogIndex }), to)
  const answer = run.sent.slice(before).find((m) => m.to === from && m.body.type === 'RequestVoteResult')
  if (answer === undefined) return run.fail(`${to} did not reply to the RequestVote of ${from}`, rules.reply)
  return answer.body['voteGranted'] === true
}

/** The servers hold indexes with one digit and with two. */
function comparesIndexesAsNumbers(): void {
  const run = submit(leading(holding(fresh(), 'n1', '1a '.repeat(9), 1)), 'n1', 'b')
  if (told(ack(run, 'n1', 'n2', 9), 'b') !== null)
    run.fail('n1 committed index 10, although its followers had acknowledged only 9 and 0', {
      ...rules.commit,
      hint: 'Sort the indexes as numbers. Without a comparison function, sort() puts 10 before 9.',
    })
}

/** A leader steps down while its entry is on the way to the followers. */
function leavesTheOutcomeOpen(run: ScriptedRun): void {
  vote(run, 'n1', 'n3', candidacy(run, 'n1') + 1, 0, 0)
  if (settled(run, 'n1').sent.some(({ body }) => body.type === 'error' && body['code'] === 11))
    run.fail('n1 replied error 11 for a, although the next leader may still commit it', rules.error)
}

/** A follower gets a delayed request with a lower leaderCommit, and then becomes the leader. */
function keepsItsCommitIndex(): void {
  const run = fresh()
  append(run, 'n1', { term: 1, prev: '', words: '1a 1b', commit: 2 })
  append(run, 'n1', { term: 1, prev: '', words: '1a' })
  const step = run.trace.length
  const sent = submit(leading(run), 'n1', 'c').sent.findLast(
    ({ from, body }) => from === 'n1' && body.type === 'AppendEntries',
  )
  const commit = Number(sent?.body['leaderCommit'])
  if (commit < 2)
    run.fail(
      `n1 had applied index 2, but sent leaderCommit ${commit} as the leader`,
      {
        ...rules.leaderCommit,
        hint: 'A delayed request must not lower commitIndex or lastApplied, or remove entries that match.',
      },
      step,
    )
}

describe('one scenario', () => {
  test('commits a command only once a majority has it', {
    meta: {
      rung: 2,
      points: 2,
      happyPath: true,
      section: COPY,
      reference: {
        messages: 52,
        syncs: 12,
        how: "an election with two votes, a first round that is lost, the entry to four followers and their replies, four rounds of heartbeats and their replies, and the client's request and reply. The syncs are for the candidate's term and vote, the term and the vote at two voters, the term at two others, and the entry at all five",
      },
      expected:
        'in a cluster of five, the client gets submit_ok when two followers have its command, but not when one has. Then all five servers apply it',
      why: 'every majority that can elect a leader includes one of those three servers',
      hints: [
        'How many servers have the entry once two followers have acknowledged it, and how do the followers learn that?',
        'Sort the match indexes, including your own: the middle one is on a majority. Commit it, apply it, reply, and pass it on as leaderCommit.',
      ],
    },
  }, () => {
    const run = leading(fresh({ servers: 5 }), 'n1', ['n2', 'n3'])
    submit(run, 'n1', 'a')
    const index = indexOf(run, 'n1', 'a')
    replicateTo(run, 'n1', 'n2', index)
    if (told(run, 'a') !== null)
      run.fail('n1 replied to the client when only two of five servers had a', rules.replicas, {
        type: 'submit_ok',
      })
    replicateTo(run, 'n1', 'n3', index)
    if (told(run, 'a') !== 'submit_ok')
      run.fail(
        `three of five servers have a, but its client got ${told(run, 'a') ?? 'no reply'}`,
        applied(run, 'n1') === '' ? rules.replicas : rules.answer,
      )
    withHint("Output { type: 'commit', index, term, by } whenever the leader raises its commitIndex.", () =>
      expect(run).toAnnounce({ node: 'n1', type: 'commit', index }),
    )
    run.wait(4 * HEARTBEAT_MS)
    for (const node of run.model.cluster.names)
      if (appliedOf(run, node, 'a') !== 'a')
        run.fail(
          `a is committed, but ${node} applied ${applied(run, node) || 'nothing'} in 200 ms`,
          rules.leaderCommit,
        )
  })

  test('replies to each waiting client with its own index', {
    meta: {
      rung: 2,
      points: 1,
      section: COPY,
      expected:
        'three clients submit at once, one an empty command and two the same command. Each gets the index of its own entry',
      why: "a command's text doesn't identify its client",
      hints: [
        'How do you find the client of an entry when several are waiting?',
        'Store each client under the index of its entry.',
      ],
    },
  }, () => {
    const run = leading(fresh())
    const asked = { ann: '', bob: 'x', carl: 'x' }
    for (const [client, command] of Object.entries(asked))
      settled(
        run.request('n1', { type: 'submit', command }, client).deliver({ to: 'n1', from: client }),
        'n1',
      )
    indexOf(run, 'n1', '')
    // An entry of the leader itself may have an empty text, too: the one of ann is just before the first x.
    const first = indexOf(run, 'n1', 'x') - 1
    ack(run, 'n1', 'n2', first + 2)
    for (const [i, [client, command]] of Object.entries(asked).entries()) {
      const index = run.sent.find(({ to, body }) => to === client && body.type === 'submit_ok')?.body['index']
      if (index !== first + i)
        run.fail(
          `n2 has all three entries, but ${client}, whose command "${command}" is at index ${first + i}, got ${index === undefined ? 'no reply' : `index ${String(index)}`}`,
          undefined,
          run.lastDelivery({ to: 'n1', type: 'AppendEntriesResult' }),
          run.lastDelivery({ from: client }),
        )
    }
  })

  test('needs more than half of the servers to commit', {
    meta: {
      rung: 2,
      points: 1,
      section: COUNT,
      expected:
        'in a cluster of four, two servers can neither elect a leader nor commit an entry, but three can',
      why: 'the other two could elect a leader that lacks the entry',
      hints: [
        'How many of four servers are a majority?',
        'Take the third highest of four match indexes, not the second.',
      ],
    },
  }, () => {
    const candidate = standing(fresh({ servers: 4 }))
    vote(candidate, 'n2', 'n1', candidacy(candidate, 'n1'), 0, 0)
    candidate.deliver({ from: 'n2', to: 'n1', type: 'RequestVoteResult' })
    expectNotElected(candidate)
    const run = submit(leading(fresh({ servers: 4 }), 'n1', ['n2', 'n3']), 'n1', 'a')
    const index = indexOf(run, 'n1', 'a')
    ack(run, 'n1', 'n2', index)
    if (told(run, 'a') !== null) run.fail('n1 replied to the client when only two of four servers had a')
    ack(run, 'n1', 'n3', index)
    if (told(run, 'a') !== 'submit_ok') run.fail('three of four servers have a, but its client got no reply')
  })

  test('counts duplicate acknowledgments once', {
    meta: {
      rung: 2,
      points: 1,
      section: COUNT,
      expected: "in a cluster of five, three copies of one follower's acknowledgment commit nothing",
      why: 'only two of the five servers have the entry',
      hints: [
        'What do you record when a reply arrives?',
        'Store the highest index that each follower is known to have.',
      ],
    },
  }, () => {
    const run = submit(leading(fresh({ servers: 5 }), 'n1', ['n2', 'n3']), 'n1', 'a')
    const index = indexOf(run, 'n1', 'a')
    for (const _ of [1, 2, 3]) ack(run, 'n1', 'n2', index)
    if (told(run, 'a') !== null)
      run.fail('n1 replied to the client when only two of five servers had a', undefined, {
        type: 'submit_ok',
      })
  })

  test('advances matchIndex only to the acknowledged index', {
    meta: {
      rung: 2,
      points: 1,
      section: LATE,
      expected:
        'the leader of five sends a and then b. Acknowledgments of a commit only a, a delayed one undoes nothing, and a rejection commits nothing, whatever its index',
      why: 'b may still be in flight, or lost',
      hints: [
        'Does a reply acknowledge everything that you have sent so far, or only one request?',
        'Set matchIndex only from a successful reply, and never lower it, because replies can be reordered.',
      ],
    },
  }, () => {
    const run = leading(fresh({ servers: 5 }), 'n1', ['n2', 'n3'])
    submit(submit(run, 'n1', 'a'), 'n1', 'b')
    const index = indexOf(run, 'n1', 'a')
    for (const from of ['n2', 'n3']) ack(run, 'n1', from, index)
    if (told(run, 'a') !== 'submit_ok')
      run.fail('three of five servers have a, but its client got no reply', rules.replicas)
    if (told(run, 'b') !== null) run.fail('n2 and n3 acknowledged only a, but n1 committed b')
    ack(run, 'n1', 'n4', index + 1)
    ack(run, 'n1', 'n4', index)
    ack(run, 'n1', 'n2', index + 1)
    if (told(run, 'b') !== 'submit_ok')
      run.fail(
        'three of five servers have acknowledged b, but a delayed reply from n4 kept n1 from committing it',
        { ...rules.commit, hint: 'Replies can be reordered, so never lower matchIndex.' },
      )
    submit(run, 'n1', 'c')
    for (const from of ['n2', 'n3']) refuse(run, 'n1', from, indexOf(run, 'n1', 'c'))
    ack(run, 'n1', 'n4', index + 1)
    if (told(run, 'c') !== null)
      run.fail('n1 committed c after two rejections whose hint was the index of c', {
        ...rules.commit,
        hint: 'The index in a rejection is only a hint. Raise matchIndex only if success is true.',
      })
    expecting("an acknowledgment of index 9 doesn't commit index 10", comparesIndexesAsNumbers)
  })

  test('ignores a reply from an earlier term', {
    meta: {
      rung: 2,
      points: 1,
      section: LATE,
      expected:
        "replies from n1's first term commit nothing, neither after it has restarted as a follower nor when it leads a later term",
      why: 'an entry that a follower had in an earlier term may have been replaced since',
      hints: [
        'In which role and term does a reply mean anything?',
        'Ignore replies unless you are the leader and they are from your current term.',
      ],
    },
  }, () => {
    const run = submit(leading(fresh({ servers: 5 }), 'n1', ['n2', 'n3']), 'n1', 'a')
    const term = candidacy(run, 'n1')
    const index = indexOf(run, 'n1', 'a')
    run.drop({ type: 'AppendEntries' }).crash('n1').restart('n1')
    run.receive('n1', 'n2', { type: 'AppendEntriesResult', term, success: true, index })
    if (applied(run, 'n1') !== '') run.fail('n1 is not the leader, but applied a when an old reply arrived')
    submit(leading(run, 'n1', ['n2', 'n3']), 'n1', 'g')
    const later = indexOf(run, 'n1', 'g')
    for (const from of ['n2', 'n3'])
      run.receive('n1', from, { type: 'AppendEntriesResult', term, success: true, index: later })
    if (told(run, 'g') !== null) run.fail('n1 committed g because of replies from an earlier term')
  })

  test('commits entries from earlier terms only indirectly', {
    meta: {
      rung: 2,
      points: 2,
      section: COUNT,
      expected:
        "n1 leads a later term with e of term 1 in its log. Acknowledgments of e don't commit it, until a majority also has g of the current term",
      why: 'a server with an entry from a term in between could still be elected and overwrite e',
      hints: [
        'Who could still be elected while a majority has e? Think of a log that ends in a later term.',
        'Commit an index only if its entry is from the current term. The earlier entries are committed with it.',
        'Ongaro and Ousterhout 2014, section 5.4.2 and Figure 8.',
      ],
      hintFor: {
        InOrder:
          'Committing an index commits all before it, so apply every entry from lastApplied + 1 up to commitIndex.',
      },
    },
  }, () => {
    const run = leading(holding(fresh({ servers: 5 }), 'n1', '1e', 1), 'n1', ['n2', 'n3'])
    for (const from of ['n2', 'n3', 'n4', 'n5']) ack(run, 'n1', from, 1)
    if (applied(run, 'n1') !== '')
      run.fail('n1 applied e of term 1, although no entry of the current term is on a majority', undefined, {
        node: 'n1',
        type: 'apply',
      })
    submit(run, 'n1', 'g')
    const index = indexOf(run, 'n1', 'g')
    for (const from of ['n2', 'n3']) ack(run, 'n1', from, 1)
    if (applied(run, 'n1') !== '')
      run.fail('n1 applied e of term 1, although only n1 has g of the current term', undefined, {
        node: 'n1',
        type: 'apply',
      })
    for (const from of ['n2', 'n3']) ack(run, 'n1', from, index)
    if (appliedOf(run, 'n1', 'e g') !== 'e g')
      run.fail(
        `a majority has e, and g of the current term, but n1 applied ${applied(run, 'n1') || 'nothing'}`,
        {
          says: rules.commit.says,
          hint: 'Test only the term of the highest index that a majority has. An older entry before it must not end the search, because it is committed along with it.',
        },
      )
    expecting(
      "a delayed request with a lower leaderCommit doesn't lower n1's commit index",
      keepsItsCommitIndex,
    )
  })

  test('resends lost entries until they are acknowledged', {
    meta: {
      rung: 2,
      points: 1,
      section: COPY,
      expected:
        'after one round of requests and one round of replies are lost, all three servers apply a and b within 1 s, and n1 then stops resending them, even if old replies and rejections arrive again',
      why: 'without retries the clients would wait forever',
      hints: [
        'Which entries does a heartbeat carry?',
        'Send the entries from nextIndex on with every heartbeat, and advance nextIndex when they are acknowledged.',
      ],
      hintFor: { messageLoop: REJECTION_LOOP_HINT },
    },
  }, () => {
    const run = leading(fresh())
    submit(submit(run, 'n1', 'a'), 'n1', 'b').drop({ type: 'AppendEntries' })
    run.wait(HEARTBEAT_MS).drop({ type: 'AppendEntriesResult' }).wait(1000)
    for (const node of ['n1', 'n2', 'n3'])
      if (appliedOf(run, node, 'a b') !== 'a b')
        run.fail(
          `after 1 s ${node} has applied ${applied(run, node) || 'nothing'}, and should have applied a and b`,
        )
    for (const command of ['a', 'b'])
      if (told(run, command) !== 'submit_ok')
        run.fail(
          `${command} was applied, but its client got ${told(run, command) ?? 'no reply'}`,
          rules.answer,
        )
    // n3 lacks a, so it rejects the leader's first request.
    const repaired = submit(leading(holding(fresh(), 'n1', '1a', 1)), 'n1', 'b').wait(8 * HEARTBEAT_MS)
    submit(repaired, 'n1', 'c').wait(2 * HEARTBEAT_MS)
    for (const one of [run, repaired])
      expectQuiet(one, {
        late: { type: 'AppendEntriesResult' },
        settleMs: 6 * HEARTBEAT_MS,
        quietMs: 4 * HEARTBEAT_MS,
        noise: ({ from, to, body }) =>
          JSON.stringify(body['entries'] ?? []) === '[]'
            ? null
            : `every server has acknowledged the whole log, but ${from} sent entries to ${to} again`,
        rule: rules.quiet,
      })
  })

  test('a single server commits alone', {
    meta: {
      rung: 2,
      points: 1,
      section: COUNT,
      expected: 'in a cluster of one, n1 applies a submitted command, replies, and remains the leader',
      why: 'one of one is a majority',
      hints: ['When do you check what a majority has?', 'Check after your own append too.'],
    },
  }, () => {
    const run = fresh({ servers: 1 }).wait(2 * ELECTION_MS)
    submit(run, 'n1', 'a')
    if (told(run, 'a') !== 'submit_ok')
      run.fail(`the only server has a, but its client got ${told(run, 'a') ?? 'no reply'}`)
    run.wait(2000)
    if (candidacy(run, 'n1') > 1 || run.outputs.filter((o) => o.body.type === 'elected').length > 1)
      run.fail('n1 is the leader of a cluster of one, but started another election', rules.campaign)
  })

  test('repairs the follower logs of Figure 7', {
    meta: {
      rung: 2,
      points: 2,
      section: FIND,
      expected:
        "for each follower log in Figure 7, and for two logs that share nothing with the leader's, the follower applies the leader's whole log within 2 s",
      why: "a follower may have missing entries, extra entries or both, and the leader's log decides",
      hints: [
        'What does the leader learn from a rejection?',
        'Move nextIndex back until the logs match. The follower then deletes its conflicting entries and appends the rest.',
      ],
      hintFor: { messageLoop: REJECTION_LOOP_HINT },
    },
  }, () => {
    const seven = '1a 1b 1c 4d 4e 5f 5g 6h 6i 6j'
    const pairs = [
      [seven, '1a 1b 1c 4d 4e 5f 5g 6h 6i'],
      [seven, '1a 1b 1c 4d'],
      [seven, `${seven} 6k`],
      [seven, `${seven} 7k 7l`],
      [seven, '1a 1b 1c 4d 4e 4m 4n'],
      [seven, '1a 1b 1c 2o 2p 2q 3r 3s 3t 3u 3v'],
      ['3a 3b', '1k 1l 2m 2n'],
      ['1a 3b', '2k'],
    ] as const
    for (const [i, [leader, follower]] of pairs.entries()) {
      const run = holding(holding(fresh(), 'n1', leader, 7), 'n3', follower, 7)
      holding(run, 'n2', leader, 7)
      // In every second case n1 knows that its log is committed before it leads.
      if (i % 2 === 1) append(run, 'n1', { term: 7, prev: leader, words: '', commit: entries(leader).length })
      leading(run, 'n1', ['n2'])
      submit(run, 'n1', 'z').wait(2000)
      const commands = [...entries(leader), ...entries('1z')].map(({ command }) => command).join(' ')
      if (appliedOf(run, 'n3', `${commands} k l m n o p q r s t u v`) !== commands)
        run.fail(
          `n3's log was ${follower}, and the leader's ${leader}. After 2 s n3 has applied ${applied(run, 'n3') || 'nothing'}`,
        )
      if (told(run, 'z') !== 'submit_ok')
        run.fail('z was committed after some rejections, but its client got no reply', rules.answer)
    }
  })

  test('backtracks over a long divergence in few round trips', {
    meta: {
      rung: 2,
      points: 1,
      section: FIND,
      expected:
        'n3 lacks 40 entries, or has 40 conflicting ones, and rejects at most ten requests before it catches up',
      why: 'after a long outage, one round trip per entry would take too long',
      hints: [
        'What else could a follower report in a rejection?',
        'It can report where its log ends or, if the terms differ, where its entries of the conflicting term begin.',
        'Ongaro and Ousterhout 2014, end of section 5.3.',
      ],
      covers: ['A follower that is 40 entries behind rejects at most ten requests.'],
      hintFor: { messageLoop: REJECTION_LOOP_HINT },
    },
  }, () => {
    const many = (term: number, prefix: string) =>
      Array.from({ length: 40 }, (_, i) => `${term}${prefix}${i}`).join(' ')
    for (const other of ['1a', `1a ${many(2, 'x')}`]) {
      const run = holding(holding(fresh(), 'n1', `1a ${many(3, 'y')}`, 3), 'n3', other, 3)
      leading(run, 'n1', ['n2'])
      const before = run.sent.length
      submit(run, 'n1', 'z').wait(2000)
      const no = run.sent
        .slice(before)
        .filter(
          (m) => m.from === 'n3' && m.body.type === 'AppendEntriesResult' && m.body['success'] === false,
        ).length
      if (applied(run, 'n3').split(' ').at(-1) !== 'z')
        run.fail('n3 did not catch up with the leader in 2 s', rules.catchUp)
      if (no > 10) run.fail(`n3 rejected ${no} requests before the leader found where the logs diverge`)
    }
  })

  test('never confirms a command that was overwritten', {
    meta: {
      rung: 2,
      points: 1,
      section: LATE,
      expected:
        "n1 appends a and d, and the next leader overwrites both. When n1 leads again and commits those indexes, the clients of a and d don't get submit_ok",
      why: 'the entries at those indexes are no longer the ones that these clients submitted',
      hints: [
        'Which client is waiting for this index at n1, and since which term?',
        "Forget the waiting clients when you stop leading, because you can't know what happens to their entries.",
      ],
    },
  }, () => {
    const run = submit(submit(leading(fresh()), 'n1', 'a'), 'n1', 'd').drop({ type: 'AppendEntries' })
    const index = indexOf(run, 'n1', 'a')
    const words = Array.from({ length: index }, (_, i) => `9${i + 1 === index ? 'b' : `q${i}`}`).join(' ')
    append(run, 'n1', { term: 9, prev: '', words: `${words} 9x`, commit: index })
    if (!applied(run, 'n1').split(' ').includes('b'))
      run.fail('the leader of term 9 committed b, and n1 did not apply it', rules.apply)
    if (told(run, 'a') === 'submit_ok') run.fail('n1 applied b, and replied submit_ok to the client of a')
    leading(run, 'n1', ['n2'])
    submit(run, 'n1', 'c')
    ack(run, 'n1', 'n2', indexOf(run, 'n1', 'c'))
    for (const command of ['a', 'd'])
      if (told(run, command) === 'submit_ok')
        run.fail(`the re-elected n1 committed x and c, and replied submit_ok to the client of ${command}`)
    if (told(run, 'c') !== 'submit_ok')
      run.fail('n1 was re-elected and a majority has c, but its client got no reply', rules.answer)
    if (appliedOf(run, 'n1', 'a d b x c') !== 'b x c')
      run.fail(
        `the re-elected n1 has applied ${appliedOf(run, 'n1', 'a d b x c')} instead of b x c`,
        rules.apply,
      )
    leavesTheOutcomeOpen(submit(leading(fresh()), 'n1', 'a'))
  })

  test('keeps a stable leader, steps down and fails over', {
    meta: {
      rung: 2,
      points: 1,
      section: COPY,
      expected:
        'the election still works: a leader stays in office while clients submit, with any electionMs and heartbeatMs, steps down at a later term, and is replaced after a crash',
      why: 'the log is only safe if the election is',
      hints: [
        'Do your two AppendEntries handlers still check the term and manage the election timer as in the previous exercise?',
        'Keep the election as it was, and change only where the log ends.',
      ],
      covers: ['It may step down on its own only if no majority has replied for `electionMs`.'],
    },
  }, () => {
    for (const slower of [1, 4, 0.2]) {
      const run = leading(fresh({ slower }))
      for (const command of ['a', 'b', 'c']) submit(run, 'n1', command).wait(2 * ELECTION_MS * slower)
      if (electionsOf(run) > 1)
        run.fail(
          `there was another election while n1 served clients and nothing failed, with electionMs ${slower * ELECTION_MS} and heartbeatMs ${slower * HEARTBEAT_MS}`,
          rules.timeout,
          { type: 'RequestVote' },
        )
    }
    for (const seed of [1, 2, 3]) {
      const run = fresh({ seed, delayMs: [1, 5] }).wait(1500)
      const leader = leaderOf(run)
      const before = electionsOf(run)
      run.wait(1000)
      if (electionsOf(run) > before)
        run.fail(`the leader ${leader} was replaced although nothing failed`, rules.timeout, {
          type: 'RequestVote',
        })
      run.crash(leader).wait(1500)
      if (leaderOf(run) === leader) run.fail(`${leader} is down, but no new leader was elected within 1.5 s`)
      const then = electionsOf(run)
      run.restart(leader).wait(1500)
      if (electionsOf(run) > then) run.fail(`the restart of ${leader} deposed a working leader`)
    }
    for (const body of [
      { type: 'RequestVote', term: 9, lastLogTerm: 0, lastLogIndex: 0 },
      { type: 'RequestVoteResult', term: 9, voteGranted: false },
      { type: 'AppendEntriesResult', term: 9, success: false, index: 0 },
    ]) {
      const run = aloneUp(leading(fresh()), 'n1').receive('n1', 'n2', body)
      const before = run.sent.length
      run.wait(2 * ELECTION_MS)
      if (run.sent.slice(before).some((m) => m.from === 'n1' && m.body.type === 'AppendEntries'))
        run.fail(
          `n1 kept sending AppendEntries after it received ${body.type} with term 9`,
          rules.term,
          { from: 'n1', type: 'AppendEntries' },
          run.lastDelivery({ to: 'n1', type: body.type }),
        )
      expect(submit(run, 'n1', body.type)).toSend({ from: 'n1', type: 'error' })
      if (candidacy(run, 'n1') !== 10)
        run.fail(
          `n1 saw term 9 and then nothing for ${2 * ELECTION_MS} ms, but its last election was in term ${candidacy(run, 'n1')}`,
          rules.campaign,
        )
    }
    const replaced = submit(leading(fresh()), 'n1', 'a')
    if (vote(replaced, 'n1', 'n3', 9, 0, 0))
      replaced.fail('n1 has a, but voted for n3, whose log is empty', rules.vote)
  })

  test('follows the rules for candidates and voters', {
    meta: {
      rung: 2,
      points: 1,
      section: COPY,
      expected:
        "a candidate reports where its log ends, counts only this term's votes, follows this term's leader, and keeps its own vote after a crash. Only a granted vote or a current leader restarts a server's timer, even if that leader's log doesn't match",
      why: 'two leaders of one term could write different entries at the same index',
      hints: [
        'Do you count only votes that were granted in your current term, once per server, and only while you are still a candidate?',
        'A later term or an AppendEntries of the current one ends your candidacy. Sync the term and the vote before you send them.',
      ],
    },
  }, () => {
    const run = standing(holding(fresh({ servers: 5 }), 'n1', '1a 2b', 2))
    const term = candidacy(run, 'n1')
    expect(run).toSend({
      from: 'n1',
      to: 'n5',
      type: 'RequestVote',
      term: 3,
      lastLogTerm: 2,
      lastLogIndex: 2,
    })
    for (const _ of [1, 2]) run.receive('n1', 'n2', { type: 'RequestVoteResult', term, voteGranted: true })
    run.receive('n1', 'n3', { type: 'RequestVoteResult', term, voteGranted: false })
    expectNotElected(run)
    if (vote(run, 'n1', 'n2', term, 9, 9))
      run.fail('n1 is a candidate, and it voted for n2 in the same term', rules.vote)
    const led = run.branch()
    if (!append(led, 'n1', { term, prev: '1a 2b', words: `${term}c` }).success)
      led.fail(`the candidate n1 rejected the entries of the leader of its own term, ${term}`, {
        ...rules.consistency,
        hint: 'A candidate that hears from the leader of its own term becomes a follower, and handles the request as one.',
      })
    for (const from of ['n3', 'n4'])
      led.receive('n1', from, { type: 'RequestVoteResult', term, voteGranted: true })
    expect(led).not.toAnnounce({ type: 'elected' })
    standing(run)
    for (const from of ['n3', 'n4'])
      run.receive('n1', from, { type: 'RequestVoteResult', term, voteGranted: true })
    expectNotElected(run)
    const second = candidacy(run, 'n1')
    if (vote(run.crash('n1').restart('n1'), 'n1', 'n2', second, 9, 9))
      run.fail('n1 was a candidate, restarted, and voted for n2 in the same term', rules.durable)
    standing(run).receive('n1', 'n2', { type: 'RequestVoteResult', term: 6, voteGranted: false })
    const third = candidacy(run, 'n1')
    for (const from of ['n3', 'n4'])
      run.receive('n1', from, { type: 'RequestVoteResult', term: 6, voteGranted: true })
    expect(run).not.toAnnounce({ type: 'elected' })
    aloneUp(run, 'n1')
      .crash('n1')
      .restart('n1')
      .wait(ELECTION_MS - 10)
    run.receive('n1', 'n2', { type: 'RequestVote', term: 7, lastLogTerm: 9, lastLogIndex: 9 })
    run.wait(ELECTION_MS - 10)
    if (candidacy(run, 'n1') > third)
      run.fail('n1 started an election less than an election timeout after it granted a vote', rules.timeout)
    for (let i = 0; i < 8; i++)
      run
        .receive('n1', 'n3', { type: 'RequestVote', term: 8 + i, lastLogTerm: 0, lastLogIndex: 0 })
        .wait(HEARTBEAT_MS)
    if (candidacy(run, 'n1') === third)
      run.fail(
        'for 400 ms n1 heard only from candidates with stale logs, but started no election',
        rules.timeout,
      )
    for (const prev of ['1a 2b', '2b']) {
      const behind = aloneUp(holding(fresh(), 'n2', '1a', 1), 'n2')
      for (let i = 0; i < 8; i++) {
        append(behind, 'n2', { term: 2, prev, words: '' })
        if (candidacy(behind.wait(HEARTBEAT_MS), 'n2') > 0)
          behind.fail(
            "n2 started an election while its leader kept sending heartbeats that didn't match its log",
            rules.timeout,
            { from: 'n2', type: 'RequestVote' },
          )
      }
    }
  })
})

/** n1 leads, and n2 holds three entries with it; others replace them by x; then n1 leads again, and appends g. */
function leadsAgain(): ScriptedRun {
  const run = leading(fresh({ servers: 5, delayMs: [1, 10] }), 'n1', ['n3', 'n4'])
  for (const command of ['a', 'b', 'c']) submit(run, 'n1', command)
  exchange(run, 'n1', 'n2').drop({ type: 'AppendEntries' })
  for (const node of ['n1', 'n2']) append(run, node, { term: 9, prev: '', words: '9x', from: 'n5' })
  return submit(leading(run, 'n1', ['n3', 'n4']), 'n1', 'g')
}

const electionsOf = (run: ScriptedRun) => run.outputs.filter(({ body }) => body.type === 'elected').length

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: LATE,
      expected:
        'the server follows every rule through many changes of leader, whatever arrives late and wherever it crashes',
      why: 'the other servers and the clients rely on each of these rules',
      hints: [
        'Read the trace from the end. "Append T3 2+1" is an AppendEntries of term 3 with one entry after index 2. What should the log hold at each step?',
      ],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    const isolated = aloneUp(submit(leading(fresh()), 'n1', 'a'), 'n1')
    afterPasts(isolated, [{ says: 'a long outage of both followers', play: waitLong }], (run) =>
      leavesTheOutcomeOpen(run.restart('n3')),
    )
    expectRulesAtScale()
  })

  test('converges on one log once the faults end', {
    meta: {
      rung: 3,
      points: 1,
      section: FIND,
      expected:
        'after three leaders of five servers have crashed in turn, all servers apply the same log within 3 s. A re-elected leader whose entries were overwritten also brings every follower up to date',
      why: 'a follower that never catches up is one replica fewer',
      hints: [
        'What does the leader send to the server that is behind? Did it start its term with a fresh nextIndex and matchIndex for that server?',
        'Reset nextIndex at every election, and move it back until the logs match.',
      ],
    },
  }, () => {
    for (const seed of [1, 2]) {
      const run = byHand(cluster({ servers: 5, seed, delayMs: [1, 10] })).wait(1500)
      for (const round of [1, 2, 3]) {
        const leader = leaderOf(run)
        for (const command of ['a', 'b']) submit(run, leader, `${command}${round}`)
        if (round % 2 === 1) run.drop({ type: 'AppendEntries' })
        run.crash(leader).wait(1000).restart(leader).wait(200)
      }
      submit(run.wait(1000), leaderOf(run), 'last').wait(2000)
      const logs = run.model.cluster.names.map((node) => applied(run, node))
      const behind = logs.findIndex((log) => log.split(' ').at(-1) !== 'last')
      if (behind >= 0)
        run.fail(
          `all servers have been up for 3 s, but n${behind + 1} has applied ${logs[behind] || 'nothing'}`,
        )
      if (new Set(logs).size > 1)
        run.fail(`the servers have applied different logs: ${[...new Set(logs)].join(' | ')}`)
    }
    const run = leadsAgain().wait(1000)
    for (const node of run.model.cluster.names)
      if (appliedOf(run, node, 'a b c x g') !== 'x g')
        run.fail(
          `the re-elected n1 has x and g, but 1 s later ${node} has applied ${applied(run, node) || 'nothing'}`,
        )
  })

  test('keeps the logs consistent in random runs', {
    meta: {
      rung: 3,
      points: 2,
      section: LATE,
      expected:
        'in random runs of three to five servers, some with many leader changes, no two servers apply different commands at one index, no leader lacks a committed entry, no term has two leaders, and every submit_ok is true',
      why: 'these are the guarantees that clients of Raft rely on',
      hints: ['Read the trace from the end. Which entry is it about, and which servers had it?'],
      hintFor: {
        ElectionSafety: {
          hint: 'Which server voted for both leaders, or was counted twice?',
          after: {
            crash:
              'Which server voted for both leaders, or was counted twice? Check what it had synced before its last crash.',
          },
        },
        LeaderCompleteness:
          'Find where the entry was committed. Was it from the term of that leader, and on the disks of a majority? A matchIndex from an earlier term proves nothing, so reset it at every election.',
        StateMachineSafety:
          'Find the request that overwrote the entry, or the leaderCommit that went beyond the matching part of the log.',
        Promise:
          'Reply only for an entry that you appended in your current term, and only after you have applied it.',
        InOrder: 'Apply one entry after another, from lastApplied + 1 up to commitIndex.',
      },
    },
  }, () => {
    const faults = (n: number) => ({
      untilMs: 1500,
      loss: 0.08,
      duplicate: 0.1,
      crashes: n % 2,
      downMs: 200,
      partitions: 3,
      partitionMs: 250,
    })
    expect(
      simulated((n) => cluster({ servers: n % 2 === 0 ? 3 : 5, delayMs: [1, 30] }), {
        runs: 20,
        run: (n) => ({
          untilMs: 2000,
          maxSteps: 20_000,
          faults: faults(n),
          requests: Array.from({ length: 12 }, (_, i) => ({
            atMs: 250 + 100 * i,
            client: `c${i}`,
            to: `n${1 + ((n + i) % 3)}`,
            body: { type: 'submit', command: `x${i}` },
          })),
        }),
        faults: ['loss', 'duplication', 'crashes', 'lost writes', 'partitions'],
        sometimes: { type: 'commit' },
      }),
    ).toHold()
    expect(
      simulated(() => cluster({ servers: 5, delayMs: [1, 10] }), {
        runs: 12,
        from: () =>
          leadsAgain().drop({ to: 'n2', type: 'AppendEntries' }).cut(['n1', 'n3'], ['n2', 'n4', 'n5']),
        run: (n) => ({ untilMs: 1200, maxSteps: 20_000, faults: { ...faults(n), untilMs: 800 } }),
        faults: ['loss', 'duplication', 'crashes', 'lost writes', 'partitions'],
        sometimes: { type: 'commit' },
      }),
    ).toHold()
    const commands = Array.from({ length: 8 }, (_, i) => ({ type: 'submit', command: `x${i}` }))
    expect(
      inRounds(
        6,
        (n) => cluster({ servers: 3 + (n % 3), delayMs: [1, 10] }),
        () => commands,
      ),
    ).toHold()
  })
})

describe('every schedule', () => {
  test('loses no committed entry in any schedule', {
    meta: {
      rung: 4,
      points: 2,
      section: COUNT,
      expected:
        'every later leader has all committed entries, in any order of the messages and with one timeout: while two entries are in flight (with a crash), after their leader is gone, and in the situation of Figure 8',
      why: 'six or seven steps in the right order can lose a committed entry, and random tests seldom find them',
      hints: [
        'Find the commit in the trace. Which servers had the entry then, and was it on their disks?',
        'Who was elected afterward, and with whose votes?',
      ],
      hintFor: {
        ElectionSafety: {
          hint: 'Which server voted for both leaders, or was counted twice?',
          after: {
            crash:
              'Which server voted for both leaders, or was counted twice? Check what it had synced before its last crash.',
          },
        },
        LeaderCompleteness:
          'Find where the entry was committed. Was it from the term of that leader, and on the disks of a majority? A matchIndex from an earlier term proves nothing, so reset it at every election.',
        StateMachineSafety:
          'Find the request that overwrote the entry, or the leaderCommit that went beyond the matching part of the log.',
        Promise:
          'Reply only for an entry that you appended in your current term, and only after you have applied it.',
        InOrder: 'Apply one entry after another, from lastApplied + 1 up to commitIndex.',
      },
    },
  }, () => {
    const two = leading(fresh())
    submit(submit(two, 'n1', 'a'), 'n1', 'b').drop({ to: 'n3', type: 'AppendEntries' })
    indexOf(two, 'n1', 'b')
    expect(explored(two, { budgets: { timeouts: 1, crashes: 1 }, maxWorlds: 400_000 })).toHold()
    // Both have arrived, n1 has counted them, and is gone; n2 leads now.
    const gone = leading(fresh())
    exchange(submit(submit(gone, 'n1', 'a'), 'n1', 'b'), 'n1', 'n2')
      .drop({ type: 'AppendEntries' })
      .crash('n1')
    vote(gone, 'n3', 'n1', 1, 0, 0)
    leading(gone, 'n2', ['n3']).crash('n1')
    expect(explored(gone, { budgets: { timeouts: 1 }, maxWorlds: 400_000 })).toHold()
    // n1 logs e in term 1 and is gone; n3 leads term 2 and logs f; n1 is back, hears of term 2, and leads term 3.
    const eight = submit(leading(fresh()), 'n1', 'e')
    vote(eight, 'n3', 'n1', 1, 0, 0)
    submit(leading(eight, 'n3', ['n2']), 'n3', 'f')
    vote(eight, 'n1', 'n3', 2, 0, 0)
    leading(eight, 'n1', ['n2'])
    vote(eight, 'n3', 'n1', 3, 1, 1)
    eight.drop({ type: 'RequestVoteResult' })
    expect(explored(eight, { budgets: { timeouts: 1 }, maxWorlds: 400_000 })).toHold()
  })
})
