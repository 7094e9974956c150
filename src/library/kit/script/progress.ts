/** Tests progress by a deadline, which works for any answer, however many timers it uses. */
import { canonicalText, type Value } from '../../../core/base/canonical.ts'
import type { Model } from '../../../core/world/model.ts'
import { type AnyProperty, type Cluster, property } from '../../../core/world/property.ts'
import { currentRun } from '../checkRun.ts'
import { describeLivelock } from '../failure/livelock.ts'
import type { DriverResult } from '../matchers.ts'
import type { ScriptedRun } from './scriptedRun.ts'

type OpenRequest = {
  readonly op: string
  readonly client: string
  readonly node: string
  readonly why: string
}

/** Every request gets a reply. A random run judges this when it ends. */
export const everyRequestAnswered: AnyProperty = property<readonly OpenRequest[]>({
  name: 'EveryRequestAnswered',
  says: 'every request gets a reply',
  first: [],
  see(open, seen) {
    if (seen.kind === 'return') return open.filter(({ op }) => op !== canonicalText(seen.op))
    if (seen.kind !== 'invoke') return open
    const why = `${seen.op.client} got no reply to its ${seen.body.type} request to ${seen.to}`
    return [...open, { op: canonicalText(seen.op), client: seen.op.client, node: seen.to, why }]
  },
  judge: {
    kind: 'afterRepair',
    open: (open) =>
      open.map(({ client, node, why }) => ({
        node,
        what: `${node} replies to ${client}`,
        why,
        state: 'waiting',
      })),
  },
})

/** Returns the model with its `atRest` properties judged when a random run ends, even if a timer is still armed. */
export function judgedAtEnd(model: Model): Model {
  const properties = model.properties.map((one): AnyProperty => {
    if (one.judge.kind !== 'atRest') return one
    const open = (fold: Value, cluster: Cluster) => {
      const why = violationAtEnd(one, fold, cluster)
      // The property doesn't say which node is to blame, so all have the obligation.
      return why === null
        ? []
        : cluster.names.map((node) => ({ node, what: one.name, why, state: 'waiting' }))
    }
    return { ...one, judge: { kind: 'afterRepair', open } }
  })
  return { ...model, properties }
}

const CLIENT_PAUSE_MS = 25

/** Continues a run for `ms`. All clients start at once, and each sends its next request soon after a reply. */
export function competing(run: ScriptedRun, clients: Model['clients'], ms: number): ScriptedRun {
  const queues = Object.entries(clients).map(([client, requests]) => ({ client, requests, sent: 0 }))
  let leftMs = ms
  for (
    ;
    leftMs > 0 && queues.some(({ requests, sent }) => sent < requests.length);
    leftMs -= CLIENT_PAUSE_MS
  ) {
    const messages = run.sent
    for (const queue of queues) {
      const next = queue.requests[queue.sent]
      const replies = messages.filter(({ to }) => to === queue.client)
      if (next === undefined || replies.length < queue.sent) continue
      run.request(next.to, next.body, queue.client)
      queue.sent++
    }
    const { wire, nodes } = run.world
    if (wire.length === 0 && Object.values(nodes).every(({ timers }) => timers.length === 0)) break
    run.wait(CLIENT_PAUSE_MS)
  }
  return run.wait(leftMs)
}

/** Fails the check unless the properties about how a run ends are satisfied now. Call it after a long `wait`. */
export function expectFinished(run: ScriptedRun): void {
  for (const [i, one] of run.model.properties.entries()) {
    const violation = violationAtEnd(one, run.world.folds[i]!, run.model.cluster)
    if (violation === null) continue
    const why = one.says || one.name
    currentRun().fail({ verdict: 'failed', happened: violation, why, ...describeLivelock(run) })
  }
}

function violationAtEnd({ judge }: AnyProperty, fold: Value, cluster: Cluster): string | null {
  if (judge.kind === 'atRest') return judge.broken(fold, cluster)
  if (judge.kind === 'eventually') return judge.met(fold, cluster) ? null : judge.why
  return judge.kind === 'afterRepair' ? (judge.open(fold, cluster)[0]?.why ?? null) : null
}

/**
 * Treats a search that couldn't decide within its budgets like one that ran out of states: it is reported as
 * unfinished, and costs a learner no points. A correct answer may need more timeouts than the solution does.
 */
export function unlessUndecided(result: DriverResult): DriverResult {
  const verdicts = result.verdicts.map((verdict) =>
    verdict.kind === 'gaveUp' && verdict.reason === 'undecided'
      ? { ...verdict, reason: 'states' as const }
      : verdict,
  )
  return { ...result, verdicts }
}
