/** Tests which old versions of rows a summary keeps. `test/core/app/merging` tests the rest through whole searches. */
import { expect, test } from 'vitest'
import { chooseOrdinary } from '../../../../src/core/app/choices.ts'
import { createPostgresServer } from '../../../../src/core/app/postgres/createPostgresServer.ts'
import { loadSqlParser } from '../../../../src/host/sqlParser/loadInNode.ts'
import { NOW } from './judge.ts'

const schema =
  'create table t (id int primary key, n int); insert into t values (1, 0); create table copy (n int)'
const server = createPostgresServer(await loadSqlParser(), { schema, pauses: 'unprobed' })
const WRITE = 'update t set n = 1 where id = 1'

/** Each statement has a connection of its own, and stays where it first pauses. */
function summarizeAfter(...texts) {
  const step = (state, text) =>
    server.step(state, text === WRITE ? 'a' : 'b', { text }, { now: NOW, choose: chooseOrdinary }).state
  return server.reduction.summarize(texts.reduce(step, server.start(NOW)), NOW)
}

test('a paused statement keeps the old versions of a table that it has yet to read', () => {
  const insert = 'insert into copy values (5), ((select n from t))'

  expect(summarizeAfter(insert, WRITE)).not.toEqual(summarizeAfter(WRITE, insert))
})

test('it keeps none of any other table', () => {
  const insert = 'insert into copy values (5), (6)'

  expect(summarizeAfter(insert, WRITE)).toEqual(summarizeAfter(WRITE, insert))
})
