/**
 * Simulates one Redis server without eviction or restarts. A key is gone once `now` has passed its deadline. At the
 * deadline itself, a real command could come just before or just after the expiry, so that is an action.
 */
import type { Json } from '../../base/canonical.ts'
import { reject } from '../refusal.ts'
import { requireOptions, requireValid } from '../requireOptions.ts'
import { type Reply, type SimulatedServer, type Stepped, sortDeadlines } from '../simulatedServer.ts'
import { answerCommand, TRANSACTION_COMMANDS } from './answerCommand.ts'
import { parseWords } from './arguments.ts'
import { Keyspace } from './keyspace.ts'
import type { Content, RedisState } from './state.ts'

/** A name and its arguments, such as `['SET', 'lock', 'ann', 'PX', 100, 'NX']`. */
export type RedisCommand = readonly Json[]

export interface RedisOptions {
  /** The commands that create the initial data. */
  readonly setup?: readonly RedisCommand[]
}

export interface RedisView {
  /** A hash is an object, a list is an array, and a set is a sorted array. */
  readonly keys: { readonly [key: string]: Json }
  /** The milliseconds left, for each key that has a TTL. */
  readonly ttl: { readonly [key: string]: number }
}

/** `EXEC` returns null if it aborts, and otherwise `[null, result]` or `[failure]` for each command. */
export type RedisServer = SimulatedServer<RedisState, RedisCommand, Json, RedisView>

export function createRedisServer(options: RedisOptions = {}): RedisServer {
  requireOptions(options, ['setup'])
  const { setup = [] } = options
  requireValid(Array.isArray(setup) && setup.every(Array.isArray), 'setup', SETUP_EXAMPLE)
  return {
    start: (now) => runSetup(setup, now),
    step(state, connection, command, { now, choose }) {
      const db = new Keyspace(state, now, choose)
      return finishStep(db, [{ to: connection, ...answerCommand(db, connection, parseWords(command)) }])
    },
    disconnect(state, connection, { now }) {
      const db = new Keyspace(state, now, null)
      db.transactions.delete(connection)
      return finishStep(db, [])
    },
    listConnections: ({ transactions }) => transactions.map(([connection]) => connection),
    dropConnections: ({ entries }) => ({ entries, transactions: [] }),
    listActions: ({ entries }, now) =>
      entries
        .filter(([, { expiresAt }]) => expiresAt === now)
        .map(([target]) => ({ kind: 'expire', target, isFault: false })),
    act(state, { target }, { now }) {
      const db = new Keyspace(state, now, null)
      db.remove(target)
      return finishStep(db, [])
    },
    listDeadlines({ entries }, now) {
      return sortDeadlines(new Set(entries.flatMap(([, { expiresAt }]) => expiresAt ?? [])), now)
    },
    view: viewKeys,
    summarize: ({ entries, transactions }, now) => [
      entries.map(([key, { content, expiresAt }]) => [
        key,
        content,
        expiresAt === null ? null : expiresAt - now,
      ]),
      transactions,
    ],
    ask: ({ entries }, command, now) =>
      answerCommand(new Keyspace({ entries, transactions: [] }, now, null), '', parseWords(command)),
    inspect: () => ({ uncommitted: [], waits: [] }),
  }
}

const SETUP_EXAMPLE = "[['SET', 'stock', 1]]"

function runSetup(setup: readonly RedisCommand[], now: number): RedisState {
  const db = new Keyspace({ entries: [], transactions: [] }, now, null)
  for (const words of setup.map(parseWords)) {
    // A transaction could stay open, or hide an error in its reply.
    requireValid(!Object.hasOwn(TRANSACTION_COMMANDS, words[0]), 'setup', SETUP_EXAMPLE)
    const answer = answerCommand(db, '', words)
    if ('error' in answer) reject(`${words[0]}: ${answer.error.message}`)
  }
  return db.save()
}

function finishStep(db: Keyspace, replies: readonly Reply<Json>[]): Stepped<RedisState, Json> {
  return { state: db.save(), replies, deadlines: sortDeadlines(db.deadlines, db.now) }
}

function viewKeys(state: RedisState, now: number): RedisView {
  const { entries } = new Keyspace(state, now, null).save()
  return {
    keys: Object.fromEntries(entries.map(([key, { content }]) => [key, viewContent(content)])),
    ttl: Object.fromEntries(
      entries.flatMap(([key, { expiresAt }]) => (expiresAt === null ? [] : [[key, expiresAt - now]])),
    ),
  }
}

function viewContent({ type, value }: Content): Json {
  return type === 'hash' ? Object.fromEntries(value.fields) : value.slice()
}
