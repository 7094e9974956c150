/** Groups the events of a race into rows, and words them. */
import type { Race, RaceCall, RaceEvent } from '../../base/app/race.ts'
import type { RaceRow, RowPart } from '../../base/app/raceView.ts'
import type { SourceLine } from '../../base/sourceLine.ts'
import { data, label, listed, sentence, type Worded } from '../../base/worded.ts'
import type { Send } from './missedWrites.ts'
import { clip, wordDifference, wordResult } from './resultText.ts'

/** A row that has no lane yet. */
export interface DraftRow {
  step: number
  readonly actor: string | null
  place: SourceLine | null
  /** The indexes of the events that it shows. */
  readonly events: number[]
  parts: RowPart[]
  /** Unset for an ordinary call, whose sign depends on its transaction. */
  sign?: RaceRow['sign'] | undefined
  link?: { readonly kind: 'call' | 'return'; readonly actor: string }
  /** Whether the actor's request, or its round of work, is over. */
  isLast?: boolean
  /** Whether it shows a call whose sender no longer waits for it. */
  isAbandoned?: boolean
  label?: Worded
}

type EventOf<Kind> = RaceEvent & { readonly kind: Kind }

const MAX_RESULT = 56
const STARTS: RowPart = { ...label('starts…'), role: 'quiet' }

export function listRows(race: Race): DraftRow[] {
  const list = new RowList(race)
  for (const index of race.events.keys()) list.take(index)
  return list.rows
}

export function nameActor(actor: string): string {
  return actor.split('›').slice(-2).join('›')
}

class RowList {
  readonly rows: DraftRow[] = []
  /** The calls that were sent, but whose senders have timed out or crashed. */
  private readonly abandoned = new Set<number>()
  private index = 0

  constructor(private readonly race: Race) {}

  take(index: number): void {
    this.index = index
    const event = this.event
    switch (event.kind) {
      case 'send':
        return event.isLate ? this.takeLateCall(event) : this.takeCall(event)
      case 'write':
        return
      case 'block':
        return this.takeWait(event)
      case 'answer':
        return this.takeAnswer(event)
      case 'receive':
        return this.takeReply(event)
      case 'timeout':
        return this.takeTimeout(event)
      case 'resend':
        return this.takeResend(event)
      case 'crash':
        return this.takeCrash(event)
      case 'disconnect':
        return this.addAside(sentence`the server rolls its transaction back`, { isAbandoned: true })
      case 'return':
        return this.takeReturn(event)
      case 'throw':
        return this.add([part('event', sentence`throws ${data(event.text)}`)], { isLast: true })
      case 'log':
        return this.add([part('quiet', data(event.text))], { sign: 'log' })
      case 'retry':
        if (this.own?.sign !== 'fault' && this.own !== undefined) this.own.sign = 'retry'
        return this.addAside(sentence`the client retries`, { sign: 'retry' })
      case 'start':
        if (this.race.events[index + 1]?.actor !== event.actor) this.add([part('quiet', label('starts'))])
        return
      case 'round':
        return this.endRound()
      case 'poolWait':
        return this.add([part('wait', sentence`waits for a free connection`)], { sign: 'wait' })
      case 'stuck':
        return this.takeStuck()
      case 'wake':
        return this.add([part('quiet', sentence`wakes after ${wordDuration(event.ms)}`)], { sign: 'timer' })
      case 'time':
        return event.isPause
          ? this.add([part('fault', sentence`everything pauses for ${wordDuration(event.ms)}`)], {
              sign: 'fault',
            })
          : this.add([part('wait', sentence`${wordDuration(event.ms)} later`)], { sign: 'timer' })
      case 'expire':
        return this.takeExpiry(event)
      case 'redeliver':
        return this.add([part('fault', sentence`${data(event.server)} will deliver a message again`)], {
          sign: 'fault',
        })
      case 'afterwards':
        return this.add([part('quiet', sentence`afterwards, once all of the above has finished:`)], {
          sign: 'timer',
        })
    }
  }

  private get event(): RaceEvent {
    return this.race.events[this.index]!
  }

  /** The last row, if it belongs to the actor of the current event. */
  private get own(): DraftRow | undefined {
    const last = this.rows.at(-1)
    return last?.actor === this.event.actor ? last : undefined
  }

  private add(parts: RowPart[], more: Partial<DraftRow> = {}): void {
    const { step, actor, place } = this.event
    this.rows.push({ step, actor, place, events: [this.index], parts, ...more })
  }

  private extend(row: DraftRow, parts: readonly RowPart[], more: Partial<DraftRow> = {}): void {
    row.events.push(this.index)
    Object.assign(row, { step: this.event.step, parts: [...row.parts, ...parts] }, more)
  }

  /** `alone` applies only if the text needs a row of its own. */
  private addAside(text: Worded, alone: Partial<DraftRow> = {}): void {
    if (this.own === undefined) this.add([part('event', text)], alone)
    else this.extend(this.own, [part('aside', text)])
  }

  private getSend(sent: number): Send {
    return this.race.events[sent] as Send
  }

  /** Returns the call's row, ready to be completed, unless another row has intervened. */
  private reopen(sent: number): DraftRow | undefined {
    const row = this.rows.at(-1)
    if (!row?.events.includes(sent) || row.sign === 'wait') return undefined
    row.parts = row.parts.filter((one) => one !== STARTS)
    return row
  }

  private takeCall({ call, callee }: Send): void {
    if (call.role === 'receive') this.endRound()
    if (call.role === 'ack') {
      this.addAside(sentence`acks the message`)
      return this.endRound()
    }
    if (call.role === 'nack')
      return this.add([part('quiet', sentence`gives the message back`)], { isLast: true })
    if (callee !== undefined) return this.add([quote(call)], { link: { kind: 'call', actor: callee } })
    this.add([quote(call), STARTS])
  }

  private takeLateCall({ call, callee }: Send): void {
    this.abandoned.add(this.index)
    const link = callee === undefined ? {} : { link: { kind: 'call', actor: callee } as const }
    const text = this.hasCommitted(this.index)
      ? sentence`arrives anyway, and takes effect`
      : sentence`arrives anyway`
    const isFresh =
      this.rows.findLast((row) => !row.isLast || row.sign === 'fault')?.actor === this.event.actor
    const name =
      isFresh && this.findLoss(call) === this.rows.findLast(isAboutCall) ? recall(call) : quote(call)
    this.add([name, part('fault', text)], { sign: 'fault', isAbandoned: true, ...link })
  }

  /** Returns the row in which the current actor gave up on a call. */
  private findLoss(call: RaceCall): DraftRow | undefined {
    return this.rows.findLast(({ actor, events }) =>
      events.some((i) => {
        const event = this.race.events[i]!
        const isLoss = event.kind === 'timeout' || event.kind === 'crash'
        return isLoss && actor === this.event.actor && event.call?.text === call.text
      }),
    )
  }

  private hasCommitted(sent: number): boolean {
    const { events } = this.race
    return events.some(
      (event) =>
        event.kind === 'write' && event.sent === sent && event.isCommitted && event.step === this.event.step,
    )
  }

  private takeWait({ sent, holder }: EventOf<'block'>): void {
    const waits = part('wait', sentence`waits for ${data(nameActor(holder))}'s lock`)
    const row = this.reopen(sent)
    if (row === undefined) this.add([recall(this.getSend(sent).call), waits], { sign: 'wait' })
    else this.extend(row, [waits], { sign: 'wait' })
  }

  private takeAnswer({ sent, result }: EventOf<'answer'>): void {
    const { call, callee, missed } = this.getSend(sent)
    if (call.role === 'ack' || call.role === 'nack') return
    const isAbandoned = this.abandoned.has(sent)
    if (callee !== undefined) {
      const last = this.rows.at(-1)!
      if (last.actor === callee && !isAbandoned)
        this.extend(last, [], { link: { kind: 'return', actor: this.event.actor! } })
      return
    }
    const isClipped = wordResult(result, MAX_RESULT)?.text !== wordResult(result, Infinity)?.text
    const text =
      missed && isClipped ? wordDifference(result, missed.after, MAX_RESULT) : wordResult(result, MAX_RESULT)
    const isError = ['error', 'rolledBack', 'deduplicated'].includes(result.kind)
    const parts = text === null ? [] : [part(isError ? 'error' : 'result', text)]
    const row = this.reopen(sent)
    if (row !== undefined) return this.extend(row, parts)
    const hasWaited = this.race.events.some((event) => event.kind === 'block' && event.sent === sent)
    const how = part('event', hasWaited ? sentence`stops waiting` : label('finishes'))
    this.add([recall(call), how, ...parts], { isAbandoned, sign: hasWaited ? 'resume' : undefined })
  }

  private takeReply({ sent }: EventOf<'receive'>): void {
    const last = this.rows.at(-1)
    const { call } = this.getSend(sent)
    if (this.own !== undefined || last?.link?.actor === this.event.actor) return this.extend(last!, [])
    const next = this.race.events[this.index + 1]
    if (call.role === 'ack' || (next?.actor === this.event.actor && next.kind === 'return')) return
    this.add([part('quiet', sentence`gets the reply to ${data(call.verb)}`)])
  }

  private takeTimeout({ call, sent, actor }: EventOf<'timeout'>): void {
    if (sent === null) {
      const arrives = this.race.events
        .slice(this.index)
        .some(
          (one) => one.kind === 'send' && one.isLate && one.actor === actor && one.call.text === call.text,
        )
      const isLost = !arrives && this.race.violation !== null
      const text = isLost ? sentence`times out, and has no effect` : sentence`times out`
      return this.add([quote(call), part('fault', text)], { sign: 'fault' })
    }
    this.abandoned.add(sent)
    const isServed = this.getSend(sent).callee !== undefined
    const text = isServed ? sentence`times out, but ${data(call.server)} carries on` : sentence`times out`
    this.add([recall(call), part('fault', text)], { sign: 'fault' })
  }

  private takeResend({ call, step }: EventOf<'resend'>): void {
    const lost = part('fault', sentence`the reply is lost, so the client sends it again`)
    if (this.own?.step === step) this.extend(this.own, [lost], { sign: 'fault' })
    else this.add([quote(call), lost], { sign: 'fault' })
  }

  private takeCrash({ call, actor }: EventOf<'crash'>): void {
    for (const [i, event] of this.race.events.slice(0, this.index).entries())
      if (event.kind === 'send' && event.actor === actor) this.abandoned.add(i)
    const arrives = this.race.events
      .slice(this.index)
      .some((one) => one.kind === 'send' && one.isLate && one.actor === actor && one.call.text === call?.text)
    const crashes = arrives ? sentence`crashes just after sending` : sentence`crashes before`
    const parts = call === null ? [part('fault', label('crashes'))] : [part('fault', crashes), quote(call)]
    this.add(parts, { sign: 'fault', isLast: true })
  }

  private takeReturn({ text, actor }: EventOf<'return'>): void {
    const isSilent = text === 'undefined'
    const returns = isSilent ? label('returns') : sentence`returns ${data(clip(text, MAX_RESULT))}`
    if (this.own !== undefined && this.own.link === undefined)
      this.extend(this.own, isSilent ? [] : [part('aside', returns)], { isLast: true })
    else if (isSilent && !actor!.includes('›') && this.rows.some((row) => row.actor === actor))
      this.endRound()
    else this.add([part('event', returns)], { isLast: true })
  }

  private takeStuck(): void {
    const row = this.rows.findLast(({ actor }) => actor === this.event.actor)
    const forever = label('forever')
    if (row?.sign === 'wait') row.parts.push(part('fault', forever))
    else this.add([part('fault', sentence`never finishes`)], { sign: 'wait' })
  }

  private takeExpiry({ keys, server, step }: EventOf<'expire'>): void {
    const text = part('wait', sentence`${listed(keys)} expires in ${data(server)}`)
    if (this.own?.step === step) this.extend(this.own, [{ ...text, role: 'aside' }])
    else this.add([text], { sign: 'timer' })
  }

  private endRound(): void {
    const row = this.rows.findLast(({ actor }) => actor === this.event.actor)
    if (row !== undefined) row.isLast = true
  }
}

function part(role: RowPart['role'], text: Worded): RowPart {
  return { ...text, role }
}

function quote({ text }: RaceCall): RowPart {
  return part('call', data(text))
}

/** Refers to a call that an earlier row has spelled out. */
function recall({ verb }: RaceCall): RowPart {
  return part('call', data(`…${verb}`))
}

function isAboutCall({ parts }: DraftRow): boolean {
  return parts.some(({ role }) => role === 'call')
}

function wordDuration(ms: number): Worded {
  const units = [
    [3_600_000, 'h'],
    [60_000, 'min'],
    [1000, 's'],
  ] as const
  const [size, unit] = units.find(([one]) => ms >= one && (ms % one === 0 || one === 1000)) ?? [1, 'ms']
  return data(`${ms / size} ${unit}`)
}
