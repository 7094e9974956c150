/**
 * Percolator, which builds multi-row transactions from single-row atomic operations. It is two-phase commit
 * with the client as coordinator, and one row, the primary, stores the outcome of the whole transaction (Peng
 * & Dabek, Large-scale Incremental Processing Using Distributed Transactions and Notifications, 2010).
 */

import type { Json } from '../../base/canonical.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { agreement, someCommit, stability } from '../commit/atomicCommit.ts'
import { labelBy, valuePart } from '../shared/labels.ts'
import { type ClientRules, clientRules, type Job, percolatorClient, type Values } from './percolatorClient.ts'
import {
  noLostUpdate,
  nonBlocking,
  progress,
  reportedOutcome,
  serializability,
  snapshotIsolation,
} from './percolatorProperties.ts'
import { percolatorRow, type RowRules, rowRules } from './percolatorRow.ts'
import { type OracleRules, oracleRules, timestampOracle } from './timestampOracle.ts'

/** The rules that the faulty variants in `percolatorVariants.ts` override. */
interface PercolatorRules extends ClientRules, RowRules, OracleRules {}

const rules: PercolatorRules = { ...clientRules, ...rowRules, ...oracleRules }

const jobs: { readonly [job: string]: { readonly first: readonly number[]; readonly job: Job } } = {
  /** The first client transfers 7 from the first row to the second. The other clients only read. */
  transfer: {
    first: [10, 2],
    job: (reads, [from = '', to = ''], client) =>
      client === 0 ? { [from]: reads[from]! - 7, [to]: reads[to]! + 7 } : {},
  },
  /** Each client adds a different power of two to the first row, so the sum reveals which update was lost. */
  count: {
    first: [10],
    job: (reads, [row = ''], client) => ({ [row]: reads[row]! + 2 ** client }),
  },
  /**
   * The write skew example. Each client represents a doctor, whose row holds 1 while the doctor is on call. A
   * doctor goes off call if another doctor is still on call.
   */
  'go-home': {
    first: [1],
    job(reads, rows, client) {
      const own = rows[client] ?? ''
      return rows.some((row) => row !== own && reads[row] === 1) ? { [own]: 0 } : {}
    },
  },
}

const label = labelBy({
  time: ({ time }) => [time === undefined ? 'GetTimestamp' : `timestamp ${time}`],
  get: ({ at }) => ['Get', `at start_ts ${at}`],
  value: ({ value }) => ['returns', valuePart(value)],
  locked: ({ start, primary }) => ['locked', `by start_ts ${start}`, `primary ${primary}`],
  prewrite: ({ value, start, primary }) => [
    'Prewrite',
    valuePart(value),
    `start_ts ${start}`,
    `primary ${primary}`,
  ],
  prewritten: ({ start }) => ['Prewrite ok', '|', `start_ts ${start}`],
  refused: ({ start }) => ['Prewrite refused', `start_ts ${start}`],
  commit: ({ commit, start }) => ['Commit', `at commit_ts ${commit}`, `start_ts ${start}`],
  rollback: ({ start }) => ['resolve lock', `of start_ts ${start}`],
  outcome: ({ commit, start }) =>
    commit === null
      ? ['rolled back', `start_ts ${start}`]
      : ['committed', `at commit_ts ${commit}`, `start_ts ${start}`],
  holds: ({ value }) => `holds ${value}`,
  transaction: ({ reads }) => `sees ${formatValues(reads)}`,
  decide: ({ decision, value, tx }) => (decision === 'commit' ? `${value} is visible` : `${tx} rolled back`),
  ended: ({ how }) => `${how}`,
})

export const percolator = defineProtocol({
  name: 'percolator',
  source:
    'Peng & Dabek, Large-scale Incremental Processing Using Distributed Transactions and Notifications, OSDI 2010',
  says: 'two-phase commit over MVCC, coordinated by the client; the primary row stores the decision',
  cluster: ['ann', 'carl', 'oracle', 'bob', 'joe'],
  rules,
  roles: (rule) => ({
    client: percolatorClient(
      rule,
      Object.fromEntries(Object.entries(jobs).map(([name, { job }]) => [name, job])),
    ),
    oracle: timestampOracle(rule),
    row: percolatorRow(rule),
  }),
  params: {
    job: {
      default: 'transfer',
      says: 'what the clients do: "transfer" (the first one; the others read), "count", or "go-home" (doctors on call)',
    },
    rows: { default: 2, says: 'the number of rows, which are named last, after the oracle' },
    forUpdate: { default: false, says: 'true if a transaction also locks the rows that it only reads' },
    tries: { default: 1, says: 'how many times a client attempts its transaction' },
    laterMs: { default: 0, says: 'how much later than the first client the others begin' },
    retryMs: {
      default: 100,
      says: 'how long a client waits for a response, or for a lock to be released',
    },
  },
  assign(names, params) {
    const {
      job = 'transfer',
      rows: count = 2,
      laterMs = 0,
      forUpdate = false,
      tries = 1,
      retryMs = 100,
    } = params
    const rows = names.slice(-Number(count))
    const [oracle, ...clients] = names.slice(0, -Number(count)).reverse()
    if (oracle === undefined || clients.length === 0 || rows.length !== count)
      throw new RangeError(
        'percolator needs at least one client, an oracle and its rows, such as: ann carl oracle bob joe',
      )
    const own = jobs[String(job)]
    if (own === undefined)
      throw new RangeError(`the job is ${Object.keys(jobs).join(', ')}, and not ${String(job)}`)
    if (job === 'transfer' && rows.length < 2)
      throw new RangeError('a transfer needs two rows; use rows=2, or job=count for a single row')
    if (job === 'go-home' && rows.length < clients.length)
      throw new RangeError(
        `go-home needs a row for each of its ${clients.length} clients, and has ${rows.length}`,
      )
    const config = { job, oracle, rows, forUpdate, tries, retryMs }
    const client = (i: number) => ({
      role: 'client',
      peers: [oracle, ...rows],
      config: { ...config, client: i, laterMs: i === 0 ? 0 : laterMs },
    })
    return {
      ...Object.fromEntries(clients.reverse().map((name, i) => [name, client(i)])),
      [oracle]: { role: 'oracle', peers: clients, config: {} },
      ...Object.fromEntries(
        rows.map((name, i) => [
          name,
          { role: 'row', peers: clients, config: { value: own.first[i] ?? own.first.at(-1)! } },
        ]),
      ),
    }
  },
  properties: [
    snapshotIsolation,
    serializability,
    noLostUpdate,
    agreement,
    stability,
    someCommit,
    nonBlocking,
    progress,
    reportedOutcome,
  ],
  tolerates: [
    { faults: BENIGN_FAULTS, staysDown: { count: 1, among: ['ann', 'carl'] } },
    { faults: BENIGN_FAULTS, params: { laterMs: 20, retryMs: 50, tries: 2, forUpdate: true } },
    {
      faults: BENIGN_FAULTS,
      names: ['ann', 'carl', 'dora', 'oracle', 'counter'],
      params: { job: 'count', rows: 1, tries: 3 },
    },
    {
      faults: BENIGN_FAULTS,
      params: { job: 'go-home' },
      except: { Serializable: 'snapshot isolation allows write skew' },
    },
    {
      faults: BENIGN_FAULTS,
      names: ['ann', 'carl', 'dora', 'oracle', 'row1', 'row2', 'row3'],
      params: { job: 'go-home', rows: 3, forUpdate: true, tries: 2 },
    },
  ],
  label,
})

const formatValues = (values: Json | undefined): string =>
  Object.entries(values as Values)
    .map(([row, value]) => `${row}=${value}`)
    .join(' and ')
