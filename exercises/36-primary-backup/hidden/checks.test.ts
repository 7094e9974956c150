/** The hidden checks of the server and the view service, ordered by level. */
import {
  byHand,
  conforming,
  everyCrash,
  expecting,
  explored,
  inTwoSeries,
  scenariosOn,
  simulated,
  type TaskRule,
  unlessCatchingUp,
  withHint,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { ABSENCE_MS } from '../../shared/downtime.ts'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { afterPasts, waitLong } from '../../shared/pasts.ts'
import { cluster, type Entry, logText, protocol, type View } from './cluster.ts'
import { expectServerAtScale, expectViewsAtScale } from './largeRuns.ts'
import { rules } from './serverRules.ts'
import * as server from './serverSpecification.ts'
import {
  adoptsAShorterLog,
  makesADuplicateWait,
  needsAnAckInEachView,
  promotesOnlyASyncedBackup,
  rejectsUnlessPrimary,
  reportsOnlyAStoredLog,
  staysInItsView,
} from './singleNode.ts'
import * as views from './viewsSpecification.ts'

scenariosOn(() => [protocol()])

type Run = ReturnType<typeof byHand>

const GET = { type: 'get' }
const put = (value: string) => ({ type: 'put', value })

/** Returns a run in which ann's write of A has been acknowledged. */
function written(servers?: string[]): Run {
  const run = byHand(cluster(servers)).request('s1', put('A'), 'ann').wait(250)
  expect(run).toSend({ to: 'ann', type: 'put_ok' })
  return run
}

/** Waits until the view service has sent the wanted view and its backup has had time to catch up. */
function awaitView(run: Run, primary: string, backup: string, withinMs: number): void {
  const isWanted = ({ from, body }: Run['sent'][number]): boolean => {
    const view = body['view'] as View | undefined
    return from === 'views' && view?.primary === primary && view.backup === backup
  }
  for (let waitedMs = 0; !run.sent.some(isWanted); waitedMs += 100) {
    if (waitedMs > withinMs)
      run.fail(`after ${withinMs} ms, no view had ${primary} as primary and ${backup} as backup`)
    run.wait(100)
  }
  run.wait(350)
}

/** A client's second request overtakes its first. */
function servesAnOvertakenRequest(): void {
  const run = byHand(cluster()).request('s1', put('A'), 'ann').request('s1', put('B'), 'ann')
  const { sent } = run.deliver({ type: 'put', value: 'B' }).wait(250)
  if (!sent.some(({ body }) => body.type === 'replicate' && logText(body['log'] as Entry[]) === '["B" "A"]'))
    run.fail(
      "ann's second write overtook her first, and s1 did not replicate both",
      rules.append,
      run.lastDelivery({ type: 'put' }),
    )
}

/** A request waits while s1 can't reach its backup for 10 s. */
function outlastsALongOutage(): void {
  const run = byHand(cluster()).cut(['s1'], ['s2']).request('s1', put('A'), 'ann')
  for (let second = 0; second < 10; second++) run.wait(1000).drop({ to: 's2' })
  withHint('Keep resending the log at the same rate, however long the backup is silent.', () =>
    expect(run.heal().wait(250)).toSend({ to: 'ann', type: 'put_ok' }),
  )
}

/** A retry finds its entry in the log of a backup, of a restarted primary and of a promoted backup. */
function handlesRetriesInEveryRole(): void {
  const logged = byHand(cluster()).pause('views').cutOneWay(['s2'], ['s1'])
  logged.request('s1', put('A'), 'ann').wait(250)
  const retry = (run: Run, to: string): Run => {
    const parcel = { from: 'ann', to, body: put('A'), op: { client: 'ann', n: 1 } }
    return run.take({ kind: 'deliver', parcel, injected: true })
  }
  const announce = (run: Run, to: string, view: View): Run => run.receive(to, 'views', { type: 'view', view })
  const expectError = (run: Run, server: string, when: string, rule: TaskRule): void => {
    if (!run.sent.some(({ from, to, body }) => from === server && to === 'ann' && body.type === 'error'))
      run.fail(`${server} did not reply error to ann's retry ${when}`, rule)
  }
  const second = { number: 2, primary: 's2', backup: 's3' }
  expectError(retry(logged.branch(), 's2'), 's2', 'although it is the backup', rules.reject)
  const restarted = retry(logged.branch().crash('s1').restart('s1'), 's1')
  expectError(announce(restarted, 's1', second), 's1', 'when view 2 replaced it', rules.deposedRetry)
  const promoted = retry(announce(logged.cutOneWay(['s3'], ['s2']), 's2', second), 's2')
  announce(promoted.wait(250), 's2', { number: 3, primary: 's3', backup: 's1' })
  expectError(promoted, 's2', 'when view 3 replaced it', rules.deposedRetry)
}

/** Many requests wait at once. The oldest one arrives again after all have been answered. */
function servesACrowd(): void {
  const run = byHand(cluster(undefined, [0, 0]))
  const clients = Array.from({ length: 70 }, (_, i) => `c${i}`)
  for (const client of clients) run.receive('s1', client, put(client)).drop({ to: 's2' })
  const replies = run.wait(250).sent.filter(({ body }) => body.type === 'put_ok')
  const unanswered = clients.find((client) => !replies.some(({ to }) => to === client))
  if (unanswered !== undefined)
    run.fail(
      `${clients.length} writes were waiting, and that of ${unanswered} got no put_ok`,
      {
        ...rules.reply,
        hint: 'Keep every waiting request, without a limit, and answer all that an ack covers.',
      },
      undefined,
      run.lastDelivery({ from: unanswered }),
    )
  const parcel = { from: 'c0', to: 's1', body: put('c0'), op: { client: 'c0', n: 1 } }
  const { sent } = run.take({ kind: 'deliver', parcel, injected: true }).wait(250)
  const log = sent.findLast(({ body }) => body.type === 'replicate')!.body['log'] as Entry[]
  if (log.length > clients.length)
    run.fail('s1 appended a late duplicate of its oldest request', rules.append)
}

/** s1 returns as a backup with an entry that it never replicated, and crashes while a shorter log replaces it. */
function keepsAShorterLog(): void {
  const run = written().pause('s2').pause('s3').pause('views').receive('s1', 'bob', put('B'))
  const view = { number: 3, primary: 's2', backup: 's1' }
  const first = { client: 'ann', n: 1, value: 'A' }
  const replicate = (one: Run, log: Entry[]): Run => one.receive('s1', 's2', { type: 'replicate', view, log })
  for (const one of everyCrash(run, 's1', (one) => replicate(one, [first]))) {
    replicate(one, [first, { client: 'carl', n: 1, value: 'C' }])
    one.receive('s1', 'views', { type: 'view', view: { number: 4, primary: 's1', backup: 's3' } }).wait(250)
    const sent = one.sent.findLast(({ to, body }) => to === 's3' && body.type === 'replicate')
    const log = logText((sent?.body['log'] ?? []) as Entry[])
    if (log !== '["A" "C"]')
      one.fail(`s1 had stored ["A" "C"] as the backup, but continued ${log} as the primary`, {
        ...rules.replace,
        hint: 'The first log of a view replaces yours on the disk too, in the same sync as synced. Otherwise a crash brings your extra entries back.',
      })
  }
}

/** The primary is down, and its new backup keeps reporting for weeks that it doesn't have the log. */
function neverPromotesAStaleBackup(): void {
  const run = byHand(cluster()).crash('s1').crash('s2').wait(3000)
  run.pause('s3').pause('views').wait(ABSENCE_MS).resume('views').resume('s3')
  run.receive('views', 's3', { type: 'heartbeat', synced: 1 }).wait(2000)
  if (run.sent.some(({ body }) => (body['view'] as View | undefined)?.primary === 's3'))
    run.fail('after weeks without a primary, views promoted s3, which has never stored a log', {
      ...views.rules.synced,
      hint: 'Wait for the primary, however long that takes. It may be the only server that has the acknowledged writes.',
    })
}

describe('one message', () => {
  test('replies to a write only after the backup has it', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Semi-synchronous replication',
      expected: "s1 sends its log to s2, and replies to ann's write only after s2's ack has arrived",
      why: 'a write that only the primary has is lost in a failover',
      hints: ['Which handler should send put_ok?', 'Remember the request, and reply from the ack handler.'],
    },
  }, () => {
    const run = byHand(cluster()).pause('s2').request('s1', put('A'), 'ann').wait(250)
    expect(run).toSend({ from: 's1', to: 's2', type: 'replicate' })
    if (run.sent.some(({ body }) => body.type === 'put_ok'))
      run.fail('s1 replied put_ok while s2 was paused', rules.wait, { type: 'put_ok' })
    expect(run.resume('s2').deliverAll()).toSend({ to: 'ann', type: 'put_ok' })
    makesADuplicateWait()
    expecting(
      "ann's second write overtakes her first, and s1 replicates both in the order of their arrival",
      servesAnOvertakenRequest,
    )
  })
})

function latestView(run: Run): View {
  return run.sent.findLast(({ body }) => body.type === 'view')!.body['view'] as View
}

/** The view service has tried the spares in vain, and then one of them returns. */
function findsARestartedSpare(servers: string[]): void {
  const alone = written(servers)
  for (const name of servers.slice(1)) alone.crash(name)
  afterPasts(alone, [{ says: 'a long outage of every server but the primary', play: waitLong }], (down) => {
    for (const spare of servers.slice(1)) {
      // The view changes count from the spare's first heartbeat.
      const run = down.branch().restart(spare).wait(110)
      const first = latestView(run).number
      for (let ms = 0; ms < 5000 && latestView(run).backup !== spare; ms += 250) run.wait(250)
      const { backup, number } = latestView(run)
      if (backup !== spare || number > first + servers.length)
        run.fail(
          `views did not choose ${spare}, the only running spare, within ${servers.length} view changes`,
        )
    }
  })
}

describe('one scenario', () => {
  test('keeps a write through two failovers', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Two failovers in a row',
      expected:
        'ann writes A, s1 crashes, and later s2 crashes too. bob then reads A from s3. A also survives a failover after s2 has crashed at any point while it stored the next write',
      why: 'a new backup has to receive the log even if no client sends a request',
      hints: ['When does s3 get the log, and how does the view service find out?'],
      hintFor: {
        Linearizable:
          'What did the promoted backup have on its disk? It must replace its log in one sync, before it acknowledges.',
      },
    },
  }, () => {
    const run = written().crash('s1')
    awaitView(run, 's2', 's3', 1000)
    awaitView(run.restart('s1').crash('s2'), 's3', 's1', 1000)
    expect(run.request('s3', GET, 'bob').wait(250)).toSend({ to: 'bob', type: 'get_ok', value: 'A' })
    const next = (one: Run) => one.request('s1', put('B'), 'carl').wait(250)
    for (const one of everyCrash(written(), 's2', next)) {
      awaitView(one.crash('s1').drop({ from: 's1' }), 's2', 's3', 1000)
      expect(one.request('s2', GET, 'bob').wait(250)).toSend({ to: 'bob', type: 'get_ok' })
    }
    expecting(
      'the new backup s3 reports view 2 only once the first log of that view is on its disk',
      reportsOnlyAStoredLog,
    )
    expecting(
      "s1 becomes the backup, and replaces its log with the new primary's, although that is shorter",
      adoptsAShorterLog,
    )
    expecting(
      'the primary is silent, and views promotes s3 only after it has reported synced 2',
      promotesOnlyASyncedBackup,
    )
    expecting(
      'a shorter log replaces that of s1, and the discarded entry never returns, wherever s1 crashes',
      keepsAShorterLog,
    )
  })

  test('fences a primary that has been replaced', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Views and fencing',
      expected:
        'a partition separates s1 from the view service, and s2 takes over. s1 completes no read or write, and rejects both once it learns of the new view',
      why: "a replaced primary doesn't know that it has been replaced",
      hints: ['What does s2 do with a log from view 1?', 'A read has to go through the backup too.'],
    },
  }, () => {
    const run = written().cut(['s1'], ['views'])
    awaitView(run, 's2', 's3', 1000)
    expect(run.request('s2', put('B'), 'bob').wait(250)).toSend({ to: 'bob', type: 'put_ok' })
    for (const [client, request, hint] of [
      [
        'dora',
        put('C'),
        's2 is in a later view, so it must not acknowledge a log from view 1, and s1 must wait for that ack.',
      ],
      [
        'carl',
        GET,
        "s1 can't tell that it has been replaced, so a read has to go through the log and wait for the backup's ack, like a write.",
      ],
    ] as const)
      withHint(hint, () => {
        const { sent } = run.request('s1', request, client).wait(250)
        const reply = sent.find(({ to, body }) => to === client && body.type !== 'error')
        if (reply !== undefined)
          run.fail(`s1 replied ${reply.body.type} to ${client} after s2 had replaced it`, undefined, {
            to: client,
            type: reply.body.type,
          })
      })
    run.heal().wait(150)
    for (const to of ['carl', 'dora'])
      withHint(rules.deposed.hint, () => expect(run).toSend({ to, type: 'error' }))
    expecting(
      'in view 3, s1 sends its log again and waits for a new ack, although it has the same backup as in view 1',
      needsAnAckInEachView,
    )
    expecting('s2 has led view 2, and acknowledges no log of view 1, even after a crash', staysInItsView)
    expecting("a server that isn't the primary replies error to every put and get", rejectsUnlessPrimary)
    expecting(
      "a retry whose entry is already in the log gets an error if the server isn't the primary, or is replaced while the retry waits",
      handlesRetriesInEveryRole,
    )
  })

  test('finds a running spare', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Views and fencing',
      covers: [
        'If any spare is running, choose a running one within as many view changes as there are servers.',
      ],
      expected:
        'of five servers, only the primary and one spare are running, and that spare becomes the backup',
      why: 'the primary serves no requests until it has a working backup',
      hints: ['Does your choice alternate between two crashed servers?', 'Keep the spares in a queue.'],
    },
  }, () => {
    const servers = ['s1', 's2', 's3', 's4', 's5']
    for (const spare of servers.slice(2)) {
      const run = written(servers)
      for (const name of servers.slice(1)) if (name !== spare) run.crash(name)
      awaitView(run, 's1', spare, 4600)
      const last = latestView(run)
      if (last.number > 1 + servers.length) run.fail(`${spare} became the backup only in view ${last.number}`)
    }
    findsARestartedSpare(servers)
  })
})

describe('random runs', () => {
  test('stays linearizable under random faults', {
    meta: {
      rung: 3,
      points: 2,
      section: 'Views and fencing',
      expected:
        'reads and writes are linearizable in 6 random runs with loss, duplicates, partitions and crashes',
      why: 'an implementation can tolerate each fault alone and still fail when two coincide',
      hints: [
        'Find the write that the read missed. Was the server that replied the primary, and had it and its backup stored that write?',
      ],
      hintFor: {
        crash:
          'Find the write that the read missed. Was the server that replied the primary, and had it and its backup synced that write and restored it after a crash?',
      },
    },
  }, () => {
    const requests = Array.from({ length: 24 }, (_, i) => ({
      atMs: i * 70,
      client: `c${i}`,
      to: `s${(Math.floor(i / 2) % 3) + 1}`,
      body: i % 2 === 0 ? GET : put(`v${i}`),
    }))
    const faults = { untilMs: 1400, loss: 0.05, duplicate: 0.1, crashes: 3, downMs: 400, partitions: 1 }
    expect(
      simulated(() => cluster(undefined, [1, 20]), {
        runs: 6,
        run: () => ({ untilMs: 1900, requests, faults }),
        faults: ['losses', 'duplicates', 'crashes'],
      }),
    ).toHold()
    // A cluster that never replies is linearizable too.
    written()
  })
})

describe('every schedule', () => {
  test('keeps an acknowledged write if the primary restarts', {
    meta: {
      rung: 4,
      points: 2,
      section: 'Views and fencing',
      expected:
        "after ann's write, bob and carl read from s1. Neither gets another value in any schedule in which s1 crashes once, even in the middle of a handler",
      why: 'a server can restart before the view service notices, and is then still the primary',
      hints: [
        'What does a restarted primary have in its log? Replace the stored log in one sync, without erasing it first, and read it back in start.',
      ],
    },
  }, () => {
    const run = written().deliverAll().request('s1', GET, 'bob').request('s1', GET, 'carl')
    expect(
      explored(run, { budgets: { crashes: 1, mayCrash: ['s1'], timeouts: 1 }, maxWorlds: 200_000 }),
    ).toHold()
  })

  test('the server follows every rule of the task', {
    meta: {
      rung: 4,
      points: 3,
      section: 'Views and fencing',
      expected:
        'one server follows every rule as its role changes, whatever arrives late and wherever it crashes',
      why: 'the other nodes rely on each of these rules',
      covers: [
        'That includes the requests that are waiting when you lose the role.',
        'A new view needs an acknowledgment even if the log is empty.',
        'A duplicate request waits like any other, but you may answer it immediately if its entry was covered before.',
        rules.replace.says,
      ],
      hints: ['Read the trace from the end. Which view was the server in, and what was in its log?'],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(server.specification)).toHold())
    expectRulesAfterSilence(server.specification)
    outlastsALongOutage()
    servesACrowd()
    expectServerAtScale()
  })

  test('the view service follows every rule of the task', {
    meta: {
      rung: 4,
      points: 3,
      section: 'Two failovers in a row',
      expected: 'the view service follows every rule, whichever servers fall silent and wherever it crashes',
      covers: ['Do so even if no spare seems to be running.', "A restart doesn't reset that count."],
      why: 'one wrong view can promote a server that lacks acknowledged writes',
      hints: ['Read the trace from the end. What had the backup reported in the current view?'],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(views.specification)).toHold())
    expectRulesAfterSilence(views.specification)
    unlessCatchingUp(neverPromotesAStaleBackup)
    expectViewsAtScale()
  })
})
