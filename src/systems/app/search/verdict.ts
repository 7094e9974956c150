/** Turns the finding of a search into the verdict that the user reads. A pass always states its bound. */
import process from 'node:process'
import { concludePass } from '../../../core/app/check/concludePass.ts'
import { quoteValue } from '../../../core/app/replay/describeCall.ts'
import { groupResults, listAllowedFaults, listOmissions } from '../../../core/app/search/scope.ts'
import type { AppVerdict, Coverage, PlacedDoubt } from '../../../core/base/app/appResult.ts'
import type { Race } from '../../../core/base/app/race.ts'
import { sum } from '../../../core/base/collections.ts'
import {
  counted,
  data,
  joined,
  type LocalizableText,
  listed,
  sentence,
} from '../../../core/base/text/localizableText.ts'
import { ellipsize } from '../../../core/base/text/text.ts'
import { faultErrors } from '../run/callTable.ts'
import { describeMissingAwait } from '../run/invariantEvaluator.ts'
import type { CheckContext } from '../run/runState.ts'
import type { Problem } from '../runtime/activity.ts'
import { MIN_BOUND } from './frontier.ts'

export type Finding =
  | { readonly kind: 'violated'; readonly race: Race }
  | { readonly kind: 'problem'; readonly problem: Problem; readonly race: Race | null }
  /** No schedule has failed, and all with up to `bound` preemptions have run. `counts` is indexed by preemptions. */
  | { readonly kind: 'none'; readonly bound: number; readonly counts: readonly number[] }

/** The distinct results kept for each request: one more than a pass lists, so that it can tell there are others. */
const MAX_RESULTS = 6

/** Adds the results of one run to those that a pass will list. */
export function noteResults(context: CheckContext, results: ReadonlyMap<string, unknown>): void {
  for (const [request, result] of results) {
    const known = context.results.get(request) ?? new Map<string, LocalizableText>()
    const localizable = describeResult(result)
    if (known.size < MAX_RESULTS) context.results.set(request, known.set(localizable.text, localizable))
    context.hasSucceeded ||= !(result instanceof Error)
  }
}

/** Counts only the schedules within the completed bound. `preemptions` is null if all have run, or one has failed. */
export function measureCoverage({ subject, calledServers }: CheckContext, finding: Finding): Coverage {
  const servers = [
    ...new Set(subject.servers.flatMap((one) => (calledServers.has(one) && one.version) || [])),
  ]
  if (finding.kind !== 'none') return { schedules: 0, preemptions: null, servers }
  const { bound, counts } = finding
  const schedules = sum(counts.filter((_, preemptions) => preemptions <= bound))
  return { schedules, preemptions: bound === Infinity ? null : bound, servers }
}

/** A search without a failure passes only if it covered `MIN_BOUND` and had no `hint`, the simulation's violation. */
export function conclude(context: CheckContext, finding: Finding, hint: Race | null): AppVerdict {
  if (finding.kind === 'violated')
    return { kind: 'violated', invariant: finding.race.violation!.invariant, race: finding.race }
  if (finding.kind === 'problem') return reportProblem(finding.problem, finding.race)
  const vacuity = findVacuity(context)
  if (vacuity !== null) return reportProblem({ kind: 'invalid', text: vacuity, place: null }, null)
  const total = sum(finding.counts.filter(Boolean))
  const tried = counted(total, 'schedule')
  if (hint !== null) {
    const reason = sentence`the simulation's counterexample didn't reproduce in ${tried}`
    const advice = [
      sentence`that doesn't show that the code is safe, because real servers have behaviors that a schedule can't force`,
    ]
    return { kind: 'gaveUp', reason, advice, race: hint }
  }
  if (finding.bound >= MIN_BOUND) return reportPass(context, measureCoverage(context, finding), total)
  const faultKinds = Object.values(context.subject.check.faults).filter((limit) => limit > 0)
  const advice = [
    ...(faultKinds.length > 1 ? [sentence`allow one kind of fault in each check`] : []),
    sentence`remove the requests that the bug wouldn't need`,
    sentence`to search further, raise the check's maxSchedules; a pass may need many times as many schedules`,
  ]
  const reason = sentence`${tried} didn't cover all those with up to ${counted(MIN_BOUND, 'preemption')}`
  return { kind: 'gaveUp', reason, advice, race: null }
}

/** An error includes the trace only if the schedule may matter, because it has a fault or several actors. */
export function reportProblem({ kind, text, place }: Problem, race: Race | null): AppVerdict {
  if (kind === 'inconclusive') return { kind: 'gaveUp', reason: text, advice: [], race }
  const isOrderRelevant =
    race !== null && (race.needs.length > 0 || new Set(race.events.map(({ actor }) => actor)).size > 1)
  return {
    kind: 'error',
    isUnsupported: kind === 'unsupported',
    text,
    place,
    race: isOrderRelevant ? race : null,
  }
}

/** Returns the reason why a pass would mean nothing, if there is one. */
function findVacuity({
  subject,
  calledServers,
  hasSucceeded,
  results,
}: CheckContext): LocalizableText | null {
  const [[example] = []] = results.values().map((known) => [...known.values()])
  if (!hasSucceeded && example !== undefined)
    return sentence`every request throws in every run, as in ${example}`
  const isTest = subject.invariants !== null
  return [...calledServers].some(({ version }) => version !== null || !isTest)
    ? null
    : sentence`no request has made a call to the check's servers; give the application their URLs, and await its work`
}

function reportPass(context: CheckContext, { schedules, servers }: Coverage, total: number): AppVerdict {
  const { check, isKept } = context.subject
  const requests = [...check.requests, ...check.afterwards.requests]
  const actors = listed([...requests, ...check.workers, ...check.afterwards.workers])
  const faults = listAllowedFaults(check)
  const tried = [
    servers.length === 0 ? actors : sentence`${actors} (on ${listed(servers)})`,
    ...(faults.length === 0 ? [] : [sentence`with up to ${joined(faults)}`]),
  ]
  const beyond =
    total > schedules
      ? [sentence`${counted(total - schedules, 'schedule')} beyond that bound, but not all`]
      : []
  const hasQueue = [...context.calledServers].some((server) => server.listRedeliveries !== undefined)
  const pgOptions = servers.some((one) => one.startsWith('PostgreSQL')) && process.env['PGOPTIONS']
  const isTimed = context.isTimed || [...context.packageSleeps].some((one) => !context.housekeeping.has(one))
  const assumptions = [
    !!pgOptions && data(`PGOPTIONS=${pgOptions}`),
    ...listOmissions(check, { isTimed, hasQueue }),
    servers.length > 0 && sentence`no race inside a statement`,
    servers.length > 0 &&
      check.faults.timeouts + check.faults.crashes > 0 &&
      sentence`a lost call reaches a real server at once, or never`,
    ...context.activity.omissions.values(),
    context.hasPolled && sentence`a loop that polls is preempted only in its first rounds`,
    context.usesRandom && sentence`one sequence of Math.random()`,
    isKept && sentence`the application remembers nothing from one run to the next`,
  ]
  const listResults = (request: string): LocalizableText[] =>
    [...(context.results.get(request)?.values() ?? [])].sort((a, b) => (a.text < b.text ? -1 : 1))
  const pass = {
    kind: 'held',
    invariants: [...check.always, ...check.atEnd],
    tried: joined([joined(tried), ...beyond], '; '),
    results: groupResults(requests, listResults),
    assumptions: assumptions.filter((assumption) => assumption !== false),
  } as const
  return concludePass(
    pass,
    [...context.activity.warnings.values(), ...listDoubts(context, requests)],
    check.accept,
  )
}

function listDoubts(
  { actorsWithCalls, returnedEarly, workerErrors, draws }: CheckContext,
  requests: readonly string[],
): PlacedDoubt[] {
  const doubt = (kind: PlacedDoubt['kind'], text: LocalizableText): PlacedDoubt => ({
    kind,
    text,
    place: null,
  })
  const random = sentence`real servers get only one sequence of Math.random(); choose with oneOf in a fakeApi, or make an id with randomUUID`
  return [
    ...requests
      .filter((name) => !actorsWithCalls.has(name))
      .map((name) => doubt('idle-actor', sentence`${data(name)} never makes a call`)),
    ...Array.from(returnedEarly, (name) => doubt('unawaited', describeMissingAwait(name))),
    ...Array.from(workerErrors, ([name, error]) =>
      doubt('uncaught', sentence`the worker ${data(name)} can throw ${data(error)}`),
    ),
    ...[...draws.values()].flatMap(({ place, isJitter }) =>
      isJitter ? [] : { ...doubt('random', random), place },
    ),
  ]
}

function describeResult(result: unknown): LocalizableText {
  if (!faultErrors.has(Object(result))) return data(ellipsize(quoteValue(result), 60))
  return (result as NodeJS.ErrnoException).code === 'ECONNRESET' ? sentence`a crash` : sentence`a timeout`
}
