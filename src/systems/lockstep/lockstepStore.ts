/** Makes a program that runs in lock step look like an ordinary node to the engine. */
import { BroadcastChannel } from 'node:worker_threads'
import { canonical } from '../../core/base/canonical.ts'
import { HIDDEN_FIELD } from '../../core/node/hiddenField.ts'
import { setInPlaceTwin } from '../../core/node/inPlace.ts'
import type { AnyNode, Context, Message } from '../../core/node/node.ts'
import type { Execution } from '../../host/sandbox/answerSource.ts'
import { ANSWER_FILE } from '../../host/sandbox/globals.ts'
import { GuestError } from '../../host/sandbox/guestError.ts'
import type { FuelStop } from '../../host/sandbox/realm.ts'
import { placeIn } from '../runtime/standalone/lockstep/diagnosis.ts'
import {
  type Answer,
  Breakdown,
  eventText,
  type ProgramEvent,
  parseAnswer,
  perform,
} from '../runtime/standalone/lockstep/protocol.ts'
import { BlockingProcess } from './blockingProcess.ts'
import type { BuiltProgram } from './builtProgram.ts'
import { ProgramHistory, type Replica } from './programHistory.ts'

export interface StoreOptions {
  /**
   * In a `check`, a second process repeats every step of the ordinary node, which reveals nondeterminism. In a
   * `live` cluster, states pass between threads, and the messages of errors end with their place.
   */
  readonly purpose: 'check' | 'live'
  /** Receives each line that a handler of the ordinary node printed to standard error. */
  print(line: string, ctx: Context): void
}

type State = { [field: string]: unknown }

const MAX_PRINTED_LINES = 50
/** One process serves as the spare of every server. */
const SPARE = ''
const INSPECT: ProgramEvent = { event: 'inspect', now: 0 }

/** Each server gets its own processes, which start when they are first needed and serve all of its boots. */
export class LockstepStore {
  readonly node: AnyNode = {
    ...nodeOf((event, ctx, state) => this.#step(event, ctx, state), true),
    describe: (state, self, read) =>
      read(this.#describe(self, self, (state as State)[HIDDEN_FIELD] as string), canonical),
  }
  /** Set once the program has broken down. It doesn't run again after that. */
  stop: FuelStop | null = null
  readonly #replicas = new Map<string, Replica>()
  readonly #channel: BroadcastChannel | null
  #history: ProgramHistory
  #ran: string[] | null = null
  #isClosed = false

  constructor(
    private readonly built: BuiltProgram,
    private readonly options: StoreOptions,
  ) {
    this.#channel = options.purpose === 'live' ? new BroadcastChannel(built.id) : null
    this.#channel?.unref()
    this.#history = new ProgramHistory(this.#channel)
    setInPlaceTwin(this.node, (use) => {
      const processOf = (self: string): string => (use === 'spare' ? SPARE : self)
      return {
        ...nodeOf((event, ctx) => this.#stepInPlace(event, ctx, processOf(ctx.self)), false),
        describe: (_, self, read) => read(this.#describe(self, processOf(self), null), canonical),
      }
    })
  }

  /** Frees the memory of all earlier runs, whose states can't be continued afterward. */
  forget(): void {
    this.#history = new ProgramHistory(this.#channel)
    for (const replica of this.#replicas.values()) replica.at = null
  }

  /** Calls `step`, and returns the lines that the program says it ran, or null if it doesn't say. */
  record(step: () => void): Execution | null {
    const ran: string[] = []
    this.#ran = ran
    try {
      step()
    } finally {
      this.#ran = null
    }
    const { probes: all } = this.built.source
    const reached = [...new Set(ran)].flatMap((place) => {
      const id = all.findIndex((probe) => `${probe!.file}:${probe!.first}` === place)
      return id < 0 ? [] : all[id]!.owner < 0 ? [id] : [all[id]!.owner, id]
    })
    const probes = [...new Set(reached)]
    return probes.length === 0 ? null : { probes, callers: probes.map(() => -1) }
  }

  /** Ends the program's processes. Every later step throws. */
  close(): void {
    this.#isClosed = true
    this.#channel?.close()
    for (const { process } of this.#replicas.values()) process.close()
    this.#replicas.clear()
  }

  #step(event: ProgramEvent, ctx: Context, state: State): void {
    const parent = (state[HIDDEN_FIELD] as string | undefined) ?? null
    const copies = this.options.purpose === 'check' ? [0, 1] : [0]
    const replicas = (): readonly Replica[] => copies.map((copy) => this.#replica(ctx.self, copy))
    const step = this.#runGuarded(event, ctx.self, () =>
      this.#history.step(parent, JSON.stringify(event), replicas),
    )
    this.#ran?.push(...step.ran)
    for (const line of step.output.split('\n', MAX_PRINTED_LINES))
      if (line !== '') this.options.print(line, ctx)
    this.#perform(step, ctx)
    for (const field of Object.keys(state)) delete state[field]
    Object.assign(state, step.state, { [HIDDEN_FIELD]: step.id })
  }

  /** The twin only ever goes forward from a start, so its state can stay in the program. */
  #stepInPlace(event: ProgramEvent, ctx: Context, server: string): void {
    const answer = this.#runGuarded(event, ctx.self, () => {
      const replica = this.#replica(server, 0)
      replica.at = null
      if (event.event === 'start') replica.isInspected = server === SPARE
      const line = JSON.stringify(replica.isInspected ? { ...event, inspect: true } : event)
      const answer = parseAnswer(replica.process.exchange(line))
      replica.description = answer.description
      if (event.event !== 'start') return answer
      replica.inspects = answer.inspects === true
      // Output is shown only for the ordinary node's steps, and must not pile up until then.
      replica.process.takeOutput()
      return answer
    })
    this.#perform(answer, ctx)
  }

  /** Returns what the program says about the state named `id`, or about its current one. Null if it can't say. */
  #describe(self: string, server: string, id: string | null): unknown {
    const answer = this.#runGuarded(INSPECT, self, () => {
      if (this.#replicas.get(`${server} 0`)?.inspects === false) return null
      // A live cluster draws states that its steps have already left, so sharing a process would keep rewinding it.
      const replica = this.#replica(server, this.options.purpose === 'live' ? 1 : 0)
      if (replica.inspects === false) return null
      if (id !== null) this.#history.restore(replica, id)
      if (!replica.inspects) return null
      replica.isInspected = true
      if (id === null && replica.description != null) return { description: replica.description, error: null }
      const line = replica.process.exchange(JSON.stringify(INSPECT))
      // The next step must not be credited with what `inspect` printed.
      if (id !== null) replica.process.takeOutput()
      return parseAnswer(line)
    })
    if (answer?.error) throw this.#errorAt(answer.error.message, answer.error.traceback)
    return answer?.description ?? null
  }

  #replica(server: string, copy: number): Replica {
    if (this.#isClosed) throw new GuestError('this version of the store has been replaced', '')
    const key = `${server} ${copy}`
    if (!this.#replicas.has(key))
      this.#replicas.set(key, { process: new BlockingProcess(this.built), at: null })
    return this.#replicas.get(key)!
  }

  #perform({ effects, error }: Answer, ctx: Context): void {
    if (error !== null) throw this.#errorAt(error.message, error.traceback)
    perform(effects, ctx)
  }

  #runGuarded<T>(event: ProgramEvent, self: string, exchange: () => T): T {
    try {
      if (this.stop === null) return exchange()
    } catch (error) {
      if (!(error instanceof Breakdown)) throw error
      const { message, stack = '' } = this.#errorAt(
        `while ${self} was handling ${eventText(event)}, ${error.message}`,
        error.output,
      )
      const breakdown = { happened: message, why: error.advice, stack }
      this.stop = { label: '', site: -1, limit: 'turns', max: 0, breakdown }
      this.close()
    }
    const { happened, why, stack } = this.stop.breakdown!
    throw new GuestError(`${happened}; ${why}`, stack)
  }

  /** The error's only stack frame has the number of the file where an answer's frame has a column. */
  #errorAt(message: string, traceback: string): GuestError {
    const place = placeIn(traceback, this.built)
    if (place === null) return new GuestError(message, '')
    const frame = `${ANSWER_FILE}:${place.line}:${this.built.files.indexOf(place.file)}`
    return new GuestError(
      this.options.purpose === 'live' ? `${message} (${place.file}:${place.line})` : message,
      frame,
    )
  }
}

function nodeOf(handle: (event: ProgramEvent, ctx: Context, state: State) => void, report: boolean): AnyNode {
  return {
    start(ctx) {
      const { self, peers, config, disk } = ctx
      const keys = Object.fromEntries(disk.keys().map((key) => [key, disk.read(key)]))
      const logs = Object.fromEntries(disk.logs().map((log) => [log, disk.records(log)]))
      const state = {}
      handle(
        { event: 'start', now: nowOf(ctx), self, peers, config, disk: { keys, logs }, report },
        ctx,
        state,
      )
      return state
    },
    on: forEveryName(
      () =>
        (state: State, { from, op, body }: Message, ctx: Context) =>
          handle({ event: 'message', now: nowOf(ctx), from, op, body }, ctx, state),
    ),
    timers: forEveryName(
      (timer) => (state: State, ctx: Context, arg: unknown) =>
        handle({ event: 'timer', now: nowOf(ctx), timer, arg }, ctx, state),
    ),
  }
}

/** A search without ticks has no clock. It discards the step and asks for ticks, but the event must be valid. */
function nowOf(ctx: Context): number {
  return ctx.now() || 0
}

/** Only the program knows its messages and timers, so the engine finds a handler under any name. */
function forEveryName(handlerOf: (name: string) => unknown): AnyNode['on'] {
  return new Proxy(
    {},
    { get: (_, name) => handlerOf(String(name)), getOwnPropertyDescriptor: () => ({ configurable: true }) },
  )
}
