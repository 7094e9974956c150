/** Describes the scope of a search for its report: what it covered and assumed, or why it was too large. */
import type { AppSite } from '../../base/app/appSite.ts'
import {
  counted,
  data,
  grouped,
  joined,
  type LocalizableText,
  listed,
  sentence,
} from '../../base/text/localizableText.ts'
import { ellipsize } from '../../base/text/text.ts'
import { FAULT_KINDS, type FaultKind } from '../check/checkOptions.ts'
import { countFaults, describeUnusual } from '../check/faultWords.ts'
import type { Check } from '../check/readCheck.ts'
import { findFractions } from '../model/fractions.ts'
import type { Snapshot } from '../model/snapshots.ts'
import { CRASHED, isFaultReply } from '../process/clients/sendCall.ts'
import { readSettlement, type Settlement } from '../process/values.ts'
import { quoteValue } from '../replay/describeCall.ts'
import type { AppSearch } from './searchApp.ts'

const MAX_RESULTS = 5
const LONG_RUN_EVENTS = 20
const MANY_TIMES = 20

/** Returns a phrase such as "every order of ann, bob, with up to 1 crash". */
export function describeTried({ model }: AppSearch): LocalizableText {
  const actors = listed([...model.requests, ...model.workers])
  const allowed = listAllowedFaults(model.check)
  return allowed.length === 0
    ? sentence`every order of ${actors}`
    : sentence`every order of ${actors}, with up to ${joined(allowed)}`
}

export function listAllowedFaults({ faults, clientRetries }: Check): LocalizableText[] {
  return [
    ...countFaults(faults),
    ...(clientRetries > 0 ? [counted(clientRetries, 'client retry', 'client retries')] : []),
  ]
}

export function describeResults({ model, evidence }: AppSearch): LocalizableText[] {
  return groupResults(model.requests, (request) => evidence.listResults(request).sort().map(describeResult))
}

/** Returns entries such as `ann, bob: true | false`. Requests with the same possible results share one. */
export function groupResults(
  requests: readonly string[],
  list: (request: string) => LocalizableText[],
): LocalizableText[] {
  const describe = (request: string): LocalizableText => {
    const all = new Map(list(request).map((one) => [one.text, one]))
    return joined([...all.values().take(MAX_RESULTS), ...(all.size > MAX_RESULTS ? ['…'] : [])], ' | ')
  }
  const groups = Map.groupBy(requests, (request) => describe(request).text)
  return [...groups.values()].map((alike) => joined([listed(alike), describe(alike[0]!)], ': '))
}

function describeResult(result: Settlement): LocalizableText {
  if (isFaultReply(result)) return result === CRASHED ? sentence`a crash` : sentence`a timeout`
  return data(ellipsize(quoteValue(readSettlement(result)), 60))
}

/** Lists the conditions under which a pass holds: what the options leave out, and any bound that the search reached. */
export function listAssumptions(search: AppSearch): LocalizableText[] {
  const { model, scheduler, evidence } = search
  const { check, app, isTimed } = model
  const hasQueue = app.servers.some(({ kind }, i) => kind === 'queue' && evidence.serverStates[i]!.size > 1)
  const { actorsOutOfRounds } = scheduler
  return [
    ...listOmissions(check, { isTimed, hasQueue }),
    ...(isTimed && model.observables.has('storedTimes')
      ? [sentence`stored times matter only to within 50 ms`]
      : []),
    ...(isTimed ? listTimeAssumptions(search) : []),
    ...listSampledDraws(search),
    ...(actorsOutOfRounds.size > 0
      ? [sentence`at most one spare round of ${listed([...actorsOutOfRounds])}`]
      : []),
  ]
}

/** Lists the simulation's own assumptions about time, as far as the code depends on them. */
function listTimeAssumptions({ model, evidence }: AppSearch): LocalizableText[] {
  const readsClock = evidence.edges.keys().some(({ effects }) => effects.now !== null)
  const leavesTtl = model.servers.some((server, i) =>
    evidence.finalServerStates[i]!.values().some((state) => server.getMoment(state, 0).deadlines.length > 0),
  )
  return [
    readsClock && sentence`one clock, in UTC, which never goes back`,
    readsClock && sentence`a sample of times and dates stands for all`,
    evidence.hasRivalTimers() && sentence`code takes no time`,
    model.workers.length > 0 &&
      model.check.faults.pauses === 0 &&
      sentence`a worker that has work starts at once`,
    leavesTtl && model.check.atEnd.length > 0 && sentence`atEnd doesn't wait for keys to expire`,
  ].filter((assumption) => assumption !== false)
}

function listSampledDraws({ model, evidence }: AppSearch): LocalizableText[] {
  const sites = new Set(evidence.edges.keys().flatMap(({ effects }) => effects.randomSites))
  const places = [...sites]
    .filter((site) => findFractions(model, site).isSample)
    .map((site) => model.app.program.sites[site]!)
    .map(({ file, line }) => `${file}:${line}`)
  return places.length === 0
    ? []
    : [sentence`only the extremes of Math.random() matter at ${listed([...new Set(places)])}`]
}

/** Lists what the check's options leave out, but mentions pauses and duplicates only where they could matter. */
export function listOmissions(
  check: Check,
  { isTimed, hasQueue }: { isTimed: boolean; hasQueue: boolean },
): LocalizableText[] {
  const absent: { [kind in FaultKind]: LocalizableText | false } = {
    crashes: sentence`no crashes`,
    timeouts: sentence`no timeouts`,
    pauses: isTimed && sentence`no pauses`,
    duplicates: hasQueue && sentence`no duplicates`,
  }
  return [
    ...FAULT_KINDS.map((kind) => check.faults[kind] === 0 && absent[kind]),
    check.faults.crashes + check.faults.timeouts > 0 &&
      check.clientRetries === 0 &&
      sentence`no client retries`,
    check.mayCrash !== null && sentence`only ${listed(check.mayCrash)} can crash`,
    check.mayTimeOut !== null && sentence`only ${listed(check.mayTimeOut)} can time out`,
    check.processes === 'one'
      ? sentence`all requests go to one process`
      : check.requests.length + check.afterwards.requests.length > 1 && sentence`a process for each request`,
    check.fastCalls && sentence`a sleep ends only when nothing else can run, or in a pause`,
    check.fastCalls && hasQueue && isTimed && sentence`messages are delivered at once`,
    check.startWithinMs !== null && sentence`requests start within ${grouped(check.startWithinMs)} ms`,
  ].filter((assumption) => assumption !== false)
}

/** Lists what has multiplied the states. */
export function explainSize(search: AppSearch): LocalizableText[] {
  const { model, evidence } = search
  const { check, timeIds } = model
  const sizes = countLocalStates(search, listWaitingSnapshots(search))
  const loop = findEndlessLoop(search)
  return [
    sizes.length > 0 &&
      sentence`the states of each part multiply: ${listed(sizes.slice(0, 6).map(([name, size]) => `${name} ${grouped(size)}`))}`,
    loop &&
      sentence`the loop at ${data(`${loop.file}:${loop.line}`)} keeps reaching new states; give it a small limit`,
    timeIds.size > MANY_TIMES && sentence`the clock has had ${grouped(timeIds.size)} values`,
    check.processes === 'one' && sentence`in one process, each order of replies is a state of its own`,
    evidence.choices.size > 0 &&
      sentence`the servers have choices: ${joined([...evidence.choices].map(describeUnusual), '; ')}`,
  ].filter((reason) => typeof reason === 'object')
}

/** Returns the place where a loop waits, if it has gone through many rounds without repeating a state. */
export function findEndlessLoop(search: AppSearch): AppSite | undefined {
  const snapshots = listWaitingSnapshots(search)
  const deepest = snapshots.reduce((a, b) => (b.depth > a.depth ? b : a), snapshots[0]!)
  const isEndless = deepest?.isLooping && deepest.depth > LONG_RUN_EVENTS
  return isEndless ? search.model.app.program.sites[deepest.operations[0]!.site] : undefined
}

function listWaitingSnapshots({ evidence }: AppSearch): Snapshot[] {
  const reached = new Set([...evidence.edges.keys()].map(({ to }) => to))
  return [...reached].filter(({ operations }) => operations.length > 0)
}

/** Returns the number of states of each actor and server that has several, largest first. */
function countLocalStates(
  { model, evidence }: AppSearch,
  snapshots: readonly Snapshot[],
): [string, number][] {
  const byActor = Map.groupBy(snapshots, ({ operations }) => operations[0]!.actor)
  const sizes: [string, number][] = Array.from(byActor, ([actor, own]) => [actor, own.length])
  for (const [i, { name }] of model.app.servers.entries()) sizes.push([name, evidence.serverStates[i]!.size])
  return sizes.filter(([, size]) => size > 1).sort(([, a], [, b]) => b - a)
}
