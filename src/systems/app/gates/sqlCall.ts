/**
 * Turns a statement of PostgreSQL or MySQL into a call. A write outside a transaction takes two moves, because another
 * request can run between the statement and its commit. We imitate that by wrapping it in BEGIN and COMMIT.
 */
import { describeCommand } from '../../../core/app/replay/describeCall.ts'
import type { CallResult } from '../../../core/base/app/race.ts'
import type { Call, Reply, Session, Settled } from '../runtime/call.ts'

export interface SqlSession extends Session {
  readonly isAutocommit: boolean
  /** Runs a statement of the checker's. */
  run(sql: string): Promise<Settled>
}

export interface Statement {
  readonly text: string
  /** The values of `$1`, `$2` and so on. */
  readonly values: readonly unknown[]
  /** Matches a call of one of the database's own functions that may write. */
  readonly writers: RegExp | null
  /** Sends it through the real driver. */
  run(): Promise<Settled>
  describe(settled: Settled, isCommit: boolean): CallResult
  isMistake(error: unknown): boolean
}

export interface Field {
  readonly name: string
}

const COMMENTS = /^(?:\s|\(|--.*|\/\*[\s\S]*?\*\/)+/
const LITERALS = /'(?:[^']|'')*'/g
const QUERY = /^(?:SELECT|WITH|VALUES|TABLE|SHOW)\b/i
const WRITES = /\b(?:INSERT|UPDATE|DELETE|MERGE|INTO|FOR\s+(?:KEY\s+)?SHARE|IN\s+SHARE\s+MODE)\b/i
const HAS_EFFECT = /\b(?:nextval|setval|pg_notify|pg_\w*advisory\w*|get_lock|release_(?:all_)?locks?)\s*\(/i
const ROW_WRITE = /^(?:INSERT|UPDATE|DELETE|MERGE|REPLACE)\b/i
const MANAGES_TRANSACTION = /;\s*(?:BEGIN|START|COMMIT|END|ROLLBACK)\b/i
/** ORMs send these once for each connection or pool. */
const ROUTINE =
  /^(?:(?:SET|SHOW)\b[^;]*;?\s*)+$|^SELECT (?:1|(?:\* FROM )?(?:version|current_schema|current_database)\(\))(?: AS \S+)?;?$|^(?:SELECT|WITH)\b.*\bFROM pg_type\b/is
const SERVER_CLOCK = /\b(?:(?:now|sysdate|\w+_timestamp)\s*\(|current_timestamp\b|localtimestamp\b)/i

/** Classifies a statement by its text, without parsing or sending it. */
export function makeSqlCall(session: SqlSession, statement: Statement): Call {
  const { server } = session
  const described = describeCommand({ kind: 'postgres', name: server.name }, [
    'query',
    statement.text,
    statement.values,
  ])
  const sql = statement.text.replace(COMMENTS, '').replace(LITERALS, "''").trim()
  const isRoutine = ROUTINE.test(sql)
  const mayWrite =
    ROW_WRITE.test(sql) || (QUERY.test(sql) && (WRITES.test(sql) || statement.writers?.test(sql) === true))
  const isRead = isRoutine || (QUERY.test(sql) && !mayWrite && !HAS_EFFECT.test(sql) && !/;\s*\S/.test(sql))
  const maySplit = mayWrite && !MANAGES_TRANSACTION.test(sql)
  const isCommit = described.role === 'commit'
  const reply = (settled: Settled): Reply => {
    const answer = statement.describe(settled, isCommit)
    // MySQL counts the rows of any statement.
    const result: CallResult =
      answer.kind === 'count' && answer.count === 0 && !mayWrite ? { kind: 'done' } : answer
    const count = result.kind === 'count' ? result.count : result.kind === 'rows' ? result.rows.length : 0
    const isMistake = 'error' in settled && statement.isMistake(settled.error)
    return { settled, result, isMistake, hasWritten: ROW_WRITE.test(sql) && count > 0 }
  }

  async function sendInTwoSteps(): Promise<Reply> {
    await session.run('BEGIN')
    const first = reply(await statement.run())
    if ('error' in first.settled) {
      await session.run('ROLLBACK')
      return first
    }
    const commit = async (): Promise<Reply> => {
      const committed = await session.run('COMMIT')
      return 'error' in committed ? reply(committed) : first
    }
    const hasChangedNothing = ROW_WRITE.test(sql) && !first.hasWritten && !/;\s*\S/.test(sql)
    return hasChangedNothing ? commit() : { ...first, commit }
  }

  return {
    server,
    session,
    described,
    isRead,
    isRoutine,
    serverClock: SERVER_CLOCK.test(sql) ? classifyClock(sql) : undefined,
    isDurable: () =>
      isCommit || (session.isAutocommit && !isRead && !maySplit && described.role === undefined),
    send: ({ isScheduled }) =>
      isScheduled && maySplit && session.isAutocommit ? sendInTwoSteps() : statement.run().then(reply),
  }
}

/** Turns rows that an ORM has requested as arrays into objects, for the trace. */
export function nameColumns(rows: readonly object[], fields: readonly (Field | undefined)[]): object[] {
  return rows.map((row) =>
    Array.isArray(row) ? Object.fromEntries(row.map((value, i) => [fields[i]?.name ?? i, value])) : row,
  )
}

/** Guesses whether a statement compares the server's time, by looking for a comparison operator anywhere in it. */
function classifyClock(sql: string): 'reads' | 'compares' {
  return /[<>]|\bBETWEEN\b/i.test(sql.replace(/[-#]>>?|<>|=>|@>|<@/g, '')) ? 'compares' : 'reads'
}
