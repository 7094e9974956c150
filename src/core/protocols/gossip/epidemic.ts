/**
 * A round-based gossip simulation that measures how an update spreads through thousands of sites (Demers et
 * al., PODC 1987, sections 1.3 and 1.4).
 */
import { type RandomStream, randomStream } from '../../base/random.ts'
import { defineNode } from '../../node/node.ts'
import { type AnyProperty, property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'

/**
 * The parameters of one epidemic. Initially, one site has the update. In each round, every site contacts a
 * partner, and each exchange is based on the two sites' states at the start of the round.
 */
export type EpidemicInput = {
  readonly n: number
  readonly way: 'push' | 'pull' | 'push-pull'
  /**
   * The choice of partner: any other site (`random`), one of the two adjacent sites on a ring (`neighbour`),
   * or both of them (`neighbours`).
   */
  readonly contacts: 'random' | 'neighbour' | 'neighbours'
  /**
   * The rule by which a site loses interest in the update. A contact is unnecessary if the partner already
   * has the update.
   *
   * With `never`, the protocol is anti-entropy. With `counter`, a site stops after `k` consecutive
   * unnecessary contacts. With `coin`, it stops with probability 1/k after each unnecessary contact. The
   * blind variants get no feedback and treat every contact as unnecessary.
   */
  readonly stops: 'never' | 'counter' | 'coin' | 'blind-counter' | 'blind-coin'
  readonly k: number
  /** The fraction of contacts that fail, from 0 to 1. */
  readonly loss: number
  /** The fraction of sites that are down, from 0 to 1. */
  readonly down: number
  /** The number of rounds between backup anti-entropy exchanges, or 0 to disable them. */
  readonly backstop: number
  /** The maximum number of rounds. If 0 or undefined, the epidemic runs to completion, up to `MAX_ROUNDS`. */
  readonly rounds?: number
}

export interface Epidemic {
  /** The number of sites that have the update, initially and after each round. */
  readonly curve: readonly number[]
  /** The fraction of live sites that never receive the update, from 0 to 1. */
  readonly residue: number
  /** The average number of times that a site sent the update. */
  readonly traffic: number
  /** The last round in which the update reached a new site (`t_last` in the paper). */
  readonly last: number
}

type RoundObserver = (round: number, knows: readonly boolean[], isUp: readonly boolean[]) => void

const MAX_ROUNDS = 20_000

/**
 * Runs one epidemic until no site is spreading the update. With anti-entropy, it runs until every live site
 * has the update. In either case it stops at the round limit.
 */
export function runEpidemic(input: EpidemicInput, rng: RandomStream, afterRound?: RoundObserver): Epidemic {
  const { n, way, stops, backstop } = input
  const maxRounds = input.rounds || MAX_ROUNDS
  // 1. Choose the sites that are up, and give the update to one of them.
  const isUp = upSites(input, rng)
  const up = isUp.filter(Boolean).length
  const knows = new Array<boolean>(n).fill(false)
  const isInfective = new Array<boolean>(n).fill(false)
  const unnecessary = new Array<number>(n).fill(0)
  knows[0] = isInfective[0] = true
  const curve = [1]
  afterRound?.(0, knows, isUp)
  let sent = 0
  let last = 0
  const isActive = () =>
    curve.at(-1)! < up
      ? backstop > 0 || isInfective.includes(true)
      : stops !== 'never' && isInfective.includes(true)
  while (isActive() && curve.length <= maxRounds) {
    const had = knows.slice()
    const round = new Round(input, rng, isUp)
    const pushed: Push[] = []
    // 2. In each round, infective sites push the update, or their partners pull it.
    round.contacts((from, to) => {
      if (way !== 'pull' && isInfective[from]) pushed.push({ from, to, isNews: !had[to] })
      if (way !== 'push' && isInfective[to]) pushed.push({ from: to, to: from, isNews: !had[from] })
    })
    sent += pushed.length
    for (const { to } of pushed) knows[to] = true
    // 3. Senders may lose interest after an unnecessary contact.
    loseInterest(input, pushed, isInfective, unnecessary, rng)
    // 4. Sites that have just received the update become infective.
    for (let i = 0; i < n; i++) if (knows[i] && !had[i]) isInfective[i] = true
    // 5. Run the backup anti-entropy exchange if it is due.
    if (backstop > 0 && curve.length % backstop === 0)
      round.comparisons((from, to) => {
        if (had[from] || had[to]) knows[from] = knows[to] = true
      })
    curve.push(knows.filter(Boolean).length)
    if (curve.at(-1)! > curve.at(-2)!) last = curve.length - 1
    afterRound?.(curve.length - 1, knows, isUp)
  }
  return { curve, residue: 1 - curve.at(-1)! / up, traffic: sent / n, last }
}

interface Push {
  readonly from: number
  readonly to: number
  readonly isNews: boolean
}

type Visit = (from: number, to: number) => void

/** Visits the successful contacts of one round. It takes callbacks because generators are much slower. */
class Round {
  private readonly input: EpidemicInput
  private readonly rng: RandomStream
  private readonly isUp: readonly boolean[]

  constructor(input: EpidemicInput, rng: RandomStream, isUp: readonly boolean[]) {
    this.input = input
    this.rng = rng
    this.isUp = isUp
  }

  contacts(visit: Visit): void {
    const { n, contacts } = this.input
    for (let site = 0; site < n; site++) {
      if (contacts === 'random') this.attempt(visit, site, this.randomOther(site))
      else if (contacts === 'neighbour') this.attempt(visit, site, (site + this.rng.choose([1, n - 1])) % n)
      else for (const next of [1, n - 1]) this.attempt(visit, site, (site + next) % n)
    }
  }

  /** Visits the anti-entropy contacts, in which each site picks a random partner. */
  comparisons(visit: Visit): void {
    for (let site = 0; site < this.input.n; site++) this.attempt(visit, site, this.randomOther(site))
  }

  private randomOther(site: number): number {
    const other = this.rng.integer(0, this.input.n - 2)
    return other < site ? other : other + 1
  }

  private attempt(visit: Visit, from: number, to: number): void {
    if (!this.isUp[from] || !this.isUp[to]) return
    if (this.input.loss > 0 && this.rng.chance(this.input.loss)) return
    visit(from, to)
  }
}

/** Chooses which sites are up. Site 0 is always up, because it starts with the update. */
function upSites({ n, down }: EpidemicInput, rng: RandomStream): readonly boolean[] {
  const isUp = new Array<boolean>(n).fill(true)
  for (let left = Math.round(n * down); left > 0;) {
    const one = rng.integer(1, n - 1)
    if (!isUp[one]) continue
    isUp[one] = false
    left--
  }
  return isUp
}

/**
 * Applies the loss-of-interest rule to this round's senders. Several pulls from the same site count as a
 * single contact. That contact is necessary if any recipient needed the update (footnote to Table 3 of the
 * paper).
 */
function loseInterest(
  { stops, k }: EpidemicInput,
  pushes: readonly Push[],
  isInfective: boolean[],
  unnecessary: number[],
  rng: RandomStream,
): void {
  if (stops === 'never') return
  const useful = new Map<number, boolean>()
  for (const { from, isNews } of pushes) useful.set(from, (useful.get(from) ?? false) || isNews)
  for (const [from, isUseful] of useful) {
    const isBlind = stops === 'blind-counter' || stops === 'blind-coin'
    const counts = isBlind || !isUseful
    unnecessary[from] = counts ? unnecessary[from]! + 1 : 0
    const isOver =
      stops === 'coin' || stops === 'blind-coin' ? rng.integer(1, k) === 1 : unnecessary[from]! >= k
    if (counts && isOver) isInfective[from] = false
  }
}

export type CrowdConfig = EpidemicInput & {
  readonly runs: number
  readonly diceSeed: number
  readonly roundMs: number
}

export interface CrowdState {
  epidemics: Epidemic[]
  /** How far the first epidemic has come. Only a crowd with `roundMs` has this. */
  round?: number
}

export function nthEpidemic(config: CrowdConfig, index: number, afterRound?: RoundObserver): Epidemic {
  return runEpidemic(config, randomStream(config.diceSeed, `run ${index}`), afterRound)
}

/**
 * A node that runs epidemics in sequence. It seeds its own generator from `diceSeed`, because `ctx.pick`
 * would create thousands of choice points.
 */
const crowd = defineNode<CrowdState, never, CrowdConfig>({
  start(ctx) {
    validateParams(ctx.config)
    ctx.arm('run', ctx.config.roundMs || 1)
    return { epidemics: [] }
  },
  on: {},
  timers: {
    /** Runs one epidemic, and reports its duration and the number of sites that it missed. */
    run(state, ctx) {
      const input = ctx.config
      const ended = nthEpidemic(input, state.epidemics.length)
      if (input.roundMs > 0 && state.epidemics.length === 0) {
        state.round = (state.round ?? 0) + 1
        if (state.round < ended.last) return ctx.arm('run', input.roundMs)
      }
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
  picture({ epidemics, round }) {
    if (round !== undefined && epidemics.length === 0)
      return { status: 'epidemic 1', values: { rounds: round, reached: null } }
    const { last = null, curve = [] } = epidemics.at(-1) ?? {}
    return {
      status: `epidemic ${epidemics.length}`,
      values: { rounds: last, reached: curve.at(-1) ?? null },
    }
  },
})

const everyoneHears: AnyProperty = property<{ readonly left: number }>({
  name: 'EveryoneHears',
  says: 'Everyone hears: when an epidemic ends, every running node has the update',
  first: { left: 0 },
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'ended' || fold.left > 0) return fold
    return { left: Number(seen.body['left']) }
  },
  judge: {
    kind: 'always',
    broken: ({ left }) =>
      left === 0 ? null : `the update stopped spreading before it reached the last ${left} nodes`,
  },
})

const epidemicEnds: AnyProperty = property<boolean>({
  name: 'EpidemicEnds',
  says: 'Epidemic ends: the update eventually stops spreading',
  byName: true,
  first: false,
  see: (hasEnded, seen) => hasEnded || (seen.kind === 'output' && seen.body.type === 'ended'),
  judge: { kind: 'eventually', met: (hasEnded) => hasEnded, why: 'no epidemic ever ends' },
})

const ALLOWED_VALUES: { readonly [param: string]: readonly string[] } = {
  way: ['push', 'pull', 'push-pull'],
  contacts: ['random', 'neighbour', 'neighbours'],
  stops: ['never', 'counter', 'coin', 'blind-counter', 'blind-coin'],
}

/** Throws `RangeError` if a parameter is invalid. */
function validateParams(given: { readonly [name: string]: unknown }): void {
  for (const [param, allowed] of Object.entries(ALLOWED_VALUES))
    if (!allowed.includes(String(given[param])))
      throw new RangeError(`${param} is one of ${allowed.join(', ')}, not ${String(given[param])}`)
  const { n, k, runs, loss, down, backstop, rounds, roundMs } = given as { readonly [name: string]: number }
  if (!Number.isInteger(n) || n! < 2 || n! > 5000) throw new RangeError(`n is 2 to 5,000 sites, not ${n}`)
  if (!Number.isInteger(runs) || runs! < 1 || runs! > 500)
    throw new RangeError(`runs is 1 to 500, not ${runs}`)
  if (!Number.isInteger(rounds) || rounds! < 0)
    throw new RangeError(`rounds is a number of rounds, or 0 for no limit, not ${rounds}`)
  if (!Number.isInteger(roundMs) || roundMs! < 0)
    throw new RangeError(`roundMs is a whole number of milliseconds, 0 or more, not ${roundMs}`)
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
  says: 'repeated simulations of an update that spreads in rounds; each node stands for a population of sites',
  cluster: ['crowd'],
  rules: {},
  roles: () => ({ crowd }),
  assign(names, given) {
    validateParams(given)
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
    backstop: { default: 0, says: 'the number of rounds between anti-entropy exchanges, or 0 for none' },
    rounds: { default: 0, says: 'the number of rounds of an epidemic; 0: until it is over' },
    runs: { default: 20, says: 'the number of epidemics to simulate' },
    roundMs: { default: 0, says: 'the length of a round of the first epidemic; 0: it takes a single step' },
    diceSeed: { default: 1, says: 'the seed of all random choices' },
  },
  // This model only takes measurements on a single node.
  tolerates: [],
  properties: [everyoneHears, epidemicEnds],
})
