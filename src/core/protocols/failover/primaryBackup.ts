/**
 * A register on a primary and a backup, with a view service that replaces either one when it falls silent.
 * The faulty variants include the asynchronous and semi-synchronous modes of real databases.
 */
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { answered, linearizableRegister } from '../shared/clients.ts'
import { formatValue, labelBy } from '../shared/labels.ts'
import { loadOf } from '../shared/load.ts'
import { noLostWrite, recovers } from './failoverProperties.ts'
import { primaryBackupPictures } from './replicaPicture.ts'
import { type Entry, replicaServer, type ServerRules, serverRules } from './replicaServer.ts'
import { type View, type ViewRules, viewRules, viewService } from './viewService.ts'

/** The rules that the faulty variants in `failoverVariants.ts` replace. */
interface PrimaryBackupRules extends ServerRules, ViewRules {}

const rules: PrimaryBackupRules = { ...serverRules, ...viewRules }

const requests = loadOf(12, (rng, i) => (rng.chance(0.5) ? { type: 'put', value: `v${i}` } : { type: 'get' }))

const label = labelBy({
  put_ok: ['put ok'],
  replicate: ({ view, log }) => [
    'replicate',
    '|',
    `view ${(view as View).number}`,
    `log ${formatValue((log as readonly Entry[]).map(({ value }) => value ?? 'get'))}`,
  ],
  ack: ({ view, length }) => ['ack', '|', `view ${view}`, `log length ${length}`],
  heartbeat: ({ view, synced }) => ['heartbeat', '|', `view ${view}`, `synced view ${synced}`],
  view({ view }) {
    const { number, primary, backup } = view as View
    return [`view ${number}:`, `primary ${primary}`, `backup ${formatValue(backup)}`]
  },
  formed({ view }) {
    const { number, primary, backup } = view as View
    return `view ${number}: primary ${primary}, backup ${backup}`
  },
  promoted: 'now primary',
  serving: 'backup is ready',
})

export const primaryBackup = defineProtocol({
  name: 'primary-backup',
  source: 'after the view service in lab 2 of DSLabs, University of Washington',
  says: 'a primary replicates to a backup, and a view service fails over in numbered views',
  cluster: ['s1', 's2', 's3', 'views'],
  rules,
  roles: (rule) => ({ server: replicaServer(rule), views: viewService(rule) }),
  params: {
    heartbeatMs: { default: 100, says: 'how often a server sends a heartbeat' },
    timeoutMs: { default: 300, says: 'how long the view service waits for a heartbeat' },
    retryMs: { default: 100, says: 'how long the primary waits for the backup before it retries' },
  },
  assign(names, { heartbeatMs = 100, timeoutMs = 300, retryMs = 100 }) {
    const servers = names.slice(0, -1)
    const service = names.at(-1)
    if (service === undefined || servers.length < 2)
      throw new RangeError(
        'primary-backup needs at least two servers and a view service, such as: s1 s2 s3 views',
      )
    const config = { servers, service, heartbeatMs, retryMs }
    const server = (name: string) => ({ role: 'server', peers: names.filter((n) => n !== name), config })
    return {
      ...Object.fromEntries(servers.map((name) => [name, server(name)])),
      [service]: { role: 'views', peers: servers, config: { timeoutMs } },
    }
  },
  requests: {
    put: { to: 'server', fields: { value: 'A' }, says: 'writes the value' },
    get: { to: 'server', fields: {}, says: 'reads the value' },
  },
  load: (rng, cluster, ...rest) => requests(rng, { ...cluster, names: cluster.names.slice(0, -1) }, ...rest),
  properties: [noLostWrite, linearizableRegister, recovers, answered],
  tolerates: [
    { faults: BENIGN_FAULTS, limits: { calmMs: 2000 } },
    { faults: BENIGN_FAULTS, params: { timeoutMs: 120 }, limits: { delayMs: 10, calmMs: 1000 } },
    { faults: BENIGN_FAULTS, names: ['s1', 's2', 's3', 's4', 'views'], limits: { calmMs: 2000 } },
    // After any other fault, the primary may have the only complete copy, and then its loss is final.
    {
      faults: ['duplicate'],
      limits: { calmMs: 2000 },
      staysDown: { count: 1, among: ['s1', 's2', 's3'], probe: { type: 'put', value: 'probe' } },
    },
  ],
  label,
  pictures: primaryBackupPictures,
})
