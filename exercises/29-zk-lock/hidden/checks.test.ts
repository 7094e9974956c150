/** The hidden checks of ZooKeeper's lock, ordered by level. */
import {
  conforming,
  everyCrash,
  expecting,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
  type TaskRule,
  withHint,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { afterPasts, IDLE, type Past, waitLong } from '../../shared/pasts.ts'
import { cluster, count, isServed, protocol, put, SESSION_MS, start, wrote } from './cluster.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { rules } from './rules.ts'
import { RECOVERY_MS, specification } from './specification.ts'

scenariosOn(() => [protocol()])

const LOCK = 'The lock recipe'
const TWO = 'Session expiry and fencing'
const WAITS = 'Liveness pitfalls'

/** `unwritten` is the rule to blame if a put is confirmed although the store never wrote its value. */
function expectServed(
  run: ScriptedRun,
  values: readonly string[],
  when: string,
  unwritten: TaskRule = rules.reply,
): void {
  for (const value of values) {
    if (!isServed(run, value))
      run.fail(
        `${when}, the put of "${value}" still has no reply`,
        undefined,
        undefined,
        run.lastDelivery({ type: 'put', value }),
      )
    if (!run.outputs.some(({ body }) => body.type === 'wrote' && body['value'] === value))
      run.fail(`the put of "${value}" got put_ok, but the store never wrote that value`, unwritten)
  }
}

/** Waits until all the puts have a reply, but for no longer than the task allows after a fault. */
function recovered(run: ScriptedRun, values: readonly string[]): ScriptedRun {
  const limitMs = RECOVERY_MS * values.length
  for (let ms = 0; ms < limitMs && !values.every((value) => isServed(run, value)); ms += 200) run.wait(200)
  return run
}

function expectRecovery(
  run: ScriptedRun,
  values: readonly string[],
  fault: string,
  unwritten: TaskRule = rules.reply,
): void {
  expectServed(
    recovered(run, values),
    values,
    `${(RECOVERY_MS * values.length) / 1000} seconds after ${fault}`,
    unwritten,
  )
}

/** Starts a run in which every worker has a put, and a1 holds the lock but can't reach the store. */
function held(workers = 3): ScriptedRun {
  const run = start({ workers }).cut(['store'], ['a1'])
  for (let i = 1; i <= workers; i++) put(run, `a${i}`).wait(10)
  return run
}

/** Returns the longest time for which a worker has sent nothing to zk since its first message. */
function longestSilenceMs(run: ScriptedRun, worker: string): number {
  const steps = run.moments.filter(({ sent }) => sent.some(({ from, to }) => from === worker && to === 'zk'))
  const timesUs = [...steps.map(({ timeUs }) => timeUs), run.world.timeUs]
  return Math.max(0, ...timesUs.slice(1).map((us, i) => us - timesUs[i]!)) / 1000
}

/** Waits until a message of this type is in flight. False if none is in 100 ms. */
function comes(run: ScriptedRun, type: string): boolean {
  const isThere = () => run.world.wire.some(({ body }) => body.type === type)
  for (let ms = 0; ms < 100 && !isThere(); ms++) run.wait(1)
  return isThere()
}

/** The network copies the first message of this type, and the copy arrives 50 ms later. */
function copyLater(run: ScriptedRun, type: string): ScriptedRun {
  const { from, to, body, op } = run.world.wire.find((one) => one.body.type === type)!
  return run.duplicate({ type }).take({ kind: 'delay', parcel: { from, to, body, op }, byUs: 50_000 })
}

/** Many puts arrive at one worker at once. */
function servesACrowd(): void {
  const values = Array.from({ length: 70 }, (_, i) => `v${i}`)
  const run = start({ workers: 1, properties: [] })
  for (const value of values) put(run, 'a1', value).deliver({ type: 'put' })
  for (let [served, idleMs] = [0, 0]; served < values.length && idleMs <= RECOVERY_MS; ) {
    // In one long wait, the chain of messages from put to put would be taken for a loop.
    const ms = run.world.wire.length > 0 ? 1 : 50
    const replies = count(run.wait(ms), 'a1', 'put_ok')
    idleMs = replies > served ? 0 : idleMs + ms
    served = replies
  }
  withHint(rules.queue.hint, () =>
    expectServed(run, values, `after ${values.length} puts had been waiting at once`, rules.queue),
  )
}

describe('one message', () => {
  test('creates a znode for a put', {
    meta: {
      rung: 1,
      points: 1,
      section: LOCK,
      expected: 'a client sends put to a1, and a1 sends create to zk with a session and an id',
      why: 'a worker without a znode is not in the queue',
      hints: ['Which fields does create need?', 'Use ctx.send(service, { type: "create", session, id }).'],
    },
  }, () => {
    const run = put(start(), 'a1').deliver({ type: 'put' })
    const create = run.sent.find(({ body }) => body.type === 'create')
    if (create === undefined) return run.fail(`a1 got put and sent no create to zk; ${run.sentWords()}`)
    for (const field of ['session', 'id'])
      if (typeof create.body[field] !== 'string') run.fail(`create needs the field ${field}, a string`)
  })
})

/** The queue reaches a number with two digits. */
function ordersZnodesAsNumbers(): void {
  const run = held(10)
  const watch = run.sent.find(
    ({ from, body }) => from === 'a10' && body.type === 'watch' && Number(body['number']) < 9,
  )
  if (watch !== undefined)
    run.fail(`a10 has znode 10, but watched znode ${String(watch.body['number'])} instead of 9`, {
      ...rules.watch,
      hint: 'Sort the znodes as numbers. Without a comparison function, sort() puts 10 before 9.',
    })
}

/** A duplicate of expired arrives while the worker holds the lock in a later session. */
function ignoresAnOldExpiry(): void {
  const run = put(start({ workers: 1 }).cut(['store'], ['a1']), 'a1').wait(10)
  recovered(run.pause('a1').wait(1000).heal().resume('a1'), ['a1']).wait(200)
  const expired = run.sent.find(({ body }) => body.type === 'expired')
  if (expired === undefined) return
  const creates = count(put(run.cut(['store'], ['a1']), 'a1', 'second').wait(50), 'a1', 'create')
  if (count(run.receive('a1', 'zk', expired.body), 'a1', 'create') > creates)
    run.fail(
      'a1 held the lock, but sent another create on a late expired for an earlier session',
      rules.alive,
    )
}

/** Ends when a1 has had the time to remove its znodes. */
const PARTITION: Past = {
  says: 'a put during a long partition',
  play(run) {
    waitLong(put(run.cut(['a1'], ['zk']), 'a1', 'earlier')).heal()
    expectRecovery(run, ['earlier'], 'a1 could reach zk again')
    run.wait(RECOVERY_MS)
  },
}

function losesEachMessage(idle: ScriptedRun): void {
  for (const type of ['create', 'list', 'nodes', 'watch', 'gone', 'write', 'written']) {
    const run = idle.branch()
    for (const [name, value] of [
      ['a1', 'first'],
      ['a1', 'second'],
      ['a2', 'other'],
    ] as const)
      put(run, name, value).deliver({ type: 'put' })
    for (let waited = 0; waited < 100 && !run.world.wire.some(({ body }) => body.type === type); waited++)
      run.wait(1)
    run.drop({ type }).wait(2000)
    expectServed(run, ['first', 'second', 'other'], `two seconds after ${type} was lost`)
  }
}

describe('one scenario', () => {
  test('writes, replies and releases the lock', {
    meta: {
      rung: 2,
      points: 2,
      section: LOCK,
      expected:
        "with no contention, a1 writes with its znode's number as the token, replies put_ok after written, and removes the znode. Then a2 does the same",
      why: 'the store recognizes a stale writer by its token',
      hints: [
        'Which is the first step of the recipe that is missing from the trace?',
        'List the znodes. If no number is below yours, write. After written, reply and remove your znode.',
      ],
      covers: [
        'While the lock is free and nothing fails, take each step of the recipe at once, without waiting for a timer.',
      ],
    },
  }, () => {
    const run = put(start(), 'a1').deliver({ type: 'put' }).wait(200)
    if (wrote(run) !== 'a1') run.fail('the value had not been written 200 ms after the put')
    expectServed(run, ['a1'], '200 ms after the put')
    expect(run).toSend({ from: 'a1', to: 'zk', type: 'remove', number: 1 })
    put(run, 'a2').wait(200)
    expectServed(run, ['a2'], '200 ms after the second put')
  })

  test('serves concurrent and later puts', {
    meta: {
      rung: 2,
      points: 1,
      section: LOCK,
      expected:
        'two clients send put to a1 at once, one with the empty string, and a third follows a second later. All three values are written and confirmed',
      why: 'a worker has more than one client',
      hints: [
        'What happens to a put that arrives while you are busy, or after your session has expired?',
        'Queue the puts, and never reuse the name of an expired session.',
      ],
    },
  }, () => {
    const run = put(put(start(), 'a1', ''), 'a1', 'constructor').wait(1000)
    put(run, 'a1', 'late').wait(1000)
    expectServed(run, ['', 'constructor', 'late'], 'a second after the last put')
  })

  test('lists again when its predecessor disappears', {
    meta: {
      rung: 2,
      points: 2,
      section: LOCK,
      expected:
        "a1 holds the lock but can't reach the store, while a2 and a3 wait. a2 crashes and its session expires, but a3 does not write. When the partition heals, a1 writes, and then a3",
      why: 'your predecessor may have been waiting too',
      hints: [
        'When a3 hears that znode 2 is gone, what does it actually know?',
        'List the znodes again, and find your new predecessor.',
      ],
    },
  }, () => {
    const run = held().crash('a2').wait(1000)
    if (wrote(run) !== '' && longestSilenceMs(run, 'a1') >= SESSION_MS)
      run.fail(
        `a1 sent zk nothing while it waited for the store, so its session expired and ${wrote(run)} was written`,
        {
          says: rules.alive.says,
          hint: 'Messages to the store do not keep a session alive. Ping zk while you wait for written.',
        },
        { from: 'a1', to: 'store' },
      )
    if (wrote(run) !== '') run.fail(`${wrote(run)} was written while a1 held the lock`)
    recovered(run.heal(), ['a1', 'a3'])
    if (wrote(run) !== 'a1 a3') run.fail(`the store wrote ${wrote(run) || 'nothing'} instead of a1 a3`)
  })

  test('ignores a stale list', {
    meta: {
      rung: 2,
      points: 2,
      section: TWO,
      expected:
        'a duplicate list request from a1 gets an empty list, which is delayed. It arrives when a2 holds the lock and a1 has a new znode, and a1 does not write',
      why: "the list is older than both a1's znode and a2's",
      hints: [
        'Which number must a list contain if it is newer than your znode?',
        'Ignore a list without your own number, and ask again.',
      ],
    },
  }, () => {
    const run = put(start({ workers: 2 }), 'a1', 'first')
    if (!comes(run, 'list')) run.fail('a1 received a put, but never sent list to zk')
    copyLater(run, 'list').wait(40)
    expectServed(run, ['first'], 'after 40 ms without contention')
    comes(run, 'nodes')
    const list = { to: 'a1', type: 'nodes' }
    put(run.cut(['store'], ['a2']), 'a2').deliverAll(list)
    put(run, 'a1', 'second').deliverAll(list)
    if (run.world.wire.some((one) => one.to === 'a1' && one.body.type === 'nodes')) run.deliver(list)
    if (wrote(run.deliverAll()) !== 'first')
      run.fail('a1 received an old list and wrote, although a2 held the lock', rules.turn)
    expectRecovery(run.heal(), ['a2', 'second'], 'the partition healed')
  })

  test('keeps its session alive while it waits', {
    meta: {
      rung: 2,
      points: 2,
      section: LOCK,
      expected:
        'a1 holds the lock for 2.5 s while a2 and a3 wait, and a2 gets a new put every 50 ms. No session expires, and all three write in the order of their numbers',
      why: 'a session expires after 300 ms of silence, and takes its place in the queue with it',
      hints: [
        'What does zk hear from a waiting worker?',
        'Any message keeps the session alive, such as a ping every 100 ms.',
      ],
    },
  }, () => {
    const run = held().wait(1500)
    for (let i = 0; i < 20; i++) put(run, 'a2', `more ${i}`).wait(50)
    recovered(run.heal(), ['a1', 'a2', 'a3'])
    if (count(run, 'zk', 'expired') > 0)
      run.fail('a session expired although its worker was up and could reach zk', rules.alive, {
        type: 'expired',
      })
    const first = wrote(run).split(' ').slice(0, 3).join(' ')
    if (first !== 'a1 a2 a3') run.fail(`the store first wrote ${first || 'nothing'} instead of a1 a2 a3`)
  })

  test('avoids the herd effect', {
    meta: {
      rung: 2,
      points: 2,
      section: LOCK,
      expected:
        'eight workers want the lock at once, and zk sends at most 12 gone messages before all have written',
      why: 'with a thousand workers, every release would wake a thousand: the herd effect',
      hints: ['Whose znode do you watch?', 'Watch the largest number below your own. The list is unordered.'],
      covers: ['When eight workers want the lock at once, `zk` must send at most 12 `gone` messages.'],
    },
  }, () => {
    const run = held(8).heal()
    const names = Array.from({ length: 8 }, (_, i) => `a${i + 1}`)
    expectRecovery(run, names, 'the partition healed')
    const woken = count(run, 'zk', 'gone')
    if (woken > 12) run.fail(`zk sent gone ${woken} times for eight workers`, rules.watch, { type: 'watch' })
    expecting('ten workers want the lock, and the one with znode 10 watches znode 9', ordersZnodesAsNumbers)
  })

  test('retries create without leaving a second znode', {
    meta: {
      rung: 2,
      points: 2,
      section: WAITS,
      expected:
        'the reply to create is lost, but a1 still writes within 2 seconds and leaves no second znode. The same holds if a duplicate of an earlier created arrives first',
      why: 'otherwise a1 waits behind its own first znode, or looks for one that no longer exists',
      hints: [
        'What does a1 send when create gets no reply? A retry with another id creates a second znode.',
        'Retry with the same id.',
        'Use a new id for each lock, and compare it with the id in created.',
      ],
    },
  }, () => {
    const run = put(start(), 'a1')
      .deliver({ type: 'put' })
      .deliver({ type: 'create' })
      .drop({ type: 'created' })
    expectServed(run.wait(2000), ['a1'], 'two seconds after the reply to create was lost')
    put(run, 'a2').wait(1000)
    expectServed(run, ['a2'], 'a second after a1 was done')
    const twice = put(start(), 'a1', 'first')
    if (!comes(twice, 'created')) return
    copyLater(twice, 'created')
    put(twice.wait(40), 'a1', 'second').deliver({ type: 'put' }).deliver({ type: 'created' })
    withHint('Use a new id for each znode, and ignore a `created` that has another id.', () =>
      expectRecovery(twice, ['second'], 'a duplicate of an earlier created'),
    )
  })

  test('recovers from any single lost message', {
    meta: {
      rung: 2,
      points: 2,
      section: WAITS,
      expected:
        'a1 has two clients and a2 has one. Whichever single message is lost between the workers, zk and the store, all three get their replies within 2 seconds',
      why: 'otherwise one lost message blocks every worker',
      hints: [
        'Which reply is the worker waiting for, and what happens if it never arrives?',
        'Retry every request on a timer. That includes remove, because your znode may exist until removed arrives.',
      ],
    },
  }, () => {
    losesEachMessage(start())
  })

  test('reacquires the lock after its session expires', {
    meta: {
      rung: 2,
      points: 2,
      section: TWO,
      expected:
        'a1 is paused for a second while it holds the lock, so its session expires and a2 writes. When a1 resumes, it acquires the lock again and writes within 5 seconds. It also recovers from a long partition',
      why: "the store has refused the write, and a1's client is still waiting",
      hints: [
        'What do refused and expired tell you, in each of your states?',
        'Your znode is gone. Start over with a new session and a new id.',
      ],
    },
  }, () => {
    const run = put(start().cut(['store'], ['a1']), 'a1').wait(10)
    put(run.pause('a1'), 'a2').wait(1000)
    expectServed(run, ['a2'], 'after a1 had been paused for a second')
    expectRecovery(run.heal().resume('a1'), ['a1'], 'a1 resumed')
    const late = put(start(), 'a1', 'first')
    for (let waited = 0; waited < 100 && !isServed(late, 'first'); waited++) late.wait(1)
    late.drop({ type: 'remove' }).cut(['a1'], ['zk']).wait(1000).heal()
    withHint('A session can expire while you wait for `removed` too. Handle `expired` in every state.', () =>
      expectRecovery(
        put(late, 'a1', 'second'),
        ['second'],
        'a partition that kept a1 from releasing the lock',
      ),
    )
    const away = put(start({ workers: 1 }).cut(['a1'], ['zk']), 'a1')
    for (let second = 0; second < 30; second++) away.wait(1000).drop({ to: 'zk' })
    withHint('Keep retrying however long zk is silent, and cap any backoff well below 5 seconds.', () =>
      expectRecovery(away.heal(), ['a1'], 'a partition of 30 seconds'),
    )
    expecting(
      'a1 holds the lock in a new session, and ignores a late expired for the old one',
      ignoresAnOldExpiry,
    )
  })

  test('starts a new session after a restart', {
    meta: {
      rung: 2,
      points: 2,
      section: WAITS,
      expected:
        'a1 crashes while it holds the lock and restarts at once. It writes a new put within 5 seconds, even if it crashes again while it starts',
      why: 'the old znode exists until its session expires, and your pings could keep that session alive',
      hints: [
        'Which session does a1 use after the restart?',
        'It needs a new one. Count the boots on the disk, and include the count in the name.',
      ],
    },
  }, () => {
    for (const ms of [3, 4, 5, 6, 7]) {
      const run = put(start(), 'a1', 'old').deliver({ type: 'put' }).wait(ms).crash('a1').restart('a1')
      expectRecovery(put(run, 'a1', 'new'), ['new'], 'a1 crashed while holding the lock', rules.value)
    }
    // The second crash comes at any point of start, which may be replacing the count of boots.
    const down = put(start(), 'a1', 'old').deliver({ type: 'put' }).wait(5).crash('a1')
    for (const one of everyCrash(down, 'a1', (run) => run.restart('a1')))
      expectRecovery(put(one, 'a1', 'new'), ['new'], 'a1 crashed again while it was starting', {
        ...rules.value,
        after: {
          crash:
            'A crash during start must not bring back an earlier session. Replace the count of boots in one sync.',
        },
      })
  })
})

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: TWO,
      expected:
        'a worker follows every rule, whichever messages are lost, duplicated or delayed, and wherever it is paused or crashes',
      why: 'the clients and the other workers rely on each of these rules',
      hints: ['Read the trace from the end. Which znodes existed, and which replies did the worker act on?'],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    servesACrowd()
    afterPasts(start(), [IDLE, PARTITION], losesEachMessage)
    expectRulesAtScale()
  })

  test('writes in turn and serves every client in random runs', {
    meta: {
      rung: 3,
      points: 2,
      section: TWO,
      expected:
        "in 40 random runs with message loss, duplicates, crashes, partitions and pauses, no worker writes out of turn, no client gets put_ok before its value is written, and every client of a worker that doesn't crash eventually gets a reply",
      why: 'a worker can tolerate each fault alone and still fail when two coincide',
      hints: ["Follow one worker's znode through the trace. Which replies did the worker act on?"],
      hintFor: {
        InTurn:
          'Accept `created` only for your current id, and a list only if it contains your own number. Compare numbers as numbers, and list again after `gone`.',
        Written:
          'Compare the token in `written` with that of your current write. `refused` means that the value was not written.',
        Served:
          'Which znode is first in line at the end of the trace, and who keeps its session alive? Retry remove, like every other request, until its reply arrives.',
      },
    },
  }, () => {
    const requests = Array.from({ length: 9 }, (_, i) => ({
      atMs: 100 + 70 * i,
      client: `c${i}`,
      to: `a${1 + (i % 3)}`,
      body: { type: 'put', value: `x${i}` },
    }))
    expect(
      simulated(() => cluster({ properties: ['InTurn', 'Written', 'Served'], delayMs: [1, 20] }), {
        runs: 40,
        run: (n) => ({
          untilMs: 9000,
          maxSteps: 20_000,
          requests,
          faults: {
            untilMs: 1500,
            sparesClients: true,
            loss: n % 2 === 0 ? 0.1 : 0,
            duplicate: 0.1,
            crashes: n % 3,
            mayCrash: ['a1'],
            downMs: 400,
            partitions: n % 2,
            partitionMs: 500,
            pauses: n % 3,
            pauseMs: 600,
          },
        }),
        faults: ['losses', 'duplicates', 'crashes of a1', 'partitions', 'pauses'],
        sometimes: { type: 'wrote' },
      }),
    ).toHold()
  })
})

/** a1 is done. Copies of the answers that it got are still on their way. Now two clients come, to a2 and to a1. */
function lateAnswers(): ScriptedRun {
  const run = put(start({ workers: 2, properties: ['InTurn', 'Written'] }), 'a1', 'first').deliver({
    type: 'put',
  })
  for (const type of ['create', 'created', 'list', 'nodes', 'write', 'written', 'remove', 'removed']) {
    if (!run.world.wire.some(({ body }) => body.type === type)) continue
    if (type === 'created' || type === 'written') run.duplicate({ type })
    run.deliver({ type })
  }
  return put(put(run, 'a2'), 'a1', 'second')
}

describe('every schedule', () => {
  test('writes only in turn in every schedule', {
    meta: {
      rung: 4,
      points: 2,
      section: TWO,
      expected:
        'two or three workers want the lock, in one case while duplicates of old replies are in flight. In every delivery order, even if a timer fires early, no worker writes out of turn',
      why: "the store can't tell whether a larger token waited for its turn",
      hints: [
        'What was the last reply that this worker acted on?',
        'Check that a late reply belongs to your current request.',
      ],
      hintFor: {
        InTurn:
          'Accept `created` only for your current id, and a list only if it contains your own number. Compare numbers as numbers, and list again after `gone`.',
        Written:
          'Compare the token in `written` with that of your current write. `refused` means that the value was not written.',
      },
    },
  }, () => {
    const two = put(put(start({ workers: 2 }), 'a1'), 'a2')
    expectServed(two.branch().wait(2000), ['a1', 'a2'], 'after two seconds without faults')
    const three = put(put(put(start(), 'a1'), 'a2'), 'a3')
    for (const [run, timeouts] of [
      [two, 1],
      [three, 0],
      [lateAnswers(), 0],
    ] as const)
      expect(explored(run, { budgets: { timeouts }, maxWorlds: 300_000 })).toHold()
  })
})
