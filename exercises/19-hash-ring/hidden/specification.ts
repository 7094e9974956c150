/** The rules of the task, and a monitor that compares the ring's replies with a simple model. */
import { move, type Random, type Specification, type TaskRule } from 'splitbrain/checks'

const stated = {
  reply: {
    says: "Reply to every request from its handler, even if it removes a node that isn't on the ring.",
    hint: 'Follow every path through the handler, including early returns. Each one has to call ctx.reply once.',
  },
  update: {
    says: "`add` replaces all of a node's points, and `remove` deletes them without affecting any other node.",
    hint: 'Delete the points of exactly this name, and no others, before you add its new ones. Is a sorted copy left over?',
    section: 'Adding and removing nodes',
    card: 'remove its points',
  },
  walk: {
    says: '`locate` walks clockwise (toward larger numbers) from `place` inclusive, wraps around to 0, and lists the owners of the points that it passes.',
    hint: 'Sort the points as numbers, start at the first one that is at least place, and continue at the beginning of the list.',
    section: 'The hash ring',
    card: 'binary search for the first point at or after `hash(key)`',
  },
  distinct: {
    says: 'List each node only once, and stop after `copies` nodes or one full turn.',
    hint: 'Count distinct nodes, not points: skip a point whose owner is already in the list.',
    section: 'Replication on the ring',
    card: "list each point's node",
  },
  tie: {
    says: 'If several nodes have a point at the same place, the smaller name (by `<`) comes first.',
    hint: 'Keep every point at a shared place, and break the tie with <, not with localeCompare or insertion order.',
    section: 'The hash ring',
  },
  durable: {
    says: 'An acknowledged change survives a crash, and an interrupted one takes effect either completely or not at all.',
    hint: 'Write the whole change, sync once, and then reply. Does start rebuild exactly the same ring?',
  },
}

/** A rule that can break in several ways has an entry for each cause that a run can tell apart. */
export const rules = {
  ...stated,
  addedAgain: {
    says: stated.update.says,
    hint: 'A node was added a second time. Always replace all its points, even if it has as many as before.',
    section: 'Adding and removing nodes',
  },
  returned: {
    says: stated.update.says,
    hint: 'A node was removed and added again. Let remove delete everything about it, so that the next add starts afresh.',
    section: 'Adding and removing nodes',
    card: 'remove its points',
  },
}

type Request =
  | { type: 'add'; node: string; points: number[] }
  | { type: 'remove'; node: string }
  | { type: 'locate'; place: number; copies: number }
type Reply = { type: 'add_ok' | 'remove_ok' } | { type: 'locate_ok'; nodes: string[] }
/** The points in clockwise order. */
type Ring = readonly (readonly [place: number, node: string])[]

const SIZE = 2 ** 32
const AWKWARD_NAMES = [
  'a',
  'b',
  'B',
  'n1',
  'n10',
  'n2',
  '',
  '1',
  '10',
  '9',
  'constructor',
  'toString',
  'a:1',
  'points',
]
const EDGES = [100, 20, 0, 1, 1000, 2 ** 31 - 1, 2 ** 31, SIZE - 2, SIZE - 1]

function withPoints(ring: Ring, node: string, places: readonly number[]): Ring {
  const points = [
    ...ring.filter(([, owner]) => owner !== node),
    ...places.map((place) => [place, node] as const),
  ]
  return points.sort(([a, first], [b, second]) => a - b || (first < second ? -1 : 1))
}

function walk(ring: Ring, from: number): Ring {
  return [...ring.filter(([place]) => place >= from), ...ring.filter(([place]) => place < from)]
}

function locate(ring: Ring, place: number, copies: number): string[] {
  return [...new Set(walk(ring, place).map(([, node]) => node))].slice(0, copies)
}

export const specification: Specification<Request, Reply, never> = {
  node: 'ring',
  rules,
  sends: { add_ok: {}, remove_ok: {}, locate_ok: { nodes: ['string'] } },
  outputs: {},
  crashes: true,
  duplicates: false,
  waitsMs: [],
  restMs: 0,
  calls: 7000,
  setup(trial, random) {
    const names = random.sample(AWKWARD_NAMES, random.choose([2, 3, 4, 14]))
    const maxPoints = random.choose([1, 3, Math.floor(99 / names.length)])
    const isCrowded = random.chance(0.6)
    /** The rings that explain the replies so far. An interrupted change adds a candidate. */
    let rings: readonly Ring[] = [[]]
    let pending: { request: Request; from: string; replies: number } | null = null
    let hasCrashed = false
    const lastChanges = new Map<string, 'add' | 'remove'>()
    /** For each node that has been added more than once, the rule for the way in which that happened. */
    const readded = new Map<string, TaskRule>()
    const changed = (request: Request): readonly Ring[] =>
      request.type === 'locate'
        ? rings
        : rings.map((ring) => withPoints(ring, request.node, request.type === 'add' ? request.points : []))
    const changeable = (): string[] => (rings.length > 4 ? [] : names)

    /** Returns the rule that best explains why `nodes` is wrong. */
    const ruleFor = (nodes: readonly string[], place: number, correct: readonly string[]) => {
      const points = walk(rings[0]!, place)
      const at = nodes.findIndex((node, i) => node !== correct[i])
      const placeOf = (node: string | undefined) => points.find(([, owner]) => owner === node)?.[0]
      if (hasCrashed) return rules.durable
      const suspects = [...nodes, ...correct].map((node) => readded.get(node))
      const readding = [rules.addedAgain, rules.returned].find((rule) => suspects.includes(rule))
      if (readding !== undefined) return readding
      if (nodes.some((node) => placeOf(node) === undefined)) return rules.update
      if (at < 0 || at >= correct.length || new Set(nodes).size < nodes.length) return rules.distinct
      return placeOf(nodes[at]) === placeOf(correct[at]) ? rules.tie : rules.walk
    }

    /** The points of each `add` so far. */
    const adds: { readonly node: string; readonly points: number[] }[] = []
    let lastLocate: Request | null = null
    /** The places at which the latest change has added or deleted a point. */
    let changedPlaces: readonly number[] = []

    const newPoints = (random: Random): number[] =>
      Array.from({ length: random.choose([1, maxPoints, maxPoints, 0]) }, () =>
        isCrowded && random.chance(0.8) ? random.choose(EDGES) : random.integer(0, SIZE - 1),
      )
    /** Returns new points, or some or all of those that this node or another one had before. */
    const pointsFor = (node: string, random: Random): number[] => {
      const earlier = random.choose([adds.findLast((add) => add.node === node), adds.at(-1)])
      if (earlier === undefined || !random.chance(0.4)) return [...new Set(newPoints(random))]
      const { points } = earlier
      return random.chance(0.5) ? random.sample(points, random.integer(0, points.length)) : points
    }
    const add = (node: string, random: Random): void => {
      adds.push({ node, points: pointsFor(node, random) })
      trial.deliver('ann', { type: 'add', ...adds.at(-1)! })
    }
    const remove = (node: string): void => void trial.deliver('ann', { type: 'remove', node })
    const locateAt = (place: number, random: Random): void => {
      lastLocate = { type: 'locate', place, copies: random.choose([1, 2, 3, 20, 20]) }
      trial.deliver(random.choose(['ann', 'bob']), lastLocate)
    }
    const locateChange = (random: Random): void => {
      for (const place of random.sample(changedPlaces, 2)) locateAt(place, random)
    }

    return {
      identity: { self: 'ring', peers: [], config: {} },
      moves: {
        add: move(3, changeable, add),
        remove: move(1, changeable, remove),
        locate: move(5, (random) => {
          const near = random.choose([...rings.flat().map(([place]) => place), 0, SIZE - 1])
          locateAt((near + random.choose([0, 1, -1]) + SIZE) % SIZE, random)
        }),
        // One node changes several times, and the ring may restart after any of the changes.
        churn: move(1, changeable, (node, random) => {
          for (let n = random.choose([1, 2, 3]); n > 0; n--) {
            random.choose([add, add, remove])(node, random)
            if (random.chance(0.4)) trial.crash()
            if (n === 1 || random.chance(0.5)) locateChange(random)
          }
        }),
        // A cached reply must not outlive a change.
        locateAgain: move(
          1.5,
          () => (lastLocate === null ? [] : [lastLocate]),
          (request) => trial.deliver('ann', request),
        ),
      },
      probe: locateChange,
      mayInterrupt: () => true,
      received({ from, body: request }) {
        pending = { request, from, replies: 0 }
        if (request.type === 'locate') return
        const old = rings[0]!.flatMap(([place, node]) => (node === request.node ? [place] : []))
        const points = request.type === 'add' ? request.points : []
        changedPlaces = [...old, ...points].filter((place) => old.includes(place) !== points.includes(place))
        const before = lastChanges.get(request.node)
        if (request.type === 'remove') readded.delete(request.node)
        else if (before !== undefined)
          readded.set(request.node, before === 'add' ? rules.addedAgain : rules.returned)
        if (request.type === 'add' || before !== undefined) lastChanges.set(request.node, request.type)
      },
      sent({ to, body }) {
        const isAwaited =
          pending?.from === to && body.type === `${pending.request.type}_ok` && pending.replies++ === 0
        trial.must(isAwaited, rules.reply, `ring sent ${body.type} to ${to}, who wasn't waiting for it`)
        const { request } = pending!
        rings = changed(request)
        if (request.type !== 'locate' || body.type !== 'locate_ok') return
        const { place, copies } = request
        const reply = JSON.stringify(body.nodes)
        const fitting = rings.filter((ring) => JSON.stringify(locate(ring, place, copies)) === reply)
        const correct = locate(rings[0]!, place, copies)
        const happened = `for place=${place} and copies=${copies}, ring replied ${reply} instead of ${JSON.stringify(correct)}`
        // A correct reply is evidence for every rule, whereas a wrong one is blamed on the likeliest.
        const tested = fitting.length > 0 ? Object.values(rules) : [ruleFor(body.nodes, place, correct)]
        for (const rule of tested) trial.must(fitting.length > 0, rule, happened)
        rings = fitting
      },
      handled() {
        trial.must(
          pending?.replies !== 0,
          rules.reply,
          () => `ring did not reply to ${pending!.request.type}`,
        )
        pending = null
      },
      crashed() {
        const possible = pending?.replies === 0 ? [...rings, ...changed(pending.request)] : rings
        rings = [...new Map(possible.map((ring) => [JSON.stringify(ring), ring])).values()]
        pending = null
        hasCrashed = true
      },
    }
  },
}
