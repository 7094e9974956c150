/** The types of the simulated servers' clients. They need neither `pg` nor `ioredis` to be installed. */

// biome-ignore lint/suspicious/noExplicitAny: As in `pg`, a reply has whatever type its reader expects.
type Untyped = any

interface Queryable {
  query<Row = Untyped>(
    query: string | { readonly text: string; readonly values?: readonly unknown[]; readonly name?: string },
    values?: readonly unknown[],
  ): Promise<{ command: string; rowCount: number | null; rows: Row[] }>
}

/** One connection, as a transaction needs. */
export interface PostgresClient extends Queryable {
  /** With an error or `true`, the connection is closed instead of reused. */
  release(destroy?: boolean | Error): void
}

/** Behaves like a `Pool` of `pg`. */
export interface Postgres extends Queryable {
  connect(): Promise<PostgresClient>
  end(): Promise<void>
}

interface MysqlQueryable {
  query<Result = Untyped>(sql: string, values?: unknown): Promise<[result: Result, fields: unknown]>
  execute<Result = Untyped>(sql: string, values?: unknown): Promise<[result: Result, fields: unknown]>
}

/** A pool of `mysql2/promise`. Only real servers have one. */
export interface Mysql extends MysqlQueryable {
  getConnection(): Promise<
    MysqlQueryable &
      Record<'beginTransaction' | 'commit' | 'rollback', () => Promise<void>> & { release(): void }
  >
  end(): Promise<void>
}

/** The commands that the simulation supports, by the type of their reply. */
type RedisReplies = Record<'get' | 'getset' | 'getdel' | 'hget' | 'lmove' | 'rpoplpush', string | null> &
  Record<'mset' | 'setex' | 'psetex' | 'hmset' | 'watch' | 'unwatch', 'OK'> &
  Record<'del' | 'unlink' | 'exists' | 'expire' | 'pexpire' | 'persist' | 'ttl' | 'pttl', number> &
  Record<'ping', string> &
  Record<'setnx' | 'incr' | 'decr' | 'incrby' | 'decrby', number> &
  Record<'hexists' | 'hlen' | 'hset' | 'hsetnx' | 'hincrby' | 'hdel', number> &
  Record<'lpush' | 'rpush' | 'llen' | 'lrem' | 'sadd' | 'srem' | 'sismember' | 'scard', number> &
  Record<'mget' | 'hmget', (string | null)[]> &
  Record<'lrange' | 'smembers', string[]> &
  Record<'hgetall', Record<string, string>> &
  Record<'set' | 'lpop' | 'rpop' | 'eval' | 'call', Untyped>

type Argument = string | number | object

type Batch = { [Command in keyof RedisReplies]: (...args: Argument[]) => Batch } & {
  /** Null if a watched key has changed. */
  exec(): Promise<[error: Error | null, result: Untyped][] | null>
}

/** Behaves like a client of `ioredis`. */
export type Redis = {
  [Command in keyof RedisReplies]: (...args: Argument[]) => Promise<RedisReplies[Command]>
} & {
  multi(): Batch
  pipeline(): Batch
  /** Opens another connection, as WATCH needs. */
  duplicate(): Redis
  defineCommand(name: string, script: { readonly lua: string; readonly numberOfKeys?: number }): void
  quit(): Promise<'OK'>
  disconnect(): void
}

/** The result of `createQueue`. */
export interface Queue<Body = unknown> {
  /** Adds a message, and returns its id. The message is dropped if one with the same id is pending or a dead letter. */
  publish(body: Body, options?: { readonly id?: string }): Promise<string>
  /** In a worker, handles one message after another. Each is acknowledged when the handler returns. */
  consume(
    handler: (body: Body, delivery: { readonly id: string; readonly attempt: number }) => unknown,
  ): Promise<never>
  /** The messages that await an acknowledgment. Only an invariant may read this and `deadLetters`. */
  readonly pending: readonly Body[]
  /** The messages that have used up their attempts. */
  readonly deadLetters: readonly Body[]
}

/** Callers await the methods, and only invariants may read the fields. */
export type Remote<Members> = {
  readonly [Name in keyof Members]: Members[Name] extends (...args: infer Args) => infer Result
    ? (...args: Args) => Promise<Awaited<Result>>
    : Members[Name]
}
