/** The rules of the task, and a monitor that follows the value of every key on every node. */
import { type Json, move, type Random, type TaskRule } from 'splitbrain/checks'
import { type ClusterSpecification, faultMoves } from '../../shared/conformingCluster.ts'
import type { Step } from '../../shared/drivenCluster.ts'
import { missedChange } from './missedChange.ts'

const stated = {
  reply: {
    says: "Reply to every request from its handler, without waiting for other nodes. Deleting a key that isn't there gets `delete_ok` too.",
    hint: 'Every path through the handler has to call ctx.reply, even if the key is not there.',
  },
  apply: {
    says: 'A `put` or `delete` takes effect on its node immediately and changes no other key, and a `get` changes nothing.',
    hint: 'Give a local change a higher version than the row that it replaces, and look up exactly the given key.',
    section: 'Anti-entropy',
    card: "new version = (the key's counter + 1, this node)",
  },
  newest: {
    says: 'A change is newer than every change of the same key that its node had heard of, and must win over them in whatever order the messages arrive.',
    hint: 'Derive a new version from the version that the node has, even if that is a tombstone or came from another node.',
    section: 'Anti-entropy',
    card: "new version = (the key's counter + 1, this node)",
  },
  resurrection: {
    says: 'A value that a node has deleted or replaced never comes back there, unless a client puts it again.',
    hint: 'Accept a row only if its version is higher than yours, in a total order that all nodes share.',
    section: 'Deletes and tombstones',
    card: 'store each row that beats the local version',
  },
  durable: {
    says: 'Changes that a node has acknowledged or heard of must survive a crash.',
    hint: 'Sync rows, tombstones and their versions before you reply, and in every handler that merges news, even if only a version has changed.',
    section: 'Anti-entropy',
    card: 'store the row, fsync',
  },
  ask: {
    says: 'Send `ask` to another node at least once a second, even after a restart.',
    hint: 'Arm the timer in start and in its own handler, and nowhere else, because arming a timer again resets it.',
    section: 'Broadcast trees and random peers',
    card: 'send it a DIGEST of all keys and their versions',
  },
  converge: {
    says: 'Nodes that can reach each other must eventually have the same data, including the changes that they have only heard of.',
    hint: 'Two nodes changed this key concurrently. Can their changes have the same version? Both nodes have to pick the same winner, and the winner has to get sent.',
    after: {
      crash:
        'Can two different changes have the same version, on two nodes or because one was not synced before a crash? Does every row that the other node lacks get sent, including tombstones and the winners of ties?',
    },
    section: 'Anti-entropy',
    card: 'store each row that beats the local version',
  },
}

/** A rule that can break in several ways has an entry for each cause that a run can tell apart. */
export const rules = {
  ...stated,
  unknownKey: {
    says: stated.newest.says,
    hint: "This node heard of the delete of a key that it never had. Store and sync that tombstone anyway, so that the node's next change gets a higher version.",
    section: 'Deletes and tombstones',
    card: 'keep tombstones forever',
  },
  sameValue: {
    says: stated.newest.says,
    hint: 'This node heard of a change that left its value as it was. Store and sync the newer version anyway, so that its next change gets a higher one.',
    section: 'Anti-entropy',
    card: 'store each row that beats the local version',
  },
  clock: {
    says: stated.newest.says,
    hint: "The clocks differ in this run. Whatever the clock says, a new version has to exceed the one that the node has, even if that is a tombstone's.",
    section: 'Anti-entropy',
    card: "new version = (the key's counter + 1, this node)",
  },
  lostVersion: {
    says: stated.newest.says,
    hint: 'A version seems to have been lost in the crash. Sync every new version, even if the value stays the same.',
    section: 'Anti-entropy',
    card: 'store each row that beats the local version',
  },
  changedVersion: {
    says: stated.durable.says,
    hint: 'This node chose a different winner after its restart. Restore every version exactly as it was, including the name that breaks ties, and also for tombstones. Compare versions whenever a row arrives.',
    section: 'Anti-entropy',
    card: 'store the row, fsync',
  },
  tombstone: {
    says: stated.resurrection.says,
    hint: 'Keep a tombstone with a version for each deleted key, and let only a higher version replace it.',
    section: 'Deletes and tombstones',
    card: 'keep tombstones forever',
  },
  unsent: {
    says: stated.converge.says,
    hint: 'One node has a change that the other never takes over. Can your ask reveal every row that its sender lacks, key by key, and does the response include it, even if it is a tombstone? A summary such as a highest version hides older changes.',
    after: stated.converge.after,
    section: 'Anti-entropy',
    card: 'send it a DIGEST of all keys and their versions',
  },
}

/** A put, or a delete if `value` is null. Sets of changes have one bit for each change. */
interface Change {
  readonly key: string
  readonly value: string | null
  readonly bit: bigint
  /** This change, and those that it is known to be newer than. */
  readonly covers: bigint
}

/** A node's value for one key. */
interface Row {
  readonly value: Json
  /** The changes that can't become the node's value again. */
  readonly covered: bigint
  /** The values that the node has shown before. */
  readonly earlier: readonly Json[]
}

const EMPTY: Row = { value: null, covered: 0n, earlier: [] }
const KEYS = ['x', 'X', 'x1', 'x 1', '', 'constructor', '0', 'rows', 'a:b']
const VALUES = ['A', 'B', '', 'null', '0']
/** The time without progress, for each peer, after which gossip has failed. */
const SETTLE_MS = 12_000
/** The time after which two nodes have heard of each other's changes, plus a margin for message delays. */
const NEWS_MS = 2100
const POLL_MS = 200

const textOf = (value: Json): string => (value === null ? 'no value' : JSON.stringify(value))
/** Lists the stored values without their containers, so that writing an empty table adds nothing. */
const scalarsIn = (value: unknown): unknown[] =>
  typeof value === 'object' && value !== null ? Object.values(value).flatMap(scalarsIn) : [value]

export const specification: ClusterSpecification = {
  node: 'site',
  rules,
  clusters: [
    ['a', 'b'],
    ['a', 'b'],
    ['a', 'b', 'c'],
    ['n1', 'n10', 'n2'],
    ['a', 'b', 'c', 'd'],
  ],
  faults: ['loss', 'duplication', 'delay', 'crashes', 'clock skew'],
  calls: 4500,
  setup(cluster, random) {
    const { names } = cluster
    const keys = random.chance(0.5) ? random.sample(KEYS, random.choose([1, 2, 3])) : ['x']
    const repeatRate = random.choose([0, 0.2, 0.8])
    if (random.chance(0.5))
      cluster.take({ kind: 'clock', node: random.choose(names), stepUs: 180e6, rate: null })
    const stores = new Map(names.map((name) => [name, new Map<string, Row>()]))
    const changes: Change[] = []
    const allKeys = new Set(keys)
    /** Whether a crash has cut the last handler short, so that its changes may or may not have survived. */
    let wasInterrupted = false
    let progressAt = 0
    /** By node, the rule for a change that left its value as it was, and whether the node stored anything. */
    const unseenNews = new Map<string, { readonly rule: TaskRule; readonly hasWritten: boolean }>()
    let isLong = names.length === 2 && random.chance(0.2)

    const rowOf = (node: string, key: string): Row => stores.get(node)!.get(key) ?? EMPTY
    const diskOf = (node: string): string => scalarsIn(cluster.run.world.nodes[node]!.disk.current).join()
    const update = (node: string, key: string, value: Json, covers: bigint): void => {
      const row = rowOf(node, key)
      stores
        .get(node)!
        .set(key, { value, covered: row.covered | covers, earlier: [...row.earlier, row.value] })
      progressAt = cluster.now
    }
    /** Adds the likely reason why `row` gave way to an older change. */
    const withCause = (rule: TaskRule, node: string, row: Row): TaskRule => {
      const has = (fault: string): boolean => cluster.run.trace.some(({ kind }) => kind === fault)
      const because = (cause: TaskRule): TaskRule => ({ ...cause, says: rule.says })
      const news = unseenNews.get(node)
      if (news?.hasWritten === false) return because(news.rule)
      if (has('clock')) return because(rules.clock)
      if (has('restart')) return because(news?.rule ?? rules.lostVersion)
      return because(news?.rule ?? (row.value === null ? rules.tombstone : rule))
    }
    /** Reads some keys. Each must have its last value or, if `mayChange` is set, a newer one. */
    const checkKeys = (
      node: string,
      some: readonly string[],
      mayChange: boolean,
      rule: TaskRule | null,
    ): void => {
      const reads = some.map((key) => ({ type: 'get', key }))
      const replies = cluster.peek(node, reads)
      // The read only reveals what the last merge did. After a crash, the kit looks for a lost write instead.
      const { trace } = cluster.run
      const blame =
        rule === null && !trace.some(({ kind }) => kind === 'restart') ? { step: trace.length } : {}
      for (const [i, key] of some.entries()) {
        const must = (holds: boolean, rule: TaskRule, happened: () => string): void => {
          if (!holds) cluster.show(node, reads[i]!)
          cluster.must(holds, rule, happened, blame)
        }
        const value = replies[i]?.type === 'get_ok' ? replies[i]['value'] : undefined
        must(value !== undefined, rules.reply, () => `${node} did not reply to a get with get_ok and a value`)
        const row = rowOf(node, key)
        const shows = (): string => `${node} has ${textOf(value!)} for the key "${key}"`
        if (!mayChange)
          must(value === row.value, rule!, () => `${shows()}, but should have ${textOf(row.value)}`)
        if (value === row.value) continue
        const causes = changes.filter(
          (one) => one.key === key && one.value === value && !(one.bit & row.covered),
        )
        const isOlder = causes.length === 0
        const tested = value !== null && row.earlier.includes(value!) ? rules.resurrection : rules.newest
        must(
          !isOlder,
          rule ?? (isOlder ? withCause(tested, node, row) : tested),
          () => `${shows()}, although it had ${textOf(row.value)} and no newer change explains that`,
        )
        update(
          node,
          key,
          value!,
          causes.reduce((common, { covers }) => common & covers, -1n),
        )
      }
    }

    const observeRequest = ({ node, input, sent, crashed }: Step): void => {
      const { type, key, value = null } = input!.body as { type: string; key: string; value?: string }
      const isAnswered = sent.some(({ op, body }) => op?.n === input!.op!.n && body.type === `${type}_ok`)
      cluster.must(crashed || isAnswered, rules.reply, `${node} did not reply to the ${type}`)
      if (type !== 'get') {
        const bit = 1n << BigInt(changes.length)
        changes.push({ key, value, bit, covers: bit | rowOf(node, key).covered })
        allKeys.add(key)
        if (isAnswered) update(node, key, value, bit)
      }
      if (!crashed) checkKeys(node, [...new Set([key, ...keys])], false, rules.apply)
    }

    const observe = (step: Step): void => {
      const { node, cause, sent, crashed } = step
      const hasAsked = sent.some(({ to, body }) => body.type === 'ask' && to !== node)
      if (hasAsked || cause === 'start' || cause === 'restart')
        cluster.owes(node, rules.ask, 1000, `${node} sent no ask for a second`)
      if (cause === 'request') observeRequest(step)
      else if (!crashed && cause === 'restart') checkKeys(node, [...allKeys], wasInterrupted, rules.durable)
      else if (!crashed && step.hasChanged) checkKeys(node, [...allKeys], true, null)
      wasInterrupted = crashed
    }

    /** Lets a group gossip over a reliable network until its members have the same data. */
    const settle = (group: readonly string[]): void => {
      const differs = (node: string, key: string): boolean =>
        rowOf(node, key).value !== rowOf(group[0]!, key).value
      const disputed = (): string | undefined =>
        [...allKeys].find((key) => group.some((node) => differs(node, key)))
      const limitMs = SETTLE_MS * (names.length - 1)
      cluster.nextCrash = null
      cluster.fate = ({ from, to }) => (group.includes(from) && group.includes(to) ? 1 : 'lost')
      progressAt = cluster.now
      let shortRun = cluster.run
      while (disputed() !== undefined && cluster.now - progressAt < limitMs) {
        if (!cluster.wait(POLL_MS)) return
        if (cluster.now - progressAt <= 1200) shortRun = cluster.run
      }
      const key = disputed()
      if (key === undefined) return cluster.must(true, rules.converge, '')
      // The rest of the trace would only repeat the same exchange.
      cluster.run = shortRun
      const known = group.reduce((all, node) => all | rowOf(node, key).covered, 0n)
      const winner = group.find((node) => rowOf(node, key).covered === known)
      const lacking = group.filter((node) => rowOf(node, key).value !== rowOf(winner ?? group[0]!, key).value)
      const values = group.map((node) => `${node} has ${textOf(rowOf(node, key).value)}`).join(', ')
      cluster.must(
        false,
        winner === undefined ? rules.converge : rules.unsent,
        `the nodes still disagree about the key "${key}" after ${limitMs / 1000} s of gossip: ${values}`,
        missedChange(cluster.run, key, lacking),
      )
    }

    /**
     * Returns a function that may restart some nodes, before later messages make them sync what they have merged.
     * Call it at the start of a move, because shrinking simplifies only the first draws.
     */
    const drawRestarts = (random: Random): ((group: readonly string[]) => void) => {
      const rate = random.choose([0, 0.7, 0.7])
      return (group) => {
        for (const node of group) if (random.chance(rate)) cluster.crash(node)
      }
    }

    const put = (node: string, key: string, random: Random): void => {
      const value = random.chance(repeatRate)
        ? random.choose(VALUES)
        : `${random.choose([...'vaz'])}${changes.length + 1}`
      cluster.request(node, { type: 'put', key, value })
    }
    const send = (type: string) => (node: string, random: Random) =>
      cluster.request(node, { type, key: random.choose(keys) })
    const putAny = (node: string, random: Random): void => put(node, random.choose(keys), random)
    const putFirst = (node: string, random: Random): void => put(node, keys[0]!, random)
    const removeFirst = (node: string): void => cluster.request(node, { type: 'delete', key: keys[0]! })
    const writeFirst = (node: string, value: Json): void =>
      value === null ? removeFirst(node) : cluster.request(node, { type: 'put', key: keys[0]!, value })
    const [remove, get] = [send('delete'), send('get')]
    return {
      observe,
      moves: {
        put: move(7, (random) => putAny(random.choose(names), random)),
        delete: move(4, (random) => remove(random.choose(names), random)),
        get: move(1, (random) => get(random.choose(names), random)),
        // Takes a version past 10, or fills all the awkward keys, or more keys than a small message holds.
        many: move(0.8, (random) => {
          const node = random.choose(names)
          const sameKey = Array.from({ length: 9 }, () => keys[0]!)
          const numbered = Array.from({ length: 25 }, (_, i) => `k${i + 1}`)
          for (const key of random.choose([sameKey, sameKey, KEYS, KEYS, numbered])) {
            checkKeys(node, [key], false, rules.apply)
            put(node, key, random)
          }
        }),
        conflict: move(3, (random) => {
          const restartSome = drawRestarts(random)
          const group = random.sample(names, random.choose([2, 2, 3]))
          for (const node of group) random.choose([putFirst, removeFirst])(node, random)
          settle(group)
          restartSome(group)
        }),
        // One change is already under way when another conflicts with it, and a copy arrives after they are settled.
        lateConflict: move(2, (random) => {
          const restartSome = drawRestarts(random)
          const [first, second] = random.sample(names, 2) as [string, string]
          settle([first, second])
          random.choose([putFirst, putFirst, removeFirst])(first, random)
          cluster.fate = ({ from, to }) =>
            to === first ? 1 : from === first && to === second ? 'late' : 'lost'
          cluster.wait(700)
          random.choose([putFirst, removeFirst])(second, random)
          settle([first, second])
          restartSome([second])
          for (const packet of cluster.late.slice(-4)) cluster.deliverLate(packet, false)
        }),
        // Changes that leave the value as it was are news too, so the other node's next change has to
        // beat them, even after a crash.
        undo: move(
          4,
          () => (names.length === 2 && allKeys.size < 12 ? names : []),
          (node, random) => {
            const other = names.find((name) => name !== node)!
            const value = rowOf(other, keys[0]!).value
            const isUnknown = rowOf(other, keys[0]!).earlier.length === 0
            const diskBefore = diskOf(other)
            putFirst(node, random)
            writeFirst(node, value)
            settle(names)
            if (!cluster.wait(NEWS_MS)) return
            const rule = isUnknown ? rules.unknownKey : rules.sameValue
            unseenNews.set(other, { rule, hasWritten: diskOf(other) !== diskBefore })
            update(other, keys[0]!, rowOf(other, keys[0]!).value, rowOf(node, keys[0]!).covered)
            if (random.chance(0.5)) cluster.crash(other)
            putFirst(other, random)
            settle(names)
          },
        ),
        // A node repeats a change and passes it on, but crashes before any response gives it a reason to sync.
        repeat: move(
          2,
          () => (names.length === 2 && allKeys.size < 12 ? names : []),
          (node, random) => {
            random.choose([putFirst, putFirst, removeFirst])(node, random)
            writeFirst(node, rowOf(node, keys[0]!).value)
            cluster.fate = ({ from, body }) => (from === node && body.type === 'ask' ? 'lost' : 1)
            cluster.wait(1010)
            cluster.crash(node)
            putFirst(node, random)
            settle(names)
          },
        ),
        // Takes a version, or the number of keys, past 100.
        hundred: move(
          10,
          () => (isLong ? names : []),
          (node, random) => {
            const isOneKey = random.chance(0.5)
            isLong = false
            for (let n = 1; n <= 102; n++) put(node, isOneKey ? keys[0]! : `k${n}`, random)
            settle(names)
          },
        ),
        // A change reaches a node only through a third one, while the node still has the old value.
        relay: move(
          2.5,
          () => (names.length > 2 ? [null] : []),
          (_, random) => {
            const restartSome = drawRestarts(random)
            const [first, middle, last] = random.sample(names, 3) as [string, string, string]
            putFirst(last, random)
            settle([last, first])
            // The node in the middle may have a row of its own, and may merge other keys in the same message.
            if (random.chance(0.3)) random.choose([removeFirst, putAny])(middle, random)
            if (random.chance(0.3)) putAny(first, random)
            random.choose([removeFirst, removeFirst, putFirst])(first, random)
            settle([first, middle])
            restartSome([middle])
            cluster.wait(random.choose([0, 1010, 2020]))
            settle([middle, last])
            restartSome([last])
          },
        ),
        settle: move(3, (random) => settle(random.chance(0.3) ? random.sample(names, 2) : names)),
        ...faultMoves(cluster, [putAny, remove], get),
      },
    }
  },
}
