/**
 * A token bucket rate limiter. The bucket holds a few tokens and gains one at a fixed interval. Each call
 * consumes a token, and is rejected if none is left (Linux, net/sched/sch_tbf.c: token bucket filter).
 */
import { ownValue } from '../../base/ownValue.ts'
import { defineNode } from '../../node/node.ts'
import { type AnyProperty, property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { allFaultsExcept } from '../../world/tolerance.ts'
import { answered } from '../shared/clients.ts'
import { labelBy } from '../shared/labels.ts'
import { spacedRequests } from '../shared/spacedRequests.ts'

/**
 * The state of the bucket when a call arrives. The fill level (`contentMs`) and the capacity (`fullMs`) are
 * measured in milliseconds of refill time, so one token equals `everyMs`.
 */
export interface Bucket {
  readonly contentMs: number
  readonly fullMs: number
  readonly everyMs: number
  /** The time of the previous call, on the limiter's clock. */
  readonly lastMs: number
  /** The time of the current call, on the limiter's clock. */
  readonly nowMs: number
}

const rules = {
  /** Returns the bucket's fill level after refilling it for the time since the previous call. */
  refill: ({ contentMs, fullMs, lastMs, nowMs }: Bucket): number =>
    Math.min(fullMs, contentMs + Math.max(0, nowMs - lastMs)),
  /** Returns true if the call consumes a token. */
  takes: (isAdmitted: boolean): boolean => isAdmitted,
}

const REFUSAL = { type: 'error', code: 11, text: 'too many calls' }

type Config = { readonly burst: number; readonly everyMs: number }

interface State {
  contentMs: number
  lastMs: number
}

const limiter = (rule: typeof rules) =>
  defineNode<State, { readonly type: 'call' }, Config>({
    start: (ctx) => ({
      contentMs: ctx.config.burst * ctx.config.everyMs,
      lastMs: ctx.now(),
    }),
    on: {
      call(state, message, ctx) {
        const { burst, everyMs } = ctx.config
        const fullMs = everyMs * burst
        const nowMs = ctx.now()
        // 1. Refill the bucket for the time since the previous call, up to its capacity.
        const contentMs = rule.refill({ ...state, fullMs, everyMs, nowMs })
        // 2. Admit the call if the bucket holds a whole token.
        const isAdmitted = contentMs >= everyMs
        // 3. Take one token for an admitted call.
        state.contentMs = rule.takes(isAdmitted) ? Math.max(0, contentMs - everyMs) : contentMs
        state.lastMs = nowMs
        ctx.output({ type: isAdmitted ? 'admitted' : 'refused', nowMs, everyMs, fullMs })
        // 4. Accept or reject the call.
        ctx.reply(message, isAdmitted ? { type: 'call_ok' } : REFUSAL)
      },
    },
    picture: ({ contentMs, lastMs }, _disk, { config }) => ({
      values: { bucket: `${contentMs} ms of refill`, 'as of': `${lastMs} ms` },
      details: { left: `${contentMs / config.everyMs} (t=${lastMs} ms)` },
    }),
  })

/**
 * Tracks how much of the rate limit has been used, in milliseconds. Each admitted call adds one token's worth
 * (`everyMs`) to `usedMs`, which drains as time passes.
 */
type Usage = { readonly usedMs: number; readonly atMs: number }

/** The usage of the first limiter. Each further limiter has its own bucket, which is tracked in `others`. */
type Usages = Usage & { readonly why: string | null; readonly others?: { readonly [node: string]: Usage } }

const UNUSED: Usage = { usedMs: 0, atMs: 0 }

/**
 * Creates a property that checks the rate limiter's decisions. `check` receives the capacity that would
 * remain after the call, in milliseconds; a negative value means that the call exceeds the limit.
 */
function limitProperty(
  name: string,
  says: string,
  check: (isAdmitted: boolean, leftMs: number) => string | null,
): AnyProperty {
  return property<Usages>({
    name,
    says,
    first: { ...UNUSED, why: null },
    see(fold, seen, { names }) {
      if (seen.kind !== 'output' || fold.why !== null) return fold
      const isFirst = seen.node === names[0]
      const usage = isFirst ? fold : (ownValue(fold.others ?? {}, seen.node) ?? UNUSED)
      const [nowMs = 0, everyMs = 0, fullMs = 0] = ['nowMs', 'everyMs', 'fullMs'].map((name) =>
        Number(seen.body[name]),
      )
      const usedMs = Math.max(0, usage.usedMs - Math.max(0, nowMs - usage.atMs))
      const isAdmitted = seen.body.type === 'admitted'
      const why = check(isAdmitted, fullMs - usedMs - everyMs)
      const next = { usedMs: isAdmitted ? usedMs + everyMs : usedMs, atMs: nowMs }
      return isFirst
        ? { ...fold, ...next, why }
        : { ...fold, others: { ...fold.others, [seen.node]: next }, why }
    },
    judge: { kind: 'always', broken: ({ why }) => why },
  })
}

const withinLimit = limitProperty(
  'WithinLimit',
  'Within the limit: apart from one burst of limited size, calls never exceed the allowed rate',
  (isAdmitted, leftMs) => (isAdmitted && leftMs < 0 ? `a call was admitted ${-leftMs} ms too early` : null),
)

const admitted = limitProperty(
  'Admitted',
  'Admitted: a call is refused only if it would break the limit',
  (isAdmitted, leftMs) =>
    !isAdmitted && leftMs >= 0 ? 'a call was refused, and it was within the limit' : null,
)

/** The number of decisions of each kind that no client has received yet. */
type Unanswered = { readonly admitted: number; readonly refused: number }

/** Ties the responses to the decisions, which are all that the other two properties check. */
const enforced = property<Unanswered>({
  name: 'Enforced',
  quiet: true,
  says: 'Enforced: a call succeeds only if the limiter admitted it, and fails only if the limiter refused it',
  byName: true,
  first: { admitted: 0, refused: 0 },
  see(fold, seen) {
    if (seen.kind !== 'output' && seen.kind !== 'return') return fold
    const decision = ['admitted', 'call_ok'].includes(seen.body.type) ? 'admitted' : 'refused'
    return { ...fold, [decision]: fold[decision] + (seen.kind === 'output' ? 1 : -1) }
  },
  judge: {
    kind: 'always',
    broken({ admitted, refused }) {
      if (admitted < 0) return 'a call succeeded although the limiter had not admitted it'
      return refused < 0 ? 'a call failed although the limiter had not refused it' : null
    },
  },
})

const LABELS = { admitted: 'admits', refused: 'refuses' }

export const tokenBucket = defineProtocol({
  name: 'token-bucket',
  source: 'Linux, net/sched/sch_tbf.c: token bucket filter',
  says: 'a rate limiter that admits a short burst and then one call per interval',
  cluster: ['api'],
  rules,
  roles: (rule) => ({ limiter: limiter(rule) }),
  params: {
    burst: { default: 2, says: 'how many tokens the bucket holds' },
    everyMs: { default: 10, says: 'how often a token is added' },
  },
  assign(names, config) {
    return Object.fromEntries(names.map((name) => [name, { role: 'limiter', peers: [], config }]))
  },
  requests: { call: { to: 'limiter', fields: {}, says: 'makes a call, which may be rejected' } },
  properties: [withinLimit, admitted, answered, enforced],
  tolerates: [
    // The bucket is held in memory, so a restart refills it.
    { faults: allFaultsExcept('crash') },
    {
      faults: allFaultsExcept('crash'),
      names: ['api', 'api2'],
      params: { burst: 3, everyMs: 70 },
      requests: spacedRequests(
        10,
        Array.from({ length: 16 }, (_, i) => [i % 3 === 0 ? 'api2' : 'api', { type: 'call' }]),
      ),
    },
  ],
  label: labelBy({ ...LABELS, call_ok: ['admitted'] }),
})
