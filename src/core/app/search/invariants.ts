/** Evaluates invariants. Each runs alone on a copy of the committed data, so it may even call the handlers. */
import { INVARIANT_SLOT, SHARED_SLOT } from '../../base/app/names.ts'
import { data, sentence } from '../../base/localizableText.ts'
import { startActor } from '../model/actors.ts'
import { applyMove } from '../model/applyMove.ts'
import type { AppModel } from '../model/appModel.ts'
import { Draft } from '../model/draft.ts'
import { findNextTimer, listSteps } from '../model/processMoves.ts'
import type { Process } from '../model/snapshots.ts'
import type { AppState, Observer } from '../model/state.ts'
import { FROZEN } from '../model/status.ts'
import { formatValue } from '../process/formatValue.ts'
import { AppProblem, type Context, NO_SITE } from '../process/program.ts'
import { fulfill, isRejection, readSettlement, type Settlement } from '../process/values.ts'

const MAX_STEPS = 2000

/** What an invariant has read in any state so far. */
class ReadSet {
  readonly servers = new Set<number>()
  readonly variables = new Set<string>()
  readonly sites = new Set<number>()
  hasResults = false
  private readonly held = new Map<string, Set<string>>()

  /** Returns the combinations of those for which it holds, given this state's results. */
  getHeldKeys({ facts }: AppState): Set<string> {
    const results = this.hasResults ? facts.results : ''
    return this.held.get(results) ?? this.held.set(results, new Set()).get(results)!
  }
}

export class InvariantEvaluator {
  readonly reads: ReadonlyMap<string, ReadSet>

  constructor(
    private readonly model: AppModel,
    private readonly observe: (invariant: string) => Observer = () => ({}),
  ) {
    this.reads = new Map([...model.check.always, ...model.check.atEnd].map((name) => [name, new ReadSet()]))
  }

  findViolated(state: AppState, invariants: readonly string[]): string | undefined {
    return invariants.find((name) => {
      const reads = this.reads.get(name)!
      if (reads.getHeldKeys(state).has(this.makeKey(state, reads))) return false
      if (!this.evaluate(state, name, this.observe(name))) return true
      reads.getHeldKeys(state).add(this.makeKey(state, reads))
      return false
    })
  }

  /** Throws an `AppProblem` unless the invariant returns a boolean. */
  evaluate(state: AppState, name: string, observer: Observer): boolean {
    const reads = this.reads.get(name)!
    const shared = findSharedProcess(state, reads)
    let ending: Ending | AppProblem
    try {
      ending = this.run(state, name, shared, observer)
    } catch (error) {
      if (!(error instanceof AppProblem)) throw error
      ending = error
    }
    if (findSharedProcess(state, reads) !== shared) return this.evaluate(state, name, observer)
    if (reads.hasResults && this.model.check.always.includes(name)) this.model.requireObservable('results')
    if (ending instanceof AppProblem) throw ending
    return readBoolean(name, ending)
  }

  private makeKey(state: AppState, reads: ReadSet): string {
    let key = `${state.now} ${findSharedProcess(state, reads)?.id}`
    for (const server of reads.servers)
      key += ` ${this.model.servers[server]!.getCommitted(state.servers[server]!).id}`
    return key
  }

  private run(from: AppState, actor: string, shared: Process | undefined, outer: Observer): Ending {
    const { model } = this
    const endings: Ending[] = []
    const observer = trackReads(model, this.reads.get(actor)!, {
      ...outer,
      finished: (ending) => void endings.push(ending),
    })
    const context = { model, observer, isTrial: true }
    let state = new Draft(context, from)
    state.servers = from.servers.map((server, i) => model.servers[i]!.getCommitted(server))
    state.processes = []
    // The server's other work stands still.
    const frozen = model.snapshots.getProcess(
      shared?.snapshot ?? model.snapshots.getFresh(INVARIANT_SLOT, 0),
      shared?.statuses.map(() => FROZEN) ?? [],
    )
    startActor(state, { kind: 'invariant', actor }, frozen)
    for (let steps = 0; endings.length === 0; steps++) {
      const process = state.processes[0]!
      const move = listSteps(model, state, process)[0] ?? findNextTimer(process)
      if (move === null || steps > MAX_STEPS)
        throw new AppProblem(
          'thrown',
          sentence`${data(actor)} never returns`,
          process.snapshot.operations.at(-1)?.site ?? NO_SITE,
        )
      state = applyMove(context, state, move)
      if (state.problem !== null) throw state.problem
    }
    return endings[0]!
  }
}

interface Ending extends Context {
  readonly result: Settlement
}

function readBoolean(name: string, { result, site }: Ending): boolean {
  if (result === fulfill(true)) return true
  if (result === fulfill(false)) return false
  const value = data(formatValue(readSettlement(result)))
  throw isRejection(result)
    ? new AppProblem('thrown', sentence`${data(name)} must return true or false, but it threw ${value}`, site)
    : new AppProblem(
        'invalid',
        sentence`${data(name)} must return true or false, but it returned ${value}`,
        site,
      )
}

/** Returns the shared server, if the invariant mentions a variable that has changed there, or might use a package's. */
function findSharedProcess({ processes }: AppState, { variables }: ReadSet): Process | undefined {
  return processes.find(
    ({ snapshot }) =>
      snapshot.slot === SHARED_SLOT &&
      snapshot.changes.some(({ name }) => name === '' || variables.has(name)),
  )
}

function trackReads({ app }: AppModel, reads: ReadSet, outer: Observer): Observer {
  return {
    ...outer,
    sent(call, channel) {
      reads.servers.add(call.server)
      outer.sent?.(call, channel)
    },
    readField(server, name, value) {
      reads.servers.add(server)
      outer.readField?.(server, name, value)
    },
    readResult(request, value) {
      reads.hasResults = true
      outer.readResult?.(request, value)
    },
    ran(edge, settled, reply) {
      for (const site of edge.effects.sites) {
        reads.sites.add(site)
        for (const name of app.program.sites[site]!.names) reads.variables.add(name)
      }
      outer.ran?.(edge, settled, reply)
    },
  }
}

/** Returns who waits forever in a settled state. A worker may wait for a message or a timer, but for nothing else. */
export function listStuck({ workers }: AppModel, { processes }: AppState): Context[] {
  return processes.flatMap(({ snapshot: { actors, operations }, statuses }) => {
    const isBlocked = operations.length === 0 || statuses.includes('sent')
    return actors
      .filter((actor) => isBlocked || !workers.includes(actor))
      .map((actor) => ({
        actor,
        site: operations.find((operation) => operation.actor === actor)?.site ?? NO_SITE,
      }))
  })
}
