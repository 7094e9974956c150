/** Turns a client's commands and their replies into the terms of a race's record. */
import type { CallResult, RaceCall } from '../../base/app/race.ts'
import type { SourceLine } from '../../base/sourceLine.ts'
import type { QueryResult } from '../postgres/workingCopy.ts'
import { formatValue } from '../process/formatValue.ts'
import type { Call, Command, Program, ServerDeclaration } from '../process/program.ts'
import { decode, isRejection, readSettlement, type Settlement } from '../process/values.ts'
import type { Delivery } from '../queue/broker.ts'
import { listRedisKeys } from '../redis/commandTraits.ts'
import type { Failure } from '../simulatedServer.ts'

const DEADLOCKS = ['40P01', 'ER_LOCK_DEADLOCK']
const SQL_ROLES: readonly (readonly [RegExp, NonNullable<RaceCall['role']>])[] = [
  [/^(?:BEGIN|START)\b/i, 'begin'],
  [/^(?:COMMIT|END)\b/i, 'commit'],
  [/^(?:ROLLBACK|ABORT)\b(?!.*\bTO\b)/i, 'rollback'],
]

export function locateSite({ sites }: Program, site: number): SourceLine | null {
  const found = sites[site]
  return found === undefined ? null : { file: found.file, line: found.line }
}

type NamedServer = Pick<ServerDeclaration, 'kind' | 'name'>

export function describeCall(declaration: NamedServer, call: Pick<Call, 'command'>): RaceCall {
  return describeCommand(declaration, decode(call.command))
}

export function describeCommand(declaration: NamedServer, command: Command): RaceCall {
  const { kind, name: server } = declaration
  const [method, ...args] = command
  const common = { server, isSql: kind === 'postgres', targets: findTargets(declaration, command) }
  if (kind === 'redis')
    return { ...common, verb: method.toUpperCase(), text: abbreviate(formatRedisCommand(command)) }
  if (kind === 'postgres' && method === 'query') {
    const text = abbreviate(fillInSql(args[0] as string, args[1] as unknown[]))
    const role = SQL_ROLES.find(([pattern]) => pattern.test(text))?.[1]
    return { ...common, verb: /\w*/.exec(text)![0].toUpperCase(), text, ...(role && { role }) }
  }
  const verb = `${server}.${method}`
  if (kind === 'queue' && method !== 'publish')
    return { ...common, verb, text: `${verb}()`, role: method as 'receive' | 'ack' | 'nack' }
  return { ...common, verb, text: `${verb}(${args.map(quoteValue).join(', ')})` }
}

export function listTargets(declaration: NamedServer, call: Pick<Call, 'command'>): string[] {
  return findTargets(declaration, decode(call.command))
}

function findTargets({ kind, name }: NamedServer, command: Command): string[] {
  if (kind === 'redis') return listKeys(command)
  if (kind !== 'postgres') return [name]
  const tables = String(command[1]).matchAll(
    /\b(?:FROM|JOIN|INTO|(?<!FOR |DO |KEY )UPDATE)\s+(?:"?public"?\.)?(?:"(.+?)"|(\w+))/gi,
  )
  return [...new Set(Array.from(tables, ([, quoted, bare]) => quoted ?? bare!.toLowerCase()))]
}

export function describeResult({ isSql, role, verb }: RaceCall, reply: Settlement): CallResult {
  if (isRejection(reply)) return describeFailure(readSettlement(reply))
  if (isSql) return describeQueryResult(readSettlement(reply), role === 'commit')
  const value = role === 'receive' ? readSettlement<Delivery>(reply).body : readSettlement(reply)
  if (verb === 'MULTI' && value === null) return { kind: 'aborted' }
  return value === undefined || role === 'ack' || role === 'nack'
    ? { kind: 'done' }
    : { kind: 'value', text: quoteValue(value) }
}

export function describeFailure(error: unknown): CallResult {
  const { message = error, code = '' } = Object(error) as Partial<Failure>
  return { kind: 'error', text: abbreviate(String(message)), isDeadlock: DEADLOCKS.includes(code) }
}

export function describeQueryResult({ command, rowCount, rows }: QueryResult, isCommit: boolean): CallResult {
  const isVoid = ([column, value]: [string, unknown]): boolean => column.startsWith('pg_') && value === ''
  if (rows.length === 1 && Object.entries(rows[0]!).every(isVoid)) return { kind: 'done' }
  if (command === 'SELECT' || rows.length > 0) return describeRows(rows)
  if (rowCount !== null) return { kind: 'count', count: rowCount }
  return { kind: isCommit && command === 'ROLLBACK' ? 'rolledBack' : 'done' }
}

export function describeRows(rows: readonly object[]): CallResult {
  return {
    kind: 'rows',
    rows: rows.map((row) => Object.entries(row).map(([column, value]) => [column, quoteValue(value)])),
  }
}

export function quoteValue(value: unknown): string {
  return abbreviate(formatValue(value))
}

/**
 * Shortens UUIDs and hashes to their last digits, which also tell those of `gen_random_uuid()` apart. The padding of a
 * very long value is shown by its length.
 */
function abbreviate(text: string): string {
  return text
    .replace(/(.)\1{99,}/g, (padding) => `${padding.slice(0, 3)}…(${padding.length})`)
    .replace(/\b(?:[\da-f]{8}-[\da-f-]{23}|[\da-f]{28,})([\da-f]{4})\b/g, '…$1')
}

function fillInSql(sql: string, values: readonly unknown[]): string {
  const quote = (value: unknown): string =>
    value === null || value === undefined ? 'NULL' : formatValue(value)
  const tokens = /('[^']*')|\$(\d+)|(?:\s|--.*|\/\*[\s\S]*?\*\/)+/g
  const filled = sql.replace(
    tokens,
    (_, literal?: string, number?: string) => literal ?? (number ? quote(values[Number(number) - 1]) : ' '),
  )
  return filled.replace(/^ |[ ;]+$/g, '')
}

/** A script is shown by the commands that it contains. */
function formatRedisCommand([name, ...args]: Command): string {
  if (name === 'multi') return `MULTI ${(args as Command[]).map(formatRedisCommand).join('; ')}`
  if (name === 'EVALSHA') return [name, ...args.toSpliced(1, 1)].join(' ')
  if (name !== 'EVAL')
    return [name, ...args.map((word) => (/^$|\s/.test(String(word)) ? formatValue(word) : word))].join(' ')
  const called = Array.from(String(args[0]).matchAll(/call\(\s*['"](\w+)/g), ([, inner]) =>
    inner!.toUpperCase(),
  )
  return [`EVAL (${called.join(', ')})`, ...args.slice(2)].join(' ')
}

function listKeys([name, ...args]: Command): string[] {
  if (name === 'multi') return (args as Command[]).flatMap(listKeys)
  return listRedisKeys(name, args as string[])
}
