/** The hidden checks of signed-messages, ordered by level. */
import {
  beforeEndOfRound,
  conforming,
  endOfRound,
  expectOneDecision,
  explored,
  generalsNamed,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import {
  chainOf,
  council,
  gathered,
  isTrue,
  ORDERS,
  type Order,
  protocol,
  type Signature,
  say,
} from './cluster.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { commanderSpecification, lieutenantSpecification, rules } from './specification.ts'

scenariosOn(() => [protocol()])

/** Returns the orders that a node has sent, without validating their chains. */
function ordersOf(run: ScriptedRun, from: string) {
  return run.sent
    .filter((one) => one.from === from && one.body.type === 'order')
    .map(({ to, body }) => ({
      to,
      value: body['value'] as Order,
      chain: (Array.isArray(body['chain']) ? body['chain'] : []) as unknown as readonly Signature[],
    }))
}

const signers = (chain: readonly Signature[]) => chain.map((one) => `:${one?.by}`).join('')

function throughRounds(run: ScriptedRun, m: number): ScriptedRun {
  for (let round = 1; round <= m + 1; round++) endOfRound(run, round)
  return run
}

/** Fails unless l1 relays a valid order, so that an answer can't pass a check by doing nothing. */
function expectRelay(): void {
  const run = endOfRound(say(gathered({ n: 4, silent: ['c', 'l2', 'l3'] }), 'l1', 'attack', ['c']), 1)
  if (ordersOf(run, 'l1').length === 0) run.fail('l1 did not relay a valid order from c', rules.relay)
}

describe('one message', () => {
  test('signs its order as the commander', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'Signature chains',
      expected:
        'c outputs its command and sends the order to l1, l2 and l3, with its own signature as the whole chain',
      why: 'without the signature, anyone could have given this order',
      hints: [
        'The commander has to do three things in start: output its command, sign it, and send it to every lieutenant.',
        'Call ctx.output({ type: "command", value }), and broadcast the order with chain: [{ by: ctx.self, signature: ctx.sign(signed(value, [])) }].',
      ],
    },
  }, () => {
    for (const order of ORDERS) {
      const run = gathered({ n: 4, order, silent: ['l1', 'l2', 'l3'] })
      expect(run).toAnnounce({ node: 'c', type: 'command', value: order })
      for (const to of ['l1', 'l2', 'l3']) {
        const sent = ordersOf(run, 'c').find((one) => one.to === to)
        if (sent === undefined) run.fail(`c sent ${to} no order`)
        else if (sent.value !== order || signers(sent.chain) !== ':c' || !isTrue(run, order, sent.chain))
          run.fail(`c did not send ${to} its order with a valid signature, but ${JSON.stringify(sent)}`)
      }
    }
  })

  test('appends its signature when it relays an order', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'Signature chains',
      expected:
        "l1 receives an order signed by c, and by the end of round 1 has relayed it to l2 and l3, with its own signature over the order and c's signature",
      why: 'the chain proves who has relayed an order',
      hints: [
        'What does l1 send when it accepts a new order, and what exactly does it sign?',
        'Append { by: ctx.self, signature: ctx.sign(signed(value, chain)) }, and send the result to every lieutenant that is not in the chain.',
      ],
    },
  }, () => {
    for (const value of ORDERS) {
      const run = endOfRound(say(gathered({ n: 4, silent: ['c', 'l2', 'l3'] }), 'l1', value, ['c']), 1)
      for (const to of ['l2', 'l3']) {
        const sent = ordersOf(run, 'l1').find((one) => one.to === to)
        if (sent === undefined) run.fail(`l1 did not relay the order to ${to}`, rules.relay)
        else if (sent.value !== value || signers(sent.chain) !== ':c:l1' || !isTrue(run, value, sent.chain))
          run.fail(
            `l1 did not send ${to} the order with valid signatures of c and l1, but ${JSON.stringify(sent)}`,
            rules.recipients,
          )
      }
    }
  })

  test('rejects a chain with an invalid signature', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Signature chains',
      expected:
        'l1 relays no order whose value or signer was changed, or that has a signature that was invented or copied from another chain. A valid order from c is relayed',
      why: "a traitor can forge any signature that you don't verify",
      hints: [
        'Which signatures of the chain do you verify, and against which text?',
        'Verify each one with ctx.verify(by, signed(value, chain.slice(0, i)), signature).',
      ],
    },
  }, () => {
    const run = gathered({ n: 5, m: 3, silent: ['c', 'l2', 'l3', 'l4'] })
    const [c, two] = chainOf(run, 'attack', ['c', 'l2'])
    const [other, otherTwo] = chainOf(run, 'retreat', ['c', 'l2'])
    const three = chainOf(run, 'attack', ['c', 'l2', 'l3'])
    const forged: readonly (readonly Signature[])[] = [
      [other!],
      [{ by: 'c', signature: 'forged' }],
      [{ by: 'c', signature: two!.signature }],
      [c!, otherTwo!],
      [other!, two!],
      [c!, { by: 'l2', signature: c!.signature }],
      [c!, { by: 'l3', signature: two!.signature }],
      [c!, otherTwo!, three[2]!],
      [{ by: 'c', signature: 'forged' }, two!, three[2]!],
      // Traitors can put valid signatures on top of an invalid one.
      ...[[other!], [{ by: 'c', signature: 'forged' }], [c!, otherTwo!]].flatMap((start) => [
        chainOf(run, 'attack', ['l4'], start),
        chainOf(run, 'attack', start.length === 1 ? ['l3', 'l4'] : ['l4'], start),
      ]),
    ]
    for (const chain of forged) {
      const twin = run.branch()
      endOfRound(twin, chain.length - 1)
      endOfRound(
        say(
          twin,
          'l1',
          'attack',
          chain.map(({ by }) => by),
          chain,
        ),
        chain.length,
      )
      if (ordersOf(twin, 'l1').length > 0)
        twin.fail(`l1 relayed an order whose chain ${signers(chain)} has an invalid signature`, undefined, {
          from: 'l1',
          type: 'order',
        })
    }
    expectRelay()
  })

  test('rejects a chain that does not start with the commander', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Signature chains',
      expected:
        'l1 relays no order whose chain starts with l2, even if the signatures are valid, and none with an empty chain. A valid order from c is relayed',
      why: 'a valid signature proves who wrote an order, not that this general may give orders',
      hints: ['Who has to be first in the chain? What does your test do with an empty chain?'],
    },
  }, () => {
    for (const chain of [['l2'], ['l2', 'c']]) {
      const run = endOfRound(gathered({ n: 4, m: 2, silent: ['c', 'l2', 'l3'] }), chain.length - 1)
      endOfRound(say(run, 'l1', 'attack', chain), chain.length)
      if (ordersOf(run, 'l1').length > 0)
        run.fail(`l1 relayed an order whose chain starts with ${chain[0]}`, undefined, {
          from: 'l1',
          type: 'order',
        })
    }
    const bare = gathered({ n: 4, m: 2, silent: ['c', 'l2', 'l3'] })
    endOfRound(say(bare, 'l1', 'attack', ['l2'], []), 1)
    if (ordersOf(bare, 'l1').length > 0)
      bare.fail('l1 relayed an order with an empty chain', undefined, { from: 'l1', type: 'order' })
    expectRelay()
  })

  test('ends each round with the round timer', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'Detecting equivocation',
      expected:
        'each lieutenant arms a timer called round with the argument 1, and rearms it with the argument 2 when it fires. A valid order from c is relayed',
      why: 'the checks recognize the end of a round by this timer',
      hints: [
        "The starter already arms the timer. Did you change the name or the last argument in ctx.arm('round', ms, number)?",
      ],
    },
  }, () => {
    const run = gathered()
    for (const round of [1, 2]) {
      for (const name of ['l1', 'l2']) {
        const { timers } = run.world.nodes[name]!
        if (!timers.some(({ timer, arg }) => timer === 'round' && arg === round))
          run.fail(`in round ${round} ${name} has no timer called round with the argument ${round}`)
      }
      endOfRound(run, round)
    }
    expectRelay()
  })
})

/** The late order is the only one that the lieutenant gets. */
function rejectsALateFirstOrder(): void {
  const run = say(endOfRound(gathered({ silent: ['c'] }), 1), 'l1', 'attack', ['c'])
  const step = run.trace.length
  if (endOfRound(run, 2).outputs.some(({ body }) => body['value'] === 'attack'))
    run.fail('l1 accepted an order with 1 signature in round 2', rules.late, step)
}

describe('one scenario', () => {
  test('follows the commander when there are no traitors', {
    meta: {
      rung: 2,
      points: 1,
      happyPath: true,
      section: 'Detecting equivocation',
      reference: {
        messages: 9,
        syncs: 0,
        how: 'three orders from the commander, and each of the three lieutenants relays its order to the other two',
      },
      expected:
        "with no traitors, every lieutenant decides the commander's order once, when round m + 1 ends (tested with 3 to 7 generals and m from 0 to 2)",
      why: 'IC2 requires every loyal lieutenant to obey a loyal commander',
      hints: [
        'Follow one lieutenant through the trace. Which values has it accepted when round m + 1 ends, and what does it output?',
        'After m + 1 rounds, call ctx.output({ type: "decide", value }). Follow a single order, and retreat if there are none or two.',
      ],
    },
  }, () => {
    for (const [n, m] of [
      [3, 1],
      [4, 0],
      [7, 2],
      [4, 1],
    ] as const)
      for (const order of ORDERS)
        expectOneDecision(throughRounds(gathered({ n, m, order }), m), generalsNamed(n).slice(1), order)
  })

  test('relays each order only once', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Detecting equivocation',
      expected:
        "with no traitors, n generals send at most (n - 1) squared messages. l2 also relays l10's order to l1, and l1's order to l10. A valid order from c is relayed",
      why: 'a second copy of an order tells nobody anything new, but every lieutenant outside the chain needs the first',
      hints: [
        'Who needs this order from you, and is there a round left for it?',
        'Relay only new values, only to lieutenants that are not in the chain, and only if the chain has at most m signatures.',
        'Do you search for names in a string? "l10" contains "l1".',
      ],
    },
  }, () => {
    for (const [n, m] of [
      [3, 1],
      [4, 1],
      [4, 2],
      [7, 2],
    ] as const) {
      const run = throughRounds(gathered({ n, m }), m)
      const again = run.sent.find(
        ({ from, to }, i) => run.sent.findIndex((m) => m.from === from && m.to === to) < i,
      )
      if (again !== undefined)
        run.fail(`${again.from} sent ${again.to} the same order twice`, rules.once, {
          from: again.from,
          to: again.to,
        })
      const [sent, most] = [run.sent.length, (n - 1) ** 2]
      if (sent > most) run.fail(`${n} generals with m = ${m} sent ${sent} messages, but ${most} are enough`)
    }
    // l2 receives an order from l1 in round 2. With m = 2 only l3 needs it, and with m = 1 nobody does.
    for (const m of [2, 1]) {
      const run = endOfRound(gathered({ n: 4, m, silent: ['c', 'l1', 'l3'] }), 1)
      endOfRound(say(run, 'l2', 'attack', ['c', 'l1']), 2)
      const told = ordersOf(run, 'l2').map(({ to }) => to)
      if (told.includes('l1'))
        run.fail('l2 relayed the order to l1, which had already signed it', rules.recipients, {
          from: 'l2',
          to: 'l1',
        })
      if (m === 1 && told.length > 0)
        run.fail(`l2 relayed an order of the last round to ${told[0]}`, rules.relay, {
          from: 'l2',
          type: 'order',
        })
    }
    const many = generalsNamed(12).filter((name) => name !== 'l2')
    const second = endOfRound(gathered({ n: 12, m: 2, silent: many }), 1)
    for (const signer of ['l10', 'l1']) {
      const run = endOfRound(say(second.branch(), 'l2', 'attack', ['c', signer]), 2)
      const told = ordersOf(run, 'l2').map(({ to }) => to)
      // An answer that relays nothing here has too few rounds, which another check reports.
      for (const to of told.length === 0 ? [] : many.slice(1))
        if (to !== signer && !told.includes(to))
          run.fail(`l2 did not relay the order from ${signer} to ${to}`, rules.recipients)
    }
    expectRelay()
  })

  test('retreats if there is no valid order', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Detecting equivocation',
      expected:
        'the lieutenants decide retreat if c sends nothing or its signature is forged, but they follow a valid order that arrives after a forged one',
      why: 'a traitor may never send an order, and a forgery must have no effect',
      hints: [
        'Which values has the lieutenant accepted, and what does the task say for that case? A sender can send several messages, and a valid one counts even after a forged one.',
        'Record a value only after you have validated its chain.',
      ],
    },
  }, () => {
    expectOneDecision(throughRounds(gathered({ silent: ['c'] }), 1), ['l1', 'l2'], 'retreat')
    const forged = [{ by: 'c', signature: 'forged' }]
    const run = say(gathered({ silent: ['c', 'l1'] }), 'l2', 'attack', ['c'], forged)
    expectOneDecision(throughRounds(run.branch(), 1), ['l2'], 'retreat')
    expectOneDecision(throughRounds(say(run, 'l2', 'attack', ['c']), 1), ['l2'], 'attack')
  })

  test('relays a second, conflicting order', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Deciding from the set of orders',
      expected:
        'c signs one order for both lieutenants and then the opposite order for l1 alone, and both decide the same',
      why: 'the second order proves that the commander equivocated, and l2 can get that proof only from l1',
      hints: [
        'l1 knows that the commander has signed two orders. How does l2 find out?',
        'Accept and relay every value that is not in your set yet, even if its chain arrives before its round.',
      ],
    },
  }, () => {
    for (const first of ORDERS) {
      const run = gathered({ silent: ['c'] })
      for (const to of ['l1', 'l2']) say(run, to, first, ['c'])
      say(run, 'l1', first === 'attack' ? 'retreat' : 'attack', ['c'])
      expectOneDecision(throughRounds(run, 1), ['l1', 'l2'])
    }
  })

  test('agrees when the commander signs two orders', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Detecting equivocation',
      expected:
        'all three lieutenants decide the same, whether c signs one order, both or none for each of them',
      why: 'IC1 holds because each order reaches all loyal lieutenants or none, so they end with the same set of values',
      hints: [
        'Do the lieutenants end with the same set of values, and does the decision depend on anything else?',
        'Two signed orders prove that the commander is a traitor. Any fixed decision is then correct.',
      ],
      covers: [
        'If you have accepted both values, decide as you like, but all lieutenants must decide the same.',
      ],
    },
  }, () => {
    const said: readonly (readonly Order[])[] = [['attack'], ['retreat'], [], ['attack', 'retreat']]
    for (const one of said)
      for (const two of said)
        for (const three of said) {
          const run = gathered({ n: 4, silent: ['c'] })
          for (const [to, orders] of [one, two, three].entries())
            for (const order of orders) say(run, `l${to + 1}`, order, ['c'])
          expectOneDecision(throughRounds(run, 1), generalsNamed(4).slice(1))
        }
  })

  test('ignores a duplicate order', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Deciding from the set of orders',
      expected:
        'l2 receives attack twice and retreat once, l1 receives each of them once, and both decide the same',
      why: 'the lieutenants receive the same values, but not the same number of times',
      hints: [
        'Do l1 and l2 decide from the same data?',
        "Decide from the set of values, and don't count messages.",
      ],
    },
  }, () => {
    const run = say(gathered({ silent: ['c'] }), 'l1', 'attack', ['c'])
    if (run.world.wire.some(({ to }) => to === 'l2')) run.deliver({ from: 'l1', to: 'l2', type: 'order' })
    say(say(run, 'l2', 'attack', ['c']), 'l1', 'retreat', ['c'])
    expectOneDecision(throughRounds(run, 1), ['l1', 'l2'])
  })

  test('rejects an order with too few signatures for its round', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Last-minute orders and the Dolev-Strong rule',
      expected:
        'the lieutenants decide the same when one of them receives a second order with too few signatures for the current round',
      why: 'an order that is accepted too late to be relayed makes loyal lieutenants disagree',
      hints: [
        'How many signatures does an order have in this round if nobody has withheld it?',
        'In round r, reject an order with fewer than r signatures.',
        'See Dolev & Strong 1983: with r distinct signatures in round r, either one signer is loyal or there is a round left to relay the order.',
      ],
    },
  }, () => {
    for (const first of ORDERS) {
      const run = gathered({ silent: ['c'] })
      for (const to of ['l1', 'l2']) say(run, to, first, ['c'])
      beforeEndOfRound(endOfRound(run, 1), 2)
      say(run, 'l2', first === 'attack' ? 'retreat' : 'attack', ['c'])
      expectOneDecision(throughRounds(run, 1), ['l1', 'l2'])
    }
    // With m = 2: one signature at the end of the second round, two at the end of the third.
    for (const chain of [['c'], ['c', 'l1']]) {
      const run = gathered({ n: 4, m: 2, silent: ['c', 'l1'] })
      for (const to of ['l2', 'l3']) say(run, to, 'attack', ['c'])
      for (let round = 1; round <= chain.length; round++) endOfRound(run, round)
      say(beforeEndOfRound(run, chain.length + 1), 'l2', 'retreat', chain)
      expectOneDecision(throughRounds(run, 2), ['l2', 'l3'])
    }
    rejectsALateFirstOrder()
  })

  test('rejects a chain with a repeated signer', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Last-minute orders and the Dolev-Strong rule',
      expected:
        'with m = 2, l2 alone receives retreat in the last round, in a chain that c or l1 has signed twice, and l2 and l3 decide the same',
      why: 'the length of a chain shows how many generals have seen the order only if its signers are distinct',
      hints: [
        'Read the names in the last chain that l2 accepted. How many different generals have signed it?',
        'Reject a chain in which any name occurs twice.',
      ],
    },
  }, () => {
    for (const chain of [
      ['c', 'l1', 'l1'],
      ['c', 'c', 'l1'],
      ['c', 'l1', 'c'],
    ]) {
      const run = gathered({ n: 4, m: 2, silent: ['c', 'l1'] })
      for (const to of ['l2', 'l3']) say(run, to, 'attack', ['c'])
      beforeEndOfRound(endOfRound(endOfRound(run, 1), 2), 3)
      say(run, 'l2', 'retreat', chain)
      expectOneDecision(throughRounds(run, 2), ['l2', 'l3'])
    }
  })

  test('tolerates two traitors among four generals', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Last-minute orders and the Dolev-Strong rule',
      expected:
        'c and l1 are traitors, and m = 2. c signs attack for l2 and l3, l1 sends l2 a valid retreat in round 1 or 2, and l2 and l3 decide the same',
      why: 'two traitors can withhold an order for two rounds, so the loyal lieutenants need a third round to relay it',
      hints: [
        'How and in which round does l3 learn of retreat?',
        'There are m + 1 rounds. Relay every new value whose chain has at most m signatures, even if it arrives early.',
      ],
    },
  }, () => {
    for (const round of [1, 2]) {
      const run = gathered({ n: 4, m: 2, silent: ['c', 'l1'] })
      for (const to of ['l2', 'l3']) say(run, to, 'attack', ['c'])
      for (let before = 1; before < round; before++) endOfRound(run, before)
      say(beforeEndOfRound(run, round), 'l2', 'retreat', ['c', 'l1'])
      expectOneDecision(throughRounds(run, 2), ['l2', 'l3'])
    }
  })
})

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: 'Last-minute orders and the Dolev-Strong rule',
      expected:
        'the commander and a lieutenant follow every rule, whatever the lieutenant receives and whenever it arrives',
      why: 'agreement depends on every loyal lieutenant accepting and relaying the same way',
      hints: [
        'For each order in the trace, check its signers, its signatures, and its length against the round.',
      ],
    },
  }, () => {
    inTwoSeries(() => {
      expect(conforming(commanderSpecification)).toHold()
      expect(conforming(lieutenantSpecification)).toHold()
    })
    expectRulesAtScale()
  })

  test('agrees in random runs with traitors', {
    meta: {
      rung: 3,
      points: 2,
      section: 'Last-minute orders and the Dolev-Strong rule',
      expected:
        'IC1 and IC2 hold in 12 random runs with 3 to 6 generals, Ed25519 signatures, and up to n - 2 traitors that sign for each other',
      why: 'traitors can do anything except sign for a loyal general',
      hints: [
        'Which value has one lieutenant accepted and another not? Who could have relayed it, and when?',
        'Check three things for every order, including the second: valid signatures, distinct signers, and enough of them for this round.',
      ],
      hintFor: {
        IC2: 'A loyal commander signs only one value. Did this lieutenant reject that one, or accept a forgery of the other?',
      },
    },
  }, () => {
    const sizes = [
      [3, 1],
      [4, 2],
      [5, 2],
      [6, 3],
    ] as const
    const run = (n: number) => ({
      untilMs: 500,
      maxSteps: 3000,
      faults: {
        untilMs: 100 * (sizes[n % 4]![1] + 1),
        traitors: sizes[n % 4]![1],
        lies: n % 3 === 0 ? 0.9 : 0.5,
      },
    })
    expect(
      simulated(
        (n) => {
          const [size, m] = sizes[n % 4]!
          const order = n % 5 === 0 ? 'retreat' : 'attack'
          return council({ n: size, m, order, signatures: 'ed25519' }, true)
        },
        {
          runs: 12,
          run,
          faults: ['traitors'],
          sometimes: { type: 'decide', value: 'attack' },
          shorter: () => explored(gathered({}, true), { budgets: { traitors: 1, lies: 1 } }),
        },
      ),
    ).toHold()
  })
})

describe('every schedule', () => {
  test('agrees in every schedule with one traitor among three', {
    meta: {
      rung: 4,
      points: 2,
      section: 'Detecting equivocation',
      expected:
        'IC1 and IC2 hold when any one general tells two lies of any kind, at any time and in every order of arrival',
      why: 'with three generals, the search can try every such lie',
      hints: [
        'Follow the trace to the lie. Who receives it, in which round, and who learns of it from that general?',
        'Does your decision depend on the order in which two messages of one round arrive?',
      ],
    },
  }, () => {
    for (const order of ORDERS)
      expect(
        explored(gathered({ order }, true), { budgets: { traitors: 1, lies: 2 }, maxWorlds: 60_000 }),
      ).toHold()
  })
})
