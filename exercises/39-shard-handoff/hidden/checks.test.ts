/** The hidden checks of the shard server, ordered by level. */
import {
  byHand,
  conforming,
  everyCrash,
  expecting,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
} from 'splitbrain/checks'
import { expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import {
  add,
  cluster,
  passOnLargeShard,
  passOnLookalikes,
  protocol,
  quiet,
  replyTo,
  startMove,
} from './cluster.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { rules } from './rules.ts'
import type { Data } from './shardModel.ts'
import { specification } from './specification.ts'

scenariosOn(() => [protocol()])

test('serves only its own shards', {
  meta: {
    covers: [rules.first.says],
    rung: 1,
    points: 1,
    section: 'Stale routing',
    expected: 'the owner applies each add, and another server replies wrong_owner',
    why: 'a client with a stale routing table can send a request to any server',
    hints: ['How does a server know which shards it starts with?', 'Look in ctx.config.shards.'],
  },
}, () => {
  const run = quiet()
  add(run, 'ann', 1, 's1', 'ok 1', rules.first)
  add(run, 'bob', 1, 's2', 'wrong_owner', rules.reject)
  add(run, 'bob', 1, 's1', 'ok 2', rules.apply)
  add(run, 'bob', 2, 's1', `ok ${2 ** 32 + 2}`, rules.apply, { amount: 2 ** 32 })
})

/** Until installed arrives, the old owner neither serves reads nor reports the move. */
function waitsWhileFrozen(): void {
  const run = quiet()
  startMove(run, 's1', 's2', 1, rules.send)
  if (run.sent.some(({ body }) => body.type === 'moved'))
    run.fail('s1 sent moved for epoch 1 before installed had arrived', rules.early)
  add(run, 'ann', 1, 's1', 'wrong_owner', rules.reject, { amount: 0 })
}

test('stops serving a shard before it sends it', {
  meta: {
    covers: [rules.freeze.says, rules.install.says],
    rung: 2,
    points: 2,
    section: 'Moving a shard under writes',
    expected:
      'after a move, the old owner rejects writes, even if it restarts, and the new owner continues from the same value',
    why: 'a write that the old owner accepts after sending the shard is lost',
    hints: [
      'Who serves the shard while the install is in flight?',
      'Record the freeze on the disk, sync, and then send.',
    ],
  },
}, () => {
  const run = quiet()
  add(run, 'ann', 1, 's1', 'ok 1', rules.apply)
  startMove(run, 's1', 's2', 1, rules.send)
  add(run, 'bob', 1, 's1', 'wrong_owner', rules.freeze)
  run.drop({ type: 'install' }).crash('s1').restart('s1')
  add(run, 'bob', 1, 's1', 'wrong_owner', rules.freeze)
  const resent = startMove(run, 's1', 's2', 1, rules.send)
  if ((resent as Partial<Data>).rows?.[0]?.value !== 1)
    run.fail('the first install was lost, and the second one lacks the counter', rules.contents)
  run.receive('s2', 's1', resent)
  add(run, 'bob', 1, 's2', 'ok 2', rules.install)
  run.deliverAll().receive('s1', 'ctl', { type: 'move', shard: 'x', epoch: 1, to: 's2' })
  expect(run).toSend({ from: 's1', to: 'ctl', type: 'moved' })
  waitsWhileFrozen()
})

/** Delivers the shard to s2, with one counter or none, and fails unless s2 acknowledges it. */
function installAt(run: ScriptedRun, epoch: number, value = 0): ScriptedRun {
  const rows = value === 0 ? [] : [{ key: 'k', value }]
  run.receive('s2', 's1', { type: 'install', shard: 'x', epoch, rows, sessions: [] })
  if (!run.moments.at(-1)!.sent.some(({ body }) => body.type === 'installed'))
    run.fail(`s2 did not reply installed to an install of epoch ${epoch}`, rules.acknowledge)
  return run
}

/** Wherever a crash interrupts an add or an install, its retry takes effect exactly once. */
function retriesAnInterruptedHandler(): void {
  for (const run of everyCrash(quiet(), 's1', (one) => add(one, 'ann', 1, 's1', 'ok 1', rules.apply)))
    add(run, 'ann', 1, 's1', 'ok 1', rules.durable, { step: run.trace.length - 1 })
  for (const run of everyCrash(quiet(), 's2', (one) => installAt(one, 1, 5))) {
    const step = run.trace.length - 1
    add(installAt(run, 1, 5), 'ann', 1, 's2', 'ok 6', rules.durable, { step })
  }
}

test('recognizes a retry after a move', {
  meta: {
    rung: 2,
    points: 2,
    section: 'Duplicates across a move',
    expected:
      'the new owner answers a retry with the original result, does not apply an older request again, and forgets no client',
    why: "the old owner's reply may have been lost",
    hints: [
      'What does the new owner know about earlier requests?',
      "Send each client's seq and result with the rows.",
    ],
  },
}, () => {
  const run = quiet()
  add(run, 'ann', 1, 's1', 'ok 1', rules.apply)
  add(run, 'ann', 2, 's1', 'ok 2', rules.apply)
  add(run, 'bob', 1, 's1', 'ok 3', rules.apply)
  add(run, 'ann', 2, 's1', 'ok 2', rules.retry)
  run.receive('s2', 's1', startMove(run, 's1', 's2', 1, rules.send))
  add(run, 'ann', 2, 's2', 'ok 2', {
    says: rules.retry.says,
    hint: "The sessions have to move with the shard. Send each client's seq and value in the install, and store them on the new owner.",
  })
  run.receive('s2', 'ann', { type: 'add', shard: 'x', key: 'k', amount: 1, seq: 1 })
  add(run, 'bob', 2, 's2', 'ok 4', rules.old)
  passOnLargeShard(quiet())
  retriesAnInterruptedHandler()
})

/** The shard returns to s2 after visiting other servers, where its counter went back to 0. */
function takesAShardBack(): void {
  const run = installAt(quiet(), 1, 5)
  startMove(run, 's2', 's1', 2, rules.send)
  run.receive('s2', 's1', { type: 'installed', shard: 'x', epoch: 2 })
  const step = run.trace.length + 2
  add(installAt(run.branch(), 5, 7), 'ann', 1, 's2', 'ok 8', rules.accept, { step })
  add(installAt(run, 5), 'ann', 1, 's2', 'ok 1', rules.replace, { step })
}

/** s2 restarts while it serves the shard, has frozen it, and has handed it over. An old message follows each time. */
function remembersEpochs(): void {
  const hint =
    "A shard's epoch has to survive a restart, even after the shard has left. Sync it with every change of the shard, and load it in start, or an old message looks new."
  const run = installAt(quiet(), 3, 5)
  const expectIgnored = (epoch: number, wanted: string): void => {
    const restarted = run.branch().crash('s2').restart('s2')
    const step = restarted.trace.length
    // A restart that loses the shard itself is another bug.
    add(restarted.branch(), 'ann', 1, 's2', wanted, rules.durable)
    for (const [from, body, { says }] of [
      ['s1', { type: 'install', shard: 'x', epoch: 1, rows: [], sessions: [] }, rules.duplicate],
      ['ctl', { type: 'move', shard: 'x', epoch: 2, to: 's1' }, rules.late],
    ] as const) {
      const one = restarted.branch().receive('s2', from, body)
      const late = one.trace.length
      const got = replyTo(one, 'ann', 1, 's2')
      if (got !== wanted)
        one.fail(
          `s2 had seen epoch ${epoch}, but after a restart it obeyed the ${body.type} of epoch ${body.epoch}: an add got ${got} instead of ${wanted}`,
          { says, hint },
          step,
          late,
        )
    }
  }
  expectIgnored(3, 'ok 6')
  startMove(run, 's2', 's1', 4, rules.send)
  expectIgnored(4, 'wrong_owner')
  run.receive('s2', 's1', { type: 'installed', shard: 'x', epoch: 4 })
  expectIgnored(4, 'wrong_owner')
  // The first owner still has the shard in its configuration.
  const first = quiet()
  startMove(first, 's1', 's2', 1, rules.send)
  const step = first.deliverAll().crash('s1').restart('s1').trace.length
  add(first, 'ann', 1, 's1', 'wrong_owner', { says: rules.freeze.says, hint }, { step })
}

test('ignores the messages of an earlier move', {
  meta: {
    covers: [rules.late.says, rules.duplicate.says],
    rung: 2,
    points: 2,
    section: 'Duplicates across a move',
    expected:
      'a shard moves to s2 and back, and late duplicates from the first move change nothing on either server',
    why: 'an old copy would erase newer writes or create a second owner',
    hints: [
      'How can a server tell an old message from a new one?',
      "Keep each shard's epoch, even after it has left.",
    ],
  },
}, () => {
  const run = quiet()
  const install = startMove(run, 's1', 's2', 1, rules.send)
  run.deliverAll()
  add(run, 'ann', 1, 's2', 'ok 1', rules.install)
  run.receive('s2', 's1', install)
  add(run, 'bob', 1, 's2', 'ok 2', rules.duplicate)
  startMove(run, 's2', 's1', 2, rules.send)
  run.deliverAll().receive('s2', 's1', install)
  add(run, 'ann', 2, 's2', 'wrong_owner', {
    ...rules.duplicate,
    hint: "Keep a shard's epoch after it has left, even if you delete its data, so that a late install cannot bring it back.",
  })
  add(run.branch(), 'ann', 2, 's1', 'ok 3', rules.install)
  run.receive('s1', 'ctl', { type: 'move', shard: 'x', epoch: 1, to: 's2' })
  add(run.branch(), 'ann', 2, 's1', 'ok 3', {
    ...rules.late,
    hint: "A late move arrived after the shard had come back. Ignore a move whose epoch is below the shard's.",
  })
  run.receive('s1', 's2', { type: 'installed', shard: 'x', epoch: 1 })
  add(run, 'ann', 2, 's1', 'ok 3', {
    ...rules.late,
    hint: "A late installed arrived after the shard had come back. Act on it only if its epoch is the shard's current one.",
  })
  expecting(
    'a shard returns to s2 in a later epoch, and s2 serves the state that came with it',
    takesAShardBack,
  )
  expecting(
    "a server restarts at any stage of a move, and still knows the shard's epoch and whether it owns the shard",
    remembersEpochs,
  )
})

test('follows every rule of the task', {
  meta: {
    rung: 3,
    points: 3,
    section: 'Moving a shard under writes',
    expected:
      'the server follows every rule for several shards, whatever the order of the messages and wherever it crashes',
    why: 'the clients, the controller and the other servers rely on each of these rules',
    hints: ['Read the trace from the end. What was on the disk for this shard, and in which epoch?'],
  },
}, () => {
  inTwoSeries(() => expect(conforming(specification)).toHold())
  expectRulesAfterSilence(specification)
  for (const separator of ':/ ,|.-_#') passOnLookalikes(quiet(), separator)
  expectRulesAtScale()
})

test('counts every write once in random runs', {
  meta: {
    rung: 3,
    points: 2,
    section: 'Moving a shard under writes',
    expected:
      'in 10 random runs with four moves, message loss, duplicates and crashes, no write is lost or applied twice',
    why: 'a handoff can tolerate each fault alone and still fail when two coincide',
    hints: ['Follow the failing write through the trace. Which server applied it, and in which epoch?'],
    hintFor: { crash: 'Find the last crash. Had the server synced everything that it had acknowledged?' },
  },
}, () => {
  expect(
    simulated(() => cluster(8, 4, [1, 15]), {
      runs: 10,
      run: () => ({
        untilMs: 900,
        faults: { untilMs: 400, loss: 0.1, duplicate: 0.1, crashes: 3, mayCrash: ['s1', 's2'], downMs: 5 },
      }),
      sometimes: { type: 'switched', epoch: 4 },
    }),
  ).toHold()
})

test('loses no write wherever the old owner crashes', {
  meta: {
    rung: 4,
    points: 3,
    section: 'Moving a shard under writes',
    expected:
      'two clients write during a move, and in every schedule with one crash of s1, they get different values',
    why: 'a server that sends the shard before its freeze is durable can restart as a second owner',
    hints: [
      'Step through the trace. What had the old owner stored when it sent the shard?',
      'Sync before you send.',
    ],
    hintFor: { crash: 'What if the power fails right after ctx.send?' },
  },
}, () => {
  const run = byHand(cluster(1, 1))
  expect(run.branch().deliverAll().wait(200)).toSend({ from: 's1', to: 'ctl', type: 'moved' })
  run.drop({ type: 'add', from: 'ann', to: 's2' }).drop({ type: 'add', from: 'bob', to: 's1' })
  expect(explored(run, { budgets: { crashes: 1, mayCrash: ['s1'], timeouts: 0 } })).toHold()
})
