/** Bugs that a checker could have, each with the first seed whose program shows it. */
import type { Move } from '../../../../src/core/app/model/state.ts'
import type { AlterMoves } from './compareOutcomes.ts'

export const PLANTED_BUGS: { readonly [name: string]: { alterMoves: AlterMoves; seed: number } } = {
  'calls are atomic': { alterMoves: prefer('receive'), seed: 5 },
  'no call arrives late': { alterMoves: omit('arrive'), seed: 30 },
  'nothing crashes': { alterMoves: omit('crash'), seed: 11 },
  'a sleep waits for all calls': { alterMoves: prefer('send'), seed: 21 },
  'a worker waits for all requests': {
    alterMoves: (moves, { processes }) =>
      moves.filter(
        (move) => processes.length === 1 || move.kind !== 'fire' || move.process.snapshot.slot !== 'worker',
      ),
    seed: 2,
  },
  'requests start at once': {
    alterMoves: (moves, { facts }) =>
      moves.filter(({ kind }) => kind !== 'wait' || facts.waiting.length === 0),
    seed: 9,
  },
  'nothing pauses': { alterMoves: omit('pause'), seed: 39 },
  'a sleep may end early under fastCalls': {
    alterMoves: (moves, { processes }) => [
      ...moves,
      ...processes.flatMap((process) =>
        process.statuses.flatMap((at, index) =>
          typeof at === 'number' ? { kind: 'fire' as const, process, index, at } : [],
        ),
      ),
    ],
    seed: 8,
  },
}

function omit(kind: Move['kind']): AlterMoves {
  return (moves) => moves.filter((move) => move.kind !== kind)
}

function prefer(kind: Move['kind']): AlterMoves {
  return (moves) =>
    moves.some((move) => move.kind === kind)
      ? moves.filter((move) => move.kind === kind || (move.kind !== 'send' && move.kind !== 'fire'))
      : moves
}
