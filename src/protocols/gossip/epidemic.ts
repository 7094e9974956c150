/** Epidemic: runs gossip in rounds many times, to measure how an update spreads through a thousand sites (Demers et al., PODC 1987, sections 1.3 and 1.4). */
import { type RandomStream, randomStream } from '../../base/random.ts'
import { defineNode } from '../../node/node.ts'
import { type AnyProperty, property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'

/**
 * The input of one epidemic. At first one site knows the update. In each round every site contacts one other site, and sends
 * what it knew when the round began.
 */
export type EpidemicInput = {
  readonly n: number
  readonly way: 'push' | 'pull' | 'push-pull'
  /** `random`: any other site. `neighbour`: one of the two next to it on a ring. `neighbours`: both of these. */
  readonly contacts: 'random' | 'neighbour' | 'neighbours'
  /**
   * When a site stops sending the update. A contact is useless if the other site knew the update already. `never`: this is
   * anti-entropy. `counter`: after k useless contacts in a row. `coin`: with probability 1/k after each useless contact.
   * `blind-counter` and `blind-coin`: the same, but every contact counts as useless.
   */
  readonly stops: 'never' | 'counter' | 'coin' | 'blind-counter' | 'blind-coin'
  readonly k: number
  /** The share of contacts that fail, and the share of sites that are down, from 0 to 1. */
  readonly loss: number
  readonly down: number
  /** After this many rounds each site also compares its copy with a random one, again and again; 0 for never. */
  readonly backstop: number
  /** The number of rounds. 0 or undefined: until nobody sends the update, or everybody knows it. */
  readonly rounds?: number
}

export interface Epidemic {
  /** How many sites know the update, at the beginning and after each round. */
  readonly curve: readonly number[]
  /** The share of the running sites that never hear of the update, from 0 to 1. */
  readonly residue: number
  /** How often the update was sent, divided by the number of sites. */
  readonly traffic: number
  /** The last round in which a site heard of the update: `t_last`. */
  readonly last: number
}

const MAX_ROUNDS = 20_000

/** Runs one epidemic until nobody sends the update any more, or until every running site knows it. */
export function runEpidemic(input: EpidemicInput, dice: RandomStream): Epidemic {
  const { n, way, stops, backstop } = input
  const mostRounds = input.rounds || MAX_ROUNDS
  const isUp = upSites(input, dice)
  const up = isUp.filter(Boolean).length
  const knows = new Array<boolean>(n).fill(false)
  const isHot = new Array<boolean>(n).fill(false)
  const useless = new Array<number>(n).fill(0)
  knows[0] = isHot[0] = true
  const curve = [1]
  let sent = 0
  let last = 0
  const goesOn = () =>
    curve.at(-1)! < up ? backstop > 0 || isHot.includes(true) : stops !== 'never' && isHot.includes(true)
  while (goesOn() && curve.length <= mostRounds) {
    const had = knows.slice()
    const round = new Round(input, dice, isUp)
    const pushed: Push[] = []
    for (const [from, to] of round.contacts()) {
      if (way !== 'pull' && isHot[from]) pushed.push({ from, to, isNews: !had[to] })
      if (way !== 'push' && isHot[to]) pushed.push({ from: to, to: from, isNews: !had[from] })
    }
    sent += pushed.length
    for (const { to } of pushed) knows[to] = true
    stopTelling(input, pushed, isHot, useless, dice)
    for (let i = 0; i < n; i++) if (knows[i] && !had[i]) isHot[i] = true
    if (backstop > 0 && curve.length % backstop === 0)
      for (const [from, to] of round.comparisons()) if (had[from] || had[to]) knows[from] = knows[to] = true
    curve.push(knows.filter(Boolean).length)
    if (curve.at(-1)! > curve.at(-2)!) last = curve.length - 1
  }
  return { curve, residue: 1 - curve.at(-1)! / up, traffic: sent / n, last }
}

interface Push {
  readonly from: number
  readonly to: number
  readonly isNews: boolean
}

/** The contacts of one round, without those that fail. */
class Round {
  private readonly input: EpidemicInput
  private readonly dice: RandomStream
  private readonly isUp: readonly boolean[]

  constructor(input: EpidemicInput, dice: RandomStream, isUp: readonly boolean[]) {
    this.input = input
    this.dice = dice
    this.isUp = isUp
  }

  *contacts(): Generator<readonly [number, number]> {
    const { n, contacts } = this.input
    for (let own = 0; own < n; own++) {
      if (contacts === 'random') yield* this.reachable(own, this.randomOther(own))
      else if (contacts === 'neighbour') yield* this.reachable(own, (own + this.dice.choose([1, n - 1])) % n)
      else for (const next of [1, n - 1]) yield* this.reachable(own, (own + next) % n)
    }
  }

  /** Anti-entropy: each site compares its copy with a random other one. */
  *comparisons(): Generator<readonly [number, number]> {
    for (let own = 0; own < this.input.n; own++) yield* this.reachable(own, this.randomOther(own))
  }

  private randomOther(own: number): number {
    const other = this.dice.integer(0, this.input.n - 2)
    return other < own ? other : other + 1
  }

  private *reachable(from: number, to: number): Generator<readonly [number, number]> {
    if (!this.isUp[from] || !this.isUp[to]) return
    if (this.input.loss > 0 && this.dice.chance(this.input.loss)) return
    yield [from, to]
  }
}

/** Chooses which sites are up. The first site always is, because it knows the update. */
function upSites({ n, down }: EpidemicInput, dice: RandomStream): readonly boolean[] {
  const isUp = new Array<boolean>(n).fill(true)
  for (let left = Math.round(n * down); left > 0; ) {
    const one = dice.integer(1, n - 1)
    if (!isUp[one]) continue
    isUp[one] = false
    left--
  }
  return isUp
}

/**
 * Stops sites after useless contacts. If several sites pulled from one site in a round, they count as one contact, which was
 * useful if any of them needed the update (footnote to the paper's Table 3).
 */
function stopTelling(
  { stops, k }: EpidemicInput,
  told: readonly Push[],
  isHot: boolean[],
  useless: number[],
  dice: RandomStream,
): void {
  if (stops === 'never') return
  const useful = new Map<number, boolean>()
  for (const { from, isNews } of told) useful.set(from, (useful.get(from) ?? false) || isNews)
  for (const [from, isUseful] of useful) {
    const isBlind = stops === 'blind-counter' || stops === 'blind-coin'
    const counts = isBlind || !isUseful
    useless[from] = counts ? useless[from]! + 1 : 0
    const isOver = stops === 'coin' || stops === 'blind-coin' ? dice.integer(1, k) === 1 : useless[from]! >= k
    if (counts && isOver) isHot[from] = false
  }
}

type Config = EpidemicInput & { readonly runs: number; readonly diceSeed: number }

interface Runs {
  epidemics: Epidemic[]
}

/** Runs one epidemic after the other. The parameter `diceSeed` seeds them, because `ctx.pick` would make thousands of choices. */
const crowd = defineNode<Runs, never, Config>({
  start(ctx) {
    mustBeEpidemic(ctx.config)
    ctx.arm('run', 1)
    return { epidemics: [] }
  },
  on: {},
  timers: {
    run(state, ctx) {
      const input = ctx.config
      const ended = runEpidemic(input, randomStream(ctx.config.diceSeed, `run ${state.epidemics.length}`))
      state.epidemics.push(ended)
      ctx.output({
        type: 'ended',
        rounds: ended.last,
        left: Math.round(ended.residue * input.n * (1 - input.down)),
      })
      if (state.epidemics.length < ctx.config.runs) ctx.arm('run', 1)
    },
  },
  view: ({ epidemics }) => ({ runs: epidemics.length }),
})

const everyoneHears: AnyProperty = property<{ readonly left: number }>({
  name: 'EveryoneHears',
  says: 'Everyone hears: when an epidemic is over, all who are up know the update',
  first: { left: 0 },
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'ended' || fold.left > 0) return fold
    return { left: Number(seen.body['left']) }
  },
  judge: {
    kind: 'always',
    broken: ({ left }) => (left === 0 ? null : `an epidemic ended with ${left} nodes that never hear of it`),
  },
})

const epidemicEnds: AnyProperty = property<boolean>({
  name: 'EpidemicEnds',
  says: 'Epidemic ends: the update stops spreading in the end',
  byName: true,
  first: false,
  see: (hasEnded, seen) => hasEnded || (seen.kind === 'output' && seen.body.type === 'ended'),
  judge: { kind: 'eventually', met: (hasEnded) => hasEnded, why: 'no epidemic ever ends' },
})

const WORDS: { readonly [param: string]: readonly string[] } = {
  way: ['push', 'pull', 'push-pull'],
  contacts: ['random', 'neighbour', 'neighbours'],
  stops: ['never', 'counter', 'coin', 'blind-counter', 'blind-coin'],
}

/** Throws `RangeError` if a parameter makes no sense. */
function mustBeEpidemic(given: { readonly [name: string]: unknown }): void {
  for (const [param, words] of Object.entries(WORDS))
    if (!words.includes(String(given[param])))
      throw new RangeError(`${param} is one of ${words.join(', ')}, not ${String(given[param])}`)
  const { n, k, runs, loss, down, backstop, rounds } = given as { readonly [name: string]: number }
  if (!Number.isInteger(n) || n! < 2 || n! > 5000) throw new RangeError(`n is 2 to 5,000 sites, not ${n}`)
  if (!Number.isInteger(runs) || runs! < 1 || runs! > 500)
    throw new RangeError(`runs is 1 to 500, not ${runs}`)
  if (!Number.isInteger(rounds) || rounds! < 0)
    throw new RangeError(`rounds is a number of rounds, or 0 for no limit, not ${rounds}`)
  if (!Number.isInteger(k) || k! < 1) throw new RangeError(`k is a whole number, 1 or more, not ${k}`)
  if (!Number.isInteger(backstop) || backstop! < 0)
    throw new RangeError(`backstop is a number of rounds, or 0 for never, not ${backstop}`)
  for (const [name, part] of Object.entries({ loss, down }))
    if (typeof part !== 'number' || !(part >= 0 && part < 1))
      throw new RangeError(`${name} is a share from 0 to less than 1, not ${part}`)
}

export const epidemic = defineProtocol({
  name: 'epidemic',
  source:
    'Demers et al., Epidemic Algorithms for Replicated Database Maintenance, PODC 1987, sections 1.3 and 1.4: simple and complex epidemics',
  says: 'many runs of one update that spreads in rounds; each node stands for a whole crowd of sites',
  cluster: ['crowd'],
  rules: {},
  roles: () => ({ crowd }),
  assign(names, given) {
    mustBeEpidemic(given)
    return Object.fromEntries(names.map((name) => [name, { role: 'crowd', peers: [], config: given }]))
  },
  params: {
    n: { default: 1000, says: 'how many sites' },
    way: { default: 'push', says: 'push, pull or push-pull' },
    contacts: { default: 'random', says: 'random, neighbour (one of two on a ring) or neighbours (both)' },
    stops: { default: 'never', says: 'when a site stops: never, counter, coin, blind-counter or blind-coin' },
    k: { default: 1, says: 'the k of the counter or of the coin' },
    loss: { default: 0, says: 'the share of contacts that fail' },
    down: { default: 0, says: 'the share of sites that are down' },
    backstop: { default: 0, says: 'after how many rounds all sites compare copies as well; 0: never' },
    rounds: { default: 0, says: 'the number of rounds of an epidemic; 0: until it is over' },
    runs: { default: 20, says: 'how many epidemics, one after the other' },
    diceSeed: { default: 1, says: 'the seed of all random choices' },
  },
  properties: [everyoneHears, epidemicEnds],
})
