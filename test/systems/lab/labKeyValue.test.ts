/** Tests that `audit` and `judge` accept the key-value requests that labs of earlier releases are written in. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { LabHistory, type Language } from '../../../src/systems/lab/labHistory.ts'
import { checkLab } from '../../../src/systems/lab/labScript.ts'
import { redisMeaning, zookeeperMeaning } from '../../../src/systems/lab/meanings.ts'

const LANGUAGES: { readonly [kind: string]: Language } = {
  postgres: { dialect: 'postgres' },
  mysql: { dialect: 'mysql' },
  redis: { meaning: redisMeaning },
  zookeeper: { meaning: zookeeperMeaning },
}

/** Audits and then judges lines of the form `CLIENT: REQUEST -> REPLY`. The client may be `setup` or `until`. */
function verdictOf(kind: string, script: string, property: string) {
  const history = new LabHistory()
  const lines = [`servers ${kind} db`]
  for (const [, client, text, reply] of script.matchAll(/(\w+): (.*) -> (.*)/g))
    if (client === 'until') history.repeat(LANGUAGES[kind]!, text!, 'db')
    else {
      lines.push(`${client === 'setup' ? client : `ask ${client}`} db ${text}`)
      history.invoke(client!, LANGUAGES[kind]!, text!, 'db')(reply!)
    }
  checkLab(
    [...lines, `judge ${property}`].map((text, line) => ({ text, line })),
    [],
  )
  return history.judge([property])[0]!
}

test('no lab in the key-value forms of SQL is refused', { tags: 'full' }, () => {
  const any = fc.constantFrom
  const form = (parts: TemplateStringsArray, ...holes: fc.Arbitrary<string>[]) =>
    fc.tuple(...holes).map((values) => String.raw({ raw: parts }, ...values))
  const [table, column, equals] = [any('t', 'T', 'u'), any('k', 'v', 'other'), any('=', ' = ', ' =')]
  const key = any('1', "'1'", "'a'", "'A'", 'a', "'null'", '0x1f', 'TRUE')
  const value = any('0', '-7', '12345678901234567890', "''", "'on'", "'error'")
  const type = any('int', 'text', 'uuid', 'date', "enum('on')", 'float', 'serial', 'text COLLATE "C"')
  const clause = any('', ' PRIMARY KEY', ' REFERENCES u ON DELETE CASCADE', ' UNIQUE DEFERRABLE')
  const where = form`WHERE ${column}${equals}${key}`
  const pair = form`(${key},${any('', ' ')}${value})`
  const create = form`CREATE TABLE ${table} (k ${type}${clause}, v ${type}${clause})${any('', ' ENGINE=InnoDB')}`
  const access = fc.oneof(
    form`SELECT ${column} FROM ${table} ${where}${any('', ' FOR UPDATE', ' for share', ';')} -> no rows`,
    form`update ${table} set ${column}${equals}${value} ${where}${any('', ' AND v = 0')} -> UPDATE ${any('0', '1')}`,
    form`INSERT INTO ${table} VALUES ${pair} -> ${any('INSERT 1', 'error 23505', 'error connection lost')}`,
    form`INSERT INTO ${table} VALUES ${pair}, ${pair} ; -> INSERT 2`,
  )
  const other = any("SET sql_mode = ''", 'SET search_path TO a', 'SHOW TABLES', 'SELECT @@version')
  const begin = any('BEGIN', 'begin isolation level serializable', 'START TRANSACTION READ ONLY;')
  const part = fc.oneof(
    form`ann: ${fc.oneof(create, other)} -> OK`,
    form`${any('ann', 'setup', 'until')}: ${access}`,
    form`bob: ${begin} -> OK\nbob: ${access}\nbob: ${other} -> OK\nbob: ${any('COMMIT', 'rollback;')} -> OK`,
  )
  const rest = fc.array(part, { maxLength: 3 }).map((parts) => parts.join('\n'))
  const lab = form`setup: ${fc.oneof(create, other)} -> OK\nann: ${access}\n${rest}`
  const property = any('ReadCommitted', 'NoFracturedRead', 'SnapshotIsolated', 'StrictSerializable')
  fc.assert(
    fc.property(any('postgres', 'mysql'), lab, property, (...args) => void verdictOf(...args)),
    { seed: 1, numRuns: 200 },
  )
})

const TABLE = 'setup: CREATE TABLE t (k varchar(9) PRIMARY KEY, v int) -> OK'
const ROW = "setup: INSERT INTO t VALUES ('a', 1) -> INSERT 1"
const lostUpdate = (end: string): string => `
  ann: BEGIN -> OK
  ann: SELECT v FROM t WHERE k = 'a' -> 1
  bob: BEGIN -> OK
  bob: SELECT v FROM t WHERE k = 'a' -> 1
  bob: UPDATE t SET v = 2 WHERE k = 'a' -> UPDATE 1
  bob: COMMIT -> OK
  ann: UPDATE t SET v = 3 WHERE k = 'a' -> UPDATE 1
  ann: ${end} -> OK`

describe('a lost update is found', () => {
  test.each([
    ['an enum', `${TABLE.replace('varchar(9)', "enum('a')")}\n${ROW}`],
    ['a collation', `${TABLE.replace('PRIMARY', 'COLLATE utf8mb4_bin PRIMARY')}\n${ROW}`],
    ['a table that is created twice', `${TABLE}\n${TABLE}\n${ROW}`],
    ['a table that is never created', ROW],
    ['text that is compared with a number', `${TABLE}\n${ROW}\ncyd: SELECT v FROM t WHERE k = 7 -> no rows`],
    ['a changed primary key', `${TABLE}\n${ROW}\ncyd: UPDATE t SET k = 'c' WHERE k = 'b' -> UPDATE 0`],
    ['a setting', `${TABLE}\n${ROW}\ncyd: SET sql_mode = 'ANSI' -> OK`],
    ['a row that until inserts', `${TABLE}\n${ROW.replace('setup', 'until')}`],
    [
      'an until that changes nothing',
      `${TABLE}\n${ROW}\nuntil: UPDATE t SET v = 1 WHERE k = 'a' -> UPDATE 1`,
    ],
    ['a second table', `${TABLE}\n${ROW}\n${`${TABLE}\n${ROW}`.replaceAll(' t ', ' u ')}`],
  ])('with %s', (_, setup) => {
    const verdicts = ['COMMIT', 'ROLLBACK'].map((end) =>
      verdictOf('mysql', setup + lostUpdate(end), 'SnapshotIsolated'),
    )
    expect(verdicts).toMatchObject([
      { kind: 'broken', why: 'ann and bob both write a concurrently' },
      { kind: 'held' },
    ])
  })
})

test.each([
  [
    "ann: UPDATE t SET k = 'b' WHERE k = 'a' -> UPDATE 1\nann: SELECT v FROM t WHERE k = 'b' -> 1",
    'primary key',
  ],
  ["until: UPDATE t SET v = v + 1 -> UPDATE 1\nann: SELECT v FROM t WHERE k = 'a' -> 2", 'until repeats'],
  ['until: /* twice? */ MERGE INTO t -> MERGE 1\nann: SELECT * FROM t -> a 1', 'until repeats'],
])('a write that judge would miss is refused instead of reported as a violation: %s', (script, why) => {
  expect(() => verdictOf('postgres', `${TABLE}\n${ROW}\n${script}`, 'Serializable')).toThrow(why)
})

test("a course's own kind of server can share a lab with SQL", () => {
  const history = new LabHistory()
  history.invoke('ann', { dialect: 'mysql' }, 'CREATE TABLE t (k int, v int)')('OK')
  history.invoke('ann', { dialect: 'mysql' }, 'INSERT INTO t VALUES (1, 2)')('INSERT 1')
  history.invoke('bob', { meaning: () => ({ f: 'read', key: '1' }), hasTransactions: true }, 'get')('nil')
  expect(history.judge(['Serializable', 'StrictSerializable'])).toMatchObject([
    { kind: 'held' },
    { kind: 'broken' },
  ])
})

test.each([
  [
    'redis',
    [
      'set x "a b"',
      'GET x extra',
      'del x',
      'WAIT 1 0',
      'REPLICAOF NO ONE',
      'PING',
      'ROLE',
      'INFO',
      'EXISTS x',
    ],
  ],
  ['redis', ['SET lock a NX', 'DEL lock', 'set lock b px 9 nx']],
  [
    'zookeeper',
    ['create /a', 'set /a 1', 'get /a', 'delete /a', 'sync /a', 'session 400', 'role', 'exists /a', 'ls /'],
  ],
])('%s accepts %j', (kind, requests) => {
  const script = requests.map((text) => `ann: ${text} -> error refused`).join('\n')
  expect(verdictOf(kind, script, 'Linearizable').kind).toBe('held')
})
