/** loadOf: the requests of a random run, from a few clients to random servers. */
import type { RandomStream } from '../../base/random.ts'
import type { Body } from '../../node/node.ts'
import type { ProtocolDefinition } from '../../world/model.ts'

/** Makes 1 to `most` requests of up to three clients. `draw` returns the body of request number i, from 1. */
export function loadOf(
  most: number,
  draw: (dice: RandomStream, i: number) => Body,
): NonNullable<ProtocolDefinition['load']> {
  return (dice, { names }, forMs) => {
    const clients = ['c1', 'c2', 'c3'].slice(0, dice.integer(1, 3))
    return Array.from({ length: dice.integer(1, most) }, (_, i) => ({
      atMs: dice.integer(0, Math.floor(forMs)),
      client: dice.choose(clients),
      to: dice.choose(names),
      body: draw(dice, i + 1),
    }))
  }
}

/** In half of the runs one server is asked to stop for good. */
export const stopsOne: NonNullable<ProtocolDefinition['load']> = (dice, { names }, forMs) =>
  dice.chance(0.5)
    ? [
        {
          atMs: dice.integer(0, Math.floor(forMs)),
          client: 'ops',
          to: dice.choose(names),
          body: { type: 'stop' },
        },
      ]
    : []
