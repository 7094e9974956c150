/** The hidden checks of SWIM, ordered by level. */
import {
  conforming,
  expecting,
  explored,
  inTwoSeries,
  scenariosOn,
  simulate,
  simulated,
  unlessCatchingUp,
  withHint,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { skipWeeks } from '../../shared/downtime.ts'
import { afterPasts, waitLong } from '../../shared/pasts.ts'
import {
  answerTo,
  cluster,
  type Entry,
  expectDetection,
  expectStatus,
  newsWith,
  probesOf,
  protocol,
  type Status,
  start,
  statusOf,
} from './cluster.ts'
import { rules } from './rules.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import { specification } from './specification.ts'

scenariosOn(() => [protocol()])

const FIVE = ['a', 'b', 'c', 'd', 'e']
const STATUSES: readonly Status[] = ['alive', 'suspect', 'dead']
const ENTRIES: readonly Entry[] = STATUSES.flatMap((status) =>
  [0, 1].map((incarnation) => ({ status, incarnation })),
)
const text = ({ status, incarnation }: Entry) => `${status} with incarnation ${incarnation}`

/** Returns the entry that wins by the task's merge rule. */
const winnerOf = (one: Entry, own: Entry): Entry =>
  one.incarnation > own.incarnation ||
  (one.incarnation === own.incarnation && STATUSES.indexOf(one.status) > STATUSES.indexOf(own.status))
    ? one
    : own

/** The helper's first ping is lost, and the ack of its second is slow, at various points of its own period. */
function helpsDespiteDelays(): void {
  for (const ms of [0, 400, 800]) {
    const run = start().wait(ms).deliverAll().pause('c')
    for (const n of [1, 2]) {
      run.drop({ to: 'c' }).receive('a', 'b', { type: 'ask', member: 'c', news: newsWith({}) })
      if (!run.world.wire.some(({ to, body }) => to === 'c' && body.type === 'ping'))
        run.fail(`a did not ping c for ask ${n} from b`, rules.help)
    }
    run.wait(450).resume('c').deliverAll()
    if (!run.sent.some(({ from, to, body }) => from === 'a' && to === 'b' && body.type === 'heard'))
      run.fail(
        'the ack of c arrived 450 ms after the ask, within the 500 ms allowed, but a sent no heard to b',
        rules.help,
      )
  }
}

describe('one message', () => {
  test('acknowledges a ping', {
    meta: {
      rung: 1,
      points: 1,
      section: 'SWIM and indirect probes',
      expected: 'b and c ping a, and each gets an ack whose news lists all three members as alive',
      why: "a member that doesn't reply looks dead",
      hints: [
        'What does a send in response to a ping, and does its news have an entry for every member, including itself?',
        "ctx.send(message.from, { type: 'ack', news: state.news })",
      ],
    },
  }, () => {
    const run = start()
    for (const from of ['b', 'c', 'b']) {
      const told = answerTo(run, 'a', from, newsWith({}))
      for (const name of ['a', 'b', 'c'])
        if (told[name]?.status !== 'alive') run.fail(`a reports ${name} as ${told[name]?.status}`)
    }
  })

  test('merges updates by incarnation, then by status', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Suspicion and incarnation numbers',
      expected:
        'a receives two entries for b, in all 36 combinations of status and incarnation 0 or 1, and each time keeps and reports the one that wins. It merges the news of every type of message',
      why: 'a stale update can arrive late, and all members must converge on the same list',
      hints: [
        'Does every handler merge the news, compare incarnations before statuses, and output each change?',
        'A higher incarnation always wins, even for alive against dead. If they are equal, alive < suspect < dead.',
      ],
    },
  }, () => {
    for (const own of ENTRIES)
      for (const one of ENTRIES) {
        const run = start()
        answerTo(run, 'a', 'c', newsWith({ b: own }))
        const { b, c } = answerTo(run, 'a', 'c', newsWith({ b: one }))
        const right = winnerOf(one, own)
        if (b?.status !== right.status || b.incarnation !== right.incarnation)
          run.fail(
            `a listed b as ${text(own)}, received ${text(one)}, and now reports ${text(b!)} instead of ${text(right)}`,
            rules.merge,
          )
        if (c?.status !== 'alive')
          run.fail(`the update was about b, but a reports c as ${c?.status}`, rules.merge)
        expectStatus(run, 'a', 'b', right.status, rules.output)
      }
    for (const type of ['ack', 'ask', 'heard']) {
      const run = start()
      run.receive('a', 'c', { type, member: 'c', news: newsWith({ b: { status: 'dead', incarnation: 1 } }) })
      expectStatus(run, 'a', 'b', 'dead', rules.merge)
    }
    const names = ['n1', 'n10', 'n2']
    for (const [self, other] of [
      ['n1', 'n10'],
      ['n10', 'n1'],
    ] as const) {
      const run = start({ names })
      const news = newsWith({ [other]: { status: 'dead', incarnation: 1 } }, names)
      const { [other]: told } = answerTo(run, self, 'n2', news)
      if (told?.status !== 'dead')
        run.fail(`${self} learned that ${other} is dead, but reports it as ${told?.status}`, rules.merge)
    }
  })

  test('refutes a suspicion with a higher incarnation', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Suspicion and incarnation numbers',
      expected:
        "a learns that it is suspect or dead, and replies that it is alive, with a higher incarnation than the accusation. An old accusation doesn't lower it again",
      why: 'only a higher incarnation refutes an accusation, and only the accused member may raise it',
      hints: [
        'What does a do with the entry about itself?',
        "If it says suspect or dead, take the accusation's incarnation plus one, unless yours is already higher.",
      ],
    },
  }, () => {
    for (const accused of ENTRIES.concat({ status: 'dead', incarnation: 4 })) {
      if (accused.status === 'alive') continue
      const run = start()
      const first = answerTo(run, 'a', 'b', newsWith({ a: accused }))['a']!
      if (first.status !== 'alive' || first.incarnation <= accused.incarnation)
        run.fail(`a was accused as ${text(accused)}, but reports itself as ${text(first)}`, rules.refute)
      const second = answerTo(run, 'a', 'c', newsWith({ a: { status: 'suspect', incarnation: 0 } }))['a']!
      if (second.status !== 'alive' || second.incarnation < first.incarnation)
        run.fail(
          `a was ${text(first)}, received an old accusation, and now reports itself as ${text(second)}`,
          rules.monotonic,
        )
    }
  })

  test('relays an indirect probe', {
    meta: {
      rung: 1,
      points: 1,
      section: 'SWIM and indirect probes',
      expected:
        "two members ask a about c. a pings c, and sends heard to both after c's ack and not before; then the same happens again",
      why: 'the link between two members can be broken while both are up',
      hints: [
        'Which members are waiting for the ack?',
        'Keep a list of requesters for each member, because there can be several.',
      ],
    },
  }, () => {
    for (const askers of [
      ['b', 'd'],
      ['d', 'd2'],
      ['d2', 'd'],
    ]) {
      const names = ['a', 'c', ...askers]
      const run = start({ names })
      const heard = (to: string) =>
        run.sent.filter((one) => one.to === to && one.body.type === 'heard').length
      for (const _ of [1, 2]) {
        const before = askers.map(heard)
        for (const from of askers)
          run.receive('a', from, { type: 'ask', member: 'c', news: newsWith({}, names) })
        expect(run).toSend({ from: 'a', to: 'c', type: 'ping' })
        if (askers.some((name, i) => heard(name) > before[i]!))
          run.fail('a sent heard before c had replied', rules.heard)
        run.deliverAll()
        for (const [i, to] of askers.entries())
          if (heard(to) === before[i])
            run.fail(
              `${to} asked a about c, and c replied, but a sent ${to} no heard`,
              rules.help,
              run.lastDelivery({ to: 'a', type: 'ack' }),
              run.lastDelivery({ from: to, type: 'ask' }),
            )
      }
    }
    expecting(
      'a pings c each time that b asks, and sends heard even if the ack takes 450 ms',
      helpsDespiteDelays,
    )
  })
})

/** a probes b, and is then asked about b. Only the probe's ping arrives, and its ack still has to count. */
function countsOneAckTwice(): void {
  const names = ['b', 'c', 'a']
  const run = start({ names }).pause('b').pause('c')
  const hasProbed = (): boolean => probesOf(run, 'a').some(({ to }) => to === 'b')
  for (let ms = 0; ms < 3000 && !hasProbed(); ms += 100) run.wait(100)
  if (!hasProbed()) return
  run.resume('b').deliver({ from: 'a', to: 'b', type: 'ping' }).pause('b')
  run.receive('a', 'c', { type: 'ask', member: 'b', news: newsWith({}, names) })
  const step = run.deliver({ from: 'b', to: 'a', type: 'ack' }).trace.length
  const probes = probesOf(run, 'a').length
  // A member that probes too often has seen a later probe fail by now.
  if (probesOf(run.wait(1000), 'a').length > probes + 1) return
  if (statusOf(run, 'a', 'b') !== 'alive')
    run.fail('a suspected b, although b had answered its probe while a was also helping c', rules.trust, step)
}

describe('one scenario', () => {
  test('detects a crashed member', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Suspicion and incarnation numbers',
      expected:
        'nobody is accused while all are up. When a crashes, the others list it as suspect for at least 3 s and then as dead, in clusters of two, three and five',
      why: "a crashed member has to be replaced, but one lost message doesn't prove a crash",
      hints: [
        "Follow one probe. What happens at the next period if it was answered, and what if it wasn't?",
        'The silent member becomes suspect, which starts a timer of more than 3 s. When that fires, the member is dead.',
      ],
    },
  }, () => {
    for (const count of [2, 3, 5]) {
      const names = FIVE.slice(0, count)
      const run = start({ names }).wait(10_000)
      for (const { node, body } of run.outputs)
        if (body.type === 'lists' && body['status'] !== 'alive')
          run.fail(
            `all members are up, but ${node} lists ${String(body['member'])} as ${String(body['status'])}`,
            rules.trust,
            { ...body, node },
          )
      run.crash('a')
      const isAccused = () => names.some((name) => name !== 'a' && statusOf(run, name, 'a') !== 'alive')
      for (let steps = 0; steps < 200 && !isAccused(); steps++) run.wait(100)
      run.wait(2800)
      for (const name of names.slice(1))
        if (statusOf(run, name, 'a') === 'dead')
          run.fail(`${name} listed a as dead after less than 3 seconds`, rules.grace)
      expectDetection(run, names.slice(1), 'a')
    }
    const left = start().crash('b').crash('c')
    answerTo(left, 'a', 'c', newsWith({ b: { status: 'suspect', incarnation: 0 } }))
    expectStatus(left.wait(20_000), 'a', 'b', 'dead', rules.dead)
  })

  test('restarts the timeout for each new suspicion', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Suspicion and incarnation numbers',
      expected:
        "b refutes a's suspicion. Whenever a suspects b again, b again has 3 s before it is listed as dead",
      why: 'every suspicion can be refuted, so each one needs its own timeout',
      hints: [
        'How many timers run for b, and which suspicion does each of them belong to?',
        'Cancel the timer when b is alive again, or have it check that the suspicion is still the same.',
      ],
    },
  }, () => {
    for (let ms = 500; ms < 16_000; ms += 1000) {
      const run = start().crash('b')
      const isAlive = () => statusOf(run, 'a', 'b') === 'alive'
      const accused = () => {
        for (let steps = 0; steps < 100 && isAlive(); steps++) run.wait(100)
      }
      accused()
      answerTo(run.wait(ms), 'a', 'c', newsWith({ b: { status: 'alive', incarnation: 9 } }))
      accused()
      // The level 4 check catches an answer that skips the suspicion.
      if (statusOf(run, 'a', 'b') !== 'suspect') continue
      if (statusOf(run.wait(2800), 'a', 'b') === 'dead')
        run.fail(
          'b had refuted one suspicion. a suspected it again, and listed it as dead less than 3 seconds later',
          undefined,
          { node: 'a', member: 'b', status: 'dead' },
        )
    }
  })

  test('suspects nobody when a single link fails', {
    meta: {
      rung: 2,
      points: 2,
      section: 'SWIM and indirect probes',
      expected:
        "a can't reach b directly, so it keeps probing and asks helpers, even while other messages arrive, and nobody is suspected. When b then crashes, a detects it",
      why: 'an indirect probe can tell a broken link from a crash',
      hints: [
        'A probe has no ack after 300 ms. Whom does the member ask, and which replies end that probe?',
        'Send ask to three other members, or to all if there are fewer. A heard about the silent member counts as its ack.',
      ],
    },
  }, () => {
    // In a scripted run, ctx.pick returns the first element, so an answer that uses it always probes the
    // silent member. Other answers may probe in any order.
    for (const names of [
      ['n1', 'n10', 'n2'],
      ['n10', 'n1', 'n2'],
    ] as const)
      for (const type of ['ping', 'ack', 'ask', 'heard']) {
        const [silent, other, self] = names
        const run = start({ names }).cut([self], [silent])
        for (let n = 0; n < 30; n++)
          run.receive(self, other, { type, member: other, news: newsWith({}, names) }).wait(100)
        const probes = probesOf(run, self)
        const busy = `while ${other} kept sending it ${type}`
        const count = probes.length === 0 ? 'no probe' : 'only one probe'
        if (probes.length < 2) run.fail(`${self} sent ${count} in 3 seconds ${busy}`, rules.probe)
        const isOverdue = probes.some(({ to, atMs }) => to === silent && atMs <= 2500)
        if (isOverdue && !run.sent.some(({ from, body }) => from === self && body.type === 'ask'))
          run.fail(`${self} asked no helper about the silent ${silent} ${busy}`, rules.ask, {
            from: self,
            to: silent,
            type: 'ping',
          })
      }
    for (const helpers of [
      ['c', 'c2'],
      ['c2', 'c'],
    ]) {
      const run = start({ names: ['b', ...helpers, 'a'] }).cut(['a'], ['b'])
      const hasProbed = () => probesOf(run, 'a').some(({ to }) => to === 'b')
      for (let seconds = 0; seconds < 6 && !hasProbed(); seconds++) run.wait(1000)
      if (!hasProbed()) continue
      run.wait(500)
      for (const to of helpers)
        if (!run.sent.some((one) => one.from === 'a' && one.to === to && one.body.type === 'ask'))
          run.fail(`b did not reply to a's probe, but a did not ask ${to}`, rules.ask, {
            from: 'a',
            type: 'ask',
          })
    }
    for (const [names, side, ms] of [
      [['a', 'b', 'c'], ['a'], 60_000],
      [FIVE, ['a', 'c', 'd'], 8000],
    ] as const) {
      const run = start({ names }).wait(1500).cut(side, ['b']).wait(ms)
      for (const { node, body } of run.outputs)
        if (body.type === 'lists' && body['status'] !== 'alive')
          run.fail(
            `${node} accused ${String(body['member'])}`,
            'all members are up, and each is reachable through a helper',
          )
      expectDetection(run.crash('b'), ['a'], 'b')
    }
    expecting(
      "b answers a's probe while a is also pinging b for c, and a doesn't suspect b",
      countsOneAckTwice,
    )
  })

  test('lists a recovered member as alive again', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Suspicion and incarnation numbers',
      expected:
        'after a 30 s network partition, all members list each other as alive within 20 s of healing. The same holds a second time, and after a crash and restart. A member that has been dead for weeks is still probed',
      why: 'a working member that stays listed as dead is lost to the cluster',
      hints: [
        'How does a find out that the others list it as dead? Somebody has to keep probing it.',
        'Probe dead members too. Your news tells them of the accusation, and they refute it with a higher incarnation.',
      ],
    },
  }, () => {
    const run = start().wait(1500)
    const expectTrust = (what: string) => {
      for (const one of ['a', 'b', 'c'])
        for (const other of ['a', 'b', 'c'])
          if (one !== other) expectStatus(run, one, other, 'alive', `${what} 20 seconds ago`)
    }
    for (const _ of [1, 2]) {
      run.cut(['a'], ['b', 'c']).wait(30_000)
      expectStatus(run, 'b', 'a', 'dead', 'a was unreachable for 30 seconds')
      for (const type of ['ping', 'ack', 'ask', 'heard']) run.drop({ type })
      run.heal().wait(20_000)
      expectTrust('the partition healed')
    }
    run.crash('a').wait(20_000).restart('a').wait(20_000)
    expectTrust('a restarted')
    // A member that has been dead for weeks is still probed, and still has its record.
    const names = ['a', 'b']
    const lasting = start({ names }).crash('b')
    expectDetection(lasting, ['a'], 'b')
    unlessCatchingUp(() => {
      const probes = probesOf(skipWeeks(lasting).wait(1), 'a').length
      if (probesOf(lasting.wait(3000), 'a').length === probes)
        lasting.fail('a no longer probes b, which has been dead for weeks', rules.choose)
      withHint('Keep the record of a dead member, however long it has been dead. It may still return.', () =>
        answerTo(lasting, 'a', 'b', newsWith({}, names)),
      )
    })
  })
})

/** a has long heard of b only through c. It is then isolated, so that only its own timeout can declare b dead. */
function waitsForAnUnreachableSuspect(): void {
  const past = { says: 'a long failure of the link between a and b', play: waitLong }
  afterPasts(start().wait(5000).cut(['a'], ['b']), [past], (run) => {
    const { incarnation } = answerTo(run, 'b', 'c', newsWith({}))['b']!
    for (const status of ['alive', 'suspect'] as const)
      answerTo(run, 'a', 'c', newsWith({ b: { status, incarnation: incarnation + 1 } }))
    if (statusOf(run.cut(['a'], ['b', 'c']).wait(2800), 'a', 'b') === 'dead')
      run.fail('a listed b as dead less than 3 seconds after it became a suspect', rules.grace)
  })
}

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: 'Suspicion and incarnation numbers',
      expected: 'one member follows every rule, whichever news and replies arrive and whenever it crashes',
      why: 'the other members rely on each of these rules',
      hints: [
        'Read the trace from the end. What did the member last learn about this peer, and which probe was under way?',
      ],
    },
  }, () => {
    inTwoSeries(() => {
      for (const stage of ['faults', 'long outage'] as const)
        expect(conforming(specification(stage))).toHold()
    })
    expecting(
      'a has heard of b only through c, and is then isolated. It still gives the suspect b at least 3 seconds',
      waitsForAnUnreachableSuspect,
    )
    expectRulesAtLargeSizes()
  })

  test('detects two simultaneous crashes', {
    meta: {
      rung: 3,
      points: 2,
      section: 'Detection time and message load',
      expected:
        'two of five members crash together, and in every random run the other three list both as dead within 40 s',
      why: 'members that share a switch or a power supply fail together',
      hints: [
        'Does every member get probed eventually, and can you time two suspects at once?',
        'Call ctx.pick(ctx.peers) in each period, and give each suspect its own timer with ctx.arm(name, ms, member).',
      ],
    },
  }, () => {
    for (const [seed, dead] of [
      ['a', 'b'],
      ['b', 'e'],
      ['c', 'd'],
      ['d', 'e'],
    ].entries()) {
      const run = start({ names: FIVE }).wait(1500)
      for (const name of dead) run.crash(name)
      const { moments } = simulate(run.model, { seed, from: run.world, untilMs: 41_500 })
      const outputs = [...run.outputs, ...moments.flatMap((moment) => moment.outputs)]
      for (const node of FIVE.filter((name) => !dead.includes(name)))
        for (const member of dead) {
          const told = outputs.filter((one) => one.node === node && one.body['member'] === member).at(-1)
          if (told?.body['status'] !== 'dead')
            run.fail(
              `40 seconds later ${node} lists ${member} as ${told?.body['status'] ?? 'alive'}`,
              `${dead.join(' and ')} crashed at the same time`,
            )
        }
    }
  })

  test('eventually lists every live member as alive', {
    meta: {
      rung: 3,
      points: 2,
      section: 'Suspicion and incarnation numbers',
      expected:
        'in random runs of five members with message loss, crashes and partitions of up to 28 s, all list each other as alive 20 s after the last fault',
      why: 'a failure detector makes mistakes, and has to correct them',
      hints: [
        'Which member is still accused at the end of the trace, and with which incarnation? It can refute only if you keep probing dead members, and each probe gets a whole second.',
        'Has the accusation reached that member, and is its new incarnation higher?',
      ],
    },
  }, () => {
    expect(
      simulated(() => cluster({ names: FIVE, properties: ['LiveIsTrusted'], delayMs: [1, 50] }), {
        runs: 10,
        run: (n) => ({
          untilMs: 32_000,
          maxSteps: 8000,
          faults: {
            untilMs: 12_000,
            loss: 0.1,
            duplicate: 0.1,
            crashes: n % 3,
            downMs: 6000,
            partitions: 1 + (n % 2),
            partitionMs: 6000,
          },
        }),
        faults: ['loss', 'duplication', 'crashes', 'partitions'],
        sometimes: { type: 'lists', status: 'suspect' },
      }),
    ).toHold()
    // Two groups that list each other as dead.
    expect(
      simulated(() => cluster({ names: FIVE, properties: ['LiveIsTrusted'] }), {
        runs: 4,
        run: () => ({
          untilMs: 55_000,
          maxSteps: 8000,
          faults: { untilMs: 30_000, partitions: 1, partitionMs: 28_000 },
        }),
        faults: ['partitions'],
        sometimes: { type: 'lists', status: 'suspect' },
      }),
    ).toHold()
  })
})

describe('every schedule', () => {
  test('ignores the timer of a refuted suspicion', {
    meta: {
      rung: 4,
      points: 1,
      section: 'Suspicion and incarnation numbers',
      expected:
        "b refutes a's suspicion. Whichever timers fire and messages arrive next, b becomes suspect again before it is listed as dead",
      why: 'a refuted suspicion must have no further effect',
      hints: [
        "The suspicion's timer was armed before b refuted it. What does it do when it fires?",
        'Disarm the timer when the member is alive again.',
      ],
    },
  }, () => {
    const run = start({ names: ['a', 'b'], properties: ['SuspectFirst'] }).cut(['a'], ['b'])
    for (let steps = 0; steps < 50 && statusOf(run, 'a', 'b') === 'alive'; steps++) run.wait(100)
    if (statusOf(run, 'a', 'b') === 'alive')
      run.fail('a could not reach b for 5 seconds, but did not suspect it', rules.suspect)
    for (const type of ['ping', 'ack', 'ask', 'heard']) run.drop({ type })
    run.heal()
    expect(explored(run, { budgets: { timeouts: 2 }, maxWorlds: 100_000 })).toHold()
  })
})
