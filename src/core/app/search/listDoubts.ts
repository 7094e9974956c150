/** Collects the gaps and the warnings of a search that has found no violation. */
import { data, sentence } from '../../base/text/localizableText.ts'
import { findFractions } from '../model/fractions.ts'
import { classify, type Remark, type Warning } from '../process/program.ts'
import { listInvariantWarnings } from './invariantWarnings.ts'
import { listMistakeWarnings } from './mistakeWarnings.ts'
import { listRunWarnings } from './runWarnings.ts'
import type { AppSearch } from './searchApp.ts'
import { findSharingGaps } from './sharingGaps.ts'

/** `hasTriedAllTimers` is true if a search with a stopped clock has let every timer fire. */
export function listDoubts(
  search: AppSearch,
  { hasTriedAllTimers }: { hasTriedAllTimers: boolean },
): Warning[] {
  const { model, evidence } = search
  const ofCode = [
    ...model.app.warnings,
    ...[...evidence.edges.keys()].flatMap(({ effects }) => effects.warnings),
    ...findConflictingClaims(search),
  ].filter(({ kind }) => kind !== 'exit' || model.check.faults.crashes === 0 || model.check.mayCrash !== null)
  // The author of an exercise answers for the check itself.
  if (model.check.stage !== undefined) return ofCode.filter(({ kind }) => kind === 'unsimulated')
  return [
    ...listInvariantWarnings(search),
    ...listMistakeWarnings(search),
    ...ofCode,
    ...findSharingGaps(search),
    ...classify('random', findSkippedValues(search)),
    ...classify('deadlines', findSkippedDeadlines(search)),
    ...classify('slow-calls', hasTriedAllTimers ? [] : findOutrunTimers(search)),
    ...classify('timing', findNarrowTiming(search)),
    ...listRunWarnings(search),
  ]
}

/** Reports each claim that disagrees with the first one on its topic. A setup may use a client of its own. */
function findConflictingClaims({ evidence }: AppSearch): Warning[] {
  const claims = evidence.listRaceEdges().flatMap(({ effects }) => effects.claims)
  return [...Map.groupBy(claims, ({ topic }) => topic).values()].flatMap(
    (all) => all.find(({ value }) => value !== all[0]!.value) ?? [],
  )
}

function findSkippedValues({ model, evidence }: AppSearch): Remark[] {
  const text = sentence`this Math.random() gives too many values to try each; use a smaller range in the check, or make an id with randomUUID`
  const sites = new Set(evidence.edges.keys().flatMap(({ effects }) => effects.randomSites))
  return [...sites].flatMap((site) => (findFractions(model, site).skipsValues ? { site, text } : []))
}

function findSkippedDeadlines({ model, scheduler }: AppSearch): Remark[] {
  const text = sentence`the code depends on the time at so many moments that only the first few were tried`
  return scheduler.deadlines.isPartial ? [{ site: model.check.site, text }] : []
}

function findOutrunTimers({ model, scheduler }: AppSearch): Remark[] {
  const text = sentence`no call was slow enough for this timer to fire first, because a TTL or a deadline comes sooner; add ${data('pauses: 1')}`
  return [...scheduler.timerRaces].flatMap(([site, mayWin]) =>
    mayWin || model.check.faults.pauses > 0 ? [] : { site, text },
  )
}

/** This gap exists only if the check has accepted it, which narrows its search. */
function findNarrowTiming({ model }: AppSearch): Remark[] {
  const text = sentence`only a few delays of each reply, and a pause outlasts only one sleep`
  return model.isTimed && !model.isWide ? [{ site: model.check.site, text }] : []
}
