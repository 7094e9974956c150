/** The hidden checks of the follower, ordered by level. */
import {
  byHand,
  conforming,
  expecting,
  explored,
  inTwoSeries,
  scenariosOn,
  simulated,
  withHint,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { announce, cluster, expectLog, following, protocol } from './cluster.ts'
import { expectLogToSurvive } from './crashes.ts'
import {
  adoptsAnEpochAtomically,
  followsOneBrokerTwice,
  ignoresLateResponses,
  keepsTheWatermark,
  raisesTheWatermark,
  repeatsALostFetch,
  truncatesAtTheEnds,
} from './edgeCases.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { rules, specification } from './specification.ts'
import { followStepByStep } from './stepByStep.ts'

scenariosOn(() => [protocol()])

describe('one message', () => {
  test('fetches from its first leader', {
    meta: {
      rung: 1,
      points: 1,
      section: 'In-sync replicas and the high watermark',
      expected:
        'after b1 is announced for epoch 0, the follower sends it a fetch with epoch 0, offset 0 and lastEpoch -1',
      why: 'replication is driven by the follower',
      hints: [
        'The first epoch can be 0, so start with none. Which fields describe an empty log?',
        rules.adopt.hint,
      ],
    },
  }, () => {
    const run = announce(byHand(cluster()), 0)
    expect(run).toSend({ from: 'follower', to: 'b1', type: 'fetch', epoch: 0, offset: 0, lastEpoch: -1 })
    expecting(
      'b1 is announced for epoch 0 and again for epoch 1, and the follower sends it a fetch each time',
      followsOneBrokerTwice,
    )
  })
})

describe('one scenario', () => {
  test("copies the leader's log", {
    meta: {
      rung: 2,
      points: 1,
      section: 'In-sync replicas and the high watermark',
      expected: 'the follower copies three records, which arrive in two batches',
      why: 'the leader commits a record only when a later fetch confirms it',
      hints: [rules.prompt.hint, rules.position.hint],
    },
  }, () => {
    followStepByStep([0])
    expectLog(following(0), 0)
    expecting(
      "the follower's high watermark follows the leader's up to the end of its own log, even without new records",
      raisesTheWatermark,
    )
    expecting(
      'every fetch is lost for 20 seconds, and the follower sends another within 100 ms each time',
      repeatsALostFetch,
    )
  })

  test('keeps its log until a leader reports a divergence', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Leader epochs and log truncation',
      expected: 'the follower still has A, B and C after a restart, and after a new leader is announced',
      why: 'it may be elected next, and those records may be committed',
      hints: [rules.keep.hint],
    },
  }, () => {
    const run = following(0).cut(['follower'], ['b1', 'b2']).crash('follower').restart('follower')
    withHint(
      'Load the whole log in start, including the records above your high watermark, and sync it before each fetch.',
      () => expectLog(run, 0),
    )
    expectLog(announce(run, 1), 0)
    expecting(
      'the follower keeps its high watermark when a new leader reports a lower one',
      keepsTheWatermark,
    )
    expecting(
      'wherever the follower crashes while adopting an epoch, it then fetches from the leader of the epoch that it names',
      adoptsAnEpochAtomically,
    )
  })

  test('replaces divergent records', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Leader epochs and log truncation',
      expected: "the follower ends up with the newest leader's log, whichever leaders it followed before",
      why: 'replicas must agree on the record at each offset',
      hints: [rules.truncate.hint, rules.append.hint],
    },
  }, () => {
    for (const epochs of [[2], [0, 1], [0, 2], [1, 2]]) {
      followStepByStep(epochs)
      expectLog(following(...epochs), epochs.at(-1)!)
    }
    truncatesAtTheEnds()
    ignoresLateResponses()
  })
})

describe('chaos', () => {
  test('catches up after lost messages and crashes', {
    meta: {
      rung: 3,
      points: 2,
      section: 'Leader epochs and log truncation',
      expected:
        "through three epochs with lost and duplicated messages and crashes, the log stays valid and finally matches b3's",
      why: 'a follower that stops fetching drops out of the ISR',
      hints: [rules.retry.hint, rules.stale.hint],
      hintFor: { ValidLog: `${rules.stale.hint} ${rules.durable.hint}` },
    },
  }, () => {
    const elections = [0, 1, 2, 1].map((epoch, i) => ({
      atMs: 1 + i * 100,
      client: `ops${i}`,
      to: 'ctl',
      body: { type: 'elect', epoch },
    }))
    const reads = [90, 190, 290, 600].map((atMs) => ({
      atMs,
      client: `c${atMs}`,
      to: 'follower',
      body: { type: 'read' },
    }))
    expect(
      simulated(cluster, {
        runs: 12,
        run: () => ({
          untilMs: 700,
          requests: [...elections, ...reads],
          faults: { untilMs: 400, loss: 0.1, duplicate: 0.3, crashes: 2, downMs: 20 },
        }),
        faults: ['losses', 'duplicates', 'crashes'],
        sometimes: { type: 'confirmed' },
      }),
    ).toHold()
    const run = announce(following(0, 1), 2).drop({ type: 'fetch', to: 'b3' })
    expectLog(run.branch().wait(150), 2)
    // The new leader stays unreachable for 20 s.
    run.cut(['follower'], ['b3'])
    for (let second = 0; second < 20; second++) run.wait(1000).drop({ type: 'fetch' })
    expectLog(run.heal().wait(150), 2)
  })
})

describe('every schedule', () => {
  test('survives a crash at any point', {
    meta: {
      rung: 4,
      points: 2,
      section: 'Leader epochs and log truncation',
      expected:
        'while the follower copies or truncates a log, no crash makes it lose or change a record that it has confirmed',
      why: 'the leader counts a fetch as an acknowledgment',
      hints: [rules.durable.hint],
    },
  }, () => {
    const run = announce(byHand(cluster()), 0).deliver({ type: 'fetch' })
    const budgets = { timeouts: 0, crashes: 1, mayCrash: ['follower'] }
    run.deliver({ type: 'records' }).deliver({ type: 'fetch', offset: 2 })
    expect(explored(run.request('follower', { type: 'read' }, 'ann'), { budgets })).toHold()
    // With one record in a batch, the truncation in epoch 2 is followed by a batch that starts no new epoch.
    for (const epochs of [
      [0, 1],
      [0, 2],
      [1, 2],
    ])
      for (const batch of [1, 2]) followStepByStep(epochs, batch, expectLogToSurvive)
  })

  test('follows every rule of the task', {
    meta: {
      rung: 4,
      points: 4,
      section: 'Leader epochs and log truncation',
      expected: 'the follower follows every rule, through any series of leaders, late responses and crashes',
      why: 'the leader and the consumers rely on each of these rules',
      hints: [
        'Read the trace from the end. What did the last message change, and what should it have changed?',
      ],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    expectRulesAtScale()
  })
})
