/** Runs with many lieutenants, long signature chains and long rounds. */

import { roundRules } from '../../shared/generals.ts'
import {
  type Dimension,
  DOZENS,
  type LargeRun,
  LONG_DURATIONS,
  MANY_ITEMS,
  MANY_NODES,
  MONTH_MS,
  playLarge,
  repeat,
} from '../../shared/largeInputs.ts'
import { commanderRules, commanderSpecification, lieutenantSpecification, rules } from './specification.ts'

type Signature = { by: string; signature: string }

function sign(
  run: LargeRun,
  order: string,
  signers: readonly string[],
  chain: Signature[] = [],
): Signature[] {
  const extended = [...chain]
  for (const by of signers) extended.push({ by, signature: run.trial.sign(by, { order, chain: extended }) })
  return extended
}

/** The only valid order arrives at the end of round m, after two invalid ones that differ only at the chain's end. */
function acceptsALateOrder(run: LargeRun, peers: readonly string[], m: number, roundMs: number): void {
  const signers = ['c', ...peers.slice(0, m - 1)]
  const last = signers.at(-1)!
  const send = (value: string, chain: Signature[]) => run.receive(last, { type: 'order', value, chain })
  const chain = sign(run, 'attack', signers)
  run.forbid({ type: 'decide' }, roundRules.decideOnce, () =>
    run.forbid({ type: 'order', value: 'retreat' }, rules.signatures, () => {
      run.wait(m * roundMs - 1)
      const start = sign(run, 'retreat', signers.slice(0, -1))
      send('retreat', [...start, chain.at(-1)!])
      send('retreat', sign(run, 'retreat', [last], sign(run, 'retreat', [last], start)))
      send('attack', chain).wait(roundMs)
    }),
  )
  const relayed = sign(run, 'attack', ['l1'], chain)
  for (const to of peers.slice(m - 1))
    run.expect({ type: 'order', to, value: 'attack', chain: relayed }, rules.relay)
  run.wait(1).expect({ type: 'decide', value: 'attack' }, rules.decide)
}

function play(dimension: Dimension, peerCount: number, m: number, roundMs: number): void {
  const peers = repeat(peerCount, (n) => `l${n + 1}`)
  const identity = { self: 'l1', peers, others: ['c'], config: { commander: 'c', m, roundMs } }
  playLarge(dimension, lieutenantSpecification, identity, (run) => acceptsALateOrder(run, peers, m, roundMs))
}

export function expectRulesAtScale(): void {
  const peers = repeat(DOZENS, (n) => `l${n}`)
  playLarge(
    MANY_ITEMS,
    commanderSpecification,
    { self: 'c', peers, config: { order: 'attack', m: 1 } },
    (run) => {
      for (const to of peers) run.expect({ type: 'order', to, value: 'attack' }, commanderRules.command)
    },
  )
  play(MANY_ITEMS, DOZENS, MANY_NODES, 100)
  play(LONG_DURATIONS, 3, 2, MONTH_MS)
}
