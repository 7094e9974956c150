/**
 * The unedited output of `pg_dump --schema-only` 15.18, `prisma migrate diff --from-empty --script` 7.10 and
 * `drizzle-kit generate` 0.31, with statements to run on each. A test compares their answers with PostgreSQL's.
 */
import { readFileSync } from 'node:fs'

const read = (name) => readFileSync(new URL(`${name}.sql`, import.meta.url), 'utf8')

/** Each statement has its rows' values or its error's code. `refused` pairs one with the SQL that its refusal quotes. */
export const SAMPLES = [
  {
    tool: 'pg_dump',
    schema: read('pgDump'),
    answers: [
      ["insert into seats (owner) values ('ann'), (null) returning id", '1,2'],
      ['insert into "Order" (seat_id) values (1) returning id, status, kind, total', '1,new,web,0.00'],
      ['insert into "Order" (seat_id) values (7)', '23503'],
      [`insert into "Order" (seat_id, kind) values (1, 'fax')`, '23514'],
      ['insert into "Order" (seat_id, total) values (1, -1)', '23514'],
      [`insert into "Order" (seat_id, status) values (1, 'paid'), (1, 'paid')`, '23505'],
      ["insert into customers (id, name) values (gen_random_uuid(), 'ann') returning name", 'ann'],
      ['delete from customers returning name', 'ann'],
      ['delete from seats where id = 2 returning id', '2'],
      ['select count(*) from bookings', '0'],
    ],
    refused: [
      ['select * from seats', 'rating double precision'],
      ["update seats set tags = '{}'", 'tags text[]'],
      ["insert into customers (name) values ('bob')", 'DEFAULT public.uuid_generate_v4()'],
      ["update customers set name = 'bob'", 'CREATE TRIGGER touch_customer'],
      [
        "insert into customers (id) values (gen_random_uuid()) on conflict (id) do update set name = ''",
        'TRIGGER',
      ],
      ['insert into logins (n) values (1)', 'UNIQUE (email)'],
      ['insert into bookings (room) values (1)', 'EXCLUDE USING gist'],
      ['insert into lines (id) values (1)', 'quantity public.positive'],
      ['select id from secrets', 'ENABLE ROW LEVEL SECURITY'],
      ['select id from events', 'PARTITION BY RANGE'],
      ['insert into early_events values (11)', 'ATTACH PARTITION'],
      ['select id from free_seats', 'CREATE VIEW public.free_seats'],
      ['delete from seats', 'ON DELETE CASCADE'],
    ],
  },
  {
    tool: 'Prisma',
    schema: read('prisma'),
    answers: [
      [`insert into "User" (email) values ('a') returning id, role`, '1,USER'],
      [`insert into "User" (email) values ('a')`, '23505'],
      ['insert into seats ("userId") values (1) returning id', '1'],
      ['insert into seats ("userId") values (2)', '23503'],
    ],
    refused: [
      ['select id from seats where rating > 1', '"rating" DOUBLE PRECISION'],
      ['delete from "User"', 'ON DELETE SET NULL'],
    ],
  },
  {
    tool: 'Drizzle',
    schema: read('drizzle'),
    answers: [
      ["insert into users (email) values ('a') returning id, role", '100,user'],
      ["insert into users (email) values ('a')", '23505'],
      ['insert into seats (price) values (-1)', '23514'],
      ['insert into seats ("userId") values (1)', '23503'],
      ["select nextval('users_id_seq')", '102'],
    ],
    refused: [['select settings from users', '"settings" json']],
  },
]
