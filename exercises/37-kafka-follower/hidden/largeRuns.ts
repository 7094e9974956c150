/** Runs with long values, a long log, many epochs and large epochs. */
import type { TaskRule } from 'splitbrain/checks'
import {
  type Dimension,
  EDGES,
  LARGE_NUMBERS,
  type LargeRun,
  LONG_STRINGS,
  lengthen,
  MANY,
  MANY_ITEMS,
  playLarge,
  repeat,
} from '../../shared/largeInputs.ts'
import { rules, specification } from './specification.ts'

type Log = readonly { readonly epoch: number; readonly value: string }[]

const FOLLOWER = { self: 'follower', peers: ['ctl', 'b1', 'b2'], config: {} }

const positionOf = (epoch: number, log: Log) => ({
  epoch,
  offset: log.length,
  lastEpoch: log.at(-1)?.epoch ?? -1,
})

/** Requires this log now, and again after a restart. */
function expectLog(run: LargeRun, epoch: number, log: Log, highWatermark: number, rule: TaskRule): void {
  const fetch = { type: 'fetch', ...positionOf(epoch, log) }
  run.expect(fetch, rule)
  run.receive('ann', { type: 'read' }).expect({ type: 'read_ok', records: log }, rule)
  if (highWatermark > 0) run.expect({ type: 'read_ok', highWatermark }, rules.watermark)
  run.restart().expect(fetch, rules.durable)
  run.receive('ann', { type: 'read' }).expect({ type: 'read_ok', records: log }, rules.durable)
}

/** The follower copies `log`, of which the next leader has only the first `shared` records. */
function copiesAndTruncates(run: LargeRun, log: Log, shared: number): void {
  const epoch = log.at(-1)!.epoch
  run.receive('ctl', { type: 'leader', epoch, leader: 'b1' })
  run.receive('b1', { type: 'records', ...positionOf(epoch, []), records: log, highWatermark: shared })
  expectLog(run, epoch, log, shared, rules.append)
  run.receive('ctl', { type: 'leader', epoch: epoch + 1, leader: 'b2' })
  run.expect({ type: 'fetch', to: 'b2', epoch: epoch + 1 }, rules.adopt)
  const divergence = { sharedEpoch: log[shared - 1]!.epoch, endOffset: shared }
  run.receive('b2', { type: 'diverged', ...positionOf(epoch + 1, log), ...divergence })
  expectLog(run, epoch + 1, log.slice(0, shared), 0, rules.truncate)
}

export function expectRulesAtScale(): void {
  const play = (dimension: Dimension, log: Log, shared: number): void =>
    playLarge(dimension, specification, FOLLOWER, (run) => copiesAndTruncates(run, log, shared))
  play(
    LONG_STRINGS,
    ['A', 'B'].map((ending) => ({ epoch: 0, value: lengthen(ending) })),
    1,
  )
  play(
    MANY_ITEMS,
    repeat(MANY, (n) => ({ epoch: 0, value: `v${n}` })),
    MANY - 1,
  )
  play(
    MANY_ITEMS,
    repeat(MANY, (n) => ({ epoch: n, value: `v${n}` })),
    1,
  )
  for (const edge of EDGES)
    play(
      LARGE_NUMBERS,
      repeat(3, (n) => ({ epoch: edge + n - 3, value: `v${n}` })),
      2,
    )
  play(
    LARGE_NUMBERS,
    repeat(3, (n) => ({ epoch: 2 ** 32 + n, value: `v${n}` })),
    2,
  )
}
