/** The hidden checks of Multi-Paxos, ordered by level. */
import {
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
import {
  accepted,
  applied,
  cluster,
  fresh,
  LATE,
  leading,
  preparing,
  promise,
  proposals,
  protocol,
  reported,
  settled,
  slotOf,
  submit,
  tell,
  told,
  type Vote,
  vote,
  words,
} from './cluster.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { rules } from './rules.ts'
import { specification } from './specification.ts'

scenariosOn(() => [protocol()])

const LEADER = 'Multi-Paxos and the stable leader'
const HOLE = 'Gaps and no-ops'

const text = (votes: readonly Vote[] | null) =>
  votes
    ?.map(([slot, ballot, command]) => `${words(command)} in slot ${slot} from ballot ${ballot}`)
    .join(', ') || 'no vote'

function expectReport(run: ScriptedRun, to: string, ballot: number, votes: readonly Vote[], when = ''): void {
  const found = reported(run, to, ballot, to === 'n1' ? 'n3' : 'n1')
  if (found === null) run.fail(`${to} did not promise ballot ${ballot}${when}`, rules.reply)
  if (JSON.stringify(found) !== JSON.stringify(votes))
    run.fail(`${to} reported ${text(found)}${when}, instead of ${text(votes)}`, rules.report)
}

/** Fails unless the server has applied exactly these commands. */
function expectApplied(run: ScriptedRun, node: string, commands: string): void {
  const now = applied(run, node)
  if (now !== commands) run.fail(`${node} applied ${now || 'nothing'} instead of ${commands || 'nothing'}`)
}

describe('one message', () => {
  test('reports its last vote in every slot', {
    meta: {
      rung: 1,
      points: 2,
      happyPath: true,
      section: LEADER,
      expected:
        'n2 votes for a in slot 1, "" in slot 2 and a no-op in slot 11, and then for b in slot 1 in a later ballot. Its promise reports b, "" and the no-op, each with its slot and ballot',
      why: 'a new leader has to find every command that may be chosen, in every slot',
      hints: [
        'How many votes does n2 have, and does each one reach the promise?',
        'Store one vote per slot and report them all. A new vote replaces only the one in its own slot.',
      ],
    },
  }, () => {
    const run = fresh()
    expectReport(run, 'n2', 1, [])
    for (const [ballot, slot, command] of [
      [1, 1, 'a'],
      [1, 2, ''],
      [1, 11, null],
      [2, 1, 'b'],
    ] as const)
      if (!vote(run, 'n2', ballot, slot, command))
        run.fail(
          `n2 did not vote for ${words(command)} in ballot ${ballot}, although it had promised no higher one`,
          rules.reply,
        )
    const votes: readonly Vote[] = [
      [1, 2, 'b'],
      [2, 1, ''],
      [11, 1, null],
    ]
    expectReport(run, 'n2', 3, votes)
    expectReport(run, 'n2', 3, votes, ' when it was asked again')
    // A vote for the same command still has a new ballot.
    vote(run, 'n2', 3, 1, 'b')
    expectReport(run, 'n2', 4, [[1, 3, 'b'], ...votes.slice(1)])
  })

  test('rejects a lower ballot in every slot', {
    meta: {
      rung: 1,
      points: 2,
      section: LEADER,
      expected:
        'after promising ballot 5, or voting in it in slot 1, n2 neither promises ballot 4 nor votes in it in any slot',
      why: 'the leader of ballot 5 has already asked what may be chosen, so no lower ballot may choose anything else',
      hints: [
        'Which slots does a promise cover, and what does a vote promise?',
        'One promise covers all slots, and a vote raises it just as a prepare does.',
      ],
    },
  }, () => {
    for (const promised of [true, false]) {
      const run = fresh()
      if (promised) expectReport(run, 'n2', 5, [])
      else if (!vote(run, 'n2', 5, 1, 'a'))
        run.fail('n2 did not vote in ballot 5, although it had promised nothing', rules.reply)
      const after = promised ? 'n2 had promised ballot 5' : 'n2 had voted in ballot 5 in slot 1'
      for (const slot of [1, 2])
        if (vote(run, 'n2', 4, slot, 'b', 'n3'))
          run.fail(`${after}, but then voted in ballot 4 in slot ${slot}`)
      if (reported(run, 'n2', 4, 'n3') !== null) run.fail(`${after}, but then promised ballot 4`)
    }
  })

  test('remembers promises and votes after a crash', {
    meta: {
      rung: 1,
      points: 2,
      section: LEADER,
      expected:
        "n2 votes for a and b in ballot 2, promises ballot 5 and crashes. After its restart, it still rejects ballot 4 and reports both votes. The same holds for a crash inside a handler, and for a leader's votes for its own proposals",
      why: 'a leader has counted these votes, and may already have replied to a client',
      hints: [
        'What is on the disk at the moment when the reply is sent?',
        'Write the promise and the votes, sync, and only then reply. Read them back in start(ctx).',
      ],
    },
  }, () => {
    const run = fresh()
    const votes: readonly Vote[] = [
      [1, 2, 'a'],
      [2, 2, 'b'],
    ]
    for (const [slot, ballot, command] of votes) vote(run, 'n2', ballot, slot, command)
    const voted = run.branch().crash('n2').restart('n2')
    if (vote(voted, 'n2', 1, 3, 'x'))
      voted.fail('n2 voted in ballot 2, crashed, and then voted in ballot 1', rules.keep)
    expectReport(voted, 'n2', 3, votes, ' after a crash')
    expectReport(run, 'n2', 5, votes)
    run.crash('n2').restart('n2')
    if (vote(run, 'n2', 4, 3, 'x'))
      run.fail(
        'n2 promised ballot 5, crashed, and then voted in ballot 4',
        rules.keep,
        undefined,
        run.lastDelivery({ to: 'n2', type: 'prepare' }),
      )
    expectReport(run, 'n2', 6, votes, ' after a crash')
    for (let after = 0; after < 6; after++) {
      const half = fresh()
        .request('n2', { type: 'accept', ballot: 2, slot: 1, command: 'a' }, 'n1')
        .crashDuring({ to: 'n2' }, after)
      if (!half.sent.some(({ body }) => body.type === 'accepted')) continue
      expectReport(half.restart('n2'), 'n2', 3, [[1, 2, 'a']], ' after a crash inside the handler')
    }
    const leader = submit(leading(fresh()), 'n1', 'a')
    accepted(leader, 'n1', 'n2', 1, 1).crash('n1').restart('n1')
    expectReport(
      leader,
      'n1',
      3,
      [[1, 1, 'a']],
      ' after it had replied to a client as the leader and crashed',
    )
  })

  test('applies the slots in order', {
    meta: {
      rung: 1,
      points: 2,
      happyPath: true,
      section: HOLE,
      expected:
        'n2 learns slots 2, 4 and 3 and applies nothing. When it learns slot 1, it applies all four in order, including "" in slot 2 and a no-op in slot 3. A duplicate for slot 1 changes nothing, and an accept for it still gets a reply',
      why: 'replicas that apply the same commands in different orders diverge',
      hints: [
        'Which slot is next, and do you know its command?',
        'Store the chosen command of every slot, and apply in a loop while the next one is known.',
        'Does your code confuse "" or null with a slot that is not chosen yet?',
      ],
    },
  }, () => {
    const run = fresh()
    const hear = (slot: number, command: string | null) =>
      tell(run, 'n2', 'n1', { type: 'chosen', slot, command })
    hear(2, '')
    hear(4, 'd')
    hear(3, null)
    expectApplied(run, 'n2', '')
    for (const client of ['a', '', 'd'])
      run.request('n3', { type: 'submit', command: client }, `client-${client}`)
    hear(1, 'a')
    expectApplied(run, 'n2', 'a, (empty), the no-op, d')
    hear(1, 'a')
    expectApplied(run, 'n2', 'a, (empty), the no-op, d')
    const replies = tell(run, 'n2', 'n1', { type: 'accept', ballot: 2, slot: 1, command: 'a' })
    if (!replies.some(({ type }) => type === 'accepted' || type === 'chosen'))
      run.fail('n2 did not reply to an accept for a slot that it knows to be chosen', {
        ...rules.reply,
        hint: 'A new leader may not know that the slot is chosen, so it still needs your reply.',
      })
  })
})

/** A server crashes while it waits for promises, and the operator repeats the ballot. */
function remembersItsOwnBallot(): void {
  const run = preparing(fresh(), 'n1', 7).drop({ type: 'prepare' }).crash('n1').restart('n1')
  if (vote(run, 'n1', 6, 1, 'a', 'n2'))
    run.fail('n1 began ballot 7, crashed, and then voted in ballot 6', rules.keep)
  settled(run.receive('n1', 'operator', { type: 'lead', ballot: 7 }), 'n1')
  if (run.world.wire.some(({ body }) => body.type === 'prepare'))
    run.fail('n1 sent prepare for ballot 7 both before and after its crash', rules.ignore)
}

/** The leader's own vote for a recovered command completes a majority, and then it crashes. */
function remembersARecoveredVote(): void {
  const run = leading(fresh({ properties: [] }), 'n1', 3, [[1, 2, 'a']])
  accepted(run, 'n1', 'n2', 3, 1).crash('n1').restart('n1')
  expectReport(run, 'n1', 4, [[1, 3, 'a']], ' after a crash')
}

/** A deposed leader keeps sending accept. */
function resendsDespiteAnOldLeader(): void {
  const run = preparing(fresh().pause('n2').pause('n3'), 'n1', 2).drop({ type: 'prepare' })
  for (let i = 0; i < 11; i++) vote(run.wait(10), 'n1', 1, 1, 'a', 'n2')
  if (!run.world.wire.some(({ body }) => body.type === 'prepare'))
    run.fail(
      'n1 did not resend its prepare for ballot 2 within 100 ms, during which accepts of ballot 1 arrived',
      rules.resend,
    )
}

describe('one scenario', () => {
  test('becomes leader once a majority has promised', {
    meta: {
      rung: 2,
      points: 2,
      happyPath: true,
      section: LEADER,
      expected:
        "n1, one of four or five servers, begins ballot 7. It proposes nothing after three copies of n2's promise and a promise for another ballot, but does once n3 promises ballot 7. If it crashes before that, it never leads this ballot",
      why: "the servers that haven't promised could form a majority for another leader",
      hints: [
        'How many different servers, including n1, have promised this ballot since n1 last started?',
        "Store promises under the server's name, and ignore those for other ballots.",
      ],
    },
  }, () => {
    for (const servers of [5, 4]) {
      const run = preparing(fresh({ servers }), 'n1', 7)
      for (const _ of [1, 2, 3]) promise(run, 'n1', 'n2', 7)
      promise(run, 'n1', 'n3', 6)
      submit(run, 'n1', 'early')
      if (proposals(run, 'n1', 7).size > 0)
        run.fail(`n1 sent accept with promises from only 2 of ${servers} servers`, rules.lead)
      const restarted = run.branch().crash('n1').restart('n1')
      for (const from of ['n2', 'n3', 'n4']) promise(restarted, 'n1', from, 7)
      if (proposals(submit(restarted, 'n1', 'b'), 'n1', 7).size > 0)
        restarted.fail('n1 crashed, and then resumed ballot 7 when late promises arrived', rules.ignore)
      promise(run, 'n1', 'n3', 7)
      slotOf(submit(run, 'n1', 'a'), 'n1', 7, 'a')
    }
  })

  test('needs one round trip for each command', {
    meta: {
      rung: 2,
      points: 2,
      happyPath: true,
      section: LEADER,
      reference: {
        messages: 51,
        syncs: 20,
        how: "the lead request, and a prepare and a promise for each of four followers. Each of the three commands then takes the client's request and reply, and an accept, an accepted and a chosen for each follower",
      },
      expected:
        'n1 leads five servers, and three clients submit commands. n1 proposes all three at once, without another prepare. Each client gets the slot of its own command, even if two are equal or one is empty, and all servers apply them in the same order',
      why: 'skipping the first phase is the whole point of Multi-Paxos',
      hints: [
        'Follow one command from submit to submit_ok. Which step is missing, comes too early or waits for an earlier slot? Each client gets its own slot, and "" is a command too.',
        'Propose each command in the slot after the last one, and store its client under that slot.',
        'Once a majority has voted, broadcast chosen. Every server then applies the command in its turn.',
      ],
    },
  }, () => {
    const run = preparing(fresh({ servers: 5 }), 'n1', 1).deliverAll()
    const before = run.sent.length
    const clients = { ann: 'x', bob: 'x', carl: '' }
    for (const [client, command] of Object.entries(clients)) submit(run, 'n1', command, client)
    if (proposals(run, 'n1', 1).size !== 3)
      run.fail(
        `n1 proposed ${proposals(run, 'n1', 1).size} of three commands before the first was chosen`,
        rules.submit,
      )
    run.deliverAll()
    for (const node of run.model.cluster.names) settled(run, node)
    run.deliverAll()
    Object.keys(clients).forEach((client, i) => {
      if (told(run, client) !== `slot ${i + 1}`)
        run.fail(`${client} got ${told(run, client) ?? 'no reply'} instead of slot ${i + 1}`, rules.answer)
    })
    for (const node of run.model.cluster.names) expectApplied(run, node, 'x, x, (empty)')
    if (run.sent.slice(before).some(({ body }) => body.type === 'prepare'))
      run.fail('n1 sent prepare again although it was already leading', rules.stopResending, {
        type: 'prepare',
      })
  })

  test('chooses a command once a majority has voted for it', {
    meta: {
      rung: 2,
      points: 2,
      section: LEADER,
      expected:
        "n1 leads four or five servers and proposes a and b. Nothing is chosen after three copies of n2's vote for a, n3's vote for b, and a vote from an earlier ballot. When n3 votes for a, only a is chosen",
      why: "votes from different slots or ballots don't add up",
      hints: [
        'Which servers have voted in this slot and this ballot?',
        "Keep a set of voters for each slot, starting with the leader's own vote.",
      ],
    },
  }, () => {
    for (const servers of [5, 4]) {
      const run = submit(submit(leading(fresh({ servers }), 'n1', 3), 'n1', 'a'), 'n1', 'b')
      const slot = slotOf(run, 'n1', 3, 'a')
      for (const _ of [1, 2, 3]) accepted(run, 'n1', 'n2', 3, slot)
      accepted(run, 'n1', 'n3', 3, slot + 1)
      accepted(run, 'n1', 'n4', 2, slot)
      if (applied(run, 'n1') !== '')
        run.fail(
          `n1 applied a with votes from 2 of ${servers} servers for slot ${slot} in ballot 3`,
          undefined,
          { node: 'n1', type: 'apply' },
        )
      accepted(run, 'n1', 'n3', 3, slot)
      expectApplied(run, 'n1', 'a')
      if (told(run, 'client-a') !== `slot ${slot}` || told(run, 'client-b') !== null)
        run.fail(
          `only a is chosen, but its client got ${told(run, 'client-a') ?? 'no reply'} and b's client got ${told(run, 'client-b') ?? 'no reply'}`,
          rules.answer,
        )
    }
  })

  test('chooses commands in a cluster of one', {
    meta: {
      rung: 2,
      points: 1,
      section: LEADER,
      expected: 'in a cluster of one, n1 is told to lead, applies the command a, and replies to its client',
      why: 'a single server is its own majority',
      hints: [
        'When do you check for a majority if no reply will ever arrive?',
        'Check after your own promise and after your own vote too.',
      ],
    },
  }, () => {
    const run = submit(preparing(fresh({ servers: 1 }), 'n1', 1), 'n1', 'a')
    if (told(run, 'client-a') !== 'slot 1')
      run.fail(`n1 is the only server, but its client got ${told(run, 'client-a') ?? 'no reply'}`)
  })

  test('re-proposes commands that may have been chosen', {
    meta: {
      rung: 2,
      points: 2,
      section: HOLE,
      expected:
        'n1 begins ballot 9. Slot 1 has its own vote for a from ballot 2, b from ballot 4 and c from ballot 3. Only n3 reports slot 2, with "", and only n1 has a vote in slot 3, for e. n1 proposes b, "" and e, puts a new command into slot 4, and ignores a late promise. It later reports all four votes with ballot 9',
      why: 'any of these commands may already be chosen, and a client may know it',
      hints: [
        'For each slot separately, which reported vote has the highest ballot?',
        "Your own votes count like anyone else's, and a slot with a vote leaves the leader no choice.",
        'Proposing an old command again is a new vote, so store it with your own ballot.',
      ],
    },
  }, () => {
    for (const order of [
      ['n2', 'n3'],
      ['n3', 'n2'],
    ]) {
      const run = fresh({ servers: 5, properties: [] })
      vote(run, 'n1', 2, 1, 'a', 'n2')
      vote(run, 'n1', 2, 3, 'e', 'n2')
      preparing(run, 'n1', 9)
      const votes: { readonly [node: string]: readonly Vote[] } = {
        n2: [[1, 4, 'b']],
        n3: [
          [2, 3, ''],
          [1, 3, 'c'],
        ],
      }
      for (const from of order) promise(run, 'n1', from, 9, votes[from])
      const found = proposals(run, 'n1', 9)
      for (const [slot, command] of [
        [1, 'b'],
        [2, ''],
        [3, 'e'],
      ] as const)
        if (found.get(slot) !== command)
          run.fail(
            `${words(command)} may be chosen in slot ${slot}, but n1 proposed ${found.has(slot) ? words(found.get(slot)) : 'nothing'}`,
            rules.adopt,
          )
      const slot = slotOf(submit(run, 'n1', 'z'), 'n1', 9, 'z')
      if (slot !== 4) run.fail(`n1 put a new command into slot ${slot} instead of slot 4`, rules.submit)
      promise(run, 'n1', 'n4', 9, [
        [1, 8, 'x'],
        [4, 8, 'y'],
      ])
      proposals(run, 'n1', 9)
      const own: readonly Vote[] = [
        [1, 9, 'b'],
        [2, 9, ''],
        [3, 9, 'e'],
        [4, 9, 'z'],
      ]
      expectReport(run, 'n1', 10, own, ' after leading ballot 9')
    }
    expecting(
      'n1 re-proposes a in ballot 3, and still reports its own vote for it after a crash',
      remembersARecoveredVote,
    )
  })

  test('fills gaps with no-ops', {
    meta: {
      rung: 2,
      points: 2,
      section: HOLE,
      expected:
        "n1 proposes four commands and crashes, and only b in slot 2 and d in slot 4 reach n2. n3 takes over with n2's promise. Without any new request, both apply a no-op, b, a no-op and d. The next command gets slot 5",
      why: 'as long as slot 1 is empty, nobody can ever apply slot 2',
      hints: [
        'Which slots below the last reported vote have no vote at all?',
        'Propose the command null in each of them as soon as you lead.',
      ],
    },
  }, () => {
    const run = leading(fresh())
    for (const command of ['a', 'b', 'c', 'd']) {
      submit(run, 'n1', command)
      if (command === 'b' || command === 'd') run.deliver({ from: 'n1', to: 'n2', type: 'accept', command })
      run.drop({ type: 'accept' }).drop({ type: 'accepted' })
    }
    run.crash('n1')
    preparing(run, 'n3', 2).wait(500)
    for (const node of ['n3', 'n2']) expectApplied(run, node, 'the no-op, b, the no-op, d')
    submit(run, 'n3', 'e').wait(500)
    if (told(run, 'client-e') !== 'slot 5')
      run.fail(`the client of e got ${told(run, 'client-e') ?? 'no reply'} instead of slot 5`, rules.submit)
  })

  test('retransmits lost messages', {
    meta: {
      rung: 2,
      points: 2,
      section: LEADER,
      expected:
        "n1's prepare messages are lost, and later its accept messages for two slots. Each time, it resends them within 100 ms to the servers that haven't replied, even while other replies and requests arrive. It stops once everything is chosen, but never gives up before that",
      why: 'a client is waiting, and no other server will propose its command',
      hints: [
        'What triggers a retransmission, and which messages does it cover?',
        "Call ctx.arm('retransmit', 80) and resend everything that is pending. If each message rearms the timer, it may never fire.",
      ],
    },
  }, () => {
    const run = preparing(fresh({ servers: 5 }), 'n1', 1).drop({ type: 'prepare' })
    /** Drops all messages of a type for 100 ms, calling `meanwhile` after 10 and 60 ms, and returns them. */
    const sentAgain = (type: string, meanwhile: (i: number) => void) => {
      const before = run.sent.length
      for (const [i, ms] of [10, 50].entries()) {
        run.wait(ms).drop({ type })
        meanwhile(i)
      }
      run.drop({ type }).wait(40)
      return run.sent.slice(before).filter((message) => message.from === 'n1' && message.body.type === type)
    }
    const others = ['n3', 'n4', 'n5']
    const prepares = sentAgain('prepare', () => promise(run, 'n1', 'n2', 1))
    for (const name of others)
      if (!prepares.some(({ to }) => to === name))
        run.fail(
          `n1 did not resend its lost prepare to ${name} within 100 ms, during which n2 promised`,
          rules.resend,
        )
    // The retransmissions must be lost too, or they would decide the slots one by one.
    run.wait(200).cut(['n1', 'n2'], others)
    submit(submit(run, 'n1', 'a'), 'n1', 'b').drop({ type: 'accept' })
    const slots = ['a', 'b'].map((command) => slotOf(run, 'n1', 1, command))
    const accepts = sentAgain('accept', (i) => submit(accepted(run, 'n1', 'n2', 1, slots[i]!), 'n1', `c${i}`))
    for (const name of others)
      for (const slot of slots)
        if (!accepts.some(({ to, body }) => to === name && body['slot'] === slot))
          run.fail(
            `n1 did not resend its lost accept for slot ${slot} to ${name} within 100 ms, during which votes and requests arrived`,
            rules.resend,
            { from: 'n1', type: 'accept' },
          )
    run.heal().wait(300)
    for (const client of ['client-a', 'client-b', 'client-c0', 'client-c1'])
      if (told(run, client) === null)
        run.fail(`${client} still has no reply 300 ms after the last lost message`)
    const before = run.sent.length
    if (
      run
        .wait(300)
        .sent.slice(before)
        .some(({ body }) => body.type === 'accept')
    )
      run.fail('n1 kept sending accept after every command was chosen', rules.stopResending)
    const outages = {
      prepare: preparing(fresh(), 'n1', 1),
      accept: submit(leading(fresh(), 'n1', 1), 'n1', 'a'),
    }
    for (const [type, outage] of Object.entries(outages)) {
      const sent = outage.cut(['n1'], ['n2', 'n3']).wait(12_000).sent.length
      const latest = outage.wait(100).sent.slice(sent)
      if (!latest.some(({ body }) => body.type === type))
        outage.fail(
          `n1 stopped resending ${type} every 100 ms during a partition of 12 seconds`,
          {
            ...rules.resend,
            hint: 'Resend at the same interval for as long as the outage lasts, without a backoff or a limit on the attempts.',
          },
          { from: 'n1', type },
        )
    }
    resendsDespiteAnOldLeader()
  })

  test('steps down for a higher ballot', {
    meta: {
      rung: 2,
      points: 2,
      section: LEADER,
      expected:
        'n1 leads ballot 1, and then promises ballot 5 or votes in it. From then on it proposes nothing and rejects clients. It ignores a lead for ballot 4, but leads again in ballot 6',
      why: "the leader of ballot 5 relies on n1's promise, which n1 would break by voting for its own proposal",
      hints: [
        "Does n1's promise also bind n1 as a leader?",
        'Become a follower whenever you promise a ballot higher than your own.',
      ],
    },
  }, () => {
    for (const type of ['prepare', 'accept']) {
      const run = submit(leading(fresh(), 'n1', 1), 'n1', 'a')
      const slot = slotOf(run, 'n1', 1, 'a')
      const did = type === 'prepare' ? 'n1 has promised ballot 5' : 'n1 has voted in ballot 5'
      if (type === 'prepare') expectPromise(run, 5)
      else if (!vote(run, 'n1', 5, slot + 1, null, 'n3'))
        run.fail('n1 did not vote in ballot 5 while it was leading ballot 1', rules.reply)
      submit(run, 'n1', 'b')
      if (told(run, 'client-b') !== 'error')
        run.fail(
          `${did}, but its next client got ${told(run, 'client-b') ?? 'no reply'} instead of an error`,
          rules.reject,
        )
      expect(run).toSend({ from: 'n1', to: 'client-b', type: 'error', code: 11 })
      accepted(run, 'n1', 'n2', 1, slot)
      if (proposals(run, 'n1', 1).size > 1)
        run.fail(`${did}, but then proposed b in ballot 1`, rules.stepDown)
      const later = run.branch().wait(200)
      if (proposals(later, 'n1', 5).size > 0)
        later.fail('n1 sent accept for ballot 5, which it does not lead', rules.stepDown)
      const before = run.sent.length
      settled(
        run.request('n1', { type: 'lead', ballot: 4 }, 'operator').deliver({ to: 'n1', type: 'lead' }),
        'n1',
      )
      if (run.sent.slice(before).some(({ body }) => body.type === 'prepare'))
        run.fail(`${did}, but then began ballot 4`, rules.ignore)
      leading(run, 'n1', 6)
      slotOf(submit(run, 'n1', 'c'), 'n1', 6, 'c')
    }
    expecting(
      'n1 begins ballot 7 and crashes. Afterward it neither votes in a lower ballot nor begins ballot 7 again',
      remembersItsOwnBallot,
    )
  })

  test('replies to a client only for its own command', {
    meta: {
      rung: 2,
      points: 2,
      section: HOLE,
      expected:
        "n1 proposes ann's command in slot 1. Bob submits the same text to n3, which leads a later ballot and gets it chosen in slot 1. Whether n1 learns this from chosen or by leading again, it does not reply to ann with slot 1. A client that submits twice gets two slots",
      why: 'two requests need two log entries, and ann would believe that hers had been executed',
      hints: [
        'Whose request is in slot 1 now?',
        "Forget your waiting clients when you stop leading, and forget a slot's client when another server reports it as chosen.",
      ],
    },
  }, () => {
    for (const way of ['chosen', 'chosen after a promise', 'leads again']) {
      const run = submit(leading(fresh(), 'n1', 1), 'n1', 'x', 'ann').drop({ type: 'accept' })
      submit(leading(run, 'n3', 2), 'n3', 'x', 'bob')
      run.drop({ to: 'n1' }).deliverAll({ to: 'n1' })
      if (told(run, 'bob') !== 'slot 1')
        run.fail(`n3 leads and n2 has voted, but bob got ${told(run, 'bob') ?? 'no reply'}`, rules.answer)
      if (way === 'chosen after a promise') reported(run, 'n1', 2, 'n3')
      if (way === 'leads again') {
        run.drop({ to: 'n1' })
        preparing(run, 'n1', 3).wait(500)
      } else tell(run, 'n1', 'n3', { type: 'chosen', slot: 1, command: 'x' })
      expectApplied(run, 'n1', 'x')
      if (told(run, 'ann') === 'slot 1')
        run.fail('n1 replied to ann with slot 1, which holds the request of bob with the same text')
    }
    const twice = submit(submit(leading(fresh(), 'n1', 1), 'n1', 'x', 'ann'), 'n1', 'x', 'ann').wait(200)
    const replies = twice.sent.filter(({ to, body }) => to === 'ann' && body.type === 'submit_ok')
    if (new Set(replies.map(({ body }) => body['index'])).size < 2)
      twice.fail(
        'ann submitted x twice, but n1 did not reply with a slot for each request',
        {
          ...rules.answer,
          hint: 'A client can have several requests in progress, even with the same text. Store from and op under the slot, not under the client or the command.',
        },
        { type: 'submit_ok' },
        twice.lastDelivery({ type: 'submit' }),
      )
  })
})

function expectPromise(run: ScriptedRun, ballot: number): void {
  if (reported(run, 'n1', ballot, 'n3') === null)
    run.fail(`n1 did not promise ballot ${ballot} while it was leading a lower one`, rules.reply)
}

const FAULTS_END_MS = 2000

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 4,
      section: HOLE,
      expected:
        'a server follows every rule as a follower and as a leader, through any number of leader changes and crashes',
      why: 'all servers apply the same log only if each of them follows these rules',
      hints: [
        'Read the trace from the end. In it, accept 7 2="a" proposes "a" for slot 2 in ballot 7, and 2="a"@7 reports that vote.',
      ],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    expectRulesAtScale()
  })

  test('keeps the logs consistent in random runs', {
    meta: {
      rung: 3,
      points: 2,
      section: HOLE,
      expected:
        'in random runs, the leadership of three or five servers changes repeatedly while clients submit commands, with message loss, duplicates, crashes and partitions. No two servers apply different commands in one slot, and once the faults end, clients get replies within 2 seconds',
      why: 'every new leader inherits a different mixture of old votes',
      hints: [
        'Read the trace from the end. Which votes did the last leader inherit, and what did it propose?',
      ],
      hintFor: {
        OneLog:
          'Which servers voted for the first of the two commands? At least one of them sent a promise to the later leader.',
        Answered:
          'The last leader is stuck. Is there a slot that it has neither proposed nor applied, or a message that it no longer resends?',
      },
    },
  }, () => {
    const leaderAt = (n: number, i: number) => `n${1 + ((n + i * (1 + (n % 2))) % 3)}`
    expect(
      simulated(
        (n) =>
          cluster({ servers: n % 2 === 0 ? 3 : 5, properties: ['OneLog', 'Answered'], delayMs: [1, 30] }),
        {
          runs: 20,
          run: (n) => ({
            untilMs: FAULTS_END_MS + 3000,
            maxSteps: 20_000,
            faults: {
              untilMs: FAULTS_END_MS,
              sparesClients: true,
              loss: 0.15,
              duplicate: 0.1,
              crashes: n % 3,
              downMs: 200,
              partitions: n % 2,
              partitionMs: 400,
            },
            requests: [
              ...[0, 1, 2, 3, 4, 5].flatMap((i) => [
                {
                  atMs: 1 + 300 * i,
                  client: `operator${i}`,
                  to: leaderAt(n, i),
                  body: { type: 'lead', ballot: i + 1 },
                },
                ...[0, 1, 2].map((j) => ({
                  atMs: 70 + 300 * i + 60 * j,
                  client: `client${i}${j}`,
                  to: leaderAt(n, i - (j === 2 ? 1 : 0) + (j === 2 && i === 0 ? 1 : 0)),
                  body: { type: 'submit', command: `x${i}${j}` },
                })),
              ]),
              {
                atMs: FAULTS_END_MS + 400,
                client: 'operator',
                to: leaderAt(n, 7),
                body: { type: 'lead', ballot: 9 },
              },
              ...[0, 1].map((i) => ({
                atMs: FAULTS_END_MS + 900,
                client: `${LATE}${i}`,
                to: leaderAt(n, 7),
                body: { type: 'submit', command: `last${i}` },
              })),
            ],
          }),
          faults: ['loss', 'duplication', 'crashes', 'lost writes', 'partitions'],
          sometimes: { type: 'apply', index: 5 },
        },
      ),
    ).toHold()
    expect(
      simulated((n) => cluster({ servers: n % 3 === 2 ? 5 : 3, delayMs: [1, 30] }), {
        runs: 12,
        strategy: 'rounds',
        run: (n) => ({
          untilMs: 3200,
          faults: { untilMs: 3000, sparesClients: true, loss: 0.05, crashes: 3, partitions: 10, pauses: 10 },
          requests: [0, 1, 2, 3, 4, 5].flatMap((i) => [
            {
              atMs: 1 + 3 * i,
              client: `operator${i}`,
              to: leaderAt(n, i),
              body: { type: 'lead', ballot: i + 1 },
            },
            ...[1, 2].map((j) => ({
              atMs: 1 + 3 * i + j,
              client: `client${i}${j}`,
              to: leaderAt(n, i),
              body: { type: 'submit', command: `x${i}${j}` },
            })),
          ]),
        }),
        faults: ['loss', 'crashes', 'partitions', 'pauses'],
        sometimes: { type: 'apply' },
      }),
    ).toHold()
  })
})

describe('every schedule', () => {
  test('keeps the logs consistent in every schedule', {
    meta: {
      rung: 4,
      points: 3,
      section: HOLE,
      expected:
        "n1's proposal of a in ballot 1 and n3's prepare for ballot 2 are both on their way to n2. In every order of the messages, all servers apply the same commands in the same slots, even if n1 begins ballot 3, or if n2 has voted in slot 2 and crashes at any point",
      why: 'a few steps in the wrong order are enough, and random runs rarely find them',
      hints: [
        'Which command was applied first in this slot, and which servers had voted for it?',
        'Which of those servers promised the later ballot, and what did it report?',
      ],
      hintFor: {
        crash:
          'Which command was applied first in this slot, and which servers had voted for it? Had they synced every promise and vote before sending it?',
      },
    },
  }, () => {
    const search = (run: ScriptedRun) => preparing(run.drop({ to: 'n3' }), 'n3', 2).drop({ from: 'n3', to: 'n1' })
    const one = search(submit(leading(fresh()), 'n1', 'a'))
    one.request('n1', { type: 'lead', ballot: 3 }, 'operator')
    expect(explored(one, { budgets: { timeouts: 0 }, maxWorlds: 400_000 })).toHold()
    const two = submit(submit(leading(fresh()), 'n1', 'a'), 'n1', 'b')
    two.deliver({ from: 'n1', to: 'n2', type: 'accept', command: 'b' }).drop({ type: 'accepted' })
    const crash = { crashes: 1, mayCrash: ['n2'], timeouts: 0 }
    expect(explored(search(two), { budgets: crash, maxWorlds: 400_000 })).toHold()
  })
})
