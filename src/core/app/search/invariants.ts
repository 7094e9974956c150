/** Evaluates invariants. Each runs alone on a copy of the committed data, so it may even call the handlers. */
import { INVARIANT_SLOT, SHARED_SLOT } from '../../base/app/names.ts'
import { catchError } from '../../base/errors.ts'
import { data, sentence } from '../../base/text/localizableText.ts'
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

/** An invariant that takes more moves than this is reported as one that never returns. */
const MAX_STEPS = 2000

/** Everything that one invariant has read in any state so far. It only grows, and determines the cache key. */
class ReadSet {
  readonly servers = new Set<number>()
  /** The identifiers in the statements that it has run, which overestimates the variables that it has read. */
  readonly variables = new Set<string>()
  readonly sites = new Set<number>()
  hasResults = false
  private readonly held = new Map<string, Set<string>>()

  /** Returns the mutable set of cache keys for which the invariant has held, given this state's results. */
  getHeldKeys({ facts }: AppState): Set<string> {
    const results = this.hasResults ? facts.results : ''
    return this.held.get(results) ?? this.held.set(results, new Set()).get(results)!
  }
}

/** An invariant is deterministic, so it isn't run again in a state that agrees with an earlier one on all it reads. */
export class InvariantEvaluator {
  readonly reads: ReadonlyMap<string, ReadSet>

  constructor(
    private readonly model: AppModel,
    private readonly observe: (invariant: string) => Observer = () => ({}),
  ) {
    this.reads = new Map([...model.check.always, ...model.check.atEnd].map((name) => [name, new ReadSet()]))
  }

  /** Returns the first of `invariants` that is false. Only passes are cached. */
  findViolated(state: AppState, invariants: readonly string[]): string | undefined {
    return invariants.find((name) => {
      const reads = this.reads.get(name)!
      if (reads.getHeldKeys(state).has(this.makeKey(state, reads))) return false
      if (!this.evaluate(state, name, this.observe(name))) return true
      // The evaluation may have enlarged the read set, so the key must be computed again.
      reads.getHeldKeys(state).add(this.makeKey(state, reads))
      return false
    })
  }

  /** Bypasses the cache. Throws an `AppProblem` unless the invariant returns a boolean. May throw `ModelRefined`. */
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
    // The run has revealed that it needs the shared process's memory, so its result or error doesn't count.
    if (findSharedProcess(state, reads) !== shared) return this.evaluate(state, name, observer)
    if (reads.hasResults && this.model.check.always.includes(name)) this.model.requireObservable('results')
    if (ending instanceof AppProblem) throw ending
    return readBoolean(name, ending)
  }

  /** Returns a text that differs whenever some invariant takes another path. The state needn't be settled. */
  describeBranches(state: AppState, outer: Observer = {}): string {
    let text = ''
    const observer: Observer = {
      ran(edge) {
        text += `${[...edge.effects.sites]} ${edge.effects.comparisons};`
        outer.ran?.(edge)
      },
    }
    for (const name of this.reads.keys()) {
      const outcome = catchError(AppProblem, () => this.evaluate(state, name, observer))
      text += outcome === true
    }
    return text
  }

  private makeKey(state: AppState, reads: ReadSet): string {
    let key = `${state.now} ${findSharedProcess(state, reads)?.id}`
    for (const server of reads.servers)
      key += ` ${this.model.servers[server]!.getCommitted(state.servers[server]!).id}`
    return key
  }

  /** Runs the invariant to its end, taking the first possible move each time. `from` isn't changed. */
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
    state.facts = from.facts.values.hasFailedAssertion
      ? from.facts.with('hasFailedAssertion', false)
      : from.facts
    // The invariant sees the shared process's memory, but none of that process's calls or timers may complete.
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
    return state.facts.values.hasFailedAssertion ? { ...endings[0]!, result: fulfill(false) } : endings[0]!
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

/** Returns the process that requests share, if the invariant or a package may read a variable that changed there. */
function findSharedProcess({ processes }: AppState, { variables }: ReadSet): Process | undefined {
  return processes.find(
    ({ snapshot }) =>
      snapshot.slot === SHARED_SLOT &&
      snapshot.changes.some(({ name }) => name === '' || variables.has(name)),
  )
}

/** Returns an observer that adds to `reads`, and passes every event on to `outer`. */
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
