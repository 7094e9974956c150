/** Finds the signs that a check hasn't exercised the code that it was meant to. */
import { data, type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import { FAULT_KINDS } from '../check/checkOptions.ts'
import { SETUP } from '../check/readCheck.ts'
import type { QueryResult } from '../postgres/workingCopy.ts'
import { isFaultReply } from '../process/clients/sendCall.ts'
import { formatValue } from '../process/formatValue.ts'
import type { Warning } from '../process/program.ts'
import { isRejection, readSettlement, type Settlement } from '../process/values.ts'
import type { QueueState } from '../queue/broker.ts'
import { findUnseenMemory } from './memoryWarnings.ts'
import { findRandomBranches } from './randomWarnings.ts'
import type { AppSearch } from './searchApp.ts'

/** Call it only after a complete search, since most of these warnings claim that something never happens. */
export function listRunWarnings(search: AppSearch): Warning[] {
  const { app, check } = search.model
  const aboutCheck = [...findIdleActors(search), ...findIdleOptions(search), ...findModelGaps(search)]
  return [
    ...app.warnings,
    ...[...search.evidence.edges.keys()].flatMap(({ effects }) => effects.warnings),
    ...findUnfinishedCalls(search),
    ...findConflictingClaims(search),
    ...findUnsharedClients(search),
    ...findRandomBranches(search),
    ...findUnseenMemory(search),
    ...findSkippedAwaits(search),
    ...findIneffectiveCalls(search),
    ...findOutrunTimers(search),
    ...findUnconsumed(search),
    ...aboutCheck.map((text) => ({ text, site: check.site })),
  ]
}

function findIdleActors({ model, evidence }: AppSearch): LocalizableText[] {
  const { check } = model
  const warnings: LocalizableText[] = []
  for (const request of model.requests) {
    const results = evidence.listResults(request)
    if (results.every(isRejection))
      warnings.push(sentence`${data(request)} throws in every run, as in ${quote(results[0]!)}`)
  }
  const callers = new Set(
    [...evidence.edges.keys()].flatMap(({ to }) =>
      to.operations.flatMap(({ kind, actor }) => (kind === 'call' ? actor : [])),
    ),
  )
  for (const actor of check.processes === 'one' ? model.workers : [...model.requests, ...model.workers])
    if (!callers.has(actor)) warnings.push(sentence`${data(actor)} never calls a server`)
  return warnings
}

function findIdleOptions({ model, evidence }: AppSearch): LocalizableText[] {
  const { check } = model
  const warnings: LocalizableText[] = []
  for (const kind of FAULT_KINDS)
    if (check.faults[kind] > 0 && !evidence.faults.has(kind))
      warnings.push(
        sentence`${data(`${kind}: ${check.faults[kind]}`)} has no effect, because no such fault could happen`,
      )
  const hasRetried = [...evidence.finalFacts].some((facts) =>
    model.requests.some((request) => facts.count(`retries ${request}`) > 0),
  )
  if (check.clientRetries > 0 && !hasRetried)
    warnings.push(sentence`clientRetries has no effect, because no request ever throws or crashes`)
  return warnings
}

/** Finds where the search has covered less than the check's author probably expects. */
function findModelGaps({ model, evidence, scheduler }: AppSearch): LocalizableText[] {
  const { check } = model
  const warnings: LocalizableText[] = []
  if (!evidence.hasBranched)
    warnings.push(sentence`there was only one order to try; add a second request or a fault`)
  const isPoolSmall = evidence.listRaceEdges().some(({ effects }) => effects.poolRoom < check.requests.length)
  if (isPoolSmall && check.processes === null)
    warnings.push(
      sentence`the requests never compete for the pool, because each has its own; add ${data("processes: 'one'")}`,
    )
  if (scheduler.deadlines.isPartial)
    warnings.push(
      sentence`the code depends on the time at so many moments that only the first few were tried`,
    )
  const [lost] = [...evidence.edges.keys()].flatMap(({ to }) =>
    to.slot === SETUP ? to.changes.filter(({ value }) => value !== null) : [],
  )
  if (lost !== undefined)
    warnings.push(
      sentence`setup changes "${data(lost.name)}", but no request sees that, because each process has its own copy`,
    )
  return warnings
}

/** Reports the first await that never ran in each function that did. A ROLLBACK that never ran is exempt. */
function findSkippedAwaits({ model, evidence }: AppSearch): Warning[] {
  const ran = new Set(evidence.listRaceEdges().flatMap(({ effects }) => [...effects.sites]))
  const ranAnywhere = evidence.collectVisitedSites()
  const reported = new Set<number>()
  return model.app.program.sites.flatMap(({ awaitsIn = -1, strings }, site) => {
    if (
      !ran.has(awaitsIn) ||
      ranAnywhere.has(site) ||
      reported.has(awaitsIn) ||
      /^rollback$/i.test(strings.join())
    )
      return []
    reported.add(awaitsIn)
    return { site, text: sentence`this await never ran` }
  })
}

/** Finds the calls that always fail, and the writes that never change a row. Replies to faults don't count. */
function findIneffectiveCalls({ model, evidence }: AppSearch): Warning[] {
  const replies = [...evidence.edges.values()]
    .filter((one) => one !== null)
    .filter(({ reply }) => !isFaultReply(reply))
  return [...Map.groupBy(replies, ({ call }) => call.site)].flatMap(([site, all]): Warning | [] => {
    if (all.every(({ reply }) => isRejection(reply)))
      return { site, text: sentence`this call fails in every run, with ${quote(all[0]!.reply)}` }
    const changesNothing = all.every(({ call, reply }) => {
      const { command, rowCount } =
        model.app.servers[call.server]!.kind === 'postgres' ? readSettlement<Partial<QueryResult>>(reply) : {}
      return command !== 'SELECT' && rowCount === 0
    })
    return changesNothing ? { site, text: sentence`this statement never changes a row` } : []
  })
}

/** Reports each claim that disagrees with the first one on its topic. A setup may use a client of its own. */
function findConflictingClaims({ evidence }: AppSearch): Warning[] {
  const claims = evidence.listRaceEdges().flatMap(({ effects }) => effects.claims)
  return [...Map.groupBy(claims, ({ topic }) => topic).values()].flatMap(
    (all) => all.find(({ value }) => value !== all[0]!.value) ?? [],
  )
}

function findUnsharedClients({ model: { check, requests }, evidence }: AppSearch): Warning[] {
  if (check.processes !== null || requests.length < 2) return []
  const text = sentence`this affects every request that shares the client, but here each has its own; add ${data("processes: 'one'")}`
  return evidence
    .listRaceEdges()
    .flatMap(({ effects }) => effects.sharedChanges)
    .filter(({ actor }) => check.requests.includes(actor))
    .slice(0, 1)
    .map(({ site }) => ({ site, text }))
}

function findOutrunTimers({ model, scheduler }: AppSearch): Warning[] {
  const text = sentence`no call was slow enough for this timer to fire first, because a TTL or a deadline comes sooner; add ${data('pauses: 1')}`
  return [...scheduler.timerRaces].flatMap(([site, mayWin]) =>
    mayWin || model.check.faults.pauses > 0 ? [] : { site, text },
  )
}

/** Finds the queues that still hold messages when a run ends, unless an invariant reads their `pending`. */
function findUnconsumed({ model, evidence }: AppSearch): Warning[] {
  const isRead = (server: number): boolean =>
    evidence.byInvariant.values().some(({ fields }) => fields.has(`${server} pending`))
  return model.app.servers.flatMap(({ kind, name, site }, i) => {
    const isLeft =
      kind === 'queue' &&
      evidence.finalServerStates[i]!.values().some((state) => (state.data as QueueState).pending.length > 0)
    return isLeft && !isRead(i)
      ? { site, text: sentence`messages in ${data(name)} are never consumed; is a worker missing?` }
      : []
  })
}

function quote(settlement: Settlement): LocalizableText {
  return data(formatValue(readSettlement(settlement)))
}

/** A process warns of a missing await only when the call ends, which a blocked one may never do. */
function findUnfinishedCalls({ evidence }: AppSearch): Warning[] {
  const effects = [...evidence.edges.keys()].map((edge) => edge.effects)
  const losers = new Set(effects.flatMap(({ loserSites }) => loserSites))
  return effects.flatMap(({ unawaited }) => unawaited).filter(({ site }) => !losers.has(site))
}
