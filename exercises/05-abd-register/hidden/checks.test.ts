/** The hidden checks of the ABD register, from the lowest level to the highest. */
import {
  byHand,
  conforming,
  expecting,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { afterPasts, waitLong } from '../../shared/pasts.ts'
import {
  asked,
  begun,
  cluster,
  copyOf,
  expectAnswer,
  expectSilence,
  get,
  keep,
  protocol,
  put,
} from './cluster.ts'
import { rules } from './rules.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import { specification } from './specification.ts'

scenariosOn(() => [protocol()])

const section = 'Quorums and the ABD algorithm'

describe('one message', () => {
  test('sends a query to every peer', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      expected:
        'a client sends a put to s1, and later a get. Each time, s1 sends query to all four other servers',
      why: "any majority will do, and a server can't know in advance which servers are reachable",
      hints: [
        'Which servers could be part of the majority? Every put and every get starts by querying all of them.',
        'ctx.broadcast({ type: "query", id }) reaches all of ctx.peers.',
      ],
    },
  }, () => {
    for (const body of [{ type: 'put', value: 'A' }, { type: 'get' }]) {
      const run = begun('s1', body, { servers: 5 })
      for (const to of ['s2', 's3', 's4', 's5']) expect(run).toSend({ from: 's1', to, type: 'query' })
    }
  })

  test('replies to a query with its tag and value', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      expected:
        's2 replies to a query with the same id and its copy: first the initial one, and then A with the tag 3 s1',
      why: 'the other server computes its result or its new tag from this reply',
      hints: [
        'What does the other server need to know, and where does your copy come from?',
        'Send queried with the same id, and with the tag and value of your own copy.',
      ],
    },
  }, () => {
    const empty = byHand(cluster()).receive('s2', 's1', { type: 'query', id: 'x' })
    expect(empty).toSend({
      from: 's2',
      to: 's1',
      type: 'queried',
      id: 'x',
      value: null,
      tag: { count: 0, server: '' },
    })
    const run = keep(byHand(cluster()), 's2', 'A', 3, 's1').receive('s2', 's3', { type: 'query', id: 'y' })
    expect(run).toSend({
      from: 's2',
      to: 's3',
      type: 'queried',
      id: 'y',
      value: 'A',
      tag: { count: 3, server: 's1' },
    })
  })

  test('stores only newer tags, and acknowledges every record', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      expected:
        's2 has A with the tag 3 s1. It ignores a record with the tag 2 s3, stores those with 4 s1 and 10 s1, and always replies recorded',
      why: 'a late message must not bring back an old value, and recorded only promises this copy or a newer one',
      hints: [
        'What do you store, and what do you reply, when a record is older or newer than your copy? Compare the counts as numbers.',
        'Only a newer tag replaces your copy. Send recorded in both cases, with the id of the record.',
      ],
    },
  }, () => {
    const run = keep(byHand(cluster()), 's2', 'A', 3, 's1')
    keep(run, 's2', 'B', 2, 's3')
    if (copyOf(run, 's2').value !== 'A')
      run.fail('s2 lost A with the tag 3 s1 after a record with the older tag 2 s3', rules.keep)
    keep(run, 's2', 'B', 4, 's1')
    if (copyOf(run, 's2').value !== 'B')
      run.fail('s2 had the tag 3 s1, and did not store B with the newer tag 4 s1', rules.keep)
    keep(run, 's2', 'C', 10, 's1')
    if (copyOf(run, 's2').value !== 'C')
      run.fail(
        's2 had the tag 4 s1, and did not store C with the newer tag 10 s1',
        'counts have to be compared as numbers, because the string 10 sorts before 4',
      )
    for (const id of ['given 3 s1', 'given 2 s3', 'given 4 s1', 'given 10 s1'])
      expect(run).toSend({ from: 's2', to: 's1', type: 'recorded', id })
    const { tag } = copyOf(keep(run, 's2', 'C', 11, 's1'), 's2')
    if ((tag as { count: number }).count !== 11)
      run.fail(
        's2 had C with the tag 10 s1, and did not store the newer tag 11 s1 for the same value',
        rules.keep,
      )
  })

  test('breaks a tie between equal counts by server name', {
    meta: {
      rung: 1,
      points: 1,
      expected: 's3 receives A with the tag 1 s1 and B with the tag 1 s2, in either order, and keeps B',
      why: 'two writers can choose the same count, and without a tie-breaker the replicas would never converge',
      hints: [
        'If two tags have the same count, which is newer, and do all servers agree on that?',
        'a is newer if a.count > b.count, or if the counts are equal and a.server > b.server.',
      ],
    },
  }, () => {
    for (const order of [
      ['s1', 's2'],
      ['s2', 's1'],
    ]) {
      const run = byHand(cluster())
      for (const name of order) keep(run, 's3', name === 's1' ? 'A' : 'B', 1, name)
      const { value } = copyOf(run, 's3')
      if (value !== 'B') run.fail(`s3 received A (1 s1) and B (1 s2), and reports ${String(value)}`)
    }
  })
})

/** The quorum agrees on the value but not on its tag, and then two of its members become unreachable. */
function writesBackANewerTag(): void {
  const run = byHand(cluster({ servers: 5 }))
  for (const to of ['s1', 's2']) keep(run, to, 'A', 1, 's3')
  asked(keep(run, 's3', 'A', 2, 's3').drop({ type: 'recorded' }), 's1', { type: 'get' })
  for (const to of ['s2', 's3']) run.deliver({ to, type: 'query' }).deliver({ from: to, type: 'queried' })
  if (run.sent.some(({ to }) => to === 'ann'))
    run.fail('s1 replied get_ok when at most 2 of 5 servers had the newest tag of A', rules.writeBack)
  run.cut(['s1', 's4', 's5'], ['s2', 's3']).deliverAll({ to: 'ann' })
  expectAnswer(run, 'ann', { type: 'get_ok', value: 'A' }, rules.recordEverywhere)
}

/** The rest of the quorum has an older tag with the same count or the same name, and only s4 gets the write-back. */
function countsOnlyTheSameTag(): void {
  for (const [value, count, server] of [
    ['B', 2, 's2'],
    ['A', 2, 's2'],
    ['B', 1, 's5'],
  ] as const) {
    const run = keep(byHand(cluster({ servers: 5 })), 's1', 'A', 2, 's5')
    for (const to of ['s2', 's3']) keep(run, to, value, count, server)
    asked(run.drop({ type: 'recorded' }), 's1', { type: 'get' })
    for (const to of ['s2', 's3']) run.deliver({ to, type: 'query' }).deliver({ from: to, type: 'queried' })
    const step = run.trace.length
    run.cut(['s1', 's4'], ['s2', 's3', 's5']).deliverAll({ to: 'ann' })
    if (run.sent.some(({ to }) => to === 'ann'))
      run.fail(
        `s1 replied when at most 2 of 5 servers had confirmed the tag 2 s5; s2 and s3 had reported the older tag ${count} ${server}`,
        {
          ...rules.writeBack,
          hint: 'A reply to the query shows that a server has the tag only if both the count and the name are the same.',
        },
        step,
        run.trace.length,
      )
  }
}

/** The writer crashes when only s2 has received its record, and nobody reads for a long time. */
function writesBackAnOldCopy(): void {
  const partial = begun('s1', { type: 'put', value: 'A' }, { servers: 5 }).deliverAll({ type: 'record' })
  partial.deliver({ from: 's1', to: 's2', type: 'record' }).crash('s1')
  const past = { says: 'an unfinished put and a long idle period', play: waitLong }
  afterPasts(partial.drop({ from: 's1' }).restart('s1'), [past], (run) => {
    asked(run, 's2', { type: 'get' }, 'bob').deliverAll({ to: 'bob' })
    expectAnswer(run, 'bob', { type: 'get_ok', value: 'A' })
    run.deliver({ to: 'bob' })
    expectKept(run, 'bob', 'A', run.trace.length)
  })
}

describe('one scenario', () => {
  test('reads the last value that was written', {
    meta: {
      rung: 2,
      points: 1,
      happyPath: true,
      expected:
        'the first get returns null. Then A, B and the empty string are put at different servers, and each is returned by the next get',
      why: 'a read must return the last value that was written',
      reference: {
        messages: 70,
        syncs: 9,
        how: 'each of seven requests takes two client messages and two round trips to both peers, and each of the three values is synced once on each server',
      },
      hints: [
        'A request has two phases. What does it wait for in each, and what does it do next? An empty string is a value like any other.',
        'Send record after a majority of queried, and reply to the client after a majority of recorded.',
      ],
    },
  }, () => {
    const run = begun('s2', { type: 'get' }).deliverAll()
    expectAnswer(run, 'ann', { type: 'get_ok', value: null })
    asked(run, 's1', { type: 'put', value: 'A' }, 'bob').deliverAll()
    expectAnswer(run, 'bob', { type: 'put_ok' })
    asked(run, 's3', { type: 'get' }, 'carl').deliverAll()
    expectAnswer(run, 'carl', { type: 'get_ok', value: 'A' })
    asked(run, 's3', { type: 'put', value: 'B' }, 'dora').deliverAll()
    asked(run, 's1', { type: 'get' }, 'emil').deliverAll()
    expectAnswer(run, 'emil', { type: 'get_ok', value: 'B' })
    asked(run, 's2', { type: 'put', value: '' }, 'fay').deliverAll()
    expectAnswer(run, 'fay', { type: 'put_ok' })
    asked(run, 's3', { type: 'get' }, 'gus').deliverAll()
    expectAnswer(run, 'gus', { type: 'get_ok', value: '' })
  })

  test('gives a put a higher tag than any in its quorum', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        's2 and s3 have B with the tag 7 s3, and s1 has nothing. A put at s1 gets a count above 7 and the name s1',
      why: 'with a smaller tag, the put would be acknowledged but its value would never be read',
      hints: [
        'The new tag needs your own name, and a count above the highest one in the replies. Where does yours come from?',
        "The new count is one more than the highest count in the replies, and the name is this server's.",
      ],
    },
  }, () => {
    const run = byHand(cluster())
    for (const to of ['s2', 's3']) keep(run, to, 'B', 7, 's3')
    asked(run, 's1', { type: 'put', value: 'A' }).deliverAll({ type: 'record' })
    const told = run.sent.find((m) => m.from === 's1' && m.body['value'] === 'A' && m.body.type === 'record')
    if (told === undefined)
      run.fail(`both peers have replied, but s1 sent no record; ${run.sentWords()}`, rules.finish)
    const { count, server } = told!.body['tag'] as { count: number; server: string }
    if (!(count > 7) || server !== 's1')
      run.fail(`the tag of the new value is ${count} ${server}, but the previous value already has 7 s3`)
  })

  test('tolerates an unreachable minority', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        'two of five servers are unreachable. A put at s1 and a later get at s2 both complete, and the get returns the new value',
      why: 'if you wait for all servers, any one of them can block the register',
      hints: [
        'How many replies do you have to wait for?',
        'With five servers, any three copies are enough, and your own is one of them.',
      ],
    },
  }, () => {
    const run = byHand(cluster({ servers: 5 })).cut(['s1', 's2', 's3'], ['s4', 's5'])
    asked(run, 's1', { type: 'put', value: 'A' }, 'ann').deliverAll()
    expectAnswer(run, 'ann', { type: 'put_ok' })
    asked(run, 's2', { type: 'get' }, 'bob').deliverAll()
    expectAnswer(run, 'bob', { type: 'get_ok', value: 'A' })
  })

  test('acknowledges a put only after a majority has stored it', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        'with five servers, ann gets put_ok after two recorded messages but not after one. With seven servers it takes three',
      why: 'a later read queries any majority, so it is sure to find the value only if a majority has stored it',
      hints: [
        'How many servers have stored the value when you reply? Only recorded counts, and it takes more than half of the servers.',
        'A majority of five is three: s1 and two others. Compute it from ctx.peers.length.',
      ],
    },
  }, () => {
    for (const [servers, needed] of [
      [5, 2],
      [7, 3],
    ] as const) {
      const run = begun('s1', { type: 'put', value: 'A' }, { servers }).deliverAll({ type: 'record' })
      expectSilence(run, 'ann', 1, 'no other server has stored the value, so it is lost if s1 fails now')
      for (let others = 1; others <= needed; others++) {
        const to = `s${others + 1}`
        run.deliver({ to, type: 'record' }).deliver({ to: 's1', from: to, type: 'recorded' })
        if (others < needed)
          expectSilence(
            run,
            'ann',
            others + 1,
            `${others + 1} of ${servers} servers have it, so a majority could still miss it`,
          )
      }
      expectAnswer(run, 'ann', { type: 'put_ok' })
      expectKept(run, 'ann')
    }
  })

  test('writes back before it replies to a get', {
    meta: {
      rung: 2,
      points: 2,
      expected:
        "only s1 of five servers has A, from an unfinished put. bob's get at s2 finds it, and returns A as soon as three servers have it with the same tag",
      why: 'otherwise the next read could query three servers that lack A, and return an older value than bob saw',
      hints: [
        'When bob gets A, how many servers have it, and under which tag?',
        'A get has the same second phase as a put: record the copy that you found, and wait for a majority.',
        'This write-back is what keeps later reads from returning an older value (Attiya, Bar-Noy and Dolev 1995).',
      ],
    },
  }, () => {
    const run = begun('s1', { type: 'put', value: 'A' }, { servers: 5 }).deliverAll({ type: 'record' })
    asked(run, 's2', { type: 'get' }, 'bob')
    for (const other of ['s1', 's3'])
      run
        .deliver({ from: 's2', to: other, type: 'query' })
        .deliver({ from: other, to: 's2', type: 'queried' })
    expectSilence(run, 'bob', 2, 'A is on two of five servers at most')
    const tagOf = (type: string, sender: string) =>
      JSON.stringify(run.sent.find(({ from, body }) => from === sender && body.type === type)?.body['tag'])
    const [had, told] = [tagOf('queried', 's1'), tagOf('record', 's2')]
    if (told !== had) run.fail(`s2 read A with the tag ${had}, but wrote it back with ${told}`, rules.sameTag)
    tell(run, 's2', 's1')
    expectSilence(run, 'bob', 2, 'only s1 and s2 have A: that is not a majority of five')
    tell(run, 's2', 's3')
    expectAnswer(run, 'bob', { type: 'get_ok', value: 'A' })
    expectKept(run, 'bob')
  })

  test('returns the value with the highest tag in the quorum', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        'A has the tag 1 s1 and B has 1 s2. A get that hears of both, in either order, returns B once a majority has stored it',
      why: 'reads and writes have to order tags in the same way',
      hints: [
        'Two copies have the same count. Which one does your get choose and write back?',
        'Compare tags in the same way everywhere: first the count, then the name.',
      ],
    },
  }, () => {
    for (const [first, second] of [
      ['s1', 's2'],
      ['s2', 's1'],
    ] as const) {
      const run = begun('s1', { type: 'put', value: 'A' }, { servers: 5 })
      asked(run, 's2', { type: 'put', value: 'B' }, 'bob').deliverAll({ type: 'record' })
      asked(run, 's3', { type: 'get' }, 'carl')
      for (const to of [first, second])
        run.deliver({ from: 's3', to, type: 'query' }).deliver({ from: to, to: 's3', type: 'queried' })
      run.deliverAll()
      expectAnswer(run, 'carl', { type: 'get_ok', value: 'B' })
    }
    const three = begun('s1', { type: 'put', value: 'A' })
    asked(three, 's2', { type: 'put', value: 'B' }, 'bob').deliverAll({ type: 'record' })
    asked(three, 's1', { type: 'get' }, 'carl')
    three.deliver({ from: 's1', to: 's2', type: 'query' }).deliver({ from: 's2', to: 's1', type: 'queried' })
    if (three.sent.some(({ to }) => to === 'carl')) expectKept(three, 'carl', 'B')
  })

  test('writes back its own value if only a minority has it', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        "only s1 and s2 of five servers have A, from an unfinished put. bob's get at s2 returns A as soon as three servers have it",
      why: 'two of five are not a majority, even if this server is one of them, so the next read could miss both',
      hints: [
        'Your own copy is the newest. Do you consider it, and how many other servers have it?',
        'You may skip the record phase only if a majority already has exactly this tag.',
      ],
    },
  }, () => {
    for (const others of [
      ['s3', 's4'],
      ['s1', 's3'],
    ]) {
      const run = begun('s1', { type: 'put', value: 'A' }, { servers: 5 }).deliverAll({ type: 'record' })
      run.deliver({ from: 's1', to: 's2', type: 'record' })
      asked(run, 's2', { type: 'get' }, 'bob')
      for (const other of others)
        run
          .deliver({ from: 's2', to: other, type: 'query' })
          .deliver({ from: other, to: 's2', type: 'queried' })
      expectSilence(run, 'bob', 2, 's3, s4 and s5 have never heard of A, and are a majority')
      run.deliverAll()
      expectAnswer(run, 'bob', { type: 'get_ok', value: 'A' })
    }
    expecting(
      "three of five servers have A, but only s3 has its newest tag. ann's get at s1 returns A once any three have that tag",
      writesBackANewerTag,
    )
    expecting(
      "only s1 has the newest tag, so ann's get waits until three of five servers have exactly that tag",
      countsOnlyTheSameTag,
    )
    expecting(
      "long after an unfinished put of A, bob's get at s2 returns A only once three of five servers have it",
      writesBackAnOldCopy,
    )
  })

  test('does not treat half of the servers as a quorum', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        'a partition splits four servers into two and two, so neither a put at s1 nor a get at s3 completes. Both complete correctly once it heals',
      why: 'two halves have no server in common, so each could proceed without the other',
      hints: [
        'Any two quorums must intersect. How many of four servers does that take?',
        'More than half, which is three.',
      ],
    },
  }, () => {
    const run = byHand(cluster({ servers: 4 })).cut(['s1', 's2'], ['s3', 's4'])
    asked(run, 's1', { type: 'put', value: 'A' }, 'ann').deliverAll()
    asked(run, 's3', { type: 'get' }, 'bob').deliverAll()
    for (const client of ['ann', 'bob'])
      expectSilence(
        run,
        client,
        2,
        'only two of four servers have replied, and the other two know nothing of the request',
      )
    run.heal().deliverAll()
    expectAnswer(run, 'ann', { type: 'put_ok' })
  })

  test('counts duplicate replies once', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        "of five servers, only s2 responds, and each of its replies arrives twice. s1 doesn't finish the phase",
      why: 'a duplicate reply still comes from a single server',
      hints: [
        'What do you count when a reply arrives?',
        'Keep a set of the servers that have replied, rather than a count of messages.',
      ],
    },
  }, () => {
    const run = begun('s1', { type: 'put', value: 'A' }, { servers: 5 })
    run.deliver({ to: 's2', type: 'query' }).duplicateAll()
    for (const _ of [1, 2]) run.deliver({ to: 's1', from: 's2', type: 'queried' })
    if (run.sent.some(({ body }) => body.type === 'record'))
      run.fail('s1 sent record with copies from 2 of 5 servers, after the reply of s2 had arrived twice')
    const late = begun('s1', { type: 'put', value: 'A' }, { servers: 5 }).deliverAll({ type: 'record' })
    late.deliver({ to: 's2', type: 'record' }).duplicateAll()
    for (const _ of [1, 2]) late.deliver({ to: 's1', from: 's2', type: 'recorded' })
    expectSilence(late, 'ann', 2, 's2 is the only other server that has it')
  })

  test('ignores a late query reply in the record phase', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        's1 starts its record phase after s2 and s3 have replied. When the late queried of s4 and s5 arrive, it neither replies to ann nor creates another tag',
      why: "s4 and s5 have only reported what they had, and haven't stored the new value",
      hints: [
        'What does your queried handler do once the record phase has begun?',
        'A request ignores queried in its second phase, and recorded in its first.',
      ],
    },
  }, () => {
    const run = begun('s1', { type: 'put', value: 'A' }, { servers: 5 })
    for (const other of ['s2', 's3', 's4', 's5']) run.deliver({ to: other, type: 'query' })
    for (const from of ['s2', 's3']) run.deliver({ from, to: 's1', type: 'queried' })
    expect(run).toSend({ from: 's1', type: 'record' })
    for (const from of ['s4', 's5']) run.deliver({ from, to: 's1', type: 'queried' })
    expectSilence(run, 'ann', 1, 'no other server has stored the value')
    const tags = run.sent.filter((m) => m.body.type === 'record').map((m) => JSON.stringify(m.body['tag']))
    if (new Set(tags).size > 1)
      run.fail(`s1 recorded its one value under the tags ${[...new Set(tags)].join(' and ')}`, rules.sameTag)
    run.deliverAll()
    expectAnswer(run, 'ann', { type: 'put_ok' })
  })

  test('handles concurrent requests independently', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        "two puts and six gets run concurrently at s1. All complete, the two values get different tags, and the servers converge. No get relies on another get's unfinished write-back, and c's eleventh request is distinct from c1's first. Two puts of the same value both complete",
      why: "each reply belongs to one request, and servers can't order two values that have the same tag",
      hints: [
        'Which request does each reply belong to, and what have the other requests changed in the meantime?',
        'Keep each request under its own id. Reread your own copy when you create a tag, because another request may have just changed it.',
        'Put a separator between client and n in the id: otherwise c and 11 give the same id as c1 and 1.',
      ],
    },
  }, () => {
    // First only the two who put: their trace is shorter.
    for (const readers of [[], ['carl', 'dora', 'emil', 'fay', 'gus', 'hans']]) {
      const run = begun('s1', { type: 'put', value: 'A' })
      asked(run, 's1', { type: 'put', value: 'B' }, 'bob')
      for (const client of readers) asked(run, 's1', { type: 'get' }, client)
      run.deliverAll()
      for (const client of ['ann', 'bob']) expectAnswer(run, client, { type: 'put_ok' }, rules.ownState)
      for (const client of readers) expectAnswer(run, client, { type: 'get_ok' }, rules.ownState)
      const tags = new Map(
        run.sent
          .filter((m) => m.body.type === 'record')
          .map((m) => [String(m.body['value']), JSON.stringify(m.body['tag'])]),
      )
      if (tags.get('A') === tags.get('B'))
        run.fail(`A and B were both recorded under the tag ${tags.get('A')}`, rules.unique, {
          type: 'record',
        })
      const copies = ['s1', 's2', 's3'].map((node) => copyOf(run, node).value)
      if (new Set(copies).size > 1)
        run.fail(
          `the servers end up with ${copies.join(', ')}`,
          copies.includes(null) ? rules.recordEverywhere : rules.keep,
        )
    }
    const both = begun('s1', { type: 'put', value: 'A' }, { servers: 5 }).deliverAll({ type: 'record' })
    both.deliver({ from: 's1', to: 's2', type: 'record' })
    for (const client of ['bob', 'carl']) {
      asked(both, 's2', { type: 'get' }, client)
      for (const to of ['s3', 's4'])
        both.deliver({ from: 's2', to, type: 'query' }).deliver({ from: to, to: 's2', type: 'queried' })
      expectSilence(both, client, 2, 'only s1 and s2 of five have A, and no write-back has arrived yet')
    }
    const alike = byHand(cluster())
    for (let n = 1; n <= 10; n++) alike.request('s1', { type: 'get' }, 'c').drop({ from: 'c' })
    for (const client of ['c', 'c1']) asked(alike, 's1', { type: 'get' }, client)
    alike.deliverAll()
    for (const client of ['c', 'c1'])
      expectAnswer(alike, client, { type: 'get_ok' }, { ...rules.finish, hint: rules.sharedId.hint })
    const equal = asked(begun('s1', { type: 'put', value: 'A' }), 's1', { type: 'put', value: 'A' }, 'bob')
    if (!equal.deliverAll().sent.some(({ to }) => to === 'bob'))
      equal.fail(
        's1 did not reply to bob, whose put has the same value as that of ann',
        rules.query,
        undefined,
        equal.lastDelivery({ from: 'bob' }),
      )
    for (const client of ['ann', 'bob']) expectAnswer(equal, client, { type: 'put_ok' })
  })

  test('recovers its tag and value after a crash', {
    meta: {
      rung: 2,
      points: 2,
      expected:
        'after s2 has sent recorded, it keeps the value and its tag wherever it crashes. So does s1, which counted itself for its own put',
      why: 'the put was acknowledged because s1 and s2 had the value, so they must not lose it',
      hints: [
        'What is on the disk at the moment when a message relies on your copy?',
        'Write the copy and sync before you send recorded. Read it in start(ctx), or whenever you need it.',
      ],
    },
  }, () => {
    for (let after = 0; after < 6; after++) {
      const run = keep(byHand(cluster()), 's2', 'A', 3, 's1')
      run.request('s2', { type: 'record', id: 'x', tag: { count: 4, server: 's1' }, value: 'B' }, 's1')
      run.crashDuring({ to: 's2', type: 'record' }, after).restart('s2')
      const isPromised = run.sent.some(({ body }) => body.type === 'recorded' && body['id'] === 'x')
      const { value, tag } = copyOf(run, 's2')
      const has = `${String(value)} with ${JSON.stringify(tag)}`
      const isOld = has === 'A with {"count":3,"server":"s1"}'
      if (has !== 'B with {"count":4,"server":"s1"}' && (isPromised || !isOld))
        run.fail(
          `s2 had A with the tag 3 s1, and crashed while it recorded B with 4 s1${isPromised ? ', after it had answered recorded' : ''}. Now it has ${has}`,
          rules.durable,
        )
    }
    const run = keep(byHand(cluster()), 's2', 'A', 3, 's1').crash('s2').restart('s2')
    const { value, tag } = copyOf(run, 's2')
    if (value !== 'A' || JSON.stringify(tag) !== '{"count":3,"server":"s1"}')
      run.fail(
        `s2 had stored A with the tag 3 s1, but after its restart reports ${String(value)} with ${JSON.stringify(tag)}`,
      )
    const own = begun('s1', { type: 'put', value: 'A' }).deliverAll().crash('s1').restart('s1')
    if (copyOf(own, 's1').value !== 'A')
      own.fail('ann received put_ok, but s1 has lost the value', rules.durable)
    asked(own, 's1', { type: 'get' }, 'bob').deliverAll()
    expectAnswer(own, 'bob', { type: 'get_ok', value: 'A' })
  })

  test('returns the value that it wrote back', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        "bob's get at s2 finds no value, and an unfinished put reaches s2 during its record phase. carl then reads from three servers that lack that put, and the two results are consistent",
      why: 'only two of five servers have the new value, so if bob sees it, carl could see the old one afterwards',
      hints: [
        'Which copy does this get write back, and which one does its client receive?',
        'Store the copy of the record phase with the request, and return that value rather than your current one.',
      ],
    },
  }, () => {
    const run = byHand(cluster({ servers: 5 })).cut(['s2', 's3', 's4'], ['s1', 's5'])
    asked(run, 's2', { type: 'get' }, 'bob').deliverAll({ type: 'record' })
    run.heal().cut(['s1', 's3', 's4'], ['s2', 's5'])
    asked(run, 's1', { type: 'put', value: 'A' }, 'ann').deliverAll({ type: 'record' })
    run.heal().deliver({ from: 's1', to: 's2', type: 'record' })
    run.cut(['s2', 's3', 's4'], ['s1'], ['s5']).deliverAll()
    expectAnswer(run, 'bob', { type: 'get_ok' })
    run.heal().cut(['s3', 's4', 's5'], ['s1', 's2'])
    asked(run, 's3', { type: 'get' }, 'carl').deliverAll()
    expectAnswer(run, 'carl', { type: 'get_ok' })
  })

  test('ignores an acknowledgment of an earlier request', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        "s3's recorded for A is delayed until s1 is recording B, for the same client or after a restart. It doesn't complete the put of B",
      why: 's3 has only acknowledged A, and has never heard of B',
      hints: [
        'Which of the two requests does this recorded belong to?',
        'Never reuse an id, even for the same client, and keep no counter for it in memory. The client and n in message.op are unique together.',
      ],
    },
  }, () => {
    for (const crashes of [false, true]) {
      const run = begun('s1', { type: 'put', value: 'A' }).deliverAll({ type: 'record' })
      run.deliver({ from: 's1', to: 's3', type: 'record' })
      if (crashes) run.crash('s1').restart('s1').drop({ type: 'record' })
      else
        run
          .deliver({ from: 's1', to: 's2', type: 'record' })
          .deliver({ from: 's2', to: 's1', type: 'recorded' })
      const client = crashes ? 'bob' : 'ann'
      const told = () => run.moments.flatMap(({ sent }) => sent).filter(({ to }) => to === client)
      // To answer one request twice is no answer to the other.
      const answers = () => new Set(told().map(({ op }) => op?.n)).size
      const before = answers()
      asked(run, 's1', { type: 'put', value: 'B' }, client)
      run.deliver({ from: 's1', to: 's2', type: 'query' }).deliver({ from: 's2', to: 's1', type: 'queried' })
      run.deliver({ from: 's3', to: 's1', type: 'recorded' })
      const idOf = (value: string) =>
        run.sent.find(({ body }) => body.type === 'record' && body['value'] === value)?.body['id']
      const reuse = crashes ? rules.idAfterCrash : rules.sharedId
      if (answers() > before)
        run.fail(
          `${client} received put_ok for B, which only s1 has: the recorded of s3 was for A`,
          idOf('A') === idOf('B') ? { ...rules.record, hint: reuse.hint } : rules.record,
          undefined,
          run.lastDelivery({ type: 'put' }),
        )
      run.deliverAll()
      if (answers() === before)
        run.fail(`every message has arrived, but ${client} got no reply for B`, rules.finish)
    }
  })

  test('never reuses a tag after a restart', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        's1 crashes while sending A to the others. After the restart it puts B, before anybody has received A, and the two values have different tags',
      why: 'A is still in flight, so with one tag for both, some servers would keep A and others B',
      hints: [
        'After the restart, what does s1 know about the tag that it had created?',
        'Store the new copy yourself before you send it: write, sync, and then broadcast.',
      ],
    },
  }, () => {
    for (let after = 0; after < 8; after++) {
      const run = begun('s1', { type: 'put', value: 'A' }).deliver({ to: 's2', type: 'query' })
      run.crashDuring({ from: 's2', to: 's1', type: 'queried' }, after).restart('s1')
      asked(run, 's1', { type: 'put', value: 'B' }, 'bob').deliverAll({ type: 'record' })
      const [first, second] = ['A', 'B'].map((value) =>
        run.sent.find((m) => m.body.type === 'record' && m.body['value'] === value),
      )
      if (second === undefined)
        run.fail(`s1 has restarted, but sent no record for B; ${run.sentWords()}`, rules.finish)
      const tags = [first, second].map((message) => JSON.stringify(message?.body['tag']))
      if (tags[0] === tags[1])
        run.fail(`s1 recorded both A and B under the tag ${tags[0]}`, rules.tagAfterCrash, { type: 'record' })
    }
  })
})

/** A client was told about this value, so a majority has it. */
function expectKept(run: ScriptedRun, client: string, value = 'A', step?: number): void {
  const { names } = run.model.cluster
  const keepers = names.filter((node) => copyOf(run, node).value === value)
  if (2 * keepers.length <= names.length)
    run.fail(
      `${client} got a reply, but only ${keepers.join(' and ')} of ${names.length} servers have ${value}`,
      rules.ownCopy,
      step,
    )
}

/** If one server has told the other what to keep, this arrives, and the answer too. */
function tell(run: ScriptedRun, from: string, to: string): void {
  const isSent = run.world.wire.some((e) => e.from === from && e.to === to && e.body.type === 'record')
  if (isSent) run.deliver({ from, to, type: 'record' }).deliver({ from: to, to: from, type: 'recorded' })
}

/** Five servers, and a writer that dies half way: its value is on s1 and one other, and nobody tells the rest. */
function halfWritten(n: number): ScriptedRun {
  const other = `s${2 + (n % 4)}`
  return begun('s1', { type: 'put', value: 'A' }, { servers: 5, delayMs: [1, 20] })
    .deliverAll({ type: 'record' })
    .deliver({ from: 's1', to: other, type: 'record' })
    .drop({ type: 'record' })
    .crash('s1')
    .restart('s1')
}

/** Whoever reads, two at a time at one server, and then at another; in every third run somebody writes meanwhile. */
function askedByMany(n: number) {
  const requests = Array.from({ length: 12 }, (_, i) => {
    const turn = Math.floor(i / 2)
    const to = `s${1 + ((n + 2 * turn) % 5)}`
    return {
      atMs: 60 * turn + 5 * (i % 2),
      client: `c${i}`,
      ...(n % 3 === 0 && i === 5 ? put(to, 'B') : get(to)),
    }
  })
  const faults = {
    untilMs: 500,
    sparesClients: true,
    duplicate: 0.15,
    partitions: n % 2,
    partitionMs: 100,
    crashes: n % 2,
    crashInside: n % 4 === 3 ? 0.02 : 0,
    downMs: 40,
  }
  return { untilMs: 2000, maxSteps: 20_000, requests, faults }
}

/** Writers that begin together, at different servers, and readers all the while. */
const busy = {
  c1: [put('s1', 'A'), get('s2'), put('s1', 'D'), get('s3')],
  c2: [put('s2', 'B'), get('s1'), get('s2'), put('s2', 'E')],
  c3: [put('s3', 'C'), get('s3'), get('s1'), get('s2')],
  c4: ['s1', 's2', 's3', 's1', 's2', 's3', 's1', 's2'].map(get),
}

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section,
      expected: 'a server follows every rule, whatever its peers and clients send and wherever it crashes',
      why: 'linearizability depends on each of these rules',
      hints: ['Read the trace from the end. Which replies had the server received for this request?'],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    expectRulesAtLargeSizes()
  })

  test('is linearizable in random runs after a partial write', {
    meta: {
      rung: 3,
      points: 2,
      expected:
        'two of five servers have A when s1 crashes. From there, 60 random runs with duplicates, partitions and crashes are linearizable, and so are 40 runs with three concurrent writers',
      why: 'if only a minority has a value, one client can read it and the next one can miss it',
      hints: [
        'Find the first read that contradicts an earlier operation. How many servers had the newer value when that operation completed? Does every server store what it acknowledges?',
        'Does your code compute the majority, or assume a fixed number?',
      ],
    },
  }, () => {
    const faults = ['duplication', 'crashes', 'lost writes', 'partitions']
    const sometimes = { type: 'answered', with: 'get_ok' }
    /** One writer and one reader. The answers have few enough orders to find the shortest counterexample. */
    const shorter = () => {
      const few = cluster({ clients: { c1: [put('s1', 'A')], c2: [get('s2'), get('s3')] } })
      return explored(byHand(few), { maxWorlds: 300_000 })
    }
    const five = () => cluster({ servers: 5 })
    expect(
      simulated(five, { runs: 60, from: halfWritten, run: askedByMany, faults, sometimes, shorter }),
    ).toHold()
    const run = (n: number) => ({ maxSteps: 20_000, faults: askedByMany(n).faults })
    const writers = () => cluster({ clients: busy, delayMs: [1, 50] })
    expect(simulated(writers, { runs: 40, run, faults, sometimes, shorter })).toHold()
  })
})

describe('every schedule', () => {
  test('is linearizable in every schedule', {
    meta: {
      rung: 4,
      points: 2,
      expected:
        'every schedule is linearizable, both for two servers with two puts and three gets, and for three servers with a put, a get and a crash',
      why: 'reading a new value and then an old one takes eleven steps in the right order, which random tests rarely find',
      hints: [
        'Step through the trace up to the stale read. Which servers had replied to it, and which had the new value?',
        'What does your code do with a reply that arrives after its phase has ended?',
      ],
      hintFor: {
        crash:
          'Step through the trace up to the stale read. Which servers had replied to it, and which had the new value? Had each of them synced it before it was counted?',
      },
    },
  }, () => {
    // Servers that do nothing break no rule.
    expectAnswer(begun('s1', { type: 'put', value: 'A' }).deliverAll(), 'ann', { type: 'put_ok' })
    const two = byHand(
      cluster({
        servers: 2,
        clients: { c1: [put('s1', 'A'), get('s2'), get('s1')], c2: [put('s2', 'B'), get('s1')] },
      }),
    )
    expect(explored(two, { maxWorlds: 300_000 })).toHold()
    const three = byHand(cluster({ clients: { c1: [put('s1', 'A'), get('s3')] } }))
    expect(explored(three, { budgets: { crashes: 1 }, maxWorlds: 300_000 })).toHold()
  })
})
