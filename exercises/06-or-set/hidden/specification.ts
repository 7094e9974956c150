/** The rules of the task, and a monitor that computes what each replica's list may and must contain. */
import { type Body, move, type Random, type TaskRule } from 'splitbrain/checks'
import { type ClusterSpecification, faultMoves } from '../../shared/conformingCluster.ts'
import type { Packet, Step } from '../../shared/drivenCluster.ts'

export const rules = {
  reply: {
    says: "Reply to every request from its handler, without waiting for other replicas. Removing an element that isn't there gets `remove_ok` too.",
    hint: 'Every path through the handler has to call ctx.reply, even if there is nothing to change.',
  },
  list: {
    says: '`get` changes nothing, and lists each element once.',
    hint: 'An element can have several tags. Collect the elements in a Set.',
    section: 'Sets and removal',
    card: 'return the elements with a tag in `added` but not in `removed`',
  },
  present: {
    says: 'An element is on the list if the replica has seen an add of it that no remove known to the replica had seen.',
    hint: 'Every add needs a tag that no replica has ever used, even if the element is already there. A remove deletes only the tags of its element that it has seen, and a merge keeps all the others.',
    section: 'Sets and removal',
    card: 'to add `e`: put it in `added`',
  },
  absent: {
    says: 'Otherwise it is not on the list, however late or often an old `state` arrives.',
    hint: "A remove has to record every tag of the element, including other replicas' tags. Keep that record, send it, and apply it in every merge.",
    section: 'Sets and removal',
    card: 'to remove `e`: copy each of its tags',
  },
  durable: {
    says: 'An add or remove that you have acknowledged must survive a crash.',
    hint: 'Write and sync before you reply, even if the list looks unchanged, and restore everything in start.',
    section: 'Sets and removal',
    card: 'fsync, and send both sets to every peer',
  },
  gossip: {
    says: 'Send your whole state, including what you have merged, to every other replica every second or more often, even after a restart.',
    hint: 'Arm the timer in start and in its own handler, and nowhere else, because arming a timer again resets it. Keep the interval even when nothing changes.',
    section: 'Counters and CRDTs',
    card: 'send both sets to every peer',
  },
  converge: {
    says: 'Replicas that have exchanged their states must have the same list.',
    hint: 'Could two adds have the same tag? Does a merge give the same result in either order?',
    after: {
      crash:
        'Could two adds have the same tag? Sync a tag before you send it, or a crash lets you use it again.',
    },
    section: 'Sets and removal',
    card: 'set `added` and `removed` each to its union',
  },
}

/** Two of the rules, with the hints for a list that a merge has made wrong. */
export const mergeRules = {
  present: {
    ...rules.present,
    hint: 'A merge dropped a concurrent add. Keep every tag of both states unless one of them has removed that very tag, even if the element has other tags. If your merge does that, two adds got the same tag.',
    after: {
      crash:
        'A merge lost a concurrent add. Keep every tag of both states unless one of them has removed that very tag, even if the element has other tags. If your merge does that, two adds got the same tag, on different replicas or across a crash.',
    },
    section: 'Sets and removal',
    card: 'set `added` and `removed` each to its union',
  },
  absent: {
    ...rules.absent,
    hint: 'A merge kept a removed add. Decide for each tag, not for each element: drop a tag that either state has removed, even if that state still has the element under another tag, and remember the removal for later merges.',
    section: 'Sets and removal',
    card: 'set `added` and `removed` each to its union',
  },
}

/** Sets of adds, with one bit for each add: those that a replica has seen, and those it knows are removed. */
interface Facts {
  readonly added: bigint
  readonly removed: bigint
}

/** A crash can erase merged states and unacknowledged requests, so the monitor only has bounds. */
interface Knowledge {
  readonly certain: Facts
  readonly possible: Facts
}

const NONE: Facts = { added: 0n, removed: 0n }
const union = (a: Facts, b: Facts): Facts => ({ added: a.added | b.added, removed: a.removed | b.removed })
const isSingle = (adds: bigint): boolean => (adds & (adds - 1n)) === 0n
const GET = { type: 'get' }
/** Elements that are easy to confuse with each other, with a tag, or with a missing value. */
const ELEMENTS = [
  'milk',
  'Milk',
  'milk ',
  'oat milk',
  '',
  'constructor',
  '0',
  'a',
  'a 1',
  'a:1',
  'a,b',
  'a-b',
]

const SILENCE_MS = 65_000

/** The stage `long silence` is a single run of two replicas, which would be too expensive to leave to chance. */
export const specification = (stage: 'faults' | 'long silence'): ClusterSpecification => ({
  node: 'replica',
  rules,
  clusters:
    stage === 'long silence'
      ? [['a', 'b']]
      : [
          ['a', 'b'],
          ['a', 'b'],
          ['a', 'b', 'c'],
          ['n1', 'n11'],
          ['n1', 'n11', 'n'],
          ['a', 'b', 'c', 'd'],
        ],
  faults: ['loss', 'duplication', 'delay', 'crashes'],
  calls: stage === 'faults' ? 3300 : 1,
  setup(cluster, random) {
    const { names } = cluster
    const elements = random.chance(0.6) ? random.sample(ELEMENTS, random.choose([1, 2, 4])) : ['milk']
    const replicas = new Map(
      names.map((name) => [name, { certain: NONE, possible: NONE, durable: NONE, list: '' }]),
    )
    const addsOf = new Map<string, bigint>()
    const carried = new Map<Packet, Knowledge>()
    let nextAdd = 1n
    let isLong = names.length === 2 && random.chance(0.3)

    const checkList = (node: string, reply: Body | undefined, { cause, input }: Step): void => {
      const replica = replicas.get(node)!
      const { certain, possible } = replica
      const must = (holds: boolean, rule: TaskRule, happened: string): void => {
        if (!holds) cluster.show(node, GET)
        cluster.must(holds, rule, happened)
      }
      const list = reply?.type === 'get_ok' ? reply['elements'] : null
      must(
        Array.isArray(list),
        rules.reply,
        `${node} did not reply to get with get_ok and a list of elements`,
      )
      const listed = new Set(list as readonly string[])
      must(listed.size === (list as readonly string[]).length, rules.list, `${node} lists an element twice`)
      for (const element of new Set([...addsOf.keys(), ...listed])) {
        const adds = addsOf.get(element) ?? 0n
        const isListed = listed.has(element)
        const { added, removed } = isListed
          ? { added: possible.added, removed: certain.removed }
          : { added: certain.added, removed: possible.removed }
        const problem = isListed
          ? `lists "${element}", although ${adds & added ? 'every add of it was removed' : 'it has seen no add of it'}`
          : `doesn't list "${element}", although it has seen an add of it that no known remove had seen`
        const { absent, present } = cause === 'message' ? mergeRules : rules
        const rule = cause === 'restart' ? rules.durable : isListed ? absent : present
        // Whichever adds the replica has seen, its own remove has seen them too.
        const isJustRemoved =
          cause === 'request' && input!.body.type === 'remove' && input!.body['element'] === element
        const live = isJustRemoved ? 0n : adds & added & ~removed
        must(isListed === (live !== 0n), rule, `${node} ${problem}`)
        // The list shows some of what has survived a crash, and the replica has to act on that from now on.
        const shown = isListed
          ? { added: isSingle(live) ? live : 0n, removed: 0n }
          : { added: 0n, removed: adds & certain.added }
        replica.certain = union(replica.certain, shown)
      }
      replica.list = JSON.stringify([...listed].sort())
    }

    /** Returns what a node learns from a request or message. */
    const newsIn = ({ node, cause, input }: Step): Knowledge => {
      const { certain, possible } = replicas.get(node)!
      const element = String(input?.body['element'])
      const adds = addsOf.get(element) ?? 0n
      if (cause === 'message') return carried.get(input!)!
      if (input?.body.type === 'remove')
        return {
          certain: { added: 0n, removed: certain.added & adds },
          possible: { added: 0n, removed: possible.added & adds },
        }
      if (input?.body.type !== 'add') return { certain: NONE, possible: NONE }
      const add = { added: nextAdd, removed: 0n }
      addsOf.set(element, adds | nextAdd)
      nextAdd <<= 1n
      return { certain: add, possible: add }
    }

    const observe = (step: Step): void => {
      const { node, cause, input, sent, crashed } = step
      const replica = replicas.get(node)!
      const owesState = (peer: string): void =>
        cluster.owes(`${node} ${peer}`, rules.gossip, 1000, `${node} sent no state to ${peer} for a second`)
      if (cause === 'restart') replica.certain = replica.durable
      if (cause === 'start' || cause === 'restart') names.filter((name) => name !== node).forEach(owesState)
      const news = newsIn(step)
      replica.possible = union(replica.possible, news.possible)
      for (const packet of sent) {
        const isState = packet.body.type === 'state' && packet.to !== node
        // The handler may have sent its state before it applied the input.
        carried.set(packet, { certain: isState ? replica.certain : NONE, possible: replica.possible })
        if (isState) owesState(packet.to)
      }
      replica.certain = union(replica.certain, news.certain)
      if (cause === 'request') {
        const { type } = input!.body
        const reply = sent.find(({ op, body }) => op?.n === input!.op!.n && body.type === `${type}_ok`)
        cluster.must(crashed || reply !== undefined, rules.reply, `${node} did not reply to the ${type}`)
        if (reply !== undefined) replica.durable = union(replica.durable, news.certain)
      }
      if (!crashed && (cause !== 'timer' || step.hasChanged))
        checkList(node, cluster.peek(node, [GET])[0], step)
    }

    const send = (type: string) => (node: string, random: Random) =>
      cluster.request(node, { type, element: random.choose(elements) })
    const [add, remove] = [send('add'), send('remove')]
    const get = (node: string): void => cluster.request(node, GET)
    if (stage === 'long silence') {
      const silence = (_: null, random: Random): void => {
        add(names[0]!, random)
        cluster.wait(1010)
        cluster.fate = () => 'lost'
        cluster.wait(SILENCE_MS)
      }
      return { observe, moves: { silence: move(1, () => (cluster.now === 0 ? [null] : []), silence) } }
    }
    return {
      observe,
      moves: {
        add: move(5, (random) => add(random.choose(names), random)),
        remove: move(4, (random) => remove(random.choose(names), random)),
        get: move(1, (random) => get(random.choose(names))),
        // A request repeats what the replica has merely merged, so it changes nothing but has to be durable.
        redundant: move(1.5, (random) => {
          const [here, there] = random.sample(names, 2) as [string, string]
          const element = random.choose(elements)
          const types = random.choose([['add', 'remove'], ['add', 'remove'], ['add']])
          cluster.fate = ({ from, to }) =>
            [from, to].every((one) => one === here || one === there) ? 1 : 'lost'
          for (const type of types) {
            cluster.request(type === types.at(-1) ? there : here, { type, element })
            cluster.wait(1010)
          }
          cluster.request(here, { type: types.at(-1)!, element })
          cluster.crash(here)
        }),
        // An add travels from replica to replica. Each may remove it or restart, and some states arrive again later.
        relay: move(2, (random) => {
          const path = random.sample(names, 3)
          const element = random.choose(elements)
          cluster.request(path[0]!, { type: 'add', element })
          for (const [i, node] of [...path.slice(1), path[0]!].entries()) {
            cluster.fate = ({ from, to }) => {
              if (from !== path[i]) return 'lost'
              return to === node ? 1 : cluster.random.choose(['lost', 'late'])
            }
            cluster.wait(1010)
            if (random.chance(0.5)) cluster.crash(node)
            if (random.chance(0.4)) cluster.request(node, { type: 'remove', element })
            if (random.chance(0.3)) cluster.crash(node)
          }
        }),
        // If the interrupted add has revealed its tag, the next add must not get the same one.
        interruptedAdd: move(1, (random) => {
          const node = random.choose(names)
          cluster.fate = () => 1
          cluster.nextCrash = { node, after: random.choose([1, 1, 2]) }
          for (const element of random.sample(ELEMENTS, 2)) cluster.request(node, { type: 'add', element })
          cluster.wait(1010)
        }),
        // Takes the counts of tags and tombstones past 10.
        many: move(0.6, (random) => {
          const node = random.choose([names[0]!, ...names])
          for (const element of ELEMENTS) cluster.request(node, { type: 'add', element })
          for (const other of names) cluster.request(other, { type: 'add', element: `from ${other}` })
          cluster.fate = () => 1
          cluster.wait(1010)
          if (random.chance(0.4)) return
          for (const element of random.sample(ELEMENTS, 11))
            cluster.request(node, { type: 'remove', element })
          cluster.wait(1010)
        }),
        // Takes them past 100, and then delivers the states that were sent before the removes.
        hundred: move(
          10,
          () => (isLong ? names : []),
          (node) => {
            const items = Array.from({ length: 102 }, (_, i) => `item ${i + 1}`)
            isLong = false
            for (const element of items) cluster.request(node, { type: 'add', element })
            cluster.fate = () => cluster.random.choose([1, 'late'])
            cluster.wait(1010)
            for (const element of items.slice(0, -1)) cluster.request(node, { type: 'remove', element })
            cluster.fate = () => 1
            cluster.wait(1010)
            for (const packet of [...cluster.late]) cluster.deliverLate(packet, false)
          },
        ),
        settle: move(1, () => {
          cluster.nextCrash = null
          cluster.fate = () => 1
          // The first 150 ms let delayed messages arrive, and the second lets every replica send its state.
          if (!cluster.wait(1160)) return
          const first = replicas.get(names[0]!)!.list
          const other = names.find((name) => replicas.get(name)!.list !== first)
          cluster.must(
            other === undefined,
            rules.converge,
            () =>
              `after exchanging states, ${names[0]} lists ${first} but ${other} lists ${replicas.get(other!)!.list}`,
          )
        }),
        ...faultMoves(cluster, [add, remove], get),
      },
    }
  },
})
