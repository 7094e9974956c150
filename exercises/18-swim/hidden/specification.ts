/** Drives one member with generated news, replies and silences, while a monitor watches it. */
import { type Body, type Json, labels, move, type Random, type ScriptedRun, type Specification } from 'splitbrain/checks'
import { type Entry, type News, type Status, start } from './cluster.ts'
import { type Lists, type Message, Monitor, type Request, STATUSES } from './monitor.ts'
import { rules } from './rules.ts'

const CLUSTERS = [
  ['a', 'b', 'c'],
  ['a', 'b'],
  ['a', 'b', 'c', 'd'],
  ['a', 'b', 'c', 'd', 'e'],
  ['n1', 'n10', 'n2'],
  ['n1', 'n10', 'n11', 'n2', 'n3', 'n4'],
]

const isStatus = (value: Json | undefined): boolean => STATUSES.includes(value as Status)
const isNews = (news: Json | undefined): boolean =>
  typeof news === 'object' &&
  news !== null &&
  Object.values(news).every(
    (one) => isStatus((one as Entry)?.status) && Number.isFinite((one as Entry).incarnation),
  )

/**
 * Returns the reply to a request, without its news. If the answer has added fields, such as a probe number,
 * only its own code knows how to reply, so a fresh cluster of its members produces the reply.
 */
function replyTo(self: string, { to, body, target }: Request, fresh: () => ScriptedRun): Body {
  const plain: Body = body.type === 'ping' ? { type: 'ack' } : { type: 'heard', member: target }
  if (Object.keys(body).length === Object.keys(plain).length + 1) return plain
  const run = fresh().receive(to, self, body)
  if (body.type === 'ask') run.deliverAll({ to: self })
  return (
    run.sent.find((one) => one.from === to && one.to === self && one.body.type === plain.type)?.body ?? plain
  )
}

/** The stage `long outage` is a single run, which would be too expensive to leave to chance. */
export const specification = (stage: 'faults' | 'long outage'): Specification<Message, Message, Lists> => ({
  node: 'member',
  rules,
  sends: {
    ping: { news: isNews },
    ack: { news: isNews },
    ask: { member: 'string', news: isNews },
    heard: { member: 'string', news: isNews },
  },
  outputs: { lists: { member: 'string', status: isStatus } },
  crashes: stage === 'faults',
  duplicates: stage === 'faults',
  waitsMs: stage === 'faults' ? [40, 310, 700, 1000, 2900] : [],
  restMs: 1300,
  calls: stage === 'faults' ? 13_000 : 1,
label: labels.swim,
  setup(trial, random) {
    const names = stage === 'faults' ? random.choose(CLUSTERS) : CLUSTERS[0]!
    const self = random.choose(names)
    const peers = names.filter((name) => name !== self)
    const first = random.choose([0, 0, 0, 8, 98])
    /** The highest incarnation that each member has had. For the member under test, that was before a crash. */
    const highest = new Map(names.map((name) => [name, first]))
    const acked = new Map<string, Map<string, boolean>>()
    let monitor: Monitor
    let answering: Request | null = null
    let cluster: ScriptedRun | undefined

    const freshCluster = (): ScriptedRun => {
      cluster ??= start({ names })
      return cluster.branch()
    }
    /** Returns news from `from` that the member already has, apart from `changes`. */
    const newsOf = (from: string, changes: News = {}): News => {
      const news: { [name: string]: Entry } = { [self]: { status: 'alive', incarnation: 0 } }
      for (const [name, entry] of monitor.list) news[name] = entry
      Object.assign(news, changes)
      // A member that has heard an accusation refutes it, and one that has not still calls itself alive.
      return { ...news, [from]: { status: 'alive', incarnation: news[from]!.incarnation } }
    }
    const drawNews = (from: string, random: Random): News => {
      const changes = random.sample(names, random.choose([0, 1, 1, 2, names.length])).map((name) => {
        if (name !== self && random.chance(0.3))
          highest.set(name, highest.get(name)! + random.choose([1, 1, 2]))
        const top = name === self ? Math.max(monitor.incarnation, first) : highest.get(name)!
        const incarnation = Math.max(0, top - random.choose([0, 0, 0, 1, top]))
        return [name, { status: random.choose<Status>(['suspect', 'alive', 'dead', 'alive']), incarnation }]
      })
      return newsOf(from, Object.fromEntries(changes))
    }
    const reply = (request: Request, news: News): void => {
      const refutations = [request.to, request.target].flatMap((name) => {
        const { status, incarnation } = request.body.news[name]!
        if (status === 'alive' || news[name]!.incarnation > incarnation) return []
        highest.set(name, Math.max(highest.get(name)!, incarnation + 1))
        return [[name, { status: 'alive', incarnation: incarnation + 1 }]]
      })
      const body = replyTo(self, request, freshCluster)
      answering = request
      try {
        trial.deliver(request.to, {
          ...body,
          news: { ...news, ...Object.fromEntries(refutations) },
        } as Message)
      } finally {
        // If the move is interrupted, the reply arrives later as a stale message.
        answering = null
      }
    }
    const send = (type: Message['type'], from: string, news: News, random: Random): void => {
      const others = peers.filter((name) => name !== from)
      if (type === 'ping' || type === 'ack') trial.deliver(from, { type, news })
      else if (others.length > 0) trial.deliver(from, { type, member: random.choose(others), news })
    }
    const unsolicited = (type: Message['type'], weight: number) =>
      move(weight, (random) => {
        const from = random.choose(peers)
        send(type, from, drawNews(from, random), random)
      })

    const isSuspect = (name: string): boolean => monitor.list.get(name)!.status === 'suspect'
    /** Some members stay down while the others reply promptly. */
    const outage = (down: readonly string[], ms: number): void => {
      for (let left = ms; left > 0; left -= 250) {
        const done = monitor.requests.length
        trial.wait(250)
        for (const request of monitor.requests.slice(done))
          if (!down.includes(request.to) && !down.includes(request.target)) reply(request, newsOf(request.to))
      }
    }
    const longOutage = move(
      1,
      () => (trial.now === 0 ? peers : []),
      (down, random) => {
        // The member is active until it crashes.
        for (const type of ['ping', 'ask', 'heard'] as const) send(type, down, newsOf(down), random)
        outage([down], 400_000)
      },
    )
    const moves = {
      ping: unsolicited('ping', 2),
      ask: unsolicited('ask', 2),
      askTogether: move(0.7, (random) => {
        const [member, ...askers] = random.sample(peers, random.choose([3, 4]))
        for (const from of askers) trial.deliver(from, { type: 'ask', member: member!, news: newsOf(from) })
      }),
      staleAck: unsolicited('ack', 0.5),
      staleHeard: unsolicited('heard', 0.7),
      reply: move(4, (random) => {
        const recent = monitor.requests.slice(-random.choose([1, 2, 5]))
        if (recent.length === 0) return
        const request = random.choose(recent)
        reply(request, drawNews(request.to, random))
      }),
      // Some members have crashed, some are reachable only through helpers, and all others reply promptly.
      period: move(2, (random) => {
        const down = random.sample(peers, random.choose([0, 0, 1, 2]))
        const cut = random.sample(peers, random.choose([0, 1, peers.length - 1]))
        const [stepMs, isBusy] = [random.choose([100, 240]), random.chance(0.3)]
        for (let ms = random.choose([1000, 2000, 4000]); ms > 0; ms -= stepMs) {
          const done = monitor.requests.length
          if (isBusy && random.chance(0.4)) {
            const from = random.choose(peers)
            send('ask', from, newsOf(from), random)
          }
          trial.wait(stepMs)
          for (const request of monitor.requests.slice(done))
            if (![...down, ...cut].includes(request.to) && !down.includes(request.target))
              reply(request, newsOf(request.to))
        }
      }),
      // Some peers stay down for so long that each peer has to be probed.
      outage: move(
        0.07,
        () => (peers.length === 2 || peers.length === 3 ? [1, 2] : []),
        (count, random) => outage(random.sample(peers, count), 20_000 * peers.length + 7500),
      ),
      // News about one member keeps changing, and ends in a suspicion that nobody refutes.
      rumors: move(
        0.6,
        () => (peers.length > 1 ? peers : []),
        (member, random) => {
          for (let left = random.integer(1, 3); left > 0; left--) {
            const from = random.choose(peers.filter((name) => name !== member))
            const status = left === 1 ? 'suspect' : random.choose<Status>(['suspect', 'dead', 'alive'])
            const incarnation = monitor.list.get(member)!.incarnation + random.choose([1, 1, 1, 0])
            highest.set(member, Math.max(highest.get(member)!, incarnation))
            const news = newsOf(from, { [member]: { status, incarnation } })
            const type = random.choose(['ping', 'ack', 'ask', 'heard'] as const)
            trial.deliver(from, type === 'ping' || type === 'ack' ? { type, news } : { type, member, news })
            trial.wait(random.choose([40, 40, 1000, 2900]))
          }
          for (let i = 0; i < 21 && isSuspect(member); i++) trial.wait(1000)
        },
      ),
      // One peer keeps repeating what the member already knows, for longer than any suspicion may last.
      chatter: move(
        0.3,
        () => peers.filter(isSuspect),
        (suspect, random) => {
          const from = random.choose(peers)
          const news = newsOf(from, { [suspect]: monitor.list.get(suspect)! })
          for (let i = 0; i < 11 && isSuspect(suspect); i++) {
            trial.deliver(from, { type: 'ping', news })
            trial.wait(1900)
          }
        },
      ),
    }

    return {
      identity: { self, peers, config: {} },
      moves: stage === 'faults' ? moves : { longOutage },
      mayInterrupt: () => stage === 'faults',
      started() {
        monitor = new Monitor(trial, self, peers, acked)
      },
      received({ from, body }) {
        // A reply to a request from before a crash is just a stale message.
        monitor.received(
          from,
          body,
          answering !== null && monitor.requests.includes(answering) ? answering : null,
        )
        answering = null
      },
      sent: ({ to, body }) => monitor.sent(to, body),
      emitted: (output) => monitor.emitted(output),
      handled: () => monitor.handled(),
    }
  },
})
