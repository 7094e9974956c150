/** One connection of `pg`, which the application never sees. It sends the queries of a client or a pool. */

import { nameReplacement } from '../../../base/app/names.ts'
import { data, sentence } from '../../../base/text/localizableText.ts'
import type { SessionSettings } from '../../postgres/statements.ts'
import type { QueryResult } from '../../postgres/workingCopy.ts'
import { refuse } from '../../refusal.ts'
import { requireValid } from '../../requireOptions.ts'
import { refuseMore } from '../declarations.ts'
import { getLoop } from '../eventLoop.ts'
import { findHiddenLabel } from '../hiddenValues.ts'
import type { Command, Effects } from '../program.ts'
import { SyncPromise } from '../syncPromise.ts'
import { isRejection, readSettlement, type Settlement } from '../values.ts'
import { startHandshake } from './handshake.ts'
import { Holdings } from './holdings.ts'
import { type PgConfig, Result, UNSIMULATED_QUERY_KEYS } from './pgSurface.ts'
import { DISCONNECTED, makeStrict, sendCall } from './sendCall.ts'
import { claimAddress, refuseCallback, refuseUse, warnOfOptions, warnUnsimulated } from './surface.ts'
import { parseRows } from './typeParsers.ts'

export interface Query {
  readonly text: string
  /** The application's own array, which it may still change. */
  readonly values: readonly unknown[]
  /** False for bare text. */
  readonly mayChange: boolean
  readonly rowMode?: string | undefined
  readonly name?: string | undefined
  readonly query_timeout?: number | undefined
}

const QUERY_CANCELED = '57014'
const SESSION_SET = /^\s*SET\s+(?!LOCAL\b|TRANSACTION\b)/i
const ISOLATION =
  /^(?:CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL|default_transaction_isolation (?:=|TO)) '?(READ COMMITTED|REPEATABLE READ|SERIALIZABLE)'?$/i
const TIME_LIMIT = /^(statement|lock)_timeout (?:=|TO) '?(\d+) ?(ms|s|min)?'?$/i
const HARMLESS_SETTING =
  /^(?:application_name .*|search_path (?:=|TO) ["']?public["']?|(?:TIME ZONE|timezone (?:=|TO)) ["']?UTC["']?)$/i
const UNIT_MS: { readonly [unit: string]: number } = { ms: 1, s: 1000, min: 60_000 }

export class Connection {
  /** A pool's connection is `released` between two checkouts. Once one is `lost`, every query on it fails. */
  status: 'open' | 'lost' | 'released' | 'ended' = 'open'
  readonly holdings = new Holdings()
  /** The event in which a pool's `connect` listener runs, or continues after a SET. Only then is a SET simulated. */
  preparedIn: Effects | null = null
  /** Tells the client that the connection has broken. */
  onLost: (error: unknown) => void = () => {}
  /** Resolves the SETs that are ahead of a query under way. */
  private readonly beforeReply: (() => void)[] = []
  private settings: SessionSettings = {}
  private idleSince = 0

  constructor(
    readonly name: string,
    readonly config: PgConfig,
    readonly findServer: () => number,
  ) {
    for (const word of String(config.options ?? '').match(/(?:\\.|\S)+/g) ?? [])
      if (word !== '-c') this.configure(`SET ${word.replace(/^(?:-c|--)|\\/g, '')}`)
    if (config.statement_timeout) this.limitTime('statement', Number(config.statement_timeout))
    if (config.lock_timeout) this.limitTime('lock', Number(config.lock_timeout))
  }

  /** Whether a query is still under way, as after `query_timeout`. */
  get isBusy(): boolean {
    return getLoop().isUsing(this.name)
  }

  /** Lists the state that the application could notice. */
  describe(): unknown[] {
    return [this.name, this.status, this.holdings.isInTransaction]
  }

  /** `isQueued` means that `pg` can't write the query yet, and so reads its values later. `mayExit` is as in `Call`. */
  send(query: Query, { isQueued, mayExit = false }: { isQueued: boolean; mayExit?: boolean }): SyncPromise {
    const loop = getLoop()
    const { text, rowMode } = query
    if (this.status === 'released') loop.refuse(sentence`this client has been released; is an await missing?`)
    if (this.status === 'lost') return SyncPromise.reject(readSettlement(DISCONNECTED))
    if (this.status === 'ended')
      return SyncPromise.reject(new Error('Client was closed and is not queryable'))
    if (this.preparedIn === loop.effects && SESSION_SET.test(text)) return this.prepare(text)
    const server = this.findServer()
    this.inspect(server, query)

    // No timer stands for `query_timeout`, so the server has to tell us when a wait for a lock has outlasted it.
    const patience = Number(query.query_timeout || this.config.query_timeout) || Infinity
    const givesUpFirst = patience < (this.settings.statementTimeoutMs ?? Infinity)
    const settings = givesUpFirst ? { ...this.settings, statementTimeoutMs: patience } : this.settings
    const extra = Object.keys(settings).length > 0 ? [settings] : []
    const readCommand = (): Command => ['query', query.text, query.values.map(convertValue), ...extra]
    const noteRows = this.holdings.noteStatement(text)
    const onReply = (isLost: boolean, reply: Settlement): string | undefined => {
      if (isLost && this.status === 'open') {
        this.status = 'lost'
        this.onLost(readSettlement(reply))
      }
      this.idleSince = loop.slept
      for (const finish of this.beforeReply.splice(0)) finish()
      noteRows(isRejection(reply) ? null : readSettlement<QueryResult>(reply).rows)
      return reply === DISCONNECTED && this.status === 'ended' ? 'Connection terminated' : undefined
    }
    const isControl = /^\s*(?:BEGIN|START|COMMIT|END|ROLLBACK|SAVEPOINT|RELEASE|SET)\b/i.test(text)
    return sendCall(server, readCommand(), {
      connection: this.name,
      isRead: /^\s*SELECT\b/i.test(text) && !/\b(?:FOR\b|nextval|pg_)/i.test(text),
      onReply,
      mayExit,
      ...(isQueued && query.mayChange && { readLater: readCommand }),
      ...(patience < Infinity && { timeoutMessage: 'Query read timeout' }),
      ...(this.settings.statementTimeoutMs !== undefined &&
        !givesUpFirst &&
        !isControl && { mayCancel: true }),
    }).then(
      (result: QueryResult) => shapeResult(result, rowMode),
      (error: { code?: string }) => {
        if (!givesUpFirst || error.code !== QUERY_CANCELED) throw error
        loop.warn(
          'unsimulated',
          sentence`this statement can wait for a lock beyond ${data('query_timeout')}, and would then still run; use ${data('statement_timeout')}`,
        )
        throw new Error('Query read timeout')
      },
    )
  }

  /** Closes it. Returns the name for its successor: a new one, if a call may still arrive under the old name. */
  close(): string {
    const isReusable = this.status !== 'lost' && getLoop().close(this.findServer(), this.name)
    this.status = 'ended'
    return isReusable ? this.name : nameReplacement(this.name)
  }

  /** Reports whatever would make this query behave differently on a real connection. */
  private inspect(server: number, { name, text }: Query): void {
    const loop = getLoop()
    const { host, port, database, idle_in_transaction_session_timeout: idleLimit } = this.config
    claimAddress(server, { host, port, database })
    if (name)
      loop.claim(
        'unsimulated',
        `statement ${name}`,
        text,
        sentence`two different statements are called "${data(name)}", which fails once they share a connection`,
      )
    if (this.holdings.isInTransaction && loop.slept - this.idleSince >= (Number(idleLimit) || Infinity))
      loop.guard(() =>
        refuse(sentence`a transaction that is idle beyond ${data('idle_in_transaction_session_timeout')}`),
      )
  }

  /** Applies a SET that configures a new connection. The simulated server has no settings, so each query carries them. */
  private configure(text: string): void {
    const statement = text
      .replace(/\s*=\s*/g, ' = ')
      .replace(/\s+/g, ' ')
      .replace(/^ |[ ;]+$/g, '')
    const setting = statement.replace(/^SET (?:SESSION )?/i, '')
    const [, isolation] = ISOLATION.exec(setting) ?? []
    const [, limit, count, unit = 'ms'] = TIME_LIMIT.exec(setting) ?? []
    if (isolation !== undefined)
      this.settings = { ...this.settings, isolation: isolation.toLowerCase() as 'serializable' }
    else if (limit !== undefined)
      this.limitTime(limit.toLowerCase(), Number(count) * UNIT_MS[unit.toLowerCase()]!)
    else if (!HARMLESS_SETTING.test(setting)) warnUnsimulated(statement)
  }

  private prepare(text: string): SyncPromise {
    this.configure(text)
    const loop = getLoop()
    return new SyncPromise((resolve) => {
      const finish = (): void => {
        this.preparedIn = loop.effects
        resolve(shapeResult({ command: 'SET', rowCount: null, rows: [] }, undefined))
      }
      const wait = (): unknown =>
        this.isBusy
          ? this.beforeReply.push(finish)
          : startHandshake({ method: 'set', findServer: this.findServer }, finish)
      loop.ticks.push(loop.makeJob(wait))
    })
  }

  /** Zero means no limit. */
  private limitTime(kind: string, ms: number): void {
    const key = kind === 'lock' ? 'lockTimeoutMs' : 'statementTimeoutMs'
    const { [key]: _, ...others } = this.settings
    this.settings = ms > 0 ? { ...others, [key]: ms } : others
  }
}

function convertValue(value: unknown): unknown {
  if (findHiddenLabel(value) !== undefined) return value
  const { toPostgres } = Object(value)
  return typeof toPostgres === 'function' ? convertValue(toPostgres.call(value, convertValue)) : value
}

function shapeResult(reply: QueryResult, rowMode: string | undefined): object {
  const { byPosition = reply, decimals: _, ...result } = reply
  const isStrict = getLoop().role === 'invariant' && rowMode !== 'array'
  const rows =
    rowMode === 'array'
      ? parseRows(byPosition).map(Object.values)
      : parseRows(reply).map((row) => (isStrict ? makeStrict(row) : row))
  const shaped = Object.assign(new Result(), result, { rows })
  return isStrict ? makeStrict(shaped) : shaped
}

/** Also moves the current site to the line with the SQL text, so that reports don't point at a helper that sends it. */
export function readQuery(args: readonly unknown[]): Query {
  const loop = getLoop()
  refuseCallback(args)
  refuseMore(args.slice(2))
  const query = (typeof args[0] === 'string' ? { text: args[0] } : (args[0] ?? {})) as Query
  if ('submit' in Object(query)) refuseUse('query.submit')
  const { text, rowMode, name, query_timeout } = query
  const values = args[1] ?? query.values ?? []
  loop.guard(() => {
    requireValid(typeof text === 'string', 'text', "'SELECT 1'")
    requireValid(Array.isArray(values), 'values', '[id]')
  })
  const hasText = (site: number): boolean => loop.program.sites[site]?.strings.includes(text) === true
  if (!hasText(loop.site)) loop.site = [...loop.effects.sites].findLast(hasText) ?? loop.site
  warnOfOptions(query, UNSIMULATED_QUERY_KEYS)
  const mayChange = typeof args[0] !== 'string' || args[1] !== undefined
  return { text, values: values as unknown[], mayChange, rowMode, name, query_timeout }
}

/** Like `readQuery`, for a pool, which keeps the application's own configuration until it has a connection. */
export function readPoolQuery(args: readonly unknown[]): Query {
  const query = readQuery(args)
  const config = args[0] as Partial<Query>
  if (typeof config === 'string') return query
  return {
    ...query,
    get text() {
      return String(config.text)
    },
    get values() {
      return args[1] === undefined ? Array.from(config.values ?? []) : query.values
    },
  }
}
