/** Applies moves, and records their events for the picture of a race. */
import type { Happening, RaceCall, RaceEvent } from '../../base/app/race.ts'
import { applyMove } from '../model/applyMove.ts'
import type { AppModel } from '../model/appModel.ts'
import type { ServerState } from '../model/cachedServer.ts'
import type { Draft } from '../model/draft.ts'
import { isReceive } from '../model/processMoves.ts'
import type { Edge, Process } from '../model/snapshots.ts'
import type { AppState, Move, Observer } from '../model/state.ts'
import { type Call, type Context, type Effects, NO_SITE, type Timer } from '../process/program.ts'
import { encode, fulfill, isRejection, readSettlement, type Settlement } from '../process/values.ts'
import { ask } from './askAgain.ts'
import { describeCall, describeResult, locateSite, quoteValue } from './describeCall.ts'

/** A call that has reached its server. */
interface Sent {
  /** The index of its event. */
  readonly index: number
  readonly call: Call
  readonly described: RaceCall
  readonly channel: string
  reply: Settlement | null
  hasWritten: boolean
  holder: string | null
  /** Whether it has read something that hasn't changed since. */
  isCurrent: boolean
}

export class Recorder implements Observer {
  readonly events: RaceEvent[] = []
  private readonly calls: Sent[] = []
  /** The channels that have an explicit transaction open. */
  private readonly transactions = new Set<string>()
  private state: AppState
  private move: Move = { kind: 'begin' }
  private step = 0
  /** The call that the server is working on. */
  private running: Sent | undefined

  constructor(private readonly model: AppModel) {
    this.state = model.empty
  }

  apply(state: AppState, move: Move, picks: readonly number[], step: number): Draft {
    this.state = state
    this.move = move
    this.step = step
    this.running = move.kind === 'act' ? this.findLatest(move.action.target) : undefined
    this.announce(move)
    const next = applyMove({ model: this.model, observer: this, isTrial: false }, state, move, picks)
    if (move.kind === 'resend') this.addFault('resend', move.process, move.index)
    this.recordConnections(next)
    return next
  }

  add(context: Context | null, happening: Happening): number {
    const place = locateSite(this.model.app.program, context?.site ?? NO_SITE)
    return this.events.push({ step: this.step, actor: context?.actor ?? null, place, ...happening }) - 1
  }

  /** Returns the actor that has last used a connection. */
  findOwner(channel: string): string {
    return this.findLatest(channel)?.call.actor ?? channel.split('~')[0]!
  }

  sent(call: Call, channel: string): void {
    const { kind } = this.model.app.servers[call.server]!
    const described = this.describe(call)
    const isLate = this.move.kind === 'arrive'
    const index = this.add(call, {
      kind: 'send',
      call: described,
      connection: channel,
      isLate,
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
    if (described.role === 'begin') this.transactions.add(channel)
    if (described.role === 'commit' || described.role === 'rollback') this.transactions.delete(channel)
  }

  stepped(server: number, before: ServerState, after: ServerState): void {
    const { running, move, model } = this
    const cached = model.servers[server]!
    if (move.kind === 'act' && move.action.kind === 'expire') return this.recordExpiry(server, before, after)
    if (running?.call.server !== server || running.reply !== null) return
    const isCommitted =
      encode(cached.view(before, this.state.now)) !== encode(cached.view(after, this.state.now))
    const [earlier, later] = [before, after].map(({ data }) =>
      cached.backend.server
        .inspect(data)
        .uncommitted.filter(({ connection }) => connection.replace(/†+$/, '') === running.channel)
        .map((row) => encode([row.before, row.after])),
    )
    if (!isCommitted && later!.length <= earlier!.length && later!.every((row) => earlier!.includes(row)))
      return
    running.hasWritten = true
    const index = this.add(running.call, { kind: 'write', sent: running.index, isCommitted })
    if (isCommitted) this.findMissed(index, server, before, after)
  }

  answered(channel: string, reply: Settlement): void {
    const sent = this.findLatest(channel)
    if (sent === undefined) return
    sent.reply = reply
    const { kind } = this.model.app.servers[sent.call.server]!
    let result = describeResult(sent.described, reply)
    if (kind === 'queue' && sent.described.role === undefined)
      result = { kind: sent.hasWritten ? 'done' : 'deduplicated' }
    this.add(sent.call, { kind: 'answer', sent: sent.index, result })
    if (sent.hasWritten || isRejection(reply)) sent.isCurrent = false
  }

  ran({ effects }: Edge): void {
    for (const { kind, text, actor, site } of effects.asides)
      this.add(
        { actor: actor || this.running!.call.actor, site },
        kind === 'poolWait' ? { kind } : { kind, text },
      )
  }

  finished({ actor, site, result }: Effects['finished'][number]): void {
    this.add(
      { actor, site },
      { kind: isRejection(result) ? 'throw' : 'return', text: quoteValue(readSettlement(result)) },
    )
  }

  retried(actor: string): void {
    this.add({ actor, site: NO_SITE }, { kind: 'retry' })
  }

  private announce(move: Move): void {
    switch (move.kind) {
      case 'start':
        return void this.add({ actor: move.request, site: NO_SITE }, { kind: 'start' })
      case 'afterwards':
        return void this.add(null, { kind: 'afterwards' })
      case 'duplicate':
        return void this.add(null, { kind: 'redeliver', server: this.model.app.servers[move.server]!.name })
      case 'wait':
      case 'pause':
        this.add(null, { kind: 'time', ms: move.at - this.state.now, isPause: move.kind === 'pause' })
        return this.recordExpiriesUntil(move.at)
      case 'fire': {
        const timer = move.process.snapshot.operations[move.index] as Timer
        if (this.model.isTimed) this.recordExpiriesUntil(move.at)
        return void this.add(
          timer,
          timer.kind === 'round' ? { kind: 'round' } : { kind: 'wake', ms: timer.ms },
        )
      }
      case 'receive': {
        const call = move.process.snapshot.operations[move.index] as Call
        const sent = this.findSent(call, move.process.statuses[move.index] as Settlement)
        return void (sent && this.add(call, { kind: 'receive', sent: sent.index }))
      }
      case 'timeOut':
        return this.addFault('timeout', move.process, move.index)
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

  private addCrash({ snapshot: { actors, operations, isShared, home }, statuses }: Process): void {
    const victims = new Set([...actors, ...operations.map(({ actor }) => actor), ...(isShared ? [] : [home])])
    if (victims.size === 0) this.add(null, { kind: 'crash', call: null })
    for (const actor of victims) {
      const call = operations.find(
        (one, i): one is Call => one.actor === actor && statuses[i] === 'unsent' && !isReceive(one as Call),
      )
      const context = call ?? operations.find((one) => one.actor === actor) ?? { actor, site: NO_SITE }
      this.add(context, { kind: 'crash', call: call === undefined ? null : this.describe(call) })
    }
  }

  /** Records the statements that now wait for a lock, and whatever has ended because its client is gone. */
  private recordConnections({ servers }: AppState): void {
    const waits = this.model.servers.flatMap(
      ({ backend }, i) => backend.server.inspect(servers[i]!.data).waits,
    )
    for (const { connection, blockedBy } of waits) {
      const sent = this.findLatest(connection)
      if (sent === undefined || sent.holder === this.findOwner(blockedBy)) continue
      sent.holder = this.findOwner(blockedBy)
      this.add(sent.call, { kind: 'block', sent: sent.index, holder: sent.holder })
    }
    const open = servers
      .flatMap(({ connections }) => connections)
      .map((channel) => channel.replace(/†+$/, ''))
    for (const sent of this.calls)
      if (sent.reply === null && sent.described.isSql && !open.includes(sent.channel))
        this.answered(sent.channel, NO_ANSWER)
    for (const connection of this.transactions) {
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
    if (keys.length > 0)
      this.findMissed(
        this.add(null, { kind: 'expire', server: cached.declaration.name, keys }),
        server,
        before,
        after,
      )
  }

  /** Asks each earlier read again, before and after a change of the committed data. */
  private findMissed(by: number, server: number, ...states: [ServerState, ServerState]): void {
    for (const read of this.calls.filter(({ isCurrent, call }) => isCurrent && call.server === server)) {
      const [before, after] = states.map((state) => ask(this.model, this.state, state, read.call))
      if (before === after || !before || !after || read === this.running) continue
      read.isCurrent = false
      if (this.events[by]!.actor === read.call.actor) continue
      const missed = {
        by,
        before: describeResult(read.described, before),
        after: describeResult(read.described, after),
      }
      // An answer that the committed data doesn't explain came from the reader's own rows, or from an older snapshot.
      if (read.reply === null || read.reply === before)
        this.events[read.index] = Object.assign({}, this.events[read.index], { missed })
    }
  }

  private findLatest(channel: string): Sent | undefined {
    return this.calls.findLast((sent) => sent.channel === channel.replace(/†+$/, ''))
  }

  private findSent({ actor, site, command }: Call, reply: Settlement | null): Sent | undefined {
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

/** A server tells nobody how a statement has ended if its client is gone. */
const NO_ANSWER = fulfill({ command: '', rowCount: null, rows: [] })
