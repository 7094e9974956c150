/** The hidden checks of oral-messages, ordered by level. */
import {
  beforeEndOfRound,
  byHand,
  type CouncilOptions,
  conforming,
  endOfRound,
  expecting,
  expectOneDecision,
  explored,
  generalsNamed,
  inTwoSeries,
  makeModel,
  type ScriptedRun,
  scenariosOn,
  simulated,
  withHint,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { council, gathered, ORDERS, type Order, protocol, say } from './cluster.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { rules, specification } from './specification.ts'

scenariosOn(() => [protocol()])

/** The order that a scripted commander sends to each lieutenant. Those not listed receive nothing. */
type Words = { readonly [lieutenant: string]: Order }

/** Twelve generals, so that l1 is a prefix of other names. */
const TWELVE = generalsNamed(12)

/** Six lieutenants: the commander and l1 are traitors. */
const SEVEN: CouncilOptions = { n: 7, m: 2, silent: ['c', 'l1'] }
const LOYAL = ['l2', 'l3', 'l4', 'l5', 'l6']

function command(run: ScriptedRun, words: Words): ScriptedRun {
  for (const [name, order] of Object.entries(words)) say(run, name, ['c'], order)
  return run
}

/** Plays all rounds. In rounds 2 and 3, the traitor l1 sends the values that `l1` returns. */
function throughRounds(
  run: ScriptedRun,
  m: number,
  l1?: (path: readonly string[], to: string) => Order | null,
): ScriptedRun {
  const lieutenants = run.model.cluster.names.slice(1)
  for (let round = 1; round <= m + 1; round++) {
    if (round > 1 && l1 !== undefined)
      for (const path of waysOver(lieutenants, round))
        for (const to of lieutenants) {
          const value = path.includes(to) ? null : l1(path, to)
          if (value !== null) say(run, to, path, value)
        }
    endOfRound(run, round)
  }
  return run
}

/** `c l1`, and in the third round `c l2 l1`, `c l3 l1`, ... */
function waysOver(lieutenants: readonly string[], round: number): readonly (readonly string[])[] {
  if (round === 2) return [['c', 'l1']]
  return lieutenants.filter((name) => name !== 'l1').map((name) => ['c', name, 'l1'])
}

function passes(
  run: ScriptedRun,
  word: { readonly from: string; readonly path: readonly string[]; readonly value: Order },
): boolean {
  return run.sent.some(
    ({ from, body }) =>
      from === word.from && String(body['path']) === String(word.path) && body['value'] === word.value,
  )
}

/** Returns the shortest prefix of the run that satisfies `isSo`, which keeps the reported trace short. */
function upTo(run: ScriptedRun, isSo: (earlier: ScriptedRun) => boolean): ScriptedRun {
  const short = byHand(run.model)
  for (const choice of run.trace) if (!isSo(short)) short.take(choice)
  return short
}

/** Fails unless every path of `m + 1` generals or fewer was sent once to each lieutenant that is not on it. */
function expectPaths(run: ScriptedRun, m: number): void {
  const lieutenants = run.model.cluster.names.slice(1)
  const due = new Set<string>()
  const add = (path: readonly string[]): void => {
    const others = lieutenants.filter((name) => !path.includes(name))
    for (const to of others) due.add(`${path.join(' ')} > ${to}`)
    if (path.length <= m) for (const name of others) add([...path, name])
  }
  add(['c'])
  const told = new Set<string>()
  for (const [at, { to, body }] of run.sent.entries()) {
    const path = body['path'] as readonly string[]
    const way = `${path.join(' ')} > ${to}`
    const message = `${path.at(-1)} sent ${to} an order with the path ${path.join(' ')}`
    const isKnown = told.has(way)
    told.add(way)
    if (due.has(way) && !isKnown) continue
    const why = path.includes(to)
      ? `${to} is on it`
      : isKnown
        ? 'it had already sent that one'
        : 'no round has such a path'
    upTo(run, (one) => one.sent.length > at).fail(
      `${message}, but ${why}`,
      path.length > m + 1 ? rules.relay : rules.recipients,
    )
  }
  const missing = [...due].find((way) => !told.has(way))
  if (missing === undefined) return
  const [path = '', to] = missing.split(' > ')
  run.fail(`${path.split(' ').at(-1)} never sent ${to} an order with the path ${path}`, rules.relay)
}

/** Fails unless l1 relays a valid order, so that an answer can't pass a check by doing nothing. */
function expectRelay(): void {
  const run = endOfRound(say(gathered({ silent: ['c', 'l2', 'l3'] }), 'l1', ['c'], 'attack'), 1)
  if (!passes(run, { from: 'l1', path: ['c', 'l1'], value: 'attack' }))
    run.fail('l1 did not relay a valid order from c', rules.relay)
}

describe('one message', () => {
  test('relays an order to the other lieutenants', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'Four generals and OM(1)',
      expected:
        'c sends l1 an order, and by the end of round 1, l1 has relayed it to l2 and l3 with the path c l1',
      why: 'the other lieutenants can learn only from l1 what the commander told it',
      hints: [
        "Which lieutenants don't know yet what l1 received?",
        'Send { type: "order", path: [...path, ctx.self], value } to every lieutenant that is not on the path.',
      ],
    },
  }, () => {
    for (const value of ORDERS) {
      const run = say(gathered({ silent: ['c', 'l2', 'l3'] }), 'l1', ['c'], value)
      endOfRound(run, 1)
      for (const to of ['l2', 'l3'])
        expect(run).toSend({ from: 'l1', to, type: 'order', path: ['c', 'l1'], value })
    }
  })

  test('rejects a message whose path does not end with its sender', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Four generals and OM(1)',
      expected:
        "l3 sends a message whose path ends with l4, and l2 neither counts nor relays it. Likewise, l1 and l10 can't speak for each other. A valid order from c is relayed",
      why: 'a traitor that can impersonate others has as many votes as it likes',
      hints: [
        'Who sent this message, and who is last on its path?',
        "message.from can't be forged. It must equal the last name on the path; a common prefix is not enough.",
      ],
    },
  }, () => {
    // Compare with a run without the forged message, because an answer may relay the default.
    for (const [n, liar, other] of [
      [5, 'l3', 'l4'],
      [12, 'l1', 'l10'],
      [12, 'l10', 'l1'],
    ] as const) {
      const silent = generalsNamed(n).filter((name) => name !== 'l2')
      const before = endOfRound(gathered({ n, m: 2, silent }), 1)
      const honest = endOfRound(before.branch(), 2)
      for (const value of ORDERS) {
        const run = before.branch().receive('l2', liar, { type: 'order', path: ['c', other], value })
        const word = { from: 'l2', path: ['c', other, 'l2'], value }
        if (!passes(honest, word) && passes(endOfRound(run, 2), word))
          upTo(run, (one) => passes(one, word)).fail(
            `${liar} sent ${value} with the path c ${other}, and l2 relayed it as if it came from ${other}`,
          )
      }
    }
    expectRelay()
  })

  test('rejects a message with an invalid path', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Four generals and OM(1)',
      expected:
        'l1 relays no message whose path starts with a lieutenant, repeats a name, or contains l1 or an unknown name. A valid order from c is relayed',
      why: 'each path is one vote, so a traitor could gain votes by inventing paths',
      hints: [
        'Which paths of this length can really reach l1?',
        'A valid path starts with the commander and continues with distinct names from ctx.peers.',
      ],
    },
  }, () => {
    for (const path of [
      ['l2'],
      ['l3', 'l2'],
      ['c', 'l2', 'l2'],
      ['c', 'l1', 'l2'],
      ['c', 'c', 'l2'],
      ['c', 'l9', 'l2'],
      ['c', 'constructor', 'l2'],
    ]) {
      const run = gathered({ n: 6, m: 3, silent: ['c', 'l2', 'l3', 'l4', 'l5'] })
      endOfRound(run, path.length - 1)
      endOfRound(say(run, 'l1', path, 'attack'), path.length)
      const isPassedOn = (one: ScriptedRun) =>
        ORDERS.some((value) => passes(one, { from: 'l1', path: [...path, 'l1'], value }))
      if (isPassedOn(run))
        upTo(run, isPassedOn).fail(`l1 relayed a message with the invalid path ${path.join(' ')}`)
    }
    expectRelay()
  })

  test('ends each round with the round timer', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'Four generals and OM(1)',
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
      for (const name of ['l1', 'l2', 'l3']) {
        const { timers } = run.world.nodes[name]!
        if (!timers.some(({ timer, arg }) => timer === 'round' && arg === round))
          run.fail(`in round ${round} ${name} has no timer called round with the argument ${round}`)
      }
      endOfRound(run, round)
    }
    expectRelay()
  })
})

/** A message in another general's name affects neither the relays nor the real message on that path. */
function forgetsAnImpostor(): void {
  const run = gathered({ silent: ['c', 'l2', 'l3'] })
  run.receive('l1', 'l3', { type: 'order', path: ['c', 'l2'], value: 'retreat' })
  withHint(
    "Ignore a message in another general's name completely. It must not fill that path or change whom you relay to.",
    () => {
      endOfRound(say(run, 'l1', ['c'], 'attack'), 1)
      expect(run).toSend({ from: 'l1', to: 'l3', type: 'order', value: 'attack' })
      expectOneDecision(endOfRound(say(run, 'l1', ['c', 'l2'], 'attack'), 2), ['l1'], 'attack')
    },
  )
}

/** Two votes are a majority among three lieutenants, but not among five. */
function needsAMajorityOfFive(): void {
  const run = throughRounds(
    command(gathered({ n: 6, silent: ['c'] }), {
      l1: 'attack',
      l2: 'attack',
      l3: 'retreat',
      l4: 'retreat',
      l5: 'retreat',
    }),
    1,
  )
  const wrong = run.outputs.find(({ body }) => body.type === 'decide' && body['value'] === 'attack')
  if (wrong !== undefined)
    run.fail(`${wrong.node} decided attack, although only 2 of its 5 values were attack`, rules.majority)
}

describe('one scenario', () => {
  test('follows the commander when there are no traitors', {
    meta: {
      rung: 2,
      points: 1,
      happyPath: true,
      section: 'Four generals and OM(1)',
      reference: {
        messages: 9,
        syncs: 0,
        how: 'three orders from the commander, and two messages from each of the three lieutenants',
      },
      expected:
        "with no traitors, every lieutenant decides the commander's order once, when round m + 1 ends (tested with 4 to 7 generals and m from 0 to 2)",
      why: 'IC2 requires every loyal lieutenant to obey a loyal commander',
      hints: [
        'Follow one lieutenant through the trace. Which values does it have when round m + 1 ends, and what does it output? If you relay immediately, expect messages that arrive several rounds early.',
        'After m + 1 rounds, call ctx.output({ type: "decide", value }) with the majority of what c told you and what it told the others.',
      ],
    },
  }, () => {
    for (const [n, m] of [
      [4, 0],
      [5, 1],
      [7, 2],
      [4, 1],
    ] as const)
      for (const order of ORDERS)
        expectOneDecision(throughRounds(gathered({ n, m, order }), m), generalsNamed(n).slice(1), order)
  })

  test('relays only to lieutenants that are not on the path', {
    meta: {
      rung: 2,
      points: 1,
      section: 'OM(m) and the 3m + 1 bound',
      expected:
        "every path is sent once to each lieutenant that is not on it: 9 messages for four generals, 40 for five with m = 2, and 325 for six with m = 4. l2 also relays l10's message to l1",
      why: 'a general on the path already knows the message, and every other lieutenant needs it',
      hints: [
        'Which lieutenants are not on this path, and is there a round left for it?',
        "Skip the generals on the path, and don't relay the messages of the last round.",
        'Do you search for names in a string? "c l10" contains "l1".',
      ],
    },
  }, () => {
    for (const [n, m] of [
      [4, 1],
      [5, 2],
      [6, 4],
    ] as const)
      expectPaths(throughRounds(gathered({ n, m }), m), m)
    const silent = TWELVE.filter((name) => name !== 'l2')
    const run = endOfRound(gathered({ n: 12, m: 2, silent }), 1)
    endOfRound(say(run, 'l2', ['c', 'l10'], 'attack'), 2)
    for (const to of silent.slice(1))
      if (to !== 'l10')
        expect(run).toSend({ from: 'l2', to, type: 'order', path: ['c', 'l10', 'l2'], value: 'attack' })
  })

  test('retreats if the commander is silent', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Missing messages',
      expected: 'c sends nothing, and all three lieutenants decide retreat when the last round ends',
      why: 'a traitor may never send its message, so the end of the round has to stand in for it',
      hints: [
        'How does a lieutenant detect that a message is missing, and which value does it use instead?',
        'When round r ends, every missing path of length r counts as retreat.',
      ],
    },
  }, () => {
    expectOneDecision(throughRounds(gathered({ silent: ['c'] }), 1), generalsNamed(4).slice(1), 'retreat')
    expectOneDecision(
      throughRounds(gathered({ m: 0, silent: ['c'] }), 0),
      generalsNamed(4).slice(1),
      'retreat',
    )
  })

  test('tolerates one traitor among four generals', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Four generals and OM(1)',
      expected:
        'c orders attack, and l2 and l3 attack whether l1 lies to both of them, lies to one, or stays silent',
      why: 'by IC2, one traitor must not stop a loyal lieutenant from obeying a loyal commander',
      hints: [
        'Which three values does l2 count, and how many of them can be lies?',
        'The order that you received directly from c is one of the three.',
      ],
    },
  }, () => {
    const lies: readonly ((to: string) => Order | null)[] = [
      () => 'retreat',
      (to) => (to === 'l2' ? 'retreat' : 'attack'),
      () => null,
    ]
    for (const lie of lies)
      expectOneDecision(
        throughRounds(gathered({ silent: ['l1'] }), 1, (_path, to) => lie(to)),
        ['l2', 'l3'],
        'attack',
      )
  })

  test('agrees when the commander equivocates', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Four generals and OM(1)',
      expected: 'all three lieutenants decide the same, whichever order c sends to each of them, if any',
      why: 'by IC1, the loyal lieutenants must agree even if the commander equivocates',
      hints: [
        'Do all three lieutenants take the majority of the same three values?',
        'They do if each one relays what it received, and all count a missing order as retreat.',
      ],
    },
  }, () => {
    const said = [...ORDERS, null]
    for (const one of said)
      for (const two of said)
        for (const three of said) {
          const words = Object.entries({ l1: one, l2: two, l3: three }).filter((e) => e[1] !== null)
          const run = command(gathered({ silent: ['c'] }), Object.fromEntries(words) as Words)
          const all = one !== null && one === two && two === three ? one : undefined
          expectOneDecision(throughRounds(run, 1), generalsNamed(4).slice(1), all)
        }
  })

  test('breaks ties the same way on every lieutenant', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Four generals and OM(1)',
      expected:
        'c orders any two of four lieutenants to attack and the other two to retreat, and all four decide the same',
      why: 'lieutenants that break a tie differently disagree',
      hints: [
        'Does your tie-break depend on anything that differs between lieutenants?',
        'They all have the same four values, but in different positions. Use a fixed default.',
      ],
      covers: ['Break ties as you like, but all lieutenants must break them the same way.'],
    },
  }, () => {
    for (let bits = 0; bits < 16; bits++) {
      const orders = [0, 1, 2, 3].map((i): Order => ((bits >> i) & 1 ? 'attack' : 'retreat'))
      if (orders.filter((order) => order === 'attack').length !== 2) continue
      const words = Object.fromEntries(orders.map((order, i) => [`l${i + 1}`, order]))
      expectOneDecision(
        throughRounds(command(gathered({ n: 5, silent: ['c'] }), words), 1),
        generalsNamed(5).slice(1),
      )
    }
  })

  test('counts only the first message on a path', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Missing messages',
      expected:
        'c tells l1 to attack and then to retreat. l1 relays only the first order, and all three lieutenants decide the same',
      why: 'a lieutenant that relays one value and counts another is equivocating itself',
      hints: [
        'What has l1 already told the others when the second order arrives?',
        'Ignore a second message on the same path, so that you count the value that you relayed.',
      ],
    },
  }, () => {
    for (const first of ORDERS) {
      const second = first === 'attack' ? 'retreat' : 'attack'
      const run = command(gathered({ silent: ['c'] }), { l1: first, l2: first, l3: second })
      throughRounds(say(run, 'l1', ['c'], second), 1)
      if (ORDERS.every((value) => passes(run, { from: 'l1', path: ['c', 'l1'], value })))
        run.fail('l1 relayed both attack and retreat with the path c l1', rules.first)
      expectOneDecision(run, generalsNamed(4).slice(1))
    }
  })

  test('ignores a message that arrives after its round', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Missing messages',
      expected:
        'c orders l1 to attack in round 1 and another lieutenant only in round 2, and all three decide the same',
      why: 'the others have already counted the missing order as retreat, so a late message must not change it',
      hints: [
        'What do the others count for the lieutenant that had no order when round 1 ended?',
        'A path of length r belongs to round r. Its value is fixed when that round ends, even if it is the default.',
      ],
    },
  }, () => {
    for (const late of ['l2', 'l3']) {
      const run = endOfRound(command(gathered({ silent: ['c'] }), { l1: 'attack' }), 1)
      expectOneDecision(endOfRound(say(run, late, ['c'], 'attack'), 2), generalsNamed(4).slice(1))
    }
  })

  test('counts a message that arrives at the end of its round', {
    meta: {
      rung: 2,
      points: 1,
      section: 'OM(m) and the 3m + 1 bound',
      expected:
        'c orders l1 to attack, orders l2 to attack just before round 1 ends, and sends l3 nothing. All three decide the same',
      why: 'an order that arrives at the last moment still counts, and the others learn of it only in the next round',
      hints: [
        'When does l1 learn what l2 received?',
        'It learns that in round 2, so nobody may decide before round m + 1 ends, however many messages have arrived.',
      ],
    },
  }, () => {
    const run = beforeEndOfRound(command(gathered({ silent: ['c'] }), { l1: 'attack' }), 1)
    expectOneDecision(throughRounds(command(run, { l2: 'attack' }), 1), generalsNamed(4).slice(1))
  })

  test('takes the majority recursively', {
    meta: {
      rung: 2,
      points: 1,
      section: 'OM(m) and the 3m + 1 bound',
      expected:
        'c and l1 are traitors among seven generals. c orders l2, l3 and l4 to attack and the rest to retreat, l1 lies to l6, and the five loyal lieutenants decide the same',
      why: "each lieutenant's report must be settled by its own majority and then counted once; a single tally of all messages gives a traitor many votes",
      hints: [
        'How does l6 work out what c told l3, and which messages does it use for that?',
        'result(path) is the majority of the value on that path and of result([...path, name]) for every other lieutenant.',
        'See Lamport, Shostak & Pease 1982, section 3: OM(m) calls OM(m - 1) once for each lieutenant.',
      ],
    },
  }, () => {
    const run = command(gathered(SEVEN), {
      l2: 'attack',
      l3: 'attack',
      l4: 'attack',
      l5: 'retreat',
      l6: 'retreat',
    })
    const lie = (path: readonly string[], to: string): Order =>
      to === 'l6' && (path[1] === 'l3' || path[1] === 'l4') ? 'attack' : 'retreat'
    expectOneDecision(throughRounds(run, 2, lie), LOYAL)
    expecting(
      'c orders two of five lieutenants to attack and three to retreat, so none of them attacks',
      needsAMajorityOfFive,
    )
  })

  test('tolerates two traitors among seven generals', {
    meta: {
      rung: 2,
      points: 1,
      section: 'OM(m) and the 3m + 1 bound',
      expected:
        'a loyal c orders six lieutenants to attack, l1 and l2 say retreat in every message, and the other four attack',
      why: 'IC2 needs a simple majority on every level, taken over the lieutenants that are not on the path',
      hints: [
        'How many values does l4 count to work out what c told l3, and how many of them are lies?',
        'It counts five: one from l3, and one each from l1, l2, l5 and l6 about what l3 told them.',
      ],
    },
  }, () => {
    const run = endOfRound(gathered({ n: 7, m: 2, silent: ['l1', 'l2'] }), 1)
    const loyal = ['l3', 'l4', 'l5', 'l6']
    const lieutenants = generalsNamed(7).slice(1)
    for (const round of [2, 3]) {
      for (const liar of ['l1', 'l2'])
        for (const way of round === 2 ? [['c']] : lieutenants.map((name) => ['c', name]))
          for (const to of loyal)
            if (!way.includes(liar) && !way.includes(to)) say(run, to, [...way, liar], 'retreat')
      endOfRound(run, round)
    }
    expectOneDecision(run, loyal, 'attack')
  })

  test('checks the sender in every round', {
    meta: {
      rung: 2,
      points: 1,
      section: 'OM(m) and the 3m + 1 bound',
      expected:
        "c and l1 are traitors among seven generals. l1 sends l6 messages of the last round in other lieutenants' names, and the five loyal lieutenants decide the same. Among four generals, such a message changes neither the relays nor the decision",
      why: "messages of the last round aren't relayed, but they are still votes",
      hints: [
        'Do you compare the sender with the path for every message, or only for those that you relay?',
        'The last name on the path must be the sender, however long the path is.',
      ],
    },
  }, () => {
    const run = gathered(SEVEN)
    for (const about of ['l2', 'l3'])
      for (const name of ['l2', 'l3', 'l4', 'l5'])
        if (name !== about)
          run.receive('l6', 'l1', { type: 'order', path: ['c', about, name], value: 'retreat' })
    command(run, { l2: 'attack', l3: 'attack', l4: 'attack', l5: 'attack', l6: 'retreat' })
    expectOneDecision(
      throughRounds(run, 2, () => 'retreat'),
      LOYAL,
    )
    expecting(
      "l3 sends l1 a message in the name of l2. l1 still relays c's order, counts the real message from l2, and attacks",
      forgetsAnImpostor,
    )
  })

  test('counts a missing message as retreat in every round', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Missing messages',
      expected:
        'c and l1 are traitors among seven generals. c orders l2 and l3 to attack and l5 and l6 to retreat, sends l4 nothing, and the five loyal lieutenants decide the same',
      why: 'lieutenants that skip missing messages count different numbers of votes and get different majorities',
      hints: [
        'c sent l4 nothing. What do the others count for l4?',
        "A missing message counts as retreat on every level. The difference doesn't show with four generals.",
      ],
    },
  }, () => {
    const run = command(gathered(SEVEN), { l2: 'attack', l3: 'attack', l5: 'retreat', l6: 'retreat' })
    const lie = (path: readonly string[], to: string): Order =>
      path[1] === 'l4' && to === 'l3' ? 'retreat' : 'attack'
    expectOneDecision(throughRounds(run, 2, lie), LOYAL)
  })

  test('runs m + 1 rounds for m traitors', {
    meta: {
      rung: 2,
      points: 1,
      section: 'OM(m) and the 3m + 1 bound',
      expected:
        'c and l1 are traitors among seven generals. c orders l2, l3 and l6 to attack, l1 says attack to everyone but l6, and the five loyal lieutenants decide the same',
      why: 'a traitor can equivocate undetected in the last round that you count, so m traitors need m + 1 rounds',
      hints: [
        'l1 speaks in round 2. Does your decision use what it told the other lieutenants?',
        'With m = 2, paths of length 2 are relayed once more, and the majority has to include those of length 3.',
      ],
    },
  }, () => {
    const run = command(gathered(SEVEN), { l2: 'attack', l3: 'attack', l6: 'attack' })
    const lie = (path: readonly string[], to: string): Order | null =>
      path.length === 2 && to === 'l6' ? null : 'attack'
    expectOneDecision(throughRounds(run, 2, lie), LOYAL)
  })

  test('handles ties, duplicates and late messages in every round', {
    meta: {
      rung: 2,
      points: 1,
      section: 'OM(m) and the 3m + 1 bound',
      expected:
        'c and l1 are traitors. The loyal lieutenants decide the same when l1 causes a tie about its own order, contradicts itself, or sends a message of round 2 at the end of round 3',
      why: 'the lieutenants settle what c told l1 by the same algorithm, and one deviation there can tip the final majority',
      hints: [
        'What does each lieutenant count for the path c l1, and what did it relay?',
        'Treat a tie, a second message and a late message the same way for paths of every length.',
      ],
    },
  }, () => {
    const run = command(gathered({ n: 8, m: 2, silent: ['c', 'l1'] }), {
      l2: 'attack',
      l3: 'attack',
      l4: 'attack',
      l5: 'retreat',
      l6: 'retreat',
      l7: 'retreat',
    })
    const lie = (path: readonly string[], to: string): Order | null =>
      path.length > 2 ? null : ['l2', 'l3', 'l5'].includes(to) ? 'attack' : 'retreat'
    expectOneDecision(throughRounds(run, 2, lie), generalsNamed(8).slice(2))
    // What l1 was told decides between attack and retreat, or between one of them and a tie.
    for (const fourth of ORDERS) {
      const run = command(gathered(SEVEN), {
        l2: 'attack',
        l3: 'attack',
        l4: fourth,
        l5: 'retreat',
        l6: 'retreat',
      })
      endOfRound(run, 1)
      for (const to of ['l3', 'l4']) say(run, to, ['c', 'l1'], 'attack')
      const again = say(say(run.branch(), 'l2', ['c', 'l1'], 'retreat'), 'l2', ['c', 'l1'], 'attack')
      expectOneDecision(endOfRound(again, 3), LOYAL)
      const late = beforeEndOfRound(endOfRound(run, 2), 3)
      expectOneDecision(endOfRound(say(late, 'l2', ['c', 'l1'], 'attack'), 3), LOYAL)
    }
  })
})

const judged = (options: CouncilOptions) => council(options, true)

/** The rounds are far longer than in any other check. */
function waitsForLongRounds(): void {
  const run = byHand(makeModel(protocol(), { params: { m: 1, roundMs: 60_000 }, properties: [] })).wait(
    119_000,
  )
  const early = run.outputs.find(({ body }) => body.type === 'decide')
  if (early !== undefined)
    run.fail(`${early.node} decided before two rounds of 60 seconds had ended`, rules.timer, {
      node: early.node,
      type: 'decide',
    })
  expect(run.wait(2000)).toAnnounce({ node: 'l1', type: 'decide' })
}

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: 'OM(m) and the 3m + 1 bound',
      expected: 'one lieutenant follows every rule, whatever it receives and whenever it arrives',
      why: 'agreement depends on every loyal lieutenant counting and relaying the same way',
      hints: ['Read the trace from the start, and note which value counts on each path.'],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    waitsForLongRounds()
    expectRulesAtScale()
  })

  test('agrees in random runs with traitors', {
    meta: {
      rung: 3,
      points: 2,
      section: 'OM(m) and the 3m + 1 bound',
      expected:
        'IC1 and IC2 hold in 16 random runs with 4 to 7 generals and m traitors, which lie, repeat or invent messages, or stay silent',
      why: 'even a traitor that acts at random eventually sends a harmful message',
      hints: [
        'Find the first message that two loyal lieutenants received differently. How does each of them count it?',
        'Check which messages you accept, what you do with a second one, and what you count for a missing one.',
      ],
      hintFor: {
        IC2: "A loyal commander's order lost a majority. Which values did this lieutenant count, and which of them should it have ignored?",
      },
    },
  }, () => {
    const sizes = [
      [7, 2],
      [4, 1],
      [7, 2],
      [6, 1],
    ] as const
    const run = (n: number) => ({
      untilMs: 400,
      maxSteps: 5000,
      faults: {
        untilMs: 310,
        traitors: sizes[n % 4]![1],
        lies: n % 3 === 0 ? 0.9 : 0.4,
        ...(n % 4 === 0 && { strategies: ['equivocate'] as const }),
      },
    })
    expect(
      simulated(
        (n) => {
          const [size, m] = sizes[n % 4]!
          return judged({ n: size, m, order: n % 4 === 0 ? 'retreat' : 'attack' })
        },
        {
          runs: 16,
          run,
          faults: ['traitors'],
          sometimes: { type: 'decide', value: 'attack' },
          shorter: () => explored(gathered4(), { budgets: { traitors: 1, lies: 1 }, maxWorlds: 60_000 }),
        },
      ),
    ).toHold()
  })
})

/** Four generals, with IC1 and IC2 checked from the first step. */
function gathered4(order: Order = 'attack'): ScriptedRun {
  return gathered({ order }, true)
}

describe('every schedule', () => {
  test('agrees in every schedule with one traitor among four', {
    meta: {
      rung: 4,
      points: 2,
      section: 'Four generals and OM(1)',
      expected:
        'IC1 and IC2 hold for every order of arrival, with no traitor, with a commander that lies twice, and with any general that lies once',
      why: 'with four generals, the search can try every such lie',
      hints: [
        'Follow the trace to the first value on which two loyal lieutenants differ. Did a lie cause that, or the order of arrival?',
        "A message of the next round can overtake the commander's order. Only the timer ends a round.",
      ],
    },
  }, () => {
    const most = { maxWorlds: 40_000 }
    expect(explored(gathered4(), most)).toHold()
    expect(explored(gathered4(), { budgets: { traitors: ['c'], lies: 2 }, ...most })).toHold()
    for (const order of ORDERS)
      expect(explored(gathered4(order), { budgets: { traitors: 1, lies: 1 }, ...most })).toHold()
  })
})
