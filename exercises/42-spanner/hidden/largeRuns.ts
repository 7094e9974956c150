/** Runs with long names, many keys, versions, transactions and shards, a large clock and a large ε. */
import type { TaskRule } from 'splitbrain/checks'
import {
  type Dimension,
  DOZENS,
  LARGE_NUMBERS,
  type LargeRun,
  LONG_DURATIONS,
  LONG_STRINGS,
  lengthen,
  MANY,
  MANY_ITEMS,
  MANY_NODES,
  MONTH_MS,
  playLarge,
  repeat,
  type Wanted,
} from '../../shared/largeInputs.ts'
import { rules } from './rules.ts'
import { specification } from './specification.ts'

type Values = { readonly [key: string]: number }

const EPSILON_MS = 4
/** The time that the task allows for a reaction. */
const DEADLINE_MS = 10 * EPSILON_MS
const readTime = {
  says: 'A read has one timestamp for all shards, which is at least the true time at which the `read` arrived.',
}
const READER = { node: 'reader', sends: { get: { at: 'number' }, read_ok: {} }, outputs: {} }

function identify(self: string, peers: readonly string[], epsilonMs = EPSILON_MS) {
  return { self, peers, config: { epsilonMs } }
}

const numberKeys = (keys: readonly string[]): Values => Object.fromEntries(keys.map((key, i) => [key, i + 1]))

function awaitMessage<Fields>(run: LargeRun, wanted: Wanted, rule: TaskRule): Fields {
  return run.waitFor(wanted, DEADLINE_MS).expect<Fields>(wanted, rule)
}

/** Commits a transaction on this shard alone, and returns its timestamp. */
function write(run: LargeRun, tx: string, values: Values): number {
  const arrivalMs = run.receive('ann', { type: 'write', tx, writes: { s1: values } }).trial.now
  awaitMessage(run, { type: 'write_ok', tx }, rules.progress)
  return expectTrueTimestamp(run, arrivalMs)
}

function expectTrueTimestamp(run: LargeRun, arrivalMs: number): number {
  const { at } = run.expect<{ at: number }>({ type: 'write_ok' }, rules.progress)
  const { atMs } = run.find({ type: 'write_ok' })!
  if (at < arrivalMs)
    run.fail(`s1 chose the timestamp ${at} for a write that arrived at ${arrivalMs}`, rules.start)
  if (atMs <= at)
    run.fail(`s1 sent write_ok for the timestamp ${at} when the true time was ${atMs}`, rules.commitWait)
  return at
}

function expectSnapshot(run: LargeRun, tx: string, at: number, values: Values): void {
  run.receive('reader', { type: 'get', tx, at, keys: Object.keys(values) })
  awaitMessage(run, { type: 'got', tx, values }, rules.snapshot)
}

/** Writes one version for each of these sets of values, and then reads the oldest and the newest ones. */
function keepsVersions(run: LargeRun, versions: readonly Values[], name = (n: string) => n): void {
  const timestamps = versions.map((values, i) => write(run, name(`w${i}`), values))
  for (const i of new Set([0, 1, versions.length - 1]))
    expectSnapshot(run, name(`r${i}`), timestamps[i]!, versions[i]!)
}

/** The shard prepares one transaction for each key. The reads must wait for all of them, and the oldest commits last. */
function waitsForPrepared(run: LargeRun, keys: readonly string[], reads: readonly string[]): void {
  const values = numberKeys(keys)
  let at = run.trial.now
  for (const tx of keys) {
    run.receive('s2', { type: 'prepare', tx, values: { [tx]: values[tx]! } })
    at = Math.max(at, awaitMessage<{ at: number }>(run, { type: 'prepared', tx }, rules.progress).at)
  }
  run.wait(Math.max(0, at - run.trial.now) + 1)
  run.forbid({ type: 'got' }, rules.safeTime, () => {
    run.receiveAll(reads.map((tx) => ['reader', { type: 'get', tx, at, keys }]))
    run.receiveAll(keys.slice(1).map((tx) => ['s2', { type: 'commit', tx, at }])).wait(DEADLINE_MS)
  })
  run.receive('s2', { type: 'commit', tx: keys[0]!, at }).wait(DEADLINE_MS)
  for (const tx of reads) run.expect({ type: 'got', tx, values }, rules.answer)
}

function coordinatesManyShards(run: LargeRun, shards: readonly string[]): void {
  const writes = Object.fromEntries(['s1', ...shards].map((shard) => [shard, { [shard]: 1 }]))
  run.receive('ann', { type: 'write', tx: 't', writes }).wait(DEADLINE_MS)
  for (const to of shards) run.expect({ type: 'prepare', to }, rules.progress)
  run.forbid({ type: 'commit' }, rules.abovePrepares, () =>
    run
      .receiveAll(shards.slice(1).map((from) => [from, { type: 'prepared', tx: 't', at: 1 }]))
      .wait(DEADLINE_MS),
  )
  run.receive(shards[0]!, { type: 'prepared', tx: 't', at: 1 }).wait(DEADLINE_MS)
  for (const to of shards) run.expect({ type: 'commit', to }, rules.progress)
}

/** The reader runs all these reads at once, each of the same keys in every shard. */
function reads(
  run: LargeRun,
  names: readonly string[],
  shards: readonly string[],
  keys: readonly string[],
): void {
  const keysOf = (shard: string): string[] => keys.map((key) => `${key}${shard}`)
  const request = { type: 'read', keys: Object.fromEntries(shards.map((shard) => [shard, keysOf(shard)])) }
  run.receiveAll(names.map((tx) => ['ann', { ...request, tx }])).wait(DEADLINE_MS)
  for (const tx of names)
    for (const to of shards) run.expect({ type: 'get', to, tx, keys: keysOf(to) }, rules.progress)
  run.forget()
  for (const tx of names)
    for (const shard of shards)
      run.trial.deliver(shard, { type: 'got', tx, values: numberKeys(keysOf(shard)) })
  const values = Object.assign({}, ...shards.map((shard) => numberKeys(keysOf(shard))))
  run.wait(DEADLINE_MS)
  for (const tx of names) run.expect({ type: 'read_ok', tx, values }, rules.progress)
}

/** The clock is as far ahead or behind as a large ε allows. */
function trustsNoClock(): void {
  for (const offsetMs of [-MONTH_MS, MONTH_MS])
    playLarge(LONG_DURATIONS, specification, identify('s1', [], MONTH_MS), (run) => {
      run.idle(MONTH_MS).trial.setClock(offsetMs)
      const arrivalMs = run.receive('ann', { type: 'write', tx: 't', writes: { s1: { x: 1 } } }).trial.now
      run.idle(10 * MONTH_MS)
      if (!run.hasPaused || run.find({ type: 'write_ok' })) expectTrueTimestamp(run, arrivalMs)
    })
  playLarge(LONG_DURATIONS, READER, identify('reader', ['s1'], MONTH_MS), (run) => {
    run.idle(MONTH_MS).trial.setClock(-MONTH_MS)
    const arrivalMs = run.receive('ann', { type: 'read', tx: 't', keys: { s1: ['x'] } }).trial.now
    const at = Number(run.idle(10 * MONTH_MS).find({ type: 'get' })?.body['at'])
    if (at < arrivalMs)
      run.fail(`reader chose the timestamp ${at} for a read that arrived at ${arrivalMs}`, readTime)
  })
}

export function expectRulesAtScale(): void {
  const shards = repeat(MANY_NODES, (n) => `s${n + 1}`)
  const [long, many] = [['A', 'B'].map(lengthen), repeat(MANY, (n) => `k${n}`)]
  const onShard = (dimension: Dimension, script: (run: LargeRun) => void, others = ['s2']): void =>
    playLarge(dimension, specification, identify('s1', [...others, 'reader']), script)
  const onReader = (dimension: Dimension, script: (run: LargeRun) => void, others = ['s2']): void =>
    playLarge(dimension, READER, identify('reader', others), script)

  onShard(LONG_STRINGS, (run) =>
    keepsVersions(run, [numberKeys(long), numberKeys(long.toReversed())], lengthen),
  )
  onShard(LONG_STRINGS, (run) => waitsForPrepared(run, long, ['r']))
  onReader(LONG_STRINGS, (run) => reads(run, long, ['s2'], long))
  onShard(LARGE_NUMBERS, (run) => keepsVersions(run.idle(2 * MONTH_MS), [{ x: 2 ** 40 }, { x: 2 ** 40 + 1 }]))
  onShard(MANY_ITEMS, (run) =>
    keepsVersions(
      run,
      repeat(DOZENS, (x) => ({ x })),
    ),
  )
  onShard(MANY_ITEMS, (run) => keepsVersions(run, [numberKeys(many), numberKeys(many.toReversed())]))
  onShard(MANY_ITEMS, (run) => waitsForPrepared(run, many.slice(0, DOZENS), ['r']))
  onShard(MANY_ITEMS, (run) => waitsForPrepared(run, ['x'], many.slice(0, DOZENS)))
  onShard(MANY_ITEMS, (run) => coordinatesManyShards(run, shards), shards)
  onReader(MANY_ITEMS, (run) => reads(run, ['r'], shards, ['x']), shards)
  onReader(MANY_ITEMS, (run) => reads(run, ['r'], ['s2'], many))
  onReader(MANY_ITEMS, (run) => reads(run, many.slice(0, DOZENS), ['s2'], ['x']))
  trustsNoClock()
}
