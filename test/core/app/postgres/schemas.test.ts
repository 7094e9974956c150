/** Tests that a schema loads as its tool wrote it, and that no part of it that could matter is skipped. */
import { describe, expect, test } from 'vitest'
import { createPostgresServer } from '../../../../src/core/app/postgres/createPostgresServer.ts'
import { loadSqlParser } from '../../../../src/host/sqlParser/loadInNode.ts'
import { NOW, settle } from './judge.ts'
import { SAMPLES } from './schemas/samples.ts'

const parse = await loadSqlParser()

/** Returns a function that runs a statement, and returns its rows' values or its error's code. */
function connect(schema) {
  const server = createPostgresServer(parse, { schema })
  let state = server.start(NOW)
  return (text) => {
    const [end] = settle(server, [state], 'a', { text })
    const [{ ok, error }] = end.replies
    state = end.state
    return error?.code ?? ok.rows.flatMap(Object.values).join()
  }
}

const quoting = (sql, kind = 'unsupported') =>
  expect.objectContaining({ kind, message: expect.stringContaining(sql) })

describe.each(SAMPLES)('$tool', ({ schema, answers, refused }) => {
  test('its defaults and constraints apply', () => {
    const ask = connect(schema)
    expect(answers.map(([text]) => [text, ask(text)])).toEqual(answers)
  })

  test.each(refused)('%s is refused', (text, sql) => {
    const ask = connect(schema)
    for (const [earlier] of answers) ask(earlier)
    expect(() => ask(text)).toThrow(quoting(sql))
  })
})

const TABLE = "create table t (id int primary key, a int); comment on table t is '座位';"

test.each([
  'alter table t add unique (a) deferrable',
  'alter table t add b int unique deferrable',
  'alter table t add check (a % 2 = abs(a))',
  'alter table t add check (a > 0) not valid',
  'alter table t add b int generated always as (1 / a) stored',
  'alter table t add foreign key (a) references auth.users',
  'alter table t add b float8 not null default random()',
  'alter table t add b serial4',
  'alter table t add b int generated always as identity (maxvalue 2)',
  'alter table t add b int generated always as identity (cache 20)',
  'alter table t alter a set not null',
  'alter table t drop constraint t_pkey',
  'create unique index on t (a) nulls not distinct',
  'create trigger c after insert on t execute function f()',
  'create constraint trigger c after insert on t for each row execute function f()',
])('after %s, the table can be declared, but not filled', (definition) => {
  const ask = connect(`${TABLE} ${definition}`)
  expect(() => ask('insert into t (id) values (1)')).toThrow(quoting(definition))
  expect(() => connect(`${TABLE} ${definition}; insert into t (id) values (1)`)).toThrow(quoting(definition))
})

test.each([
  'create trigger c after delete on t execute function f()',
  'create rule r as on insert to t do instead nothing',
  'alter table t drop constraint t_pkey cascade',
  'alter sequence s restart',
  'drop index i',
  'set search_path = other',
  'create schema s create table t (id int)',
  'do $$ begin end $$',
])('%s is refused at once', (definition) => {
  expect(() => connect(`${TABLE} ${definition}`)).toThrow(quoting(definition))
})

test('a dump may quote every name, and define roles, aggregates and materialized views', () => {
  const ask = connect(`create role clerk; create materialized view m as select 1;
    create aggregate total(int) (sfunc = int4pl, stype = int);
    create sequence "S" start 7; create table t (id int default "nextval"('"public"."S"'::"regclass"))`)
  expect(ask('insert into t default values returning id')).toBe('7')
})

test("a later default doesn't apply to earlier rows", () => {
  const late = 'alter table t alter a set default 1'
  expect(() => connect(`${TABLE} insert into t values (1); ${late}`)).toThrow(quoting(late))
})

test("a function of the schema isn't mistaken for a built-in one", () => {
  const ask = connect("create function lower(varchar) returns text language sql return 'x'")
  expect(() => ask("select lower('A'::varchar)")).toThrow(quoting('create function lower'))
})

test("a column whose type isn't simulated may still be required", () => {
  expect(connect('create table t (id int, a float8 not null)')('insert into t values (1)')).toBe('23502')
})

test.each(['create tabel u ()', 'create index on t (b)', 'insert into t values (1), (1)'])(
  'the mistake in %s is quoted',
  (sql) => expect(() => connect(`${TABLE}\n${sql};\nselect 1`)).toThrow(quoting(`in: ${sql}`, 'invalid')),
)

test('a dump with data gets advice', () => {
  const schema = `${TABLE}\nCOPY t (id) FROM stdin;\n1\n\\.`
  expect(() => connect(schema)).toThrow(quoting('--schema-only', 'invalid'))
})
