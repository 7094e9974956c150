/** The rules of the task, and monitors that hold the commander and one lieutenant to them. */
import { formatValue, labelBy, type Random, type Specification, type TaskRule, type Trial } from 'splitbrain/checks'
import {
  COMMANDER,
  type Decide,
  isOrder,
  ORDERS,
  type Order,
  opposite,
  REST_MS,
  Rounds,
  roundRules,
} from '../../shared/generals.ts'

export const commanderRules = {
  command: {
    says: "At its start, the commander outputs `{ type: 'command', value }` and sends that order once to every lieutenant, with its signature as the whole chain.",
    hint: 'Take the value from ctx.config.order, sign signed(value, []), and use ctx.broadcast.',
    section: 'Signature chains',
  },
}

export const rules = {
  ...roundRules,
  signers: {
    says: 'Reject an order unless its chain starts with the commander and all its signers are distinct.',
    hint: 'Check the first signer, also of an empty chain, and compare every signer with all the others, including the commander.',
    section: 'Verifying the whole chain',
    card: 'stop unless the commander signed first',
  },
  signatures: {
    says: 'Reject an order unless every signature in its chain is valid.',
    hint: 'Verify each signature of each message against signed(value, chain.slice(0, i)), even if you have seen it before.',
    section: 'Verifying the whole chain',
    card: 'stop unless every signature is valid',
  },
  late: {
    says: 'In round `r`, reject an order with fewer than `r` signatures.',
    hint: 'Track the current round, and compare it with the length of every chain, for the first value as well as the second.',
    section: 'Last-minute orders and the Dolev-Strong rule',
    card: 'stop if the chain has fewer than `round` signatures',
  },
  accept: {
    says: 'Accept every other order.',
    hint: 'Accept a valid order even if it is early or too long to relay, and make sure that an invalid one leaves no trace.',
    section: 'The Dolev-Strong protocol',
    card: 'if `orders` already holds this order',
  },
  relay: {
    says: "When you first accept a value, relay it unless its chain has more than `m` signatures, either immediately or when the chain's round ends.",
    hint: 'Relay both values, in any round. Only the length of the chain decides whether there is a round left for it.',
    section: 'Detecting equivocation',
    card: 'if the chain has at most `m` signatures',
  },
  recipients: {
    says: 'To relay an order, append your signature and send it to each lieutenant that is not in the chain.',
    hint: 'Keep the whole chain, add ctx.sign(signed(value, chain)) once, and compare complete names when you pick recipients.',
    section: 'Signature chains',
    card: 'if the chain has at most `m` signatures',
  },
  once: {
    says: 'Never send a lieutenant the same value twice.',
    hint: 'Remember the values that you have accepted across rounds, and ignore further chains for them.',
    section: 'Message complexity',
    card: 'if `orders` already holds this order',
  },
  decide: {
    says: 'If you have accepted one value, decide that value, and if you have accepted none, decide `retreat`.',
    hint: 'Decide from the set of accepted values. Validate the orders of the last round like any others, although you do not relay them.',
    section: 'Deciding from the set of orders',
    card: 'else decide: obey if `orders` holds exactly one order',
  },
}

type Chain = readonly { by: string; signature: string }[]
type Message = { type: 'order'; value: Order; chain: Chain }
/** An order that the lieutenant is allowed to accept. */
type Acceptable = { value: Order; chain: Chain; isEarly: boolean; isForwarded: boolean }

const common = {
  sends: { order: { value: isOrder, chain: [{ by: 'string', signature: 'string' }] } },
  crashes: false,
  waitsMs: [],
  restMs: REST_MS,
label: labelBy({ order: ({ value, chain }) => [formatValue(value), `in the name of ${(chain as { by: string }[]).map(({ by }) => by).join(' and ') || 'nobody'}`] }, ({ type, value }) => `${type} ${value}`),
} as const

const signersOf = (chain: Chain): string[] => chain.map(({ by }) => by)
const bare = (chain: Chain): Chain => chain.map(({ by, signature }) => ({ by, signature }))
const key = (chain: Chain): string => JSON.stringify(bare(chain))

/** Returns `start`, followed by a valid signature of each of `signers`. */
function extend(trial: Trial<Message>, value: Order, start: Chain, signers: readonly string[]): Chain {
  const chain = [...start]
  for (const by of signers)
    chain.push({ by, signature: trial.sign(by, { order: value, chain: bare(chain) }) })
  return chain
}

export const commanderSpecification: Specification<Message, Message, { type: 'command'; value: Order }> = {
  ...common,
  node: 'commander',
  rules: commanderRules,
  outputs: { command: { value: isOrder } },
  duplicates: false,
  calls: 30,
  setup(trial, random) {
    const order = random.choose(ORDERS)
    const peers = Array.from({ length: random.choose([2, 1, 3, 6, 11]) }, (_, i) => `l${i + 1}`)
    const untold = new Set(peers)
    let hasAnnounced = false
    const must = (holds: boolean, happened: string): void =>
      trial.must(holds, commanderRules.command, happened)
    return {
      identity: { self: COMMANDER, peers, config: { order, m: random.integer(0, peers.length - 1) } },
      moves: {},
      sent({ to, body: { value, chain } }) {
        must(value === order, `c sent ${value} to ${to}, but its order is ${order}`)
        must(key(chain) === key(extend(trial, order, [], [COMMANDER])), `c sent ${to} an invalid chain`)
        must(untold.delete(to), `c sent ${to} an extra order`)
      },
      emitted({ value }) {
        must(value === order, `c output ${value}, but its order is ${order}`)
        hasAnnounced = true
      },
      handled() {
        must(hasAnnounced, 'c did not output its command')
        must(untold.size === 0, `c sent no order to ${[...untold].join(', ')}`)
      },
    }
  },
}

/** Pairs of n and m. */
const SIZES = [
  [3, 1],
  [3, 0],
  [4, 1],
  [4, 2],
  [5, 2],
  [5, 3],
  [7, 2],
  [7, 5],
  [12, 3],
  [13, 10],
] as const

export const lieutenantSpecification: Specification<Message, Message, Decide> = {
  ...common,
  node: 'lieutenant',
  rules,
  outputs: { decide: { value: isOrder } },
  duplicates: true,
  calls: 11_000,
  setup(trial, random) {
    const [generals, m] = random.choose(SIZES)
    const rounds = new Rounds(trial, random, generals, m)
    const { self, peers } = rounds
    // A value can be accepted only once, so valid orders start late in some runs, and never in others.
    const drawRound = (): number => random.choose([1, random.integer(1, m + 1), m + 1, m + 3])
    const firstRound = { attack: drawRound(), retreat: drawRound() }
    const acceptable: Acceptable[] = []
    const rejected: { value: Order; chain: Chain; rule: TaskRule }[] = []
    const told = { attack: new Set<string>(), retreat: new Set<string>() }
    let relaysMidRound = false

    const offers = (value: Order): Acceptable[] => acceptable.filter((one) => one.value === value)
    const isBinding = (one: Acceptable): boolean => !one.isForwarded && (!one.isEarly || relaysMidRound)
    const isAccepted = (value: Order): boolean => told[value].size > 0 || offers(value).some(isBinding)

    /** Fails if the lieutenant has accepted `value` and its relays are overdue, whichever chain it chose. */
    const checkRelays = (value: Order): void => {
      const all = offers(value)
      const binding = all.findIndex(isBinding)
      const candidates = binding < 0 ? all : all.slice(0, binding + 1)
      const dueRound = Math.max(...candidates.map(({ chain }) => chain.length))
      if (dueRound > m || dueRound >= rounds.current) return
      const signers = all.flatMap(({ chain }) => signersOf(chain))
      const skipped = peers.find((to) => !told[value].has(to) && !signers.includes(to))
      trial.must(
        skipped === undefined,
        told[value].size > 0 ? rules.recipients : rules.relay,
        `round ${dueRound} ended, but ${self} had not relayed ${value} to ${skipped}`,
      )
    }

    const drawSigners = (random: Random, length: number): string[] => [
      COMMANDER,
      ...random.sample(peers, Math.max(0, Math.min(length - 1, m))),
    ]
    const send = (value: Order, chain: Chain, from = chain.at(-1)?.by ?? COMMANDER): void =>
      void trial.deliver(peers.includes(from) ? from : COMMANDER, { type: 'order', value, chain })
    const sendValid = (random: Random, length: number, from?: string): void => {
      const value = random.choose(ORDERS)
      if (length < rounds.current || rounds.current >= firstRound[value])
        send(value, extend(trial, value, [], drawSigners(random, length)), from)
    }

    return {
      identity: rounds.identity,
      mayRepeat: () => rounds.isOpen,
      moves: {
        wait: rounds.waitMove(4),
        onTime: rounds.move(3, (random) => sendValid(random, rounds.current)),
        early: rounds.move(2, (random) => sendValid(random, rounds.current + random.choose([1, 1, 2]))),
        late: rounds.move(1, (random) => {
          if (rounds.current > 1) sendValid(random, rounds.current - random.choose([1, 1, 2, m + 1]))
        }),
        forward: rounds.move(0.3, (random) => sendValid(random, rounds.current, random.choose(peers))),
        wrongSigners: rounds.move(1.5, (random) => {
          const value = random.choose(ORDERS)
          const signers = drawSigners(random, rounds.current + random.choose([0, 1]))
          const variants = [
            signers.with(0, random.choose(peers)),
            [...signers, random.choose(signers)],
            [...signers.slice(0, -1), random.choose(signers)],
            signers.with(random.integer(0, signers.length - 1), signers.at(-1)!),
            signers.toReversed(),
            [],
          ].filter((one) => one[0] !== COMMANDER || new Set(one).size < one.length)
          send(value, extend(trial, value, [], random.choose(variants)))
        }),
        forge: rounds.move(2, (random) => {
          const value = random.choose(ORDERS)
          const signers = drawSigners(random, rounds.current + random.choose([0, 1]))
          const at = random.integer(0, signers.length - 1)
          const [by, before] = [signers[at]!, extend(trial, value, [], signers.slice(0, at))]
          const link = random.choose([
            { by, signature: 'forged' },
            extend(trial, opposite(value), [], signers)[at]!,
            extend(trial, value, before.slice(0, -1), [by]).at(-1)!,
            { by, signature: extend(trial, value, before, [signers.at(-1)!]).at(-1)!.signature },
            { by: random.choose([self, 'l99']), signature: 'forged' },
          ])
          // Traitors can put valid signatures on top of an invalid one.
          const chain = extend(trial, value, [...before, link], signers.slice(at + 1))
          if (key(chain) !== key(extend(trial, value, [], signers))) send(value, chain)
        }),
        swapValue: rounds.move(0.5, (random) => {
          if (acceptable.length === 0) return
          const { value, chain } = random.choose(acceptable)
          const others = peers.filter((name) => !signersOf(chain).includes(name))
          const signers = others.slice(0, Math.max(0, rounds.current - chain.length))
          send(opposite(value), extend(trial, opposite(value), chain, signers))
        }),
      },
      fired: (timer, arg) => rounds.fired(timer, arg),
      received({ from, body: { value, chain } }) {
        const signers = signersOf(chain)
        const reject = (rule: TaskRule): void => void rejected.push({ value, chain, rule })
        if (signers[0] !== COMMANDER || new Set(signers).size < signers.length) return reject(rules.signers)
        if (key(chain) !== key(extend(trial, value, [], signers))) return reject(rules.signatures)
        if (chain.length < rounds.current) return reject(rules.late)
        acceptable.push({
          value,
          chain,
          isEarly: chain.length > rounds.current,
          isForwarded: from !== signers.at(-1),
        })
      },
      sent({ to, body: { value, chain: longer } }) {
        const chain = longer.slice(0, -1)
        const what = `${self} sent ${to} ${value} with the chain :${signersOf(longer).join(':')}`
        const isSource = (one: { value: Order; chain: Chain }): boolean =>
          one.value === value && key(one.chain) === key(chain)
        const isSigned = key(longer) === key(extend(trial, value, chain, [self]))
        trial.must(isSigned, rules.recipients, `${what}, which doesn't end with a valid signature of ${self}`)
        const culprit = acceptable.some(isSource)
          ? null
          : (rejected.findLast(isSource)?.rule ?? rules.recipients)
        for (const rule of [rules.signers, rules.signatures, rules.late])
          trial.must(culprit !== rule, rule, `${what}, although it had to reject that order`)
        trial.must(culprit === null, rules.recipients, `${what}, which extends no chain that it received`)
        trial.must(chain.length <= m, rules.relay, `${what}, although there are only ${m + 1} rounds`)
        trial.must(!signersOf(chain).includes(to), rules.recipients, `${what}, although ${to} is in it`)
        trial.must(!told[value].has(to), rules.once, `${what}, although it had already sent it ${value}`)
        trial.must(longer.length >= rounds.current, rules.relay, `${what} as late as round ${rounds.current}`)
        told[value].add(to)
        relaysMidRound ||= !rounds.isEnding
      },
      emitted({ value }) {
        rounds.decided()
        const isOffered = offers(value).length > 0
        if (value === 'attack') {
          trial.must(isOffered, rules.decide, `${self} decided attack without a valid order for it`)
          checkRelays(value)
        } else {
          const happened = `${self} decided retreat, although attack was the only valid order`
          const isRight = isOffered || !isAccepted('attack')
          if (told.attack.size === 0) trial.must(isRight, rules.accept, happened)
          trial.must(isRight, rules.decide, happened)
        }
      },
      handled() {
        if (rounds.isEnding) for (const value of ORDERS) if (isAccepted(value)) checkRelays(value)
        rounds.handled()
      },
    }
  },
}
