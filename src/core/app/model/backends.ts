/** Translates between the clients' commands and those of the simulated servers. */
import type { Json } from '../../base/canonical.ts'
import { createPostgresServer } from '../postgres/createPostgresServer.ts'
import type { Pauses, QueryResult } from '../postgres/workingCopy.ts'
import { ReplyError } from '../process/clients/ioredisSurface.ts'
import type { Command, ServerDeclaration } from '../process/program.ts'
import { decode, fulfill, rejectWith, type Settlement } from '../process/values.ts'
import { createQueueServer } from '../queue/createQueueServer.ts'
import { createRedisServer } from '../redis/createRedisServer.ts'
import type { Answer, Failure, SimulatedServer } from '../simulatedServer.ts'
import type { ParseSql } from '../sql/parseTree.ts'

/** The model treats all servers alike, and only their backends know their types. */
export type AnyServer = SimulatedServer<unknown, unknown, unknown, object>

export interface Backend {
  readonly server: AnyServer
  /**
   * Returns the server's commands for one call. Several, as for a MULTI, run as one step, and only the last reply
   * counts.
   */
  translate(command: Command): readonly unknown[]
  /** Encodes a server's answer to `command` as the value or the error that the real client would return. */
  settle(answer: Answer<never>, command?: Command): Settlement
}

/** Throws a `Refusal` if the settings are invalid. `pauses` says where PostgreSQL's statements may be interrupted. */
export function createBackend(
  { kind, settings }: ServerDeclaration,
  parse: ParseSql,
  pauses: Pauses,
): Backend {
  const options = decode<object>(settings)
  switch (kind) {
    case 'postgres':
      return {
        server: createPostgresServer(parse, { ...options, pauses }),
        translate: ([, text, values, settings, fault]) => [{ text, values, settings, ...(fault as object) }],
        settle: settleQuery,
      }
    case 'redis':
      return {
        server: createRedisServer(options),
        translate: (command) =>
          command[0] === 'multi' ? [['MULTI'], ...command.slice(1), ['EXEC']] : [command],
        settle: (answer, command) => settleCommand(answer, command, 'ReplyError'),
      }
    case 'queue':
      return { server: createQueueServer(options), translate: translateForQueue, settle: settleCommand }
    default:
      return { server: createFieldStore(settings), translate: () => [], settle: settleCommand }
  }
}

function settleQuery(answer: Answer<QueryResult>): Settlement {
  return 'error' in answer ? rejectWith(answer.error, 'DatabaseError') : fulfill(restoreDates(answer.ok))
}

/** `pg` returns a timestamp as a `Date`, whereas the server's plain data has a string. */
function restoreDates({ dates = [], rows, byPosition, ...rest }: QueryResult): object {
  const convert = ([column, value]: [string, Json]) => [
    column,
    dates.includes(column) && value !== null ? new Date(value as string) : value,
  ]
  return {
    ...rest,
    rows: rows.map((row) => Object.fromEntries(Object.entries(row).map(convert))),
    ...(byPosition && { byPosition: restoreDates(byPosition) }),
  }
}

/** For a MULTI, `ioredis` returns `[error]` or `[null, result]` for each command. */
function settleCommand(answer: Answer<Json>, command?: Command, errorClass = 'Error'): Settlement {
  if ('error' in answer) return rejectWith({ message: answer.error.message }, errorClass)
  if (command?.[0] !== 'multi' || !Array.isArray(answer.ok)) return fulfill(answer.ok)
  return fulfill(
    answer.ok.map(([failure, result]: [Failure | null, Json]) =>
      failure ? [Object.setPrototypeOf(new Error(failure.message), ReplyError.prototype)] : [null, result],
    ),
  )
}

function translateForQueue([op, first, options]: Command): unknown[] {
  if (op === 'publish') return [{ op, body: first, ...(options as object) }]
  return [op === 'receive' ? { op } : { op, id: first }]
}

/** A `fakeApi` or a service runs the application's own code, so its server only stores the encoded fields. */
function createFieldStore(fields: string): AnyServer {
  const stay = (state: unknown) => ({ state, replies: [] })
  return {
    start: () => fields,
    step: stay,
    act: stay,
    disconnect: stay,
    dropConnections: (state) => state,
    listConnections: () => [],
    listActions: () => [],
    listDeadlines: () => [],
    view: (state) => decode(state as string),
    ask: () => ({ ok: null }),
    inspect: () => ({ uncommitted: [], waits: [] }),
  }
}
