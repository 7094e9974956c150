/** Collects the verdicts of a cell's searches and checks, and finds the step at which each violation happens. */

import { lowerBound } from '../../../core/base/collections.ts'
import type { Verdict } from '../../../core/base/verdict.ts'
import {
  type FigureCheck,
  type FigureProperty,
  type FigureRun,
  type FigureVerdict,
  type Judged,
  worstVerdict,
} from '../../../core/base/views/figure.ts'
import {
  evaluateProperties,
  MAX_LOOKAHEAD,
  pendingNow,
} from '../../../core/run/explore/evaluateProperties.ts'
import { isUnjudged } from '../../../core/run/neverAtRest.ts'
import { untriedIn } from '../../../core/run/untriedFaults.ts'
import { judgeSoFar } from '../../../core/scenario/judgeSoFar.ts'
import type { Run } from '../../../core/scenario/session.ts'
import { actorOf } from '../../../core/world/actors.ts'
import type { Model } from '../../../core/world/model.ts'
import type { AnyProperty } from '../../../core/world/property.ts'
import type { Subject } from './figureSubject.ts'
import type { PlayedCommand } from './playCell.ts'

/** `at` counts the run's own steps up to the violation. */
export interface RunCheck extends Omit<FigureCheck, 'violatedAt'> {
  readonly at: number | null
}

/** The event after which a check first fails. `node` is empty if the fault is the network's, or is that nothing happens. */
export interface Culprit {
  readonly at: number
  readonly node: string
  /** The description of the property. */
  readonly says: string
}

export function earliestViolation(
  { model, moments }: Pick<Run, 'model' | 'moments'>,
  checks: readonly RunCheck[],
): Culprit | null {
  const at = Math.min(...checks.flatMap((check) => check.at ?? []))
  if (at === Number.POSITIVE_INFINITY) return null
  const isInvariant = ({ name }: RunCheck): boolean =>
    model.properties.find((one) => one.name === name)?.judge.kind === 'always'
  const step = checks.some((check) => check.at === at && isInvariant(check)) ? moments[at - 1] : undefined
  return {
    at,
    node: (step && actorOf(step.choice)) ?? '',
    says: checks.find((check) => check.at === at)!.says,
  }
}

export function figureVerdicts({ model, result }: PlayedCommand): FigureVerdict[] {
  const groups = Map.groupBy(result.found ?? [], (one) =>
    one.kind === 'broken'
      ? one.property
      : JSON.stringify([one.kind, one.bound, isReached(model, one), isUnjudged(one)]),
  )
  return [...groups.values()].map((all) => {
    const first = all[0]!
    return {
      kind: first.kind,
      properties: all.map(({ property }) => propertyOf(model, property)),
      bound: first.bound,
      steps: (first.kind === 'broken' && first.trace.length) || null,
      why: first.kind === 'broken' ? first.why : first.kind === 'gaveUp' ? first.budget : null,
      isReached: isReached(model, first),
      ...(isUnjudged(first) && { neverAtRest: true }),
      ...(untriedIn(first).length > 0 && { untried: untriedIn(first) }),
    }
  })
}

/** Runs that judge nothing aren't known to end alike. */
export function isSameOutcome(a: Judged, b: Judged): boolean {
  return worstVerdict(a) !== null && worstVerdict(a) === worstVerdict(b)
}

/** A reason cites a transaction by its id, while a picture shows only the node that runs it. */
export function transactionOwners({ moments }: Run): FigureRun['owners'] {
  const reports = moments.flatMap(({ outputs }) => outputs).filter(({ body }) => body.type === 'transaction')
  const owners = reports.flatMap(({ node, body: { tx } }) => (typeof tx === 'string' ? [[tx, node]] : []))
  return owners.length === 0 ? undefined : Object.fromEntries(owners)
}

function isReached(model: Model | null, { kind, property, bound }: Verdict): boolean {
  const judge = model?.properties.find((one) => one.name === property)?.judge
  return kind === 'held' && bound.driver === 'explore' && judge?.kind === 'sometimes'
}

export function isCheck({ words, result }: PlayedCommand): boolean {
  return words[0] === 'check' && result.view !== null
}

/** `checks` are the cell's `check` commands on the subject. A property's first violation counts. */
export function runChecks(subject: Subject, checks: readonly PlayedCommand[]): RunCheck[] {
  const run = subject.session.current
  const found = new Map<string, RunCheck>()
  for (const { result, steps } of checks)
    for (const [, name, why] of result.view?.kind === 'table' ? result.view.rows : []) {
      const { property, kind } = result.verdicts.find((one) => one.property === name!.text)!
      if (found.get(property)?.kind === 'broken') continue
      const at = kind === 'broken' ? firstViolation(run, property, steps) : null
      found.set(property, {
        ...propertyOf(run.model, property),
        kind,
        at,
        isAboutEnd: isAboutEnd(run, property),
        why: why!.text || null,
        ...(kind === 'held' && awaitsRest(run, property, steps) && { neverAtRest: true }),
      })
    }
  if (subject.counterexample !== null) {
    const { property, why } = subject.counterexample
    found.set(property, {
      ...propertyOf(run.model, property),
      isAboutEnd: isAboutEnd(run, property),
      kind: 'broken',
      at: run.moments.length,
      why,
    })
  }
  return [...found.values()]
}

function propertyOf(model: Model | null, name: string): FigureProperty {
  return { name, says: model?.properties.find((one) => one.name === name)?.says ?? '' }
}

function awaitsRest({ model, worlds }: Run, name: string, at: number): boolean {
  const property = model.properties.find((one) => one.name === name)
  const state = worlds[at] ?? worlds.at(-1)!
  return property?.judge.kind === 'atRest' && pendingNow(model, state, property) !== null
}

function isAboutEnd({ model }: Run, name: string): boolean {
  const kind = model.properties.find((one) => one.name === name)?.judge.kind
  return kind !== 'always' && kind !== 'nonBlocking'
}

/** A violation stands once it has happened, so a binary search finds it. Liveness fails only at the end. */
function firstViolation(run: Run, name: string, end: number): number {
  const property = run.model.properties.find((one) => one.name === name)!
  if (isAboutEnd(run, name)) return end
  return lowerBound([...Array(end).keys()], (at) => !isViolatedBy(run, property, at))
}

/** The future of an earlier state may be infinite, so blocking counts only if a short search shows it. */
function isViolatedBy(run: Run, property: AnyProperty, at: number): boolean {
  if (property.judge.kind === 'nonBlocking')
    return evaluateProperties(run.model, run.worlds[at]!, MAX_LOOKAHEAD).some(
      (one) => one.property === property.name && one.kind === 'broken',
    )
  const prefix = { ...run, worlds: run.worlds.slice(0, at + 1), moments: run.moments.slice(0, at) }
  return judgeSoFar(prefix, property).kind === 'broken'
}
