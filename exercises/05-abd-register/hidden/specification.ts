/** A monitor that holds one server to the rules, while models of the other servers reply, read and write. */
import { labels, move, type OperationId, type Random, type Specification, type TaskRule } from 'splitbrain/checks'
import { rules } from './rules.ts'

type Tag = { count: number; server: string }
type Copy = { tag: Tag; value: string | null }
type Request = { type: 'query'; id: string } | ({ type: 'record'; id: string } & Copy)
type Response = ({ type: 'queried'; id: string } & Copy) | { type: 'recorded'; id: string }
type In = Request | Response | { type: 'put'; value: string } | { type: 'get' }
type Out = Request | Response | { type: 'put_ok' } | { type: 'get_ok'; value: string | null }

/** A request from the server to a peer. */
interface Call {
  readonly peer: string
  readonly body: Request
  /** The number of client operations that had begun when it was sent. */
  readonly begun: number
  /** The peer's response, once the peer has executed the request. */
  response: Response | null
}

interface Operation {
  readonly index: number
  readonly id: OperationId
  /** The value of a put, or null for a get. */
  readonly value: string | null
  /** The oldest tag that each server has reported since the operation began. */
  readonly reported: Map<string, Tag>
  tag: Tag | null
  /** The recipients of the records of each handler since the operation began, if it sent any. */
  readonly records: ReadonlySet<string>[]
  /** Whether the client still has a right to a reply. */
  isOwed: boolean
}

const INITIAL: Copy = { tag: { count: 0, server: '' }, value: null }
const CLUSTERS = [
  ...[3, 2, 3, 4, 5, 5, 6, 7].map((size) => Array.from({ length: size }, (_, i) => `s${i + 1}`)),
  ['s1', 's10', 's2'],
]
const AWKWARD_VALUES = ['', 'null', '0']
const COPY = { id: 'string', tag: { count: 'number', server: 'string' }, value: 'string?' } as const

const isNewer = (a: Tag, b: Tag): boolean => a.count > b.count || (a.count === b.count && a.server > b.server)
const later = (a: Tag, b: Tag): Tag => (isNewer(a, b) ? a : b)
const tagText = ({ count, server }: Tag): string => `${count} ${server}`.trim()
const copyText = ({ tag, value }: Copy): string => `${JSON.stringify(value)} with the tag ${tagText(tag)}`

export const specification: Specification<In, Out, never> = {
  node: 'server',
  rules,
  sends: {
    query: { id: 'string' },
    queried: COPY,
    record: COPY,
    recorded: { id: 'string' },
    put_ok: {},
    get_ok: { value: 'string?' },
  },
  outputs: {},
  crashes: true,
  duplicates: true,
  waitsMs: [10, 5000],
  downMs: [1, 1000],
  restMs: 1,
  calls: 12_000,
label: (body) => [labels.abd(body), body['id'] !== undefined && `id ${body['id']}`].flat(),
  setup(trial, random) {
    const names = random.choose(CLUSTERS)
    const self = random.choose(names)
    const peers = names.filter((name) => name !== self)
    const majority = Math.floor(names.length / 2) + 1
    const firstCount = random.choose([1, 1, 8, 98])
    const stored = new Map(peers.map((peer) => [peer, INITIAL]))
    /** The newest tag that each server has shown to have. The server's own entry must survive a crash. */
    const shown = new Map(names.map((name) => [name, INITIAL.tag]))
    /** Every copy that exists, by its tag. */
    const copies = new Map([[tagText(INITIAL.tag), INITIAL]])
    const operations: Operation[] = []
    const requestsOf = new Map<string, number>()
    let calls: Call[] = []
    /** Messages that the server has sent to itself. */
    const loopback: (Request | Response)[] = []
    let awaited: { readonly from: string; readonly body: Request } | null = null
    let unasked = new Set<string>()
    /** The recipients of the records that the running handler has sent. */
    let recordedAt = new Set<string>()
    let hasRestarted = false
    let crashes = 0
    /** For the ID of each operation's query, the number of crashes before it. */
    const queryIds = new Map<string, number>()
    /** How the server has reused an ID, if it has. That explains any miscounted reply. */
    let reuse: TaskRule | null = null

    const orReuse = (rule: TaskRule): TaskRule => (reuse === null ? rule : { ...reuse, says: rule.says })
    const noteQueryId = (id: string): void => {
      if (queryIds.has(id)) reuse = queryIds.get(id) === crashes ? rules.sharedId : rules.idAfterCrash
      queryIds.set(id, crashes)
    }
    const raise = (name: string, tag: Tag): void => void shown.set(name, later(tag, shown.get(name)!))
    /** Returns whether a majority had nothing newer than `tag` at some time during the operation. */
    const isRecent = ({ reported }: Operation, tag: Tag): boolean =>
      [...reported.values()].filter((one) => !isNewer(one, tag)).length >= majority
    const holdersOf = (tag: Tag): string[] => peers.filter((peer) => !isNewer(tag, shown.get(peer)!))

    /** Checks a copy that the server sends. A copy that is new has to belong to one of its puts. */
    const reveal = ({ tag, value }: Copy): void => {
      const sent = `${self} sent ${copyText({ tag, value })}`
      const known = copies.get(tagText(tag))
      if (known !== undefined) {
        trial.must(
          known.value === value,
          crashes > 0 ? rules.tagAfterCrash : rules.unique,
          `${sent}, but that tag belongs to ${JSON.stringify(known.value)}`,
        )
        return
      }
      const put = operations.find((one) => one.value !== null && one.value === value && one.tag === null)
      trial.must(put !== undefined, rules.sameTag, `${sent}, although no put of that value needs a new tag`)
      trial.must(tag.server === self, rules.newTag, `${sent}, which doesn't have its own name`)
      const heard = put!.reported.size
      trial.must(
        heard >= majority,
        orReuse(rules.majority),
        `${sent} after hearing from only ${heard} of ${names.length} servers`,
      )
      trial.must(isRecent(put!, tag), rules.newTag, `${sent}, which isn't newer than the tags of a majority`)
      put!.tag = tag
      copies.set(tagText(tag), { tag, value })
    }

    const checkReply = (operation: Operation, body: Out): void => {
      const type = operation.value === null ? 'get_ok' : 'put_ok'
      trial.must(body.type === type, rules.finish, `${self} replied ${body.type} instead of ${type}`)
      const value = body.type === 'get_ok' ? body.value : operation.value
      const replied = `${self} replied ${type}${body.type === 'get_ok' ? ` with ${JSON.stringify(value)}` : ''}`
      const heard = operation.reported.size
      trial.must(
        heard >= majority,
        orReuse(rules.majority),
        `${replied} after hearing from only ${heard} of ${names.length} servers`,
      )
      // A put of the value that is already current may act like a get.
      const tags = operation.tag
        ? [operation.tag]
        : [...copies.values()]
            .filter((copy) => copy.value === value && isRecent(operation, copy.tag))
            .map(({ tag }) => tag)
      const rule = type === 'get_ok' ? rules.read : rules.newTag
      trial.must(tags.length > 0, rule, `${replied}, but that value isn't the newest one of a majority`)
      const tag = tags.reduce((a, b) => (isNewer(a, b) ? b : a))
      const holders = holdersOf(tag).length
      trial.must(
        holders + 1 >= majority,
        orReuse(type === 'get_ok' && operation.records.length === 0 ? rules.writeBack : rules.record),
        `${replied}, although only ${holders} of its ${peers.length} peers had confirmed the tag ${tagText(tag)}`,
      )
      if (holders < majority) raise(self, tag)
      operation.isOwed = false
    }

    const deliver = (from: string, body: In): void => {
      trial.deliver(from, body)
      for (let n = 0; n < 10 && loopback.length > 0; n++) trial.deliver(self, loopback.shift()!)
    }
    const store = (peer: string, { tag, value }: Copy): void => {
      if (isNewer(tag, stored.get(peer)!.tag)) stored.set(peer, { tag, value })
    }
    const execute = (call: Call): Response => {
      const { peer, body } = call
      if (body.type === 'record') store(peer, body)
      call.response ??=
        body.type === 'query'
          ? { type: 'queried', id: body.id, ...stored.get(peer)! }
          : { type: 'recorded', id: body.id }
      return call.response
    }
    const answer = (call: Call): void => {
      const { peer, body, begun } = call
      const response = execute(call)
      calls = calls.filter((one) => one !== call)
      if (body.type === 'record') raise(peer, body.tag)
      if (response.type === 'queried') {
        raise(peer, response.tag)
        for (const { reported } of operations.slice(0, begun))
          if (!reported.has(peer) || isNewer(reported.get(peer)!, response.tag))
            reported.set(peer, response.tag)
      }
      deliver(peer, response)
    }
    /** Lets a majority answer the server's pending requests, once or until there are none. */
    const playRounds = (random: Random, rounds: number): void => {
      const quorum = random.sample(peers, majority - 1)
      for (let round = 0; round < rounds; round++)
        for (const call of calls.filter(({ peer }) => quorum.includes(peer))) answer(call)
    }
    /** Returns a new value, or one that was written before and that no pending put could be confused with. */
    const nextValue = (random: Random): string => {
      const fresh = `v${copies.size + operations.length}`
      const recent = [...copies.values()].slice(-3).flatMap(({ value }) => value ?? [])
      const value = random.chance(0.3) ? random.choose([...recent, ...AWKWARD_VALUES]) : fresh
      return operations.some((one) => one.value === value && one.tag === null) ? `${fresh}'` : value
    }
    /** IDs are unique only for their sender, so different peers use the same ones. */
    const idOf = (peer: string): string => {
      requestsOf.set(peer, (requestsOf.get(peer) ?? 0) + 1)
      return `r${requestsOf.get(peer)}`
    }
    const query = (peer: string): void => deliver(peer, { type: 'query', id: idOf(peer) })
    const record = (peer: string, copy: Copy): void => {
      store(peer, copy)
      raise(peer, copy.tag)
      deliver(peer, { type: 'record', id: idOf(peer), ...copy })
    }
    const client = (random: Random): string => random.choose(['c', 'c', 'c1', 'ann'])
    const put = (random: Random): void => deliver(client(random), { type: 'put', value: nextValue(random) })
    const get = (random: Random): void => deliver(client(random), { type: 'get' })
    /** Starts a put at a peer, with a count that is `ahead` of the highest one if the peer's own copy allows it. */
    const newCopy = (server: string, ahead: number, random: Random): Copy => {
      const highest = Math.max(...[...copies.values()].map(({ tag }) => tag.count))
      const wanted = Math.max(firstCount, highest + ahead)
      const tag = { count: Math.max(wanted, stored.get(server)!.tag.count + 1), server }
      const copy = { tag, value: nextValue(random) }
      copies.set(tagText(tag), copy)
      store(server, copy)
      return copy
    }
    /** A peer's put reaches some of the servers. Its tag can tie with, or be older than, the newest one. */
    const peerPut = (random: Random): void => {
      const copy = newCopy(random.choose(peers), random.choose([1, 1, 0, 0, -1]), random)
      for (const peer of random.sample(peers, random.integer(0, peers.length))) store(peer, copy)
      if (random.chance(0.5)) record(copy.tag.server, copy)
    }
    /** Two puts get the same count. The server stores one of them, and its peers the other. */
    const tie = (random: Random): void => {
      const [first, second] = random.sample(peers, 2).map((peer, i) => newCopy(peer, 1 - i, random))
      if (second !== undefined) for (const peer of peers) store(peer, second)
      record(first!.tag.server, first!)
    }
    /** Plays a whole request, with other writes before and between its phases, and often a crash at the end. */
    const contested = (random: Random): void => {
      if (random.chance(0.4)) tie(random)
      if (random.chance(0.4)) peerPut(random)
      random.choose([get, put])(random)
      const queries = calls.filter(({ begun }) => begun === operations.length)
      playRounds(random, 1)
      if (random.chance(0.7)) peerPut(random)
      if (random.chance(0.6)) for (const call of queries) if (calls.includes(call)) answer(call)
      if (random.chance(0.4)) record(random.choose(peers), [...copies.values()].at(-1)!)
      playRounds(random, 1)
      if (!random.chance(0.4)) return
      trial.crash()
      query(random.choose(peers))
    }
    const keysOf = (some: readonly Call[]): string[] =>
      some.map(({ peer, body }) => `${peer} ${body.type} ${body.id}`)
    const callOf = (key: string): Call => calls[keysOf(calls).indexOf(key)]!

    return {
      identity: { self, peers, config: {} },
      moves: {
        put: move(3, put),
        get: move(3, get),
        answer: move(
          8,
          () => keysOf(calls),
          (key) => answer(callOf(key)),
        ),
        // The peer executes a request now, but its response arrives later.
        delay: move(
          2,
          () => keysOf(calls.filter(({ response }) => response === null)),
          (key) => void execute(callOf(key)),
        ),
        round: move(3, (random) => playRounds(random, 1)),
        finish: move(2, (random) => playRounds(random, 3)),
        query: move(3, (random) => query(random.choose(peers))),
        peerPut: move(4, peerPut),
        contested: move(4, contested),
        // The write-back of a peer's get, which may be long overdue.
        writeBack: move(2, (random) =>
          record(random.choose(peers), random.choose([...copies.values()].slice(-4))),
        ),
        loopback: move(
          1,
          () => loopback.slice(0, 1),
          () => deliver(self, loopback.shift()!),
        ),
      },
      probe: (random) => query(random.choose(peers)),
      mayRepeat: ({ op }) => op === null,
      // A response is counted before it is delivered, so it can't be held back here.
      mayInterrupt: (from, { type }) => from !== self && type !== 'queried' && type !== 'recorded',
      received({ from, body, op }) {
        if (body.type === 'query' || body.type === 'record') awaited = { from, body }
        if (op === null) return
        const value = body.type === 'put' ? body.value : null
        const reported = new Map([[self, shown.get(self)!]])
        operations.push({
          index: operations.length,
          id: op,
          value,
          reported,
          tag: null,
          records: [],
          isOwed: true,
        })
        unasked = new Set(peers)
      },
      sent({ to, body, op }) {
        if (body.type === 'put_ok' || body.type === 'get_ok') {
          const operation = operations.find(
            ({ id }) => id.client === op?.client && id.n === op.n && to === id.client,
          )
          trial.must(
            operation !== undefined,
            rules.finish,
            `${self} sent ${body.type} to ${to} without a request's op`,
          )
          return checkReply(operation!, body)
        }
        if ('tag' in body) reveal(body)
        if (to === self) loopback.push(body)
        if (body.type === 'query' || body.type === 'record') {
          if (body.type === 'record') recordedAt.add(to)
          else if (unasked.delete(to) && unasked.size === 0) noteQueryId(body.id)
          if (to !== self) calls.push({ peer: to, body, begun: operations.length, response: null })
          return
        }
        const request = awaited?.from === to && awaited.body.id === body.id ? awaited.body : null
        const [rule, type] = body.type === 'queried' ? [rules.queried, 'query'] : [rules.recorded, 'record']
        trial.must(
          request?.type === type,
          rule,
          `${self} sent ${body.type} ${body.id} to ${to}, which had sent no such ${type}`,
        )
        awaited = null
        if (request!.type === 'record') raise(self, request!.tag)
        if (body.type !== 'queried') return
        trial.must(
          !isNewer(shown.get(self)!, body.tag),
          hasRestarted ? rules.durable : rules.keep,
          `${self} reported ${copyText(body)}, although it had reported, acknowledged or counted itself for the tag ${tagText(shown.get(self)!)}`,
        )
        raise(self, body.tag)
        hasRestarted = false
      },
      handled() {
        if (recordedAt.size > 0) for (const { records } of operations) records.push(recordedAt)
        recordedAt = new Set()
        const rule = awaited?.body.type === 'query' ? rules.queried : rules.recorded
        trial.must(
          awaited === null,
          rule,
          `${self} did not reply to the ${awaited?.body.type} of ${awaited?.from}`,
        )
        trial.must(unasked.size === 0, rules.query, `${self} sent no query to ${[...unasked].join(', ')}`)
        if (loopback.length > 0) return
        for (const { index, id, reported, records } of operations.filter(({ isOwed }) => isOwed)) {
          const done = peers.filter(
            (peer) => reported.has(peer) && !calls.some((call) => call.peer === peer && call.begun > index),
          )
          const hasSkipped = records.some((recipients) => done.some((peer) => !recipients.has(peer)))
          trial.must(
            done.length + 1 < majority,
            hasSkipped ? rules.recordEverywhere : orReuse(rules.finish),
            `${self} did not reply to ${id.client}, although ${done.join(' and ')} answered all its messages`,
          )
        }
      },
      crashed() {
        awaited = null
        unasked.clear()
        recordedAt.clear()
        hasRestarted = true
        crashes++
        for (const operation of operations) operation.isOwed = false
      },
    }
  },
}
