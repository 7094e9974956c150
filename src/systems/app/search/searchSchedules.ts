/**
 * Runs the schedules of a check, with more and more preemptions, until one fails or the budget is spent. This is
 * stateless model checking with a preemption bound: no state is stored, so every run starts from the initial data.
 */
import { requireKnown } from '../../../core/app/refusal.ts'
import type { Race } from '../../../core/base/app/race.ts'
import { data, joined, sentence } from '../../../core/base/text/localizableText.ts'
import type { Chooser } from '../run/choice.ts'
import { type Outcome, type PlayOptions, playSchedule, resetServers } from '../run/playSchedule.ts'
import type { CheckContext } from '../run/runState.ts'
import type { Problem } from '../runtime/activity.ts'
import { Frontier, MIN_BOUND, type Prefix, PrefixChooser } from './frontier.ts'
import { HintChooser } from './hintChooser.ts'
import { findHousekeeping, identifyCalls } from './housekeeping.ts'
import { type Finding, noteResults } from './verdict.ts'

export interface SearchOptions {
  /** The simulation's counterexample. */
  readonly hint?: Race | null
  /** `needed` is how many schedules it took to cover the bound of a pass, or null until it is covered. */
  onProgress?(schedules: number, needed: number | null): void
}

/** The default budget, and the larger one that applies until every schedule within `MIN_BOUND` has run. */
const SCHEDULES = { usual: 1000, most: 10_000 }
const MAX_HINTED_RUNS = 16
/** The attempts at a schedule. A run may diverge from its prefix because a TTL or a timeout ran out in real time. */
const TRIES = 3
/** The reset is verified after this many schedules, and then at every power of two. */
const FIRST_AUDIT = 2

/** Saves the servers' current data as the initial data, searches, and restores it. Call this inside `withGates`. */
export async function searchSchedules(context: CheckContext, options: SearchOptions): Promise<Finding> {
  const { subject, activity, spareConnections, keptConnections } = context
  const { check, servers, services } = subject
  const actors = [check, check.afterwards].flatMap(({ requests, workers }) => [...requests, ...workers])
  for (const name of check.mayCrash ?? []) requireKnown(name, [...actors, ...services])
  for (const name of check.mayTimeOut ?? [])
    requireKnown(
      name,
      servers.map((server) => server.name),
    )
  for (const server of servers) await server.save()
  for (const server of servers) context.dirtyServers.add(server)
  try {
    return await new Search(context, options).run()
  } finally {
    for (const connections of [...spareConnections, ...keptConnections.values()]) connections.close()
    await resetServers(context)
    for (const server of servers) await server.forget?.()
    await activity.jobs.waitUntilDone()
  }
}

class Search {
  private readonly frontier = new Frontier()
  /** The number of explored schedules, indexed by their preemptions. Hinted and repeated runs don't count. */
  private readonly counts: number[] = []
  private total = 0

  constructor(
    private readonly context: CheckContext,
    private readonly options: SearchOptions,
  ) {}

  async run(): Promise<Finding> {
    let finding = (await this.followHint()) ?? (await this.repeatFirst())
    let needed: number | null = null
    while (finding === null && this.total < this.budget) {
      const prefix = this.frontier.take()
      if (prefix === undefined) break
      finding = await this.explore(prefix)
      if (this.total >= FIRST_AUDIT && Number.isInteger(Math.log2(this.total)))
        finding ??= await this.auditReset()
      if (this.frontier.bound >= MIN_BOUND) needed ??= this.total
      this.options.onProgress?.(this.total, needed)
    }
    return (
      finding ??
      (await this.auditReset()) ?? { kind: 'none', bound: this.frontier.bound, counts: this.counts }
    )
  }

  private get budget(): number {
    const { maxSchedules } = this.context.subject.check
    return maxSchedules ?? (this.frontier.bound < MIN_BOUND ? SCHEDULES.most : SCHEDULES.usual)
  }

  /** Tries the simulation's counterexample. It doesn't say which value each `oneOf` took, so this tries several. */
  private async followHint(): Promise<Finding | null> {
    const { hint } = this.options
    if (!hint) return null
    const simulated = new Set(
      this.context.subject.servers.flatMap(({ name, version }) => (version === null ? name : [])),
    )
    const plans: number[][] = [[]]
    for (const picks of plans.values().take(MAX_HINTED_RUNS)) {
      const makeChooser = (): HintChooser => new HintChooser(hint.events, simulated, picks)
      const { chooser, ...outcome } = await this.play(makeChooser)
      const finding = await this.confirm(outcome, makeChooser)
      if (finding !== null) return finding
      for (let at = picks.length; at < chooser.counts.length; at++)
        for (let pick = 1; pick < chooser.counts[at]!; pick++)
          plans.push([...picks, ...Array(at - picks.length).fill(0), pick])
    }
    return null
  }

  /** Runs the default schedule twice, because memory that outlives a run usually makes the second one differ. */
  private async repeatFirst(): Promise<Finding | null> {
    const makeChooser = (): PrefixChooser => new PrefixChooser(null)
    const runs: string[][] = []
    for (let run = 0; run < 2; run++) {
      const outcome = await this.play(makeChooser)
      if (run === 0) await findHousekeeping(this.context, outcome, (probe) => this.play(makeChooser, probe))
      const finding = (await this.confirm(outcome, makeChooser)) ?? (await this.auditReset())
      if (finding !== null) return finding
      runs.push(identifyCalls(outcome.race))
    }
    const [first = [], second = []] = runs
    const at = [...first, ...second].findIndex((_, i) => first[i] !== second[i])
    return at < 0 ? null : reportDivergence(first[at], second[at])
  }

  /** Runs one prefix and adds its alternatives to the frontier. Returns null if the search should go on. */
  private async explore(prefix: Prefix): Promise<Finding | null> {
    const makeChooser = (): PrefixChooser => new PrefixChooser(prefix)
    for (let tries = 1; ; tries++) {
      const { chooser, ...outcome } = await this.play(makeChooser)
      const { divergence } = chooser
      if (divergence !== null && this.context.activity.problem === null) {
        if (tries < TRIES) continue
        return (await this.auditReset()) ?? reportDivergence(...divergence)
      }
      const preemptions = prefix?.preemptions ?? 0
      this.counts[preemptions] = (this.counts[preemptions] ?? 0) + 1
      this.total++
      for (const alternative of chooser.alternatives) this.frontier.add(alternative)
      noteResults(this.context, outcome.results)
      return this.confirm(outcome, makeChooser)
    }
  }

  /**
   * Plays one schedule, which can take several runs, each with a new chooser: a run that has warmed a server's cache is
   * repeated, and so is one in which an invariant changed data before the others were checked.
   */
  private async play<Kind extends Chooser>(
    makeChooser: () => Kind,
    options: PlayOptions = {},
  ): Promise<Outcome & { chooser: Kind }> {
    const { context } = this
    const { length } = context.subject.check.atEnd
    let [chooser, tries] = [makeChooser(), 1]
    let outcome = await playSchedule(context, chooser, options)
    for (; context.hasWarmedCache && context.activity.problem === null && tries < TRIES; tries++) {
      chooser = makeChooser()
      outcome = await playSchedule(context, chooser, options)
    }
    while (
      outcome.race.violation === null &&
      context.activity.problem === null &&
      outcome.checkedAtEnd < length
    )
      outcome = await playSchedule(context, makeChooser(), { ...options, checkedAtEnd: outcome.checkedAtEnd })
    return { ...outcome, chooser }
  }

  /** Returns null if the run has passed. Otherwise replays it, to find its lines and see that the failure repeats. */
  private async confirm({ race }: Outcome, makeChooser: () => Chooser): Promise<Finding | null> {
    const { activity, subject } = this.context
    const { problem } = activity
    if (problem === null && race.violation === null) return null
    // A second run would only repeat a blocked connection, or a long wait.
    if (problem !== null && (problem.place !== null || problem.kind === 'inconclusive' || subject.isKept))
      return { kind: 'problem', problem, race: null }
    activity.problem = null
    const again = await this.play(makeChooser, { withLines: true })
    const repeated = activity.problem as Problem | null
    if (problem !== null)
      return { kind: 'problem', problem: repeated ?? problem, race: repeated && again.race }
    if (repeated !== null) return { kind: 'problem', problem: repeated, race: again.race }
    if (again.race.violation?.invariant === race.violation!.invariant)
      return { kind: 'violated', race: again.race }
    const text = sentence`${data(race.violation!.invariant)} was violated once, but not when the same schedule ran again`
    return (
      (await this.auditReset()) ?? {
        kind: 'problem',
        problem: { kind: 'inconclusive', text, place: null },
        race,
      }
    )
  }

  /** Resets the servers, and reports a problem if any of them then differs from its initial data. */
  private async auditReset(): Promise<Finding | null> {
    await resetServers(this.context)
    for (const server of this.context.subject.servers) {
      const name = await server.findUnrestored?.()
      if (!name) continue
      const text = sentence`a run has created or changed ${data(name)}, which can't be reset; change the schema only before the check`
      return { kind: 'problem', problem: { kind: 'unsupported', text, place: null }, race: null }
    }
    return null
  }
}

function reportDivergence(first = '∅', second = '∅'): Finding {
  const reason = sentence`the same schedule made other calls when it ran again, so the code depends on chance, on real time, or on memory that outlives a run`
  const text = joined([reason, data(`${first} ≠ ${second}`)], ': ')
  return { kind: 'problem', problem: { kind: 'inconclusive', text, place: null }, race: null }
}
