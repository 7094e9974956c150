/** The boundary between the checker and an application's code. Only text and numbers cross it. */
import type { AppSite } from '../../base/app/appSite.ts'
import type { AppDoubt } from '../../base/doubts.ts'
import type { LocalizableText } from '../../base/text/localizableText.ts'
import type { Refusal } from '../refusal.ts'
import type { Settlement } from './values.ts'

/** An application that the sandbox has loaded. */
export interface Program {
  readonly file: string
  /** Its statements, calls and comparisons. Throughout the checker, a `site` is an index into this list. */
  readonly sites: readonly AppSite[]
  /** Evaluates all of its modules afresh. Call it inside `enter`. */
  evaluate(): void
  /** Runs code that touches the application's values. Throws a `Refusal` if it exceeds the sandbox's step limit. */
  enter(run: () => void): void
}

export { EPOCH } from './epoch.ts'

export const NO_SITE = -1

/** The running actor, and its position. An actor is a request, a worker, or one call of an `ownService`. */
export interface Context {
  readonly actor: string
  readonly site: number
}

/** A command for a server, which stays pending until its reply is delivered. `server` indexes `Outline.servers`. */
export interface Call extends Context {
  readonly kind: 'call'
  readonly server: number
  /** Calls on one connection stay in order. It is empty for a call that needs none. */
  readonly connection: string
  /** An encoded `Command`. */
  readonly command: string
  /**
   * Whether it can be dropped once nobody waits for its reply, because it is known to change nothing. A queue's `receive`
   * counts too, since a message that is delivered to a closed connection only returns to the queue.
   */
  readonly isRead: boolean
  /** Whether the client sends it again after a lost reply, as `ioredis` does, so that it may run twice. */
  readonly mayResend: boolean
  /** Set if the driver has a timeout of its own, after which the call goes on without its caller. */
  readonly mayGiveUp?: boolean
  readonly isGivenUp?: boolean
  /** Set if the server has a `statement_timeout` for it. */
  readonly mayCancel?: boolean
  /** Set if its client has no `error` listener, so that a broken connection would end the process. */
  readonly mayExit?: boolean
  /** Set if it only opens or closes a connection, which no server notices. `clients/handshake.ts` makes these. A `visible` one changes what other requests read from the client. */
  readonly handshake?: 'certain' | 'mayFail' | 'visible'
}

export interface Timer extends Context {
  /** A `round` is the gap between two runs of a worker. */
  readonly kind: 'timeout' | 'interval' | 'round'
  readonly ms: number
  /** Set if another timer's callback has started it. Two pending timers share it only if one callback started both. */
  readonly chain?: number
}

/** Something that a process waits for. */
export type Operation = Call | Timer

/** Tells whether it is a call that a server answers, and for whose reply its caller has a promise. */
export function isAwaitedCall(operation: Operation): boolean {
  return operation.kind === 'call' && operation.handshake === undefined && !operation.isGivenUp
}

/** A method and its arguments, such as `['query', 'SELECT 1', []]` or `['GET', 'stock']`. */
export type Command = readonly [method: string, ...args: unknown[]]

/** Makes a process run. `settle` completes the pending operation at `index`, and the others start something new. */
export type ProcessEvent =
  | { readonly kind: 'request' | 'worker' | 'invariant'; readonly actor: string }
  | { readonly kind: 'service'; readonly actor: string; readonly server: number; readonly command: string }
  | { readonly kind: 'api'; readonly server: number; readonly command: string; readonly fields: string }
  | ({ readonly kind: 'settle'; readonly followers?: readonly Arrival[] } & Arrival)

/** The reply to the pending operation at `index`. Its `followers` arrive in the same packet, before any code runs. */
export interface Arrival {
  readonly index: number
  readonly reply: Settlement
}

/** A value that a process may read while it handles an event. The event and these values determine all that it does. */
export type Input =
  | { readonly kind: 'clock' | 'draws' }
  | { readonly kind: 'fraction'; readonly site: number }
  | { readonly kind: 'oneOf'; readonly count: number }
  | { readonly kind: 'result'; readonly request: string }
  | { readonly kind: 'field'; readonly server: number; readonly name: string }

/** By the kind of input, returns milliseconds since 1970, a count, a `Fraction`, an index below `count`, or an encoded value. */
export type ReadInput = (input: Input) => string | number

/** What `Math.random` should return: a number as text, an arbitrary value near one end, or 0 for any value. */
export type Fraction = `${number}` | 'low' | 'high' | 0

export type CalendarUnit = 'minute' | 'hour' | 'day' | 'month'

export type ServerKind = 'postgres' | 'redis' | 'queue' | 'api' | 'service'

export interface ServerDeclaration {
  readonly kind: ServerKind
  /** The name of its variable. */
  readonly name: string
  readonly site: number
  /** The encoded options of a simulated server, or the fields of a `fakeApi`. */
  readonly settings: string
}

/** A sentence about one place in the code. */
export interface Remark {
  readonly text: LocalizableText
  readonly site: number
}

/** Its `kind` decides whether it withholds a pass. */
export interface Warning extends Remark {
  readonly kind: AppDoubt
}

export function classify(kind: AppDoubt, remarks: readonly Remark[]): Warning[] {
  return remarks.map((remark) => ({ ...remark, kind }))
}

/** Something that must have one `value` throughout a check, such as the clients' database. If not, it is a gap. */
export interface Claim extends Warning {
  readonly topic: string
  readonly value: string
}

/** Stops a check. A `thrown` error depends on the schedule, which is therefore shown with it. */
export class AppProblem extends Error {
  constructor(
    readonly kind: Refusal['kind'] | 'thrown' | 'endless',
    readonly text: LocalizableText,
    readonly site: number,
  ) {
    super(text.text)
  }
}

/** An event that the picture of a race shows, although no server takes part in it. */
export interface Annotation extends Context {
  readonly kind: 'log' | 'throw' | 'poolWait' | 'idleClose'
  readonly text: string
}

/** The effects of one event that a process has handled. */
export class Effects {
  readonly finished: (Context & { readonly result: Settlement })[] = []
  /** The name of one that was idle may already belong to a new connection, whose calls the close doesn't affect. */
  readonly closed: { readonly server: number; readonly connection: string; readonly wasIdle: boolean }[] = []
  readonly annotations: Annotation[] = []
  readonly warnings: Warning[] = []
  readonly claims: Claim[] = []
  /** Where the code has changed a top-level client in a way that other requests in its process would notice. */
  readonly sharedChanges: Context[] = []
  /** Whether requests may have seen each other's state, in a variable or in a property of a client. */
  sharesMemory = false
  /** Whether the code has used a top-level client of `pg`, or taken or returned a connection of a top-level pool. */
  usesSharedPg = false
  /** The number of requests like this one that a small pool could serve at once. */
  poolRoom = Infinity
  /** The sites that ran, in the order of their first visit. */
  readonly sites = new Set<number>()
  /** A 0 or a 1 for the result of each comparison, which reveals whether a random value may have been tested. */
  comparisons = ''
  /** For each comparison in an invariant, an example of operands with different types, or null if they matched. */
  readonly mismatches = new Map<number, string | null>()
  /** The process's id at the last loop head that a `LoopTracker` identified in this event, if any. */
  loopHead: string | null = null
  /** The time that the code has read, which is constant within an event. Null if it hasn't read the clock. */
  now: number | null = null
  /** The number of random values that the process drew before this event. Null unless this event draws one. */
  earlierDraws: number | null = null
  draws = 0
  readonly drawn: string[] = []
  /** The sites of the calls of `Math.random`. */
  readonly randomSites: number[] = []
  /** Whether the code has tried to settle a promise a second time, as the loser of a `Promise.race` does. */
  hasLostRace = false
  hasFailedAssertion = false
  /** The parts of a date that the code has read or set. Text counts as `day`. */
  readonly calendarUnits = new Set<CalendarUnit>()
  /** A warning for each actor that has returned before a call, and the sites of calls that have ended as a race's loser. */
  readonly unawaited: Warning[] = []
  readonly loserSites: number[] = []
  /** The encoded fields of a `fakeApi` after its method. */
  fields = ''
  /** The labels of the stand-ins that the code has looked at. If there are any, the other effects mean nothing. */
  openedLabels: readonly string[] = []
  /** The first problem of this event. Once it is set, no further job runs. */
  problem: AppProblem | null = null
}
