/**
 * Records the events of a run for the picture of a race. It also finds the writes that a read has missed, by asking the
 * read again on the data before and after each change.
 */
import { findChannelSlot, stripOrphanMarks } from '../../base/app/names.ts'
import type { CallResult, RaceCall, RaceEvent, RaceEventBody } from '../../base/app/race.ts'
import { applyMove } from '../model/applyMove.ts'
import type { AppModel } from '../model/appModel.ts'
import type { ServerState } from '../model/cachedServer.ts'
import type { Draft } from '../model/draft.ts'
import { isQueueReceive } from '../model/processMoves.ts'
import type { Edge, Process, Snapshot } from '../model/snapshots.ts'
import type { AppState, Move, Observer } from '../model/state.ts'
import { LiveProcess } from '../process/liveProcess.ts'
import {
  type Call,
  type Context,
  type Effects,
  NO_SITE,
  type Operation,
  type Timer,
} from '../process/program.ts'
import { encode, fulfill, isRejection, readSettlement, type Settlement } from '../process/values.ts'
import type { QueueState } from '../queue/broker.ts'
import { ask } from './askAgain.ts'
import { describeCall, describeResult, describeRows, locateSite, quoteValue } from './describeCall.ts'
import { findSlowCall } from './slowCall.ts'

/** A call that has reached its server. */
interface SentCall {
  /** The index of its event. */
  readonly index: number
  readonly call: Call
  readonly described: RaceCall
  readonly channel: string
  /** Null until the server has answered. */
  reply: Settlement | null
  hasWritten: boolean
  /** The actor that it was last recorded as waiting for, so that each wait is recorded once. */
  holder: string | null
  /** Replaces the reply in the picture when a nack has made a dead letter, which the reply doesn't say. */
  outcome?: CallResult
  /** Whether it is a read whose answer still holds. Only such a call can miss a later write. */
  isCurrent: boolean
}

/** A change of the committed data. `by` is the index of its event. */
interface Change {
  readonly by: number
  readonly server: number
  readonly states: readonly [before: ServerState, after: ServerState]
}

export class Recorder implements Observer {
  readonly events: RaceEvent[] = []
  private readonly calls: SentCall[] = []
  private readonly changes: Change[] = []
  /** The index of the BEGIN of each channel that has a transaction open. */
  private readonly transactions = new Map<string, number>()
  /** The latest snapshot of each process that has run in this move. */
  private readonly snapshots = new Map<string, Snapshot>()
  private state: AppState
  private move: Move = { kind: 'begin' }
  private step = 0
  /** The call that the server is working on. */
  private running: SentCall | undefined

  constructor(private readonly model: AppModel) {
    this.state = model.empty
  }

  /** Applies a move again with the same `picks`, this time observing it. Its events are numbered `step`. */
  apply(state: AppState, move: Move, picks: readonly number[], step: number): Draft {
    this.state = state
    this.move = move
    this.step = step
    this.running = move.kind === 'act' ? this.findLatest(move.action.target) : undefined
    this.snapshots.clear()
    this.announce(move)
    const next = applyMove({ model: this.model, observer: this, isTrial: false }, state, move, picks)
    if (move.kind === 'resend') this.addFault('resend', move.process, move.index)
    this.recordConnections(next)
    return next
  }

  /** Appends an event, and returns its index. A null `context` means that it belongs to no actor. */
  add(context: Context | null, body: RaceEventBody): number {
    const place = locateSite(this.model.app.program, context?.site ?? NO_SITE)
    return this.events.push({ step: this.step, actor: context?.actor ?? null, place, ...body }) - 1
  }

  /** Returns the actor that has last used a connection. */
  findOwner(channel: string): string {
    return this.findLatest(channel)?.call.actor ?? findChannelSlot(channel)
  }

  sent(call: Call, channel: string): void {
    const { kind } = this.model.app.servers[call.server]!
    const described = this.describe(call)
    const isLate = this.move.kind === 'arrive' || call.isGivenUp === true
    const index = this.add(call, {
      kind: 'send',
      call: described,
      connection: channel,
      isLate,
      isWrite:
        (kind === 'postgres' || kind === 'redis') &&
        !call.isRead &&
        described.verb !== 'SELECT' &&
        described.role === undefined,
      ...(kind === 'service' && { callee: channel }),
    })
    const isCurrent = described.role === undefined && kind !== 'service' && kind !== 'queue' && !isLate
    this.running = {
      index,
      call,
      described,
      channel,
      reply: null,
      hasWritten: false,
      holder: null,
      isCurrent,
    }
    this.calls.push(this.running)
    if (described.role === 'begin') this.transactions.set(channel, index)
    if (described.role === 'commit' || described.role === 'rollback') this.transactions.delete(channel)
  }

  stepped(server: number, before: ServerState, after: ServerState): void {
    const { running, move, model } = this
    const cached = model.servers[server]!
    if (move.kind === 'act' && move.action.kind === 'expire') return this.recordExpiry(server, before, after)
    if (running?.call.server !== server || running.reply !== null) return
    const countDead = ({ data }: ServerState): number => (data as QueueState).deadLetters.length
    if (running.described.role === 'nack' && countDead(after) > countDead(before))
      running.outcome = { kind: 'deadLetter' }
    const isCommitted =
      encode(cached.view(before, this.state.now)) !== encode(cached.view(after, this.state.now))
    const [earlier, later] = [before, after].map(({ data }) =>
      cached.backend.server
        .inspect(data)
        .uncommitted.filter(({ connection }) => stripOrphanMarks(connection) === running.channel)
        .map((row) => encode([row.before, row.after])),
    )
    if (!isCommitted && later!.length <= earlier!.length && later!.every((row) => earlier!.includes(row)))
      return
    running.hasWritten = true
    const index = this.add(running.call, { kind: 'write', sent: running.index, isCommitted })
    if (isCommitted) this.recordChange({ by: index, server, states: [before, after] })
  }

  answered(channel: string, reply: Settlement): void {
    const sent = this.findLatest(channel)
    if (sent === undefined) return
    sent.reply = reply
    const { kind } = this.model.app.servers[sent.call.server]!
    let result = sent.outcome ?? describeResult(sent.described, reply)
    if (kind === 'queue' && sent.described.role === undefined)
      result = { kind: sent.hasWritten ? 'done' : 'deduplicated' }
    this.add(sent.call, { kind: 'answer', sent: sent.index, result })
    if (sent.isCurrent) this.explainOldAnswer(sent)
    if (sent.hasWritten || isRejection(reply)) sent.isCurrent = false
  }

  joined(call: Call, reply: Settlement): void {
    const sent = this.findSent(call, reply)
    if (sent !== undefined && !call.isGivenUp) this.add(call, { kind: 'receive', sent: sent.index })
  }

  ran({ to, previousIndexes, effects }: Edge, settled?: Operation): void {
    const started = to.operations.filter((_, i) => previousIndexes[i]! < 0)
    const starter = this.move.kind === 'start' ? this.move.request : to.actors.at(-1)
    const actor = settled?.actor ?? started[0]?.actor ?? effects.finished[0]?.actor ?? starter ?? to.slot
    const last = this.events.at(-1)
    if (last?.kind === 'start' && last.step === this.step) {
      const matters = to.isShared || effects.now !== null || started.some(({ kind }) => kind !== 'call')
      this.events[this.events.length - 1] = { ...last, matters }
    }
    this.recordAssignments(to, actor)
    for (const { kind, text, actor, site } of effects.annotations)
      this.add(
        { actor: actor || this.running!.call.actor, site: kind === 'throw' ? NO_SITE : site },
        kind === 'poolWait' || kind === 'idleClose' ? { kind } : { kind, text },
      )
    for (const { kind, actor } of started)
      if (kind === 'round') this.add({ actor, site: NO_SITE }, { kind: 'rest' })
  }

  /** Only awaits and calls have sites, so the line of a `return` or a `throw` is unknown. */
  finished({ actor, result }: Effects['finished'][number]): void {
    this.add(
      { actor, site: NO_SITE },
      { kind: isRejection(result) ? 'throw' : 'return', text: quoteValue(readSettlement(result)) },
    )
  }

  retried(actor: string): void {
    this.add({ actor, site: NO_SITE }, { kind: 'retry' })
  }

  /** Records the move's own event, which must precede the events of whatever the move causes. */
  private announce(move: Move): void {
    if ((move.kind === 'start' || move.kind === 'receive') && move.at !== undefined)
      this.announce({ kind: 'wait', at: move.at })
    switch (move.kind) {
      case 'start':
        return void this.add({ actor: move.request, site: NO_SITE }, { kind: 'start', matters: false })
      case 'afterwards':
        return void this.add(null, { kind: 'afterwards' })
      case 'duplicate':
        return void this.add(null, { kind: 'redeliver', server: this.model.app.servers[move.server]!.name })
      case 'wait':
      case 'pause':
        this.add(null, { kind: 'time', ms: move.at - this.state.now, isPause: move.kind === 'pause' })
        return this.recordExpiriesUntil(move.at)
      case 'fire': {
        const { operations } = move.process.snapshot
        const timer = operations[move.index] as Timer
        if (this.model.isTimed) this.recordExpiriesUntil(move.at)
        if (timer.kind === 'round') return
        const call = operations.find(
          (one): one is Call => one.kind === 'call' && one.actor === timer.actor && !isQueueReceive(one),
        )
        const [pending, slow] = [
          call ? this.describe(call) : null,
          findSlowCall(this.model, this.state, move),
        ]
        return void this.add(timer, { kind: 'wake', ms: timer.ms, pending, ...(slow && { slow }) })
      }
      case 'receive': {
        const { snapshot, statuses } = move.process
        return this.joined(snapshot.operations[move.index] as Call, statuses[move.index] as Settlement)
      }
      case 'timeOut':
        return move.exits ? this.addCrash(move.process) : this.addFault('timeout', move.process, move.index)
      case 'crash':
        return this.addCrash(move.process)
    }
  }

  private addFault(kind: 'timeout' | 'resend', { snapshot, statuses }: Process, index: number): void {
    const call = snapshot.operations[index] as Call
    const sent = statuses[index] === 'unsent' ? null : (this.findSent(call, null)?.index ?? null)
    this.add(
      call,
      kind === 'timeout' ? { kind, call: this.describe(call), sent } : { kind, call: this.describe(call) },
    )
  }

  private addCrash({ snapshot: { actors, operations, isShared, slot }, statuses }: Process): void {
    const victims = new Set([...actors, ...operations.map(({ actor }) => actor), ...(isShared ? [] : [slot])])
    if (victims.size === 0) this.add(null, { kind: 'crash', call: null })
    for (const actor of victims) {
      const call = operations.find(
        (one, i): one is Call =>
          one.actor === actor && statuses[i] === 'unsent' && !isQueueReceive(one as Call),
      )
      const context = call ?? operations.find((one) => one.actor === actor) ?? { actor, site: NO_SITE }
      this.add(context, { kind: 'crash', call: call === undefined ? null : this.describe(call) })
    }
  }

  private recordAssignments(to: Snapshot, actor: string): void {
    const from =
      this.snapshots.get(to.name) ??
      this.state.processes.find(({ snapshot }) => snapshot.name === to.name)?.snapshot
    this.snapshots.set(to.name, to)
    const [earlier, later] = [from?.changes ?? [], to.changes].map(
      (changes) => new Map(changes.flatMap(({ name, value }) => (name && value ? [[name, value]] : []))),
    )
    for (const name of new Set([...earlier!.keys(), ...later!.keys()]))
      if (earlier!.get(name) !== later!.get(name))
        this.add(
          { actor, site: NO_SITE },
          {
            kind: 'assign',
            name,
            value: later!.get(name) ?? new LiveProcess(this.model.app.program, to.name).quoteVariable(name),
          },
        )
  }

  /** Records the statements that now wait for a lock, and whatever has ended because its client is gone. */
  private recordConnections({ servers }: AppState): void {
    const inspections = this.model.servers.map(({ backend }, i) => backend.server.inspect(servers[i]!.data))
    const waits = inspections.flatMap((one) => one.waits)
    for (const { connection, blockedBy } of waits) {
      const sent = this.findLatest(connection)
      if (sent === undefined || sent.holder === this.findOwner(blockedBy)) continue
      sent.holder = this.findOwner(blockedBy)
      const written = [connection, blockedBy].flatMap((owner) => {
        const own = inspections[sent.call.server]!.uncommitted.filter((row) => row.connection === owner)
        return Array.from(
          Map.groupBy(own, ({ table }) => table),
          ([table, rows]) => ({
            actor: this.findOwner(owner),
            table,
            rows: describeRows(rows.map(({ before, after }) => (after ?? before) as object)),
          }),
        )
      })
      this.add(sent.call, { kind: 'block', sent: sent.index, holder: sent.holder, written })
    }
    const open = servers.flatMap(({ connections }) => connections).map(stripOrphanMarks)
    for (const sent of this.calls)
      if (sent.reply === null && sent.described.isSql && !open.includes(sent.channel))
        this.answered(sent.channel, NO_ANSWER)
    for (const connection of this.transactions.keys()) {
      if (open.includes(connection)) continue
      this.transactions.delete(connection)
      this.add({ actor: this.findOwner(connection), site: NO_SITE }, { kind: 'disconnect', connection })
    }
  }

  private recordExpiriesUntil(at: number): void {
    const { servers } = applyMove({ model: this.model, observer: {}, isTrial: true }, this.state, {
      kind: 'wait',
      at,
    })
    for (const [server, before] of this.state.servers.entries())
      if (servers[server] !== before) this.recordExpiry(server, before, servers[server]!)
  }

  private recordExpiry(server: number, before: ServerState, after: ServerState): void {
    const cached = this.model.servers[server]!
    const [earlier, later] = [before, after].map((state) =>
      Object.keys(cached.view(state, this.state.now)['keys']!),
    )
    const keys = earlier!.filter((key) => !later!.includes(key))
    if (keys.length === 0) return
    const by = this.add(null, { kind: 'expire', server: cached.declaration.name, keys })
    this.recordChange({ by, server, states: [before, after] })
  }

  private recordChange(change: Change): void {
    this.changes.push(change)
    for (const read of this.calls)
      if (read.isCurrent && read.reply !== null && this.compareAnswers(read, change)) read.isCurrent = false
  }

  /** Looks for a write that a statement has missed while it ran, or since its transaction began. */
  private explainOldAnswer(read: SentCall): void {
    const since = this.transactions.get(read.channel) ?? read.index
    const seesOwnRows = this.calls.some(
      ({ channel, index, hasWritten, described }) =>
        channel === read.channel &&
        index > since &&
        index < read.index &&
        hasWritten &&
        described.targets.some((target) => read.described.targets.includes(target)),
    )
    if (seesOwnRows) return
    const changes = this.changes.filter(({ by }) => by > since && this.events[by]!.actor !== read.call.actor)
    const latest = changes.findLast(({ server }) => server === read.call.server)
    if (latest === undefined || ask(this.model, this.state, latest.states[1], read.call) === read.reply)
      return
    for (const change of changes) this.compareAnswers(read, change)
    if ('missed' in this.events[read.index]!) read.isCurrent = false
  }

  /**
   * Returns whether a change alters a read's answer. If the read got the old one, and another actor made the change,
   * the read's event is marked as having missed it.
   */
  private compareAnswers(read: SentCall, { by, server, states }: Change): boolean {
    if (read.call.server !== server) return false
    const [before, after] = states.map((state) => ask(this.model, this.state, state, read.call))
    if (before === after || !before || !after) return false
    // Any other answer came from the reader's own rows, or from another snapshot.
    if (read.reply === before && this.events[by]!.actor !== read.call.actor) {
      const missed = {
        by,
        before: describeResult(read.described, before),
        after: describeResult(read.described, after),
      }
      this.events[read.index] = Object.assign({}, this.events[read.index], { missed })
    }
    return true
  }

  private findLatest(channel: string): SentCall | undefined {
    return this.calls.findLast((sent) => sent.channel === stripOrphanMarks(channel))
  }

  private findSent({ actor, site, command }: Call, reply: Settlement | null): SentCall | undefined {
    return this.calls.findLast(
      (sent) =>
        sent.call.actor === actor &&
        sent.call.site === site &&
        sent.call.command === command &&
        sent.reply === reply,
    )
  }

  private describe(call: Call): RaceCall {
    return describeCall(this.model.app.servers[call.server]!, call)
  }
}

/** A placeholder for the reply to a statement whose client has gone, since the server sends none. */
const NO_ANSWER = fulfill({ command: '', rowCount: null, rows: [] })
