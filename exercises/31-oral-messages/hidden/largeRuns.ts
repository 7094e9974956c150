/** Runs with many lieutenants, and with long rounds. */

import { roundRules } from '../../shared/generals.ts'
import {
  type Dimension,
  DOZENS,
  type LargeRun,
  LONG_DURATIONS,
  MANY_ITEMS,
  MONTH_MS,
  playLarge,
  repeat,
} from '../../shared/largeInputs.ts'
import { rules, specification } from './specification.ts'

/** Plays OM(1), in which the commander and the first `agreeing` peers say `minority`, and the others `majority`. */
function decides(
  run: LargeRun,
  peers: readonly string[],
  roundMs: number,
  majority: string,
  minority: string,
): void {
  const agreeing = peers.length / 2 - 1
  run.forbid({ type: 'decide' }, roundRules.decideOnce, () => {
    run
      .idle(roundMs - 1)
      .receive('c', { type: 'order', path: ['c'], value: minority })
      .idle(roundMs - 1)
    for (const to of peers) run.expect({ type: 'order', to, path: ['c', 'l1'], value: minority }, rules.relay)
    run.receiveAll(
      peers.map((from, i) => [
        from,
        { type: 'order', path: ['c', from], value: i < agreeing ? minority : majority },
      ]),
    )
  })
  run.wait(2).expect({ type: 'decide', value: majority }, rules.majority)
}

function play(
  dimension: Dimension,
  peerCount: number,
  roundMs: number,
  majority: string,
  minority: string,
): void {
  const peers = repeat(peerCount, (n) => `l${n + 1}`)
  const identity = { self: 'l1', peers, others: ['c'], config: { commander: 'c', m: 1, roundMs } }
  playLarge(dimension, specification, identity, (run) => decides(run, peers, roundMs, majority, minority))
}

export function expectRulesAtScale(): void {
  play(MANY_ITEMS, DOZENS, 100, 'attack', 'retreat')
  play(MANY_ITEMS, DOZENS, 100, 'retreat', 'attack')
  play(LONG_DURATIONS, 2, MONTH_MS, 'attack', 'retreat')
}
