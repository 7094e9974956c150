/** Random statements of one connection, aimed at types, NULL and the inference of parameters. Many are invalid. */
import { randomStream } from '../../../../src/core/base/random.ts'
import { expand } from './randomStatements.ts'

export const VALUES_SCHEMA = `
  create type mood as enum ('sad', 'ok', 'glad');
  create sequence tickets start 5 increment 2;
  create table w (id serial primary key, s smallint, i int, b bigint, n numeric(6, 2), t text, c varchar(3), f boolean,
    ts timestamp(0), tz timestamptz, d interval, u uuid, j jsonb, m mood, check (i <> 7));
  create unique index on w (lower(t));`

export const VALUES_ROWS = `insert into w values
  (default, 1, 2, 3, 1.5, 'Ab', 'ab', true, '2020-01-01 10:00', '2020-01-01T10:00:00.250+02', '90 min',
    'a0000000-0000-0000-0000-000000000001', '{"a": {"b": 1}, "bb": [1, null, "x"], "c": "5"}', 'ok'),
  (default, -3, 0, 9007199254740993, -0.05, '12', '', false, '2020-03-01', '2020-03-01', '1 day', null, '[1, {"a": null}]', 'glad');
  insert into w default values;`

export const EMPTY_VALUES = `delete from w; select setval('w_id_seq', 1, false), setval('tickets', 5, false);`

const LEAVES = {
  NUMBER: [
    's',
    'i',
    'b',
    'n',
    'id',
    'i',
    '?0',
    '?2',
    '?7',
    '?-1',
    '?1.5',
    "?' 3'",
    '?null',
    '?2147483647',
    '2.50',
    '1e2',
    '?40000',
    '$1',
  ],
  TEXT: [
    't',
    'c',
    't',
    "?'ab'",
    "?'AB'",
    "?''",
    "?'a    '",
    "?'a%'",
    "?'_b'",
    "?'12'",
    '?null',
    "?'汉😀'",
    '$1',
  ],
  TRUTH: ['f', 'f', '?true', '?false', '?null', "?'of'"],
  TIME: [
    'ts',
    'tz',
    'ts',
    "?'2020-01-01T10:00:00.500Z'",
    "?'«2020-03-01¦2020-03-01¦2020-02-29 24:00¦2021-02-29»'",
    "?'2020-01-01 12:00+02'",
    'now()',
    'current_timestamp',
    '?null',
  ],
  SPAN: ['d', "interval '1 day 2 hours'", "?'30 seconds'::interval", "interval '-1.5h'"],
  JSON: ['j', 'j', `?'{"z": 1, "a": [true]}'::jsonb`, "?'3'::jsonb", `?'{"c": null}'`, '?null'],
  MOOD: ['m', 'm', "?'ok'", "?'sad'", "?'glad'::mood", "?'cross'"],
  UUID: ['u', "?'A0000000000000000000000000000001'", "?'b0000000-0000-0000-0000-000000000001'::uuid", "?'x'"],
}
const TYPES = Object.keys(LEAVES)

const OPERATIONS = {
  NUMBER: [
    'NUMBER «+¦-¦*¦%» NUMBER',
    'i / «s¦?2»',
    '- NUMBER',
    'length(TEXT)',
    'cast(NUMBER as «int¦smallint¦bigint¦numeric(3, 1)»)',
    'cast(«TEXT¦TRUTH» as int)',
  ],
  TEXT: [
    'TEXT || «TEXT¦NUMBER¦TRUTH¦MOOD»',
    '«lower¦upper»(TEXT)',
    "JSON ->> «?'a'¦?'c'¦?'bb'¦?0¦-1»",
    'cast(«NUMBER¦JSON¦UUID¦TEXT» as «text¦varchar(2)»)',
  ],
  TRUTH: [
    'TRUTH «and¦or» TRUTH',
    'not TRUTH',
    'TRUTH is «¦not» «true¦false¦unknown»',
    'TEXT «¦not» «like¦ilike» TEXT',
    'SAME «=¦<>¦<¦<=¦>¦>=¦is distinct from¦is not distinct from» SAME',
    'SAME «=¦<» SAME',
    'SAME is «¦not» null',
    'SAME «¦not» in (SAME, SAME«¦, SAME»)',
    'SAME «¦not» between SAME and SAME',
    'SAME «¦not» in (select SAME from w)',
    'NUMBER «= any¦<> all»(«?[]¦?[2, null]¦?[1, 3]::bigint[]¦array[NUMBER, NUMBER]»)',
  ],
  TIME: ['TIME «+¦-» SPAN', "tz + ?'1 hour'", 'cast(TIME as «timestamp¦timestamptz(1)»)'],
  SPAN: ['ts - tz', 'SPAN «*¦/» «?2¦s»', 'SPAN + SPAN', "cast(?5 || ' seconds' as interval)"],
  JSON: ['JSON || JSON', "JSON -> «?'a'¦?'bb'¦1¦0»"],
  MOOD: [],
  UUID: [],
}

const OF_ANY_TYPE = [
  '«coalesce¦nullif¦greatest¦least»(OWN, OWN)',
  'case «when TRUTH¦SAME when SAME» then OWN «¦else OWN» end',
  'select OWN from w where id «= 1¦= 9¦> 1»',
]

const STATEMENTS = [
  'select «NUMBER¦TEXT¦TRUTH¦TIME¦JSON¦MOOD¦UUID» from w order by w.id',
  'select TRUTH from w order by w.id',
  'select id from w where TRUTH order by «i¦t¦m¦tz¦f¦u¦n» «¦desc» «¦nulls first¦nulls last», id «¦limit ?1¦offset ?1¦limit ?null»',
  'select «count(«¦distinct» SAME)¦sum(NUMBER)¦«min¦max»(«NUMBER¦TEXT¦TIME¦MOOD»)» «¦filter (where TRUTH)» from w «¦where id > 5»',
  'select «TRUTH¦NUMBER» as x, count(*) from w group by «1¦x¦id¦f» «¦having count(i) > ?0» order by 1, 2',
  "select id, nextval('tickets') from w order by id «¦limit ?1» offset ?1",
  'select distinct TRUTH from w order by 1',
  'select * from (select id, NUMBER as x from w) l «¦left» join (select id, m from w where f) r using (id) order by id',
  'update w set «s = NUMBER¦i = NUMBER¦n = NUMBER¦t = TEXT¦c = «TEXT¦NUMBER»¦ts = TIME¦j = JSON¦m = MOOD¦f = TRUTH¦i = default» where id = «?1¦?2¦9» returning s, i, n, t, c, ts, j, m, f',
  "insert into w (b, c, t) «values (ROW)¦select ROW¦values (ROW), (default, ?'x', null)» «¦on conflict (lower(t)) do update set i = w.i + 1» returning id, i, b, c, t",
]

export function drawValueStatement(seed) {
  const random = randomStream(seed, 'values')
  const fill = (template, depth, own) => {
    const same = random.choose(TYPES)
    return template.replace(/\b[A-Z]{3,}\b/g, (name) => {
      const wanted = { OWN: own, SAME: same }[name] ?? name
      if (!TYPES.includes(wanted)) return name
      const type = random.chance(0.02) ? random.choose(TYPES) : wanted
      if (depth === 0 || (depth === 1 && random.chance(0.6))) return random.choose(LEAVES[type])
      return `(${fill(random.choose([...OPERATIONS[type], random.choose(OF_ANY_TYPE)]), depth - 1, type)})`
    })
  }
  const ROW = ["«?1¦?1.5¦nextval('tickets')¦?'x'», «?'a'¦?'long'¦?1¦$1», «?'aB'¦?'new'¦$1»"]
  const { text, values } = expand(random, { ROW }, fill(random.choose(STATEMENTS), 2, null))
  return { text, values: values.length === 0 && text.includes('$1') ? [1] : values }
}
