/** The hidden checks of key-slot, ordered by level. */
import {
  conforming,
  explored,
  inTwoSeries,
  makeModel,
  scenariosOn,
  simulated,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import {
  begun,
  expectAsked,
  expectSlot,
  expectTold,
  get,
  plainSlot,
  protocol,
  redirect,
  twoReaders,
} from './cluster.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import { specification } from './specification.ts'

scenariosOn(() => [protocol()])

describe('one message', () => {
  test('computes the slot of a key without a hash tag', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Hash slots in Redis Cluster',
      expected:
        '123456789 has slot 12739, foo 12182, bar 5061, hello 866, somekey 11058, a 15495, and b 3300',
      why: 'the servers compute slots this way, so a client that differs contacts the wrong server',
      hints: [
        'Test your CRC16 on 123456789, which has to give 0x31C3. The slot is that number modulo 16384.',
        'For each byte, do crc ^= byte << 8. Then, eight times, shift left by one and XOR with 0x1021 if bit 15 was set. Keep 16 bits.',
        'The register starts at 0. Another common variant has the same polynomial but starts at 0xFFFF.',
      ],
    },
  }, () => {
    const run = begun()
    for (const [key, slot] of [
      ['123456789', 0x31c3],
      ['foo', 12182],
      ['bar', 5061],
      ['hello', 866],
      ['somekey', 11058],
      ['a', 15495],
      ['b', 3300],
    ] as const)
      expectSlot(run, key, slot)
  })

  test('routes a request to the owner of the slot', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Hash slots in Redis Cluster',
      expected:
        "get goes to the server whose range contains the key's slot, with asking false, even for the first and last slot of a range. A server can own several ranges",
      why: 'both ends of a range are included, and the ranges are in no particular order',
      hints: [
        'Find the entry of ctx.config.slots with from <= slot && slot <= to.',
        'Then call ctx.send(server, { type: "get", key, asking: false }).',
      ],
    },
  }, () => {
    // Slots 0, 5460, 5461, 10922, 10923 and 16383, found by trying key0, key1 and so on.
    for (const [key, server] of [
      ['foo', 'c'],
      ['key3444', 'a'],
      ['key626', 'a'],
      ['key4290', 'b'],
      ['key5521', 'b'],
      ['key17935', 'c'],
      ['key7487', 'c'],
    ] as const)
      expectAsked(get(begun(), key), server, key)
    const slots = [
      { from: 100, to: 5460, server: 'b' },
      { from: 5461, to: 16383, server: 'a' },
      { from: 0, to: 99, server: 'a' },
    ]
    for (const [key, server] of [
      ['key3444', 'a'],
      ['hello', 'b'],
      ['foo', 'a'],
    ] as const)
      expectAsked(get(begun(slots), key), server, key, { why: 'in this table a has two ranges' })
  })

  test("returns the server's value to the user", {
    meta: {
      rung: 1,
      points: 1,
      section: 'Hash slots in Redis Cluster',
      reference: {
        messages: 8,
        syncs: 0,
        how: 'two reads, each with a get from the user, a get to the server, a value and a get_ok',
      },
      expected:
        'the user gets the value that the server returned, including null or an empty string, even if the key is empty or named constructor',
      why: "the user waits for get_ok even if the key doesn't exist",
      hints: [
        'Store from and op under the key, and later call ctx.reply({ from, op }, { type: "get_ok", key, value }). Keys and values can be empty, and null needs a reply too.',
      ],
    },
  }, () => {
    for (const key of ['', 'constructor']) {
      const odd = get(begun(), key)
      const server = odd.sent.find(({ from }) => from === 'app')?.to ?? 'a'
      expectTold(odd.receive('app', server, { type: 'value', key, value: '' }), 'ann', key, '')
    }
    const run = get(begun(), 'foo')
    expectTold(run.deliver({ type: 'get' }).deliver({ type: 'value' }), 'ann', 'foo', 'bar')
    get(run, 'bar', 'bob')
    expectTold(run.deliver({ type: 'get' }).deliver({ type: 'value' }), 'bob', 'bar', null)
  })
})

describe('one scenario', () => {
  test('hashes only the hash tag', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Hash slots in Redis Cluster',
      expected:
        '{user1000}.following and {user1000}.followers have slot 3443, and foo{hash_tag} and bar{hash_tag} have 2515. A tag can contain a line break',
      why: 'a hash tag keeps related keys on the same server',
      hints: [
        'Hash the text between { and }, without the braces, even if it contains a line break.',
        "A tag may contain line breaks, which a dot in a regular expression doesn't match.",
      ],
    },
  }, () => {
    const run = begun()
    for (const key of ['{user1000}.following', '{user1000}.followers']) expectSlot(run, key, 3443)
    for (const key of ['foo{hash_tag}', 'bar{hash_tag}']) expectSlot(run, key, 2515)
    expectSlot(run, 'foo{a\nb}', plainSlot('a\nb'))
  })

  test('takes the tag from the first { to the next }', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Hash slots in Redis Cluster',
      expected:
        'the tag of foo{bar}{zap}, {bar}} and fo}o{bar} is bar (slot 5061), and that of foo{{bar}}zap is {bar (slot 4015)',
      why: 'a key with several braces is ambiguous, and all servers resolve it this way',
      hints: [
        "Search for the closing brace with key.indexOf('}', open), where open is the first opening brace.",
      ],
    },
  }, () => {
    const run = begun()
    for (const key of ['foo{bar}{zap}', '{bar}}', 'fo}o{bar}']) expectSlot(run, key, 5061)
    expectSlot(run, 'foo{{bar}}zap', 4015)
  })

  test('hashes the whole key if the tag is empty or unclosed', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Hash slots in Redis Cluster',
      expected: 'foo{}{bar} has slot 8363, {}foo 9500, {} 15257, {foo 13308, foo{bar 15278, and }foo{ 8453',
      why: 'if an empty tag counted, every key that starts with {} would be in slot 0',
      hints: [
        'If the first pair of braces is empty or incomplete, hash the whole key and ignore any later braces.',
      ],
    },
  }, () => {
    const run = begun()
    for (const [key, slot] of [
      ['foo{}{bar}', 8363],
      ['{}foo', 9500],
      ['{}', 15257],
      ['{foo', 13308],
      ['foo{bar', 15278],
      ['}foo{', 8453],
    ] as const)
      expectSlot(run, key, slot)
  })

  test('hashes UTF-8 bytes, not characters', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Hash slots in Redis Cluster',
      expected: 'é has slot 10180, ключ 10303, 鍵 9242, and 😀 2959',
      why: 'a server sees a key as bytes, and one character takes one to four of them',
      hints: ["charCodeAt doesn't return UTF-8 bytes. Use utf8(text) from start.ts."],
    },
  }, () => {
    const run = begun()
    for (const [key, slot] of [
      ['é', 10180],
      ['ключ', 10303],
      ['鍵', 9242],
      ['😀', 2959],
    ] as const)
      expectSlot(run, key, slot)
  })

  test('follows a MOVED redirection', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Hash slots in Redis Cluster',
      expected: 'when a replies MOVED b, the client sends get to b with asking false',
      why: 'an operator can move a slot to another server at any time',
      hints: ['The user is still waiting, so send the same get to message.body.to, with asking: false.'],
    },
  }, () => {
    const run = redirect(get(begun(), '{ann}name'), 'a', 'moved', '{ann}name', 'b')
    expectAsked(run, 'b', '{ann}name')
  })

  test('updates only the slot that MOVED names', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Hash slots in Redis Cluster',
      expected:
        'after MOVED, the client uses the new server for every key in that slot, but not for adjacent slots. A later MOVED replaces the entry for its own slot only',
      why: 'slots move one at a time, and a stale table costs a round trip on every read',
      hints: [
        'MOVED is about one slot, not about a key, a range or a server. Remember the latest one for every slot.',
        'Keep a Map from slots to servers, and check it before ctx.config.slots.',
      ],
    },
  }, () => {
    const run = redirect(get(begun(), '{ann}name'), 'a', 'moved', '{ann}name', 'b')
    run.receive('app', 'b', { type: 'value', key: '{ann}name', value: 'Ann' })
    for (const key of ['{ann}name', '{ann}town', 'user218'])
      expectAsked(get(run.branch(), key), 'b', key, { why: 'a replied that this slot has moved to b' })
    for (const key of ['hello', 'user41', 'user41886'])
      expectAsked(get(run.branch(), key), 'a', key, {
        why: 'the MOVED was for a different slot',
      })
    const two = redirect(get(run.branch(), 'foo'), 'c', 'moved', 'foo', 'a')
    two.receive('app', 'a', { type: 'value', key: 'foo', value: 'bar' })
    expectAsked(get(two, '{ann}age'), 'b', '{ann}age', {
      why: 'only the slot of foo has moved since',
    })
    const again = redirect(get(run.branch(), '{ann}town'), 'b', 'moved', '{ann}town', 'c')
    again.receive('app', 'c', { type: 'value', key: '{ann}town', value: 'Rome' })
    expectAsked(get(again, '{ann}street'), 'c', '{ann}street', {
      why: 'b replied that this slot has moved to c',
    })
  })

  test('follows an ASK redirection with asking set', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Hash slots in Redis Cluster',
      expected: 'when a replies ASK b, the client sends get to b with asking true',
      why: 'while a slot is migrating to b, b serves it only if asking is true',
      hints: ['Send the get to message.body.to, and set asking to true for this one request.'],
    },
  }, () => {
    const run = redirect(get(begun(), '{ann}name'), 'a', 'ask', '{ann}name', 'b')
    expectAsked(run, 'b', '{ann}name', { asking: true })
  })

  test('leaves the slot table unchanged after ASK', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Hash slots in Redis Cluster',
      expected:
        'after an ASK, later reads of that slot go to the server in the table, with asking false, even if that entry came from a MOVED',
      why: "the slot's other keys are still on the old server, and the migration may never finish",
      hints: ['ASK applies to one request for one key, so leave the table unchanged.'],
    },
  }, () => {
    const run = redirect(get(begun(), '{ann}name'), 'a', 'ask', '{ann}name', 'b')
    run.receive('app', 'b', { type: 'value', key: '{ann}name', value: 'Ann' })
    for (const key of ['{ann}name', '{ann}town']) expectAsked(get(run.branch(), key), 'a', key)
    const noted = redirect(get(begun(), '{ann}name'), 'a', 'moved', '{ann}name', 'b')
    redirect(noted, 'b', 'ask', '{ann}name', 'c')
    noted.receive('app', 'c', { type: 'value', key: '{ann}name', value: 'Ann' })
    const why = 'a replied MOVED b. The later ASK from b applied to one request only'
    expectAsked(get(noted, '{ann}town'), 'b', '{ann}town', { why })
  })

  test('follows a chain of redirections', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Hash slots in Redis Cluster',
      expected:
        'the client follows a chain of MOVED and ASK replies, sets asking only right after an ASK, and records every MOVED',
      why: 'a slot can move again while the client is still looking for the key',
      hints: ['Handle each redirection like the first, whichever servers you have already tried.'],
    },
  }, () => {
    const run = get(begun(), '{ann}name')
    expectAsked(redirect(run, 'a', 'moved', '{ann}name', 'b'), 'b', '{ann}name')
    expectAsked(redirect(run, 'b', 'ask', '{ann}name', 'c'), 'c', '{ann}name', { asking: true })
    expectAsked(redirect(run, 'c', 'moved', '{ann}name', 'a'), 'a', '{ann}name')
    expectAsked(redirect(run, 'a', 'moved', '{ann}name', 'b'), 'b', '{ann}name')
    expectAsked(get(run, '{ann}town'), 'b', '{ann}town', { why: 'the last MOVED for this slot named b' })
    const sentOn = redirect(get(begun(), '{ann}name'), 'a', 'ask', '{ann}name', 'b')
    expectAsked(redirect(sentOn, 'b', 'moved', '{ann}name', 'c'), 'c', '{ann}name')
    expectAsked(get(sentOn, '{ann}town'), 'c', '{ann}town', {
      why: 'b replied that this slot has moved to c',
    })
  })

  test('matches concurrent replies to their users', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Hash slots in Redis Cluster',
      expected: "ann reads foo and bob reads hello. Each gets the right value, although bob's arrives first",
      why: 'replies from different servers can arrive in any order',
      hints: ['Keep a Map from each key to the user who is waiting for it.'],
    },
  }, () => {
    const run = get(get(begun(), 'foo'), 'hello', 'bob')
    expectTold(
      run.receive('app', 'a', { type: 'value', key: 'hello', value: 'there' }),
      'bob',
      'hello',
      'there',
    )
    expectTold(run.receive('app', 'c', { type: 'value', key: 'foo', value: 'bar' }), 'ann', 'foo', 'bar')
    const replies = run.sent.filter(({ body }) => body.type === 'get_ok').length
    if (replies !== 2) run.fail(`2 users sent get, but the number of replies was ${replies}`)
  })
})

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 2,
      section: 'Hash slots in Redis Cluster',
      expected: 'the client follows every rule, whatever the keys and however often it is redirected',
      why: 'a client that misroutes a request is slow, or misses a key that exists',
      hints: ['Read the trace from the end. What was the last MOVED for the slot of this key?'],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    expectRulesAtLargeSizes()
  })

  test('matches a reference CRC16 on random keys', {
    meta: {
      rung: 3,
      points: 1,
      section: 'Hash slots in Redis Cluster',
      expected:
        '200 keys of up to 100 characters, many with braces, get the same slots as with polynomial long division',
      why: 'users choose their own keys, and not all of them are simple',
      hints: [
        'Is the failing key very long, or does it contain spaces, line breaks, braces or non-ASCII letters?',
        'A tag can contain anything except a closing brace.',
      ],
    },
  }, () => {
    // Those at the end are the last and the first of each length in UTF-8.
    const signs = [...'{{{{}}}aB7 .\n"\\ß槽🔑\0\u007f\u0080\u07ff\u0800\uffff\u{10000}\u{10ffff}']
    let seed = 19
    const draw = (below: number) => {
      seed = (seed * 48271) % 2147483647
      return seed % below
    }
    const run = begun()
    // Short ones first, so that the one that is told is short.
    for (let n = 0; n < 200; n++) {
      const size = n < 180 ? draw(2 + Math.floor(n / 15)) : 50
      const key = Array.from({ length: size }, () => signs[draw(signs.length)]).join('')
      expectSlot(run, key, plainSlot(key))
    }
  })

  test('finds every key while slots migrate', {
    meta: {
      rung: 3,
      points: 2,
      section: 'Hash slots in Redis Cluster',
      expected:
        'in 4 random runs, three users each read a key 12 times while slots migrate, and always get its value',
      why: 'a cached table can be stale at any moment',
      hints: ['There is no limit on redirections. Record every MOVED, and follow every ASK.'],
    },
  }, () => {
    const clients = Object.fromEntries(
      ['{ann}name', 'hello', 'foo'].map((key) => [
        `reader of ${key}`,
        Array.from({ length: 12 }, () => ({ to: 'app', body: { type: 'get', key } })),
      ]),
    )
    const route = ['a', 'b', 'c', 'a', 'c', 'b', 'a']
    const requests = route.slice(1).flatMap((to, index) =>
      ['{ann}name', 'hello'].map((key) => ({
        atMs: 20 + 600 * index,
        client: `operator ${index} ${key}`,
        to: route[index]!,
        body: { type: 'move', key, to },
      })),
    )
    const model = () => makeModel(protocol(), { clients, options: { delayMs: [1, 80] } })
    expect(
      simulated(model, {
        runs: 4,
        run: () => ({ untilMs: 60_000, requests }),
        faults: ['late messages'],
        sometimes: { type: 'moved away' },
      }),
    ).toHold()
  })
})

describe('every schedule', () => {
  test('finds both keys of a migrating slot in every schedule', {
    meta: {
      rung: 4,
      points: 2,
      section: 'Hash slots in Redis Cluster',
      expected:
        'ann reads {ann}name and bob reads {ann}town while their slot migrates from a to b, and both get their value',
      why: "during a migration, a slot's keys are split between two servers",
      hints: [
        'Which key was still on a in the trace, and why did the client ask b for it?',
        'ASK is about one key, so it must not change the entry for the slot.',
      ],
    },
  }, () => {
    expect(explored(twoReaders())).toHold()
  })
})
