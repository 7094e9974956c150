/**
 * Checks that named events occur in the runs of a scenario. A property that holds in a run where nothing
 * happens proves nothing, so a lesson cell names the events that make its run meaningful.
 */
import { canonicalText } from '../base/canonical.ts'
import { currentObserver, type HandlerObserver, observeHandlers } from '../node/handlerObserver.ts'
import type { Body } from '../node/node.ts'
import type { Model } from '../world/model.ts'
import { fieldOf } from './eventLog.ts'
import { firstBoot } from './firstBoot.ts'
import { type AbsentEvents, type Played, play } from './play.ts'
import { effectOf, type Run, Session } from './session.ts'

/** An event that must occur, written `TYPE[@NODE][:FIELD=VALUE...]`. */
interface EventPattern {
  readonly text: string
  readonly type: string
  readonly node: string | null
  readonly fields: readonly (readonly [path: string, value: string])[]
}

const PATTERN = /^([\w-]+)(?:@([\w-]+))?((?::[\w.-]+=[^:]*)*)$/

export function isEventPattern(text: string): boolean {
  return PATTERN.test(text)
}

/** Returns a test of whether an event at a node fits the pattern. */
export function eventMatcher(text: string): (at: string, body: Body) => boolean {
  const pattern = parsePattern(text)
  return (at, body) => matches(pattern, at, body)
}

function parsePattern(text: string): EventPattern {
  const [, type = text, node = null, settings = ''] = PATTERN.exec(text) ?? []
  const fields = [...settings.matchAll(/:([^=]+)=([^:]*)/g)].map(
    ([, path, value]) => [path!, value!] as const,
  )
  return { text, type, node, fields }
}

/** The patterns that no event has matched so far, and the types of the events that did occur. */
class EventWatch implements HandlerObserver {
  readonly types = new Set<string>()
  private readonly outer = currentObserver()

  constructor(
    public missing: readonly EventPattern[],
    private readonly model: Model,
  ) {}

  /** Records the events of a run, including the outputs of its first boot. */
  scan({ moments }: Run): void {
    for (const { choice, sent, outputs } of [...firstBoot(this.model).moments, ...moments]) {
      if (this.missing.length === 0) return
      if (choice.kind === 'deliver') this.see(choice.parcel.to, choice.parcel.body)
      if (choice.kind === 'fire') this.see(choice.node, { type: choice.timer, arg: choice.arg })
      for (const { node, body } of outputs) this.see(node, body)
      for (const { from, to, body } of sent) this.seeSend(from, to, body)
    }
    for (const { choice } of moments)
      if (choice.kind === 'restart') this.see(choice.node, { type: 'restart' })
  }

  enter: HandlerObserver['enter'] = (input) => this.outer?.enter(input)

  usedLate(): void {}

  leave: HandlerObserver['leave'] = ({ identity: { self }, event }, effects) => {
    if (this.missing.length === 0) return
    if (event.kind === 'receive') this.see(self, event.body)
    if (event.kind === 'timer') this.see(self, { type: event.timer, arg: event.arg })
    if (event.kind === 'start' && event.boot === 'restart') this.see(self, { type: 'restart' })
    for (const effect of effects) {
      if (effect.kind === 'output') this.see(self, effect.body)
      if (effect.kind === 'send') this.seeSend(self, effect.to, effect.body)
    }
  }

  /** Counts a reply as soon as it is sent, because a client has no handler that would report its arrival. */
  private seeSend(from: string, to: string, body: Body): void {
    if (this.model.nodes[to] !== undefined) return
    this.see(from, body)
    this.see(to, body)
  }

  private see(at: string, body: Body): void {
    this.types.add(body.type)
    if (this.missing.some((pattern) => matches(pattern, at, body)))
      this.missing = this.missing.filter((pattern) => !matches(pattern, at, body))
  }
}

function matches({ type, node, fields }: EventPattern, at: string, body: Body): boolean {
  return (
    type === body.type &&
    (node === null || node === at) &&
    fields.every(([path, value]) => {
      const found = fieldOf(body, path)
      return value === (typeof found === 'string' ? found : canonicalText(found))
    })
  )
}

/** Returns a clause such as `expire never occurs in it (the events are acquire, granted)`. */
export function absenceText({ events, instead }: AbsentEvents): string {
  const others = instead.length === 0 ? 'nothing does' : `the events are ${instead.join(', ')}`
  return `${events.join(' and ')} never ${events.length === 1 ? 'occurs' : 'occur'} in it (${others})`
}

type Lines = Parameters<typeof play>[1]

/**
 * Executes lines like `play`, and reports which of `events` never occurred. An event counts only if it occurs
 * in a run, or in a search from that run, in which some property holds.
 */
export function playRequiring(session: Session, lines: Lines, events: readonly string[]): Played {
  if (events.length === 0) return play(session, lines)
  const { run, written, onlooker } = session
  const saved = [...session.saved]
  const { absent, ...played } = playWatching(session, lines, events)
  if (absent.events.length === 0) return played
  if (onlooker?.helpers === undefined && onlooker?.crew === undefined) return { ...played, absent }
  // Other threads may have run the handlers in question, so repeat the lines on this thread alone.
  const alone = Object.assign(new Session(session), { run, written })
  alone.onlooker = { maxBytes: onlooker.maxBytes, seen: (progress) => onlooker.seen(progress) }
  for (const [name, one] of saved) alone.saved.set(name, one)
  const again = playWatching(alone, lines, events).absent
  return again.events.length === 0 ? played : { ...played, absent: again }
}

function playWatching(
  session: Session,
  lines: Lines,
  events: readonly string[],
): Played & { readonly absent: AbsentEvents } {
  const required = new RequiredEvents(events)
  const results = session.batch(() => lines.map((line) => required.play(session, line)))
  return {
    views: results.flatMap(({ views }) => views),
    verdicts: results.flatMap(({ verdicts }) => verdicts),
    absent: required.absent,
  }
}

/** Tracks the required events of a scenario while its lines are executed one by one. */
export class RequiredEvents {
  private missing: readonly EventPattern[]
  private readonly types = new Set<string>()

  constructor(events: readonly string[]) {
    this.missing = events.map(parsePattern)
  }

  get absent(): AbsentEvents {
    return { events: this.missing.map(({ text }) => text), instead: [...this.types].sort() }
  }

  play(session: Session, line: Lines[number]): Played {
    if (this.missing.length === 0) return play(session, [line])
    // Other commands also call handlers, but only to list the steps that could be taken.
    const isSearch = effectOf(line.text, session) === 'searches' && session.run !== null
    const search = isSearch ? new EventWatch(this.missing, session.current.model) : null
    const played =
      search === null ? play(session, [line]) : observeHandlers(search, () => play(session, [line]))
    if (session.run === null || !played.verdicts.some(({ kind }) => kind === 'held')) return played
    const watch = search ?? new EventWatch(this.missing, session.run.model)
    watch.scan(session.run)
    this.missing = watch.missing
    for (const type of watch.types) this.types.add(type)
    return played
  }
}
