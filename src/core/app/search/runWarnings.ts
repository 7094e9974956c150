/** Finds the signs that a check hasn't exercised the code that it was meant to. */
import { data, type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import { FAULT_KINDS } from '../check/checkOptions.ts'
import { SETUP } from '../check/readCheck.ts'
import type { QueryResult } from '../postgres/workingCopy.ts'
import { isFaultReply } from '../process/clients/sendCall.ts'
import { formatValue } from '../process/formatValue.ts'
import { classify, type Remark, type Warning } from '../process/program.ts'
import { isRejection, readSettlement, type Settlement } from '../process/values.ts'
import type { QueueState } from '../queue/broker.ts'
import { findUnseenMemory } from './memoryWarnings.ts'
import type { AppSearch } from './searchApp.ts'

/** Call it only after a complete search, since most of these warnings claim that something never happens. */
export function listRunWarnings(search: AppSearch): Warning[] {
  const { site } = search.model.check
  const atCheck = (texts: readonly LocalizableText[]): Remark[] => texts.map((text) => ({ text, site }))
  return [
    ...findUnfinishedCalls(search),
    ...classify('own-memory', findUnseenMemory(search)),
    ...classify('dead-code', [...findSkippedAwaits(search), ...findIneffectiveCalls(search)]),
    ...classify('unconsumed', findUnconsumed(search)),
    ...classify('idle-actor', atCheck(findIdleActors(search))),
    ...classify('idle-option', atCheck(findIdleOptions(search))),
    ...classify('own-memory', atCheck(findLostSetup(search))),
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
  if (!evidence.hasBranched)
    warnings.push(sentence`there was only one order to try; add a second request or a fault`)
  return warnings
}

function findLostSetup({ evidence }: AppSearch): LocalizableText[] {
  const [lost] = [...evidence.edges.keys()].flatMap(({ to }) =>
    to.slot === SETUP ? to.changes.filter(({ value }) => value !== null) : [],
  )
  return lost === undefined
    ? []
    : [
        sentence`setup changes "${data(lost.name)}", but no request sees that, because each process has its own copy`,
      ]
}

/** Reports the first await that never ran in each function that did. A ROLLBACK that never ran is exempt. */
function findSkippedAwaits({ model, evidence }: AppSearch): Remark[] {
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
function findIneffectiveCalls({ model, evidence }: AppSearch): Remark[] {
  const replies = [...evidence.edges.values()]
    .filter((one) => one !== null)
    .filter(({ reply }) => !isFaultReply(reply))
  return [...Map.groupBy(replies, ({ call }) => call.site)].flatMap(([site, all]): Remark | [] => {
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

/** Finds the queues that still hold messages when a run ends, unless an invariant reads their `pending`. */
function findUnconsumed({ model, evidence }: AppSearch): Remark[] {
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
