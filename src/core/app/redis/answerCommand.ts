/** Answers one connection's command as ioredis would resolve it, inside or outside a transaction. */
import type { Json } from '../../base/canonical.ts'
import { refuse } from '../refusal.ts'
import { type Answer, ServerError } from '../simulatedServer.ts'
import { failArity, failCommand, parsePairs } from './arguments.ts'
import type { RawReply, Traits } from './commandTable.ts'
import type { Keyspace } from './keyspace.ts'
import { enforceLimit } from './limits.ts'
import { requireNestable, runCommand } from './runCommand.ts'
import type { Transaction, Words } from './state.ts'

/** These act on a connection rather than on data, so `execute` runs them itself. */
export const TRANSACTION_COMMANDS: { readonly [name: string]: Traits } = {
  MULTI: ['write', 'none'],
  EXEC: ['write', 'none'],
  DISCARD: ['write', 'none'],
  WATCH: ['write', 'all'],
  UNWATCH: ['write', 'none'],
}

const IDLE: Transaction = { queued: null, watched: [], isDirty: false }

export function answerCommand(db: Keyspace, connection: string, words: Words): Answer<Json> {
  try {
    return { ok: execute(db, connection, words) }
  } catch (thrown) {
    if (thrown instanceof ServerError) return { error: thrown.failure }
    throw thrown
  }
}

function execute(db: Keyspace, connection: string, words: Words): Json {
  const [name, ...args] = words
  const transaction = db.transactions.get(connection) ?? IDLE
  const { queued, watched, isDirty } = transaction
  if (Object.hasOwn(TRANSACTION_COMMANDS, name) && name !== 'WATCH' && args.length > 0)
    refuse(words.join(' '))
  if (queued !== null && name !== 'EXEC' && name !== 'DISCARD') {
    requireNestable(words, 'MULTI')
    enforceLimit('queued', queued.length + 1)
    db.transactions.set(connection, { ...transaction, queued: [...queued, words] })
    return 'QUEUED'
  }

  switch (name) {
    case 'MULTI':
      db.transactions.set(connection, { ...transaction, queued: [] })
      return 'OK'
    case 'WATCH': {
      if (args.length === 0) failArity(name)
      const keys = [...new Set([...watched, ...args])].sort()
      enforceLimit('keys', keys.length)
      noteDeadlines(db, args)
      if (!isDirty) db.transactions.set(connection, { ...transaction, watched: keys })
      return 'OK'
    }
    case 'UNWATCH':
      db.transactions.delete(connection)
      return 'OK'
    case 'DISCARD':
    case 'EXEC':
      if (queued === null) failCommand(`${name} without MULTI`)
      db.transactions.delete(connection)
      if (name === 'DISCARD') return 'OK'
      noteDeadlines(db, watched)
      // There is no rollback: the commands after a failed one still run.
      return isDirty ? null : queued.map((command) => pairWithError(answerCommand(db, connection, command)))
  }
  const reply = unwrapStatus(runCommand(db, words))
  return name === 'HGETALL' && Array.isArray(reply) ? Object.fromEntries(parsePairs(name, reply)) : reply
}

/** A key that expires between `WATCH` and `EXEC` aborts the transaction, so both depend on the clock. */
function noteDeadlines(db: Keyspace, keys: readonly string[]): void {
  for (const key of keys) db.find(key)
}

function pairWithError(answer: Answer<Json>): Json {
  return 'ok' in answer ? [null, answer.ok] : [{ ...answer.error }]
}

function unwrapStatus(reply: RawReply): Json {
  if (reply === null || typeof reply !== 'object') return reply
  return Array.isArray(reply) ? reply.map(unwrapStatus) : reply.status
}
