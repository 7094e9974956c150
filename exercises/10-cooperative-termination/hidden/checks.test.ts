/** The hidden checks of cooperative termination, ordered by level. */
import {
  conforming,
  expecting,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
  withHint,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterRetries, expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { begun, cluster, committed, decisionOf, protocol } from './cluster.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import { rules, specification, termination } from './specification.ts'

scenariosOn(() => [protocol()])

/** IDs that don't survive being split or trimmed at a separator. */
const SEPARATED_IDS = [...':/ ,|.-_#'].map((mark) => `${mark}t${mark}${mark}`)

/** How long an answer may take to find a decision that somebody else has. */
const FIND_MS = 5000
const REPAIRED_MS = 20_000

const LOCKS = 'a participant in doubt holds its locks, which blocks every transaction that needs those rows'

function expectDecided(run: ScriptedRun, node: string, decision: string, when: string, tx = 't1'): void {
  const found = decisionOf(run, node, tx)
  if (found === null) run.fail(`${node} has not decided ${tx} ${when}`, LOCKS)
  if (found !== decision)
    run.fail(`${node} decided ${String(found)} on ${tx} instead of ${decision}`, rules.inDoubt)
}

/** Neither rm2 nor rm3 votes yes after it has told rm1 that t1 is aborted. */
function expectNoYes(run: ScriptedRun, then: string): void {
  for (const node of ['rm2', 'rm3']) {
    const hasVotedYes = run.sent.some(
      ({ from, body }) => from === node && body.type === 'vote' && body['yes'] === true,
    )
    if (hasVotedYes && toldBy(run, node, 'rm1') !== null)
      run.fail(
        `${node} told rm1 that t1 is aborted, ${then}`,
        termination.keepRefusal,
        { from: node, type: 'vote' },
        run.lastDelivery({ to: node, type: 'inquire' }),
      )
  }
}

/** The last decision that one participant sent to another for a transaction, or null. */
function toldBy(run: ScriptedRun, from: string, to: string, tx = 't1'): unknown {
  const told = run.sent.filter(
    (sent) => sent.from === from && sent.to === to && sent.body.type === 'decision' && sent.body['tx'] === tx,
  )
  return told.at(-1)?.body['decision'] ?? null
}

describe('one message', () => {
  test('votes as configured, and never changes its vote', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Cooperative termination',
      expected:
        'on prepare, rm1 outputs its vote and sends it to tm. It follows config.votes, uses ctx.pick for "any", and never changes its vote when asked again',
      why: 'tm counts only the votes that it receives, and it relies on each of them',
      hints: [
        'Do you choose the vote once, store it, and both output and send it?',
        'Call ctx.output({ type: "vote", tx, yes }), and send a message with the same fields to tm.',
      ],
    },
  }, () => {
    for (const votes of ['yes', 'no'] as const) {
      const run = begun({ votes }).deliver({ to: 'rm1', type: 'prepare' })
      expect(run).toAnnounce({ node: 'rm1', type: 'vote', tx: 't1', yes: votes === 'yes' })
      expect(run).toSend({ from: 'rm1', to: 'tm', type: 'vote', tx: 't1', yes: votes === 'yes' })
    }
    const said = new Set<unknown>()
    for (const [first, second] of [
      [0, 1],
      [1, 0],
    ] as const) {
      const run = begun({ votes: 'any' }).duplicate({ to: 'rm1', type: 'prepare' })
      run.deliver({ to: 'rm1', type: 'prepare' }, first).deliver({ to: 'rm1', type: 'prepare' }, second)
      const votes = run.sent.filter(({ from, body }) => from === 'rm1' && body.type === 'vote')
      const vote = votes[0]?.body['yes']
      if (votes.some(({ body }) => body['yes'] !== vote))
        run.fail(
          `rm1 voted ${vote === true ? 'yes and then no' : 'no and then yes'} on the same transaction`,
          rules.sameVote,
          { from: 'rm1', type: 'vote', yes: !vote },
        )
      said.add(vote)
      if (first === 1 && said.size === 1)
        run.fail(
          `config.votes is "any", but rm1 votes ${vote === true ? 'yes' : 'no'}, whatever ctx.pick returns`,
        )
    }
  })

  test('outputs a decision that it receives', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Cooperative termination',
      expected: 'rm1 has voted yes and receives a decision, which it outputs',
      why: 'the checks see only the decisions that you output',
      hints: ['What should the decision handler report?', 'ctx.output({ type: "decide", tx, decision })'],
    },
  }, () => {
    for (const decision of ['commit', 'abort']) {
      const run = begun().deliver({ to: 'rm1', type: 'prepare' })
      run.receive('rm1', 'tm', { type: 'decision', tx: 't1', decision })
      expect(run).toAnnounce({ node: 'rm1', type: 'decide', tx: 't1', decision })
    }
  })

  test('answers an inquiry with the decision', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Cooperative termination',
      expected: 'rm1 has committed, so it answers every inquire from rm2 with commit',
      why: 'rm2 may have nobody else to ask',
      hints: [
        'What has rm1 stored about t1, and who needs it?',
        'ctx.send(message.from, { type: "decision", tx, decision })',
      ],
    },
  }, () => {
    const run = begun().deliver({ to: 'rm1', type: 'prepare' })
    run.receive('rm1', 'tm', { type: 'decision', tx: 't1', decision: 'commit' })
    run.receive('rm1', 'rm2', { type: 'inquire', tx: 't1' })
    expect(run).toSend({ from: 'rm1', to: 'rm2', type: 'decision', tx: 't1', decision: 'commit' })
    const before = run.sent.length
    run.receive('rm1', 'rm2', { type: 'inquire', tx: 't1' })
    if (!run.sent.slice(before).some(({ to, body }) => to === 'rm2' && body.type === 'decision'))
      run.fail('rm2 asked a second time, but rm1 did not answer', termination.tell)
  })
})

/** rm1 is in doubt in the largest cluster, and other messages must not postpone its inquiries. */
function asksEveryoneInTime(): void {
  const distractions: readonly ((run: ScriptedRun, n: number) => ScriptedRun)[] = [
    (run) => run,
    (run) => run.receive('rm1', 'rm2', { type: 'uncertain', tx: 't1' }),
    (run, n) => run.receive('rm1', 'tm', { type: 'prepare', tx: `other ${n}` }),
  ]
  for (const distract of distractions) {
    const run = begun({ participants: 7 }).deliver({ to: 'rm1', type: 'prepare' })
    const peers = run.model.cluster.names.slice(2)
    run.pause('tm')
    for (const peer of peers) run.pause(peer)
    for (let n = 1; n <= 5; n++) distract(run, n).wait(1010)
    const asked = peers.filter((peer) =>
      run.sent.some(({ to, body }) => to === peer && body.type === 'inquire' && body['tx'] === 't1'),
    )
    if (asked.length < peers.length)
      run.fail(
        `rm1 was in doubt about t1 for 5 seconds, but asked ${asked.length} of the ${peers.length} other participants`,
        termination.ask,
      )
  }
}

describe('one scenario', () => {
  test('learns the decision from another participant', {
    meta: {
      rung: 2,
      points: 3,
      section: 'Cooperative termination',
      expected:
        'tm commits, tells only one of four participants, and crashes. Whichever it was, the other three commit within 5 seconds',
      why: 'a participant in doubt holds its locks, which blocks every transaction that needs those rows',
      hints: [
        'Who might know the decision while tm is down? Ask every other participant.',
        'Any other participant might, and ctx.broadcast sends to all of them.',
        'Each transaction in doubt needs a timer that sends inquire.',
      ],
    },
  }, () => {
    for (const knows of ['rm1', 'rm2', 'rm3', 'rm4']) {
      const run = committed({ participants: 4 }).deliver({ to: knows, type: 'decision' })
      run.drop({ from: 'tm', type: 'decision' }).wait(FIND_MS)
      for (const node of ['rm1', 'rm2', 'rm3', 'rm4'])
        expectDecided(run, node, 'commit', `within 5 seconds, although ${knows} knows the decision`)
    }
  })

  test('retries its inquiry until it is answered', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Cooperative termination',
      expected:
        'only rm1 knows that t1 committed, and it is unreachable for 10 or 60 seconds. rm2 and rm3 commit within 5 seconds of its return',
      why: 'an inquiry can be lost, and so can its answer',
      hints: [
        'When do you ask again after the first, tenth or hundredth lost inquiry?',
        'Arm the timer again whenever it fires, with a bounded delay, for as long as you are in doubt.',
      ],
    },
  }, () => {
    for (const seconds of [10, 60]) {
      const run = committed().deliver({ to: 'rm1', type: 'decision' }).drop({ from: 'tm', type: 'decision' })
      run.cut(['rm1'], ['rm2', 'rm3', 'tm'])
      for (let i = 0; i < seconds; i++) run.wait(1000).drop({ to: 'rm1' }).drop({ from: 'rm1' })
      run.heal().wait(FIND_MS)
      for (const node of ['rm2', 'rm3'])
        expectDecided(run, node, 'commit', `within 5 seconds of the end of a ${seconds}-second partition`)
    }
    expecting(
      'rm1 is in doubt, and asks all six other participants within 5 seconds, even while other messages arrive',
      asksEveryoneInTime,
    )
  })

  test('blocks while every participant is in doubt', {
    meta: {
      rung: 2,
      points: 3,
      section: 'Cooperative termination',
      expected:
        'all participants are in doubt and tm is down, so nobody decides for 10 seconds. When tm returns, they all adopt its decision within 20 seconds',
      why: 'tm may have committed or aborted, and only its log says which',
      hints: [
        'If every participant is in doubt, who is the only node that knows the outcome?',
        'Even if all voted yes, tm may have aborted because a vote was late. Keep waiting, and keep asking tm too.',
      ],
    },
  }, () => {
    const late = begun()
    for (const node of ['rm1', 'rm2', 'rm3']) late.deliver({ to: node, type: 'prepare' })
    const runs = [
      [committed(), 'commit'],
      [late.crash('tm').drop({ to: 'tm' }), 'abort'],
    ] as const
    for (const [run, decision] of runs) {
      run.drop({ from: 'tm' }).wait(10_000)
      for (const node of ['rm1', 'rm2', 'rm3']) {
        const own = decisionOf(run, node)
        if (own !== null)
          run.fail(`all were in doubt, but ${node} decided ${String(own)} without tm`, rules.inDoubt)
      }
      run.drop({ to: 'tm' }).restart('tm').wait(REPAIRED_MS)
      for (const node of ['rm1', 'rm2', 'rm3'])
        expectDecided(run, node, decision, 'within 20 seconds of the restart of tm')
    }
  })

  test('aborts on an inquiry if it has not voted', {
    meta: {
      rung: 2,
      points: 3,
      section: 'Cooperative termination',
      expected:
        "rm1 has voted yes, the others haven't received prepare, and tm is unreachable. rm1 aborts within 5 seconds, and rm2 and rm3 don't vote yes when prepare finally arrives",
      why: 'if they voted yes now, tm would commit a transaction that rm1 has aborted',
      hints: [
        "rm2 hasn't promised anything. What may it do, and what must it remember?",
        'It aborts and answers with that decision. When prepare arrives, it finds the abort.',
      ],
    },
  }, () => {
    const run = begun().deliver({ to: 'rm1', type: 'prepare' }).cut(['tm'], ['rm1', 'rm2', 'rm3'])
    run.wait(FIND_MS)
    expectDecided(run, 'rm1', 'abort', 'within 5 seconds, although rm2 and rm3 have not voted')
    run.heal().deliverAll()
    expectNoYes(run, 'but then voted yes')
  })

  test('remembers that abort after a crash', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Cooperative termination',
      expected:
        "rm2 and rm3 tell rm1 to abort, then crash and restart. They still don't vote yes when prepare arrives",
      why: 'rm1 has already aborted because of their answer',
      hints: ['What is left of your abort after a crash?', 'Write and sync the abort before you answer.'],
    },
  }, () => {
    const run = begun().deliver({ to: 'rm1', type: 'prepare' }).cut(['tm'], ['rm1', 'rm2', 'rm3'])
    run.wait(FIND_MS)
    expectDecided(run, 'rm1', 'abort', 'within 5 seconds, although rm2 and rm3 have not voted')
    for (const node of ['rm2', 'rm3']) run.crash(node).restart(node)
    run.heal().deliverAll()
    expectNoYes(run, 'but voted yes after a crash')
  })

  test('recovers its yes vote after a crash', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Recovering from the log',
      expected:
        'all have voted yes, only rm3 knows about the commit, and tm is down. rm1 and rm2 crash, restart, and commit within 5 seconds',
      why: 'a yes is a promise that has to survive a crash, but timers do not',
      hints: [
        'What does a participant find on its disk after a restart, and which timers are running?',
        'Sync your yes before you send it. In start(ctx), arm the timer of each transaction that is still in doubt.',
      ],
    },
  }, () => {
    const run = committed().deliver({ to: 'rm3', type: 'decision' }).drop({ from: 'tm', type: 'decision' })
    for (const node of ['rm1', 'rm2']) run.crash(node)
    for (const node of ['rm1', 'rm2']) run.restart(node)
    run.wait(FIND_MS)
    for (const node of ['rm1', 'rm2']) expectDecided(run, node, 'commit', 'within 5 seconds of its restart')
  })

  test('recovers the decision after a crash', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Presumed abort and presumed commit',
      expected:
        'rm1 commits, crashes and restarts. It outputs the commit again, and answers commit when rm2 asks',
      why: 'a participant without a record behaves as if it had never voted',
      hints: [
        'What does rm1 find about t1 when it restarts?',
        'Sync each decision, and output the stored ones in start(ctx).',
      ],
    },
  }, () => {
    const run = committed().deliver({ to: 'rm1', type: 'decision' }).drop({ from: 'tm', type: 'decision' })
    const before = run.outputs.length
    run.crash('rm1').restart('rm1')
    const again = run.outputs.slice(before).some(({ node, body }) => node === 'rm1' && body.type === 'decide')
    if (!again)
      run.fail('rm1 had committed t1, but did not output that after its restart', termination.recover)
    run.receive('rm1', 'rm2', { type: 'inquire', tx: 't1' })
    const told = toldBy(run, 'rm1', 'rm2')
    if (told !== 'commit')
      run.fail(
        `rm1 had committed t1, but after a restart it answered rm2 with ${String(told ?? 'nothing')}`,
        termination.tell,
      )
  })

  test('stops inquiring once it has decided', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Cooperative termination',
      expected: 'after everyone has committed, nobody sends inquire for 10 seconds',
      why: 'a database decides thousands of transactions a minute, and would keep asking about all of them',
      hints: [
        'What does your timer do when it fires after the decision?',
        'Call ctx.disarm("ask", tx), or check the phase before you ask.',
      ],
    },
  }, () => {
    const run = begun().deliverAll()
    for (const node of ['rm1', 'rm2', 'rm3']) expectDecided(run, node, 'commit', 'although nothing was lost')
    const before = run.sent.length
    run.wait(10_000)
    const question = run.sent.slice(before).find(({ body }) => body.type === 'inquire')
    if (question)
      run.fail(`${question.from} had committed t1, but asked ${question.to} about it`, termination.stop, {
        from: question.from,
        type: 'inquire',
      })
  })

  test('tracks each transaction separately', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Cooperative termination',
      expected:
        'one of two transactions commits and the other aborts. Only rm1 knows, and tm is down, but rm2 and rm3 learn both decisions within 5 seconds',
      why: 'a database runs many transactions at once, each with its own outcome',
      hints: [
        'Does each transaction have its own record and timer, under exactly its tx?',
        'Use ctx.arm("ask", ms, tx), and remember that "" and "constructor" are valid IDs.',
      ],
    },
  }, () => {
    for (const [voted, other] of [
      ['t10', 't1'],
      ['t1', 't10'],
      ['', 't1'],
    ] as const) {
      const run = begun({ votes: 'yes' }, voted).deliver({ to: 'rm1', type: 'prepare' })
      for (const tx of [voted, other]) run.receive('rm1', 'rm2', { type: 'inquire', tx })
      if (decisionOf(run, 'rm1', voted) !== null)
        run.fail(`rm1 had voted yes on ${voted || 'the empty ID'}, but decided when rm2 asked`, rules.inDoubt)
      if (toldBy(run, 'rm1', 'rm2', other) !== 'abort')
        run.fail(`rm1 had not voted on ${other}, but did not answer abort when rm2 asked`, termination.refuse)
    }
    for (const [one, other] of [
      ['t1', 't10'],
      ['t10', 't1'],
      ['constructor', ''],
    ] as const) {
      const run = begun({ votes: 'yes' }, one).request('tm', { type: 'begin', tx: other }, 'bob')
      run.deliver({ type: 'begin' })
      for (const tx of [one, other])
        for (const node of ['rm1', 'rm2', 'rm3']) run.deliver({ to: node, type: 'prepare', tx })
      run.crash('tm').drop({ to: 'tm' })
      run.receive('rm1', 'tm', { type: 'decision', tx: one, decision: 'commit' })
      run.receive('rm1', 'tm', { type: 'decision', tx: other, decision: 'abort' })
      run.wait(FIND_MS)
      for (const node of ['rm2', 'rm3']) {
        expectDecided(run, node, 'commit', 'within 5 seconds, although rm1 knows the decision', one)
        expectDecided(run, node, 'abort', 'within 5 seconds, although rm1 knows the decision', other)
      }
    }
  })
})

const requests = Array.from({ length: 6 }, (_, n) => ({
  atMs: 150 * n,
  client: `c${n}`,
  to: 'tm',
  body: { type: 'begin', tx: `t${n}` },
}))

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: 'Checking the complete protocol',
      expected:
        'the participant follows every rule, whatever the order of the messages and wherever it crashes',
      why: 'the coordinator and the other participants rely on each of these rules',
      hints: ['Read the trace from the end. What had the participant received for this transaction?'],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    expectRulesAfterRetries(specification)
    for (const tx of SEPARATED_IDS) {
      const run = committed({}, tx)
        .deliver({ to: 'rm3', type: 'decision' })
        .drop({ from: 'tm', type: 'decision' })
      withHint(rules.name.hint, () => {
        run.crash('rm1').restart('rm1').wait(FIND_MS)
        expectDecided(run, 'rm1', 'commit', 'within 5 seconds of its restart', tx)
      })
    }
    expectRulesAtLargeSizes()
  })

  test('agrees and terminates in random runs', {
    meta: {
      rung: 3,
      points: 3,
      section: 'Checking the complete protocol',
      expected:
        'in random runs of six transactions, with message loss, duplicates, partitions and crashes, all nodes decide alike, and every voter has decided 20 seconds after the last fault',
      why: 'code that tolerates each of these faults alone can still fail when two of them coincide',
      hints: [
        'Follow the failing transaction through the trace. What had each participant been told, and by whom?',
      ],
      hintFor: {
        AC1: 'Find the node that aborted. Had it voted yes, and was everything that it revealed already synced?',
        Veto: {
          hint: 'Record a no before you output or send it, and look for that record whenever prepare arrives.',
          after: {
            crash:
              'Sync a no before you output or send it, so that a duplicate prepare finds it after a crash.',
          },
        },
        AC5: {
          hint: 'Which timer makes this participant ask again?',
          after: {
            crash:
              'Which timer makes this participant ask again, also after a restart? Does the disk have a record of each open transaction?',
          },
        },
      },
    },
  }, () => {
    expect(
      simulated(
        () => cluster({ votes: 'any', properties: ['AC1', 'AC2', 'AC5', 'Veto'], delayMs: [1, 30] }),
        {
          runs: 60,
          run: (n) => ({
            untilMs: 1500 + REPAIRED_MS,
            maxSteps: 50_000,
            requests,
            faults: {
              untilMs: 1500,
              sparesClients: true,
              loss: n % 2 === 0 ? 0.2 : 0,
              duplicate: 0.1,
              crashes: n % 5,
              partitions: n % 3,
              downMs: 300,
            },
          }),
          faults: ['losses', 'duplicates', 'crashes', 'partitions'],
          sometimes: { type: 'decide', decision: 'commit' },
        },
      ),
    ).toHold()
    expect(
      simulated(() => cluster({ properties: ['AC1', 'AC2', 'AC5', 'Veto'], delayMs: [1, 30] }), {
        runs: 12,
        strategy: 'rounds',
        run: () => ({
          untilMs: 4000 + REPAIRED_MS,
          maxSteps: 50_000,
          requests,
          faults: { untilMs: 4000, sparesClients: true, crashes: 3, downMs: 300, partitions: 10, pauses: 10 },
        }),
        faults: ['crashes', 'partitions', 'pauses'],
      }),
    ).toHold()
  })
})

describe('every schedule', () => {
  test('agrees in every schedule with a crash', {
    meta: {
      rung: 4,
      points: 3,
      section: 'Checking the complete protocol',
      expected:
        'all nodes decide alike in every schedule in which one participant crashes at any point, even inside a handler, while it votes or answers an inquiry',
      why: 'a crash between two lines leaves the first one done and the second one undone',
      hints: ['Step through the trace. What had the node been told when it decided?'],
      hintFor: {
        crash:
          'Step through the trace. What had the node revealed when it crashed, and what was on its disk?',
        AC1: 'Find the node that aborted. Had it voted yes, and was everything that it revealed already synced?',
        Veto: {
          hint: 'Record a no before you output or send it, and look for that record whenever prepare arrives.',
          after: {
            crash:
              'Sync a no before you output or send it, so that a duplicate prepare finds it after a crash.',
          },
        },
      },
    },
  }, () => {
    const once = begun({ participants: 1, votes: 'any' })
    const copied = { crashes: 1, mayCrash: ['rm1'], duplicates: 1, timeouts: 1 }
    expect(explored(once, { budgets: copied, maxWorlds: 300_000 })).toHold()
    const two = begun({ participants: 2 })
    expect(two.branch().deliverAll()).toAnnounce({ node: 'rm1', type: 'decide', decision: 'commit' })
    const three = begun().deliver({ to: 'rm1', type: 'prepare' }).deliver({ to: 'rm2', type: 'prepare' })
    three.deliver({ to: 'tm', type: 'vote' }).deliver({ to: 'tm', type: 'vote' }).crash('tm')
    for (const [run, mayCrash, timeouts] of [
      [begun({ participants: 2, votes: 'any' }), ['rm1', 'rm2'], 2],
      [three, ['rm3'], 1],
    ] as const) {
      const budgets = { crashes: 1, mayCrash, timeouts }
      expect(explored(run, { budgets, maxWorlds: 300_000 })).toHold()
    }
  })
})
