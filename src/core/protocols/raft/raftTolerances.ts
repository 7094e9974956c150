/** The building blocks of the Raft protocols' `tolerates` declarations. */
import type { Body } from '../../node/node.ts'
import { BENIGN_FAULTS, type Tolerance } from '../../world/tolerance.ts'

/** Declares that a configuration tolerates every fault except Byzantine ones. */
export function allFaults(params: Tolerance['params'] = {}, rest: Partial<Tolerance> = {}): Tolerance {
  return { faults: BENIGN_FAULTS, params, ...rest }
}

/**
 * Declares that a configuration stays safe when messages can take longer than the election timeout, so that
 * leaders change all the time. `liveness` names the properties that need a stable leader.
 */
export function hastyElections(liveness: readonly string[], params: Tolerance['params'] = {}): Tolerance {
  const reason = 'Raft makes progress only if messages are faster than the election timeout'
  const except = Object.fromEntries(liveness.map((name) => [name, reason]))
  return allFaults({ electionMs: 50, heartbeatMs: 20, ...params }, { except })
}

export const FIVE_SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5']

/** Both protections against disruptive servers. */
export const STABLE_LEADER = { preVote: true, checkQuorum: true }

/** Returns the configurations that every Raft protocol tolerates. */
export function raftTolerances(liveness: readonly string[]): readonly Tolerance[] {
  return [
    allFaults(),
    hastyElections(liveness),
    allFaults({ preVote: true }, { names: FIVE_SERVERS.slice(0, 4) }),
    allFaults({ checkQuorum: true }),
    allFaults(STABLE_LEADER, { names: FIVE_SERVERS }),
  ]
}

/**
 * Declares that the configurations make progress while a minority of the servers stays down, except for those
 * that already waive a property.
 */
export function despiteMinority(tolerances: readonly Tolerance[], probe?: Body): readonly Tolerance[] {
  return tolerances.map((tolerance) => {
    const count = Math.floor(((tolerance.names?.length ?? 3) - 1) / 2)
    return tolerance.except ? tolerance : { ...tolerance, staysDown: { count, ...(probe && { probe }) } }
  })
}

export const WRITE_PROBE: Body = { type: 'write', key: 'x', value: 0 }

const TRANSFERS: readonly Body[] = [
  { type: 'write', key: 'x' },
  { type: 'transfer', to: 'n2' },
  { type: 'change', members: ['n2', 'n3', 'n4'] },
  { type: 'transfer', to: 'n3' },
  { type: 'write', key: 'x' },
  { type: 'transfer', to: 'n4' },
  { type: 'read', key: 'x' },
  { type: 'write', key: 'y' },
  { type: 'read', key: 'x' },
  { type: 'read', key: 'y' },
]

/**
 * A workload that mixes reads and writes with leadership transfers and a membership change. Each request goes
 * to all of the first three servers, because any of them may be the leader.
 *
 * Exported because learners' copies of released protocols import it.
 */
export const TRANSFER_REQUESTS: NonNullable<Tolerance['requests']> = TRANSFERS.flatMap((request, i) =>
  FIVE_SERVERS.slice(0, 3).map((to) => {
    const client = `c${i + 1} at ${to}`
    const body: Body = request.type === 'write' ? { ...request, value: client } : request
    return { atMs: 350 + 60 * i, client, to, body }
  }),
)

/** A random change may leave too few members to lose one, but this workload always keeps three. */
export const TRANSFERS_WITH_ONE_DOWN: Partial<Tolerance> = {
  requests: TRANSFER_REQUESTS,
  staysDown: { count: 1, probe: WRITE_PROBE },
}
