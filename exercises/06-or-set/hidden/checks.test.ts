/** The hidden checks of the set, from the lowest level to the highest. */
import {
  everyCrash,
  expecting,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
  unlessCatchingUp,
  withHint,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { conformingCluster } from '../../shared/conformingCluster.ts'
import { skipWeeks } from '../../shared/downtime.ts'
import { ask, cluster, expectList, protocol, start } from './cluster.ts'
import { expectEveryMergeOrder, removesEachAddSeparately } from './mergeOrders.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import { rules, specification } from './specification.ts'

scenariosOn(() => [protocol()])

const told = (run: ScriptedRun, type: string) => run.sent.filter(({ body }) => body.type === type).length

describe('one message', () => {
  test('adds an element and acknowledges it', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Multi-leader replication and conflicts',
      expected:
        'a replies add_ok immediately, and a get then returns the element. That works for milk, an empty string and "constructor"',
      why: 'a replica that waits for the others is unavailable during a partition',
      hints: [
        'Does each request get its reply, and does get return what was added, even "" and "constructor"?',
        'Use ctx.reply(message, { type: "add_ok" }), and get_ok with elements for a get.',
        'An empty string is falsy, and every plain object inherits a "constructor" property. A Map has neither problem.',
      ],
    },
  }, () => {
    const run = ask(start(), 'a', 'add')
    expect(run).toSend({ from: 'a', type: 'add_ok' })
    expectList(run, 'a', ['milk'], 'an element that was added must be on the list')
    for (const element of ['', 'constructor'])
      expectList(ask(start(), 'a', 'add', element), 'a', [element], 'any string can be added')
  })

  test('removes only the given element', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Sets and removal',
      expected:
        'a has milk, oat milk and milk powder. Removing any of them gets remove_ok and leaves the others',
      why: 'a remove deletes exactly one element',
      hints: [
        'Which entries of your state belong to the removed element, and do you always reply?',
        'Remove the adds whose element equals message.body.element, and keep the others.',
      ],
    },
  }, () => {
    const others = ['oat milk', 'milk powder']
    const run = ask(start(), 'a', 'add')
    for (const element of others) ask(run, 'a', 'add', element)
    expect(ask(run, 'a', 'remove')).toSend({ from: 'a', type: 'remove_ok' })
    expectList(run, 'a', others, 'milk was removed, and nothing else')
    for (const other of others) {
      const one = ask(ask(ask(start(), 'a', 'add'), 'a', 'add', other), 'a', 'remove', other)
      expectList(one, 'a', ['milk'], `${other} was removed, but milk is a different element`)
    }
    const nothing = ask(run, 'a', 'remove', 'bread')
    if (told(nothing, 'remove_ok') < 2)
      nothing.fail("a did not reply to the remove of bread, which isn't on the list", rules.reply)
  })

  test('lists each element once', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Sets and removal',
      expected: 'milk is added twice at a. The list has it once, and one remove deletes it',
      why: 'two adds have two tags, but they are one element',
      hints: [
        'Does get list tags or elements, and does a remove cover all tags?',
        'Reply with elements: [...new Set(...)].',
      ],
    },
  }, () => {
    const run = ask(ask(start(), 'a', 'add'), 'a', 'add')
    expectList(run, 'a', ['milk'], 'it is one element, however often it was added')
    expectList(ask(run, 'a', 'remove'), 'a', [], 'the remove had seen both adds')
  })

  test('gossips an add to the other replicas', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Read repair and hinted handoff',
      expected:
        'b has milk within a second after it is added at a. Ten seconds later, the same is true for eggs',
      why: 'the other replicas know only what you send them',
      hints: [
        'Is a state sent at least once a second, and does the receiver merge it into its own instead of replacing that?',
        'Arm a timer in start. When it fires, broadcast the state and arm it again.',
        'Use the same delay each time, and at most a second.',
      ],
    },
  }, () => {
    const run = ask(start(), 'a', 'add').wait(1001)
    expectList(run, 'b', ['milk'], 'a has milk, and a second has passed')
    ask(run.wait(10_000), 'a', 'add', 'eggs').wait(1001)
    expectList(run, 'b', ['eggs', 'milk'], 'a has eggs, and a second has passed')
  })
})

/** The eleventh add of n1 and the first of n11 need different tags. */
function separatesNameAndCount(): void {
  const run = ask(start({ names: ['n1', 'n11'], properties: [] }), 'n11', 'add', 'eggs')
  for (let n = 1; n <= 11; n++) ask(run, 'n1', 'add')
  ask(run.drop({ type: 'state' }), 'n1', 'remove').wait(1001)
  withHint(
    'Put a separator between the name and the count in a tag. Otherwise add 11 of n1 and add 1 of n11 get the same tag.',
    () => expectList(run, 'n11', ['eggs'], 'milk was removed, and nothing else'),
  )
}

/** One element has every separator, and must come through a restart and a merge unchanged. */
function keepsAnElementWhole(): void {
  const element = ' a:/,|.-_#@b '
  const run = ask(start({ properties: [] }), 'a', 'add', element)
    .crash('a')
    .restart('a')
    .wait(1010)
  const rule = {
    says: rules.present.says,
    hint: 'An element can contain any separator, even at its start or end, so never split or trim it.',
  }
  for (const at of ['a', 'b']) expectList(run, at, [element], rule)
}

/** The state with the remove overtakes the state with the add. */
function keepsAnEarlyRemove(): void {
  const run = start({ properties: [] }).pause('b')
  const states = ['add', 'remove'].flatMap(
    (type) =>
      ask(run, 'a', type)
        .wait(1001)
        .sent.findLast(({ from, body }) => from === 'a' && body.type === 'state') ?? [],
  )
  run.drop({ type: 'state' }).resume('b')
  for (const { body } of states.toReversed()) run.receive('b', 'a', body)
  withHint(
    'A remove can arrive before the add that it removes, so merge it even if you have never seen that add.',
    () => expectList(run, 'b', [], 'b already knows that this add was removed'),
  )
}

/** b acknowledges the remove of an element that a merge has already removed. */
function syncsARedundantRemove(): void {
  const run = ask(start({ properties: [] }), 'b', 'add').wait(1001)
  ask(ask(run, 'a', 'remove').wait(1001), 'b', 'remove')
  expectList(run.crash('b').restart('b'), 'b', [], rules.durable)
}

describe('one scenario', () => {
  test('replicates a remove', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Sets and removal',
      reference: {
        messages: 28,
        syncs: 4,
        how: 'four requests with their replies, and ten states from each replica in four seconds; each replica syncs when its set grows, once for the add and once for the remove',
      },
      expected:
        'both replicas have milk. When either removes it, it is gone from the other within two seconds',
      why: "a state without milk doesn't say that milk was removed, because its sender may never have heard of it",
      hints: [
        'How can b distinguish "never heard of it" from "removed"? A remove has to record the adds of other replicas too, and a merge has to apply that record.',
        'The state has to say which adds were removed, or which adds its replica has seen.',
        'The lesson uses two grow-only sets: the added tags, and the tombstones of the removed tags.',
      ],
    },
  }, () => {
    const other = ask(ask(start(), 'a', 'add').wait(2000), 'b', 'remove')
    expectList(other, 'b', [], 'b knew the milk that a had added, and removed it')
    expectList(other.wait(2000), 'a', [], 'b removed the milk that a had added')
    const run = ask(ask(start(), 'a', 'add').wait(2000), 'a', 'remove').wait(2000)
    expectList(run, 'a', [], 'a removed it, and b must not have brought it back')
    expectList(run, 'b', [], 'a removed the milk that it had replicated to b')
  })

  test('lets a removed element be added again', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Sets and removal',
      expected:
        'milk is added, removed and added again at a, and both replicas list it. The same holds if both had removed it',
      why: 'a tombstone that only says "milk was removed" would delete every later add of milk too',
      hints: [
        'Does a tombstone name the element, or its adds? A remove cancels particular adds, however many replicas execute it.',
        "Give every add its own tag. No remove has seen the second add's tag.",
      ],
    },
  }, () => {
    const run = ask(ask(ask(start(), 'a', 'add').wait(2000), 'a', 'remove').wait(2000), 'a', 'add')
    expectList(run, 'a', ['milk'], 'the second add came after the remove')
    expectList(run.wait(2000), 'b', ['milk'], 'the second add came after the remove')
    const both = ask(start(), 'a', 'add').wait(2000).cut(['a'], ['b'])
    ask(ask(both, 'a', 'remove'), 'b', 'remove')
      .heal()
      .wait(3000)
    expectList(ask(both, 'a', 'add'), 'a', ['milk'], 'this add came after both removes')
    expectList(both.wait(2000), 'b', ['milk'], 'this add came after both removes')
  })

  test('lets an add win over a concurrent remove', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Sets and removal',
      expected:
        'both replicas have milk. During a partition, a removes it and b adds it again, and afterwards both have milk',
      why: 'the add was acknowledged, and nobody who had seen it has removed it',
      hints: [
        'Which adds had a seen when it removed milk? Does the add at b have a new tag that no other replica can create, and does your merge keep it?',
        "Delete only those. b's add has a tag that a didn't know.",
        'Each add creates a unique tag, and a remove deletes the tags that it observes (Shapiro et al. 2011, section 3.3.5).',
      ],
    },
  }, () => {
    const run = ask(start(), 'a', 'add').wait(2000).cut(['a'], ['b'])
    ask(ask(run, 'a', 'remove'), 'b', 'add')
      .heal()
      .wait(3000)
    expectList(run, 'b', ['milk'], 'b added it, and the remove had not observed that add')
    expectList(run, 'a', ['milk'], 'b added it, and the remove had not observed that add')
    // The add wins even if the remove happens later.
    const later = ask(start(), 'a', 'add').wait(2000).cut(['a'], ['b'])
    ask(ask(later, 'a', 'add').wait(100), 'b', 'remove')
      .heal()
      .wait(2000)
    expectList(later, 'a', ['milk'], 'a added it, and the remove had not observed that add')
  })

  test('does not restore a removed element from a stale state', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Garbage-collecting tombstones',
      expected:
        'b learns that milk was removed. Then an older state arrives, from before the remove, and milk stays off the list',
      why: 'messages can be reordered and duplicated',
      hints: [
        'What does b know about this add when the old state arrives?',
        'It knows that the add was removed, so it has to keep that tombstone and apply it in every merge.',
      ],
    },
  }, () => {
    const run = ask(start(), 'a', 'add').wait(2000)
    const old = run.sent.filter(({ from, body }) => from === 'a' && body.type === 'state').at(-1)
    if (old === undefined) return run.fail('a was asked to add milk, and sent no state within two seconds')
    ask(run, 'a', 'remove').wait(2000).receive('b', 'a', old.body)
    expectList(run, 'b', [], 'b already knows that this add was removed')
    expecting('b receives the remove of milk before its add, and milk stays off the list', keepsAnEarlyRemove)
    expecting(
      'a and b each add milk and remove it again. Once c has heard of both removes, its list is empty',
      removesEachAddSeparately,
    )
  })

  test('recovers acknowledged updates after a crash', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Harvest and yield',
      expected:
        'milk and eggs are added at a, and milk is removed. After a crash, a has only eggs. Acknowledged requests also survive a crash in the middle of a handler',
      why: 'the client was told that its request is done',
      hints: [
        'What is left of your state and your timers after a crash?',
        'Call ctx.disk.write and ctx.disk.sync before ctx.reply.',
      ],
    },
  }, () => {
    const own = () => start({ properties: ['NoLostUpdate'] })
    const answered = rules.durable
    expectList(ask(own(), 'a', 'add').crash('a').restart('a'), 'a', ['milk'], answered)
    const run = ask(ask(ask(own(), 'a', 'add'), 'a', 'add', 'eggs'), 'a', 'remove')
    run.crash('a').restart('a')
    expectList(run, 'a', ['eggs'], answered)
    expectList(run.wait(2000), 'b', ['eggs'], rules.gossip)
    for (let after = 0; after < 8; after++) {
      const cutShort = (from: ScriptedRun, type: string) =>
        from.request('a', { type, element: 'milk' }, 'ann').crashDuring({ to: 'a', type }, after).restart('a')
      const add = cutShort(own(), 'add')
      if (told(add, 'add_ok') > 0) expectList(add, 'a', ['milk'], answered)
      const remove = cutShort(ask(own(), 'a', 'add'), 'remove')
      if (told(remove, 'remove_ok') > 0) expectList(remove, 'a', [], answered)
    }
    // b merges a remove, and has weeks in which to compact its disk. Its own add must be there at every point.
    const shared = ask(ask(start({ properties: [] }), 'b', 'add', 'eggs'), 'a', 'add').wait(1001)
    const merge = (one: ScriptedRun) => skipWeeks(ask(one, 'a', 'remove').wait(1001)).wait(1)
    const inOneSync = {
      ...rules.durable,
      hint: 'Replace what is on the disk in one sync, also when you merge or compact. A crash can come between two syncs.',
    }
    // If eggs survived, the disk is intact, and the fault is in the remove after the restart.
    const why = (listed: readonly string[]) => (listed.includes('eggs') ? rules.absent : inOneSync)
    unlessCatchingUp(() => {
      for (const one of everyCrash(shared, 'b', merge))
        expectList(ask(one, 'b', 'remove'), 'b', ['eggs'], why)
    })
    expecting(
      'b acknowledges the remove of an element that a merge has already removed, and that remove survives a crash',
      syncsARedundantRemove,
    )
  })

  test('never reuses a tag', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Sets and removal',
      expected:
        'milk is added and removed at a. When it is added again after one or two crashes, or within the same millisecond, it is on the list',
      why: 'a tag that you reuse may already have a tombstone',
      hints: [
        'Where does the number in your tag come from, and can it ever repeat?',
        "Store it on the disk, or compute it from all your tags, including the removed ones. A clock isn't enough, because two requests can arrive at the same time.",
      ],
    },
  }, () => {
    const quick = start()
    const three = ['add', 'remove', 'add'].map((type, i) => ({ type, client: `client-${i}` }))
    for (const { type, client } of three) quick.request('a', { type, element: 'milk' }, client)
    for (const { type, client } of three) quick.deliver({ to: 'a', from: client, type })
    expectList(quick, 'a', ['milk'], 'the second add came after the remove')
    const run = ask(ask(start(), 'a', 'add').wait(2000), 'a', 'remove').wait(2000)
    for (const restart of [1, 2]) {
      if (restart === 2) ask(run, 'a', 'remove')
      run.crash('a').restart('a')
      ask(run, 'a', 'add')
      expectList(run, 'a', ['milk'], 'this add came after the remove')
    }
    expectList(run.wait(2000), 'b', ['milk'], 'this add came after the remove')
    expecting(
      'n11 adds eggs, which stays on the list when n1 adds milk eleven times and removes it',
      separatesNameAndCount,
    )
  })

  test('resends its state after a partition', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Read repair and hinted handoff',
      expected:
        'milk is added at a during a partition that lasts a minute and loses every message. b has milk a second after the partition heals',
      why: 'a message that is sent only once can be lost',
      hints: [
        'How often is the timer armed?',
        'Arm it again in its own handler, always with the same delay. Exponential backoff is too slow after a minute.',
      ],
    },
  }, () => {
    const run = ask(start().wait(1000).cut(['a'], ['b']), 'a', 'add')
      .wait(60_000)
      .drop({ type: 'state' })
      .heal()
      .wait(1001)
    expectList(run, 'b', ['milk'], rules.gossip)
  })

  test('gossips to every peer at least once a second', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Read repair and hinted handoff',
      expected:
        'a sends its state to each of four peers at least once a second, even while requests or states keep arriving',
      why: 'if anything can postpone the timer, it can postpone it forever',
      hints: [
        'Where do you arm the timer, and who gets the state when it fires?',
        'Arming a timer again resets it, so arm it only in start and in its own handler.',
      ],
    },
  }, () => {
    const isState = ({ from, body }: { from: string; body: { type: string } }) =>
      from === 'a' && body.type === 'state'
    const five = start({ names: ['a', 'b', 'c', 'd', 'e'] })
    for (let second = 1; second <= 3; second++) {
      const before = five.sent.length
      five.wait(1000)
      const told = five.sent.slice(before).filter(isState)
      const missed = five.model.cluster.names.find(
        (name) => name !== 'a' && !told.some(({ to }) => to === name),
      )
      if (missed !== undefined)
        five.fail(`a has sent no state to ${missed} for a second`, undefined, { from: 'a', type: 'state' })
    }
    const first = start().wait(1000)
    const heard = first.sent.find(({ from, body }) => from === 'b' && body.type === 'state')
    if (heard === undefined) return first.fail('b has sent no state for a second')
    for (const [words, happens] of [
      ['', () => {}],
      ['. Clients kept adding elements', (run: ScriptedRun) => ask(run, 'a', 'add')],
      ['. Clients kept removing elements', (run: ScriptedRun) => ask(run, 'a', 'remove')],
      ['. Clients kept reading the list', (run: ScriptedRun) => ask(run, 'a', 'get')],
      ['. States from b kept arriving', (run: ScriptedRun) => run.receive('a', 'b', heard.body)],
    ] as const) {
      const run = start().wait(100)
      for (let second = 1; second <= 2; second++) {
        const before = run.sent.filter(isState).length
        for (let i = 0; i < 10; i++) {
          happens(run)
          run.wait(100)
        }
        if (run.sent.filter(isState).length === before) run.fail(`a has sent no state for a second${words}`)
      }
    }
  })

  test('retains tombstones through a long partition', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Garbage-collecting tombstones',
      expected:
        'a removes milk at the start of a partition that lasts for weeks, and afterwards neither replica has it. The same holds if a removes twelve other elements after it',
      why: 'the other replica can return at any time with everything that it had',
      hints: [
        'What do you discard, and when?',
        'A tombstone can be discarded only when every replica has seen it. Here you can keep them all.',
      ],
    },
  }, () => {
    const run = ask(ask(start(), 'a', 'add').wait(2000).cut(['a'], ['b']), 'a', 'remove')
    skipWeeks(run.wait(60_000)).wait(2000).drop({ type: 'state' }).heal().wait(12_000)
    for (const at of ['a', 'b']) expectList(run, at, [], 'a removed the only add of milk weeks ago')
    const things = ['milk', ...Array.from({ length: 12 }, (_, i) => `thing ${i + 1}`)]
    const many = things.reduce((r, element) => ask(r, 'a', 'add', element), start()).wait(1001)
    things.reduce((r, element) => ask(r, 'a', 'remove', element), many.cut(['a'], ['b']))
    many.heal().wait(2000)
    for (const at of ['a', 'b']) expectList(many, at, [], 'a removed milk, and then twelve other elements')
  })

  test('relays the updates of other replicas', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Read repair and hinted handoff',
      expected: 'a can reach only b, and b can reach c. Adds and removes at a still arrive at c',
      why: 'the replica that made a change may be down when another one returns',
      hints: ['What does b send to c?', 'Its whole state, including everything that it has merged from a.'],
    },
  }, () => {
    const run = ask(
      ask(start({ names: ['a', 'b', 'c'] }).cut(['a', 'b'], ['c']), 'a', 'add'),
      'a',
      'add',
      'eggs',
    )
    run.wait(2000).heal().cut(['a'], ['b', 'c']).wait(2000)
    expectList(run, 'c', ['eggs', 'milk'], 'b received the add from a, and has to relay it')
    ask(run.heal().cut(['a', 'b'], ['c']), 'a', 'remove').wait(2000)
    run.heal().cut(['a'], ['b', 'c']).wait(2000)
    expectList(run, 'c', ['eggs'], 'b received the remove, and has to relay it')
  })
})

const FAULTS = ['loss', 'duplication', 'crashes', 'partitions']
const chaos = (n: number) => ({
  untilMs: 8000,
  maxSteps: 20_000,
  faults: {
    untilMs: 4000,
    sparesClients: true,
    loss: 0.15,
    duplicate: 0.2,
    crashes: n % 3,
    downMs: 500,
    partitions: n % 4 === 0 ? 1 : 0,
    partitionMs: 800,
  },
  requests: Array.from({ length: 8 }, (_, i) => ({
    atMs: 100 + i * 400,
    client: `client-${i}`,
    to: ['a', 'b', 'c'][(n + i * i) % 3]!,
    body: { type: (n + i) % 3 === 2 ? 'remove' : 'add', element: (n + i) % 5 === 0 ? 'eggs' : 'milk' },
  })),
})

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: 'Sets and removal',
      expected:
        'the replicas follow every rule, whatever clients request, however states are lost, duplicated or reordered, and wherever a replica crashes',
      why: 'strong eventual consistency depends on each of these rules',
      hints: [
        'Read the trace from the end. Which adds and removes had this replica seen, and which tags did they have?',
      ],
    },
  }, () => {
    inTwoSeries(() => {
      for (const stage of ['faults', 'long silence'] as const)
        expect(conformingCluster(specification(stage), protocol().label)).toHold()
    })
    expecting(
      'an element that contains separators comes through a restart and a merge unchanged',
      keepsAnElementWhole,
    )
    expectRulesAtLargeSizes()
  })

  test('converges in random runs', {
    meta: {
      rung: 3,
      points: 1,
      section: 'Counters and CRDTs',
      expected:
        'in 60 random runs with three replicas, all lists are equal 4 s after the last fault, and no add is lost',
      why: 'replicas that reply without coordinating have to converge eventually',
      hints: [
        'Which replica has the wrong list at the end of the trace, and which updates had it seen?',
        'A merge has to be commutative, associative and idempotent.',
      ],
      hintFor: {
        NoLostUpdate:
          'Did a merge drop the lost add because of a remove that had never seen it? Otherwise, does it share its tag with another add, or was it acknowledged before the sync?',
        Convergence:
          'Does every replica keep sending its whole state, and does the result of a merge depend on the order of the states?',
      },
    },
  }, () => {
    expect(
      simulated(
        () =>
          cluster({ names: ['a', 'b', 'c'], properties: ['NoLostUpdate', 'Convergence'], delayMs: [1, 300] }),
        { runs: 60, run: chaos, faults: FAULTS, sometimes: { type: 'holds' } },
      ),
    ).toHold()
  })
})

describe('every schedule', () => {
  test('lists the correct elements in every schedule', {
    meta: {
      rung: 4,
      points: 2,
      section: 'Sets and removal',
      expected:
        'with two adds and a remove of milk on two replicas, every list is correct at every step of every schedule. When both add and remove milk, a third replica can merge any three of their states in any order',
      why: 'even a rare schedule happens eventually',
      hints: [
        'Step through the trace. Which adds has the replica seen, and which of them had the remove seen?',
        'Keep the tombstones, and apply them whenever you read or merge.',
      ],
      hintFor: {
        NoLostUpdate:
          'A remove must delete only the tags that its replica had seen, and every add needs its own tag.',
        NoResurrection: 'Keep a tombstone even if you have not seen its add yet.',
      },
    },
  }, () => {
    expectEveryMergeOrder()
    const run = start()
    for (const [to, type, client] of [
      ['a', 'add', 'alice'],
      ['b', 'add', 'bob'],
      ['a', 'remove', 'carol'],
    ] as const)
      run.request(to, { type, element: 'milk' }, client)
    expect(explored(run, { budgets: { timeouts: 2 }, maxWorlds: 300_000 })).toHold()
  })
})
