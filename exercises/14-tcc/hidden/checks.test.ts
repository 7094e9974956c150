/** The hidden checks of try, confirm and cancel, ordered by level. */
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
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { available, bank, type ClusterOptions, cluster, protocol } from './cluster.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import { rules, specification } from './specification.ts'

scenariosOn(() => [protocol()])

type Asked = 'try' | 'confirm' | 'cancel'

/** Sends a request to the bank, and returns the type of its reply, or null if it sent none. */
function ask(run: ScriptedRun, type: Asked, tx = 't1', amount = 30, from = 'app'): string | null {
  const before = run.sent.length
  run.receive('bank', from, { type, tx, amount })
  const answers = run.sent.slice(before).filter((sent) => sent.from === 'bank')
  const wrong = answers.find((sent) => sent.to !== from || sent.body['tx'] !== tx)
  if (wrong !== undefined)
    run.fail(
      `${from} sent a request about ${nameOf(tx)}, but the bank replied to ${wrong.to} about ${nameOf(wrong.body['tx'])}`,
      rules.reply,
    )
  return answers.at(-1)?.body.type ?? null
}

const nameOf = (tx: unknown) => (tx === '' ? 'the purchase with an empty name' : String(tx))

function expectAnswer(run: ScriptedRun, answer: string | null, wanted: string, when: string): void {
  if (answer === null) run.fail(`${when}, the bank did not reply`, rules.reply)
  if (answer !== wanted) run.fail(`${when}, the bank replied ${answer} instead of ${wanted}`)
}

function expectAvailable(run: ScriptedRun, wanted: number, when: string): void {
  const now = available(run)
  if (now === wanted) return
  if (now === null) run.fail(`${when}, the bank had not reported the available amount`, rules.report)
  run.fail(`${when}, the bank reported ${String(now)} as available instead of ${wanted}`)
}

/** Crashes and restarts the bank, which must then report `wanted`. */
function powerCut(run: ScriptedRun, wanted: number, when: string): void {
  const before = run.outputs.length
  run.crash('bank').restart('bank')
  if (run.outputs.length === before)
    run.fail(`${when}, the bank reported nothing when it restarted`, rules.report)
  expectAvailable(run, wanted, `${when} and a restart`)
}

describe('one message', () => {
  test('reserves funds on Try only if they are available', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Reserving instead of locking',
      expected:
        'the bank reports 100 when it starts. A Try for 30 gets reserved and leaves 70, a Try for 100 leaves 0, and a Try for 101 is refused',
      why: 'the app relies on the reservation when it decides to confirm',
      hints: [
        'Compare message.body.amount with the available amount before you reserve.',
        'If it fits, store the reservation, output { type: "account", available }, and reply { type: "reserved", tx }.',
      ],
    },
  }, () => {
    for (const [balance, amount] of [
      [100, 30],
      [100, 100],
      [250, 101],
      [100, 0],
    ] as const) {
      const run = bank({ balance })
      expectAnswer(run, ask(run, 'try', 't1', amount), 'reserved', `after a Try for ${amount} of ${balance}`)
      expectAvailable(run, balance - amount, `after a Try for ${amount} of ${balance}`)
    }
    const run = bank()
    expectAnswer(run, ask(run, 'try', 't1', 101), 'refused', 'after a Try for 101 of 100')
    expectAvailable(run, 100, 'after a Try that was refused')
  })

  test('spends the reservation on Confirm', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Reserving instead of locking',
      expected: 'with 30 of 100 reserved, a Confirm gets done and 70 remain available',
      why: 'the money stopped being available when it was reserved',
      hints: ['Should a Confirm change the available amount? A reservation of 0 is a reservation too.'],
    },
  }, () => {
    for (const amount of [30, 0]) {
      const run = bank()
      ask(run, 'try', 't1', amount)
      expectAnswer(run, ask(run, 'confirm', 't1', amount), 'done', `after a Confirm for ${amount}`)
      expectAvailable(run, 100 - amount, `after a Confirm for ${amount}`)
    }
  })

  test('releases the reservation on Cancel', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Reserving instead of locking',
      expected: 'with 30 of 100 reserved, a Cancel gets done and 100 are available again',
      why: 'the purchase failed, so the customer has to get the money back',
      hints: ['Release the amount that you stored for this tx, and output the new total.'],
    },
  }, () => {
    const run = bank()
    ask(run, 'try', 't1', 30)
    expectAnswer(run, ask(run, 'cancel'), 'done', 'after a Cancel')
    expectAvailable(run, 100, 'after a Cancel')
  })

  test('rejects an invalid Confirm or Cancel', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Idempotence and the fence log',
      expected:
        'a Confirm without a reservation (including one after a Cancel) gets failed, and so does a Cancel after a Confirm. The available amount stays the same',
      why: 'replying "done" would hide the error until someone reconciles the accounts',
      hints: [
        'What does the bank need to remember about a purchase to detect this?',
        'Record whether each purchase is reserved, confirmed or canceled, and check that first.',
      ],
    },
  }, () => {
    const unknown = bank()
    expectAnswer(unknown, ask(unknown, 'confirm'), 'failed', 'after a Confirm without a Try')
    const refused = bank()
    ask(refused, 'try', 't1', 101)
    expectAnswer(
      refused,
      ask(refused, 'confirm', 't1', 101),
      'failed',
      'after a Confirm for a Try that was refused',
    )
    const cancelled = bank()
    ask(cancelled, 'try', 't1', 30)
    ask(cancelled, 'cancel')
    expectAnswer(cancelled, ask(cancelled, 'confirm'), 'failed', 'after a Confirm that came after a Cancel')
    const confirmed = bank()
    ask(confirmed, 'try', 't1', 30)
    ask(confirmed, 'confirm')
    expectAnswer(confirmed, ask(confirmed, 'cancel'), 'failed', 'after a Cancel that came after a Confirm')
    for (const run of [unknown, refused, cancelled]) expectAvailable(run, 100, 'after a Confirm that failed')
    expectAvailable(confirmed, 70, 'after a Cancel that failed')
    const run = bank()
    ask(run, 'confirm')
    const step = run.trace.length
    if (ask(run, 'try') === 'refused')
      run.fail(
        'after a failed Confirm, the bank refused a Try for 30 of 100',
        rules.afterMistake,
        step,
        run.trace.length,
      )
  })
})

/** Wherever the bank crashes during a Try, the retry leaves the amount reserved exactly once. */
function reservesAtomically(): void {
  for (const run of everyCrash(bank(), 'bank', (one) => ask(one, 'try'))) {
    const crash = run.trace.length - 1
    ask(run, 'try')
    if (available(run) !== 70)
      run.fail(
        `after a crash in a Try for 30 of 100 and its retry, the bank reported ${String(available(run))} as available instead of 70`,
        {
          says: rules.amount.says,
          hint: "Store the funds and the purchase's record in one sync, so that a crash keeps both or neither.",
        },
        crash,
      )
  }
}

describe('one scenario', () => {
  test('releases nothing on an empty rollback', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Empty rollback',
      expected:
        'a Cancel that arrives before its Try, or after a refused Try, gets done and leaves the available amount unchanged, even while another purchase holds a reservation',
      why: 'the bank would create money that the customer could spend',
      hints: [
        'How much has this purchase reserved? A Cancel without a reservation of its own releases nothing, and still gets done.',
        'Release only what this purchase has reserved, which may be nothing.',
      ],
    },
  }, () => {
    for (const reserved of [0, 50]) {
      const run = bank()
      if (reserved > 0) ask(run, 'try', 't2', reserved)
      expectAnswer(run, ask(run, 'cancel'), 'done', 'after a Cancel before its Try')
      expectAvailable(run, 100 - reserved, 'after a Cancel before its Try')
      // The bank has to act on the amount that it reports.
      if (reserved === 0)
        expectAnswer(run, ask(run, 'try', 't3', 101), 'refused', 'after a Try for 101 of 100')
    }
    const run = bank()
    ask(run, 'try', 't1', 101)
    expectAnswer(run, ask(run, 'cancel', 't1', 101), 'done', 'after a Cancel for a Try that was refused')
    expectAvailable(run, 100, 'after a Cancel for a Try that was refused')
  })

  test('refuses a Try that comes after its Cancel', {
    meta: {
      rung: 2,
      points: 3,
      section: 'The hanging Try',
      expected:
        'a Try that arrives after its Cancel is refused, and so are its duplicates, even after a crash or 50 other purchases',
      why: 'the app considers the purchase finished, so the reservation would never be released',
      hints: [
        'How can the bank tell that this Try is too late? Does the empty rollback leave a record on the disk, and is that kept forever?',
        'A Cancel that finds no reservation writes a record to disk and syncs it before replying, and the Try looks for that record.',
        'A duplicate can arrive at any time, so the record has to stay.',
      ],
    },
  }, () => {
    for (const amount of [30, 0]) {
      const run = bank()
      const late = () => {
        expectAnswer(run, ask(run, 'try', 't1', amount), 'refused', `after a late Try for ${amount}`)
        expectAvailable(run, 100, `after a late Try for ${amount}`)
      }
      ask(run, 'cancel', 't1', amount)
      for (let copy = 0; copy < 3; copy++) late()
      ask(run, 'cancel', 't1', amount)
      late()
      powerCut(run, 100, 'after a late Try')
      late()
      for (let i = 0; i < 50; i++) {
        ask(run, 'try', `other ${i}`, 1)
        ask(run, 'cancel', `other ${i}`, 1)
      }
      late()
    }
  })

  test('handles duplicate requests idempotently', {
    meta: {
      rung: 2,
      points: 3,
      section: 'Idempotence and the fence log',
      expected:
        'every request arrives three times. The duplicates get the same reply and change nothing, and a Try that is repeated after the Confirm or Cancel reserves nothing',
      why: 'replies can be lost, so the app retries its requests',
      hints: [
        'What does the bank know about a purchase when a duplicate arrives?',
        'Check the record first, and change the money only if the record changes.',
      ],
    },
  }, () => {
    for (const [decision, left] of [
      ['confirm', 70],
      ['cancel', 100],
    ] as const) {
      const run = bank()
      for (let copy = 1; copy <= 3; copy++) {
        expectAnswer(run, ask(run, 'try', 't1', 30), 'reserved', `after delivery ${copy} of a Try`)
        expectAvailable(run, 70, `after delivery ${copy} of a Try for 30`)
      }
      for (let copy = 1; copy <= 3; copy++) {
        expectAnswer(run, ask(run, decision), 'done', `after delivery ${copy} of a ${decision}`)
        expectAvailable(run, left, `after delivery ${copy} of a ${decision}`)
      }
      ask(run, 'try', 't1', 30)
      expectAvailable(run, left, `after a Try that was repeated after the ${decision}`)
      expectAnswer(run, ask(run, decision), 'done', `after one more ${decision}`)
      expectAvailable(run, left, `after one more ${decision}`)
      // The bank has to act on the amount that it reports.
      expectAnswer(
        run,
        ask(run, 'try', 'more', left + 1),
        'refused',
        `after a Try for ${left + 1} of ${left}`,
      )
      expectAnswer(run, ask(run, 'try', 'all', left), 'reserved', `after a Try for ${left} of ${left}`)
    }
  })

  test('never reserves the same funds twice', {
    meta: {
      rung: 2,
      points: 2,
      section: 'The complete algorithm',
      expected:
        'while t1 holds 60 of 100, a Try for 60 is refused. Once t1 is canceled, t3 can reserve 60. After t3 is confirmed, a Try for 41 is refused and a Try for 40 succeeds',
      why: 'both purchases could be confirmed, overdrawing the account',
      hints: [
        "Reserved money is still in the account, but it isn't available.",
        'available = balance - reserved - spent',
      ],
    },
  }, () => {
    const run = bank()
    ask(run, 'try', 't1', 60)
    expectAnswer(run, ask(run, 'try', 't2', 60), 'refused', 'after a Try for 60 while 60 of 100 are reserved')
    expectAvailable(run, 40, 'after a Try for 60 while 60 of 100 are reserved')
    ask(run, 'cancel', 't1', 60)
    expectAnswer(run, ask(run, 'try', 't3', 60), 'reserved', 'after a Try for 60, when t1 was canceled')
    ask(run, 'confirm', 't3', 60)
    expectAnswer(run, ask(run, 'try', 't4', 41), 'refused', 'after a Try for 41 while 60 of 100 are spent')
    expectAnswer(run, ask(run, 'try', 't5', 40), 'reserved', 'after a Try for 40 while 60 of 100 are spent')
    expectAvailable(run, 0, 'after 60 were spent and 40 reserved')
  })

  test('recovers its purchases after a crash', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Idempotence and the fence log',
      expected:
        'the bank crashes after a Try, a Confirm and a Cancel. Each time, it reports the correct amount when it restarts, and a duplicate of the last request gets the same reply',
      why: 'once the reply has been sent, the app relies on it',
      hints: [
        'Only synced writes survive a crash.',
        'Write and sync before you reply. In start(ctx), read the disk and output the available amount.',
      ],
    },
  }, () => {
    for (const [decision, left] of [
      ['confirm', 70],
      ['cancel', 100],
    ] as const) {
      const run = bank()
      powerCut(run, 100, 'before the first purchase')
      ask(run, 'try', 't1', 30)
      powerCut(run, 70, 'after a Try for 30')
      expectAnswer(
        run,
        ask(run, 'try', 't1', 30),
        'reserved',
        'after a Try that was repeated after a restart',
      )
      expectAvailable(run, 70, 'after a Try that was repeated after a restart')
      ask(run, decision)
      powerCut(run, left, `after a ${decision}`)
      expectAnswer(run, ask(run, decision), 'done', `after a ${decision} that was repeated after a restart`)
      expectAvailable(run, left, `after a ${decision} that was repeated after a restart`)
    }
    expecting(
      'wherever the bank crashes during a Try, the retry leaves the amount reserved exactly once',
      reservesAtomically,
    )
  })

  test('tracks each purchase separately', {
    meta: {
      rung: 2,
      points: 2,
      section: 'The complete algorithm',
      expected:
        'two apps have three purchases open at once, with IDs such as t1 and t10. One is confirmed, one is canceled and one stays open, and each app gets its own replies',
      why: "one purchase would be settled with another one's money",
      hints: [
        'Which purchase is the request about? Use its tx exactly as it arrived, and reply to its sender.',
        'Store the amount and status under the exact tx, and reply to message.from.',
      ],
    },
  }, () => {
    for (const [one, other, third] of [
      ['t1', 't10', 't'],
      ['t10', 't1', 't 1'],
      ['constructor', '', '0'],
      ['', 'toString', 'null'],
      ['t1', 'T1', 't1 '],
      ['t', ':t', 't:'],
      ['t', '/t', 't/'],
    ] as const) {
      const run = bank({ names: ['app', 'web', 'bank'] })
      const what = `after ${[one, other, third].map((tx) => `"${tx}"`).join(', ')}`
      expectAnswer(run, ask(run, 'try', one, 1), 'reserved', what)
      expectAnswer(run, ask(run, 'try', other, 20, 'web'), 'reserved', what)
      expectAnswer(run, ask(run, 'try', third, 30), 'reserved', what)
      expectAvailable(run, 49, `${what} had reserved 1, 20 and 30`)
      expectAnswer(run, ask(run, 'confirm', one, 1), 'done', what)
      expectAnswer(run, ask(run, 'cancel', other, 20, 'web'), 'done', what)
      expectAvailable(run, 69, `${what}: the first was confirmed and the second cancelled`)
      powerCut(run, 69, what)
      expectAnswer(run, ask(run, 'cancel', third), 'done', what)
      expectAvailable(run, 99, `${what}: the third was cancelled as well`)
      expectAnswer(run, ask(run, 'confirm', one, 1), 'done', `${what}: the first Confirm was repeated`)
      expectAnswer(run, ask(run, 'try', other, 20, 'web'), 'refused', `${what}: the second Try was repeated`)
    }
  })
})

/** Together they are more than the account has, so some have to be refused. */
const AMOUNTS = [60, 50, 45, 35, 30, 25, 20, 10]

const requests = AMOUNTS.map((amount, n) => ({
  atMs: 120 * n,
  client: `c${n}`,
  to: 'app',
  body: { type: 'begin', tx: `t${n}`, amount, ticket: n % 3 !== 1 },
}))

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: 'The complete algorithm',
      expected: 'the bank follows every rule, whatever the order of the requests and wherever it crashes',
      why: 'the apps rely on each of these rules',
      hints: [
        'Read the trace from the end. What had the bank been told about this purchase, and what became of its record?',
      ],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    expectRulesAtLargeSizes()
  })

  test('reports the correct balance in random runs', {
    meta: {
      rung: 3,
      points: 2,
      section: 'The complete algorithm',
      expected:
        'in 60 random runs of eight purchases, with message loss, duplicates, partitions and crashes, the bank never reports a wrong amount, and every purchase is eventually paid or canceled',
      why: 'code that tolerates each of these faults alone can still fail when two of them coincide',
      hints: [
        'Find the first wrong amount in the trace. Which purchase caused it, and what had the bank received about it before? Every Cancel has to leave a record, even after a refused Try.',
      ],
      hintFor: {
        Ends: 'The app waits for done. Which request does the bank never answer that way?',
      },
    },
  }, () => {
    expect(
      simulated(
        (n) => cluster({ properties: ['RightBooks', 'Ends'], delayMs: [1, n % 2 === 0 ? 60 : 500] }),
        {
          runs: 60,
          run: (n) => ({
            untilMs: 12_000,
            maxSteps: 50_000,
            requests,
            faults: {
              untilMs: 2000,
              sparesClients: true,
              loss: n % 2 === 0 ? 0.2 : 0,
              duplicate: 0.2,
              crashes: n % 5,
              partitions: n % 3,
              downMs: 300,
            },
          }),
          faults: ['losses', 'duplicates', 'crashes', 'partitions'],
          sometimes: { type: 'purchase', phase: 'confirm', over: true },
        },
      ),
    ).toHold()
  })
})

/** The app has been asked for two purchases: one with a ticket, and one without. */
function twoPurchases(amounts: readonly [number, number], options: ClusterOptions = {}): ScriptedRun {
  const run = byHand(cluster(options))
  for (const [i, amount] of amounts.entries())
    run
      .request('app', { type: 'begin', tx: `t${i + 1}`, amount, ticket: i === 0 }, `client ${i + 1}`)
      .deliver({ to: 'app', type: 'begin' })
  return run
}

describe('every schedule', () => {
  test('reports the correct balance in every schedule', {
    meta: {
      rung: 4,
      points: 4,
      section: 'The complete algorithm',
      expected:
        'two purchases share the account, and the second is canceled. Every reported amount is correct in all schedules with one crash of the bank or one duplicate',
      why: 'a crash between two lines of a handler leaves the first one done and the second one undone',
      hints: [
        'Step through the trace. What had the bank been told about each purchase, and what became of its record?',
      ],
      hintFor: {
        crash:
          'Step through the trace. What had the bank stored when it gave the wrong amount? The record and the money have to reach the disk atomically, in one write or under one sync.',
      },
    },
  }, () => {
    for (const amounts of [
      [30, 50],
      [60, 60],
    ] as const) {
      const run = twoPurchases(amounts)
      expect(run.branch().deliverAll()).toSend({ from: 'bank', type: 'reserved' })
      expect(
        explored(run, { budgets: { crashes: 1, mayCrash: ['bank'], timeouts: 1 }, maxWorlds: 300_000 }),
      ).toHold()
      expect(explored(run, { budgets: { duplicates: 1, timeouts: 0 }, maxWorlds: 300_000 })).toHold()
    }
  })
})
