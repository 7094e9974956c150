/**
 * Cache-aside with leases on a miss and invalidation from the database's log (Nishtala et al., Scaling
 * Memcache at Facebook, 2013, sections 3.2.1 and 4.1).
 */
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { labelBy, valuePart } from '../shared/labels.ts'
import { type ClientRules, cacheClient, clientRules } from './cacheClient.ts'
import {
  cacheConvergence,
  clientsProgress,
  noReadInversion,
  noStaleEntry,
  noStaleRead,
  noStampede,
} from './cacheProperties.ts'
import { type CacheRules, cacheRules, cacheServer } from './cacheServer.ts'
import { type DatabaseRules, databaseRules, FIRST_PRICE, priceDatabase } from './priceDatabase.ts'

/** The rules that the faulty variants in `cacheVariants.ts` replace. */
interface CacheAsideRules extends ClientRules, CacheRules, DatabaseRules {}

const rules: CacheAsideRules = { ...clientRules, ...cacheRules, ...databaseRules }

const label = labelBy(
  {
    get: ['get'],
    select: ['SELECT'],
    update: ['UPDATE'],
    delete: ['delete'],
    ok: ['delete ok'],
    wait: ['miss:', 'retry later'],
    miss: ({ token }) => ['miss', token !== null && `with lease ${token}`],
    hit: ({ value }) => ['hit', valuePart(value)],
    row: ({ value }) => ['returns', valuePart(value)],
    updated: ({ value }) => ['updated', `to ${valuePart(value)}`],
    fill: ({ value, token }) => [
      'fill',
      [valuePart(value), token !== null && `lease ${token}`].filter(Boolean).join(', '),
    ],
    queried: ({ by }) => `query by ${by}`,
    resumed: 'restarted',
    expired: 'lease expired',
  },
  (body) => (body['value'] === undefined ? body.type : `${body.type} ${valuePart(body['value'])}`),
)

export const cacheAside = defineProtocol({
  name: 'cache-aside',
  source: 'Nishtala et al., Scaling Memcache at Facebook, 2013, sections 3.2.1 and 4.1',
  says: 'readers fill a cache under a lease, and writers and an outbox invalidate it',
  cluster: ['ann', 'bob', 'cache', 'db'],
  rules,
  roles: (rule) => ({ app: cacheClient(rule), cache: cacheServer(rule), db: priceDatabase(rule) }),
  params: {
    plans: {
      default: 'r,w',
      says: 'the reads (r) and writes (w) of each client, such as rr,w; any further clients read once',
    },
    warm: { default: false, says: 'whether the cache holds the price from the start' },
    leaseMs: { default: 100, says: 'how long a lease lasts' },
    retryMs: { default: 50, says: 'how long a client or the outbox relay waits before it retries' },
    doubleDeleteMs: { default: 0, says: 'the delay of a delayed double delete, or 0 for a single delete' },
  },
  assign(names, { plans = 'r,w', warm = false, leaseMs = 100, retryMs = 50, doubleDeleteMs = 0 }) {
    const apps = names.slice(0, -2)
    const [cache, db] = names.slice(-2)
    if (cache === undefined || db === undefined || apps.length === 0)
      throw new RangeError(
        'cache-aside needs at least one client, a cache and a database, such as: ann bob cache db',
      )
    const planOf = String(plans).split(',')
    if (planOf.length > apps.length || !planOf.every((plan) => /^[rw]+$/.test(plan)))
      throw new RangeError(
        `plans=${String(plans)} must list the letters r and w for each client (${apps.join(', ')}), separated by commas, such as plans=${apps.map(() => 'rw').join(',')}`,
      )
    const config = { cache, db, retryMs, doubleDeleteMs }
    return {
      ...Object.fromEntries(
        apps.map((name, i) => [
          name,
          { role: 'app', peers: [cache, db], config: { ...config, plan: planOf[i] ?? 'r' } },
        ]),
      ),
      [cache]: {
        role: 'cache',
        peers: [...apps, db],
        config: { leaseMs, preloaded: warm ? FIRST_PRICE : null },
      },
      [db]: { role: 'db', peers: [...apps, cache], config: { cache, retryMs } },
    }
  },
  tolerates: [
    { faults: BENIGN_FAULTS, params: { plans: 'rrrrrrrr,wrwrwr' } },
    {
      faults: BENIGN_FAULTS,
      names: ['ann', 'bob', 'carl', 'cache', 'db'],
      params: { plans: 'rrrrrrrrrrrr,wrrwrrwrr,rwrwrwrw', leaseMs: 25, retryMs: 15 },
      limits: { delayMs: 10, driftPpm: 100_000 },
    },
    { faults: BENIGN_FAULTS, params: { plans: 'rrwrrr,wrwr', doubleDeleteMs: 30 }, limits: { delayMs: 20 } },
  ],
  properties: [noStaleEntry, noStaleRead, noStampede, cacheConvergence, clientsProgress, noReadInversion],
  label,
})
