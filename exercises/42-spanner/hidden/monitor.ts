/** Follows the messages of one shard or of a whole cluster, and judges them against the true time. */
import type { TaskRule } from 'splitbrain/checks'
import { type AnyMessage, type Keys, readRule, rules, type Values, valuesText, type Writes } from './rules.ts'

/** The run that is being judged. */
export interface Judge {
  /** The true time. */
  now(): number
  /** The number of the current step, if the run can point to an earlier one. */
  step(): number | undefined
  must(holds: boolean, rule: TaskRule, happened: string, step?: number): void
  /** Starts a period of 10ε, unless it is already running. */
  owes(node: string, duty: string, rule: TaskRule): void
  done(node: string, duty: string): void
}

interface Write {
  readonly tx: string
  readonly client: string
  readonly coordinator: string
  readonly writes: Writes
  readonly arrivedMs: number
  /** The participants whose `prepared` hasn't reached the coordinator. */
  readonly awaited: Set<string>
  readonly preparedAt: Map<string, number>
  /** The shards that have received its `commit` or sent its `write_ok`. */
  readonly finishedAt: Set<string>
  at: number | null
}

interface Read {
  readonly client: string
  readonly keys: Keys
  readonly arrivedMs: number
  readonly got: Map<string, Values>
  at: number | null
}

interface Get {
  readonly shard: string
  readonly from: string
  readonly tx: string
  readonly at: number
  readonly keys: readonly string[]
}

/** One value of a `got`. A transaction that commits later can still prove it wrong. */
interface Answer {
  readonly shard: string
  readonly key: string
  readonly at: number
  readonly value: unknown
  readonly sentMs: number
  readonly step: number | undefined
  /** The rule to blame for missing each transaction that the shard knew of. */
  readonly blame: Map<string, TaskRule>
}

/** A clock's reading plus ε can fall short of the true time by a rounding error. This is far below a microsecond. */
const ROUNDING_MS = 1e-6

const duty = (type: string, tx: string, to: string): string => `send ${type} for ${tx} to ${to}`

export class Monitor {
  readonly writes = new Map<string, Write>()
  private readonly reads = new Map<string, Read>()
  private gets: Get[] = []
  private readonly answers: Answer[] = []

  constructor(private readonly judge: Judge) {}

  /** Records a write. Call it directly if its coordinator isn't monitored. */
  began(tx: string, client: string, coordinator: string, writes: Writes): Write {
    const write: Write = {
      tx,
      client,
      coordinator,
      writes,
      arrivedMs: this.judge.now(),
      awaited: new Set(Object.keys(writes).filter((shard) => shard !== coordinator)),
      preparedAt: new Map(),
      finishedAt: new Set(),
      at: null,
    }
    this.writes.set(tx, write)
    return write
  }

  /** Records a commit timestamp. Call it directly if the coordinator isn't monitored. */
  decided(write: Write, at: number): void {
    write.at = at
    for (const answer of this.answers) this.verify(answer)
  }

  received(node: string, from: string, body: AnyMessage): void {
    const { tx } = body
    const write = this.writes.get(tx)
    switch (body.type) {
      case 'write': {
        const begun = this.began(tx, from, node, body.writes)
        for (const shard of begun.awaited) this.owes(node, 'prepare', tx, shard)
        return this.oweDecision(begun)
      }
      case 'prepare':
        return this.owes(node, 'prepared', tx, from)
      case 'prepared':
        if (!write?.awaited.delete(from)) return
        write.preparedAt.set(from, body.at)
        return this.oweDecision(write)
      case 'commit':
        write?.finishedAt.add(node)
        return
      case 'read':
        this.reads.set(tx, {
          client: from,
          keys: body.keys,
          arrivedMs: this.judge.now(),
          got: new Map(),
          at: null,
        })
        for (const shard of Object.keys(body.keys)) this.owes(node, 'get', tx, shard)
        return
      case 'get':
        this.gets.push({ shard: node, from, tx, at: body.at, keys: body.keys })
        return
      case 'got': {
        const read = this.reads.get(tx)
        if (read === undefined || read.got.has(from)) return
        read.got.set(from, body.values)
        if (read.got.size === Object.keys(read.keys).length) this.owes(node, 'read_ok', tx, read.client)
      }
    }
  }

  sent(node: string, to: string, body: AnyMessage): void {
    const { judge } = this
    const { type, tx } = body
    judge.done(node, duty(type, tx, to))
    if (['prepared', 'commit', 'write_ok', 'get'].includes(type))
      judge.must(
        'at' in body && Number.isFinite(body.at),
        rules.progress,
        `the field at of ${type} is not a number`,
      )
    const write = this.writes.get(tx)
    if (body.type === 'prepared') write?.preparedAt.set(node, body.at)
    else if (body.type === 'get') this.readAt(tx, body.at)
    else if (body.type === 'got') this.answered(node, tx, body.values)
    else if (body.type === 'read_ok') this.returned(tx, body.values)
    else if (body.type === 'commit' && write) this.committed(write, body.at)
    else if (body.type === 'write_ok' && write) this.acknowledged(write, body.at)
  }

  /** Starts or suspends the deadline of each unanswered `get`. Call it after every handler. */
  handled(): void {
    for (const get of this.gets) {
      const answer = duty('got', get.tx, get.from)
      if ([...this.writes.values()].some((write) => mayDelay(write, get))) this.judge.done(get.shard, answer)
      else this.judge.owes(get.shard, answer, rules.answer)
    }
  }

  private owes(node: string, type: string, tx: string, to: string): void {
    this.judge.owes(node, duty(type, tx, to), rules.progress)
  }

  private oweDecision({ tx, client, coordinator, writes, awaited }: Write): void {
    if (awaited.size > 0) return
    this.owes(coordinator, 'write_ok', tx, client)
    for (const shard of Object.keys(writes))
      if (shard !== coordinator) this.owes(coordinator, 'commit', tx, shard)
  }

  private committed(write: Write, at: number): void {
    const { must } = this.judge
    const { tx, coordinator, arrivedMs } = write
    const chose = `${coordinator} committed ${tx} at ${at}`
    must(write.at === null || write.at === at, rules.progress, `${chose}, and also at ${write.at}`)
    must(
      at + ROUNDING_MS >= arrivedMs,
      rules.start,
      `${chose}, but its write arrived at true time ${arrivedMs}`,
    )
    for (const shard of write.awaited)
      must(false, rules.abovePrepares, `${chose} without a prepared from ${shard}`)
    for (const [shard, preparedAt] of write.preparedAt)
      must(at >= preparedAt, rules.abovePrepares, `${chose}, but ${shard} had prepared it at ${preparedAt}`)
    this.decided(write, at)
  }

  private acknowledged(write: Write, at: number): void {
    const { tx, coordinator } = write
    const nowMs = this.judge.now()
    this.judge.must(
      nowMs > at,
      rules.commitWait,
      `${coordinator} acknowledged ${tx} at true time ${nowMs}, before its timestamp ${at} had passed`,
    )
    this.committed(write, at)
    write.finishedAt.add(coordinator)
  }

  private readAt(tx: string, at: number): void {
    const read = this.reads.get(tx)
    if (read === undefined) return
    const { must } = this.judge
    must(
      at + ROUNDING_MS >= read.arrivedMs,
      readRule,
      `${tx} reads at ${at}, but it arrived at true time ${read.arrivedMs}`,
    )
    must(read.at === null || read.at === at, readRule, `${tx} reads at ${at}, and also at ${read.at}`)
    read.at = at
  }

  private returned(tx: string, values: Values): void {
    const read = this.reads.get(tx)
    for (const [shard, keys] of Object.entries(read?.keys ?? {}))
      this.judge.must(
        read!.got.has(shard) && keys.every((key) => values?.[key] === read!.got.get(shard)![key]),
        rules.progress,
        `${tx} returned ${valuesText(values)}, which isn't what ${shard} had answered`,
      )
  }

  private answered(shard: string, tx: string, values: Values): void {
    const get = this.gets.find((one) => one.shard === shard && one.tx === tx)
    if (get === undefined) return
    this.gets = this.gets.filter((one) => one !== get)
    const blame = new Map([...this.writes.values()].map((write) => [write.tx, ruleIfMissed(write, shard)]))
    for (const key of get.keys) {
      const sentMs = this.judge.now()
      const answer = { shard, key, at: get.at, value: values?.[key], sentMs, step: this.judge.step(), blame }
      this.answers.push(answer)
      this.verify(answer)
    }
  }

  private verify({ shard, key, at, value, sentMs, step, blame }: Answer): void {
    const must = (holds: boolean, rule: TaskRule, happened: string): void =>
      this.judge.must(holds, rule, happened, step)
    const answered = `${shard} answered a read at ${at} with ${key}=${value}`
    const writers = [...this.writes.values()].filter(({ writes }) => writes[shard]?.[key] !== undefined)
    const valueIn = (write?: Write): number | null => write?.writes[shard]?.[key] ?? null
    const sources = writers.filter((write) => valueIn(write) === value)
    must(value === null || sources.length > 0, rules.snapshot, `${answered}, which nobody wrote`)
    // The answer is judged again when the coordinator reveals the timestamp.
    if (sources.some((write) => write.at === null)) return
    const versions = writers
      .filter((write) => write.at !== null && write.at <= at)
      .sort((a, b) => a.at! - b.at!)
    const source = versions.findLast((write) => sources.includes(write))
    if (source === undefined) {
      const [later] = sources
      must(value === null, rules.snapshot, `${answered}, which ${later?.tx} committed only at ${later?.at}`)
    } else {
      // A read can't reveal a write that left the value as it was.
      must(
        sentMs > source.at! || valueIn(versions[versions.indexOf(source) - 1]) === value,
        rules.hidden,
        `${answered} at true time ${sentMs}, before its timestamp ${source.at} had passed`,
      )
    }
    for (const newer of writers) {
      if (newer.at === null || newer.at > at || newer.at <= (source?.at ?? -Infinity)) continue
      const missed = `${key}=${newer.writes[shard]![key]}`
      const rule = blame.get(newer.tx) ?? rules.promise
      must(false, rule, `${answered}, but ${newer.tx} committed ${missed} at ${newer.at}`)
    }
  }
}

/** Returns whether the task lets `get` wait for another message about `write`. */
function mayDelay(write: Write, { shard, at }: Get): boolean {
  if (write.coordinator === shard) return write.awaited.size > 0
  return !write.finishedAt.has(shard) && (write.preparedAt.get(shard) ?? Infinity) <= at
}

/** Returns the rule whose hint fits, if an answer that `shard` sends now turns out to have missed `write`. */
function ruleIfMissed(write: Write, shard: string): TaskRule {
  if (write.finishedAt.has(shard)) return rules.snapshot
  const isPending = write.coordinator === shard ? write.awaited.size === 0 : write.preparedAt.has(shard)
  return isPending ? rules.safeTime : rules.promise
}
