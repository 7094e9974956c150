/** The hidden checks of the saga, ordered by level. */
import {
  byHand,
  conforming,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
  withHint,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import {
  begin,
  begun,
  cluster,
  expectEnded,
  expectEnds,
  inEffect,
  PIVOT,
  protocols,
  SAFETY,
} from './cluster.ts'
import { ruleForSilence, rules } from './rules.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import { specification } from './specification.ts'

scenariosOn(protocols)

/** IDs that don't survive being split or trimmed at a separator. */
const SEPARATED_IDS = [...':/ ,|.-_#'].map((mark) => `${mark}t${mark}${mark}`)

/** Returns the times at which the orchestrator has sent its latest request to s2. */
function attemptTimesMs(run: ScriptedRun): number[] {
  const type = run.sent.findLast(({ to }) => to === 's2')?.body.type
  return run.moments
    .filter(({ sent }) => sent.some(({ to, body }) => to === 's2' && body.type === type))
    .map(({ timeUs }) => timeUs / 1000)
}

describe('one message', () => {
  test('calls the first service', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Steps and compensations',
      expected: 'for a new saga, the orchestrator sends do to s1, and to no other service yet',
      why: 'the steps run in sequence, so that a refusal from s1 leaves nothing to compensate',
      hints: ['ctx.peers lists the services in the order of their steps. Call only the first one.'],
    },
  }, () => {
    const run = begun()
    expect(run).toSend({ from: 'o', to: 's1', type: 'do', saga: 't' })
    expect(run).not.toSend({ from: 'o', to: 's2', type: 'do' })
  })

  test('calls the next service when a step is done', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Steps and compensations',
      expected: 'after done from s1, the orchestrator sends do to s2, and after done from s2, to s3',
      why: 'each step starts when the previous one has finished',
      hints: [
        'message.from identifies the service that replied. Call the one right after it, until the last has replied.',
        'Record which step you called, and compare the sender with it.',
      ],
    },
  }, () => {
    const run = begun().deliver({ to: 's1', type: 'do' }).deliver({ from: 's1', type: 'done' })
    expect(run).toSend({ from: 'o', to: 's2', type: 'do', saga: 't' })
    expect(run).not.toSend({ from: 'o', to: 's3', type: 'do' })
    expect(run.deliver({ to: 's2', type: 'do' }).deliver({ from: 's2', type: 'done' })).toSend({
      from: 'o',
      to: 's3',
      type: 'do',
      saga: 't',
    })
  })
})

/** A duplicate of done arrives from the service whose undone the orchestrator is waiting for. */
function ignoresDoneWhileCompensating(): void {
  const run = begun({ refuse: ['s3'] }).deliverAll({ to: 's2', type: 'undo' })
  const before = run.sent.length
  run.receive('o', 's2', { type: 'done', saga: 't' })
  if (run.sent.slice(before).some(({ body }) => body.type === 'do'))
    withHint(
      'Ignore done once a saga is compensating, even if it comes from the service that you are waiting for.',
      () => run.fail('o was compensating t, but sent do after a late done from s2'),
    )
}

describe('one scenario', () => {
  test('completes when every step is done', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Steps and compensations',
      reference: {
        messages: 8,
        syncs: 7,
        how: 'do and done for each of three services, plus the request and its reply. The orchestrator syncs before each call and at the end, and each service syncs its step',
      },
      expected:
        'with three or eleven services and no refusal, all steps take effect, and both the output and the reply say completed, even if the ID is the empty string',
      why: 'the client needs to know that its trip is booked',
      hints: [
        'When the last service replies done, call ctx.output and ctx.reply, both with the outcome "completed". There can be any number of services, and an ID can be empty.',
        'If only the empty ID fails, remember that an empty string is falsy.',
      ],
    },
  }, () => {
    expectEnded(begin(byHand(cluster()), '').deliverAll(), '', 'completed')
    expectEnded(begun({ services: 11 }).deliverAll(), 't', 'completed')
    const run = begun().deliverAll()
    expectEnded(run, 't', 'completed')
    expect(run).toSend({ from: 'o', to: 'client-t', type: 'begin_ok', saga: 't', outcome: 'completed' })
  })

  test('compensates the completed steps when one is refused', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Steps and compensations',
      expected:
        'whichever service refuses, no step stays in effect, and both the output and the reply say compensated',
      why: 'each service has already committed its step, and only the orchestrator knows that it must be compensated',
      hints: [
        'When a step is refused, undo the steps before it, one at a time, starting with the latest.',
        'If the first step is refused, there is nothing to undo.',
      ],
    },
  }, () => {
    const first = begun({ refuse: ['s3'] }).deliverAll({ to: 's2', type: 'undo' })
    expect(first).toSend({ from: 'o', to: 's2', type: 'undo' })
    expect(first).not.toSend({ from: 'o', to: 's1', type: 'undo' })
    for (const name of ['s3', 's2', 's1']) {
      const run = begun({ refuse: [name] }).deliverAll()
      expectEnded(run, 't', 'compensated')
      expect(run).toSend({ from: 'o', to: 'client-t', type: 'begin_ok', saga: 't', outcome: 'compensated' })
    }
  })

  test('ignores duplicate and late replies', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Timeouts and empty compensation',
      expected:
        'duplicate and late replies never make the orchestrator skip a step or a compensation, and s1 is never confused with s10',
      why: "a late reply from s1 says nothing about s2's step",
      hints: [
        'Ignore a reply unless it comes from the service that you are waiting for.',
        'That applies to refused and undone as well as to done.',
      ],
    },
  }, () => {
    const run = begun().deliver({ to: 's1', type: 'do' }).duplicate({ from: 's1', type: 'done' })
    run.deliver({ from: 's1', type: 'done' }).deliver({ from: 's1', type: 'done' })
    expect(run).not.toSend({ from: 'o', to: 's3', type: 'do' })
    run.deliver({ to: 's2', type: 'do' }).duplicateAll().deliverAll()
    expectEnded(run, 't', 'completed')
    if (inEffect(run).length !== 3)
      run.fail(`the saga completed with ${inEffect(run).length} of its 3 steps in effect`)
    const refused = begun({ refuse: ['s3'] })
      .deliverAll({ type: 'refused' })
      .duplicate({ type: 'refused' })
    refused.deliver({ type: 'refused' }).deliver({ type: 'refused' })
    expect(refused).not.toSend({ to: 's1', type: 'undo' })
    refused.deliver({ type: 'undo' }).duplicate({ type: 'undone' }).deliverAll()
    expectEnded(refused, 't', 'compensated')
    const ten = { from: 's10', to: 'o' }
    const forward = begun({ services: 11 }).deliverAll(ten).receive('o', 's1', { type: 'done', saga: 't' })
    expect(forward).not.toSend({ to: 's11', type: 'do' })
    const backward = begun({ services: 11, refuse: ['s11'] }).deliverAll({ to: 's1', type: 'undo' })
    backward.receive('o', 's10', { type: 'undone', saga: 't' })
    expect(backward).not.toAnnounce({ node: 'o', type: 'saga' })
    const names = ['o', 's10', 's1', 's2']
    const second = begun({ names }).deliverAll({ to: 's1' }).receive('o', 's10', { type: 'done', saga: 't' })
    expect(second).not.toSend({ to: 's2', type: 'do' })
    const last = begun({ names, refuse: ['s2'] }).deliverAll({ to: 's10', type: 'undo' })
    expect(last.receive('o', 's1', { type: 'undone', saga: 't' })).not.toAnnounce({ node: 'o', type: 'saga' })
    ignoresDoneWhileCompensating()
  })

  test('retries a lost compensation', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Timeouts and empty compensation',
      expected:
        's3 refuses, and the undo to s2 is lost or s2 is unreachable for 30 s. Eventually s2 is compensated, and then s1',
      why: 'a lost undo would leave the trip half booked',
      hints: ['Arm the timer for an undo too, and retry at least every 2 seconds, without a limit.'],
    },
  }, () => {
    const turned = () => begun({ refuse: ['s3'] }).deliverAll({ to: 's2', type: 'undo' })
    expectEnds(turned().drop({ type: 'undo' }), 't', 'compensated')
    const cut = turned().cut(['o', 's1', 's3'], ['s2']).wait(30_000)
    expectEnds(cut.drop({ to: 's2' }).heal(), 't', 'compensated')
  })

  test('retries or compensates after a timeout', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Timeouts and empty compensation',
      expected:
        'while s2 is unreachable, the orchestrator retries or compensates at least every 2 s, even if other sagas begin. The saga ends once s2 is back',
      why: 'a lost message never arrives, however long the saga waits',
      hints: [
        'Give each saga its own timer of at most 2 seconds, and arm it for every request: ctx.arm("silence", ms, saga).',
        'Cap any backoff at 2 s, and give each saga its own timer argument, because arming a timer again postpones it.',
      ],
    },
  }, () => {
    const cut = () => begun().cut(['o', 's1', 's3'], ['s2']).deliverAll()
    const calls = (run: ScriptedRun) =>
      run.sent.filter(({ from, body }) => from === 'o' && body['saga'] === 't').length
    const run = cut()
    const isOver = (of: ScriptedRun) => of.outputs.some(({ body }) => body.type === 'saga')
    for (let second = 2; second <= 12 && !isOver(run); second += 2) {
      const before = calls(run)
      if (calls(run.wait(2000)) === before)
        run.fail(
          's2 did not reply for 2 s, and the orchestrator neither retried nor compensated',
          ruleForSilence(attemptTimesMs(run)),
        )
    }
    const busy = cut()
    const before = calls(busy)
    for (let n = 1; n <= 5; n++) begin(busy, `other ${n}`, 'ann').wait(400)
    if (calls(busy) === before && !isOver(busy))
      busy.fail(
        's2 did not reply for 2 s, and the orchestrator neither retried nor compensated t. Other sagas began meanwhile',
      )
    expectEnds(run.drop({ to: 's2' }).heal(), 't')
  })

  test('treats a timed-out step as possibly in effect', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Timeouts and empty compensation',
      expected:
        's2 does its step, but its replies are lost for 3 s. Eventually either all steps are in effect or none is',
      why: 'the request may have arrived, or may still arrive, so that step has to be compensated too',
      hints: [
        "After a timeout, you can't know whether the step is in effect.",
        "If you give up, undo that step first. A service that hasn't done it will refuse the late do.",
      ],
    },
  }, () => {
    const run = begun().deliverAll({ from: 's2' })
    run.drop({ from: 's2' })
    for (let i = 0; i < 6; i++) run.wait(500).drop({ from: 's2', type: 'done' })
    expectEnds(run, 't')
  })

  test('resumes its sagas after a crash', {
    meta: {
      rung: 2,
      points: 2,
      section: 'The saga log',
      expected:
        'wherever the orchestrator crashes, even inside a handler, either all steps end up in effect or none does, and the outcome is output',
      why: 'each service knows only its own step, so nobody else can finish the saga',
      hints: [
        rules.resume.hint,
        'Sync before each call. Otherwise a crash leaves a step that nobody knows about.',
      ],
      hintFor: { Truth: rules.calledBeforeCrash.hint },
    },
  }, () => {
    for (const refuse of [[], ['s3']])
      for (let steps = 0; steps < 10; steps++) {
        const run = begun({ refuse })
        for (let i = 0; i < steps && run.world.wire.length > 0; i++) {
          const next = run.world.wire[0]!
          run.deliver({ from: next.from, to: next.to, ...next.body })
        }
        expectEnds(run.crash('o').wait(300).drop({ to: 'o' }).restart('o'), 't')
      }
    for (const [refuse, last] of [
      [[], { from: 's3', type: 'done' }],
      [['s2'], { from: 's1', type: 'undone' }],
    ] as const)
      for (let after = 0; after < 8; after++) {
        const run = begun({ refuse }).deliverAll(last).crashDuring(last, after)
        withHint(rules.outputAgain.hint, () => expectEnds(run.restart('o'), 't'))
      }
    for (const saga of SEPARATED_IDS) {
      const run = begin(byHand(cluster()), saga, 'ann')
        .deliverAll({ from: 's2' })
        .crash('o')
        .drop({ to: 'o' })
      withHint(rules.exactId.hint, () => expectEnds(run.restart('o'), saga))
    }
  })

  test('never compensates after the pivot', {
    meta: {
      rung: 2,
      points: 2,
      section: 'The pivot and forward recovery',
      expected:
        'once the pivot has been called, lost replies and a 30 s outage lead only to retries, and the saga completes. If the pivot refuses, the earlier steps are compensated, even after a crash',
      why: "the pivot can't be undone, so compensating the earlier steps would leave the trip half booked",
      hints: [
        'From the pivot on, a timeout can only mean that you call the same step again. The pivot may be step 0, and its refusal still starts a compensation.',
        'The pivot itself can still refuse, however often you have called it.',
      ],
    },
  }, () => {
    const run = begun({ pivot: PIVOT }).deliverAll({ from: 's2' }).drop({ from: 's2' })
    run.cut(['o', 's1', 's2'], ['s3']).wait(30_000).drop({ to: 's3' }).heal().wait(20_000)
    expect(run).not.toSend({ from: 'o', type: 'undo' })
    expectEnded(run, 't', 'completed')
    for (const [pivot, from] of [
      [0, 's1'],
      [2, 's3'],
    ] as const) {
      const silent = begun({ pivot }).deliverAll({ from }).drop({ from }).wait(20_000)
      expect(silent).not.toSend({ from: 'o', type: 'undo' })
      expectEnded(silent, 't', 'completed')
    }
    const refused = () => begun({ pivot: PIVOT, refuse: ['s2'] })
    expectEnds(refused(), 't', 'compensated')
    const called = refused().deliverAll({ to: 's2', type: 'do' }).crash('o')
    expectEnds(called.restart('o'), 't', 'compensated')
    const past = begun({ pivot: PIVOT }).deliverAll({ to: 's3' }).crash('o')
    withHint('After a restart, a saga that has called its pivot has to go forward.', () =>
      expectEnds(past.restart('o'), 't', 'completed'),
    )
  })

  test('runs two sagas concurrently', {
    meta: {
      rung: 2,
      points: 1,
      section: 'The saga log',
      expected:
        'two interleaved sagas both complete, and each request gets the reply for its own saga, even if one client sent both',
      why: 'every reply and every timer belongs to one saga',
      hints: ["Key the progress, the timer and the client's from and op by the ID of the saga."],
    },
  }, () => {
    const run = begin(begin(byHand(cluster()), 'a'), 'b')
    run.deliver({ to: 's1', type: 'do', saga: 'b' }).deliver({ from: 's1', type: 'done', saga: 'b' })
    run.deliver({ to: 's2', type: 'do', saga: 'b' }).deliver({ to: 's1', type: 'do', saga: 'a' })
    run.deliverAll()
    for (const saga of ['a', 'b']) {
      expectEnded(run, saga, 'completed')
      expect(run).toSend({ from: 'o', to: `client-${saga}`, type: 'begin_ok', saga, outcome: 'completed' })
    }
    const both = byHand(cluster())
    for (const saga of ['a', 'b']) both.request('o', { type: 'begin', saga }, 'ann')
    both.deliverAll()
    for (const [i, saga] of ['a', 'b'].entries()) {
      const answer = both.moments
        .flatMap(({ sent }) => sent)
        .find(({ to, op }) => to === 'ann' && op?.n === i + 1)
      if (answer?.body['saga'] !== saga)
        both.fail(
          `ann began ${saga}, and was ${answer ? `told about ${answer.body['saga']}` : 'not answered'}`,
        )
    }
  })
})

const FAULTS_END_MS = 1500
const FAULTS = ['loss', 'duplication', 'crashes', 'lost writes', 'partitions']

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 2,
      section: 'The saga log',
      expected:
        'the orchestrator follows every rule, however the replies are delayed and wherever it crashes',
      why: 'each broken rule can leave a trip half booked',
      hints: ['Read the trace from the end. Which services had been called, and which had replied?'],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    expectRulesAtLargeSizes()
  })

  test('completes or compensates every saga in random runs', {
    meta: {
      rung: 3,
      points: 2,
      section: 'The saga log',
      expected:
        'in 80 random runs with message loss, duplicates, crashes and partitions, and in 30 runs with faults in rounds, each saga ends with all steps in effect or none within 20 s of the last fault, and its reported outcome is true',
      why: 'a crash can come between any two lines, so the order of sync and send matters everywhere',
      hints: [
        'The trace ends with a half-finished saga. Which service had been called, and what was on the disk?',
      ],
      hintFor: {
        crash: 'Sync first, then call. After a restart, repeat the same call.',
        ReverseOrder: 'Undo a step only after the later one has replied undone or refused.',
        NoWayBack: 'Once the pivot has been called, only its own refusal may start a compensation.',
        Truth:
          'Sync each step before you call it and each outcome before you report it, and count only replies from the service that you are waiting for.',
      },
    },
  }, () => {
    for (const [strategy, runs] of [
      ['swarm', 80],
      ['rounds', 30],
    ] as const)
      expect(
        simulated(
          (n) =>
            cluster({
              refuse: n % 2 === 0 ? [] : [n % 4 === 1 ? 's3' : 's2'],
              pivot: n % 4 >= 2 ? PIVOT : 99,
              properties: [...SAFETY, 'AllOrCompensated'],
              delayMs: [1, 40],
            }),
          {
            runs,
            strategy,
            run: (n) => ({
              untilMs: FAULTS_END_MS + 22_000,
              maxSteps: 20_000,
              faults: {
                untilMs: FAULTS_END_MS,
                sparesClients: true,
                loss: 0.1,
                duplicate: 0.15,
                crashInside: 0.15,
                crashes: strategy === 'rounds' ? 4 : n % 3,
                downMs: 400,
                partitions: strategy === 'rounds' ? 10 : Number(n % 4 === 0),
                partitionMs: 600,
              },
              requests: ['a', 'b'].map((saga, i) => ({
                atMs: i * 100,
                client: `client-${saga}`,
                to: 'o',
                body: { type: 'begin', saga },
              })),
            }),
            faults: FAULTS,
            sometimes: { type: 'saga', outcome: 'completed' },
          },
        ),
      ).toHold()
  })
})

describe('every schedule', () => {
  test('reports the true outcome in every schedule', {
    meta: {
      rung: 4,
      points: 2,
      section: 'Timeouts and empty compensation',
      expected:
        'with two services, in every schedule with two timeouts and one crash or duplicate, the reported outcome is true, steps are compensated in reverse order, and nothing is compensated after the pivot',
      why: 'with enough sagas, even the rarest schedule occurs',
      hints: [
        'Where does the saga change direction? That change has to be synced, a late done must not reverse it, and no timer may cause it after the pivot.',
        'Once you have begun to compensate, ignore a late done.',
      ],
    },
  }, () => {
    expect(begun()).toSend({ from: 'o', to: 's1', type: 'do' })
    for (const options of [{}, { refuse: ['s2'] }, { pivot: PIVOT }])
      expect(
        explored(
          byHand(cluster({ services: 2, ...options })).request('o', { type: 'begin', saga: 't' }, 'client-t'),
          { budgets: { crashes: 1, timeouts: 2 }, maxWorlds: 500_000 },
        ),
      ).toHold()
    expect(
      explored(begun({ services: 2 }), { budgets: { duplicates: 1, timeouts: 2 }, maxWorlds: 500_000 }),
    ).toHold()
  })
})
