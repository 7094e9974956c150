/** The hidden checks of Zab recovery, ordered by level. */
import {
  conforming,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { applied, cluster, historyOf, leaderOf, protocol, reportOf, start, sync, textOf } from './cluster.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { rules } from './rules.ts'
import { specification } from './specification.ts'

scenariosOn(() => [protocol()])

/** How long the checks let a candidate with a majority wait for more promises. */
const HEAR_MS = 30

const DIES = 'Crash recovery'
const NEWEST = 'Choosing the most recent history'
const ORDER = 'Durable synchronization'

/** Fails unless `node` promises epoch `epoch` to `from`, and reports this. */
function expectReport(
  run: ScriptedRun,
  node: string,
  from: string,
  epoch: number,
  synced: number,
  history: string,
  hint = rules.report.hint,
) {
  const report = reportOf(run, node, from, epoch)
  if (report === null)
    return run.fail(`${node} did not answer the newEpoch for epoch ${epoch} with ackEpoch`, rules.promise)
  const [own, right] = [reportText(report.synced, textOf(report.history)), reportText(synced, history)]
  if (own !== right)
    run.fail(`${node} reported ${own} in its ackEpoch instead of ${right}`, { ...rules.report, hint })
}

function reportText(synced: number, history: string): string {
  return `(synced=${synced} history=[${history}])`
}

describe('one message', () => {
  test('promises each epoch to only one candidate', {
    meta: {
      rung: 1,
      points: 1,
      section: DIES,
      expected:
        "n1 answers n2's newEpoch for epoch 1 with ackEpoch, reporting synced 0 and an empty history. It refuses epoch 1 to n3, but promises it epoch 2",
      why: 'if two servers led the same epoch, two commands would get the same zxid',
      hints: [
        'What does n1 have to remember about epochs, and what does it report?',
        'Promise only an epoch above state.promised, and report state.synced and state.history.',
      ],
    },
  }, () => {
    const run = start()
    const hint =
      'Report state.synced, the epoch of the last history that you installed. A promise does not change it.'
    expectReport(run, 'n1', 'n2', 1, 0, '', hint)
    if (reportOf(run, 'n1', 'n3', 1) !== null)
      run.fail('n1 promised epoch 1 to both n2 and n3', rules.promise)
    expect(run).toSend({ from: 'n1', to: 'n3', type: 'refused', epoch: 1 })
    expectReport(run, 'n1', 'n3', 2, 0, '', hint)
    if (reportOf(run, 'n1', 'n2', 1) !== null) run.fail('n1 promised epoch 1 after epoch 2', rules.promise)
  })

  test('installs the history of a new leader', {
    meta: {
      rung: 1,
      points: 1,
      section: NEWEST,
      expected:
        'n1 answers a newLeader for epoch 1 that has two entries with an ack of length 2. It reports synced 1 and both entries to the next candidate',
      why: 'the leader counts the servers that have its history',
      hints: [
        'What does newLeader carry, and where does it have to be stored?',
        'Store the history, and the epoch as synced, in the state and on disk. Then reply with ack.',
      ],
    },
  }, () => {
    const run = sync(start(), 'n1', 'n2', 1, '1.1 a, 1.2 b')
    expect(run).toSend({ from: 'n1', to: 'n2', type: 'ack', epoch: 1, length: 2 })
    const hint =
      'On newLeader, store its history in state.history and its epoch in state.synced, and report both.'
    expectReport(run, 'n1', 'n3', 2, 1, '1.1 a, 1.2 b', hint)
  })
})

/** Waits until n1 starts an election, drops its messages, and returns the epoch. */
function standing(run: ScriptedRun): number {
  const asks = (one: ScriptedRun) =>
    one.sent.slice(run.sent.length).find(({ from, body }) => from === 'n1' && body.type === 'newEpoch')
  let ms = 1
  while (ms < 200 && asks(run.branch().wait(ms)) === undefined) ms++
  const epoch = Number(asks(run.branch().wait(ms))?.body['epoch'])
  run.wait(ms).drop({ from: 'n1' })
  if (Number.isNaN(epoch))
    run.fail(
      'n1 heard from no leader for 200 ms, more than twice its electionMs, but sent no newEpoch',
      rules.timeout,
    )
  return epoch
}

/** Gives a candidate with a majority time to wait for more promises, while it is partitioned from the others. */
function hearMore(run: ScriptedRun): void {
  const others = run.model.cluster.names.filter((name) => name !== 'n1')
  if (leaderOf(run) !== 'n1') run.cut(['n1'], others).wait(HEAR_MS).heal()
}

/** Elects n1 in a cluster of five, with its own and two other reports. Returns the history that it sends. */
function choice(own: readonly [number, string], ...reports: readonly (readonly [number, string])[]) {
  const run = start({ servers: 5, eager: 'n1', delayMs: [5, 5] })
  if (own[0] > 0) sync(run, 'n1', 'n5', own[0], own[1]).drop({ from: 'n1' })
  const epoch = standing(run)
  const before = run.sent.length
  for (const [i, [synced, history]] of reports.entries())
    run.receive('n1', `n${i + 2}`, { type: 'ackEpoch', epoch, synced, history: [...historyOf(history)] })
  hearMore(run)
  const sent = run.sent.slice(before).find(({ body }) => body.type === 'newLeader')
  if (sent === undefined)
    return run.fail(
      'n1 has promises from three of five servers, including itself, but sent no newLeader',
      rules.lead,
    )
  return { run, chosen: textOf(sent.body['history'] as never) }
}

describe('one scenario', () => {
  test('chooses the most recent history', {
    meta: {
      rung: 2,
      points: 2,
      section: NEWEST,
      expected:
        'n1, one of five servers, gets two promises. It adopts the history with the highest synced, or the longer one on a tie, which may be its own',
      why: 'an applied command is in the newest history of every majority, but possibly in no other',
      hints: [
        'Which of these servers could have a committed command that the others missed?',
        'Compare synced first, and the histories only if it is equal.',
      ],
    },
  }, () => {
    const old = [1, '1.1 a, 1.2 b'] as const
    const late = [3, '1.1 a'] as const
    for (const [own, one, other, right] of [
      [[0, ''], late, [2, '2.1 x'], late[1]],
      [[0, ''], old, [2, '2.1 x'], '2.1 x'],
      [[0, ''], old, [1, '1.1 a'], old[1]],
      [[4, '1.1 a, 4.1 y'], old, [3, '1.1 a, 3.1 z, 3.2 z'], '1.1 a, 4.1 y'],
      [[2, ''], old, [1, '1.1 a'], ''],
    ] as const)
      for (const reports of [
        [one, other],
        [other, one],
      ]) {
        const { run, chosen } = choice(own, ...reports)
        const [mine, ...theirs] = [own, ...reports].map(([synced, history]) => reportText(synced, history))
        if (chosen !== right)
          run.fail(
            `n1 had ${mine} and was sent ${theirs.join(' and ')}, but adopted ${chosen || 'nothing'} instead of ${right || 'nothing'}`,
            rules.newest,
          )
      }
  })
})

/** A history from epoch 1 whose last entry the leader of epoch 2 doesn't have. */
const REPLACED = '1.1 a, 1.2 x'

describe('quorums', () => {
  test('ignores a duplicate promise', {
    meta: {
      rung: 2,
      points: 1,
      section: DIES,
      expected:
        "n1, one of five servers, does not lead after two copies of n2's promise, but does once n3 has promised",
      why: 'two of five servers are not a majority, and the other three could elect another leader',
      hints: [
        'How many different servers have promised, including n1?',
        'A Map from names to reports counts each server once.',
      ],
    },
  }, () => {
    const run = start({ servers: 5, eager: 'n1', delayMs: [5, 5] })
    const epoch = standing(run)
    for (const from of ['n2', 'n2'])
      run.receive('n1', from, { type: 'ackEpoch', epoch, synced: 0, history: [] })
    hearMore(run)
    if (leaderOf(run) !== null) run.fail('n1 began to lead with promises from only two of five servers')
    run.receive('n1', 'n3', { type: 'ackEpoch', epoch, synced: 0, history: [] })
    hearMore(run)
    expect(run).toAnnounce({ node: 'n1', type: 'elected', epoch })
    for (const node of ['n2', 'n3'])
      if (!run.sent.some(({ to, body }) => to === node && body.type === 'newLeader'))
        run.fail(`n1 counted the promises of n2 and n3, but sent no newLeader to ${node}`, rules.announce)
  })

  test('ignores promises for an earlier epoch', {
    meta: {
      rung: 2,
      points: 1,
      section: DIES,
      expected:
        "n1 gets no reply and tries again with a higher epoch. Late promises for the first epoch don't make it lead. After n2 refuses with a much later epoch, n1's next election is for an epoch above that one",
      why: 'by now, n2 and n3 may have promised the higher epoch to another candidate',
      hints: [
        'Which epoch is each election for, and which epoch does each ackEpoch promise?',
        'Count an ackEpoch only if it is for your current epoch.',
        'A new epoch has to exceed state.highest, which includes the epochs named by refusals.',
      ],
    },
  }, () => {
    const run = start({ eager: 'n1', delayMs: [5, 5] })
    const first = standing(run)
    const second = standing(run)
    if (second <= first)
      run.fail(`n1 got no reply for epoch ${first}, but did not try a higher one`, rules.newEpoch)
    for (const from of ['n2', 'n3'])
      run.receive('n1', from, { type: 'ackEpoch', epoch: first, synced: 0, history: [] })
    hearMore(run)
    if (leaderOf(run) !== null)
      run.fail('n1 began to lead although nobody had promised its current epoch', rules.lead)
    const named = second + 7 * (second - first)
    run.receive('n1', 'n2', { type: 'refused', epoch: named })
    const next = standing(run)
    if (next <= named)
      run.fail(
        `n1 started an election for epoch ${next} after a refused had named epoch ${named}`,
        rules.newEpoch,
      )
  })

  test('applies inherited entries only once a majority has them', {
    meta: {
      rung: 2,
      points: 2,
      section: ORDER,
      expected:
        "n1 is elected with n2's promise, and one of them has an uncommitted command a from an earlier epoch. n1 applies a when n2 has acknowledged the history, and not before. Then n2 and n3 apply it too",
      why: 'n1 could crash, and the next leader might not have a',
      hints: [
        'Which servers have the history of the new epoch on disk when n1 is elected?',
        'Only n1. Send newLeader and leave the rest to the broadcast, which counts the acks.',
      ],
    },
  }, () => {
    for (const holder of ['n1', 'n2']) {
      const run = start({ eager: 'n1', delayMs: [5, 5] })
      if (holder === 'n1') sync(run, 'n1', 'n3', 1, '1.1 a').drop({ from: 'n1' })
      const epoch = standing(run)
      const told =
        holder === 'n2' ? { synced: 1, history: [...historyOf('1.1 a')] } : { synced: 0, history: [] }
      run.receive('n1', 'n2', { type: 'ackEpoch', epoch, ...told })
      hearMore(run)
      if (applied(run, 'n1') !== '')
        run.fail('n1 applied a before any follower had acknowledged its history', rules.apply)
      run.cut(['n3'], ['n1', 'n2']).wait(30)
      if (applied(run, 'n1') !== 'a')
        run.fail('n1 has not applied a, although it can reach n2 and the two are a majority')
      run.heal().wait(200)
      for (const node of ['n1', 'n2', 'n3'])
        if (applied(run, node) !== 'a')
          run.fail(`${node} applied ${applied(run, node) || 'nothing'} instead of a`)
    }
  })
})

describe('stale leaders', () => {
  test('rejects a leader of an earlier epoch', {
    meta: {
      rung: 2,
      points: 2,
      section: DIES,
      expected:
        'n1 has promised epoch 3, so it answers a newLeader for epoch 2 with refused and keeps its own history',
      why: 'the candidate for epoch 3 relies on what n1 has reported',
      hints: [
        'What has n1 promised to n3, and does its newLeader handler look at that promise?',
        'Compare the epoch of newLeader with state.promised before you change anything.',
      ],
    },
  }, () => {
    const run = sync(start(), 'n1', 'n2', 1, '1.1 a')
    expectReport(run, 'n1', 'n3', 3, 1, '1.1 a')
    sync(run, 'n1', 'n2', 2, '2.1 b')
    expect(run).toSend({ from: 'n1', to: 'n2', type: 'refused', epoch: 3 })
    const hint = 'A newLeader from an epoch below state.promised must change nothing. Refuse it and return.'
    expectReport(run, 'n1', 'n3', 4, 1, '1.1 a', hint)
  })

  test('steps down for a later epoch', {
    meta: {
      rung: 2,
      points: 2,
      section: DIES,
      expected:
        'n1 leads, and then gets newEpoch or newLeader for a later epoch. It no longer proposes the commands of clients',
      why: 'otherwise n1 would assign zxids in an epoch that belongs to n3',
      hints: [
        "What is n1's role after it has promised the later epoch?",
        'Call follow(state, ctx) to step down.',
      ],
    },
  }, () => {
    for (const type of ['newEpoch', 'newLeader']) {
      const run = start({ eager: 'n1' }).wait(200)
      if (leaderOf(run) !== 'n1')
        run.fail('n1 has the shortest election timeout, but does not lead after 200 ms', rules.lead)
      const epoch = Math.max(...run.sent.map(({ body }) => Number(body['epoch'] ?? 0))) + 8
      run
        .drop({ to: 'n1' })
        .receive('n1', 'n3', { type, epoch, ...(type === 'newLeader' && { history: [] }) })
      run.request('n1', { type: 'submit', command: 'a' }, 'ann').deliver({ type: 'submit' })
      const wrong = run.sent.find(({ body }) => body.type === 'propose')
      if (wrong) run.fail(`n1 got ${type} of epoch ${epoch} from n3, but then proposed a command itself`)
    }
  })
})

describe('synchronization', () => {
  test('truncates entries that the leader lacks', {
    meta: {
      rung: 2,
      points: 2,
      section: DIES,
      expected:
        "n1 has a and x from epoch 1, and the leader of epoch 2 sends a history without x. n1 ends up with exactly the leader's history, even after a crash",
      why: 'x was never committed, and other servers may have a different command at its index',
      hints: [
        "Which of n1's entries does its leader not have?",
        'Remove them from the disk too: ctx.disk.truncate("history", length) keeps a prefix.',
      ],
    },
  }, () => {
    for (const history of ['1.1 a', '1.1 a, 2.1 b', '2.1 b', ''])
      for (const isLost of [false, true]) {
        const run = sync(sync(start(), 'n1', 'n2', 1, REPLACED), 'n1', 'n3', 2, history)
        if (isLost) run.crash('n1').restart('n1')
        const hint = isLost
          ? 'The installation has to reach the disk: truncate the entries that the leader lacks, append its own, write synced, and read that back in start.'
          : "Install exactly the leader's history, even if it is shorter than yours. Your entries after the common prefix have to go."
        expectReport(run, 'n1', 'n2', 3, 2, history, hint)
      }
    const alike = sync(sync(start(), 'n1', 'n2', 1, REPLACED), 'n1', 'n3', 2, '1.1 a, 2.1 x')
    expectReport(
      alike.crash('n1').restart('n1'),
      'n1',
      'n2',
      3,
      2,
      '1.1 a, 2.1 x',
      'Compare entries by their zxids. Two different entries can have the same command.',
    )
  })

  test('makes the history durable before its epoch', {
    meta: {
      rung: 2,
      points: 2,
      section: ORDER,
      expected:
        'n1 crashes at every possible point while it installs a history, as a follower or as a new leader. If it then reports the new epoch as synced, it also has that history, and if it had sent ack, it reports the new epoch',
      why: 'synced vouches for the whole history of that epoch, so with an older one, a new leader would discard committed entries',
      hints: [
        'In which order do the history, the epoch and the ack become visible?',
        'Write the history and sync, then write the epoch and sync, and only then reply.',
      ],
    },
  }, () => {
    const history = '1.1 a, 2.1 b'
    const body = [...historyOf(history)]
    for (let after = 0; after < 12; after++) {
      const told = sync(start(), 'n1', 'n2', 1, REPLACED)
      told.request('n1', { type: 'newLeader', epoch: 2, history: body }, 'n3')
      told.crashDuring({ to: 'n1', type: 'newLeader' }, after)
      const elected = sync(start({ eager: 'n1', delayMs: [5, 5] }), 'n1', 'n3', 1, REPLACED).drop({
        from: 'n1',
      })
      standing(elected)
      const epoch = standing(elected)
      elected.request('n1', { type: 'ackEpoch', epoch, synced: epoch - 1, history: body }, 'n2')
      elected.crashDuring({ to: 'n1', type: 'ackEpoch' }, after)
      for (const [run, synced] of [
        [told, 2],
        [elected, epoch],
      ] as const) {
        const hasAcked = run.sent.some(({ body }) => body.type === 'ack' && body['epoch'] === synced)
        const report = reportOf(run.restart('n1'), 'n1', 'n2', synced + 1)
        if (report === null)
          return run.fail(`n1 did not promise epoch ${synced + 1} after its restart`, rules.promise)
        if (hasAcked && report.synced !== synced)
          run.fail(
            `n1 acknowledged the history of epoch ${synced}, crashed, and then reported synced ${report.synced}`,
            { ...rules.report, hint: 'Send ack last, after both the history and synced have been synced.' },
            { from: 'n1', type: 'ack' },
          )
        if (report.synced === synced && textOf(report.history) !== history)
          run.fail(
            `n1 reported synced ${synced} with ${textOf(report.history) || 'nothing'}, but the history of that epoch is ${history}`,
            rules.crash,
          )
      }
    }
  })
})

describe('crash recovery', () => {
  test('keeps acknowledged entries if it crashes during synchronization', {
    meta: {
      rung: 2,
      points: 2,
      section: ORDER,
      expected:
        'n1 has acknowledged two entries, and crashes at every possible point while it installs a history with those two and a third. It still has the two afterward',
      why: "n1's ack was counted, so the entries may be committed, and n1 may be needed for the majority that has them",
      hints: [
        'Any part of your unsynced writes may survive. What if only the first one does?',
        'Leave the common prefix on the disk: truncate to its length, and append only the rest.',
      ],
    },
  }, () => {
    const had = '1.1 a, 1.2 b'
    for (const [epoch, next] of [
      [1, '1.3 c'],
      [2, '2.1 c'],
    ] as const) {
      const run = sync(start(), 'n1', 'n2', 1, had)
      expect(run).toSend({ from: 'n1', to: 'n2', type: 'ack', epoch: 1, length: 2 })
      run.request('n1', { type: 'newLeader', epoch, history: [...historyOf(`${had}, ${next}`)] }, 'n2')
      for (const one of lossesOfPower(run)) {
        const report = reportOf(one.restart('n1'), 'n1', 'n3', 3)
        if (report !== null && !textOf(report.history).startsWith(had))
          one.fail(
            `n1 had acknowledged ${had}, but after a crash while adding ${next}, it has ${textOf(report.history) || 'nothing'}`,
            {
              ...rules.crash,
              hint: 'Never empty the stored history to rewrite it, because a crash may keep only the truncation. Truncate to the common prefix, and append the rest.',
            },
          )
      }
    }
  })

  test('makes the inherited history durable before it leads', {
    meta: {
      rung: 2,
      points: 2,
      section: ORDER,
      expected:
        'n1 is elected, inherits a, applies it and crashes. It still has a, and reports the epoch that it led as synced',
      why: 'n1 counted itself toward the majority, so if it loses a or looks older than it is, the next leader may miss a',
      hints: [
        "What is on n1's own disk when it begins to lead?",
        'A new leader installs the history just as a follower does: first the history, then its own epoch as synced.',
      ],
    },
  }, () => {
    for (const [own, told] of [
      ['1.1 a', ''],
      ['', '1.1 a'],
    ] as const) {
      const run = start({ eager: 'n1', delayMs: [5, 5] })
      if (own !== '') sync(run, 'n1', 'n3', 1, own).drop({ from: 'n1' })
      const epoch = standing(run)
      const report = { synced: told === '' ? 0 : 1, history: [...historyOf(told)] }
      run.receive('n1', 'n2', { type: 'ackEpoch', epoch, ...report })
      hearMore(run)
      run.cut(['n3'], ['n1', 'n2']).wait(30)
      if (applied(run, 'n1') !== 'a')
        run.fail('n1 has not applied a, although it can reach n2 and the two are a majority')
      const hint =
        'Before it leads, a new leader stores the adopted history on its own disk, and then its new epoch as synced.'
      expectReport(run.crash('n1').restart('n1'), 'n1', 'n2', epoch + 1, epoch, '1.1 a', hint)
    }
  })

  test('keeps its promise and history after a crash', {
    meta: {
      rung: 2,
      points: 2,
      section: DIES,
      expected:
        'n1 has two entries, promises epoch 3 to n3, and crashes. It then refuses epoch 3 to n2, and promises epoch 4 with the same history',
      why: 'n3 may lead epoch 3 on the strength of this promise',
      hints: [
        'What is on the disk when the promise is sent, and what does start read back?',
        'Call ctx.disk.write and ctx.disk.sync before you send.',
      ],
    },
  }, () => {
    const run = sync(start(), 'n1', 'n2', 1, '1.1 a, 1.2 b')
    expectReport(run, 'n1', 'n3', 3, 1, '1.1 a, 1.2 b')
    run.crash('n1').restart('n1')
    if (reportOf(run, 'n1', 'n2', 3) !== null)
      run.fail('n1 promised epoch 3 to n3, crashed, and then promised it to n2', rules.keep)
    expectReport(run, 'n1', 'n2', 4, 1, '1.1 a, 1.2 b')
  })
})

/** Returns one run for each disk image that n1 can be left with if it crashes while it handles newLeader. */
function lossesOfPower(run: ScriptedRun): ScriptedRun[] {
  const { from, to, body, op } = run.world.wire.find((one) => one.body.type === 'newLeader')!
  const found = new Map<string, ScriptedRun>()
  for (let after = 1; after <= 12; after++)
    for (let disk = 0; disk < 16; disk++) {
      const one = run
        .branch()
        .take({ kind: 'deliver', parcel: { from, to, body, op }, crash: { after, disk } })
      found.set(JSON.stringify(one.world.nodes[to]!.disk.current), one)
    }
  return [...found.values()]
}

describe('liveness', () => {
  test('elects a leader within a second after a partition heals', {
    meta: {
      rung: 2,
      points: 2,
      section: DIES,
      expected:
        'three or five servers are all partitioned from each other for 9 seconds. Within a second after the network heals, one of them leads, and all apply its next command',
      why: 'every client has to wait until there is a leader',
      hints: [
        'What does a candidate do when too few servers reply?',
        'It restarts its timer, without a backoff, and tries again with an epoch above state.highest.',
      ],
      covers: ['Within a second after a majority of the servers can reach each other, one of them leads.'],
    },
  }, () => {
    for (const servers of [3, 5]) {
      const run = start({ servers }).wait(1000)
      const names = run.model.cluster.names
      run.cut(...names.map((name) => [name]))
      for (let i = 0; i < 9; i++) run.wait(1000)
      for (const name of names) run.drop({ from: name })
      const before = run.outputs.length
      run.heal().wait(1000)
      const leader = run.outputs.slice(before).findLast(({ body }) => body.type === 'elected')?.node
      if (leader === undefined)
        return run.fail('no server was elected within a second after the network healed', rules.timeout)
      run.request(leader, { type: 'submit', command: 'a' }, 'ann').wait(200)
      for (const node of names)
        if (applied(run, node) !== 'a')
          run.fail(
            `${leader} was elected last and received a, but 200 ms later ${node} has applied ${applied(run, node) || 'nothing'}`,
          )
    }
  })
})

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 4,
      section: ORDER,
      expected:
        'a server follows every rule as a follower, candidate and leader, through any number of epochs and crashes',
      why: 'a committed command survives a change of leader only if every server follows these rules',
      hints: ['Read the trace from the end. What had the server promised and installed?'],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    expectRulesAtScale()
  })

  test('keeps the histories consistent in random runs', {
    meta: {
      rung: 3,
      points: 2,
      section: NEWEST,
      expected:
        'in random runs of three or five servers, with message loss, crashes, partitions and repeated leader changes, no two servers apply different commands at the same index, and eventually all apply the same ones',
      why: 'code that tolerates each of these faults alone can still fail when they coincide',
      hints: [
        'Find the last election in the trace. What did each server report, and what did it really have?',
      ],
      hintFor: {
        StateMachineSafety:
          'Which servers had the lost command, and what did they report to the next leader? Compare their synced with what they had installed.',
        AllApply:
          'One server never catches up. On newLeader, does it promise that epoch even if it missed the newEpoch, and accept one that it has already promised? Does its election timer still run?',
      },
    },
  }, () => {
    const requests = Array.from({ length: 10 }, (_, i) => ({
      atMs: 250 + 90 * i,
      client: `c${i}`,
      to: `n${1 + (i % 3)}`,
      body: { type: 'submit', command: `x${i}` },
    }))
    expect(
      simulated(
        (n) =>
          cluster({
            servers: n % 2 === 0 ? 3 : 5,
            properties: ['StateMachineSafety', 'AllApply'],
            delayMs: [1, 20],
          }),
        {
          runs: 30,
          run: (n) => ({
            untilMs: 4000,
            maxSteps: 20_000,
            requests,
            faults: {
              untilMs: 1400,
              sparesClients: true,
              loss: n % 3 === 0 ? 0.1 : 0,
              crashes: 1 + (n % 4),
              downMs: 250,
              partitions: n % 3,
              partitionMs: 300,
            },
          }),
          faults: ['losses', 'crashes', 'partitions'],
          sometimes: { type: 'apply' },
        },
      ),
    ).toHold()
    expect(
      simulated((n) => cluster({ servers: n % 3 === 2 ? 5 : 3, delayMs: [1, 20] }), {
        runs: 10,
        strategy: 'rounds',
        run: () => ({
          untilMs: 3600,
          requests,
          faults: { untilMs: 3000, sparesClients: true, crashes: 4, partitions: 10, pauses: 10 },
        }),
        faults: ['crashes', 'partitions', 'pauses'],
        sometimes: { type: 'apply' },
      }),
    ).toHold()
  })
})

/** n3 logged a alone and crashed. The next leader has logged b alone, n3 is back, and nothing is in flight. */
function twoAlone(): ScriptedRun {
  const run = start({ eager: 'n3' }).wait(100).cut(['n3'], ['n1', 'n2'])
  run.request('n3', { type: 'submit', command: 'a' }, 'ann').wait(3).crash('n3').wait(1000)
  const leader = leaderOf(run)
  if (leader === null) return run.fail('no server was elected within a second')
  if (leader === 'n3') run.fail('n3 crashed as the leader, and no other server was elected within a second')
  run.cut(['n1'], ['n2'], ['n3']).request(leader, { type: 'submit', command: 'b' }, 'bob').wait(3)
  return quiet(run).restart('n3')
}

/** n1 and n2 have applied a, and n1 is down. n3 does not know a. A client asks n2 for b. */
function missesOne(): ScriptedRun {
  const run = start({ eager: 'n1' }).wait(100).cut(['n3'], ['n1', 'n2'])
  run.request('n1', { type: 'submit', command: 'a' }, 'ann').wait(20).crash('n1')
  return quiet(run).request('n2', { type: 'submit', command: 'b' }, 'bob')
}

/** n1 and n2 both ask n3 to follow them in epoch 1, and each has a client. */
function twoAsk(): ScriptedRun {
  const run = start({ eager: 'n1 n2', delayMs: [150, 150] }).wait(130)
  run.drop({ from: 'n1', to: 'n2' }).drop({ from: 'n2', to: 'n1' })
  return run
    .request('n1', { type: 'submit', command: 'a' }, 'ann')
    .request('n2', { type: 'submit', command: 'b' }, 'bob')
}

/** Drops all messages in flight and heals the network. */
function quiet(run: ScriptedRun): ScriptedRun {
  for (const name of run.model.cluster.names) run.drop({ from: name })
  return run.heal()
}

describe('every schedule', () => {
  test('loses no applied command in any schedule', {
    meta: {
      rung: 4,
      points: 3,
      section: NEWEST,
      expected:
        'the search starts from three situations: two servers each hold a command that no other has, a server that missed an applied command can crash, or two candidates compete for a third server that can crash. In every schedule, no two servers apply different commands at the same index',
      why: 'a client has been told that its command was applied',
      hints: [
        'Find the last server that had the command. What did it report or promise, and was that on its disk?',
        "Look at synced in each report. Did the server have that epoch's whole history at the time?",
      ],
      hintFor: {
        StateMachineSafety: {
          hint: 'Which report did the new leader adopt, and did another one have a higher synced or a longer history?',
          after: {
            crash:
              "What did the crashed server's disk keep? Sync a promise before you send ackEpoch, and sync a history before you write synced, because any subset of unsynced writes may survive. Without a crash, check which report the leader adopted.",
          },
        },
      },
    },
  }, () => {
    expect(explored(twoAlone(), { budgets: { timeouts: 2 }, maxWorlds: 300_000 })).toHold()
    const oneCrash = { crashes: 1, mayCrash: ['n3'] }
    for (const [run, timeouts] of [
      [missesOne(), 1],
      [twoAsk(), 0],
    ] as const)
      expect(explored(run, { budgets: { ...oneCrash, timeouts }, maxWorlds: 300_000 })).toHold()
  })
})
