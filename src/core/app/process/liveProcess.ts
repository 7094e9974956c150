/**
 * One live copy of an application's modules: a simulated Node process. It can't be copied, so a search stores the
 * events that it has handled, and feeds them to a fresh process when it needs another step from there.
 */
import { data, sentence } from '../../base/text/localizableText.ts'
import type { Check } from '../check/readCheck.ts'
import { reportWorkerError } from './clients/queue.ts'
import { selectFields } from './clients/remote.ts'
import { GAVE_UP, makeStrict } from './clients/sendCall.ts'
import { type Declarations, getDeclarations } from './declarations.ts'
import { EventLoop, type Pending } from './eventLoop.ts'
import { formatValue } from './formatValue.ts'
import { getClasses } from './globals.ts'
import { LoopTracker } from './loop.ts'
import { type ChangedVariable, ModuleMemory } from './moduleMemory.ts'
import {
  type Command,
  type Effects,
  isAwaitedCall,
  NO_SITE,
  type ProcessEvent,
  type Program,
  type ReadInput,
  type ServerDeclaration,
  type Warning,
} from './program.ts'
import { SyncPromise } from './syncPromise.ts'
import { orderImmediates, startTimer } from './timers.ts'
import { decode, encode, fulfill, rejectWithError, type Settlement } from './values.ts'

/** An application's top-level declarations. */
export interface Outline {
  readonly servers: readonly ServerDeclaration[]
  readonly checks: readonly (Check & { readonly site: number })[]
  readonly warnings: readonly Warning[]
}

export class LiveProcess {
  readonly loop: EventLoop
  /** The actors that have started here and not finished. */
  readonly actors = new Set<string>()
  private readonly declarations: Declarations
  private memory!: ModuleMemory
  /** An idle process consists only of its memory, so different histories that leave the same memory get one id. */
  private readonly idleStates: LoopTracker
  /** The worker that this process runs in rounds, if any. */
  private worker: string | null = null
  /** The warning for each actor that has returned before its calls have finished. */
  private readonly unawaited = new Map<string, Warning>()

  /** Throws an `AppProblem` if the top level fails. */
  constructor(
    program: Program,
    name: string,
    private readonly checkName = '',
    isShared = false,
  ) {
    const loop = new EventLoop(program, name, isShared)
    this.loop = loop
    this.declarations = getDeclarations(loop)
    this.idleStates = new LoopTracker(loop, null)
    loop.findPrototype = (type) => this.findPrototype(type)
    loop.run(() => program.evaluate())
    if (loop.earlyEvents.length > 0) loop.finishLoading()
    loop.run(() => {
      this.memory = new ModuleMemory(loop.heap, { isShared })
    })
    if (loop.effects.problem !== null) throw loop.effects.problem
    // A setup stands for the start of every process, although it runs in only one.
    if (checkName !== '' && this.declared?.check.hasSetup && !isShared) loop.mayBeCold = false
  }

  /** Names each server after the variable that holds its client, or else after its kind. Call it before any event. */
  outline(): Outline {
    const { servers, checks } = this.declarations
    const named: ServerDeclaration[] = []
    this.loop.run(() => {
      for (const { kind, site, settings, client } of servers) {
        const name = this.memory.findVariable((value) => value === client)?.name ?? kind
        const isTaken = named.some((other) => other.name === name)
        named.push({ kind, site, settings, name: isTaken ? `${name}${named.length + 1}` : name })
      }
    })
    const { warnings } = this.loop.effects
    return {
      servers: named,
      checks: checks.map(({ check, site }) => ({ ...check, site })),
      warnings,
    }
  }

  /** Runs until all code waits again. It never throws, and the process is unusable after an `Effects.problem`. */
  handle(event: ProcessEvent, readInput: ReadInput): Effects {
    const { loop } = this
    loop.beginEvent(JSON.stringify(event), readInput)
    const isAfterIo = event.kind === 'settle' && loop.pending[event.index]!.operation.kind === 'call'
    loop.run(() => this.dispatch(event))
    orderImmediates(loop, { isAfterIo })
    if (event.kind === 'api') loop.run(() => this.saveFields(event.server))
    this.warnAboutUnawaited()
    const isIdle = loop.pending.length === 0 && this.actors.size === 0
    if (isIdle && loop.borrowed.size > 0) loop.run(() => this.warnOfLeaks())
    if (isIdle && (loop.isShared || this.worker !== null)) loop.run(() => this.becomeIdle())
    return loop.effects
  }

  /** Like `handle`, but also looks for changed memory wherever another request could see it. */
  handleAndWatch(event: ProcessEvent, readInput: ReadInput): Effects {
    const { loop } = this
    if (!loop.isShared) return this.handle(event, readInput)
    const watch = (): void => {
      loop.effects.sharesMemory ||= this.memory.mayHaveChanged()
    }
    loop.onActorChange = watch
    this.handle(event, readInput)
    loop.onActorChange = null
    loop.run(watch)
    return loop.effects
  }

  listChanges(): readonly ChangedVariable[] {
    return this.inspect(() => this.memory.listChanges()) ?? []
  }

  quoteVariable(name: string): string | null {
    return this.inspect(() => this.memory.quote(name))
  }

  /** Returns null if reading the memory has failed. */
  private inspect<Result>(read: () => Result): Result | null {
    let result: Result | null = null
    this.loop.run(() => {
      result = read()
    })
    return result
  }

  private dispatch(event: ProcessEvent): void {
    const { loop } = this
    if (event.kind === 'settle') {
      const arrivals = [event, ...(event.followers ?? [])].map(({ index, reply }) => ({
        pending: loop.pending[index]!,
        reply,
      }))
      for (const { pending, reply } of arrivals) {
        if (reply !== GAVE_UP) loop.pending = loop.pending.filter((other) => other !== pending)
        loop.switchTo(pending.operation)
        pending.settle(reply)
      }
      return
    }
    loop.role = event.kind === 'invariant' || event.kind === 'api' ? event.kind : 'application'
    loop.switchTo({ actor: 'actor' in event ? event.actor : '', site: NO_SITE })
    // A new actor may leave suspended code behind, so no loop in this process has run alone. Touching -1, which is
    // older than any promise, makes each `LoopTracker` take a new baseline.
    loop.touched.push(-1)
    switch (event.kind) {
      case 'worker':
        this.worker = event.actor
        return
      case 'request':
        return this.launch(() => this.callCheck(event.actor))
      case 'invariant':
        return this.launch(() => this.callCheck(event.actor, this.exposeResults()))
      default: {
        const server = this.declarations.servers[event.server]!
        if (event.kind === 'api')
          server.target = { ...server.target, ...decode<object>(event.fields, loop.findPrototype) }
        const [method, ...args] = decode<Command>(event.command, loop.findPrototype)
        return this.launch(() => Reflect.apply(server.target[method] as () => unknown, server.target, args))
      }
    }
  }

  private get declared(): Declarations['checks'][number] {
    return this.declarations.checks.find(({ check }) => check.name === this.checkName)!
  }

  private callCheck(name: string, ...args: unknown[]): unknown {
    // If evaluating the parameters throws, no site of the function has run yet, so the check's line is blamed.
    this.loop.site = this.declared.site
    return this.declared.functions.get(name)!(...args)
  }

  /** Runs a function as the current actor, whose result or error goes to `Effects.finished` when it settles. */
  private launch(run: () => unknown): void {
    const { loop } = this
    const { actor } = loop
    const finish = (settle: () => Settlement): void => {
      this.actors.delete(actor)
      loop.effects.finished.push({ actor, site: loop.site, result: loop.guard(settle) })
    }
    this.actors.add(actor)
    SyncPromise.try(run).then(
      (value) => {
        this.noteUnawaited(actor)
        finish(() => fulfill(value))
      },
      (error: unknown) =>
        finish(() => rejectWithError(error instanceof Error ? error : new Error(formatValue(error)))),
    )
  }

  /** Schedules a worker's next round, which thus begins only after everything that the last one started has ended. */
  private becomeIdle(): void {
    const { loop, worker } = this
    this.idleStates.passHead()
    if (worker === null) return
    loop.switchTo({ actor: worker, site: NO_SITE })
    startTimer('round', () => {
      this.actors.add(worker)
      SyncPromise.try(() => this.callCheck(worker))
        .catch(reportWorkerError)
        .then(() => this.actors.delete(worker))
    })
  }

  /** A client that a top-level variable still leads to may be kept on purpose, as for a leader's lock. */
  private warnOfLeaks(): void {
    const { loop } = this
    for (const [client, site] of loop.borrowed)
      if (!this.memory.reaches(client))
        loop.warn(
          'leftover',
          sentence`this client may never be released, so the pool would run out of connections`,
          site,
        )
  }

  /** Returns the latest one, because an earlier one may merely have lost a race. */
  private findCall(actor: string): Pending | undefined {
    return this.loop.pending.findLast(
      ({ operation }) => operation.actor === actor && isAwaitedCall(operation),
    )
  }

  private noteUnawaited(actor: string): void {
    const { loop } = this
    const call = this.findCall(actor)
    if (call === undefined) return
    const text = sentence`${data(actor)} can return before this call has finished; is an await missing?`
    if (loop.role === 'invariant') loop.refuse(text)
    const warning: Warning = { kind: 'unawaited', text, site: call.operation.site }
    this.unawaited.set(actor, warning)
    loop.effects.unawaited.push(warning)
  }

  /** Warns once an actor's last call has finished, unless that has turned out to be the loser of a race. */
  private warnAboutUnawaited(): void {
    const { loop } = this
    for (const [actor, { text, site }] of this.unawaited) {
      if (this.findCall(actor) !== undefined) continue
      this.unawaited.delete(actor)
      if (loop.effects.hasLostRace) loop.effects.loserSites.push(site)
      else loop.warn('unawaited', text, site)
    }
  }

  private saveFields(server: number): void {
    const { loop } = this
    if (this.actors.size > 0)
      loop.refuse(sentence`a method of a fakeApi is one step, so it can't wait; use ownService for that`)
    loop.effects.fields = loop.guard(() => encode(selectFields(this.declarations.servers[server]!.target)))
  }

  /** Each result is read on demand, so that the search knows what an invariant depends on. */
  private exposeResults(): object {
    const { loop } = this
    const { requests, afterwards } = this.declared.check
    const results = {}
    for (const request of [...requests, ...afterwards.requests]) {
      const get = (): unknown => decode(String(loop.read({ kind: 'result', request })), loop.findPrototype)
      Object.defineProperty(results, request, { get, enumerable: true })
    }
    return makeStrict(results)
  }

  /** Finds a top-level class by name, so that a decoded error still passes `instanceof` in this process. */
  private findPrototype(type: string): object | undefined {
    if (type === 'Error') return undefined
    const isClass = (value: unknown): boolean => typeof value === 'function' && value.name === type
    const found = this.memory.findVariable(isClass)?.read() ?? getClasses().get(type)
    return (found as { prototype?: object } | undefined)?.prototype
  }
}
