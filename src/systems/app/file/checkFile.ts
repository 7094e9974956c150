/**
 * A file of checks on real servers. Its first evaluation, the outline, only declares the servers and the checks. Each
 * later evaluation is a copy of the application, whose nth declaration refers to the outline's nth server.
 */
import type { CheckOptions } from '../../../core/app/check/checkOptions.ts'
import { type Check, type CheckFunctions, readCheck } from '../../../core/app/check/readCheck.ts'
import { Refusal, reject } from '../../../core/app/refusal.ts'
import type { AppResult } from '../../../core/base/app/appResult.ts'
import { messageOf } from '../../../core/base/errors.ts'
import type { SourceLine } from '../../../core/base/sourceLine.ts'
import { data, prose, sentence } from '../../../core/base/text/localizableText.ts'
import { ScenarioProblem } from '../../../core/scenario/problem.ts'
import { MachineProblem } from '../../../host/sandbox/machineProblem.ts'
import { HOST } from '../../lab/privateServer.ts'
import { withGates } from '../gates/withGates.ts'
import type { Copy } from '../run/subject.ts'
import { Activity, type Problem, rejectCode } from '../runtime/activity.ts'
import type { Server } from '../runtime/call.ts'
import { type Caller, runAs } from '../runtime/caller.ts'
import { Connections, type Loan } from '../runtime/connections.ts'
import { findVariable, listOwnLines, locateError } from '../runtime/stack.ts'
import { sleep } from '../runtime/virtualTime.ts'
import { runRealCheck } from '../search/runRealCheck.ts'
import type { SearchOptions } from '../search/searchSchedules.ts'
import { lendMysqlPool, lendPgPool, lendRedis, makeClient } from '../servers/clients.ts'
import { ApiServer, connectApi, connectService, type Members, oneOf } from '../servers/fakeApi.ts'
import { connectQueue, QueueServer } from '../servers/queue.ts'
import {
  type RealDeclaration,
  requireDeclaration,
  type StartedServer,
  startServer,
} from '../servers/realServers.ts'
import type { CompiledFile } from './compileForNode.ts'
import { type Drivers, redirectDrivers } from './importedDrivers.ts'

interface Declared {
  readonly name: string
  readonly creator: string
  readonly place: SourceLine | null
  readonly real: RealDeclaration | null
  /** A real server is set once it has started. */
  server: Server | null
  started: StartedServer | null
}

interface Evaluation {
  readonly checks: Map<string, { readonly check: Check; readonly functions: CheckFunctions }>
  readonly services: Map<Server, Members>
}

/** The clients of the first evaluation get this address, and never dial it. */
const NOWHERE = { host: HOST, port: 0, password: '' }
const CREATORS = { postgres: 'createPostgres', mysql: 'createMysql', redis: 'createRedis' }

export class CheckFile {
  readonly checks: { readonly check: Check; readonly place: SourceLine | null }[] = []
  private readonly declared: Declared[] = []
  private readonly modules: Map<string, unknown>
  private isOutlined = false

  constructor(
    private readonly compiled: CompiledFile,
    private readonly drivers: Drivers,
  ) {
    this.modules = redirectDrivers(drivers, (kind) => this.findAddress(kind))
  }

  /** Lists the file's checks and servers, without running any of them. Call this inside `takeTurn`. */
  async outline(): Promise<Problem | null> {
    const { sources } = this.compiled
    const activity = new Activity('check', new Map([[NOWHERE.port, new ApiServer('', {})]]), sources)
    // The outline's calls are never answered. Each later copy makes them again when it loads.
    const process = { state: 'dead', connections: new Connections(false) } as const
    const caller: Caller = { role: 'migration', process, submit: () => new Promise(() => {}) }
    await withGates(activity, async () => {
      try {
        runAs(caller, () => this.evaluate())
      } catch (error) {
        const text = error instanceof Refusal ? error.localizable : data(messageOf(error).split('\n')[0]!)
        activity.stop('invalid', text, locateError(sources, error))
      }
    })
    this.isOutlined = true
    return activity.problem
  }

  /** Starts the declared real servers that aren't running yet. Call this inside `takeTurn`. */
  async startServers(): Promise<Problem | null> {
    for (const one of this.declared) {
      if (one.real === null || one.started !== null) continue
      try {
        one.started = await startServer(one.name, one.real)
        one.server = one.started.server
      } catch (error) {
        if (error instanceof MachineProblem) throw error
        if (error instanceof Refusal) return { kind: 'invalid', text: error.localizable, place: one.place }
        const isMissing = error instanceof ScenarioProblem
        const text = isMissing ? prose(error.message) : data(messageOf(error))
        return { kind: isMissing ? 'unsupported' : 'invalid', text, place: one.place }
      }
    }
    return null
  }

  /** Runs one check. Call this inside `takeTurn`, once the servers have started. */
  run(name: string, options: SearchOptions): Promise<AppResult> {
    const { check, place } = this.checks.find((one) => one.check.name === name)!
    const { compiled, declared } = this
    const ports = new Map(
      declared.flatMap(({ started }) =>
        started ? [[started.server.address.port, started.server] as const] : [],
      ),
    )
    const load = (): Copy => {
      const { checks, services } = this.evaluate()
      return {
        call: (actor, ...args) => checks.get(name)!.functions.get(actor)!(...args),
        serve(server, method, args) {
          const members = services.get(server)!
          return Reflect.apply(members[method] as () => unknown, members, args)
        },
      }
    }
    const subject = {
      check,
      file: compiled.name,
      servers: declared.map(({ server }) => server!),
      services: declared.flatMap((one) => (one.creator === 'ownService' ? one.name : [])),
      isKept: false,
      invariants: null,
      load,
    }
    return runRealCheck(subject, new Activity('check', ports, compiled.sources), place, options)
  }

  private evaluate(): Evaluation {
    const evaluation: Evaluation = { checks: new Map(), services: new Map() }
    let count = 0
    let isOver = false
    const requireTopLevel = (): void => {
      if (isOver) rejectCode(sentence`create servers and checks at the top level, not in a request`)
    }
    const declare = (
      creator: string,
      real: RealDeclaration | null,
      create?: (name: string) => Server,
    ): Declared => {
      requireTopLevel()
      if (!this.isOutlined) this.declare(creator, real, create)
      return this.declared[count++]!
    }
    const connectReal = (real: RealDeclaration): object => {
      const declared = declare(CREATORS[real.kind], real)
      return makeClient(declared, () => declared.started?.lend() ?? this.lendUnconnected(real.kind))
    }
    const api = {
      checkApp: (name: string, options: CheckOptions): void => {
        requireTopLevel()
        if (evaluation.checks.has(name)) reject(sentence`two checks are called "${data(name)}"`)
        const read = readCheck(name, options)
        evaluation.checks.set(name, read)
        if (!this.isOutlined) this.checks.push({ check: read.check, place: this.findLine() })
      },
      createPostgres: (schema = '', options = {}) => connectReal({ kind: 'postgres', schema, options }),
      createMysql: (schema = '', options = {}) => connectReal({ kind: 'mysql', schema, options }),
      createRedis: (keys = {}, options = {}) => connectReal({ kind: 'redis', keys, options }),
      createQueue: (options = {}) =>
        connectQueue(
          declare('createQueue', null, (name) => new QueueServer(name, options)).server as QueueServer,
        ),
      fakeApi: (members: Members) =>
        connectApi(
          declare('fakeApi', null, (name) => new ApiServer(name, members)).server as ApiServer,
          members,
        ),
      ownService(members: Members): object {
        const server = declare('ownService', null, (name) => new ApiServer(name, members)).server as ApiServer
        evaluation.services.set(server, members)
        return connectService(server, members)
      },
      oneOf,
      sleep,
    }
    this.compiled.evaluate(api, (name) => (name === 'splitbrain/app' ? api : this.modules.get(name)))
    isOver = true
    return evaluation
  }

  /** A server has the name that the simulation would give it. */
  private declare(creator: string, real: RealDeclaration | null, create?: (name: string) => Server): void {
    if (real !== null) requireDeclaration(real)
    const kind = real?.kind ?? { createQueue: 'queue', fakeApi: 'api', ownService: 'service' }[creator]!
    const wanted = findVariable(this.compiled.sources, creator) ?? kind
    const isTaken = this.declared.some((other) => other.name === wanted)
    const name = isTaken ? `${wanted}${this.declared.length + 1}` : wanted
    this.declared.push({
      name,
      creator,
      place: this.findLine(),
      real,
      server: create?.(name) ?? null,
      started: null,
    })
  }

  private findAddress(kind: RealDeclaration['kind']): typeof NOWHERE {
    if (!this.isOutlined) return NOWHERE
    const [only, ...more] = this.declared.filter(({ real }) => real?.kind === kind)
    if (only !== undefined && more.length === 0) return only.started!.server.address
    return rejectCode(
      sentence`an imported client needs exactly one ${data(`${CREATORS[kind]}()`)} to connect to`,
    )
  }

  private lendUnconnected(kind: RealDeclaration['kind']): Loan<object> {
    const { pg, mysql, Redis } = this.drivers
    if (kind === 'postgres') return lendPgPool(pg, NOWHERE, {})
    return kind === 'mysql' ? lendMysqlPool(mysql, NOWHERE, {}) : lendRedis(Redis, NOWHERE, {})
  }

  private findLine(): SourceLine | null {
    return listOwnLines(this.compiled.sources)[0] ?? null
  }
}
