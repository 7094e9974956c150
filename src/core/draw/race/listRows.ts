/** Groups the events of a race into rows, and words them. */
import { isCallee, shortenActor } from '../../base/app/names.ts'
import type { Race, RaceCall, RaceEvent, SlowCall } from '../../base/app/race.ts'
import type { RaceRow, RowPart } from '../../base/app/raceView.ts'
import { wordDuration } from '../../base/app/wordDuration.ts'
import { sum } from '../../base/collections.ts'
import type { SourceLine } from '../../base/sourceLine.ts'
import { data, type LocalizableText, label, listed, sentence } from '../../base/text/localizableText.ts'
import { findLoss, type Send } from './missedWrites.ts'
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
  label?: LocalizableText
}

type EventOf<Kind> = RaceEvent & { readonly kind: Kind }

const MAX_RESULT = 56
/** A longer result of a request is left out, unless the invariant has read it. */
const MAX_UNREAD_RESULT = 24
/** A longer call is spelled out only once. */
const MAX_REPEATED_CALL = 160
/** The number of logged lines to show at each end of a run. */
const LOGS_PER_END = 10
const MAX_LOG = 1000

export function listRows(race: Race): DraftRow[] {
  const list = new RowList(race)
  for (const index of race.events.keys()) list.take(index)
  return list.rows
}

class RowList {
  readonly rows: DraftRow[] = []
  /** The calls that were sent, but whose senders have timed out or crashed. */
  private readonly abandoned = new Set<number>()
  /** The late calls that share the row of their timeout or crash. */
  private readonly merged = new Map<number, DraftRow>()
  /** The timeouts and crashes whose calls arrive later. */
  private readonly overtaken: ReadonlySet<number>
  private readonly logCount: number
  private logsTaken = 0
  private index = 0

  constructor(private readonly race: Race) {
    const { events } = race
    this.logCount = events.filter(({ kind }) => kind === 'log').length
    this.overtaken = new Set(
      events.flatMap((event, i) => (event.kind === 'send' && event.isLate ? findLoss(events, i) : [])),
    )
  }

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
        return this.takeThrow(event)
      case 'log':
        return this.takeLog(event)
      case 'retry':
        if (this.own?.sign !== 'fault' && this.own !== undefined) this.own.sign = 'retry'
        return this.addAside(sentence`the client retries`, { sign: 'retry' })
      case 'start':
        return this.takeStart(event)
      case 'assign':
        return this.takeAssignment(event)
      case 'rest':
        return this.endRound()
      case 'poolWait':
        return this.add([part('wait', sentence`waits for a free connection`)], { sign: 'wait' })
      case 'idleClose':
        // The timer that has led here is the pool's own.
        if (this.rows.at(-1)?.sign === 'timer') this.rows.pop()
        return this.add([part('fault', sentence`the pool closes an idle connection`)], { sign: 'timer' })
      case 'stuck':
        return this.takeStuck()
      case 'wake':
        return this.takeWake(event)
      case 'time':
        return this.takeTime(event)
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
  private addAside(text: LocalizableText, alone: Partial<DraftRow> = {}): void {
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
    row.parts = row.parts.filter(({ role }) => role !== 'unfinished')
    return row
  }

  private takeCall({ call, callee }: Send): void {
    if (call.role === 'ack' || call.role === 'nack') {
      this.addAside(call.role === 'ack' ? label('acks') : sentence`gives the message back`)
      return this.endRound()
    }
    if (callee !== undefined) return this.add([quote(call)], { link: { kind: 'call', actor: callee } })
    this.add([this.quoteOnce(call), part('unfinished', label('starts'))])
  }

  private quoteOnce(call: RaceCall): RowPart {
    const first = this.rows.find(({ parts }) => parts[0]!.text === call.text)
    if (first === undefined || call.text.length <= MAX_REPEATED_CALL) return quote(call)
    return part('event', sentence`the same ${data(call.verb)} as ${data(shortenActor(first.actor!))}'s above`)
  }

  /** A call that takes effect before anything else happens shares the row of its timeout or crash. */
  private takeLateCall({ call, callee, actor }: Send): void {
    const { events } = this.race
    this.abandoned.add(this.index)
    const link = callee === undefined ? {} : { link: { kind: 'call', actor: callee } as const }
    const loss = findLoss(events, this.index)
    const row = this.rows.findLast(
      (one) => one.actor !== actor || one.parts.some(({ role }) => role === 'call'),
    )
    const isNext = row?.events.includes(loss) === true
    const hasEffect = this.hasCommitted(this.index, this.event.step)
    if (isNext && hasEffect) {
      const text =
        events[loss]!.kind === 'crash'
          ? sentence`takes effect, but ${data(shortenActor(actor!))} crashes before the reply`
          : sentence`times out, but takes effect`
      row.parts = [quote(call), part('fault', text), ...row.parts.filter(({ role }) => role === 'aside')]
      this.merged.set(this.index, row)
      return this.extend(row, [])
    }
    const text = hasEffect ? sentence`arrives late, and takes effect` : sentence`arrives late`
    this.add([isNext ? recall(call) : quote(call), part('fault', text)], {
      sign: 'fault',
      isAbandoned: true,
      ...link,
    })
  }

  private hasCommitted(sent: number, step: number): boolean {
    return this.race.events.some(
      (event) => event.kind === 'write' && event.sent === sent && event.isCommitted && event.step === step,
    )
  }

  private takeWait({ sent, holder, actor }: EventOf<'block'>): void {
    const waits = part('wait', describeWait(actor!, holder))
    const row = this.reopen(sent)
    if (row === undefined) this.add([recall(this.getSend(sent).call), waits], { sign: 'wait' })
    else this.extend(row, [waits], { sign: 'wait' })
  }

  private takeAnswer({ sent, result, step }: EventOf<'answer'>): void {
    const { call, callee, missed } = this.getSend(sent)
    if (this.merged.has(sent)) return this.extend(this.merged.get(sent)!, [])
    if (result.kind === 'deadLetter') return this.extend(this.own!, [part('error', wordResult(result, 0)!)])
    if (call.role === 'ack' || call.role === 'nack') return
    if (result.kind === 'error' && result.isDeadlock) this.showClosingWait()
    const isAbandoned = this.abandoned.has(sent)
    if (callee !== undefined) {
      const last = this.rows.at(-1)!
      if (last.actor === callee && !isAbandoned)
        this.extend(last, [], { link: { kind: 'return', actor: this.event.actor! } })
      return
    }
    const text = wordResult(result, MAX_RESULT)
    const isAmbiguous = missed !== undefined && text?.text === wordResult(missed.after, MAX_RESULT)?.text
    const isError = ['error', 'rolledBack', 'deduplicated', 'aborted'].includes(result.kind)
    const parts =
      text === null
        ? []
        : [
            part(
              isError ? 'error' : 'answer',
              isAmbiguous ? wordDifference(result, missed.after, MAX_RESULT) : text,
            ),
          ]
    const row = this.reopen(sent)
    if (row !== undefined) return this.extend(row, parts)
    const hasWaited = this.race.events.some((event) => event.kind === 'block' && event.sent === sent)
    const how = part('event', hasWaited ? sentence`stops waiting` : label('finishes'))
    if (isAbandoned && this.hasCommitted(sent, step)) parts.push(part('fault', sentence`takes effect anyway`))
    this.add([recall(call), how, ...parts], { isAbandoned, sign: hasWaited ? 'resume' : undefined })
  }

  /** The statement that closes a deadlock has no `block` event if aborting the victim frees its lock in the same step. */
  private showClosingWait(): void {
    const { step, actor: victim } = this.event
    const events = this.race.events.filter((event) => event.step === step)
    const send = events.find((event) => event.kind === 'send')
    if (send === undefined) return
    const sent = this.race.events.indexOf(send)
    if (events.some((event) => (event.kind === 'block' || event.kind === 'answer') && event.sent === sent))
      return
    const row = this.reopen(sent)
    if (row === undefined) return
    row.parts.push(part('wait', sentence`waits for ${data(shortenActor(victim!))}'s lock`))
    row.sign = 'wait'
  }

  private takeReply({ sent }: EventOf<'receive'>): void {
    const last = this.rows.at(-1)
    const { call } = this.getSend(sent)
    if (this.own !== undefined || last?.link?.actor === this.event.actor) return this.extend(last!, [])
    // The delay matters only if time has passed, or memory has changed. A player also shows the last move.
    const { events } = this.race
    const matters = events.slice(sent, this.index).some(({ kind }) => kind === 'time' || kind === 'assign')
    if (call.role === undefined && (matters || this.index === events.length - 1))
      this.add([part('quiet', sentence`gets the reply to ${data(call.verb)}`)])
  }

  private takeTimeout({ call, sent }: EventOf<'timeout'>): void {
    if (sent === null) {
      const isLost = !this.overtaken.has(this.index) && this.race.violation !== null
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
    const crashes = this.overtaken.has(this.index)
      ? sentence`crashes just after sending`
      : sentence`crashes before`
    const parts = call === null ? [part('fault', label('crashes'))] : [part('fault', crashes), quote(call)]
    this.add(parts, { sign: 'fault', isLast: true })
  }

  private takeReturn({ text, actor }: EventOf<'return' | 'throw' | 'log'>): void {
    const { violation } = this.race
    const isUnread = violation?.readings.every((one) => one.kind !== 'result' || one.name !== actor) ?? false
    const isSilent =
      text === 'undefined' || (isUnread && !isCallee(actor!) && text.length > MAX_UNREAD_RESULT)
    const returns = isSilent ? label('returns') : sentence`returns ${data(clip(text, MAX_RESULT))}`
    if (this.own !== undefined && this.own.link === undefined)
      this.extend(this.own, isSilent ? [] : [part('aside', returns)], { isLast: true })
    else if (isSilent && !isCallee(actor!) && this.rows.some((row) => row.actor === actor)) this.endRound()
    else this.add([part('event', returns)], { isLast: true })
  }

  private takeThrow({ text, actor }: EventOf<'return' | 'throw' | 'log'>): void {
    const next = this.race.events.find((event, i) => i > this.index && event.actor === actor)
    const isGivenBack = next?.kind === 'send' && next.call.role === 'nack'
    this.add([part('event', sentence`throws ${data(text)}`)], { isLast: !isGivenBack })
  }

  private takeLog({ text }: EventOf<'return' | 'throw' | 'log'>): void {
    const omitted = this.logCount - 2 * LOGS_PER_END
    const position = this.logsTaken++ - LOGS_PER_END
    if (omitted < 2 || position < 0 || position >= omitted)
      this.add([part('quiet', data(clip(text, MAX_LOG)))], { sign: 'log' })
    else if (position === 0)
      this.add([part('quiet', sentence`(${omitted} logged lines aren't shown)`)], { sign: 'log' })
  }

  private takeStart({ matters, actor }: EventOf<'start'>): void {
    const next = this.race.events[this.index + 1]
    if (next === undefined || (matters && next.actor !== actor)) this.add([part('quiet', label('starts'))])
  }

  private takeAssignment({ name, value }: EventOf<'assign'>): void {
    this.addAside(
      value === null
        ? sentence`restores ${data(name)}`
        : sentence`sets ${data(name)} to ${data(clip(value, MAX_RESULT))}`,
    )
  }

  private takeStuck(): void {
    const row = this.rows.findLast(({ actor }) => actor === this.event.actor)
    const never = part('fault', sentence`never finishes`)
    if (row?.sign === 'wait') row.parts.push(never)
    else this.add([never], { sign: 'wait' })
  }

  private takeWake({ ms, pending, slow }: EventOf<'wake'>): void {
    const note = pending === null ? [] : [part('note', sentence`(no reply to ${data(pending.verb)} yet)`)]
    if (slow !== undefined) note.push(part('fault', wordSlowCall(slow)))
    this.add([part('quiet', sentence`wakes after ${wordDuration(ms)}`), ...note], { sign: 'timer' })
  }

  private takeTime({ ms, isPause }: EventOf<'time'>): void {
    if (isPause) return this.add([part('fault', sentence`a pause of ${wordDuration(ms)}`)], { sign: 'fault' })
    const earlier = this.own?.events.map((i) => this.race.events[i]!) ?? []
    const waits = earlier.flatMap((event) => (event.kind === 'time' && !event.isPause ? event.ms : []))
    const continues = waits.length > 0 && waits.length === earlier.length
    const parts = [part('wait', sentence`${wordDuration(continues ? sum(waits) + ms : ms)} later`)]
    if (continues) this.extend(this.own!, [], { parts })
    else this.add(parts, { sign: 'timer' })
  }

  private takeExpiry({ keys, server }: EventOf<'expire'>): void {
    const text = part('expiry', sentence`${listed(keys)} expires in ${data(server)}`)
    const isAfterTime = this.own?.events.some((i) => this.race.events[i]!.kind === 'time')
    if (isAfterTime) this.extend(this.own!, [text])
    else this.add([text], { sign: 'timer' })
  }

  private endRound(): void {
    const row = this.rows.findLast(({ actor }) => actor === this.event.actor)
    if (row !== undefined) row.isLast = true
  }
}

function part(role: RowPart['role'], text: LocalizableText): RowPart {
  return { ...text, role }
}

function quote({ text }: RaceCall): RowPart {
  return part('call', data(text))
}

/** Refers to a call that an earlier row has spelled out. */
function recall({ verb }: RaceCall): RowPart {
  return part('call', data(`…${verb}`))
}

function wordSlowCall({ actor, verb, ms }: SlowCall): LocalizableText {
  return sentence`while ${data(shortenActor(actor))}'s ${data(verb)} takes ${wordDuration(ms)}`
}

/** If the server doesn't say who holds the lock, `holder` lists the candidates, which may include the waiter. */
function describeWait(waiter: string, holder: string): LocalizableText {
  if (holder === waiter) return sentence`waits for its own lock, which another connection holds`
  const holders = holder.split(' | ')
  const others = data(shortenActor(holders.filter((one) => one !== waiter).join(' | ')))
  return holders.includes(waiter)
    ? sentence`waits for ${others}'s lock, or its own`
    : sentence`waits for ${others}'s lock`
}
