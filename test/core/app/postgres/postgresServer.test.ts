/** Tests what a comparison with a real server can't show: refusals, choices, deadlines, and what must never happen. */
import { describe, expect, test } from 'vitest'
import { chooseOrdinary } from '../../../../src/core/app/choices.ts'
import { createPostgresServer } from '../../../../src/core/app/postgres/createPostgresServer.ts'
import { loadSqlParser } from '../../../../src/host/sqlParser/loadInNode.ts'
import { freeze } from '../recordedRuns.ts'
import { BACKOFF_CASES } from './backoffCases.ts'
import { listEnds, NOW, settle } from './judge.ts'

const parse = await loadSqlParser()
const schema = `create table t (id int primary key, v int, at timestamptz, u uuid);
  create table c (t_id int references t on delete cascade);
  insert into t values (1, 1), (2, 1); insert into c values (1), (2)`
const server = createPostgresServer(parse, { schema })
const ORDINARY = { now: NOW, choose: chooseOrdinary }

/** Each line is `connection: statement`. The states are frozen, so a step that changes its input throws. */
function play(...lines) {
  return lines.reduce(
    (ends, line) =>
      settle(
        server,
        ends.map(({ state }) => freeze(state)),
        line[0],
        { text: line.slice(3) },
      ),
    [{ state: server.start(NOW) }],
  )
}

const listAnswers = (ends) =>
  [
    ...new Set(
      ends.map(({ replies: [{ ok, error }] }) => error?.code ?? ok.rows.flatMap(Object.values).join()),
    ),
  ].sort()
const listRows = (count) => Array.from({ length: count }, (_, i) => `(${i + 3})`).join()

test.each(BACKOFF_CASES)('a backoff can compute %s', (expression, expected) => {
  expect(listAnswers(play(`a: select ${expression}`))).toEqual([expected])
})

describe('refusals', () => {
  test.each(
    [
      ['selec 1', 'invalid', 'syntax error at or near "selec"'],
      ['select vv from t', 'invalid', '"vv" does not exist'],
      ['select $1 is null', 'invalid', 'could not determine'],
      ['select 1 union select 2', 'unsupported', 'support UNION'],
      ['select count(*) over () from t', 'unsupported', 'OVER (...)'],
      ['select sqrt(4)', 'unsupported', 'sqrt()'],
      ['select power(1.5, 2)', 'unsupported', 'power(numeric)'],
      ['select power(2, -1)::int', 'unsupported', 'CAST'],
      ['select now() + make_interval(months => 1)', 'unsupported', 'months'],
      ["select now() + interval '1 s' * power(2, 40)", 'unsupported', 'interval'],
      ['select now() + make_interval(seconds => 1)', 'invalid', 'does not exist'],
      ['select lower(text => 1)', 'unsupported', 'name =>'],
      ['select * from other.t', 'unsupported', 'other'],
      ['truncate t', 'unsupported', 'TRUNCATE'],
      ['create table late ()', 'unsupported', 'CREATE TABLE'],
      ['select 1; select 2', 'unsupported', 'exactly one statement'],
      ['delete from t where id = 1', 'unsupported', 'ON DELETE CASCADE'],
      [
        'update t set v = 0 where id in (select id from t limit 1 for update)',
        'unsupported',
        'nested FOR UPDATE',
      ],
      ['with unused as (select id from t for update) select 1', 'unsupported', 'nested FOR UPDATE'],
      ['select id from (select id, 1 / (v - 1) from t) s', 'unsupported', 'division by zero'],
      ["select now() + '1.5 s 20 ms'", 'unsupported', 'interval'],
      ['select now()::text', 'unsupported', 'CAST'],
      ["select gen_random_uuid()::text like 'a%'", 'unsupported', 'digits of a generated UUID'],
      ['select * from t a, t b, t c', 'limit', '120 possible orders'],
      [`insert into t values ${listRows(200)}`, 'limit', '200 rows'],
      [`select '${'x'.repeat(10_000)}'`, 'limit', '10000 characters'],
      [`select 1${' + 1'.repeat(200)}`, 'limit', 'nesting'],
    ].map(([text, kind, words]) => ({ text, kind, words })),
  )('$text', ({ text, kind, words }) => {
    expect(() => play(`a: ${text}`)).toThrow(
      expect.objectContaining({ kind, message: expect.stringContaining(words) }),
    )
  })

  test.each([
    [{ isolaton: 'serializable' }, 'did you mean "isolation"'],
    [{ isolation: 'serialisable' }, 'did you mean "serializable"'],
    [{ schema: "create table t (a int default 'x')" }, 'invalid input syntax'],
    [{ schema: 'create table t (a int unique); insert into t values (1), (1)' }, 't_a_key'],
  ])('the options %j', (options, words) => {
    expect(() => createPostgresServer(parse, options).start(NOW)).toThrow(words)
  })
})

describe('write skew', () => {
  const canEmpty = (isolation, texts) => {
    const connections = [1, 2].map((id) => ({
      name: `c${id}`,
      commands: texts.map((text) => ({ text: text.replace('ID', id) })),
    }))
    const { ends } = listEnds(createPostgresServer(parse, { schema, isolation }), connections)
    return [...ends].some((end) => JSON.parse(end)[1][0].every(({ v }) => v === 0))
  }

  test.each([
    '(select count(*) from t where v = 1) > 1',
    '(select sum(v) from t join c on t_id = id) > 1',
    'exists (select from t other where other.id <> t.id and v = 1)',
  ])('only SERIALIZABLE prevents it in one statement with %s', (guard) => {
    const texts = [`update t set v = 0 where id = ID and ${guard}`]
    expect(
      ['read committed', 'repeatable read', 'serializable'].map((level) => canEmpty(level, texts)),
    ).toEqual([true, true, false])
  })
})

describe('time and UUIDs', () => {
  const STAMP = [1, 2].map((id) => `a: update t set at = now(), u = gen_random_uuid() where id = ${id}`)

  test('now() is when the transaction began, whichever commits first', () => {
    const ends = play('a: begin', STAMP[1].replace('a', 'b'), STAMP[0], 'a: select id from t order by at')
    expect(listAnswers(ends)).toEqual(['1,2'])
  })

  test('two timestamps may or may not be the same Date', () => {
    const counts = play(...STAMP).map(
      ({ state }) => new Set(server.view(state, NOW).t.map(({ at }) => at)).size,
    )
    expect(counts).toEqual([2, 1])
  })

  test('a timestamp no longer matches once it has been a Date', () => {
    for (const { state } of play(...STAMP)) {
      const values = [new Date(server.view(state, NOW).t[0].at)]
      expect(server.ask(state, { text: 'select from t where at = $1', values }, NOW).ok.rowCount).toBe(0)
    }
  })

  test("the server's clock may be on either side of the application's", () => {
    expect(listAnswers(play(`a: select now() > '${new Date(NOW).toISOString()}'`))).toEqual(['false', 'true'])
  })

  test('now() may round either way', () => {
    expect(listAnswers(play('a: select now()::timestamptz(3) > now()'))).toEqual(['false', 'true'])
  })

  test('a little more time passes on the server than the application has slept', () => {
    const elapsed = { text: "select from t where now() - at > interval '50 ms'" }
    for (const { state } of play(STAMP[0])) expect(server.ask(state, elapsed, NOW + 50).ok.rowCount).toBe(1)
  })

  test('polling changes nothing, and reports the time from which it will succeed', () => {
    const poll = { text: "select from t where now() - at > interval '1 minute'" }
    for (const { state } of play(STAMP[0])) {
      const polled = server.step(state, 'a', poll, ORDINARY)
      expect(polled.state).toEqual(state)
      const [deadline] = polled.deadlines
      expect([deadline - 5, deadline].map((now) => server.ask(state, poll, now).ok.rowCount)).toEqual([0, 1])
    }
  })

  test('only a stored time in the future is a deadline', () => {
    const [{ state }] = play(STAMP[0], "a: update t set at = now() + interval '30s' where id = 2")
    expect(server.listDeadlines(state, NOW)).toEqual([expect.closeTo(NOW + 30_000, -1)])
  })

  test('generated UUIDs sort either way, but always the same way', () => {
    const sort = { text: 'select id from t order by u' }
    const ends = play(...STAMP, `a: ${sort.text}`)
    expect(listAnswers(ends)).toEqual(['1,2', '2,1'])
    for (const end of ends)
      expect(listAnswers(settle(server, [end.state], 'a', sort))).toEqual(listAnswers([end]))
  })
})

describe('a connection that waits', () => {
  const HOLD = ['a: begin', 'a: update t set v = 5 where id = 1']
  const WAIT = 'b: update t set v = v + 1 where id = 1'

  test('is reported with its blocker, whose row neither view nor ask shows', () => {
    const [{ state }] = play(...HOLD, WAIT)
    expect(server.inspect(state)).toMatchObject({
      uncommitted: [{ connection: 'a', table: 't', before: { v: 1 }, after: { v: 5 } }],
      waits: [{ connection: 'b', blockedBy: 'a' }],
    })
    expect(server.view(state, NOW).t[0].v).toBe(1)
    expect(server.ask(state, { text: 'select v from t where id = 1 for update' }, NOW).ok.rows).toEqual([
      { v: 1 },
    ])
  })

  test('still commits after its client has gone, while its name is used again', () => {
    const ends = play(...HOLD, WAIT, 'b: DISCONNECT', 'b: begin', 'a: commit')
    expect(ends.map(({ state, replies }) => [server.view(state, NOW).t[0].v, replies.length])).toEqual([
      [6, 1],
    ])
  })

  test('times out at its deadline', () => {
    const [{ state }] = play(...HOLD, 'b: begin', "b: set local lock_timeout = '2s'", WAIT)
    expect(server.listDeadlines(state, NOW)).toEqual([NOW + 2000])
    expect(server.listActions(state, NOW + 1999)).toEqual([])
    const [action] = server.listActions(state, NOW + 2000)
    expect(listAnswers([server.act(state, action, ORDINARY)])).toEqual(['55P03'])
  })
})

test.each([
  'select id from t where 1 / (id - 1) = 1 and id = 2',
  'select id from t where id <> 1 and 1 / (id - 1) = 1',
  'select id from t join c on t_id = id - 1 where 1 / (id - 1) = 1',
  'select 2 / (id - 1) from t order by id desc limit 1',
])('the plan decides whether this fails: %s', (text) => {
  expect(listAnswers(play(`a: ${text}`))).toEqual(['2', '22012'])
})

test('a constant NULL makes its other operand unnecessary', () => {
  expect(listAnswers(play('a: select 1 / (id - 1) + null from t where id = 1'))).toEqual([''])
})

test('independent statements reach the same state in either order', () => {
  const inserts = ['a: insert into t values (3)', 'b: insert into t values (4)']
  expect(JSON.stringify(play(...inserts)[0].state)).toBe(
    JSON.stringify(play(...inserts.toReversed())[0].state),
  )
})

test("two identical inserts can violate an index that ON CONFLICT doesn't name", () => {
  const users = createPostgresServer(parse, {
    schema: 'create table u (id int primary key, email text unique)',
  })
  const canFail = (target) => {
    const commands = [{ text: `insert into u values (1, 'a') on conflict ${target} do nothing` }]
    return [
      ...listEnds(
        users,
        ['a', 'b'].map((name) => ({ name, commands })),
      ).ends,
    ]
      .join()
      .includes('23505')
  }
  expect(['(id)', ''].map(canFail)).toEqual([true, false])
})

test("two updates that each take the other's key can deadlock", () => {
  const connections = [1, 2].map((id) => ({
    name: `c${id}`,
    commands: [{ text: `update t set id = 3 - id where id = ${id}` }],
  }))
  expect([...listEnds(server, connections).ends].join()).toContain('40P01')
})

test('FOR KEY SHARE may wait for a second writer on its way to the newest version', () => {
  const ends = play(
    ...['b: begin', 'c: begin', 'c: select v from t where id = 1 for update'],
    ...['a: select v from t where id = 1 for key share', 'b: update t set v = 3 where id = 1'],
    ...['c: update t set v = 2 where id = 1', 'c: commit'],
  )
  expect(new Set(ends.map(({ state }) => state.waiting.join()))).toEqual(new Set(['', 'a']))
})
