/** Runs the schedules of a check, with more and more preemptions, until one fails or the budget is spent. */
import { requireKnown } from '../../../core/app/refusal.ts'
import type { Race } from '../../../core/base/app/race.ts'
import { data, joined, sentence } from '../../../core/base/localizableText.ts'
import type { Chooser } from '../run/choice.ts'
import { type Outcome, playSchedule, resetServers } from '../run/playSchedule.ts'
import type { CheckContext } from '../run/runState.ts'
import type { Problem } from '../runtime/activity.ts'
import { Frontier, MIN_BOUND, type Prefix, PrefixChooser } from './frontier.ts'
import { HintChooser } from './hintChooser.ts'
import { type Finding, noteResults } from './verdict.ts'

export interface SearchOptions {
  /** The simulation's counterexample. */
  readonly hint?: Race | null
  onProgress?(schedules: number): void
}

/** The default budget, and how far it stretches to complete the minimum bound. */
const SCHEDULES = { usual: 1000, most: 10_000 }
const MAX_HINTED_RUNS = 16
/** A schedule that differs from its prefix gets this many tries, because a TTL or a server's timeout may have run out. */
const TRIES = 3
/** The reset is compared with the initial data after this many schedules, and then ever less often. */
const FIRST_AUDIT = 2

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
  private readonly counts: number[] = []
  private total = 0

  constructor(
    private readonly context: CheckContext,
    private readonly options: SearchOptions,
  ) {}

  async run(): Promise<Finding> {
    let finding = (await this.followHint()) ?? (await this.repeatFirst())
    while (finding === null && this.total < this.budget) {
      const prefix = this.frontier.take()
      if (prefix === undefined) break
      finding = await this.explore(prefix)
      if (this.total >= FIRST_AUDIT && Number.isInteger(Math.log2(this.total)))
        finding ??= await this.auditReset()
      this.options.onProgress?.(this.total)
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

  /** The counterexample doesn't say which value each `oneOf` took, so this tries a few combinations. */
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

  /** Memory that outlives a run usually shows as a difference between the first two. */
  private async repeatFirst(): Promise<Finding | null> {
    const makeChooser = (): PrefixChooser => new PrefixChooser(null)
    const runs: string[][] = []
    for (let run = 0; run < 2; run++) {
      const outcome = await this.play(makeChooser)
      const finding = (await this.confirm(outcome, makeChooser)) ?? (await this.auditReset())
      if (finding !== null) return finding
      runs.push(identifyCalls(outcome.race))
    }
    const [first = [], second = []] = runs
    const at = [...first, ...second].findIndex((_, i) => first[i] !== second[i])
    return at < 0 ? null : reportDivergence(`${first[at] ?? '∅'} ≠ ${second[at] ?? '∅'}`)
  }

  private async explore(prefix: Prefix): Promise<Finding | null> {
    const makeChooser = (): PrefixChooser => new PrefixChooser(prefix)
    for (let tries = 0; tries < TRIES; tries++) {
      const { chooser, ...outcome } = await this.play(makeChooser)
      if (chooser.hasDiverged && this.context.activity.problem === null) continue
      const preemptions = prefix?.preemptions ?? 0
      this.counts[preemptions] = (this.counts[preemptions] ?? 0) + 1
      this.total++
      for (const alternative of chooser.alternatives) this.frontier.add(alternative)
      noteResults(this.context, outcome.results)
      return this.confirm(outcome, makeChooser)
    }
    return (await this.auditReset()) ?? reportDivergence()
  }

  /** A run that has filled a server's cache is discarded, because no other would be like it. */
  private async play<Kind extends Chooser>(
    makeChooser: () => Kind,
    withLines = false,
  ): Promise<Outcome & { chooser: Kind }> {
    const { context } = this
    const { length } = context.subject.check.atEnd
    let [chooser, tries] = [makeChooser(), 1]
    let outcome = await playSchedule(context, chooser, { withLines })
    for (; context.hasWarmedCache && context.activity.problem === null && tries < TRIES; tries++) {
      chooser = makeChooser()
      outcome = await playSchedule(context, chooser, { withLines })
    }
    while (
      outcome.race.violation === null &&
      context.activity.problem === null &&
      outcome.checkedAtEnd < length
    )
      outcome = await playSchedule(context, makeChooser(), { withLines, checkedAtEnd: outcome.checkedAtEnd })
    return { ...outcome, chooser }
  }

  /** Replays a failure, which also finds its lines. Returns null if the run hasn't failed. */
  private async confirm({ race }: Outcome, makeChooser: () => Chooser): Promise<Finding | null> {
    const { activity, subject } = this.context
    const { problem } = activity
    if (problem === null && race.violation === null) return null
    // A second run would only repeat a blocked connection, or a long wait.
    if (problem !== null && (problem.place !== null || problem.kind === 'inconclusive' || subject.isKept))
      return { kind: 'problem', problem, race: null }
    activity.problem = null
    const again = await this.play(makeChooser, true)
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

/** The length of a loop that polls until a deadline may vary. */
function identifyCalls({ events }: Race): string[] {
  const calls = events.flatMap((event) => (event.kind === 'send' ? `${event.actor} ${event.call.verb}` : []))
  return calls.filter((call, i) => calls.slice(0, i).filter((other) => other === call).length < 10)
}

function reportDivergence(difference?: string): Finding {
  const reason = sentence`the same schedule made other calls when it ran again, so the code depends on chance, on real time, or on memory that outlives a run`
  const text = difference === undefined ? reason : joined([reason, difference], ': ')
  return { kind: 'problem', problem: { kind: 'inconclusive', text, place: null }, race: null }
}
