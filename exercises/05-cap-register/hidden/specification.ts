/** The rules of the task, and a monitor that holds both servers to what they tell their clients. */
import {
  type Body,
  type HistoryOperation,
  type Json,
  linearizable,
  move,
  type Random,
  register,
} from 'splitbrain/checks'
import type { ClusterSpecification } from '../../shared/conformingCluster.ts'
import type { Step } from '../../shared/drivenCluster.ts'

export const rules = {
  reply: {
    says: 'Reply to every request within a second, even during a partition. That includes the 50 ms that the request and the reply can each take.',
    hint: 'Give every waiting request its own ID and its own timer of at most 900 ms.',
    section: 'The CAP theorem',
  },
  format: {
    says: 'The reply is `put_ok` for a `put`, `get_ok` for a `get`, or `error`, with the fields in the table.',
    hint: 'get_ok needs value and a boolean fresh, and error needs a text and the code 0 or 11.',
  },
  linearizable: {
    says: 'The `put`s and the `get`s answered with `fresh: true` must be linearizable: a single copy of the register could have given the same replies.',
    hint: 'A fresh read has to reflect every put that had finished, and every fresh read. What did the server know about the other side, and could a put have been applied twice or out of order?',
    section: 'Replication during a partition',
  },
  definite: {
    says: 'Error 11 means that the request has not taken effect and never will, so no `get` ever returns the value of such a `put`.',
    hint: 'Once a put has been stored or sent, it may take effect. The only honest error is then 0.',
    section: 'Replication during a partition',
  },
  stale: {
    says: 'A `get` with `fresh: false` returns `null` or a value that somebody has put.',
    hint: 'Store and return the value unchanged, and use null if there is none.',
    section: 'Choosing per operation',
  },
  available: {
    says: 'While the network is healthy, no client gets an `error`.',
    hint: 'Which path replies with an error? A round trip can take 100 ms, and requests can overlap. Does anything from an earlier partition still block requests?',
    section: 'The CAP theorem',
  },
  spread: {
    says: 'While it is healthy, a `put` is visible on both servers a second after its `put_ok`. It replaces every value that was acknowledged before it arrived, by the same server or at least a second earlier.',
    hint: 'Does every put reach the other server? Messages can overtake each other. Give a new value a higher version than any that the server has seen, and accept only higher versions.',
    section: 'Replication during a partition',
  },
  converge: {
    says: 'While it is healthy and no `put` has been pending for a second, both servers return the same value.',
    hint: 'Keep resending a value until the other server has it, and make both servers choose the same winner, even in a tie.',
    section: 'Replication during a partition',
  },
}

interface Operation {
  readonly client: string
  readonly n: number
  readonly node: string
  /** The value of a put, or null for a get. */
  readonly value: string | null
  readonly invoked: Moment
  returned: (Moment & { readonly body: Body }) | null
}

/** `index` orders the events within one millisecond. */
interface Moment {
  readonly index: number
  readonly ms: number
}

const RECOVERY_MS = 2000
const SPREAD_MS = 1000
/** A second, minus the time that the request and the reply may spend in the network. */
const REPLY_MS = 900
const AWKWARD_VALUES = ['', 'null', '0']

const textOf = (value: Json | undefined): string => JSON.stringify(value)
const isRefused = ({ returned }: Operation): boolean =>
  returned?.body['code'] === 11 && returned.body.type === 'error'
const isAcknowledged = ({ returned }: Operation): boolean => returned?.body.type === 'put_ok'

function fitsRequest({ value }: Operation, body: Body): boolean {
  if (body.type === 'error')
    return (body['code'] === 0 || body['code'] === 11) && typeof body['text'] === 'string'
  if (value !== null) return body.type === 'put_ok'
  return body.type === 'get_ok' && typeof body['fresh'] === 'boolean' && body['value'] !== undefined
}

/** Returns the operations that have to be linearizable. */
function historyOf(operations: readonly Operation[]): readonly HistoryOperation[] {
  return operations.flatMap((one): HistoryOperation[] => {
    const { client, n, value, invoked, returned } = one
    const common = { process: client, n, invoke: invoked.index, key: null, value }
    if (value === null)
      return returned?.body['fresh'] === true
        ? [{ ...common, f: 'read', return: returned.index, outcome: 'ok', result: returned.body['value']! }]
        : []
    if (isRefused(one)) return []
    const end = isAcknowledged(one)
      ? ({ return: returned!.index, outcome: 'ok' } as const)
      : ({ return: null, outcome: 'info' } as const)
    return [{ ...common, f: 'write', result: null, ...end }]
  })
}

/** Returns whether `put` must replace the value of `old`, which is undefined for the initial value. */
function replaces(put: Operation, old: Operation | undefined): boolean {
  if (old === undefined) return true
  if (!isAcknowledged(old) || old.returned!.index > put.invoked.index) return false
  return old.node === put.node || old.returned!.ms + SPREAD_MS <= put.invoked.ms
}

export const specification: ClusterSpecification = {
  node: 'server',
  rules,
  clusters: [['n1', 'n2']],
  faults: ['partitions', 'delay'],
  calls: 4200,
  setup(cluster, random) {
    const { names } = cluster
    const awkward = random.chance(0.4) ? random.sample(AWKWARD_VALUES, 3) : []
    const delays = random.choose([[1], [1, 50], [1, 1, 5, 20, 35, 50], [50]])
    cluster.fate = () => cluster.random.choose(delays)
    const hasPartitions = !random.chance(0.25)
    const isLong = random.chance(0.04)
    const operations: Operation[] = []
    const puts: Operation[] = []
    let events = 0
    /** The time from which the network has been healthy, which is infinite during a partition. */
    let healthyFrom = 0
    /** The first read since the last put or partition that all later reads have to agree with. */
    let settled: Operation | null = null
    /** The last event at which a read found that a put had taken effect after its error 0. */
    let lateEffectAt = -1

    const checkRead = (read: Operation, value: Json): void => {
      const returned = `${read.node} returned ${textOf(value)}`
      const source = puts.find((put) => put.value === value)
      cluster.must(value === null || source !== undefined, rules.stale, `${returned}, which nobody has put`)
      if (read.invoked.ms < healthyFrom) return
      const isOld = ({ returned }: Operation): boolean =>
        returned !== null && returned.ms + SPREAD_MS <= read.invoked.ms
      const missed = puts.find(
        (put) => isAcknowledged(put) && put.invoked.ms >= healthyFrom && isOld(put) && replaces(put, source),
      )
      cluster.must(
        missed === undefined,
        rules.spread,
        `${returned}, although the later put of ${textOf(missed?.value)} had been acknowledged for a second`,
      )
      if (!puts.every(isOld) || read.invoked.index < lateEffectAt) return
      const isFirstRead = !operations.some((one) => one !== read && one.returned?.body['value'] === value)
      if (settled !== null && source !== undefined && !isAcknowledged(source) && isFirstRead) {
        settled = read
        lateEffectAt = read.returned!.index
      }
      settled ??= read
      const agreed = settled.returned!.body['value']
      cluster.must(
        value === agreed,
        rules.converge,
        `${returned}, but ${settled.node} had returned ${textOf(agreed)} and nothing was put in between`,
      )
    }

    const checkReply = (operation: Operation, body: Body): void => {
      const { node, client, n, invoked } = operation
      operation.returned = { index: events++, ms: cluster.now, body }
      cluster.done(`${client} ${n}`)
      cluster.must(
        fitsRequest(operation, body),
        rules.format,
        () => `${node} replied ${textOf(body)} to ${client}`,
      )
      cluster.must(
        body.type !== 'error' || invoked.ms < healthyFrom,
        rules.available,
        `${node} replied with an error, although there had been no partition for two seconds`,
      )
      const ghost = puts.find(
        (put) => isRefused(put) && operations.some(({ returned }) => returned?.body['value'] === put.value),
      )
      cluster.must(
        !ghost,
        rules.definite,
        `the put of ${textOf(ghost?.value)} got error 11, but a get returned that value`,
      )
      if (body.type !== 'get_ok') return
      if (body['fresh'] === true) {
        const verdict = linearizable(historyOf(operations), register())
        cluster.must(
          verdict.kind !== 'broken',
          rules.linearizable,
          verdict.kind === 'broken' ? verdict.why : '',
        )
      }
      checkRead(operation, body['value']!)
    }

    const observe = ({ node, cause, input, sent }: Step): void => {
      if (cause === 'request') {
        const { client, n } = input!.op!
        const value = (input!.body['value'] ?? null) as string | null
        const operation = {
          client,
          n,
          node,
          value,
          invoked: { index: events++, ms: cluster.now },
          returned: null,
        }
        operations.push(operation)
        if (value !== null) {
          puts.push(operation)
          settled = null
        }
        const late = `${node} did not reply to the ${input!.body.type} of ${client} within ${REPLY_MS} ms of its arrival`
        cluster.owes(`${client} ${n}`, rules.reply, REPLY_MS, late)
      }
      // A client takes the first reply to its request and ignores any others.
      for (const { op, body } of sent.filter(({ to }) => !names.includes(to))) {
        const operation = operations.find(({ client, n }) => client === op?.client && n === op.n)
        if (operation?.returned === null) checkReply(operation, body)
      }
    }

    /** Sends a request from a client that isn't waiting for a reply. */
    const send = (node: string, body: Body): void => {
      const busy = operations.filter(({ returned }) => returned === null).map(({ client }) => client)
      const clients = Array.from({ length: busy.length + 1 }, (_, i) => `c${i || ''}`)
      cluster.request(
        node,
        body,
        clients.find((client) => !busy.includes(client)),
      )
    }
    const put = (node: string, random: Random): void =>
      send(node, {
        type: 'put',
        value: awkward[puts.length] ?? `${random.choose([...'vaz'])}${puts.length + 1}`,
      })
    const readBoth = (random: Random): void => {
      for (const node of random.sample(names, 2)) send(node, { type: 'get' })
    }
    const isCut = (): boolean => healthyFrom === Number.POSITIVE_INFINITY
    const cut = (): void => {
      if (!hasPartitions) return
      if (!isCut()) cluster.take({ kind: 'cut', links: ['n1>n2', 'n2>n1'] })
      healthyFrom = Number.POSITIVE_INFINITY
      settled = null
    }
    const heal = (): void => {
      if (!isCut()) return
      cluster.take({ kind: 'heal' })
      healthyFrom = cluster.now + RECOVERY_MS
    }
    const moment = (random: Random): void => void cluster.wait(random.choose([1, 2, 10, 30, 51, 60, 110]))

    /** Lets time pass while clients keep reading from some of the servers. */
    const poll = (random: Random, ms: number): void => {
      const nodes = random.sample(names, random.integer(1, 2))
      for (let left = ms; left > 0; left -= 250) {
        for (const node of nodes) send(node, { type: 'get' })
        cluster.wait(250)
      }
    }
    const recover = (random: Random): void => {
      heal()
      if (random.chance(0.2)) poll(random, RECOVERY_MS)
      else cluster.wait(RECOVERY_MS)
      // A put that got error 0 can explain one disagreement, but not a second one.
      for (let n = puts.every(isAcknowledged) ? 1 : 2; n > 0; n--) {
        readBoth(random)
        cluster.wait(200)
      }
    }
    const awaitReply = (): void => {
      const last = operations.at(-1)!
      for (let ms = 2; last.returned === null && cluster.wait(ms); ) ms *= 2
    }

    return {
      observe,
      moves: {
        put: move(5, (random) => put(random.choose(names), random)),
        get: move(5, (random) => send(random.choose(names), { type: 'get' })),
        readBoth: move(2, readBoth),
        moment: move(5, moment),
        wait: move(2, (random) => void cluster.wait(random.choose([200, 400, 400, 1000, 1000, 5000]))),
        partition: move(2, () => (isCut() ? heal() : cut())),
        interruptedPut: move(2.5, (random) => {
          const [here, there] = random.sample(names, 2) as [string, string]
          put(here, random)
          for (let hops = random.choose([1, 1, 0, 2, 3]); hops > 0; hops--)
            cluster.wait(random.choose(delays))
          cut()
          if (random.chance(0.3)) return
          // The put may have taken effect. If so, a retry must not undo the one that follows it.
          readBoth(random)
          put(there, random)
          moment(random)
          recover(random)
        }),
        // The partitions are shorter than a timeout, so requests from before, during and after them overlap.
        flap: move(2, (random) => {
          for (let n = random.choose([1, 1, 2]); n > 0; n--) {
            put(random.choose(names), random)
            for (let hops = random.choose([1, 1, 0, 2]); hops > 0; hops--) cluster.wait(random.choose(delays))
            cut()
            if (random.chance(0.3)) put(random.choose(names), random)
            cluster.wait(random.choose([60, 160, 160, 300]))
            heal()
            readBoth(random)
            cluster.wait(random.choose([2, 110]))
          }
          if (random.chance(0.4)) recover(random)
        }),
        longPartition: move(1, (random) => {
          cut()
          for (let n = random.integer(1, 3); n > 0; n--) put(random.choose(names), random)
          if (random.chance(0.3)) poll(random, 1250)
          cluster.wait(random.choose([100, 1000, 4000, 12_000]))
          recover(random)
        }),
        // A read that could be cached, then a complete put, and the same read again.
        reread: move(2, (random) => {
          const reader = random.choose(names)
          send(reader, { type: 'get' })
          awaitReply()
          put(random.choose(names), random)
          awaitReply()
          if (random.chance(0.4)) cluster.wait(SPREAD_MS)
          send(reader, { type: 'get' })
        }),
        // Takes a version past 10.
        manyPuts: move(0.2, (random) => {
          const node = random.choose(names)
          for (let i = 0; i < 9; i++) put(node, random)
        }),
        // Takes it past 100. The puts don't overlap, which keeps the linearizability check fast.
        hundredPuts: move(
          5,
          () => (isLong && puts.length < 100 && !isCut() ? names : []),
          (node, random) => {
            while (puts.length < 103) {
              put(node, random)
              awaitReply()
            }
            recover(random)
          },
        ),
        recover: move(1.5, recover),
      },
    }
  },
}
