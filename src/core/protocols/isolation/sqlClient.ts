/** The client of both databases, which runs transactions and retries those that are aborted. */

import type { Json } from '../../base/canonical.ts'
import { type Context, defineNode } from '../../node/node.ts'
import type { Assignment } from '../../world/model.ts'
import { doneLabel } from '../locks/lockProperties.ts'
import { labelBy } from '../shared/labels.ts'
import { decide, JOBS, type Program } from './jobs.ts'
import { type Range, type Row, rangeText, rowsText } from './table.ts'

type Position = { readonly attempt: number; readonly step: number }
type Reply =
  | (Position & { readonly type: 'rows'; readonly boot: number; readonly rows: readonly Row[] })
  | (Position & { readonly type: 'committed' })
  | (Position & { readonly type: 'aborted' })

type Config = { readonly database: string; readonly program: Program; readonly times: number }

interface Client {
  attempt: number
  boot: number | null
  /** The result of each read so far. Their number is the current step. */
  results: (readonly Row[])[]
  /** The number of transactions remaining. */
  left: number
}

const RETRY_MS = 100

const isAwaited = (client: Client, { attempt, step }: Position): boolean =>
  attempt === client.attempt && step === client.results.length

/** A client that restarts abandons its work. */
export const sqlClient = defineNode<Client, Reply, Config>({
  start(ctx) {
    const client: Client = { attempt: 0, boot: null, results: [], left: ctx.config.times }
    if (ctx.boot === 'first') begin(client, ctx)
    return client
  },
  on: {
    rows(client, { body }, ctx) {
      if (!isAwaited(client, body)) return
      const { program } = ctx.config
      client.boot = body.boot
      client.results.push(body.rows)
      if (client.results.length === program.reads.length) {
        const reads = program.reads.map((range, i) => ({ range, rows: client.results[i]! }))
        ctx.output({ type: 'decided', reads, write: decide(program, client.results.flat()) })
      }
      sendRequest(client, ctx)
    },
    committed(client, { body }, ctx) {
      if (!isAwaited(client, body)) return
      client.left--
      ctx.output({ type: 'worked', left: client.left })
      begin(client, ctx)
    },
    /** Runs the whole transaction again, because its reads may be stale. */
    aborted(client, { body }, ctx) {
      if (!isAwaited(client, body)) return
      ctx.output({ type: 'retries' })
      begin(client, ctx)
    },
  },
  timers: { retry: sendRequest },
  picture: ({ attempt, results, left }) => ({
    status: left === 0 ? 'done' : `attempt ${attempt}`,
    values: { read: results.map(rowsText).join(', ') || null },
  }),
})

function begin(client: Client, ctx: Context<Config>): void {
  Object.assign(client, { attempt: client.attempt + 1, boot: null, results: [] })
  if (client.left > 0) sendRequest(client, ctx)
  else ctx.disarm('retry')
}

function sendRequest({ attempt, boot, results }: Client, ctx: Context<Config>): void {
  const { database, program } = ctx.config
  const position = { attempt, step: results.length, boot }
  const range = program.reads[results.length]
  if (range !== undefined) ctx.send(database, { type: 'select', ...position, range })
  else ctx.send(database, { type: 'commit', ...position, write: decide(program, results.flat()) })
  ctx.arm('retry', RETRY_MS)
}

export const clientParams = {
  job: {
    default: 'book',
    says: '"book" books overlapping meetings, "count" increments a row, "report" has the first client read twice, "chain" reads the row that the next client writes, "ring" closes a chain of three, "batch" has two writers and a reader, "pair" reads two rows in separate queries and writes one of them',
  },
  times: { default: 1, says: 'how many transactions each client commits' },
}

/** Makes the last node the database, with the given configuration, and the others its clients. */
export function assignClients(
  names: readonly string[],
  { job, times = 1 }: { readonly [name: string]: Json },
  config: Assignment['config'] = {},
): { readonly [name: string]: Assignment } {
  const clients = names.slice(0, -1)
  const database = names.at(-1)
  if (database === undefined || clients.length === 0)
    throw new RangeError('the cluster needs at least one client and a database, such as: ann bob db')
  if (!Object.hasOwn(JOBS, String(job)))
    throw new RangeError(`job is one of ${Object.keys(JOBS).join(', ')}, not ${String(job)}`)
  if (!Number.isInteger(times) || Number(times) < 1)
    throw new RangeError(`times is a positive integer, not ${String(times)}`)
  const client = (i: number): Assignment => ({
    role: 'worker',
    peers: [database],
    config: { database, program: JOBS[String(job)]!(i), times },
  })
  return {
    ...Object.fromEntries(clients.map((name, i) => [name, client(i)])),
    [database]: { role: 'database', peers: clients, config },
  }
}

export const sqlLabel = labelBy({
  select: ({ range }) => ['SELECT', `key ${rangeText(range as unknown as Range)}`],
  rows: ({ rows }) => [
    'returns',
    (rows as Row[]).length === 0 ? 'no rows' : `row ${rowsText(rows as Row[])}`,
  ],
  commit: ({ write }) => ['COMMIT', write !== null && `writing row ${rowsText([write as Row])}`],
  committed: ['committed'],
  aborted: ['aborted'],
  decided: ({ write }) => (write === null ? 'no write' : `will write row ${(write as Row).key}`),
  waits: (body) => `${body['client']} waits for ${body['for']}`,
  rollback: ({ reason, client }) => `${reason}: abort ${client}`,
  worked: doneLabel,
})
