/** The event loop of one simulated Node process. Promises, timers and clients find it with `getLoop`. */

import { primitives } from '#primitives'
import { findChannelSlot } from '../../base/app/names.ts'
import type { AppDoubt } from '../../base/doubts.ts'
import { data, type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import { Refusal } from '../refusal.ts'
import { formatValue } from './formatValue.ts'
import { Heap } from './heap.ts'
import { CLOCK_LABEL, HIDDEN_TIME, noteOpened } from './hiddenValues.ts'
import {
  type Annotation,
  AppProblem,
  type Context,
  Effects,
  EPOCH,
  type Input,
  NO_SITE,
  type Operation,
  type Program,
  type ReadInput,
} from './program.ts'
import type { FindPrototype, Settlement } from './values.ts'

export interface Pending {
  operation: Operation
  settle(reply: Settlement): void
  /** Set if it may end within the same event, provided that nothing else in the process could run meanwhile. */
  skip?(): void
}

/** A queued callback. It runs as the actor, and at the site, that created it. */
export interface Job extends Context {
  run(): void
}

const hash = primitives.sha256After('')
/** Stops a cycle of built-in callbacks, which the sandbox's step limit doesn't count. */
const MAX_JOBS = 100_000

/** The globals that Node has and the sandbox lacks. They stay undefined, because packages test for them with `typeof`. */
const NODE_GLOBALS = `Abort(?:Controller|Signal) (?:Async)?DisposableStack Atomics Blob BroadcastChannel Buffer
  (?:Dec|C)ompressionStream (?:Subtle)?Crypto(?:Key)? DOMException \\w*Event(?:Source|Target)? File FinalizationRegistry Float16Array
  FormData Headers Intl Message(?:Channel|Port) Performance\\w* \\w+QueuingStrategy QuotaExceededError \\w+Stream(?:[A-Z]\\w+)?
  Request Response Storage (?:local|session)Storage SuppressedError Temporal URL(?:Pattern|SearchParams)? WebSocket __dirname
  __filename [nN]avigator Function SharedArrayBuffer WeakRef WebAssembly global`
/** The sandbox's own placeholders say that they are not available. */
const MISSING_NAME = new RegExp(
  `^(${NODE_GLOBALS.replace(/\s+/g, '|')}) is not defined|^(\\S+) is not available here`,
)

let running: EventLoop | null = null

/** Returns the loop of the process that is running. Valid only during `EventLoop.run`. */
export function getLoop(): EventLoop {
  return running!
}

export class EventLoop implements Context {
  actor = ''
  site = NO_SITE
  /** The kind of code that the process is running. An `invariant` and an `api` may do things that an `application` may not. */
  role: 'loading' | 'application' | 'invariant' | 'api' = 'loading'
  /** Identifies the process's state. It hashes all events and inputs so far, until a `LoopTracker` replaces it. */
  id: string
  /** What `id` leaves out, apart from the name: which connections had been replaced at the heads of loops. */
  replacements = ''
  effects = new Effects()
  readonly heap = new Heap()
  /** The calls and timers that haven't settled, oldest first. A `settle` event refers to one by its index. */
  pending: Pending[] = []
  readonly jobs: Job[] = []
  /** The callbacks of `process.nextTick`. */
  readonly ticks: Job[] = []
  /** The events that clients have emitted while the modules loaded. They fire before the first request. */
  readonly earlyEvents: Job[] = []
  /** The clients that are checked out of a pool, each with the site of its `connect`. */
  readonly borrowed = new Map<object, number>()
  /** The least time that has passed, as far as the timers that have fired can tell. */
  slept = 0
  /** The connection names that are in use. */
  readonly connections = new Set<string>()
  /** The number of promises created so far. Each takes the next number, so a lower one means an older promise. */
  promiseCount = 0
  /** An append-only log of the promises that have gained or woken a waiter, by number. `LoopTracker` reads it. */
  readonly touched: number[] = []
  /** The rejected promises that have no handler yet. One that is left when the queues are empty is a problem. */
  readonly unhandled = new Map<object, { readonly error: unknown; readonly site: number }>()
  /** The `TypeError`s that the application has constructed itself, and that therefore aren't typos. */
  readonly intended = new WeakSet<object>()
  findPrototype: FindPrototype = () => undefined
  /** What `Math.random` returns at one site, while a trial finds out what depends on it. */
  forcedFraction: { readonly site: number; readonly value: number } | null = null
  /** Changes each random value, while a trial finds out whether the code looks at its digits. */
  replaceDigits = (digits: string): string => digits
  /** Whether the first request may come before the top level's connections are open, because nothing waits for them. */
  mayBeCold = true
  /** If false, only an idle process is recognized as being in an earlier state. */
  tracksLoops = true
  /** Runs before a job whose actor differs from that of the last one. */
  onActorChange: (() => void) | null = null
  private isStarting = false
  private readInput: ReadInput = ({ kind }) => (kind === 'clock' ? EPOCH : 0)

  constructor(
    readonly program: Program,
    private readonly name: string,
    readonly isShared: boolean,
  ) {
    this.id = hash(findChannelSlot(name))
  }

  /** Begins the next event, which `key` identifies. */
  beginEvent(key: string, readInput: ReadInput): void {
    this.effects = new Effects()
    this.readInput = readInput
    this.remember(key)
  }

  /** Runs `start`, and then jobs until none is left. It never throws: a failure becomes `effects.problem`. */
  run(start: () => void): void {
    running = this
    try {
      this.program.enter(() => {
        start()
        this.drain()
      })
    } catch (error) {
      this.reportMissingGlobal(error as Error)
      this.report(
        'invalid',
        error instanceof Refusal ? error.localizable : { text: (error as Error).message },
      )
    } finally {
      running = null
    }
  }

  /** Runs the listeners of `earlyEvents`. No request owns their calls, so those get a warning and no reply. */
  finishLoading(): void {
    const describeMemory = (): string => {
      let text = ''
      this.run(() => {
        const { values, contents } = this.heap.takeImage(this.heap.variables)
        text = `${values} ${contents}`
      })
      return text
    }
    const before = describeMemory()
    this.isStarting = true
    this.run(() => this.ticks.push(...this.earlyEvents.splice(0)))
    this.isStarting = false
    // A listener that changes no memory can't have told anybody that its client is ready.
    this.mayBeCold = describeMemory() === before
  }

  /** Like Node, it empties the queue of ticks and then that of promise jobs, in turn, until both are empty. */
  private drain(): void {
    let queue = this.ticks
    for (let count = 0; this.effects.problem === null; count++) {
      if (queue.length === 0) queue = queue === this.ticks ? this.jobs : this.ticks
      const job = queue.shift() ?? this.takeSkippable()
      if (job === undefined) break
      if (count > MAX_JOBS) this.refuse(sentence`this code keeps awaiting, but never makes a call or sleeps`)
      if (job.actor !== this.actor) this.onActorChange?.()
      this.switchTo(job)
      job.run()
    }
    for (const { error, site } of this.unhandled.values()) {
      const text = data(formatValue(error))
      this.report(
        'thrown',
        sentence`nothing handles the rejection ${text}, so Node would exit; is an await missing?`,
        site,
      )
    }
  }

  private takeSkippable(): Job | undefined {
    const [only] = this.pending
    if (this.isShared || this.pending.length !== 1 || only?.skip === undefined) return undefined
    return { ...only.operation, run: only.skip }
  }

  switchTo({ actor, site }: Context): void {
    this.actor = actor
    this.site = site
  }

  makeJob(run: () => void): Job {
    return { actor: this.actor, site: this.site, run }
  }

  /** Registers a call or a timer. The search decides when it completes, and `settle` then gets the reply. */
  wait(operation: Operation, settle: Pending['settle']): Pending {
    if (this.isStarting) {
      this.warn(
        'early-call',
        sentence`a listener waits for something before the first request, which isn't simulated; move that into setup`,
      )
      return { operation, settle }
    }
    if (this.role === 'loading')
      this.refuse(
        sentence`a call or a timer at the top level; move it into a function, such as setup or a request`,
      )
    if (this.role === 'api')
      this.refuse(sentence`a method of a fakeApi is one step, so it can't wait; use ownService for that`)
    const pending = { operation, settle }
    this.pending.push(pending)
    return pending
  }

  /** Returns the lowest free name, so that opening and closing a connection leaves no trace. */
  nameConnection(): string {
    let number = 0
    while (this.connections.has(`c${number}`)) number++
    this.connections.add(`c${number}`)
    return `c${number}`
  }

  /** Closes a connection. Returns whether its name may be reused, which it may not while a call on it is pending. */
  close(server: number, connection: string): boolean {
    const wasIdle = !this.isUsing(connection)
    this.effects.closed.push({ server, connection, wasIdle })
    return wasIdle
  }

  isUsing(connection: string): boolean {
    return this.pending.some(
      ({ operation }) => operation.kind === 'call' && operation.connection === connection,
    )
  }

  /** Reads an input and adds it to `id`, because the code may branch on it. */
  read(input: Input): string | number {
    const value = this.readInput(input)
    this.remember(value)
    return value
  }

  /** Makes the search try both false and true. */
  chooseEither(): boolean {
    return this.read({ kind: 'oneOf', count: 2 }) === 1
  }

  readClock(): number {
    if (this.peekClock() === HIDDEN_TIME) noteOpened(CLOCK_LABEL)
    return this.effects.now!
  }

  /** Returns the time since the process started. Processes start at different times. */
  readUptime(): number {
    const startedMsAgo = Number.parseInt(hash(findChannelSlot(this.name)).slice(0, 5), 16)
    return this.readClock() - EPOCH + startedMsAgo
  }

  /** Like `readClock`, for a caller that doesn't pass `HIDDEN_TIME` on to the application. */
  peekClock(): number {
    this.effects.now ??= Number(this.readInput({ kind: 'clock' }))
    this.remember(this.effects.now)
    return this.effects.now
  }

  /** Returns a "random" value: 64 hexadecimal digits that are unique within a run, and the same in every replay. */
  draw(): string {
    const { effects } = this
    effects.earlierDraws ??= Number(this.readInput({ kind: 'draws' }))
    const digits = this.replaceDigits(
      hash(`${this.name} ${this.role} ${effects.earlierDraws + effects.draws++}`),
    )
    effects.drawn.push(digits)
    this.remember(digits)
    if (this.role === 'loading')
      this.warn(
        'own-memory',
        sentence`a random value at the top level differs in each process, and in each invariant`,
      )
    return digits
  }

  remember(input: string | number): void {
    this.id = hash(this.id + input)
  }

  annotate(kind: Annotation['kind'], text = ''): void {
    this.effects.annotations.push({ kind, text, actor: this.actor, site: this.site })
  }

  /** Keeps only the first warning of each kind at each site in an event. */
  warn(kind: AppDoubt, text: LocalizableText, site = this.site): void {
    if (!this.effects.warnings.some((other) => other.site === site && other.kind === kind))
      this.effects.warnings.push({ kind, text, site })
  }

  /** An invariant claims nothing, because it may use another client than the application does. */
  claim(kind: AppDoubt, topic: string, value: string, text: LocalizableText): void {
    if (this.role === 'application') this.effects.claims.push({ kind, topic, value, text, site: this.site })
  }

  noteSharedState(): void {
    this.effects.sharedChanges.push({ actor: this.actor, site: this.site })
  }

  /** Stops the check at a `TypeError` or `ReferenceError`, so that a typo can't pass for a request that failed. */
  inspectError(error: unknown): void {
    if (!(error instanceof Error) || this.intended.has(error)) return
    if (error instanceof ReferenceError) this.reportMissingGlobal(error)
    if ([TypeError.prototype, ReferenceError.prototype].includes(Object.getPrototypeOf(error)))
      this.report('thrown', data(`${error.name}: ${error.message}`))
  }

  /** Stops the check, even if the application catches the error. */
  refuse(text: LocalizableText, kind: Refusal['kind'] = 'invalid'): never {
    this.report(kind, text)
    throw new Error(text.text)
  }

  /** Runs our own code for the application. A `Refusal` stops the check, and the caller sees only a plain `Error`. */
  guard<Result>(work: () => Result): Result {
    try {
      return work()
    } catch (error) {
      if (error instanceof Refusal) this.refuse(error.localizable, error.kind)
      throw error
    }
  }

  private reportMissingGlobal({ message }: Error): void {
    const [, undefinedName, name = undefinedName] = MISSING_NAME.exec(message) ?? []
    if (name !== undefined) this.report('unsupported', sentence`the simulation doesn't support ${data(name)}`)
  }

  private report(kind: AppProblem['kind'], text: LocalizableText, site = this.site): void {
    this.effects.problem ??= new AppProblem(kind, text, site)
  }
}
