/** SwimCrowd: crashes one member of a SWIM cluster many times, to measure when the first and the last of the others know it. */
import { type RandomStream, randomStream } from '../../base/random.ts'
import { defineNode } from '../../node/node.ts'
import { type AnyProperty, property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'

/** The input of one crash. In each period every member pings one other, chosen at random. The last one has just crashed. */
type CrashInput = {
  readonly n: number
  readonly pings: 'everybody' | 'one-member'
  /** For how many periods a suspect has time to answer. */
  readonly suspicion: number
}

/** Periods are counted from the crash. Null: not within `MAX_PERIODS`. */
export interface Crash {
  /** When the first member notices that the dead one does not answer. */
  readonly first: number | null
  /** When the last member lists it as dead. */
  readonly last: number | null
}

const MAX_PERIODS = 100

/** What a member believes about the dead one. The higher number wins. */
const ALIVE = 0
const SUSPECT = 1
const DEAD = 2

/** Plays the periods after one crash, until all members that are up list the dead one as dead. */
export function runCrash({ n, pings, suspicion }: CrashInput, dice: RandomStream): Crash {
  const up = n - 1
  const pinging = pings === 'everybody' ? up : 1
  let beliefs = new Array<number>(up).fill(ALIVE)
  const suspectedAt = new Array<number | null>(up).fill(null)
  let first: number | null = null
  for (let period = 1; period <= MAX_PERIODS; period++) {
    const next = beliefs.slice()
    for (let own = 0; own < pinging; own++) {
      const other = otherThan(own, n, dice)
      if (other === up) {
        first ??= period
        next[own] = Math.max(next[own]!, SUSPECT)
      } else {
        // The ping and its answer both carry news.
        const news = Math.max(beliefs[own]!, beliefs[other]!)
        next[own] = Math.max(next[own]!, news)
        next[other] = Math.max(next[other]!, news)
      }
    }
    for (let own = 0; own < up; own++) {
      if (next[own] === ALIVE) continue
      suspectedAt[own] ??= period
      if (period - suspectedAt[own]! >= suspicion) next[own] = DEAD
    }
    beliefs = next
    if (beliefs.every((belief) => belief === DEAD)) return { first, last: period }
  }
  return { first, last: null }
}

function otherThan(own: number, n: number, dice: RandomStream): number {
  const other = dice.integer(0, n - 2)
  return other < own ? other : other + 1
}

type Config = CrashInput & { readonly runs: number; readonly diceSeed: number }

interface Crashes {
  crashes: Crash[]
}

/** Plays one crash after the other. The parameter `diceSeed` seeds them, because `ctx.pick` would make thousands of choices. */
const crowd = defineNode<Crashes, never, Config>({
  start(ctx) {
    ctx.arm('run', 1)
    return { crashes: [] }
  },
  on: {},
  timers: {
    run(state, ctx) {
      const input = ctx.config
      const dice = randomStream(ctx.config.diceSeed, `crash ${state.crashes.length}`)
      const crash = runCrash(input, dice)
      state.crashes.push(crash)
      ctx.output({ type: 'known', n: input.n, first: crash.first, last: crash.last })
      if (state.crashes.length < ctx.config.runs) ctx.arm('run', 1)
    },
  },
  view: ({ crashes }) => ({ crashes: crashes.length }),
})

/** The number of periods that is soon, whatever the size of the cluster. */
const SOON = 10

function knownSoon(
  name: string,
  who: 'first' | 'last',
  says: string,
  late: (n: number, periods: number | string) => string,
): AnyProperty {
  return property<{ readonly late: string | null }>({
    name,
    says,
    byName: 'always',
    first: { late: null },
    see(fold, seen) {
      if (fold.late !== null || seen.kind !== 'output' || seen.body.type !== 'known') return fold
      const periods = seen.body[who] as number | null
      if (periods !== null && periods <= SOON) return fold
      return { late: late(Number(seen.body['n']), periods ?? `more than ${MAX_PERIODS}`) }
    },
    judge: { kind: 'always', broken: (fold) => fold.late },
  })
}

const oneKnowsSoon = knownSoon(
  'OneKnowsSoon',
  'first',
  `One knows soon: at most ${SOON} periods after a crash some member has noticed it`,
  (n, periods) => `in a cluster of ${n} the first member noticed a crash after ${periods} periods`,
)

const allKnowSoon = knownSoon(
  'AllKnowSoon',
  'last',
  `All know soon: at most ${SOON} periods after a crash all other members list the dead one as dead`,
  (n, periods) => `in a cluster of ${n} the last member knew of a crash after ${periods} periods`,
)

const crashIsKnown: AnyProperty = property<boolean>({
  name: 'CrashIsKnown',
  says: 'Crash is known: in the end all other members list a dead one as dead',
  byName: true,
  first: false,
  see: (isKnown, seen) =>
    isKnown || (seen.kind === 'output' && seen.body.type === 'known' && seen.body['last'] !== null),
  judge: {
    kind: 'eventually',
    met: (isKnown) => isKnown,
    why: 'the other members never all know of a crash',
  },
})

/** Throws `RangeError` if a parameter makes no sense. */
function mustBeCrowd(given: { readonly [name: string]: unknown }): void {
  const { n, pings, suspicion, runs } = given
  const isWhole = (value: unknown, least: number, most: number): boolean =>
    Number.isInteger(value) && Number(value) >= least && Number(value) <= most
  if (!isWhole(n, 3, 5000)) throw new RangeError(`n is 3 to 5,000 members, not ${n}`)
  if (pings !== 'everybody' && pings !== 'one-member')
    throw new RangeError(`pings is everybody or one-member, not ${pings}`)
  if (!isWhole(suspicion, 0, MAX_PERIODS))
    throw new RangeError(`suspicion is 0 to ${MAX_PERIODS} periods, not ${suspicion}`)
  if (!isWhole(runs, 1, 500)) throw new RangeError(`runs is 1 to 500, not ${runs}`)
}

export const swimCrowd = defineProtocol({
  name: 'swim-crowd',
  source:
    'Das, Gupta & Motivala, SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol, DSN 2002',
  says: 'many crashes in a SWIM cluster, played in periods; each node stands for a whole cluster',
  cluster: ['crowd'],
  rules: {},
  roles: () => ({ crowd }),
  assign(names, given) {
    mustBeCrowd(given)
    return Object.fromEntries(names.map((name) => [name, { role: 'crowd', peers: [], config: given }]))
  },
  params: {
    n: { default: 100, says: 'how many members' },
    pings: { default: 'everybody', says: 'who pings: everybody or one-member' },
    suspicion: { default: 4, says: 'for how many periods a suspect has time to answer' },
    runs: { default: 100, says: 'how many crashes, one after the other' },
    diceSeed: { default: 1, says: 'the seed of all random choices' },
  },
  properties: [oneKnowsSoon, allKnowSoon, crashIsKnown],
})
