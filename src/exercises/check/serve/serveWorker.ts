/**
 * The entry point of the fork that runs an answer for `serve`. The fork hosts one node and executes tasks
 * sequentially.
 */
import { flushCompileCache } from 'node:module'
import process from 'node:process'
import { compileFunction } from 'node:vm'
import * as kit from '../../../checks.ts'
import { commands } from '../../../core/scenario/commands/index.ts'
import { problemWithSetting, ScenarioProblem } from '../../../core/scenario/problem.ts'
import { Session } from '../../../core/scenario/session.ts'
import type { Model, Protocol } from '../../../core/world/model.ts'
import { defineProtocol } from '../../../core/world/protocol.ts'
import { AnswerLog } from '../../../host/sandbox/answerLog.ts'
import type { AnswerRequest } from '../../../host/sandbox/answerRequest.ts'
import { GuestModule } from '../../../host/sandbox/guestModule.ts'
import { guestNode } from '../../../host/sandbox/guestNode.ts'
import { lockRealm } from '../../../host/sandbox/lockRealm.ts'
import { endFork, sendToHost } from '../../../host/sandbox/sendToHost.ts'
import { startWatchdog } from '../../../host/sandbox/startWatchdog.ts'
import { labelNumber } from '../../../host/sandbox/watchdog.ts'
import { answer } from '../../../library/kit/answer.ts'
import { DEFAULT_REQUEST } from '../../../library/kit/checkMessages.ts'
import { CheckRun, setCurrentRun } from '../../../library/kit/checkRun.ts'
import { CheckFailed } from '../../../library/kit/failure/checkFailure.ts'
import { withoutDuplicateLines } from '../../../library/kit/failure/loggedLines.ts'
import { mustBeServable } from '../../../systems/maelstrom/modelEngine.ts'
import { ServedNode } from '../../../systems/maelstrom/servedNode.ts'
import { servedWalk } from '../../../systems/maelstrom/servedWalk.ts'
import type { ChecksBundle } from '../../format/bundleChecks.ts'
import { stubModule, universalStub } from '../../format/stubModule.ts'
import type {
  ServeInput,
  ServeMessage,
  ServeProblem,
  ServeRequest,
  ServeTask,
  TaskResult,
} from './serveMessages.ts'

const exit = process.exit.bind(process)
const send: (message: ServeMessage) => void = sendToHost
let file: ServedFile | null = null

process.on('disconnect', () => exit(1))
process.on('message', (request: ServeRequest) => {
  if (request.kind === 'answer') void open(request)
  else file!.execute(request.task)
})
lockRealm()
sendToHost({ kind: 'ready' })
// Node writes its compile cache only on a normal exit, and a fork is always killed.
flushCompileCache()

async function open({ code, limits, input }: AnswerRequest<ServeInput>): Promise<void> {
  startWatchdog(limits)
  const log = new AnswerLog(limits)
  const module = new GuestModule(code, limits, log)
  const run = new CheckRun()
  run.assign({ request: { ...DEFAULT_REQUEST, keepsOrder: true }, open: () => module, log })
  setCurrentRun(run)
  const opened = new ServedFile(run, module, log, input)
  file = opened
  try {
    if (input.checks !== null) await loadChecks(input.checks)
    // Report missing exports and invalid settings now, before the host knows the node names.
    opened.modelOf([], input.settings)
    send({ kind: 'opened', problem: null })
  } catch (error) {
    opened.reportFuelStop()
    send({ kind: 'opened', problem: problemOf(error) })
  }
}

/**
 * Evaluates the checks file without running any checks, so that it registers its protocols via `scenariosOn`.
 */
async function loadChecks({ code, requires }: ChecksBundle): Promise<void> {
  const library = new URL('./index.js', import.meta.url).href
  const modules: { readonly [name: string]: unknown } = {
    vitest: stubModule({ describe: () => {}, test: universalStub }),
    'splitbrain/checks': kit,
    // The library is slow to load, so import it only if the checks need it.
    splitbrain: requires.includes('splitbrain') ? await import(library) : null,
  }
  const require = (name: string): unknown => modules[name] ?? universalStub
  const module = { exports: {} }
  const run = compileFunction(code, ['require', 'module', 'exports']) as (...args: unknown[]) => void
  run(require, module, module.exports)
}

/** The answer loaded in this fork. Its node is created once the cluster is known. */
class ServedFile {
  private node: ServedNode | null = null

  constructor(
    private readonly run: CheckRun,
    private readonly module: GuestModule,
    private readonly log: AnswerLog,
    private readonly input: ServeInput,
  ) {}

  execute(task: ServeTask): void {
    let result: TaskResult
    try {
      result = this.resultOf(task)
    } catch (error) {
      result = { kind: 'problem', problem: problemOf(error) }
    }
    const { lines, dropped } = this.log.take()
    const printed = withoutDuplicateLines(lines)
    const isOutOfFuel = this.reportFuelStop()
    send({
      kind: 'done',
      result,
      printed: dropped > 0 ? [...printed, `... ${dropped} lines more`] : printed,
    })
    if (isOutOfFuel) endFork({ kind: 'outOfFuel' })
  }

  /** If the answer ran out of fuel, reports the location to the host and returns true. */
  reportFuelStop(): boolean {
    const { outOfFuel } = this.module.realm
    if (outOfFuel !== null) send({ kind: 'fuelStop', fuelStop: outOfFuel.stop })
    return outOfFuel !== null
  }

  /**
   * Builds a model of the first protocol that the checks registered, with `settings` in the syntax of the
   * `cluster` command. If there are no checks, every node runs the file's exported node.
   */
  modelOf(names: readonly string[], settings: string): Model {
    const protocols = this.input.checks === null ? [this.protocolOfFile()] : (this.run.protocols?.() ?? [])
    const [first] = protocols
    if (first === undefined) throw new RangeError('this exercise has nothing that could be served')
    const session = new Session({ protocols, alternatives: [], commands })
    const line = `cluster ${first.name} ${names.join(' ')} ${settings}`
    try {
      session.execute(line)
    } catch (error) {
      throw error instanceof ScenarioProblem ? problemWithSetting(line, error) : error
    }
    return mustBeServable(session.current.model)
  }

  private resultOf(task: ServeTask): TaskResult {
    switch (task.kind) {
      case 'prepare': {
        const { names, self, settings } = task.cluster
        const model = this.modelOf(names, settings)
        this.node = new ServedNode(model, self)
        return { kind: 'prepared', keeps: model.options.refusals === 'stay' }
      }
      case 'start':
        return { kind: 'stepped', step: this.prepared.start(task.boot, task.disk, task.atUs, task.seed) }
      case 'take':
        return { kind: 'stepped', step: this.prepared.take(task.event, task.atUs, task.seed) }
      case 'walk': {
        const { names, self, settings } = task.cluster
        const all = [...Array(task.events.length + 1).keys()]
        const places = task.places?.filter((at) => at < all.length) ?? all
        const walk = servedWalk(this.modelOf(names, settings), self, task.events, places)
        const { picture, steps, changedAt } = walk
        const sights = places.map((at) => [at, walk.sightAt(at)] as const)
        return { kind: 'walked', life: { picture, steps, changedAt, says: all.map(walk.saysAt), sights } }
      }
    }
  }

  private get prepared(): ServedNode {
    if (this.node === null) throw new Error('the node has not been prepared')
    return this.node
  }

  /** Returns a protocol in which every node runs the same export and has all other nodes as peers. */
  private protocolOfFile(): Protocol {
    const role = this.input.role ?? this.onlyNode()
    const nodes = answer(role)
    return defineProtocol({
      name: 'file',
      says: 'the node of a file, everywhere',
      cluster: ['n1'],
      roles: () => nodes,
      properties: [],
    })
  }

  /** Returns the name of the file's only exported node. Throws unless there is exactly one. */
  private onlyNode(): string {
    const { module } = this
    module.load()
    const names = module.realm.enter(labelNumber('reading the exports'), () => module.names())
    const nodes = names.filter((name) => !('kind' in guestNode(module, name)))
    if (nodes.length === 1) return nodes[0]!
    throw new RangeError(
      nodes.length === 0
        ? 'the file exports no node; write: export const node = defineNode({ ... })'
        : `the file exports ${nodes.join(', ')}: say which with --role`,
    )
  }
}

function problemOf(error: unknown): ServeProblem {
  if (error instanceof CheckFailed)
    return { message: error.failure.happened, stack: error.failure.threw?.stack ?? null }
  if (error instanceof Error) return { message: error.message, stack: error.stack ?? null }
  return { message: String(error), stack: null }
}
