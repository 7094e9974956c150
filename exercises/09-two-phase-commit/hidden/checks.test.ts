/** The hidden checks of two-phase commit, ordered by level. */
import {
  byHand,
  conforming,
  type DriverResult,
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
import { begun, called, cluster, hasDecided, hasVoted, protocol, SAFETY } from './cluster.ts'
import { coordinatorRules, participantRules, RECOVERY } from './rules.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import { askingParticipant, coordinator, participant } from './specification.ts'

scenariosOn(() => [protocol()])

/** IDs that don't survive being split or trimmed at a separator. */
const SEPARATED_IDS = [...':/ ,|.-_#'].map((mark) => `${mark}t${mark}${mark}`)

const PREPARE = { type: 'prepare', tx: 't1' }
const YES = 0
const NO = 1
const FORGOTTEN =
  "Did tm still have its commit record when rm1 asked, and did rm1 wait for the answer? tm may delete that record only after every participant's ack."
const NO_VOTER = {
  says: 'A participant that votes no must output `decide` too, although `tm` need not send it the `decision`.',
  hint: 'After a no, abort is the only possible decision, so output it together with the vote.',
}

/** Explains a violation of termination by a participant that voted no, and so had nothing to wait for. */
function withSilentNoVoter(result: DriverResult): DriverResult {
  const broken = result.verdicts.find(({ kind }) => kind === 'broken')
  if (broken?.kind !== 'broken' || broken.property !== 'AC5') return result
  const run = byHand(result.model)
  for (const choice of broken.trace) run.tryTo(choice)
  const isOpen = ({ node, body }: ScriptedRun['outputs'][number]) =>
    body.type === 'vote' && !hasDecided(run, node, String(body['tx']))
  const vote = run.outputs.filter(isOpen).find(({ node }) => broken.why.includes(node))
  if (vote?.body['yes'] !== false) return result
  return run.fail(`${vote.node} voted no on ${String(vote.body['tx'])}, but never output decide`, NO_VOTER, {
    ...vote.body,
    node: vote.node,
  })
}

/** Every node announces this decision on the transaction. */
function expectAll(run: ScriptedRun, decision: string, tx = 't1', nodes = run.model.cluster.names) {
  for (const node of nodes) expect(run).toAnnounce({ node, type: 'decide', tx, decision })
}

/** Whether the node decides t1 in time although something happens every `everyMs`. The run itself goes on for a second. */
function decidesMeanwhile(
  run: ScriptedRun,
  node: string,
  withinMs: number,
  everyMs: number,
  happens: (run: ScriptedRun, n: number) => ScriptedRun,
): boolean {
  let now = run
  for (let n = 1; n * everyMs <= withinMs && !hasDecided(now, node); n++) {
    if (now === run && n * everyMs > 1000) now = run.branch()
    happens(now, n).wait(everyMs)
  }
  return hasDecided(now, node)
}

/** rm1 is in doubt when both it and tm restart, so each has to recover the ID from its disk. */
function restartedInDoubt(tx: string): ScriptedRun {
  const decision = { to: 'rm1', type: 'decision' }
  const run = begun({ tx }).deliverAll(decision).drop(decision)
  for (const node of ['rm1', 'tm']) run.crash(node).restart(node)
  for (let ms = 0; ms < 20_000 && !hasDecided(run, 'rm1', tx); ms += 500) run.wait(500)
  return run
}

function expectExactIds(): void {
  // If even a plain ID isn't recovered, the mistake is not about IDs, and other checks explain it.
  if (!hasDecided(restartedInDoubt('t1'), 'rm1')) return
  for (const tx of SEPARATED_IDS)
    withHint(participantRules.name.hint, () => expectAll(restartedInDoubt(tx), 'commit', tx, ['rm1']))
}

/** rm1 is in doubt about `count` transactions when either it or tm restarts, and has to decide them all. */
function expectBacklogRecovered(count: number): void {
  const ids = Array.from({ length: count }, (_, i) => `t${i + 1}`)
  const decision = { to: 'rm1', type: 'decision' }
  const backlog = byHand(cluster({ properties: [] }))
  for (const tx of ids) backlog.request('tm', { type: 'begin', tx }).deliverAll(decision).drop(decision)
  for (const node of ['rm1', 'tm']) {
    const run = backlog.branch().crash(node).restart(node)
    const later = run.branch()
    const inDoubt = () => ids.find((tx) => !hasDecided(later, 'rm1', tx))
    for (let ms = 0; ms < 20_000 && inDoubt() !== undefined; ms += 500) later.wait(500)
    // Waiting again in one step keeps the idle time out of the trace.
    if (inDoubt() !== undefined)
      run.wait(20_000).fail(
        `rm1 has not decided ${inDoubt()} 20 seconds after ${node} restarted`,
        {
          ...RECOVERY,
          hint: 'A crash cancels all timers. In start, resume the retries for every unfinished transaction on the disk, however many there are.',
        },
        run.trace.findLastIndex(({ kind }) => kind === 'restart') + 1,
      )
  }
}

describe('one message', () => {
  test('sends prepare to every participant', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'The prepare phase and the commit phase',
      expected: 'when the client begins t1, tm sends prepare for t1 to rm1, rm2 and rm3',
      why: 'a transaction can commit only if every participant agrees',
      hints: [
        'Who takes part in the transaction?',
        "The coordinator's ctx.peers lists all participants, and ctx.broadcast sends to each of them.",
      ],
    },
  }, () => {
    const run = begun({ participants: 3 }).deliver({ to: 'tm', type: 'begin' })
    for (const to of ['rm1', 'rm2', 'rm3']) expect(run).toSend({ from: 'tm', to, ...PREPARE })
  })

  test('votes yes if configured to', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'The prepare phase and the commit phase',
      expected:
        'rm1 is configured to vote yes. When it receives prepare for t1, it outputs its vote and sends it to tm',
      why: 'tm counts only the votes that it receives, and the checks see only the votes that you output',
      hints: [
        'A vote leaves a participant in two ways. Which ones?',
        'You need both ctx.output({ type: "vote", tx, yes }) and a message with the same fields to message.from.',
      ],
    },
  }, () => {
    const run = byHand(cluster()).receive('rm1', 'tm', PREPARE)
    expect(run).toAnnounce({ node: 'rm1', type: 'vote', tx: 't1', yes: true })
    expect(run).toSend({ from: 'rm1', to: 'tm', type: 'vote', tx: 't1', yes: true })
  })

  test('votes no if configured to', {
    meta: {
      rung: 1,
      points: 1,
      section: 'The prepare phase and the commit phase',
      expected:
        'rm1 is configured to vote no. When it receives prepare for t1, it outputs its vote and sends it to tm',
      why: "a participant that can't commit has to say so, or the others wait for a timeout",
      hints: [
        'Where does the vote come from, and is a no output and sent like a yes?',
        'ctx.config.votes is "yes", "no" or "any"; for "any" the vote is ctx.pick([true, false]).',
      ],
    },
  }, () => {
    const run = byHand(cluster({ votes: 'no' })).receive('rm1', 'tm', PREPARE)
    expect(run).toAnnounce({ node: 'rm1', type: 'vote', tx: 't1', yes: false })
    expect(run).toSend({ from: 'rm1', to: 'tm', type: 'vote', tx: 't1', yes: false })
  })

  test('votes as ctx.pick chooses', {
    meta: {
      rung: 1,
      points: 1,
      section: 'The prepare phase and the commit phase',
      expected: 'with votes set to "any", rm1 votes whatever ctx.pick([true, false]) returns',
      why: 'the checks use this choice to explore both commits and aborts',
      hints: ['Do you call ctx.pick once, and use its result in both the output and the message?'],
    },
  }, () => {
    for (const [pick, yes] of [true, false].entries()) {
      const run = byHand(cluster({ votes: 'any' })).request('rm1', PREPARE, 'tm')
      run.deliver({ to: 'rm1', ...PREPARE }, pick)
      expect(run).toAnnounce({ node: 'rm1', type: 'vote', tx: 't1', yes })
    }
  })

  test('presumes abort for an unknown transaction', {
    meta: {
      rung: 1,
      points: 1,
      expected: 'if tm has no record of a transaction, it answers an inquire about it with abort',
      why: 'tm may have crashed before deciding. Commit would be a guess, and silence would leave the participant in doubt forever',
      hints: [
        'The disk has no record of exactly this tx. What can tm conclude?',
        "It never logged a commit, so it can't have told anyone to commit. Which answer is safe?",
      ],
    },
  }, () => {
    const run = byHand(cluster({ properties: SAFETY }))
      .receive('tm', 'rm1', { type: 'inquire', tx: 't9' })
      .wait(3000)
    expect(run).toSend({ from: 'tm', to: 'rm1', type: 'decision', tx: 't9', decision: 'abort' })
    const other = begun({ tx: 't10' })
      .deliverAll()
      .receive('tm', 'rm1', { type: 'inquire', tx: 't1' })
      .wait(3000)
    expect(other).toSend({ from: 'tm', to: 'rm1', type: 'decision', tx: 't1', decision: 'abort' })
  })
})

/** rm1 votes no, and would pick yes for the duplicate prepare that arrives after `meanwhile`. */
function expectNoToStand(meanwhile: (run: ScriptedRun) => ScriptedRun): void {
  const run = byHand(cluster({ votes: 'any' }))
  run.request('rm1', PREPARE, 'tm').deliver(PREPARE, NO)
  meanwhile(run).request('rm1', PREPARE, 'tm').deliver(PREPARE, YES)
  if (run.sent.some(({ body }) => body.type === 'vote' && body['yes'] === true))
    run.fail(
      'rm1 voted no on t1, but answered a duplicate prepare with a yes vote',
      participantRules.sameVote,
      { type: 'vote', yes: true },
    )
}

/** The answer to the first inquiry is lost too. */
function answersEveryInquiry(): void {
  const run = begun().deliverAll({ to: 'rm1', type: 'decision' }).pause('rm1')
  for (const n of [1, 2]) {
    run.drop({ to: 'rm1' }).receive('tm', 'rm1', { type: 'inquire', tx: 't1' }).wait(3000)
    if (
      !run.world.wire.some(({ from, to, body }) => from === 'tm' && to === 'rm1' && body.type === 'decision')
    )
      run.fail(`tm did not answer inquiry ${n} of rm1 about t1 within 3 seconds`, coordinatorRules.inquire)
  }
}

/** rm1 restarts in doubt, and its messages of the next three seconds are lost. */
function keepsRetryingAfterARestart(): void {
  const run = begun().deliverAll({ to: 'rm1', type: 'decision' }).cut(['rm1'], ['tm', 'rm2'])
  const step = run.crash('rm1').restart('rm1').trace.length
  run.wait(3000).drop({ from: 'rm1' }).drop({ to: 'rm1' }).heal().wait(20_000)
  if (!hasDecided(run, 'rm1'))
    run.fail(
      'rm1 restarted in doubt during a partition, and has not decided 20 seconds after it healed',
      {
        ...RECOVERY,
        hint: 'A crash cancels all timers. In start, resume the retries for every unfinished transaction on the disk, however many there are.',
      },
      step,
    )
}

describe('one scenario', () => {
  test('commits when all vote yes', {
    meta: {
      rung: 2,
      points: 1,
      happyPath: true,
      section: 'The prepare phase and the commit phase',
      reference: {
        messages: 11,
        syncs: 7,
        how: "a prepare, a vote and a decision for each of three participants, plus the client's request and reply; each participant syncs its vote and the decision, and tm syncs the decision",
      },
      expected:
        'when every participant votes yes, all nodes output commit and the client gets begin_ok with commit, even if each message takes 30 ms or the tx is "" or "constructor"',
      why: 'nothing failed and everyone voted yes, so there is no reason to abort',
      hints: [
        'Follow the transaction through the trace. Which step is missing, or happens too early? The votes can take 60 ms, the client needs a reply, and a tx can be "" or "constructor".',
        'After the last vote, tm syncs the decision, outputs it, sends it to the participants and replies to the client. Each participant outputs it too.',
        'A round trip can take 60 ms, so the timeout has to be longer.',
        'The empty string is falsy, so compare with undefined instead.',
      ],
    },
  }, () => {
    expectAll(begun({ delayMs: [30, 30] }).wait(3000), 'commit')
    for (const tx of ['', 'constructor']) expectAll(begun({ tx }).wait(3000), 'commit', tx)
    const run = begun({ participants: 3 }).wait(3000)
    expectAll(run, 'commit')
    expect(run).toSend({ from: 'tm', to: 'client', type: 'begin_ok', tx: 't1', decision: 'commit' })
  })

  test('aborts when one votes no', {
    meta: {
      rung: 2,
      points: 1,
      section: 'The prepare phase and the commit phase',
      expected:
        'rm2 votes no while rm1 and rm3 vote yes. tm aborts as soon as the no arrives, all four nodes output abort, and the client gets abort',
      why: 'a commit needs every vote, so one no rules it out',
      hints: [
        'What does tm do when the first no arrives, and who has to hear about it?',
        "One no is enough. Two-phase commit doesn't count majorities.",
      ],
    },
  }, () => {
    const run = begun({ participants: 3, votes: { rm2: 'no' } }).deliver({ to: 'tm', type: 'begin' })
    run.deliver({ to: 'rm2', ...PREPARE }).deliver({ from: 'rm2', to: 'tm', type: 'vote' })
    expect(run).toAnnounce({ node: 'tm', type: 'decide', tx: 't1', decision: 'abort' })
    run.wait(5000)
    expectAll(run, 'abort')
    expect(run).toSend({ from: 'tm', to: 'client', type: 'begin_ok', tx: 't1', decision: 'abort' })
  })

  test('aborts when a vote times out', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        "one participant is unreachable. tm aborts and replies to the client within 5 s, even while other transactions begin, and the participant doesn't commit when it returns",
      why: 'tm may give up at any time before it decides, and a late yes changes nothing',
      hints: [
        'Exactly whose votes does tm wait for, and for how long? A timeout means abort, and a late yes must not change that.',
        'Arm a timer when you send prepare, and abort if it fires before all votes have arrived.',
        'A vote that arrives after the decision must not change it.',
        'Arming a timer again restarts it, unless its argument differs. Pass the tx: ctx.arm("votes", ms, tx).',
      ],
    },
  }, () => {
    const run = begun({ participants: 3 }).cut(['tm', 'rm1', 'rm2'], ['rm3']).wait(5000)
    expectAll(run, 'abort', 't1', ['tm', 'rm1', 'rm2'])
    expect(run).toSend({ from: 'tm', to: 'client', type: 'begin_ok', tx: 't1', decision: 'abort' })
    run.heal().wait(10_000)
    if (hasVoted(run, 'rm3')) expectAll(run, 'abort')
    // Four yes votes of five: the properties say that nobody may commit.
    begun({ participants: 5 }).cut(['tm', 'rm1', 'rm2', 'rm3', 'rm4'], ['rm5']).deliverAll()
    // The vote of rm10 is not that of rm1.
    begun({ participants: 10 }).cut(['tm'], ['rm1']).deliverAll()
    const busy = begun().cut(['tm'], ['rm1', 'rm2'])
    const begin = (run: ScriptedRun, n: number) => run.request('tm', { type: 'begin', tx: `t${n + 1}` }, 'other')
    if (!decidesMeanwhile(busy, 'tm', 5000, 250, begin))
      busy.fail(
        'tm did not decide t1 within 5 seconds while other transactions kept beginning. The trace shows the first second',
        coordinatorRules.finish,
      )
  })

  test('handles concurrent transactions independently', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        't1 and t2 run concurrently, and rm1 votes no only on t2. Everyone commits t1 and aborts t2, and each begin gets its own reply, even if one client sent both',
      why: 'votes and decisions belong to one transaction, so a yes on t1 says nothing about t2',
      hints: [
        'Do your state and timers have room for two transactions?',
        'Use a Map with one entry per tx, and pass the tx to your timers.',
        "Store the from and op of each begin in its transaction's entry.",
      ],
    },
  }, () => {
    // tm stops waiting for the votes on t1 when t10 has just begun.
    const alone = () => begun().cut(['tm'], ['rm1', 'rm2'])
    const end = alone()
      .wait(5000)
      .moments.find(({ outputs }) =>
        outputs.some(({ node, body }) => node === 'tm' && body.type === 'decide'),
      )
    if (end !== undefined) {
      const later = alone().wait(end.timeUs / 1000 - 20)
      later.request('tm', { type: 'begin', tx: 't10' }, 'other').wait(30)
      expectAll(later.heal().wait(5000), 'commit', 't10')
    }
    for (const other of ['other', 'client']) {
      const run = begun({ votes: 'any' }).request('tm', { type: 'begin', tx: 't2' }, other)
      run.deliver({ to: 'tm', type: 'begin', tx: 't1' }).deliver({ to: 'tm', type: 'begin', tx: 't2' })
      run.deliver({ to: 'rm1', ...PREPARE }, YES).deliver({ to: 'rm2', ...PREPARE, tx: 't2' }, YES)
      run.deliver({ to: 'tm', type: 'vote', tx: 't1' }).deliver({ to: 'tm', type: 'vote', tx: 't2' })
      run.deliver({ to: 'rm2', ...PREPARE }, YES).deliver({ to: 'rm1', ...PREPARE, tx: 't2' }, NO)
      run.deliverAll().wait(10_000)
      for (const tx of ['t1', 't2']) expectAll(run, called(run, tx), tx)
      for (const [client, n, tx] of [
        ['client', 1, 't1'],
        [other, other === 'client' ? 2 : 1, 't2'],
      ] as const) {
        const answer = run.moments
          .flatMap(({ sent }) => sent)
          .find(({ to, op }) => to === client && op?.n === n)
        if (answer?.body['tx'] !== tx)
          run.fail(
            `${client} began ${tx}, but got ${answer ? `a reply about ${answer.body['tx']}` : 'no reply'}`,
            coordinatorRules.finish,
            { type: 'begin_ok' },
            run.lastDelivery({ type: 'begin', tx }),
          )
      }
    }
  })

  test('tolerates duplicate messages', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        'every message arrives twice. Each participant repeats its vote, even after voting on another transaction, and everyone commits',
      why: 'networks duplicate messages, so every handler has to be idempotent',
      hints: [
        'What happens when a prepare or a vote arrives a second time?',
        'A participant that has voted must not choose again, and tm must count each participant once.',
      ],
    },
  }, () => {
    const run = begun({ votes: 'any' }).deliver({ to: 'tm', type: 'begin' })
    run.duplicate({ to: 'rm1', ...PREPARE }).duplicate({ to: 'rm2', ...PREPARE })
    run.deliver({ to: 'rm1', ...PREPARE }, YES).deliver({ to: 'rm1', ...PREPARE }, NO)
    run.duplicate({ from: 'rm1', to: 'tm', type: 'vote' })
    run.deliver({ from: 'rm1', type: 'vote' }).deliver({ from: 'rm1', type: 'vote' })
    run.deliver({ to: 'rm2', ...PREPARE }, YES).deliver({ to: 'rm2', ...PREPARE }, NO)
    run.deliver({ from: 'rm2', type: 'vote' }).duplicateAll().wait(10_000)
    expectAll(run, 'commit')
    const other = byHand(cluster({ votes: 'any', properties: SAFETY }))
    for (const [tx, pick] of [
      ['t1', YES],
      ['t2', YES],
      ['t1', NO],
    ] as const)
      other.request('rm1', { ...PREPARE, tx }, 'tm').deliver({ to: 'rm1', ...PREPARE, tx }, pick)
    expecting('rm1 votes no on t1 and receives abort. A duplicate prepare gets no yes', () =>
      expectNoToStand((one) => one.receive('rm1', 'tm', { type: 'decision', tx: 't1', decision: 'abort' })),
    )
  })

  test('a vote survives a crash', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Durable votes and decisions',
      expected:
        'rm1 votes yes on t1, crashes and restarts. It still has its vote, and commits with the others',
      why: 'tm relies on a vote as soon as it is sent, so a participant that forgets it can break its promise',
      hints: [
        'What is left of rm1 after the crash? It has to sync its yes, read it back in start, and stay in doubt.',
        'Its memory and unsynced writes are gone. What must be on the disk before the vote is sent?',
        'Gray 1978 and Bernstein, Hadzilacos & Goodman, 7.4: the prepared record is forced before the yes vote is sent. start(ctx) reads it back.',
      ],
    },
  }, () => {
    const run = begun({ votes: 'any' })
      .deliver({ to: 'tm', type: 'begin' })
      .duplicate({ to: 'rm1', ...PREPARE })
    run
      .deliver({ to: 'rm1', ...PREPARE }, YES)
      .crash('rm1')
      .restart('rm1')
    run.deliver({ to: 'rm1', ...PREPARE }, NO).deliver({ to: 'rm2', ...PREPARE }, YES)
    run.deliverAll().wait(10_000)
    expectAll(run, called(run))
    expecting('rm1 votes no on t1, crashes and restarts. A duplicate prepare gets no yes', () =>
      expectNoToStand((one) => one.crash('rm1').restart('rm1')),
    )
  })

  test('blocks while in doubt', {
    meta: {
      rung: 2,
      points: 1,
      section: 'In-doubt transactions and blocking',
      expected:
        'rm1 and rm2 have voted yes, and tm is down. Neither decides on its own, and both reach the same decision once tm is back',
      why: 'tm may have decided either way before it crashed, so a guess can be wrong',
      hints: [
        'rm1 has voted yes. Which decision can it rule out on its own, and how does it learn the real one?',
        'It can rule out neither. A timer may send inquire, but rm1 decides only when it gets an answer.',
      ],
    },
  }, () => {
    const run = begun()
      .deliver({ to: 'tm', type: 'begin' })
      .deliver({ to: 'rm1', ...PREPARE })
      .deliver({ to: 'rm2', ...PREPARE })
    run.crash('tm').wait(3000)
    for (const node of ['rm1', 'rm2']) expect(run).not.toAnnounce({ node, type: 'decide', tx: 't1' })
    run.restart('tm').wait(20_000)
    const decided = run.outputs.find((o) => o.node === 'rm1' && o.body.type === 'decide')?.body['decision']
    expectAll(run, String(decided ?? 'abort'), 't1', ['rm1', 'rm2'])
  })

  test('recovers from a lost decision', {
    meta: {
      rung: 2,
      points: 1,
      section: 'In-doubt transactions and blocking',
      expected:
        'the decision for rm1 is lost, but rm1 still decides within 20 s, even after a one-minute partition, or while it prepares other transactions',
      why: 'a participant in doubt holds its locks, so one lost message must not block it forever',
      hints: [
        'Which node retries when the decision is lost, and does it keep retrying?',
        'Either rm1 sends inquire until it gets an answer, or tm resends the decision until it gets an ack.',
        "How long is your retry interval after a minute? Does another transaction restart this one's timer?",
      ],
      hintFor: { AC1: FORGOTTEN, AC2: FORGOTTEN, Truth: FORGOTTEN },
    },
  }, () => {
    const lost = () =>
      begun().deliverAll({ to: 'rm1', type: 'decision' }).drop({ to: 'rm1', type: 'decision' })
    expectAll(lost().wait(20_000), 'commit')
    // The partition heals at several moments, so that one of them falls early in a long gap between retries.
    const long = lost().cut(['tm', 'rm2'], ['rm1']).wait(32_000)
    for (let seconds = 36; seconds <= 64; seconds += 4) {
      const healed = long.wait(4000).drop({ from: 'rm1' }).drop({ to: 'rm1' }).branch().heal()
      for (let ms = 0; ms < 20_000 && !hasDecided(healed, 'rm1'); ms += 500) healed.wait(500)
      if (!hasDecided(healed, 'rm1'))
        healed.fail(
          `rm1 voted yes, but has not decided 20 seconds after a partition of ${seconds} seconds healed`,
          RECOVERY,
        )
    }
    const busy = lost()
    const prepare = (run: ScriptedRun, n: number) =>
      run.receive('rm1', 'tm', { type: 'prepare', tx: `other ${n}` })
    if (!decidesMeanwhile(busy, 'rm1', 20_000, 150, prepare))
      busy.fail(
        'rm1 did not decide t1 within 20 seconds while it kept preparing other transactions. The trace shows the first second',
      )
    // The single transaction comes first, so that only a bug that needs a backlog gets its long trace.
    for (const count of [1, 25])
      expecting('rm1 misses its decisions, and either it or tm restarts. It decides every transaction within 20 s', () =>
        expectBacklogRecovered(count),
      )
    expecting(
      'tm answers every inquiry about t1 within 3 seconds, even if it has answered one before',
      answersEveryInquiry,
    )
    expecting(
      'rm1 restarts in doubt during a partition, and decides within 20 s after it heals',
      keepsRetryingAfterARestart,
    )
  })

  test('a decision survives a coordinator crash', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Durable votes and decisions',
      expected: 'tm outputs commit, its messages are lost, and it crashes and restarts. Everyone commits',
      why: 'once anyone may have seen a decision, it must never change',
      hints: [
        'tm has restarted with an empty memory. Where does it find the decision for t1?',
        'Write and sync the decision before you output or send it. Bernstein, Hadzilacos & Goodman, 7.4, call this record the commit point.',
      ],
    },
  }, () => {
    const run = begun().deliverAll({ from: 'tm', type: 'decision' })
    expect(run).toAnnounce({ node: 'tm', type: 'decide', tx: 't1', decision: 'commit' })
    run.drop({ from: 'tm', type: 'decision' }).crash('tm').restart('tm').wait(20_000)
    expectAll(run, 'commit')
  })

  test('keeps collecting votes after an early inquiry', {
    meta: {
      rung: 2,
      points: 1,
      section: 'In-doubt transactions and blocking',
      expected:
        'rm1 votes yes and sends inquire before rm2 has voted. tm keeps waiting, and everyone commits',
      why: 'an inquiry is no reason to abort, because the missing vote may be on its way',
      hints: [
        'Can tm tell an open transaction from one that it has no record of?',
        'Answer abort only if the transaction is neither on the disk nor open in memory.',
      ],
    },
  }, () => {
    const run = begun()
      .deliver({ to: 'tm', type: 'begin' })
      .deliver({ to: 'rm1', ...PREPARE })
      .deliver({ from: 'rm1', to: 'tm', type: 'vote' })
      .receive('tm', 'rm1', { type: 'inquire', tx: 't1' })
    expect(run).not.toAnnounce({ node: 'tm', type: 'decide', tx: 't1' })
    run.deliverAll().wait(10_000)
    expectAll(run, 'commit')
  })
})

/** One transaction or three, while messages are lost and doubled and nodes lose power, also in the middle of a handler. */
const FAULTS_END_MS = 900
const chaos = (n: number) => ({
  untilMs: FAULTS_END_MS + 3000,
  maxSteps: 20_000,
  faults: {
    untilMs: FAULTS_END_MS,
    sparesClients: true,
    loss: 0.05,
    duplicate: 0.12,
    crashInside: 0.25,
    crashes: n % 2,
    downMs: 300,
    partitions: n % 5 === 0 ? 1 : 0,
    partitionMs: 300,
  },
  requests: ['t1', 't2', 't3'].slice(0, n % 3 === 0 ? 1 : 3).map((tx, i) => ({
    atMs: i * 150,
    client: `c${i + 1}`,
    to: 'tm',
    body: { type: 'begin', tx },
  })),
})
const inRounds = (n: number) => ({
  ...chaos(n),
  faults: { ...chaos(n).faults, crashInside: 0, crashes: 3, partitions: 10, pauses: 10 },
})
/** Mostly willing participants: what is interesting happens around commits. */
const chaosCluster = (properties: readonly string[]) => (n: number) =>
  cluster({
    participants: n % 4 === 1 ? 3 : 2,
    votes: n % 4 === 0 ? 'any' : 'yes',
    properties,
    delayMs: [1, 30],
  })
/** The client's request has reached tm, and every vote is open. */
const asked = () => begun({ votes: 'any' }).deliver({ to: 'tm', type: 'begin' })
const FAULTS = ['loss', 'duplication', 'crashes', 'lost writes', 'partitions']

/** Returns whether an in-doubt participant keeps sending `inquire`, and nothing else, while nobody resends the decision to it. */
function reliesOnInquiries(): boolean {
  const inDoubt = begun({ properties: [] })
    .deliverAll({ to: 'rm1', type: 'decision' })
    .cut(['rm1'], ['tm', 'rm2'])
  return [inDoubt.branch().crash('rm1').restart('rm1'), inDoubt].every((run) => {
    const before = run.wait(1000).sent.length
    const later = run.wait(20_000).sent.slice(before)
    const own = later.filter(({ from }) => from === 'rm1')
    return (
      own.length > 0 &&
      own.every(({ to, body }) => to === 'tm' && body.type === 'inquire') &&
      later.every(({ to }) => to !== 'rm1')
    )
  })
}

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 2,
      section: 'Durable votes and decisions',
      expected:
        'each role follows every rule on its own, whatever the order of the messages and wherever it crashes',
      why: 'the other nodes rely on each of these rules',
      hints: ['Read the trace from the end. What had the node received for this transaction?'],
      // The solution sends no ack, so its runs never apply this rule.
      covers: [
        'If you send `ack`, first make the decision durable, because `tm` may then forget a commit and answer a late `inquire` with abort.',
      ],
    },
  }, () => {
    inTwoSeries(() => {
      expect(conforming(coordinator)).toHold()
      expect(conforming(reliesOnInquiries() ? askingParticipant : participant)).toHold()
    })
    expectRulesAfterSilence(coordinator)
    expectRulesAfterSilence(participant)
    expectRulesAfterRetries(participant)
    expecting(
      'rm1 and tm restart while a transaction with separators in its ID is in doubt, and rm1 commits that exact ID',
      expectExactIds,
    )
    expectRulesAtLargeSizes()
  })

  test('agrees through loss, duplication and crashes', {
    meta: {
      rung: 3,
      points: 1,
      section: 'Durable votes and decisions',
      expected:
        'in random runs, and when old messages arrive much later, all nodes decide alike, nobody changes its vote, and the client gets the right decision',
      why: 'power can fail between any two lines, so a node has to sync before it sends',
      hints: [
        'Find the first wrong step in the trace. What had the node received, and what was on its disk?',
        'In every handler that makes a promise: write, sync, and only then output, send or reply.',
      ],
      hintFor: {
        crash:
          'Look at the step before the crash in the trace. What had the node sent, and what was on its disk?',
        AC1: 'Find the first decision in the trace. Were it and every vote synced before they were revealed, and did a participant in doubt decide on its own?',
        AC3: 'Which votes had tm received for this tx when it committed?',
        Promise: 'Sync every vote, also a no, before you output or send it, and read it back in start.',
        Truth: 'Sync the decision before you reply to the client.',
      },
    },
  }, () => {
    expect(
      simulated(chaosCluster(SAFETY), {
        runs: 120,
        run: chaos,
        faults: FAULTS,
        sometimes: { type: 'decide', decision: 'commit' },
        shorter: () => explored(asked(), { budgets: { crashes: 1, timeouts: 1 }, maxWorlds: 100_000 }),
      }),
    ).toHold()
    expect(
      simulated(chaosCluster(SAFETY), { runs: 20, strategy: 'rounds', run: inRounds, faults: FAULTS }),
    ).toHold()
    // A node that deletes old records has to cope with duplicates that arrive much later.
    for (const crashed of [[], ['rm1'], ['tm', 'rm1', 'rm2']]) {
      const run = begun().wait(25_000)
      const old = run.sent.filter(({ from, to }) => from !== 'client' && to !== 'client').slice(0, 20)
      for (const node of crashed) run.crash(node).restart(node)
      run.receive('tm', 'rm1', { type: 'inquire', tx: 't1' }).wait(10)
      for (const { from, to, body } of old) run.receive(to, from, body).wait(10)
      run.wait(3000)
    }
  })

  test('terminates once the faults end', {
    meta: {
      rung: 3,
      points: 1,
      section: 'In-doubt transactions and blocking',
      expected: '20 s after the last fault, every participant that has voted has also decided',
      why: 'a participant that has voted yes holds its locks until it decides',
      hints: [
        'A participant is still waiting at the end of the trace. Which node should have sent another message, and what became of its timer?',
      ],
      covers: [RECOVERY.says, NO_VOTER.says],
      hintFor: {
        crash: 'A crash cancels all timers, so start(ctx) has to arm them again for every open transaction.',
      },
    },
  }, () => {
    // No crashes inside handlers: one between a sync and its output would lose an announcement for good.
    const run = (n: number) => ({
      ...chaos(n),
      untilMs: FAULTS_END_MS + 20_000,
      faults: { ...chaos(n).faults, crashInside: 0, crashes: 3, loss: 0.2 },
    })
    expect(
      withSilentNoVoter(
        simulated(chaosCluster(['AC5']), {
          runs: 40,
          run,
          faults: FAULTS,
          sometimes: { type: 'vote', yes: true },
        }),
      ),
    ).toHold()
    // Several transactions are in doubt at once when nodes restart, before or after tm has decided.
    const ids = ['t1', 't10', '', 'a b']
    for (const lost of ['vote', 'decision'])
      for (const crashed of [[], ['tm'], ['rm1'], ['tm', 'rm1', 'rm2', 'rm1', 'tm']]) {
        const stuck = byHand(cluster({ properties: SAFETY }))
        for (const tx of ids) stuck.request('tm', { type: 'begin', tx })
        stuck.deliverAll({ type: lost }).drop({ type: lost })
        for (const node of crashed) stuck.crash(node).restart(node)
        stuck.wait(20_000)
        for (const node of ['rm1', 'rm2'])
          for (const tx of ids)
            if (hasVoted(stuck, node, tx) && !hasDecided(stuck, node, tx))
              stuck.fail(`${node} voted on "${tx}", but has not decided 20 seconds after the last fault`)
      }
  })
})

describe('every schedule', () => {
  test('agrees in every schedule with one crash', {
    meta: {
      rung: 4,
      points: 2,
      section: 'Durable votes and decisions',
      expected:
        'all nodes decide alike in every message order, with one crash at any point and one timeout or duplicate',
      why: 'even a rare schedule eventually happens in production',
      hints: ['Step through the trace. Which node revealed something that was not on its disk?'],
      hintFor: {
        crash: 'Power can fail between any two lines of a handler. Which two lines are in the wrong order?',
        AC1: 'Find the first decision in the trace. Were it and every vote synced before they were revealed, and did a participant in doubt decide on its own?',
        AC3: 'Which votes had tm received for this tx when it committed?',
        Promise: 'Sync every vote, also a no, before you output or send it, and read it back in start.',
        Truth: 'Sync the decision before you reply to the client.',
      },
    },
  }, () => {
    const run = asked()
    expect(run).toSend({ to: 'rm1', ...PREPARE })
    for (const budgets of [
      { crashes: 1, timeouts: 1 },
      { crashes: 1, timeouts: 0, duplicates: 1 },
    ])
      expect(explored(run, { budgets, maxWorlds: 500_000 })).toHold()
  })

  test('commits in every message order', {
    meta: {
      rung: 4,
      points: 1,
      section: 'The prepare phase and the commit phase',
      expected: 'when all vote yes and nothing fails, everyone commits in every message order',
      why: 'messages from different nodes can arrive in any order',
      hints: [
        'Does your coordinator depend on who votes first?',
        'Store the names of the voters, not just a count or the last one.',
      ],
    },
  }, () => {
    for (const run of begun().everyOrder()) expectAll(run, 'commit')
  })
})
