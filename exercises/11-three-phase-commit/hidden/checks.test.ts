/** The hidden checks of three-phase commit, ordered by level. */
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
import { begun, cluster, expectDecided, protocol, SAFETY, stop } from './cluster.ts'
import { rules } from './rules.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import { specification } from './specification.ts'

scenariosOn(() => [protocol()])

/** Fails if any site has decided, although c still lacks the ack of the running site `slow`. */
function expectWaitingFor(run: ScriptedRun, slow: string): void {
  const early = run.outputs.find(({ body }) => body.type === 'decide')
  if (early === undefined) return
  const { decision } = early.body
  run.fail(
    `${early.node} decided ${decision}, although ${slow} is running and its ack has not reached c`,
    decision === 'commit' ? rules.commit : rules.safeAbort,
    { node: early.node, type: 'decide' },
  )
}

describe('one message', () => {
  test('sends canCommit to every participant', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'CanCommit, PreCommit and DoCommit',
      expected: 'on begin, c sends canCommit to p1, p2 and p3',
      why: 'a transaction can commit only if every participant agrees',
      hints: [
        'Who takes part in the transaction?',
        'ctx.peers lists all other sites, and ctx.broadcast sends to each of them.',
      ],
    },
  }, () => {
    const run = begun({ participants: 3 })
    for (const to of ['p1', 'p2', 'p3']) expect(run).toSend({ from: 'c', to, type: 'canCommit' })
  })

  test('votes yes and waits', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'CanCommit, PreCommit and DoCommit',
      expected:
        "p1 is configured to vote yes. On canCommit it outputs its vote and sends it to c, but doesn't decide yet",
      why: 'the coordinator counts only the votes that it receives, and after a yes the outcome depends on the others',
      hints: [
        'Do you both output and send the vote, and then wait?',
        'Call ctx.output({ type: "vote", tx: "t1", yes }), and send the same yes to message.from.',
      ],
    },
  }, () => {
    const run = byHand(cluster()).receive('p1', 'c', { type: 'canCommit' })
    expect(run).toAnnounce({ node: 'p1', type: 'vote', yes: true })
    expect(run).toSend({ from: 'p1', to: 'c', type: 'vote', yes: true })
    expect(run).not.toAnnounce({ node: 'p1', type: 'decide' })
  })

  test('votes no and aborts', {
    meta: {
      rung: 1,
      points: 1,
      section: 'CanCommit, PreCommit and DoCommit',
      expected: 'p1 is configured to vote no. On canCommit it outputs and sends its vote, and aborts at once',
      why: "nobody can commit without its yes, so it doesn't have to wait for a decision",
      hints: [
        'After a no, who needs to hear about it, and which decisions are still possible?',
        'Only abort is possible, so decide it right after you output and send the vote.',
      ],
    },
  }, () => {
    const run = byHand(cluster({ votes: 'no' })).receive('p1', 'c', { type: 'canCommit' })
    expect(run).toAnnounce({ node: 'p1', type: 'vote', yes: false })
    expect(run).toSend({ from: 'p1', to: 'c', type: 'vote', yes: false })
    expect(run).toAnnounce({ node: 'p1', type: 'decide', decision: 'abort' })
  })

  test('votes either way when configured with any', {
    meta: {
      rung: 1,
      points: 1,
      expected: 'with votes set to "any", p1 votes whatever ctx.pick([true, false]) returns',
      why: 'the checks use this choice to explore both commits and aborts',
      hints: ['Do you call ctx.pick once, and use its result in both the output and the message?'],
    },
  }, () => {
    for (const [pick, yes] of [true, false].entries()) {
      const run = byHand(cluster({ votes: 'any' })).request('p1', { type: 'canCommit' }, 'c')
      run.deliver({ to: 'p1', type: 'canCommit' }, pick)
      expect(run).toAnnounce({ node: 'p1', type: 'vote', yes })
    }
  })

  test('acknowledges preCommit and does not decide', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'CanCommit, PreCommit and DoCommit',
      expected: "p1 has voted yes. On preCommit it sends ack to c, but doesn't decide yet",
      why: 'p1 now knows that everyone voted yes, but the others may not know it yet',
      hints: [
        'What does p1 know after preCommit, and what is c waiting for?',
        'It knows the votes, but not who else knows them, so it replies ack and waits for the decision.',
      ],
    },
  }, () => {
    const run = byHand(cluster())
      .receive('p1', 'c', { type: 'canCommit' })
      .receive('p1', 'c', { type: 'preCommit' })
    expect(run).toSend({ from: 'p1', to: 'c', type: 'ack' })
    expect(run).not.toAnnounce({ node: 'p1', type: 'decide' })
  })

  test('reports its phase on a stateRequest', {
    meta: {
      rung: 1,
      points: 1,
      section: 'The termination protocol',
      expected:
        'p2 answers a stateRequest from p1 with its phase: wait after a yes, preCommitted after preCommit, and commit after that decision',
      why: 'a new coordinator knows only its own phase, so it needs those of the others',
      hints: [
        'Do you update your phase at every step?',
        'Reply with { type: "state", phase }, whatever the phase is.',
      ],
    },
  }, () => {
    const voted = byHand(cluster()).receive('p2', 'c', { type: 'canCommit' })
    const told = voted.branch().receive('p2', 'c', { type: 'preCommit' })
    // Played by hand, p2 hears of a decision that the others had no part in.
    const decided = byHand(cluster({ properties: [] }))
      .receive('p2', 'c', { type: 'canCommit' })
      .receive('p2', 'c', { type: 'preCommit' })
      .receive('p2', 'c', { type: 'decision', decision: 'commit' })
    expect(voted.receive('p2', 'p1', { type: 'stateRequest' })).toSend({
      from: 'p2',
      to: 'p1',
      type: 'state',
      phase: 'wait',
    })
    expect(told.receive('p2', 'p1', { type: 'stateRequest' })).toSend({
      from: 'p2',
      to: 'p1',
      type: 'state',
      phase: 'preCommitted',
    })
    expect(decided.receive('p2', 'p1', { type: 'stateRequest' })).toSend({
      from: 'p2',
      to: 'p1',
      type: 'state',
      phase: 'commit',
    })
  })
})

/** The preCommit of a stopped coordinator arrives between the stateRequests of two of its successors. */
function ignoresEarlierCoordinators(): void {
  for (const old of ['c', 'p1']) {
    const run = byHand(cluster({ participants: 4, properties: [] })).receive('p4', 'c', { type: 'canCommit' })
    run.receive('p4', 'p2', { type: 'stateRequest' }).receive('p4', old, { type: 'preCommit' })
    const step = run.trace.length
    run.receive('p4', 'p3', { type: 'stateRequest' })
    if (run.sent.some(({ body }) => body['phase'] === 'preCommitted'))
      run.fail(
        `p4 had answered the stateRequest of p2, but obeyed a preCommit from the earlier site ${old}`,
        rules.stale,
        step,
      )
  }
}

describe('one scenario', () => {
  test('commits when all vote yes', {
    meta: {
      rung: 2,
      points: 1,
      happyPath: true,
      section: 'CanCommit, PreCommit and DoCommit',
      reference: {
        messages: 16,
        syncs: 0,
        how: 'begin, plus canCommit, vote, preCommit, ack and decision for each of three participants',
      },
      expected: 'with three yes votes and no failure, all four sites output commit',
      why: 'nothing failed and everyone voted yes, so there is no reason to abort',
      hints: [
        'What does c do after the last vote, and after the last ack?',
        'After the last vote it sends preCommit to everyone. After the last ack it commits and sends the decision.',
      ],
    },
  }, () => {
    expectDecided(begun({ participants: 3 }).deliverAll(), ['c', 'p1', 'p2', 'p3'], 'commit')
  })

  test('aborts when one votes no', {
    meta: {
      rung: 2,
      points: 1,
      section: 'CanCommit, PreCommit and DoCommit',
      expected: 'p1 and p3 vote yes and p2 votes no, so all four sites output abort',
      why: 'a commit needs a yes from everyone',
      hints: [
        'What does c do when a no arrives, and with the votes that follow it?',
        'Abort at the first no, and send the decision to everyone.',
      ],
    },
  }, () => {
    const nodes = ['c', 'p1', 'p2', 'p3']
    for (const run of begun({ participants: 3, votes: { p2: 'no' } })
      .deliverAll({ type: 'vote' })
      .everyOrder())
      expectDecided(run, nodes, 'abort')
  })

  test('does not commit while a running site is uncertain', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Concurrency sets',
      expected:
        'nobody commits until c has an ack from every running site, even if another site has sent its ack and then stopped',
      why: 'an uncertain site aborts if it is left alone, so nobody may have committed by then',
      hints: [
        'If all the others stopped now, what would the uncertain site decide?',
        'c commits only when it has an ack from every running site.',
        'If you count acks, that of a stopped site can stand in for a missing one. Store the names instead.',
        'Skeen 1981: a state may have a commit in its concurrency set only if it implies that all have voted yes.',
      ],
    },
  }, () => {
    const held = begun({ participants: 3 }).deliverAll({ to: 'p2', type: 'preCommit' })
    expectWaitingFor(held, 'p2')
    const late = begun({ participants: 3 }).deliverAll({ from: 'p2', type: 'ack' })
    expectWaitingFor(late, 'p2')
    expectDecided(held.deliverAll(), ['c', 'p1', 'p2', 'p3'], 'commit')
    for (const to of ['p1', 'p2', 'p3', 'p4'])
      expectWaitingFor(begun({ participants: 4 }).deliverAll({ to, type: 'preCommit' }), to)
    const gone = begun({ mayStop: ['p1'] }).deliverAll({ to: 'p2', type: 'preCommit' })
    expectWaitingFor(stop(gone, 'p1').deliver({ to: 'c', type: 'down' }), 'p2')
  })

  test('aborts if a participant stops before voting', {
    meta: {
      rung: 2,
      points: 1,
      section: 'CanCommit, PreCommit and DoCommit',
      expected: 'a participant stops before it votes, or even before begin, and the remaining sites abort',
      why: 'its vote will never arrive, so c can neither wait for it nor commit without it',
      hints: [
        'c learns that a site is down before it has voted. How does the missing vote count? The down can even arrive before begin, and p1 is not p10.',
        "A vote that can't arrive counts as a no.",
        'Compare whole names, because the string "p10" includes "p1".',
      ],
    },
  }, () => {
    const run = begun({ participants: 3, mayStop: ['p2'] })
    expectDecided(stop(run, 'p2').deliverAll(), ['c', 'p1', 'p3'], 'abort')
    const late = begun({ participants: 3, mayStop: ['p2'] }).deliverAll({ to: 'p2' })
    expectDecided(stop(late, 'p2').deliverAll(), ['c', 'p1', 'p3'], 'abort')
    const alike = begun({ names: ['c', 'p1', 'p10'], mayStop: ['p10'] }).deliverAll({ to: 'p10' })
    expectDecided(stop(alike, 'p10').deliverAll(), ['c', 'p1'], 'abort')
    const early = stop(byHand(cluster({ participants: 3, mayStop: ['p2'] })), 'p2').deliverAll()
    early.request('c', { type: 'begin' }).deliverAll()
    expectDecided(early, ['c'], 'abort')
    for (const node of ['p1', 'p3'])
      expect(early).not.toAnnounce({ node, type: 'decide', decision: 'commit' })
  })

  test('terminates if a participant stops after voting', {
    meta: {
      rung: 2,
      points: 1,
      section: 'CanCommit, PreCommit and DoCommit',
      expected: 'p2 votes yes and stops before it sends ack. c, p1 and p3 still reach the same decision',
      why: 'a stopped site never decides, so nobody has to wait for it',
      hints: [
        'c is waiting for acks when it learns that p2 is down. Which acks can still arrive?',
        'Check after every down whether the round is now complete.',
      ],
    },
  }, () => {
    const run = begun({ participants: 3, mayStop: ['p2'] }).deliverAll({ to: 'p2', type: 'preCommit' })
    expectDecided(stop(run, 'p2').deliverAll(), ['c', 'p1', 'p3'])
    const told = begun({ participants: 3, mayStop: ['p2'] }).deliverAll({ from: 'p2', type: 'vote' })
    expectDecided(stop(told.deliver({ from: 'p2', type: 'vote' }), 'p2').deliverAll(), ['c', 'p1', 'p3'])
  })

  test('fails over to the next site when the coordinator stops', {
    meta: {
      rung: 2,
      points: 2,
      section: 'The termination protocol',
      expected:
        'c stops while the participants are uncertain. The next running site collects their phases, and they all abort',
      why: 'unlike in two-phase commit, the remaining sites can decide without the coordinator',
      hints: [
        'Which site is the coordinator now, and how does it find out? It may commit only if some site is pre-committed.',
        "It is the first site in ctx.config.order that isn't down. If that is now this site, send stateRequest to the other running sites.",
        'Bernstein, Hadzilacos & Goodman 1987, 7.5, describes the termination protocol.',
      ],
    },
  }, () => {
    const run = begun({ participants: 3, mayStop: ['c'] }).deliverAll({ to: 'c', type: 'vote' })
    expectDecided(stop(run, 'c').deliverAll(), ['p1', 'p2', 'p3'], 'abort')
    const third = begun({ names: ['c', 'p10', 'p1', 'p2'], mayStop: ['c', 'p10'] })
    stop(stop(third.deliverAll({ to: 'c', type: 'vote' }), 'c'), 'p10')
    expectDecided(third.deliverAll(), ['p1', 'p2'], 'abort')
    for (const names of [
      ['c', 'p1', 'p10'],
      ['c', 'p10', 'p1'],
    ]) {
      const [first, second] = [names[1]!, names[2]!]
      const alike = begun({ names, mayStop: ['c', first] }).deliverAll({ to: 'c', type: 'vote' })
      expectDecided(stop(alike, 'c').branch().deliverAll(), [first, second], 'abort')
      expectDecided(stop(alike.deliverAll(), first).deliverAll(), [second], 'abort')
      // p1 is not in charge, and stops: who is in charge goes on with its round.
      const other = begun({ names, mayStop: [second] }).deliverAll({ to: second, type: 'preCommit' })
      expectDecided(stop(other, second).deliverAll(), ['c', first])
    }
  })

  test('aborts after a failover if a site has not voted', {
    meta: {
      rung: 2,
      points: 1,
      section: 'The termination protocol',
      expected:
        "c stops before its canCommit reaches p3. p1 and p2 are uncertain and p3 hasn't voted, so they all abort",
      why: 'an uncertain site knows only its own vote, so nobody knows that all agreed',
      hints: [
        'p1 takes over and finds no pre-committed site. What does it know about the votes?',
        'Some votes may be missing, so it aborts.',
      ],
    },
  }, () => {
    const run = stop(begun({ participants: 3, mayStop: ['c'] }).deliverAll({ to: 'p3' }), 'c')
    expectDecided(run.deliver({ to: 'p3', type: 'down' }).deliverAll(), ['p1', 'p2', 'p3'], 'abort')
  })

  test('commits after a failover if all sites are pre-committed', {
    meta: {
      rung: 2,
      points: 1,
      section: 'The termination protocol',
      expected: 'c commits and stops before telling anyone. p1, p2 and p3 commit too',
      why: 'c may already have acted on its commit',
      hints: [
        'All remaining sites are pre-committed. What might c have done before it stopped?',
        'It may have committed, and nobody can have aborted, so only commit is safe.',
      ],
    },
  }, () => {
    const run = begun({ participants: 3, mayStop: ['c'] }).deliverAll({ type: 'decision' })
    expect(run).toAnnounce({ node: 'c', type: 'decide', decision: 'commit' })
    stop(run, 'c').deliverAll({ from: 'c', type: 'decision' })
    expectDecided(run, ['p1', 'p2', 'p3'], 'commit')
  })

  test('resends a known decision after a failover', {
    meta: {
      rung: 2,
      points: 1,
      section: 'The termination protocol',
      expected:
        'c stops after sending its decision only to p1, which passes it on. If p1 stops after telling only p2, then p2 tells p3',
      why: 'the new coordinator knows the decision, but the others are still waiting for it',
      hints: [
        'The new coordinator has already decided. Who is still waiting?',
        'Send the decision to every running site whenever you take over.',
      ],
    },
  }, () => {
    const commit = begun({ participants: 3, mayStop: ['c'] }).deliverAll({ type: 'decision' })
    stop(commit.deliver({ to: 'p1', type: 'decision' }), 'c').deliverAll({ from: 'c', type: 'decision' })
    expectDecided(commit, ['p1', 'p2', 'p3'], 'commit')
    const abort = begun({ participants: 3, votes: { p3: 'no' }, mayStop: ['c'] }).deliverAll({
      type: 'decision',
    })
    stop(abort.deliver({ to: 'p1', type: 'decision' }), 'c').deliverAll({ from: 'c', type: 'decision' })
    expectDecided(abort, ['p1', 'p2', 'p3'], 'abort')
    const twice = begun({ participants: 3, mayStop: ['c', 'p1'] }).deliverAll({ type: 'decision' })
    stop(twice.deliver({ to: 'p1', type: 'decision' }), 'c')
    for (const to of ['p2', 'p3']) twice.deliver({ to, type: 'down' })
    stop(twice.deliverAll({ from: 'p1', to: 'p3', type: 'decision' }), 'p1')
    expectDecided(twice.deliver({ to: 'p3', type: 'down' }).deliverAll(), ['p2', 'p3'], 'commit')
  })

  test('tolerates further failures during termination', {
    meta: {
      rung: 2,
      points: 2,
      section: 'The termination protocol',
      expected:
        'the remaining sites reach the same decision when the second coordinator stops too, when a site stops during the termination protocol, and when three of five sites stop',
      why: 'a coordinator may decide only when its successors can no longer decide differently',
      hints: [
        'Any site can become coordinator, and then needs the state and the ack of every running site. What does each round do when another site stops?',
        'Make every running site pre-committed, and wait for the acks before you commit.',
        'Check after every down whether the round is complete, including a stateRequest round.',
        'Bernstein, Hadzilacos & Goodman 1987, 7.5: if some sites are pre-committed, the new coordinator sends PRE-COMMIT again before it commits.',
      ],
    },
  }, () => {
    const uncertain = (options: Parameters<typeof begun>[0]) =>
      stop(begun(options).deliverAll({ to: 'c', type: 'vote' }), 'c')
    const asking = uncertain({ mayStop: ['c', 'p2'] }).deliver({ to: 'p2', type: 'down' })
    asking.deliverAll({ from: 'p1', to: 'p2' })
    expectDecided(stop(asking, 'p2').deliverAll(), ['p1'])
    const five = uncertain({ participants: 4, mayStop: ['c', 'p1', 'p2'] })
    expectDecided(stop(stop(five, 'p1'), 'p2').deliverAll(), ['p3', 'p4'])
    const run = begun({ participants: 3, mayStop: ['c', 'p1', 'p2', 'p3'] })
      .deliverAll({ from: 'c', type: 'preCommit' })
      .deliver({ to: 'p1', type: 'preCommit' })
    stop(run, 'c').deliver({ to: 'p2', type: 'down' }).deliver({ to: 'p3', type: 'down' })
    expectDecided(run.branch().deliverAll(), ['p1', 'p2', 'p3'])
    // p1 takes charge; what it does before it decides gets through, and its decision does not.
    const decided = () => run.outputs.some((o) => o.node === 'p1' && o.body.type === 'decide')
    const next = () => run.world.wire.find((e) => e.body.type !== 'decision')
    for (let e = next(); !decided() && e !== undefined; e = next())
      run.deliver({ from: e.from, to: e.to, ...e.body })
    stop(run, 'p1').deliver({ to: 'p2', type: 'down' }).deliver({ to: 'p3', type: 'down' })
    for (const [last, other] of [
      ['p2', 'p3'],
      ['p3', 'p2'],
    ] as const)
      expectDecided(stop(run.branch(), other).deliverAll(), [last])
    expectDecided(run.deliverAll(), ['p2', 'p3'])
    expecting(
      'once p4 has answered the stateRequest of p2, it ignores a preCommit from an earlier coordinator',
      ignoresEarlierCoordinators,
    )
  })
})

/** Three or four sites; any of them may stop, at a time that is drawn, until one is left. */
const ALL = ['c', 'p1', 'p2', 'p3']

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: 'The termination protocol',
      expected:
        'the site follows every rule in any position in the order, whichever other sites stop and whenever they do',
      why: 'the other sites rely on each of these rules',
      hints: [
        'Read the trace from the end. Which sites had stopped, and which phases had this site been told about?',
      ],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    expectRulesAtLargeSizes()
  })

  test('agrees and terminates in random runs', {
    meta: {
      rung: 3,
      points: 2,
      section: 'The termination protocol',
      expected:
        'in random runs in which sites are slow and stop at random times, all running sites reach the same decision',
      why: 'a site can stop between two messages, so that only some of the others learn its decision',
      hints: [
        'Step through the trace. Which site was the coordinator after each down, and what did it know?',
      ],
      hintFor: {
        AC1: 'Find the first decision in the trace. Which phase was each running site in at that moment, and did a late preCommit change one afterward?',
        AC3: 'A vote that is missing counts as a no.',
        AC5: 'Whose reply is the blocked site waiting for, and is that site still running? After every down, does exactly the first running site in order take over?',
      },
    },
  }, () => {
    expect(
      simulated(
        (n) =>
          cluster({
            participants: n % 2 === 0 ? 3 : 2,
            votes: n % 5 === 0 ? 'any' : 'yes',
            mayStop: ALL.slice(0, 1 + (n % 3)),
            stopMs: [1, 60],
            properties: [...SAFETY, 'AC5'],
            delayMs: [1, 12],
          }),
        {
          runs: 150,
          run: () => ({
            untilMs: 2000,
            maxSteps: 5000,
            requests: [{ atMs: 1, client: 'client', to: 'c', body: { type: 'begin' } }],
          }),
          faults: ['stops'],
          sometimes: { type: 'decide', decision: 'commit' },
          shorter: () =>
            explored(begun({ mayStop: ['c', 'p1'], properties: [...SAFETY] }), {
              budgets: { timeouts: 2 },
              maxWorlds: 100_000,
            }),
        },
      ),
    ).toHold()
    // The task rules out losses and restarts, so a round can only pause sites or delay their messages.
    expect(
      simulated(
        (n) =>
          cluster({
            participants: 3 + (n % 2),
            mayStop: ALL.slice(0, 2 + (n % 2)),
            stopMs: [20, 150],
            properties: [...SAFETY, 'AC5'],
            delayMs: [1, 12],
          }),
        {
          runs: 50,
          strategy: 'rounds',
          run: () => ({
            untilMs: 3000,
            maxSteps: 5000,
            requests: [{ atMs: 1, client: 'client', to: 'c', body: { type: 'begin' } }],
            faults: { untilMs: 400, sparesClients: true, pauses: 10, pauseMs: 60, holdMs: 60 },
          }),
          faults: ['stops', 'pauses', 'delays'],
          sometimes: { type: 'decide', decision: 'commit' },
        },
      ),
    ).toHold()
  })
})

describe('every schedule', () => {
  test('agrees without blocking in every schedule', {
    meta: {
      rung: 4,
      points: 3,
      section: 'The termination protocol',
      expected:
        'with three sites that can stop at any point, in every message order, all decide alike and no running site is blocked',
      why: 'even a rare schedule eventually happens in production',
      hints: [
        'Look at the sites that disagree, or at the blocked one. What did each of them know?',
        'stateRequest can arrive before down. Which messages from the old coordinator may still be in flight?',
        'The sender of stateRequest is the coordinator, so every site before it has stopped. Ignore their messages.',
      ],
      hintFor: {
        AC1: 'Find the first decision in the trace. Which phase was each running site in at that moment, and did a late preCommit change one afterward?',
        AC3: 'A vote that is missing counts as a no.',
        NonBlocking:
          'Whose reply is the blocked site waiting for, and is that site still running? After every down, does exactly the first running site in order take over?',
      },
    },
  }, () => {
    const all = begun({ mayStop: ['c', 'p1', 'p2'] })
    expect(all).toSend({ to: 'p1', type: 'canCommit' })
    expect(explored(all, { budgets: { timeouts: 3 }, maxWorlds: 500_000 })).toHold()
    const properties = [...SAFETY, 'NonBlocking']
    for (const run of [
      begun({ mayStop: ['c', 'p1'], properties }),
      begun({ votes: 'any', mayStop: ['c', 'p1'], properties }),
      // p1 must not take itself for p10, which is in charge.
      begun({ names: ['c', 'p10', 'p1'], mayStop: ['c', 'p1'], properties }),
      begun({ names: ['c', 'p1', 'p10'], mayStop: ['c', 'p10'], properties }),
    ])
      expect(explored(run, { budgets: { timeouts: 2 }, maxWorlds: 500_000 })).toHold()
  })
})
