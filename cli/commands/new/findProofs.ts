/** Searches for the faulty variants that violate a protocol's properties, for a new lesson or incident. */

import { catchError } from '../../../src/core/base/errors.ts'
import type { Verdict } from '../../../src/core/base/verdict.ts'
import { alternatives } from '../../../src/core/protocols/index.ts'
import { NO_THROW } from '../../../src/core/run/judgeRun.ts'
import { isUnjudged } from '../../../src/core/run/neverAtRest.ts'
import { ScenarioProblem } from '../../../src/core/scenario/problem.ts'
import { isUntimedClockRead } from '../../../src/core/world/allOutcomes.ts'
import type { Choice } from '../../../src/core/world/choice.ts'
import type { Protocol, RuleOverride } from '../../../src/core/world/model.ts'
import { isSearchedByDefault } from '../../../src/core/world/property.ts'
import { awaitedRequests } from '../../../src/exercises/generate/awaitedRequests.ts'
import { clientsOf } from '../../../src/exercises/generate/chooseWorkloads.ts'
import { defaultRequests, rivalOf } from '../../../src/exercises/generate/defaultRequests.ts'
import { isPromised, promiseOf } from '../../../src/exercises/generate/promisedFaults.ts'
import { whyGaveUp } from '../../../src/exercises/generate/whyGaveUp.ts'
import { isUncheckedRuns } from '../../../src/lessons/run/figure/boundWords.ts'
import { newSession } from '../../course/kernels/newSession.ts'
import { UsageProblem } from '../../errors.ts'
import type { SearchRequest } from './searchRequest.ts'

/** The fault budgets to try, in order of preference. */
const FAULTS = [
  ['crash', 'crashes=1'],
  ['duplicate', 'dups=1'],
  ['loss', 'drops=1'],
] as const
/** Lets time pass once, for longer than most leases. More ticks make a search far larger. */
const TICKS = 'ticks=1 tick=10s'
const MAX_STATES = 100_000
/** No search starts after this time. */
const SEARCH_MS = 30_000

/** A search in which a property holds, and faulty variants that violate it. */
export interface Proof {
  readonly property: string
  readonly says: string
  /** The commands between `cluster` and `search`. */
  readonly opening: readonly string[]
  readonly search: string
  readonly flaws: readonly RuleOverride[]
  /** Set if `search` makes random runs instead of trying every schedule. */
  readonly isRandom?: true
}

export interface NoProof {
  readonly why: string
  readonly remedy: string
  readonly gaveUp: boolean
}

/** Returns the first proof with between `least` and `most` flaws. Once a search is too large, the rest are smaller. */
export function findProof(request: SearchRequest, least: number, most: number): Proof | NoProof {
  const { protocol, after, budgets } = request
  const end = performance.now() + SEARCH_MS
  const hasFaults = !budgets.every(isLimit)
  const variants = alternatives.filter((one) => one.protocol === protocol.name)
  const promised = FAULTS.flatMap(([fault, budget]) => (isPromised(protocol, fault) ? budget : []))
  const tolerated = [...byzantineSetting(protocol).map((setting) => `${setting} lies=2`), ...promised]
  const isForLesson = most === 1
  // A lesson wants the simplest counterexample, and an incident one with faults.
  const usual = isForLesson ? ['', ...tolerated] : [...tolerated, '']
  const queue = (hasFaults ? [''] : usual).flatMap((faults) =>
    protocol.properties.filter(isSearchedByDefault).map((property) => ({ faults, ...property })),
  )
  const findings = new Map<string, string>()
  const tried = new Set<string>()
  let limit = null as string | null
  let isSmall = false
  let ticks = ''
  while (queue.length > 0) {
    const { faults, name: property, says } = queue[0]!
    const opening = after.length > 0 ? after : requestLines(protocol, isSmall ? 1 : 2)
    for (const line of opening) tried.add(`"${line}"`)
    const search = ['explore', property, faults, isSmall ? 'timeouts=1' : '', ticks, ...budgets]
      .filter(Boolean)
      .join(' ')
    const verdictWith = (rule: string): Outcome | undefined => {
      const isLate = performance.now() > end
      const lines = [`cluster ${protocol.name} ${rule}`, ...opening, withLimit(search)]
      const found = isLate ? undefined : verdictOf(lines, rule === '' && after.length + budgets.length > 0)
      if (found?.kind === 'gaveUp') limit ??= `"${search}" ${whyGaveUp(found)}`
      if (isLate) limit ??= `the searches reached their limit of ${SEARCH_MS / 1000} seconds`
      return outcomeOf(found)
    }
    const verdict = verdictWith('')
    if (verdict === 'readClock' && ticks === '') {
      ticks = TICKS
      continue
    }
    // Fewer timeouts don't tame a search with lies, so leave that to a lesson's random runs.
    if (verdict === 'gaveUp' && isForLesson && isPromised(protocol, 'byzantine')) break
    if (verdict === 'gaveUp' && !isSmall && !hasFaults) isSmall = true
    else queue.shift()
    if (verdict !== 'held') {
      const problem = verdict === 'unjudged' ? 'is never judged' : 'fails even with the correct rules'
      findings.getOrInsert(property, `${property} ${problem}`)
      continue
    }
    const flaws: RuleOverride[] = []
    for (const flaw of variants)
      if (flaws.length < most && verdictWith(`rule.${flaw.rule}=${flaw.name}`) === 'broken') flaws.push(flaw)
    if (flaws.length >= least) return { property, says, opening, search, flaws }
    const violators = flaws.map(({ rule, name }) => `rule.${rule}=${name}`).join(', ')
    if (flaws.length > 0 || !findings.get(property)?.includes('rule.'))
      findings.set(property, `${violators ? `only ${violators}` : 'no faulty variant'} violates ${property}`)
  }
  const start = tried.size === 0 ? 'with no requests' : `after ${[...tried].join(', ')}`
  return limit === null
    ? {
        gaveUp: false,
        why: `${start}, the searches finished and found nothing: ${[...findings.values()].join('; ') || 'there is no property to search'}`,
        remedy:
          'send other requests with --after, allow faults with budgets such as --crashes 1, or add to the protocol\'s "flaws"',
      }
    : {
        gaveUp: true,
        why: limit,
        remedy:
          'narrow the search with --after and budgets such as --timeouts 1, or raise the limit that it reached, such as --states',
      }
}

/** Returns the setting of `explore` and `fuzz` for the Byzantine nodes that the protocol tolerates, if any. */
export function byzantineSetting(protocol: Protocol): readonly string[] {
  const promise = promiseOf(protocol, 'byzantine')
  const { traitors = 1, mayLie } = promise?.limits ?? {}
  return promise === undefined ? [] : [`byzantine=${mayLie?.slice(0, traitors).join(',') ?? traitors}`]
}

type Outcome = Verdict['kind'] | 'threw' | 'readClock' | 'unjudged'

/** A handler's error is no counterexample to the property that was searched, and `audit` rejects an incomplete pass. */
export function outcomeOf(verdict: Verdict<Choice> | undefined): Outcome | undefined {
  if (verdict?.kind === 'held' && (isUnjudged(verdict) || verdict.bound.budgets.some(isUncheckedRuns)))
    return 'unjudged'
  if (verdict?.kind !== 'broken' || verdict.property !== NO_THROW) return verdict?.kind
  return isUntimedClockRead(verdict.why) ? 'readClock' : 'threw'
}

/** Limits a search to a size that a reader can wait for, unless the author has chosen another. */
export function withLimit(search: string): string {
  return search.split(' ').some(isLimit) ? search : `${search} states=${MAX_STATES}`
}

function isLimit(budget: string): boolean {
  return /^(?:states|worlds)=/.test(budget)
}

/** Returns the verdict of the last line, if all are valid. If not, and the author wrote them, throws `UsageProblem`. */
export function verdictOf(lines: readonly string[], isAuthors: boolean): Verdict<Choice> | undefined {
  const session = newSession()
  let verdict: Verdict<Choice> | undefined
  for (const line of lines) {
    const result = catchError(ScenarioProblem, () => session.execute(line))
    if (!(result instanceof ScenarioProblem)) verdict = result.found?.[0]
    else if (!isAuthors) return undefined
    else throw new UsageProblem(`"${line}": ${result.message}`, 'correct --after or the budgets')
  }
  return verdict
}

/**
 * Returns scenario lines in which clients send the same request, and others the requests that it awaits.
 * Uses the first request type that some node in the cluster can handle, and returns no lines if there is none.
 * Nodes get the request's inputs in turn, or all the one with the index `input`.
 */
export function requestLines(protocol: Protocol, clients = 2, input?: number): readonly string[] {
  const session = newSession()
  session.execute(`cluster ${protocol.name}`)
  const { cluster } = session.current.model
  const [first] = defaultRequests(protocol, cluster)
  if (first === undefined) return []
  const { type, to, body, inputs } = first
  const [ann, bob] = clientsOf(protocol)
  const awaited = awaitedRequests(protocol, { client: ann, to, body })
  const own = [
    { client: ann, to },
    { client: bob, to: awaited.length > 0 ? to : rivalOf(to, cluster) },
  ]
  const fieldsOf = (i: number): string[] =>
    Object.entries(inputs?.[(input ?? i) % inputs.length] ?? {}).map(
      ([field, value]) =>
        `${field}=${typeof value === 'string' && /^[a-z]\w*$/i.test(value) ? value : JSON.stringify(value)}`,
    )
  return [...own.slice(0, inputs === undefined ? clients : 1), ...awaited].map((one, i) =>
    ['request', one.client, one.to, type, ...fieldsOf(i)].join(' '),
  )
}
