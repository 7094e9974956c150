/** The follower's rules, a generated history of leaders, and a monitor that computes the expected log. */
import { move, type Random, type Specification } from 'splitbrain/checks'
import {
  isPrefix,
  type Leader,
  type Log,
  lastEpochOf,
  logText,
  type Position,
  type Response,
  respond,
} from './leader.ts'

export const rules = {
  adopt: {
    says: 'When a `leader` message has a higher epoch than your current one, or you have none yet, adopt it. Ignore any other `leader` message.',
    hint: 'Compare epochs, not names, and fetch as soon as you adopt one. The first epoch can be 0, a broker can lead two in a row, and announcements can arrive out of order.',
    section: 'Leader epochs and log truncation',
  },
  position: {
    says: "Send each `fetch` to the current leader, with the current `epoch`, your log's length as `offset`, and the epoch of your last record as `lastEpoch`, or -1 if the log is empty.",
    hint: "lastEpoch comes from your log's last record, even after an empty response, and it can be 0. A record keeps the epoch in which it was written, which isn't always the current one.",
    section: 'Leader epochs and log truncation',
    card: 'send FETCH(`epoch`, its log end offset',
  },
  prompt: {
    says: 'Fetch from the same handler whenever you adopt an epoch or your log changes, and from `start` if you already have a leader.',
    hint: 'End start and every handler that changes the epoch or the log with a fetch.',
    section: 'The replication protocol',
    card: 'fetch again',
  },
  retry: {
    says: 'While you have a leader, never let more than 100 ms pass without a `fetch`.',
    hint: 'Arm a timer whenever you send a fetch, and only then. Never back off or give up.',
    section: 'The replication protocol',
  },
  stale: {
    says: 'Ignore a response unless its `epoch`, `offset` and `lastEpoch` all match the fetch that you would send now.',
    hint: 'Compare all three fields, for both kinds of response, before you change anything.',
    section: 'The replication protocol',
  },
  append: {
    says: 'On `records`, append the records unchanged.',
    hint: 'Append all of them. Each keeps the epoch in which it was written, and values may repeat.',
    section: 'The replication protocol',
    card: 'on records',
  },
  truncate: {
    says: 'On `diverged`, keep only the records that are below `endOffset` and whose epoch is at most `sharedEpoch`.',
    hint: 'Apply both limits, endOffset and sharedEpoch. The shared epoch can end earlier in either log, or be missing from yours.',
    section: 'Leader epochs and log truncation',
    card: 'on DIVERGED(`e`, `end`)',
  },
  keep: {
    says: 'Nothing else removes records, not even a new leader or a restart.',
    hint: 'Records above your high watermark may be committed. Only the leader can tell you which ones to remove.',
    section: 'Leader epochs and log truncation',
    card: 'keep the log',
  },
  watermark: {
    says: "Your high watermark starts at 0. After appending `records`, even none, raise it to the smaller of the leader's `highWatermark` and your log's length. Only a crash may lower it.",
    hint: "Update it after every matching records response, even an empty one. The leader's value can be beyond your log, or lower than one that you have already seen.",
    section: 'In-sync replicas and the high watermark',
    card: 'on records',
  },
  read: {
    says: 'Reply to every `read` once, from its handler, with your whole log and your high watermark.',
    hint: 'Use ctx.reply, and include the uncommitted records.',
  },
  durable: {
    says: 'A `fetch` is an acknowledgment, so the epoch, leader and log that it reports must survive a crash.',
    hint: 'Sync the log before you fetch, after a truncation too, and load it in start. Truncate in one step, because a crash may follow the removal of records that you meant to write back.',
    section: 'Power failures',
  },
  durableEpoch: {
    says: 'A `fetch` is an acknowledgment, so the epoch, leader and log that it reports must survive a crash.',
    hint: 'Sync the epoch and its leader before you fetch, and in one sync, because a crash between two syncs pairs one with the old value of the other.',
    section: 'Power failures',
  },
}

export type Rule = (typeof rules)[keyof typeof rules]
export type In = Response | { type: 'leader'; epoch: number; leader: string } | { type: 'read' }
type Out = ({ type: 'fetch' } & Position) | { type: 'read_ok'; records: Log; highWatermark: number }
export type Replica = { readonly epoch: number; readonly leader: string | null; readonly log: Log }

const BROKERS = ['b1', 'b2', 'b3']
const VALUES = ['A', 'B', 'C', 'D', '']

export const fetchText = (to: string | null, { epoch, offset, lastEpoch }: Position): string =>
  `epoch ${epoch}, offset ${offset} and lastEpoch ${lastEpoch} to ${to}`

export const positionOf = ({ epoch, log }: Replica): Position => ({
  epoch,
  offset: log.length,
  lastEpoch: lastEpochOf(log),
})

const nextFetch = (replica: Replica): string => fetchText(replica.leader, positionOf(replica))

/** Returns the state after an input, and the rule that says so. */
export function after(replica: Replica, input: Exclude<In, { type: 'read' }>): [Replica, Rule] {
  const { epoch, leader, log } = replica
  if (input.type === 'leader')
    return [input.epoch > epoch ? { epoch: input.epoch, leader: input.leader, log } : replica, rules.adopt]
  if (fetchText(leader, input) !== nextFetch(replica)) return [replica, rules.stale]
  if (input.type === 'records') return [{ epoch, leader, log: [...log, ...input.records] }, rules.append]
  const kept = log.slice(0, input.endOffset).filter((record) => record.epoch <= input.sharedEpoch)
  return [{ epoch, leader, log: kept }, rules.truncate]
}

/** Returns the states in which a crash can leave a change that no fetch has reported. */
export function between(from: Replica, to: Replica): Replica[] {
  const [short, long] = from.log.length < to.log.length ? [from.log, to.log] : [to.log, from.log]
  const logs = Array.from({ length: long.length - short.length }, (_, i) => long.slice(0, short.length + i))
  return [from, to, ...logs.map((log) => ({ ...to, log }))]
}

export const specification: Specification<In, Out, never> = {
  node: 'follower',
  rules,
  sends: {
    fetch: { epoch: 'number', offset: 'number', lastEpoch: 'number' },
    read_ok: { records: [{ epoch: 'number', value: 'string' }], highWatermark: 'number' },
  },
  outputs: {},
  crashes: true,
  duplicates: true,
  waitsMs: [10, 60, 350],
  restMs: 101,
  calls: 3000,
  setup(trial, random) {
    const firstEpoch = random.choose([0, 0, 8])
    const leaders: Leader[] = [{ name: 'b1', epoch: firstEpoch, log: [], highWatermark: 0 }]
    let committed: Log = []
    const fetches: Position[] = []

    let replica: Replica = { epoch: -1, leader: null, log: [] }
    /** The states that may be on the disk. There are several only between a change and its fetch. */
    let durable: readonly Replica[] = [replica]
    /** The rule that last determined the state. */
    let cause: Rule = rules.position
    /** The bounds on the high watermark, which differ after a crash. */
    let [lowest, highest] = [0, 0]
    let isStarting = false
    let owesFetch = false
    let owesReply = false

    const read = (): void => void trial.deliver('ann', { type: 'read' })
    const announce = ({ epoch, name }: Leader): void =>
      void trial.deliver('ctl', { type: 'leader', epoch, leader: name })

    function produce(random: Random): void {
      const leader = leaders.at(-1)!
      const length = random.choose([1, 1, 2, 3])
      const records = Array.from({ length }, () => ({ epoch: leader.epoch, value: random.choose(VALUES) }))
      leader.log = [...leader.log, ...records]
    }
    /** The new leader has part of an earlier leader's log, including every committed record. */
    function elect(random: Random): void {
      const { log } = random.choose(leaders.filter((one) => isPrefix(committed, one.log)))
      leaders.push({
        name: random.choose(BROKERS),
        epoch: leaders.at(-1)!.epoch + random.choose([1, 1, 2]),
        log: log.slice(0, random.integer(committed.length, log.length)),
        highWatermark: random.integer(0, committed.length),
      })
    }
    /** `meanwhile` happens while the response is in flight. */
    function answer(fetch: Position, batch: number, meanwhile?: () => void): void {
      const leader = leaders.find(({ epoch }) => epoch === fetch.epoch)!
      const response = respond(leader, fetch, batch)
      meanwhile?.()
      trial.deliver(leader.name, response)
    }
    function changeLeader(random: Random): void {
      elect(random)
      announce(leaders.at(-1)!)
    }
    function catchUp(random: Random): void {
      announce(leaders.at(-1)!)
      for (let rounds = random.integer(1, 3); rounds > 0 && fetches.length > 0; rounds--)
        answer(fetches.at(-1)!, random.choose([1000, 1, 2]))
      read()
    }

    return {
      identity: { self: 'follower', peers: ['ctl', ...BROKERS], config: {} },
      moves: {
        produce: move(2, produce),
        elect: move(1, elect),
        commit: move(1, (random) => {
          const leader = leaders.at(-1)!
          leader.highWatermark = random.integer(committed.length, leader.log.length)
          committed = leader.log.slice(0, leader.highWatermark)
        }),
        announce: move(1.5, (random) => announce(random.choose(leaders))),
        answer: move(
          3,
          () => fetches.slice(-6),
          (fetch, random) => {
            answer(fetch, random.choose([1, 0, 2, 1000]))
            read()
          },
        ),
        catchUp: move(2, catchUp),
        wholeEpoch: move(3, (random) => {
          elect(random)
          produce(random)
          catchUp(random)
        }),
        overtaken: move(2, (random) => {
          if (random.chance(0.6)) changeLeader(random)
          const fetch = fetches.at(-1)
          if (fetch === undefined) return
          answer(fetch, random.choose([1, 0, 2, 1000]), () => {
            if (random.chance(0.3)) answer(fetch, random.choose([1, 2]))
            if (random.chance(0.7)) changeLeader(random)
            if (random.chance(0.2)) trial.crash()
          })
          read()
        }),
        read: move(1, read),
      },
      mayInterrupt: () => true,
      started(boot) {
        isStarting = true
        if (boot === 'restart') cause = rules.durable
      },
      received({ body }) {
        owesReply = body.type === 'read'
        if (body.type === 'read') return
        const before = replica
        ;[replica, cause] = after(before, body)
        owesFetch = nextFetch(replica) !== nextFetch(before)
        durable = between(before, replica)
        if (body.type !== 'records' || cause === rules.stale) return
        const reached = Math.min(body.highWatermark, replica.log.length)
        lowest = Math.max(lowest, reached)
        highest = Math.max(highest, reached)
      },
      sent({ to, body }) {
        if (body.type === 'read_ok') {
          const { records, highWatermark } = body
          trial.must(
            owesReply && to === 'ann',
            rules.read,
            'follower sent a read_ok that nobody was waiting for',
          )
          owesReply = false
          trial.must(
            records.length === replica.log.length && isPrefix(records, replica.log),
            cause === rules.adopt ? rules.keep : cause,
            () => `follower has ${logText(records)} instead of ${logText(replica.log)}`,
          )
          const limit = Math.min(highest, records.length)
          trial.must(
            Number.isInteger(highWatermark) && highWatermark >= lowest && highWatermark <= limit,
            rules.watermark,
            `the high watermark is ${highWatermark} instead of ${lowest}${limit > lowest ? ` to ${limit}` : ''}`,
          )
          lowest = highWatermark
          return
        }
        const found = fetchText(to, body)
        if (isStarting) replica = durable.find((one) => nextFetch(one) === found) ?? replica
        const isShortened = cause === rules.adopt && body.offset < replica.log.length
        const isMislabeled = body.offset === replica.log.length && body.lastEpoch !== lastEpochOf(replica.log)
        const isMisaddressed = to !== replica.leader || body.epoch !== replica.epoch
        let rule = cause
        if (cause === rules.durable && isMisaddressed) rule = rules.durableEpoch
        else if (isShortened) rule = rules.keep
        else if (isMislabeled && (cause === rules.adopt || cause === rules.append)) rule = rules.position
        trial.must(
          found === nextFetch(replica),
          rule,
          () =>
            `follower sent a fetch with ${found}, instead of ${replica.leader ? nextFetch(replica) : 'none'}`,
        )
        durable = [replica]
        owesFetch = false
        isStarting = false
        if (fetches.length === 0 || fetchText(to, fetches.at(-1)!) !== found)
          fetches.push(positionOf(replica))
        trial.done('fetch again')
        trial.owes('fetch again', rules.retry, 100)
      },
      handled() {
        if (isStarting) {
          const leaderless = durable.find(({ leader }) => leader === null)
          trial.must(
            leaderless !== undefined,
            rules.prompt,
            'follower had a leader, but did not fetch in start',
          )
          replica = leaderless!
          durable = [replica]
          isStarting = false
        }
        if (cause === rules.truncate)
          trial.must(
            !owesFetch,
            cause,
            () =>
              `follower had to truncate its log to ${logText(replica.log)}, but sent no fetch with offset ${replica.log.length}`,
          )
        const rule = cause === rules.adopt ? rules.adopt : rules.prompt
        trial.must(!owesFetch, rule, () => `follower did not send a fetch with ${nextFetch(replica)}`)
        trial.must(!owesReply, rules.read, 'follower did not reply to the read')
      },
      crashed() {
        lowest = 0
        owesFetch = false
        owesReply = false
      },
    }
  },
}
