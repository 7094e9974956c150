/** Says which faults a protocol promises to tolerate, and how generated checks inject them. */
import { sameCanonical } from '../../core/base/canonical.ts'
import { SWARM_LIMITS } from '../../core/run/fuzz/swarm.ts'
import type { FaultPlan } from '../../core/run/simulate/faultPlan.ts'
import type { Budgets } from '../../core/world/budgets.ts'
import type { Protocol } from '../../core/world/model.ts'
import type { FaultKind, Tolerance } from '../../core/world/tolerance.ts'
import { DELAY_MS } from '../../library/kit/underFaults.ts'

export interface InjectedFault {
  readonly kind: FaultKind
  /** Its name in a report. */
  readonly name: string
  /** Its part of a random run's plan. */
  readonly plan: Partial<FaultPlan>
  /** Its budget in a search, unless only random runs inject it. */
  readonly budget?: Partial<Budgets>
}

/** Every search of an asynchronous protocol delays messages at will, and so do the runs that replace one. */
export const ASYNCHRONY: InjectedFault = { kind: 'delay', name: 'late messages', plan: { lateMs: 200 } }

/** The faults that are tried on a protocol that doesn't say what it tolerates. */
const USUAL: Tolerance = { faults: ['crash', 'duplicate', 'loss'] }

export function faultsOf({ faults, limits = {} }: Tolerance): readonly InjectedFault[] {
  const { delayMs = SWARM_LIMITS.delayMs, driftPpm = SWARM_LIMITS.driftPpm, traitors = 1, mayCrash } = limits
  const nodes = mayCrash && { mayCrash }
  const all: { readonly [kind in FaultKind]: Omit<InjectedFault, 'kind'> } = {
    byzantine: { name: 'Byzantine nodes', plan: { traitors, attack: true } },
    crash: { name: 'crashes', plan: { crashes: 1, downMs: 50, ...nodes }, budget: { crashes: 1 } },
    duplicate: {
      name: 'duplicates',
      plan: { duplicate: 0.1, sparesClients: true },
      budget: { duplicates: 1 },
    },
    loss: { name: 'lost messages', plan: { loss: 0.15, sparesClients: true }, budget: { drops: 1 } },
    partition: { name: 'partitions', plan: { partitions: 1, partitionMs: 200 }, budget: { partitions: 1 } },
    pause: { name: 'pauses', plan: { pauses: 1, pauseMs: 200, ...nodes } },
    drift: { name: 'clock drift', plan: { driftPpm } },
    delay: { name: ASYNCHRONY.name, plan: { lateMs: Math.max(0, delayMs - DELAY_MS[1]) } },
  }
  return (Object.keys(all) as FaultKind[]).flatMap((kind) =>
    faults.includes(kind) ? { kind, ...all[kind] } : [],
  )
}

/** Returns the promises about the default cluster. A few lucky runs prove little, so a protocol is held to no more. */
export function promisesOf({
  tolerates,
  cluster,
  params: defaults,
}: Protocol): readonly [Tolerance, ...Tolerance[]] {
  if (tolerates?.length === 0) return [{ faults: [] }]
  const [first = USUAL, ...others] = (tolerates ?? []).filter(
    ({ names = cluster, params = {} }) =>
      sameCanonical(names, cluster) &&
      Object.entries(params).every(([name, value]) =>
        sameCanonical(value, defaults?.[name]?.default ?? null),
      ),
  )
  return [first, ...others]
}

/** Returns the first promise that has this fault. */
export function promiseOf(protocol: Protocol, fault: FaultKind): Tolerance | undefined {
  return promisesOf(protocol).find(({ faults }) => faults.includes(fault))
}

export function isPromised(protocol: Protocol, fault: FaultKind): boolean {
  return promiseOf(protocol, fault) !== undefined
}

/** Returns the field of a budget that spares the nodes whose crash the protocol doesn't tolerate. */
export function crashLimit(protocol: Protocol): { readonly mayCrash?: readonly string[] } {
  const mayCrash = promiseOf(protocol, 'crash')?.limits?.mayCrash
  return mayCrash === undefined ? {} : { mayCrash }
}
