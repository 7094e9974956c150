/**
 * Transactions that read several rows and then write one. Pessimistic concurrency control locks the rows
 * until commit, while optimistic concurrency control validates their versions at commit (Kung & Robinson
 * 1981).
 */

import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { labelBy } from '../shared/labels.ts'
import { countedOnce } from './countedOnce.ts'
import { rowLocksPictures } from './leasePicture.ts'
import { doneLabel, noLostUpdate, noWriteSkew, workersProgress } from './lockProperties.ts'
import { rowDatabase, rowReplica } from './rowDatabase.ts'
import { type Decide, type RowLocksRules, transactionApp } from './transactionApp.ts'

const rules: RowLocksRules = { locked: (rows) => rows, compared: (rows) => rows, readsReplica: () => false }

const jobs: { readonly [job: string]: Decide } = {
  /** Increments a counter that all apps share. */
  count: (read, own) => read[own]!.value + 1,
  /**
   * Takes a doctor off call if another doctor is still on call. Each app represents a doctor, and its row
   * holds 1 while that doctor is on call.
   */
  'go-home': (read, own) =>
    Object.keys(read).some((row) => row !== own && read[row]!.value === 1) ? 0 : null,
}

const WAYS = ['pessimistic', 'optimistic']

export const rowLocks = defineProtocol({
  name: 'row-locks',
  source: 'Kung & Robinson, On Optimistic Methods for Concurrency Control, ACM TODS 6(2), 1981',
  says: 'transactions that read rows and write one, with locks or with versions',
  cluster: ['ann', 'bob', 'database'],
  rules,
  roles: (rule) => ({ worker: transactionApp(rule, jobs), database: rowDatabase, replica: rowReplica }),
  params: {
    job: {
      default: 'count',
      says: 'what the transactions do: "count" adds one to a row, "go-home" leaves if another doctor is on call',
    },
    way: { default: 'pessimistic', says: '"pessimistic" locks rows, "optimistic" compares versions' },
    replicas: { default: 0, says: 'how many of the last names are replicas of the database: 0 or 1' },
    times: { default: 1, says: 'how many transactions each app makes' },
    retryMs: { default: 100, says: 'how long an app waits for a response before it retries' },
  },
  assign(names, { job, way, replicas = 0, times = 1, retryMs = 100 }) {
    if (replicas !== 0 && replicas !== 1) throw new RangeError(`replicas is 0 or 1, not ${String(replicas)}`)
    const apps = names.slice(0, -1 - Number(replicas))
    const [database, replica = null] = names.slice(apps.length)
    if (database === undefined || apps.length === 0)
      throw new RangeError('row-locks needs at least one app and a database, such as: ann bob database')
    if (!Object.hasOwn(jobs, String(job)))
      throw new RangeError(`the job is ${Object.keys(jobs).join(' or ')}, not ${String(job)}`)
    if (!WAYS.includes(String(way)))
      throw new RangeError(`the way is ${WAYS.join(' or ')}, not ${String(way)}`)
    const isCount = job === 'count'
    const reads = isCount ? ['counter'] : [...apps].sort()
    const rows = Object.fromEntries(reads.map((row) => [row, { value: isCount ? 0 : 1, version: 0 }]))
    const others = replica === null ? [] : [replica]
    const app = (name: string) => ({
      role: 'worker',
      peers: [database, ...others],
      config: {
        database,
        replica,
        job: String(job),
        way: String(way),
        reads,
        own: isCount ? 'counter' : name,
        times,
        retryMs,
      },
    })
    return {
      ...Object.fromEntries(apps.map((name) => [name, app(name)])),
      [database]: { role: 'database', peers: others, config: { rows, replicas: others } },
      ...(replica !== null && { [replica]: { role: 'replica', peers: [database], config: { rows } } }),
    }
  },
  tolerates: [
    ...WAYS.flatMap((way) => [
      { faults: BENIGN_FAULTS, params: { way, times: 10 }, limits: { delayMs: 10 } },
      { faults: BENIGN_FAULTS, params: { way, job: 'go-home' } },
      {
        faults: BENIGN_FAULTS,
        names: ['ann', 'bob', 'carl', 'database', 'replica'],
        params: { way, job: 'go-home', replicas: 1, times: 2, retryMs: 15 },
        limits: { delayMs: 10 },
      },
    ]),
  ],
  properties: [noLostUpdate, noWriteSkew, workersProgress, countedOnce('database')],
  label: labelBy({
    lock: ({ row }) => ['SELECT', `${row} FOR UPDATE`],
    read: ({ row }) => ['SELECT', `${row}`],
    row: ({ row, value, version }) => ['returns', `${row}=${value}`, `version ${version}`],
    copy: ({ row, value }) => ['replicate', `${row}=${value}`],
    commit({ write }) {
      const { row, value } = (write ?? {}) as { row?: string; value?: number }
      return ['COMMIT', row !== undefined && `${row}=${value}`]
    },
    committed: ['committed'],
    aborted: ['aborted'],
    wrote: ({ row, value }) => `wrote ${row}=${value}`,
    waits: (body) => `${body['app']} waits for ${body['for']}`,
    worked: doneLabel,
  }),
  pictures: rowLocksPictures,
})
