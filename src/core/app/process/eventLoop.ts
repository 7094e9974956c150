/** The event loop of one simulated Node process. Promises, timers and clients find it with `getLoop`. */
import { primitives } from '#primitives'
import { data, type LocalizableText, sentence } from '../../base/localizableText.ts'
import { Refusal } from '../refusal.ts'
import { formatValue } from './formatValue.ts'
import { Heap } from './heap.ts'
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
  readonly operation: Operation
  settle(reply: Settlement): void
}

export interface Job extends Context {
  run(): void
}

const hash = primitives.sha256After('')
/** A cycle of built-in callbacks would use no fuel. */
const MAX_JOBS = 100_000

let running: EventLoop | null = null

export function getLoop(): EventLoop {
  return running!
}

export class EventLoop implements Context {
  actor = ''
  site = NO_SITE
  /** What the process is running. An `invariant` and an `api` may do things that an `application` may not. */
  role: 'loading' | 'application' | 'invariant' | 'api' = 'loading'
  /** Identifies the state of the process: a hash of its inputs, which `LoopTracker` shortens. */
  id: string
  effects = new Effects()
  readonly heap = new Heap()
  pending: Pending[] = []
  readonly jobs: Job[] = []
  /** The callbacks of `process.nextTick`, which wait for the jobs of promises. */
  readonly ticks: Job[] = []
  readonly connections = new Set<string>()
  /** Promises are numbered in the order of their creation. */
  promiseCount = 0
  /** The numbers of the promises whose waiters have changed. */
  readonly touched: number[] = []
  readonly unhandled = new Map<object, { readonly error: unknown; readonly site: number }>()
  /** The errors that the code has made on purpose. */
  readonly intended = new WeakSet<object>()
  findPrototype: FindPrototype = () => undefined
  private readInput: ReadInput = ({ kind }) => (kind === 'clock' ? EPOCH : 0)

  constructor(
    readonly program: Program,
    private readonly name: string,
    readonly isShared: boolean,
  ) {
    this.id = hash(name)
  }

  /** Begins the next event, which `key` identifies. */
  beginEvent(key: string, readInput: ReadInput): void {
    this.effects = new Effects()
    this.readInput = readInput
    this.remember(key)
  }

  /** Runs the application's code until all of it waits. */
  run(start: () => void): void {
    running = this
    try {
      this.program.enter(() => {
        start()
        this.drain()
      })
    } catch (error) {
      this.report(
        'invalid',
        error instanceof Refusal ? error.localizable : { text: (error as Error).message },
      )
    } finally {
      running = null
    }
  }

  private drain(): void {
    for (let count = 0; this.effects.problem === null; count++) {
      const job = this.jobs.shift() ?? this.ticks.shift()
      if (job === undefined) break
      if (count > MAX_JOBS) this.refuse(sentence`this code keeps awaiting, but never makes a call or sleeps`)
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

  switchTo({ actor, site }: Context): void {
    this.actor = actor
    this.site = site
  }

  makeJob(run: () => void): Job {
    return { actor: this.actor, site: this.site, run }
  }

  wait(operation: Operation, settle: Pending['settle']): Pending {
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

  /** Returns whether the name is free again. It isn't if a call on that connection may still arrive. */
  close(server: number, connection: string): boolean {
    this.effects.closed.push({ server, connection })
    return !this.pending.some(
      ({ operation }) => operation.kind === 'call' && operation.connection === connection,
    )
  }

  read(input: Input): string | number {
    const value = this.readInput(input)
    this.remember(value)
    return value
  }

  readClock(): number {
    this.effects.now ??= Number(this.readInput({ kind: 'clock' }))
    this.remember(this.effects.now)
    return this.effects.now
  }

  /** Returns 64 hexadecimal digits that no other draw returns. */
  draw(): string {
    const { effects } = this
    effects.earlierDraws ??= Number(this.readInput({ kind: 'draws' }))
    const digits = hash(`${this.name} ${this.role} ${effects.earlierDraws + effects.draws++}`)
    this.remember(digits)
    if (this.role === 'loading')
      this.warn(sentence`a random value at the top level differs in each process, and in each invariant`)
    return digits
  }

  remember(input: string | number): void {
    this.id = hash(this.id + input)
  }

  annotate(kind: Annotation['kind'], text = ''): void {
    this.effects.annotations.push({ kind, text, actor: this.actor, site: this.site })
  }

  warn(text: LocalizableText, site = this.site): void {
    if (!this.effects.warnings.some((other) => other.site === site))
      this.effects.warnings.push({ text, site })
  }

  /** A typo must not pass for a request that merely failed. */
  inspectError(error: unknown): void {
    if (!(error instanceof Error) || this.intended.has(error)) return
    if ([TypeError.prototype, ReferenceError.prototype].includes(Object.getPrototypeOf(error)))
      this.report('thrown', data(`${error.name}: ${error.message}`))
  }

  /** Stops the check, even if the application catches the error. */
  refuse(text: LocalizableText, kind: Refusal['kind'] = 'invalid'): never {
    this.report(kind, text)
    throw new Error(text.text)
  }

  /** Runs code that may throw a `Refusal`, whose class the application must not see. */
  guard<Result>(work: () => Result): Result {
    try {
      return work()
    } catch (error) {
      if (error instanceof Refusal) this.refuse(error.localizable, error.kind)
      throw error
    }
  }

  private report(kind: AppProblem['kind'], text: LocalizableText, site = this.site): void {
    this.effects.problem ??= new AppProblem(kind, text, site)
  }
}
