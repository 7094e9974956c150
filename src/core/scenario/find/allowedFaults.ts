/** Gives the searches of `find` every kind of fault that the protocol tolerates, or that the learner's run has. */
import { SWARM_LIMITS, type SwarmLimits } from '../../run/fuzz/swarm.ts'
import { limitsFor } from '../../run/fuzz/toleratedRuns.ts'
import { FAULTS, faultOf } from '../../world/choiceKinds.ts'
import { fateOf } from '../../world/clusterDetails.ts'
import { assumesAccurateTimeouts } from '../../world/timing.ts'
import type { FaultKind, Tolerance } from '../../world/tolerance.ts'
import { findTolerance } from '../faultModel.ts'
import { writeSettings } from '../lines/writeCluster.ts'
import type { Run } from '../session.ts'

const BENIGN: readonly FaultKind[] = ['loss', 'duplicate', 'crash', 'partition', 'pause', 'drift', 'delay']

/** Returns the variants of a search that starts at the end of `start`. The one with only tolerated faults comes first. */
export function addFaults(search: string, start: Run, own: Run): string[] {
  const { model } = start
  const declared = findTolerance(model)
  const tolerance = usualTolerance(start)
  const added = listInjected(own).filter((kind) => !tolerance.faults.includes(kind))
  const wider = { ...tolerance, faults: [...tolerance.faults, ...added] }
  const join = (...settings: readonly string[]): string => [search, ...settings].join(' ')
  if (search.startsWith('explore'))
    return [
      search,
      ...(wider.faults.includes('byzantine') ? [join(...writeTraitors(wider, start, own), 'lies=1')] : []),
    ]

  const write = (allowed: Tolerance, areAllStated: boolean): string[] => {
    const limits = limitsFor(allowed)
    const lies = limits.traitors === 0 ? [] : [...writeTraitors(allowed, start, own), `lies=${limits.lies}`]
    return [...(areAllStated ? writeLimits(limits) : []), ...lies]
  }
  // A synchronous protocol gets no faults by default, and `tolerated=yes` only lowers limits.
  const usual =
    declared === null ? search : join(...write(declared, assumesAccurateTimeouts(model)), 'tolerated=yes')
  return added.length === 0 ? [usual] : [usual, join(...write(wider, true))]
}

/** Returns the kinds of fault that a search of this run may inject. */
export function listAllowed(run: Run): FaultKind[] {
  return [...usualTolerance(run).faults, ...listInjected(run)]
}

/** A protocol that declares nothing gets what `fuzz` gives it. */
function usualTolerance({ model }: Run): Tolerance {
  return findTolerance(model) ?? { faults: assumesAccurateTimeouts(model) ? [] : BENIGN }
}

/** Counts the faults in the run and in its cluster's budgets, but not a message that another fault has lost. */
function listInjected({ moments, worlds, budgets }: Run): FaultKind[] {
  const taken = moments.flatMap(({ choice }, i) => {
    if (choice.kind === 'drop' && fateOf(worlds[i]!, choice.parcel) !== 'arrives') return []
    return choice.kind === 'slow' ? 'delay' : (faultOf(choice)?.tolerance ?? [])
  })
  const budgeted = FAULTS.flatMap((row) =>
    row.budgets.some((one) => budgets[one]) ? (row.tolerance ?? []) : [],
  )
  return [...new Set([...taken, ...budgeted])] as FaultKind[]
}

/** The learner's own traitors lie, and no further node does. */
function writeTraitors({ limits = {} }: Tolerance, start: Run, own: Run): string[] {
  if (start.worlds.at(-1)!.traitors.length > 0) return []
  const chosen = own.worlds.at(-1)!.traitors.filter((name) => start.model.cluster.names.includes(name))
  return [`byzantine=${chosen.length > 0 ? chosen.join(',') : (limits.traitors ?? 1)}`]
}

function writeLimits(limits: SwarmLimits): string[] {
  const { loss, duplicate, crashInside, crashes, partitions, pauses, driftPpm, delayMs, mayCrash } = limits
  const drift = Math.min(driftPpm, SWARM_LIMITS.driftPpm) / 1_000_000
  const values = { loss, dups: duplicate, inside: crashInside, crashes, partitions, pauses, drift }
  return writeSettings({ ...values, delay: `${delayMs}ms`, 'may-crash': mayCrash?.join(',') })
}
