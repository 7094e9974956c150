/** Classifies the options and members of `ioredis`, and reads its configuration. `surface.ts` has the rule. */
import { isRecord } from '../../../base/collections.ts'
import {
  completePrototype,
  type MissingMembers,
  type OptionNames,
  parseUrl,
  requireClientOptions,
  splitWords,
  warnOfOptions,
} from './surface.ts'

export const REDIS_OPTIONS: OptionNames = {
  accepted: splitWords(`autoResendUnfulfilledCommands commandTimeout enableOfflineQueue keyPrefix lazyConnect
    maxRetriesPerRequest retryStrategy scripts stringNumbers host port path db
    username password tls family keepAlive noDelay protocol connectionName clientInfoTag disableClientInfo connectTimeout
    disconnectTimeout socketTimeout blockingTimeout blockingTimeoutGrace enableReadyCheck maxLoadingRetryTime readOnly
    autoResubscribe reconnectOnError enableAutoPipelining autoPipeliningIgnoredCommands showFriendlyErrorStack
    maintNotifications maintEndpointType maintRelaxedCommandTimeout maintRelaxedSocketTimeout`),
  unsimulated: splitWords(`replyMapping monitor offlineQueue commandQueue himportFieldsets Connector
    sentinels name role natMap preferredSlaves updateSentinels failoverDetector enableTLSForSentinelMode sentinelTLS
    sentinelUsername sentinelPassword sentinelRetryStrategy sentinelReconnectStrategy sentinelCommandTimeout
    sentinelMaxConnections`),
}

const COMMANDER_METHODS = 'getBuiltinCommands createBuiltinCommand addBuiltinCommand sendCommand send_command'

export const REDIS_MEMBERS: MissingMembers = {
  properties: splitWords('stream condition commandQueue offlineQueue connector autoPipelineQueueSize'),
  methods: splitWords(`${COMMANDER_METHODS} scanStream sscanStream hscanStream zscanStream
    scanBufferStream sscanBufferStream hscanBufferStream zscanBufferStream`),
}

export const PIPELINE_MEMBERS: MissingMembers = {
  properties: splitWords('redis options promise isPipeline isCluster'),
  methods: splitWords(`${COMMANDER_METHODS} addBatch defineCommand multi pipeline`),
}

export const MISSING_EXPORTS =
  splitWords(`Cluster Command Pipeline ScanStream AbstractConnector SentinelConnector
  SentinelIterator Promise print defaultOptions WatchError MaxRetriesPerRequestError
  CommandTimeoutDuringMaintenanceError SocketTimeoutDuringMaintenanceError`)

/** The commands for which `ioredis` has a method. The server refuses those that it doesn't simulate. */
export const COMMAND_METHODS: ReadonlySet<string> = new Set(
  splitWords(`call sentinel
  acl append arcount ardel ardelrange arget argetrange argrep arinfo arinsert arlastitems arlen armget armset arnext
  arop arring arscan arseek arset asking auth backup bgrewriteaof bgsave bitcount bitfield bitfield_ro bitop bitpos
  bitrangeintarray bless blmove blmovem blmpop blpop brpop brpoplpush bzmove bzmpop bzpopmax bzpopmin client cluster
  command config copy dbsize debug decr decrby del delex digest discard dump echo eval eval_ro evalsha evalsha_ro
  exec exists expire expireat expiretime failover fcall fcall_ro flushall flushdb function geoadd geodist geohash
  geopos georadius georadius_ro georadiusbymember georadiusbymember_ro geosearch geosearchstore get getbit getdel
  getex getrange getset hdel hello hexists hexpire hexpireat hexpiretime hget hgetall hgetdel hgetex himport hincrby
  hincrbyfloat hkeys hlen hmget hmset hotkeys hpersist hpexpire hpexpireat hpexpiretime hpttl hrandfield hscan hset
  hsetex hsetnx hstrlen httl hvals incr incrby incrbyfloat increx info keys lastsave latency lcs lindex linsert llen
  lmove lmovem lmpop lolwut lpop lpos lpush lpushx lrange lrem lset ltrim memory mget migrate module monitor move
  mset msetex msetnx multi object persist pexpire pexpireat pexpiretime pfadd pfcount pfdebug pfmerge pfselftest ping
  psetex psubscribe psync pttl publish pubsub punsubscribe quit randomkey readonly readwrite rename renamenx replconf
  replicaof reset restore restore-asking role rpop rpoplpush rpush rpushx sadd saddex save scan scard script sdiff
  sdiffcard sdiffstore select set setbit setex setnx setrange sexpire sexpireat sexpiretime shutdown sinter
  sintercard sinterstore sismember slaveof slowlog smembers smismember smove sort sort_ro spersist spexpire
  spexpireat spexpiretime spop spttl spublish srandmember srem sscan ssubscribe strlen sttl subscribe substr sunion
  sunioncard sunionstore sunsubscribe swapdb sync time touch trimslots ttl type unlink unsubscribe unwatch vadd vcard
  vdim vemb vgetattr vinfo vismember vlinks vrandmember vrange vrem vsetattr vsim wait waitaof watch xack xackdel
  xadd xautoclaim xcfgset xclaim xdel xdelex xgroup xidmprecord xinfo xlen xnack xpending xrange xread xreadgroup
  xrevrange xsetid xtrim zadd zcard zcount zdiff zdiffstore zincrby zinter zintercard zinterstore zlexcount zmove
  zmovemember zmpop zmscore zpopmax zpopmin zrandmember zrange zrangebylex zrangebyscore zrangestore zrank zrem
  zremrangebylex zremrangebyrank zremrangebyscore zrevrange zrevrangebylex zrevrangebyscore zrevrank zscan zscore
  zunion zunionstore`),
)

export interface Script {
  readonly lua: string
  readonly numberOfKeys?: number
}

/** The options that the simulation reads. One that comes from a URL is text. */
export interface RedisConfig {
  readonly autoResendUnfulfilledCommands?: boolean
  readonly commandTimeout?: number
  readonly enableOfflineQueue?: boolean
  readonly enableAutoPipelining?: boolean
  readonly reconnectOnError?: ((error: unknown) => unknown) | null
  readonly keyPrefix?: string
  readonly lazyConnect?: boolean
  readonly maxRetriesPerRequest?: number | null
  readonly retryStrategy?: ((attempts: number) => unknown) | null
  readonly scripts?: { readonly [name: string]: Script }
  readonly stringNumbers?: boolean
  readonly host?: string | undefined
  readonly port?: number | string | undefined
  readonly db?: number | string | undefined
}

/** Reads the constructor's arguments: a URL, a port, a host and options. As in `ioredis`, an earlier one wins. */
export function readConfig(args: readonly unknown[]): RedisConfig {
  const read = (arg: unknown): object => {
    if (isRecord(arg)) requireClientOptions(arg, REDIS_OPTIONS)
    if (/^\d+$/.test(String(arg))) return { port: arg }
    if (typeof arg !== 'string') return arg ?? {}
    const { host, port, path, query } = parseUrl(arg)
    warnOfOptions(query, REDIS_OPTIONS.unsimulated)
    return { ...query, host, port, ...(path && { db: path }) }
  }
  const entries = args.map(read).toReversed().flatMap(Object.entries)
  return Object.fromEntries(entries.filter(([name, value]) => name !== '' && value !== undefined))
}

/** It doesn't extend the real `Error`, through which the application could read the host's stack. */
export function ReplyError(): void {}

Object.assign(ReplyError.prototype, { name: 'ReplyError' })
Object.setPrototypeOf(ReplyError.prototype, Error.prototype)
completePrototype('error', ReplyError.prototype, { properties: ['command'] })
