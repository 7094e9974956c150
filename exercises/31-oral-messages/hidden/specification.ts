/** The rules of the task, and a monitor that holds one lieutenant to them while it receives arbitrary orders. */
import { formatValue, labelBy, type Random, type Specification, type TaskRule } from 'splitbrain/checks'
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

export const rules = {
  ...roundRules,
  path: {
    says: 'Ignore a message unless its path starts with the commander and continues with distinct lieutenants other than you.',
    hint: 'Validate the whole path before you store or relay anything: its first name, every later name, and repetitions.',
    section: 'OM(m) and the 3m + 1 bound',
    card: "if the sender isn't last on `path`",
  },
  sender: {
    says: 'Ignore a message whose sender is not the last general on its path.',
    hint: 'Compare message.from with the last name on the path, for paths of every length, before you record the path as seen.',
    section: 'OM(m) and the 3m + 1 bound',
    card: "if the sender isn't last on `path`",
  },
  first: {
    says: 'Only the first valid message on a path counts.',
    hint: 'Store one value under each complete path, and never overwrite it, in any round.',
    section: 'OM(m) and the 3m + 1 bound',
    card: "if the sender isn't last on `path`",
  },
  missing: {
    says: "A message that hasn't arrived when its round ends counts as `retreat`, even if it arrives later.",
    hint: 'Track the current round. A path of length r is open until round r ends, and its value is fixed from then on.',
    section: 'Missing messages',
  },
  relay: {
    says: 'Relay each message that counts, unless it belongs to the last round, either immediately or when its round ends.',
    hint: 'Relay paths of length m or less. If you relay immediately, so do the others, and their messages can arrive early.',
    section: 'OM(m) and the 3m + 1 bound',
    card: 'if k > 0',
  },
  recipients: {
    says: 'To relay a message, append your name to its path and send its value once to each lieutenant that is not on the path.',
    hint: 'Send [...path, ctx.self] and the value that you received to those of ctx.peers that the path does not include.',
    section: 'OM(m) and the 3m + 1 bound',
    card: 'if k > 0',
  },
  majority: {
    says: "Decide the result of the path `['c']`. The result of a path of the last round is its value. The result of a shorter path is the majority of its own value and the results of all paths that extend it by one lieutenant other than you.",
    hint: 'Did you count a message in the trace that is late, repeated or from the wrong sender? If not, check the recursion: it goes down to paths of length m + 1, and counts a missing message as retreat.',
    section: 'OM(m) and the 3m + 1 bound',
    card: 'the result of an OM(k)',
  },
}

type Path = readonly string[]
type Message = { type: 'order'; path: Path; value: Order }
/** The values that count, by path. */
type Values = Map<string, Order>

const key = (path: Path): string => path.join(' ')

/** Pairs of n and m. Small clusters with many rounds reach deep paths with few messages. */
const SIZES = [
  [4, 1],
  [4, 1],
  [3, 0],
  [5, 1],
  [6, 1],
  [12, 1],
  [5, 2],
  [5, 2],
  [6, 2],
  [7, 2],
  [6, 3],
] as const
/** Enough generals for l1 to be a prefix of l10, and enough rounds to relay their messages. It is slow. */
const LARGE = [12, 2] as const

export const specification: Specification<Message, Message, Decide> = {
  node: 'lieutenant',
  rules,
  sends: { order: { path: ['string'], value: isOrder } },
  outputs: { decide: { value: isOrder } },
  crashes: false,
  duplicates: true,
  waitsMs: [],
  restMs: REST_MS,
  calls: 12_000,
label: labelBy({ order: ({ value, path }) => [formatValue(value), `via ${(path as string[]).join(' then ')}`] }, ({ type, value }) => `${type} ${value}`),
  setup(trial, random) {
    const [generals, m] = random.chance(0.04) ? LARGE : random.choose(SIZES)
    const rounds = new Rounds(trial, random, generals, m)
    const { self, peers } = rounds
    const outside = (path: Path): Path => peers.filter((name) => !path.includes(name))
    /** The valid paths of each round. */
    const paths: Path[][] = [[], [[COMMANDER]]]
    for (let round = 1; round <= m; round++)
      paths.push(paths[round]!.flatMap((path) => outside(path).map((name) => [...path, name])))
    const valid = new Set(paths.flat().map(key))

    const withEarly: Values = new Map()
    const withoutEarly: Values = new Map()
    /** The readings of the inputs that explain the lieutenant's behavior so far. */
    let readings = [withEarly, withoutEarly]
    const ignored: { path: string; value: Order; rule: TaskRule }[] = []
    const relayed = new Set<string>()

    /** Keeps the readings that pass `test`, and fails if there are none. */
    const narrow = (test: (values: Values) => boolean, rule: TaskRule, happened: string): void => {
      readings = readings.filter(test)
      trial.must(readings.length > 0, rule, happened)
    }
    const resultOf = (values: Values, path: Path, tie: Order): Order => {
      const own = values.get(key(path)) ?? 'retreat'
      if (path.length > m) return own
      const votes = [own, ...outside(path).map((name) => resultOf(values, [...path, name], tie))]
      const lead = 2 * votes.filter((vote) => vote === 'attack').length - votes.length
      return lead === 0 ? tie : lead > 0 ? 'attack' : 'retreat'
    }

    const send = (path: Path, value: Order, from = path.at(-1)!): void =>
      void trial.deliver(from, { type: 'order', path, value })
    /** Returns one or several paths of a round. Few single messages would change a deep majority. */
    const some = (random: Random, round: number): Path[] => {
      const all = paths[Math.max(1, Math.min(round, m + 1))]!
      return random.sample(all, random.choose([1, 1, 3, Math.ceil(all.length / 2)]))
    }
    const everyone = [COMMANDER, ...peers]
    const corruptions: readonly ((path: Path, random: Random) => Path)[] = [
      (path, random) => [random.choose(peers), ...path.slice(1)],
      (path) => path.slice(1),
      (path) => [...path, path.at(-1)!],
      (path, random) => path.toSpliced(-1, 0, random.choose([self, 'l99', ...path])),
      (path, random) => [...path, random.choose(everyone)],
      (path) => path.toReversed(),
    ]

    return {
      identity: rounds.identity,
      mayRepeat: () => rounds.isOpen,
      moves: {
        wait: rounds.waitMove(3),
        onTime: rounds.move(1, (random) => {
          for (const path of some(random, rounds.current)) send(path, random.choose(ORDERS))
        }),
        wholeRound: rounds.move(3, (random) => {
          const open = (paths[rounds.current] ?? []).filter((path) => !withEarly.has(key(path)))
          const [attacks, silences] = [random.choose([0.6, 0.5, 0.8]), random.choose([0, 0, 0.3])]
          for (const path of open)
            if (!random.chance(silences)) send(path, random.chance(attacks) ? 'attack' : 'retreat')
          if (random.chance(0.6)) rounds.endRound()
        }),
        early: rounds.move(0.5, (random) => {
          for (const path of some(random, rounds.current + random.choose([1, 2])))
            send(path, random.choose(ORDERS))
        }),
        contradict: rounds.move(1.5, (random) => {
          for (const path of some(random, rounds.current - random.choose([0, 0, 1, 1, 2])))
            send(path, opposite(withEarly.get(key(path)) ?? 'retreat'))
        }),
        impersonate: rounds.move(1, (random) => {
          const [from, value] = [random.choose(everyone), random.choose(ORDERS)]
          for (const path of some(random, rounds.current + random.choose([0, 0, 1]))) send(path, value, from)
        }),
        lookalike: rounds.move(1, (random) => {
          const [from, victim] = random.sample(['l1', 'l10'], 2)
          if (!peers.includes(from!)) return
          for (const path of paths[rounds.current]?.filter((one) => one.at(-1) === victim) ?? [])
            send(path, 'attack', from)
        }),
        invent: rounds.move(1, (random) => {
          const [corrupt, value] = [random.choose(corruptions), random.choose(ORDERS)]
          for (const original of some(random, rounds.current - random.choose([0, 1])).slice(0, 3)) {
            const path = corrupt(original, random)
            send(path, value, path.at(-1) ?? COMMANDER)
          }
        }),
      },
      fired: (timer, arg) => rounds.fired(timer, arg),
      received({ from, body: { path, value } }) {
        const text = key(path)
        const ignore = (rule: TaskRule): void => void ignored.push({ path: text, value, rule })
        if (!valid.has(text)) return ignore(rules.path)
        if (path.at(-1) !== from) return ignore(rules.sender)
        if (path.length < rounds.current) return ignore(withEarly.has(text) ? rules.first : rules.missing)
        if (path.length === rounds.current && !withoutEarly.has(text)) withoutEarly.set(text, value)
        if (withEarly.has(text)) return ignore(rules.first)
        withEarly.set(text, value)
      },
      sent({ to, body: { path: longer, value } }) {
        const path = longer.slice(0, -1)
        const text = key(path)
        const what = `${self} sent ${value} to ${to} with the path [${longer}]`
        trial.must(longer.at(-1) === self, rules.recipients, `${what}, which doesn't end with ${self}`)
        trial.must(path.length <= m, rules.relay, `${what}, although there are only ${m + 1} rounds`)
        trial.must(valid.has(text), rules.path, `${what}, although [${path}] is not a valid path`)
        trial.must(outside(path).includes(to), rules.recipients, `${what}, although ${to} is on that path`)
        if (!rounds.isEnding)
          narrow(
            (values) => values === withEarly,
            rules.relay,
            `${what} mid-round, but it ignores early messages`,
          )
        const fallback = path.length < rounds.current ? 'retreat' : undefined
        const culprit = ignored.findLast((one) => one.path === text && one.value === value)
        const counted = readings[0]!.get(text)
        narrow(
          (values) => (values.get(text) ?? fallback) === value,
          culprit?.rule ?? (counted === undefined ? rules.missing : rules.recipients),
          `${what}, but ${counted === undefined ? 'no valid message had arrived in time' : `${counted} is what counts`} on [${path}]`,
        )
        const once = culprit === undefined ? rules.recipients : rules.first
        trial.must(!relayed.has(`${text}>${to}`), once, `${what} for the second time`)
        relayed.add(`${text}>${to}`)
      },
      emitted({ value }) {
        rounds.decided()
        // Majorities are monotonic, so a value is possible exactly if it wins when it wins all ties.
        const isPossible = (values: Values): boolean => resultOf(values, [COMMANDER], value) === value
        narrow(
          isPossible,
          rules.majority,
          `${self} decided ${value}, but the messages that count give ${opposite(value)}`,
        )
      },
      handled() {
        const ended = rounds.current - 1
        for (const path of rounds.isEnding && ended <= m ? paths[ended]! : []) {
          const skipped = outside(path).find((to) => !relayed.has(`${key(path)}>${to}`))
          narrow(
            (values) => skipped === undefined || !values.has(key(path)),
            rules.relay,
            `round ${ended} ended, but ${self} had not relayed the message on [${path}] to ${skipped}`,
          )
        }
        rounds.handled()
      },
    }
  },
}
