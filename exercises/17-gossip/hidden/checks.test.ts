/** The hidden checks of gossip, from the lowest level to the highest. */
import {
  everyCrash,
  expecting,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulate,
  simulated,
  unlessCatchingUp,
  withHint,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { conformingCluster } from '../../shared/conformingCluster.ts'
import { skipWeeks } from '../../shared/downtime.ts'
import {
  cluster,
  expectNews,
  expectValue,
  gossipUntil,
  meet,
  protocol,
  start,
  toldAt,
  write,
} from './cluster.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import { rules, specification } from './specification.ts'

scenariosOn(() => [protocol()])

/** Keys that programs confuse with nothing, or with what every object has. */
const ODD_KEYS = ['', 'constructor']

/** A key that doesn't survive being split or trimmed at `mark`. */
const separatedKey = (mark: string) => `${mark}x${mark}${mark}`

const told = (run: ScriptedRun, type: string) => run.sent.filter(({ body }) => body.type === type).length

interface Silence {
  readonly node: string
  readonly fromMs: number
  readonly toMs: number
}

/** The first time that a node has not asked for more than a second; null if there is none. */
function silenceIn(
  names: readonly string[],
  moments: readonly ScriptedRun['moments'][number][],
  untilMs: number,
): Silence | null {
  const found = names.flatMap((node) => {
    const asked = moments.filter(({ sent }) =>
      sent.some(({ from, body }) => from === node && body.type === 'ask'),
    )
    const times = [0, ...asked.map(({ timeUs }) => Math.round(timeUs / 1000)), untilMs]
    const late = times.findIndex((at, i) => at - (times[i - 1] ?? 0) > 1100)
    return late > 0 ? [{ node, fromMs: times[late - 1]!, toMs: times[late]! }] : []
  })
  return found.sort((one, other) => one.toMs - other.toMs)[0] ?? null
}

const silenceText = ({ node, fromMs, toMs }: Silence) => `${node} sent no ask from ${fromMs} ms to ${toMs} ms`

/** Fails unless each node asks at least once a second in the run. The story ends with the first silence. */
function expectAsks(run: ScriptedRun, why: string, names = ['a', 'b']): void {
  const silence = silenceIn(names, run.moments, Math.round(run.world.timeUs / 1000))
  if (silence === null) return
  const story = start({ properties: [] })
  for (const choice of run.trace) if (story.world.timeUs < silence.toMs * 1000) story.take(choice)
  story.fail(silenceText(silence), why)
}

const EXACT_KEY = 'A key can contain any separator, even at its start or end, so never split or trim it.'
const MET = rules.converge

/** Clients of `a` and `b` put these values, or delete where one is null, while the two cannot hear each other. Then both must say the same. */
function expectSame(run: ScriptedRun, first: readonly (string | null)[], second: readonly (string | null)[]) {
  run.cut(['a'], ['b'])
  for (const value of first) write(run, 'a', value)
  for (const value of second) write(run, 'b', value)
  const met = gossipUntil(run.heal(), (later) => toldAt(later, 'a') === toldAt(later, 'b'), { ms: 3000 })
  const [here, there] = [toldAt(met, 'a'), toldAt(met, 'b')]
  const words = (value: string | null) => (value === null ? 'not there' : value)
  if (here !== there) met.fail(`a returns ${words(here)} for x, but b returns ${words(there)}`, MET)
  if (here === null && !first.includes(null) && !second.includes(null))
    met.fail('both nodes had a put of x, and now neither has a value', MET)
}

/** The task's limit of two seconds applies only if no message is lost. */
const REPAIR_MS = 3000

/** Whatever a sends about its first put is lost, and the news of its second put arrives. */
function fillsAGap(): void {
  const run = write(start({ properties: [] }), 'a', 'A').drop({ to: 'b' })
  expectNews(write(run, 'a', 'Y', 'y'), 'b', 'A', rules.unsent, { ms: REPAIR_MS })
}

describe('one message', () => {
  test('stores a put and returns its value', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'Anti-entropy',
      expected:
        'a acknowledges puts of x and y and returns their values, while b still returns null. The strings "" and "null" are values too, and "" and "constructor" are keys',
      why: 'a node that waits for the others is unavailable while they are down',
      hints: [
        'Does each request get its reply, and does get return exactly what was put under that key?',
        'Use ctx.reply(message, { type: "put_ok" }). A get needs get_ok with a value, which is null if there is none.',
        'Every plain object inherits a "constructor" property. Use a Map, or test Object.hasOwn(rows, key).',
      ],
    },
  }, () => {
    const run = write(start(), 'a', 'A')
    expect(run).toSend({ from: 'a', type: 'put_ok' })
    expectValue(run, 'a', 'A', 'it was put there')
    expectValue(run, 'b', null, 'b has not received the put yet')
    expectValue(write(run.branch(), 'a', 'B'), 'a', 'B', 'the second put came later')
    expectValue(write(run, 'a', 'Y', 'y'), 'a', 'A', 'the second put was for another key')
    expectValue(run, 'a', 'Y', 'it was put there', 'y')
    for (const value of ['', 'null'])
      expectValue(write(start(), 'a', value), 'a', value, `the string "${value}" was put there`)
    for (const key of ODD_KEYS) {
      expectValue(start(), 'a', null, 'it was never put', key)
      expectValue(
        write(start(), 'a', 'A', key),
        'a',
        'A',
        'it was put there, and a key can be any string',
        key,
      )
    }
  })

  test('deletes a key', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Deletes and tombstones',
      expected:
        "a acknowledges the delete of x, and a get then returns null. Other keys don't change, and x can be put again",
      why: 'a delete removes one key, and only until the next put',
      hints: [
        'What does a delete reply, what does it change, and what does get return afterwards? A later put of that key has to work, even with the old value.',
        'get returns value: null, and a later put is newer than the delete.',
      ],
    },
  }, () => {
    const run = write(write(start(), 'a', 'A'), 'a', null)
    expect(run).toSend({ from: 'a', type: 'delete_ok' })
    expectValue(run, 'a', null, 'it was deleted')
    expectValue(write(run.branch(), 'a', 'B'), 'a', 'B', 'this put came after the delete')
    expectValue(write(run.branch(), 'a', 'A'), 'a', 'A', 'it was put again after the delete')
    const other = write(write(start(), 'a', 'Y', 'y'), 'a', null)
    if (told(other, 'delete_ok') === 0)
      other.fail("a did not reply to the delete of x, which isn't there", rules.reply)
    expectValue(other, 'a', 'Y', 'only x was deleted', 'y')
  })

  test('propagates an update to a peer', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'Push, pull and speed of convergence',
      expected:
        "b has x=A two seconds after it is put at a. The same holds for a newer value at either node, for the last of ten puts, for a burst of 64 keys, and if a's clock is wrong",
      why: 'a node receives updates only if it asks for them',
      covers: [
        'On a reliable network, every node must hear of a change within two seconds if there are two nodes, and within ten if there are four. That includes changes that leave its value as it was, such as the delete of a key that it never had.',
      ],
      hints: [
        'When does a node send ask, and how does it decide whether a row in the response is newer? A new version is a number above the one it replaces, never a time, and keys and values can be "" or "constructor". If you limit the size of a message, a burst of changes may take too many rounds.',
        'Arm a timer in start. When it fires, send ask to one of ctx.peers and arm it again. The peer responds with tell.',
        'Count the changes of each key. ctx.now() differs between nodes, and two changes can happen in the same millisecond.',
        'Does one tell carry all the rows that the other node lacks? A limit on its size delays a burst of changes.',
      ],
    },
  }, () => {
    const begin = () => start({ properties: [] })
    const heard = expectNews(write(begin(), 'a', 'A'), 'b', 'A', 'a stored that value')
    for (const value of ['B', ''])
      expectNews(write(heard.branch(), 'a', value), 'b', value, 'a stored it after A')
    for (const [first, second] of [
      ['a', 'b'],
      ['b', 'a'],
    ] as const) {
      const known = expectNews(write(begin(), first, 'A'), second, 'A', `${first} stored that value`)
      const when = `${second} had received A when B was put there`
      expectNews(write(known, second, 'B'), first, 'B', `${when}, so B is newer`)
    }

    const slow = begin().take({ kind: 'clock', node: 'a', stepUs: -60_000_000, rate: null })
    const known = expectNews(write(slow, 'b', 'A'), 'a', 'A', 'b stored that value')
    const when = 'a had received A when B was put there, and its clock is a minute behind'
    expectNews(write(known, 'a', 'B'), 'b', 'B', when)

    const often = begin()
    for (let n = 1; n <= 9; n++) write(often, 'a', `v${n}`)
    const nine = expectNews(often, 'b', 'v9', 'a stored v1 to v9 in that order')
    expectNews(write(nine, 'a', 'v10'), 'b', 'v10', 'b had received v9, and then a stored v10')

    for (const key of ODD_KEYS)
      expectNews(
        write(begin(), 'a', 'A', key),
        'b',
        'A',
        'a stored that value, and a key can be any string',
        {
          key,
        },
      )
    const burst = begin()
    for (let n = 1; n <= 64; n++) write(burst, 'a', 'A', `k${n}`)
    burst.wait(2000)
    // A limit on the size of a message leaves out one end, in the order of either insertion or sorting.
    for (const key of ['k1', 'k9', 'k32', 'k64'])
      expectValue(burst, 'b', 'A', 'a put 64 keys two seconds ago', key)
    expecting(
      "the messages about a's first put are lost, but b still learns that value after a second put",
      fillsAGap,
    )
  })

  test('starts a gossip round every second', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Push, pull and speed of convergence',
      expected:
        'a and b each send ask at least once a second: when idle, during a partition, after message loss, while requests keep arriving, and still after a minute',
      why: 'a node that waits longer serves stale data for longer, and a lost response never arrives',
      hints: [
        'When is the next ask sent, and can anything postpone it?',
        'Arm the timer for at most 1000 ms, and only in start and in its own handler, because arming it again resets it.',
      ],
    },
  }, () => {
    const alone = start({ properties: [] }).crash('b').wait(60_000)
    expectAsks(alone, 'it must keep asking, because b can come back at any time', ['a'])
    expectAsks(start({ properties: [] }).wait(10_000), 'its peer can have an update at any time')
    const apart = start({ properties: [] }).cut(['a'], ['b']).wait(4000)
    expectAsks(apart, 'a lost response never arrives')
    expectAsks(
      apart.drop({ type: 'ask' }).drop({ type: 'tell' }).heal().wait(4000),
      'the partition has healed',
    )
    for (const type of ['put', 'get', 'delete']) {
      const body = { type, key: 'x', ...(type === 'put' && { value: 'A' }) }
      const busy = start({ properties: [] }).crash('b')
      for (let n = 0; n < 6; n++) busy.request('a', body, 'ann').wait(200)
      expectAsks(busy, `ann keeps sending ${type}, which must not postpone the next ask`, ['a'])
    }
    const { sent } = start({ properties: [] }).wait(1100)
    const question = sent.find(({ from, body }) => from === 'b' && body.type === 'ask')!.body
    const asked = start({ properties: [] })
    for (let n = 0; n < 6; n++) asked.receive('a', 'b', question).wait(200)
    expectAsks(asked, 'b keeps sending it ask, which must not postpone its own ask', ['a'])
    const response = sent.find(({ from, body }) => from === 'b' && body.type === 'tell')?.body
    if (response === undefined) return
    const echoed = start({ properties: [] })
    for (let n = 0; n < 6; n++) echoed.receive('a', 'b', response).wait(200)
    expectAsks(echoed, 'duplicates of a tell must not postpone the next ask', ['a'])
  })
})

/** b hears only of the delete, and its own later put has to win over it. */
function keepsAnUnknownTombstone(): void {
  const run = write(write(start({ properties: [] }), 'a', 'A'), 'a', null)
    .drop({ to: 'b' })
    .wait(REPAIR_MS + 100)
  expectNews(write(run, 'b', 'B'), 'a', 'B', rules.unknownKey)
}

/** a puts one value several times. After a crash, the next put of either node has to win over them all. */
function keepsVersionsOfOneValue(): void {
  const run = write(start({ properties: [] }), 'a', 'A').wait(2100)
  write(write(run, 'a', 'A'), 'a', 'A').wait(2100)
  for (const [node, other] of [
    ['a', 'b'],
    ['b', 'a'],
  ] as const)
    expectNews(write(run.branch().crash(node).restart(node), node, 'B'), other, 'B', rules.lostVersion)
}

/** A restart must not change the winner of a tie, whichever names the two writers and the restarted node have. */
function keepsTheWinner(): void {
  for (const order of ['abc', 'acb', 'bac', 'bca', 'cab', 'cba'])
    for (const value of [null, 'B']) {
      // By hand, ctx.pick gives the first of the list: the writers ask each other, and the witness asks the first.
      const names = [...order] as [string, string, string]
      const [first, second, witness] = names
      const run = start({ names, properties: [] }).cut([first, witness], [second])
      const waitUntil = (isSo: () => boolean): boolean => {
        for (let ms = 0; ms < REPAIR_MS && !isSo(); ms += 350) run.wait(350)
        return isSo()
      }
      write(write(run, first, 'A'), second, value)
      waitUntil(() => toldAt(run, witness) === 'A')
      const old = run.sent.filter(({ from, to }) => from === first && to === witness)
      run.heal()
      // Other checks judge how fast the nodes converge.
      if (!waitUntil(() => new Set(names.map((at) => toldAt(run, at))).size === 1)) continue
      const winner = toldAt(run, witness)
      run.crash(witness).restart(witness)
      const step = run.trace.length
      for (const { body } of old) run.receive(witness, first, body)
      expectValue(run, witness, winner, rules.changedVersion, 'x', { step })
    }
}

describe('one scenario', () => {
  test('resolves concurrent writes the same way on every node', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Deletes and tombstones',
      expected:
        'x is put at both a and b during a partition, once or several times. After it heals, both return the same value',
      why: 'if each node keeps its own value, they never converge',
      hints: [
        'Two changes are concurrent. How do both nodes arrive at the same winner?',
        'Keep a count for each key, and let the larger count win. Break a tie with the names of the nodes that made the changes.',
      ],
    },
  }, () => {
    for (const [first, second] of [
      [['A'], ['B']],
      [['B'], ['A']],
      [['A', 'C', 'D'], ['B']],
      [['A'], ['B', 'C', 'D']],
    ] as const)
      expectSame(start({ properties: [] }), first, second)
    expectSame(start({ properties: [] }), ['A', 'C', 'E'], ['B', 'D', 'F'])
  })

  test('ignores a stale update', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Deletes and tombstones',
      expected: 'b receives A and then B. When all the old messages arrive again, it still returns B',
      why: 'messages can be reordered and duplicated',
      hints: [
        'What does b compare when a row arrives?',
        'It has to compare versions, because the order of arrival says nothing about which row is newer.',
        'The later timestamp wins (Demers et al., section 1.2).',
      ],
    },
  }, () => {
    const first = expectNews(write(start(), 'a', 'A'), 'b', 'A', 'a stored that value')
    const old = first.sent.filter(({ body }) => body.type === 'ask' || body.type === 'tell')
    const run = expectNews(write(first, 'a', 'B'), 'b', 'B', 'a stored it after A')
    const again = run.branch()
    for (const { from, to, body } of old) {
      const one = run.branch().receive(to, from, body).deliverAll()
      for (const at of ['a', 'b'])
        expectValue(one, at, 'B', 'there has been no put since, only a duplicate of an old message')
      again.receive(to, from, body)
    }
    again.deliverAll()
    for (const at of ['a', 'b'])
      expectValue(again, at, 'B', 'there has been no put since, only duplicates of old messages')
  })

  test('propagates a delete as a tombstone', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Deletes and tombstones',
      reference: {
        messages: 44,
        syncs: 22,
        how: 'a put and a delete with their replies, and 20 asks and 20 tells in three seconds; it syncs for both changes and for every tell, even one without news',
      },
      expected:
        'a deletes a value that both nodes have, and three seconds later neither has it. A later put at either node reaches the other, and a concurrent put and delete converge',
      why: 'if a delete leaves no trace, another node brings the value back',
      hints: [
        'How can b tell a deleted key from one that never existed, and how is a delete ordered against a put?',
        'A delete has to leave a tombstone (a death certificate) with a version, just like a put.',
        'See Demers et al., section 2.',
      ],
    },
  }, () => {
    const known = expectNews(write(start(), 'a', 'A'), 'b', 'A', 'a stored that value')
    const isGone = (later: ScriptedRun) => ['a', 'b'].every((at) => toldAt(later, at) === null)
    const gone = gossipUntil(meet(write(known, 'a', null)), isGone, { times: 0 })
    for (const run of [gone, gone.branch().wait(3000)]) {
      expectValue(run, 'a', null, 'a deleted it, and b must not bring it back')
      expectValue(run, 'b', null, 'a deleted the value that b had received')
    }
    expectNews(write(gone.branch(), 'b', 'B'), 'a', 'B', 'this put came after the delete')
    expectNews(write(gone.branch(), 'a', 'A'), 'b', 'A', 'it was deleted, and put again later')
    expectSame(start({ properties: [] }), ['A'], [null])
    expectSame(start({ properties: [] }), [null], ['B'])
    // The last run is the one whose cost learners see.
    const slow = write(write(start(), 'a', 'A').wait(1500), 'a', null).wait(1500)
    expectValue(slow, 'b', null, 'a deleted it 1.5 seconds ago')
  })

  test('forwards updates from other nodes', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Broadcast trees and random peers',
      expected:
        "first a can reach only b, and later b can reach only c. a's puts and deletes still arrive at c",
      why: 'the node that made a change may be down when another node asks',
      hints: [
        'What does b send to c?',
        'Everything that c lacks, including the updates that b received from a.',
      ],
    },
  }, () => {
    // By hand, ctx.pick gives the first of the list: a node asks b, and b asks a.
    const begin = () => start({ names: ['b', 'a', 'c'] })
    const viaB = (run: ScriptedRun, value: string | null, why: string) => {
      const heard = expectNews(write(run.cut(['a', 'b'], ['c']), 'a', value), 'b', value, 'a changed it')
      return expectNews(heard.heal().cut(['a'], ['b', 'c']), 'c', value, why, { ms: 6000 })
    }
    const known = viaB(begin(), 'A', 'b received it from a, and has to forward it')
    viaB(known.heal(), null, 'b knows that it was deleted')
  })

  test('keeps tombstones while a peer is unreachable', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Deletes and tombstones',
      expected:
        'a deletes a value while c is partitioned away, or while b is down for weeks. When that node returns, nobody has the value',
      why: 'the other node can return at any time with all its old data',
      hints: [
        'Do you discard tombstones after a while, or once another node has them?',
        'Keep them. Nothing here requires you to discard them.',
      ],
    },
  }, () => {
    // By hand, ctx.pick gives the first of the list: a and c ask b, and b asks a.
    const names = ['b', 'a', 'c']
    for (const times of [1, 2, 3, 4]) {
      const known = gossipUntil(
        write(start({ names }), 'a', 'A'),
        (later) => names.every((at) => toldAt(later, at) === 'A'),
        { sites: names },
      )
      const apart = meet(write(known.cut(['a', 'b'], ['c']), 'a', null), times)
      const isGone = (later: ScriptedRun) => names.every((at) => toldAt(later, at) === null)
      const run = gossipUntil(apart.heal(), isGone, { sites: names })
      for (const at of names) expectValue(run, at, null, 'a deleted it, and b has received the delete')
    }
    const known = expectNews(write(start(), 'a', 'A'), 'b', 'A', 'a stored that value')
    const run = skipWeeks(write(known.crash('b'), 'a', null).wait(60_000))
    run.wait(2000).drop({ to: 'b' }).restart('b')
    const later = gossipUntil(meet(run), (one) => toldAt(one, 'b') === null, { times: 0 })
    for (const at of ['a', 'b']) expectValue(later, at, null, 'a deleted it while b was down for weeks')
    expecting(
      'b hears of a delete for a key that it never had, and its own later put wins over that delete',
      keepsAnUnknownTombstone,
    )
  })

  test('keeps local and received updates after a crash', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Anti-entropy',
      expected:
        'a change that a has acknowledged, or that b has received, survives a crash of that node, even in the middle of a handler',
      why: 'a has promised the change to a client, and b may be the only node that still has it',
      hints: [
        'What happens to your state and your timers in a crash?',
        'Both are lost. Call ctx.disk.write and ctx.disk.sync before ctx.reply and whenever you merge news, and arm the timer in start.',
      ],
    },
  }, () => {
    const run = write(start(), 'a', 'A')
    expectValue(run.branch().crash('a').restart('a'), 'a', 'A', rules.durable)
    const heard = expectNews(run, 'b', 'A', 'a stored that value')
    const back = heard.branch().crash('b').restart('b')
    expectValue(back, 'b', 'A', rules.durable)
    expectNews(write(back, 'a', 'B'), 'b', 'B', 'a node has to keep asking after a restart')
    const deleted = write(heard.cut(['a'], ['b']), 'a', null)
      .crash('a')
      .restart('a')
      .heal()
    const later = gossipUntil(meet(deleted), (one) => toldAt(one, 'b') === null, { times: 0 })
    for (const at of ['a', 'b']) expectValue(later, at, null, rules.durable)
    for (let after = 0; after < 6; after++)
      for (const value of ['B', null]) {
        const type = value === null ? 'delete' : 'put'
        const cutShort = write(start({ properties: [] }), 'a', 'A')
          .request('a', { type, key: 'x', ...(value && { value }) }, 'ann')
          .crashDuring({ to: 'a', type }, after)
          .restart('a')
        if (told(cutShort, `${type}_ok`) > (value === null ? 0 : 1))
          expectValue(cutShort, 'a', value, rules.durable)
      }
    // b merges a delete, and has weeks in which to compact its disk. Its own key must be there at every point.
    const shared = write(write(start({ properties: [] }), 'b', 'B', 'y'), 'a', 'A').wait(2000)
    const merge = (one: ScriptedRun) => skipWeeks(write(one, 'a', null).wait(2000)).wait(1)
    const atomic = {
      ...rules.durable,
      hint: 'Replace what is on the disk in one sync, also when you merge or compact. A crash can come between two syncs.',
    }
    unlessCatchingUp(() => {
      for (const one of everyCrash(shared, 'b', merge)) expectValue(one, 'b', 'B', atomic, 'y')
    })
    expecting(
      'a puts A three times. After either node restarts, its put of B wins on both',
      keepsVersionsOfOneValue,
    )
    expecting(
      'a node hears of two concurrent changes and restarts. When old messages arrive again, it keeps the same winner',
      keepsTheWinner,
    )
  })
})

/** Nodes that store and send nothing satisfy every property, so the checks of properties first require progress. */
const expectGossip = () => expectNews(write(start(), 'a', 'A'), 'b', 'A', 'a stored that value')

const FAULTS = ['loss', 'duplication', 'crashes', 'partitions']
const chaos = (n: number) => ({
  untilMs: 16_000,
  maxSteps: 20_000,
  faults: {
    untilMs: 6000,
    sparesClients: true,
    loss: 0.15,
    duplicate: 0.2,
    crashes: n % 3,
    downMs: 500,
    partitions: n % 2,
    partitionMs: 800,
  },
  requests: Array.from({ length: 8 }, (_, i) => ({
    atMs: 100 + i * 500,
    client: `client-${i}`,
    to: ['a', 'b', 'c', 'd'][(n + i * i) % 4]!,
    body:
      (n + i) % 3 === 2
        ? { type: 'delete', key: i % 4 === 0 ? 'y' : 'x' }
        : { type: 'put', key: i % 4 === 0 ? 'y' : 'x', value: `v${i}` },
  })),
})

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: 'Deletes and tombstones',
      expected:
        'the nodes follow every rule, whatever clients request, however messages are lost, duplicated or reordered, and wherever a node crashes',
      why: 'eventual consistency depends on each of these rules',
      hints: [
        'Read the trace from the end. Which changes of this key had the node received, and which versions did they have?',
      ],
    },
  }, () => {
    inTwoSeries(() => expect(conformingCluster(specification, protocol().label)).toHold())
    for (const key of [...':/ ,|.-_#'].map(separatedKey)) {
      const run = write(start({ properties: [] }), 'a', 'A', key)
        .crash('a')
        .restart('a')
      withHint(EXACT_KEY, () => {
        for (const at of ['a', 'b'])
          expectNews(run, at, 'A', 'a stored that value before it restarted', { key })
      })
    }
    expectRulesAtLargeSizes()
  })

  test('gossips with every peer', {
    meta: {
      rung: 3,
      points: 2,
      section: 'Broadcast trees and random peers',
      expected:
        'in 5 random runs with four nodes, each node sends ask at least once a second, and to each of the others within 20 s',
      why: 'a node that always asks the same peer hears nothing while that peer is down',
      hints: [
        'When does the node send its next ask, and to whom?',
        'Call ctx.pick(ctx.peers) each time the timer fires.',
        "Does another node's ask postpone your own? With many nodes, one is always arriving.",
      ],
      covers: ['Ask every other node sooner or later, for example by choosing with `ctx.pick(ctx.peers)`.'],
    },
  }, () => {
    const names = ['a', 'b', 'c', 'd']
    for (let seed = 1; seed <= 5; seed++) {
      const model = cluster({ names, properties: [] })
      const { moments } = simulate(model, { seed, untilMs: 20_000 })
      const sent = moments.flatMap((moment) => moment.sent)
      for (const from of names)
        for (const to of names)
          if (
            to !== from &&
            !sent.some((one) => one.from === from && one.to === to && one.body.type === 'ask')
          )
            expect.fail(`in 20 seconds ${from} never sent ask to ${to}`)
      const silence = silenceIn(names, moments, 20_000)
      if (silence !== null) expect.fail(silenceText(silence))
    }
  })

  test('converges in random runs', {
    meta: {
      rung: 3,
      points: 2,
      section: 'Rumor mongering',
      expected: 'in 10 random runs with four nodes, all have the same data 10 s after the last fault',
      why: 'the nodes may differ for a while, but they have to converge eventually',
      hints: [
        'Which node differs at the end of the trace, and which change has it never received? Keep asking every peer, even one that has been silent.',
        'Keep asking from start on, even after a response without news.',
      ],
    },
  }, () => {
    expectGossip()
    expect(
      simulated(
        () =>
          cluster({
            names: ['a', 'b', 'c', 'd'],
            properties: ['Convergence'],
            delayMs: [1, 200],
          }),
        { runs: 10, run: chaos, faults: FAULTS, sometimes: { type: 'holds' } },
      ),
    ).toHold()
  })
})

describe('every schedule', () => {
  test('never resurrects a value in any schedule', {
    meta: {
      rung: 4,
      points: 2,
      section: 'Deletes and tombstones',
      expected:
        'with two puts and a delete on two nodes, no schedule brings back a replaced or deleted value',
      why: 'even a rare schedule happens eventually',
      hints: [
        'Step through the trace. What did the node know about the value when it deleted or replaced it? A response can be older than a local change, so compare the versions when it arrives.',
        "Accept a row only if it is newer than the node's own, even if that is a tombstone.",
      ],
      covers: [
        'A value that a node has deleted or replaced never comes back there, unless a client puts it again.',
      ],
    },
  }, () => {
    expectGossip()
    const run = start()
    for (const [to, body, client] of [
      ['a', { type: 'put', key: 'x', value: 'A' }, 'ann'],
      ['b', { type: 'put', key: 'x', value: 'B' }, 'bob'],
      ['a', { type: 'delete', key: 'x' }, 'carl'],
    ] as const)
      run.request(to, body, client)
    expect(explored(run, { budgets: { timeouts: 2 }, maxWorlds: 300_000 })).toHold()
  })
})
