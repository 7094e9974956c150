/** Runs with long names, large numbers, and many counters, sessions and shards. */
import {
  EDGES,
  HUNDREDS,
  LARGE_NUMBERS,
  type LargeRun,
  LONG_STRINGS,
  lengthen,
  MANY,
  MANY_ITEMS,
  playLarge,
  repeat,
} from '../../shared/largeInputs.ts'
import { rules } from './rules.ts'
import { specification } from './specification.ts'

type Row = { key: string; value: number }
type Session = { client: string; seq: number; value: number }

/** The clients that send requests. The others appear only in sessions. */
const CLIENTS = ['ann', 'bob', 'c1', 'c2', `c${MANY}`]

const identify = (shards: readonly string[]) => ({
  self: 's1',
  peers: ['s2', 'ctl', ...CLIENTS],
  config: { shards },
})

function add(
  run: LargeRun,
  client: string,
  seq: number,
  shard: string,
  key: string,
  amount: number,
): LargeRun {
  return run.receive(client, { type: 'add', shard, key, amount, seq })
}

function sortBy<Item>(items: readonly Item[], name: (item: Item) => string): Item[] {
  return items.toSorted((a, b) => (name(a) < name(b) ? -1 : 1))
}

/** A shard arrives with one client's write for each key, gets another write, survives a restart, and moves on. */
function passesOn(
  run: LargeRun,
  shard: string,
  epoch: number,
  keys: readonly string[],
  amount: number,
): void {
  const rows: Row[] = keys.map((key) => ({ key, value: amount }))
  const sessions: Session[] = keys.map((_, i) => ({ client: `c${i + 1}`, seq: amount, value: amount }))
  const install = { type: 'install', shard, epoch, rows: rows.slice(0, -1), sessions: sessions.slice(0, -1) }
  run.receive('s2', install).expect({ type: 'installed', shard, epoch }, rules.acknowledge)
  const ok = { type: 'ok', shard, seq: amount, value: amount }
  add(run, `c${keys.length}`, amount, shard, keys.at(-1)!, amount).expect(ok, rules.apply)
  add(run.restart(), 'c1', amount, shard, keys[0]!, amount).expect(ok, rules.retry)
  add(run, 'c1', amount + 1, shard, keys[0]!, 1).expect(
    { ...ok, seq: amount + 1, value: amount + 1 },
    rules.apply,
  )
  rows[0] = { key: keys[0]!, value: amount + 1 }
  sessions[0] = { client: 'c1', seq: amount + 1, value: amount + 1 }

  run.receive('ctl', { type: 'move', shard, epoch: epoch + 1, to: 's2' })
  const sent = run.expect<{ rows: Row[]; sessions: Session[] }>(
    { type: 'install', shard, epoch: epoch + 1 },
    rules.send,
  )
  const sort = (contents: typeof sent) => ({
    rows: sortBy(contents.rows, ({ key }) => key),
    sessions: sortBy(contents.sessions, ({ client }) => client),
  })
  run.expectFields({ type: 'install', ...sort(sent) }, sort({ rows, sessions }), rules.contents)
  run.restart().receive('s2', install)
  add(run, 'ann', 1, shard, keys[0]!, 1).expect({ type: 'wrong_owner' }, rules.duplicate)
}

/** Every shard gets a write to the same key, and the oldest and the newest get another after a restart. */
function keepsShardsApart(run: LargeRun, shards: readonly string[]): void {
  for (const [i, shard] of shards.entries())
    add(run, 'ann', i + 1, shard, 'k', 5).expect({ type: 'ok', shard, value: 5 }, rules.apply)
  run.restart()
  for (const [i, shard] of [shards[0]!, shards.at(-1)!].entries())
    add(run, 'bob', i + 1, shard, 'k', 1).expect({ type: 'ok', shard, value: 6 }, rules.durable)
}

export function expectRulesAtScale(): void {
  const [long, many] = [['A', 'B'].map(lengthen), repeat(HUNDREDS, (n) => `shard${n}`)]
  playLarge(LONG_STRINGS, specification, identify([]), (run) => passesOn(run, 'a', 1, long, 5))
  playLarge(LONG_STRINGS, specification, identify(long), (run) => keepsShardsApart(run, long))
  playLarge(LARGE_NUMBERS, specification, identify([]), (run) => {
    for (const edge of EDGES) passesOn(run, `shard${edge}`, edge, ['j', 'k'], edge)
  })
  playLarge(MANY_ITEMS, specification, identify([]), (run) =>
    passesOn(
      run,
      'a',
      1,
      repeat(MANY, (n) => `k${n}`),
      5,
    ),
  )
  playLarge(MANY_ITEMS, specification, identify(many), (run) => keepsShardsApart(run, many))
}
